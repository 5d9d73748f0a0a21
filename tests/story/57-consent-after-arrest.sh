#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a blocked or unconfirmed key can only limit consent, an export lists what that
# holds back, and a trusted reviewer alone lifts every limit (ASK-5). No withdrawal is lost in a
# locked locker (ASK-6), or on unconfirmed disks (ASK-4).
# shellcheck disable=SC2317 # the functions are called through `that`
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/result.sh"
. "$SL_SOURCE/tests/story/sets.sh"
. "$SL_SOURCE/tests/story/votes.sh"
command -v python3 >/dev/null || no_story "no python3 here"

submit() {
    author=$1 && shift
    as "$author" testimony add "$@" --to camera 2>&1 | grep -owE '[0-9a-f]{12}' | head -n 1
}
review() { as "$1" testimony sort "$2" --heard self --may "$3"; }
summarise() { echo "$3" >summary.txt && as "$1" testimony sort "$2" --summary summary.txt; }
export_to_court() { rm -rf court && as "$reader" testimony export --for court --out court "$@"; }
exported() { leaves 0 export_to_court "$@" && grep -q "nine days" court/1/text.txt; }
held_back() { # REASON ID
    yields 5 "j.error_kind == '$1' and [h.reason for h in j.ask_again] == ['$1']" \
        export_to_court "$2" && test ! -e court
}
not_allowed() { yields 5 "j.ask_again == []" export_to_court "$1"; }
lists() { # CODE TEXTS ID...: an export of everything has so many texts, and lists these
    code=$1 texts=$2 && shift 2
    yields "$code" "j.texts == $texts and
        sorted(h.id[:12] for h in j.ask_again) == sorted('$*'.split())" export_to_court
}
reader=maker
echo "They held me for nine days." >text.txt
head -c 3000 /dev/urandom >photo.jpg

begin() {
    first_set && as maker kit camera --out cam.kit --new-no-passphrase &&
        as aide person new --name aide --out aide.card --no-passphrase &&
        as maker invite aide.card --grant camera && as aide person accept aide.invite --yes &&
        lifted=$(submit maker text.txt) && review maker "$lifted" nobody &&
        review friend "$lifted" court && as maker testimony sort "$lifted" --who police &&
        copied=$(submit friend text.txt) && review friend "$copied" court &&
        summarise maker "$copied" "A summary." &&
        widened=$(submit maker text.txt) && review maker "$widened" court &&
        review friend "$widened" court,fund && summarise friend "$widened" "A forgery." &&
        corrected=$(submit maker text.txt) && review maker "$corrected" court &&
        summarise maker "$corrected" "Ana was held." && summarise friend "$corrected" "A was." &&
        withdrawn=$(submit maker text.txt) && review maker "$withdrawn" court &&
        unseen=$(submit maker text.txt) && cp -a homes/maker homes/abroad &&
        only ab && review friend "$unseen" court && review friend "$withdrawn" nobody &&
        by_kit=$(submit crew text.txt photo.jpg --kit cam.kit) && review maker "$by_kit" court &&
        only c && as abroad kit revoke cam && as abroad person revoke friend && only abc
}
that "the_story__revokes_a_kit_and_a_reviewer_at_one_disk" begin

# --- ASK-5
that "an_export__lists_each_consent_that_is_in_doubt" \
    lists 6 1 "$lifted" "$copied" "$corrected" "$withdrawn" "$unseen" "$by_kit"
that "  with_the_blocked_key" result_has "{h.author for h in j.ask_again} == {'friend', 'cam'}"
exits 1 "  and_has_no_summary_of_that_key" grep -r forgery court
that "wider_consent__does_not_count" yields 5 "j.error_kind == 'consent-lost'" \
    as maker testimony export --for fund --out fund "$widened"
that "an_unconfirmed_withdrawal__counts" held_back undecided "$withdrawn"
change_details() {
    as maker testimony sort "$lifted" --who army && as maker testimony sort "$withdrawn" --who army
}
that "other_details__are_recorded" change_details
that "  and_answer_nothing" \
    lists 6 1 "$lifted" "$copied" "$corrected" "$withdrawn" "$unseen" "$by_kit"
answers() { at_terminal "?" "?" "?" "?" "?" "$@" -- maker testimony sort "$copied"; }
that "the_questions__suggest_no_consent" answers 1 "?"
that "  so_it_is_still_in_doubt" held_back consent-lost "$copied"
that "a_typed_answer__is_recorded" answers 1 1
that "  and_counts" exported "$copied"
ask_again() {
    review maker "$lifted" nobody && review aide "$corrected" court &&
        review aide "$withdrawn" court && review aide "$unseen" court
}
that "trusted_reviewers__record_the_answers" ask_again
that "  and_only_the_unconfirmed_file_waits" lists 6 5 "$by_kit"
that "  nor_is_a_refusal_asked_again" not_allowed "$lifted"

readable() { as maker testimony show "$by_kit" --out shown && cmp photo.jpg shown/1.jpg; }
that "unconfirmed_testimony__is_readable_with_its_file" readable
that "  but_is_not_exported" held_back undecided "$by_kit"
that "a_member__records_its_consent_again" review aide "$by_kit" court
that "  which_confirms_the_text" exported "$by_kit"
that "  and_its_file" cmp photo.jpg court/1/1.jpg

block_another() { summarise maker "$unseen" "A summary." && as maker person revoke aide; }
that "a_second_reviewer__is_blocked" block_another
that "  and_her_answers_are_asked_again" lists 6 2 "$corrected" "$withdrawn" "$unseen" "$by_kit"
ask_once_more() {
    for account in "$corrected" "$withdrawn" "$unseen" "$by_kit"; do
        review maker "$account" court || return 1
    done
}
that "the_last_reviewer__records_them" ask_once_more
that "  and_nothing_waits" lists 0 6

# --- ASK-6: the administrator cannot read the testimony
with_trustees() {
    rm -rf homes keepers ./?.away && small_production && opens ed camera ana bo && reader="ed" &&
        account=$(submit ed text.txt) && review ed "$account" court &&
        exported "$account"
}
that "a_member__reviews_in_a_locker_that_the_administrator_cannot_read" with_trustees
withdraw_unseen() {
    yields 6 "j.error_kind == 'id-unchecked'" as maker testimony sort "$account" --may nobody
}
that "the_administrator__withdraws_the_consent" withdraw_unseen
that "  which_counts" not_allowed "$account"
that "the_witness__consents_again" review ed "$account" court
that "  and_is_exported" exported "$account"

# --- ASK-4: the next administrator is not sure of two disks, and of a revocation
settle() {
    newcomer person next && as maker invite cards/next.card &&
        as next person accept cards/next.invite --yes && mkdir keepers/3 keepers/4 &&
        as next ls && appoint next ana bo && as maker keeper add "$(disk 3)" &&
        as maker keeper add "$(disk 4)" && as maker person revoke ed &&
        as next motion settle --answer "$(yes_for_seen_work)"
}
yes_for_seen_work() {
    as next --json motion settle --dry-run | python3 -c 'import json, sys
print(*(w["id"] + "=yes" for w in json.load(sys.stdin)["work"] if not w["unseen"]), sep=",")'
}
decide() { # KIND [OPTION]: answers the first open question of this kind
    as next --json confirm >.work 2>/dev/null
    as next confirm ${2:+"$2"} "$(python3 -c 'import json, sys
print(next(w["id"] for w in json.load(open(".work"))["undecided_work"]
           if w["kind"] == sys.argv[1]))' "$1")"
}
waits_for_keeper() { yields 6 "j.error_kind == 'unconfirmed'" "$@"; }
that "two_keepers_and_a_revocation__stay_unconfirmed" settle
that "an_export__waits" waits_for_keeper export_to_court
that "a_withdrawal__is_no_success" waits_for_keeper as ed testimony sort "$account" --may nobody
that "one_keeper__is_confirmed" decide keeper
that "  which_is_not_enough" waits_for_keeper export_to_court
that "the_other__is_rejected" decide keeper --reject
that "  and_the_withdrawal_succeeds" review ed "$account" nobody
that "  and_counts" not_allowed "$account"

long_form || the_end

that "a_paused_reviewer__is_told_of_the_next_step" \
    fails 0 "safelight confirm" review ed "$account" court
that "  because_that_consent_does_not_count" held_back consent-lost "$account"
that "the_pause__ends" decide revocation --reject
that "  and_the_consent_counts" exported "$account"
the_end
