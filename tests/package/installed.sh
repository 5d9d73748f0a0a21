#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: on a bare Debian, outside any checkout, apt and the package are all it takes to
# rehearse, but for ffmpeg, which is asked for; an upgrade in the middle of a roll holds nothing up;
# and what people stored outlives the package. As root, in a system that nobody needs afterwards.
# usage: SL_SOURCE=FOLDER installed.sh, with tests/story and the package there.        Prints TAP.
set -u
package=$(echo "$SL_SOURCE"/safelight_*.deb)
export DEBIAN_FRONTEND=noninteractive SAFELIGHT=/usr/bin/safelight

install() { apt-get -y -q --allow-downgrades install "$1" </dev/null; }
as_earlier() { # FILE.deb: the same program, for apt an earlier version that it takes away
    dpkg-deb -R "$package" "$1.d" &&
        sed -i 's/^Version: .*/Version: 0.0.1/' "$1.d/DEBIAN/control" &&
        dpkg-deb --root-owner-group -b "$1.d" "$1"
}
older=$(mktemp -d) || exit 1
{ as_earlier "$older/safelight.deb" && install "$older/safelight.deb"; } >"$older/log" 2>&1 ||
    sed 's/^/# /' "$older/log"
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"

has_helpers() {
    is "$(dpkg-deb -c "$package" | sed -n 's|^-rwxr-xr-x .* ./usr/libexec/safelight/safelight-||p' |
        sort | xargs)" "dial net serve xml"
}
that "package__has_the_helper_programs" has_helpers
wants_none() { ! dpkg-deb -f "$package" Depends | grep -e utf8proc -e fuse; }
that "package__wants_no_library_that_another_release_lacks" wants_none
# It is only suggested: 300 packages would come with it.
that "rehearsal__says_that_ffmpeg_is_missed" says "apt install ffmpeg" safelight rehearse
apt-get -y -q install --no-install-recommends ffmpeg >"$older/log" 2>&1 </dev/null
that "package__has_all_else_that_the_rehearsal_needs" safelight rehearse --clip-mb 20
brought() {
    for file in applications/safelight.desktop bash-completion/completions/safelight \
        mime/packages/safelight.xml icons/hicolor/scalable/apps/safelight.svg safelight/check.sh \
        doc/safelight/docs/sheets/trustee.md doc/safelight/docs/fa/trustee.md \
        doc/safelight/docs/schema/common.json doc/safelight/docs/schema/status.json \
        locale/fa/LC_MESSAGES/safelight.mo man/man1/safelight.1.gz \
        man/man1/safelight-offload.1.gz; do
        [ -s "/usr/share/$file" ] || { echo "no $file"; return 1; }
    done
    [ -s /lib/systemd/system/safelight-keep.service ] &&
        grep -qx tcp_bbr /usr/lib/modules-load.d/safelight.conf
}
that "package__brings_pages_completion_entry_and_unit" brought
writes_pages() {
    safelight trustee page --out safelight.html && grep -q libsodium safelight.html &&
        safelight --home ana person new --name Ana --out ana.card --no-passphrase &&
        safelight --home ana signers --mine --out paper && grep -q libsodium paper/voice.html
}
that "package__has_both_pages_for_browsers" writes_pages
writes_app() {
    safelight app --out app.html >said && grep -q 'id="engine-module">H4sI' app.html &&
        grep -q libxml2 app.html && grep "$(sha256sum <app.html | cut -c-64)" said
}
that "package__has_the_app" writes_app
writes_letter() ( # founded with three trustees, who sign it
    mkdir joint joint/1 joint/2 && cd joint && echo "Let them work." >appeal.txt || exit 1
    for who in bo cy dee; do
        safelight --home "$who" trustee new --name "$who" --out "$who.card" --no-passphrase
    done
    safelight --home maker init appeal --quorum 2 --trustee bo.card --trustee cy.card \
        --trustee dee.card --keeper "a=$PWD/1,device=a" --keeper "b=$PWD/2,device=b" --need 1 \
        --locker names --no-passphrase
    for who in bo cy dee; do safelight --home "$who" trustee accept "$who.invite"; done
    safelight --home maker letter make appeal.txt --at 50 --out out
    for who in bo cy dee; do
        safelight --home "$who" approve "$(sha256sum out/LETTER.txt | cut -c-12)" --yes
    done
    safelight --home maker letter make appeal.txt --at 50 --out out &&
        grep -q libsodium out/letter.html
)
that "package__has_the_page_of_a_joint_letter" writes_letter
speaks_persian() { # with no locale but Debian's own
    order=$(LANGUAGE=fa safelight offload card --to camera --roll A001 2>/dev/null)
    echo "$order"
    case $order in *format*) return 1 ;; *": A001") return 0 ;; *) return 1 ;; esac
}
that "package__speaks_persian" speaks_persian

version() { dpkg-query -W -f '${Version}' safelight; }
unfinished() { # two keepers are away: the roll waits for them
    is "$(version)" 0.0.1 && found && small_card card && mv keepers/4 keepers/5 . || return 1
    offload card B001
    is $? 7
}
that "upgrade__finds_a_roll_that_is_not_finished" unfinished
upgraded() { # the program is held where it has begun to read, and goes on when it was replaced
    mkfifo told && mv 4 5 keepers/ && clip card-2/CLIP/C0001.MP4 40 || return 1
    on_set --progress json offload card-2 --to camera --roll A001 2>told &
    child=$!
    exec 3<told
    read -r _ <&3 && kill -STOP "$child" && install "$package"
    kill -CONT "$child"
    cat <&3
    wait "$child" && is "$(version)" "$(dpkg-deb -f "$package" Version)" && comes_back card-2 back-2
}
that "upgrade__leaves_a_running_offload_alone" upgraded
sent() { find keepers/1 -type f -size +100k | wc -l; }
goes_on() {
    before=$(sent)
    offload card B001 && is "$(sent)" "$before" && comes_back card back B001
}
that "upgrade__goes_on_with_the_unfinished_roll" goes_on

removed() {
    mkdir -p /var/lib/safelight-keep "$HOME/.local/share"
    echo sealed >/var/lib/safelight-keep/object
    cp -a abroad "$HOME/.local/share/safelight" && tree "$work/abroad" >"$older/before"
    apt-get -y -q purge safelight || return 1
    [ ! -e "$SAFELIGHT" ] && [ -s /var/lib/safelight-keep/object ] &&
        tree "$HOME/.local/share/safelight" | diff "$older/before" -
}
that "removal__leaves_what_people_stored" removed
nothing_else() { is "$(find /usr /etc /lib/systemd -name '*safelight*')" ""; }
that "removal__leaves_nothing_of_its_own" nothing_else
rm -rf "$older" /var/lib/safelight-keep
the_end
