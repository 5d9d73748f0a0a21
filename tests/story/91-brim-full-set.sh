#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: disks without one free byte get a next set, and are not called closed. Plain
# `keeper add` does not fill a new disk with old rolls unasked (SHOOT-8, SHOOT-9).
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/sets.sh"
. "$SL_SOURCE/tests/story/result.sh"
[ "$(id -u)" = 0 ] || no_story "mounting a small disk takes root"
trap 'umount -l "$work"/keepers/[abg] "$work/held" 2>/dev/null; tidy' EXIT

set_up() {
    first_set && as maker kit camera --out old.kit --new-no-passphrase && shoot old.kit A001 &&
        mount -t tmpfs -o size=8m none keepers/g || return 1
    for letter in a b; do
        cp -a "keepers/$letter" . && mount -t tmpfs -o size=8m none "keepers/$letter" &&
            cp -a "$letter" keepers && ! cat /dev/zero >"keepers/$letter/filler" || return 1
    done
}
that "the_story__has_two_full_disks" set_up

too_small() { # [OPTION...]
    yields 1 "said('new-keeper-too-small', keeper='g')" as maker keeper add "$(disk g)" "$@" &&
        is "$(ls keepers/g)" "" && cmp vault.before homes/maker/productions/film/vault.txt
}
cp homes/maker/productions/film/vault.txt vault.before
mount -o remount,size=4m keepers/g
that "a_small_disk__is_refused_before_anything_is_written" too_small
that "  also_in_a_dry_run" too_small --dry-run
that "  also_as_a_replacement" too_small --replaces c
mount -o remount,size=8m keepers/g

declines() {
    expect -c "set timeout 120; spawn $SAFELIGHT --home homes/maker keeper add $(disk g)" -c '
        expect new-set {} default {exit 1}
        expect anyway {send "no\r"} default {exit 1}
        expect eof'
}
that "plain_add__names_the_new_option_and_asks" declines
that "  and_leaves_the_disk_empty" is "$(ls keepers/g)" ""
that "a_smaller_disk__is_mentioned" \
    fails 0 "smaller than your other disks: 'g'" second_set "$(disk g)" --dry-run
that "a_new_set__is_added" \
    fails 0 "cannot record the closing: 'a', 'b'" second_set --out new.kit --new-no-passphrase
that "the_new_kit__backs_up" shoot new.kit A002
that "nothing__waits_for_the_full_disks" as maker send
that "the_old_set__stays_open" leaves 6 as maker keeper fill --close-set
a_is_unplugged() { # COMMAND...
    mkdir held && mount --bind keepers/a held && umount keepers/a && rm -r keepers/a || return 1
    "$@"
    passed=$?
    mkdir keepers/a && mount --bind held keepers/a && umount held && return "$passed"
}
that "  and_a_full_disk_is_not_asked_for_again" a_is_unplugged \
    yields 6 "j.no_room == ['a', 'b'] and j.plug_in == []" as maker keeper fill --close-set
mount -o remount,size=16m keepers/a
that "a_larger_disk__lets_it_close" as maker keeper fill --close-set
fills() { # A copy on this RAM disk cannot be verified, so the exit code says nothing.
    as maker keeper add "$(disk g)" >.heard 2>&1
    heard "no further card would fit" && heard "copied: 1 shard"
}
that "a_script__still_fills_a_disk" fills
the_end
