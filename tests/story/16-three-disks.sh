#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: with one of three disks always elsewhere, every card is safe to format, and
# the one disk in the safe place restores them all. A member who can read no footage updates it.
# shellcheck disable=SC1091,SC2154,SC2317 # tap.sh sets $work, and calls these functions
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/result.sh"

as() {
    who=$1 && shift
    "$SAFELIGHT" --home "$work/$who" "$@"
}
set_up() {
    mkdir away disks disks/red disks/blue disks/green
    for disk in red blue green; do
        set -- "$@" --keeper "$disk=$work/disks/$disk,device=$disk"
    done
    as director init film "$@" --need 1 --locker camera --no-passphrase &&
        copy_key as director &&
        as director kit camera --out set.kit --new-no-passphrase &&
        as runner person new --name Runner --out runner.card --no-passphrase &&
        as director invite runner.card && as runner person accept runner.invite --yes
}
connect_only() {
    mv disks/* away
    for disk; do mv "away/$disk" disks; done
}
shoot() {
    mkdir -p "$1/DCIM" && head -c 9000 /dev/urandom >"$1/DCIM/C0001.MP4" &&
        as crew offload "$@" --kit set.kit --to camera --roll "$1"
}
day() { # ROLL DISK-ON-SET DISK-AWAY [OPTION]
    connect_only red "$2"
    that "$1__is_safe_on_two_disks" \
        yields 0 "j.safe and j.rotation.take and j.rotation.bring == ['$3']" shoot "$1" ${4:+"$4"}
    connect_only "$3"
    that "$1__fill_without_a_source_fails" leaves 6 as runner keeper fill "$3"
    connect_only "$2" "$3"
    that "$1__fill_from_one_disk_warns" says "no spare keeper" as runner keeper fill "$3" --quick
}
restores() {
    as director restore "camera/$1" "back-$1" && diff -r "$1/DCIM" "back-$1/DCIM"
}

that "the_story__has_a_production" set_up
day A001 blue green --without=green
day A002 green blue
that "status__counts_the_disk_that_is_elsewhere" yields 0 "len(j.keepers) == 3 and
    any((raid.taken, raid.left) == (2, 1) for raid in j.copies.raids)" as runner status
that "status__asks_for_no_fourth_disk" result_has "not j.rotation.few_cards_left and
    not any('keeper add' in command for command in [*j.next, j.health.command])"
connect_only green
that "one_disk__restores_the_card_that_it_missed" restores A001
that "one_disk__restores_the_newest_card" restores A002

that "the_laptop__keeps_no_copy_for_the_disk_that_was_away" is "$(find crew -size +1M)" ""
connect_only red blue
that "send__recognises_an_updated_disk" \
    yields 0 "j.waiting == 0 and [(k.name, k.bytes) for k in j.updated] == [('blue', 0)]" \
    as crew send --kit set.kit

# --- one roll at green was verified on set, the other by the runner
connect_only red blue green
copies() { amount=$1 && shift && says "copied: $amount" as runner keeper fill green "$@"; }
for shard in disks/green/*/f/*/*; do flip "$shard" 5000; done
that "quick_fill__reads_no_verified_shard" copies nothing --quick
that "plain_fill__reads_every_shard" copies "2 shards" --dry-run
that "quick_fill__reads_what_only_another_key_folder_verified" \
    says "copied: 1 shard" as director keeper fill green --quick --dry-run
rm "$shard"
that "quick_fill__replaces_a_missing_shard" copies "1 shard" --quick
as runner check >/dev/null 2>&1
that "quick_fill__replaces_known_damage" copies "1 shard" --quick

# --- green's shards are only in a second copy, on the red disk
that "three_disks__are_healthy" says "any 2 of 3 keepers may be lost" as runner repair
cp -a disks/green/. disks/red && rm -r disks/green/*/f
that "second_copy__makes_no_disk_count_twice" \
    yields 0 "(j.health.level, j.health.may_be_lost, j.health.keepers) == ('good', 1, 3)" \
    as runner status
that "quick_fill__does_not_count_a_second_copy" leaves 6 as runner keeper fill green --quick

# --- a member's advice covers a kit's rolls too (SHOOT-6)
rm -r disks away director runner* crew set.kit
that "the_story__has_another_production" set_up
connect_only red blue
that "a_kit__backs_up_without_green" shoot A003
connect_only blue green
that "a_members_verdict__names_the_disk_that_is_behind" \
    yields 0 "j.rotation.update + j.rotation.fill == ['green']" \
    as director offload A001 --to camera --roll B001 --connected-only
that "  and_sends_the_other_away" result_has "j.rotation.take == ['blue']"
that "a_members_send__agrees" yields 0 "j.rotation.take == ['blue']" as director send
updates_green() {
    before=$(find disks/green -path '*/f/*' -type f | wc -l) &&
        leaves 0 as crew send --kit set.kit && heard "'green'" &&
        is "$(find disks/green -path '*/f/*' -type f | wc -l)" $((before + 1))
}
that "a_kits_update__gives_no_verdict" updates_green
that "  about_any_card" sh -c '! grep "do not format" .heard'

# --- on Windows, a folder that starts with two slashes is a server (DEED-26)
mkdir share
that "share__is_added" as director keeper add "share=/$work/share"
that "share__is_shown_before_it_is_opened" yields 0 "said('keeper-added', keeper='share') and
    'share' not in [keeper.name for keeper in j.keepers]" as runner status
the_end
