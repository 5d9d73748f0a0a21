#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: at a terminal an invitation is accepted by who has compared its words. Before
# that nothing is kept and no keeper is touched; a no or an interruption leaves all as it was, and
# the same command again goes on. An address that the maker adds is shown once before it is called.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
command -v expect >/dev/null || no_story "no expect here"
command -v python3 >/dev/null || no_story "no python3 here"

# typing KEYS WHO VERB...: at a terminal; KEYS are the answer to the question about the words
typing() {
    keys=$1 who=$2
    shift 2
    expect -c "log_user 0; log_file -a -noappend typed.log; set timeout 60
        spawn $SAFELIGHT --home $work/homes/$who $*
        expect {Do they match?} {sleep 0.3; send -- \"$keys\"} timeout {exit 99} eof {exit 98}
        expect {*recovery record at every keeper*: } {sleep 0.3; send -- "no\\r"; exp_continue} eof
        catch wait result; exit [lindex \$result 3]"
}
everything() { find homes keepers -printf '%p %s %T@\n' | sort; }
# leaves_all KEYS WHO VERB...: exit 130, and no file anywhere was made or changed
leaves_all() {
    everything >.before
    typing "$@"
    is $? 130 && everything | diff .before - && grep -q "nothing was accepted" typed.log
}

that "the_story__has_cards" cast ana bo cy
that "the_story__has_a_production" founding film 2 ana bo cy
that "the_story__has_an_editors_invitation" as maker invite cards/ed.card


# --- who calls weeks later is read the same words
words_for() { # WHO: of their invitation, as the maker's home has them; nothing once they accepted
    as maker --json person list >.people && python3 -c 'import json, sys
for who in json.load(open(".people"))["people"]:
    if who["alias"] == sys.argv[1]:
        print(who.get("invitation_words", ""))' "$1"
}
shown_for() { # WHO: by `accept`, which asks
    typing 'no\r' "$1" "$2" accept "cards/$1.invite"
    tr -d '\r' <typed.log | sed -n 's/.*verification code (invitation): *//p' | tail -n 1
}
that "person_list__has_the_words_that_ana_is_shown" is "$(words_for ana)" "$(shown_for ana trustee)"
that "person_list__has_the_words_that_the_editor_is_shown" is "$(words_for ed)" \
    "$(shown_for ed person)"
that "person_list__has_six_of_them" is "$(words_for ana | wc -w)" 6
that "person_list__shows_them_to_people" \
    says "verification code (their invitation): $(words_for bo)" as maker person list

that "trustee_accept__said_no_to_leaves_nothing" leaves_all 'no\r' ana trustee accept \
    cards/ana.invite
that "trustee_accept__interrupted_leaves_nothing" leaves_all '\003' ana trustee accept \
    cards/ana.invite
that "trustee_accept__by_hand_asks_as_well" leaves_all 'no\r' ana trustee accept \
    cards/ana.invite --out ana.ack
that "trustee_accept__wrote_no_acknowledgement" test ! -e ana.ack
that "trustee_accept__goes_on_with_the_same_words" typing 'yes\r' ana trustee accept \
    cards/ana.invite
shown_before() { # the words come before the question
    tr -d '\r' <typed.log | sed '/Do they match/,$d' | grep -q "verification code (invitation):"
}
that "trustee_accept__shows_six_words_first" shown_before
that "status__has_heard_of_it" says "ana              has accepted" as maker status
that "person_list__has_no_words_once_she_accepted" is "$(words_for ana)" ""
that "person_list__still_has_those_of_another" is "$(words_for bo | wc -w)" 6
that "trustee_accept__again_asks_again" leaves_all 'no\r' ana trustee accept cards/ana.invite
that "trustee_accept__does_not_ask_without_a_terminal" setsid "$SAFELIGHT" --home "$work/homes/bo" \
    trustee accept cards/bo.invite
that "person_accept__said_no_to_leaves_nothing" leaves_all 'no\r' ed person accept cards/ed.invite
that "person_accept__goes_on_with_the_same_words" typing 'yes\r' ed person accept cards/ed.invite
that "the_editor__asks" as ed unlock camera --reason "the cut"
that "person_list__has_no_words_once_the_editor_wrote" is "$(words_for ed)" ""

# --- an address that came later
mkdir keepers/6
that "the_maker__adds_a_keeper" as maker keeper add "k6=$work/keepers/6,device=d6"
mv keepers/6 six
that "a_new_address__is_shown" says "the administrator added keeper 'k6': $work/keepers/6" as ed ls
that "a_folder__does_not_wait_for_the_next_command" sh -c '! grep -q "next command" .heard'
that "it__is_known_to_the_next" says "k6" as ed status
mv six keepers/6
shown_again() { as ed ls 2>&1 | grep -q "added keeper"; }
that "it__is_shown_once" is "$(shown_again && echo again)" ""

the_end
