#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: at a terminal, a key gets only the passphrase that Safelight generates. An
# existing one may complete an interrupted change, or protect the kit of a new set.
. "$SL_SOURCE/tests/story/tap.sh"
cheap_scrypt
command -v python3 >/dev/null || no_story "no python3 here"

types() { # CODE ANSWER... -- ARGUMENT...
    code=$1 && shift
    for argument; do
        shift && set -- "$@" "$argument"
        [ "$argument" != -- ] || set -- "$@" "$SAFELIGHT"
    done
    python3 "$SL_SOURCE/tests/story/terminal.py" answers 100 "$@" >screen
    is $? "$code" || { cat screen && return 1; }
}
refuses() { # TEXT ARGUMENT...
    text=$1 && shift
    types 2 "$text" "$text" "$text" -- "$@" && grep -q "no passphrase was set" screen
}
shown_words() { grep -xE ' +([a-z]+ ){5}[a-z]+' screen | sort -u | xargs; }
shown_numbers() { grep -xE ' +([0-9]+ ){5}[0-9]+' screen | sort -u | xargs; }
with() { # TEXT ARGUMENT...
    printf '%s\n' "$1" >paper && shift
    "$SAFELIGHT" --passphrase-file=paper "$@"
}
opens() { rm -f p.card && with "$2" --home="$1" person new --name=P --out=p.card; }
new_person="person new --name=P --out=new.card"
chosen="stone river lamp cloud orbit ladder"

# shellcheck disable=SC2086 # several arguments
{
    that "prompt__refuses_what_a_person_chose" \
        types 2 Maryam1370 "$chosen" "1111 1111 1111 1111 1111 1111" -- --home=a $new_person
    that "  and_makes_no_key" test ! -e a/identity.age
    that "prompt__forgives_capitals_and_spaces" \
        types 0 Maryam1370 "#6" typo "#6 carelessly" "#6" -- --home=a $new_person
    words=$(shown_words) && rm new.card
    that "prompt__takes_the_numbers_in_any_digits" \
        types 0 "#6 in Persian" "#6 in Persian" -- --home=b $new_person
    numbers=$(shown_numbers)
}
that "key__opens_with_the_words_of_every_attempt" opens a "$words"
loud=$(echo "$words" | tr '[:lower:]' '[:upper:]' | sed 's/ /  /g')
that "key__opens_as_they_were_typed" opens a "$loud"
that "key__opens_with_the_numbers" opens b "$numbers"

mkdir d1 d2 d3 d4 crew elsewhere
disk() { echo "$1=$work/$1,device=$1"; }
that "film__is_made_with_caps_lock_on" with "$loud" --home=a init film --need=1 --locker=camera \
    --keeper="$(disk d1)" --keeper="$(disk d2)"
that "  and_opens_with_the_paper" with "$words" --home=a locker list
echo "$words" >film
admin="--home=a --passphrase-file=film"
echo "green apples" >own
# shellcheck disable=SC2086
{
    that "spare_key__refuses_a_chosen_one" refuses "$chosen" $admin home abroad --out=spare
    that "spare_key__may_share_the_generated_one" \
        types 0 "$words" "$words" -- $admin home abroad --out=spare
    that "key_on_set__may_not" refuses "$words" $admin home on-set --out=on-set
    that "script__brings_its_own" \
        "$SAFELIGHT" $admin kit camera --out=crew/old.kit --new-passphrase-file=own
    that "kit__takes_no_old_passphrase_before_a_new_set" \
        refuses "green apples" $admin kit camera --out=crew/other.kit
    that "new_set__takes_only_what_opens_the_old_kit" \
        types 0 Maryam1370 "$words" "green apples" "green apples" -- \
        $admin keeper add --new-set "$(disk d3)" "$(disk d4)" --out=crew/new.kit
    that "  and_its_kit_opens" with "green apples" --home=set status --kit=crew/new.kit
    that "second_crew__cannot_choose_one" types 2 "green apples" "zoo zoo zoo zoo zoo zoo" \
        "1370 1371 1372 1373 1374 1375" -- $admin kit camera --out=elsewhere/far.kit
    that "second_crew__keeps_a_generated_one_without_its_kit" \
        types 0 "$numbers" "$numbers" -- $admin kit camera --out=elsewhere/far.kit

    that "change__refuses_a_chosen_one" refuses "green apples" $admin passphrase change
    that "  for_a_kit_too" refuses Maryam1370 --home=set --passphrase-file=own \
        passphrase change --kit=crew/old.kit
    cp -a a changed && "$SAFELIGHT" --home=changed --passphrase-file=film passphrase change \
        --new-passphrase-file=own >.said && cp changed/identity.age a/
    that "change__is_completed_with_the_one_that_it_began_with" \
        types 0 "green apples" "green apples" -- $admin passphrase change
    that "  and_everything_opens" with "green apples" --home=a locker list
}

tests_as() { # WEAK TEXT...
    weak=$1 && shift
    for text; do
        with "$text" --json passphrase test | grep "\"weak\":$weak" || return 1
    done
}
suggested=$("$SAFELIGHT" passphrase suggest)
that "suggest__differs_each_time" test "$suggested" != "$("$SAFELIGHT" passphrase suggest)"
that "test__passes_the_generated_forms" tests_as false "$suggested" "$numbers" \
    "۱۸۱۵ ۱۲۳۵ ۱۳۴ ۱۵۲۴ ۲۹۳ ۹۴۶" "zoo river lamp cloud orbit zoo"
that "test__passes_nothing_else" tests_as true Maryam1370 "seven lamps over the quiet harbour" \
    "zoo zoo zoo zoo zoo zoo" "1 2 3 4 5 6" "1815 1235 134 1524 293 2049" "$suggested zoo" \
    "${suggested% *}" "${suggested% *} 946"
the_end
