#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: clips of real cameras and recorders in cards of each maker's structure. Each
# card is known by its structure, what is odd about it is remarked and does not withhold the
# verdict, and it comes back name for name, times, empty folders and hidden files included. The
# clips are not part of this project.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
media=${SL_SHARED:-$SL_SOURCE/../shared}/media
[ -d "$media" ] || no_story "no clips beside the project"

lay() { # FROM TO...: as a camera would have written it; further ones are short, as if just begun
    from=$1 bytes=9999999
    shift
    for to; do
        mkdir -p "$(dirname "$to")" && head -c $bytes "$media/$from" >"$to" &&
            touch -d '2024-05-12T10:11:12.123456789Z' "$to" || return 1
        bytes=5000
    done
}
oddities() { # CARD: what any card may have
    mkdir -p "$1/EMPTY/DEEPER" && echo x >"$1/.Spotlight" && : >"$1/.hidden" &&
        touch -d '2001-02-03T04:05:06.000000007Z' "$1/EMPTY/DEEPER" "$1/.hidden"
}
roll=0
# card TYPE CLIPS WORDS REMARK: the card in the folder TYPE is offloaded, known and restored
card() {
    roll=$((roll + 1))
    oddities "$1" && on_set --json offload "$1" --to camera --roll "R$roll" >.json 2>.heard ||
        return 1
    cat .json .heard
    grep -qF "\"card_type\":\"$1\"" .json && grep -qF "\"clips\":$2," .json &&
        grep -qF '"safe":true' .json && grep -qF "card: $3; clips $2, " .heard || return 1
    grep -o '"remarks":\[[^]]*\]' .json >.remarks || return 1
    if [ -n "$4" ]; then grep -qF "$4" .remarks; else ! grep -qE 'clip|missing' .remarks; fi &&
        comes_back "$1" "back-$1" "R$roll" && rm -rf "back-$1"
}
known() { # TYPE CLIPS WORDS REMARK
    that "offload__knows_$(echo "$1" | tr - _)_and_brings_it_back" card "$@"
}
that "the_story__has_a_production" found 3 1

m=iphone.mov
lay $m arri/A004R1JL/A004C010_20100610_R1JL.mov arri/A004R1JL/A004C012_20100610_R1JL.mov
known arri 2 "ARRI ALEXA" "clip numbers are missing: A004 C011;"
d=red/A001_1204XX.RDM/A001_C001_12046M.RDC
lay $m $d/A001_C001_12046M_001.R3D $d/A001_C001_12046M_003.R3D
known red 1 "RED" "several files, and files are missing from: A001 C001;"
d=sony-xavc/PRIVATE/M4ROOT
lay android.mp4 $d/CLIP/C0001.MP4 $d/CLIP/C0001M01.XML $d/CLIP/C0002.MP4 $d/MEDIAPRO.XML
mkdir -p $d/SUB $d/THMBNL $d/GENERAL
known sony-xavc 2 "Sony XAVC (M4ROOT)" "missing beside these clips: C0002;"
d=sony-xdcam/XDROOT
lay $m $d/Clip/C0001.MXF $d/Clip/C0001M01.XML $d/Clip/C0001M02.KLV $d/DISCMETA.XML
known sony-xdcam 1 "Sony XDCAM (XDROOT)" ""
d=canon-xf/CONTENTS/CLIPS001
lay $m $d/AA0001/AA000101.MXF $d/AA0001/AA000102.MXF $d/AA0001/AA000101.CIF $d/INDEX.MIF
known canon-xf 1 "Canon XF" ""
d=canon/DCIM/100EOSR5
lay $m $d/MVI_0001.MP4 $d/IMG_0002.CR3 $d/MVI_0004.MP4
known canon 2 "Canon" ""
d=panasonic-p2/CONTENTS
lay $m $d/VIDEO/0001AB.MXF $d/VIDEO/0002CD.MXF $d/AUDIO/0001AB00.MXF $d/CLIP/0001AB.XML
known panasonic-p2 2 "Panasonic P2" "1 of 2 clips has no description"
d=avchd/PRIVATE/AVCHD/BDMV
lay sony-a7m3.mts $d/STREAM/00000.MTS $d/STREAM/00001.MTS $d/PLAYLIST/00000.MPL $d/INDEX.BDM
known avchd 2 "AVCHD" ""
lay $m blackmagic/A001_01011200_C001.braw blackmagic/A001_01011203_C002.braw \
    blackmagic/A001_01011203_C002.sidecar blackmagic/Proxy/A001_01011200_C001.mp4
known blackmagic 2 "Blackmagic" ""
d=gopro/DCIM/100GOPRO
lay gopro-max.mp4 $d/GX010001.MP4 $d/GX020001.MP4 $d/GX010001.THM $d/GOPR0002.JPG $d/GX010003.MP4
known gopro 2 "GoPro" ""
d=dji/DCIM/100MEDIA
lay android.mp4 $d/DJI_0001.MP4 $d/DJI_0001.SRT $d/DJI_0003.MP4
known dji 2 "DJI" "clip numbers are missing: 0002;"
lay $m apple/DCIM/100APPLE/IMG_0001.MOV apple/DCIM/100APPLE/IMG_0044.MOV
known apple 2 "Apple phone" ""
lay android.mp4 android/DCIM/Camera/VID_20240512_101112.mp4
known android 1 "Android phone" ""
lay sound-roll/A101_1.WAV sound-devices/18Y12M31/A101_1.WAV
known sound-devices 1 "Sound Devices" ""
for t in 1 2 L_R; do
    n=Scene_1_2AG-T001.TAKE/Scene_1_2AG-T001_Tr$t.WAV
    lay "sound-roll/$n" "zoom/$n"
done
known zoom 1 "Zoom" ""
mkdir unknown && echo x >unknown/letter.txt && echo x >unknown/C0009.MP4
known unknown 1 "unknown" ""

# What a Mac, Windows or Linux keeps on a disk for itself is often closed; a clip never is unsaid.
shut() {
    lay android.mp4 shut/DCIM/100CANON/MVI_0001.MP4 &&
        mkdir -m 000 shut/lost+found shut/.Spotlight-V100 "shut/System Volume Information" &&
        says "3 operating system files or folders on the card were skipped" offload shut S001 &&
        grep -qF "safe to format:" .heard
}
names_all() {
    mkdir -m 000 shut/DCIM/101CANON shut/DCIM/102CANON && lay $m shut/DCIM/100CANON/MVI_0002.MP4 &&
        chmod 000 shut/DCIM/100CANON/MVI_0002.MP4 || return 1
    offload shut S002 >.heard 2>&1 && return 1
    cat .heard
    for name in 100CANON/MVI_0002.MP4 101CANON 102CANON; do
        grep -qF "cannot read 'DCIM/$name' on the card" .heard || return 1
    done
    ! grep -qF "safe to format:" .heard
}
[ "$(id -u)" = 0 ] || {
    that "offload__passes_over_what_systems_close" shut
    that "offload__names_all_that_is_closed_at_once" names_all
    chmod -R u+rwX shut
}

the_end
