#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Two kits verify the receiver's codes (ARRIVAL-2, ARRIVAL-3, ARRIVAL-4).
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/result.sh"

one() { as one "$@" --kit one.kit; }
two() { as two "$@" --kit two.kit; }
store() { # KIT CARD: prints the roll's number
    clip "$2/CLIP/C0001.MXF" 1
    "$1" --json offload "$2" --to camera --roll "$2" 2>.err |
        grep -o '[0-9]\{3\}-[0-9]\{3\}-[0-9]\{3\}' | head -n 1
}
new_code() { as far receive "$1" received 2>.err | sed -n 's/^arrived: .*, code //p' | head -n 1; }
set_up() {
    mkdir -p homes disks/a disks/b &&
        as admin init film --need 1 --locker camera --no-passphrase \
            --keeper "a=$work/disks/a,device=a" --keeper "b=$work/disks/b,device=b" &&
        copy_key as admin &&
        as admin kit camera --out one.kit --new-no-passphrase &&
        as admin kit camera --out two.kit --new-no-passphrase && cp -a homes/admin homes/far &&
        first=$(store one A001) && one send --parcels out1 >sender.log &&
        other=$(store two B001) && two send --parcels out2 && second=$(store one A002)
}
shows() { # NUMBER STATE CONFIRMED
    yields 0 "('$1', '$2', $3, False) in
        [(r.number, r.parcels, r.confirmed, r.partly_packed) for r in j.parcel_rolls]" one status
}
confirms() { # NUMBER KIT TEXT
    yields 0 "[(r.number, r.state, r.confirmed) for r in j.rolls] == [('$1', 'arrived', True)]" \
        "$2" send --arrived "$3"
}
set_up >.log 2>&1
code=$(new_code out1) other_code=$(new_code out2)
that "the_receiver__has_two_codes" is "${#code} ${#other_code}" "11 11"
{ one status && one --json status && one --json send --parcels out1 --dry-run; } >>sender.log 2>&1
that "the_sender__sees_no_code" test "$(grep -c -e "$code" sender.log)" = 0

wrong=${code%?}$(printf %s "${code#??????????}" | tr 0-9 1-90)
that "a_mistyped_code__is_named" fails 3 "$wrong" one send --arrived "$code" "$wrong"
that "another_kits_code__is_named" fails 3 "$other_code" one send --arrived "$other_code"
that "an_unknown_number__is_named" fails 3 111-222-333 one send --arrived "$code" 111-222-333
that "a_message__needs_a_code" yields 2 "said('arrival-code-missing')" one send --arrived "arrived:
$first"
that "  and_nothing_was_recorded" shows "$first" packed False

that "a_message__may_be_unquoted" yields 0 "j.other_codes == ['$other_code']" \
    one send --arrived codes: "${code%-*}" "${code#*-}" "$other_code" missing: "$second"
that "  and_lists_each_other_code_once" yields 0 "j.other_codes == ['$other_code', '00000-00013']" \
    one send --arrived codes: "$other_code" 00000-00013 "$code" "$other_code" 00000-00013
that "  its_code_counts" shows "$first" arrived True
that "  its_number_does_not" shows "$second" only-here False
that "  the_other_kit_takes_it_too" confirms "$other" two "codes: $code $other_code"
that "  and_so_does_a_member" says '"confirmed":true' as admin --json send --arrived "$code"
that "the_groups__may_be_reversed" confirms "$first" one "${code#*-}-${code%-*}"
that "a_number__keeps_a_confirmation" confirms "$first" one "$first"
that "a_number__cannot_be_checked" says "--courier $second" one send --arrived "$second"
that "  and_is_only_told" shows "$second" arrived False
that "  the_advice_sends_the_roll" one send --parcels courier --courier "$second"
that "  which_gets_a_code" confirms "$second" one "$(new_code courier)"
for phone in '+44 7700 900123:' '+91 98765 43211:' '9123456781:' '+1 415 555 0124'; do
    that "a_telephone_number__blocks_no_code $phone" confirms "$first" one "[21:14] $phone $code"
done
that "  in_any_script" confirms "$first" one "Всё пришло $code звони 916 123 4567"
that "  or_on_a_line_of_its_own" confirms "$first" one "0912 345 6788
$code"
that "a_mistyped_code__is_named_in_a_message" fails 3 "$wrong" one send --arrived "codes: $wrong"

# --- the message's lines about parcels
message() { as far receive "$1" received 2>.err | sed '1,/^send this message/d'; }
advised() { sed -n 's/.*--again \([-0-9,]*\).*/\1/p' .heard; }
advises() { # CODE PATTERN KIT MESSAGE: the pattern is for the numbers after --again
    leaves "$1" "$3" send --arrived "$4" && advised | grep -xE -- "$2"
}
third=$(store two B002)
that "a_second_upload__does_not_warn_of_the_other_kit" \
    yields 0 "not messages and j.early_rolls_left == 0" two send --parcels lost
that "a_lost_batch__is_noticed" advises 0 '[0-9]+-' two "$(message out2)"
two send --parcels gap --again "$(advised)" >.log 2>&1 && find gap -size +4000k -delete
request=$(message gap | grep '^send again')
names_series() {
    series=$(echo "$request" | grep -owE '[0-9a-f]{8}') &&
        fails 2 "$series" one send --arrived "$request" && is "$(advised)" ""
}
that "a_request__is_for_one_key" names_series
that "  which_is_told_what_to_do" advises 2 '[0-9]+' two "$request"
in_every_language() { # The terminal's lines, and those of the screens
    for text in 'send again: %s (series %s)\n' 'parcel numbers to send again: %s (series %s)' \
        'last parcel: %u (series %s)\n' 'last parcel: %s (series %s)'; do
        for language in fa ar fr; do
            line=$(grep -FA1 "msgid \"$text\"" "$SL_SOURCE/po/$language.po" | sed -n \
                "s/^msgstr \"//; T; s/\\\\n//; s/\"\$//; s/%./۲/; s/%s/$series/p")
            case $text in last*) wanted=3- ;; *) wanted=2 ;; esac
            advises 2 "$wanted" two "$line" || return 1
        done
    done
}
numbers=$(advised)
that "  in_every_language" in_every_language

# --- saved mails
part() { # TYPE ENCODING: of standard input
    printf '%s\r\n' --b "Content-Type: $1" "Content-Transfer-Encoding: $2" ''
    if [ "$2" = base64 ]; then base64 | sed 's/$/\r/'; else cat; fi
}
multipart() { printf '%s\r\n' "Content-Type: multipart/$1; boundary=b" '' && cat && echo --b--; }
lines=$(printf '%s\n' "$other code $other_code" "$first code $code" "$request")
mailed() { # FILE or TEXT: each code and the request count once
    yields 0 "[r.number for r in j.rolls] == ['$other'] and j.other_codes == ['$code'] and
        j.again == '$numbers'" two send --arrived "$1"
}
echo "$lines" | part text/plain base64 | tail -n +2 >base64.eml
that "a_mail__may_be_in_base64" mailed base64.eml
that "  also_if_it_is_pasted" mailed "$(cat base64.eml)"
echo "$lines" | sed 's/code .../&=\r\n/; s/ /=20/' | part text/plain quoted-printable >soft.eml
that "  or_have_soft_line_breaks" mailed soft.eml
html() { echo "$lines" | sed 's|code \(...\)|code\&nbsp;<b>\1</b>|; s/$/<br>/' | tr -d '\n'; }
html | part text/html base64 >html.eml
that "  or_be_html" mailed html.eml
{ cat base64.eml html.eml && printf '\377\330\0\0' | part image/jpeg base64; } |
    sed '1i--b' | multipart alternative >both.eml
that "  or_have_both_and_a_picture" mailed both.eml
{ echo Hello | part text/plain 7bit && echo "$lines" | iconv -t UTF-16 |
    part application/octet-stream base64; } | multipart mixed >attached.eml
that "  or_have_the_message_attached" mailed attached.eml
{ cat base64.eml && echo "Sent from my phone"; } >signed.eml
that "  or_be_followed_by_a_sentence" mailed signed.eml
{ seq -f 'line %g of a long greeting' 9 && echo "$lines" && seq -f 'line %g of the rest' 9; } |
    part text/plain base64 | tail -n +2 >long.eml
damaged() { yields 2 "said('file-damaged')" two send --arrived "$1"; }
that "  or_be_long" mailed long.eml
sed '5s/./*/' long.eml >damaged.eml
that "a_damaged_mail__is_refused" damaged damaged.eml
sed '5s/.//' long.eml >shortened.eml
that "  also_after_a_lost_character" damaged shortened.eml
{ head -c -41 long.eml && printf '\n[message clipped]\n'; } >cut.eml
that "  or_a_cut" damaged cut.eml
{ cat base64.eml && echo "$lines" | iconv -t UTF-16LE | part text/plain base64; } |
    sed '1i--b' | multipart mixed >unmarked.eml
that "an_attachment_in_unmarked_utf16__is_refused" \
    yields 2 "said('not-utf8')" two send --arrived unmarked.eml
printf '\377\330\0\0\0\0\0\0' | part image/jpeg base64 | tail -n +2 >picture.eml
that "a_mail_without_text__is_refused" \
    yields 2 "said('arrival-code-missing')" two send --arrived picture.eml

two send --parcels gap --again "$numbers" >.log 2>&1
that "  and_the_roll_arrives" yields 0 "'$third' in [r.number for r in j.rolls if r.confirmed]" \
    two send --arrived "$(message gap)"
that "  which_ends_the_advice" is "$(advised)" ""

# --- two copies of a kit's stick (PSEND-6)
copy() { as copy "$@" --kit two.kit; }
both_arrive_in_one_folder() {
    cp -a homes/two homes/copy && fourth=$(store two B003) && fifth=$(store copy C001) &&
        two send --parcels cloud && copy send --parcels from-copy || return 1
    count=$(find cloud from-copy -type f | wc -l)
    cp from-copy/* cloud && is "$(find cloud -type f | wc -l)" "$count" &&
        yields 0 "{'$fourth', '$fifth'} <= set(j.arrived)" as far receive cloud received
}
that "a_copied_stick__replaces_no_parcel" both_arrive_in_one_folder
the_end
