#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a successor who reaches only the server can finish, and each piece of advice
# on the way works when it is followed (LATER-6, ASK-1, ASK-3, ASK-7).
# shellcheck disable=SC2317,SC2154 # the functions are called through `that`; vault.sh sets work
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/votes.sh"
. "$SL_SOURCE/tests/story/result.sh"
command -v python3 >/dev/null || no_story "no python3 here"
cheap_scrypt

listens() { grep -q 'at 127\.0\.0\.1:[0-9]*:' far.log; }
start() {
    : >far.log
    "$SAFELIGHT" keep --root far --listen "127.0.0.1:${port:-0}" >far.log 2>&1 &
    server=$! && wait_until "$server" listens &&
        port=$(sed -n 's/.*at 127\.0\.0\.1:\([0-9]*\):.*/\1/p' far.log | head -n 1)
}
stop() { [ -z "${server:-}" ] || { kill "$server" && wait "$server"; server=""; }; }
trap 'stop; tidy' EXIT
disk() { mkdir -p "keepers/$1" && echo "$1=$work/keepers/$1,device=$1"; }
unplug_all() { mkdir -p off/drawer/shut && mv keepers/* off/drawer/shut; }
shoot() { # WHO KIT ROLL
    tiny_card "$3" && as "$1" offload "$3" --to camera --roll "$3" --kit "$2.kit" --connected-only
}
lacks() { ! grep -F -- "$1" .heard; }
reply() { # "ARGUMENTS" ABOUT:NAME=REPLY
    # shellcheck disable=SC2086 # a list of arguments
    with_json 0 as reza $1 --dry-run && given=$(python3 -c 'import json, sys
subject, reply = sys.argv[1].split("=")
print(",".join(q["id"] + "=" + reply for q in json.load(open(".json"))["questions"]
               if subject == q["about"] + ":" + q["name"]))' "$2") &&
        with_json 0 as reza $1 --reply "$given"
}

prepare() {
    start && (umask 077 && "$SAFELIGHT" keep invite --root far --name film \
        --address "127.0.0.1:$port" >far.access) && cast ana bo cy &&
        as maker init film --quorum 2 --trustee cards/ana.card --trustee cards/bo.card \
            --trustee cards/cy.card --keeper "$(disk a)" --keeper "$(disk b)" \
            --keeper "$(disk c)" --keeper far=@far.access,device=far --need 1 --locker camera \
            --no-passphrase && accept ana bo && newcomer person reza &&
        as maker invite cards/reza.card && as reza person accept cards/reza.invite &&
        as maker kit camera --out cam.kit --new-no-passphrase && shoot crew cam A1 && unplug_all
}
that the_production__has_a_roll prepare
steal() {
    as maker kit camera --out spare.kit --new-no-passphrase || return 1
    for n in 1 2 3 4 5 6 7; do shoot thief spare "T$n"; done
    appoint reza ana bo
}
that the_thief__stores_seven_rolls steal

# --- taking office
that settle__succeeds leaves 0 as reza motion settle --reply none
that "  and_does_not_advise_itself" lacks "motion settle"
that "  nor_warns_of_the_disks" lacks spool
that enter__leaves_every_roll_unconfirmed yields 0 "not j.rolls and len(j.revoked_rolls) == 8" \
    as reza status
that seized__needs_only_the_server yields 0 "[l.state for l in j.lockers] == ['replaced']" \
    as reza seized maker
that "  and_has_a_step_for_the_kit_but_none_for_the_disks" \
    result_has "{'new-kit', 'connect'} & {s.step for s in j.steps} == {'new-kit'}"
that a_trustee__is_not_sent_to_confirm eval 'leaves 0 as ana requests && lacks confirm'
that a_yes_to_the_kit__trusts_its_roll reply confirm kit:cam=yes
that a_no__trusts_none reply confirm kit:spare=no
that "  as_status_shows" yields 0 "len(j.rolls) == 1" as reza status
numbers=$(python3 -c 'import json
print(sorted(r["number"] for r in json.load(open(".json"))["revoked_rolls"]))')
that the_question__has_every_number yields 0 "len($numbers) == 7 and $numbers == sorted(
    line.values.roll for line in j.questions[0].lines if line.kind == 'ask-roll')" as reza confirm

echo "lantern orchid gravel pencil walnut thunder" >right
as reza passphrase change --new-passphrase-file right >/dev/null 2>&1
asks_once() {
    : >asked && printf '#!/bin/sh\necho >>asked\ncat right\n' >give && chmod +x give &&
        at_terminal "$@" -- reza --passphrase-command ./give confirm >.heard &&
        is "$(wc -l <asked)" 1
}
that confirm__asks_for_the_passphrase_once asks_once no
that "  and_does_not_advise_itself" eval 'heard Blocked && lacks "safelight confirm"'
as reza --passphrase-file right passphrase change --new-no-passphrase >/dev/null 2>&1

# --- new credentials
that a_kit__lacks_the_credentials_to_write yields 0 "said('no-write-credentials', keeper='far')" \
    as reza kit camera --out early.kit --new-no-passphrase
opens reza camera ana bo >/dev/null 2>&1
renew() { stop && (umask 077 && "$SAFELIGHT" keep renew --root far film >new.access) && start; }
that the_password__changes renew
that a_trustee__is_sent_to_keeper_move fails 6 "keeper move far --access" as ana requests
that "  and_not_to_keeper_choose" lacks "keeper choose"
reads_disks() {
    mv off/drawer/shut/a keepers && with_json 0 as ana requests && mv keepers/a off/drawer/shut
}
that a_reader_of_a_disk__is_told_what_it_may_miss \
    eval 'reads_disks && heard_kind server-may-have-news "keeper move far --access"'
distrusts() { # WHAT...: all three disks are connected, so no roll can be hidden
    rm -rf out && mv off/drawer/shut/* keepers
    yields 6 "j.error_message.kind == 'server-may-have-news'" as reza restore "$@" out
    distrusted=$?
    unplug_all && return "$distrusted"
}
that a_restore_of_the_film__is_not_trusted distrusts --all
that "  nor_one_of_a_locker" distrusts camera
move() { for mover; do as "$mover" keeper move far --access new.access || return 1; done; }
that "  which_works" eval 'move ana bo reza && as ana requests'
that a_kit__is_made_without_a_warning \
    yields 0 "not said('news-may-be-missing') and not said('no-write-credentials')" \
    as reza kit camera --out new.kit --new-no-passphrase
that a_new_keeper__still_names_the_absent_disks \
    yields 0 "said('keeper-spooled', keeper='a')" as reza keeper add "$(disk d)"

# --- send gives no verdict, unless a card waits for one
that send__without_a_card_judges_none eval 'leaves 6 as reza send && lacks format'
that a_card__reaches_only_the_server eval '! shoot crew new A2'
that "  so_send_warns" says "do not format" as crew send --kit new.kit

# --- testimony that --reject-all has blocked can come back
id_in() { grep -owE '[0-9a-f]{12}' | head -n 1; }
testify() {
    request=$(asks reza camera-2 review) && as ana approve "$request" --yes &&
        as bo approve "$request" --yes && as reza unlock camera-2 && as reza kit revoke new &&
        echo "They came at night." >text.txt &&
        told=$(as crew testimony add text.txt --to camera --kit new.kit 2>&1 | id_in) &&
        as reza testimony sort "$told" --heard self --may court
}
exports() { rm -rf out && as reza testimony export --for court --out out; grep -rq night out; }
that a_reviewer__confirms_testimony testify
that "  which_is_exported" exports
that reject_all__blocks_it eval 'as reza confirm --reject-all new && ! exports'
that "  and_the_export_names_the_way_back" \
    says "confirm --rejected" as reza testimony export --for court --out other
that rejected__asks_about_it reply "confirm --rejected" testimony:new=yes
that "  and_a_yes_brings_it_back" exports
the_end
