#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Debian's Apache as a WebDAV keeper, on loopback ports of its own, all of it beneath DIR.
#
# usage: apache.sh start DIR [expired|other-name]    make the certificate so, where it says so
#        apache.sh stop DIR
#        apache.sh run DIR [expired|other-name]      start, print "ready", stop when stdin ends
#
# Beneath DIR, which is made where it is missing, stand afterwards:
#   url url-digest   davs://127.0.0.1:PORT/..., basic and digest; url-plain dav://..., digest
#   url-behind       davs://..., basic: TLS ends at a proxy, and the server behind it speaks none
#   keeper.access    the words to show it: ca, password, user; plain.access: without ca
#                    (the user "writer" has the same password, and may write and not read)
#   requests         the method and path of each request, one a line
#   labels           pin=FINGERPRINT of the certificate
#   data/keeper      what the addresses lead to; other-password: words that it does not take
# Exits 77 where Apache is not installed, saying so.
set -eu
umask 077
PATH=$PATH:/usr/sbin

usage() {
    sed -n 's/^# \(usage:\|      \) apache/apache/p' "$0" >&2
    exit 2
}

is_ours() { # PID: is it (still) the server of this DIR?
    { tr '\0' ' ' <"/proc/$1/cmdline"; } 2>/dev/null | grep -qF -- "-f $dir/apache.conf"
}

stop() {
    pid=$(cat "$dir/apache.pid" 2>/dev/null) || pid=$(cat "$dir/started" 2>/dev/null) || return 0
    [ -n "$pid" ] && is_ours "$pid" || return 0
    kill -TERM "$pid" 2>/dev/null || return 0
    tries=0
    while is_ours "$pid" && [ $tries -lt 100 ]; do
        sleep 0.05
        tries=$((tries + 1))
    done
    is_ours "$pid" || return 0
    kill -KILL -- "-$pid" 2>/dev/null || kill -KILL "$pid" 2>/dev/null || :
}

certificate() { # KIND: cert.pem and key.pem, signed by itself
    san=IP:127.0.0.1,DNS:localhost from=-1hour to=+30days
    case $1 in
    other-name) san=DNS:elsewhere.example ;;
    expired) from=-10days to=-1day ;;
    esac
    cat >"$dir/ca.conf" <<END
[ca]
default_ca = it
[it]
database = $dir/ca.index
new_certs_dir = $dir
serial = $dir/ca.serial
default_md = sha256
policy = any
x509_extensions = ext
unique_subject = no
[any]
commonName = supplied
[ext]
subjectAltName = $san
basicConstraints = critical,CA:TRUE
END
    : >"$dir/ca.index"
    od -An -N8 -tx1 /dev/urandom | tr -d ' \n' | sed 's/^./4/' >"$dir/ca.serial"
    openssl ecparam -name prime256v1 -genkey -noout -out "$dir/key.pem" 2>/dev/null
    openssl req -new -key "$dir/key.pem" -subj "/CN=a keeper for a test" -out "$dir/req.pem"
    openssl ca -batch -notext -selfsign -config "$dir/ca.conf" -keyfile "$dir/key.pem" \
        -in "$dir/req.pem" -out "$dir/cert.pem" \
        -startdate "$(date -u -d "$from" +%Y%m%d%H%M%SZ)" \
        -enddate "$(date -u -d "$to" +%Y%m%d%H%M%SZ)" 2>"$dir/ca.log"
}

free_ports() { # two that nobody listens on now
    python3 -c 'import socket
a, b = (socket.socket() for _ in range(2))
a.bind(("127.0.0.1", 0)); b.bind(("127.0.0.1", 0))
print(a.getsockname()[1], b.getsockname()[1])'
}

people() { # the one user, for basic and for digest, and one who may write and not read
    password=$(od -An -N12 -tx1 /dev/urandom | tr -d ' \n')
    printf '%s' "$password" | htpasswd -i -s -c "$dir/basic.users" keeper 2>/dev/null
    printf '%s' "$password" | htpasswd -i -s "$dir/basic.users" writer 2>/dev/null
    hash=$(printf 'keeper:films:%s' "$password" | md5sum | cut -d' ' -f1)
    echo "keeper:films:$hash" >"$dir/digest.users"
    printf 'ca=%s\npassword=%s\nuser=keeper\n' "$(base64 -w0 "$dir/cert.pem")" "$password" \
        >"$dir/keeper.access"
    grep -v '^ca=' "$dir/keeper.access" >"$dir/plain.access"
    sed 's/^password=.*/password=not-this-one/' "$dir/keeper.access" >"$dir/other-password"
    pin=$(openssl x509 -in "$dir/cert.pem" -outform DER | sha256sum | cut -d' ' -f1)
    echo "pin=$pin" >"$dir/labels"
}

auth() { # TYPE
    cat <<END
    Dav On
    AuthType $1
    AuthName films
    <Limit GET>
        Require user keeper
    </Limit>
    <LimitExcept GET>
        Require valid-user
    </LimitExcept>
END
}

config() { # HTTP-PORT HTTPS-PORT
    for m in mpm_event authz_core authz_user authn_core authn_file auth_basic auth_digest alias \
        dir dav dav_fs ssl proxy proxy_http; do
        echo "LoadModule ${m}_module /usr/lib/apache2/modules/mod_$m.so"
    done
    if [ "$(id -u)" = 0 ]; then
        echo "User nobody"
        echo "Group nogroup"
    fi
    cat <<END
ServerRoot $dir
DefaultRuntimeDir $dir
ServerName 127.0.0.1
PidFile $dir/apache.pid
ErrorLog $dir/error.log
CustomLog $dir/requests "%m %U"
Mutex file:$dir default
StartServers 1
ServerLimit 2
ThreadsPerChild 16
MaxRequestWorkers 32
MinSpareThreads 1
MaxSpareThreads 32
DavLockDB $dir/locks/db
Listen 127.0.0.1:$1
Listen 127.0.0.1:$2
Alias /dav $dir/data
Alias /digest $dir/data
<Directory />
    Require all denied
</Directory>
<Location /dav>
$(auth Basic)
    AuthUserFile $dir/basic.users
</Location>
<Location /digest>
$(auth Digest)
    AuthUserFile $dir/digest.users
</Location>
<VirtualHost 127.0.0.1:$2>
    SSLEngine on
    SSLCertificateFile $dir/cert.pem
    SSLCertificateKeyFile $dir/key.pem
    ProxyPreserveHost On
    ProxyPass /behind http://127.0.0.1:$1/behind
</VirtualHost>
<VirtualHost 127.0.0.1:$1>
    Alias /behind $dir/data
    <Location /behind>
$(auth Basic)
        AuthUserFile $dir/basic.users
    </Location>
</VirtualHost>
END
}

answers() { # PORT: does somebody listen?
    python3 -c 'import socket, sys
socket.create_connection(("127.0.0.1", int(sys.argv[1])), 1).close()' "$1" 2>/dev/null
}

serve() { # one try with two ports
    ports=$(free_ports)
    http=${ports% *} https=${ports#* }
    config "$http" "$https" >"$dir/apache.conf"
    apache2 -f "$dir/apache.conf" -DFOREGROUND </dev/null >"$dir/apache.out" 2>&1 &
    echo $! >"$dir/started"
    tries=0
    while [ $tries -lt 100 ]; do
        kill -0 "$(cat "$dir/started")" 2>/dev/null || return 1
        [ -s "$dir/apache.pid" ] && answers "$http" && answers "$https" && return 0
        sleep 0.05
        tries=$((tries + 1))
    done
    return 1
}

start() { # KIND
    if ! command -v apache2 >/dev/null || ! command -v htpasswd >/dev/null ||
        ! command -v openssl >/dev/null; then
        echo "apache2, apache2-utils and openssl are not all installed" >&2
        exit 77
    fi
    mkdir -p "$dir/data/keeper" "$dir/locks"
    certificate "$1"
    people
    if [ "$(id -u)" = 0 ]; then
        chown -R nobody:nogroup "$dir"
    fi
    trap stop EXIT
    for _ in 1 2 3 4 5; do # somebody else may have taken a port meanwhile
        if serve; then
            trap - EXIT
            echo "davs://127.0.0.1:$https/dav/keeper" >"$dir/url"
            echo "davs://127.0.0.1:$https/digest/keeper" >"$dir/url-digest"
            echo "davs://127.0.0.1:$https/behind/keeper" >"$dir/url-behind"
            echo "dav://127.0.0.1:$http/digest/keeper" >"$dir/url-plain"
            return 0
        fi
        stop
        rm -f "$dir/apache.pid"
    done
    cat "$dir/apache.out" "$dir/error.log" >&2
    exit 1
}

[ $# -ge 2 ] || usage
mkdir -p "$2"
dir=$(cd "$2" && pwd)
case $1-${3:-good} in
start-good | start-expired | start-other-name) start "${3:-good}" ;;
stop-good) stop ;;
run-good | run-expired | run-other-name)
    start "${3:-good}"
    trap stop EXIT
    trap 'exit 1' INT TERM HUP
    echo ready
    cat >/dev/null
    ;;
*) usage ;;
esac
