#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a revocation hides no statement and no release after silence, and a revoked key
# cannot stop a quorum (ARREST-4, P3). Each piece of advice is followed to its result.
# shellcheck disable=SC2317 # the functions are called through `that`
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/votes.sh"
. "$SL_SOURCE/tests/story/calendar.sh"
command -v python3 >/dev/null || no_story "no python3 here"
a_second_later

without() { # KEEPER COMMAND...
    absent=$1 && shift && mv "keepers/$absent" away
    "$@"
    result=$?
    mv away "keepers/$absent" && return "$result"
}
joins() {
    newcomer person "$1" && as maker invite "cards/$1.card" &&
        as "$1" person accept "cards/$1.invite"
}
states() { echo "$2" >said.txt && as "$1" testimony add said.txt --to sound --for trustees; }
leaves_film() { # WHO FOLDER DAYS
    mkdir -p "$2" && echo "$2" >"$2/film.mp4" && fails 6 "after $3 days" \
        as "$1" release make "$2" --film "$2" --cut final --if-silent "$3"
}
locked() { as ed testimony list 2>&1 | grep -o 'unlock text-[0-9a-f]*' | sed -n '1s/.* //p'; }
needs_vouch() { # MESSAGE-KIND ID: then two trustees approve
    fails 5 "\"$1\"" as ana --json --progress json approve "$2" --yes &&
        fails 0 "\"$1\"" as ana --json --progress json approve "$2" --yes --vouch &&
        as bo approve "$2" --yes --vouch
}
unlocks() { # MESSAGE-KIND: the next statement
    statement=$(locked) && needs_vouch "$1" "$(asks ed "$statement" arrest)" &&
        as ed unlock "$statement"
}
reads() { fails 0 "$1" as ed --json testimony list; }
published() { as ed release make "$1" && "$SAFELIGHT" release check "$1" --voice paper/VOICE.txt; }
trustees_look() { as ana requests && as bo requests; }
items() { # KIND: the IDs of undecided work
    as ed --json confirm | python3 -c 'import json, sys
print(",".join(one["id"] for one in json.load(sys.stdin)["undecided_work"]
               if one["kind"] == sys.argv[1]))' "$1"
}

# --- a member is revoked at a disk that lacks what she prepared
prepares() { states "$1" "$1 is free" && leaves_film "$1" "$2" 10; }
begins() {
    small_production && accept cy && joins fay && joins gil && as maker signers --out paper &&
        cp -a homes/fay homes/thief && without 2 prepares fay night &&
        without 1 as maker person revoke fay
}
that "the_story__has_an_arrested_member" begins
night=$(id_of night/RELEASE.txt)
that "testimony_list__names_her_statement" fails 0 "by 'fay' is locked" as ed testimony list
that "trustees__unlock_it_only_with_vouch" unlocks author-undecided
that "  and_it_is_read" reads "fay is free"
that "requests__lists_her_release" fails 0 "text $night" trustees_look
that "vouch__does_not_skip_the_wait" fails 5 "add --now" as ana approve "$night" --yes --vouch
DAY=6
goes_on() { as thief check-in && states thief "a confession" && leaves_film thief dawn 1; }
that "her_key__checks_in_and_writes_more" without 2 goes_on
that "trustees__count_the_days" trustees_look
DAY=11
that "the_release__is_signed_on_time_with_vouch" needs_vouch author-undecided "$night"
that "  and_a_festival_verifies_it" published night

# --- P3: one person's No does not bind a quorum
dawn=$(id_of dawn/RELEASE.txt)
that "the_administrator__closes_the_key" as maker confirm "$(items text)" --reject-all
that "requests__lists_no_rejected_text" is "$(as cy requests 2>&1 | grep -c "text $dawn")" 0
that "a_prefix__finds_no_unseen_rejected_text" fails 3 "" as cy approve "$dawn" --vouch --now
that "  but_the_whole_id_does" fails 5 author-rejected \
    as cy --json approve "$(sha256sum dawn/RELEASE.txt | cut -c-64)"
that "a_quorum__still_signs_it" needs_vouch author-rejected "$dawn"
that "  and_unlocks_a_rejected_statement" unlocks author-rejected
that "  which_is_read" reads "a confession"

# --- the administrator is replaced at a disk that lacks her last work
last_work() {
    prepares maker noon && as maker person revoke ed && as maker person revoke gil
}
takes_office() {
    newcomer person "$1" && appoint "$1" ana bo && as ana invite "cards/$1.card" &&
        as "$1" person accept "cards/$1.invite" --yes && rejecting 0 as "$1" motion settle
}
that "the_old_key__revokes_everybody" without 2 last_work
that "a_successor__takes_office" without 1 takes_office hal
that "a_paused_request__needs_vouch" needs_vouch sender-paused "$(asks ed camera cut)"
that "  and_unlocks_the_locker" as ed unlock camera
that "approve__reports_two_doubts_together" fails 5 sender-paused \
    as ana --json --progress json approve "$(asks ed "$(locked)" arrest)" --yes
that "  and_names_the_second" heard author-undecided
that "trustees__see_her_release" fails 0 "text $(id_of noon/RELEASE.txt)" trustees_look
DAY=17
that "trustees__count_its_days" trustees_look
that "a_quorum__appoints_again" takes_office ida
decides() {
    as ida confirm "$(items text),$(items statement)" &&
        as ida confirm "$(items revocation)" --reject
}
that "the_administrator__confirms_only_what_she_prepared" decides
ordinary() {
    all_approve "$(field request .asked)" ana bo && as ed unlock "$(locked)" &&
        reads "maker is free"
}
that "the_statement__needs_no_vouch_then" ordinary
DAY=22
that "the_yes__does_not_restart_the_count" needs_vouch sender-revoked "$(id_of noon/RELEASE.txt)"
that "  and_a_festival_verifies_that_film" published noon

# --- a trustee has a keeper in another folder
mv keepers elsewhere
that "requests__recommends_keeper_choose" fails 6 "keeper choose NAME FOLDER" as cy --json requests
that "  with_its_reason_code" heard '"no-keeper"'
follows() {
    as cy keeper choose k1 elsewhere/1 && as cy keeper choose k2 elsewhere/2 && as cy requests
}
that "  which_finds_the_requests" fails 0 "asks to unlock" follows
the_end
