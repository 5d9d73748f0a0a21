#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Debian's sshd as an SFTP keeper, on a loopback port of its own, all of it beneath DIR. It serves
# the account that starts it, also one without a shell (nobody), and needs no root.
#
# usage: sshd.sh start DIR [SCRIPT]     again on the same DIR: same port, same keys
#        sshd.sh stop DIR      its connections end with it
#        sshd.sh signal DIR STOP|KILL    to what serves its connections
#
# SCRIPT, in Python and beneath tests/, serves each connection in the place of sshd's own SFTP
# server; it is given DIR.
#
# Beneath DIR, which is made where it is missing, stand afterwards:
#   url              sftp://USER@127.0.0.1:PORT/...
#   keeper.access    the words to show it: key=...
#   labels           host-key=ssh-ed25519 ...
#   data/keeper      what the address leads to; user: the private key; host.pub: the server's
#   writer           the private key of who may write and not read; reader: of who may only read
#   more.conf        (if a test writes it) lines for sshd.conf, before its own: the first counts
#   password         (if a test writes it) the account's, which sshd then takes too
#   sshd.pid         of the listening process; sshd.log
# Exits 77 where sshd or libnss-wrapper is not installed, saying so.
set -eu
umask 077
PATH=$PATH:/usr/sbin

usage() {
    sed -n 's/^# usage: //p' "$0" >&2
    exit 2
}

is_ours() { # PID: is it (still) the server of this DIR?
    { tr "\0" " " <"/proc/$1/cmdline"; } 2>/dev/null | grep -qF -- "-f $dir/sshd.conf"
}

# PID: what serves its connections, a chain of three for each. (Its own list of children is not for
# everybody to read.)
sessions() {
    for child in $(grep -lsE "^PPid:[[:space:]]*$1\$" /proc/[0-9]*/status | cut -d/ -f3); do
        echo "$child"
        sessions "$child"
    done
}

stop() {
    pid=$(cat "$dir/sshd.pid" 2>/dev/null) || return 0
    [ -n "$pid" ] && is_ours "$pid" || return 0
    children=$(sessions "$pid") || children=""
    kill -TERM "$pid" 2>/dev/null || return 0
    for child in $children; do # also those that a test has stopped
        kill -KILL "$child" 2>/dev/null || :
    done
    tries=0
    while is_ours "$pid" && [ $tries -lt 100 ]; do
        sleep 0.05
        tries=$((tries + 1))
    done
    is_ours "$pid" && kill -KILL "$pid" 2>/dev/null
    rm -f "$dir/sshd.pid"
}

free_port() {
    python3 -c 'import socket
s = socket.socket()
s.bind(("127.0.0.1", 0))
print(s.getsockname()[1])'
}

# Whether an account is locked is for root to see, or for PAM's helper, which may not run where
# tests run: so sshd is shown accounts of our own, through nss_wrapper.
accounts() {
    getent passwd "$(id -un)" | sed 's|[^:]*$|/bin/sh|' >"$dir/passwd" # for SCRIPT
    getent group "$(id -gn)" >"$dir/group"
    getent passwd sshd >>"$dir/passwd" || :
    hash="*"
    [ ! -e "$dir/password" ] || hash=$(openssl passwd -6 -stdin <"$dir/password")
    cut -d: -f1 "$dir/passwd" | sed "s|\$|:$hash:19000:0:99999:7:::|" >"$dir/shadow"
    export NSS_WRAPPER_PASSWD="$dir/passwd" NSS_WRAPPER_GROUP="$dir/group"
    export NSS_WRAPPER_SHADOW="$dir/shadow"
}

configure() { # PORT
    cat >"$dir/sshd.conf" <<END
$([ ! -e "$dir/more.conf" ] || cat "$dir/more.conf")
ListenAddress 127.0.0.1
Port $1
HostKey $dir/host
AuthorizedKeysFile $dir/authorized
PidFile $dir/sshd.pid
StrictModes no
UsePAM no
PermitRootLogin yes
PasswordAuthentication $([ -e "$dir/password" ] && echo yes || echo no)
KbdInteractiveAuthentication no
MaxStartups 100
Subsystem sftp internal-sftp
END
}

listens() { # PORT
    grep -qi "$(printf '0100007F:%04X 00000000:0000 0A' "$1")" /proc/net/tcp
}

# False where the port was taken meanwhile.
launch() { # PORT
    configure "$1"
    rm -f "$dir/sshd.pid"
    LD_PRELOAD=libnss_wrapper.so "$(command -v sshd)" -f "$dir/sshd.conf" -E "$dir/sshd.log" ||
        return 1
    tries=0
    while [ $tries -lt 200 ]; do
        pid=$(cat "$dir/sshd.pid" 2>/dev/null) || pid=""
        [ -n "$pid" ] && is_ours "$pid" && listens "$1" && return 0
        sleep 0.05
        tries=$((tries + 1))
    done
    return 1
}

start() {
    [ -n "$(find /usr/lib -name libnss_wrapper.so -print -quit)" ] || {
        echo "sshd.sh: libnss-wrapper is not installed" >&2
        exit 77
    }
    for need in sshd ssh-keygen python3 base64; do
        command -v $need >/dev/null || {
            echo "sshd.sh: $need is not installed" >&2
            exit 77
        }
    done
    mkdir -p "$dir/data/keeper"
    accounts
    [ "$(id -u)" != 0 ] || mkdir -p -m 755 /run/sshd
    for key in host user writer reader; do
        [ -e "$dir/$key" ] || ssh-keygen -q -t ed25519 -N '' -C "$key" -f "$dir/$key"
    done
    {
        echo "command=\"$serves\" $(cat "$dir/user.pub")"
        echo "command=\"internal-sftp -P read,remove\" $(cat "$dir/writer.pub")"
        echo "command=\"internal-sftp -R\" $(cat "$dir/reader.pub")"
    } >"$dir/authorized"
    port=$(cat "$dir/port" 2>/dev/null) || port=$(free_port)
    again=0
    until launch "$port"; do
        again=$((again + 1))
        if [ $again -ge 5 ]; then
            cat "$dir/sshd.log" >&2
            exit 1
        fi
        [ -e "$dir/port" ] || port=$(free_port)
    done
    echo "$port" >"$dir/port"
    echo "sftp://$(id -un)@127.0.0.1:$port$dir/data/keeper" >"$dir/url"
    echo "key=$(base64 -w0 "$dir/user")" >"$dir/keeper.access"
    echo "host-key=$(cut -d' ' -f1,2 "$dir/host.pub")" >"$dir/labels"
}

[ $# -ge 2 ] || usage
mkdir -p "$2"
dir=$(cd "$2" && pwd)
serves=internal-sftp
[ -z "${3:-}" ] || \
    serves="SL_SEED=${SL_SEED:-1} /usr/bin/python3 $(cd "$(dirname "$0")/.." && pwd)/$3 $dir"
case $1 in
start) start ;;
stop) stop ;;
signal)
    for child in $(sessions "$(cat "$dir/sshd.pid")"); do
        kill -s "$3" "$child"
    done
    ;;
*) usage ;;
esac
