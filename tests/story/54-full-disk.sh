#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a keeper's disk that is too small, and one that somebody else fills while the
# card is offloaded, are named, and never counted for "safe to format"; with room again the same
# offload completes. Root alone mounts a small disk.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
[ "$(id -u)" = 0 ] || no_story "mounting an image takes root"
[ -e /dev/loop-control ] || no_story "there is no /dev/loop-control: no image can be mounted"
mounted=""
trap '[ -z "$mounted" ] || umount -l "$work/keepers/3"; tidy' EXIT

small_disk() { # the third keeper's: ext4, some 100 MB of it free
    mkdir -p keepers/3 && truncate -s 120M disk.img && mkfs.ext4 -q -m 0 disk.img &&
        mount -o loop disk.img keepers/3 && mounted=yes
}
that "the_story__has_a_small_disk" small_disk
that "the_story__has_a_production" found 3 2
clip large/CLIP/C0001.MP4 300
clip card/CLIP/C0001.MP4 120

too_small() {
    leaves 1 offload large LARGE && grep "keeper 'k3' has .* free, but this card needs" .heard &&
        heard "keeper add --new-set"
}
that "offload__says_beforehand_that_a_disk_is_too_small" too_small

# Stopped once the keeper has its first shard, until another program has taken the rest of the disk.
filled_meanwhile() {
    "$SAFELIGHT" --home "$work/on-set" offload card --to camera --roll A001 >.heard 2>&1 &
    pid=$!
    until [ -n "$(find keepers/3 -path '*/f/*' -type f | head -n 1)" ]; do
        kill -0 $pid 2>/dev/null || return 1
    done
    kill -STOP $pid
    dd if=/dev/zero of=keepers/3/else bs=1M 2>/dev/null
    kill -CONT $pid
    wait $pid
    is $? 7 && heard "verified at 2 of 3 keepers, not yet safe" && heard "keeper 'k3'"
}
that "offload__outlives_a_disk_that_fills_up_in_the_middle" filled_meanwhile
rm -f keepers/3/else
that "offload__completes_when_there_is_room" says "verified at 3 keepers" offload card
that "restore__brings_every_byte_back" comes_back card back
the_end
