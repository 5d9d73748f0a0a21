#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: people who reach only the servers can export, count days of silence and erase
# a share, and miss no withdrawal of consent or check-in that succeeded (AWAY-3, AWAY-4).
# shellcheck disable=SC2317,SC2154 # the functions are called through `that`; vault.sh sets work
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/sets.sh"
. "$SL_SOURCE/tests/story/result.sh"
. "$SL_SOURCE/tests/story/votes.sh"
command -v python3 >/dev/null || no_story "no python3 here"

listens() { grep -q 'at 127\.0\.0\.1:[0-9]*:' "$1.log"; }
start() { # SERVER [OPTION...]: it keeps the port that it got first
    server=$1 port=$(cat "$1.port" 2>/dev/null || echo 0) && shift && : >"$server.log"
    "$SAFELIGHT" keep --root "$server" --listen "127.0.0.1:$port" "$@" >"$server.log" 2>&1 &
    echo $! >"$server.pid" && wait_until $! listens "$server" &&
        sed -n 's/.*at 127\.0\.0\.1:\([0-9]*\):.*/\1/p' "$server.log" | head -n 1 >"$server.port"
}
stop() { [ ! -e "$1.pid" ] || { kill "$(cat "$1.pid")" && wait "$(cat "$1.pid")"; rm "$1.pid"; }; }
# A program waits for a server that is down, but refuses one with another key at once.
silence() { stop "$1" && mv "$1" "$1.away" && start "$1"; }
revive() { stop "$1" && rm -r "$1" && mv "$1.away" "$1" && start "$@"; }
trap 'stop one; stop two; tidy' EXIT
add_server() { # SERVER [OPTION...]
    start "$1" && shift &&
        (umask 077 && "$SAFELIGHT" keep invite --root "$server" "$@" \
            --address "127.0.0.1:$(cat "$server.port")" >"$server.access") &&
        with_json 0 as maker keeper add "$server=@$server.access,device=$server"
}
reads() { for person; do as "$person" entry list >/dev/null 2>&1; done; true; }

allow() { # TEXT: submits it, and saves its id
    echo "They came $1." >text.txt
    as maker testimony add text.txt --to camera |
        grep -oE '[0-9a-f]{12}' | head -n 1 >"$1.id" &&
        as maker testimony sort "$(cat "$1.id")" --heard self --may court
}
withdraw() {
    who=$1 text=$2 && shift 2 && as "$who" testimony sort "$(cat "$text.id")" --may nobody "$@"
}
export_by() {
    who=$1 && shift && rm -rf out && as "$who" testimony export --for court --out out "$@"
}
lacks() { export_by "$1" && grep -rq "came often" out && ! grep -rq "came $2" out; }
doubts() { yields 6 "j.error_kind == 'news-lost'" export_by "$1"; }
has_share() { test -n "$(find "homes/$1" -name 'share*' -type f)"; }

release() { as maker release make night --film Night --cut final --if-silent 14 "$@"; }

set_up() {
    for letter in a b c d e f g h i; do mkdir -p "keepers/$letter"; done
    cast ana bo cy && newcomer person friend &&
        as maker init film --need 1 --locker camera --no-passphrase --quorum 2 \
            --keeper "$(disk a)" --keeper "$(disk b)" --keeper "$(disk c)" \
            --trustee cards/ana.card --trustee cards/bo.card --trustee cards/cy.card &&
        accept ana bo cy && opens maker camera ana bo &&
        as maker invite cards/friend.card --grant camera &&
        as friend person accept cards/friend.invite --yes &&
        allow often && allow first && allow early && allow late &&
        reads friend && cp -a homes/friend homes/unaware && as maker signers --out festivals &&
        mkdir night && echo film >night/night.mp4
}
that "the_story__has_three_disks" set_up
that "a_wait_without_a_server__is_warned_of" \
    yields 0 "said('silence-needs-server')" release --dry-run
only a
that "one_disk_of_three__confirms_no_check_in" \
    yields 6 "j.error_kind == 'check-in-unseen'" as maker check-in

# --- a server of which most disks have no entry yet (ARREST-7)
that "a_server__is_added" add_server one
that "  and_the_disks_that_lack_it_are_named" \
    result_has "said('server-unannounced', keepers=\"'b', 'c'\")"
reads friend friend
only bc
reads friend
that "somebody_who_does_not_know_it__withdraws_at_the_disks" withdraw unaware first
only ""
that "  so_the_server_alone_leaves_a_doubt" doubts friend
only abc
reads maker friend ana ana bo bo
cp -a homes/friend homes/lawyer
as maker kit camera --out cam.kit --new-no-passphrase >/dev/null 2>&1
only ""
that "  until_it_is_read_with_the_disks" lacks lawyer first

# --- withdrawals and exports
that "the_server_alone__confirms_a_withdrawal" withdraw friend early
that "  and_is_enough_to_export" lacks lawyer early
silence one
only abc
that "the_disks_alone__confirm_no_withdrawal" \
    yields 6 "said('connect-keepers', keepers=\"'one'\")" withdraw maker late
that "  and_no_export" fails 6 "missing: 'one'" export_by friend
that "  and_no_check_in" \
    yields 6 "said('check-in-unseen', keepers=\"'one'\")" as maker check-in
that "a_card__does_not_wait_for_the_server" shoot cam.kit A001
revive one
that "a_member__copies_the_withdrawal_and_the_card_that_it_cites" withdraw friend late
only ""
that "  so_the_export_abroad_does_not_wait_for_the_footage" lacks lawyer late

# --- days of silence
that "a_release__waits_for_silence" yields 6 "not said('silence-needs-server')" release
counts() { yields 0 "j.texts[0].looks == $1 and $2 said('days-need-keepers')" as ana requests; }
as ana requests >/dev/null 2>&1
that "the_server_alone__counts_a_day" counts 1 not
that "  and_takes_a_check_in" as maker check-in
that "  which_restarts_the_count" counts 0 not
only abc
reads maker
silence one
that "the_disks_alone__count_no_day_and_say_why" counts 0 ""

# --- the server is lost, or is believed to be
cp -a homes saved
loses_server() { as "$1" keeper lost one && doubts "$1"; }
that "a_lost_server__raises_the_doubt" loses_server friend
confirms() { as friend keeper lost --asked && lacks friend late; }
that "  and_after_a_confirmation_the_disks_are_counted" confirms
that "  with_a_warning_about_its_other_users" \
    yields 0 "said('lost-servers-left-out', keepers=\"'one'\")" as friend check-in
rm -r homes && mv saved homes
revive one --quota 1M
only ""
that "a_full_server__takes_the_administrators_check_in" as maker check-in
stop one
start one

# --- new keepers
adds_disk() { only abcd && as maker keeper add "$(disk d)" && only "" && lacks lawyer late; }
that "a_new_disk__does_not_stop_the_export_abroad" adds_disk
only abcd
that "a_second_server__is_added" add_server two --quota 64M
reads friend friend lawyer lawyer ana ana bo bo
silence two
that "one_server_of_two__is_enough_to_export" lacks friend late
that "  and_to_check_in" as maker check-in
that "  but_not_to_withdraw" yields 6 "said('connect-keepers', keepers=\"'two'\")" \
    withdraw maker often

# --- a server that has lost its entries; its entry token may add 64, so members copy up to 32
entries() { find two -path '*/s/*' -type f; }
revive two
stop two
entries | xargs rm
start two
reads friend lawyer
that "members__leave_half_of_the_entry_token" test "$(entries | wc -l)" -le 32
silence one
only ""
that "  and_copy_the_check_ins_first" yields 0 "j.check_ins.count == 5" as maker check-in --dry-run
revive one

# --- new trustees
that "the_trustees__are_replaced_at_the_servers" replace_trustees maker ana bo na nb nc
silence two
keeps_share() {
    yields 0 "said('old-share-waits', keepers=\"'two'\")" as ana requests && has_share ana
}
that "one_server_of_two__erases_no_share_and_says_so" keeps_share
revive two
reads ana
exits 1 "both_servers__erase_it" has_share ana
the_end
