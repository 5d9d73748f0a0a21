#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# A member sends single clips and the clips of a cut (docs/reference/cuts.md), and the editor works
# with the partial copy (docs/format/received.md).
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/result.sh"

tiny() { mkdir -p "$(dirname "$1")" && head -c 3000 /dev/urandom >"$1"; }
store() { # CARD ROLL OPTION...
    folder=$1 roll=$2
    shift 2
    as admin offload "$folder" --to camera --roll "$roll" "$@"
}
cut_of() { # CLIP...
    echo "TITLE: cut"
    for used; do
        echo "001  AX V C 00:00:00:00 00:00:01:00 01:00:00:00 01:00:01:00"
        echo "* FROM CLIP NAME: $used"
    done
}
far() { # runs a command abroad, where no disk is
    mv disks drawer/far/away/ && as far "$@"
    result=$?
    mv drawer/far/away/disks . && return "$result"
}
sends() { # EXIT PACKS WHO ARGUMENT...: the parcels are also received
    code=$1 packs=$2 sender=$3
    shift 3
    rm -rf out && leaves "$code" as "$sender" send --parcels out "$@" || return 1
    far receive out received
    is "$(for parcel in out/*.bin; do tar -tf "$parcel"; done | grep -c /f/)" "$packs"
}
restores() { rm -rf back && leaves 0 far restore "$@" back; }
is_calm() { ! grep -E 'repair|lacks|lied|intact|no reachable keeper|another offload' .heard; }
# Two rolls of the same second may get their suffixes in either order.
set_up() {
    mkdir -p homes disks/a disks/b drawer/far/away &&
        as admin init film --need 1 --locker camera --no-passphrase \
            --keeper "a=$work/disks/a,device=a" --keeper "b=$work/disks/b,device=b" &&
        copy_key as admin &&
        cp -a homes/admin homes/far &&
        clip one/A.MOV 1 && clip one/B.MOV 13 && clip one/C.MOV 1 && store one A001 &&
        sleep 1 && tiny one/D.MOV && store one A001 &&
        tiny x/X.MOV && store x CARD && sleep 1 && tiny y/Y.MOV && store y CARD &&
        tiny z/Z.MOV && store z Z001 &&
        tiny g/GH010001.MP4 && clip g/GH010002.MP4 9 && tiny g/GH020001.MP4 && store g G001 &&
        as friend person new --name Friend --out friend.card --no-passphrase &&
        as admin invite friend.card && as friend person accept friend.invite --yes &&
        as admin kit camera --out cam.kit --new-no-passphrase
}
that "the_story__has_rolls" set_up
cut_of GL010001.LRV >proxy.edl && cut_of D.MOV LOST.MOV >second.edl && cut_of LOST.MOV >lost.edl

# --- nothing is packed by mistake
that "a_mistyped_clip__is_refused" leaves 3 as admin send --parcels out A.MOV camera/A001/E.MOV
that "a_cut_without_stored_clips__too" fails 3 LOST as admin send --parcels out --used-in lost.edl
needs_key() { with_json "$@" && heard_kind clips-need-key; }
that "a_kit__is_told_to_give_a_number" needs_key 2 \
    as crew send --parcels out --kit cam.kit --used-in proxy.edl
that "a_locked_locker__too" needs_key 5 as friend send --parcels out camera/A001/A.MOV
that "  also_with_a_cut" needs_key 3 as friend send --parcels out --used-in proxy.edl
that "a_dry_run__lists_the_clips" says '"path":"camera/G001/GH010001.MP4","files":2' \
    as admin --json send --parcels out --used-in proxy.edl --dry-run
that "  and_nothing_was_written" test ! -e out

# --- clips
that "two_reused_clips__take_two_packs" sends 0 2 admin camera/A001~2/A.MOV 'camera/A001~2/C*'
that "  and_are_restored" restores camera/A001~2/A.MOV camera/A001~2/C.MOV
that "  intact" cmp one/C.MOV back/C.MOV
that "  without_blame" is_calm
that "ls__says_that_there_is_more" fails 0 "only part of the journal" far ls camera
that "an_unsent_clip__is_asked_of_the_sender" fails 4 "ask the sender" \
    far restore camera/A001/B.MOV back
that "  without_blame" is_calm
browse() {
    mkfifo requests replies
    far split --batch <requests >replies &
    python3 -c '
import json
def ask(line):
    print(line, flush=True)
    return json.loads(input())
at = 1
for name in "camera", "A001", "B.MOV":
    [at] = [one["id"] for one in ask(f"list {at} 0")["entries"] if one["name"] == name]
open("reply", "w").write(str(ask(f"read {at} 6000000 1")))
print()' >requests <replies
    wait $! && grep not-in-parcels reply
}
that "  also_on_the_screens" browse
that "an_unknown_roll__too" fails 3 "ask the sender" far restore camera/Z001 back
that "a_clip_of_a_namesake__goes_alone" sends 0 1 admin camera/CARD~2/Y
that "  and_keeps_its_path" restores camera/CARD~2/Y

# --- cuts
that "two_cuts__pack_what_is_stored" sends 3 3 admin --used-in proxy.edl --used-in second.edl
that "  and_name_the_missing_clip" heard LOST.MOV
that "a_cut_of_proxies__is_restored" restores --used-in proxy.edl
that "  with_the_second_chapter" cmp g/GH020001.MP4 back/G001/GH020001.MP4
that "a_courier__takes_a_clip_again" sends 0 1 admin --courier camera/A001/A.MOV
that "the_rest_of_a_roll__follows" sends 0 1 admin camera/G001
that "  and_completes_it" restores camera/G001

# --- early rolls, and proxies without their originals
shoot() {
    for card in p q; do
        tiny "$card/M4ROOT/CLIP/C0001.MP4" && tiny "$card/M4ROOT/SUB/C0001S03.MP4" &&
            store "$card" P001 --proxies && sleep 1 || return 1
    done
    tiny s/T01.WAV && store s S001
}
that "the_story__has_proxies_and_sound" shoot
that "both__go_with_a_named_clip" sends 0 4 admin Z.MOV
that "the_sound__is_restored" restores camera/S001
that "the_proxies__are_restored" restores --proxies camera/P001 camera/P001~2
that "  each_cards_in_its_folder" cmp q/M4ROOT/SUB/* back/P001~2/M4ROOT/CLIP/Proxy/C0001.MP4
that "a_pattern__names_the_roll_that_is_left_out" fails 0 "only the proxy clips of roll 'P001'" \
    far restore 'camera/P*' matched
cut_of C0001.MP4 >late.edl
that "their_originals__are_awaited" fails 4 "not uploaded yet" far restore --used-in late.edl back
again() {
    tiny q/M4ROOT/CLIP/C0002.MP4 && store q P001 --proxies &&
        as admin restore --proxies camera/P001~3 third && is "$(ls third)" P001~3
}
that "a_card_offloaded_again__gets_its_own_proxies" again
the_end
