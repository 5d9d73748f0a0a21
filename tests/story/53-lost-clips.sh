#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: an empty or missing clip withholds every verdict until the user declares that
# it is not needed, and every verdict then says so (SAFE-36).
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/guided.sh"
. "$SL_SOURCE/tests/story/result.sh"
that "init__succeeds" found 3 2

write() { # CARD PATH...
    top=$1 && shift
    for path; do
        mkdir -p "$top/$(dirname "$path")" && head -c 200 /dev/urandom >"$top/$path"
    done
}
names() { # CARD FILE...: a dry run names exactly these files
    card=$1 && shift
    yields 0 "sorted(m.values.file.split('/')[-1] for m in j.reason_messages
                     if m.kind in ('file-empty', 'file-without-clip')) == '$*'.split()" \
        on_set offload "$card" --to camera --roll dry --dry-run
}
copy() { on_set offload sony --to camera --roll A001 "$@"; }
withheld() { yields 7 '"lost-clip" in j.reason_kinds' "$@"; }
conditional() { leaves 0 "$@" && heard "if the empty or missing clips are not needed"; }

m4=PRIVATE/M4ROOT
write sony $m4/CLIP/C0001.MP4 $m4/CLIP/C0001M01.XML $m4/CLIP/C0002M01.XML $m4/SUB/C0002S03.MP4 \
    $m4/CLIP/C0003M01.XML && : >sony/$m4/CLIP/C0003.MP4
that "sony__has_an_empty_and_a_missing_clip" names sony C0002M01.XML C0003.MP4
write p2/CONTENTS CLIP/0001AB.XML VIDEO/0001AB.MXF CLIP/0002CD.XML AUDIO/0002CD00.MXF \
    CLIP/0003EF.XML PROXY/0003ef.MP4
that "p2__needs_a_video_or_proxy" names p2 0002CD.XML
write any notes.txt && touch any/a.wav any/b.MKV any/c.txt any/d.OSV
that "any_camera__can_have_empty_clips" names any a.wav b.MKV d.OSV
write healthy/XDROOT Clip/C0001M01.XML Other/c0001.mxf Edit/E0001M01.XML Take/T0001M01.XML \
    Clip/._C0002M01.XML && write healthy .Trashes/501/CLIP/C0009M01.XML &&
    touch healthy/._C0001.MXF healthy/.Trashes/501/C0008.MP4
that "edit_lists_trash_and_moved_clips__are_healthy" names healthy
write proxies/XDROOT Clip/C0001M01.XML Sub/C0001S03.MP4
that "a_card_of_proxy_clips__is_healthy" names proxies
that "a_needless_declaration__is_no_condition" yields 0 '"clips_not_needed" not in vars(j)' \
    on_set offload healthy --to camera --roll H001 --not-needed .

that "offload__is_withheld" withheld copy
that "  and_has_copied_the_rest" comes_back sony back
that "check__is_withheld" leaves 7 abroad check camera/A001
that "status__is_withheld" says "do not format" abroad status camera/A001
that "clear__is_withheld" withheld copy --clear
that "declaring_one_of_two__is_not_enough" withheld copy --not-needed C0003.MP4
that "  nor_for_check" leaves 7 abroad check camera/A001
that "declaring_both__copies_nothing_again" yields 0 \
    'j.safe and j.clips_not_needed and j.resumed_bytes == j.bytes and said("clips-not-needed")' \
    copy --not-needed C0003.MP4 --not-needed $m4/CLIP/C0002M01.XML
that "check__repeats_the_declaration" conditional abroad check camera/A001
that "status__repeats_it" conditional abroad status camera/A001
that "report__repeats_it" conditional abroad report camera/A001 --out .
that "the_list_of_rolls__repeats_it" says "only if its empty or missing" abroad status --verbose

that "guided_offload__is_withheld" withheld guided p2
that "  and_so_is_check" leaves 7 abroad check camera/guided
that "guided_offload__takes_a_declaration" conditional guided p2 --not-needed .
that "  and_check_repeats_it" conditional abroad check camera/guided

both() { on_set offload any sony --to camera --roll B001 --roll B002 "$@"; }
that "two_cards__share_no_declaration" leaves 2 both --not-needed .
that "  and_each_gets_its_own" yields 7 '[card.safe for card in j.cards] == [True, False]' \
    both --not-needed any

own_folder() { HOME=$work on_set offload "$work/any" --to camera --roll F001 "$@"; }
that "a_kept_folder__gets_only_a_remark" \
    yields 0 'j.sentence.startswith("kept") and said("file-empty")' own_folder
that "  and_check_agrees" leaves 0 abroad check camera/F001
the_end
