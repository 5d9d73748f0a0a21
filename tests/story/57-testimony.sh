#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a summons is told with a kit, with a voice memo, and in what the page makes.
# No word of it stays where it was told. A friend abroad sorts it, authorities date it, and a court
# that has only openssl finds it unaltered; what its author has not allowed stays with the friend.
# And who is later forced to deny it has said so before: two trustees open that statement alone.
# tests/page/test_testimony_year.py plays all of that by the calendar, and with a browser.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/calendar.sh"
command -v python3 >/dev/null || no_story "no python3 here"
command -v openssl >/dev/null || no_story "no openssl here"

begins() {
    mkdir -p homes keepers/1 keepers/2 keepers/3 set &&
        abroad init case --keeper "k1=$work/keepers/1,device=d1" --need 1 --no-passphrase \
            --keeper "k2=$work/keepers/2,device=d2" --keeper "k3=$work/keepers/3,device=d3" \
            --locker camera --locker notes &&
        copy_key abroad &&
        abroad kit notes --out spare.kit --new-no-passphrase
}
that "a_friend_abroad__has_a_locker_for_it" begins
kit() { "$SAFELIGHT" --home "$work/set/home" testimony "$@" --kit spare.kit; }
known() { # FIELD [NUMBER]: of the texts that are read abroad, by the beginning of their words
    abroad --json testimony list 2>/dev/null | python3 -c '
import json, sys
for line in json.load(sys.stdin)["told"]:
    if line["text"].startswith(sys.argv[2]):
        print(line[sys.argv[1]])' "$1" "$2"
}

# --- told
typed() { printf 'They called my mother in.\n' | kit add >.said && grep -q "was submitted" .said; }
that "with_a_kit__what_is_typed" typed
head -c 5000 /dev/urandom >"Ana's summons.JPG"
head -c 7000 /dev/urandom >memo.ogg
with_files() { kit add "Ana's summons.JPG" memo.ogg >.said && grep -q "delete it yourself" .said; }
that "with_a_kit__a_photograph_and_a_voice_memo" with_files
that "  they_get_a_packing_list" is "$(find set/home -name '*.list' | wc -l)" 1 # PLIST-1
no_word_stays() {
    # shellcheck disable=SC2251 # none of these may be found
    ! grep -rqaE "my mother|Ana's|summons|memo\.ogg" set keepers spare.kit
}
that "  and_no_word_of_it_stays" no_word_stays
that "  nor_can_the_kit_read_it" fails 5 "cannot read testimony" kit list

recipient=$(abroad --json locker list | python3 -c '
import json, sys
for one in json.load(sys.stdin)["lockers"]:
    if one["locker"] == "notes":
        print(one["recipient"])')
from_the_page() { # what tell.html makes: a tar, sealed to the locker
    mkdir page && printf 'چه شد؟ آمدند.' >page/text.txt && cp memo.ogg page/1.ogg &&
        tar --format=ustar -C page -cf page.tar text.txt 1.ogg &&
        "$SAFELIGHT" encrypt -r "$recipient" page.tar -o came.age &&
        abroad testimony add came.age && is "$(known text چه)" 'چه شد؟ آمدند.'
}
that "from_the_page__a_text_and_a_memo" from_the_page
as_letters() { # pasted into a mail, with what mail adds
    printf 'A short one.' >text.txt && tar --format=ustar -cf short.tar text.txt &&
        { echo "Hello," && "$SAFELIGHT" encrypt --armor -r "$recipient" short.tar |
            sed 's/^/> /'; } |
        abroad testimony add - && is "$(known text 'A short')" 'A short one.'
}
that "from_the_page__as_letters_in_a_mail" as_letters
two_in_a_chat() { # as a messenger saves it, with CRLF
    for who in Laleh Nima; do
        printf '%s here.' "$who" >text.txt && tar --format=ustar -cf short.tar text.txt &&
            echo "[14.05.26, 10:02] $who:" && "$SAFELIGHT" encrypt --armor -r "$recipient" short.tar
    done | sed 's/$/\r/' >chat.txt
    abroad testimony add chat.txt &&
        is "$(known text Laleh) $(known text Nima)" "Laleh here. Nima here."
}
that "two_letters_in_one_chat__are_two_texts" two_in_a_chat
pasted() { # from a chat, with a mark that turns a line around, and saved by Notepad
    printf '\357\273\277From a chat.\r\n\342\200\256gpj.exe\r\n' |
        iconv -f UTF-8 -t UTF-16LE >pasted.txt && fails 0 "U+202E, in line 2" kit add pasted.txt &&
        is "$(known text From | tr '\n' ' ')" "From a chat. gpj.exe "
}
that "a_pasted_text__loses_what_cannot_be_seen" pasted
"$SAFELIGHT" encrypt -r "$(as eve --json person new --name Eve --out eve.card --no-passphrase |
    sed 's/.*"recipient":"\([^"]*\)".*/\1/')" page.tar -o other.age
that "what_is_for_others__is_said" fails 5 "encrypted to another locker" \
    abroad testimony add other.age
nothing_lies_in_memory() { ! grep -rqaF آمدند /dev/shm 2>/dev/null; }
that "  and_nothing_lies_in_memory" nothing_lies_in_memory

# --- sorted
id=$(known id "They called")
sorted() {
    at_terminal 1405-02-24 '?' 12 Setareh Summoned. 1 1 -- ../abroad testimony sort "$id" >.said &&
        is "$(known date They) $(known act They) $(known may They)" "2026-05-14 threat-family court"
}
that "abroad__sorted_by_answers" sorted
with_its_files() {
    memo=$(known id چه)
    at_terminal '?' '?' 1 '?' Visited. 1 3 1 -- ../abroad testimony sort "$memo" >.said &&
        is "$(known may چه)" court,fund,files
}
that "  and_of_files_their_author_is_asked_besides" with_its_files
that "not_asked__not_shown" fails 5 "has not allowed a funder, a festival" \
    abroad testimony export "$id" --for fund --out fund

# --- dated
authorities() { # NAME[=FAULT]...
    rm -rf tsa && mkdir tsa && rm -f .hold && mkfifo .hold
    python3 "$SL_SOURCE/tests/servers/timestamp_authority.py" "$work/tsa" "$@" \
        <.hold >.authorities 2>&1 &
    exec 9>.hold
    for _ in $(seq 1200); do
        [ -e tsa/authorities ] && cp tsa/authorities abroad/authorities && return 0
        sleep 0.1
    done
    cat .authorities
    return 1
}
that "authorities__that_lie_in_every_way" authorities liar=imprint odd=stranger off=status \
    huge=large old=nonce mute=silent
that "  date_nothing" fails 6 "nothing was timestamped" abroad testimony date
that "one_authority__alone" authorities berg liar=imprint
that "  counts_with_a_second" fails 6 "needs a second timestamp" abroad testimony date # DATED-5
that "  and_is_no_date" test "$(known dated They)" = 0
that "two_authorities" authorities berg tal
# as Notepad saves it
{ printf '\357\273\277' && sed 's/ /\t/; s/$/\r/' tsa/authorities; } >abroad/authorities
that "  and_two_clocks" calendar
in_days() { # DAYS HOME WORD...: on a machine whose clock is so far ahead
    days=$1 home=$2
    shift 2
    DAY=$days LD_PRELOAD=$work/later.so "$SAFELIGHT" --home "$work/$home" "$@"
}
echo 400 >tsa/tal/day # DATED-6
that "one_that_is_a_year_ahead__does_not_count" fails 6 "'tal' is ignored" abroad testimony date
that "  nor_one_that_is_behind" fails 6 "'berg' is ignored" in_days 400 abroad testimony date
rm tsa/tal/day
printf 'Last year.' >last.txt
that "a_kit_whose_clock_is_set_back__tells" in_days -365 set/home testimony add last.txt \
    --kit spare.kit
that "where_this_machine_is_wrong__they_date_all_of_it" fails 0 "set the clock" \
    in_days 30 abroad testimony date
by_their_clock() {
    dated=$(known dated Last) now=$(date +%s)
    [ "$dated" -le "$now" ] && [ "$dated" -gt $((now - 86400)) ] &&
        [ "$(known day Last)" != "$(known day They)" ]
}
that "  by_their_clock,_whatever_a_text_claims" by_their_clock
that "  once" says "already timestamped" abroad testimony date
that "  and_it_is_shown" test "$(known dated They)" -gt 1700000000
exec 9>&-

# --- shown, and checked by somebody who has openssl alone
court() {
    sort_it() { abroad testimony sort "$1" --heard self --may court >/dev/null; }
    sort_it "$(known id 'چه')" && abroad testimony export --for court --out court &&
        is "$(find court -name '*.bin' | wc -l)" 3 && ! grep -rqa "A short" court
}
that "for_a_court__what_its_authors_allow" court
checks() { env -i PATH=/usr/bin:/bin ROOTS="$work/tsa/root.pem" sh "$1/check.sh"; }
right() { checks court >.checked && is "$(grep -c ': unaltered' .checked)" 3 &&
    is "$(grep -c 'says' .checked)" 6; }
that "  check.sh__says_since_when" right
that "  but_not_where_nobody_knows_them" fails 1 "nobody whom this machine knows" sh court/check.sh
altered() { # one bit of each file that is checked
    find court -type f ! -name '*.html' ! -name '*.csv' ! -name check.sh ! -name '*.pem' >.files
    while read -r file; do
        case $file in
        *.tsr) at=116 ;; # in the signed hash; the middle is an unsigned, unused copy of the root
        *) at=$(($(stat -c %s "$file") / 2)) ;;
        esac
        rm -rf other && cp -r court other && flip "other/${file#court/}" "$at"
        checks other >.checked && is "$(grep -c says .checked)" 6 && {
            echo "$file: nobody notices"
            return 1
        }
    done <.files
    [ "$(wc -l <.files)" -gt 8 ]
}
that "  and_notices_any_bit" altered
forged() { # COMMAND: somebody does this in a copy
    rm -rf other && cp -r court other && (cd other && eval "$1") && fails 1 WRONG checks other
}
that "  a_text_that_was_added" forged 'mkdir 9 && echo "I confess." >9/text.txt'
that "  a_text_without_its_proof" forged 'rm 1/text.bin && echo "I confess." >1/text.txt'
that "  a_file_that_was_taken_out" forged 'rm ./*/1.ogg'
that "  a_folder_with_nothing_in_it" forged 'rm -r [0-9]*'
one_signature_twice() {
    rm -rf other && cp -r court other && cp other/dates/1/1.tsr other/dates/1/2.tsr &&
        fails 1 "one authority alone" checks other
}
that "  and_one_authority_that_stands_there_twice" one_signature_twice
from_the_project() { env ROOTS=tsa/root.pem sh "$SL_SOURCE/src/jobs/testimony/check.sh" court; }
that "the_projects_own_script__checks_a_folder" from_the_project
for_a_lawyer() { # a second export: sealed, and the same
    abroad testimony export --for court --to eve.card --out case.age &&
        "$SAFELIGHT" decrypt -i homes/eve/identity.txt case.age -o case.tar && mkdir lawyer &&
        tar -C lawyer -xf case.tar &&
        diff -r court lawyer
}
that "for_a_lawyer__one_sealed_file_has_the_same" for_a_lawyer
undated() {
    printf 'Today.' >today.txt && abroad testimony add today.txt &&
        abroad testimony sort "$(known id Today)" --heard self --may court &&
        fails 0 "1 exported without a timestamp" abroad testimony export --for court --out early
}
that "what_has_no_date__is_said_by_the_export" undated

# --- a film of 20 GB
peak() { # MIB: KiB of memory that it takes to tell a film of so many
    truncate -s "$1M" film.mp4 && most_memory \
        "$SAFELIGHT" --home "$work/set/home" --low-memory testimony add film.mp4 --kit spare.kit
}
flat() { small=$(peak 64) && large=$(peak 256) && [ "$large" -lt $((small + 65536)) ]; }
that "a_film__flows_by" flat
no_room() { # 20 GB more than the disk has; nothing of it is read
    truncate -s $(($(df -k --output=avail . | tail -n 1) + 20000000))K film.mp4 &&
        fails 1 "is too large" abroad testimony add film.mp4 --for eve.card
}
that "  and_as_a_statement_is_refused_where_it_has_no_room" no_room
rm film.mp4

# --- planted with a kit that was seized, and taken back
taken_back() {
    abroad kit notes --out lost.kit --name lost --new-no-passphrase && abroad kit revoke lost &&
        printf 'Planted.' >planted.txt &&
        in_days -365 police testimony add planted.txt --kit lost.kit &&
        abroad testimony export --for court --out later && ! grep -rqa Planted later
}
that "what_a_revoked_kit_tells__is_in_no_export_without_a_review" taken_back

# --- said before: March, and June
said_before() { # by whom the film has trustees; nobody but them opens it
    rm -rf keepers homes && production && authorities berg tal &&
        cp abroad/authorities homes/maker && cp abroad/authorities homes/ed &&
        printf 'I take part freely.' >said.txt &&
        ! at_terminal no -- maker testimony add said.txt --for trustees --to sound >.said &&
        grep -q "The safest" .said &&
        at_terminal yes -- maker testimony add said.txt --for trustees --to sound
}
that "a_statement_for_trustees__in_march,_after_a_yes" said_before
that "  dated_while_nobody_reads_it" says "testimonies timestamped: 1" as maker testimony date
exec 9>&-
that "  nor_does_the_editor" says "and the trustees can unlock it" as ed testimony list
statement=$(as ed testimony list 2>&1 | sed -n 's/.*safelight unlock \(text-[0-9a-f]*\).*/\1/p')
opened() {
    as ed unlock "$statement" --reason "she denies it on television" &&
        id=$(as ana --json requests | sed 's/.*"request":"\([0-9a-f]*\)".*/\1/') &&
        as ana approve "$id" && as bo approve "$id" && as ed unlock "$statement"
}
that "in_june_two_trustees__open_it" opened
in_court() {
    id=$(as ed --json testimony list | sed 's/.*"id":"\([0-9a-f]*\)".*/\1/') &&
        as ed testimony sort "$id" --heard public --may court &&
        as ed testimony export "$id" --for court --out june && test -s june/1/text.entry &&
        checks june >.checked && is "$(grep -c 'exists since' .checked)" 2
}
that "a_court__finds_it_older_than_the_denial" in_court
verifies() { "$SAFELIGHT" testimony verify "$1" --roots tsa/root.pem; }
that "  and_so_does_record_verify" is "$(verifies june | sort)" "$(sort .checked)"
for at in 0 40 100 300 370; do
    rm -rf other && cp -r june other && flip other/1/text.entry $at
    that "  but_not_with_byte_${at}_altered" fails 1 WRONG checks other
    that "    nor_does_record_verify" fails 4 WRONG verifies other
done

fits_a_sheet() { # A4 has 72 lines of 110 letters, at 9 points
    python3 -c '
import sys, textwrap
lines = open(sys.argv[1], encoding="utf-8")
sys.exit(sum(len(textwrap.wrap(line, 110)) or 1 for line in lines) > 72)' "$SL_SOURCE/docs/$1.md"
}
for sheet in sheets/record sheets/statement fa/record fa/statement; do
    that "$sheet.md__fits_a_sheet" fits_a_sheet $sheet
done
the_end
