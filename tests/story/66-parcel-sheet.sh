#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: the commands for the steps of docs/sheets/parcels.md work. An upload loses
# parcels, a courier brings the next card, and both cards come back after every disk is gone.
# shellcheck disable=SC1091,SC2154,SC2317 # tap.sh sets $work, and calls these functions
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/printed_sheet.sh"

mkdir -p sender/stick receiver/downloads disks/a disks/b
sender() { "$SAFELIGHT" --home sender/.local/share/safelight "$@" --kit sender/cam.kit; }
receiver() { "$SAFELIGHT" --home receiver/.local/share/safelight "$@"; }
by() { # WHO COMMAND...
    # shellcheck disable=SC2034 # printed_sheet.sh reads it
    reader=$1
    shift
    "$@"
}
set_up() {
    mkdir -p sender/.local/share receiver/.local/share &&
        receiver init film --keeper "a=$work/disks/a,device=a" --keeper "b=$work/disks/b,device=b" \
            --need 1 --locker camera --no-passphrase &&
        copy_key receiver &&
        receiver kit camera --out sender/cam.kit --new-no-passphrase
}
shoot() { # ROLL
    clip "$1/DCIM/100GOPRO/GH010001.MP4" 1 && clip "$1/DCIM/100GOPRO/GL010001.LRV" 1 &&
        sender offload "$1" --to camera --roll "$1"
}
send="send --parcels parcels --kit cam.kit"
receive="receive downloads received"
restore="restore camera --proxies restored"

reads sender sheets/parcels.md guide/11-in-a-terminal.md "Send footage abroad"
has_seen "$send" "$receive" "$restore" "send --arrived 48210-93758 --kit cam.kit"
that "the_production__has_a_kit" set_up
that "the_first_card__is_backed_up" shoot A001
that "the_sender__packs" types "$send"
mv sender/parcels/*-000001.bin receiver/downloads && rm sender/parcels/*.bin
that "the_receiver__misses_parcels" by receiver ends 6 "$receive"
that "  and_learns_what_helps_if_the_kit_is_gone" heard "ignore its numbers"
again=$(sed -n 's/^send again: \([-0-9,]*\).*/\1/p' .heard)
that "the_sender__makes_them_again" by sender \
    types "send --parcels parcels --again 3,4 --kit cam.kit" 3,4 "$again"
mv sender/parcels/*.bin receiver/downloads
that "the_roll__arrives" by receiver types "$receive"
code=$(grep -oE '[0-9]{5}-[0-9]{5}' .heard | tail -n 1)
that "the_sender__records_it" by sender \
    types "send --arrived 48210-93758 --kit cam.kit" 48210-93758 "$code"
that "status__shows_it" says '"confirmed":true' sender --json status

that "the_second_card__is_backed_up" shoot A002
that "  and_packed_but_never_uploaded" by sender types "$send"
that "a_courier__takes_it" by sender types "send --parcels DISK --courier --kit cam.kit" DISK stick
mv sender/stick receiver && rm -rf sender disks receiver/downloads
that "the_couriers_disk__leaves_nothing_missing" by receiver types "$receive" downloads stick
that "the_proxy_clips__are_restored" by receiver types "$restore"
for roll in A001 A002; do
    that "${roll}__has_its_proxy_clip" cmp "$roll"/DCIM/*/*.LRV \
        "$(find "receiver/restored/$roll" -name 'GH010001.*')"
    that "${roll}__is_restored" receiver restore "camera/$roll" "receiver/$roll"
    that "  and_equals_card_$roll" same "$roll" "receiver/$roll"
done
that "the_sheet__has_no_other_command" left_out
the_end
