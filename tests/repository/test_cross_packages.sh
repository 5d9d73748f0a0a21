#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: whoever builds for another processor gets every library for that one.
# usage: test_cross_packages.sh SOURCE-FOLDER        Prints TAP.
set -eu
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
printf '#!/bin/sh\nexit 1\n' >"$work/dpkg-query" # nothing is installed
cp "$work/dpkg-query" "$work/apt-get"
chmod +x "$work/dpkg-query" "$work/apt-get"
missing=$(PATH="$work:$PATH" SL_NO_INSTALL=1 SL_FOR=arm64 "$1/tools/need.sh" build 2>&1)
echo "1..1"
if echo "$missing" | tr ' ' '\n' | grep -- '-dev$' | sed 's/^/# for this one: /' | grep . ||
    ! echo "$missing" | grep -q -- '-dev:arm64'; then
    printf 'not '
fi
echo "ok 1 - need__names_every_library_for_another_processor"
