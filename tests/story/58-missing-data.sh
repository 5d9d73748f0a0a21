#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# When data is missing, restore looks in the spool and names the cause, and check gives each card
# one verdict.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"

shoot() { mkdir -p "$1/CLIP" && head -c 100000 /dev/urandom >"$1/CLIP/$2.MXF"; }
never() { ! grep -E -- "$1" .heard; }
store() { as admin offload "$1" --to camera --roll "$1"; }
set_up() {
    mkdir homes drawer a b c && as admin init film --need 2 --locker camera --no-passphrase \
        --keeper "a=$work/a,device=a" --keeper "b=$work/b,device=b" \
        --keeper "c=$work/c,device=c" && find a b -path '*/s/*' -type f >setup &&
        copy_key as admin &&
        shoot A001 C0001 && store A001 && as admin status
}
that "the_story__has_a_safe_card" set_up

toggle_setup() { while read -r entry; do chmod u+w "$entry" && flip "$entry" 30000; done <setup; }
toggle_setup
that "check__fails_for_a_rotten_setup" leaves 7 as admin check
that "  and_calls_no_card_safe" never "^safe to format"
toggle_setup

shard=$(find a -type f -size +1000k)
mv "$shard" kept && mv c drawer
that "restore__fails_after_a_loss" leaves 4 as admin restore A001 lost
that "  and_names_the_missing_disk" heard "restore again: 'c'"
that "  and_blames_no_upload" never "uploaded|arrived|later|safelight send"
mv kept "$shard"

sleep 1 # two rolls of the same second may get their suffixes in either order
mv b drawer && shoot A001 C0002
exits 7 "the_card__gets_another_clip_and_reaches_one_keeper" \
    as admin offload A001 --to camera --roll A001 --send-all
that "restore__uses_the_spool" leaves 0 as admin restore A001~2 out
that "  and_says_so" heard "safelight send"
that "  and_gives_the_card" diff -r A001/CLIP out/CLIP
that "  also_with_little_memory" as admin --low-memory restore A001~2 lean
mv drawer/* .
that "check__fails_for_the_later_offload" leaves 4 as admin check
that "  and_does_not_call_the_earlier_one_safe" never "^safe to format"

that "the_spool__is_sent" as admin send
find b c -type f -size +1000k -delete
that "restore__fails_after_sent_shards_are_lost" leaves 4 as admin restore A001~2 gone
that "  and_blames_no_upload_either" never "uploaded|arrived|later"
the_end
