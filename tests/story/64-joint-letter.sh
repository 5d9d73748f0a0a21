#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a joint letter and all that goes wrong with one. Names are sealed with stock
# age, as docs/format/joint.md says, and arrive as mail leaves them. Nobody is opened or printed
# beneath the number. The same story with the page, in browsers, is tests/page/test_joint_letter.py.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
for tool in python3 age age-keygen; do
    command -v $tool >/dev/null || no_story "no $tool here"
done

sent() { python3 "$SL_SOURCE/tests/story/mailed_texts.py" "$@"; }
count() { "$SAFELIGHT" letter names "$@"; }
names() { as maker letter names "$@"; }
makes() { as maker letter make appeal.txt --at 50 --out out "$@"; }
id_of() { sha256sum "$1" | cut -c-12; }
key_of() { sed -n '$s/.*: //p' "$1"; }
# sign NAME REACH [LETTER [KEY]]: LETTER-2, with age alone
sign() {
    letter=${3:-out/LETTER.txt}
    { printf '%s\n' "$1" "$2" "$(sha256sum <"$letter" | cut -c-64)" && cat /dev/zero; } |
        head -c 2048 | age -a -r "${4:-$(key_of "$letter")}"
}
folder() { rm -rf "$1" && mkdir "$1" && cp out/LETTER.txt "$1"; }
counts() { # FOLDER SEALED DAMAGED
    count "$1" --json >.counted 2>.warned
    is "$(field sealed .counted) $(field damaged .counted)" "$2 $3"
}
ids() { # FOLDER CONDITION: of the names n of which Python says so
    names "$1" --list --json 2>.warned | python3 -c 'import json, sys
print(*(n["id"] for n in json.load(sys.stdin)["names"] if eval(sys.argv[1])))' "$2"
}
each() { # FOLDER OPTION CONDITION WORD...
    place=$1 words=""
    for id in $(ids "$1" "$3"); do words="$words $2 $id"; done
    shift 3
    # shellcheck disable=SC2086 # a list of words
    [ -n "$words" ] && names "$place" $words "$@"
}

# --- founded for this letter alone
founds() {
    cast ana bo cy && mkdir keepers/1 keepers/2 &&
        as maker init appeal --quorum 2 --trustee cards/ana.card --trustee cards/bo.card \
            --trustee cards/cy.card --keeper "a=$work/keepers/1,device=a" \
            --keeper "b=$work/keepers/2,device=b" --need 1 --locker names --no-passphrase &&
        accept ana bo cy
}
that "the_story__has_a_production" founds
printf '\357\273\277Let them work.\r\n\r\nبگذارید کار کنند. </script>' >appeal.txt
film() {
    as ed init film --keeper "a=$work/keepers/1,device=a" --keeper "b=$work/keepers/2,device=b" \
        --need 1 --locker camera --no-passphrase &&
        fails 5 "its own production" as ed letter make appeal.txt --at 50 --out out
}
that "make__is_not_for_the_production_of_a_film" film
that "make__wants_a_number" fails 2 "--at NUMBER" as maker letter make appeal.txt --out out
that "make__wants_more_than_one" fails 2 "2 to 1000" makes --at 1
that "make__wants_a_folder" fails 2 "--out DIR" as maker letter make appeal.txt --at 50
that "make__takes_no_option_of_names" fails 2 "cannot be used with" makes --list
that "make__wants_a_text" fails 2 "the text is empty" as maker letter make - --at 50 --out out
that "make__can_be_tried" fails 0 "nothing was written" makes --dry-run
that "make__wrote_nothing_so_far" test ! -e out

# --- a letter whose key is the police's
age-keygen -o police.key 2>/dev/null && police=$(age-keygen -y police.key)
printf 'Let them work.\n\n# printed with 50 names or more: %s\n' "$police" >theirs.txt
that "make__takes_no_key_from_a_text" fails 2 "line 3 of the joint letter already states" \
    as maker letter make theirs.txt --at 50 --out out
that "make__asks_the_trustees" fails 6 "have been asked to sign" makes
that "make__writes_no_page_before_they_have" test ! -e out/letter.html
that "a_seized_publisher__asks_for_it_all_the_same" as maker sign theirs.txt
that "requests__says_whose_key_it_is_not" says "not your locker's key" as ana requests
that "approve__does_not_sign_it" fails 5 "not your locker's key" as ana approve \
    "$(id_of theirs.txt)" --yes # LETTER-4
that "approve__does_not_sign_it_by_hand" fails 5 "not your locker's key" as ana approve \
    --in theirs.txt --out theirs.1.sig --yes

# --- the true one
that "ana__signs_the_letter" as ana approve "$(id_of out/LETTER.txt)" --yes
that "make__waits_for_two" fails 6 "1 of the 2" makes
that "bo__signs_the_letter" as bo approve "$(id_of out/LETTER.txt)" --yes
if "$SAFELIGHT" trustee page --out - >/dev/null 2>&1; then
    page() {
        makes --json >.made &&
            is "$(field page_digits .made | tr -d ' ')" "$(sha256sum out/letter.html | cut -c-32)"
    }
    that "make__writes_the_page_and_its_digits" page
    cp -a keepers keepers-before && cp -a homes homes-before && mv out/letter.html first.html
    same_page() { # LETTER-10
        as cy approve "$(id_of out/LETTER.txt)" --yes && page && cmp first.html out/letter.html
    }
    that "make__writes_the_same_page_when_more_have_signed" same_page
    rm -rf keepers homes out/LETTER.3.sig && mv keepers-before keepers && mv homes-before homes
else
    that "make__says_that_it_has_no_page" fails 3 "without the browser pages" makes
fi
that "make__leaves_a_letter_that_went_out" fails 2 "a different text or minimum" makes --at 40
that "the_letter__ends_with_its_promise" grep -qx "# printed with 50 names or more: age1.*" \
    out/LETTER.txt # LETTER-1

# --- a text that a mail program broke: LETTER-6
sign "Ana Lima" "ask Bo" >one.txt
folder all && cp one.txt all
for way in $(sent whole); do
    folder came && sent "$way" <one.txt | tee "all/$way" >came/it
    that "names__finds_one_$way" counts came 1 0
done
that "names__counts_it_once_in_all_these_ways" counts all 1 0
folder came && for way in quoted_twice as_a_file as_a_file attached_as_a_file in_one_line; do
    sign "$way" "ask Bo" | sent "$way"
done >came/all-in-one
[ ! -e out/letter.html ] || cp out/letter.html "came/letter (1).html"
that "names__finds_files_and_texts_in_one_file" counts came 5 0
sed '30y/ABCDEFGHIJKLMNOPQRSTUVWXYZ/BCDEFGHIJKLMNOPQRSTUVWXYZA/' one.txt >all/changed
that "names__counts_a_copy_with_other_letters_once" counts all 1 0
for way in $(sent broken); do
    folder came && sent "$way" <one.txt >came/it && sign Bo "ask Ana" >>came/it
    that "names__does_not_count_one_${way}_and_counts_the_next" counts came 1 1
done
that "names__says_which_file_and_what_helps" fails 6 "'came/it' contains 1 encrypted text" \
    count came
folder came && echo hello | age -r "$police" >came/short.age && : >came/empty && mkfifo came/pipe
ln -s /dev/zero came/link && truncate -s 200M came/film.mp4
others() { counts came 0 1 && is "$(field others .counted)" 4; }
that "names__passes_over_what_is_no_name_and_says_so" others
flood() {
    folder came && sent as_a_file <one.txt | python3 -c 'import sys
one = sys.stdin.buffer.read()
for n in range(10001):
    sys.stdout.buffer.write(one[:32] + b"%05d" % n + one[37:-5] + b"%05d" % n)' >came/flood &&
        fails 2 "more than 10000" count came
}
that "names__refuses_a_flood" flood

# --- whose number it is
that "names__wants_a_folder" fails 2 "is not a folder" count one.txt
that "names__wants_the_letter" fails 3 "--letter FILE" count cards
that "names__wants_a_joint_letter" fails 2 "not a joint letter" count all --letter appeal.txt
that "names__checks_the_letter" fails 6 "is verified by the signers file" count all \
    --letter out/LETTER.txt --voice out/VOICE.txt
that "names__says_where_it_cannot" fails 6 "were not checked" count all
cp -a out lowered && sed -i 's/with 50 names/with 2 names/' lowered/LETTER.txt
that "names__believes_no_smaller_number" fails 5 "not the one that they signed" count lowered

# --- a letter that never fills; several in one file
folder in && mkdir in/mail
for n in $(seq 10 56); do sign "Signer $n" "+1 555 010 00$n"; done >in/mail/box
sign "Mohammad Karimi" "Signal +98 912 000 1122" >in/karimi.txt
sign "لیلا احمدی" "از سارا بپرسید" | tee in/leila.txt | sent as_a_file >in/leila.age
that "names__of_49_stay_shut" fails 6 "49 names; too few have signed" count in # LETTER-3
that "names__says_how_it_ends" fails 6 "see: safelight help letter" count in
request=$(asks maker names "they are all here")
that "approve__wants_to_count" fails 5 "--names DIR" as ana approve "$request" --yes # LETTER-7
that "approve__does_not_open_49" fails 5 "49 signed, and it promises at least 50" \
    as ana approve "$request" --yes --names in
that "approve__of_who_did_not_sign_the_letter_neither" fails 5 "--names DIR" as cy approve \
    "$request" --yes
cp -a in/mail lowered
that "approve__goes_by_the_number_that_was_signed" \
    fails 5 "47 signed, and it promises at least 50" \
    as cy approve "$request" --yes --names lowered
by_hand() {
    as maker unlock names --again --reason "by hand" --out request.txt &&
        mv keepers away || return 1
    fails 5 "at least 50" as bo approve --in request.txt --out answer.txt --vouch --yes --names in
    so=$?
    mv away keepers && [ ! -e answer.txt ] && return "$so"
}
that "approve__knows_the_number_without_any_keeper" by_hand
that "refuse__counts_nothing" as cy refuse "$request"
sign "Mohamad Karimi" "mk@example.org" >in/again.txt
that "names__of_50_may_be_opened" fails 0 "50 names; that is enough" count in
that "names__are_not_read_before_the_trustees_say_so" fails 5 "safelight unlock" names in --list
request=$(as maker --json unlock names --again --reason "50 are here" >.asked &&
    field request .asked)
for who in ana bo; do
    that "${who}__counts_and_opens" as "$who" approve "$request" --yes --names in
done
that "the_locker__opens" as maker unlock names
that "make__seals_nothing_to_an_open_locker" fails 5 "is unlocked on this machine" makes

# --- one person twice: LETTER-8
that "names__writes_no_list_of_people_who_were_not_asked" fails 6 "50 people must still" names in \
    --out NAMES.txt
that "names__shows_how_to_reach_them" says "contact: از سارا بپرسید" names in --list
that "names__has_words_to_ask_with" says "Do you still agree?" names in --list
that "names__shows_who_is_like_whom" is "$(ids in 'n["like"]')" "$(ids in '"Karimi" in n["name"]')"
twin=$(ids in 'n["name"] == "Mohamad Karimi"')
that "names__takes_no_name_for_an_id" fails 2 "characters of its id" names in --keep Karimi
that "names__notes_nothing_where_an_id_is_wrong" fails 3 "has an id that begins" \
    names in --strike "$twin" --keep 0000000000000
that "names__takes_one_answer_for_one" fails 2 "cannot be both kept" names in --keep "$twin" \
    --strike "$twin"
that "names__has_noted_nothing_then" says "removed 0, still to be asked 50" names in --list
that "names__does_not_print_one_person_twice" fails 6 "may be duplicates" each in --keep True \
    --out NAMES.txt
that "names__prints_nobody_with_49_left" fails 5 \
    "49 names remain, but the signers of the joint letter were promised at least 50" \
    names in --strike "$twin" --out NAMES.txt
that "names__wrote_no_list_so_far" test ! -e NAMES.txt
that "names__takes_two_people_of_one_name" names in --another "$twin" --out two.txt
that "that__has_both" is "$(grep -c Karimi two.txt)" 2
exits 5 "names__strikes_one_again" names in --strike "$twin"

# --- what is no name under this letter: LETTER-5
sed 's/Let them work/We are sorry/' out/LETTER.txt >sorry.txt
sign "Signer 10" "+1 555 010 0010" >in/signed-twice.txt
sign "Cy Other" "x" sorry.txt >in/other-text.txt
sign "Cy Lower" "x" lowered/LETTER.txt >in/other-number.txt
sign "Cy Police" "x" out/LETTER.txt "$police" >in/other-key.txt
sign "$(printf 'Cy\033[2J')" "x" >in/escape.txt
cp all/changed in/changed.txt
left_out() {
    fails 5 "49 names remain" names in --out NAMES.txt &&
        heard "'in/other-text.txt' is skipped: the person signed another text" &&
        heard "'in/other-number.txt' is skipped: the person signed another text" &&
        heard "'in/other-key.txt' is skipped: the name was encrypted for another" &&
        heard "'in/escape.txt' is skipped: the decrypted text is not a valid name" &&
        heard "'in/changed.txt' is skipped: the encrypted name was changed" &&
        heard "exact duplicates 1" &&
        ! grep -q "Cy " .heard
}
that "names__for_another_letter_fill_no_list" left_out
that "names__opens_nothing_for_the_letter_of_the_police" fails 5 "not belong to a locker of this" \
    names in --letter theirs.txt --list
that "names__under_a_smaller_number_are_not_theirs" fails 5 "Only one name remains" names in \
    --letter lowered/LETTER.txt --out NAMES.txt

# --- 49 false names
folder false && cp one.txt false
for n in $(seq 10 58); do sign "Agent $n" "+1 555 020 00$n"; done >false/many
that "names__cannot_tell_false_ones_before_they_are_open" fails 0 "that is enough" count false
that "names__prints_nobody_once_they_are_struck" fails 5 "Only one name remains" \
    each false --strike '"Agent" in n["name"]' --out NAMES.txt
rm false/one.txt
that "names__opens_no_fewer_than_promised_with_an_open_locker" \
    fails 6 "too few people have signed" names false --list

# --- two more come, and the publisher is asked at a terminal
cp one.txt in && sign "Zoë Late" "zoe@example.org" >in/late.txt
exits 6 "names__asks_at_a_terminal_and_leaves_one_for_later" at_terminal what k "later" -- maker \
    letter names in --out NAMES.txt
that "names__remembers_each_answer" is "$(ids in 'n["is"] == "waits"')" \
    "$(ids in '"Zoë" in n["name"]')"
that "names__strikes_who_never_answers" fails 0 "has 50 names" names in --strike-rest \
    --out NAMES.txt
sorted() { # LETTER-9
    is "$(head -1 NAMES.txt)" \
        "# names: 50, promised: 50, letter: $(sha256sum <out/LETTER.txt | cut -c-64)" &&
        LC_ALL=C sort -c NAMES.txt && is "$(wc -l <NAMES.txt)" 51 &&
        grep -qx "Ana Lima" NAMES.txt && ! sed 1d NAMES.txt | grep -q -e Zoë -e Mohamad -e 555
}
that "the_list__has_those_who_said_yes_and_nothing_else" sorted
that "names__writes_the_same_list_again" names in --out NAMES.txt
that "names__writes_over_no_list" fails 2 "not be overwritten" names in --out two.txt
no_name() { ! grep -r -a -q -e Karimi -e Signer -e احمدی in homes keepers; }
that "folder_homes_and_keepers__tell_no_name" no_name

sed 3d NAMES.txt >short.txt
that "approve__signs_no_list_from_which_one_was_taken" fails 5 "was changed" as ana approve \
    --in short.txt --out short.1.sig --yes
sed '1s/50, promised: 50/49, promised: 49/' short.txt >lower.txt
that "approve__signs_no_list_that_promises_less" fails 5 "were promised at least 50" \
    as ana approve --in lower.txt --out lower.1.sig --yes
refused() { # TRUSTEE NUMBER FILE TEXT: offline, where the requester's checks are skipped
    fails 5 "$4" as "$1" approve --in "$3" --out "refused.$2.sig" --yes
}
sed '1s/$/ /' short.txt >space.txt # TEXT-8
that "approve__signs_no_list_with_a_space_in_its_first_line" refused ana 1 space.txt "looks like"
that "say__does_not_ask_for_it" fails 5 "line 1 looks like" as maker sign space.txt
sed '3p' short.txt >padded.txt
that "approve__signs_no_padded_list" refused ana 1 padded.txt "same name twice"
sed '1s/promised: 50/promised: 49/' NAMES.txt >other-count.txt # LETTER-11
that "approve__signs_no_list_with_another_count" refused ana 1 other-count.txt "letter promises 50"
that "who_missed_the_letter__knows_its_count_too" \
    refused cy 3 lower.txt "were promised at least 50"
sed '$s/with 50/with 49/' out/LETTER.txt >unsigned.txt
that "a_lower_letter__is_asked_for" as maker sign unsigned.txt
sed "1s/letter: .*/letter: $(sha256sum <unsigned.txt | cut -c-64)/" lower.txt >for-unsigned.txt
that "approve__signs_no_list_for_an_unsigned_letter" \
    refused cy 3 for-unsigned.txt "known to have signed the joint letter"
sed "1s/letter: .*/letter: $(sha256sum <theirs.txt | cut -c-64)/" NAMES.txt >for-theirs.txt
that "say__cannot_tell_whose_list_it_is" as maker sign for-theirs.txt
that "approve__signs_no_list_for_another_letter" \
    fails 5 "known to have signed the joint letter" \
    as ana approve "$(id_of for-theirs.txt)" --yes
without_keepers() {
    sed 's/$/\r/' NAMES.txt >mailed.txt && mv keepers away || return 1
    as ana approve --in mailed.txt --out mailed.1.sig --yes &&
        refused cy 3 NAMES.txt "sign it first"
    so=$?
    mv away keepers && return "$so"
}
that "a_home__remembers_the_letter_that_it_signed" without_keepers
that "say__asks_for_the_list" as maker sign NAMES.txt
for who in ana cy; do
    that "${who}__signs_the_list" as "$who" approve "$(id_of NAMES.txt)" --yes
done
that "say__collects" as maker sign NAMES.txt
that "a_newsroom__checks_it" "$SAFELIGHT" release check NAMES.txt --voice out/VOICE.txt
the_end
