#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a kit packs every pack once and every entry twice, within its budget, and says
# what it could not pack. The parcels are examined with tar.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/result.sh"
command -v python3 >/dev/null || no_story "no python3 here"

kit() { "$SAFELIGHT" --home "$work/laptop" "$@" --kit "$work/cam.kit"; }
sends() { # EXIT FOLDER ARGUMENT...
    wanted=$1
    shift
    with_json "$wanted" kit send --parcels "$@"
}
json() { python3 -S -c "import json; j = json.load(open('.json')); print($1)"; }
states() { json '*(r["state"] for r in j["rolls"])'; }
is_notice() { case $1 in disk*-0*) true ;; *) false ;; esac; }
packed() { # KIND PARCEL...
    kind=$1
    shift
    for parcel; do is_notice "$parcel" || tar -tf "$parcel"; done | grep "/$kind/" | sort
}
shards() { packed f "$1"/*.bin | wc -l; }
stored_entries() { find keepers -path '*/s/*' -type f | cut -d/ -f3- | sort; }
# The twins have two of the three copies of a roll's entry, and every copy of an unknown entry.
has_all_entries_twice() {
    packed s "$1"/*.bin >.packed && uniq -d .packed >.unknown &&
        is "$(($(uniq -u .packed | wc -l) * 3))" "$(($(stored_entries | grep -cvFf .unknown) * 2))"
}
bytes() { stat -c %s "$1"/*.bin | awk '{ sum += $1 } END { print sum }'; }
since() { set -- "$1"/*-5*.bin && head -c 1024 "$1" | sed -n 's/.*since[^1-9]*//p'; }
unplug() { for n; do mv "keepers/$n" "away$n"; done; }
plug() { for n; do mv "away$n" "keepers/$n"; done; }
new_roll() { # NAME MIB
    clip "$1/DCIM/100CANON/MVI_0001.MP4" "$2" && kit offload "$1" --to camera --roll "$1"
}
set_up() { # KEEPERS NEED
    found "$1" "$2" && abroad kit camera --out cam.kit --new-no-passphrase
}
that "the_story__has_a_kit" set_up 3 1
that "the_story__has_a_roll_of_three_packs" new_roll A001 9

bad_requests() {
    sends 2 out --budget 4M && grep -e '--budget 5M' .json &&
        sends 2 out --parcel-size 1M && sends 2 out --parcel-size 2G && sends 2 out --stay &&
        sends 2 out --arrived && leaves 2 kit send --courier && sends 3 out --again 1 &&
        sends 3 out 111-222-333 && sends 3 no/such/folder && [ ! -e out ]
}
that "send__refuses_bad_requests" bad_requests

bad_places() {
    ln -s keepers/1/*/ link || return 1
    for place in A001 A001/out A001/DCIM/100CANON/out keepers/1/*/ keepers/2/*/s link/out .; do
        sends 2 "$place" && grep -q parcels-folder .json || return 1
    done
    is "$(find . -name out -o -name '*.bin')" ""
}
that "send__keeps_out_of_cards_keepers_and_key_folders" bad_places

refuses() { sends 2 "$@" --dry-run && grep -q parcels-folder .json; }
new_disk() { rm -rf disk && mkdir -p "disk/$(dirname "$1")"; } # FILE

cards() {
    for file in A002_0101XY.RDM/A002_C001_0101AB.RDC/A002_C001_0101AB_001.R3D \
        A001R1AB/A001C001_230202_R1AB.mxf CRM/REEL_001/clip.CRM \
        A_0001_12NR/A_0001C001_230202_052359_h12NR.mxf PRIVATE/XDROOT/Clip/C0001.MXF \
        PRIVATE/PANA_GRP/001RAQAM/clip.MOV FOLDER01/ZOOM0001/ZOOM0001_Tr1.WAV dcim/Camera/1.jpg; do
        new_disk "$file" && echo clip >"disk/$file" && refuses disk && refuses disk/out || return 1
    done
}
that "send__refuses_the_cards_of_other_manufacturers" cards

loose_clips() {
    for file in DJI_0001.MP4 ZOOM0001.WAV A001_01011200_C001.braw; do
        new_disk . && echo clip >"disk/$file" && sends 0 disk/out --dry-run || return 1
    done
    echo clip >disk/A001_01011201_C002.braw && refuses disk && refuses disk/out &&
        touch disk/letter.odt && sends 0 disk/out --dry-run
}
that "stray_clips__make_no_card" loose_clips

phone_folders() {
    new_disk DCIM/.thumbnails/1.jpg && touch disk/DCIM/.thumbnails/1.jpg &&
        mkdir disk/DCIM/Camera && sends 0 disk/out --dry-run && refuses disk/DCIM/Camera/out
}
that "an_empty_dcim__is_no_card" phone_folders

hidden_keys() {
    for file in holiday.jpg a/b/c/d/e/notes .Trashes/501/cam.kit; do
        new_disk "$file" && cp cam.kit "disk/$file" && refuses disk && grep -qF "$file" .json &&
            sends 0 disk/out --courier --dry-run && heard_kind parcels-near-key || return 1
    done
    new_disk . && printf 'age-encryption.org/v1\n-> scrypt ' >disk/locked && refuses disk &&
        new_disk . && "$SAFELIGHT" --home disk/ed person new --name Ed --out ed.card \
        --no-passphrase && refuses disk &&
        new_disk . && cp ed.card disk && sends 0 disk/out --courier --dry-run &&
        ! grep -E 'parcels-(near|beside)-key' .heard
}
that "send__finds_keys_under_any_name" hidden_keys

manual() {
    new_disk . && cp -R "$SL_SOURCE/docs" disk && chmod -R u+w disk && sends 0 disk --dry-run
}
that "the_manual__is_no_key" manual

encoded_identities() {
    for encoding in UTF-8 UTF-16 UTF-16BE; do
        new_disk . && echo "# AGE-SECRET-KEY-1..." |
            cat - "$SL_SOURCE/tests/crypto/corpus_bech32/identity" |
            iconv -t "$encoding" >disk/me.txt && refuses disk && grep -q me.txt .json || return 1
    done
}
that "send__finds_an_identity_in_utf16" encoded_identities

unreadable_folders() {
    new_disk . && mkdir -m 0 disk/lost+found "disk/System Volume Information" disk/.Trash-1001 &&
        sends 0 disk --dry-run && mkdir -m 0 disk/theirs && refuses disk && grep -q theirs .json &&
        rmdir disk/* disk/.Trash-1001 && mkdir -p disk/DCIM/100CANON disk/out && chmod 300 disk &&
        refuses disk/out && chmod 700 disk
}
[ "$(id -u)" = 0 ] || that "only_system_folders__may_be_unreadable" unreadable_folders

first_batch() {
    sends 0 one --budget 10M --dry-run && [ ! -e one ] && planned=$(json 'j["bytes"]') &&
        result_has "j.upload_seconds == -(-j.bytes // 250000) and j.left_bytes > 0" &&
        leaves 0 kit send --parcels one --budget 10M && heard --shrink &&
        ! grep format .heard && is "$(bytes one)" "$planned" && [ "$planned" -le 10000000 ] &&
        is "$(shards one)" 1 && has_all_entries_twice one &&
        is "$(packed s one/*[12].bin)" "$(packed s one/*)"
}
that "send__packs_the_entries_first_and_stops_at_the_budget" first_batch

small_budget() {
    sends 0 two --budget 4.3M && is "$(json 'j["numbers"], j["needs_earlier"]')" "[4] True" &&
        is "$(shards two) $(states)" "1 only-here"
}
that "repeated_entries__never_displace_the_only_pack" small_budget

last_batch() {
    sends 0 three && is "$(states)" packed && has_all_entries_twice three &&
        is "$(packed f one/* two/* three/* | uniq -u | wc -l)" 3 &&
        sends 0 none && is "$(json 'j["parcels"]')" 0 && a001=$(json 'j["rolls"][0]["number"]')
}
that "a_later_batch__repeats_unconfirmed_entries_but_no_pack" last_batch

again() {
    sends 0 again --again 3,1-2,2 && diff -r one again && sends 3 again --again 1-99999999999 &&
        for list in '' 0 3-1 0- -1 x 1-2-3; do sends 2 again --again "$list" || return 1; done &&
        unplug 3 && sends 6 again --again 1 && plug 3 && heard "'k3'" && diff -r one again
}
that "again__makes_the_same_parcels_and_replaces_none_by_less" again

two_at_once() {
    leaves 6 flock laptop/kits/*/parcels/lock "$SAFELIGHT" --home laptop --json send --kit cam.kit \
        --parcels none && heard parcels-busy
}
that "a_second_run__is_refused" two_at_once

courier() {
    sends 0 disk1 --courier --budget 13M && sends 0 disk2 --courier &&
        heard "--again 500001-500003" &&
        has_all_entries_twice disk1 && has_all_entries_twice disk2 &&
        is "$(packed f disk1/* disk2/* | uniq -u | wc -l) $(since disk1) $(since disk2)" \
            "3 500001 500001" &&
        sends 0 disk2 --courier && is "$(json 'j["parcels"]')" 0
}
that "a_courier__gets_everything_again_on_several_disks" courier

courier_without_a_disk() {
    unplug 3 && sends 0 disk3 --courier && plug 3 && is "$(shards disk3)" 3 &&
        cp -a abroad editor && "$SAFELIGHT" --home editor receive disk3 received &&
        is "$(since disk3)" 500007 && sends 0 owed && is "$(shards owed)" 0 &&
        is "$(packed s owed/*)" "$(grep "^$(basename keepers/3/*/)" .unknown | sed p)"
}
that "entries_that_a_courier_missed__go_when_their_disk_returns" courier_without_a_disk

arrived() {
    leaves 3 kit send --arrived "$a001" 111-222-333 && sends 0 none && is "$(states)" packed &&
        kit send --arrived "$a001" && stored_entries >.old &&
        find keepers -path '*/f/*' -type f >.shards && new_roll A002 5
}
that "arrived__records_all_rolls_or_none" arrived

rotten() {
    shard=$(find keepers/1 -path '*/f/*' -type f | grep -vFf .shards | head -n 1)
    flip "$shard" 9000 && unplug 2 3 && sends 6 four && heard "'k1'" && heard "'k2'" &&
        is "$(shards four) $(states)" "1 arrived only-here" &&
        sends 6 none && is "$(json 'j["parcels"]')" 0 && plug 2 3 && sends 0 five &&
        is "$(shards five) $(states)" "1 arrived packed"
}
that "a_rotten_pack__holds_up_no_other_and_follows_later" rotten
that "confirmed_entries__are_not_repeated" \
    is "$(packed s five/* | grep -cFf .old) $(packed s five/* | wc -l)" \
    "0 $(($(stored_entries | grep -cvFf .old) * 2 / 3))"

chosen() {
    sends 0 disk4 --courier && is "$(shards disk4)" 2 && has_all_entries_twice disk4 &&
        cp laptop/kits/*/parcels/record old-record && sends 0 disk5 --courier "$a001" &&
        is "$(shards disk5) $(since disk5) $(states)" "3 500001 packed packed"
}
that "a_roll_that_has_arrived__is_sent_only_by_name" chosen

new_series() {
    cp old-record laptop/kits/*/parcels/record && sends 0 disk5 --dry-run &&
        result_has "said('parcels-new-series') and j.numbers == [1, 2, 3]" &&
        flip laptop/kits/*/parcels/record 40 && sends 0 two --budget 4.3M &&
        heard_kind parcels-new-series && set -- two/*.bin &&
        is "$(printf '%s\n' "$@" | cut -d- -f1 | uniq | wc -l)" 2
}
that "an_old_or_damaged_record__reuses_no_number" new_series

proxies_first() {
    clip B001/PRIVATE/M4ROOT/CLIP/C0001.MP4 1 && clip B001/PRIVATE/M4ROOT/SUB/C0001S03.MP4 1 &&
        kit offload B001 --to camera --roll B001 --proxies && sends 0 six "$a001" &&
        is "$(json '[r["proxy"] for r in sorted(j["rolls"], key=lambda r: r["first_parcel"])
            if r["packed"]]')" "[False, True]"
}
that "proxy_clips__go_after_the_chosen_roll" proxies_first

member() {
    abroad send --parcels seven camera/A002 && is "$(shards seven)" 3 &&
        is "$(packed s seven/* | uniq -d)" ""
}
that "a_member__sends_a_roll_by_name" member

another_sender() {
    clip C001/CLIP/C0001.MXF 1 && unplug 3 &&
        abroad offload C001 --to camera --roll C001 --without k3 && plug 3 &&
        sends 0 eight --dry-run && result_has "j.unknown_packs > 0" &&
        (umask 022 && sends 3 disk6 --courier) && ls disk6/*-0*.bin &&
        is "$(stat -c %a disk6/* | uniq)" 644
}
that "a_courier__is_not_complete_without_the_rolls_of_other_senders" another_sender

unseen_roll() {
    abroad status && unplug 1 2 && with_json 6 abroad send --parcels none --dry-run &&
        heard_kind keepers-not-packed "'k1', 'k2'" && heard_kind journal-incomplete && plug 1 2
}
that "a_member__is_told_of_rolls_on_absent_disks" unseen_roll

no_disks() { unplug 1 2 3 && sends 6 none && [ ! -e none ]; }
that "send__needs_a_disk" no_disks

widest_code() {
    rm -rf ./* && set_up 17 16 && new_roll A001 1 && sends 2 out --parcel-size 64M &&
        unplug 1 2 && sends 6 out && is "$(shards out)" 0 && plug 1 && sends 0 out &&
        is "$(shards out) $(states)" "16 packed"
}
if long_form; then
    that "a_pack_of_sixteen_shards__fits_one_parcel" widest_code
fi
the_end
