#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: the two sheets that people print, docs/sheets/trustee.md and
# docs/sheets/camera-assistant.md, hold word for word. Every command on them is typed at a terminal
# as it stands there, by somebody who has nothing but the sheet, and what the sheet says comes of
# it. None of them is left out. The camera assistant's sheet leaves its commands to the guide.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/printed_sheet.sh"
. "$SL_SOURCE/tests/story/result.sh"
cheap_scrypt
command -v python3 >/dev/null || no_story "no python3 here"

mkdir ana set

# --- a trustee, the third of three
reads ana sheets/trustee.md guide/11-in-a-terminal.md "A trustee's commands"
has_seen "home abroad"
that "the_sheet__has_commands" test "$(wc -l <.commands)" -ge 10
page() { # a program that was built after page/build has it
    left=0
    types "trustee page --out safelight.html" || left=$?
    case $left in
    0) hears "$(sha256sum ana/safelight.html | cut -c-4)" ;;
    3) hears "built without the page for trustees" && test ! -e ana/safelight.html ;;
    *) return 1 ;;
    esac
}
that "the_page_for_trustees__is_written_or_was_not_built" page
echo password1 >ana.words
that "a_card__is_made" types "trustee new --name Ana --out ana.card"
six_words() { is "$(wc -w <ana.words)" 6; }
that "  with_the_six_words_that_were_offered" six_words
others() { cast bo cy && cp ana/ana.card cards && founding film 2 bo cy ana && accept bo cy; }
that "the_maker__founds_with_three_trustees" others
mv cards/ana.invite ana && mv keepers away
that "accept__has_reached_nobody_yet" ends 6 "trustee accept ana.invite"
that "  after_it_showed_six_words" hears "verification code (invitation):"
that "  and_says_so" hears "has not been delivered yet"
words=$(tr -s ' \n' '  ' <.heard | grep -oE 'verification code \(inviter\):( [a-z]+){6}' |
    sed -n '1s/.*: //p')
mv away keepers
that "send__brings_it" types "send"
that "  to_the_maker" \
    yields 0 "any(t.alias == 'ana' and t.accepted and not t.lied for t in j.trustees)" \
    as maker status
that "the_maker__finds_their_own_words" types "person list" "safelight" \
    "safelight --home ../homes/maker"
that "  and_reads_the_same" hears "verification code (administrator): ${words:?}"
that "accept__says_that_it_stands_in_the_journal" types "trustee accept ana.invite"
that "  in_these_words" hears "acknowledgement is recorded in the journal"
no_passphrase() { # from here on
    "$SAFELIGHT" --home ana/.local/share/safelight passphrase change \
        --passphrase-file ana.words --new-no-passphrase
}
that "the_passphrase__may_go" no_passphrase
that "accept__writes_a_text" types "trustee accept ana.invite --out ack.txt"
that "  which_the_maker_takes" says "has accepted" as maker acks ana/ack.txt
that "verify__says_that_the_share_is_right" types "trustee verify"
that "  it_is" hears "is valid"

as maker invite cards/ed.card >/dev/null 2>&1
that "the_editor__is_there" as ed person accept cards/ed.invite
as ed unlock camera --reason "the cut" >/dev/null 2>&1
that "requests__shows_who_asks_and_why" types "requests"
that "  for_what" hears "'ed' asks to unlock locker 'camera' reason: the cut"
id=$(sed -n 's/^request //p' .heard)
that "approve__says_yes" types "approve ID" ID "$id"
as ed unlock sound --reason "the mix" >/dev/null 2>&1
that "requests__shows_the_next_one" types "requests"
id=$(sed -n 's/^request //p' .heard | grep -v "$id")
that "refuse__says_no" types "refuse ID" ID "$id"
that "  to_that_one" hears "you refused request $id, locker 'sound'"
that "the_editor__has_one_yes" fails 6 "1 of the 2" as ed unlock camera
that "the_editor__has_one_no" fails 6 "1 refused" as ed unlock sound

echo 'We show the film.' >letter.txt
that "the_makers__have_a_voice" as maker signers --out voice
that "the_maker__asks_for_a_signature" as maker sign letter.txt
cp letter.txt ana
that "requests__shows_the_text_whole" types "requests"
that "  all_of_it" hears "We show the film."
that "approve__signs_it_by_hand" types "approve --in letter.txt --out letter.3.sig"
cp ana/letter.3.sig .
that "  and_the_signature_counts" fails 6 "1 of the 2" as maker sign letter.txt

# --- a film goes out
mkdir night && echo 'the film' >night/night.mp4
as maker release make night --film Night --cut final >/dev/null 2>&1
that "requests__shows_the_list_of_a_films_files" types "requests"
that "  with_each_of_them" hears "night.mp4"
id=$(sha256sum night/RELEASE.txt | cut -c-12)
cp -r night ana # the copy that she has watched
that "approve__signs_the_list" types "approve ID --watched DIR" ID "$id" DIR night
that "  of_that_film" hears "are exactly those of the film in 'night'"
rm -r ana/night
that "another__signs_it" as bo approve "$id" --yes
that "the_film__can_go_out" says "is ready to send" as maker release make night
cp -r night ana
that "release_check__of_a_copy" ends 7 "release check DIR" DIR night # for want of a voice
that "  says_that_it_is_whole" hears "Intact"
that "release_object__stands_against_taking_it_back" types "release object DIR" DIR night
that "  in_two_files" test -s ana/night/OBJECTION.txt -a -s ana/night/OBJECTION.3.sig

# --- by hand
as ed unlock sound --again --reason "by mail" --out ana/req.txt >/dev/null 2>&1
that "approve__answers_by_hand" types "approve --in req.txt --out ans.txt"
that "  and_the_answer_counts" fails 6 "1 of the 2" as ed unlock sound --in ana/ans.txt
that "refuse__answers_the_same_way" types "refuse" 'refuse$' "refuse --in req.txt --out no.txt"
that "  with_a_file" test -s ana/no.txt
that "the_maker__has_a_copy_abroad" types "home abroad" "safelight home abroad" \
    "safelight --home ../homes/maker home abroad --out ../homes/abroad --new-no-passphrase"

# --- by mail
id=$(as ed --json unlock sound --again --reason "by journal file" 2>/dev/null |
    sed -n 's/.*"request": *"\([0-9a-f]*\)".*/\1/p')
by_ed() { types "$1" safelight "safelight --home ../homes/ed"; }
that "a_member__makes_a_journal_file" by_ed "mail make --out journal.age"
mv keepers keepers.away
that "  which_the_trustee_opens" types "mail open journal.age"
that "  and_answers" ends 6 "refuse ID" ID "$id"
that "  in_a_reply_file" types "mail reply --out reply.age"
mv keepers.away keepers
that "  which_the_member_carries_in" by_ed "mail carry reply.age"
mv keepers/1 elsewhere
that "a_moved_keeper__is_chosen" types "keeper choose NAME FOLDER" "NAME FOLDER" "k1 ../elsewhere"
mv elsewhere keepers/1
that "motions__are_explained" types "help motion"
# A browser writes that key file, and tests/page/test_trustee.py types this with it.
echo "safelight trustee accept KEY.txt" >>.typed
that "the_sheet__has_no_other_command" left_out

# --- the camera assistant, with the kit and its passphrase
reads set sheets/camera-assistant.md
that "this_sheet__has_no_command" left_out
that "  and_leads_to_the_guide" grep -qF "(../guide/11-in-a-terminal.md#each-day)" "$sheet"
reads set guide/11-in-a-terminal.md
sed -n 's/^crew\$ //p' "$sheet" | sort -u -o .commands - .commands
echo 'tape on until it says so' >set.words
that "the_production__gives_a_kit" as maker kit camera --out set/cam.kit \
    --new-passphrase-file set.words
small_card card
line="offload /media/ana/A001 --kit cam.kit --to camera --roll A001"
offloads() { # CODE [OPTION]: the guide's command, with an option that the guide names
    { [ $# = 1 ] || grep -qF "\`$2\`" "$sheet"; } &&
        ends "$1" "$line" /media/ana/A001 "$work/card" '$' " ${2:-}"
}
quotes() { grep -qF "| \`$(echo "$1" | sed 's/ 5 disks/ 3 disks/')\` |" "$sheet"; }
orders() { quotes "$1" && is "$(tail -n 1 .heard)" "$1"; }
explains() { quotes "$1" && hears "$1"; }
mv keepers away
that "offload__without_a_network" offloads 7
that "  leaves_the_tape_on" orders "do not format: A001"
that "  and_says_why" explains "copied to this machine, not yet safe"
spoken=$(grep -oE '[0-9]{3}-[0-9]{3}-[0-9]{3}' .heard | head -n 1)
mkdir keepers && mv away/1 away/2 keepers
that "the_same_line__with_two_keepers" offloads 7
that "  still_leaves_it_on" orders "do not format: A001"
that "  for_another_reason" explains "verified at 2 of 5 keepers, not yet safe"
mv away/* keepers
that "send__brings_the_rest" types "send --kit cam.kit"
that "the_same_line__once_more" offloads 0
that "  takes_the_tape_off__where_the_disks_are_what_was_said" \
    orders "safe to format: A001, if 5 disks are what you said"
that "the_line_that_makes_small_copies__counts_as_well" offloads 0 --shrink
that "the_line_that_clears__says_what_it_cannot_clear" offloads 5 --clear
that "  a_folder_on_this_computer" hears "not overwritten"
that "somebody_abroad__asks_by_the_number" types "check 148-149-523" 148-149-523 "$spoken" \
    "safelight" "safelight --home ../homes/abroad"
that "  and_hears_the_same" is "$(tail -n 1 .heard)" \
    "safe to format: $spoken, if 5 disks are what you said"

the_end
