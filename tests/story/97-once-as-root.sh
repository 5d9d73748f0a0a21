#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: somebody runs the program once as root, with the disks, the kit, the home and
# the folders of an ordinary user. That user goes on as before. Where an older run, or another's
# machine, left a folder closed, the disk still gives what it has, and says how to have it back.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
use_seed 1
[ "$(id -u)" = 0 ] || no_story "needs root"
command -v setpriv >/dev/null || no_story "no setpriv here"

chmod 711 "$work" && mkdir own && cp "$SAFELIGHT" safelight &&
    find "$(dirname "$SAFELIGHT")" -maxdepth 1 -type f -name 'safelight-*' -exec cp {} . \; &&
    chmod 755 safelight*
chown 65534:65534 own && cd own || exit 1
user() {
    setpriv --reuid=65534 --regid=65534 --clear-groups \
        env HOME="$work/own" TMPDIR="$work/own" "$@"
}
user true 2>/dev/null || no_story "no other user possible here"
mine() { user "$work/safelight" --home "$work/own/home" "$@"; }
root() { "$work/safelight" "$@"; }
founds() {
    user mkdir a b c card && user sh -c 'head -c 300000 /dev/urandom >card/a.mp4' &&
        mine init night --no-passphrase --need 1 --locker camera --keeper "a=$work/own/a,device=1" \
            --keeper "b=$work/own/b,device=2" --keeper "c=$work/own/c,device=3" &&
        mine home abroad --out spare-key --new-no-passphrase &&
        mine kit camera --out cam.kit --new-no-passphrase &&
        mine offload card --to camera --roll A001
}
that "the_story__has_a_production_of_a_user" founds

as_root() {
    user sh -c 'head -c 300000 /dev/urandom >card/b.mp4'
    root --home "$work/own/set" offload card --kit cam.kit --to camera --roll A002
    root --home "$work/own/home" offload card --to camera --roll A003 || return 1
    root --home "$work/own/home" restore camera/A001 by-root &&
        root --home "$work/own/home" report camera/A001 --out "$work/own" &&
        root --home "$work/own/home" kit camera --out other.kit --new-no-passphrase
}
that "root__offloads_restores_reports_and_makes_a_kit" as_root
nothing_of_root() {
    find . -uid 0 >"$work/roots"
    cat "$work/roots"
    [ ! -s "$work/roots" ]
}
that "what_root_made__belongs_to_whose_folder_it_is" nothing_of_root
comes() { mine restore "camera/$1" "back-$1" && user cmp card/a.mp4 "back-$1/a.mp4"; }
for roll in A001 A002 A003; do
    that "restore__gives_${roll}_to_the_user" comes "$roll"
done
that "offload__goes_on_for_the_user" mine offload card --to camera --roll A004

# --- folders that somebody else owns
shut() { pick_files "$3" "$1" -mindepth 2 -type d -path "*/$2/*"; }
closed() { { shut a s 1 && shut b s 99; } | xargs chown 0:0; } # they are 0700 already
that "two_disks__have_closed_folders" closed
again() {
    rm -r back-A001 && mine restore camera/A001 back-A001 >.heard 2>&1
    status=$?
    cat .heard
    [ "$status" = 0 ] && user cmp card/a.mp4 back-A001/a.mp4
}
that "restore__takes_what_the_others_have" again
for disk in a b; do
    that "restore__names_the_command_for_$disk" grep -q \
        "keeper '$disk': .*sudo chown -R \"\$USER\" '$work/own/$disk/[0-9a-f]*'" .heard
done
taken_back() { # as it was printed
    sed -n "s/.*keeper '[ab]': .*: sudo \(chown .*\)/\1/p" .heard >.commands
    [ -s .commands ] && USER=nobody sh .commands && mine restore camera/A001 back >.heard 2>&1 &&
        ! grep chown .heard
}
that "the_command__takes_them_back" taken_back
the_end
