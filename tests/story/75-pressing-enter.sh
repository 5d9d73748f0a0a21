#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a successor who only presses Enter gives a thief nothing and loses nothing, and
# `confirm` later asks the same questions (ASK-1, ASK-2, ASK-3, ASK-4, ASK-7).
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/votes.sh"
. "$SL_SOURCE/tests/story/result.sh"
command -v python3 >/dev/null || no_story "no python3 here"

disk() { mkdir -p "keepers/$1" && echo "$1=$work/keepers/$1,device=$1"; }
only() { # DISK...
    mkdir -p off/drawer/shut
    for d in keepers/*; do [ ! -e "$d" ] || mv "$d" off/drawer/shut; done
    for d; do mv "off/drawer/shut/$d" keepers; done
}
member() {
    newcomer person "$2" && as "$1" invite "cards/$2.card" &&
        as "$2" person accept "cards/$2.invite"
}
shoot() { # KIT ROLL
    tiny_card "$2" && as crew offload "$2" --to camera --roll "$2" --kit "$1.kit" --connected-only
}
types() { # WHO "ARGUMENTS" LINE...: it fails if it is asked more often
    typist=$1 arguments=$2
    shift 2
    # shellcheck disable=SC2086 # a list of arguments
    python3 "$SL_SOURCE/tests/story/terminal.py" answers 80 "$@" -- \
        "$SAFELIGHT" --home "$work/homes/$typist" $arguments >.typed
    typed=$?
    cat .typed
    return "$typed"
}
questions() { # "ABOUT:NAME ..." WHO ARGUMENT...
    wanted=$1 && shift
    yields 0 "sorted(q.about + ':' + q.name.replace(' ', '') for q in j.questions) ==
              sorted('$wanted'.split())" as "$@"
}
replies() { # WHO "ARGUMENTS" NAME=REPLY...
    replier=$1 arguments=$2
    shift 2
    # shellcheck disable=SC2086 # a list of arguments
    with_json 0 as "$replier" $arguments --dry-run && given=$(python3 -c 'import json, sys
ids = {q["name"].split(",")[0]: q["id"] for q in json.load(open(".json"))["questions"]}
print(",".join(ids[a.split("=")[0]] + "=" + a.split("=")[1] for a in sys.argv[1:]))' "$@") &&
        with_json 0 as "$replier" $arguments --reply "$given"
}
blocked() { # WHO "NAME...": exactly these people
    yields 0 "sorted(p.alias for p in j.people if p.revoked) == sorted('$2'.split())" \
        as "$1" person list
}
warns() { yields 0 "said('block-not-spread', name='$2')" as "$1" status; } # WHO NAME
is_calm() { yields 0 "not said('block-not-spread')" as "$1" status; }

# --- revoking asks nothing, and names the disks that must hear of it
prepare() {
    cast ana bo cy &&
        as maker init film --quorum 2 --trustee cards/ana.card --trustee cards/bo.card \
            --trustee cards/cy.card --keeper "$(disk a1)" --keeper "$(disk b1)" \
            --keeper "$(disk c1)" --need 1 --locker camera --no-passphrase &&
        accept ana bo && member maker reza && member maker fay && member maker mina &&
        as maker kit camera --out one.kit --new-no-passphrase && shoot one A1
}
that the_production__has_a_roll prepare
only a1
that revoking_a_member__asks_nothing types maker "person revoke mina"
that "  and_one_disk_of_three_is_not_enough" grep -q "'b1', 'c1'" .typed
that "  as_status_repeats" warns maker mina
only b1
as maker send >/dev/null 2>&1
only c1
that "  until_a_second_disk_has_it" is_calm maker

# --- the successor has only the second set, which the arrested administrator added
second_set() {
    only a1 b1 c1 &&
        as maker keeper add --new-set "$(disk a2)" "$(disk b2)" "$(disk c2)" --out two.kit \
            --new-no-passphrase && only a2 b2 && shoot two A2 &&
        for p in reza ana bo fay; do
            as "$p" keeper choose a2 "$work/keepers/a2" || return 1
        done &&
        member maker spy && appoint reza ana bo
}
that the_thief__invites_a_spy second_set
open="keeper:a2,b2,c2 person:fay person:spy kit:one kit:two"
that settle__asks_only_about_access questions "$open revocation:mina" reza motion settle --dry-run
exits 2 a_reply__needs_its_form as reza motion settle --reply yes
that settle__is_interrupted eval '! types reza "motion settle" yes ^C'
that "  and_changes_nothing" blocked reza mina
that enter__takes_office types reza "motion settle" y "" "" "" "" "" ""
that "  and_shows_no_id" eval '! grep -E "[0-9a-f]{32}" .typed'
that the_revocations__stand blocked reza "maker mina"
exits 5 "  at_the_unconfirmed_disks" as maker kit camera --out late.kit --new-no-passphrase
that the_rest__is_unconfirmed questions "$open" reza confirm
that "  and_so_are_its_rolls" yields 0 \
    "not j.rolls and len(j.revoked_rolls) == 2" as reza status
that the_trusted_disks__are_needed warns reza maker
that "  but_the_advice_is_to_confirm" yields 0 "j.health.next == 'decide'" as reza status
that "  also_in_seized" yields 6 "said('keepers-unconfirmed')" as reza seized maker
that seized__names_confirm_for_an_unconfirmed_key \
    yields 3 "'safelight confirm' in j.error" as reza seized spy
only a1 b1 c1
that the_unread_set__is_not_left_out \
    yields 6 "said('keepers-unconfirmed')" as reza restore --all nothing
that "  and_may_lack_the_revocation" yields 0 "said('keepers-unconfirmed')" as reza status
only a2 b2
that enter__changes_nothing_in_confirm types reza confirm "" "" "" "" ""
that "  so_it_lists_the_same_again" questions "$open" reza confirm
that a_member__cannot_reply eval '! replies ana confirm spy=yes'

that yes__is_written_to_the_disks_that_it_confirms \
    replies reza confirm a2=yes fay=yes two=yes spy=no one=no
that "  so_a_trustee_there_has_one_question_left" questions rolls:one ana confirm
that "  and_the_first_set_is_closed_again" is_calm reza
that the_spy__is_nobody yields 0 "'spy' not in [p.alias for p in j.people]" as reza person list
that a_no__can_be_changed replies reza "confirm --rejected" one=yes

# --- rolls that appear after a revocation get one question
that revoking_a_kit__asks_nothing types reza "kit revoke two"
exits 7 the_kit__goes_on shoot two A3
exits 7 "  with_another_card" shoot two A4
that its_rolls__are_one_question questions rolls:two reza confirm
with_json 0 as reza confirm --dry-run
stale=$(sed 's/.*"questions":\[{"id":"\([0-9a-f]*\)".*/\1/' .json)
shoot two A5 >/dev/null 2>&1
that a_reply__covers_no_later_roll \
    yields 0 "said('question-changed')" as reza confirm --reply "$stale=yes"
that a_typed_yes__trusts_them types reza confirm yes
that "  all" yields 0 "len(j.rolls) == 5 and not j.questions" as reza status
shoot two A6 >/dev/null 2>&1
that reject_all__takes_a_name yields 0 "j.alias == 'two'" as reza confirm --reject-all two

# --- the next successor is asked again about what her predecessor answered
that the_successor__is_replaced_too appoint fay ana bo
that her_yes__is_asked_again \
    questions "keeper:a2,b2,c2 kit:one revocation:two" fay motion settle --dry-run
that "  and_her_no_afterwards" types fay "motion settle" yes yes "" "" ""
that "  where_enter_gives_nothing" questions "person:spy rolls:two" fay confirm
namesake() {
    mkdir other && as twin person new --name spy --out other/spy.card --no-passphrase &&
        as fay invite other/spy.card
}
that a_second_key__gets_the_same_name namesake
that "  which_the_question_says" yields 0 "said('ask-same-name')" as fay confirm
the_end
