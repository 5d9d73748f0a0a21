#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a passphrase comes from a file, a descriptor, a command, the environment or
# the terminal, always the same way, and agrees with `age -p` both ways.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/result.sh"

head -c 70000 /dev/urandom >plain
printf 'green apples\n' >lf
printf 'green apples\r\n' >crlf
printf 'green apples' >bare
printf 'green apples\nand pears\n' >two
printf '\n' >blank
head -c 4096 /dev/zero | tr '\0' x >longest
head -c 4097 /dev/zero | tr '\0' x >longer

"$SAFELIGHT" encrypt -p --passphrase-file lf -o sealed plain
opens() { "$SAFELIGHT" decrypt "$@" sealed | cmp - plain; }
that "passphrase__from_a_file" opens --passphrase-file lf
that "passphrase__from_a_file_without_newline" opens --passphrase-file bare
that "passphrase__from_a_file_with_crlf" opens --passphrase-file crlf
that "passphrase__from_a_descriptor" \
    sh -c '"$0" decrypt --passphrase-fd 7 sealed 7<lf | cmp - plain' "$SAFELIGHT"
that "passphrase__from_one_line_of_a_descriptor" \
    sh -c '"$0" decrypt --passphrase-fd 7 sealed 7<two | cmp - plain' "$SAFELIGHT"
that "passphrase__from_standard_input" \
    sh -c '"$0" decrypt --passphrase-fd 0 sealed <lf | cmp - plain' "$SAFELIGHT"
{ printf '\357\273\277' && cat bare; } >marked
iconv -t UTF-16 bare >notepad
iconv -t UTF-16 crlf >powershell
iconv -t UTF-16LE bare >unmarked
printf '\351t\351 vert' >latin
that "passphrase__may_have_a_byte_order_mark" opens --passphrase-file marked
that "  or_be_in_utf16" opens --passphrase-file notepad
that "  also_from_a_descriptor" opens --passphrase-fd 7 7<powershell
"$SAFELIGHT" encrypt -p --passphrase-file notepad -o sealed-by-notepad plain
that "  and_when_it_is_new" "$SAFELIGHT" decrypt --passphrase-file bare -o back sealed-by-notepad
for file in unmarked latin; do
    that "passphrase__names_the_encoding_of_$file" \
        yields 5 "said('not-utf8')" "$SAFELIGHT" decrypt --passphrase-file $file -o x sealed
    that "  and_is_not_set" \
        yields 2 "said('not-utf8')" "$SAFELIGHT" encrypt -p --passphrase-file $file -o x plain
done
that "passphrase__from_a_command" opens --passphrase-command 'cat lf'
that "passphrase__from_a_file_that_the_environment_names" \
    env SAFELIGHT_PASSPHRASE_FILE=lf sh -c '"$0" decrypt sealed | cmp - plain' "$SAFELIGHT"
that "passphrase__from_a_command_in_the_environment" \
    env SAFELIGHT_PASSPHRASE_COMMAND='cat lf' sh -c '"$0" decrypt sealed | cmp - plain' "$SAFELIGHT"
that "passphrase__words_count_more_than_the_environment" \
    env SAFELIGHT_PASSPHRASE_FILE=nowhere \
    sh -c '"$0" decrypt --passphrase-fd 7 sealed 7<lf | cmp - plain' "$SAFELIGHT"
that "passphrase__options_may_stand_before_the_verb" \
    sh -c '"$0" --passphrase-file lf decrypt sealed | cmp - plain' "$SAFELIGHT"

exits 5 "passphrase__a_wrong_one_is_refused" \
    "$SAFELIGHT" decrypt --passphrase-command 'echo red apples' -o x sealed
that "passphrase__a_wrong_one_leaves_nothing" sh -c '[ ! -e x ] && [ ! -e x.part ]'
exits 2 "passphrase__two_lines_are_refused" "$SAFELIGHT" decrypt --passphrase-file two sealed
exits 2 "passphrase__two_lines_of_a_command_are_refused" \
    "$SAFELIGHT" decrypt --passphrase-command 'cat two' sealed
exits 2 "passphrase__an_empty_one_is_refused" "$SAFELIGHT" encrypt -p --passphrase-file blank plain
exits 2 "passphrase__an_empty_file_is_refused" \
    "$SAFELIGHT" encrypt -p --passphrase-file /dev/null plain
exits 2 "passphrase__one_too_long_is_refused" "$SAFELIGHT" encrypt -p --passphrase-file longer plain
exits 2 "passphrase__a_long_output_is_refused" \
    "$SAFELIGHT" encrypt -p --passphrase-command 'cat plain' plain
exits 3 "passphrase__a_missing_file_is_told" "$SAFELIGHT" encrypt -p --passphrase-file nowhere plain
exits 1 "passphrase__a_failing_command_is_told" \
    "$SAFELIGHT" encrypt -p --passphrase-command 'cat lf; exit 3' plain
exits 1 "passphrase__a_closed_descriptor_is_told" "$SAFELIGHT" encrypt -p --passphrase-fd 77 plain
exits 2 "passphrase__a_descriptor_is_a_number" "$SAFELIGHT" encrypt -p --passphrase-fd 7x plain
exits 2 "passphrase__standard_input_is_one_thing" "$SAFELIGHT" decrypt --passphrase-fd 0
exits 5 "passphrase__an_identity_does_not_open_such_a_file" "$SAFELIGHT" decrypt -i lf sealed
longest_works() {
    "$SAFELIGHT" encrypt -p --passphrase-file longest -o l plain &&
        "$SAFELIGHT" decrypt --passphrase-file longest l | cmp - plain
}
that "passphrase__the_longest_works" longest_works
no_terminal() {
    setsid -w "$SAFELIGHT" encrypt -p plain 2>.e >.o
    is $? 2 && grep -q -- --passphrase-file .e
}
that "passphrase__without_a_terminal_the_options_are_named" no_terminal
not_in_messages() {
    "$SAFELIGHT" -v decrypt --passphrase-file lf -o y sealed 2>.e || return 1
    ! grep -q apples .said .e
}
that "passphrase__is_never_repeated" not_in_messages

printf 'password1\n' >weak
mkdir homes k1 k2 # every verb that sets a new one, from a file: done, and said
warns() {
    "$SAFELIGHT" "$@" 2>.e >.o || { cat .e; return 1; }
    grep -q "new passphrase is weak" .e && ! grep -q password1 .e || { cat .e; return 1; }
}
new="--new-passphrase-file weak"
that "weak__is_warned_of_by_seal" warns encrypt -p --passphrase-file weak -o w plain
that "weak__is_warned_of_by_person_new" \
    warns --home homes/p --passphrase-file weak person new --name Bo --out bo.card
that "weak__is_warned_of_by_trustee_new" \
    warns --home homes/t --passphrase-command 'cat weak' trustee new --name Cy --out cy.card
that "weak__is_warned_of_by_init" warns --home homes/m --passphrase-file weak init film --need 1 \
    --keeper "a=$work/k1,device=1" --keeper "b=$work/k2,device=2" --locker camera
copy_key "$SAFELIGHT" --home homes/m --passphrase-file weak
# shellcheck disable=SC2086 # two words
that "weak__is_warned_of_by_kit" \
    warns --home homes/m --passphrase-file weak kit camera --out film.kit $new
# shellcheck disable=SC2086
that "weak__is_warned_of_by_home" \
    warns --home homes/m --passphrase-file weak home on-set --out homes/s $new
# shellcheck disable=SC2086
that "weak__is_warned_of_by_passphrase_change" \
    warns --home homes/m --passphrase-file weak passphrase change $new
opens_quietly() { # what was made with a weak one opens as ever
    "$SAFELIGHT" --home homes/m --passphrase-file weak status 2>.e >.o && ! grep -q weak .e
}
that "weak__opens_what_it_locks_without_a_word" opens_quietly
strong() {
    "$SAFELIGHT" encrypt -p --passphrase-file lf -o s plain 2>.e && ! grep -q passphrase .e
}
that "strong__is_taken_without_a_word" strong

if [ "$(id -u)" = 0 ]; then
    skip "memory__that_cannot_be_locked_is_told_once" "root may lock what it likes"
elif grep -q __asan_init "$SAFELIGHT" || grep -q __tsan_init "$SAFELIGHT"; then
    skip "memory__that_cannot_be_locked_is_told_once" "a sanitizer locks no memory"
else
    told_once() { # once, and only where it is so
        for limit in 0 unlimited; do
            sh -c 'ulimit -l "$1" 2>/dev/null || ulimit -l "$(ulimit -H -l)"; shift; "$@"' limit \
                $limit "$SAFELIGHT" --home homes/m --passphrase-file weak status 2>.e >.o
            grep -c "may be swapped" .e
        done >.count
        is "$(tr '\n' ' ' <.count)" "1 0 "
    }
    that "memory__that_cannot_be_locked_is_told_once" told_once
fi

if ! command -v expect >/dev/null; then
    skip "passphrase__at_the_terminal" "no expect on this machine"
    the_end
fi

# typed LOG COMMAND PROMPT ANSWER...: run at a terminal, answer each prompt, give the exit status
typed() {
    log=$1 command=$2
    shift 2
    script="log_user 0; log_file -a -noappend $log; set timeout 60; spawn sh -c {$command};"
    while [ $# -gt 0 ]; do
        script="$script expect {$1} {sleep 0.2; send -- {$2}; send \"\\r\"}"
        script="$script timeout {exit 99} eof {exit 98};"
        shift 2
    done
    expect -c "$script expect eof; catch wait result; exit [lindex \$result 3]"
}

typed_twice() {
    typed log "'$SAFELIGHT' encrypt -p -o t plain" \
        "encrypt with:" "green apples" "once more:" "green apples" &&
        "$SAFELIGHT" decrypt --passphrase-file lf t | cmp - plain &&
        grep -q "passphrase" log && ! grep -q apples log
}
that "passphrase__typed_twice_and_not_shown" typed_twice
typed_once() {
    rm -f u
    typed log "'$SAFELIGHT' decrypt -o u sealed" "of the file:" "green apples" && cmp u plain &&
        grep -q "passphrase" log && ! grep -q apples log
}
that "passphrase__typed_once_to_open" typed_once
typed_differently() {
    rm -f t
    typed log "'$SAFELIGHT' encrypt -p -o t plain" "encrypt with:" one "once more:" two \
        "encrypt with:" "green apples" "once more:" "green apples" &&
        "$SAFELIGHT" decrypt --passphrase-file lf t | cmp - plain
}
that "passphrase__typed_differently_is_asked_again" typed_differently
typed_differently_for_ever() {
    rm -f t
    typed log "'$SAFELIGHT' encrypt -p -o t plain" "encrypt with:" a "once more:" b \
        "encrypt with:" a "once more:" b "encrypt with:" a "once more:" b
    is $? 2 && [ ! -e t ]
}
that "passphrase__typed_differently_three_times_is_given_up" typed_differently_for_ever
weak_typed() { # refused with the reason; the six words that are offered are taken
    rm -f t
    expect -c "log_user 0; log_file -a -noappend log; set timeout 60
        spawn $SAFELIGHT encrypt -p -o t plain
        foreach q {{encrypt with:} {once more:}} { expect \$q \
            {sleep 0.2; send \"password1\\r\"} timeout {exit 99} eof {exit 98} }
        expect -re {fewer\\s+than\\s+10.*can\\s+guess:\\s+([a-z]+( [a-z]+){5})\\s} {} \
            timeout {exit 97} eof {exit 96}
        set six \$expect_out(1,string)
        foreach q {{encrypt with:} {once more:}} { expect \$q {sleep 0.2; send \"\$six\\r\"} \
            timeout {exit 95} eof {exit 94} }
        set f [open six w]; puts \$f \$six; close \$f
        expect eof; catch wait result; exit [lindex \$result 3]" || return 1
    "$SAFELIGHT" decrypt --passphrase-file six t | cmp - plain
}
that "weak__typed_is_refused_and_six_words_are_offered" weak_typed
that "typed__is_questioned_unless_it_is_the_suggestion" is "$(grep -c "Caps Lock" log)" 1
interrupted_prompt() {
    rm -f t
    typed_script="log_user 0; set timeout 60; spawn $SAFELIGHT encrypt -p -o t plain;
        expect {encrypt with:} {sleep 0.3; send \"\\003\"} timeout {exit 99};
        expect eof; catch wait result; exit [lindex \$result 3]"
    expect -c "$typed_script"
    is $? 130 && [ ! -e t ]
}
that "passphrase__an_interruption_at_the_prompt_is_130" interrupted_prompt
to_the_terminal() {
    typed log "'$SAFELIGHT' encrypt -p --passphrase-file lf plain"
    is $? 2 && typed log "'$SAFELIGHT' encrypt -a -p --passphrase-file lf plain" &&
        grep -q 'BEGIN AGE' log
}
that "seal__writes_no_binary_to_a_terminal" to_the_terminal

if ! command -v age >/dev/null; then
    skip "passphrase__agrees_with_age" "no age on this machine"
    the_end
fi
from_age() {
    rm -f t
    typed log "age -p -o t plain" "passphrase" "green apples" "onfirm" "green apples" &&
        "$SAFELIGHT" decrypt --passphrase-file lf t | cmp - plain
}
that "passphrase__opens_what_age_sealed" from_age
to_age() {
    rm -f u
    typed log "age -d -o u sealed" "passphrase" "green apples" && cmp u plain
}
that "passphrase__what_it_sealed_age_opens" to_age
the_end
