#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: with the routine of docs/crew/three-disks.md, every card is safe to format, and
# the one disk in the safe place restores them all. A member who can read no footage updates it.
# shellcheck disable=SC1091,SC2154,SC2317 # tap.sh sets $work, and calls these functions
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"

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
        as crew offload "$1" --kit set.kit --to camera --roll "$1"
}
day() { # ROLL DISK-ON-SET DISK-AWAY
    connect_only red "$2"
    that "$1__is_safe_on_two_disks" says "take 1 of the verified disks" shoot "$1"
    connect_only "$3"
    that "$1__fill_without_a_source_fails" leaves 6 as runner keeper fill "$3"
    connect_only "$2" "$3"
    that "$1__fill_from_one_disk_warns" says "no spare keeper" as runner keeper fill "$3"
}
restores() {
    as director restore "camera/$1" "back-$1" && diff -r "$1/DCIM" "back-$1/DCIM"
}

that "the_story__has_a_production" set_up
day A001 blue green
day A002 green blue
that "status__counts_the_disks_to_move" says "each with every roll: 1" as runner status
that "status__asks_for_no_fourth_disk" sh -c '! grep "keeper add" .heard'
connect_only green
that "one_disk__restores_the_card_that_it_missed" restores A001
that "one_disk__restores_the_newest_card" restores A002
the_end
