#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Builds this checkout, and writes FOLDER/safelight_VERSION_windows.zip: the program, a readme and
# the licences. `./package windows` runs it in a fresh clone. usage: windows/make_zip.sh FOLDER
set -eu
out=$(cd "$1" && pwd)
cd "$(dirname "$0")/.."
name=safelight_$(awk '/^## / { print $2; exit }' CHANGELOG.md)_windows.zip
folder=build-windows/safelight

# The licences below come from this folder, so it must hold this commit's libraries only.
export SL_WINDOWS_SOURCES="${SL_WINDOWS_SOURCES:-$PWD/build-windows/sources}"
windows/build
rm -rf "$folder" "$out"/safelight_*_windows.zip
mkdir -p "$folder/licences"
cp build-windows/safelight.exe "$folder"
sed 's/$/\r/' windows/README.txt >"$folder/README.txt"
cp LICENSE "$folder/licences/safelight.txt"
for source in "$SL_WINDOWS_SOURCES"/*/; do
    cp "$source/debian/copyright" "$folder/licences/$(basename "$source").txt"
done
for package in libgcrypt-mingw-w64-dev libgpg-error-mingw-w64-dev \
    mingw-w64-common gcc-mingw-w64-base ca-certificates; do
    cp "/usr/share/doc/$package/copyright" "$folder/licences/$package.txt"
done
if [ -z "${SL_NO_MEDIABUNNY:-}" ]; then # it is in the app, which the program contains
    cp build-page/sources/mediabunny/LICENSE "$folder/licences/mediabunny.txt"
fi
for licence in Apache-2.0 GPL-2 LGPL-2.1; do # Debian's notices refer to these
    cp "/usr/share/common-licenses/$licence" "$folder/licences/$licence.txt"
done

chmod -R u=rwX,go=rX "$folder"
find "$folder" -exec touch -d "@$(tools/commit.sh --time)" {} +
(cd build-windows && find safelight -type f | LC_ALL=C sort | TZ=UTC zip -qX9 "$out/$name" -@)
echo "$name"
