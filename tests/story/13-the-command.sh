#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: the command explains itself (help within 80 columns, completion), says what is
# wrong with words, keeps results and talk apart, and its exit codes are those of the manual.
. "$SL_SOURCE/tests/story/tap.sh"
cheap_scrypt

"$SAFELIGHT" help >help.txt
verbs=$(sed -n '/^commands:/,/^$/s/^  \([a-z-]*\) .*/\1/p' help.txt)
that "help__lists_verbs" sh -c 'grep -q -w "$1" help.txt && [ -n "$0" ]' "$verbs" encrypt

within() { # FILE: 80 columns, no tab
    awk 'length($0) > 80 || /\t/ { print "too long: " $0; bad = 1 } END { exit bad }' "$1"
}

that "help__fits_80_columns" within help.txt
"$SAFELIGHT" --help >short.txt
that "short_help__fits_one_screen" eval 'within short.txt && [ "$(wc -l <short.txt)" -le 22 ]'
that "short_help__has_a_dozen_lines_of_the_whole_list" \
    is "$(grep '^  [a-z]' short.txt | grep -c -x -F -f - help.txt)" 12
that "short_help__says_how_to_see_all" \
    sh -c '"$0" -h | cmp - short.txt && grep -q ": safelight help$" short.txt' "$SAFELIGHT"
for verb in $verbs; do
    that "help__${verb}_goes_to_standard_output_within_80_columns" \
        sh -c '"$0" $1 --help >page 2>err && [ ! -s err ] && [ -s page ] &&
            "$0" help $1 | cmp - page && "$0" $1 -h | cmp - page' "$SAFELIGHT" "$verb"
    that "help__${verb}_fits_80_columns" within page
done
that "help__lists_the_verbs_of_the_quorum" sh -c '
    for verb in trustee init acks person invite kit locker unlock requests approve refuse entry \
        passphrase; do
        grep -q "^  $verb " help.txt || { echo "missing: $verb"; exit 1; }
    done'
awk '/^commands:/ { on = 1; next } /^$/ { on = 0 } on { print /^ / ? $1 : $0 }' help.txt >groups
that "help__groups_the_verbs_by_who_types_them" is "$(grep : groups | tr -d '\n')" \
    "everyday:on set:footage:people and keys:publishing and testimony:keepers:tools:"
that "help__begins_with_the_everyday_commands" is "$(head -n 7 groups | tr '\n' ' ')" \
    "everyday: init offload ls restore status on set: "
that "help__lists_encrypt_and_decrypt_under_one_name_each" \
    is "$(grep -e crypt -e seal groups | tr '\n' ' ')" "encrypt decrypt "

that "version__names_program_formats_and_build" sh -c '
    "$0" --version >v && grep -q "^safelight [0-9]" v && grep -q "^formats: " v &&
        grep -q "^build: .*OpenSSL" v && "$0" version | cmp - v' "$SAFELIGHT"

exits 2 "words__none_is_a_mistake" "$SAFELIGHT"
exits 2 "words__an_unknown_verb_is_a_mistake" "$SAFELIGHT" sael
that "words__a_verb_that_is_nearly_one_is_asked_about" sh -c '
    while read -r typed meant; do
        "$0" "$typed" --help >o 2>e
        [ $? = 2 ] && [ ! -s o ] && grep -q "did you mean .$meant.?" e || { cat e; exit 1; }
    done <<END
aprove approve
encrpyt encrypt
checkin check-in
refuze refuse
ofload offload
passphrse passphrase
backup offload
verify check
revoke seized
List ls
END' "$SAFELIGHT"
that "words__a_verb_that_is_like_none_is_no_question" sh -c '
    for typed in x ls2z nonsense wonderfully-long-word-that-is-no-verb; do
        "$0" "$typed" 2>e
        [ $? = 2 ] && ! grep -q "did you mean" e || { cat e; exit 1; }
    done' "$SAFELIGHT"
exits 2 "words__an_unknown_option_is_a_mistake" "$SAFELIGHT" encrypt --nonsense
exits 2 "words__an_unknown_letter_is_a_mistake" "$SAFELIGHT" encrypt -Z
exits 2 "words__an_unknown_option_before_the_verb_is_a_mistake" "$SAFELIGHT" --nonsense encrypt
exits 2 "words__a_missing_argument_is_a_mistake" "$SAFELIGHT" encrypt -r
exits 2 "words__one_too_many_is_a_mistake" "$SAFELIGHT" encrypt -r x a b
exits 2 "words__help_of_an_unknown_verb_is_a_mistake" "$SAFELIGHT" help sael
for verb in trustee person locker entry passphrase; do
    exits 2 "words__${verb}_wants_to_know_what" "$SAFELIGHT" "$verb"
    exits 2 "words__${verb}_does_not_do_anything_else" "$SAFELIGHT" "$verb" fly
    that "words__${verb}_names_what_it_does" sh -c '
        "$0" "$1" fly 2>&1 | grep -q "^safelight: .fly. is not one of: [a-z]"' "$SAFELIGHT" "$verb"
done
that "words__what_is_nearly_a_word_of_its_verb_is_asked_about" sh -c '
    while read -r verb typed meant; do
        "$0" $verb "$typed" >o 2>e
        [ $? = 2 ] && [ ! -s o ] && grep -q "did you mean .$meant.?" e || { cat e; exit 1; }
    done <<END
keeper mov move
keeper tset test
home abrod abroad
person lst list
kit lst kit list
kit revok kit revoke
locker clos close
END' "$SAFELIGHT"
that "words__one_keeper_is_counted_as_one" sh -c '
    "$0" --home h init film --keeper a=/a --need 1 --locker l --no-passphrase 2>e
    [ $? = 2 ] && grep -q "named 1, but if any 1 .* there must be 2 to" e || { cat e; exit 1; }
' "$SAFELIGHT"
exits 2 "words__only_trustees_verify_a_share" "$SAFELIGHT" person verify
exits 2 "words__new_wants_a_name" "$SAFELIGHT" trustee new --out x.card
exits 2 "words__an_option_of_another_way_is_a_mistake" "$SAFELIGHT" trustee verify --name Ana
exits 2 "words__a_person_acknowledges_nothing" "$SAFELIGHT" person accept x --out ack.txt
exits 2 "words__acks_wants_a_file" "$SAFELIGHT" acks
exits 2 "words__kit_wants_a_locker" "$SAFELIGHT" kit --out cam.kit
exits 2 "words__kit_wants_a_place" "$SAFELIGHT" kit camera
exits 2 "words__kit_revoke_wants_a_name" "$SAFELIGHT" kit revoke
exits 2 "words__a_new_passphrase_and_none_is_a_mistake" \
    "$SAFELIGHT" passphrase change --new-no-passphrase --new-passphrase-file pw
exits 2 "words__forget_takes_no_card" "$SAFELIGHT" offload card --forget A001
exits 2 "words__forget_takes_no_locker" "$SAFELIGHT" offload --forget A001 --to camera
exits 2 "words__one_reason_is_enough" "$SAFELIGHT" unlock camera --reason a --reason-file b
exits 3 "words__a_reason_comes_from_a_file_that_exists" \
    "$SAFELIGHT" unlock camera --reason-file nowhere
: >empty
head -c 601 /dev/zero | tr '\0' a >long
exits 2 "words__an_empty_reason_is_none" "$SAFELIGHT" unlock camera --reason-file empty
exits 2 "words__a_reason_has_an_end" "$SAFELIGHT" unlock camera --reason-file long
exits 2 "words__expiry_is_a_number" "$SAFELIGHT" unlock camera --reason a --expires soon
exits 2 "words__approve_wants_a_request" "$SAFELIGHT" approve --yes
exits 2 "words__approve_wants_one_request" "$SAFELIGHT" approve 012345 6789ab --yes
exits 2 "words__a_request_by_hand_is_answered_by_hand" "$SAFELIGHT" approve --in req.txt --yes
exits 2 "words__a_refusal_is_not_asked_about" "$SAFELIGHT" refuse 012345 --yes
exits 2 "words__an_entry_is_shown_with_care_or_bare" "$SAFELIGHT" entry show 012345 --care --bare
exits 2 "words__progress_is_one_of_three" "$SAFELIGHT" --progress loud version
named() { # WORD...: the mistake is named, on standard error only, with the program's name first
    "$SAFELIGHT" "$@" >o 2>e
    is $? 2 && [ ! -s o ] && grep -q '^safelight: ' e && grep -q 'safelight.* help\|--help' e
}
that "words__a_mistake_names_where_to_read" named encrypt --nonsense
that "words__the_unknown_option_is_named" \
    sh -c '"$0" encrypt --nonsense 2>&1 | grep -q -e "--nonsense"' "$SAFELIGHT"
that "words__the_unknown_letter_is_named" \
    sh -c '"$0" encrypt --armor -Z 2>&1 | grep -q -e "-Z"' "$SAFELIGHT"
escape=$(printf '\033[31m')
that "words__control_characters_are_not_repeated" \
    sh -c '! "$0" "$1" 2>&1 | grep -q -F "$1"' "$SAFELIGHT" "x${escape}y"

exits 1 "output__a_full_disk_behind_it_is_a_failure" sh -c '"$0" help >/dev/full' "$SAFELIGHT"
exits 1 "output__closed_is_a_failure" sh -c '"$0" help >&-' "$SAFELIGHT"
exits 0 "output__closed_standard_error_is_none" sh -c '"$0" help 2>&-' "$SAFELIGHT"

json_of() { # FILE WORD...: standard output is one JSON object, and the exit code stands in it
    file=$1
    shift
    "$SAFELIGHT" --json "$@" >"$file" 2>/dev/null
    code=$?
    is "$(wc -l <"$file")" 1 &&
        /usr/bin/python3 -c 'import json, sys
o = json.load(open(sys.argv[1]))
assert o["exit"] == int(sys.argv[2]), o
assert ("error" in o) == (o["exit"] != 0), o' "$file" $code
}
that "json__of_version" json_of j version
helps() { # KEY VALUE WORD...: one object, in which KEY begins with VALUE
    key=$1 value=$2
    shift 2
    "$SAFELIGHT" "$@" >j && is "$(wc -l <j)" 1 && /usr/bin/python3 -c 'import json, sys
o = json.load(open("j"))
assert o["verb"] == "help" and o["exit"] == 0 and o["page"].count("\n") > 2, o
assert str(o[sys.argv[1]]).startswith(sys.argv[2]), o' "$key" "$value"
}
that "json__of_help" helps verbs "[{'name': 'rehearse', 'summary': '" --json help
that "json__of_help_as_an_option" helps verbs "[{'name': " --help --json
that "json__of_help_of_a_verb" helps about approve --json help approve
that "json__of_help_after_a_verb" helps about approve approve --help --json
that "json__of_help_of_no_verb" json_of j help nonsense
that "json__where_a_wrong_word_stands_first" sh -c '
    "$0" encrypt --nonsense --json | grep -q "\"exit\":2"' "$SAFELIGHT"
that "json__of_a_file_that_is_missing" json_of j decrypt -i nowhere -o x nowhere
that "json__of_wrong_words" json_of j encrypt --nonsense
that "json__of_a_verb_that_there_is_not" json_of j nonsense
that "json__of_a_name_that_is_not_utf8" sh -c '
    printf "green apples" >pw
    "$0" --json encrypt -p --passphrase-file pw -o "$(printf "a\\377b")" pw >j &&
        /usr/bin/python3 -c "import base64, json; o = json.load(open(\"j\"))
assert base64.b64decode(o[\"out64\"]) == b\"a\\xffb\", o"' "$SAFELIGHT"
that "json__of_an_entry_that_would_go_to_standard_output_too" json_of j entry show 012345
that "json__of_a_word_that_is_none" json_of j locker fly
that "json__of_a_file_that_would_go_to_standard_output_too" json_of j encrypt -p pw

round_trip() { # ENCRYPT DECRYPT: --json gives each the name that was typed
    rm -f there back
    json_of j "$1" -p --passphrase-file pw -o there help.txt && grep "\"verb\":\"$1\"" j &&
        json_of j "$2" --passphrase-file pw -o back there && grep "\"verb\":\"$2\"" j &&
        cmp help.txt back
}
that "names__decrypt_undoes_encrypt" round_trip encrypt decrypt

kit_mentions() { # COUNT COMMAND...: without a key folder, so many lines recommend --kit
    count=$1
    shift
    "$SAFELIGHT" --home nowhere "$@" 2>e
    is $? 3 && grep "there is no key folder" e && is "$(grep -c -e --kit e)" "$count"
}
that "advice__of_ls_names_no_kit" kit_mentions 0 ls
that "advice__of_restore_names_no_kit" kit_mentions 0 restore camera/A001 restored
that "advice__of_approve_names_no_kit" kit_mentions 0 approve 0123456789ab --yes
that "advice__of_status_names_the_kit" kit_mentions 1 status
if command -v xgettext >/dev/null; then
    that "advice__names_only_options_that_the_command_has" sh -c '
        "$0/tools/make_pot.py" "$0" 0 messages.pot &&
            "$0/tests/story/recommended_options.py" "$1" messages.pot' "$SL_SOURCE" "$SAFELIGHT"
else
    skip "advice__names_only_options_that_the_command_has" "no xgettext on this machine"
fi

head -c 30000000 /dev/zero >large
that "progress__as_json_lines_on_standard_error" sh -c '
    "$0" --progress json encrypt -p --passphrase-file pw -o l large 2>p && [ -s p ] &&
        /usr/bin/python3 -c "import json
lines = [json.loads(line) for line in open(\"p\")]
assert lines[-1][\"done_bytes\"] == lines[-1][\"all_bytes\"] == 30000000, lines[-1]
assert all(line[\"task\"] == \"seal\" for line in lines), lines"' "$SAFELIGHT"
that "progress__is_silent_where_standard_error_is_no_terminal" sh -c '
    "$0" decrypt --passphrase-file pw -o m l 2>p && [ ! -s p ] && cmp m large' "$SAFELIGHT"
that "progress__a_bar_where_it_is_asked_for" sh -c '
    "$0" --progress bar decrypt --force --passphrase-file pw -o m l 2>p && grep -q "100%" p &&
        ! grep -q "$(printf "\\033")" p' "$SAFELIGHT"
narrow() { # lines are broken between words, and never within a name
    printf '%s\n' "safelight: there is no key folder at" "  'a home that is nowhere to be found'" \
        "  to create one, run: safelight init" "  if you have a kit, add: --kit FILE" "" >want
    NO_COLOR=1 python3 "$SL_SOURCE/tests/story/terminal.py" answers 60 -- \
        "$SAFELIGHT" --home "a home that is nowhere to be found" status | diff want -
}
that "errors__fit_a_terminal_of_60_columns" narrow
if command -v script >/dev/null; then
    coloured() { # the error of a missing file, as a terminal shows it
        script -q -e -c "$1 '$SAFELIGHT' decrypt -i nowhere nowhere" /dev/null >shown 2>&1
        grep -q -F "$escape" shown
    }
    that "colour__marks_errors_at_a_terminal" coloured "TERM=xterm"
    plain() { ! coloured "TERM=xterm NO_COLOR=1" && grep -q "cannot open" shown; }
    that "colour__none_where_NO_COLOR_is_set" plain
fi
the_end
