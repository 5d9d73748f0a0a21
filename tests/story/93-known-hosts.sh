#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: whose server an SFTP keeper is, is settled once, by what the maker's own ssh
# knows; the machine on set holds it against the same key; where nobody knows it nothing is founded.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"

export HOME="$work/person"
mkdir -p "$HOME/.ssh" keepers/1 keepers/2
sshd() { sh "$SL_SOURCE/tests/servers/sshd.sh" "$1" "$work/sshd" >&2; }
sshd start || {
    [ $? -eq 77 ] && no_story "sshd is not installed"
    exit 1
}
trap 'sshd stop; tidy' EXIT
port=$(cat sshd/port)
key=$(sed 's/^host-key=//' sshd/labels)

init() { # the maker founds, with what ssh knows
    abroad init night --keeper "lab=$(cat sshd/url)" --access lab=sshd/keeper.access \
        --keeper "a=$work/keepers/1,device=d1" --keeper "b=$work/keepers/2,device=d2" --need 1 \
        --locker camera --no-passphrase >.heard 2>&1
    code=$?
    cat .heard
    return "$code"
}

exits 5 "init__trusts_nobody_at_first_sight" init
that "init__says_how_to_find_out" \
    heard "ssh-keyscan -t ed25519 -p $port 127.0.0.1 | ssh-keygen -lf -"
that "init__made_nothing" test -z "$(ls -A keepers/1)"
echo "[127.0.0.1]:$port $key" >"$HOME/.ssh/known_hosts"
ssh-keygen -q -H -f "$HOME/.ssh/known_hosts" >&2
that "init__takes_what_ssh_knows_by_hash" init
that "init__says_what_is_pinned" \
    heard "only this server key will be accepted from now on: SHA256:"
that "home__has_a_copy" abroad home abroad --out "$work/copy" --new-no-passphrase
that "home__on_set_is_made" abroad home on-set --out "$work/on-set" --new-no-passphrase
rm -r "$HOME/.ssh"
small_card card
that "offload__reaches_it_with_no_known_hosts" offload card
that "status__holds_it_there" test -n "$(find sshd/data/keeper -type f -path '*/f/*')"
few() { # connections, one for three keepers, of which two are away
    mv keepers away && mkdir keepers && abroad --connections 1 restore camera/A001 few
    code=$?
    rmdir keepers && mv away keepers && [ $code = 0 ] && same card few
}
that "restore__reaches_it_with_fewer_connections_than_keepers" few
sshd stop
rm sshd/host sshd/host.pub
sshd start
that "offload__tells_another_server" \
    says "THE SERVER'S KEY HAS CHANGED" offload card A002
that "keeper_test__says_how_a_new_key_is_taken" \
    says "safelight keeper move NAME PLACE,host-key=SHA256:..." abroad keeper test lab
# --- and the maker, who has asked whoever runs it
move() { abroad keeper move lab "$(cat sshd/url)" >.heard 2>&1; }
exits 5 "keeper_move__believes_no_new_key_by_itself" move
mkdir "$HOME/.ssh"
echo "[127.0.0.1]:$port $(sed 's/^host-key=//' sshd/labels)" >"$HOME/.ssh/known_hosts"
that "keeper_move__takes_the_new_key_of_the_same_server" move
that "keeper_list__reaches_it" says "lab              sftp    holds" abroad keeper list
copy() { "$SAFELIGHT" --home "$work/copy" "$@"; }
that "other_home__shows_the_new_key_first" \
    says "that keeper 'lab' has new settings (labels) or a new server key: host-key=" copy status
that "other_home__takes_it_with_the_next_command" says "keeper 'lab' answers" copy status
that "other_home__reaches_it_from_then_on" says "lab              sftp    holds" copy keeper list
# --- what a disk proves is tried, and what is wrong is said soon
memory=$(mktemp -d /dev/shm/safelight-test-XXXXXX)
trap 'sshd stop; rm -rf "$memory"; tidy' EXIT
that "keeper_add__says_that_memory_proves_nothing" \
    says "its cache cannot be bypassed" abroad keeper add "memory=$memory"
that "keeper_test__says_that_memory_proves_nothing" says "verify no" abroad keeper test memory
that "keeper_test__says_that_a_disk_proves" says "verify yes" abroad keeper test a
sshd stop
that "keeper_test__says_that_the_connection_is_refused" \
    says "connection refused" abroad keeper test lab
connections() { # how often `keeper test` calls a server that hangs up at once
    python3 - "$port" "$SAFELIGHT" --home "$work/abroad" keeper test lab <<'END'
import select, socket, subprocess, sys
server, count = socket.create_server(("127.0.0.1", int(sys.argv[1]))), 0
command = subprocess.Popen(sys.argv[2:], stdin=subprocess.DEVNULL, stdout=sys.stderr)
while command.poll() is None:
    if select.select([server], [], [], 0.05)[0]:
        server.accept()[0].close()
        count += 1
print(count)
END
}
that "keeper_test__waits_for_nobody_who_is_away" is "$(connections 2>.heard)" 1
the_end
