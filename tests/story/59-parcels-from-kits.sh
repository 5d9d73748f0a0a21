#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a kit sends testimony and sound early and alike, needs no disk for what is in
# its spool, and warns of other kits' rolls only once (src/storage/home/packing_list.h).
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/result.sh"
command -v python3 >/dev/null || no_story "no python3 here"

with() { # KIT ARGUMENT...: each kit has its own laptop, unless $laptop names one
    kit=$1
    shift
    "$SAFELIGHT" --home "$work/laptop-${laptop:-$kit}" "$@" --kit "$work/$kit.kit"
}
far() { "$SAFELIGHT" --home "$work/far" "$@"; }
new_kit() { abroad kit camera --out "$1.kit" --new-no-passphrase; }
only() { # KEEPER...: these disks are connected
    mv keepers/? drawer/far/away/ 2>/dev/null
    for n; do mv "drawer/far/away/$n" keepers/ || return 1; done
}
shoot() { # KIT ROLL FILE ARGUMENT...
    kit=$1 roll=$2
    clip "$2/$3" 1 && shift 3 && with "$kit" offload "$roll" --to camera --roll "$roll" "$@"
}
warnings() { grep -c '^{"say"' .heard; }
arrives() { # FOLDER ROLL...
    only && far receive "$1" received && shift || return 1
    for roll; do
        far restore "camera/$roll" "back-$roll" && cmp "$roll"/a.* "back-$roll"/a.* || return 1
    done
}
set_up() { # NEED
    rm -rf ./* && mkdir -p drawer/far/away && found 3 "$1" &&
        abroad home abroad --out far --new-no-passphrase && new_kit one
}

# --- PLIST-11
that "the_story__needs_two_of_three_disks" set_up 2
from_the_spool() {
    only && leaves 7 shoot one A001 a.mov && with_json 0 with one send --parcels out &&
        is "$(warnings)" 0 && arrives out A001
}
that "a_kit__packs_its_spool_without_any_disk" from_the_spool
left_in_the_spool() ( # PLIST-12
    laptop=one
    only 1 2 3 && new_kit next && with_json 3 with next send --parcels disk --courier &&
        heard_kind earlier-kit && with_json 0 with next status &&
        is "$(warnings)" 1 && grep '^{"say":"info"' .heard # this note has no kind
)
that "a_new_kit__knows_that_the_old_spool_may_hold_rolls" left_in_the_spool
delivered() {
    with one send && with one send --parcels again --again 1- && diff -r out again &&
        with one send --parcels later &&
        is "$(cat later/*.bin | tar -tif - | grep -c /f/)" 0
}
that "the_same_parcels__come_from_the_disks_once_the_spool_is_delivered" delivered

# --- PLIST-1, PLIST-10
that "the_story__needs_one_of_three_disks" set_up 1
urgent_bytes() { stat -c %s laptop-one/kits/*/packing/entries; }
submit() {
    shoot one A001 a.mov && shoot one S001 a.wav && before=$(urgent_bytes) && clip memo.jpg 1 &&
        leaves 0 with one testimony add memo.jpg --to camera &&
        id=$(grep -oE '[0-9a-f]{12}' .heard | head -n 1) && is "$(urgent_bytes)" "$before"
}
that "a_kit__stores_a_clip_then_sound_then_testimony" submit
alike() {
    with one --json status | python3 -S -c 'import json, sys
clip, sound, memo = (dict(roll, number=0) for roll in json.load(sys.stdin)["parcel_rolls"])
assert clip != sound == memo, (clip, sound, memo)' &&
        is "$(stat -c %s laptop-one/kits/*/packing/*/entries | sort -u | wc -l)" 1
}
that "testimony__looks_like_sound" alike
text_first() {
    with one send --parcels out --budget 4400000 && only && far receive out received &&
        says "$id" far testimony list
}
that "its_text__goes_before_any_footage" text_first
files_next() {
    only 1 && with one send --parcels out --budget 14MB && arrives out S001 &&
        far testimony show "$id" --out shown && cmp memo.jpg shown/*.jpg &&
        ! far restore camera/A001 nothing
}
that "its_files_and_sound__go_before_the_older_clip" files_next

# --- PLIST-12: two kits share the disks, and one disk is always away
night() { # NUMBER WARNINGS-OF-KIT-TWO ABSENT-KEEPER KEEPER KEEPER
    only "$4" "$5" && shoot one "B$1" a.mov --without "k$3" &&
        shoot two "C$1" a.mov --without "k$3" || return 1
    with_json 0 with one send --parcels out && cat .heard && is "$(warnings)" 0 &&
        yields 0 "j.unknown_packs > 0 and len(messages) == said('earlier-kit') == $2" \
            with two send --parcels out
}
only 1 2 3
that "a_second_kit__is_made" new_kit two
that "its_first_upload__warns" night 1 1 3 1 2
that "later_uploads__do_not" night 2 0 1 2 3
if long_form; then
    that "  whichever_disk_is_away" night 3 0 2 1 3
fi
that "a_courier__lacks_the_other_kit_s_rolls" leaves 3 with two send --parcels disk --courier
that "the_uploads__bring_the_rolls_of_both" arrives out A001 B1 C2

new_set() {
    only 1 2 3 && shoot one D001 a.mov && mkdir keepers/4 keepers/5 &&
        abroad keeper add --new-set "k4=$work/keepers/4,device=d4" "k5=$work/keepers/5,device=d5" \
            --out next.kit --new-no-passphrase && only 4 5 && shoot next E001 a.mov &&
        with_json 0 with next send --parcels out && heard_kind earlier-kit &&
        with_json 0 with next send --parcels out && is "$(warnings)" 0 &&
        leaves 3 with next send --parcels last --courier
}
that "the_kit_of_a_new_set__warns_without_seeing_the_old_disks" new_set
by_member() { only 1 2 3 4 5 && abroad send --parcels last --courier && arrives last D001 E001; }
that "  and_a_member_sends_the_rest" by_member
the_end
