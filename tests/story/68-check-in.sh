#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a maker leaves a film that is to go out once they are silent. Nobody signs it
# by mistake before. Then the maker is arrested, and strangers have their home: they plant no film.
# Two of three trustees say yes, and an editor abroad restores the film and publishes it.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
command -v python3 >/dev/null || no_story "no python3 here"

mkdir night && head -c 3000000 /dev/urandom >night/night.mp4
that "the_story__has_a_production" production
that "a_festival__is_given_their_voice" as maker signers --out paper
make() { as maker release make night --film Night --cut final "$@"; }
mv keepers away
that "make__asks_nobody_who_cannot_be_told_to_wait" fails 6 "nothing was written" make \
    --if-silent 30
that "make__wrote_no_list_then" test ! -e night/RELEASE.txt
mv away keepers
that "make__wants_a_whole_day" fails 2 "at least one day" make --if-silent 0
that "make__asks_for_the_day_of_silence" fails 6 "after 30 days without a check-in" make \
    --if-silent 30
that "make__does_not_ask_otherwise_later" fails 2 "waiting time cannot be changed" \
    make --if-silent 5
that "offload__puts_the_film_where_others_can_open_it" as cap offload night --kit cam.kit \
    --to camera --roll final
that "alive__says_that_the_maker_is_there" says "you have checked in" as maker check-in

# --- a trustee looks
id=$(sha256sum night/RELEASE.txt | cut -c-12)
that "requests__says_how_long_it_waits" says "may be signed after 30 days without" as ana requests
that "requests__says_when_this_home_first_saw_it" \
    heard "this key folder first saw the request to sign"
that "approve__refuses_before_the_day" fails 5 "only after 30 days without a check-in" \
    as ana approve "$id" --yes
cp night/RELEASE.txt by-hand.txt
that "approve__refuses_it_by_hand_too" fails 5 "add --now" as ana approve --in by-hand.txt \
    --out by-hand.1.sig --yes
mv keepers away
that "approve__remembers_without_any_keeper" fails 5 "add --now" as ana approve --in by-hand.txt \
    --out by-hand.1.sig --yes
mv away keepers
that "approve__signed_nothing" test ! -e by-hand.1.sig
as ana --json requests >.said 2>.talk
waits() { # the fields of the one text
    python3 -c 'import json
text = json.load(open(".said"))["texts"][0]
print(text["wait_days"], text["early"], text["silent_days"])'
}
that "requests__tells_machines" is "$(waits)" "30 True 0"

# --- who asks again changes no wait, and another cut is another film
cp -a night again
again() { # WHO CUT [OPTION]...
    who=$1 cut=$2
    shift 2
    as "$who" release make again --film Night --cut "$cut" "$@"
}
that "make__says_how_to_ask_anew" fails 2 "remove RELEASE.txt and give this version" \
    again maker final --if-silent 5
rm again/RELEASE.txt
that "nobody_else__asks_otherwise" fails 2 "waiting time cannot be changed" \
    again ed final --if-silent 5
mv keepers away
that "make__lists_another_cut_where_no_keeper_answers" fails 6 "" again maker second
mv away keepers
that "make__lets_no_list_wait_that_others_may_have" fails 2 "release again, remove RELEASE.txt" \
    again maker second --if-silent 5
rm again/RELEASE.txt
that "make__asks_for_another_cut_anew" fails 6 "after 5 days without a check-in" \
    again maker second --if-silent 5

# --- the maker is arrested, and everything of theirs is in strange hands
cp -a night left
mv homes/maker homes/police
rm -rf night
mkdir theirs && echo "a confession" >theirs/night.mp4
that "the_police__ask_for_a_film_of_their_own" fails 6 "after 7 days without a check-in" \
    as police release make theirs --film Night --cut final --if-silent 7
that "requests__says_who_may_have_written_it" \
    says "the requester's key folder could have written this text" as bo requests
that "a_festival__believes_none_of_it" fails 5 "" "$SAFELIGHT" release check theirs \
    --voice paper/VOICE.txt
that "ana__knows_more_than_the_journal" as ana approve "$id" --now --yes
that "bo__does_too" as bo approve "$id" --now --yes
request=$(asks ed camera "the maker was arrested")
that "ana__opens_the_film" as ana approve "$request" --yes
that "bo__opens_the_film" as bo approve "$request" --yes
that "the_editor__opens_it" as ed unlock camera
that "the_editor__restores_it" as ed restore camera/final out
that "the_film__is_what_the_maker_left" diff -r left out -x ascmhl -x safelight-report
# RELEASE-6
that "a_trustee__compares_the_restored_film" as cy approve "$id" --now --dry-run --watched out
echo hidden >out/ascmhl/notes.txt
that "release_make__lets_no_other_file_out" fails 5 "remove it" as ed release make out
rm out/ascmhl/notes.txt
that "release_make__names_the_checksums" says "'ascmhl' has the checksums" as ed release make out
mkdir again && cp -r out/night.mp4 out/ascmhl again
exits 6 "a_restored_film__starts_a_new_release" as ed release make again --film Night --cut second
exits 1 "  whose_list_has_no_checksums" grep ascmhl again/RELEASE.txt
that "release_make__finds_the_signatures" says "is ready to send: 2 of 3" as ed release make out
that "release_check__believes_it" says "2 of 3 signed. All $(files 3) files are intact." \
    "$SAFELIGHT" release check out --voice paper/VOICE.txt
cp theirs/night.mp4 out/night.mp4
that "no_film__takes_the_place_of_what_they_signed" \
    fails 4 "night.mp4 differs from the signed file" \
    "$SAFELIGHT" release check out --voice paper/VOICE.txt
the_end
