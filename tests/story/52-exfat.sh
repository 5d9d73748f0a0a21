#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a card formatted as exFAT is offloaded as it is, and comes back to an exFAT
# disk name for name; where two names differ by case only, such a disk takes one, the other is
# named, and nothing is overwritten. Root alone mounts an image.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
[ "$(id -u)" = 0 ] || no_story "mounting an image takes root"

# Taken apart before the folder goes away, even where a step failed.
apart() {
    for mounted in "$work"/*.on; do
        [ -d "$mounted" ] || continue
        mountpoint -q "$mounted" && { umount "$mounted" || umount -l "$mounted"; }
    done
    for loop in $loops; do losetup -d "$loop" 2>/dev/null; done
    loops=""
}
loops=""
trap 'apart; tidy' EXIT

exfat() { # NAME: a disk of its own, mounted on NAME.on
    truncate -s 64M "$1.img" && mkfs.exfat "$1.img" >made && loop=$(losetup -f --show "$1.img") &&
        loops="$loops $loop" && mkdir -p "$1.on" && mount.exfat-fuse "$loop" "$1.on"
}
# A machine without loop devices or FUSE (a closed container) refuses these, not the card.
[ -e /dev/loop-control ] || no_story "there is no /dev/loop-control: no image can be mounted"
[ -e /dev/fuse ] || no_story "there is no /dev/fuse: exfat-fuse cannot mount"
that "exfat__is_mounted" exfat card
that "exfat__is_mounted_twice" exfat disk

fill() {
    mkdir -p card.on/PRIVATE/M4ROOT/CLIP card.on/PRIVATE/M4ROOT/SUB card.on/Take &&
        clip card.on/PRIVATE/M4ROOT/CLIP/C0001.MP4 3 &&
        echo '<x/>' >card.on/PRIVATE/M4ROOT/CLIP/C0001M01.XML &&
        clip card.on/PRIVATE/M4ROOT/CLIP/c0003.Mp4 1 && echo x >card.on/.hidden &&
        echo x >"card.on/نمای دور 🎬.txt" && : >card.on/Take/Empty.smi &&
        touch -d '2024-05-12T10:11:12.34Z' card.on/PRIVATE/M4ROOT/CLIP/C0001.MP4 &&
        touch -d '1999-12-31T23:59:59Z' card.on/Take/Empty.smi
}
that "exfat__takes_a_card" fill
that "the_story__has_a_production" found
sees() {
    says "card: Sony XAVC (M4ROOT); clips 2, files 6" offload card.on &&
        grep -qF "clip numbers are missing: C0002;" .heard &&
        grep -qF "(M01.XML) is missing beside these clips: C0003;" .heard &&
        grep -qF "safe to format:" .heard
}
that "offload__takes_an_exfat_card" sees
# O_DIRECT passes the cache of the file system by, and not that of the disk, from which the program
# that serves it reads: whoever may not empty that one has not seen the card twice.
half_seen() {
    setpriv --bounding-set -sys_admin "$SAFELIGHT" --home "$work/on-set" offload card.on \
        --to camera --roll A009 >.heard 2>&1
    is $? 7 && grep -qF "from a cache, because the card is mounted by a program" .heard &&
        ! grep -qF "safe to format:" .heard
}
that "offload__does_not_believe_a_cache_that_it_cannot_empty" half_seen
that "restore__brings_it_back_to_ext4_or_the_like" comes_back card.on back
on_exfat() {
    abroad restore camera/A001 disk.on/back && same card.on disk.on/back
}
that "restore__brings_it_back_to_exfat" on_exfat
that "restore__finds_everything_there_the_second_time" on_exfat

# Another case of a name is another name, and on exFAT it has no room.
two_cases() {
    mkdir -p two/Sub two/sub && echo one >two/A.TXT && echo two >two/a.txt && echo same >two/B &&
        echo same >two/b && echo x >two/Sub/x && echo y >two/sub/y &&
        says "3 file names differ from others by case only" offload two A002
}
that "offload__remarks_names_that_differ_by_case" two_cases
collide() {
    abroad restore camera/A002 disk.on/two >.heard 2>&1 && return 1
    cat .heard
    grep -qF "this disk cannot store 3 names or files of roll 'A002'" .heard &&
        grep -qF "'a.txt': a name that differs only in upper or lower case" .heard &&
        grep -qF "'b': a name that differs only in upper or lower case" .heard &&
        grep -qF "'sub': a name that differs only in upper or lower case" .heard
}
kept() { # the first of each is whole, and no other took its place
    is "$(cat disk.on/two/A.TXT)" one && is "$(cat disk.on/two/B)" same &&
        is "$(find disk.on/two -mindepth 1 -maxdepth 1 -printf '%P\n' | sort | tr '\n' ' ')" \
            "A.TXT B Sub ascmhl "
}
that "restore__names_what_exfat_has_no_room_for" collide
that "restore__overwrites_nothing" kept
that "restore__names_it_the_second_time_too" collide
that "restore__still_overwrites_nothing" kept
that "restore__brings_both_to_a_disk_that_tells_them_apart" comes_back two two-back A002

# What only other systems can name gets another name, and the same one each time.
strange() {
    mkdir strange && echo one >"strange/Take 1: the door.txt" && echo two >strange/end. &&
        echo three >strange/good.txt && says "safe to format: A004" offload strange A004 || return 1
    for _ in 1 2; do
        abroad restore camera/A004 disk.on/strange >.heard 2>&1 || return 1
        is "$(grep -c 'it is restored as' .heard)" 2 || return 1
    done
    is "$(cat disk.on/strange/good.txt)" three && is "$(cat disk.on/strange/end_~*)" two &&
        is "$(cat "disk.on/strange/Take 1_ the door~"*.txt)" one
}
that "restore__replaces_names_that_exfat_does_not_take" strange

# exFAT has room for 255 letters, ext4 for 255 bytes: of Persian ones that is the half.
long=$(printf 'صحنه%.0s' $(seq 36))
long_names() {
    rm -rf card.on/* && mkdir "card.on/$long" && clip "card.on/$long/${long}1.MOV" 1 &&
        clip "card.on/$long/${long}2.MOV" 1 && says "safe to format: A003" offload card.on A003
}
that "offload__takes_a_name_of_148_letters" long_names
sums() { find "$1" -name '*.MOV' -exec sha256sum {} + | cut -c1-64 | sort; }
shortened() {
    for _ in 1 2; do
        abroad restore camera/A003 short >.heard 2>&1 || return 1
        grep -qF "is too long for this disk" .heard || return 1
        is "$(find short -name '*~*.MOV' | wc -l)" 2 || return 1
    done
    is "$(sums short)" "$(sums card.on)"
}
that "restore__shortens_it_where_ext4_has_no_room" shortened
long_back() {
    abroad restore camera/A003 disk.on/long && same card.on disk.on/long
}
that "restore__brings_it_whole_to_exfat" long_back
that "exfat__is_taken_apart" apart

the_end
