#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: the one disk that survives has the undecided work (ARREST-1), the seizures that
# the trustees remember (ARREST-5), and the recovery records and grants that were promised
# (ARREST-10).
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/result.sh"
command -v python3 >/dev/null || no_story "no python3 here"

only() { # KEEPER...: these disks are connected
    for disk in a b c d e; do [ ! -d "$disk" ] || mv "$disk" drawer/shut/; done
    for disk; do mv "drawer/shut/$disk" .; done
}
begin() { # FOLDER
    rm -rf "$work/homes" && mkdir "$work/$1" "$work/homes" && cd "$work/$1" &&
        mkdir -p a b c d e drawer/shut
}
init() {
    for disk in a b c; do set -- "$@" --keeper "$disk=$PWD/$disk,device=$disk"; done
    as admin init film --no-passphrase --need 1 --locker camera "$@" &&
        copy_key as admin
}
member() {
    as "$1" person new --name "$1" --out "$1.card" --no-passphrase && as admin invite "$1.card" &&
        as "$1" person accept "$1.invite"
}
value() { # EXPRESSION WHO ARGUMENT...: of the command's JSON, which is `j`
    expression=$1
    shift
    as "$@" --json | python3 -c "import json, sys
j = json.load(sys.stdin)
print(*$expression)"
}
lacking() { # WHAT WHO
    value "[k['name'] for k in j['keepers'] if k['lacks_$1']]" "$2" status
}
offload() { # ROLL: to the disks a and b
    mkdir "$1" && echo "$1" >"$1/clip.mxf" &&
        as set offload "$1" --to camera --roll "$1" --kit cam.kit --without c
}
shoot() { offload "$1" || [ $? = 4 ]; } # The verdict depends on this machine
restores() { # WHO ROLL [OPTION]
    rm -rf out && as "$1" restore "camera/$2" out ${3:+"$3"} && cmp "$2/clip.mxf" out/clip.mxf
}
shards() { find "$1"/*/f -type f | wc -l; }

# --- ARREST-10
prepare() {
    begin alone && init && member ed && as admin kit camera --out cam.kit --new-no-passphrase &&
        only a b && shoot EARLY && on_paper ed >paper
}
that "one_disk__is_away" prepare
record() {
    as ed person words --way-back >.out && ! grep "any one" .out &&
        is "$(value "j['way_back_lacking']" ed person words --way-back)" c &&
        is "$(lacking recovery_record ed)" c
}
that "a_recovery_record__names_the_disk_that_lacks_it" record
grant() {
    fails 0 "keeper fill c" as admin invite ed.card --grant camera --out again.invite &&
        is "$(lacking grant admin)" c
}
that "a_grant__names_it_too" grant
filled() {
    only a b c && as ed keeper fill c && as admin keeper fill c && only a b &&
        is "$(lacking recovery_record ed)$(lacking grant admin)" ""
}
that "status__remembers_that_the_disk_was_filled" filled
recovers() { # KEEPER
    only "$1" && from_paper paper "new-$1" --keeper "$PWD/$1" && restores "new-$1" EARLY
}
that "the_phrase__then_works_with_that_disk" recovers c

# --- ARREST-1
late_work() {
    only a b c && as admin kit revoke cam && only a b &&
        fails 7 blocked offload LATE && fails 7 blocked offload THEFT &&
        echo "I saw it" >text && as set testimony add --kit cam.kit --to camera text &&
        id=$(value "[r['entry'] for r in j['revoked_rolls'] if r['roll'] == 'THEFT']" \
            admin status) && as admin confirm "$id" --reject
}
that "a_revoked_kit__goes_on_working" late_work
has_the_work() { # KEEPER: its shards are of EARLY, LATE and the testimony's file
    only "$1" && restores admin LATE --revoked && is "$(shards "$1")" 3 &&
        is "$(value "[w['kind'] for w in j['undecided_work']]" admin confirm)" \
            "testimony roll roll"
}
repaired() {
    only a b c && fails 7 "confirm" as admin repair && has_the_work c
}
that "repair__copies_undecided_work_and_no_rejected_shard" repaired
added() {
    only c d && as admin keeper add "d=$PWD/d,device=d" && as admin keeper fill d && has_the_work d
}
that "fill__does_the_same" added
that "the_phrase__works_with_a_later_disk" recovers d
accepted() {
    ids=$(value "[','.join(w['id'] for w in j['undecided_work'])]" admin confirm) &&
        as admin confirm "$ids" && restores admin LATE &&
        is "$(value "[j['missing_entries']]" admin status)" 0
}
that "a_yes__needs_only_that_disk" accepted

closed_set() { # ARREST-10
    begin sets && init && on_paper admin >paper &&
        as admin keeper add --new-set "d=$PWD/d,device=d" "e=$PWD/e,device=e" && only d e &&
        is "$(value "j['way_back_lacking']" admin person words --way-back)" "a b c" &&
        only a b d e && as admin keeper fill a && as admin keeper fill b && only d e &&
        is "$(lacking recovery_record admin)" c && only a && from_paper paper new --keeper "$PWD/a"
}
that "the_disks_of_a_closed_set__are_named_and_filled" closed_set
later_grant() {
    only d e && member ed && fails 0 "lack a grant" as admin locker grant camera ed.card &&
        yields 0 "not said('grant-not-at-keepers')" as admin status
}
that "status__does_not_ask_for_them_after_each_grant" later_grant

# --- ARREST-5
seizure() { # FOLDER: the disks that have the seizure are lost, but the trustee ana has read them
    begin "$1" || return 1
    for who in ana bo cy; do
        as "$who" trustee new --name "$who" --out "$who.card" --no-passphrase || return 1
    done
    init --quorum 2 --trustee ana.card --trustee bo.card --trustee cy.card &&
        as ana trustee accept ana.invite && as bo trustee accept bo.invite && member reza &&
        only a b && member ed && as admin kit camera --out cam.kit --new-no-passphrase &&
        as admin person revoke ed && as admin kit revoke cam &&
        as admin locker new --instead-of camera && as ana requests && only c &&
        motion=$(as reza motion maker reza.card 2>&1 | grep -owE '[0-9a-f]{16}' | head -n 1)
}
settles() {
    as bo approve "$motion" --yes &&
        is "$(value "sorted(w['kind'] for w in j['work'])" reza motion settle --dry-run)" \
            "invitation invitation invitation locker revocation revocation" &&
        rejecting 0 as reza motion settle &&
        is "$(value "[len(j['undecided_work'])]" reza confirm)" 0 &&
        fails 5 "already blocked" as reza person revoke ed &&
        fails 5 "already blocked" as reza kit revoke cam &&
        fails 0 camera-2 as reza locker list
}
by_disk() { seizure disk && as ana approve "$motion" --yes && settles; }
that "a_vote__tells_the_successor_of_seizures" by_disk
by_mail() {
    seizure mail && as reza mail make --out journal && only &&
        as ana mail open journal --incomplete && as ana approve "$motion" --yes
    as ana --json mail reply --out reply && only c && as reza --json mail carry reply &&
        settles
}
that "a_vote_in_a_reply_file__does_too" by_mail
the_end
