#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: the maker's home is seized, and takes the editor's key back. The trustees order
# another maker. What the thief said ends with the old key; kits, rolls and people stay.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/calendar.sh"
command -v python3 >/dev/null || no_story "no python3 here"

invited() {
    production && as reza person new --name Reza --out cards/reza.card --no-passphrase &&
        as maker invite cards/reza.card && as reza person accept cards/reza.invite
}
that "the_story__has_a_production" invited
small_card card
that "offload__brings_a_card" as cap offload card --kit cam.kit --to camera --roll A001
that "late__has_a_card" as late person new --name Late --out cards/late.card --no-passphrase
that "invite__of_who_accepts_much_later" as maker invite cards/late.card

# --- in strange hands
a_second_later # its words are the newest: dates have seconds
that "thief__takes_the_editors_key_back" as maker person revoke ed
that "thief__lets_somebody_in" as thief person new --name Spy --out cards/spy.card --no-passphrase
that "thief__invites_them" as maker invite cards/spy.card
that "editor__is_silenced" fails 5 "revoked the key of this key folder" \
    as ed unlock camera --reason cut

# --- ordered
orders() { # WHO: the ID of the only order that waits for them
    as "$1" --json requests 2>.err | python3 -c 'import json, sys
orders = json.load(sys.stdin)["orders"]
assert len(orders) == 1 and orders[0]["what"] == "maker" and not orders[0]["holds"], orders
print(orders[0]["order"])'
}
that "order__is_no_trustees" fails 5 "cannot also be an administrator" \
    as bo motion maker cards/ana.card
that "order__asks_the_trustees" fails 6 "0 of 3 have voted for it, 2 are needed" \
    as ana motion maker cards/reza.card
id=$(orders bo)
that "requests__shows_it_with_words_to_compare" \
    fails 0 "'reza' WILL REPLACE EVERY CURRENT ADMINISTRATOR" as bo requests
that "approve__is_a_trustees" fails 5 "only a trustee" as ed approve "$id" --yes
that "approve__asks_whether_they_spoke" at_terminal yes -- bo approve "$id"
that "one_yes__is_too_few" fails 6 "1 of 3 have voted for it" as ana motion maker cards/reza.card
that "reza__is_no_maker_yet" fails 5 "only the administrator" as reza kit camera --out no.kit
that "approve__of_another" as cy approve "$id" --yes
that "order__holds" fails 0 "passed: 2 of 3 trustees voted for it" \
    as ana motion maker cards/reza.card

# --- settled
that "settle__is_for_who_was_ordered" fails 5 "have not appointed you" \
    as ed motion settle --reply none
that "settle__shows_the_thiefs_words_first" \
    fails 0 "revokes the key of 'ed'" as reza motion settle --dry-run
that "settle__wants_to_be_told" fails 2 "--answer ID=ANSWER" as reza motion settle
# The revocation, the two lockers that it replaced, and the invitation.
that "settle__ends_the_old_key" fails 0 "You are the administrator" \
    rejecting 4 as reza motion settle
cut=$(asks ed camera "the cut")
that "editor__speaks_again" test -n "$cut"
stranger() { # somebody whom only the thief let in
    as ana person list >.people && ! grep -q '^spy' .people
}
that "person_list__has_no_spy" stranger
that "thief__says_nothing_any_more" fails 5 "nobody would trust its entries" \
    as maker person revoke ed
that "an_invitation__of_the_old_maker_lets_nobody_in" \
    fails 5 "is no longer the administrator" as late person accept cards/late.invite
rm cards/late.invite
that "invite__by_anybody_does" as ana invite cards/late.card
that "accept__of_that" as late person accept cards/late.invite
that "a_trustees__invitation_of_before_serves" as ana trustee accept cards/ana.invite
that "kit__of_the_new_maker" as reza kit camera --out new.kit --new-no-passphrase
small_card second
# The thief's replacement is cancelled, but a notice stays until the kit is replaced.
that "old_kit__still_brings_cards" \
    as cap offload second --kit cam.kit --to camera --roll A002 --anyway
that "new_kit__brings_cards" as cap offload second --kit new.kit --to camera --roll A003

# --- once more: the new maker is lost, too
that "order__for_the_next" fails 6 "0 of 3 have voted for it" as ana motion maker cards/ed.card
id=$(orders bo)
that "approve__for_the_next" as bo approve "$id" --yes
that "approve__again_for_the_next" as ana approve "$id" --yes
that "settle__of_the_next" fails 0 "You are the administrator" rejecting 0 as ed motion settle
that "the_one_before__is_none_any_more" fails 5 "nobody would trust its entries" \
    as reza kit camera --out later.kit --new-no-passphrase
opened() {
    as ana approve "$cut" --yes && as cy approve "$cut" --yes && as ed unlock camera &&
        as ed restore camera/A001 back && same card back &&
        as ed restore camera/A003 third && same second third
}
that "film__opens_and_comes_back" opened
the_end
