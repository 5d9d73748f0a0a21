#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a keeper behind an onion service, reached through Tor and no other way: the
# proxy stands in home and kit, a card goes out and comes back, and with Tor gone nothing is dialled
# beside. In the short form a SOCKS server that knows one onion name takes the place of Tor.
here=$(cd "$(dirname "$0")" && pwd)
# shellcheck source=tests/story/tap.sh
. "$here/tap.sh"
# shellcheck source=tests/story/vault.sh
. "$here/vault.sh"
servers=$SL_SOURCE/tests/servers

socks=""
proxy_down() {
    if long_form; then
        sh "$servers/tor.sh" stop "$work/tor" >/dev/null 2>&1
    elif [ -n "$socks" ]; then
        exec 9>&-
        wait "$socks"
        socks=""
    fi
}
all_down() {
    proxy_down
    sh "$servers/keep.sh" stop "$work/keep" >/dev/null 2>&1
    tidy
}
trap all_down EXIT
mkdir -p tor keep folder-1 folder-2

the_keeper() { sh "$servers/keep.sh" start "$work/keep"; }
that keeper__listens_on_loopback the_keeper
port=$(sed -n 's,^keep://[^:]*:\([0-9]*\)/.*,\1,p' keep/keeper.access)
if long_form; then
    sh "$servers/tor.sh" start "$work/tor" "${port:-1}" >tor.log 2>&1
    status=$?
    [ $status != 77 ] || [ -n "${CI:-}" ] || no_story "tor is not installed"
    the_network() { cat tor.log && [ $status = 0 ]; }
    that tor__is_up_on_loopback the_network
    onion=$(cat tor/onion) onion_port=443
    proxy=$(cat tor/proxy)
else
    onion=$(printf %056d 0 | tr 0 a).onion onion_port=$port
    mkfifo alive
    python3 "$SL_SOURCE/tests/net/socks_server.py" "$onion=127.0.0.1" <alive >socks.log 2>&1 &
    socks=$!
    exec 9>alive
    that proxy__is_up_on_loopback wait_until $socks grep -qs ^ready socks.log
    proxy=socks5h://127.0.0.1:$(sed -n 's/^port //p' socks.log)
fi

# The same invitation, for who comes over the onion service.
sed "s,^keep://[^/]*/,keep://$onion:$onion_port/," keep/keeper.access >onion.access
chmod 600 onion.access

founded() {
    for try in $(seq 30); do # a new onion service is known to the network after a moment
        rm -rf "$work/abroad"
        abroad init film --need 1 --locker camera --no-passphrase --proxy "$proxy" \
            --keeper "onion=@$work/onion.access,device=o" --keeper "a=$work/folder-1,device=a" \
            --keeper "b=$work/folder-2,device=b" >founded 2>&1 && break
        long_form || break
        [ $((try % 5)) != 0 ] || sh "$servers/tor.sh" renew "$work/tor"
        sleep 1
    done
    cat founded
    copy_key abroad && abroad kit camera --out cam.kit --new-no-passphrase
}
that production__is_founded_over_an_onion_service founded
that kit__holds_the_proxy grep -q "^proxy $proxy\$" cam.kit

set_out() { "$SAFELIGHT" --home "$work/set" offload card --kit cam.kit --to camera --roll "$1"; }
small_card card
goes_out() {
    set_out A001 >said 2>&1
    status=$?
    cat said
    [ $status = 0 ]
}
that offload__goes_through_tor goes_out
rm -rf folder-1/* folder-2/*
that restore__comes_back_through_tor comes_back card back

# Nobody listens at the proxy any more: no name is looked up, nothing is dialled another way.
proxy_down
fails_closed() {
    set_out A002 >said 2>&1
    status=$?
    cat said
    [ $status = 7 ] && grep -q proxy said
}
that offload__says_that_the_proxy_is_away fails_closed
waits() { find set -path '*/spool/*' -type f | grep -q .; }
that what_the_keeper_should_hold__waits waits
the_end
