#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a trustee's home is taken. The two others order three new trustees, of whom any
# two open a locker from then on, and one of them with an old one does not.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
command -v python3 >/dev/null || no_story "no python3 here"

newcomers() { # ana stays, with a card of a new home
    for who in ana2 mina reza; do
        as "$who" trustee new --name "$who" --out "cards/$who.card" --no-passphrase || return 1
    done
}
that "the_story__has_a_production" production
that "the_story__has_new_trustees" newcomers
small_card card
that "offload__brings_a_card" as cap offload card --kit cam.kit --to camera --roll A001
cp -R homes/cy seized # cy is taken, with the home open

# --- ordered
heirs="cards/ana2.card cards/mina.card cards/reza.card"
order() { # WHO WORD...
    who=$1
    shift
    # shellcheck disable=SC2086 # a list of cards
    as "$who" motion trustees $heirs --quorum 2 "$@"
}
that "order__wants_a_quorum" fails 2 "--quorum T" as ana motion trustees cards/mina.card
that "order__wants_new_cards" fails 5 "is already in this production" \
    as ana motion trustees cards/ed.card cards/mina.card --quorum 2
that "dealers__are_trustees" fails 2 "current trustees" order ed --dealers ana,mina
that "dealers__are_as_many_as_open" fails 2 "exactly 2 trustees" order ed --dealers ana
that "order__is_tried" \
    fails 0 "YOUR VOTE GIVES THESE 3 PEOPLE EVERY LOCKER, PERMANENTLY: any 2 of them" \
    order ed --dealers ana,bo --dry-run
that "order__asks_the_trustees" fails 6 "0 of 3 have voted for it" order ed --dealers ana,bo
id=$(as bo --json requests 2>.err | python3 -c 'import json, sys
orders = json.load(sys.stdin)["orders"]
assert len(orders) == 1 and orders[0]["next"] == "yes" and len(orders[0]["newcomers"]) == 3
print(orders[0]["order"])')
that "order_show__writes_its_text" says "THESE 3 PEOPLE WILL REPLACE ALL CURRENT TRUSTEES" \
    as cy motion show "$(echo "$id" | cut -c-6)" --out order.txt
that "the_text__is_what_was_ordered" is "$(sha256sum order.txt | cut -c-64)" "$id"
that "order_show__overwrites_nothing" fails 2 "order.txt" as cy motion show "$id" --out order.txt
that "order_show__knows_no_other" fails 3 "no motion has an id that begins" as cy motion show 000000
that "a_card_that_was_not_ordered__is_not_invited" fails 5 "only the administrator" \
    as ed invite cards/mina.card
that "approve__of_one" at_terminal yes -- bo approve "$id"
that "nobody_deals__before_it_holds" fails 6 "1 of 3 have voted for it" order ed
that "approve__of_another" as ana approve "$id" --yes
that "order__holds_and_waits_for_dealers" fails 6 "waiting for ana bo" order ed

# --- dealt
that "invite__is_anybodys_then" as ed invite cards/mina.card
that "accept__waits_for_the_dealers" \
    fails 6 "waiting for ana bo" as mina trustee accept cards/mina.invite --yes
that "approve__deals" fails 0 "has been passed on" as ana approve "$id" --yes
that "approve__has_nothing_more_to_do" fails 6 "waiting for bo" as ana approve "$id" --yes
that "approve__deals_for_the_last" fails 0 "has been passed on" as bo approve "$id" --yes
that "accept__without_the_invitation" fails 0 "share 2 of 3 is valid" as mina trustee accept
that "nobody_hands_over__before_all_have_accepted" \
    fails 6 "must still run" as ana approve "$id" --yes
others() {
    for one in ana2 reza; do
        as bo invite "cards/$one.card" &&
            as "$one" trustee accept "cards/$one.invite" --yes || return 1
    done
}
that "accept__of_the_others" others
that "old_ones__are_asked_until_then" fails 0 "bo no answer yet" \
    as ed unlock camera --reason "before"
that "approve__hands_over" fails 0 "handed over" as ana approve "$id" --yes
that "one_old_one__is_too_few" fails 6 "waiting for bo" order ed
that "approve__hands_over_for_the_last" fails 0 "handed over" as bo approve "$id" --yes
that "order__is_done" fails 0 "have taken over" order ed

# --- wiped
no_share() { # WHO
    as "$1" status >.heard 2>&1
    ! ls homes/"$1"/productions/film/share-* 2>/dev/null
}
that "old_share__is_wiped" no_share ana
that "old_share__of_another_is_wiped" no_share bo
that "old_share__of_who_only_looks_is_wiped" no_share cy
that "new_share__stays" as mina trustee verify

# --- opened
that "status__names_the_new_ones" fails 0 "mina" as ed status --verbose
that "what_was_asked_before__has_ended" fails 2 "ended when they were replaced" as ed unlock camera
id=$(asks ed camera "the cut")
that "old_trustee__answers_nothing_any_more" fails 3 "no request" as bo approve "$id" --yes
that "a_seized_home__answers_nothing_either" \
    fails 3 "no request" "$SAFELIGHT" --home seized approve "$id" --yes
that "a_new_one__says_yes" as mina approve "$id" --yes
that "one_new_and_one_old__open_nothing" fails 6 "1 of the 2" as ed unlock camera
that "another_new_one__says_yes" as reza approve "$id" --yes
opened() {
    as ed unlock camera && as ed restore camera/A001 back && same card back
}
that "film__opens_and_comes_back" opened
small_card second
that "old_kit__still_brings_cards" as cap offload second --kit cam.kit --to camera --roll A002
the_end
