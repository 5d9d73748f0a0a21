#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The wrap of a long film: each set of disks has its own report, and the yes says no more than it
# checks. The disks a and d stay at home.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/result.sh"
. "$SL_SOURCE/tests/story/sets.sh"

answers() { # ANSWER MESSAGE [EXPRESSION]
    yields 0 "j.abroad.answer == '$1' and (${3:-True})" as maker send --arrived "$2"
}
reports() { # DISKS MESSAGE [EXPRESSION [CODE]]: it exits 6 if it leaves out a card that it knows
    only "$1"
    case $1 in ef) code=6 ;; *) code=0 ;; esac
    yields "${4:-$code}" "${3:-True}" as friend receive --report --out "$2" && only ad
}
arrived() { yields 0 "sum(r.parcels == 'arrived' for r in j.parcel_rolls) == $1" as maker status; }
set_up() {
    first_set && as maker kit camera --out one.kit --new-no-passphrase && shoot one.kit A001 &&
        second_set --out two.kit --new-no-passphrase && only def && shoot two.kit A002
}
that "a_film__has_two_sets" set_up

# WRAP-2, WRAP-4
that "the_receiver__reads_both_sets" reports bcef both.txt
that "  and_each_set_alone" reports ef second.txt \
    "sorted(j.keepers.other_sets) == ['a', 'b', 'c']"
that "  in_any_order" reports bc first.txt "sorted(j.keepers.other_sets) == ['d', 'e', 'f']"
only a
that "an_old_disk__does_not_pass_for_the_film" says "1 of 1 cards seen so far" \
    as maker send --arrived first.txt
only d
that "the_other_set__is_asked_for" answers cards-missing first.txt \
    "j.abroad.report_again == ['e', 'f']"
that "  and_is_not_packed" says "enter a message about the other set" \
    as maker send --arrived first.txt
that "two_reports__add_up" answers all-abroad second.txt "j.abroad.read == ['b', 'c', 'e', 'f']"
only a
that "  also_beside_the_old_disk" answers all-abroad second.txt "j.abroad.cards == 2"
that "an_older_report__is_refused" yields 3 "said('message-old')" as maker send --arrived both.txt
that "  and_changes_nothing" answers all-abroad first.txt
cat first.txt both.txt second.txt >chat.txt
only d
that "a_chat__may_have_all_messages" yields 0 \
    "(j.abroad.answer, j.abroad.cards) == ('all-abroad', 2)" as friend send --arrived chat.txt
{ sed '$d' second.txt && cat first.txt; } >piece.txt
that "  but_no_piece_about_another_set" answers not-whole piece.txt

only ''
that "no_disk__is_no_yes" answers no-disk first.txt "j.abroad.cards == 2"
mkdir late && head -c 3000 /dev/urandom >late/C1.wav
exits 7 "a_card__is_copied_without_disks" as maker offload late --to camera --roll A003
only ad
that "  and_is_missing" answers cards-missing second.txt \
    "[r.reason for r in j.abroad.missing] == ['in-spool']"
exits 6 "  until_it_is_sent" as maker send
by_parcels() { # FOLDER: the receiver stores them, and writes FOLDER.txt
    only ad && as maker send --parcels "$1" && only '' &&
        { as friend receive "$1" received --out "$1.txt" || [ -s "$1.txt" ]; } && only ad
}
fill() { only ef && as friend keeper fill e && as friend keeper fill f; }
that "  and_packed" by_parcels night1
that "a_message_about_parcels__keeps_the_disks" answers one-copy night1.txt \
    "(j.abroad.arrived, j.abroad.withdrawn, j.abroad.report_again) == (3, 0, ['e', 'f'])"
that "the_receiver__fills_the_disks" fill
that "  and_reports" reports ef filled.txt
that "  which_gives_a_yes" answers all-abroad filled.txt
that "  and_calls_no_disk_back" yields 0 "j.rotation.bring == []" as maker status
that "older_parcels__are_refused" yields 3 "said('message-old')" as maker send --arrived night1.txt

# WRAP-5
as maker person words --way-back >.said 2>&1
that "a_late_recovery_record__is_no_yes" answers no-recovery-record filled.txt
that "  and_goes_in_parcels" by_parcels night2
that "  which_are_not_enough" answers no-recovery-record night2.txt
that "  until_the_disks_have_it" fill
that "  and_are_read" reports ef record.txt
that "  which_gives_a_yes_again" answers all-abroad record.txt "j.abroad.other_films == []"
as friend receive --report received --out stored.txt >.said 2>&1
that "only_a_report__gives_a_yes" answers parcels-only stored.txt

short_film() { # WHO DISK
    as "$1" init short --need 1 --locker camera --no-passphrase --keeper "$(disk "$2")" \
        --keeper "$(disk g)"
}
only adg
that "a_stranger__shares_a_disk" short_film stranger a
that "  which_must_be_kept" says "Keep the disk 'a': it also holds another film" \
    as maker send --arrived record.txt
that "  unlike_the_other" says "Every card on 'd' is abroad" as maker send --arrived record.txt
cp -R homes/maker homes/both
that "this_key_folder__has_a_second_film" short_film both d
that "  and_names_it" yields 0 \
    "[list(vars(f).values()) for f in j.abroad.other_films] == [['d', 'short'], ['a']]" \
    as both --production film send --arrived record.txt

only ''
mkdir night && head -c 3000 /dev/urandom >night/C1.wav
exits 7 "a_kit__spools_a_card_in_this_key_folder" \
    as both offload night --kit two.kit --to camera --roll A004
only a
that "  which_is_no_yes" yields 0 "j.abroad.answer == 'kit-spool'" \
    as both --production film send --arrived record.txt

# WRAP-2
only ab
that "a_disk__comes_back" as maker ls
only ad
that "  and_cancels_its_report" arrived 2
that "  for_every_answer" answers cards-missing record.txt "j.abroad.report_again == ['b', 'c']"
that "  and_for_ever" yields 5 "said('message-from-here')" as maker send --arrived first.txt
that "it_leaves_again" reports bc again.txt
that "  but_is_marked_as_lost" as maker keeper lost b
that "  so_its_report_is_refused" yields 5 "said('message-counts-lost', keeper='b')" \
    as maker send --arrived again.txt
that "  until_the_mark_is_removed" as maker keeper lost --undo b
that "  and_then_counts" answers all-abroad again.txt

# Reports are ordered by milliseconds, so the time of entering one must be as exact.
cp -R homes/friend homes/quick && cp -R homes/maker homes/prompt && cp -R homes/maker homes/slow
second=$(date -d '+1 minute' '+%F %T')
at() { # FRACTION HOME ARGUMENT...: on a clock that stands still
    fraction=$1 && who=$2 && shift 2
    DONT_FAKE_MONOTONIC=1 faketime -f "$second.$fraction" "$SAFELIGHT" --home "homes/$who" "$@"
}
only bc && cp -R keepers whole && find keepers/b keepers/c -mindepth 3 -type f -delete
that "one_second__has_a_bad_report" yields 6 True at 100 quick receive --report --out bad.txt
cp -R whole/. keepers
that "  and_a_good_one" at 400 quick receive --report --out good.txt
only ad
that "  which_is_entered" at 700 prompt send --arrived good.txt
that "  before_the_bad_one" yields 3 "said('message-old')" at 800 prompt send --arrived bad.txt
that "  and_still_counts" at 900 prompt send --arrived good.txt
cat bad.txt good.txt >mended.txt
that "a_slow_clock__enters_both" at 200 slow send --arrived mended.txt
that "  and_may_paste_them_again" at 300 slow send --arrived mended.txt

cp -R homes/friend homes/hasty
ahead() { only bc && faketime -f +10h "$SAFELIGHT" --home homes/hasty receive --report "$@"; }
that "a_clock__is_ahead" ahead --out ahead.txt
only ad && for who in misled pasting belated; do cp -R homes/maker homes/$who; done
that "  and_its_report_counts" as misled send --arrived ahead.txt

only bc
find keepers/b keepers/c -mindepth 3 -type f -delete
that "emptied_disks__are_reported" reports bc empty.txt "j.arrived == []" 6
that "  after_a_newer_report_on_the_other_set" reports ef newer.txt
that "  which_is_entered_first" answers all-abroad newer.txt
only ''
that "bad_news__is_stored_without_a_disk" answers cards-missing empty.txt
only ad
that "  and_takes_back_only_its_set" answers cards-missing newer.txt \
    "[r.name for r in j.abroad.missing] == ['A001']"
only ad
that "bad_news__seems_older" yields 3 "said('message-old')" as misled send --arrived empty.txt
that "  but_ends_the_yes" yields 0 "j.abroad.answer == 'stale'" as misled send --arrived newer.txt
cat newer.txt ahead.txt >seeming.txt
that "good_news__is_entered_after_the_bad_was_made" yields 0 "j.abroad.answer == 'all-abroad'" \
    as belated send --arrived seeming.txt
that "  and_the_bad_is_refused" yields 3 "said('message-old')" as belated send --arrived empty.txt
that "  but_ends_that_yes_too" yields 0 "j.abroad.answer == 'stale'" \
    as belated send --arrived newer.txt

# WRAP-1
only bc
that "a_corrected_clock__reports_bad_news" yields 6 True as hasty receive --report --out late.txt
only ad && cat late.txt ahead.txt >chat.txt
that "  which_wins_in_one_text" yields 0 "j.abroad.answer == 'cards-missing'" \
    as pasting send --arrived chat.txt
that "  and_if_it_is_entered_first" yields 3 "said('message-old')" \
    as pasting send --arrived ahead.txt
the_end
