#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: check, status and report say what the offload said, in a home with the locker,
# in one without it, and in one that was restored from the recovery phrase (SAFE-24). A mistake
# that has nothing to do with a card prints no verdict on it.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/result.sh"
cheap_scrypt
command -v python3 >/dev/null || no_story "no python3 here"

set_up() {
    mkdir -p homes keepers/1 keepers/2 &&
        as maker init film --need 1 --locker camera --no-passphrase --way-back \
            --keeper "a=$work/keepers/1,device=a" --keeper "b=$work/keepers/2,device=b" &&
        copy_key as maker &&
        as friend person new --name Friend --out friend.card --no-passphrase &&
        as maker invite friend.card && as friend person accept friend.invite --yes &&
        as maker kit camera --out cam.kit --new-no-passphrase && on_paper maker >paper
}
ends() { # CODE START COMMAND...: the last line starts so
    code_wanted=$1 start=$2
    shift 2
    leaves "$code_wanted" "$@" && is "$(tail -n 1 .heard | cut -c "1-${#start}")" "$start"
}
never() { ! grep -F -- "$1" .heard; }
kept() { ends 0 "kept: " "$@" && never "to format"; }
qualifications() { as maker entry list | grep -c qualification; }

that "the_story__has_a_production" set_up
clip "$HOME/cut/cut.mov" 1
keeps_cut() { # Of all verdicts, only that on a folder does not speak of formatting.
    leaves 0 as crew offload "$HOME/cut" --kit cam.kit --to camera --roll cut-12 &&
        tail -n 1 .heard | grep -F cut-12 | grep -v format && never "to format"
}
that "a_kit__keeps_a_cut" keeps_cut
that "a_home__is_restored" from_paper paper back --keeper keepers/1
that "check__calls_it_kept" kept as maker check cut-12
that "check__calls_it_kept_without_the_locker" kept as friend check
that "check__calls_it_kept_in_the_restored_home" kept as back check
that "status__calls_it_kept" yields 0 "[r.kept for r in j.rolls] == [True]" as maker status cut-12
that "status__lists_the_condition" yields 0 "j.rolls[0].said_disks == 2" as friend status
that "status__lists_it_as_kept" \
    result_has "[(r.author, r.kept) for r in j.rolls] == [('cam', True)]"
that "report__calls_it_kept" kept as maker report cut-12

clip card/CLIP/C0001.MXF 1 && clip card/CLIP/C0002.MXF 1
that "a_card__is_safe" ends 0 "safe to format" as maker offload card --to camera --roll A001
that "a_card__needs_no_entry" is "$(qualifications)" 1
that "check__tells_them_apart" \
    ends 0 "safe to format: camera/A001; kept: camera/cut-12, if 2 disks" as maker check

# --- mistakes
no_verdict() { leaves "$@" && never "format"; }
that "report__into_no_folder_prints_no_verdict" no_verdict 2 as maker report A001 --out nowhere
that "report__of_no_roll_prints_none" no_verdict 3 as maker report A009
that "report__with_a_wrong_option_prints_none" no_verdict 2 as maker report A001 --kind pdf
disk_full() { as maker report A001 --out "$work" >/dev/full; }
that "report__that_cannot_print_prints_none" no_verdict 1 disk_full
nothing="do not format: no card was checked"
that "forget__of_a_finished_roll_does_not_judge_it" \
    ends 3 "$nothing" as maker offload --forget A001
echo "lantern orchid gravel pencil walnut thunder" >right
that "a_copy__has_a_passphrase" \
    leaves 0 as maker home abroad --out homes/locked --new-passphrase-file right
echo "not the passphrase" >wrong
that "check__with_a_wrong_passphrase_does_not_judge" \
    ends 5 "$nothing" as locked --passphrase-file wrong check A001
that "status__in_a_mistyped_home_does_not_judge" ends 3 "$nothing" as makre status A001

# --- a declaration
that "a_restored_card__has_an_mhl" as maker restore camera/A001 listed
rm listed/CLIP/C0002.MXF
that "a_deleted_clip__is_declared" \
    as maker offload listed --to camera --roll B001 --deleted CLIP/C0002.MXF
that "check__repeats_the_declaration" says "declared them deleted on purpose" as friend check

# --- proxy clips
if command -v ffmpeg >/dev/null && bwrap --unshare-all --ro-bind / / true 2>/dev/null; then
    clip sony/M4ROOT/CLIP/C0001.MP4 1 && clip sony/M4ROOT/SUB/C0001S03.MP4 1
    ffmpeg -v error -f lavfi -i testsrc=s=320x180:r=25:d=0.2 -c:v mpeg4 sony/M4ROOT/CLIP/C0002.MP4
    generates_one() {
        as maker offload sony --to camera --roll C001 --proxies &&
            says Proxy/C0002.MP4 as maker ls -r camera/C001-proxies
    }
    that "proxies__are_stored_in_two_runs" generates_one
    that "check__calls_them_kept" kept as maker check C001-proxies
    that "check__accepts_them_without_the_locker" ends 0 "safe to format" as friend check
    that "check__sees_one_roll_of_them" is "$(grep -c '^kept: ' .heard)" 2
else
    skip "check__accepts_them_without_the_locker" "FFmpeg cannot run in a sandbox here"
fi

# BODY-27
that "an_incomplete_card__is_named_like_proxies" \
    leaves 7 as maker offload card --to camera --roll D001-proxies --leave-out CLIP/C0002.MXF
that "check__does_not_call_it_kept" ends 7 "do not format" as maker check D001-proxies
the_end
