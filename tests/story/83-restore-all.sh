#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# `restore --all` names every roll that it leaves out, at home and abroad, and remembers the others.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"

store() { # WHO CARD OPTION...: offloads the card, and prints its roll's number
    sender=$1 folder=$2
    shift 2
    as "$sender" --json offload "$folder" --to camera --roll "$folder" "$@" 2>.err |
        grep -o '[0-9]\{3\}-[0-9]\{3\}-[0-9]\{3\}' | head -n 1
}
set_up() {
    mkdir -p homes disks/a disks/b &&
        as admin init film --need 1 --locker camera --no-passphrase \
            --keeper "a=$work/disks/a,device=a" --keeper "b=$work/disks/b,device=b" &&
        copy_key as admin &&
        cp -a homes/admin homes/editor &&
        as friend person new --name Friend --out friend.card --no-passphrase &&
        as admin invite friend.card && as friend person accept friend.invite --yes &&
        as admin kit camera --out cam.kit --new-no-passphrase
}
that "the_story__has_a_production" set_up
exits 3 "an_empty_film__is_no_success" as admin restore --all out
exits 2 "new__needs_all" as admin restore --new camera out

clip A001/C0001.MXF 1
first=$(store admin A001)
that "all__restores" as admin restore --all out
that "  into_the_rolls_folder" same A001 out/A001
that "a_locked_roll__is_named" fails 6 "$first ?: locked" as friend restore --all none

clip A002/C0001.MXF 1 && clip A002/C0002.MXF 9
cp -a disks disks-before
store admin A002 >/dev/null && as admin ls camera >/dev/null
mv disks disks-after && mv disks-before disks
that "a_roll_that_no_disk_lists__is_no_success" \
    fails 6 "connect the other keepers" as admin restore --all out
rm -r disks && mv disks-after disks
that "new__continues_on_another_disk" as admin restore --all --new second
that "  without_the_old_roll" is "$(ls second)" A002
that "except__skips_a_roll" says "A001: skipped" as admin restore --all --dry-run --except "$first"
echo other >out/A001/C0001.MXF
that "a_file_in_the_way__fails_one_roll" fails 1 "A001: not all files" as admin restore --all out
that "  and_not_the_next" same A002 out/A002

that "a_budget__ends_in_a_roll" as admin send --parcels night --budget 11MB --parcel-size 5MB
that "  which_is_partly_packed" says '"partly_packed":true' as admin --json status
that "  until_the_next_run" as admin send --parcels night --parcel-size 5MB
late=$(find night -type f | sort | tail -n 1)
that "identify__knows_a_parcel" is "$(as editor identify "$late")" parcel
mv "$late" late.bin && mv disks far
exits 6 "a_parcel__is_late" as editor receive night store
that "  and_named" fails 6 "parcels that have not come" as editor restore --all --new cut
that "  but_the_clips_before_it_are_restored" cmp A002/C0001.MXF cut/A002/C0001.MXF
flip store/receipts/*.state 0
that "a_damaged_result__is_reported" says "is damaged" as editor restore --all --dry-run
that "the_late_parcel__comes" as editor receive late.bin store
that "  and_its_roll_is_still_new" says "A002: restored" as editor restore --all --new cut
that "  and_whole" same A002 cut/A002
mv far disks

that "a_kit__is_revoked" as admin kit revoke cam
clip B001/C0001.MXF 1
store thief B001 --kit cam.kit >/dev/null
that "  and_its_roll_is_named" fails 6 "B001: unconfirmed" as admin restore --all --new second
that "  but_not_restored" test ! -e second/B001

mkdir disks/c disks/d shelf
that "the_film__continues_on_a_new_set" \
    as admin keeper add --new-set "c=$work/disks/c,device=c" "d=$work/disks/d,device=d"
clip A001/C0002.MXF 1
store admin A001 >/dev/null
mv disks/a disks/b shelf
that "  so_old_rolls_name_their_disks" \
    fails 6 "A002: connect its keepers: 'a' 'b'" as admin restore --all third
that "  and_get_no_empty_folder" test ! -e third/A002
mv shelf/a disks
that "  which_bring_them" fails 6 "A002: restored" as admin restore --all third
that "  beside_the_card_that_has_grown" same A001 third/A001~2
the_end
