#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a director who left without any device types 24 words on a clean machine, with
# a copy of one keeper's folder, and has the film bit for bit. An editor without a keeper sends a
# card, and a trustee answers it.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
command -v python3 >/dev/null || no_story "no python3 here"

# --- a film without trustees, any one of two keepers
mkdir -p homes keepers/1 keepers/2
that "init__leaves_a_way_back" as director init film --need 1 --locker camera --no-passphrase \
    --keeper "a=$work/keepers/1,device=d1" --keeper "b=$work/keepers/2,device=d2" --way-back
on_paper director >paper
that "person_words__shows_24" is "$(as director person words | grep -c '^ *[0-9]*\. [a-z]* ')" 6
that "person_words__are_not_asked_for_in_arguments" leaves 2 as director person words fly fox
small_card card
test_paper() { as director person words --test --words-fd 3 3<paper; }
that "the_phrase__is_tested" test_paper
that "offload__goes_on_as_ever" as director offload card --to camera --roll A001
cp -a keepers/2 copy && rm -r homes/director keepers
that "restore__of_words_alone_wants_a_place" leaves 2 as new person restore
that "restore__comes_back_from_a_copy_of_one_keeper" from_paper paper new --keeper copy
that "restore__has_the_film" as new restore camera/A001 back
that "restore__has_it_bit_for_bit" same card back
sed '1s/^[^ ]*/aple/' paper >wrong
that "restore__of_a_wrong_word_keeps_nothing" leaves 2 from_paper wrong other --keeper copy
that "restore__says_what_was_meant" heard "Did you mean able, apple or maple?"
that "no_home__was_made_then" test ! -e homes/other

# --- people who have no keeper at hand
that "the_story__has_people" production
on_paper ed >paper
rm -r homes/ed
that "an_editor__has_their_card_again" from_paper paper ed --out cards/ed-2.card
that "it__is_the_same_key" is "$(as ed person show cards/ed-2.card | grep recipient)" \
    "$(as ed person show cards/ed.card | grep recipient)"
that "a_trustee__answers_it" says "is a member of this production" as ana invite cards/ed-2.card
that "the_editor__is_back" says "trustees are ana, bo and cy" as ed person accept cards/ed-2.invite
that "the_editor__asks_as_before" as ed unlock camera --reason "the cut"

# --- Typing is hidden at this question, so nobody would notice a capital letter.
answers_with_a_capital() {
    at_terminal yes Yes -- bo trustee accept cards/bo.invite >.heard
    heard "A recovery record is stored"
}
that "accept__stores_a_recovery_record_after_a_capital_yes" answers_with_a_capital
the_end
