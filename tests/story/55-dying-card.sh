#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a card with three bad clips of five, and a card with two partitions, each on a
# real file system. One run saves what there is of the first. Of the second one partition alone is
# never safe; both in one run are.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/result.sh"
[ "$(id -u)" = 0 ] || no_story "mounting an image takes root"
[ -e /dev/loop-control ] || no_story "there is no /dev/loop-control: no image can be mounted"

loop=""
apart() {
    for mounted in "$work"/*.on; do
        if mountpoint -q "$mounted"; then umount "$mounted" || umount -l "$mounted"; fi
    done
    [ -z "$loop" ] || { partx -d "$loop" 2>/dev/null; losetup -d "$loop"; }
    loop=""
}
trap 'apart; tidy' EXIT

that "the_story__has_a_production" found

# Some blocks of these clips lie where the image has ended.
dying() {
    mkdir -p card/CLIP dying.on && for i in 1 2 3 4 5; do clip "card/CLIP/C000$i.MP4" 1; done &&
        truncate -s 40M dying.img &&
        mkfs.ext4 -q -F -b 1024 -O ^extents,^64bit,^metadata_csum,^has_journal -d card dying.img &&
        for i in 1 3 5; do
            debugfs -w -R "sif /CLIP/C000$i.MP4 block[5] 4095$i" dying.img >made 2>&1 || return 1
        done
    mount -o loop,ro dying.img dying.on && truncate -s 39M dying.img &&
        ! cat dying.on/CLIP/C0001.MP4 >/dev/null 2>&1 && cat dying.on/CLIP/C0002.MP4 >/dev/null
}
that "card__has_three_bad_clips" dying
names_all() {
    yields 7 "sorted(m.values.file for m in j.reason_messages if m.kind == 'card-file-unreadable')
        == ['CLIP/C0001.MP4', 'CLIP/C0003.MP4', 'CLIP/C0005.MP4']" \
        on_set offload dying.on --to camera --roll A001
}
that "offload__names_all_of_them_in_one_run" names_all
saved() {
    abroad restore camera/A001 saved && cmp card/CLIP/C0002.MP4 saved/CLIP/C0002.MP4 &&
        cmp card/CLIP/C0004.MP4 saved/CLIP/C0004.MP4 &&
        is "$(stat -c %s saved/CLIP/C0003.partly.MP4)" "$(stat -c %s card/CLIP/C0003.MP4)" &&
        is "$(cmp -l card/CLIP/C0003.MP4 saved/CLIP/C0003.partly.MP4 | wc -l | cut -c1)" 4 &&
        grep -qF "    4096 - 8192" saved/partly.txt
}
that "restore__has_the_good_clips_and_what_there_is_of_the_others" saved

# Two partitions by an old table: mkfs needs a node, and no udev makes one here.
parted() {
    truncate -s 110M parted.img && python3 -c '
import struct
table = bytearray(512)
for i, at in enumerate((2048, 104448)):
    table[446 + 16 * i:462 + 16 * i] = struct.pack("<B3sB3sII", 0, b"", 0x83, b"", at, 100000)
table[510:] = b"\x55\xaa"
open("parted.img", "r+b").write(table)' && loop=$(losetup -f --show parted.img) || return 1
    partx -a "$loop" 2>/dev/null || partx -u "$loop" || return 1
    for i in 1 2; do
        device=$(cat "/sys/class/block/${loop##*/}p$i/dev") && mkdir "p$i.on" &&
            mknod "p$i" b "${device%:*}" "${device#*:}" && mkfs.ext4 -q -F "p$i" &&
            mount "p$i" "p$i.on" && mkdir "p$i.on/DCIM" && clip "p$i.on/DCIM/MVI_000$i.MP4" 1 ||
            return 1
    done
}
that "card__has_two_partitions" parted
one_alone() {
    yields 7 "'partition' in j.reason_kinds and said('card-partition', '${loop##*/}p2', '51.2')" \
        on_set offload p1.on --to camera --roll B001
}
that "offload__of_one_partition_is_not_safe" one_alone
both() {
    "$SAFELIGHT" --home on-set offload p1.on p2.on --to camera --roll B001 --roll B002 \
        >.heard 2>&1
    tail -n 1 .heard | grep -qF "safe to format: B001, B002" && return
    cat .heard
    return 1
}
that "offload__of_both_is_safe" both
that "images__are_taken_apart" apart

the_end
