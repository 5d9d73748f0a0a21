#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a kit and a member say truly where each card is (AWAY-8), also when a disk is
# away, erased or gone (AWAY-2), and scripts of earlier releases get their cautious answers.
# shellcheck disable=SC1091,SC2154,SC2317 # tap.sh sets $work, and calls these functions
if [ -z "${SL_OWN_MOUNTS:-}" ]; then
    export SL_OWN_MOUNTS=1
    unshare -m true 2>/dev/null && exec unshare -m sh "$0"
    unshare -Urm true 2>/dev/null && exec unshare -Urm sh "$0"
    echo "1..0 # SKIP this machine lets nobody mount a folder for a test"
    exit 0
fi
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/result.sh"

for top in /media /run/media /mnt; do
    [ ! -d $top ] || mount -t tmpfs none $top || exit 1
done
plug() { mkdir -p "/media/$1" "${2:-$1}" && mount --bind "${2:-$1}" "/media/$1"; } # PLACE [DISK]
pull() { umount "/media/$1" && rmdir "/media/$1"; }
admin() { "$SAFELIGHT" --home "$work/admin" "$@"; }
kit() { "$SAFELIGHT" --home "$work/crew" "$@" --kit cam.kit; }
shoot() { # ROLL [OPTION]: a card with a proxy clip from the camera
    mkdir -p "$1/PRIVATE/M4ROOT/CLIP" "$1/PRIVATE/M4ROOT/SUB" &&
        head -c 9000 /dev/urandom >"$1/PRIVATE/M4ROOT/CLIP/C0001.MP4" &&
        head -c 900 /dev/urandom >"$1/PRIVATE/M4ROOT/SUB/C0001S03.MP4" &&
        kit offload "$@" --to camera --roll "$1"
}
places() { # WHO PLACE...: of red, blue and green
    who=$1 && shift
    yields 0 "[k.place for k in j.copies.keepers] == '$*'.split()" "$who" status
}
cards() { # for each card: the first letter of each copy, and where a raid leaves it
    result_has "[''.join(copy[0] for copy in card.copies) + ':' + card.after_raid
        for card in j.copies.cards] == '$*'.split()"
}
set_up() {
    for disk in red blue green; do
        plug "$disk" && set -- "$@" --keeper "$disk=/media/$disk,device=$disk" || return 1
    done
    admin init film "$@" --need 1 --locker camera --no-passphrase &&
        copy_key admin &&
        admin kit camera --out cam.kit --new-no-passphrase && shoot A001 && pull green
}

that "the_story__has_a_production" set_up
that "an_offload__counts_cards_beside_rolls" yields 0 "j.rotation.rolls == 4 and
    j.rotation.cards.count == 2 and j.rotation.cards.at_risk.numbers == [j.number] and
    j.rotation.disks[2].cards.behind == 1" shoot A002 --connected-only
that "a_kit__has_a_table" places kit here here away
that "  of_its_cards" cards vvv:away vvm:nowhere
that "  each_with_its_proxy_clips" result_has "not j.copies.other_proxies and
    [len(card.proxies) for card in j.copies.cards] == [1, 1] and
    not any(hasattr(card, 'name') for card in j.copies.cards)"
dated_by_its_files() {
    find crew -name entries -exec touch -d @1700000000 {} + &&
        yields 0 "[card.time for card in j.copies.cards] == [1700000000] * 2" kit status
}
that "  and_dated_by_its_files" dated_by_its_files
pairs() { python3 -c 'import json
cards = json.load(open(".json"))["copies"]["cards"]
print(sorted((card["number"], card["proxies"][0]["number"]) for card in cards))'; }
by_kit=$(pairs)
that "a_member__has_the_table_too" places admin here here away
that "  dated_by_the_journal" result_has "sorted(card.time for card in j.copies.cards)[0] in
    [roll.claimed for roll in j.rolls]"
that "  and_pairs_by_name_as_the_kit_does" is "$(pairs)" "$by_kit"
that "  but_does_not_guess_at_an_absent_disk" result_has "
    {card.name: (card.copies[2], card.after_dead_disk) for card in j.copies.cards} ==
    {'A001': ('verified', 'reachable'), 'A002': ('unknown', 'reachable')}"

# --- a disk that is away is no fault
that "an_absent_disk__is_no_warning_for_scripts" result_has "not said('keeper-unreachable')"
that "  nor_for_people" is "$(admin status 2>&1 >/dev/null)" ""
that "  nor_in_a_restore" yields 0 "not hasattr(j, 'warning_messages')" \
    admin restore camera/A001 back

# --- something else is in green's place
other() { # FILE PLACE
    rm -rf other && mkdir -p "other/$(dirname "$1")" && echo x >"other/$1" && plug green other &&
        places kit here here "$2"
    set -- $? && pull green && return "$1"
}
that "a_card__is_no_erased_disk" other DCIM/100CANON/MVI_0001.MP4 away
that "a_stick_with_a_kit__neither" other cam.kit away
that "a_keeper_that_a_kit_does_not_know__neither" other 0123456789abcdef0123456789abcdef/file away
plug green other
that "  but_a_member_knows_another_film" places admin here here gone
pull green
that "a_volume_with_other_files__is" other holiday/notes.txt gone
that "  and_the_user_is_asked" result_has "said('disk-blank', '--kit cam.kit', keeper='green')"
that "  and_it_holds_no_card" cards vvm:nowhere vvm:nowhere
plug green blank
that "a_member__agrees" places admin here here gone
that "  and_promises_nothing" result_has "j.copies.after_raid == 'nowhere' and
    not j.health.copies_elsewhere and {roll.survives_raid for roll in j.rolls} == {'no'}"
pull green
that "the_guess__is_not_stored" places kit here here away

# --- the crew tells the kit
exits 5 "a_connected_disk__is_not_marked" kit keeper lost red
exits 3 "an_unknown_disk__neither" kit keeper lost grey
exits 2 "a_kit__confirms_no_news" kit keeper lost --asked
exits 2 "other_subcommands__take_no_kit" kit keeper list
that "an_absent_disk__is_marked" kit keeper lost green
that "  and_is_gone" places kit here here gone
that "  with_its_copies" cards vvm:nowhere vvm:nowhere
that "  and_gets_no_spool" yields 0 "j.safe and not j.rotation.bring" shoot A003
that "  at_all" yields 0 "j.waiting_objects == 0" kit status
plug green
that "the_mark__ends_when_the_disk_is_seen" places kit here here here
updates() { kit send && with_json 0 kit status && cards vvv:nowhere vvv:nowhere vvv:nowhere; }
that "  and_the_kit_updates_it" updates
pull green
that "  for_good" places kit here here away
that "an_offload__leaves_out_the_disk_that_is_away" \
    yields 0 "j.safe and not said('keeper-failed')" shoot A004

# --- the copy abroad
arrives() {
    kit send --parcels out && yields 0 "j.copies.cards[1].abroad == 'unknown'" kit status &&
        with_json 0 admin receive out received &&
        python3 -c 'import json
print(*(roll["code"] for roll in json.load(open(".json"))["rolls"]), sep="\n")' >codes &&
        xargs -d '\n' "$SAFELIGHT" --home "$work/crew" send --kit cam.kit --arrived <codes
}
that "parcels__arrive" arrives
that "a_card_abroad__survives_a_raid" yields 0 "j.copies.after_raid == 'abroad' and
    {card.abroad for card in j.copies.cards} == {'verified'} and
    j.rotation.cards.at_risk.count == 0 < j.rotation.at_risk.count" kit status

that "cards__describes_one_folder" yields 0 "[(one.clips, one.files) for one in j.plugged] ==
    [(1, 2)]" "$SAFELIGHT" cards --only A001
mkdir -p odd/DCIM/100MEDIA &&
    echo x | tee odd/DCIM/100MEDIA/B007C001.MOV >odd/DCIM/100MEDIA/B007C002.MOV
that "  named_after_its_clips" yields 0 "j.plugged[0].roll == 'B007'" "$SAFELIGHT" cards --only odd
that "  and_fails_without_it" yields 3 "not j.plugged" "$SAFELIGHT" cards --only nowhere

# --- PLIST-1
looks_like_sound() {
    mkdir -p sound && head -c 9000 /dev/urandom | tee memo.wav >sound/ZOOM0001.WAV &&
        echo "I saw it." >told.txt && kit offload sound --to camera --roll S001 &&
        kit testimony add told.txt memo.wav --to camera &&
        yields 0 "len(j.copies.cards) == 6 and all(
            dict(vars(rows[-1]), number=0, time=0) == dict(vars(rows[-2]), number=0, time=0)
            for rows in (j.copies.cards, j.parcel_rolls))" kit status
}
plug green
that "a_kit__shows_testimony_as_a_card_of_sound" looks_like_sound
the_end
