#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: consent that was withdrawn is not exported, whichever keepers are away or
# rolled back (TELL-13, TELL-14, TELL-15), and an unreviewed addition holds its testimony back.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/result.sh"
command -v python3 >/dev/null || no_story "no python3 here"

set_up() {
    mkdir -p homes keepers/a keepers/b keepers/c keepers/d &&
        as maker init case --need 1 --locker notes --no-passphrase \
            --keeper "a=$work/keepers/a,device=a" --keeper "b=$work/keepers/b,device=b" \
            --keeper "c=$work/keepers/c,device=c" --keeper "d=$work/keepers/d,device=d" &&
        copy_key as maker &&
        as friend person new --name Friend --out friend.card --no-passphrase &&
        as maker invite friend.card --grant notes && as friend person accept friend.invite --yes
}
only() { # KEEPERS: these answer, and no others
    for name in a b c d; do
        case $1 in
        *$name*) [ -d "keepers/$name" ] || mv "$name.away" "keepers/$name" ;;
        *) [ ! -d "keepers/$name" ] || mv "keepers/$name" "$name.away" ;;
        esac
    done
}
add() { # TEXT [OPTION...]: prints its id
    echo "$1" >text.txt
    shift
    as maker testimony add text.txt "$@" 2>/dev/null | grep -oE '[0-9a-f]{12}' | head -n 1
}
allow() { as maker testimony sort "$1" --heard self --may "${2:-court}"; }
export_by() { # WHO [OPTION...]
    who=$1
    shift
    rm -rf out
    as "$who" testimony export --for court --out out "$@"
}
has() { export_by "$1" && grep -rq "$2" out; }
lacks() { export_by "$1" && ! grep -rq "$2" out; }
heard() { grep -qF -- "$1" .heard; }

that "the_story__has_a_production" set_up
that "one_text__is_always_allowed" allow "$(add "The office was searched.")"
id=$(add "They came at night.")
that "another__is_allowed_for_now" allow "$id"

# --- a majority, and half
only ab
that "a_withdrawal_at_half__is_no_success" \
    fails 6 "only 2 of 4 keepers have it" as friend testimony sort "$id" --may nobody
that "  and_names_who_lacks_it" heard "'c', 'd'"
that "  but_it_is_written" lacks friend "at night"
that "other_details__need_no_majority" as friend testimony sort "$id" --who A
only abc
that "at_more_than_half__it_succeeds" as friend testimony sort "$id" --may nobody
only d
that "an_export_from_less_than_half__is_refused" fails 6 "only 1 of 4 keepers" export_by maker
that "  and_writes_nothing" test ! -e out
says_incomplete() {
    export_by maker --incomplete && grep -q "is incomplete" out/index.html &&
        grep -q "is incomplete" out/incomplete.txt
}
that "  unless_it_says_that_it_is_incomplete" says_incomplete
only cd
that "an_export_from_half__sees_the_withdrawal" lacks maker "at night"
names_the_silent() {
    leaves 0 export_by maker --incomplete && heard "keeper 'a' does not answer" &&
        heard "keeper 'b' does not answer" && [ ! -e out/incomplete.txt ]
}
that "  and_names_the_silent_keepers" names_the_silent

# --- less consent than before
only abcd
that "consent__can_be_given_again" allow "$id" court,fund
only a
that "taking_some_of_it_back__is_a_withdrawal" fails 6 "only 1 of 4" allow "$id" fund
that "  also_when_it_is_repeated" fails 6 "only 1 of 4" allow "$id" fund

# --- no keeper at all
only abcd
that "consent__is_given_a_third_time" allow "$id"
only none
that "without_any_keeper__a_withdrawal_is_written" \
    fails 6 "the id could not be checked" as friend testimony sort "$id" --may nobody
only abcd
that "  and_goes_out_with_the_next_command" as friend send
that "  and_counts_in_another_home" lacks maker "at night"
given_again() { allow "$id" && has friend "at night"; }
that "  until_the_author_consents_again" given_again

# --- a text that the keepers at hand lack
only ab
new=$(add "They took my passport.")
that "a_new_text__is_allowed" allow "$new"
only cd
that "where_it_is_not_seen__a_withdrawal_is_written" \
    fails 6 "the id could not be checked" as friend testimony sort "$new" --may nobody
only abcd
that "  and_counts" lacks maker passport
that "  and_reaches_the_other_keepers" as friend send
unsorted=$(add "They asked for names.")
only none
that "what_is_written_unseen" fails 6 "could not be checked" allow "$unsorted"
only abcd
that "  allows_nothing" lacks maker "for names"

# --- every keeper is rolled back before this home looks again
cp -a keepers before
that "a_withdrawal__succeeds" as maker testimony sort "$id" --may nobody
mv keepers after && mv before keepers
that "after_a_rollback__the_export_is_refused" fails 6 "are known to exist" export_by maker
rm -rf keepers && mv after keepers

# --- emptied keepers
cp -a keepers full && cp -a homes homes.full && rm -r keepers/a/*/s/*
only ad
that "an_emptied_keeper__is_not_counted" fails 6 "only 1 of 4 keepers" export_by friend
that "  nor_the_next_time" fails 6 "connect more of these keepers: 'b', 'c'" export_by friend
only abd
that "  so_that_two_others_are_needed" lacks friend "at night"
only abcd
rm -r keepers/b/*/s/* keepers/c/*/s/*
that "an_emptied_majority__stops_the_export" fails 6 "were emptied" export_by friend
refill() { as maker keeper fill a && as maker keeper fill b && export_by friend; }
that "  until_enough_are_refilled" refill
rm -rf keepers homes && mv full keepers && mv homes.full homes

# --- lost keepers
only a
two_lost() { as maker keeper lost c && as maker keeper lost d; }
that "two_keepers__are_marked_lost" two_lost
that "  which_hides_no_unread_majority" fails 6 "keeper lost --asked" export_by maker # ARREST-7
that "  until_that_is_confirmed" as maker keeper lost --asked
that "  so_that_one_is_half" lacks maker "at night"
only ab
that "  and_two_are_a_majority" as maker testimony sort "$new" --may nobody

# --- a correction
that "consent__is_given_once_more" allow "$id"
correction=$(add "It was in the morning." --about "$id")
waits() {
    yields 6 "j.amended == 1 and [(h.id[:12], h.reason) for h in j.ask_again] ==
        [('$id', 'addition-unreviewed')]" export_by maker && ! grep -rq "at night" out
}
that "an_unreviewed_addition__holds_the_testimony_back" waits # TELL-18
that "  also_if_it_is_named" fails 5 "testimony sort $correction" export_by maker "$id"
second=$(add "Do not show my account." --about "$correction")
that "an_addition_to_the_addition" as maker testimony sort "$correction" --may nobody
that "  holds_it_back_too" waits
keeps_quiet() {
    as maker testimony sort "$second" --may nobody && leaves 0 export_by maker &&
        grep -rq "at night" out &&
        heard "but is not in this export" && ! grep -q "correction" out/index.html
}
that "one_whose_author_said_no__is_named_to_the_exporter_alone" keeps_quiet

# --- the footage's locker (TELL-17)
film() {
    mkdir keepers/x keepers/y &&
        as director init film --need 1 --locker camera --no-passphrase \
            --keeper "x=$work/keepers/x,device=x" --keeper "y=$work/keepers/y,device=y" &&
        as director home abroad --out spare-key --new-no-passphrase &&
        as director kit camera --out cam.kit --new-no-passphrase &&
        camera=$(as director --json locker list | grep -oE 'age1[a-z0-9]{58}') &&
        tar -cf - text.txt | as director encrypt -r "$camera" >from-a-page.age
}
needs_notes() { fails 2 "safelight locker new notes" "$@"; }
that "a_film__has_only_an_empty_locker_for_footage" film
that "a_text__does_not_go_there" needs_notes as director testimony add text.txt
that "  nor_from_a_kit" needs_notes as crew testimony add text.txt --kit cam.kit
that "  nor_from_a_page_for_that_locker" needs_notes as director testimony add from-a-page.age
that "  and_no_such_page_is_made" needs_notes as director testimony page --out page.html
follow_advice() {
    as director locker new notes && as director kit notes --out notes.kit --new-no-passphrase &&
        as crew testimony add text.txt --kit notes.kit &&
        as director testimony add text.txt from-a-page.age &&
        yields 0 "[t.locker for t in j.told] == ['notes'] * 3" as director testimony list
}
that "the_advised_locker__gets_them_all" follow_advice

the_end
