#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# `offload --shrink` makes small proxies that lead back to their originals, names every clip without
# one, and never changes the verdict (P4). See "Small proxies" in docs/reference/cards.md.
# shellcheck disable=SC2086 # The folders of the cards have no spaces.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/guided.sh"
for tool in ffmpeg ffprobe bwrap; do
    command -v $tool >.said || no_story "$tool is not installed"
done
bwrap --unshare-all --ro-bind / / true 2>.said || no_story "this system allows no sandbox"

record() { # PATH SIZE RATE CHANNELS [OPTION]...
    file=$1 size=$2 rate=$3 channels=$4
    shift 4
    mkdir -p "$(dirname "$file")" && ffmpeg -v error -f lavfi -i "testsrc=s=$size:r=$rate:d=0.4" \
        -f lavfi -i sine=d=0.4 -ac "$channels" -c:v mpeg4 "$@" "$file"
}
probe() { # FILE STREAMS ENTRIES
    ffprobe -v error -select_streams "$2" -show_entries "$3" -of default=nw=1:nk=1 "$1" | xargs
}
picture() { probe "$1" v stream=codec_name,width,nb_frames:stream_tags=timecode; }
result() { python3 -c "import json; j = json.load(open('result')); print($1)"; }
summary() {
    result "j['safe'], j['proxies']['made'], j['proxies']['stopped'],
        *[w['path'].split('/')[-1] + '+' * w['unshrunk'] for w in j['proxies']['without']]"
}
shrink() { # CARD ROLL [ARGUMENT]...
    card=$1 roll=$2
    shift 2
    PATH="$work/bin:$PATH" "$SAFELIGHT" --home "$work/on-set" offload "$card" --to camera \
        --roll "$roll" --shrink --json "$@" >result 2>events
}
# Runs a command as the next offload starts its second conversion, which then fails.
at_second_clip() {
    rm -f first && cat >bin/bwrap <<END && chmod +x bin/bwrap
#!/bin/sh
PATH='$PATH'
case "\$*" in *libx264*)
    [ ! -e "$work/first" ] || { cd "$work" && rm bin/bwrap && $1; exit 1; }
    : >"$work/first"
esac
exec bwrap "\$@"
END
}

that "the_story__has_a_production" found 2 1
clips=M4ROOT/CLIP subs=M4ROOT/SUB
mkdir -p bin sound two/$clips two/$subs
record mixed/$clips/C0001.MP4 128x72 50 2 -timecode 10:00:00:07
record mixed/$subs/C0001S03.MP4 64x36 50 2
record mixed/$subs/C0002S03.MP4 64x36 25 2
record mixed/$subs/C0003S03.MP4 64x36 50 1
echo damaged | tee mixed/$subs/C0004S03.MP4 mixed/$subs/C0005S03.MP4 mixed/$clips/C0005.MP4 \
    mixed/$clips/C0006.MP4 >mixed/memo.mp3
for n in 2 3 4; do cp mixed/$clips/C0001.MP4 mixed/$clips/C000$n.MP4; done
for n in 1 2; do
    cp mixed/$clips/C0001.MP4 two/$clips/C001$n.MP4
    cp mixed/$subs/C0001S03.MP4 two/$subs/C001${n}S03.MP4
done
ffmpeg -v error -f lavfi -i sine=d=2.5:r=96000 -af 'pan=4c|c0=c0|c1=c0|c2=c0|c3=c0' -c:a pcm_f32le \
    -write_bext 1 -metadata time_reference=4800000000 sound/T001.WAV

estimate() {
    "$SAFELIGHT" --home none offload sound --shrink --dry-run --json >result && [ ! -e none ] &&
        is "$(result "*j['shrink'].values()")" "0 1 1 60001 True"
}
that "the_estimate__needs_no_key" estimate
measured() { # CARD
    "$SAFELIGHT" --home none offload "$1" --shrink --dry-run --measure --json >result &&
        [ ! -e none ] &&
        result "*map(j['trial'].get, 'works has_camera_proxy width frames_made'.split())"
}
that "measure__shrinks_the_source_that_a_backup_would_use" is "$(measured two)" "True True 64 20"
mkdir unreadable && cp mixed/$clips/C0006.MP4 unreadable/
that "measure__says_that_a_clip_cannot_be_shrunk" is "$(measured unreadable)" "False False 0 0"
refuses_a_backup() { shrink two A009 --measure; is $? 2; }
that "measure__is_refused_with_a_real_backup" refuses_a_backup
unsupported() {
    mkdir raw && cp mixed/$clips/C0001.MP4 mixed/$clips/C0006.MP4 raw && echo raw >raw/A.braw &&
        LC_ALL=C sed 's/mp4v/aprn/; s/esds/free/' raw/C0001.MP4 >raw/C0002.MP4 &&
        "$SAFELIGHT" --home none offload raw --shrink --dry-run --json >result &&
        is "$(result "*[c['path'] for c in j['shrink']['unsupported']]")" "A.braw C0002.MP4"
}
that "the_estimate__names_raw_clips_but_not_damaged_ones" unsupported

old_formats() {
    record old/MOV001.MOD 128x72 25 2 -c:v mpeg2video -f vob && echo raw >old/M01.MLV &&
        record old/tape.dv 720x576 25 2 -c:v dvvideo -pix_fmt yuv420p -ar 48000 &&
        record old/web.wmv 128x72 25 2 -c:v wmv2 && record old/CAM.OSV 128x72 25 2 -f mp4 &&
        if long_form; then truncate -s 128M old/M02.NEW && large=" M02.NEW"; else large=; fi &&
        echo notes >old/M03.NEW && shrink old V001 && is "$(summary)" "True 4 False M01.MLV$large"
}
that "a_clip_of_any_age__gets_a_proxy_or_is_named" old_formats

names_the_rest() {
    shrink mixed A001 && is "$(summary)" "True 4 False C0005.MP4+ C0006.MP4" &&
        grep -q '^{"verdict":.*"safe":true.*"card_in_use":true' events &&
        abroad restore camera/A001 --proxies cut && cmp mixed/memo.mp3 cut/A001/memo.mp3 &&
        cmp mixed/$subs/C0005S03.MP4 cut/A001/$clips/Proxy/C0005.MP4
}
that "shrink__names_each_failure_and_stores_what_the_camera_made" names_the_rest
that "a_proxy__comes_from_the_cameras_with_the_originals_timecode" \
    is "$(picture cut/A001/$clips/Proxy/C0001.MP4)" "h264 64 20 10:00:00:07"
for flaw in 2_lacks_frames 3_lacks_sound 4_is_damaged; do
    that "a_proxy__comes_from_the_original_if_the_cameras${flaw#?}" \
        is "$(picture "cut/A001/$clips/Proxy/C000${flaw%%_*}.MP4")" "h264 128 20 10:00:00:07"
done

polyphonic() {
    guided sound --shrink 2>events && ! grep '"step":"eject"' events &&
        grep -q '"card_in_use":true' events && abroad restore camera/guided --proxies cut &&
        [ ! -e cut/guided/T001.WAV ] &&
        is "$(probe cut/guided/Proxy/T001.m4a a stream=channels:format_tags=time_reference)" \
            "1 1 1 1 2400000000"
}
that "a_guided_offload__shrinks_sound_and_keeps_its_time" polyphonic
leads_back() {
    printf '<mlt><producer id="a"><property name="resource">%s</property></producer>
<producer id="b"><property name="resource">%s</property></producer></mlt>' \
        /cut/guided/Proxy/T001.m4a /cut/A001/$clips/Proxy/C0001.MP4 >cut.mlt &&
        abroad restore --used-in cut.mlt cut && cmp sound/T001.WAV cut/guided/T001.WAV &&
        cmp mixed/$clips/C0001.MP4 cut/A001/$clips/C0001.MP4
}
that "a_cut__leads_back_to_the_originals" leads_back

stopped() {
    at_second_clip "kill -TERM \$PPID" && shrink two B001 &&
        is "$(summary)" "True 1 True C0012.MP4+" && abroad restore camera/B001 --proxies daily
}
that "a_stop__keeps_the_verdict_and_stores_the_cameras_proxy" stopped
plain() {
    offload mixed C001 && abroad restore camera/C001-proxies early &&
        cmp mixed/memo.mp3 early/memo.mp3 &&
        cmp mixed/$subs/C0001S03.MP4 early/$clips/Proxy/C0001.MP4
}
that "a_plain_offload__gives_proxies_and_sound_their_roll" plain
continues() { # ROLL
    shrink two "$1" && is "$(summary)" "True 2 False" && ! abroad ls camera | grep "$1~2" &&
        abroad restore "camera/$1" --proxies cut &&
        is "$(picture "cut/$1/$clips/Proxy/C0012.MP4")" "h264 64 20 10:00:00:07" &&
        is "$(find on-set -path '*/state/*' -type f)" ""
}
that "the_same_offload__continues_after_another_card_and_then_forgets" continues B001
restored_again() {
    kept=daily/B001/$clips/Proxy/C0012.MP4
    abroad restore camera/B001 --proxies daily && cmp two/$subs/C0012S03.MP4 $kept &&
        printf x | dd of=$kept conv=notrunc &&
        leaves 1 abroad restore camera/B001 --proxies daily && heard "is in the way"
}
that "a_proxy__that_was_restored_before_it_was_shrunk_stays_if_intact" restored_again
first_probe_hangs() {
    cat >bin/bwrap <<END && chmod +x bin/bwrap
#!/bin/sh
PATH='$PATH'
case "\$*" in *show_entries*) rm "$work/bin/bwrap" && exec sleep 100 ;; esac
exec bwrap "\$@"
END
    PATH="$work/bin:$PATH" timeout 25 "$SAFELIGHT" --home on-set offload sound --to camera \
        --roll H001 --shrink && [ ! -e bin/bwrap ]
}
that "the_backup__does_not_wait_for_its_estimate" first_probe_hangs
exits 2 "shrink__does_not_clear_its_card" shrink two D001 --clear
long_form || the_end

# B001-proxies~2 continues B001, so B001~2 gets B001-proxies~3.
recorded_more() {
    cp -a two more && cp two/$clips/C0011.MP4 more/$clips/C0013.MP4 &&
        cp two/$subs/C0011S03.MP4 more/$subs/C0013S03.MP4 && shrink more B001 &&
        on_set send --parcels out && cp -a abroad far && mv keepers .person/away || return 1
    "$SAFELIGHT" --home far receive out received &&
        "$SAFELIGHT" --home far restore --proxies camera/B001~2 late
    mv .person/away keepers &&
        is "$(picture late/*/$clips/Proxy/C0013.MP4)" "h264 64 20 10:00:00:07"
}
that "a_card_that_grew_after_a_stop__needs_no_originals_abroad" recorded_more

# One tape name for four days, and the camera begins with C0001 on each.
day() { # NUMBER
    sleep 1 && rm -rf same && record same/C0001.MP4 "$((16 * $1))x36" 25 1 &&
        cp same/C0001.MP4 same/C0002.MP4 && touch -d "2026-03-0$1" same/*
}
widths() {
    for clip in "$1"/*/Proxy/*; do
        echo "$clip" | cut -d/ -f2 && probe "$clip" v stream=width
    done | paste -d: - - | LC_ALL=C sort | xargs
}
namesakes() {
    day 1 && offload same N && day 2 && shrink same N &&
        day 3 && at_second_clip "kill -TERM \$PPID" && shrink same N && shrink same N &&
        day 4 && shrink same N && abroad restore 'camera/N*' --proxies days &&
        is "$(widths days)" "N~2:32 N~2:32 N~3:48 N~3:48 N~4:64 N~4:64"
}
that "cards_with_one_name__get_their_own_proxies_after_a_gap_and_a_stop" namesakes

pulled() {
    at_second_clip "cp -a two away && : >two/$clips/C0012.MP4 && cp -r mixed/* two" &&
        shrink two D001 &&
        is "$(summary)" "True 1 True C0012.MP4" && rm -r two && mv away two && continues D001
}
that "another_card_in_the_reader__is_not_mistaken_for_the_first" pulled
without_ffmpeg() {
    PATH="$work/bin" "$SAFELIGHT" --home on-set offload two --to camera --roll E001 --shrink \
        --json >result && is "$(summary)" "True 0 True C0011.MP4+ C0012.MP4+" && continues E001
}
that "without_ffmpeg__the_cameras_proxies_go_early" without_ffmpeg
long_name() {
    shrink two "$(printf %064d 1)" && is "$(summary)" "True 0 False C0011.MP4 C0012.MP4"
}
that "a_long_name__does_not_stop_the_backup" long_name
several() {
    at_second_clip "kill -TERM \$PPID" && shrink sound F001 two --roll F002 &&
        shrink sound F001 two --roll F002 && ! abroad ls camera | grep 'F00.~2\|F001-proxies~2' &&
        is "$(result "*[c['proxies']['made'] for c in j['cards']]")" "1 2"
}
that "several_cards__continue_without_a_second_copy" several
spooled() {
    mv keepers .person/away && leaves 7 shrink two G001 && is "$(summary)" "False 2 False" &&
        mv .person/away keepers && on_set send && continues G001
}
that "without_disks__the_proxies_wait_in_the_spool" spooled
the_end
