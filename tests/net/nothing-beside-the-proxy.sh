#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: with a proxy set, no packet and no question for a name passes beside it, be it
# well, refusing or dead; and without one both are seen, so that this test would see them.
#
# A network of its own: loopback, and one end of a pair with the way to everything else, at whose
# other end nobody is. The first name server stands on loopback and is silent, the second is behind
# that pair. $SAFELIGHT is tests/net/dial.c here. Root makes networks.
if [ "${1:-}" != inside ]; then
    if ! unshare -n -m true 2>/dev/null || ! command -v ip >/dev/null; then
        echo "1..0 # SKIP a network of its own takes root and iproute2"
        exit 0
    fi
    exec unshare -n -m "$0" inside
fi
. "$SL_SOURCE/tests/story/tap.sh"

pids=""
# shellcheck disable=SC2086 # several
trap 'kill $pids 2>/dev/null; rm -rf "$work"' EXIT

build_world() {
    ip link set lo up && ip link add beside type veth peer name nobody || return 1
    for end in beside nobody; do # IPv6 would greet its neighbours by itself
        quiet_six=/proc/sys/net/ipv6/conf/$end/disable_ipv6
        [ ! -e $quiet_six ] || echo 1 >$quiet_six || return 1
        ip link set $end arp off && ip link set $end up || return 1
    done
    ip address add 192.0.2.2/24 dev beside && ip route add default via 192.0.2.1 || return 1
    printf '%s\n' "nameserver 127.0.0.53" "nameserver 192.0.2.53" \
        "options timeout:1 attempts:1" >resolv.conf
    echo "hosts: files dns" >nsswitch.conf
    echo "127.0.0.1 localhost" >hosts
    mount --bind resolv.conf "$(readlink -f /etc/resolv.conf)" &&
        mount --bind nsswitch.conf /etc/nsswitch.conf && mount --bind hosts /etc/hosts
}

start() { # WHO SCRIPT ARGUMENT...: wait until it is ready; it ends with this script
    who=$1 script=$2
    shift 2
    /usr/bin/python3 "$SL_SOURCE/tests/net/$script" "$@" <alive >"$who.out" 9>&- &
    pids="$pids $!"
    eval "$who=$!"
    tries=0
    until grep -q '^ready' "$who.out"; do
        tries=$((tries + 1))
        [ $tries -lt 300 ] || return 1
        sleep 0.1
    done
}

port() { # NAME
    sed -n 's/^port //p' "$1.out"
}

packets() { # sent through the way to everything else
    sed -n 's/^ *beside: *//p' /proc/net/dev | awk '{ print $10 }'
}

questions() {
    grep -c '^asked' resolver.out
}

quiet() { # CODE COMMAND...: it ends so, and nothing was seen outside
    want=$1 sent=$(packets) asked=$(questions)
    shift
    code=0
    "$@" || code=$?
    echo "exit $code; packets $sent, now $(packets); questions $asked, now $(questions)"
    [ "$code" = "$want" ] && [ "$(packets)" = "$sent" ] && [ "$(questions)" = "$asked" ]
}

loud() { # COMMAND...: both were seen
    sent=$(packets) asked=$(questions)
    "$@"
    echo "packets $sent, now $(packets); questions $asked, now $(questions)"
    [ "$(packets)" -gt "$sent" ] && [ "$(questions)" -gt "$asked" ]
}

more_packets() { [ "$(packets)" -gt "$sent" ]; }
loud_wire() { # COMMAND...: packets were seen; the command may not end by itself
    sent=$(packets)
    "$@" &
    caller=$!
    wait_until $caller more_packets
    kill $caller 2>/dev/null
    wait $caller
    echo "packets $sent, now $(packets)"
    more_packets
}

build_world >.said 2>&1 || {
    sed 's/^/# /' .said
    no_story "no network of its own can be built here"
}
mkfifo alive && exec 9<>alive
that "the_world__has_a_server" start server bad_server.py
that "the_world__has_a_proxy" start proxy socks_server.py keeper.example=127.0.0.1
that "the_world__has_a_silent_resolver" start resolver silent_resolver.py 127.0.0.53
server=$(port server)
through=socks5h://127.0.0.1:$(port proxy)
named=http://keeper.example:$server/echo

that "a_name__goes_to_the_proxy_alone" quiet 0 "$SAFELIGHT" "$through" get "$named"
that "a_stream__goes_to_the_proxy_alone" \
    quiet 0 "$SAFELIGHT" "$through" connect keeper.example "$server"
that "the_proxy__was_asked_for_the_name_twice" \
    is "$(grep -c '^asked name keeper.example' proxy.out)" 2
that "an_unknown_name__is_looked_up_nowhere_else" \
    quiet 5 "$SAFELIGHT" "$through" get http://unknown.example/
that "an_address__is_not_reached_beside_it" quiet 5 "$SAFELIGHT" "$through" get http://192.0.2.9/
NO_PROXY='*' no_proxy='*' ALL_PROXY=socks5://192.0.2.7:1 http_proxy=http://192.0.2.7:1
export NO_PROXY no_proxy ALL_PROXY http_proxy
that "the_environment__has_no_say" quiet 0 "$SAFELIGHT" "$through" get "$named"
unset NO_PROXY no_proxy ALL_PROXY http_proxy

that "without_a_proxy__a_name_is_seen" loud "$SAFELIGHT" "" get "$named"
that "without_a_proxy__a_stream_is_seen" loud "$SAFELIGHT" "" connect keeper.example "$server"
that "without_a_proxy__an_address_is_seen" loud_wire "$SAFELIGHT" "" get http://192.0.2.9/

# shellcheck disable=SC2154 # set by start
kill "$proxy" && wait "$proxy" 2>/dev/null
that "a_dead_proxy__is_the_end_for_a_name" quiet 5 "$SAFELIGHT" "$through" get "$named"
that "a_dead_proxy__is_the_end_for_a_stream" \
    quiet 5 "$SAFELIGHT" "$through" connect keeper.example "$server"
that "a_dead_proxy__is_the_end_for_an_address" \
    quiet 5 "$SAFELIGHT" "$through" get http://192.0.2.9/
that "a_dead_proxy__is_the_end_for_this_machine" \
    quiet 5 "$SAFELIGHT" "$through" get "http://127.0.0.1:$server/echo"
the_end
