#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: docs/sheets/editor.md and its commands in the guide hold word for word.
# An editor abroad types each: small copies, a cut, its originals, the cut back; and somebody with a
# browser alone gets a folder.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/printed_sheet.sh"
command -v age >/dev/null || no_story "no age here"

# Somebody on set offloads; the editor was granted the locker.
begins() {
    cast && mkdir -p ed disk && for n in 1 2 3; do
        mkdir -p "keepers/$n"
        set -- "$@" --keeper "k$n=$work/keepers/$n,device=d$n"
    done
    as maker init film "$@" --need 2 --locker camera --no-passphrase &&
        copy_key as maker &&
        as maker invite cards/ed.card && as ed person accept cards/ed.invite &&
        as maker locker grant camera cards/ed.card &&
        mkdir -p ed/.local/share && cp -r homes/ed ed/.local/share/safelight
}
shoots() { # ROLL
    rm -rf card copies && clip "card/CLIP/$1C0043.MXF" 1 && clip "card/CLIP/$1C0044.MXF" 1 &&
        mkdir -p copies/CLIP/Proxy && echo "small $1" >"copies/CLIP/Proxy/$1C0043.MP4" &&
        echo "other $1" >"copies/CLIP/Proxy/$1C0044.MP4" &&
        as maker offload copies --to camera --roll "$1-proxies" &&
        as maker offload card --to camera --roll "$1"
}
that "the_production__has_an_editor" begins
that "  and_two_rolls" shoots A001
that "  of_two_days" shoots A002
reads ed sheets/editor.md guide/11-in-a-terminal.md "An editor's commands"
mount=edit
has_seen "ls camera" "restore camera --proxies $mount" \
    "restore camera --used-in $mount/cut.xml $mount"

that "ls__lists_the_rolls" types "ls camera"
that "  with_the_small_copies" hears "camera/A001-proxies"
that "ls__finds_a_clip_by_a_piece_of_its_name" types "ls '\*0043\*'"
that "  in_every_roll" hears "camera/A002/CLIP/A002C0043.MXF"
that "restore__brings_all_new_rolls" types "restore --all --new $mount" "$mount" "$work/all"
that "  with_their_originals" test -n "$(find "$work/all" -path '*/A001/CLIP/*.MXF')"
proxies="restore camera --proxies $mount"
that "restore__brings_the_small_copies" types "$proxies" "$mount" "$work/disk"
that "  and_says_first_how_much_that_is" hears "to restore: files 4"
small=CLIP/Proxy/A002C0043.MP4
that "  into_folders_proxy" cmp "disk/A002/$small" "copies/$small"
that "the_same_line__goes_on" types "$proxies" "$mount" "$work/disk"
that "  with_what_is_new" hears "already there and correct: 4"
echo '<clip><pathurl>file:///Volumes/CUT/A002/CLIP/Proxy/A002C0044.MP4</pathurl></clip>' \
    >disk/cut.xml
that "restore__brings_the_originals_of_the_cut" \
    types "restore camera --used-in $mount/cut.xml $mount" "$mount/cut.xml" "$work/disk/cut.xml" \
    " $mount\$" " $work/disk"
that "  beside_its_folder_proxy" cmp disk/A002/CLIP/A002C0044.MXF card/CLIP/A002C0044.MXF
that "  and_no_others" test "$(find disk -name '*.MXF' | wc -l)" = 1

as director person new --name Director --out ed/director.card --no-passphrase >/dev/null 2>&1
echo "the cut" >ed/cut.mp4
that "encrypt__sends_the_cut_back" types "encrypt --pieces 0412 --to director.card cut.mp4"
that "  to_the_director" \
    is "$(cat ed/0412/* | age -d -i homes/director/identity.txt | tar -xO cut.mp4)" "the cut"
rm -r ed/0412 && echo "the mix" >mix.wav
as director encrypt --pieces ed/0412 --to cards/ed.card mix.wav >/dev/null 2>&1
that "decrypt__opens_the_answer" types "decrypt --extract mix 0412"
that "  with_its_files" cmp ed/mix/mix.wav mix.wav

# --- a card from the page, which tests/page/test_hand_over.py makes in a browser
as you person new --name You --out ed/you.card --no-passphrase >/dev/null 2>&1
that "hand_over__seals_a_roll_of_small_copies" \
    types "hand-over camera/A001-proxies --to you.card --out a001.age"
unpacks() {
    age -d -i homes/you/identity.txt ed/a001.age | tar -xf - &&
        is "$(cat A001/CLIP/Proxy/A001C0043.MP4)" "small A001"
}
that "  which_unpacks_into_the_folder_of_its_originals" unpacks
that "report__is_written" types "report camera/A001 --out ."
# Needs /dev/fuse: tests/story has a story of its own for it.
echo "safelight mount FOLDER" >>.typed
that "the_sheet__has_no_other_command" left_out

the_end
