#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: the portable folder works for an ordinary user in a root that has nothing else
# but /dev, /proc and /sys, and finds the certificates where other distributions keep them.
# As root. usage: SL_SOURCE=CHECKOUT portable.sh, with the package there.        Prints TAP.
export SAFELIGHT=/bin/true TMPDIR=/var/tmp # the one that is tried is made here
. "$SL_SOURCE/tests/story/tap.sh"
folder="my tools: 1/portable"
mkdir -p "root/${folder%/*}" root/dev root/proc root/sys root/home/a root/home/b root/home/card
head -c 3000000 /dev/urandom >root/home/card/clip.mov
echo "seven lamps under the river bed" >root/home/passphrase
echo "password=secret" >root/home/login
chown -R 4321:4321 root/home
chmod 600 root/home/passphrase root/home/login

export KERNEL_FOLDERS="dev proc sys"
exec_inside() { # ARGUMENT...
    # shellcheck disable=SC2016 # for the inner shell
    exec env HOME=/home SAFELIGHT_PASSPHRASE_FILE=/home/passphrase unshare --mount sh -c '
        for kernel in $KERNEL_FOLDERS; do mount --rbind /$kernel root/$kernel || exit; done
        exec chroot --userspec=4321:4321 root "$@"' sh "/$folder/safelight" "$@"
}
inside() (exec_inside "$@")
prints() { # TEXT ARGUMENT...
    text=$1
    shift
    inside "$@" 2>&1 | tee output
    grep -qF "$text" output
}

that "folder__is_made" "$SL_SOURCE/tools/portable/make.sh" "$SL_SOURCE"/safelight_*.deb \
    "$work/root/$folder"
that "folder__has_no_links" is "$(find root -type l)" ""
that "manual__has_no_dead_link" "$SL_SOURCE/tests/repository/test_manual.py" --links \
    "root/$folder/manual"
that "init__works" inside init film --need 1 --locker camera --keeper a=/home/a,device=a \
    --keeper b=/home/b,device=b
that "key__is_copied" inside home abroad --out /home/spare --new-no-passphrase
mv root/home/card root/card
that "offload__works" prints "safe to format: A001" offload /card --to camera --roll A001
rm -r root/home/a
that "restore__works" inside restore camera/A001 /home/restored
that "restore__gives_the_same_bytes" cmp root/card/clip.mov root/home/restored/clip.mov
that "pages__are_in_it" inside app --out /home/app.html
french() (
    export LC_ALL=fr_FR.UTF-8
    prints "ne pas formater" offload /none --to camera --roll B
)
that "translations__are_in_it" french

that "mhl__is_verified" inside mhl verify /home/restored
reads_cut() { # ENCODING NAME: this root has none of iconv's converters
    printf '<?xml version="1.0" encoding="%s"?><mlt><producer id="p"><property name="resource">
        /%s/clip.mov</property></producer><playlist><entry producer="p"/></playlist></mlt>' \
        "$1" "$2" | iconv -t "$1" >root/home/cut.mlt &&
        prints "/$2/clip.mov" --json restore camera "/home/$1" --used-in /home/cut.mlt
}
that "cut__is_read_in_windows_1256" reads_cut windows-1256 "مصاحبه"
that "cut__is_read_in_shift_jis" reads_cut Shift_JIS "映画"

# The helper programs must also be found without /proc.
KERNEL_FOLDERS=dev
that "mhl__is_verified_without_proc" inside mhl verify /home/restored
that "keep__is_started_without_proc" prints "give the storage folder" keep --root /home/keeper
KERNEL_FOLDERS="dev proc sys"

mkfifo keeper-output
exec_inside keep --root /home/keeper --listen 127.0.0.1:0 >keeper-output 2>&1 &
keeper=$!
exec 4<keeper-output
address=$(grep -m1 -o '127\.0\.0\.1:[0-9]*' <&4)
uses_keeper() {
    inside keep invite --root /home/keeper --address "$address" >root/home/login-c &&
        mkdir root/home/d && chown 4321 root/home/d root/home/login-c &&
        chmod 600 root/home/login-c &&
        inside --home /home/two init two --need 1 --locker camera \
            --keeper c=@/home/login-c,device=c --keeper d=/home/d,device=d &&
        inside --home /home/two home abroad --out /home/two-spare --new-no-passphrase &&
        prints "safe to format: A001" --home /home/two offload /card --to camera --roll A001 &&
        rm -r root/home/d && inside --home /home/two restore camera/A001 /home/from-keeper &&
        cmp root/card/clip.mov root/home/from-keeper/clip.mov
}
that "keep__stores_and_returns_a_card" uses_keeper
kill "$keeper"
that "keep__stops_cleanly" wait "$keeper"

openssl req -x509 -newkey ed25519 -nodes -subj /CN=test -addext subjectAltName=IP:127.0.0.1 \
    -keyout key.pem -out ours.pem 2>/dev/null
openssl req -x509 -newkey ed25519 -nodes -subj /CN=other -keyout unused -out other.pem 2>/dev/null
mkfifo listening
python3 -c 'import http.server, ssl
class Refusing(http.server.BaseHTTPRequestHandler):
    def send_error(self, *_): super().send_error(401)
tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain("ours.pem", "key.pem")
server = http.server.HTTPServer(("127.0.0.1", 0), Refusing)
server.socket = tls.wrap_socket(server.socket, server_side=True)
print(server.server_port, flush=True)
server.serve_forever()' >listening 2>/dev/null &
server=$!
read -r port <listening
trusting() { # CERTIFICATE BUNDLE REASON: only a trusted server gets as far as refusing the login
    rm -rf root/etc && install -D -m 644 "$1" "root/$2" &&
        prints "\"$3\"" --json keeper try "davs://ana@127.0.0.1:$port/film" --access /home/login
}
that "certificates__of_fedora_are_found" trusting ours.pem etc/pki/tls/certs/ca-bundle.crt \
    wrong-login
that "certificates__of_opensuse_are_found" trusting ours.pem etc/ssl/ca-bundle.pem wrong-login
that "certificates__are_still_checked" trusting other.pem etc/ssl/cert.pem unknown-cert
kill "$server"
the_end
