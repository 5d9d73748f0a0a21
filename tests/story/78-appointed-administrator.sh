#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: an administrator whom the trustees appointed can do all that the founder could,
# and the results work. First a member is appointed, then an outsider, and the trustees change.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/votes.sh"
. "$SL_SOURCE/tests/story/result.sh"
command -v python3 >/dev/null || no_story "no python3 here"

# Each of these runs as $admin, in round $n. New cards go into $cards_to.
cards_to=camera
kit_offloads() {
    tiny_card "R$n" && as "$admin" kit camera --out "kit$n" --name "cam$n" --new-no-passphrase &&
        as cap offload "R$n" --kit "kit$n" --to camera --roll "R$n" &&
        says "cam$n" as "$admin" kit list
}
invites_with_a_grant() {
    newcomer person "cutter$n" && as "$admin" invite "cards/cutter$n.card" --grant "$cards_to" &&
        as "cutter$n" person accept "cards/cutter$n.invite" --yes && restores "cutter$n" "R$n"
}
invites_and_grants_later() {
    newcomer person "mixer$n" && as "$admin" invite "cards/mixer$n.card" &&
        as "mixer$n" person accept "cards/mixer$n.invite" --yes && ! restores "mixer$n" "R$n" &&
        as "$admin" locker grant "$cards_to" "cards/mixer$n.card" && restores "mixer$n" "R$n"
}
is_listed() {
    as "mixer$n" --json person list | python3 -c 'import json, sys
people = json.load(sys.stdin)["people"]
assert [p["role"] for p in people if p["alias"] == sys.argv[1] and not p["revoked"]] == ["maker"]
' "$admin"
}
keeps_the_name() {
    newcomer person "other$n" && fails 5 "somebody else is called" \
        as "$admin" invite "$admin=cards/other$n.card"
}
revokes_a_person() {
    as "$admin" person revoke "mixer$n" &&
        fails 5 "revoked the key" as "mixer$n" unlock sound --reason more
}
revokes_a_kit() {
    as "$admin" kit revoke "cam$n" && tiny_card "L$n" || return 1
    as cap offload "L$n" --kit "kit$n" --to camera --roll "L$n"
    fails 3 "safelight confirm" as "cutter$n" restore "camera/L$n" late &&
        at_terminal yes -- "$admin" confirm &&
        restores "cutter$n" "L$n"
}
adds_and_moves_a_keeper() {
    mkdir "keepers/new$n" && as "$admin" keeper add "new$n=$work/keepers/new$n,device=n$n" &&
        as "$admin" keeper fill "new$n" && mv "keepers/new$n" "keepers/moved$n" &&
        as "$admin" keeper move "new$n" "$work/keepers/moved$n" && as "$admin" keeper test k1 &&
        as "cutter$n" ls &&
        says "moved$n" as "cutter$n" keeper list
}
restores_from_that_keeper_alone() {
    mkdir away && mv keepers/* away && mv "away/moved$n" keepers || return 1
    restores "cutter$n" "R$n"
    restored=$?
    mv away/* keepers && rmdir away && return "$restored"
}
is_administrator_in() { # HOME
    newcomer person "by-$1" && as "$1" invite "cards/by-$1.card" &&
        as "by-$1" person accept "cards/by-$1.invite" --yes
}
copies_the_home() {
    as "$admin" home abroad --out "homes/abroad$n" --new-no-passphrase &&
        is_administrator_in "abroad$n"
}
comes_back_by_phrase() {
    as "$admin" person words --way-back && on_paper "$admin" >paper &&
        from_paper paper "phrase$n" --keeper "$work/keepers/1" && is_administrator_in "phrase$n"
}
comes_back_by_own_invitation() {
    as "$admin" invite --me --out "me$n.invite" && from_paper paper "own$n" --out "own$n.card" &&
        as "own$n" person accept "me$n.invite" --yes && is_administrator_in "own$n"
}
looks_after_the_rest() {
    as "$admin" check-in && as "$admin" check && as "$admin" status && as "$admin" entry list &&
        as "$admin" locker close sound && as "$admin" home forget
}

round() { # NUMBER ADMINISTRATOR VOICE-FOLDER TRUSTEE TRUSTEE
    n=$1 admin=$2
    that "round_${n}__opens_a_locker" opens "$admin" sound "$4" "$5"
    that "round_${n}__has_a_letter_signed" signed_letter "$admin" "$3" "$4" "$5"
    for step in kit_offloads invites_with_a_grant invites_and_grants_later is_listed \
        keeps_the_name revokes_a_kit adds_and_moves_a_keeper \
        restores_from_that_keeper_alone copies_the_home comes_back_by_phrase \
        comes_back_by_own_invitation looks_after_the_rest; do
        that "round_${n}__$step" "$step"
    done
}

# --- a member is appointed
that "the_story__has_a_production" small_production
that "a_copy__is_made_before_the_vote" as ed home abroad --out homes/early --new-no-passphrase
that "trustees__appoint_a_member" appoint ed ana bo
that "settle__ends_the_founder" rejecting 0 as ed motion settle
that "a_copy_of_the_home__learns_of_it_unasked" \
    as early kit sound --out early.kit --name early --new-no-passphrase
that "a_trustee__accepts_offline" as cy trustee accept cards/cy.invite --out ack.txt --yes
that "acks__reads_what_was_written_for_the_founder" as ed acks ack.txt
that "status__counts_it" yields 0 "j.accepted == len(j.trustees) == 3" as ed status
that "voice__is_made" as ed signers --out voice
that "revoke__does_not_take_the_administrators_own_key" fails 5 "was appointed administrator" \
    as ed person revoke ed
that "trustees__open_the_camera" opens ed camera ana bo
round 1 ed voice ana cy

# --- an outsider is appointed, and invited by the administrator before
that "an_outsider__has_a_contact_file" newcomer person reza
knows_the_code() {
    as reza --json person show cards/reza.card >.shown && motion bo maker cards/reza.card &&
        is "$(field key_words .shown)" "$(field words .motion)" &&
        says "$(field words .motion)" as reza person new --name other --out cards/again.card
}
that "the_outsider__sees_the_code_of_the_motion" knows_the_code
that "trustees__appoint_the_outsider" appoint reza bo cy
that "the_administrator_before__invites_them" as ed invite cards/reza.card
that "the_outsider__accepts" as reza person accept cards/reza.invite --yes
that "settle__ends_the_second" rejecting 0 as reza motion settle
that "the_second__invites_nobody_any_more" fails 5 "nobody would trust its entries" \
    as ed invite cards/other1.card
that "a_member__grants_to_the_administrator" as cutter1 locker grant camera cards/reza.card
that "the_administrator__reads_it" restores reza R1
that "the_outsider__invites" is_administrator_in reza

# --- the trustees are replaced
that "trustees__are_replaced" replace_trustees reza ana bo mina nils omid
as reza --json signers --out voice2 >.voice 2>.err
that "all__sign_the_new_voice" all_approve "$(field sha256 .voice)" mina nils ana bo
that "voice__is_handed_on" as reza signers --out voice2
that "invite__does_not_give_a_new_trustees_name" fails 5 "name of a trustee" \
    as reza invite mina=cards/other1.card
that "kit__replaces_a_locker_that_the_blocked_key_reads" fails 0 "camera-2" \
    as reza kit camera --out exposed.kit --new-no-passphrase
that "  and_seized_finds_it_done" as reza seized ed
cards_to="camera-2"
that "trustees__open_the_replacement" opens reza "$cards_to" mina omid
round 2 reza voice2 mina omid
# This comes last, because it replaces the lockers.
that "round_2__revokes_a_person" revokes_a_person
the_end
