#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# A card keeps its identity: its number always means it, and its folder survives a late namesake.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/result.sh"

clips=M4ROOT/CLIP
# Every card has the same paths, sizes and times, so only the content distinguishes them.
card() { # CARD
    clip "$1/$clips/C0001.MP4" 5 && mkdir "$1/M4ROOT/SUB" &&
        head -c 9000 /dev/urandom >"$1/M4ROOT/SUB/C0001S03.MP4" &&
        touch -d 2026-03-01 "$1"/M4ROOT/*/*
}
# Each card has its own kit and its own copy of the disks, so that it can turn up late.
shoot() { # CARD LOCKER
    card "$1" && as admin kit "$2" --name "$1" --out "$1.kit" --new-no-passphrase &&
        cp -a disks before &&
        as "$1" offload "$1" --to "$2" --roll A001 --kit "$1.kit" --proxies >"$1.log" 2>&1 &&
        mv disks "$1.disks" && mv before disks
}
turns_up() { cp -an "$1.disks/." disks; }
set_up() {
    mkdir -p homes disks/a disks/b &&
        as admin init film --need 1 --locker camera --locker drone --no-passphrase \
            --keeper "a=$work/disks/a,device=a" --keeper "b=$work/disks/b,device=b" &&
        copy_key as admin &&
        as friend person new --name Friend --out friend.card --no-passphrase &&
        as admin invite friend.card && as friend person accept friend.invite --yes &&
        shoot one camera && sleep 1 && shoot two camera && sleep 1 && shoot three camera &&
        shoot four drone
}
has_proxy() { cmp "$1/M4ROOT/SUB/C0001S03.MP4" "$2/$clips/Proxy/C0001.MP4"; } # CARD FOLDER
has_clip() { cmp "$1/$clips/C0001.MP4" "$2/$clips/C0001.MP4"; }
has_both() { has_proxy "$@" && has_clip "$@"; }
daily() { turns_up "$1" && as admin restore --all --new edit && has_both "$1" "edit/$2"; }

that "the_story__has_four_cards_of_one_name" set_up
# A restore that was stopped has saved some clips, and no checksum manifest yet. Without one, a
# clip is known by its size and time, so this card gets a time of its own.
stopped_elsewhere() {
    cp -a homes/admin homes/other && cp -a disks before && turns_up two &&
        as other restore --all stopped && rm stopped/A001/ascmhl/* &&
        touch "stopped/A001/$clips/C0001.MP4" && rm -r disks && mv before disks
}
that "  and_a_stopped_restore_from_other_disks" stopped_elsewhere
without_footage() { # COMMAND...
    turns_up three && find disks -path '*/f/*' -type f -delete && "$@"
}
exits 4 "a_card_without_footage__fails" without_footage as admin restore --all --new edit
that "  and_leaves_empty_folders" test -d edit/A001/ascmhl
that "its_footage__goes_into_them_later" daily three A001
that "a_stopped_restore__keeps_its_folder" as admin restore --all stopped
that "  from_a_namesake" has_clip three stopped/A001~2
roll=$(as admin restore --all --dry-run | grep ' camera/A001:' | grep -o '[0-9-]\{11\}')
that "its_proxy__is_saved_alone" as admin restore --proxies cut
that "an_older_namesake__gets_a_free_folder" daily two A001~2
that "  and_so_does_a_third" daily one A001~3
that "  and_one_in_another_locker" daily four drone/A001
that "a_repeated_restore__finds_every_folder" as admin restore --all edit
that "  and_adds_none" is "$(cd edit && echo *)" "A001 A001~2 A001~3 drone"

printf 'TITLE: cut\n001  AX V C 00:00:00:00 00:00:01:00 01:00:00:00 01:00:01:00\n%s\n' \
    '* FROM CLIP NAME: C0001.MP4' >cut.edl
that "a_cut__gets_its_originals" as admin restore camera --used-in cut.edl cut
that "  beside_their_own_proxy" has_both three cut/A001
{ cat cut.edl && printf '002  AX V C 00:00:00:00 00:00:01:00 01:00:01:00 01:00:02:00\n%s\n' \
    '* FROM CLIP NAME: سلام.MP4' '* FROM CLIP NAME: باغم.MP4'; } |
    iconv -f UTF-8 -t WINDOWS-1256 >persian.edl
that "a_cut_in_windows_1256__is_named" yields 3 "said('cut-not-utf8') and len(j.media) == 3" \
    as admin restore camera --used-in persian.edl persian
that "  and_its_other_clips_come" test -n "$(find persian -name C0001.MP4)"
iconv -t UTF-16BE cut.edl >unmarked.edl
that "a_cut_in_unmarked_utf16__is_refused" yields 2 "said('not-utf8')" \
    as admin restore camera --used-in unmarked.edl unmarked
that "later_proxies__follow" as admin restore --proxies camera cut
that "  their_originals" has_both two cut/A001~2
that "  into_any_folder" has_both one cut/A001~3

persian=$(python3 -c 'import sys
print(sys.argv[1].translate({48 + i: 0x6f0 + i for i in range(10)}))' "$roll")
that "a_number__restores_its_roll" as admin restore "$roll" whole
that "  and_no_namesake" has_clip three whole
that "  also_with_a_path" as admin restore --proxies "$persian/$clips/C0001.MP4" small
that "  and_its_proxy" has_proxy three small/A001~3
that "ls__takes_a_number" says C0001.MP4 as admin ls "camera/$persian/$clips"
that "  also_for_proxies" says Proxy/C0001.MP4 as admin ls -r --proxies "$roll"
that "report__takes_a_number" says C0001 as admin report "$roll" --kind csv
that "check__takes_it_after_a_locker" as admin check "camera/$roll"
that "except__takes_any_digits" \
    says "A001~3: skipped" as admin restore --all --dry-run --except "$persian"
exits 3 "a_number__is_not_in_another_locker" as admin restore "drone/$roll" none
exits 5 "a_locked_roll__is_refused_by_number" as friend restore "$roll" none

# One kit, and clips that count on: abroad, nothing shows that the proxies are of two cards.
numbered() { # CARD CLIP
    clip "$1/$clips/$2.MP4" 6 && mkdir "$1/M4ROOT/SUB" &&
        head -c 9000 /dev/urandom >"$1/M4ROOT/SUB/$2S03.MP4" &&
        as crew offload "$1" --to camera --roll B001 --kit crew.kit --proxies
}
two_days() {
    mkdir -p disks/c disks/d &&
        as maker init other --need 1 --locker camera --no-passphrase \
            --keeper "c=$work/disks/c,device=c" --keeper "d=$work/disks/d,device=d" &&
        copy_key as maker &&
        as maker kit camera --out crew.kit --new-no-passphrase && cp -a homes/maker homes/editor &&
        numbered monday C0001 && sleep 1 && numbered tuesday C0002
}
arrives() { # OPTION...
    as crew send --kit crew.kit --parcels night "$@"
    mv disks far
    as editor receive night store
    as editor restore --all --new abroad
    mv far disks
}
that "the_story__has_two_cards_of_one_kit" two_days
that "their_proxies__come_first" arrives --budget 10MB --parcel-size 5MB
that "  in_two_nights" arrives --budget 5MB --parcel-size 5MB
that "  and_share_a_folder" is "$(cd "abroad/B001/$clips" && echo */*)" \
    "Proxy/C0001.MP4 Proxy/C0002.MP4"
that "the_originals__follow" arrives
that "  the_first_into_that_folder" has_both monday abroad/B001
that "  the_second_into_its_own" test -f "abroad/B001~2/$clips/C0002.MP4"
that "  with_its_proxy" cmp tuesday/M4ROOT/SUB/* "abroad/B001~2/$clips/Proxy/C0002.MP4"

# A card that is not formatted continues on a second set, so two rolls have the same first clip.
two_sets() {
    mkdir disks/e disks/f disks/g disks/h drawer &&
        as owner init long --need 1 --locker camera --no-passphrase \
            --keeper "e=$work/disks/e,device=e" --keeper "f=$work/disks/f,device=f" &&
        copy_key as owner &&
        as owner keeper add --new-set "g=$work/disks/g,device=g" "h=$work/disks/h,device=h" \
            --in-advance --out both.kit --new-no-passphrase && mv disks/[e-h] drawer &&
        card early && with ef 0 as set offload early --to camera --roll C001 --kit both.kit &&
        cp -a early late && clip "late/$clips/C0002.MP4" 1 && sleep 1 &&
        with gh 0 as set offload late --to camera --roll C001 --kit both.kit
}
with() { # DISKS CODE COMMAND...
    mv drawer/["$1"] disks && shift && leaves "$@"
    passed=$?
    mv disks/[e-h] drawer && return "$passed"
}
saves() { # WHAT FOLDER DISKS:CODE...
    what=$1 film=$2 && shift 2
    for step; do with "${step%:*}" "${step#*:}" as owner restore "$what" "$film" || return 1; done
    has_clip early "$film/C001" && test ! -e "$film/C001/$clips/C0002.MP4" &&
        cmp "late/$clips/C0002.MP4" "$film/C001~2/$clips/C0002.MP4"
}
that "the_story__has_one_card_on_two_sets" two_sets
that "sets_that_list_only_their_own_roll__share_no_folder" saves --all apart e:6 g:6 eg:0
that "a_closed_set__is_listed_by_the_next" with efgh 0 as owner keeper fill --close-set
that "the_film__is_saved_from_the_newer_set_first" saves --all film g:6 e:6 g:0
that "  and_so_is_a_locker_with_its_proxy_rolls" saves camera locker g:4 e:6 g:0
the_end
