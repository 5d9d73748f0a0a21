#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a home reads the journal once. What it remembers answers where keepers hold
# nothing but noise, covers up for no keeper that is asked, and is gone before a border when its
# owner says so.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"

that "the_story__has_a_production" found 3 2
clip card/a.mxf 1
offload card A001 >/dev/null 2>&1
seen=abroad/productions/film/seen
slips() { find keepers -path '*/s/*' -type f; }

that "ls__shows_the_roll" says A001 abroad ls camera
cp -a keepers whole
slips | while read -r slip; do head -c 65536 /dev/zero >"$slip"; done
that "ls__needs_no_slip_that_it_has_read" says A001 abroad ls camera
that "check__reads_them_and_names_the_liar" says "keeper 'k1' lied" abroad check
exits 3 "restore__rests_on_what_keepers_give_now" abroad restore camera/A001 "$work/back"

forget() {
    leaves 0 "$SAFELIGHT" --home abroad home forget && heard "of journal cache from" &&
        [ -z "$(find "$seen" -name 'read-*' -o -name 'new-*')" ] && [ -e "$seen/seen.age" ]
}
that "home_forget__removes_what_was_read" forget
leaves 0 abroad ls camera
that "ls__reads_again_after_that_and_finds_noise" heard "known to exist, but no reachable"
rm -rf keepers && mv whole keepers
that "ls__reads_again_what_is_right" says A001 abroad ls camera
that "home_forget__of_one_production" leaves 0 abroad --production film home forget
that "home_forget__has_nothing_left" says "nothing to delete" abroad home forget
exits 3 "home_forget__of_an_unknown_production" abroad --production other home forget
exits 2 "home_forget__makes_no_home" abroad home forget --out "$work/new"
exits 2 "home__of_another_word" abroad home remember

the_end
