#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: an arrest neither loses a testimony (ARREST-4) nor lifts a withdrawal of
# consent (ARREST-6), and each piece of advice leads to the export.
# shellcheck disable=SC2317 # the functions are called through `that`
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/sets.sh"
. "$SL_SOURCE/tests/story/votes.sh"
command -v python3 >/dev/null || no_story "no python3 here"

submit() {
    author=$1 && shift
    as "$author" testimony add "$@" 2>&1 | grep -owE '[0-9a-f]{12}' | head -n 1
}
review() { as "$1" testimony sort "$2" --heard self --may "$3"; }
export_to_court() { rm -rf court && as "$reader" testimony export --for court --out court "$@"; }
exported() { leaves 0 export_to_court "$@" && grep -q "nine days" court/1/text.txt; }
held_back() { # REASON [ID]
    reason=$1 && shift
    export_to_court --json "$@" >.json 2>/dev/null
    is "$? $(field error_kind .json)" "5 $reason" && test ! -e court
}
decide_as_advised() { as maker kit believe "$(field error .json | grep -oE '[0-9a-f]{32}')" "$@"; }
reader=maker
echo "They held me for nine days." >text.txt
head -c 3000 /dev/urandom >photo.jpg

begin() {
    first_set && as maker kit camera --out cam.kit --new-no-passphrase &&
        lifted=$(submit maker text.txt) && review maker "$lifted" court &&
        review maker "$lifted" nobody && review friend "$lifted" nobody &&
        review friend "$lifted" court && as maker testimony sort "$lifted" --who police &&
        allowed=$(submit maker text.txt) && review friend "$allowed" court &&
        unseen=$(submit maker text.txt) && cp -a homes/maker homes/abroad &&
        only ab && review friend "$unseen" court &&
        by_kit=$(submit crew text.txt photo.jpg --kit cam.kit) && review maker "$by_kit" court &&
        only c && as abroad kit revoke cam && as abroad person revoke friend && only abc
}
that "the_story__revokes_a_kit_and_a_reviewer_at_one_disk" begin

# --- ARREST-4
readable() { as maker testimony show "$by_kit" --out shown && cmp photo.jpg shown/1.jpg; }
that "undecided_testimony__is_readable_with_its_file" readable
that "  but_is_not_exported" held_back undecided "$by_kit"
that "  and_an_export_of_everything_says_so" fails 0 "'cam' submitted it" export_to_court
rm -rf court
that "no__is_recorded" decide_as_advised --reject
that "  and_is_named_as_the_obstacle" held_back rejected "$by_kit"
that "yes__replaces_it" decide_as_advised
that "  and_the_text_is_exported" exported "$by_kit"
that "  with_its_file" cmp photo.jpg court/1/1.jpg
that "untrusted_consent__is_explained" held_back consent-lost "$unseen"
that "  and_is_recorded_again" review maker "$unseen" court
that "  which_is_enough" exported "$unseen"

# --- ARREST-6
that "a_chain_through_a_revoked_key__lifts_no_withdrawal" held_back consent-lost "$lifted"
that "another_detail__is_recorded" as maker testimony sort "$lifted" --who army
that "  and_lifts_nothing" fails 5 "has not allowed" export_to_court "$lifted"
that "a_trusted_reviewer__records_consent_again" review maker "$lifted" court
that "  which_lifts_it" exported "$lifted"
that "export__names_the_revoked_key_that_gave_consent" \
    fails 0 "recorded by 'friend'" export_to_court "$allowed"
confirmed() { review maker "$allowed" court && exported "$allowed" && ! grep friend .heard; }
that "  until_another_reviewer_records_it" confirmed

long_form || the_end

# --- the administrator cannot read the testimony, and later revokes its reviewer unseen
with_trustees() {
    rm -rf homes keepers cam.kit && production && opens ed camera ana bo && reader="ed" &&
        as maker kit revoke cam && by_kit=$(submit crew text.txt photo.jpg --kit cam.kit) &&
        review ed "$by_kit" nobody && review ed "$by_kit" court &&
        held_back undecided "$by_kit"
}
that "a_revoked_kit__submits_to_a_locked_locker" with_trustees
that "yes__needs_no_key_of_that_locker" decide_as_advised
that "  and_the_text_is_exported" exported "$by_kit"
that "  with_the_file_from_an_untrusted_roll" cmp photo.jpg court/1/1.jpg
pause_editor() {
    newcomer person next && as maker invite cards/next.card &&
        as next person accept cards/next.invite --yes && appoint next ana bo &&
        as maker person revoke ed && as next motion settle --answer unseen=unsure
}
that "an_undecided_revocation__pauses_the_reviewer" pause_editor
that "  whose_consent_lifts_no_withdrawal" held_back consent-lost "$by_kit"
that "  and_who_is_told_so" fails 0 "your key is paused" review ed "$by_kit" court
end_pause() {
    as next kit believe --reject-all "$(as next kit believe | grep -owE '[0-9a-f]{32}' | head -n 1)"
}
that "the_pause__ends" end_pause
that "  and_the_consent_counts_again" exported "$by_kit"
the_end
