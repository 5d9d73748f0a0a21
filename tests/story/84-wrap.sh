#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The shoot has ended: is the whole film abroad? First by parcels, and then by carried disks.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/result.sh"
. "$SL_SOURCE/tests/story/sets.sh"

crew() { as laptop "$@" --kit one.kit; }
answers() { # ANSWER MESSAGE [EXPRESSION]
    yields 0 "j.abroad.answer == '$1' and (${3:-True})" as maker send --arrived "$2"
}
calmly() { yields 0 "not any(m.say == 'warning' for m in messages)" "$@"; }
set_up() {
    first_set && as maker kit camera --out one.kit --new-no-passphrase &&
        as maker home abroad --out homes/archive --new-no-passphrase && only ab
}
that "the_story__has_a_production" set_up

# WRAP-1, WRAP-2, WRAP-3
night() { shoot one.kit "A00$1" && crew send --parcels "night$1"; }
that "a_card__is_sent" night 1
that "  and_received" as friend receive night1 received --out first.txt
that "a_second_card__is_sent" night 2
that "  and_a_third" night 3
lost=$(find night2 -type f | sort | tail -1) && mv "$lost" lost.bin && mv night3/* night2
that "a_message__has_every_code_and_the_short_one_the_new" yields 6 \
    "[sum(r.code in m for r in j.rolls if r.state == 'arrived') for m in (j.message, j.message_all)]
     == [1, 2] and j.closing in j.message_all and j.rolls[0].number not in j.message_all" \
    as friend receive night2 received --out second.txt
that "a_lost_parcel__becomes_unwritten" yields 0 \
    "(j.abroad.answer, j.abroad.arrived, j.abroad.cards, j.abroad.lost_parcels) ==
     ('cards-missing', 2, 3, 1) and not hasattr(j, 'again_by_hand')" crew send --arrived second.txt
that "an_older_message__is_refused" yields 3 "said('message-old')" crew send --arrived first.txt
that "a_member__is_told_the_name" answers cards-missing second.txt \
    "j.abroad.missing[0].name == 'A002'"
that "the_next_packing__replaces_the_parcel" crew send --parcels night4
that "  once" yields 0 "j.abroad.lost_parcels == 0" crew send --arrived second.txt
that "  and_the_roll_arrives" as friend receive night4 received --out third.txt
that "parcels__are_one_copy" answers one-copy third.txt

# WRAP-6
that "a_kit__counts_its_own_cards" says "Abroad: 3 of 3 cards from this key" \
    crew send --arrived third.txt
that "  also_in_its_status" yields 0 "j.abroad.arrived == 3 and not hasattr(j.abroad, 'answer')" \
    crew status
mkdir -p far/away
that "a_courier__has_nothing_to_carry" \
    yields 0 "j.all_arrived and j.parcels == 0 and not messages" \
    crew send --parcels far/away/courier --courier

# WRAP-4
only ''
that "the_archive__has_the_parcels" as archive receive --report received
only gh
for step in "lost a" "add $(disk g) --replaces a" "lost b" "add $(disk h) --replaces b" "lost c"; do
    # shellcheck disable=SC2086 # Each step has several arguments.
    that "  and_calmly_runs_keeper_${step%% *}" calmly as archive keeper $step
done
that "  and_repairs" calmly as archive repair
that "  and_reports" calmly as archive receive --report --out filled.txt
only ab
that "two_filled_disks__give_a_calm_yes" answers all-abroad filled.txt \
    "(j.abroad.compared, j.abroad.not_compared, messages) == (['a', 'b'], ['c'], [])"
that "  which_asks_for_a_call" says "call the receiver" as maker send --arrived filled.txt
that "  but_never_from_a_kit" yields 0 "j.abroad.answer == 'own-cards-only'" \
    crew send --arrived filled.txt

# WRAP-5
sed '$d' filled.txt >cut.txt && sed 2d filled.txt >gap.txt
sed 's/AB:ab/AB:ac/' filled.txt >changed.txt
for text in cut gap changed; do
    that "a_message__is_not_whole_$text" answers not-whole $text.txt
done
later() { faketime -f +8d "$SAFELIGHT" --home homes/maker "$@"; }
that "an_old_message__is_no_yes" yields 0 "j.abroad.answer == 'stale'" \
    later send --arrived filled.txt
other_film() {
    as stranger init other --need 1 --locker camera --no-passphrase --keeper "$(disk d)" \
        --keeper "$(disk e)" &&
        copy_key as stranger
}
only de
that "another_film__exists" other_film
that "  and_refuses_the_message" yields 3 "said('message-foreign')" \
    as stranger send --arrived filled.txt
only ac
that "a_card__is_backed_up_later" shoot one.kit A004
that "  and_is_missing" answers cards-missing filled.txt "j.abroad.missing[0].name == 'A004'"

cc -D_GNU_SOURCE -shared -fPIC -o .faults.so "$SL_SOURCE/tests/story/read_faults.c" || exit 1
pull_card() { # Samples take the first 17 reads, so this fails after 80 MiB.
    mkdir half && truncate -s 96M half/C1.MXF &&
        ! LD_PRELOAD="$work/.faults.so" FAULT_CALL=read FAULT_PATH="$work/half/C1.MXF" \
            FAULT_NTH=38 FAULT_ERRNO=19 FAULT_LOG=/dev/null "$SAFELIGHT" --home homes/laptop \
            offload half --kit one.kit --to camera --roll B001 --connected-only &&
        crew offload --forget B001
}
that "a_backup__is_interrupted" pull_card
that "  and_its_name_is_used_again" shoot one.kit B001
update() { only abc && crew send; }
that "  and_the_disks_are_updated" update
only bc
exits 6 "a_message__is_made_on_set" as friend receive --report --out early.txt
that "carried_disks__report_what_is_whole" yields 6 \
    "j.keepers.spare == 1 and sum(hasattr(r, 'code') for r in j.rolls) == 5" \
    as friend receive --report --out carried.txt
that "  but_not_while_they_are_here" yields 5 "said('message-from-here')" \
    as maker send --arrived carried.txt
only a
that "  nor_once_they_are_unplugged" yields 5 "said('message-from-here')" \
    as maker send --arrived carried.txt
that "  and_neither_does_an_earlier_one" yields 3 "said('message-old')" \
    as maker send --arrived early.txt
only bc && rm carried.txt
exits 6 "a_new_message__is_made_abroad" as friend receive --report --out carried.txt
only a
that "an_equal_name__excuses_no_unfinished_roll" answers cards-missing carried.txt \
    "[r.reason for r in j.abroad.missing] == ['unfinished']"
half=$(python3 -c 'import json; print(json.load(open(".json"))["abroad"]["missing"][0]["number"])')
that "  until_it_is_given_up" as maker repair --lost "$half"
that "  and_the_yes_names_it" answers all-abroad carried.txt \
    "[r.number for r in j.abroad.given_up] == ['$half'] and j.abroad.read == ['b', 'c']"
that "  and_a_courier_is_not_sent_for_the_carried_disks" yields 0 "not said('keepers-not-packed')" \
    as maker send --parcels far/away/last --courier

guided() { # GROUPS FILE
    python3 "$SL_SOURCE/tests/story/unplug_disks.py" "$1" "$SAFELIGHT" --home homes/friend \
        receive --report --unplug --out "$2" "$3" "$4"
}
only bc
if long_form; then
    that "disks_unplugged_together__are_one" yields 6 "j.keepers.spare == 0" guided bc together.txt
    that "a_skipped_disk__is_no_spare" yields 6 \
        "(j.keepers.spare, j.keepers.unproved) == (0, ['c'])" guided b skipped.txt
fi
that "each_disk__is_unplugged" yields 6 "j.keepers.spare == 1" guided b,c each.txt
only a
that "  and_the_yes_rests_on_that" answers all-abroad each.txt j.abroad.unplugged
only bc
find keepers/b -type f -size +1M \
    -exec sh -c 'printf damage | dd of="$1" conv=notrunc 2>&1' - {} \; >.said
that "damage_abroad__is_found" yields 6 "j.keepers.incomplete == ['b']" \
    as friend receive --report --out damaged.txt
only a
{ cat each.txt && sed '$s/.\{12\}$//' damaged.txt; } >chat.txt
that "  and_hides_no_newer_message_that_is_cut_off" answers not-whole chat.txt
{ sed '$d' damaged.txt && cat each.txt; } >reply.txt
that "  also_before_it" answers not-whole reply.txt
that "  and_takes_the_yes_back" answers one-copy damaged.txt
that "  for_good" yields 3 "said('message-old')" as maker send --arrived each.txt
only bc
find keepers/c -type f -size +1M -delete
that "damage_on_both_disks__gives_a_message_without_codes" yields 6 \
    "j.keepers.incomplete == ['b', 'c'] and j.closing" as friend receive --report

# RECEIVED-7
ungranted_locker() {
    only def && as stranger init third --need 1 --locker camera --locker sound --no-passphrase \
        --keeper "$(disk e)" --keeper "$(disk f)" &&
        copy_key as stranger &&
        for who in editor archivist; do
            as "$who" person new --name "$who" --out "$who.card" --no-passphrase || return 1
        done &&
        as stranger invite editor.card --grant camera && as stranger invite archivist.card &&
        as archivist person accept archivist.invite --yes &&
        as stranger offload A001 --to sound --roll S001
}
rm -rf homes/stranger
that "a_locker__is_granted_to_nobody" ungranted_locker
that "  so_another_locker's_reader_is_no_key" yields 0 "said('no-key-abroad')" \
    as archivist receive --report
that "a_reader__is_granted_it" as stranger locker grant sound editor.card
that "  but_has_written_nothing" yields 0 "said('no-key-abroad')" as archivist receive --report
has_written() { as editor person accept editor.invite --yes && as editor person words --way-back; }
that "  and_then_does" has_written
that "  and_counts" yields 0 "not said('no-key-abroad')" as archivist receive --report
the_end
