#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: whatever moves footage stays below 128 MiB, and below 64 with --low-memory:
# with few keepers and with many, and also when the same card comes again and is compared; with
# cards of many clips, of frames, and with lists of hashes that name more than is there.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"

if grep -q __asan_init "$SAFELIGHT" || grep -q __tsan_init "$SAFELIGHT"; then
    no_story "a sanitizer needs the room"
fi
# More than all buffers hold. No clip: FFmpeg has processes of its own.
mkdir card && head -c 160M /dev/urandom >card/footage.bin || exit 1

below() { # below MIB WORDS...
    most=$1
    shift
    kib=$(most_memory "$SAFELIGHT" --home "$work/abroad" "$@") || return 1
    echo "it took $((kib / 1024)) MiB"
    [ "$kib" -lt $((most * 1024)) ]
}

journeys() { # journeys KEEPERS NEED MIB [OPTION]
    rm -rf abroad on-set keepers back
    film=any_$2_of_$1_below_$3
    that "${film}__has_a_production" found "$1" "$2"
    shift 2
    that "${film}__offloads" below "$@" offload card --to camera --roll A001
    that "${film}__offloads_again" below "$@" offload card --to camera --roll A002
    that "${film}__checks" below "$@" check camera/A001
    that "${film}__restores" below "$@" restore camera/A002 back
    that "${film}__gives_back_what_it_got" cmp card/footage.bin back/footage.bin
    mkdir keepers/new
    that "${film}__fills_one_keeper_more" below "$@" keeper add "new=$work/keepers/new,device=new"
}
if ! long_form; then # each bound once, with a card that exceeds it
    that "any_3_of_5_below_128__has_a_production" found 5 3
    that "any_3_of_5_below_128__offloads" below 128 offload card --to camera --roll A001
    that "any_3_of_5_below_128__restores" below 128 restore camera/A001 back
    truncate -s 72M card/footage.bin
    journeys 5 3 64 --low-memory
    the_end
fi
journeys 5 3 128
journeys 5 3 64 --low-memory
journeys 16 8 128
journeys 14 6 64 --low-memory

# The largest pack there is, and the most keepers. As many as may be are lost.
largest() {
    rm -rf abroad on-set keepers back && found 32 16 && mkdir two &&
        head -c 70M card/footage.bin >two/packs.bin &&
        below 128 offload two --to camera --roll L001 && below 128 check camera/L001 &&
        for n in $(seq 16); do rm -r "keepers/$n"; done
}
that "any_16_of_32__offload_and_check_below_128" largest
that "any_16_of_32__restore_below_128" below 128 restore camera/L001 back
that "any_16_of_32__give_back_what_they_got" cmp two/packs.bin back/packs.bin
that "any_16_of_32__are_said_to_take_more_than_64" \
    says 'one pack takes 64 MiB' abroad --low-memory restore camera/L001 again
rm -rf two again

# Thousands of clips fill a manifest and a report while all packs are under way. No program knows
# them by their first bytes, so none is started.
mkdir -p clips/CLIP && ln card/footage.bin clips/A.bin &&
    (cd clips/CLIP && seq 12000 | split -l 1 -a 5 -d --additional-suffix .MOV - A001C) || exit 1
memory_warning() { grep -e --low-memory "$1" | grep -w 64; } # FILE: this warning has no kind
clips() { # clips KEEPERS NEED MIB [OPTION]
    rm -rf abroad on-set keepers back && found "$1" "$2" || return 1
    shift 2
    below "$@" offload clips --to camera --roll C001 2>said
    left=$?
    cat said
    [ "$left" = 0 ] && ! memory_warning said
}
that "clips__are_offloaded_below_128" clips 5 3 128
that "clips__go_to_seven_folders_below_64" clips 7 5 64 --low-memory
that "clips__go_to_fourteen_folders_below_64" clips 14 6 64 --low-memory
too_many() {
    leaves 0 abroad --low-memory offload clips --to camera --roll C001 "$@" &&
        memory_warning .heard | grep -w 32 | grep -w 9
}
rm -rf abroad on-set keepers clips/A.bin
that "large_packs__have_a_production" found 9 8
that "large_packs__are_warned_of_in_a_dry_run" too_many --dry-run
that "large_packs__are_said_to_take_more" too_many

# Frames: more names and hashes in one folder than stay in memory, and more folders.
frames() {
    rm -rf abroad on-set keepers back && found 5 3 && mkdir card/frames card/takes &&
        (cd card/frames && seq -f 'A001_C001_%09g.dpx' 100000 | xargs truncate -s 1) &&
        (cd card/takes && seq -f 'a_long_name_for_the_folder_of_take_%g' 10000 | xargs mkdir) &&
        touch -d 2020-01-01 card/takes card/takes/*_1 card/takes/*_9999 &&
        truncate -s 60M card/footage.bin && cp card/footage.bin card/frames/Z.bin
}
times_of() { (cd "$1" && find takes -printf '%p %T@\n' | sort); }
same_times() { times_of card >was && times_of back | cmp - was; }
that "frames__lie_on_a_card" frames
that "frames__are_offloaded" below 64 --low-memory offload card --to camera --roll F001
that "frames__are_restored" below 64 --low-memory restore camera/F001 back
as_much=$((kib / 1024 + 6))
that "frames__have_folders_with_their_times" same_times
that "frames__are_verified_by_their_own_list" below 40 --low-memory mhl verify back

# However they are asked for, they take no more than the whole roll but for some pages.
all_frames() { # all_frames WORD...
    rm -rf some && below "$as_much" --low-memory restore "$@" some &&
        is "$(find some -type f | wc -l)" 100001
}
that "frames__come_by_a_pattern" all_frames 'camera/F001/frames/*'
printf '%s\n' frames/A001_C001_000000017.dpx frames/Z.bin >cut.txt
that "frames__come_by_a_cut" all_frames --used-in cut.txt
handed() {
    "$SAFELIGHT" --home "$work/ed" person new --name Ed --out ed.card --no-passphrase &&
        below "$as_much" --low-memory hand-over camera/F001 --to ed.card --out all.age
}
that "frames__are_handed_over" handed

# Such a card has lists of its own. What was moved or altered is still found: one file, or all.
listed() { # listed ROLL MOVED
    below 64 --low-memory offload back --to camera --roll "$1" --send-all --json >said 2>&1
    left=$?
    cat said
    [ "$left" = 0 ] && grep -qF "\"kind\":\"mhl-moved\",\"values\":{\"count\":$2}" said
}
mv back/frames/Z.bin back/takes/Z.bin
that "lists__are_compared_below_64" listed F002 1
mv back/frames "back/$(printf 'prises-de-vue-\303\251t\303\251')"
that "lists__of_frames_that_were_all_moved_too" listed F003 100001
altered() {
    mv back/prises* back/frames && echo 1 >back/frames/A001_C001_000054321.dpx || return 1
    "$SAFELIGHT" mhl verify back >said 2>&1
    left=$?
    cat said
    [ "$left" != 0 ] && is "$(grep -c 'A001_C001_' said)" 1 && grep -q 'A001_C001_000054321' said
}
that "lists__name_the_one_frame_that_was_altered" altered

# A copy that broke off has few files, and lists that name all.
mkdir half && {
    echo '<hashlist version="1.1">'
    seq 400000 | awk '{ printf "<hash><file>frames/A001_C001_%09d.dpx</file><size>%d</size>", $1, $1
        printf "<md5>%032d</md5></hash>\n", $1 }'
    echo '</hashlist>'
} >half/card.mhl && echo new >half/clip || exit 1
all_missed() { grep -q 'missing 400000$' "$1"; }
broke_off() {
    # shellcheck disable=SC2016 # for the inner shell
    kib=$(most_memory sh -c '"$0" mhl verify half >said; [ $? = 4 ]' "$SAFELIGHT") || return 1
    echo "it took $((kib / 1024)) MiB"
    [ "$kib" -lt $((128 * 1024)) ] && all_missed said
}
that "lists__of_a_copy_that_broke_off_stay_below_128" broke_off
no_room() { # for what would be put aside: no file may grow beyond 1 MiB
    (ulimit -f 2048 && "$SAFELIGHT" --low-memory mhl verify half) | tail -n 2 >said
    all_missed said
}
that "lists__say_the_same_where_the_disk_is_full" no_room

the_end
