#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: an invitation to a keeper opens one folder for ever, and is not used up by a
# command that came to nothing: whoever mends what was wrong goes on with the same one.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/result.sh"

keep() { # WHAT NUMBER [OPTION...]
    what=$1 at=$work/srv/$2
    shift 2
    sh "$SL_SOURCE/tests/servers/keep.sh" "$what" "$at" "$@" >>.keeps 2>&1
}
all() { for n in 1 2 3; do keep "$1" "$n" || return 1; done; }
trap 'all stop; tidy' EXIT
mkdir srv
that "the_story__has_three_daemons" all start

founds() { # WHO
    as "$1" init film --need 1 --locker camera --no-passphrase \
        --keeper "k1=@$work/srv/1/keeper.access" --keeper "k2=@$work/srv/2/keeper.access"
}
that "init__uses_two_invitations" founds other
that "the_first_keeper__invites_once_more" keep fresh 1
that "init__says_whose_invitation_is_used" fails 5 "another production already uses this" \
    founds maker
that "the_second_keeper__invites_once_more" keep fresh 2
that "init__goes_on_with_the_first_one" founds maker

adds() { as other keeper add "k3=@$work/srv/3/keeper.access"; }
full() { keep stop 3 && keep start 3 --quota 1M; }
room() { keep stop 3 && keep start 3; }
that "the_third_keeper__has_no_room" full
that "keeper_add__says_so" fails 1 "the keeper is full" adds
that "the_third_keeper__has_room" room
that "keeper_add__goes_on_with_its_invitation" adds
that "status__counts_all_three" yields 0 "j.left == len(j.keepers) == 3" as other status
that "the_second_keeper__invites_them_to_another_folder" keep fresh 2
that "keeper_add__takes_no_second_folder_there" fails 2 "keeper 'k2' is already in" \
    as other keeper add "k4=@$work/srv/2/keeper.access"

the_end
