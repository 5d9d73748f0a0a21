#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: `seized` changes nothing that people rely on. The crew's command line works
# with the new kit, every mounted path stays, and new invitations and recovery records can be read.
# The data at a keeper server stays when its tokens are renewed.
# shellcheck disable=SC2317 # the functions are called through `that`
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/votes.sh"
. "$SL_SOURCE/tests/story/result.sh"
[ -w /dev/fuse ] || no_story "this user may not use /dev/fuse"

keep() { sh "$SL_SOURCE/tests/servers/keep.sh" "$1" "$work/server"; }
trap 'keep stop; umount -l "$work/look" 2>/dev/null; tidy' EXIT

shoots() { tiny_card "$2" && as crew offload "$2" --kit "$1" --to camera --roll "$2"; }
joins() {
    as maker invite "cards/$1.card" --grant camera && as "$1" person accept "cards/$1.invite"
}
shooting() {
    mkdir -p cards keepers/1 keepers/2 look && keep start &&
        for person in ed fay gil; do newcomer person "$person" || return 1; done &&
        as maker init film --need 1 --locker camera --no-passphrase \
            --keeper "k1=$work/keepers/1,device=d1" --keeper "k2=$work/keepers/2,device=d2" \
            --keeper "ana's=@$work/server/keeper.access" &&
        copy_key as maker &&
        joins ed && joins fay && as maker kit camera --out cam.kit --new-no-passphrase &&
        shoots cam.kit A001
}
that "the_story__has_a_production" shooting

# mounted FILE: writes the hash and path of every file that the other editor's mount shows
mounted() {
    "$SAFELIGHT" --home "$work/homes/fay" mount "$work/look" >.look 2>&1 </dev/null &
    mount=$!
    until grep -qs "is mounted (" .look; do
        kill -0 "$mount" 2>/dev/null || { cat .look; return 1; }
        sleep 0.1
    done
    find look -name '*.MXF' -exec sha256sum {} + >"$1"
    kill "$mount" && wait "$mount"
    rm .look
    grep camera/A001/ "$1"
}
that "mount__shows_the_first_card" mounted before

renew() { "$SAFELIGHT" keep renew --root server/root "$1"; }
that "keep_renew__wants_the_server_stopped" fails 5 "stop the server" renew first
exits 3 "keep_renew__knows_its_invitations" renew nobody
new_tokens() {
    as maker seized ed >.printed && "$SAFELIGHT" keep revoke --root server/root first &&
        keep stop && renew first >FILE && keep start &&
        command=$(grep " keeper move " .printed) &&
        (safelight() { "$SAFELIGHT" "$@"; } && eval "$command")
}
that "seized__prints_the_command_that_takes_new_tokens" new_tokens
exits 6 "  and_the_thiefs_are_refused" as ed keeper test "ana's"
that "  and_the_data_is_still_there" yields 0 "j.rolls[0].keepers_full == 3" as maker status
that "kit__is_made" as maker kit camera --out cam-2.kit --new-no-passphrase
that "locker__is_granted" as maker locker grant camera-2 cards/fay.card
that "crew__types_the_same_command" shoots cam-2.kit A002
that "mount__shows_both_lockers" mounted after
that "  and_every_old_path" is "$(grep look/camera/ after)" "$(cat before)"
that "  and_the_new_card" is "$(grep look/camera-2/A002/ after | cut -c-64)" \
    "$(sha256sum A002/XDROOT/Clip/C1.MXF | cut -c-64)"

that "invite__grants_both_lockers" as maker invite cards/gil.card --grant camera --grant camera-2
that "invitation__is_accepted" as gil person accept cards/gil.invite
that "  and_reads_the_old_locker" restores gil A001
that "  and_the_new_one_after_an_update" restores gil A002

recorded() { as maker person words --way-back && on_paper maker >paper; }
that "the_story__has_a_new_recovery_record" recorded
that "recovery_record__is_read" from_paper paper again --keeper "$work/keepers/1"
that "  and_reads_the_old_locker_too" restores again A001
that "  and_the_new_one_too_after_an_update" restores again A002
the_end
