#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: who holds the care key and no locker still checks a roll, by its number, and
# fills a keeper that was added; the verdict is that of who can read it. A kit that was made before
# does not know that keeper, and the maker can see it.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
use_seed 1
command -v python3 >/dev/null || no_story "no python3 here"

that "the_story__has_a_production" production
small_card card
that "offload__brings_a_card" as cap offload card --kit cam.kit --to camera --roll A001
number() { # the number of the only roll, which ed cannot read
    as ed --json status 2>.err | python3 -c 'import json, sys
rolls = json.load(sys.stdin)["rolls"]
assert len(rolls) == 1 and not rolls[0]["readable"] and rolls[0]["locker"] == "", rolls
assert rolls[0]["keepers_full"] == 5 and rolls[0]["whole"], rolls
print(rolls[0]["roll"], rolls[0]["number"])'
}
both=$(number)
roll=${both% *} said=${both#* } # for machines; on the telephone
that "status__gives_it_a_number" test -n "$roll"
that "check__by_number" fails 0 "one raid here would take them all safe to format: $said" \
    as ed check "$roll"
that "check__knows_no_name_of_it" fails 3 "knows of no roll 'A001'" as ed check A001
that "check__of_all" fails 0 "safe to format" as ed check
victim=$(pick_files 1 keepers/2 -type f -size +1M)
chmod u+w "$victim"
printf 'lie' | dd of="$victim" bs=1 seek=90000 conv=notrunc 2>/dev/null
that "check__names_the_liar" fails 0 "keeper 'k2' holds altered data" as ed check
mkdir keepers/6
that "keeper_fill__of_an_unknown_one_names_those_that_there_are" \
    fails 3 "the keepers are: k1 k2 k3 k4 k5" as maker keeper fill k9
that "keeper_add__is_the_makers_and_says_what_is_possible" \
    fails 5 "use their key folder, or a copy that they made with: safelight home abroad" \
    as ed keeper add "k6=$work/keepers/6"
that "keeper_add__fills_it_and_names_the_kits_that_pass_it_by" \
    fails 0 "These kits cannot write to this keeper" \
    as maker keeper add "k6=$work/keepers/6,device=d6"
that "keeper_add__names_cam" grep -qx "  cam" .heard
knows() { # KIT WANTED: the keepers that it does not know, as `kit list` has them
    as maker kit list --json >.kits 2>/dev/null && is "$(python3 -c 'import json, sys
kit = [k for k in json.load(open(".kits"))["kits"] if k["alias"] == sys.argv[1]][0]
assert len(kit["keepers"]) == 6, kit
print([k["name"] for k in kit["keepers"] if not k["known"]])' "$1")" "$2"
}
that "kit_list__names_the_keeper_that_a_kit_passes_by" knows cam "['k6']"
that "kit_list__says_so_to_people" \
    says "does not know the keepers added later: k6" as maker kit list
that "check__of_the_editor_shows_its_place" \
    fails 0 "the administrator added keeper 'k6'" as ed check
that "check__of_the_editor_knows_it" fails 0 "loss of any 2 of the 5 verified keepers" as ed check
that "kit__that_is_made_anew" as maker kit camera --out anew.kit --new-no-passphrase
that "kit_list__says_that_the_new_one_knows_it" knows anew "[]"
# --- a keeper gets another address
mkdir moved && mv keepers/5 moved/5
that "keeper_move__is_the_makers" fails 5 "only the administrator" \
    as ed keeper move k5 "$work/moved/5"
that "keeper_move__wants_the_keeper_there" fails 6 "does not exist" as maker keeper move k5 \
    "$work/moved/6"
that "keeper_move__says_so" fails 0 "keeper 'k5' has moved" as maker keeper move k5 "$work/moved/5"
that "keeper_move__names_the_kits_to_make_anew" grep -qx "  anew" .heard
that "kit_list__says_where_a_kit_looks" \
    says "has old addresses for keepers that moved later: k5" as maker kit list
that "ls__of_the_editor_shows_the_new_address_and_takes_it_up" \
    fails 0 "keeper 'k5' answers at its new address: $work/moved/5" as ed ls
that "keeper_list__of_the_editor_has_it" says "$work/moved/5" as ed keeper list
rm -rf keepers/1 keepers/2 keepers/3
id=$(asks ed camera "after a raid")
that "approve__of_one" as ana approve "$id" --yes
that "approve__of_another" as cy approve "$id" --yes
that "open__opens" as ed unlock camera
restored() { as ed restore camera/A001 back && same card back; }
that "restore__through_the_new_keeper" restored
that "check__by_name_now" fails 7 "not yet safe" as ed check A001
the_end
