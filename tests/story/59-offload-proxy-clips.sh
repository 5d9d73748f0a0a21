#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: small copies of two cards leave before the originals, those that the cameras
# wrote by themselves and missing ones where they are wanted; whatever befalls them, the cards are
# judged as they would be without.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/result.sh"
for tool in ffmpeg ffprobe bwrap; do
    command -v $tool >.said || no_story "$tool is not installed"
done
bwrap --unshare-all --ro-bind / / true 2>.said || no_story "nobody may make a cage here"

abroad_down() {
    sh "$SL_SOURCE/tests/servers/keep.sh" stop "$work/far" >/dev/null 2>&1
    tidy
}
trap abroad_down EXIT

# film PATH SECONDS
film() {
    mkdir -p "$(dirname "$1")" && ffmpeg -v error -f lavfi -i "testsrc=s=640x360:r=25:d=$2" \
        -f lavfi -i "sine=d=$2" -timecode 10:00:00:00 -c:v mpeg4 -y "$1"
}
# A keeper whose address is no loopback's, though curl finds it there: it counts as far away.
far_found() {
    sh "$SL_SOURCE/tests/servers/keep.sh" start "$work/far" || return 1
    "$SAFELIGHT" --quiet keep invite --root far/root --name set \
        --address "abroad.localhost:$(cat far/port)" >far.access || return 1
    words="--keeper far=@$work/far.access,device=far"
    for n in 1 2 3 4; do
        mkdir -p "keepers/$n"
        words="$words --keeper k$n=$work/keepers/$n,device=d$n"
    done
    # shellcheck disable=SC2086 # a list of words
    abroad init film $words --need 2 --locker camera --no-passphrase &&
        copy_key abroad &&
        abroad home on-set --out "$work/on-set" --new-no-passphrase
}
frames() { # PATH: pictures in it
    ffprobe -v error -select_streams v:0 -show_entries stream=nb_frames -of csv=p=0 "$1"
}

that "the_story__has_a_keeper_far_away" far_found
film sony/M4ROOT/CLIP/C0001.MP4 1
film sony/M4ROOT/CLIP/C0002.MP4 2
film sony/M4ROOT/SUB/C0001S03.MP4 1
film gopro/DCIM/100GOPRO/GX010001.MP4 1
film gopro/DCIM/100GOPRO/GL010001.LRV.mp4 1
mv gopro/DCIM/100GOPRO/GL010001.LRV.mp4 gopro/DCIM/100GOPRO/GL010001.LRV
film plain/DCIM/100GOPRO/GX010009.MP4 1

own_proxy() {
    offload gopro B001 && is "$(abroad ls -r camera/B001-proxies | grep -c '\.MP4')" 1
}
that "offload__sends_the_cameras_own_by_itself" own_proxy
silent() {
    offload plain C001 >.heard 2>&1 && ! grep -i prox .heard &&
        ! abroad ls camera | grep -q C001-proxies
}
that "offload__of_a_card_without_them_says_and_makes_nothing" silent
lrv() {
    abroad restore camera/B001-proxies b-small &&
        cmp gopro/DCIM/100GOPRO/GL010001.LRV b-small/DCIM/100GOPRO/Proxy/GX010001.MP4
}
that "restore__brings_them_back_where_editors_look" lrv

# Whoever is away gets them first, by the dates in the spool.
sh "$SL_SOURCE/tests/servers/keep.sh" stop "$work/far"
first() {
    offload gopro B002
    [ -n "$(find on-set -path '*/spool/*' -type f ! -newermt 1981-01-01)" ] &&
        [ -n "$(find on-set -path '*/spool/*' -type f -newermt 2020-01-01)" ]
}
that "small_copies__wait_before_all_others" first
sh "$SL_SOURCE/tests/servers/keep.sh" start "$work/far"
that "send__for_the_disks_only_uploads_nothing" yields 6 "j.objects == 0 < j.waiting" \
    on_set send --disks-only
that "send__brings_all_of_it" on_set send

# Killed while one is made: the verdict was spoken, and the same line goes on.
making() {
    : >.heard
    "$SAFELIGHT" --home "$work/on-set" offload sony --to camera --roll A001 --proxies \
        --progress=json >.heard 2>&1 </dev/null &
    pid=$!
    left=2400
    until grep -q '"task":"proxies"' .heard; do
        left=$((left - 1))
        [ "$left" -gt 0 ] && kill -0 "$pid" || return 1
        sleep 0.05
    done
    kill -KILL "$pid"
    wait "$pid"
    [ $? = 137 ]
}
that "offload__is_killed_while_it_makes_one" making
goes_on() {
    yields 0 "j.safe and not said('proxies-incomplete')" \
        on_set offload sony --to camera --roll A001 --proxies &&
        grep '"task":"proxies".*"all_files":1,' .heard
}
that "offload__goes_on_with_it" goes_on
both() {
    abroad restore camera/A001-proxies a-small &&
        cmp sony/M4ROOT/SUB/C0001S03.MP4 a-small/M4ROOT/CLIP/Proxy/C0001.MP4 &&
        [ "$(frames a-small/M4ROOT/CLIP/Proxy/C0002.MP4)" = 50 ]
}
that "one_roll__has_the_cameras_and_the_made_ones" both
that "the_card__comes_back_as_it_was" comes_back sony a-back

# Without the cage the card is judged all the same.
mkdir bare
bare() { PATH="$work/bare" "$SAFELIGHT" --home "$work/on-set" "$@"; }
that "offload__names_what_it_cannot_make" \
    yields 0 "said('proxies-incomplete', 'DCIM/100GOPRO/GX010009.MP4', 'bwrap')" \
    bare offload plain --to camera --roll C002 --proxies
that "... and judges the card" bare offload plain --to camera --roll C003 --proxies
exits 2 "offload__refuses_a_name_without_room_for_theirs" on_set offload plain --to camera \
    --proxies --roll "$(printf '%060d' 1)"
exits 2 "offload__does_not_clear_what_it_copies_from" on_set offload plain --to camera --roll C004 \
    --proxies --clear

the_end
