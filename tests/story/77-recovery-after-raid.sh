#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a film lies in folders, at our own daemons and on an SFTP server. The director
# left without any device, the maker fled; her home and a trustee's are seized, and used against the
# film. The others order another maker and new trustees, one of whom comes from a bare machine, and
# the makers' word is handed on. Abroad, the director types 24 words and has the film bit for bit.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/calendar.sh"
command -v python3 >/dev/null || no_story "no python3 here"

keep() { sh "$SL_SOURCE/tests/servers/keep.sh" "$1" "$work/srv/$2" >>.servers 2>&1; }
sshd() { sh "$SL_SOURCE/tests/servers/sshd.sh" "$1" "$work/srv/sftp" >>.servers 2>&1; }
trap 'keep stop 1; keep stop 2; sshd stop; tidy' EXIT
mkdir -p srv keepers/1 keepers/2
sshd start
status=$?
[ $status = 77 ] && [ -z "${CI:-}" ] && no_story "sshd or libnss-wrapper is not installed"
told $status "the_story__has_an_sftp_server"
daemons() { keep start 1 && keep start 2; }
that "the_story__has_two_daemons" daemons

# --- before anything happens
cat srv/sftp/url srv/sftp/keeper.access >srv/sftp/all.access
founded() {
    cast ana bo cy && as maker init film --need 3 --locker camera --no-passphrase --quorum 2 \
        --trustee cards/ana.card --trustee cards/bo.card --trustee cards/cy.card \
        --keeper "f1=$work/keepers/1,device=d1" --keeper "f2=$work/keepers/2,device=d2" \
        --keeper "k1=@$work/srv/1/keeper.access,device=d3" \
        --keeper "k2=@$work/srv/2/keeper.access,device=d4" \
        --keeper "s=@$work/srv/sftp/all.access,device=d5,$(cat srv/sftp/labels)" &&
        accept ana bo cy && as maker invite cards/ed.card && as ed person accept cards/ed.invite &&
        as maker kit camera --out cam.kit --new-no-passphrase
}
that "the_story__has_a_production" founded
with_a_way_back() {
    as director person new --name Director --out cards/director.card --no-passphrase &&
        as maker invite cards/director.card &&
        as director person accept cards/director.invite --way-back
}
that "the_director__leaves_a_way_back" with_a_way_back
on_paper director >paper
that "the_makers__have_a_voice" as maker signers --out filed
small_card card
that "offload__brings_a_card" as cap offload card --kit cam.kit --to camera --roll A001
cp -a keepers/1 friend # a copy of one keeper, with somebody abroad
rm -r homes/director
mv homes/maker homes/taken-maker # the maker fled without it
mv homes/cy homes/taken-cy

# --- in strange hands
a_second_later # its words are the newest: dates have seconds
that "thief__takes_the_editors_key_back" as taken-maker person revoke ed
that "thief__takes_the_directors_key_back" as taken-maker person revoke director
that "thief__has_a_friend" as spy person new --name Spy --out cards/spy.card --no-passphrase
that "thief__lets_them_in" as taken-maker invite cards/spy.card
id=$(asks taken-maker camera "hand it over")
that "thief__says_yes_with_the_one_share" as taken-cy approve "$id" --yes
that "thief__opens_nothing" fails 6 "1 of the 2" as taken-maker unlock camera
that "editor__is_silenced" fails 5 "revoked the key of this key folder" \
    as ed unlock camera --reason cut

# --- another maker
order_of() { # WHO WHAT: the ID of the order that waits for them
    as "$1" --json requests 2>.err | python3 -c 'import json, sys
print(*[o["order"] for o in json.load(sys.stdin)["orders"] if o["what"] == sys.argv[1]])' "$2"
}
that "reza__has_a_card" as reza person new --name Reza --out cards/reza.card --no-passphrase
that "order__of_a_maker" fails 6 "0 of 3 have voted for it" as ana motion maker cards/reza.card
id=$(order_of bo maker)
that "approve__of_the_maker" as bo approve "$id" --yes
that "approve__by_another" as ana approve "$id" --yes
that "invite__of_whom_they_ordered" as ana invite cards/reza.card
that "reza__comes_in" as reza person accept cards/reza.invite
# Two revocations, each with its replaced locker, and the invitation.
that "settle__ends_the_thief" fails 0 "You are the administrator" rejecting 5 as reza motion settle
that "thief__is_maker_no_more" fails 5 "nobody would trust its entries" \
    as taken-maker person revoke ed
small_card second
that "old_kit__still_brings_cards" \
    as cap offload second --kit cam.kit --to camera --roll A002 --anyway

# --- new trustees
cards() {
    for who in ana2 mina nils; do
        as "$who" trustee new --name "$who" --out "cards/$who.card" --no-passphrase || return 1
    done
}
that "new_trustees__have_cards" cards
on_paper mina >paper-of-mina
rm -r homes/mina
that "order__of_trustees" fails 6 "0 of 3 have voted for it" as ed motion trustees cards/ana2.card \
    cards/mina.card cards/nils.card --quorum 2 --dealers ana,bo
id=$(order_of bo trustees)
both() { # VERB...: what the two old ones say, one after the other
    as ana approve "$id" --yes && as bo approve "$id" --yes
}
that "approve__of_the_new_trustees" both
that "approve__deals" both
that "mina__is_back_on_a_bare_machine" from_paper paper-of-mina mina --out cards/mina-2.card
come_in() {
    for one in ana2 mina nils; do # `as` has its own $who
        as ed invite "cards/$one.card" && as "$one" trustee accept "cards/$one.invite" --yes ||
            return 1
    done
}
that "new_trustees__accept" come_in
that "approve__hands_over" both
that "order__is_done" says "have taken over" as ed motion

# --- the makers' word is handed on
as ed --json signers --out word >.voice 2>.err
id=$(field sha256 .voice | cut -c-12)
that "new_trustees__sign_their_voice" as mina approve "$id" --yes
that "another__signs_it" as nils approve "$id" --yes
that "voice__waits_for_those_before" fails 6 "of the 2 previous trustees needed" \
    as ed signers --out word
that "old_trustees__sign_it" both
that "voice__is_handed_on" as ed signers --out word
that "a_festival__is_told_whom_to_ask" fails 7 "Call somebody whom you already know" \
    "$SAFELIGHT" release check word/VOICE.txt --voice filed/VOICE.txt
if command -v ssh-keygen >/dev/null; then
    # Word for word what the festival's sheet says to do without Safelight.
    cp filed/VOICE.txt "$HOME"
    sheet=$(sed -n '/^## When the signers change/,/^## A reply/s/^for /&/p' \
        "$SL_SOURCE/docs/sheets/festival.md")
    (cd word && sh -c "$sheet") >.sheet 2>/dev/null
    that "ssh_keygen__finds_two_good" is "$(grep -c ^Good .sheet)" 2
fi

# --- abroad
that "the_director__types_24_words" \
    says "its trustees are ana2, mina and nils" from_paper paper director --keeper friend
id=$(asks director camera "the cut")
that "taken_share__answers_nothing" fails 3 "no request" as taken-cy approve "$id" --yes
that "a_new_trustee__says_yes" as mina approve "$id" --yes
that "another_new_trustee__says_yes" as ana2 approve "$id" --yes
that "the_director__opens_it" as director unlock camera
rm -r keepers/2
keep stop 1
that "restore__needs_three_of_the_five" as director restore camera/A001 back
that "the_film__is_there_bit_for_bit" same card back
that "restore__has_what_came_later" as director restore camera/A002 back-2
that "that__is_there_too" same second back-2
the_end
