#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a keeper is added to a living production and filled from the others with the
# care key alone; a run that is cut off goes on; then as many old keepers are wiped as may be, and
# every byte comes back through the new one.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
use_seed 1

that "the_story__has_a_production" found 5 3
small_card card
that "offload__brings_a_card" offload card A001
mkdir keepers/6
add() { abroad keeper add "k6=$work/keepers/6,device=d6,country=FR" "$@"; }
that "keeper_add__says_how_much" leaves 0 add --dry-run
that "keeper_add__would_copy" heard "would be copied:"
that "keeper_add__dry_run_writes_nothing" test -z "$(ls -A keepers/6)"
that "keeper_add__is_the_makers" leaves 5 on_set keeper add "k6=$work/keepers/6"
that "keeper_add__copies" leaves 0 add
that "keeper_list__shows_it" says "k6" abroad keeper list
that "keeper_test__tries_it" says "k6: reachable" abroad keeper test k6
that "status__counts_it" says "6 of 6 keepers list all of this" abroad status --verbose
that "status__names_what_a_raid_would_cost" \
    says "a raid in country FR would take 1 of 6 keepers: 5 left, 3 needed" abroad status --verbose
# --- cut off: half of it is gone, and the same words bring it back
pick_files 2 keepers/6 -type f -path '*/f/*' | xargs rm -f
pick_files 1 keepers/6 -type f -path '*/s/*' | xargs rm -f
that "keeper_add__goes_on" leaves 0 add
that "keeper_add__sends_only_what_is_missing" heard "copied: 2 shards and 1 entry, "
that "check__counts_it" leaves 0 abroad check A001
that "check__has_six" heard "loss of any 3 of the 6 verified keepers"
# --- a raid on three of the old ones
rm -rf keepers/1 keepers/2 keepers/3
counts() { # TEXT [--all]: what status says then; the command that it names into .next
    says "$1" abroad status --verbose ${2:+"$2"} &&
        sed -n 's/^  next step: safelight //p' .heard >.next
}
does() { # WORDS: that command, as it stands there, with a place where it wants one
    grep -q " $1" .next || { cat .next; return 1; }
    sed "s|NAME=PLACE|k7=$work/keepers/7,device=d7|" .next >.words
    eval "\"\$SAFELIGHT\" $(head -n 1 .words)"
}
that "status__counts_what_is_left_after_a_raid" \
    counts "left now: 3 of 6 keepers, 3 needed: one more loss would destroy the film"
that "status__asks_whether_the_others_are_gone" heard "keeper lost k1"
for n in 1 2 3; do abroad keeper lost "k$n" >/dev/null 2>&1; done
that "status__then_counts_without_them" counts "left now: 3 of 3 keepers"
that "status__says_what_the_next_raid_leaves" \
    heard "seizing device d4 would take 1 of 3 keepers: 2 left, 3 needed: too few"
that "status__names_no_raid_on_what_is_gone" sh -c '! grep "seizing device d1" .heard'
that "restore__brings_every_byte" comes_back card back
mkdir keepers/7
that "status__names_a_command_that_works" does "keeper add "
that "status__counts_the_new_keeper" counts "left now: 4 of 4 keepers, 3 needed"
pick_files 1 keepers/7 -type f -path '*/f/*' | xargs rm -f
# A spot check may miss that shard, and --all does not.
that "status__does_not_count_who_lacks_something" \
    counts "left now: 3 of 4 keepers, 3 needed" --all
that "status__names_the_command_that_fills_it" does "keeper fill k7"
that "status__counts_it_again" counts "left now: 4 of 4 keepers, 3 needed"
mv keepers/4 four && mv keepers/5 five
that "status__says_that_too_few_are_left" \
    counts "left now: 2 of 4 keepers, 3 needed: nothing can be restored now"
that "status__names_the_others" heard "elsewhere: 'k4'"
left() { # what machines read
    abroad --json status 2>/dev/null | python3 -c 'import json, sys
s = json.load(sys.stdin)
assert s["left"] == 2 and not s["health"]["restorable"], s
assert {(r["what"], r["left"]) for r in s["copies"]["raids"]} == {
    ("machine", 2), ("device", 3), ("country", 3)}, s'
}
command -v python3 >/dev/null && that "status__counts_so_for_machines" left
mv four keepers/4 && mv five keepers/5
that "status__counts_who_was_only_away" counts "left now: 4 of 4 keepers, 3 needed"
the_end
