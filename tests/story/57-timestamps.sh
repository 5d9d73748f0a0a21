#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a date survives the removal of a root certificate from the system's store, a
# root in the journal proves nothing, and the pages of dates in an export do not count other texts.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/calendar.sh"
command -v python3 >/dev/null || no_story "no python3 here"
command -v openssl >/dev/null || no_story "no openssl here"

export SSL_CERT_FILE="$work/store.pem" SSL_CERT_DIR="$work/none" # the system's store
store() { for tsa in "$@"; do cat "tsa/$tsa/ca.crt"; done >store.pem; }
asks() { # HOME AUTHORITY...
    home=$1
    shift
    for tsa in "$@"; do grep "^$tsa " tsa/authorities | cut -d' ' -f1,2; done \
        >"homes/$home/authorities"
}
field() { # HOME TEXT FIELD
    as "$1" --json testimony list | python3 -c '
import json, sys
told = json.load(sys.stdin)["told"]
print(*(t[sys.argv[2]] for t in told if t["text"] == sys.argv[1]))' "$2" "$3"
}
submit() {
    for each in "$@"; do
        printf %s "$each" >text.txt && as one testimony add text.txt || return 1
    done
}
exported() { # HOME TEXT...: into out/
    home=$1 ids=""
    shift
    for each in "$@"; do
        id=$(field one "$each" id) ids="$ids $id"
        as one testimony sort "$id" --heard self --may court || return 1
    done
    rm -rf out
    # shellcheck disable=SC2086 # a list of ids
    as "$home" testimony export $ids --for court --out out
}
with_all_roots() { # HOME ARGUMENT...
    home=$1
    shift
    SSL_CERT_FILE=$work/tsa/root.pem "$SAFELIGHT" --home "$work/homes/$home" "$@"
}
count() { find out -name "$1" | wc -l; }
shared() { cat out/dates/*/page.txt | sort | uniq -d | wc -l; }
verifies() {
    cat tsa/north/ca.crt tsa/south/ca.crt >roots.pem && ROOTS=roots.pem sh out/check.sh out
}

begins() {
    mkdir -p tsa homes keepers/1 keepers/2 && mkfifo .hold && calendar || return 1
    python3 "$SL_SOURCE/tests/servers/timestamp_authority.py" "$work/tsa" north south \
        down=status fake1 fake2 <.hold >.authorities 2>&1 &
    exec 9>.hold
    for _ in $(seq 600); do [ -e tsa/authorities ] || sleep 0.1; done
    as one init case --keeper "k1=$work/keepers/1,device=d1" --need 1 --no-passphrase \
        --keeper "k2=$work/keepers/2,device=d2" --locker notes &&
        copy_key as one &&
        cp -a homes/one homes/two && cp -a homes/one homes/three &&
        as member person new --name Member --out member.card --no-passphrase &&
        as one invite member.card && as member person accept member.invite &&
        store north south down &&
        for home in one two three member; do asks "$home" north south; done
}
that "a_production__with_four_homes" begins

defaults() { # no authority is asked
    found=0
    while read -r url root; do
        grep -qaF "$url" "$SAFELIGHT" &&
            grep -qF "$url" "$SL_SOURCE/docs/man/testimony.notes" ||
            return 1
        [ ! -e "/usr/share/ca-certificates/mozilla/$root.crt" ] || found=$((found + 1))
    done <<'END'
http://timestamp.digicert.com DigiCert_Trusted_Root_G4
http://timestamp.sectigo.com USERTrust_RSA_Certification_Authority
http://timestamp.globalsign.com/tsa/r6advanced1 GlobalSign_Root_CA_-_R6
http://time.certum.pl Certum_Trusted_Network_CA_2
END
    [ "$found" -ge 3 ] && ! grep -qaF sectigo.com/qualified "$SAFELIGHT"
}
if [ -d /usr/share/ca-certificates/mozilla ]; then
    that "default_authorities__have_roots_in_debian" defaults
else
    skip "default_authorities__have_roots_in_debian" "no ca-certificates here"
fi

# --- a root leaves the store (DATED-7)
two_suffice() {
    asks one down north south && echo "gone http://127.0.0.1:1/ gone.pem" >>homes/one/authorities &&
        submit A && fails 0 "'down' did not sign" as one testimony date && asks one north south &&
        since=$(field one A dated) && [ "$since" -gt 0 ]
}
that "failing_authorities_and_a_missing_root_file__do_not_stop_two_others" two_suffice
stays() {
    store south && is "$(field one A dated)" "$since" &&
        says "already timestamped" as one testimony date && as one --json testimony date &&
        exported one A && is "$(count '*.tsr')" 2 && cmp out/dates/1/root-1.pem tsa/north/ca.crt &&
        cmp out/dates/1/root-2.pem tsa/south/ca.crt && verifies
}
that "a_root_is_removed__the_date_stays_checked" stays
second_home() {
    is "$(field two A dated) $(field two A dated_unchecked)" "0 $since" &&
        says "timestamp not verified" as two testimony list &&
        fails 0 "the signer 'north', whose root certificate is not trusted" exported two A &&
        is "$(count '*.tsr')" 2 && cmp out/dates/1/root-1.pem tsa/north/ca.crt && verifies &&
        grep -q "could not be checked" out/index.html && grep -q "not checked" out/table.csv
}
that "  a_home_that_never_had_it__shows_and_exports_the_date_as_not_checked" second_home
trusted_once() {
    with_all_roots two testimony list &&
        is "$(field two A dated) $(field two A dated_unchecked)" "$since 0"
}
that "  and_as_checked_once_it_was_given_the_root" trusted_once
stolen_key() {
    submit B && with_all_roots two testimony date &&
        is "$(field one B dated)" 0 && [ "$(field one B dated_unchecked)" -gt 0 ]
}
that "a_kept_root__vouches_for_no_other_date" stolen_key

# --- a member invents two authorities
backdate() {
    grep '^fake' tsa/authorities >homes/member/authorities &&
        as member testimony date
}
invented() {
    store north south && submit C && backdate && claimed=$(field one C dated_unchecked) &&
        [ "$claimed" -gt 0 ] && is "$(field one C dated)" 0
}
that "roots_in_the_journal__do_not_make_a_date_checked" invented
dated_again() {
    sleep 1 && fails 0 "they keep that timestamp" as one testimony date &&
        [ "$(field one C dated)" -gt "$claimed" ] &&
        is "$(field one C dated_unchecked)" "$claimed" &&
        exported one C && is "$(count page.txt)" 2 &&
        cmp out/dates/1/root-1.pem tsa/north/ca.crt &&
        cmp out/dates/2/root-1.pem tsa/fake1/ca.crt && verifies
}
that "  nor_prevent_a_real_one,_which_does_not_replace_it" dated_again

# --- other texts are not counted (DATED-8, DATED-9)
unread_first() {
    asks member north south && submit D E F && as member testimony date && sleep 1 &&
        submit G && as one testimony date && exported one D G && is "$(count page.txt)" 2 &&
        is "$(shared)" 0 && verifies && exported one D && is "$(count page.txt)" 1 &&
        is "$(count text.entry)" 1
}
that "texts_that_were_dated_unread_first__share_no_line" unread_first
apart() { # DAYS HOME NEW: two homes date the same texts, and the second sees NEW but not the first
    rm -rf before after && cp -a keepers before && as two testimony date && mv keepers after &&
        mv before keepers && sleep 1 && printf %s "$3" >text.txt &&
        as "$2" testimony add text.txt &&
        echo "$1" >tsa/north/day && echo "$1" >tsa/south/day && as "$2" testimony date &&
        cp -a after/. keepers
}
same_day() {
    submit H I J && apart 0 three K && exported one H K && verifies &&
        if [ $(($(field one H dated) / 86400)) = $(($(field one K dated) / 86400)) ]; then
            is "$(shared)" 0
        fi
}
that "two_homes_date_on_one_day__the_export_shares_no_line" same_day
other_day() {
    submit L M && apart 2 three N && fails 0 "reveals roughly how many" exported one L N &&
        is "$(count page.txt)" 2 && exported one L && is "$(shared)" 0
}
that "  on_two_days__it_keeps_the_earlier_date_and_warns" other_day

revoked() {
    as one person revoke member && submit O && backdate &&
        [ "$(field one C dated_unchecked)" = "$claimed" ] && is "$(field one O dated_unchecked)" 0
}
that "a_revoked_key__adds_no_unchecked_date" revoked
exec 9>&-
the_end
