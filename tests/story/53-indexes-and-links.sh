#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: an index that the camera rewrote (SAFE-31) and a link within the card (SAFE-32)
# are remarks, every later command agrees, and what only resembles them withholds the verdict.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/guided.sh"
. "$SL_SOURCE/tests/story/result.sh"
that "init__succeeds" found 3 2

write() { # CARD PATH...: new content of the same size
    top=$1
    shift
    for path; do
        mkdir -p "$top/$(dirname "$path")" && head -c 200 /dev/urandom >"$top/$path" || return 1
    done
}
listed() { # CARD PATH...: writes the files and an MHL 1.1
    write "$@" && shift && {
        echo '<hashlist version="1.1">'
        for path; do
            echo "<hash><file>$path</file><size>200</size>"
            echo "<md5>$(md5sum <"$top/$path" | cut -c1-32)</md5></hash>"
        done
        echo '</hashlist>'
    } >"$top/day1.mhl"
}
safe() { # CARD REMARK: an expression for result_has
    yields 0 "j.safe and $2" on_set offload "$1" --to camera --roll "$1" &&
        leaves 0 abroad check "camera/$1" && heard "safe to format" &&
        leaves 0 abroad status "camera/$1" && heard "safe to format" &&
        yields 0 "j.safe and $2" abroad offload "$1" --to camera --roll "$1-2" &&
        abroad restore "camera/$1" "$1-back" && abroad mhl verify "$1-back" --roll "camera/$1"
}
unsafe() { # CARD PATH...: each path is named
    card=$1
    shift
    leaves 7 offload "$card" "$card" || return 1
    for path; do heard "'$path'" || return 1; done
    leaves 7 abroad check "camera/$card"
}

sony=PRIVATE/M4ROOT avchd=PRIVATE/AVCHD/BDMV
rewrote() { echo "said('mhl-index-changed', count=$1)"; }
set -- $sony/MEDIAPRO.XML $sony/STATUS.BIN xdroot/cueup.xml AVF_INFO/AVIN0001.BNP $avchd/INDEX.BDM \
    $avchd/PLAYLIST/00000.MPL DCIM/CANONMSC/M0100.CTG CONTENTS/CLIPS001/INDEX.MIF LASTCLIP.TXT \
    DCIM/leinfo.sav
listed day2 "$@" $sony/CLIP/C0001.MP4 && write day2 "$@"
that "rewritten_indexes__are_a_remark" safe day2 "$(rewrote $#)"
that "restore__brings_the_new_indexes" same day2 day2-back
that "mhl_verify__names_them" says '"what":"rewritten"' abroad --json mhl verify day2-back
that "the_restored_folder__can_be_offloaded" offload day2-back copy
mv day2-back day3 && write day3 $sony/MEDIAPRO.XML && touch -d tomorrow day3/$sony/MEDIAPRO.XML
exits 4 "mhl_verify__refuses_an_index_that_matches_no_manifest" abroad mhl verify day3
that "an_index_in_an_asc_history__is_a_remark" safe day3 "$(rewrote $#)"

set -- $sony/CLIP/C0001.MP4 $sony/CLIP/C0001M01.XML $avchd/CLIPINF/00000.CPI notes/MEDIAPRO.XML \
    CONTENTS/CLIP/0001AB.XML
listed changed "$@" && write changed "$@" $sony/CLIP/C0002.MP4
touch -d yesterday changed/day1.mhl
that "changed_clips_and_sidecars__withhold_the_verdict" unsafe changed "$@"

listed old $sony/STATUS.BIN $sony/CLIP/C0001.MP4 && write old $sony/STATUS.BIN report.pdf
touch -d yesterday old/$sony/STATUS.BIN
that "an_index_that_changed_by_itself__withholds_the_verdict" unsafe old $sony/STATUS.BIN
mv old slow && write slow $sony/CLIP/C0002.MP4
that "a_camera_with_a_slow_clock__is_known_by_its_new_clip" safe slow "$(rewrote 1)"

listed links day/1.jpg day/2.jpg last.jpg && mv links/last.jpg links/day/3.jpg
ln -s day/3.jpg links/last.jpg && ln -s "$work/links/day/1.jpg" links/absolute &&
    ln -s ../last.jpg links/day/chained && ln -s day links/today && ln -s today/2.jpg links/via
that "links_within_the_card__are_a_remark" safe links "said('links-skipped', ' 5')"
that "restore__makes_no_link" is "$(find links-back -type l)" ""
that "a_link_to_what_was_left_out__is_left_out" yields 7 "said('file-left-out', file='via')" \
    on_set offload links --to camera --roll part --leave-out day

write bad 1.jpg && cp -p bad/1.jpg 1.jpg && mkfifo bad/pipe
ln -s gone bad/dangling && ln -s ../1.jpg bad/out && ln -s "$work/1.jpg" bad/absolute &&
    ln -s out bad/chained && ln -s loop bad/loop && ln -s pipe bad/special && ln -s .. bad/up
that "other_links__withhold_the_verdict" unsafe bad dangling out absolute chained loop special up

ln -s $sony/CLIP/C0002.MP4 slow/last
that "guided_offload__accepts_both" yields 0 "j.safe and j.pulled_card" guided slow
that "guided_offload__remarks_on_the_index" result_has "$(rewrote 1)"
that "guided_offload__remarks_on_the_link" result_has "said('links-skipped', ' 1')"
the_end
