#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: no key and no unencrypted file goes onto a disk that travels, whichever of the
# two comes first. 91-plugged-in.sh has the cases that need a mounted disk.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/result.sh"

set_up() {
    found 2 1 && abroad home abroad --out spare-key --new-no-passphrase &&
        clip card/DCIM/100CANON/MVI_0001.MP4 1 && offload card &&
        abroad send --parcels courier --courier && abroad restore camera/A001 back &&
        mkdir -p box/films sync/.stfolder && touch box/.dropbox
}
that "the_story__has_a_roll" set_up

refused() { # KIND COMMAND...
    kind=$1
    shift
    with_json 5 "$@" && heard_kind "$kind"
}
nothing_goes_to() { # FOLDER KIND
    find "$1" | sort >before
    refused "$2" abroad restore camera/A001 "$1/new" &&
        refused "$2" abroad restore --all "$1/new" &&
        refused "$2" abroad home abroad --out "$1/new/key" --new-no-passphrase &&
        refused "$2" abroad kit camera --out "$1/new.kit" --new-no-passphrase &&
        refused "$2" abroad offload card --to camera --roll A002 --report "$1/new" &&
        refused "$2" "$SAFELIGHT" scrub --out "$1/new" card/DCIM/100CANON/MVI_0001.MP4 &&
        refused "$2" "$SAFELIGHT" --home "$1/new" person new --name Ed --out ed.card \
            --no-passphrase &&
        find "$1" | sort | diff before -
}
ln -s keepers/2/*/s link
that "a_keeper_s_disk__gets_nothing" nothing_goes_to keepers/1 place-has-keeper
that "a_link_into_a_keeper__gets_nothing" nothing_goes_to link/ place-has-keeper
that "a_courier_s_disk__gets_nothing" nothing_goes_to courier place-has-parcels
that "a_folder_of_dropbox__gets_nothing" nothing_goes_to box/films folder-in-cloud
that "a_folder_of_syncthing__gets_nothing" nothing_goes_to sync folder-in-cloud
cp -R card other-card
that "a_card__gets_nothing" nothing_goes_to other-card place-is-card
that "a_folder_of_a_card__gets_nothing" nothing_goes_to other-card/DCIM/100CANON place-is-card
that "cards__answers_the_screens" refused place-has-keeper "$SAFELIGHT" cards --private keepers/1
that "cards__accepts_a_folder_beside_the_disks" "$SAFELIGHT" cards --private keepers
that "a_restored_roll__is_no_card" abroad restore camera/A001 back/again

second_film() { # HOME KEEPER
    mkdir -p "$2" "$2-2" && "$SAFELIGHT" --json --home "$1" init second --need 1 --locker camera \
        --no-passphrase --keeper "a=$work/$2,device=a" --keeper "b=$work/$2-2,device=b"
}
in_home_folder() {
    mkdir "$HOME/.dropbox" && second_film "$HOME/key" .person &&
        abroad restore camera/A001 "$HOME/A001" &&
        refused place-has-keeper abroad restore camera/A001 "$(echo "$HOME"/*/s)/A001"
}
that "a_keeper_in_the_home_folder__rules_out_only_itself" in_home_folder

beside_new_key() {
    leaves 5 second_film new/key new && heard keeper-beside-private && is "$(ls new)" ""
}
that "init__puts_no_key_beside_its_keeper" beside_new_key
no_keeper_in() { # FOLDER FILE
    with_json 5 abroad keeper add "new=$work/$1" && heard_kind keeper-beside-private "$2" &&
        with_json 5 "$SAFELIGHT" init --prepare-disk "$1"
}
mkdir stick && cp -R spare-key stick
that "a_disk_with_a_key__becomes_no_keeper" no_keeper_in stick spare-key/
that "a_disk_with_clips__becomes_no_keeper" no_keeper_in back MVI_0001.MP4
cp -R keepers/2/* stick
that "a_keeper__moves_to_no_disk_with_a_key" \
    refused keeper-beside-private abroad keeper move k2 "$work/stick"

carried_spool() {
    mkdir carried && mv keepers/2 away && clip next/DCIM/100CANON/MVI_0002.MP4 1 &&
        leaves 7 offload next A002 && mv away keepers/2 &&
        refused keeper-beside-private on_set send --disk "k2=$work/stick" &&
        on_set send --disk "k2=$work/carried" &&
        refused place-has-keeper abroad restore camera/A001 carried/A001
}
that "a_disk_that_carries_the_spool__has_no_key_or_clip" carried_spool

downloaded() {
    mkdir "$HOME/Downloads" && cp courier/*.bin "$HOME/Downloads" &&
        abroad restore camera/A001 "$HOME/Downloads/A001"
}
that "downloaded_parcels__may_be_beside_footage" downloaded

courier_with_clips() {
    mkdir spare && abroad restore camera/A001 spare/A001 &&
        with_json 2 abroad send --parcels spare --courier &&
        heard_kind courier-beside-clip A001/DCIM/100CANON/MVI_0001.MP4 && is "$(ls spare)" A001
}
that "a_courier__carries_no_clip_in_a_folder" courier_with_clips

no_kit() {
    leaves 3 "$SAFELIGHT" --home card/state status --kit card/gone.kit && [ ! -e card/state ]
}
that "a_missing_kit__gets_no_state_folder" no_kit

if [ "$(stat -f -c %T /dev/shm 2>/dev/null)" = tmpfs ] && memory=$(mktemp -d -p /dev/shm); then
    that "receive__refuses_a_ram_disk" refused folder-in-memory abroad receive courier "$memory/new"
    that "receive__leaves_it_empty" rmdir "$memory"
    rm -rf "$memory"
else
    skip "receive__refuses_a_ram_disk" "/dev/shm is no tmpfs"
fi
that "receive__stores_on_a_disk" abroad receive courier received
that "a_received_copy__may_be_beside_footage" abroad restore camera/A001 received/A001
the_end
