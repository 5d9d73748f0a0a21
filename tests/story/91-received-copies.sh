#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: the folder that `receive` builds gives the film back, but never passes for a
# keeper (RECEIVED-1, RECEIVED-2, RECEIVED-3, RECEIVED-4, RECEIVED-5).
# Its rolls are not missed at the keepers (AWAY-7). It is enough for a release, and for a successor.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/votes.sh"
. "$SL_SOURCE/tests/story/result.sh"
command -v python3 >/dev/null || no_story "no python3 here"

keep() { sh "$SL_SOURCE/tests/servers/keep.sh" "$1" "$work/server" >>.keeps 2>&1; }
trap 'keep stop; tidy' EXIT
disk() { mkdir -p "keepers/$1" && echo "$1=$work/keepers/$1,device=$1"; }
card() { mkdir -p "$1/CLIP" && head -c 3000 /dev/urandom >"$1/CLIP/$1.MXF"; }
stores() { card "$2" && as "$1" offload "$2" --to camera --roll "$2"; }
reads() { # WHO [ROLL]
    roll=${2:-A001}
    rm -rf out && leaves 0 as "$1" restore "camera/$roll" out &&
        cmp "$roll/CLIP/$roll.MXF" "out/CLIP/$roll.MXF"
}
silent_on() { ! grep -E -- "$1" .heard; }
clone() { cp -a "homes/$1" "homes/$2"; }
person() { as "$1" person new --name "$1" --out "$1.card" --no-passphrase; }
names() { find "$1" -type f | sort; }
health() { as "$1" --json status >.status; field health .status; }
# The advice about a copy from parcels is only in the text, in its last line.
advises() { leaves 0 as "$1" status && tail -n 1 .heard | grep -F "$2"; } # WHO COMMAND

set_up() {
    mkdir homes && as maker init film --need 2 --locker camera --no-passphrase \
        --keeper "$(disk a)" --keeper "$(disk b)" --keeper "$(disk c)" &&
        copy_key as maker &&
        person ed && as maker invite ed.card --grant camera &&
        as maker person words --way-back && on_paper maker >paper &&
        echo "They came at night." >text &&
        id=$(as maker testimony add text --to camera 2>/dev/null |
            grep -oE '[0-9a-f]{12}' | head -n 1) &&
        as maker testimony sort "$id" --heard self --may court &&
        cp -a keepers early && clone maker old && stores maker A001 &&
        as maker send --parcels parcels
}
that the_story__has_parcels set_up

# --- the director tries it at home
cp homes/maker/productions/film/vault.txt vault.before
that receive__refuses_a_real_keeper leaves 2 as maker receive parcels keepers/a
that receive__works_at_home as maker receive parcels to
that choose__only_remembers_the_copy says "does not count" as maker keeper choose a to
that move__refuses_the_copy says "nothing was changed" as maker keeper move a "$work/to"
that the_keepers__keep_their_addresses cmp vault.before homes/maker/productions/film/vault.txt
names to >to.before
that a_later_card__is_safe_on_the_real_disks stores maker A002
mv keepers/a a.away && mv to keepers/a
that offload__does_not_count_a_copy_at_the_keepers_path says "do not format" stores maker A003
that check__does_not_count_it_either says "do not format" as maker check A001
with_copy=$(health maker 2>/dev/null)
mv keepers/a to.away && mkdir keepers/a
that the_health__is_the_same_without_the_copy is "$with_copy" "$(health maker 2>/dev/null)"
mv to.away to
that the_copy__got_nothing is "$(names to)" "$(cat to.before)"
for parcel in parcels/*.bin; do tar -xf "$parcel" -C keepers/a; done
that check__does_not_count_what_tar_unpacked says "do not format" as maker check A001
rm -r keepers a.away

# --- after the raid
that an_invitation__is_accepted_late as ed person accept ed.invite --yes
clone ed chooser
that receive__works_abroad as ed receive parcels to
that restore__reads_the_copy reads ed
that restore__blames_no_keeper silent_on 'lacks|lied|repair|plugged'
that ls__reads_the_copy says A001 as ed ls camera
that status__names_the_copy yields 0 j.received_copy as ed status
that status__counts_no_keeper \
    result_has "(j.left, len(j.keepers), j.need, j.health.parcels_exhausted) == (0, 3, 2, False)"
advises_no_check() { leaves 0 as ed status && silent_on "safelight check"; }
that status__does_not_advise_a_check advises_no_check
cp -a to moved
that choose__finds_a_moved_copy as chooser keeper choose a moved
that restore__reads_the_moved_copy reads chooser
that the_phrase__works_with_parcels says "safelight receive" from_paper paper back --keeper parcels
that the_recovered_key__receives as back receive parcels to
that the_recovered_key__restores reads back
that the_phrase__works_with_the_copy from_paper paper lost --keeper to
that that_key__restores_too reads lost
that seized__needs_a_real_keeper fails 6 "does not count as one" as back seized ed
exports() { as "$1" testimony export --for court --out export; }
that export__counts_no_answer fails 6 "no keeper answers" exports back
for name in a b c; do as lost keeper lost "$name" >/dev/null 2>&1; done
that export__counts_none_after_keeper_lost fails 6 "no keeper answers" exports lost
that status__advises_new_keepers advises lost "keeper add NAME=PLACE"
that status__gives_up_no_roll silent_on --lost
forwarded() {
    cp -a homes/ed homes/ed2 && rm -r homes/ed2/productions &&
        as ed invite --me --out again.invite &&
        fails 6 "--mail FOLDER" as ed2 person accept again.invite --yes &&
        as ed2 person accept again.invite --yes --mail parcels
}
that a_forwarded_invitation__is_checked_against_parcels forwarded
invite_new() {
    person new && as back invite new.card --grant camera && as new person accept new.invite --yes &&
        as new keeper choose a to && reads new
}
that somebody_new__is_invited_after_the_raid invite_new
that add__fills_a_keeper_from_the_copy as back keeper add "$(disk d)"
that add__fills_another as back keeper add "$(disk e)"
rm -r to
that the_new_keepers__suffice reads back

# --- disks that left the country before the roll was shot
rm -r keepers && mv early keepers
that receive__works_beside_old_disks as old receive parcels to
that status__mentions_the_unread_copy yields 0 "said('received-is-no-keeper')" as old status
that restore__reads_both reads old
that restore__advises_a_fill heard "keeper fill"
that restore__reads_both_again reads old
that status__advises_it_too \
    yields 0 "said('received-not-copied') and j.health.level != 'damaged'" as old status
that repair__misses_nothing yields 0 "j.health.level == 'good'" as old repair
away() {
    mv keepers/c c.away &&
        yields 0 "said('received-not-copied') and j.health.level != 'damaged'" as old status
    outcome=$? && mv c.away keepers/c && return "$outcome"
}
that a_disk_that_is_away__makes_no_damage_of_it away
uncited() {
    cp -a keepers keepers.before && clone old citing && person cited &&
        mv keepers/a a.away && as citing invite cited.card --grant camera && mv a.away keepers/a &&
        yields 0 "not said('journal-incomplete')" as citing repair &&
        rm -r keepers && mv keepers.before keepers
}
that a_new_entry__does_not_cite_the_roll uncited
that fill__counts_what_it_takes_from_the_copy says "copied: 1 shard" as old keeper fill a
fills() { for each in b c; do as old keeper fill "$each" || return 1; done; }
that fill__completes_the_old_disks fills
that status__then_advises_no_fill yields 0 "not said('received-not-copied')" as old status
for shard in keepers/*/*/f/*/*; do flip "$shard" 5000; done
that restore__passes_over_rotten_disks reads old
that repair__warns_before_giving_up fails 4 "before you give anything up" as old repair
that status__knows_of_the_rot yields 0 "any(j.rolls[0].health.damaged)" as old status

# --- a raid interrupts an upload, and the advice must come to an end
rm -r homes keepers parcels to
interrupted() {
    mkdir homes big && head -c 9000000 /dev/urandom >big/A.MXF &&
        as maker init film --need 1 --locker camera --no-passphrase \
            --keeper "$(disk a)" --keeper "$(disk b)" && copy_key as maker && clone maker far &&
        as maker offload big --to camera --roll BIG &&
        as maker send --parcels parcels --budget 8MB &&
        as maker send --parcels late --budget 8MB && rm -r keepers || return 1
    as far receive parcels to
    leaves 4 as far keeper add "$(disk x)" && leaves 4 as far keeper add "$(disk y)" &&
        as far keeper lost a && as far keeper lost b
}
advises_no_fill() { fails "$1" "repair --lost" as far "$2" && silent_on 'keeper fill'; }
that new_keepers__get_a_part_of_the_roll interrupted
that status__does_not_advise_another_fill advises_no_fill 0 status
that repair__does_not_either advises_no_fill 4 repair
late() { as far receive late to; advises far "keeper fill NAME"; }
that a_late_parcel__brings_the_advice_back late
that fill__takes_the_late_parcel fails 4 "copied: 1 shard" as far keeper fill x
gives_up() {
    leaves 4 as far keeper fill y && advises_no_fill 0 status && as far repair --lost camera/BIG ||
        return 1
    as far repair && yields 0 "j.health.level == 'good' and j.rotation.fill == []" as far status &&
        ! grep 'keeper fill' .heard .json
}
that the_last_advice__ends_in_good_health gives_up

# --- trustees, and a server and a locker that the editor has never heard of
rm -r homes keepers parcels to
with_trustees() {
    cast ana bo && keep start &&
        as maker init film --need 1 --locker first --no-passphrase --quorum 2 \
            --one-arrest-blocks --trustee cards/ana.card --trustee cards/bo.card \
            --keeper "$(disk a)" --keeper "$(disk b)" && accept ana bo &&
        as maker invite cards/ed.card && as ed person accept cards/ed.invite &&
        as maker locker new camera && stores maker B001 &&
        as maker keeper add "far=@$work/server/keeper.access" && rm -r keepers/*/*/f &&
        as maker send --parcels parcels
}
that the_story__has_parcels_from_a_server with_trustees
keep stop
mv keepers taken
that receive__learns_of_the_server says "added keeper 'far'" as ed receive parcels to
request=$(asks ed camera "the disks are gone")
that unlock__says_where_the_request_is grep -q "does not travel back" .asking
approves() { as "$1" receive parcels to && as "$1" approve "$request" --yes --vouch; }
that one_trustee__approves_in_the_copy approves ana
that another__approves_too approves bo
that unlock__reads_their_answers says "is unlocked here" as ed unlock camera
that restore__reads_the_copy_of_the_server reads ed B001
stays_spooled() {
    mv taken keepers && names homes/ed | grep /spool/ >spool.before &&
        for t in keepers/*/*/t; do rm -r "$t" && touch "$t"; done &&
        as ed ls && rm -r keepers && is "$(names homes/ed | grep /spool/)" "$(cat spool.before)"
}
that the_request__waits_for_a_keeper_that_cannot_store_it stays_spooled
keep start
travels() {
    rm -r to && names server/root >server.before && as ed ls &&
        ! is "$(names server/root)" "$(cat server.before)"
}
that the_request__still_reaches_the_server travels

# --- the director is arrested, and the trustees work by mail
keep stop
rm -r homes cards parcels
arrested() {
    cast ana bo cy && as maker init film --need 1 --locker camera --no-passphrase --quorum 2 \
        --trustee cards/ana.card --trustee cards/bo.card --trustee cards/cy.card \
        --keeper "$(disk a)" --keeper "$(disk b)" && accept ana bo cy &&
        as maker invite cards/ed.card && as ed person accept cards/ed.invite &&
        as maker mail make --out early.age && as maker signers --out signers &&
        as maker kit camera --out cam.kit --new-no-passphrase &&
        stores maker C001 && as maker send --parcels parcels && as maker mail make --out late.age &&
        rm -r keepers && as ed mail open early.age --yes && as ed receive parcels to
}
by_mail() { # ID: two trustees approve it
    rm -f journal.age ./*.reply && as ed mail make --out journal.age || return 1
    for voter in ana bo; do
        as "$voter" mail open journal.age --yes && leaves 6 as "$voter" approve "$1" --yes &&
            as "$voter" mail reply --out "$voter.reply" && as ed mail carry "$voter.reply" ||
            return 1
    done
}
that the_editor__has_parcels_and_an_older_journal_file arrested
that mail__names_the_copy yields 0 "(j.source, j.disks_needed) == ('parcels', 2)" as ed mail
that signers__finds_the_file_in_the_copy \
    eval 'as ed signers --out again && cmp signers/VOICE.txt again/VOICE.txt'
that check_in__knows_of_it_too yields 0 "j.signers == 'current'" as ed check-in --dry-run
that settle__wants_the_votes_first leaves 5 as ed motion settle
clone ed sharing
as ed mail open late.age --yes >/dev/null 2>&1
that a_current_journal_file__is_preferred \
    yields 0 "(j.source, j.disks_needed) == ('mail', 2)" as ed mail
that the_votes__are_carried_into_the_copy by_mail "$(motion ed maker cards/ed.card)"
that kit__wants_a_keeper_and_not_another_role leaves 6 as ed kit camera --out new.kit \
    --new-no-passphrase
that settle__wants_two_disks yields 6 \
    "j.error_message.kind == 'fill-disks-first' and j.error_message.values.count == 2" \
    as ed motion settle
that add__learns_the_role_from_the_copy as sharing keeper add "$(disk x)" --dry-run
mkdir night && echo film >night/film.mp4
that release__asks_the_trustees \
    yields 6 "j.requested or j.asked" as ed release make night --film Night --cut final
that the_signatures__are_carried_into_the_copy by_mail "$(id_of night/RELEASE.txt)"
that release__collects_them as ed release make night
that a_festival__accepts_it "$SAFELIGHT" release check night --voice signers/VOICE.txt
for fresh in x y; do
    that "the_successor__fills_disk_$fresh" as ed keeper add "$(disk $fresh)"
done
that settle__still_counts_the_old_disks_as_silent \
    yields 0 "not j.closed" as ed motion settle --reply none
that seized__replaces_the_locker as ed seized maker
that the_successor__makes_a_kit as ed kit camera --out new.kit --new-no-passphrase
that the_old_key__is_blocked yields 0 \
    "[p.revoked for p in j.people if p.role == 'maker'].count(True) == 1" as ed person list

the_end
