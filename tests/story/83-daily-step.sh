#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The editor's daily step abroad: proxy clips come first, and their originals join them later.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"

set_up() {
    mkdir -p homes disks/a disks/b &&
        as admin init film --need 1 --locker camera --locker cut --no-passphrase \
            --keeper "a=$work/disks/a,device=a" --keeper "b=$work/disks/b,device=b" &&
        copy_key as admin &&
        as editor person new --name Editor --out ed.card --no-passphrase &&
        as admin invite ed.card --grant camera --out ed.invite &&
        as editor person accept ed.invite --yes &&
        as admin kit cut --out cut.kit --new-no-passphrase
}
small() { # PATH TEXT
    mkdir -p "$(dirname "$1")" && echo "$2" >"$1" && touch -t 202601011200 "$1"
}
store() { # FOLDER...
    for folder; do as admin offload "$folder" --to camera --roll "$folder" || return; done
}
sends() { # FOLDER OPTION...
    if [ -d far ]; then mv far disks; fi
    as admin send --parcels "$@" && mv disks far && { as editor receive "$1" store || [ $? = 6 ]; }
}
that "the_story__has_a_production" set_up

# B001 is from a camera that writes its own proxy clip where the small one belongs.
clip A001/C1.MXF 14 && clip A001/C2.MXF 1 && small A001-proxies/Proxy/C1.MP4 first
clip B001/B1.braw 9 && small B001/Proxy/B1.MP4 "the camera's own"
small B001-proxies/Proxy/B1.MP4 small
that "two_cards__are_stored" store A001 A001-proxies B001 B001-proxies
that "the_first_night__has_a_budget" sends night1 --budget 22MB --parcel-size 5MB
that "all_proxies__are_a_success" fails 0 "still to come: 2" as editor restore --all --new edit
that "  beside_their_originals" cmp A001-proxies/Proxy/C1.MP4 edit/A001/Proxy/C1.MP4
that "  and_a_clip_without_one_is_named" \
    says "no proxy clip for 'C2.MXF'" as editor restore --all --new edit
small blocked/A001/C1.MXF mine && cp -a store intact
exits 1 "a_file_in_the_way__fails_an_awaited_roll" as editor restore --all --new blocked
find store -size +4000k | while read -r shard; do
    printf damaged | dd of="$shard" bs=1 seek=9999 conv=notrunc 2>/dev/null
done
exits 4 "  and_so_does_damage" as editor restore --all --new rotten
rm -r store && mv intact store
exits 6 "the_whole_film__still_fails" as editor restore --all edit

mv far disks
cp -a A001-proxies A002-proxies && small A002-proxies/Proxy/C3.MP4 third
small A003-proxies/Proxy/C1.MP4 other && small notes-proxies/C1.XML notes && small cut/cut.mp4 cut
that "a_phone__repeats_a_clip" store A002-proxies A003-proxies notes-proxies
as editor offload cut --kit cut.kit --to cut --roll cut-1 >/dev/null 2>&1
that "the_rest__is_sent" sends night2
that "her_own_cut__is_named_and_no_failure" fails 0 ": locked" as editor restore --all --new edit
that "an_identical_proxy__is_saved_once" is "$(ls edit/A002/Proxy)" C3.MP4
that "  but_not_one_that_only_has_its_name" same A003-proxies edit/A003
that "other_files__keep_their_own_folder" same notes-proxies edit/notes-proxies
that "an_original__joins_its_proxy" cmp A001/C1.MXF edit/A001/C1.MXF
that "a_cameras_own_proxy__replaces_the_small_one" same B001 edit/B001
that "  and_stays" fails 6 "B001-proxies: restored" as editor restore --all edit
that "proxies__saves_each_once_too" as editor restore --proxies camera/A001 camera/A002 small
that "  in_the_first_roll" is "$(ls small/A002/Proxy)" C3.MP4

mv far disks
as admin offload cut --to cut --roll sound >/dev/null 2>&1
that "the_crews_locked_roll__is_sent" sends night3
that "  and_fails_the_step" fails 6 ": locked" as editor restore --all --new edit

mv far disks
small card2/XFVC/REEL_0001/A_0001C001A260101_120000AB_CANON_Proxy.MP4 small
as editor offload card2 --kit cut.kit --to cut --roll card2 >/dev/null 2>&1
that "a_card_of_proxies__goes_early" \
    fails 0 '"early":true' as editor --json send --kit cut.kit --parcels night4 --dry-run
the_end
