#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The entry of a card's first part rots at every keeper. Each command goes on with the other parts,
# and none calls the roll complete or safe (PART-26, PART-28).
# shellcheck disable=SC1091,SC2154,SC2317 # tap.sh sets $work, and calls these functions
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/result.sh"

# Long names end a part after a few thousand files.
long=$(printf '%0200d' 0)
deep=card/M/$long/$long/$long/$long
mkdir -p homes a b "$deep" card/N && echo first >card/A.MP4 && echo last >card/N/Z.MP4
(cd "$deep" && seq -f %g.DNG 2500 | xargs touch)
set_up() {
    as admin init film --need 1 --locker camera --no-passphrase --keeper "a=$work/a,device=a" \
        --keeper "b=$work/b,device=b" && copy_key as admin &&
        as admin home on-set --out homes/set --new-no-passphrase &&
        cp -a homes/admin homes/far && as set offload card --to camera --roll A001 &&
        as ed person new --name ed --out ed.card --no-passphrase
}
that "the_story__has_a_safe_card" set_up

# Byte 28 of a stored entry is its kind, and byte 96 its number in the session.
grep -o 'AGE-SECRET-KEY-[0-9A-Z]*' homes/admin/productions/film/vault.txt >keys
first_part() { # KEEPER
    find "$1" -path '*/s/*' -type f | while read -r entry; do
        age -d -i keys "$entry" >plain
        echo "$(od -An -tu1 -j28 -N1 plain) $(od -An -tu1 -j96 -N1 plain) $entry"
    done | awk '$1 == 4' | sort -k2n | awk 'NR == 1 { print $3 }'
}
for entry in $(first_part a) $(first_part b); do chmod u+w "$entry" && flip "$entry" 30000; done

that "restore__brings_a_later_clip" as admin restore camera/A001/N/Z.MP4 clip
that "  with_its_content" grep -qx last clip/N/Z.MP4
that "restore__of_a_pattern_is_not_complete" yields 4 "said('roll-incomplete')" \
    as admin restore '*.MP4' pattern
that "ls__shows_the_folders_of_the_lost_part" yields 0 \
    "{'camera/A001/M', 'camera/A001/N'} <= {e.path for e in j.entries}" as admin ls camera/A001
that "hand_over__packs_what_is_left" yields 4 "said('roll-incomplete')" \
    as admin hand-over camera/A001/N --to ed.card --out left.age
that "  and_writes_it" test -s left.age
that "report__is_still_there" as admin report camera/A001 --kind csv
that "check__does_not_call_it_safe" yields 7 "not j.rolls[0].whole" as admin check camera/A001

find b -path '*/f/*' -type f -delete
that "repair__reports_the_loss" yields 4 "j.health.level == 'damaged'" as admin repair
that "  and_rebuilds_the_later_shards" test -n "$(find b -path '*/f/*' -type f)"

that "parcels__do_not_count_as_complete" with_json 6 as admin send --parcels parcels A001
mkdir seized && mv a b seized
that "receive__does_not_either" with_json 6 as far receive parcels received
that "  but_the_later_clip_has_come" as far restore camera/A001/N/Z.MP4 abroad
the_end
