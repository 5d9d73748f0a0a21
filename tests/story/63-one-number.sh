#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: whoever had the card on set, a director who can open no locker, and somebody
# abroad who opened it speak of a roll by one number. It stays when an offload is run again, and
# `check` finds the roll by it, with the digits of any of their keyboards.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
command -v python3 >/dev/null || no_story "no python3 here"

# value FILE EXPRESSION: of what --json said
value() {
    python3 -c 'import json, sys
said = json.load(open(sys.argv[1]))
print(eval(sys.argv[2]))' "$1" "$2"
}
# digits ZERO NUMBER: the number in the digits that begin with that character
digits() {
    python3 -c 'import sys
print("".join(chr(int(sys.argv[1], 16) + int(c)) if c.isdigit() else c for c in sys.argv[2]))' \
        "$1" "$2"
}

that "the_story__has_a_production" production
director() { as ed "$@"; }
small_card card
mkdir second && clip second/C0001.MXF 2

# --- on set: two keepers are away, so that it takes a second run
mv keepers/1 away-1 && mv keepers/2 away-2
first_run() {
    as cap --json offload card --kit cam.kit --to camera --roll A001 >.first
}
exits 7 "offload__is_not_safe_yet" first_run
spoken=$(value .first "said['number']")
like_a_number() { echo "$spoken" | grep -xE '[0-9]{3}-[0-9]{3}-[0-9]{3}'; }
that "offload__gives_the_roll_a_number" like_a_number
safe() { director --json status >.status 2>/dev/null && value .status "$1"; }
that "status__of_the_director_says_that_it_is_not_safe_yet" \
    is "$(safe "[(r['number'], r['safe_by_lists']) for r in said['rolls']]")" "[('$spoken', False)]"
mv away-1 keepers/1 && mv away-2 keepers/2
again() { as cap offload card --kit cam.kit --to camera --roll A001 >.again; }
that "offload__again_is_safe" again
that "offload__says_the_same_number_to_people" grep -F "(roll number $spoken)" .again
as cap --json offload second --kit cam.kit --to camera --roll A002 >.second 2>/dev/null
that "offload__of_another_card_has_another" test "$(value .second "said['number']")" != "$spoken"

# --- at home: no locker is open there
shown() { # what the director reads of the roll, and no name of it
    director status --verbose >.heard 2>&1 || return 1
    grep -E "^  $spoken: 20[0-9-]+ .*, up to [0-9.]+ MB, by cam: safe\$" .heard &&
        ! grep -E 'A001|camera/' .heard
}
that "status__of_the_director_has_day_size_kit_and_that_it_is_safe" shown
that "check__finds_it_by_the_number" fails 0 "safe to format: $spoken" director check "$spoken"
only_one() { ! grep -F "$(value .second "said['number']")" .heard; }
that "check__spoke_of_no_other" only_one
that "check__takes_persian_digits" \
    fails 0 "safe to format: $spoken" director check "$(digits 06f0 "$spoken")"
that "check__takes_arabic_digits_with_blanks" \
    fails 0 "safe to format: $spoken" director check "$(digits 0660 "$spoken" | tr - ' ')"
that "status_ROLL__takes_it_too" fails 0 "safe to format: $spoken" director status "$spoken"
that "check__knows_no_other_number" fails 3 "knows of no roll '000-000-000'" \
    director check 000-000-000

# --- abroad: with the locker open
opened() {
    id=$(asks ed camera "to look at it") && as ana approve "$id" --yes &&
        as cy approve "$id" --yes && as ed unlock camera
}
that "open__opens" opened
that "ls__has_the_same_number" says "camera/A001  (number $spoken, " as ed ls
that "status__has_it_beside_the_name" says "  $spoken: " as ed status --verbose
that "check__finds_its_name" fails 0 "safe to format: camera/A001" as ed check "$spoken"
reported() {
    mkdir reports && as ed report camera/A001 --out reports || return 1
    for kind in html csv json; do
        grep -qF "$spoken" "reports/A001.$kind" || { echo "not in $kind"; return 1; }
    done
}
that "report__has_it_in_every_kind" reported
the_end
