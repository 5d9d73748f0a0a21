#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: whom a locker was granted to reads it with no trustee's consent: from the
# founding on, by an invitation, or later; and nobody else does, the maker included. One identity
# serves several productions.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
command -v python3 >/dev/null || no_story "no python3 here"
words=""
for n in 1 2 3 4 5; do
    mkdir -p "keepers/$n" "others/$n"
    words="$words --keeper k$n=$work/keepers/$n,device=d$n"
done
three="--quorum 2 --trustee cards/ana.card --trustee cards/bo.card --trustee cards/cy.card"
init() { # shellcheck disable=SC2086 # lists of words
    as maker init film $words --need 3 --locker camera --locker sound --no-passphrase $three "$@"
}

# --- from the founding on
that "the_story__has_cards" cast ana bo cy
exits 2 "init__grants_only_with_a_locker_and_a_card" init --grant camera
exits 2 "init__grants_no_locker_that_is_not_there" init --grant cut=cards/ed.card
exits 3 "init__grants_to_no_card_that_is_not_there" init --grant camera=cards/none.card
that "init__when_dry_judges_it" init --grant camera=cards/ed.card --dry-run
that "nothing__was_made_by_any_of_these" sh -c '! ls cards/*.invite homes/maker/productions'
that "init__grants_from_the_start" init --grant camera=cards/ed.card
that "accept__of_the_trustees" accept ana bo cy
that "person_accept__of_the_editor" says "granted: 1" as ed person accept cards/ed.invite
that "person_accept__says_what_an_invitation_in_a_mailbox_is" \
    heard "delete every copy of the invitation"
that "kit__is_made" as maker kit camera sound --out cam.kit --new-no-passphrase
small_card card
for roll in camera/A001 sound/S001; do
    that "offload__to_$(dirname $roll)" as cap offload card --kit cam.kit --to "$(dirname $roll)" \
        --roll "$(basename $roll)"
done
that "the_editor__restores_without_a_consent" as ed restore camera/A001 "$work/back-1"
that "it__is_the_card" same card back-1
exits 5 "the_editor__cannot_restore_what_was_not_granted" as ed restore sound/S001 "$work/no"
exits 5 "the_maker__cannot_restore_what_was_granted" as maker restore camera/A001 "$work/no"

# --- by an invitation, from where the locker is open
as fay person new --name Fay --out cards/fay.card --no-passphrase >/dev/null 2>&1
exits 5 "invite__grants_nothing_that_is_shut_here" as maker invite cards/fay.card --grant sound
that "invite__wrote_nothing_then" test ! -e cards/fay.invite
id=$(asks maker sound "to grant it")
that "approve__of_one" as ana approve "$id" --yes
that "approve__of_another" as bo approve "$id" --yes
that "open__opens_it_for_the_maker" says "is unlocked here" as maker unlock sound
that "invite__grants_what_is_open_here" as maker invite cards/fay.card --grant sound
that "locker_close__forgets_it_at_the_makers" as maker locker close sound
exits 5 "the_maker__restores_nothing_then" as maker restore sound/S001 "$work/no"
that "person_accept__of_the_second" says "granted: 1" as fay person accept cards/fay.invite
that "the_second__restores_it" as fay restore sound/S001 "$work/back-2"
that "that__is_the_card" same card back-2
exits 5 "the_second__cannot_restore_the_other" as fay restore camera/A001 "$work/no"

# --- later, from who has it to who was invited
that "locker_grant__shows_the_words_of_the_card" says "$("$SAFELIGHT" person show cards/fay.card |
    sed -n 's/^ *verification code: *//p')" as ed locker grant camera cards/fay.card
that "the_second__restores_the_other_then" as fay restore camera/A001 "$work/back-3"
that "it__is_the_card_too" same card back-3
that "locker_list__tells_why_it_is_open" says "granted to you" as fay locker list
that "person_revoke__replaces_the_lockers" says "new kits write to 'camera-2'" \
    as maker person revoke fay
that "  both_of_them" heard "new kits write to 'sound-2'"
that "  and_says_what_to_do_next" heard "kit camera sound --out"
has_what() { # NAME VERB WANTED: what `list` says of them at the maker's
    called=$1 verb=$2 wanted=$3
    as maker "$verb" list --json >.list && is "$(python3 -c 'import json, sys
o = json.load(open(".list"))
one = [p for p in o["people" if o["verb"] == "person" else "kits"] if p["alias"] == sys.argv[1]]
print(*[(p["role"], p["revoked"], p["rolls"], p.get("accepted"),
         [(k["locker"], k["granted"]) for k in p["lockers"]]) for p in one])' "$called")" "$wanted"
}
that "person_list__says_what_was_granted" has_what fay person \
    "('member', True, 0, None, [('camera', True), ('sound', True)])"
that "person_list__says_who_accepted" has_what ana person "('trustee', False, 0, True, [])"
that "person_list__is_for_people_too" says "BLOCKED" as maker person list
that "kit_list__says_what_was_made" has_what cam kit "('kit', False, 2, None, [])"
exits 5 "person_revoke__once_is_enough" as maker person revoke fay
exits 7 "a_revoked_home__calls_no_card_safe" as fay offload card --to sound --roll F001 --anyway
that "ls__marks_the_roll_of_a_person_too" says '"trust":"unconfirmed"' as fay --json ls sound
that "confirm__serves_for_a_person_too" at_terminal yes -- maker confirm
that "that_roll__comes_back" as fay restore sound/F001 "$work/back-5"
that "person_revoke__again_believes_what_came_since" as maker person revoke fay --again
exits 5 "locker_grant__looks_at_who_was_taken_back" as ed locker grant camera cards/fay.card
exits 5 "locker_grant__wants_it_open" as ana locker grant camera cards/fay.card
that "no_trustee__reads_any_of_it" fails 5 "" as cy restore camera/A001 "$work/no"
that "nothing__was_written_by_any_of_these" test ! -e no

# --- one identity, two productions
mv keepers first && mv others keepers && mv homes/maker homes/first-maker && rm cards/*.invite
that "the_story__has_another_production" init --grant sound=cards/ed.card
that "the_same_editor__is_in_both" as ed person accept cards/ed.invite
that "it__has_a_name_of_its_own" test -d homes/ed/productions/film-2
exits 2 "a_verb__wants_to_know_which" as ed ls
that "the_second_production__is_read" says "sound/" as ed --production film-2 ls
exits 7 "a_kit_of_another_production__writes_nothing_there" as cap offload card --kit cam.kit \
    --to camera --roll X001
mv keepers others && mv first keepers
that "the_first_production__is_read_as_before" as ed --production film restore camera/A001 \
    "$work/back-4"
that "it__is_that_card" same card back-4

the_end
