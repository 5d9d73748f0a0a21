#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: five trustees speak for a film. A festival is given their voice before; three
# sign a letter, over the journal and by hand; the festival checks it with Safelight and with
# ssh-keygen. Neither the director alone, nor two of five, nor a seized maker's home is believed.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
command -v python3 >/dev/null || no_story "no python3 here"

check() { "$SAFELIGHT" release check "$@"; }
first_text() { sed '/^-----END/q' "$1"; } # all that earlier versions wrote

# --- who speaks: eli accepted with an earlier version, which knew no voice keys
that "the_story__has_cards" cast ana bo cy dee eli
that "the_story__has_a_production" founding film 2 ana bo cy dee eli
that "four__accept" accept ana bo cy dee
that "eli__accepts_by_hand" as eli trustee accept cards/eli.invite --out eli.ack
first_text eli.ack >eli-earlier.ack
that "acks__takes_what_earlier_versions_wrote" says "has accepted" as maker acks eli-earlier.ack
that "invite__of_the_editor" as maker invite cards/ed.card
that "person_accept__of_the_editor" as ed person accept cards/ed.invite
that "voice__names_who_announced_no_key" fails 5 "signing keys: eli" as maker signers --out filed
that "voice__wrote_nothing_then" test ! -e filed
exits 2 "voice__leaves_out_nobody_who_has_a_key" as maker signers --out filed --without ana \
    --without eli

# --- left out for good (VOICE-3): the others speak, and that one's yes would not count (VOICE-4)
cp -a keepers keepers-before && cp -a homes homes-before
that "voice__leaves_out_who_has_no_key" \
    says "3 of 5 trustees must sign for the film-makers; 4 have a key" \
    as maker signers --out without --without eli
lines() { is "$(sed -n 's/ namespaces=.*//p' "$1" | tr '\n' ' ')" "$2 "; }
that "that__has_no_line_for_them" lines without/VOICE.txt "1 2 3 4"
that "that__still_counts_them" grep -qx "# need: 3 of 5" without/VOICE.txt
echo "We show it." >without/letter.txt
that "say__in_that_voice" as maker sign without/letter.txt
id=$(sha256sum without/letter.txt | cut -c-12)
that "approve__of_who_was_left_out" fails 5 "your key (line 5) is missing" as eli approve \
    "$id" --yes
rm -rf keepers homes
mv keepers-before keepers && mv homes-before homes

printf 'We show the film.\n\nشب belongs to those who made it.\n' >letter.txt
that "say__wants_a_voice_first" fails 5 "no signers file" as ed sign letter.txt
asks ed camera "the cut" >first-id
id=$(asks ed sound "the mix")
that "eli__says_something_else" as eli refuse "$id"
that "voice__can_be_tried" says "nothing was written" as maker signers --out filed --dry-run
cp -a keepers keepers-before && cp -a homes homes-before

# --- the maker is arrested before there is a voice: its own keys make it one
that "voice__of_another_waits_for_signatures" fails 6 "3 of the trustees in it" \
    as ed signers --out filed
id=$(as ana --json requests | python3 -c 'import json, sys
print([t["text"] for t in json.load(sys.stdin)["texts"] if t["purpose"] == "voice"][0])')
for who in ana bo cy; do
    that "${who}__signs_the_voice" as $who approve "$id" --yes
done
that "voice__holds_then" says "was written" as ed signers --out filed
that "voice__is_the_same_for_a_trustee" as dee signers --out of-dee
that "that__is_the_same_file" cmp filed/VOICE.txt of-dee/VOICE.txt
rm -rf keepers homes filed of-dee
mv keepers-before keepers && mv homes-before homes

# --- the maker makes it, once
that "voice__is_made_by_the_maker" says "3 of 5 trustees must sign" as maker signers --out filed
digits() { # FIELD FILE (VOICE-6)
    as maker --json signers --out filed >.said-1 &&
        is "$(field "$1" .said-1 | tr -d ' ')" "$(sha256sum "$2" | cut -c-32)"
}
that "voice__prints_the_digits_that_sha256sum_prints" digits digits filed/VOICE.txt
if [ -e filed/voice.html ]; then
    that "voice__prints_those_of_the_page" digits page_digits filed/voice.html
else
    skip "voice__prints_those_of_the_page" "this program was built without a page"
fi
that "voice__is_the_same_for_every_member" as ed signers --out of-ed
that "that__is_the_same_file_too" cmp filed/VOICE.txt of-ed/VOICE.txt
names_nobody() { # A random key can contain a name, as in "/Bo+".
    sed -E 's|ssh-ed25519 [A-Za-z0-9+/]{68}||' "$1" >without-keys &&
        ! grep -i -w -e ana -e bo -e cy -e dee -e eli without-keys
}
that "voice__names_nobody" names_nobody filed/VOICE.txt
that "a_voice__that_came_by_hand_is_the_one_that_is_known" says "already had this" as ana signers \
    --in filed/VOICE.txt
sed 's/need: 3/need: 1/' filed/VOICE.txt >forged.txt
exits 2 "a_voice__that_was_altered_is_not_taken" as ana signers --in forged.txt

# --- a letter
that "say__can_be_tried" says "can be signed" as ed sign letter.txt --dry-run
that "say__asks_the_trustees" says "are asked" as ed sign letter.txt
that "say__waits" fails 6 "0 of the 3" as ed sign letter.txt
that "requests__shows_all_of_it" says "  | شب belongs to those who made it." as ana requests
id=$(sha256sum letter.txt | cut -c-12)
lies() { (cd keepers && find . -type f -printf '%s %p\n' | LC_ALL=C sort); }
new() { # BEFORE AFTER: sizes of new files, and names with all digits alike
    LC_ALL=C comm -13 "$1" "$2" | awk '{ gsub(/[0-9a-f]/, "x", $2); print }' | LC_ALL=C sort
}
lies >before
that "approve__signs_it" says "is signed" as ana approve "$id" --yes
lies >yes
that "requests__knows_that" says "you have signed this text" as ana requests
that "refuse__is_heard" as eli refuse "$id"
lies >no
that "a_keeper__gets_something" test -n "$(new before yes)"
that "a_keeper__cannot_tell_a_no_from_a_yes" is "$(new yes no)" "$(new before yes)"
that "say__collects" fails 6 "1 of the 3" as ed sign letter.txt
that "say__wrote_her_signature" test -s letter.1.sig
that "say__hears_the_no" fails 6 "eli no" as ed sign letter.txt
exits 5 "approve__is_the_trustees" as maker approve "$id" --yes

# --- by hand, without any keeper
as bo requests >/dev/null 2>&1 # and has seen the voice
mv keepers away
that "approve__by_hand_wants_its_number" fails 2 ".2.sig" as bo approve --in letter.txt \
    --out letter.9.sig --yes
that "approve__by_hand_writes_the_signature" as bo approve --in letter.txt --out letter.2.sig --yes
that "approve__of_who_saw_no_voice" fails 2 "signers --in" as dee approve --in letter.txt \
    --out letter.4.sig --yes
that "voice__by_hand" says "is stored in this key folder" as dee signers --in filed/VOICE.txt --yes
that "approve__goes_then" as dee approve --in letter.txt --out letter.4.sig --yes
mv away keepers
that "say__counts_what_came_by_hand" says "3 of 5 trustees signed it" as maker sign letter.txt

# --- the festival
mkdir festival && cp letter.txt letter.*.sig festival
good="Signed by the film-makers: 3 of 5 signed this text."
that "release_check__believes_three" says "$good" check festival/letter.txt --voice filed/VOICE.txt
if command -v ssh-keygen >/dev/null; then
    stock() {
        for i in 1 2 3 4 5; do
            ssh-keygen -Y verify -f filed/VOICE.txt -I $i -n safelight -s festival/letter.$i.sig \
                <festival/letter.txt
        done 2>/dev/null | grep -c ^Good
    }
    that "ssh_keygen__finds_three_good" is "$(stock)" 3
else
    skip "ssh_keygen__finds_three_good" "ssh-keygen is not installed"
fi
rm festival/letter.4.sig
that "release_check__does_not_believe_two" fails 5 "2 of the 3" check festival/letter.txt \
    --voice filed/VOICE.txt
cp festival/letter.1.sig festival/letter.3.sig
that "release_check__counts_nobody_twice" fails 5 "2 of the 3" check festival/letter.txt \
    --voice filed/VOICE.txt

# --- the director, alone, and a seized maker's home
printf 'Please withdraw the film.\n' >forced.txt
as maker sign forced.txt --mine >/dev/null 2>&1
that "release_check__does_not_take_one_person_for_the_makers" fails 5 "Not signed by the people" \
    check forced.txt --voice filed/VOICE.txt
that "say__of_a_seized_maker_asks_and_no_more" says "are asked" \
    as maker sign forced.txt --out f2.txt
that "say__goes_on_with_the_same_command" fails 6 "0 of the 3" as maker sign forced.txt --out f2.txt
exits 2 "say__overwrites_no_other_text" as maker sign letter.txt --out f2.txt
rm -f homes/maker/productions/film/asked/v-voice*
that "voice__of_a_seized_maker_is_the_first" as maker signers --out second
that "that__is_the_first_file" cmp filed/VOICE.txt second/VOICE.txt

# --- who reaches no keeper announces a key by hand
that "trustee_voice__writes_it" as eli trustee voice --out eli.key
that "acks__takes_it" says "for the film-makers (already recorded)" as maker acks eli.key
that "entries__have_names" says "voice" as ed entry list
the_end
