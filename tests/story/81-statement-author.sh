#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a trustee sees whose statement is asked for, whatever the reason claims, and
# can answer for it without any keeper (LTEXT-5).
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"

witness() {
    as "$1" person new --name "$1" --out "cards/$1.card" --no-passphrase &&
        as maker invite "cards/$1.card" && as "$1" person accept "cards/$1.invite" &&
        echo "the words of $1" >said.txt && as "$1" testimony add said.txt --to sound --for trustees
}
statement_of() { as ed testimony list 2>&1 | sed -n "s/.*by '$1'.*\(text-[0-9a-f]*\).*/\1/p"; }
lacks() { # TEXT COMMAND...
    text=$1
    shift
    "$@" >.lacks 2>&1 && ! grep -q "$text" .lacks
}
that "the_story__has_a_production" production
that "the_story__has_a_witness" witness heron
that "the_story__has_another" witness ibis
heron=$(statement_of heron) ibis=$(statement_of ibis)

# --- with the journal
that "open__asks_with_a_false_reason" as ed unlock "$ibis" --reason "heron denies the film"
that "requests__names_the_author" says "statement by 'ibis', who signed" as ana requests
that "requests__marks_the_reason_as_a_claim" says "the requester's claim" as ana requests
that "requests__names_the_author_in_json" says '"statement":{"author":"ibis"' as ana --json requests

# --- without a keeper
that "open__writes_the_request" as ed unlock "$ibis" --out ibis.txt
that "open__writes_another" as ed unlock "$heron" --reason "it is needed" --out heron.txt
hides() { ! sed '/^-/d' "$1" | base64 -d 2>/dev/null | grep -aE "$2"; }
that "the_file__shows_no_name_and_no_reason" hides ibis.txt 'ibis|heron denies'
that "the_file__has_one_size" is "$(wc -c <ibis.txt)" "$(wc -c <heron.txt)"
unencrypted() {
    python3 -B "$SL_SOURCE/tests/quorum/plain_request.py" "$1" homes/ed/productions/*/vault.txt
}
unencrypted ibis.txt >old.txt
sed '/BEGIN SAFELIGHT LOCKER/,$d' old.txt >bare.txt
unencrypted heron.txt | sed '1,/END SAFELIGHT REQUEST/d' | cat bare.txt - >swapped.txt
that "identify__gives_both_forms_one_id" is "$(as bo identify ibis.txt)" "$(as bo identify old.txt)"
cat ibis.txt heron.txt | sed 's/^/> /' >mail.txt
mv keepers away
for file in bare swapped; do
    that "approve__wants_the_statements_own_key_in_$file" fails 3 "SAFELIGHT LOCKER" \
        as ana approve --in $file.txt --out no.txt --vouch --yes
done
that "approve__names_the_author_without_a_keeper" says "statement by 'ibis', who signed" \
    as ana approve --in mail.txt --out ana.txt --vouch --yes
that "approve__says_what_it_cannot_check" says "cannot check whether the author" \
    as bo approve --in old.txt --out bo.txt --vouch --yes
mv away keepers
that "open__takes_both_answers" as ed unlock "$ibis" --in ana.txt --in bo.txt
that "record_list__has_that_statement" says "the words of ibis" as ed --json testimony list
that "record_list__has_no_other" lacks "the words of heron" as ed --json testimony list

# --- the author's key is revoked
that "person_revoke__of_a_witness" as maker person revoke heron
that "approve__warns_of_the_revoked_key" says "AUTHOR'S KEY IS REVOKED" \
    as cy approve --in heron.txt --out cy.txt --yes
the_end
