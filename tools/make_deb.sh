#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Builds the Debian package and its .buildinfo into the folder above this checkout. ./package and
# ./release run it in a fresh clone, after page/build. usage: tools/make_deb.sh ARCHITECTURE
set -eu
cd "$(dirname "$0")/.."
tools/make_changelog.py CHANGELOG.md "$(sed -n 's/^Maintainer: //p' debian/control)" \
    "$(tools/commit.sh)" "$(tools/commit.sh --time)" >debian/changelog

# The .buildinfo lists only what Build-Depends leads to, and our list is in tools/packages.txt.
packages=$(sed -En 's/^(build|package|page|windows): //p' tools/packages.txt | xargs | tr ' ' ,)
sed "s/^Build-Depends: .*/&,$packages/" debian/control >../control

echo "building the package ..." >&2
dpkg-buildpackage --host-arch "$1" --build=binary --no-sign --no-check-builddeps \
    --buildinfo-option=-c../control >../log 2>&1 </dev/null || {
    cat ../log >&2
    exit 1
}
# These optional lines describe the builder and the time, and would differ in each rebuild.
sed -Ei '/^Build-(Date|Path):/d; /^ DEB_BUILD_OPTIONS="parallel=[0-9]+"$/d
    /^Build-Tainted-By:/,/^Installed-Build-Depends:/{/^Installed-Build-Depends:/!d}' \
    ../safelight_*.buildinfo
