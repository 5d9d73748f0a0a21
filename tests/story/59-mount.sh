#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: an editor looks at clips without fetching them. Players read them while two of
# five keepers are gone and one lies; every byte is the camera's, or an error. Nothing of it is
# written to a disk, and a mount that was killed is mended by the next one.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
[ -c /dev/fuse ] || no_story "this system has no /dev/fuse"
[ "$(id -u)" = 0 ] || command -v fusermount3 >/dev/null || no_story "fusermount3 is not installed"
for tool in ffmpeg ffprobe python3; do
    command -v $tool >/dev/null || no_story "$tool is not installed"
done

use_seed 1
mounted=""
leave() { # whatever happens, nothing stays mounted
    [ -z "$mounted" ] || kill "$mounted" 2>/dev/null
    [ -z "$mounted" ] || wait "$mounted" 2>/dev/null
    fusermount3 -u -q -z "$work/look" 2>/dev/null || umount -l "$work/look" 2>/dev/null
    tidy
}
trap leave EXIT

# look_at [OPTION]...: mount, and wait until it can be looked into; what it says is in .look
# shellcheck disable=SC2120 # `that` hands options on
look_at() {
    : >.look # the mount may empty it only after we have read what the last one said
    "$SAFELIGHT" --home "$work/abroad" "$@" mount "$work/look" >.look 2>&1 </dev/null &
    mounted=$!
    for _ in $(seq 1200); do
        ! grep -q "is mounted (" .look || return 0 # a dead mount has its folders for a while
        kill -0 "$mounted" 2>/dev/null || break
        sleep 0.1
    done
    cat .look
    mounted=""
    return 1
}
ends() { # SIGNAL CODE: the mount ends so, and leaves an empty folder
    kill "-$1" "$mounted"
    wait "$mounted"
    code=$?
    mounted=""
    is "$code" "$2" && { [ "$1" = KILL ] || is "$(ls -A look)" ""; }
}

film() { # FILE SECONDS: a clip whose index stands at its end
    ffmpeg -v error -f lavfi -i "testsrc2=s=640x360:r=25,noise=alls=60:allf=t" -f lavfi -i sine \
        -t "$2" -c:v mpeg4 -q:v 2 -c:a aac "$1"
}
# same_places FILE COUNT: random stretches of it are the card's
same_places() {
    python3 - "card/$1" "look/camera/A001/$1" "$2" <<'END'
import os, random, sys
card, look = (os.open(name, os.O_RDONLY) for name in sys.argv[1:3])
size = os.fstat(card).st_size
assert os.fstat(look).st_size == size
random.seed(int(os.environ["SL_SEED"]))
for _ in range(int(sys.argv[3])):
    at, count = random.randrange(size), random.choice((1, 4096, 65536, 300000))
    if os.pread(look, count, at) != os.pread(card, count, at):
        sys.exit(f"{count} bytes at {at} are others")
END
}

partly() { # some of the clips cannot be read, and what can is the card's
    python3 - <<'END'
import os, sys
lost = right = 0
for name in "C0001.MP4", "C0002.MP4", "C0003.MXF":
    card, look = (os.open(f"{top}/CLIP/{name}", os.O_RDONLY)
                  for top in ("card", "look/camera/A001"))
    for at in range(0, os.fstat(card).st_size, 1 << 20):
        try:
            have = os.pread(look, 4096, at)
        except OSError:
            lost += 1
            continue
        right += 1
        if have != os.pread(card, 4096, at):
            sys.exit(f"{name}: other bytes at {at}")
print(f"lost {lost}, right {right}")
sys.exit(not 0 < lost < right)
END
}

mkdir -p card/CLIP card/SOUND look
canary=SLCANARY$(od -An -N8 -tx1 /dev/urandom | tr -d ' \n')
found 5 2 >/dev/null 2>&1
if ! look_at >/dev/null; then
    grep -q -e "cannot mount" -e /dev/fuse .look && no_story "$(head -1 .look)"
fi
that "mount__shows_lockers_without_a_roll" is "$(cd look && echo *)" "camera sound"
that "  until_ctrl_c" ends INT 0
that "the_story__has_clips" film card/CLIP/C0001.MP4 8
film card/CLIP/C0002.MP4 3 && clip card/CLIP/C0003.MXF 30 && clip card/SOUND/S1.WAV 1
yes "$canary" | head -c 300000 >card/notes.txt
: >card/empty && printf x >"card/$(printf 'not-utf8-\377')"
that "the_story__has_a_roll" offload card
clip other/B1.MXF 1 && that "the_story__has_another_one" offload other B001

that "mount__shows_what_there_is" look_at
that "mount__shows_rolls_as_folders" is "$(cd look && echo ./*/*)" \
    "./camera/A001 ./camera/A001-proxies ./camera/B001"
that "mount__says_what_it_shows" grep -q "rolls: 3" .look
names() { (cd "$1" && find . -mindepth 1 -printf '%y %s %T@ %P\n' | sed 's/^d [0-9]*/d/' | sort); }
names card >.names
names look/camera/A001 | grep -avE ' (ascmhl|safelight-report)(/|$)' >.seen
that "  names_sizes_and_dates_are_the_card_s" diff .names .seen
that "mount__takes_no_writing" sh -c "! echo >look/camera/A001/notes.txt"
that "mount__is_there_once" says "something is already mounted at" abroad mount "$work/look"
that "fusermount3__ends_it" sh -c 'fusermount3 -u look 2>/dev/null || umount look'
wait "$mounted"
that "  and_that_is_a_good_end" is $? 0
mounted=""

rm -rf keepers/1 keepers/2
find keepers/3 -path '*/f/*' -type f | while read -r shard; do
    for at in 5000 1000000 2000000 3000000 4000000; do flip "$shard" $at; done
done
that "mount__works_without_two_keepers" look_at
that "ffprobe__reads_a_clip" sh -c 'ffprobe -v error -show_entries format=duration \
    -of csv=p=0 look/camera/A001/CLIP/C0001.MP4 | grep -q "^8\."'
frames() { ffmpeg -v error -i "$1" -map 0 -f md5 -; }
that "ffmpeg__plays_it_frame_by_frame" is "$(frames look/camera/A001/CLIP/C0001.MP4)" \
    "$(frames card/CLIP/C0001.MP4)"
if command -v mpv >/dev/null; then
    that "mpv__plays_it_from_its_middle" mpv --no-config --vo=null --ao=null --start=1 --frames=20 \
        --untimed look/camera/A001/CLIP/C0002.MP4
else
    skip "mpv__plays_it_from_its_middle" "mpv is not installed"
fi
that "random_places__are_the_card_s" same_places CLIP/C0003.MXF 200
(cd card && find . -type f -exec sha256sum {} +) >.sums
whole() { (cd look/camera/A001 && sha256sum -c --quiet "$work/.sums"); }
that "whole_files__are_the_card_s" whole
that "the_liar__is_named" grep -q "keeper 'k3' lied" .look
wrote() { sed -n 's/^write_bytes: //p' "/proc/$mounted/io"; }
before=$(wrote 2>/dev/null)
that "the_canary__is_read" grep -q "$canary" look/camera/A001/notes.txt
if [ -n "$before" ]; then
    that "  and_nothing_was_written_to_a_disk" is "$(wrote)" "$before"
else
    skip "  and_nothing_was_written_to_a_disk" "no word of it in /proc"
fi
# files that lie around, and those that were deleted while the program has them open
finds_none() {
    mv card/notes.txt .kept && ! grep -rlaF "$canary" abroad keepers on-set .person .look &&
        ! find "/proc/$mounted/fd" -lname '*(deleted)' -exec grep -laF "$canary" {} + | grep . &&
        mv .kept card/notes.txt
}
that "  and_no_file_has_it" finds_none

that "mount__may_be_killed" ends KILL 137
that "  which_leaves_a_dead_folder" says "not connected" ls look
that "  and_the_next_mount_mends_it" look_at --low-memory
that "  to_the_last_byte" same_places CLIP/C0001.MP4 50
that "ctrl_c__ends_it" ends INT 0

# The middle of a clip: keepers receive packs in no fixed order, so only one of them picks the pack.
find keepers/3 -path '*/f/*' -type f -delete
find keepers/4 -path '*/f/*' -type f -printf '%T@ %p\n' | sort -n | sed -n 's/^[^ ]* //;4p' |
    xargs rm
that "mount__shows_a_clip_with_a_lost_middle" look_at
that "  an_error_there_and_the_rest_is_right" partly
that "  and_says_so" grep "cannot be read now" .look
that "term__ends_it" ends TERM 0
with_result() { # With --json, only the folder shows that it is mounted.
    "$SAFELIGHT" --home "$work/abroad" --json mount "$work/look" >.json &
    mounted=$!
    wait_until "$mounted" test -d look/camera && ends TERM 0 && keep_result mount "$(cat .json)"
}
that "mount__ends_with_its_json" with_result

frames() {
    mkdir frames && (cd frames && seq -f 'A001_C001_%09g.dpx' 200000 | xargs touch) &&
        echo last >frames/A001_C001_000200000.dpx && abroad offload frames --to camera --roll F001
    look_at --low-memory || return 1
    is "$(find look/camera/F001 -name '*.dpx' | wc -l)" 200000 &&
        is "$(cat look/camera/F001/A001_C001_000200000.dpx)" last &&
        awk '/^VmHWM/ { print; exit $2 > 48 * 1024 }' "/proc/$mounted/status" && ends TERM 0
}
if grep -q __asan_init "$SAFELIGHT" || grep -q __tsan_init "$SAFELIGHT"; then
    skip "mount__of_many_frames_leaves_16_of_64_mib_to_its_cache" "a sanitizer needs the room"
elif long_form; then
    that "mount__of_many_frames_leaves_16_of_64_mib_to_its_cache" frames
fi

exits 2 "mount__wants_a_folder" abroad mount "$work/nothing"
that "  and_says_how_to_make_one" says "mkdir" abroad mount "$work/nothing"
exits 2 "mount__wants_no_file" abroad mount "$work/.look"
exits 2 "mount__wants_an_empty_folder" abroad mount "$work/card"
exits 2 "mount__wants_one_word" abroad mount
the_end
