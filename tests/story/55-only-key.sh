#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: the film's only key copies a card, but calls none safe and makes no write-only
# key (SAFE-23). After a copy of the key, or a tested recovery phrase, `check` gives the verdict
# without the card.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/result.sh"
. "$SL_SOURCE/tests/story/guided.sh"
clip card/DCIM/100CANON/MVI_0001.MOV 1
mkdir homes

disk() { mkdir -p "$1" && echo "$1=$work/$1,device=$1"; }
set_up() { # HOME [OPTION...]
    who=$1
    shift
    as "$who" init film --need 1 --locker camera --no-passphrase "$@" \
        --keeper "$(disk "$who-a")" --keeper "$(disk "$who-b")"
}
shoot() { # WHO [OPTION...]
    who=$1
    shift
    as "$who" offload card --to camera --roll A001 "$@"
}
withheld() { yields 7 "j.reason_kinds == ['only-key']" "$@"; }
refused() { yields 5 "said('key-not-copied')" "$@"; }
stored() { find solo-a solo-b -type f | sort; }

that "the_story__has_a_film" set_up solo
that "a_dry_run__names_the_cause" says "only key" shoot solo --dry-run
that "offload__withholds_the_verdict" withheld shoot solo
that "check__withholds_it" yields 7 "j.rolls[0].reason_kinds == ['only-key']" as solo check
before=$(stored)
that "kit__is_refused" refused as solo kit camera --out cam.kit --new-no-passphrase
that "on_set__is_refused" refused as solo home on-set --out on-set --new-no-passphrase
that "a_new_set__is_refused_before_it_begins" refused as solo keeper add --new-set \
    "$(disk new-a)" "$(disk new-b)" --out set2.kit --new-no-passphrase
that "the_refusals__wrote_nothing" \
    is "$(stored; find new-a new-b ./*.kit on-set -type f 2>/dev/null)" "$before"

that "the_key__is_copied" as solo home abroad --out homes/spare --new-no-passphrase
mv card card-away
for key in solo spare; do
    that "${key}__gives_the_verdict" says "safe to format: camera/A001" as $key check
    that "${key}__makes_a_kit" as $key kit camera --out $key.kit --new-no-passphrase
done
mv card-away card

that "a_recovery_record__is_stored" set_up writer --way-back
on_paper writer >paper
that "an_untested_phrase__does_not_count" withheld shoot writer
test_paper() { as writer person words --test --words-fd 3 3<paper; }
that "the_phrase__is_tested" test_paper
that "a_tested_phrase__gives_the_verdict" says "safe to format: camera/A001" as writer check
that "a_tested_phrase__allows_a_kit" as writer kit camera --out cam.kit --new-no-passphrase

# The steps of a guided offload are not skipped, so that they need not be repeated.
mkdir -p keepers/1 keepers/2
that "the_story__has_a_film_for_unplugging" on_set init film --need 1 --locker camera \
    --no-passphrase --keeper "k1=$work/keepers/1,device=1" --keeper "k2=$work/keepers/2,device=2"
exits 7 "a_guided_offload__withholds_the_verdict" guided card
that "its_key__is_copied" copy_key on_set
that "check__repeats_the_condition" says "safe to format: camera/guided, if" on_set check
the_end
