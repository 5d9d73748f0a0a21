#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: keepers are all our own daemon, where only the maker may write. Three trustees
# accept, answer, and an editor opens a locker; the maker's status shows each acceptance, also
# where daemons were away, and no keeper is said to lack anything. Who was invited before there was
# a right to add entries gets it by the journal.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
command -v python3 >/dev/null || no_story "no python3 here"

keep() { sh "$SL_SOURCE/tests/servers/keep.sh" "$1" "$work/srv/$2" >>.keeps 2>&1; }
all() { for n in 1 2 3; do keep "$1" $n || return 1; done; }
trap 'all stop; tidy' EXIT
mkdir srv
that "the_story__has_cards" cast ana bo cy
that "the_story__has_three_daemons" all start

film() { # ALIAS: any one of the three daemons suffices
    as maker init "$1" --need 1 --locker camera --no-passphrase --quorum 2 \
        --trustee cards/ana.card --trustee cards/bo.card --trustee cards/cy.card \
        --keeper "k1=@$work/srv/1/keeper.access,device=d1" \
        --keeper "k2=@$work/srv/2/keeper.access,device=d2" \
        --keeper "k3=@$work/srv/3/keeper.access,device=d3"
}
have_accepted() { # HOW MANY, and nobody is accused
    as maker status --verbose >.status 2>&1 &&
        grep -q "^trustees: $1 of 3 have accepted" .status &&
        ! grep -E "lacks|('|data) is missing|lied" .status && return 0
    cat .status
    return 1
}
said_too() { tr -s ' \n' '  ' <.heard | grep -qF -- "$1"; }
accepts() { as "$1" trustee accept "cards/$1.invite"; }

# --- a production of today
that "init__founds_it" film film
that "accept__reaches_the_keepers" says "is recorded in the journal" accepts ana
that "status__shows_it" have_accepted 1
all stop
that "accept__says_that_it_reached_nobody" fails 6 "has not reached any keeper yet" accepts bo
that "accept__offers_the_way_by_hand" said_too "trustee accept INVITATION --out FILE"
that "accept__says_to_keep_the_invitation" said_too "keep the invitation"
that "send__waits_for_keepers" fails 6 "still waiting to be sent" as bo send
all start
that "status__does_not_show_it_yet" have_accepted 1
that "send__goes_on_with_it" says "sent: 12 objects" as bo send
that "status__shows_it_then" have_accepted 2
keep stop 1 && keep stop 3
that "accept__wants_one_keeper_only" says "is recorded in the journal" accepts cy
keep start 1 && keep start 3
is_complete() { # AWAY-4: even somebody who may add only entries has copied them to k1
    as ana --json status >.said 2>/dev/null && python3 -c 'import json
k = json.load(open(".said"))["keepers"][0]
assert k["name"] == "k1" and k["lacks_slips"] == 0 and k["behind"] == 0, k'
}
that "a_trustee__carries_it_on" is_complete
that "status__shows_all_of_them" have_accepted 3
rm -rf homes/cy/productions/film/spool # what would have sent it there, too
that "the_maker__makes_a_kit" as maker kit camera --out cam.kit --new-no-passphrase

# --- asked and answered
as maker invite cards/ed.card >/dev/null 2>&1
that "person_accept__takes_it" as ed person accept cards/ed.invite
id=$(asks ed camera "the cut")
that "open__asks" test -n "$id"
that "approve__of_one" says "is recorded in the journal" as ana approve "$id" --yes
all stop
that "approve__needs_a_keeper_to_find_the_request" fails 6 "" as bo approve "$id" --yes
all start
that "approve__of_another" as bo approve "$id" --yes
that "open__opens_it" says "is unlocked here" as ed unlock camera

# --- a letter for the trustees, while no daemon takes an entry of who may not write
withhold() {
    all stop || return 1
    for n in 1 2 3; do
        cp -a srv/$n/root/invited srv/$n/ || return 1
        for file in srv/$n/root/invited/*/entry; do echo 0 >"$file"; done
    done
    all start
}
give_back() {
    all stop || return 1
    for n in 1 2 3; do
        rm -r srv/$n/root/invited && mv srv/$n/invited srv/$n/root/ || return 1
    done
    all start
}
echo 'We show the film.' >letter.txt
echo 'We show it again.' >second.txt
that "voice__is_made" as maker signers --out filed
that "say__asks_the_trustees" says "are asked" as maker sign letter.txt
id=$(sha256sum letter.txt | cut -c-12)
that "the_keepers__take_no_entries" withhold
that "approve__of_a_letter_says_that_it_reached_nobody" fails 6 "has not reached any keeper yet" \
    as ana approve "$id" --yes
that "approve__offers_the_signature_by_hand" said_too "--out TEXT.1.sig"
that "say__tells_that_nobody_was_asked" fails 6 "has not reached any keeper yet" \
    as ed sign second.txt
that "say__does_not_claim_it" sh -c '! grep "are asked" .heard'
that "the_keepers__take_entries_again" give_back
that "say__has_no_word_of_hers" fails 6 "0 of the 2" as maker sign letter.txt
that "send__brings_it" as ana send
that "say__has_her_word_then" fails 6 "1 of the 2" as maker sign letter.txt
that "say__has_asked_meanwhile" fails 6 "0 of the 2" as ed sign second.txt

# --- a production whose people were invited before there was such a right
older() { # none of the three lets anybody add entries: another hash stands there
    mv homes/maker homes/maker-1 && rm -f cards/*.invite || return 1
    for n in 1 2 3; do
        keep fresh $n && sed -i 's/ entry=[0-9a-f]*//' srv/$n/keeper.access &&
            keep stop $n || return 1
        for file in srv/$n/root/invited/*/entry; do echo 0 >"$file"; done
        keep start $n || return 1
    done
}
that "the_story__has_older_keepers" older
that "init__founds_another" film older
that "accept__says_that_it_has_no_word" fails 6 "for this keeper with permission" accepts ana
newer() {
    all stop && rm -f srv/?/root/invited/*/entry && all start
}
that "the_keepers__are_renewed" newer
that "status__has_the_maker_say_the_right" have_accepted 0
that "entry_list__shows_it" says " right " as maker entry list
that "send__finds_it_in_the_journal" as ana --production film-2 send
that "status__shows_who_accepted_before" have_accepted 1
that "accept__of_the_next_finds_it_too" says "is recorded in the journal" accepts bo
that "status__shows_both" have_accepted 2

the_end
