#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a director without trustees gives her key to three friends by mail, and
# destroys it. No bad input permits that early. The crew goes on with its kit. Abroad, one trustee
# cannot open the film, and two can.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/result.sh"
mkdir -p homes mail originals disks/red disks/blue disks/green abroad

trust() { trust_user=$1 && shift && as "$trust_user" --production entrusted-key "$@"; }
waits() { "$@" || is $? 6; }
keeps_key() { # REASON [OPTION...]
    reason=$1 && shift
    yields 5 "j.error_kind == '$reason' and not j.destroy and not hasattr(j, 'readers')" \
        as director entrust check "$@"
}
refused() {
    reason=$2 refused_exit=$1 && shift 2 &&
        yields "$refused_exit" "j.error_kind == '$reason'" "$@"
}
card() { # ROLL LOCKER
    mkdir -p "originals/$1/DCIM/100" &&
        head -c 200000 /dev/urandom >"originals/$1/DCIM/100/$1.MOV" &&
        as crew offload "originals/$1" --kit crew.kit --to "$2" --roll "$1"
}
has_rolls() { # FOLDER ROLL...
    saved=$1 && shift
    for roll; do
        cmp "originals/$roll/DCIM/100/$roll.MOV" "$saved/$roll/DCIM/100/$roll.MOV" || return
    done
}
send() { as director setup message "$1" --out "mail/$2" && as director setup sent "$1"; }

set_up_alone() {
    as director init night --need 1 --locker camera --locker notes --no-passphrase \
        --keeper "red=$work/disks/red,device=r" --keeper "blue=$work/disks/blue,device=b" \
        --keeper "green=$work/disks/green,device=g" &&
        as director home abroad --out homes/spare --new-no-passphrase &&
        as director locker new interviews &&
        as director kit camera notes interviews --out crew.kit --new-no-passphrase &&
        as sam person new --name Sam --out mail/sam.card --no-passphrase &&
        as director invite mail/sam.card --grant camera &&
        card A001 camera && card N001 notes && card I001 interviews &&
        cp -r disks/green abroad/early-disk
}
that "the_film__has_no_trustees" set_up_alone

with_another_film() {
    cp -r homes/director homes/two && mkdir disks/x disks/y &&
        as two init other --need 1 --locker camera --no-passphrase \
            --keeper "x=$work/disks/x" --keeper "y=$work/disks/y" &&
        refused 5 other-films as two entrust start && rm -r homes/two disks/x disks/y
}
that "start__refuses_a_spare_key" refused 5 spare-key as spare entrust start # ENTRUST-1
that "start__refuses_a_key_folder_with_other_films" with_another_film        # ENTRUST-2
that "start__has_a_dry_run" \
    eval 'as director entrust start --dry-run && [ ! -e homes/director/setup ]'
that "start__begins_a_checklist_without_disks" \
    yields 0 "j.keepers == [] and j.entrust.film == 'night'" as director entrust start
that "the_checklist__takes_no_disk" refused 2 only-people as director setup keeper "x=$work/abroad"

create_trust() {
    for friend in ana bo cy; do
        as "$friend" trustee new --name "$friend" --out "mail/$friend.card" --no-passphrase &&
            as director setup person "$friend" --role trustee &&
            as director setup take "mail/$friend.card" || return
    done
    yields 0 "j.create_missing == ['deputy']" as director setup &&
        as ed person new --name ed --out mail/ed.card --no-passphrase &&
        as director setup person ed --role editor && as director setup take mail/ed.card &&
        as director setup create && send ed ed.invite && as director setup confirm ed &&
        as ed person accept mail/ed.invite --yes --proxy socks5h://127.0.0.1:9 &&
        waits as ed unlock rehearsal --reason test --out mail/test.request &&
        as director setup take mail/test.request
}
enrol() { # TRUSTEE ANSWER...
    trustee=$1 && shift
    send "$trustee" "$trustee.invite" &&
        as "$trustee" trustee accept "mail/$trustee.invite" --yes --out "mail/$trustee.reply" &&
        as "$trustee" "$@" --in "mail/$trustee.invite" --out "mail/$trustee.answer" &&
        as director setup take "mail/$trustee.reply" &&
        as director setup take "mail/$trustee.answer" --for "$trustee"
}
two_are_ready() {
    enrol ana approve --vouch && enrol bo refuse &&
        as director setup confirm ana && as director setup confirm bo
}
that "the_trust__is_created" create_trust
that "the_film__needs_no_production_option" yields 0 "len(j.rolls) == 3" as director status
that "two_trustees__are_ready" two_are_ready
that "the_trust__takes_no_footage" yields 5 "said('entrust-no-footage')" \
    trust director offload originals/A001 --to rehearsal --roll X # TRUST-1
# ENTRUST-3, TRUST-2
that "deposit__waits_for_a_trustee_who_never_answers" refused 5 calls as director entrust deposit
that "check__waits_too" keeps_key calls --saved
that "the_third__accepts" enrol cy refuse
that "deposit__waits_for_her_call" refused 5 calls as director entrust deposit
that "she__is_called" as director setup confirm cy
that "check__waits_for_the_deposit" keeps_key not-deposited --saved # ENTRUST-4
that "receipt__waits_for_the_file" refused 3 no-deposit as ed entrust receipt
that "deposit__gives_the_key" yields 0 "j.entrust.deposited" as director entrust deposit
that "deposit__can_be_repeated" as director entrust deposit
that "the_file__is_written" send ed first.bin
echo "# the file has $(stat -c %s mail/first.bin) bytes"

bad_files_store_nothing() {
    head -c -2000 mail/first.bin >mail/cut.bin && cp mail/first.bin mail/altered.bin &&
        flip mail/altered.bin 100000 &&
        refused 2 damaged as ed entrust receipt mail/cut.bin &&
        refused 2 damaged as ed entrust receipt mail/altered.bin &&
        refused 2 unknown-file as ed entrust receipt mail/ed.invite &&
        as sam person accept mail/sam.invite --yes &&
        refused 5 foreign as sam entrust receipt mail/first.bin &&
        refused 3 no-deposit as ed entrust receipt
}
rehearse_again() {
    waits trust ed unlock rehearsal --again --reason test --out mail/again.request &&
        as director setup take mail/again.request || return
    for friend in bo cy; do
        send "$friend" "$friend.request" &&
            as "$friend" approve --vouch --in "mail/$friend.request" --out "mail/$friend.again" &&
            as director setup take "mail/$friend.again" --for "$friend" || return
    done
    yields 0 "{one.next for one in j.people} == {'send-deposit'}" as director setup &&
        send ed early.bin && as director --json setup >.json &&
        sent_as=$(grep -o 'deposit-[0-9]*' .json | head -n 1) &&
        as ana approve --vouch --in mail/bo.request --out mail/ana.again &&
        as director setup take mail/ana.again --for ana &&
        yields 0 "[one.next for one in j.people if one.name == 'ed'] == ['send-deposit']" \
            as director setup && ! grep -qF "$sent_as" .json &&
        send ed deposit.bin && send ana ana.bin && cmp mail/deposit.bin mail/ana.bin
}
as_saved_mail() {
    printf 'From: a@example.org\nMIME-Version: 1.0\nContent-Type: multipart/mixed; boundary=b\n\n'
    printf -- '--b\nContent-Type: application/octet-stream\nContent-Transfer-Encoding: base64\n\n'
    base64 mail/deposit.bin && echo --b--
}
that "bad_files__store_nothing" bad_files_store_nothing # TRUST-5
that "receipt__waits_for_the_rehearsal" \
    refused 6 not-rehearsed as ed entrust receipt mail/first.bin # TRUST-4
that "the_rehearsal__can_be_repeated" rehearse_again
as_saved_mail >mail/saved.eml
that "identify__names_the_file" \
    yields 0 "j.found[0].kind == 'deposit'" as ed identify mail/saved.eml
that "receipt__reads_a_saved_mail" yields 0 "j.words" as ed entrust receipt mail/saved.eml
receipt=$(field words .json)
that "receipt__is_the_same_from_what_is_stored" \
    yields 0 "j.words == '$receipt'" as ed entrust receipt
that "her_own_key__shows_none" yields 0 "j.words == ''" as director entrust receipt mail/deposit.bin

forced_file_is_refused() {
    cp -r homes/director homes/forced &&
        rm homes/forced/productions/entrusted-key/entrusted/backup &&
        as forced entrust deposit && as forced setup message ed --out mail/forced.bin &&
        refused 5 file-differs as ed entrust receipt mail/forced.bin &&
        refused 5 code-differs as forced entrust check --code "$receipt" && rm -r homes/forced &&
        yields 0 "j.words == '$receipt'" as ed entrust receipt
}
without_disks() { mv disks away && "$@"; so_far=$? && mv away disks && return "$so_far"; }
with_a_kit() {
    cp crew.kit homes/director/ && keeps_key stick && rm homes/director/crew.kit
}
with_a_revoked() { # NAME REASON
    cp -a homes/director homes/before && cp -a disks disks.before &&
        as director person revoke "$1" && keeps_key "$2" &&
        rm -r homes/director disks && mv homes/before homes/director && mv disks.before disks
}
with_a_lost_grant() { # A locker's key would be only in her key folder.
    cp -a homes/director homes/before && cp -a disks disks.before && as director locker new extra &&
        rm -r disks homes/director/productions/night/seen && cp -a disks.before disks &&
        keeps_key backup && rm -r homes/director disks && mv homes/before homes/director &&
        mv disks.before disks
}
with_footage_in_the_spool() {
    shard=homes/director/productions/night/spool/$(ls disks/green)/f/ab
    mkdir -p "$shard" && head -c 100 /dev/urandom >"$shard/ab$(printf %030d 0)" &&
        mv disks/green green && keeps_key spool && rm -r "$shard" && mv green disks/green
}
that "a_later_file__replaces_nothing" forced_file_is_refused # TRUST-3
that "check__waits_for_the_receipt" keeps_key receipt          # ENTRUST-5
that "check__refuses_a_wrong_code" keeps_key code-differs --code "1 2 3 4 5 6" --saved
that "check__waits_for_two_trustees" keeps_key not-saved --code "$receipt" # ENTRUST-6
that "check__waits_for_a_keeper" without_disks keeps_key no-keeper --saved # ENTRUST-7
that "check__waits_for_the_daily_key" keeps_key daily-key                  # ENTRUST-10
that "daily__refuses_her_own_stick" \
    refused 5 same-stick as director entrust daily --out homes/director/daily --new-no-passphrase
mv disks/green green
that "daily__works_with_a_disk_away" \
    yields 0 "j.entrust.daily_key" as director entrust daily --out homes/daily --new-no-passphrase
that "check__permits_it_and_names_who_reads" \
    yields 0 "j.destroy and j.readers == ['sam']" as director entrust check
mv green disks/green
that "check__waits_for_a_kit_to_be_moved" with_a_kit                 # ENTRUST-12
that "check__waits_for_the_spool" with_footage_in_the_spool          # ENTRUST-11
that "check__needs_every_locker" with_a_lost_grant                   # ENTRUST-8
that "check__refuses_a_revoked_deputy" with_a_revoked ed deputy      # ENTRUST-9
that "check__refuses_a_revoked_daily_key" with_a_revoked daily-key daily-key

closing_removes_the_trust() {
    cp -r homes/director homes/undecided && as undecided setup close &&
        is "$(ls homes/undecided/productions)" night && as undecided entrust start &&
        rm -r homes/undecided
}
prepare_a_set() {
    mkdir disks/r2 disks/b2 &&
        as director keeper add --new-set --in-advance "r2=$work/disks/r2,device=r2" \
            "b2=$work/disks/b2,device=b2" --out set2.kit --new-no-passphrase &&
        yields 0 j.destroy as director entrust check
}
no_key_reads() {
    grep -rhE '^(person|locker) ' homes/director | grep -oE 'AGE-SECRET-KEY-1[A-Z0-9]+' |
        sort -u >reading-keys && [ "$(wc -l <reading-keys)" -ge 3 ] &&
        rm -r homes/director homes/spare homes/sam && ! grep -rlFf reading-keys homes mail disks &&
        for roll in camera/A001 notes/N001 interviews/I001; do
            ! as daily restore "$roll" out || return
        done
}
the_crew_goes_on() {
    mv disks/green green && card A002 camera && mv green disks/green &&
        as crew send --kit crew.kit &&
        rm "$(find disks/blue -path '*/f/*' -type f | head -n 1)" && waits as daily repair &&
        as daily repair && mkdir mail/parcels && as daily send --parcels mail/parcels
}
that "closing_the_checklist__removes_the_trust" closing_removes_the_trust
that "the_signers_file__can_be_handed_out" trust director signers --out mail/signers
that "a_later_set_of_disks__changes_nothing" prepare_a_set
that "no_key_at_home__reads_footage" no_key_reads
that "the_crew_goes_on__and_the_daily_key_repairs" the_crew_goes_on

# The trust could give him the key, but that does not count until it has.
wrap_names_the_next_step() {
    as ed receive mail/parcels abroad/received && cp -a homes/ed homes/reporter &&
        mkdir at-home && mv disks/blue disks/?2 at-home/ &&
        as reporter --json receive --report >.report && field message .report >mail/arrived &&
        mv disks/* abroad/ && mv at-home/* disks/ &&
        yields 0 "j.abroad.answer == 'no-key' and j.abroad.cannot_grant" \
            as daily send --arrived mail/arrived && rm -r homes/reporter abroad/red abroad/green
}
answer() { as "$1" approve --vouch --in "mail/$2" --out "mail/$2.$1"; }
one_trustee() {
    waits trust ed unlock film-key --reason "she is arrested" --out mail/ask && answer cy ask &&
        ! trust ed unlock film-key --in mail/ask.cy &&
        refused 5 locked as ed entrust open --out homes/successor
}
two_trustees() {
    answer ana ask && trust ed unlock film-key --in mail/ask.ana &&
        yields 0 "j.production == 'film'" as ed entrust open --out homes/successor &&
        as successor receive mail/parcels abroad/received &&
        waits as successor restore --all abroad/whole && has_rolls abroad/whole A001 A002 N001 I001
}
takes_her_place() {
    for disk in x y; do
        mkdir "abroad/$disk" &&
            waits as successor keeper add "$disk=$work/abroad/$disk,device=$disk" || return
    done
    waits as successor person revoke daily-key &&
        yields 0 "[one.revoked for one in j.people if one.alias == 'daily-key'] == [True]" \
            as successor person list
}
release_by_mail() {
    mkdir abroad/dcp && echo picture >abroad/dcp/reel.mxf &&
        waits trust ed release make abroad/dcp --film Title --cut final &&
        trust ed mail make --out mail/journal || return
    for friend in bo cy; do
        as "$friend" mail open mail/journal --yes &&
            waits as "$friend" approve "$(sha256sum <abroad/dcp/RELEASE.txt | cut -c-16)" \
                --watched abroad/dcp --yes &&
            as "$friend" mail reply --out "mail/$friend.signed" &&
            trust ed mail carry "mail/$friend.signed" || return
    done
    trust ed release make abroad/dcp --collect &&
        as festival release check abroad/dcp --voice mail/signers/VOICE.txt
}
that "the_wrap__knows_no_key_abroad_yet" wrap_names_the_next_step
rm -r disks homes/daily homes/crew
that "one_trustee__cannot_open_the_film" one_trustee
that "two_trustees__can" two_trustees
for who in ed successor; do
    that "${who}__keeps_the_network_proxy" \
        grep -qx 'proxy socks5h://127.0.0.1:9' "homes/$who/productions/film/vault.txt"
done
that "the_deputy__takes_her_place" takes_her_place
that "the_trustees__sign_a_release_by_mail" release_by_mail

elect_her_new_key() {
    as free person new --name Free --out mail/free.card --no-passphrase &&
        as ana entrust receipt mail/ana.bin &&
        waits as ana --json motion maker mail/free.card >.motion &&
        waits as ana approve "$(field order .motion)" --yes && as ana mail make --out mail/vote &&
        as bo mail open mail/vote --yes && waits as bo approve "$(field order .motion)" --yes &&
        as bo mail reply --out mail/bo.vote && as ana mail carry mail/bo.vote &&
        as ana invite mail/free.card && as ana mail make --out mail/free.journal &&
        waits as free person accept mail/free.invite --yes --mail mail/free.journal
}
she_opens_her_film() {
    as free entrust receipt mail/ana.bin &&
        waits as free unlock film-key --reason "I am out" --out mail/return &&
        answer ana return && answer bo return &&
        as free unlock film-key --in mail/return.ana --in mail/return.bo &&
        as free entrust open --out homes/again &&
        as again keeper choose green "$work/abroad/early-disk" &&
        waits as again restore --all abroad/hers && has_rolls abroad/hers A001 N001 I001
}
rm -r homes/ed homes/successor abroad/x abroad/y abroad/received
that "without_the_deputy__the_trustees_elect_her_new_key" elect_her_new_key
that "she__opens_a_disk_from_before_the_trust" she_opens_her_film
the_end
