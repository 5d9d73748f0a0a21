#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a film on folders, keep:// and SFTP outlives a seizure in mid-shoot, rot at
# both servers and a dead disk. The seized home reads no later card. An archive without a locker
# repairs the keepers, and every roll comes back from the three that were rebuilt.
# docs/guide/08-keep-for-years.md describes these steps.
# shellcheck disable=SC1091,SC2154,SC2317 # tap.sh sets $work, and calls these functions
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/result.sh"
use_seed 1

server() { sh "$SL_SOURCE/tests/servers/$1.sh" "$2" "$work/$1"; }
trap 'server keep stop >/dev/null 2>&1; server sshd stop >/dev/null 2>&1; tidy' EXIT
server sshd start >.heard 2>&1
case $? in
0) ;;
77) no_story "sshd is not installed" ;;
*) cat .heard && exit 1 ;;
esac
that "the_story__has_a_keep_server" server keep start

join() { # WHO
    as "$1" person new --name "$1" --out "cards/$1.card" --no-passphrase &&
        as maker invite "cards/$1.card" && as "$1" person accept "cards/$1.invite"
}
unlock() { # WHO LOCKER
    id=$(asks "$1" "$2" "the cut") && as ana approve "$id" --yes && as bo approve "$id" --yes &&
        as "$1" unlock "$2"
}
shoot() { # ROLL: the crew's command never changes
    clip "$1/CLIP/$1C001.MXF" "$2" &&
        leaves 0 as cap offload "$1" --kit cam.kit --to camera --roll "$1"
}
set_up() {
    set --
    for n in 1 2 3 4; do
        mkdir -p "disks/$n"
        set -- "$@" --keeper "d$n=$work/disks/$n,device=d$n"
    done
    cast ana bo cy &&
        as maker init film "$@" --keeper "keep=@$work/keep/keeper.access,device=keep" \
            --keeper "sftp=$(cat sshd/url),device=sftp,$(cat sshd/labels)" \
            --access sftp=sshd/keeper.access --need 3 --locker camera --no-passphrase --quorum 2 \
            --trustee cards/ana.card --trustee cards/bo.card --trustee cards/cy.card &&
        accept ana bo cy && as maker invite cards/ed.card && as ed person accept cards/ed.invite &&
        as maker kit camera --name cam-a --out cam.kit --new-no-passphrase
}
that "the_story__has_a_production" set_up
that "the_first_card__is_safe" shoot A001 13
that "the_editor__unlocks_the_locker" unlock ed camera

# --- the editor's laptop is seized
that "seized__replaces_the_locker" leaves 0 as maker seized ed
that "  and_names_the_kit_to_replace" heard "cam-a"
new_kit() {
    as maker kit camera --name cam-b --out new.kit --new-no-passphrase && mv new.kit cam.kit
}
that "the_crew__gets_a_new_kit" new_kit
that "the_next_card__is_safe" shoot A002 1
that "the_old_kit__is_revoked" as maker kit revoke cam-a
that "the_seized_home__still_reads_the_old_roll" as ed restore camera/A001 stolen-1
reads_nothing_new() {
    for what in camera/A002 camera-2/A002 camera-2 A002C001.MXF; do
        ! as ed restore "$what" stolen-2 --revoked || return 1
    done
    [ ! -e stolen-2 ] && ! as ed unlock camera-2 --reason "let me in"
}
that "the_seized_home__reads_no_new_card" reads_nothing_new

# --- an archive looks after the film
that "the_archive__joins_without_a_locker" join archive
that "the_archive__finds_good_health" leaves 0 as archive repair
that "  and_says_so" heard "health: good: any 3 of 6"

# --- years later
rot() { # FOLDER: every shard, and every third entry
    find "$1" -type f -path '*/f/??/*' >.rotten
    [ "$(wc -l <.rotten)" -ge 3 ] || return 1
    pick_files 9999 "$1" -type f -path '*/s/??/*' | sed -n '1~3p' >>.rotten
    while read -r object; do chmod u+w "$object" && flip "$object" 30000; done <.rotten
}
that "the_keep_server__rots" rot keep/root
that "the_sftp_server__rots" rot sshd/data/keeper
rm -rf disks/1
that "repair__finds_the_rot" leaves 7 as archive repair
that "  and_waits_for_the_missing_disk" heard "health: weak"
that "status__remembers_it" yields 0 "j.health.level == 'weak'" as archive status
replace_disk() {
    mkdir disks/new && as maker keeper lost d1 &&
        as maker keeper add "new=$work/disks/new,device=new" && as archive keeper lost d1 &&
        as archive status
}
that "the_dead_disk__is_replaced" replace_disk
that "repair__cannot_write_to_the_keep_server" leaves 7 as archive repair
that "  and_says_so" heard "keeper 'keep' needs repair, but this key folder may not write there"
that "the_archive__gets_the_credentials" as archive keeper move keep --access keep/keeper.access
that "repair__rebuilds_the_rest" leaves 0 as archive repair
that "  and_the_health_is_good_again" heard "health: good: any 3 of 6"

# --- only the rebuilt keepers are left, and somebody new wants the film
that "a_historian__joins" join historian
rm -rf disks/2 disks/3 disks/4
that "the_trustees__unlock_the_first_locker" unlock historian camera
that "the_trustees__unlock_its_replacement" unlock historian camera-2
restores() { as historian restore "camera/$1" "back-$1" && same "$1" "back-$1"; }
that "the_roll_before_the_seizure__comes_back" restores A001
that "the_roll_after_the_seizure__comes_back" restores A002
the_end
