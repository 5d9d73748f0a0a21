#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# A member packs any roll from the journal, with or without its locker's key, and `status` shows
# each sender how far its rolls are.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/result.sh"

store() { # WHO CARD OPTION...: offloads the card, and prints its roll's number
    sender=$1 folder=$2
    shift 2
    as "$sender" --json offload "$folder" --to camera --roll "$folder" "$@" 2>.err |
        grep -o '[0-9]\{3\}-[0-9]\{3\}-[0-9]\{3\}' | head -n 1
}
shows() { # WHO NUMBER STATE OPTION...
    sender=$1 wanted="{\"number\":\"$2\",\"parcels\":\"$3\""
    shift 3
    says "$wanted" as "$sender" --json status "$@"
}
shards() { for parcel in "$1"/*.bin; do tar -tf "$parcel"; done | grep /f/; }
count_shards() { is "$(shards "$1" | wc -l)" "$2"; }
arrives() { # PARCELS ROLL: a new key folder restores the roll from these parcels alone
    rm -rf homes/far received out && cp -a homes/first homes/far && mv disks seized || return 1
    as far receive "$1" received
    as far restore "camera/$2" out
    restored=$?
    mv seized disks && return "$restored"
}
set_up() {
    mkdir -p homes disks/a disks/b disks/c &&
        as admin init film --need 1 --locker camera --no-passphrase \
            --keeper "a=$work/disks/a,device=a" --keeper "b=$work/disks/b,device=b" &&
        copy_key as admin &&
        cp -a homes/admin homes/first &&
        as friend person new --name Friend --out friend.card --no-passphrase &&
        as admin invite friend.card && as friend person accept friend.invite --yes &&
        as admin kit camera --out cam.kit --new-no-passphrase
}
that "the_story__has_a_production" set_up

# --- the second roll reuses the clip of the first
clip A001/CLIP/C0001.MXF 1
first=$(store crew A001 --kit cam.kit)
rotten=$(find disks/a -type f -size +1M)
cp -a A001 A002 && clip A002/CLIP/C0002.MXF 1
second=$(store admin A002)
that "status__lists_a_kits_rolls" shows crew "$first" only-here --kit cam.kit
no_names() { says "$first" as crew status --kit cam.kit && ! grep 'A001\|camera' .heard; }
that "  without_their_names" no_names
that "a_locked_roll__has_no_name" \
    yields 3 "said('footage-not-found', 'safelight status')" as friend send --parcels none A002
that "its_number__packs_it" as friend send --parcels reused "$second"
that "  with_the_reused_pack_first" is "$(shards reused | head -n 1)" "${rotten#disks/a/}"
that "  and_it_arrives" arrives reused A002
that "  with_both_clips" same A002 out
that "status__shows_it_as_packed" shows friend "$second" packed
that "  only_to_its_sender" shows admin "$second" only-here
that "a_kit__packs_its_roll" as crew send --parcels by-kit --kit cam.kit
that "  and_shows_that" shows crew "$first" packed --kit cam.kit
that "a_report__is_recorded" as friend send --arrived "$second"
that "  and_shown" yields 0 "('$second', 'arrived', False) in
    [(roll.number, roll.parcels, roll.confirmed) for roll in j.rolls]" as friend status

# --- damaged, repaired and added disks
chmod u+w "$rotten" && flip "$rotten" 90000 && mv disks/b drawer
that "too_few_shards__name_the_disk_to_plug_in" \
    yields 6 "said('roll-needs-disks', \"'b'\", roll='$first')" \
    as admin send --parcels rotten camera/A001
that "  and_the_roll_is_not_packed" shows admin "$first" only-here
mv drawer disks/b
that "a_rotten_disk__is_named_and_passed_over" yields 0 "said('keeper-damaged', keeper='a')" \
    as admin send --parcels rotten A001
that "  and_the_roll_arrives" arrives rotten A001
as admin repair >.said 2>&1
mv disks/b drawer
that "a_repaired_shard__is_found" as admin send --parcels repaired --courier A001
that "  and_arrives" arrives repaired A001
mv drawer disks/b
that "a_keeper__is_added" as admin keeper add "c=$work/disks/c,device=c"
mv disks/a disks/b .
that "the_added_keeper__is_enough" as admin send --parcels added --courier A001
that "  for_a_key_that_never_heard_of_it" arrives added A001
mv a b disks

# --- proxy clips, and the files of a testimony
clip B001/M4ROOT/CLIP/C0001.MP4 1 && clip B001/M4ROOT/SUB/C0001S03.MP4 1
echo words >told.txt && clip memo.ogg 1
that "a_kit__submits_a_file" as crew testimony add told.txt memo.ogg --kit cam.kit \
    --to camera
store crew B001 --kit cam.kit --proxies >.said
that "a_member__packs_what_is_new" as friend send --parcels proxies
that "  with_the_testimony" count_shards proxies 3
find proxies -name '*.bin' | sort | tail -n 2 | xargs rm
that "  and_locked_proxy_clips_first" arrives proxies B001-proxies

# --- a misread roll, and those of a revoked kit
toggle() { touch -r "$1" stamp && flip "$1" 5000 && touch -r stamp "$1"; }
clip C001/CLIP/C0003.MXF 1 && toggle C001/CLIP/C0003.MXF && mv disks/b drawer
misread=$(store crew C001 --kit cam.kit)
mv drawer disks/b && toggle C001/CLIP/C0003.MXF
good=$(store crew C001 --kit cam.kit)
that "the_name_of_a_misread_card__is_accepted" as admin send --parcels named C001
that "  and_means_the_good_roll" shows admin "$good" packed
that "the_kit__is_revoked" as admin kit revoke cam
clip C001/CLIP/C0004.MXF 1 && clip D001/CLIP/C0005.MXF 1
rejected=$(store crew D001 --kit cam.kit)
that "a_roll__is_rejected" as admin confirm --reject \
    "$(as admin --json confirm | grep -owE '[0-9a-f]{32}' | head -n 1)"
undecided=$(store crew C001 --kit cam.kit)
that "a_name_of_two_rolls__is_refused" fails 2 "$good $undecided" as admin send --parcels none C001
that "send__names_the_rolls_that_it_skips" with_json 0 as friend send --parcels rest
that "  the_misread_one" heard_kind roll-not-packed "$misread"
that "  and_the_rejected_one" heard_kind roll-not-packed "$rejected"
that "  and_packs_the_others" count_shards rest 2
that "  also_the_undecided_one" shows friend "$undecided" packed
that "a_skipped_roll__goes_on_request" as friend send --parcels asked "$rejected"
that "  alone" count_shards asked 1

# --- the disks take turns
for disk in a b; do
    mv "disks/$disk" drawer
    that "without_disk_${disk}__no_entry_is_sent_again" says '"parcels":0,' \
        as friend --json send --parcels turns
    mv drawer "disks/$disk"
done
the_end
