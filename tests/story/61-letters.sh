#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a person signs a letter; a newsroom that was given her voice before checks it,
# with Safelight and with ssh-keygen, after mail had its way with it. Nobody else's text passes, and
# whatever is wrong has a sentence and an exit code of its own.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
command -v python3 >/dev/null || no_story "no python3 here"

check() { "$SAFELIGHT" release check "$@"; }
filed=paper/filed/VOICE.txt

mkdir homes cards paper sent
printf 'To the paper.\n\nشب is my film. Nobody made me write this.\n' >letter.txt
that "person_new__makes_her_keys" as ana person new --name Ana --out cards/ana.card --no-passphrase
that "person_new__makes_a_strangers" as eve person new --name Ana \
    --out cards/eve.card --no-passphrase
exits 3 "say__wants_somebody_who_says_it" as nobody sign letter.txt --mine

# --- her voice, long before (VOICE-6, VOICE-7)
that "voice__can_be_tried" says "nothing was written" as ana signers --mine \
    --out paper/filed --dry-run
that "voice__wrote_nothing_then" test ! -e paper/filed
that "voice__is_written" as ana --json signers --mine --out paper/filed
digits() { as ana --json signers --mine --out paper/filed >.said-1 &&
    is "$(field digits .said-1 | tr -d ' ')" "$(sha256sum $filed | cut -c-32)"; }
that "voice__prints_the_digits_that_sha256sum_prints" digits
page() { # a program that was built after page/build has it, and prints its digits
    as ana signers --mine --out paper/filed >.said-2 || return
    if [ -e paper/filed/voice.html ]; then
        as ana --json signers --mine --out paper/filed >.said-1 &&
            is "$(field page_digits .said-1 | tr -d ' ')" \
                "$(sha256sum paper/filed/voice.html | cut -c-32)"
    else
        grep "lacks the page" .said-2
    fi
}
that "voice__brings_the_page_or_says_that_none_was_built" page
# A newer program has another page, with other digits; who compared them has the old one.
if [ -e paper/filed/voice.html ]; then
    LC_ALL=C sed 's/Did they sign this?/Did they sign this!/g' "$SAFELIGHT" >newer && chmod +x newer
    newer() { ./newer --home "homes/$1" signers --mine --out "$2"; }
    that "voice__of_a_newer_program_hands_out_the_same_page" newer ana paper/later
    that "that__is_the_page_that_went_out" cmp paper/filed/voice.html paper/later/voice.html
    that "person_new__makes_somebody_without_a_page" as new person new --name New \
        --out cards/new.card --no-passphrase
    that "voice__of_the_newer_program_for_somebody_else" newer new new
    that "that__is_the_newer_page" grep -q "Did they sign this!" new/voice.html
    for kept in homes/ana/pages/*; do : >"$kept"; done
    that "voice__says_when_the_page_that_was_kept_is_damaged" says "compare its fingerprint again" \
        newer ana paper/last
else
    skip "voice__hands_out_the_page_that_it_did" "this program was built without a page"
fi
that "voice__says_that_it_speaks_for_no_film" grep -q "releases no film" $filed
that "voice__of_the_stranger" as eve signers --mine --out eve
exits 2 "voice__writes_over_no_other" as eve signers --mine --out paper/filed

# --- a letter
that "say__can_be_tried" says "can be signed" as ana sign letter.txt --mine --dry-run
that "say__signed_nothing_then" test ! -e letter.1.sig
that "say__signs_at_once" says "is signed" as ana sign letter.txt --mine
that "say__may_be_said_twice" says "already" as ana sign letter.txt --mine
exits 2 "say__writes_over_nobodys_signature" as eve sign letter.txt --mine
cp letter.txt letter.1.sig sent
good="Signed by the person to whom this page or signers file belongs."
that "release_check__knows_her_word" says "$good" check sent/letter.txt --voice $filed
if command -v ssh-keygen >/dev/null; then
    that "ssh_keygen__knows_it_too" sh -c 'ssh-keygen -Y verify -f "$0" -I 1 \
        -n safelight -s sent/letter.1.sig <sent/letter.txt' $filed
else
    skip "ssh_keygen__knows_it_too" "ssh-keygen is not installed"
fi

# --- what is not hers
that "release_check__wants_signatures" fails 3 "no signature" check \
    cards/ana.card --voice $filed
that "release_check__wants_a_voice" fails 2 "--voice" check sent/letter.txt
cp $filed sent
that "release_check__believes_no_voice_that_came_along" fails 7 "fingerprint from another source" \
    check sent/letter.txt
that "release_check__of_another_voice" fails 5 "Call them" check sent/letter.txt \
    --voice eve/VOICE.txt
sed 's/Nobody/Somebody/' letter.txt >sent/letter.txt
that "release_check__of_an_altered_text" fails 5 "not the one that they signed" \
    check sent/letter.txt --voice $filed
that "release_check__shows_nothing_of_it" sh -c '! grep -q Somebody .heard'
head -c 100 letter.1.sig >sent/letter.1.sig
that "release_check__of_half_a_signature" fails 4 "Get new copies" check sent/letter.txt \
    --voice $filed
sed 's/one person/the makers/' $filed >forged.txt
that "release_check__of_a_folder" fails 2 "name its text file" check sent --voice $filed
that "release_check__of_an_altered_voice" fails 2 "altered" check letter.txt --voice forged.txt
head -c 200000 /dev/zero >film.mov
that "release_check__of_a_film_for_a_voice" fails 2 "limit for any signers file" check letter.txt \
    --voice film.mov

# --- mail
sed 's/$/\r/' letter.txt >sent/letter.txt
cp letter.1.sig sent
that "release_check__undoes_what_mail_did_and_says_so" says "Email had changed" check \
    sent/letter.txt --voice $filed
wide() { # FILE: as Notepad saves it ("Unicode")
    python3 -c 'import sys; sys.stdout.buffer.write(open(sys.argv[1]).read().encode("utf-16"))' "$1"
}
cp sent/letter.txt windows.txt
wide letter.txt >sent/letter.txt
{ wide $filed && printf '\n\0 \0\n\0'; } >wide.txt
that "release_check__reads_what_notepad_saved" says "$good" check sent/letter.txt --voice wide.txt
that "say__signs_no_line_ends_that_others_read_otherwise" fails 2 "--out FILE" as ana sign \
    windows.txt --mine
wide letter.txt >unicode.txt
that "say__signs_no_bytes_but_those_that_lie_there" fails 2 "not in UTF-8" as ana sign unicode.txt \
    --mine
printf 'PK\003\004 and what Word packs' >letter.docx
that "say__wants_a_text_of_word_saved_as_text" fails 2 "save it as plain text" as ana sign \
    letter.docx --mine
that "say__writes_them_as_they_are_signed" as ana sign windows.txt --mine --out plain.txt
that "that__is_the_same_letter" cmp plain.txt letter.txt
that "that__is_the_same_signature" cmp plain.1.sig letter.1.sig
that "say__takes_standard_input" sh -c '"$0" --home homes/ana sign - --mine --out piped.txt \
    <windows.txt && cmp piped.txt letter.txt' "$SAFELIGHT"

# --- what browsers, messengers and other systems make of the files
arrived() { # TEXT SIGNATURE: a folder with these two, by these names
    rm -rf got && mkdir got && cp letter.txt "got/$1" && cp letter.1.sig "got/$2"
}
for names in "letter (1).txt|letter.1 (1).sig" "letter (1).txt|letter.1.sig" \
    "letter.txt|letter.1.sig.txt" "letter.txt|.sig.txt"; do
    arrived "${names%|*}" "${names#*|}"
    that "release_check__finds_${names#*|}_beside_${names%|*}" says "$good" \
        check "got/${names%|*}" --voice $filed
done
arrived letter.txt letter.1.sig.txt
wide letter.1.sig >got/letter.1.sig.txt
that "release_check__reads_a_signature_that_notepad_saved" says "$good" \
    check got/letter.txt --voice $filed
{ printf '\357\273\277' && sed 's/$/\r/' letter.1.sig; } >got/letter.1.sig.txt
that "release_check__reads_one_with_a_mark_and_other_line_ends" says "$good" \
    check got/letter.txt --voice $filed
arrived letter.txt fwd.eml
{ printf 'Subject: Fwd: signature\r\n\r\n' && sed 's/.*/> &\r/' letter.1.sig; } >got/fwd.eml
that "release_check__finds_a_signature_in_a_mail" says "$good" check got/letter.txt --voice $filed
echo "Another text." >got/letter.txt
that "release_check__takes_no_signature_of_another_text" fails 3 "this text was changed" \
    check got/letter.txt --voice $filed

# --- a translation names its original
printf 'An die Zeitung.\n' >brief.txt
hash=$(sha256sum letter.txt | cut -c-64)
that "say__wants_a_translation_to_name_its_original" fails 2 "# original: $hash" as ana sign \
    brief.txt --mine --original letter.txt
that "say__adds_that_line" as ana sign brief.txt --mine --original letter.txt --out brief-2.txt
that "release_check__shows_what_it_translates" says "$hash" check brief-2.txt \
    --voice $filed

# --- what nobody can sign
refuses() { # NAME TEXT-OF-ERROR: bad.txt is the letter
    that "say__refuses_$1" fails 2 "$2" as ana sign bad.txt --mine
    that "say__wrote_nothing_for_$1" test ! -e bad.1.sig
}
{ head -c 51200 /dev/zero | tr '\0' x && echo; } >bad.txt
refuses 50_kilobytes "at most 49152 bytes"
head -c 200000 /dev/zero >bad.txt
refuses 200_kilobytes "is too large"
printf '# SAFELIGHT WITHDRAWAL 1\n' >bad.txt
refuses a_text_of_safelights "a special meaning"
printf 'a\n\033[2J\n' >bad.txt
refuses a_terminals_signs "line 2"
printf 'a\n\342\200\256b\n' >bad.txt
refuses an_override "line 2"
: >bad.txt
refuses nothing "the text is empty"
printf -- '-----BEGIN SAFELIGHT REQUEST-----\nabc\n' >bad.txt
refuses a_request "request to unlock"
exits 3 "say__of_no_file" as ana sign nowhere.txt --mine
exits 2 "say__of_a_folder" as ana sign paper --mine

# --- a home that was put back speaks as before
mkdir homes/back && cp homes/ana/identity.txt homes/back
that "say__from_a_home_put_back" as back sign letter.txt --mine --out back.txt
that "that__is_the_same_voice" cmp back.1.sig letter.1.sig
the_end
