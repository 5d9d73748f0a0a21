#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: one production stands on a Ceph cluster, an SFTP server, a WebDAV server, our
# own daemon and a folder at once; each server is repaired after rot; two of the servers are lost
# for good, and every byte comes back. In the short form s3_fake.py takes the place of Ceph.
here=$(cd "$(dirname "$0")" && pwd)
# shellcheck source=tests/story/tap.sh
. "$here/tap.sh"
# shellcheck source=tests/story/vault.sh
. "$here/vault.sh"
use_seed 1
servers=$SL_SOURCE/tests/servers
running=""

# up NAME SCRIPT [HOW]: start it; its keeper's address, labels and words lie in srv/NAME
up() {
    mkdir -p "srv/$1"
    sh "$servers/$2.sh" start "$work/srv/$1" ${3:+"$3"} >"srv/$1.log" 2>&1
    status=$?
    [ $status = 77 ] && [ -z "${CI:-}" ] && no_story "$2 is not installed"
    [ $status = 0 ] || {
        sed 's/^/# /' "srv/$1.log"
        return 1
    }
    running="$running $1:$2"
}
down() { # NAME: stopped for good
    for one in $running; do
        [ "${one%%:*}" != "$1" ] || sh "$servers/${one##*:}.sh" stop "$work/srv/$1" >/dev/null 2>&1
    done
}
all_down() {
    for one in $running; do
        sh "$servers/${one##*:}.sh" stop "$work/srv/${one%%:*}" >/dev/null 2>&1
    done
    tidy
}
trap all_down EXIT

spec() { # NAME: as --keeper wants it
    place=@$work/srv/$1/keeper.access
    [ ! -s "srv/$1/url" ] || place=$(cat "srv/$1/url")
    labels=""
    [ ! -s "srv/$1/labels" ] || labels=,$(cat "srv/$1/labels")
    echo "$1=$place,device=$1$labels"
}

fake_s3() { # it ends with this script, or when srv/ceph/stop exists
    mkdir -p srv/ceph
    python3 "$SL_SOURCE/tests/keeper/s3_fake.py" "$work/srv/ceph" >srv/ceph.log 2>&1 &
    fake=$!
    wait_until $fake test -s srv/ceph/port || return 1
    echo "s3://127.0.0.1:$(cat srv/ceph/port)/films" >srv/ceph/url
    (umask 077 && printf 'access-key=a\nsecret-key=b\n' >srv/ceph/keeper.access)
}
if long_form; then up ceph ceph; else fake_s3; fi || no_story_failed=1
for server in "sftp sshd" "dav apache" "keep keep"; do
    # shellcheck disable=SC2086 # two words
    up $server || no_story_failed=1
done
says_up() { [ -z "${no_story_failed:-}" ]; }
that servers__all_start says_up
[ ! -s srv/dav/keeper.access ] || # a kit has the words that write
    sed -i 's/^user=keeper/write.user=writer\nread.user=keeper\naudit.user=keeper/' \
        srv/dav/keeper.access
[ ! -s srv/sftp/keeper.access ] || {
    sed 's/^key=/read.key=/p; s/^read.key=/audit.key=/' srv/sftp/keeper.access >srv/sftp/words
    echo "write.key=$(base64 -w0 srv/sftp/writer)" >>srv/sftp/words
    mv srv/sftp/words srv/sftp/keeper.access
}
mkdir folder

found_anywhere() {
    set -- init film --need 3 --locker camera --no-passphrase \
        --keeper "folder=$work/folder,device=f"
    for kind in ceph sftp dav keep; do
        set -- "$@" --keeper "$(spec $kind)"
        if [ -s "srv/$kind/url" ] && [ -s "srv/$kind/keeper.access" ]; then
            set -- "$@" --access "$kind=$work/srv/$kind/keeper.access"
        fi
    done
    abroad "$@" && copy_key abroad && abroad kit camera --out cam.kit --new-no-passphrase
}
that production__is_founded_on_five_kinds found_anywhere

small_card card
goes_there() {
    "$SAFELIGHT" --home "$work/set" offload card --kit cam.kit --to camera --roll A001 >said 2>&1
    status=$?
    cat said
    [ $status = 0 ] || [ $status = 7 ]
}
that offload__goes_to_all_of_them goes_there
for kind in dav sftp; do
    that "  and_does_not_count_${kind}_which_lets_it_write_and_not_read" \
        says "'$kind' accepted the data, but this write-only machine cannot verify it" cat said
done
that "  but_the_three_others" says "verified at 3 of 5 keepers, not yet safe" cat said
all_hold() {
    abroad check camera/A001 >checked 2>&1
    status=$?
    cat checked
    [ $status = 0 ] && grep -q 'loss of any 2 of the 5 verified keepers' checked
}
that check__speaks_the_verdict all_hold
that restore__gives_every_byte comes_back card back-1

# spoil KIND: one shard and one entry rot there, and one of each disappears
spoil() {
    [ "$1" != ceph ] || {
        /usr/bin/python3 -B - "$servers" "$(cat srv/ceph/url)" srv/ceph/keeper.access <<'END'
import sys
sys.path.insert(0, sys.argv[1])
from s3_bucket import client
host, bucket = sys.argv[2].split("/")[2:]
s3 = client("http://" + host, sys.argv[3])
for kind in "/f/", "/s/":
    rots, goes = [o for o in s3.list_objects_v2(Bucket=bucket)["Contents"] if kind in o["Key"]][:2]
    s3.put_object(Bucket=bucket, Key=rots["Key"], Body=bytes(rots["Size"]))
    s3.delete_object(Bucket=bucket, Key=goes["Key"])
END
        return
    }
    for objects in f s; do
        pick_files 2 "srv/$1" -type f -newer cam.kit -path "*/$objects/??/*" >spoilt
        chmod u+w "$(head -n 1 spoilt)" && flip "$(head -n 1 spoilt)" 9000 &&
            rm -f "$(tail -n 1 spoilt)" || return 1
    done
}
# repairs HOME EXIT TEST KIND...: TEST, in Python, holds for the result k of each of these keepers
repairs() {
    home=$1 want=$2 test=$3
    shift 3
    "$SAFELIGHT" --home "$work/$home" --json repair >repaired.json
    got=$?
    cat repaired.json
    is "$got" "$want" && python3 -c '
import json, sys
found = {k["name"]: k for k in json.load(open("repaired.json"))["keepers"]}
sys.exit(not all(eval(sys.argv[1], {"k": found[name]}) for name in sys.argv[2:]))' "$test" "$@"
}
rebuilt='k["rebuilt_shards"] == k["copied_entries"] == 2 and k["obstacle"] == "none"'
invite_ed() {
    "$SAFELIGHT" --home "$work/ed" person new --no-passphrase --name ed --out ed.card &&
        abroad invite ed.card && "$SAFELIGHT" --home "$work/ed" person accept ed.invite
}
that a_member__is_invited invite_ed
that data__rots_at_our_own_server spoil keep
that repair__by_a_member_who_may_only_read_reports_it \
    repairs ed 7 'k["obstacle"] == "credentials" and k["damaged_shards"] == 1' keep
that "  and_says_who_can_rebuild" says "ask the administrator" "$SAFELIGHT" --home "$work/ed" repair
that data__rots_at_sftp spoil sftp
that repair__rebuilds_over_sftp_and_keep repairs abroad 0 "$rebuilt" sftp keep
that data__rots_at_s3 spoil ceph
that data__rots_at_webdav spoil dav
that repair__rebuilds_at_s3_and_webdav repairs abroad 0 "$rebuilt" ceph dav
that repair__then_writes_nothing \
    repairs abroad 0 'k["rebuilt_shards"] + k["copied_entries"] == 0' ceph dav sftp keep folder
that check__then_finds_every_keeper_whole all_hold

# Each kind has buffers and libraries of its own, beside more footage than all rooms hold.
stays_below() { # ARGUMENT...: below $most MiB, plus 6 MiB for each network process
    "$SL_SOURCE/bench/process_memory.py" "$SAFELIGHT" --home "$work/abroad" "$@" >peak || return 1
    read -r largest total processes <peak
    echo "$*: $((largest / 1024)) MiB; $((total / 1024)) MiB with $processes network processes"
    [ "$largest" -lt $((most * 1024)) ] && [ "$processes" -gt 0 ] &&
        [ "$total" -lt $(((most + 6 * processes) * 1024)) ]
}
journeys_below() { # MIB [OPTION]
    most=$1
    shift
    rm -rf large.back
    for words in "offload large --to camera --roll L$most --send-all" "check camera/L$most" \
        "restore camera/L$most large.back"; do
        # shellcheck disable=SC2086 # a list of words
        stays_below "$@" $words || return 1
    done
    cmp large/footage.bin large.back/footage.bin || return 1
    pick_files 12 srv/dav -type f -newer large/footage.bin -path '*/f/??/*' | xargs rm -f
    stays_below "$@" repair --budget 100M
}
if grep -q __asan_init "$SAFELIGHT" || grep -q __tsan_init "$SAFELIGHT"; then
    skip memory__stays_below_its_bounds "a sanitizer needs the room"
else
    size=160M
    long_form || size=72M
    mkdir large && head -c $size /dev/urandom >large/footage.bin
    long_form && that memory__stays_below_128 journeys_below 128
    that memory__stays_below_64 journeys_below 64 --low-memory
fi
seen_as_files() { # also where a part of a shard is all that is asked for
    mkdir look
    "$SAFELIGHT" --home "$work/abroad" mount look >looked 2>&1 </dev/null &
    looking=$!
    for _ in $(seq 600); do
        [ ! -d look/camera ] || break
        sleep 0.2
    done
    diff -r card look/camera/A001 | grep -v '^Only in look' >differs
    fusermount3 -u look 2>/dev/null || umount look
    wait $looking && [ -s looked ] && ! cat looked differs | grep -v "^look is mounted"
}
# Whoever is not root mounts by a program that gains rights, and the gate lets none do that.
if [ -w /dev/fuse ] && { [ "$(id -u)" = 0 ] || grep -q "^NoNewPrivs:.*0" /proc/self/status; }; then
    that mount__shows_every_byte seen_as_files
else
    skip mount__shows_every_byte "this account may not mount"
fi

lose_two() {
    long_form || { : >srv/ceph/stop && wait $fake; } || return 1
    down ceph && down dav && rm -rf srv/ceph/* srv/dav/*
}
that two_servers__are_lost_for_good lose_two
that restore__gives_every_byte_without_them comes_back card back-2
status_names_them() {
    abroad status >status 2>&1
    cat status
    grep -q "ceph.*unreachable" status && grep -q "dav.*unreachable" status
}
that status__says_who_is_away status_names_them
that repair__says_how_to_replace_them says "safelight keeper lost ceph" abroad repair --budget 0
the_end
