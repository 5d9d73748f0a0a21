#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Turns the Debian package into a folder that runs on other Linux systems, and a .tar.gz of it. The
# libraries are this machine's. The folder has no links, so that it can be copied to an exFAT stick.
# usage: make.sh PACKAGE.deb FOLDER
set -eu
here=$(cd "$(dirname "$0")" && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
umask 022
export LC_ALL=C
unset LD_PRELOAD LD_LIBRARY_PATH # ldd would list those libraries too
name=$(basename "$2")
out=$work/$name usr=$work/package/usr

dpkg-deb --extract "$1" "$work/package"
mkdir -p "$out/lib" "$out/locale" "$out/licences"
cp "$usr/bin/safelight" "$usr"/libexec/safelight/* "$out/lib/"
cp -rL "$usr/share/locale" "$out/po"
cp -rL "$usr/share/doc/safelight" "$out/manual"
cp -rL /usr/lib/locale/C.utf8 "$out/locale/"
cp -rL /usr/share/common-licenses "$out/licences/"
gcc -O2 -Wall -Wextra -Werror -static-pie -s -I"$here/../../src/common" -o "$out/safelight" \
    "$here/launcher.c"

for program in "$out"/lib/*; do ldd "$program"; done >"$work/needed"
sed 's/ (0x.*//' "$work/needed" | sort -u >"$work/libraries"
if grep 'not found' "$work/libraries" >&2; then exit 1; fi
cp -L "$(awk '$1 ~ /^\// { print $1 }' "$work/libraries")" "$out/lib/loader"
awk '$2 == "=>" { print $3 }' "$work/libraries" | while read -r library; do
    cp -L "$library" "$out/lib/"
    file=$(realpath "$library")
    package=$(dpkg-query --search "*${file#/usr}" | sed -n '1s/: .*//p')
    cp -L "/usr/share/doc/${package%:*}/copyright" "$out/licences/${package%:*}.txt"
    # shellcheck disable=SC2016 # dpkg-query fills these in
    dpkg-query --show --showformat='${source:Package} ${source:Version}\n' "$package"
done >"$work/sources"
sort -u "$work/sources" >"$out/licences/debian-sources.txt"

tar -C "$work" --sort=name --owner=0 --group=0 --numeric-owner --mtime="$usr/bin/safelight" \
    -cf "$work/folder.tar" "$name"
gzip -n <"$work/folder.tar" >"$2.tar.gz"
rm -rf "$2"
mv "$out" "$2"
echo "$2/safelight"
