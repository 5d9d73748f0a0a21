#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# A copy that a faulty reader spoiled is never delivered as the card (MISREAD-2, MISREAD-5,
# MISREAD-6, MISREAD-7).
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"

shoot() { mkdir -p "$1/CLIP" && head -c 100000 /dev/urandom >"$1/CLIP/$2.MXF"; }
never() { ! grep -E -- "$1" .heard; }
store() { as crew offload "$1" --kit cam.kit --to camera --roll "$1"; }
# Two rolls of the same second may get their suffixes in either order.
store_unproved() { mv b drawer && leaves 7 store "$1" && mv drawer b && sleep 1; }
toggle() { touch -r "$1" stamp && flip "$1" "$2" && touch -r stamp "$1"; }
misread() { # CARD CLIP OFFSET
    toggle "$1/CLIP/$2.MXF" "$3" && cp "$1/CLIP/$2.MXF" spoiled && store_unproved "$1" &&
        toggle "$1/CLIP/$2.MXF" "$3"
}
gives() { # FILE ARGUMENT...: the restore writes this clip, and no other
    expected=$1
    shift
    rm -rf out && leaves 0 as admin restore "$@" out && cmp "$expected" "$(find out -name '*.MXF')"
}
refuses() { # TEXT ARGUMENT...
    expected=$1
    shift
    leaves 4 as admin "$@" none && heard "$expected" && test ! -e none
}
set_up() {
    mkdir homes a b && as admin init film --need 1 --locker camera --no-passphrase \
        --keeper "a=$work/a,device=a" --keeper "b=$work/b,device=b" &&
        copy_key as admin &&
        as friend person new --name Friend --out friend.card --no-passphrase &&
        as admin invite friend.card && as friend person accept friend.invite --yes &&
        as admin kit camera --out cam.kit --new-no-passphrase
}
that "the_story__has_a_production" set_up

# --- offset 5000 is between the samples, so the next offload recognises the card
shoot A001 C0001
good=A001/CLIP/C0001.MXF
that "a_reader__spoils_a_card" misread A001 C0001 5000
that "another_reader__makes_it_safe" store A001
that "restore__refuses_the_bare_name" refuses camera/A001~2 restore camera/A001
that "restore__refuses_a_path" refuses '"error_kind":"misread"' --json restore "$good"
that "  and_names_the_kind" refuses '"kind":"roll-misread"' --json restore "$good"
that "hand_over__refuses_it" refuses camera/A001~2 hand-over "camera/$good" --to friend.card --out
exits 3 "split__does_not_find_it" as admin split "camera/$good" --size 9 --piece 1 --out none
that "split__finds_it_by_its_suffix" \
    as admin split camera/A001~1/CLIP/C0001.MXF --size 9 --piece 1 --out piece
that "the_suffix__restores_the_copy" gives spoiled camera/A001~1
that "  with_a_warning" heard "is misread"
that "a_locker__gives_the_good_roll" gives $good camera
that "a_pattern__gives_the_good_roll" gives $good 'camera/A00?'
that "a_clip_name__gives_the_good_clip" gives $good C0001
that "a_pattern_that_misses_the_good_clip__fails" refuses camera/A001~2 restore 'A00?~1/*.MXF'
printf 'TITLE: cut\n001  A001 V C %s\n* FROM CLIP NAME: C0001.MXF\n' \
    '00:00:00:00 00:00:01:00 00:00:00:00 00:00:01:00' >cut.edl
that "a_cut__gives_the_good_clip" gives $good --used-in cut.edl
that "ls__names_the_good_roll" says '"good_roll":"camera/A001~2"' as admin --json ls
that "ls__marks_its_clips" says "A001/CLIP/C0001.MXF  misread" as admin ls C0001
that "status__marks_it_without_the_locker" says '"misread":true' as friend --json status
that "report__marks_it" says "this roll is misread" as admin report camera
that "check__gives_the_card_one_verdict" leaves 0 as admin check A001
that "  also_without_the_locker" leaves 0 as friend check
that "  and_no_other" never "do not format"
exits 7 "check__of_the_copy_alone_fails" as admin check A001~1

# --- offset 0 is in a sample, so nothing is marked
shoot B001 C0002
that "a_reader__spoils_a_sample" misread B001 C0002 0
that "a_key_folder__offloads_it_again" as admin offload B001 --to camera --roll B001
that "restore__finds_the_contradiction" refuses camera/B001~2 restore B001
warns() { as admin check B001 2>&1 | grep "probably misread"; }
that "check__reports_it_too" warns
that "the_spoiled_clip__was_not_reused" gives B001/CLIP/C0002.MXF C0002

two_cards() {
    shoot D001 C0003 && touch -d 2001-01-01 D001/CLIP/* && store_unproved D001 && mv D001 first &&
        shoot D001 C0003 && store D001 && gives first/CLIP/C0003.MXF D001~1
}
that "two_cards_with_one_name__keep_their_names" two_cards

# --- the revocation sees the spoiled roll, but not its mark
revoked_apart() {
    shoot E001 C0004 && misread E001 C0004 5000 && mv a drawer && leaves 7 store E001 &&
        mv drawer a && mv b drawer && as admin kit revoke cam && mv drawer b
}
reject() {
    as admin confirm "$(as admin confirm --verbose | grep -oE '[0-9a-f]{32}' | head -n 1)" --reject
}
that "the_kit__is_revoked_with_a_disk_away" revoked_apart
that "the_mark__still_counts" refuses "is misread" restore camera/E001
that "the_administrator__rejects_the_later_roll" reject
that "  and_the_mark_ends" gives spoiled camera/E001
the_end
