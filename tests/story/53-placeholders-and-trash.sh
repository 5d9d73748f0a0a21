#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a sync client's placeholders withhold every verdict until their files are
# downloaded (SAFE-33), and deleted files are named before they are stored for ever.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/guided.sh"
. "$SL_SOURCE/tests/story/result.sh"
that "init__succeeds" found 3 2

write() { # FOLDER NAME...
    mkdir -p "$1" && top=$1 && shift
    for file; do head -c 200 /dev/urandom >"$top/$file"; done
}
hears() { for piece; do heard "$piece" || return 1; done; }
withheld() {
    with_json 7 "$@" && heard_kind card-placeholders &&
        heard_kind file-placeholder IMG_0002.MOV.icloud
}
dry_run() { with_json 0 on_set offload "$1" --to camera --roll dry --dry-run; }
finds() { dry_run "$1" && heard_kind card-placeholders "{\"count\":$2}"; }
in_json() { grep -F -- "$1" .json; }
before() { sed "/$2/,\$d" .heard | grep -qF -- "$1" && grep -q -- "$2" .heard; }

apple=phone/DCIM/100APPLE
write $apple IMG_0001.MOV .IMG_0002.MOV.icloud .IMG_0003.MOV.icloud
that "dry_run__counts_placeholders" finds phone 2
that "  and_has_the_reason_code" in_json '"placeholder"'
that "offload__is_withheld" withheld on_set offload phone --to camera --roll P001
that "resumed_offload__is_withheld" withheld on_set offload phone --to camera --roll P001
that "check__is_withheld" leaves 7 abroad check camera/P001
that "status__is_withheld" says "do not format" abroad status camera/P001
that "guided_offload__is_withheld" withheld guided phone
that "second_offload__is_withheld" withheld abroad offload phone --to camera --roll P002
that "clear__is_withheld" withheld on_set offload phone --to camera --roll P001 --clear
write $apple IMG_0003.MOV && : >$apple/IMG_0002.MOV
that "an_empty_file__replaces_no_placeholder" finds phone 1
write $apple IMG_0002.MOV
sleep 1 # two rolls of the same second may get their suffixes in either order
that "downloaded_files__are_safe_beside_old_placeholders" leaves 0 offload phone P001
that "  and_check_agrees" leaves 0 abroad check camera/P001~2

set -- ._DSC1.MOV.icloud b.MOV.ICLOUD c.wav.nextcloud d.jpg.owncloud e.mov.cloud day2.cloudf \
    f.mov.rsls g.mov.rslsv 'h.mov.!sync' .syncthing.i.mov.tmp '~syncthing~j.mov.tmp' k.mp4.part
write kinds "$@"
that "other_clients__are_recognised" finds kinds $#
that "  and_named" hears "$@"
write begun a.mov.3fa9c1d2.partial 'Unconfirmed 482913.crdownload' notes.3fa9c1d2.partial
write begun/b.mov.download b.mov ._b.mov Info.plist && write begun/day2.download c.mov
that "downloads_of_rclone_chrome_and_safari__are_recognised" finds begun 3
write begun a.mov b.mov
that "  until_their_clips_are_there" finds begun 1
write box .dropbox && write box/film/day a.mov && touch box/film/day/b.mov box/film/empty.txt
that "an_empty_clip_in_dropbox__is_a_placeholder" finds box/film 1
write alike a.mov .icloud points.cloud zip.part ._.a.mov.icloud ._a.mov.nextcloud &&
    mkdir alike/.b.icloud alike/.dropbox && : >alike/cut-off.mov && clip alike/big.icloud 1
that "similar_names__are_no_placeholders" \
    yields 7 'set(j.reason_kinds) == {"lost-clip"}' on_set offload alike --to camera --roll cut-off
rm alike/cut-off.mov
that "  and_are_safe" leaves 0 offload alike alike

gone=.trashed-1767225600-VID_0007.mp4
write android/DCIM/Camera VID_0001.mp4 $gone && write android/.Trashes/501 old.mov records
for n in $(seq 45); do : >"android/DCIM/Camera/.trashed-1-$n.jpg"; done
dry_run android
that "dry_run__counts_the_trash" in_json '"kind":"card-trash","values":{"count":47}'
that "  and_names_clips_before_photos" \
    in_json "\"kind\":\"file-in-trash\",\"values\":{\"file\":\"DCIM/Camera/$gone\"}"
at_terminal() { # ANSWER
    python3 "$SL_SOURCE/tests/story/terminal.py" answers 200 "$1" -- "$SAFELIGHT" --home on-set \
        offload alike android --to camera --roll T001 --roll T002
}
stored=$(find keepers -type f | sort)
that "terminal__takes_a_no" leaves 130 at_terminal no
that "  after_the_names" before $gone 'T002.* no[[:space:]]*$' # the question and its answer
that "  and_stores_no_card_of_the_queue" is "$(find keepers -type f | sort)" "$stored"
that "terminal__takes_a_yes" leaves 0 at_terminal yes
that "script__is_not_asked" with_json 0 on_set offload android --to camera --roll T003
that "  and_gets_the_names" in_json $gone
that "trash__is_restored" abroad restore camera/T003 back
that "  unchanged" cmp android/DCIM/Camera/$gone back/DCIM/Camera/$gone
that "guided_offload__stores_the_trash" leaves 0 guided android
that "  and_names_it_before_its_first_question" before $gone '^{"step"'
write gopro/DCIM/100GOPRO GX010001.MP4 GL010001.LRV
write gopro/.Trashes/501 GX010002.MP4 GL010002.LRV
that "proxy_roll__is_sent" on_set offload gopro --to camera --roll G001 --proxies
that "  and_restored" abroad restore camera/G001-proxies small
that "  without_the_trash" is "$(find small -type f)" small/DCIM/100GOPRO/Proxy/GX010001.MP4
exits 1 "key_folder__keeps_no_name" grep -rq -e IMG_000 -e VID_000 on-set
the_end
