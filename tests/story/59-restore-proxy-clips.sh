#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: an editor gets the small copies of two cameras first, and later only what is
# new of them; the originals of the cut come beside them. What is still on its way is said, and
# comes when the same is typed again.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"

# Two cameras, whose clips have the same names; the small copies leave first.
shoot() { # ROLL CLIP...
    roll=$1
    shift
    rm -rf card copies
    for shot in "$@"; do
        mkdir -p card/CLIP copies/CLIP/Proxy &&
            head -c 300000 /dev/urandom >"card/CLIP/$shot.MXF" &&
            echo "small $roll $shot" >"copies/CLIP/Proxy/$shot.MP4" || return 1
    done
    offload copies "$roll-proxies"
}
both() { shoot "$@" && offload card "$1"; }
films() { found 3 2 && both A001 C0001 C0002 && both B001 C0001 C0002; }
that "the_story__has_two_cameras" films

files() { (cd "$1" && find . -type f -printf '%P\n' | LC_ALL=C sort); }
copies="A001/CLIP/Proxy/C0001.MP4
A001/CLIP/Proxy/C0002.MP4
B001/CLIP/Proxy/C0001.MP4
B001/CLIP/Proxy/C0002.MP4"
comes() { # WANTED WORD...: exactly these files come into a new folder
    wanted=$1
    shift
    rm -rf one && abroad restore "$@" one && is "$(files one)" "$wanted"
}
proxies() {
    says "to restore: files 4" abroad restore camera --proxies disk && is "$(files disk)" "$copies"
}
that "restore_proxies__brings_them_into_the_folders_of_their_originals" proxies
that "restore_proxies__brings_all_without_words" comes "$copies" --proxies
tried() {
    abroad restore camera --proxies new --dry-run --json >.json && [ ! -e new ] &&
        grep -q '"proxies":true,"files":4' .json
}
that "restore_proxies__can_be_tried" tried
a001=$(echo "$copies" | head -n 2)
for word in camera/A001 A001-proxies 'camera/A00?' camera/A001/CLIP 'A001/CLIP/*.MXF'; do
    that "restore_proxies__takes_$word" comes "$a001" "$word" --proxies
done
that "restore_proxies__takes_the_path_of_an_original" \
    comes A001/CLIP/Proxy/C0001.MP4 A001/CLIP/C0001.MXF --proxies
that "restore_proxies__takes_the_name_of_an_original" \
    comes "$(echo "$copies" | grep C0002)" C0002.MXF --proxies
that "restore_proxies__says_where_there_are_none" leaves 3 abroad restore sound --proxies none
that "  by_name" heard "no proxy clips"
listed() {
    is "$(abroad ls -0 --proxies camera | tr '\0' ' ')" "camera/A001-proxies camera/B001-proxies "
}
that "ls_proxies__lists_them_alone" listed
that "ls_proxies__finds_a_clip" \
    says camera/B001-proxies/CLIP/Proxy/C0002.MP4 abroad ls --proxies '*0002*'
that "restore__brings_the_original_where_a_name_fits_both" comes "A001/CLIP/C0001.MXF
B001/CLIP/C0001.MXF" C0001

# --- a cut, made from the small copies on another machine
cut_of() { # ROLL
    echo "<clip><name>C0002</name><file>
        <pathurl>file:///Volumes/CUT/$1/CLIP/Proxy/C0002.MP4</pathurl></file></clip>"
}
cut_of B001 >cut.xml
that "restore_proxies__brings_the_small_copies_of_a_cut" \
    comes B001/CLIP/Proxy/C0002.MP4 camera --proxies --used-in cut.xml
originals() {
    abroad restore camera --used-in cut.xml disk && is "$(files disk | grep MXF)" \
        B001/CLIP/C0002.MXF && cmp disk/B001/CLIP/C0002.MXF card/CLIP/C0002.MXF
}
that "restore_used_in__puts_the_original_beside_its_folder" originals

# --- the next day: a third roll, whose originals are on their way
that "the_next_day__brings_a_roll" shoot C001 C0001 C0002
again() {
    says "still to write: " abroad restore camera --proxies disk &&
        is "$(files disk | grep -c MP4)" 6
}
that "restore_proxies__brings_what_is_new" again
cut_of C001 >next.xml
that "restore_used_in__says_which_originals_are_not_there_yet" \
    leaves 4 abroad restore --used-in cut.xml --used-in next.xml disk
that "  by_name" heard "not uploaded yet: the originals of C0002.MP4"
that "  and_takes_no_other_clip_of_that_name" test ! -e disk/C001/CLIP/C0002.MXF
slow() { # entries are there, and of the packs what one keeper has, which is nothing to read from
    mkdir -p away && mv keepers/1 keepers/2 away && leaves 7 offload card C001
    mv away/* keepers
}
that "a_slow_line__brings_them_to_one_keeper" slow
that "restore__says_how_much_has_arrived" leaves 4 abroad restore camera/C001 roll
that "  in_percent" heard "roll 'C001' is not fully uploaded yet: 0 % has arrived"
that "the_line__goes_on" on_set send
arrived() {
    abroad restore --used-in next.xml disk && cmp disk/C001/CLIP/C0002.MXF card/CLIP/C0002.MXF
}
that "restore__brings_it_when_the_same_is_typed_again" arrived

# --- the whole card comes beside them, with its history, whichever is first
whole() { # DISK
    mkdir -p "$1" && abroad restore camera/A001 "$1/A001" && abroad restore camera --proxies "$1" &&
        is "$(find "$1/A001" -name '*.mhl' | wc -l) $(files "$1/A001" | grep -c MP4)" "1 2"
}
that "a_whole_roll__comes_beside_its_small_copies" whole disk
that "small_copies__come_beside_a_whole_roll" whole fresh

the_end
