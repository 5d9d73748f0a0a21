#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a disk with a roll has all that the roll needs, although its author and its
# locker were announced on other disks (BUNDLE-4). A key folder forgets no revocation
# (BUNDLE-7).
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/page.sh"

as() {
    who=$1
    shift
    "$SAFELIGHT" --home "$PWD/$who" "$@"
}
says() { # TEXT WHO ARGUMENT...
    text=$1
    shift
    as "$@" 2>&1 | tee .out
    grep -qF -- "$text" .out
}
only() { # KEEPER...: these disks are connected
    for disk in a b c d; do [ ! -d $disk ] || mv $disk $disk.away; done
    for disk; do mv "$disk.away" "$disk"; done
}
begin() { # FOLDER
    mkdir "$work/$1" && cd "$work/$1" && mkdir a b c d card && echo footage >card/clip.mxf
}
init() {
    for disk in a b c d; do set -- "$@" --keeper "$disk=$PWD/$disk,device=$disk"; done
    as admin init film --no-passphrase --need 1 --locker camera "$@" &&
        as admin home abroad --out abroad --new-no-passphrase
}
member() { # NAME
    as "$1" person new --name "$1" --out "$1.card" --no-passphrase && as admin invite "$1.card"
}
shoot() { # WHO ROLL OPTION...: to the disks c and d. The verdict depends on this machine
    who=$1 roll=$2
    shift 2
    as "$who" offload card --to camera --roll "$roll" --without a --without b "$@" || [ $? = 4 ]
}
restores() { # ROLL OPTION...
    rm -rf out && as abroad restore "$1" out ${2:+"$2"} && cmp card/clip.mxf out/clip.mxf
}

# --- without trustees
prepare() {
    begin alone && init && cp -a abroad unused && only a &&
        as admin kit camera --out old.kit --new-no-passphrase && member ed &&
        as admin home on-set --out on-set --new-no-passphrase
}
that "the_office__has_one_disk" prepare
sed -i '/^bundle /d' old.kit
exits 2 "a_kit_of_version_3__needs_its_bundle" as set status --kit old.kit # VAULT-10
sed -i '1s/3/1/' old.kit
that "a_new_locker__needs_one_keeper" as admin locker new --instead-of camera # LATER-6
only b
that "a_kit__is_made_for_it" as admin kit camera --out new.kit --new-no-passphrase
that "another_kit__is_made" as admin kit camera --out witness.kit --new-no-passphrase
on_set() {
    only c d && as ed person accept ed.invite && shoot ed MEMBER && shoot on-set HOME &&
        shoot set OLD --kit old.kit && shoot set NEW --kit new.kit && echo "I saw it" >text &&
        as set testimony add --kit witness.kit --to camera text
}
that "the_set__has_the_other_disks" on_set
only c
that "a_kits_roll__comes_back_from_a_later_locker" restores camera-2/NEW
that "a_members_roll__comes_back" restores camera/MEMBER
that "the_roll_of_a_key_folder_on_set__comes_back" restores camera/HOME
that "a_testimony__has_its_author" says witness abroad --json testimony list
that "an_unknown_authors_roll__is_listed" says '"revoked":true' abroad --json ls camera # BUNDLE-8
exits 3 "it__is_not_restored_unasked" restores camera/OLD
that "it__is_restored_on_request" restores camera/OLD --revoked
by_script() {
    grep -o 'AGE-SECRET-KEY-1[A-Z0-9]*' unused/productions/film/vault.txt >keys &&
        block python 1 >recover.py &&
        /usr/bin/python3 recover.py keys plain c && cmp card/clip.mxf plain/NEW/clip.mxf
}
that "the_recovery_script__finds_the_lockers_key" by_script
echo damaged >abroad/productions/film/seen/remembered.age
that "a_damaged_file__is_reported" says "cannot read this key folder's copy" abroad ls
that "the_bundles__are_read_again" restores camera-2/NEW
repaired() {
    only c d && says "uses its own copy" abroad ls && says "" abroad repair &&
        ! says "uses its own copy" unused ls
}
that "repair__stores_the_enclosed_entries" repaired
revoked() {
    only b && as admin kit revoke new && as abroad ls && as abroad home forget &&
        as abroad home abroad --out third --new-no-passphrase && only c &&
        says '"revoked":true' abroad --json ls camera-2 &&
        says '"revoked":true' third --json ls camera-2
}
that "a_revocation__is_remembered_without_its_keeper" revoked

# --- a bundle of several pieces (BUNDLE-3)
long_history() {
    begin long && init && cp -a abroad unused && only a b || return 1
    as admin locker new --instead-of camera
    for n in $(seq 2 19); do as admin locker new --instead-of "camera-$n" || return 1; done
    as admin kit camera --out new.kit --new-no-passphrase &&
        as admin kit camera --out witness.kit --new-no-passphrase && only c d &&
        shoot set NEW --kit new.kit && echo "I saw it" >text &&
        as set testimony add --kit witness.kit --to camera text && only c &&
        says bundle abroad entry list
}
if long_form; then
    that "a_long_history__needs_a_second_entry" long_history
    that "its_roll__comes_back" restores camera-20/NEW
    that "its_testimony__has_its_author" says witness abroad --json testimony list
    that "the_recovery_script__joins_the_pieces" by_script
fi

# --- with trustees, and an administrator whom they appointed
two_approve() { # COMMAND...
    id=$("$@" 2>&1 | grep -owE '[0-9a-f]{16}' | head -n 1)
    as ana approve "$id" --yes && as bo approve "$id" --yes
}
appoint() {
    begin quorum || return 1
    for p in ana bo cy; do as "$p" trustee new --name "$p" --out "$p.card" --no-passphrase; done
    init --quorum 2 --trustee ana.card --trustee bo.card --trustee cy.card &&
        as ana trustee accept ana.invite && as bo trustee accept bo.invite && only a b &&
        member reza && as reza person accept reza.invite &&
        two_approve as reza motion maker reza.card && as reza motion settle --reply none &&
        as reza locker new --instead-of camera &&
        as reza kit camera --out new.kit --new-no-passphrase && only c d &&
        shoot set NEW --kit new.kit && only c
}
that "the_office__appoints_an_administrator" appoint
that "the_other_disk__has_the_locker" says camera-2 abroad locker list
that "the_other_disk__has_the_chain_of_authority" says '"author":"new"' abroad --json status
later_script() {
    awk '/^```$/ { on = 0 } on; /^```python$/ { on = 1 }' \
        "$SL_SOURCE/docs/format/later-lockers.md" >later.py
    grep -o 'AGE-SECRET-KEY-1[A-Z0-9]*' abroad/productions/film/vault.txt >keys &&
        /usr/bin/python3 later.py keys c | grep '^locker .* camera-2 '
}
that "the_trustees_script__finds_the_locker" later_script

the_end
