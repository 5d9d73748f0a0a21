#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: three of five trustees let a film go. A festival that was given their voice
# before checks the folder, with Safelight and with sha256sum and ssh-keygen alone. Nothing passes
# that is altered, forged, or signed by too few, and no name of the makers goes out unnoticed.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
command -v python3 >/dev/null || no_story "no python3 here"

filed=paper/VOICE.txt
check() { "$SAFELIGHT" release check "$@"; }
make() { # WHO [OPTION...]
    who=$1
    shift
    as "$who" release make night "$@"
}
make_it() { # WHO [OPTION...]
    make "$@" --film "The Night شب 夜 ღამე" --cut "festival, 168 min" \
        --contact films@a.example
}

unheard() { # TEXT...: nothing of it was said
    for text in "$@"; do ! grep -qiF -- "$text" .heard || return 1; done
}

mkdir -p night/film
head -c 3000000 /dev/urandom >night/film/night.mp4
printf 'WEBVTT\n\n00:00.000 --> 00:02.000\nNight.\n' >night/film/night.en.vtt

# --- who has no trustees, or no voice, lets nothing go
that "the_story__has_cards" cast ana bo cy dee elisabet
# shellcheck disable=SC2016 # the inner shell's
that "a_production__of_one_alone" sh -c 'mkdir -p one two && "$0" --home homes/alone \
    init single --keeper "k=$PWD/one" --keeper "l=$PWD/two" --need 1 --locker camera \
    --no-passphrase' "$SAFELIGHT"
that "make__wants_trustees" fails 5 "has no trustees" make_it alone
that "the_story__has_a_production" founding midnight 2 ana bo cy dee elisabet
that "five__accept" accept ana bo cy dee elisabet
that "make__wants_a_voice" fails 5 "no signers file" make_it maker
that "the_festival__is_given_their_voice" as maker signers --out paper
that "invite__of_the_editor" as maker invite producer=cards/ed.card --out cards/ed.invite
that "person_accept__of_the_editor" as ed person accept cards/ed.invite

# --- what cannot go out
that "make__wants_a_title" fails 2 "--film TITLE" make maker
refuses() { # NAME TEXT: what lies at night/$bad is in the way
    that "make__refuses_$1" fails 2 "$2" make_it maker
    that "make__listed_nothing_for_$1" test ! -e night/RELEASE.txt
    rm -r "night/${bad%%/*}"
}
bad=link.mp4 && ln -s film/night.mp4 night/$bad
refuses a_link "is a link"
bad=pipe && mkfifo night/$bad
refuses a_pipe "is not a regular file"
bad=Film/x.mp4 && mkdir night/Film && : >night/$bad
refuses a_name_in_two_cases "the same name on some disks"
bad=music.sig && echo >night/$bad
refuses a_name_that_ends_as_a_signatures "'music.sig' ends in .sig"
bad=many/x && mkdir night/many && (cd night/many && seq 400 | xargs touch)
refuses 402_files "at most 400 files"
bad=VOICE.txt && rm -f night/$bad && echo >night/$bad
refuses another_voice "not the film-makers' signers file"
that "make__refuses_a_title_of_201_bytes" fails 2 "too long" make maker --cut x \
    --film "$(head -c 201 /dev/zero | tr '\0' x)"
that "make__refuses_a_title_that_turns_others_around" fails 2 "plain text" make maker --cut x \
    --film "$(printf '\342\200\256abc')"

# --- names of the makers (RELEASE-2)
cp night/film/night.mp4 clean.mp4
printf 'encoded on %s by somebody' "$HOME" >>night/film/night.mp4
that "make__finds_the_home_folder_in_a_film" fails 5 "byte 3000011" make_it maker
that "make__listed_no_such_film" test ! -e night/RELEASE.txt
finds() { # NAME WORD WHAT: a film with the word in it goes nowhere
    cp clean.mp4 night/film/night.mp4 && printf 'by %s, late' "$2" >>night/film/night.mp4
    that "make__finds_$1" fails 5 "'film/night.mp4' contains '$2' at byte 3000003: $3" make_it maker
}
export USER=anahita
finds the_user anahita "a name used on this machine"
finds a_trustee elisabet "the name of a trustee"
finds a_person producer "the name of a person"
mkdir cellar
that "keeper_add__of_one_with_a_long_name" as maker keeper add "cellar=$work/cellar,device=d6"
finds a_keeper cellar "the name of a keeper"
finds the_production midnight "the production's name in this key folder"
cp -a night told
that "make__goes_on_although_it_finds_one" fails 6 "contains 'midnight'" \
    as maker release make told --film Told --cut final --although
that "make__says_what_it_did_not_look_for" grep -q "searched only for" .heard
printf '\251xyz\000\022\025\307+12.3456+065.4321/' >night/film/a.mov
that "make__refuses_a_location_tag" fails 5 "'film/a.mov' contains a location tag" make_it maker
that "  and_shows_all_that_although_would_allow" grep -q "contains 'midnight'" .heard
that "  and_continues_with_although" \
    fails 0 "location tag" make_it maker --although --dry-run
rm night/film/a.mov
cp clean.mp4 night/film/night.mp4
printf 'seen by a camera' >>night/film/night.mp4
that "make__does_not_look_for_lockers" says "nothing was written" make_it maker --dry-run
cp clean.mp4 night/film/night.mp4
that "make__can_be_tried" says "nothing was written" make maker --film a --cut b --dry-run
that "make__asks_for_title_and_cut_at_a_terminal" says "nothing was written" \
    at_terminal Night festival -- maker release make night --dry-run
mkdir night/anahita && cp clean.mp4 night/anahita/a.mp4
that "make__finds_a_name_in_a_path" \
    fails 5 "'anahita/a.mp4' contains 'anahita': a name used on this machine" make_it maker
rm -r night/anahita
that "make__tried_and_wrote_no_list" test ! -e night/RELEASE.txt

# --- asked for, and signed by three
that "make__asks_the_trustees" fails 6 "3 of 5 are needed" make_it maker
# shellcheck disable=SC2016 # the inner shell's
that "make__sets_every_time_to_midnight" sh -c \
    'for f in night/film/*; do [ $(($(stat -c %Y "$f") % 86400)) = 0 ] || exit 1; done'
that "sha256sum__takes_the_list" sh -c 'cd night && sha256sum --quiet --strict -c RELEASE.txt'
that "requests__shows_all_of_it" says "| # film: The Night شب 夜 ღამე" as ana requests
id=$(sha256sum night/RELEASE.txt | cut -c-12)
that "ana__signs" as ana approve "$id" --yes
that "bo__signs" as bo approve "$id" --yes
that "make__waits_for_the_third" fails 6 "2 of the 3" make ed
that "release_check__of_too_few" fails 5 "only 2 of the 3 signatures needed. Do not show the film" \
    check night --voice $filed
that "release_check__shows_nothing_of_the_list_then" unheard "the night" films@
that "cy__signs_by_hand" as cy approve --in night/RELEASE.txt --out night/RELEASE.3.sig --yes
that "make__lets_it_go" says "is ready to send: 3 of 5" make ed
that "make__knows_no_other_title" fails 2 "another title, date" make ed --film Day

# --- the festival
good="Signed by the film-makers: 3 of 5 signed. All $(files 4) files are intact."
that "release_check__believes_three" says "$good" check night --voice $filed
that "release_check__shows_the_contact_then" grep -q "contact: films@a.example" .heard
touch night/.DS_Store night/film/._night.mp4 night/film/Thumbs.db
that "release_check__minds_no_file_of_a_system" says "$good" check night --voice $filed
that "release_check__does_not_speak_of_them" unheard "not part of" Thumbs.db
rm night/.DS_Store night/film/._night.mp4 night/film/Thumbs.db
that "release_check__takes_the_list_for_the_folder" says "$good" check night/RELEASE.txt \
    --voice $filed
if command -v ssh-keygen >/dev/null; then
    # Word for word what the festival's sheet says to do without Safelight.
    cp $filed "$HOME/VOICE.txt"
    sheet=$(sed -n '/^Without Safelight/,/^Count/s/^\(cd\|sha256sum\|for\) /&/p' \
        "$SL_SOURCE/docs/sheets/festival.md")
    sh -c "$sheet" >.sheet 2>/dev/null
    that "the_festivals_sheet__finds_the_film_whole" grep -qx whole .sheet
    that "ssh_keygen__finds_three_good" is "$(grep -c ^Good .sheet)" 3
    mac=$(echo "$sheet" | sed 's/^sha256sum/shasum -a 256/')
    if command -v shasum >/dev/null; then
        that "the_festivals_sheet__finds_it_whole_on_a_mac" says whole sh -c "$mac"
    else
        skip "the_festivals_sheet__finds_it_whole_on_a_mac" "shasum is not installed"
    fi
else
    skip "ssh_keygen__finds_three_good" "ssh-keygen is not installed"
fi
that "release_check__without_a_voice_believes_nobody" fails 7 "fingerprint from another source" \
    check night
that "release_check__then_shows_nothing_of_the_list" unheard "the night"
as eve person new --name Eve --out cards/eve.card --no-passphrase >/dev/null 2>&1
as eve signers --mine --out eve >/dev/null 2>&1
that "release_check__of_strangers" fails 5 "Call them" check night --voice eve/VOICE.txt

# --- what befalls a folder on its way
befalls() { # NAME CODE TEXT COMMAND: in a copy of the folder
    rm -rf way && cp -a night way && (cd way && eval "$4")
    that "release_check__of_$1" fails "$2" "$3" check way --voice $filed
}
befalls a_film_with_one_other_byte 4 "film/night.mp4 differs from the signed file: get a new copy" \
    'flip film/night.mp4 2000000'
befalls a_missing_film 4 "film/night.mp4 is missing: get a copy of it" 'rm film/night.mp4'
# RELEASE-5
befalls a_link_in_its_place 4 "film/night.mp4 is missing: get a copy of it" \
    'rm film/night.mp4; ln -s ../../clean.mp4 film/night.mp4'
befalls two_altered_files 4 "2 of $(files 4) files" 'echo >>film/night.en.vtt; rm READ-ME.txt'
befalls one_file_more 0 "1 file here is not part of the release: film/extra.txt" \
    'echo >film/extra.txt'
befalls a_file_called_like_a_signature 0 "1 file here is not part of the release: music.sig" \
    'echo >music.sig'
befalls signatures_under_other_names 0 "3 of 5 signed" \
    'mv RELEASE.1.sig "RELEASE.1 (1).sig"; mv RELEASE.2.sig one.txt; mv RELEASE.3.sig .sig.txt'
that "release_check__takes_none_of_them_for_a_strangers_file" sh -c '! grep -q "not part of" .heard'
befalls a_film_under_another_name 0 "its content is here under the name film/night (1).mp4" \
    'mv film/night.mp4 "film/night (1).mp4"'
that "release_check__calls_it_whole_then" sh -c 'grep -q "files are intact" .heard &&
    ! grep -q -e "not part of" -e ": get " .heard'
befalls a_film_cut_short_under_another_name 4 "film/night.mp4" \
    'head -c 1000 film/night.mp4 >film/night-1.mp4; rm film/night.mp4'
befalls another_title 5 "not the one that they signed" 'sed -i s/Night/Knight/ RELEASE.txt'
befalls mail 0 "Email had changed" 'sed -i "s/\$/\r/" RELEASE.txt'
befalls one_signature_under_two_numbers 5 "2 of the 3" 'cp RELEASE.1.sig RELEASE.3.sig'
befalls no_signature 5 "Call them" 'rm RELEASE.*.sig'
befalls a_list_of_50_kilobytes 5 "not the one that they signed" \
    'head -c 51200 /dev/zero | tr "\0" x >RELEASE.txt'
befalls a_list_of_200_kilobytes 2 "limit for any text to be signed" \
    'head -c 204800 /dev/zero | tr "\0" x >RELEASE.txt'
befalls no_list 2 "has no signed list of files" 'rm RELEASE.txt'
befalls a_pipe_for_a_list 2 "has no signed list of files" 'rm RELEASE.txt; mkfifo RELEASE.txt'
json() {
    "$SAFELIGHT" --json release check way --voice "$filed" >.said 2>.talk
    is "$(field altered .said) $(field exit .said)" "1 4"
}
rm -rf way && cp -a night way && echo >way/film/night.mp4
that "release_check__tells_machines" json

# --- a voice that came with the film, whoever names it
inside() { (cd night && check . --voice "$1"); }
that "release_check__believes_no_voice_out_of_the_films_folder" fails 7 "from another source" \
    inside VOICE.txt
ln -s night/VOICE.txt linked.txt
that "release_check__believes_no_link_to_it" fails 7 "from another source" \
    check night --voice linked.txt
that "release_check__believes_the_filed_one_inside_the_folder" says "$good" inside "$work/$filed"
that "release_check__leaves_with_0_then" inside "$work/$filed"

# --- in a bag, and sealed to one festival: word for word what the manual says
block() { # NUMBER: of its section "Sending the film"
    awk -v want="$1" '/^##/ { here = $0 == "## Sending the film" }
        /^```/ { inside = !inside; count += inside && here; next }
        inside && here && count == want' "$SL_SOURCE/docs/reference/releases.md"
}
types() { # FOLDER COMMANDS: there; safelight is installed
    (cd "$1" && PATH="$work/bin:$PATH" sh -eu -c "$2")
}
mkdir bin post festival && ln -s "$SAFELIGHT" bin/safelight
cp -a night post
that "the_page__makes_a_bag" types post "$(block 1)"
that "a_bag__is_whole" types post/bag "sha256sum --quiet --strict -c manifest-sha256.txt"
that "release_check__believes_what_is_in_a_bag" says "$good" check post/bag/data --voice $filed
"$SAFELIGHT" person new --home festival/home --name festival --out post/festival.card \
    --no-passphrase >/dev/null 2>&1
cp -a night post
that "the_page__seals_a_film_to_one_festival" types post "$(block 2)"
that "that__leaves_no_key" test ! -e post/once
mv post/film post/key festival
that "the_festival__opens_it_as_the_page_says" types festival \
    "export SAFELIGHT_HOME=home; $(block 3)"
that "release_check__believes_what_came_sealed" says "$good" check festival/night --voice $filed

# --- a film that changed after it was asked for
echo more >>night/film/night.en.vtt
that "make__lets_nothing_go_that_changed" fails 5 \
    "film/night.en.vtt changed after RELEASE.txt was written. To start the release again, \
remove RELEASE.txt." make ed
the_end
