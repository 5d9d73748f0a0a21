#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: trustees who never reach a keeper approve, sign, vote and hand over with a
# journal file and a reply file. A wrong, damaged, old or repeated file loses nothing.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/votes.sh"
command -v python3 >/dev/null || no_story "no python3 here"
first_year=$(date -u +%Y) # the year may end during the story

# far WHO ARGUMENT...: as that person, with every keeper out of reach; the JSON is in .json
far() {
    mv keepers keepers.away
    person=$1 status=0
    shift
    as "$person" --json "$@" >.json || status=$?
    mv keepers.away keepers
    return "$status"
}
near() {
    person=$1
    shift
    as "$person" --json "$@" >.json
}
# gives KEY VALUE COMMAND...: the JSON has that value, whatever the exit code
gives() {
    key=$1 value=$2
    shift 2
    "$@"
    is "$(sed -n "s/.*\"$key\": *\"\{0,1\}\([^\",}]*\).*/\1/p" .json)" "$value" || ! cat .json
}
sent=0
post() { # RECIPIENT...: a new journal file from the editor
    sent=$((sent + 1))
    near ed mail make --out "journal$sent" || return 1
    for recipient in "$@"; do far "$recipient" mail open "journal$sent" --yes || return 1; done
}
reply() { # SENDER...: their reply files, carried in by the editor
    for sender in "$@"; do
        rm -f "$sender.reply"
        far "$sender" mail reply --out "$sender.reply" &&
            near ed mail carry "$sender.reply" || return 1
    done
}
answers() { gives error_kind mail-reply-due far "$@"; }
stored() { find keepers -type f | sort | xargs sha256sum | sha256sum; }

founded() {
    small_production && tiny_card R1 && as maker offload R1 --to camera --roll R1 &&
        newcomer person zubeida && as maker invite cards/zubeida.card &&
        as zubeida person accept cards/zubeida.invite
}
that "the_story__has_a_production" founded
that "a_trustee__without_a_file_has_no_journal" gives source none far ana mail
that "reply__with_nothing_waiting_is_refused" gives error_kind mail-nothing \
    far ana mail reply --out nothing
exits 6 "a_founding_trustee__accepts_without_a_keeper" far cy trustee accept cards/cy.invite --yes
that "make__needs_a_keeper" gives exit 6 far ed mail make --out nothing

# --- a request
request=$(asks ed camera "the cut")
that "a_journal_file__is_made_and_opened" post bo cy
that "dry_run__shows_the_sender" gives sender ed far ana mail open journal1 --dry-run
that "dry_run__stores_nothing" gives source none far ana mail
no_names() { ! grep -aq 'camera\|zubeida\|the cut\|SLMAIL\|SLENTRY' "$1"; }
that "a_journal_file__shows_no_name" no_names journal1 # MAIL-1
that "requests__lists_the_request" gives reason "the cut" far cy requests
dated() { far cy requests 2>.err && grep -qE "($first_year|$(date -u +%Y))-..-.." .err; }
that "requests__says_the_day_of_the_newest_entry" dated
that "ls__does_not_take_the_file_for_the_whole_journal" gives exit 6 far cy ls
that "approve__dry_run_shows_the_request" gives reason "the cut" far bo approve "$request" --dry-run
that "approve__dry_run_gives_no_answer" gives waiting 0 far bo mail
that "approve__waits_for_a_reply" answers bo approve "$request" --yes
that "a_second_trustee__approves" answers cy approve "$request" --yes
that "replies__are_carried_in" reply cy bo
that "a_reply__shows_no_name" no_names bo.reply
opened() { near ed unlock camera && restores ed R1; }
that "the_locker__opens" opened
before=$(stored)
that "a_reply__carried_in_twice_adds_nothing" gives added 0 near zubeida mail carry bo.reply
that "the_keepers__are_unchanged" is "$(stored)" "$before"
arrived() { post bo && gives waiting 0 far bo mail; }
that "the_next_file__shows_that_the_reply_arrived" arrived
that "an_old_file__adds_nothing" gives added 0 far bo mail open journal1 --yes
that "an_old_file__takes_nothing_away" gives waiting 0 far bo mail # MAIL-7

# --- bad files
head -c 30000 journal2 >short
cp journal2 altered && flip altered 20000
cp bo.reply altered.reply && flip altered.reply 40000
: >empty
for file in short altered empty cards/ed.card; do
    that "open__refuses_${file#*/}" gives error_kind mail-damaged far cy mail open "$file" --yes
done
that "carry__refuses_an_altered_reply" gives error_kind mail-damaged \
    near ed mail carry altered.reply
that "open__names_a_reply" gives error_kind mail-is-reply far cy mail open bo.reply --yes
that "carry__names_a_journal_file" gives error_kind mail-is-journal near ed mail carry journal1
foreign() {
    mkdir other1 other2 && as other init film --keeper "a=$work/other1,device=a" \
        --keeper "b=$work/other2,device=b" --need 1 --locker camera --no-passphrase &&
        as other mail make --out foreign &&
        gives error_kind mail-foreign far cy mail open foreign &&
        gives error_kind mail-foreign near other mail carry bo.reply
}
that "files__of_another_production_are_refused" foreign

# --- a member by mail, who is then revoked (MAIL-4)
member_asks() { post zubeida && answers zubeida unlock sound --reason mix && reply zubeida; }
that "a_member__asks_by_mail" member_asks
thief() {
    answers zubeida unlock camera --reason more && far zubeida mail reply --out stolen.reply &&
        near zubeida mail make --out stolen &&
        near zubeida invite cards/bo.card --out stolen.invite &&
        cp -a keepers keepers.before && near maker person revoke zubeida && post bo
}
that "the_member__is_revoked" thief
that "carry__refuses_a_revoked_key" gives error_kind mail-revoked \
    near ed mail carry stolen.reply
that "open__refuses_a_revoked_key" gives error_kind mail-revoked far bo mail open stolen --yes
that "make__refuses_a_revoked_key" gives error_kind mail-revoked near zubeida mail make --out no

that "accept__refuses_a_key_that_an_earlier_file_revoked" gives error_kind mail-revoked \
    far bo trustee accept stolen.invite --yes --mail stolen

# --- keepers that hide the revocation (MAIL-8)
rolled_back() {
    mv keepers keepers.now && mv keepers.before keepers
    status=0
    "$@" || status=$?
    mv keepers keepers.before && mv keepers.now keepers
    return "$status"
}
passed_on() {
    far ana mail open "journal$sent" --yes && cp -a homes/ana homes/ana3 &&
        rolled_back near ana3 mail make --out from-ana3 && cp -a homes/cy homes/cy3 &&
        far cy3 mail open from-ana3 --yes &&
        gives error_kind mail-revoked far cy3 mail open stolen --yes
}
that "a_remembered_revocation__is_passed_on_although_the_keepers_hide_it" passed_on
warned() { # without the remembered copy
    cp -a homes/ana homes/ana2 && rm homes/ana2/productions/*/seen/remembered.age &&
        rolled_back near ana2 mail make --out from-ana2 && [ "$(field missing .json)" -gt 0 ]
}
that "an_opened_file__shows_what_the_keepers_hide" warned
joins() {
    rolled_back near ana2 invite cards/cy.card --out again.invite && mkdir homes/cy2 &&
        cp homes/cy/identity* homes/cy2 &&
        gives error_kind mail-incomplete far cy2 trustee accept again.invite --yes \
            --mail from-ana2 && gives source none far cy2 mail
}
that "accept__does_not_open_an_incomplete_file" joins
that "open__refuses_a_file_whose_sender_missed_entries" gives error_kind mail-incomplete \
    far cy mail open from-ana2 --dry-run

# --- a trustee who reaches the keepers after all (MAIL-8, MAIL-9)
before=$(stored)
that "send__finds_the_carried_entries_in_place" near cy send
that "the_keepers__got_no_second_copy" is "$(stored)" "$before"
that "the_spool__is_empty" gives error_kind mail-nothing far cy mail reply --out nothing
that "the_keepers__come_first" gives source keepers near cy mail
that "the_copy__is_not_used_once_it_is_outdated" gives error_kind mail-outdated \
    far cy requests
that "an_old_file__does_not_help" gives error_kind mail-incomplete far cy mail open journal2 --yes
accepted() { far cy mail open journal2 --yes --incomplete && gives source mail far cy mail; }
that "an_incomplete_file__is_used_once_it_is_accepted" accepted
that "forget__deletes_the_copy" gives had true far cy mail forget

# --- a text, a new administrator and new trustees (MAIL-11)
signed() {
    as maker signers --out voice && echo "We go on." >letter.txt && near ed sign letter.txt
    post bo cy && answers bo approve "$(id_of letter.txt)" --yes &&
        answers cy approve "$(id_of letter.txt)" --yes && reply bo cy && near ed sign letter.txt &&
        "$SAFELIGHT" release check letter.txt --voice voice/VOICE.txt
}
that "a_letter__is_signed_by_mail" signed
appointed() {
    answers bo motion maker cards/ed.card && vote=$(field order .json) &&
        answers bo approve "$vote" --yes && reply bo && post cy &&
        answers cy approve "$vote" --yes && reply cy &&
        rejecting 0 as ed --json motion settle >.json && is "$(field ended .json)" 1
}
that "an_administrator__is_proposed_and_appointed_by_mail" appointed
dealt() {
    for new in mina nils omid; do newcomer trustee "$new" || return 1; done
    vote=$(motion ed trustees cards/mina.card cards/nils.card cards/omid.card --quorum 2 \
        --dealers bo,cy)
    for _ in vote deal; do
        post bo cy && answers bo approve "$vote" --yes && answers cy approve "$vote" --yes &&
            reply cy bo || return 1
    done
    for new in mina nils omid; do as ed invite "cards/$new.card" || return 1; done
    post && near ana mail make --out from-ana
}
that "shares__are_handed_on_by_mail" dealt
that "accept__dry_run_says_that_it_needs_the_journal" gives needs_journal true \
    far mina trustee accept cards/mina.invite --dry-run
that "accept__takes_only_the_inviters_file" gives error_kind mail-inviter \
    far mina trustee accept cards/mina.invite --yes --mail from-ana
taken_over() {
    for new in mina nils omid; do
        answers "$new" trustee accept "cards/$new.invite" --yes --mail "journal$sent" || return 1
    done
    reply omid mina nils && post bo cy && answers bo approve "$vote" --yes &&
        answers cy approve "$vote" --yes && reply bo cy &&
        gives next "done" near ed motion show "$vote"
}
that "new_trustees__take_over_by_mail" taken_over
kept() { post bo && far bo requests && ls homes/bo/productions/film/share-*; }
that "a_file__never_erases_an_old_share" kept
erased() { near bo requests && ! ls homes/bo/productions/film/share-*; }
that "the_keepers__do" erased
new_quorum() {
    request=$(asks ed sound "the mix") && post mina omid && answers mina approve "$request" --yes &&
        answers omid approve "$request" --yes && reply mina omid &&
        gives open true near ed unlock sound
}
that "the_new_quorum__opens_a_locker" new_quorum
that "check__finds_every_keeper_in_order" near ed check
the_end
