#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: trustees who came by a vote can do all that the founding's could. Unlike these,
# their recovery phrase and one keeper yield their share, also after they were replaced: the threat
# model says so, and the program warns them.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/votes.sh"
cheap_scrypt
command -v python3 >/dev/null || no_story "no python3 here"

founded() {
    small_production && accept cy && tiny_card R1 && as maker offload R1 --to camera --roll R1 &&
        as maker signers --out voice0
}
that "the_story__has_a_production" founded
that "trustees__are_replaced" replace_trustees ed ana bo mina nils omid
that "verify__finds_the_share_right" says "share 1 of 3 is valid" as mina trustee verify
that "show__reads_a_contact_file" as mina trustee show cards/nils.card
that "accept__can_be_repeated" as mina trustee accept cards/mina.invite --yes
for command in check-in status requests motion "person list" "keeper list" "locker list" send; do
    # shellcheck disable=SC2086 # a command and its subcommand
    that "a_new_trustee__runs_$(echo "$command" | tr ' ' _)" as nils $command
done
that "voice__of_a_trustee_needs_no_file" fails 5 "is sent through the journal" \
    as nils trustee voice --out key.txt
that "revoke__does_not_take_a_new_trustee" fails 5 "is a trustee" as maker person revoke nils

# --- requests
request=$(asks ed camera "the cut")
that "requests__shows_the_reason" says "the cut" as omid requests
that "refuse__answers" as omid refuse "$request"
that "approve__answers" as mina approve "$request" --yes
that "one_yes__opens_nothing" fails 6 "1 of the 2" as ed unlock camera
offline() {
    as ed unlock camera --out request.txt
    as omid refuse --in request.txt --out no.txt &&
        as nils approve --in request.txt --out yes.txt --yes &&
        as ed unlock camera --in no.txt --in yes.txt && restores ed R1
}
that "approve__answers_offline_and_the_locker_opens" offline

# --- texts
as mina --json signers --out voice1 >.voice 2>.err
that "all__sign_the_new_voice" all_approve "$(field sha256 .voice)" mina nils ana bo
that "voice__is_handed_on_by_a_trustee" as mina signers --out voice1
that "voice__is_taken_as_a_file" as omid signers --in voice1/VOICE.txt --yes
that "a_letter__of_a_trustee_is_signed" signed_letter omid voice1 mina nils
letter_offline() {
    echo "By hand." >hand.txt && as mina approve --in hand.txt --out hand.1.sig --yes &&
        as omid approve --in hand.txt --out hand.3.sig --yes &&
        "$SAFELIGHT" release check hand.txt --voice voice1/VOICE.txt
}
that "a_letter__is_signed_offline" letter_offline
own_letter() {
    echo "Mine." >mine.txt && as nils sign mine.txt --mine && as nils signers --mine --out own &&
        "$SAFELIGHT" release check mine.txt --voice own/VOICE.txt
}
that "a_letter__is_signed_as_one_person" own_letter
checked() { "$SAFELIGHT" release check night --voice voice1/VOICE.txt; }
released() {
    mkdir night && echo picture >night/night.mp4 || return 1
    as ed release make night --film Night --cut final
    as mina approve "$(id_of night/RELEASE.txt)" --watched night --yes &&
        as nils approve "$(id_of night/RELEASE.txt)" --yes && as ed release make night && checked
}
that "a_release__is_signed" released
withdrawn() {
    as mina release withdraw night --reason credits
    all_approve "$(id_of night/WITHDRAWAL.txt)" mina nils && as mina release withdraw night
    says "2 of 3 signers ask to withdraw" checked
}
that "a_withdrawal__is_signed" withdrawn
objected() { as omid release object night && says "1 objection" checked; }
that "an_objection__counts" objected

# --- the recovery phrase
warning="your share can be rebuilt from your recovery phrase and any one keeper"
that "words__warn_a_trustee" fails 0 "$warning" as mina person words
that "words__warn_beside_json" fails 0 "$warning" as mina --json person words
that "a_recovery_record__warns_a_trustee" fails 0 "$warning" as mina person words --way-back
that "accept__warns_before_it_offers_one" fails 0 "$warning" as nils trustee accept
future() { newcomer trustee later && fails 0 "$warning" as later person words; }
that "words__warn_somebody_who_has_yet_to_accept" future
no_warning() { as ed person words >.words 2>&1 && ! grep -q share .words; }
that "words__do_not_warn_an_editor" no_warning
on_paper mina >paper 2>.err
that "phrase_and_keeper__bring_a_trustee_back" from_paper paper found --keeper "$work/keepers/1"
that "the_share__came_too" says "share 1 of 3 is valid" as found trustee verify
that "the_share__opens_a_locker" opens ed sound found nils
own_invitation() {
    as omid invite --me --out omid.invite && on_paper omid >paper2 &&
        from_paper paper2 omid2 --out omid2.card && as omid2 trustee accept omid.invite --yes &&
        says "share 3 of 3 is valid" as omid2 trustee verify
}
that "an_own_invitation__brings_a_trustee_back" own_invitation
passphrase() {
    echo "seven quiet herons cross the salt marsh" >passphrase &&
        as omid2 passphrase change --new-passphrase-file passphrase &&
        as omid2 --passphrase-file passphrase trustee verify
}
that "the_share__outlives_a_new_passphrase" passphrase

# --- they appoint an administrator, and are replaced in turn
appointed() {
    newcomer person reza && appoint reza mina omid && as nils invite cards/reza.card &&
        as reza person accept cards/reza.invite --yes && rejecting 0 as reza motion settle
}
that "new_trustees__appoint_an_administrator" appointed
cp -a keepers/1 before
that "new_trustees__are_replaced_in_turn" replace_trustees reza mina nils pia quin rosa
third() { opens reza camera pia rosa && restores reza R1; }
that "the_third_trustees__open_the_film" third
kept() { as mina check-in --dry-run; ls homes/mina/productions/film/share-*; } # AWAY-9
that "a_dry_run__wipes_no_share" kept
wiped() { as mina status >.status 2>&1; ! ls homes/mina/productions/film/share-*; }
that "the_replaced_share__is_wiped" wiped
# The program adds up no share for a replaced trustee, but stock age still opens the dealings.
dealings_open() {
    from_paper paper late --keeper "$work/keepers/1" &&
        from_paper paper key --out key.card || return 1
    opened=0
    for entry in $(as late entry list | awk '/ dealt / { print $1 }'); do
        as late entry show "$entry" --care --out "entry-$entry" &&
            as late entry verify "entry-$entry" --body "dealt-$entry" || return 1
        python3 -c 'import sys
dealt = sys.stdin.buffer.read()
at = 56 + 32 * dealt[15]  # docs/format/motions.md: the age file for trustee 1
sys.stdout.buffer.write(dealt[at + 2:][:int.from_bytes(dealt[at:at + 2], "little")])' \
            <"dealt-$entry" | age -d -i homes/key/identity.txt | grep -aq SLVALUE &&
            opened=$((opened + 1))
    done
    is "$opened" 2
}
if command -v age >/dev/null; then
    that "phrase_and_keeper__open_what_was_dealt_to_a_replaced_trustee" dealings_open
else
    skip "phrase_and_keeper__open_what_was_dealt_to_a_replaced_trustee" "no age here"
fi
mv keepers gone # whoever has the phrase chooses which keeper the program sees
that "phrase_and_old_keeper__bring_a_replaced_trustee_back" \
    from_paper paper thief --keeper "$work/before"
that "the_replaced_share__came_too" says "share 1 of 3 is valid" as thief trustee verify
the_end
