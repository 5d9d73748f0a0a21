#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: no card is safe to format while the only key is in memory (SAFE-23). A copy on
# a disk, or a tested recovery phrase, gives the verdict without sending the card again. A spool in
# memory causes a warning.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/result.sh"
[ "$(stat -f -c %T /dev/shm 2>/dev/null)" = tmpfs ] || no_story "/dev/shm is no tmpfs"
memory=$(mktemp -d /dev/shm/safelight-story-XXXXXX) || no_story "/dev/shm takes no folder"
trap 'rm -rf "$memory"; tidy' EXIT
ln -s "$memory" homes
clip card/DCIM/100CANON/MVI_0001.MOV 1

set_up() { # HOME [OPTION...]
    who=$1
    shift
    mkdir -p "keepers/$who-a" "keepers/$who-b" &&
        as "$who" init film --need 1 --locker camera --no-passphrase "$@" \
            --keeper "a=$work/keepers/$who-a,device=a" --keeper "b=$work/keepers/$who-b,device=b"
}
shoot() { as "$@" offload card --to camera --roll A001; } # WHO [OPTION...]
withheld() {
    leaves 7 "$@" && heard "safelight home abroad --out" && tail -n 1 .heard | grep '^do not format'
}
no_warning() { with_json "$@" && ! grep -E 'in memory|"(key|[a-z]*-in)-memory"' .heard .json; }
warns_of_spool() { with_json "$@" && heard_kind spool-in-memory; }

that "init__warns" says "the only key to this film is in memory" set_up live
that "offload__withholds_the_verdict" withheld shoot live
that "check__withholds_it" withheld as live check
that "status__withholds_it" withheld as live status A001
that "status__lists_the_roll_as_not_safe" \
    yields 0 "[(r.safe_by_lists, r.kept) for r in j.rolls] == [(False, False)]" as live status
that "report__withholds_it" says "do not format: A001" as live report A001
that "json__names_the_reason" says '"key-memory"' as live check --json
exits 5 "kit__is_refused" as live kit camera --out cam.kit --new-no-passphrase

that "a_copy_in_memory__causes_a_warning" \
    says "does not count" as live home abroad --out "$memory/second" --new-no-passphrase
that "a_copy_in_memory__does_not_help_the_original" withheld as live check A001
that "a_copy_in_memory__gives_no_verdict_itself" withheld as second check A001

that "a_copy_on_a_disk__is_made" no_warning 0 as live home abroad --out abroad --new-no-passphrase
that "the_copy__will_be_the_only_key" yields 0 "j.only_key == 'yes'" abroad status
shards() { find keepers -type f -size +1024k | wc -l; }
before=$(shards)
that "offload__gives_the_verdict_then" no_warning 0 shoot live
that "offload__sent_no_shard_again" is "$(shards)" "$before"
that "check__gives_it_too" no_warning 0 as live check
that "kit__is_made_then" as live kit camera --out cam.kit --new-no-passphrase
that "a_home_on_a_disk__is_copied_to_memory" \
    abroad home abroad --out "$memory/third" --new-no-passphrase
that "that_copy__gives_the_verdict" no_warning 0 as third check
that "the_home_on_the_disk__is_still_the_only_key" yields 0 "j.only_key == 'yes'" abroad status

# --- the recovery phrase
that "init__stores_a_recovery_record" set_up writer --way-back
that "an_untested_phrase__does_not_count" withheld shoot writer
on_paper writer >paper
test_paper() { as writer person words --test --words-fd 3 3<paper; }
that "the_phrase__is_tested" test_paper
that "a_tested_phrase__counts" no_warning 0 as writer check
that "a_home__is_restored_into_memory" from_paper paper back --keeper keepers/writer-a
that "the_restored_home__gives_the_verdict" no_warning 0 as back check
echo "We are safe." >letter.txt
signs() { "$SAFELIGHT" --home "$work/$1" sign letter.txt --mine --out "$1.txt"; }
that "the_restored_home__moves_to_a_stick" as back home abroad --out stick --new-no-passphrase
that "the_stick__signs_as_the_original_does" \
    eval 'signs homes/writer && signs stick && cmp homes/writer.1.sig stick.1.sig'
that "the_stick__makes_a_spare" \
    "$SAFELIGHT" --home stick home abroad --out spare --new-no-passphrase
that "the_spare__says_that_it_cannot_sign" yields 3 "said('spare-cannot-sign')" \
    "$SAFELIGHT" --home spare sign letter.txt --mine

# --- the spool
mv keepers/live-b keepers/away
that "offload__warns_of_the_spool" \
    warns_of_spool 7 as crew offload card --kit cam.kit --to camera --roll K002
that "offload__warns_once" is "$(grep -c '"kind":"spool-in-memory"' .heard)" 1
that "send__warns_of_it" warns_of_spool 6 as crew send --kit cam.kit
that "status__warns_of_it" warns_of_spool 0 as crew status --kit cam.kit
that "a_spool_on_a_disk__causes_no_warning" \
    no_warning 7 abroad offload card --to camera --roll D001
mv keepers/away keepers/live-b
that "an_empty_spool__causes_no_warning" no_warning 0 as crew send --kit cam.kit
the_end
