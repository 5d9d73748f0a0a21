#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a keeper moves while something waits for it on set, where nobody reads the
# journal: a new kit says where it lies, and what waits goes there. Two keepers never share a place.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/result.sh"

that "the_story__has_a_production" found 3 1
that "the_story__has_a_kit" abroad kit camera --out old.kit --new-no-passphrase
that "keeper_add__names_no_place_twice" \
    leaves 2 abroad keeper add "k4=$work/keepers/3/,device=d4"
that "keeper_add__says_who_lies_there" heard "keeper 'k3' is already in"
mkdir moved && mv keepers/3 moved/3
clip card/Clip/A001C001.MXF 1
mv keepers/2 unplugged
that "offload__spools_for_it_beside_one_disk" leaves 7 offload card
mv unplugged keepers/2
with_kit() { "$SAFELIGHT" --home "$work/crew" "$@" --kit old.kit; }
that "offload__goes_on_without_it" leaves 0 with_kit offload card --to camera --roll A002
that "keeper_move__says_so" leaves 0 abroad keeper move k3 "$work/moved/3"
that "kit__that_is_made_after_that" abroad kit camera --out new.kit --new-no-passphrase
mv keepers/2 unplugged # With two disks, nothing would wait for the third.
that "send__says_what_to_do_where_one_has_moved" leaves 6 on_set send --verbose
that "send__names_the_option" heard "--new-kit FILE"
mv unplugged keepers/2
that "send__goes_where_the_new_kit_says" with_json 0 on_set send --new-kit new.kit
that "send__leaves_nothing" grep '"waiting":0,' .json
that "send__of_a_kit_goes_there_too" with_json 0 with_kit send --new-kit new.kit
that "send__of_a_kit_leaves_nothing" grep '"waiting":0,' .json
that "status__counts_the_keeper_that_moved" \
    yields 0 "[roll.keepers_full for roll in j.rolls] == [3, 3]" abroad status
that "send__of_who_reads_the_journal_takes_no_kit" leaves 2 abroad send --new-kit new.kit
other() { "$SAFELIGHT" --home "$work/others" "$@"; }
other_kit() {
    mkdir -p away/1 away/2 &&
        other init play --keeper "one=$work/away/1,device=o" --keeper "two=$work/away/2,device=t" \
            --need 1 --locker camera --no-passphrase &&
        copy_key other &&
        other kit camera --out other.kit --new-no-passphrase
}
that "the_story__has_another_production" other_kit
that "send__takes_no_kit_of_another_production" with_json 2 on_set send --new-kit other.kit
that "send__says_that_it_is_of_another" heard_kind file-for-other "'other.kit'"
that "send__takes_no_other_file" leaves 2 on_set send --new-kit card/Clip/A001C001.MXF
mv keepers/2/* moved/3/
that "keeper_move__names_no_place_twice" leaves 2 abroad keeper move k2 "$work/moved/3"
that "keeper_move__says_who_lies_there" heard "both keepers would be lost together"
the_end
