#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: the package for small computers installs, and its program is a keeper. An
# emulator runs it; this machine's program gives it a small film, and gets it back from it alone.
# As root, in a system that nobody needs afterwards: .ci/run --arm64
# usage: SL_SOURCE=FOLDER arm64.sh, with that package and this machine's there.        Prints TAP.
export SAFELIGHT=/bin/true # those that are tried come with the packages
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
"$SL_SOURCE/tools/need.sh" emulated || exit 1

install_package() { # ARCHITECTURE
    DEBIAN_FRONTEND=noninteractive apt-get -y -q --no-install-recommends install \
        "$SL_SOURCE/$(cd "$SL_SOURCE" && ls safelight_*_"$1".deb)"
}
small_ones() {
    dpkg --add-architecture arm64 && apt-get -q update && install_package arm64 &&
        mkdir -p small/lib small/usr/lib &&
        cp /usr/bin/safelight /usr/libexec/safelight/* small &&
        cp -L /lib/ld-linux-aarch64.so.1 small/lib && cp -a /usr/lib/aarch64-linux-gnu small/usr/lib
}
that "package__installs_with_its_libraries" small_ones
# It takes the place of the other, and some of its libraries do, too.
that "package__of_this_machine_installs" install_package "$(dpkg --print-architecture)"
emulated=$(command -v qemu-aarch64-static || command -v qemu-aarch64)
printf '#!/bin/sh\nexec %s -L %s %s/safelight "$@"\n' "$emulated" "$work/small" "$work/small" \
    >keeper
# Without binfmt_misc an emulated program cannot exec another, so the server is started directly.
sed 's|/safelight "|/safelight-serve "|' keeper >server
chmod +x keeper server
that "program__runs_there" says "safelight 0" ./keeper --version
that "program__is_for_another_processor" sh -c "! cmp small/safelight /usr/bin/safelight"

cat >inside <<'END'
set -eu
ip link set lo up
./keeper keep invite --root far --address 127.0.0.1:7443 --quota 1G --name friends >invitation
./server keep --root far --listen 127.0.0.1:7443 &
keeper=$!
for _ in $(seq 600); do
    curl -sk https://127.0.0.1:7443/ >/dev/null && break
    sleep 0.1
done
mkdir near
safelight --home home init film --keeper "far=@$PWD/invitation,device=a" \
    --keeper "near=$PWD/near,device=b" --need 1 --locker camera --no-passphrase
safelight --home home home abroad --out spare-key --new-no-passphrase
safelight --home home home on-set --out on-set --new-no-passphrase
# An emulator does not read past the cache: there no card is safe to format.
safelight --home on-set offload card --to camera --roll A001 || true
rm -r near
safelight --home home restore camera/A001 back
kill "$keeper"
END
small_card card
that "keeper__takes_a_card_and_gives_it_back" unshare --net --pid --fork --kill-child \
    --mount-proc sh inside
came_back() {
    for clip in card/XDROOT/Clip/*; do
        cmp "$clip" "$(find back -name "${clip##*/}")" || return 1
    done
}
that "film__comes_back_from_it_alone" came_back
the_end
