#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: the report in the vault shows each clip and says what it is; a copy has no
# picture unless somebody asks; and whatever befalls a clip in the cage, the card is safe to format.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/result.sh"
for tool in ffmpeg ffprobe bwrap python3; do
    command -v $tool >.said || no_story "$tool is not installed"
done
bwrap --unshare-all --ro-bind / / true 2>.said || no_story "nobody may make a cage here"

mkdir -p card/CLIP card/SUB two noise hand asked out tmp watch hang shut bare
export TMPDIR="$work/tmp"
# Red for a second, then blue: its middle is blue.
ffmpeg -v error -f lavfi -i "color=red:s=640x360:r=25:d=1[a];color=blue:s=640x360:r=25:d=3[b];
    [a][b]concat" -timecode 10:20:30:04 -c:v mpeg4 -g 10 card/CLIP/C0001.MP4
ffmpeg -v error -f lavfi -i color=lime:s=720x576:r=25:d=0.4 -aspect 16:9 -timecode 01:00:00:00 \
    -c:v mpeg2video "card/=1+1;_x0041_ نما.MXF"
ffmpeg -v error -f lavfi -i sine=d=2:r=48000 -write_bext 1 -metadata time_reference=175680000 \
    card/take.WAV
head -c 2000 card/CLIP/C0001.MP4 >card/CLIP/C0002.MP4
cp card/CLIP/C0001.MP4 card/SUB/C0001S03.MP4
cp card/CLIP/C0001.MP4 two/a.MP4
cp card/CLIP/C0001.MP4 two/b.MP4
cp card/CLIP/C0001.MP4 noise/film.bin
clip noise/A001.MXF 1

# What stands in the cage's place: one that notes its start, one that never ends with the clip
# a.MP4, and one that this system forbids.
cage() { printf '#!/bin/sh\n%s\nexec %s "$@"\n' "$2" "$(command -v bwrap)" >"$1/bwrap"; }
cage watch "echo >>$work/started"
cage hang "[ /proc/self/fd/3 -ef $work/two/a.MP4 ] && exec sleep 3000"
cage shut "exit 1"
chmod +x ./*/bwrap
with() { # PATH CARD ROLL OPTION...
    path=$1 card=$2 roll=$3
    shift 3
    leaves 0 env PATH="$path" "$SAFELIGHT" --home "$work/on-set" offload "$card" --to camera \
        --roll "$roll" --progress=json "$@" && heard "safe to format: $roll"
}
no_pictures() { # COUNT TEXT: a message counts the clips without a picture, and contains TEXT
    grep -F '"kind":"report-incomplete"' .heard | grep -w "$1" | grep -F -- "$2"
}
looks() { # REPORT: a line for each clip
    python3 -c 'import json, sys
for entry in json.load(open(sys.argv[1]))["entries"]:
    if "clip" in entry:
        print(entry["path"][-8:], *(v for k, v in entry["clip"].items() if k != "why"))' "$1.json"
}
pictures() { # PAGE: size and strongest colour of each
    python3 -c 'import base64, re, subprocess, sys
for text in re.findall("<img src=.data:image/jpeg;base64,([^\"]*)", open(sys.argv[1]).read()):
    seen = subprocess.run("ffmpeg -v error -i - -f image2pipe -c:v ppm -".split(), check=True,
                          input=base64.b64decode(text, validate=True), capture_output=True).stdout
    print(seen.split(b"\n")[1].decode(), "rgb"[seen[-3:].index(max(seen[-3:]))])' "$1"
}
both="320 180 g
320 180 b"

that "the_story__has_a_production" found 2 1
that "offload__looks_into_the_clips" with "$PATH" card A001 --report hand --report-all-clips
that "offload__names_the_broken_one" heard_kind report-incomplete "'CLIP/C0002.MP4'"
that "report__says_what_each_is" is "$(looks hand/A001)" \
    " نما.MXF picture 400 01:00:00:00 mpeg2video 720 576
0001.MP4 picture 4000 10:20:30:04 mpeg4 640 360
0002.MP4 broken
take.WAV sound 2000 01:01:00 pcm_s16le"
page() {
    for fact in 0:00:04.00 10:20:30:04 mpeg4 '640 × 360' 'it is sound only' 'may be damaged'; do
        grep -qF "$fact" hand/A001.html || return 1
    done
    grep -q ',4000,"10:20:30:04","mpeg4",640,360,picture' hand/A001.csv
}
that "page_and_table__say_it_too" page
that "workbook__says_what_the_table_says" \
    python3 "$SL_SOURCE/tests/report/read_workbook.py" hand/A001
no_picture() { # in a page, or as ffmpeg or the report begins a JPEG
    ! LC_ALL=C grep -rlaP 'data:image|\xff\xd8\xff(\xdb\x00\x43\x00|\xe0\x00\x10JFIF)' "$@"
}
that "this_machine__has_no_picture" no_picture hand on-set tmp .person
that "the_card__comes_back_as_it_was" comes_back card back

in_vault() {
    abroad restore camera/A001/safelight-report vault &&
        is "$(pictures vault/safelight-report/A001.html)" "$both"
}
that "the_vault__has_a_picture_from_the_middle_of_each" in_vault
copies() {
    abroad report A001 --out out && abroad report A001 >out/piped && no_picture out &&
        abroad report A001 --kind xlsx | cmp - out/A001.xlsx &&
        abroad report A001 --report-pictures >with.html && is "$(pictures with.html)" "$both"
}
that "report__has_them_only_where_asked" copies
set_of_rolls() {
    mkdir set && on_set offload two --to sound --roll P001 --proxies &&
        abroad report camera sound --out set && no_picture set &&
        python3 "$SL_SOURCE/tests/report/read_set.py" set/rolls.json \
            "(totals['rolls'], totals['proxy_rolls'], totals['files']) == (4, 2, 7)
            and totals['unsafe_rolls'] == 0" &&
        abroad report camera --report-pictures >with.html && is "$(pictures with.html)" "$both"
}
that "report_of_a_set__has_them_only_where_asked_and_counts_no_proxy_clips" set_of_rolls
no_force() { # hand-over has no such option
    "$SAFELIGHT" --home ed person new --name Ed --out ed.card --no-passphrase &&
        echo precious >taken &&
        leaves 2 abroad hand-over camera/A001 --to ed.card --out taken && heard "'taken'" &&
        ! grep -e --force .heard && is "$(cat taken)" precious
}
that "hand_over__onto_a_file_does_not_recommend_force" no_force
again() {
    with "$PATH" card A001 --report asked --report-pictures --report-all-clips &&
        is "$(pictures asked/A001.html)" "$both"
}
that "offload__of_the_same_card_gives_them_where_asked" again
exits 2 "pictures__want_a_copy" on_set offload card --to camera --roll X --report-pictures
exits 2 "pictures__want_the_page" abroad report A001 --kind csv --report-pictures

no_program() { with "$work/watch:$PATH" "$@" && [ ! -e started ]; }
that "files_that_are_no_clips__start_no_program" \
    no_program noise B001 --report hand --report-all-clips
because() { no_pictures "$1" "" && looks "hand/$2" | grep " $3\$"; } # COUNT ROLL CODE
that "... and that is said" because 1 B001 foreign
that "low_memory__starts_no_program" no_program two B002 --low-memory
that "... and says so" no_pictures 2 --low-memory
two_each() { with "$work/watch:$PATH" two B003 --report-all-clips && is "$(wc -l <started)" 4; }
that "a_clip__starts_two" two_each
that "a_clip_that_hangs__does_not_keep_the_verdict" with "$work/hang:$PATH" two C001 --report hand
that "... and that is said" because 2 C001 late
that "without_bwrap__the_card_is_safe" with "$work/bare" two C002 --report-all-clips
that "... and that is said" no_pictures 2 bwrap
that "without_a_cage__the_card_is_safe" with "$work/shut:$PATH" two C003 --report hand \
    --report-all-clips
that "... and the report says why" grep -q "No picture: this system does not let" hand/C003.html
cage shut 'case "$*" in */usr/bin/ff*) exit 127 ;; esac'
that "without_ffmpeg__the_card_is_safe" with "$work/shut:$PATH" two C004 --report-all-clips
that "... and that is said" no_pictures 2 ffmpeg

# Something happens while a clip is in the cage; then the same line again.
cp -a two pulled
befalls() { # WHAT ROLL
    cage shut "$1"
    ! with "$work/shut:$PATH" pulled "$2" --report-all-clips && ! heard "safe to format: " &&
        cp -a two/. pulled && with "$PATH" pulled "$2" --report-all-clips &&
        no_picture on-set tmp
}
that "a_card_that_is_pulled__is_not_safe_until_it_is_back" befalls "rm -f $work/pulled/*" D001
that "a_killed_offload__leaves_no_picture_and_goes_on" befalls "kill -KILL \$PPID; exit" D002
that "... and all of it comes back" comes_back pulled back-D002 D002

reports_to() { # CODE FOLDER OPTION...
    wanted=$1 folder=$2 && shift 2
    leaves "$wanted" on_set offload noise --to camera --roll D001 --report "$folder" "$@"
}
creates_nothing() { reports_to "$@" && [ ! -e "$2" ]; }
that "new_folder__is_not_created_in_a_dry_run" creates_nothing 0 new --dry-run
that "new_folder__is_not_created_on_the_card" creates_nothing 2 noise/new
that "new_folder__is_not_created_on_a_disk_that_is_away" creates_nothing 2 stick/new
that "new_folder__is_created" reports_to 0 new/ --report-from 'reader two'
that "report__says_where_the_card_was" grep -q 'reader two' new/D001.json
the_end
