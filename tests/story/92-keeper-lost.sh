#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a disk that nobody will find again is written off in one home. Nothing waits
# for it there, nobody counts it, new kits leave it out. What it holds is read when it turns up
# after all, and `keeper fill` counts it again.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/result.sh"

that "the_story__has_a_production" found 3 1
silent() { ! grep -F -- "$1" .heard; }
counts() { yields 0 "j.left == j.health.keepers == $1 and j.need == 1" abroad status; }
clip card/DCIM/C0001.MP4 2
clip two/DCIM/C0002.MP4 2
that "offload__brings_a_card" offload card A001
mv keepers/2 gone
that "kit__names_the_keeper_that_is_away" \
    says "keeper 'k2'" abroad kit camera --out first.kit --new-no-passphrase
that "kit__says_that_its_record_waits" heard "waiting in the spool"
that "send__waits_for_it" leaves 6 abroad send
that "status__names_the_command_too" says "abroad keeper lost k2" abroad status --verbose

that "keeper_lost__wants_one_that_there_is" leaves 3 abroad keeper lost k9
that "keeper_lost__is_also_for_a_home_on_set" leaves 0 on_set keeper lost k2
that "keeper_lost__writes_it_off" leaves 0 abroad keeper lost k2
that "keeper_lost__can_be_said_twice" leaves 0 abroad keeper lost k2
abroad --json keeper list >list.json
that "keeper_lost__is_told_to_machines" python3 -c 'import json
assert [k["name"] for k in json.load(open("list.json"))["keepers"] if k["lost"]] == ["k2"]'
that "send__waits_for_nobody" leaves 0 abroad send
that "check__needs_it_no_more" leaves 0 abroad check A001
that "check__counts_the_others" heard "loss of any 1 of the 2 verified keepers"
that "status__counts_the_others" counts 2
that "kit__can_be_handed_out" leaves 0 abroad kit camera --out new.kit --new-no-passphrase
that "kit__warns_of_nothing" silent "too few keepers"
left_out() { grep "^keeper .* k3 " new.kit && ! grep "^keeper .* k2 " new.kit; }
that "kit__leaves_it_out" left_out
that "offload__with_the_new_kit_is_safe" \
    leaves 0 "$SAFELIGHT" --home set offload two --kit new.kit --to camera --roll B001
that "offload__with_it_waits_for_nothing" leaves 0 "$SAFELIGHT" --home set send --kit new.kit
that "offload__at_the_home_leaves_it_out" \
    leaves 0 abroad offload two --to camera --roll B002 --send-all
that "offload__there_says_nothing_of_it" silent "k2"
that "person__can_be_told_without_it" leaves 0 abroad kit revoke first
copied() { abroad home abroad --out copy --new-no-passphrase && "$SAFELIGHT" --home copy send; }
that "a_copy__knows_it" copied

# The last one that is left is no loss that can be written off.
that "keeper_lost__of_the_next_one" leaves 0 abroad keeper lost k3
that "kit__needs_more_than_one" leaves 5 abroad kit camera --out none.kit --new-no-passphrase
that "kit__says_what_to_do" heard "safelight keeper add NAME=PLACE"
that "keeper_lost__not_of_all" leaves 5 abroad keeper lost k1
that "keeper_fill__takes_it_back" leaves 0 abroad keeper fill k3

# It turns up, and the others are gone.
mv gone keepers/2
mkdir away && mv keepers/1 keepers/3 away/
that "restore__reads_from_the_lost_one" comes_back card back A001
mv away/1 away/3 keepers/
that "keeper_fill__counts_it_again" leaves 0 abroad keeper fill k2
that "status__counts_all" counts 3
that "send__has_nothing_left" leaves 0 abroad send
that "check__finds_everything_there" leaves 0 abroad check
that "check__says_three" heard "loss of any 2 of the 3 verified keepers"

# The suggested name has 53 bytes before its number, and each of these letters takes two.
letters() { python3 -c "print('é' * $1)"; }
replaces_a_long_name() {
    mkdir keepers/4 keepers/5 && abroad keeper add "$(letters 30)=$work/keepers/4,device=d4" &&
        rm -r keepers/4 &&
        says "$(letters 26)-2" abroad keeper add "$(letters 30)=$work/keepers/5,device=d5"
}
that "keeper_add__shortens_a_suggested_name_between_characters" replaces_a_long_name
the_end
