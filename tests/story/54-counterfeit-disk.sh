#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: if a later card overwrites an earlier one on a counterfeit disk, neither is
# safe (SAFE-34), and the advice leads to a healthy production.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/result.sh"
cc -D_GNU_SOURCE -shared -fPIC -o fake.so "$SL_SOURCE/tests/story/counterfeit_disk.c" || exit 1
that "init__succeeds" found 2 1
clip one/a.mov 1 && clip two/b.mov 1 && mkdir keepers/3

both_cards() { # KEY-FOLDER ROLL ROLL OPTION...
    home=$1 first=$2 second=$3 && shift 3
    LD_PRELOAD="$work/fake.so" COUNTERFEIT=/keepers/2/ "$SAFELIGHT" --home "$home" \
        offload one two --to camera --roll "$first" --roll "$second" "$@"
}
unheard() { ! grep -E -- "$1" .heard; }

that "two_cards__are_not_safe" leaves 7 both_cards abroad A001 B001
that "  and_the_first_verdict_is_withdrawn" heard "do not format: A001, B001"
that "  and_the_disk_is_named" heard "--replaces k2"
that "json__is_not_safe" leaves 7 both_cards on-set C001 D001 --json
that "  for_either_card" unheard '"safe": ?true|"exit": ?0'
that "same_offload__is_refused" leaves 7 both_cards abroad A001 B001
that "repair__fails" leaves 7 abroad repair
that "  with_the_same_advice" heard "--replaces k2"
that "status__names_the_disk" yields 0 "said('counterfeit', keeper='k2')" abroad status
that "new_disk__is_filled" leaves 0 abroad keeper add "k3=$work/keepers/3,device=d3" --replaces k2
that "old_disk__is_marked_lost" \
    yields 0 "[k.name for k in j.keepers if k.lost] == ['k2']" abroad status
that "both_cards__become_safe" leaves 0 both_cards abroad A001 B001
that "repair__ends_well" leaves 0 abroad repair
rm -r keepers/1
that "first_card__comes_back" comes_back one back

rm -r abroad on-set keepers && found 2 1 >/dev/null 2>&1
export VANISHES="$work/two/b.mov"
fails_at_two() {
    ! both_cards abroad A001 B001 --progress=json >.heard 2>&1 && heard_kind card-written-to "'two'"
}
that "second_card__gets_no_verdict" fails_at_two
that "  and_the_first_verdict_is_withdrawn" heard "do not format: A001, B001"
the_end
