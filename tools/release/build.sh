#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Builds the files of a release into OUT. ./release runs it in a fresh clone, with a fixed
# environment and no cache; the folder above the clone is for temporary files. usage: build.sh OUT
set -eu
out=$1
work=$(cd .. && pwd)
version=$(awk '/^## / { print $2; exit }' CHANGELOG.md)
if [ "$(dpkg --print-architecture)" != amd64 ]; then
    echo "a release is built and checked on amd64" >&2
    exit 1
fi

PATH=$(tools/toolchain.sh --pinned)

echo "[1/5] source archives"
git archive --prefix="safelight-$version/" -o "$out/safelight_${version}_source.tar" HEAD
gzip -n "$out/safelight_${version}_source.tar"
tools/fetch_sources.py --download "$work/library-sources"
export SL_SOURCE_FILES="$work/library-sources"
tools/mediabunny.sh "$SL_SOURCE_FILES" >/dev/null
tar -C "$work" --sort=name --owner=0 --group=0 --numeric-owner --mode=u=rwX,go=rX,a-s \
    --mtime="@$(git log -1 --format=%ct)" -cf "$out/safelight_${version}_library-sources.tar" \
    library-sources

echo "[2/5] pages"
page/build >/dev/null
cp build-page/*.html "$out"

echo "[3/5] Debian package"
tools/make_deb.sh amd64
cp "$work"/safelight_*.deb "$work"/safelight_*.buildinfo "$out"

echo "[4/5] portable folder"
tools/portable/make.sh "$out"/safelight_*.deb "$work/safelight-portable" >/dev/null
cp "$work/safelight-portable.tar.gz" "$out"

echo "[5/5] Windows program"
windows/make_zip.sh "$out" >/dev/null
