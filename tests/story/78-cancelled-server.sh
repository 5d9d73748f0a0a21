#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: nobody who knows of its cancellation contacts a server, the health does not
# depend on it, and a Yes brings it back (ARREST-4), also if no other keeper answers (ASK-4).
# shellcheck disable=SC2154 # $work is set by vault.sh
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/votes.sh"
command -v python3 >/dev/null || no_story "no python3 here"

port=$(python3 -c 'import socket; print(socket.create_server(("127.0.0.1", 0)).getsockname()[1])')
listens() {
    python3 -c 'import socket, sys
socket.create_connection(("127.0.0.1", int(sys.argv[1])))' "$port" 2>/dev/null
}
start_server() {
    "$SAFELIGHT" keep --root server --listen "127.0.0.1:$port" >/dev/null 2>&1 &
    server=$!
    wait_until "$server" listens
}
start_call_log() {
    python3 -c 'import socket, sys
s, log = socket.create_server(("127.0.0.1", int(sys.argv[1]))), open("calls", "w", 1)
while True:
    with s.accept()[0]:
        print("call", file=log)' "$port" &
    server=$!
    wait_until "$server" test -e calls
}
stop_server() { kill "$server" && wait "$server" 2>/dev/null; }
pick() { python3 -c 'import json, sys; j = json.load(sys.stdin); print(eval(sys.argv[1]))' "$1"; }
prepare() {
    small_production && cp -a homes/ed homes/unaware && as maker keeper add backup=@line &&
        appoint ed ana bo && as ed ls && as ed ls && as ana requests
}

"$SAFELIGHT" keep invite --root server --address "127.0.0.1:$port" >line 2>/dev/null
start_server
trap 'stop_server; tidy' EXIT
that production__is_prepared prepare
id=$(as ed --json motion settle --dry-run 2>/dev/null |
    pick 'next(i["id"] for i in j["work"] if i["kind"] == "keeper")')

# A successor abroad presses Enter at the only keeper that she reaches.
stop_server
mkdir before && cp -a homes server before && mv keepers before
start_server
that enter__cancels_the_only_keeper as ed motion settle --reply=none
that "  and_the_error_names_confirm" says "runs safelight confirm" as ed ls
that "  also_for_a_trustee" says "journal file" as ana requests
that no__is_not_stored says "answer is not stored" as ed confirm "$id" --reject
stop_server
that "  nor_a_yes_while_the_server_is_down" says "answer is not stored" as ed confirm "$id"
start_server
that question__is_still_asked says "Is this server yours" as ed confirm
that "  and_the_others_wait" says "only the questions about keepers" as ed confirm
that yes__needs_no_other_keeper as ed confirm "$id"
that "  and_brings_the_server_back" as ed ls
brings_news() { as ed mail make --out yes && as "$1" mail open yes --yes && as "$1" requests; }
that "  also_for_that_trustee" brings_news ana
stop_server
rm -r homes server && mv before/* .
start_server

stored=$(find server -type f | wc -l)
that settle__cancels_it as ed motion settle --answer "$id=no"
that "  after_giving_it_the_revocation" test "$(find server -type f | wc -l)" -gt "$stored" # ASK-4
that trustee__is_told says "'backup' is not confirmed" as ana requests

stop_server
start_call_log
tiny_card A1
that kit__is_made as ed kit camera --out new.kit --new-no-passphrase
that card__is_safe_without_it as cap offload A1 --to camera --roll A1 --kit new.kit
that journal_file__is_made as ed mail make --out news
that journal_file__brings_the_news says "'backup' is not confirmed" as bo mail open news --yes
for trustee in ana bo; do that "trustee__works $trustee" as $trustee requests; done
as ed testimony export --for court --out court >export.txt 2>&1 # There is no testimony.
that export__names_it_as_unread grep "may hold a withdrawal of consent: .*backup" export.txt
doubts() {
    as "$1" --json testimony export --for court --out court >export.json 2>/dev/null
    is "$? $(field error_kind export.json)" "6 news-lost"
}
that export__waits_for_a_confirmation doubts ed # ARREST-7
that "  also_where_the_server_was_unknown" doubts unaware
confirms() { as "$1" keeper lost --asked && ! doubts "$1"; }
that confirmation__ends_the_doubt confirms unaware
that repair__does_not_wait as ed repair
that test__does_not_fail as ed keeper test
that health__is_good is "$(as ed --json status 2>/dev/null | pick 'j["health"]["level"]')" good
that recovery_record__is_stored as ed person words --way-back
on_paper ed >paper 2>/dev/null
that phrase__recovers from_paper paper again --keeper "$work/keepers/1"
that recovered_key_folder__has_the_doubt doubts again
mv keepers away
that no__can_be_changed_without_keepers says "Is this server yours" as ed confirm --rejected
that "  as_the_error_says" says "add --rejected" as ed confirm
exits 6 "  without_an_open_question" as ed confirm
mv away keepers
that server__was_not_contacted test ! -s calls

stop_server
start_server
that yes__is_given as ed confirm "$id"
for person in ed ana unaware; do
    that "server__is_ordinary_again $person" is "$(as $person --json keeper list 2>/dev/null |
        pick '[k["lost"] or k["away"] for k in j["keepers"]]')" "[False, False, False]"
done
the_end
