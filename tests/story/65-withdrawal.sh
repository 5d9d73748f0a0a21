#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a film was let go by three of five. Its director is forced to take it back, and
# the festival's check does not move. Three who mean it can; one who objects in time stops them, and
# cannot be forced to sign later.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/result.sh"
command -v python3 >/dev/null || no_story "no python3 here"

check() { "$SAFELIGHT" release check "$@" --voice paper/VOICE.txt; }
whole="Signed by the film-makers: 3 of 5 signed. All $(files 3) files are intact."

mkdir night && head -c 100000 /dev/urandom >night/night.mp4
that "the_story__has_cards" cast ana bo cy dee eli
that "the_story__has_a_production" founding film 2 ana bo cy dee eli
that "five__accept" accept ana bo cy dee eli
that "the_festival__is_given_their_voice" as maker signers --out paper
that "withdraw__wants_a_release" fails 2 "no signed list of files" as maker release withdraw night \
    --reason x
that "make__asks" fails 6 "3 of 5 are needed" as maker release make night --film Night --cut final
id=$(sha256sum night/RELEASE.txt | cut -c-12)
for who in ana bo cy; do that "${who}__lets_it_go" as $who approve "$id" --yes; done
that "make__lets_it_go" says "is ready to send" as maker release make night
that "release_check__believes_it" says "$whole" check night

# --- the director is forced
printf 'Please withdraw my film.\n' >forced.txt
that "the_director__writes_a_letter" as maker sign forced.txt --mine
cp forced.txt forced.1.sig night
that "release_check__does_not_move_for_a_letter" says "$whole" check night
rm night/forced.*
that "withdraw__wants_a_reason" fails 2 "--reason TEXT" as maker release withdraw night
that "withdraw__can_be_tried" says "would need 3 signatures" as maker release withdraw night \
    --reason "a mistake" --dry-run
that "withdraw__asks_for_the_reason_at_a_terminal" says "would need 3 signatures" \
    at_terminal forced -- maker release withdraw night --dry-run
that "withdraw__wrote_nothing_then" test ! -e night/WITHDRAWAL.txt
that "withdraw__asks_the_trustees" fails 6 "3 of 5 are needed" as maker release withdraw night \
    --reason "a mistake"
that "withdraw__has_one_reason" fails 2 "already exists, with another reason" \
    as maker release withdraw night --reason b
that "requests__shows_why" says "| # reason: a mistake" as ana requests
that "requests__announces_no_refusal" \
    yields 0 "[t.why_not for t in j.texts if t.purpose == 'withdrawal'] == ['']" as ana requests
id=$(sha256sum night/WITHDRAWAL.txt | cut -c-12)
that "ana__signs_it" as ana approve "$id" --yes
that "withdraw__collects" fails 6 "1 of the 3" as maker release withdraw night
that "release_check__counts_one" says "Not withdrawn: 1 valid signature, 0 objections, 3 needed." \
    check night
that "release_check__still_believes_it" check night

# --- three who mean it
that "bo__signs_it" as bo approve "$id" --yes
that "dee__signs_it" as dee approve "$id" --yes
that "withdraw__holds" says "3 of 5 trustees ask to withdraw" as maker release withdraw night
that "release_check__says_to_tell_the_contacts" fails 7 "is still valid in 14 days" check night

renamed() { # in a copy, as a browser saves them a second time
    rm -rf again && cp -a night again && mv again/WITHDRAWAL.txt "again/WITHDRAWAL (1).txt" &&
        for sig in again/WITHDRAWAL.*.sig; do mv "$sig" "$sig.txt" || return 1; done
}
that "the_story__has_it_under_other_names" renamed
that "release_check__knows_it_by_what_it_says" fails 7 "3 of 5 signers ask to withdraw" check again
sed 's/^# reason: .*/# reason: an earlier one/' night/WITHDRAWAL.txt >again/WITHDRAWAL.txt
that "  even_beside_an_earlier_request" fails 7 "3 of 5 signers ask to withdraw" check again

# --- one objects
exits 5 "object__is_the_trustees" as maker release object night
that "object__can_be_tried" says "nothing was written" as eli release object night --dry-run
that "object__is_one_trustees_word" says "you object to every withdrawal" \
    as eli release object night
that "object__may_be_said_twice" says "already" as eli release object night
that "release_check__is_unmoved_again" says \
    "3 valid signatures, 1 objection, 4 needed. Somebody may have been forced to sign." check night
cp night/OBJECTION.txt . && echo "whatever came by mail" >night/OBJECTION.txt
that "release_check__loses_no_objection_to_a_text_of_its_name" \
    says "3 valid signatures, 1 objection" check night
mv OBJECTION.txt night
that "who_objected__cannot_be_forced_to_sign" fails 5 "would not count" as eli approve "$id" --yes
that "withdraw__wants_one_more" fails 6 "3 of the 4" as maker release withdraw night
if command -v ssh-keygen >/dev/null; then
    that "ssh_keygen__knows_the_objection" sh -c 'ssh-keygen -Y verify -f paper/VOICE.txt -I 5 \
        -n safelight -s night/OBJECTION.5.sig <night/OBJECTION.txt'
else
    skip "ssh_keygen__knows_the_objection" "ssh-keygen is not installed"
fi

# --- who objects on the first day makes a release final
that "cy__objects" as cy release object night
that "withdraw__can_hold_no_more" fails 5 "can no longer be withdrawn" as maker release withdraw \
    night

# --- a withdrawal of another release takes nothing back (WITHDRAW-2)
mkdir day && head -c 1000 /dev/urandom >day/day.mp4
as maker release make day --film Day --cut final >/dev/null 2>&1
id=$(sha256sum day/RELEASE.txt | cut -c-12)
for who in ana bo cy; do as $who approve "$id" --yes >/dev/null 2>&1; done
that "make__lets_another_go" as maker release make day
cp night/WITHDRAWAL* day
that "release_check__knows_whose_withdrawal_it_is" \
    says "Not withdrawn: 0 valid signatures" check day
the_end
