#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: `restore --proxies` brings each camera's own proxy clips once, with or without
# a proxy roll. It brings sound too, and names the footage that has no proxy.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"

# A folder inside the personal folder gets no proxy roll by itself.
mkdir cards && HOME="$work/cards"

shoot() { # ROLL FILE...
    roll=$1
    shift
    for file in "$@"; do
        mkdir -p "$(dirname "cards/$roll/$file")" && echo "$roll $file" >"cards/$roll/$file"
    done
    offload "cards/$roll" "$roll"
}
production() {
    found 3 2 &&
        shoot A CLIP/C0001.MXF SUB/C0001S03.MP4 CLIP/C0002.MXF CLIP/C0001M01.XML &&
        shoot B CLIP/C0003.MXF SUB/C0003S03.MP4 CLIP/C0004.MXF CLIP/C0005.MXF SUB/C0005S03.MP4 &&
        mkdir -p cards/B-proxies/CLIP/Proxy &&
        cp cards/B/SUB/C0003S03.MP4 cards/B-proxies/CLIP/Proxy/C0003.MP4 &&
        shoot B-proxies CLIP/Proxy/C0004.MP4 &&
        shoot B-2 GX010001.MP4 GL010001.LRV DJI_0001.MP4 DJI_0001.LRF N.NEV N.MP4 \
            X.braw Proxy/X.mp4 Y_Proxy.MP4 raw/A001C001_261221_R1AB.0001000.ari &&
        shoot C MVI_0001.MP4 && shoot D-proxies CLIP/Proxy/C0009.MP4 &&
        shoot S ZOOM0001_Tr1.WAV ._ZOOM0001_Tr1.WAV
}
that "the_production__has_rolls_with_and_without_proxy_rolls" production

brings() { # FILES ARGUMENT...
    wanted=$1
    shift
    rm -rf disk && leaves 0 abroad restore --proxies "$@" disk &&
        is "$(cd disk && find . -type f -printf '%P\n' | LC_ALL=C sort | xargs)" "$wanted"
}
a=A/CLIP/Proxy/C0001.MP4
b="B/CLIP/Proxy/C0003.MP4 B/CLIP/Proxy/C0004.MP4 B/CLIP/Proxy/C0005.MP4"
others="B-2/Proxy/DJI_0001.MP4 B-2/Proxy/GX010001.MP4 B-2/Proxy/N.MP4 B-2/Proxy/X.mp4"
others="$others B-2/Y_Proxy.MP4"
that "restore_proxies__brings_every_proxy_and_the_sound" \
    brings "$a $others $b D/CLIP/Proxy/C0009.MP4 S/ZOOM0001_Tr1.WAV"
that "  each_once" heard "to restore: files 11"
that "  and_names_a_roll_without" heard "roll 'C' has no proxy clips"
that "  and_a_clip_without" heard "roll 'A' has no proxy clip for 'CLIP/C0002.MXF'"
that "  and_a_sequence" heard "roll 'B-2' has no proxy clip for 'raw'"
that "  with_the_right_bytes" cmp "disk/$a" cards/A/SUB/C0001S03.MP4
that "restore_proxies__can_be_repeated" abroad restore --proxies disk
for argument in camera/A C0001 C0001.MXF C0001S03.MP4 A/CLIP A/CLIP/C0001.MXF; do
    that "restore_proxies__takes_$argument" brings "$a" "$argument"
done
that "restore_proxies__completes_a_proxy_roll" brings "$b" camera/B
that "restore_proxies__takes_a_roll_that_sorts_between" brings "$others" camera/B-2
that "restore_proxies__finds_a_generated_proxy" brings B/CLIP/Proxy/C0004.MP4 C0004.MXF
that "restore_proxies__needs_no_original" brings D/CLIP/Proxy/C0009.MP4 D/CLIP/C0009.MXF
that "restore_proxies__fails_for_a_clip_without" leaves 3 abroad restore --proxies C0002 none
printf 'C0001.MXF\nC0004.MXF\n' >cut.txt
that "restore_proxies__takes_a_cut" brings "$a B/CLIP/Proxy/C0004.MP4" --used-in cut.txt
sleep 1 # two rolls of the same second may get their suffixes in either order
that "a_card__is_offloaded_again" shoot A CLIP/C0006.MXF
that "  and_its_proxy_comes_once" brings "A~2/CLIP/Proxy/C0001.MP4" camera/A 'camera/A~2'
with_proxy_rolls() {
    HOME="$work/.person"
    shoot E CLIP/C0007.MXF SUB/C0007S03.MP4 && sleep 1 && shoot E CLIP/C0008.MXF &&
        brings "E~2/CLIP/Proxy/C0007.MP4" camera/E 'camera/E~2' &&
        brings E/CLIP/Proxy/C0007.MP4 'camera/E~1'
}
that "  also_if_each_offload_has_a_proxy_roll" with_proxy_rolls

the_end
