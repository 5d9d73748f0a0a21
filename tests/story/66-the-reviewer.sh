#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: the examples of `man safelight-testimony` work as written in a production with
# trustees. A friend abroad and the trustees type them in the order of the page. Dates in the future
# and repeated options are not taken silently.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/printed_sheet.sh"
command -v python3 >/dev/null || no_story "no python3 here"
command -v openssl >/dev/null || no_story "no openssl here"

# Everybody's home is in its default place, because the page names none.
begins() {
    cast ana bo cy && mkdir -p keepers/1 keepers/2 keepers/3 friend/.local/share &&
        cp cards/ed.card friend/claire.card || return 1
    for who in ana bo cy; do
        mkdir -p "$who/.local/share" && mv "homes/$who" "$who/.local/share/safelight" || return 1
    done
}
that "three_trustees__have_contact_files" begins
friend() { "$SAFELIGHT" --home "$work/friend/.local/share/safelight" "$@"; }
friend_answers() { # ANSWER... -- ARGUMENT...
    for word; do
        shift
        set -- "$@" "$word"
        [ "$word" != -- ] || set -- "$@" ../friend/.local/share/safelight
    done
    at_terminal "$@" >.heard
}
reads friend man/testimony.notes
keepers="" trustees="--no-passphrase"
for n in 1 2 3; do keepers="$keepers --keeper k$n=$work/keepers/$n,device=d$n"; done
for who in ana bo cy; do trustees="$trustees --trustee $work/cards/$who.card"; done

that "init__sets_up_the_production" types "init case .*" \
    '--keeper \.\.\.' "$keepers" '--trustee \.\.\.' "$trustees"
for reader in ana bo cy; do
    that "  and_${reader}_accepts" types "trustee accept .*" ana.invite "$work/cards/$reader.invite"
done
reader=friend
if [ -e "$SL_SOURCE/build-page/tell.html" ]; then
    that "record_page__writes_the_page" types "testimony page .*"
fi
that "kit__writes_a_kit" types "kit notes .*" spare.kit "spare.kit --new-no-passphrase"
that "open__asks_the_trustees" types "unlock notes --reason .*"
request=$(grep -oE '[0-9a-f]{8,}' .heard | head -n 1)
for reader in ana bo; do
    that "  and_${reader}_approves" types "approve ID" ID "$request"
done
reader=friend
that "  and_the_locker_opens" types "unlock notes"
head -c 7000 /dev/urandom >friend/memo.ogg
echo 'They came at six.' >typed.txt
that "record_add__takes_a_voice_message" types "testimony add memo.ogg"
that "  and_a_text_with_the_kit" types "testimony add --kit spare.kit" '$' " <$work/typed.txt"
id=$(grep -oE '[0-9a-f]{12}' .heard | head -n 1)
that "record_list__shows_the_text" types "testimony list"
that "  to_the_friend" hears "$id"

# --- input that could be misread
has() { friend --json testimony show "$id" | grep -qF "\"$1\":\"$2\""; }
year=$(date +%Y)
lunar=$((year - 579))-11-26
far=$((year + 36))
sorts() { friend testimony sort "$id" "$@"; }
that "a_script__is_refused_a_year_decades_ahead" fails 2 "is in the future" sorts --date "$far"
that "  and_a_lunar_year" fails 2 "convert a lunar date" sorts --date "$lunar"
that "  as_the_last_day,_too" fails 2 "is in the future" sorts --date 2020-01 --until "$lunar"
that "  and_nothing_is_written" has date ""
that "a_ban_that_ends_in_two_years__is_kept_with_a_warning" fails 0 "in the future" \
    sorts --date 2020-01-01 --until $((year + 2))-01-01
that "  as_it_was_typed" has until $((year + 2))-01-01
unquestioned() { sorts "$@" >.heard 2>&1 && ! grep future .heard; }
that "  and_other_changes_do_not_question_it_again" unquestioned --may nobody
that "today_in_the_far_east__is_not_questioned" unquestioned --date "$(TZ=UTC-14 date +%F)"
declined() {
    ! friend_answers no -- testimony sort "$id" --date "$far" && hears "nothing was written"
}
that "at_a_terminal__an_option_is_questioned" declined
confirmed() { friend_answers yes -- testimony sort "$id" --date "$far" && has date "$far-01-01"; }
that "  and_kept_after_a_yes" confirmed
that "two_acts__are_refused" fails 2 "choose the most serious" sorts --act torture --act arrest
for option in date until who heard summary may to about out for locker kit; do
    that "  and_so_is_--${option}_twice" fails 2 "--$option takes one value" \
        sorts "--$option" one "--$option" another
done
that "  but_not_the_same_value_twice" sorts --act raid --act raid

# --- the rest of the page
on_the_page() { grep -qx "safelight $1" .commands; }
answered() { # a lunar date, declined and converted; two acts, then one
    on_the_page "testimony sort ID" &&
        friend_answers "$lunar" no 2026-05-14 '?' 3,16 6 Setareh Searched. 1 3 -- \
            testimony sort "$id" && has date 2026-05-14 && has act raid
}
that "record_sort__asks_again_for_a_date_in_the_future" answered
mkdir tsa && mkfifo .hold
python3 "$SL_SOURCE/tests/servers/timestamp_authority.py" "$work/tsa" berg tal \
    <.hold >.authorities 2>&1 &
exec 9>.hold
dates() {
    for _ in $(seq 1200); do [ -e tsa/authorities ] || sleep 0.1; done
    cp tsa/authorities friend/.local/share/safelight/ && types "testimony date"
}
that "record_date__dates_it" dates
exec 9>&-
that "record_export__for_a_fund" types "testimony export --for fund --out for-the-fund"
that "  has_the_summary" grep -q Searched. friend/for-the-fund/index.html
that "record_export__for_a_lawyer" \
    types "testimony export --for court --to claire.card --out case.age"
lawyer_reads() {
    "$SAFELIGHT" decrypt -i homes/ed/identity.txt friend/case.age -o case.tar &&
        tar -xf case.tar index.html && grep -q Searched. index.html && grep -q "at six" index.html
}
that "  has_the_summary_and_the_words" lawyer_reads
the_end
