#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: the rehearsal runs from cards of people to footage, to three raids, to
# the film, and to a festival that shows it although its director is forced to take it back.
# Trustees and a kit take part; it says what came of it, tidies up, and never touches the person's
# own card.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"

heard() { # TEXT: the last rehearsal said so
    grep -qF -- "$1" .heard || { cat .heard; return 1; }
}
rehearse() { # its words into .heard
    "$SAFELIGHT" --progress none rehearse "$@" >.heard 2>&1 </dev/null
}
is_short_and_aligned() { # the last rehearsal's story; the folder's path may have any length
    cat .heard
    # A machine with unencrypted swap, or with a low limit on locked memory, adds a warning.
    awk '/^safelight: .*swap/ { warning = 1; next }
        warning && /^  / && !/^  (init|offload) / { next }
        { warning = 0; lines++ }
        length($0) > 79 && $1 != "folder" { bad = 1 }
        !/^([A-Z]|$)/ && substr($0, 1, 13) !~ /^  [a-z]* +[^ ]$/ { bad = 1 }
        END { exit bad || lines < 25 || lines > 35 }' .heard
}
with_small_files() ( # COMMAND...: no keeper can store a shard
    ulimit -f 4000 && "$@"
)
left_nothing() { # DIR
    is "$(find "$1" -mindepth 1 2>/dev/null | wc -l)" 0
}

if command -v ffmpeg >/dev/null; then
    that "rehearse__brings_a_sample_card_back_each_time" rehearse -v --dir "$work/stage" \
        --clip-mb 8 || cat .heard
    cp .heard .first
    for text in 'bit for bit four times' 'safe to format' 'pretend-1' 'act as separate disks' \
        'asked for the kit early, and was refused until' 'but cannot decrypt it' \
        'private keys: none is there' "first raid: the card, the laptop on set" \
        'the administrator and the editor each try, and both are refused' \
        "administrator's key folder and two keepers" \
        'ana approves, which is not enough' "'sound', stays locked" 'still locked sound' \
        'unlocked by  ana and bo' 'unlocked by  bo and cy' 'unlocked by  cy and ana' \
        'false answer bo: detected, not counted' 'tampering    detected at pretend-2' \
        'of exactly 4 MiB' 'second raid' 'memory' \
        "Signed by the film-makers: 2 of 3 signed. All $(files 3) files are intact." \
        'Not withdrawn: 1 valid signature, 0 objections, 2 needed.' 'the festival answers'; do
        that "rehearse__says__$(echo "$text" | tr ' ' _)" heard "$text"
    done
    that "rehearse__of_a_sample_speaks_of_no_card_at_its_end" is "$(tail -n 1 .first)" \
        "Rehearsal passed: three raids, and not one byte of footage lost."
    that "rehearse__sums_up_its_details" heard \
        "safelight: rehearsal passed: the footage was restored bit for bit four times, and \
forcing the director to withdraw the film had no effect"
    that "rehearse__removes_its_folder" test ! -e stage
    mkdir mine
    that "rehearse__works_in_an_empty_folder" rehearse --dir mine --clip-mb 3
    that "rehearse__tells_a_short_aligned_story" is_short_and_aligned
    for text in '5 of 5 keepers verified' 'no real card is backed up' 'keepers 1 and 4' \
        'false answer is caught' 'bit for bit; keeper 2 is caught' '1 of the 2 signatures' \
        'from parcels alone'; do
        that "rehearse__story_has__$(echo "$text" | tr ' ' _)" heard "$text"
    done
    that "rehearse__leaves_the_empty_folder_empty" left_nothing mine
    mkdir tmp
    TMPDIR=$work/tmp rehearse --clip-mb 3
    that "rehearse__makes_its_folder_in_TMPDIR" heard "$work/tmp/safelight-rehearsal-"
    that "rehearse__leaves_nothing_in_TMPDIR" left_nothing tmp
    that "rehearse__keeps_everything_where_asked" rehearse --dir kept --keep --clip-mb 3
    that "rehearse__says_what_is_kept" heard "keys without a passphrase"
    that "rehearse__has_kept_the_way_back" test -d kept/back -a -f kept/facts
    that "rehearse__has_kept_the_editors_home" test -f kept/people/editor/identity.txt
    for gone in card capture maker keepers; do
        that "rehearse__has_wiped_the_$(basename "$gone")" test ! -e "kept/$gone"
    done
    that "rehearse__brought_back_a_card" test -n "$(find kept/back -name '*.MP4' -o -name '*.MXF')"
    editor() { "$SAFELIGHT" --home kept/people/editor "$@"; }
    that "rehearse__leaves_camera_open_for_the_editor" says "camera" editor locker list
    exits 5 "rehearse__leaves_sound_shut_for_the_editor" editor restore sound/S001 out-sound
else
    skip "rehearse__brings_a_sample_card_back_each_time" "no ffmpeg here"
fi

small_card card
ln -s /etc/passwd card/link
find card -exec touch -h -a -d '2001-01-01' {} +
tree card >before
find card -printf '%P %A@ %C@\n' | LC_ALL=C sort >times-before
that "rehearse__takes_the_persons_own_card" rehearse --dir own --card card
that "rehearse__calls_no_real_card_safe" is "$(tail -n 1 .heard)" "do not format: card"
that "rehearse__says_that_the_card_is_only_read" heard "never changes your card"
that "rehearse__tells_of_a_link_that_was_left_out" heard "1 link or special file"
find card -printf '%P %A@ %C@\n' | LC_ALL=C sort >times-after
that "rehearse__changes_no_time_on_the_card" cmp times-before times-after
tree card >after
that "rehearse__changes_nothing_on_the_card" cmp before after
that "rehearse__tidies_up_after_an_own_card" test ! -e own

mkdir tiny
echo footage >tiny/A001.MXF
exits 1 "rehearse__fails_if_no_keeper_can_write" with_small_files rehearse --dir failed --card tiny
that "rehearse__shows_the_steps_before_a_failure" heard "asked for the kit early"
that "rehearse__shows_the_cause_of_a_failure" heard "File too large"
exits 1 "rehearse__claims_no_success_after_a_failure" grep -E 'passed|^  verdict' .heard
rehearse --progress json --dir json --card nowhere
exits 1 "rehearse__tells_no_story_among_json_lines" grep -Ev '^([{]|do not format)' .heard
rehearse --quiet --dir quiet --card nowhere
exits 1 "rehearse__tells_no_story_when_quiet" grep 'The shoot' .heard

mkdir full
echo precious >full/file
exits 2 "rehearse__refuses_a_folder_that_is_not_empty" "$SAFELIGHT" rehearse --dir full --card card
that "rehearse__leaves_such_a_folder_alone" is "$(cat full/file)" precious
exits 3 "rehearse__says_that_the_card_is_not_there" "$SAFELIGHT" rehearse --dir x --card nowhere
that "rehearse__leaves_no_folder_behind_then" test ! -e x/card/nothing
rm -rf x
mkdir bare
exits 3 "rehearse__says_that_ffmpeg_is_missing" env PATH="$work/bare" "$SAFELIGHT" rehearse --dir \
    "$work/y"
that "rehearse__says_how_to_go_on" says "apt install ffmpeg" env PATH="$work/bare" "$SAFELIGHT" \
    rehearse --dir "$work/z"

free=$(df -PB1 "$work" | awk 'NR == 2 { print $4 }')
if [ "$free" -lt 250000000000 ]; then
    exits 1 "rehearse__checks_free_space_first" "$SAFELIGHT" rehearse --dir w --clip-mb 65536
    that "rehearse__says_how_much_it_needs" says "the rehearsal needs" "$SAFELIGHT" rehearse \
        --dir v --clip-mb 65536
else
    skip "rehearse__checks_free_space_first" "so much is free here that nothing is too large"
fi

stopped() { # a rehearsal of a large card is asked to stop
    clip big/A001.MXF 400 || return 1
    "$SAFELIGHT" --progress none rehearse --dir stop --card big >.heard 2>&1 </dev/null &
    child=$!
    wait_until $child test -d stop/keepers
    kill -TERM $child
    wait $child
    is $? 130 && test ! -e stop
}
that "rehearse__stops_cleanly_and_tidies_up" stopped

the_end
