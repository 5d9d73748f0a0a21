#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a read that fails never hides a withdrawal, an objection, a grant or a
# revocation, although only one file has it (TELL-14, WITHDRAW-4).
. "$SL_SOURCE/tests/story/tap.sh"
command -v cc >/dev/null || no_story "no C compiler here"
use_seed 1

as() {
    who=$1
    shift
    "$SAFELIGHT" --home "$who" "$@"
}
only() { # KEEPER...: these disks are connected
    for disk in a b c; do [ ! -d $disk ] || mv $disk $disk.away; done
    for disk; do mv "$disk.away" "$disk"; done
}
begin() { mkdir "$work/$1" && cd "$work/$1" && mkdir a b c; }
init() {
    for disk in a b c; do set -- "$@" --keeper "$disk=$PWD/$disk,device=$disk"; done
    as admin init film --no-passphrase --need 1 --locker notes "$@" &&
        copy_key as admin
}
member() { # NAME OPTION...
    person=$1
    shift
    as "$person" person new --name "$person" --out "$person.card" --no-passphrase &&
        as admin invite "$person.card" "$@" && as "$person" person accept "$person.invite" --yes
}
faults() {
    /usr/bin/python3 "$SL_SOURCE/tests/story/read_faults.py" --short 6 \
        --cache '/seen/(read-|new-|doubted)' --mask '\b[0-9a-f]{12,}' "$@" >"$work/.faults"
    code=$?
    cat "$work/.faults"
    tail -n 1 "$work/.faults" >>"$work/.counts"
    return "$code"
}
entries() { find "$1" -path '*/s/*' -type f | sort; }
without_access() { # LIST COMMAND...: the files in LIST cannot be read meanwhile
    list=$1
    shift
    xargs chmod 0 <"$list" && "$@"
    code=$?
    xargs chmod 600 <"$list" && return "$code"
}
says() { # CODE TEXT COMMAND...
    expected=$1 text=$2
    shift 2
    "$@" >.said 2>&1
    code=$?
    cat .said
    [ "$code" = "$expected" ] && grep -q -- "$text" .said
}
[ "$(id -u)" != 0 ] || no_story "root can read every file"

# --- release check
sign() {
    for who in ana bo cy; do
        as "$who" approve "$(sha256sum "$1" | cut -c-12)" --yes || return 1
    done
}
withdrawn_film() {
    begin release && mkdir -p festival/film && echo footage >festival/film/film.mp4 || return 1
    for who in ana bo cy; do
        as "$who" trustee new --name "$who" --out "$who".card --no-passphrase
    done
    init --quorum 2 --trustee ana.card --trustee bo.card --trustee cy.card
    for who in ana bo cy; do as "$who" trustee accept "$who".invite; done
    as admin signers --out festival/paper
    as admin release make festival/film --film Night --cut final
    sign festival/film/RELEASE.txt && as admin release make festival/film
    as admin release withdraw festival/film --reason mistake
    sign festival/film/WITHDRAWAL.txt && as admin release withdraw festival/film
}
check_film() { # CODE: the check has this result, or none
    faults --exit "$1" --require "[ \$CODE = $1 ] || [ \$CODE = 1 ] || [ \$CODE = 6 ]" \
        --says 'disappeared' festival \
        "$SAFELIGHT" release check festival/film --voice festival/paper/VOICE.txt
}
has_no_result() { # FILE
    echo "festival/film/$1" >.list
    without_access .list says 1 "$1" \
        as nobody release check festival/film --voice festival/paper/VOICE.txt
}
that "a_film__is_withdrawn" withdrawn_film
if long_form; then
    that "release_check__never_misses_the_withdrawal" check_film 7
fi
(cd festival/film && mv WITHDRAWAL.txt saved.txt && cat WITHDRAWAL.*.sig >mail && rm WITHDRAWAL.*)
that "an_unreadable_withdrawal__stops_the_check" has_no_result saved.txt
that "its_unreadable_signatures__stop_the_check" has_no_result mail
that "release_check__never_misses_a_renamed_withdrawal" check_film 7
objection() {
    as ana release object festival/film && mv festival/film/OBJECTION.1.sig festival/film/reply
}
that "a_trustee__objects" objection
that "release_check__never_misses_the_objection" check_film 0

# --- testimony export
allowed() { # WHO TEXT: sets $id
    echo "$2" >text.txt
    id=$(as "$1" testimony add text.txt 2>/dev/null | grep -oE '[0-9a-f]{12}' | head -n 1)
    as "$1" testimony sort "$id" --heard self --may court
}
withdrawn_consent() {
    begin consent && init && member ed --grant notes && allowed admin "The office was searched." &&
        allowed admin "They came at night." && as admin testimony list && entries b >.before &&
        only a b && as ed testimony sort "$id" --may nobody && only b c &&
        entries b | comm -13 .before - >.new
}
export_all() { rm -rf out && as admin testimony export --for court --out out "$@"; }
never_exported() { # CODE [PATHS]
    rm -rf out
    faults --exit "$1" --only "${2:-}" --require '! grep -rqs "at night" out' . \
        "$SAFELIGHT" --home admin testimony export --for court --out out
}
that "a_withdrawal__is_at_one_of_two_connected_keepers" withdrawn_consent
that "export__never_misses_it" never_exported 0
that "a_keeper_that_cannot_read_it__counts_as_silent" \
    without_access .new says 6 "only 1 of 3 keepers" export_all
incomplete() { export_all --incomplete && [ -e out/incomplete.txt ]; }
that "  and_a_forced_export_says_so" without_access .new incomplete
another_copy() { only a b && says 0 "" export_all && ! grep -rq "at night" out; }
that "  unless_another_keeper_returns_it" without_access .new another_copy
only b c
xargs rm <.new
that "export__never_forgets_a_withdrawal_that_was_rolled_back" never_exported 6 /admin
echo admin/productions/film/seen/seen.age >.list
that "an_unreadable_list_of_seen_entries__stops_the_export" \
    without_access .list says 6 "seen.age" export_all
read_only() {
    only a b c && chmod -R a-w admin && export_all && ! grep -rq "at night" out
    code=$?
    chmod -R u+w admin && return "$code"
}
that "a_read_only_key_folder__exports" read_only

# --- a revocation that no connected keeper has
revoked_elsewhere() {
    begin revoked && init && member ed --grant notes && allowed admin "The office was searched." &&
        as admin home abroad --out abroad --new-no-passphrase && only a &&
        as abroad person revoke ed && as abroad kit notes --out new.kit --new-no-passphrase &&
        only b c && allowed ed "They came at night." && echo "I saw it." >text.txt &&
        as set testimony add --kit new.kit --to notes text.txt
}
replaces_locker() { # [PATHS]: it does so, or fails
    faults --only "${1:-}" --require "[ \$CODE != 0 ] || grep -q notes-2" . \
        "$SAFELIGHT" --home admin seized ed
}
that "a_revocation__is_only_in_a_bundle" revoked_elsewhere
that "export__never_trusts_the_revoked_key" never_exported 6 /s/
that "the_key_folder__remembers_it" as admin testimony list
that "export__never_forgets_it" never_exported 6 /admin
that "seized__replaces_the_revoked_keys_locker" replaces_locker /admin

# --- seized
granted_at_one_keeper() {
    begin seized && init && member ed && as admin home abroad --out abroad --new-no-passphrase &&
        entries a >.before && only a && as abroad locker grant notes ed.card && only a b c &&
        entries a | comm -13 .before - >.new
}
that "a_grant__is_at_one_keeper" granted_at_one_keeper
that "seized__never_misses_it" replaces_locker
that "  even_if_no_file_of_it_can_be_read" without_access .new says 0 notes-2 as admin seized ed

sed 's/^/# /' "$work/.counts"
the_end
