#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Fetches the archive of mediabunny (MPL-2.0), with which app.html makes proxy clips, and prints
# its path. Debian has no package of it. The archive has its source too; none of it is run here.
# It comes from the first of these: FOLDER itself, the folder that SL_SOURCE_FILES names, this
# checkout's build-page/sources, the registry that npm is set up with.
#
# usage: mediabunny.sh [--install-npm] FOLDER
# Exits with 1 if the archive is not available, and with 3 if it does not have the SHA-256 below.
set -eu
version=1.66.10
sha256=39fffbda6a70dc20bf4757b086f2f389f99696c8808a613f3470da48731f5382

here=$(cd "$(dirname "$0")" && pwd)
name=mediabunny-$version.tgz
may_install=false
if [ "${1:-}" = --install-npm ]; then
    may_install=true
    shift
fi
out=${1:?name the folder for the archive}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

download() (
    if ! command -v npm >/dev/null; then
        "$may_install" && "$here/need.sh" npm || exit 1
    fi
    echo "fetching mediabunny $version with npm ..." >&2
    cd "$work" && npm pack --loglevel=error --ignore-scripts --fetch-retries=1 \
        --fetch-timeout=50000 "mediabunny@$version" >/dev/null
)

origin=$out
[ -e "$origin/$name" ] || origin=${SL_SOURCE_FILES:-$here/../build-page/sources}
if [ ! -e "$origin/$name" ]; then
    if [ -n "${SL_SOURCE_FILES:-}" ]; then
        echo "mediabunny.sh: '$origin' (SL_SOURCE_FILES) has no $name" >&2
        echo "  without that setting, run: tools/mediabunny.sh '$origin'" >&2
        exit 1
    elif ! download; then
        echo "mediabunny.sh: npm is missing, or cannot fetch $name" >&2
        echo "  set up npm, or copy the file from a release's library-sources.tar into" \
            "build-page/sources" >&2
        exit 1
    fi
    origin=$work
fi
if [ "$(sha256sum <"$origin/$name")" != "$sha256  -" ]; then
    echo "mediabunny.sh: '$origin/$name' does not match its pin" >&2
    echo "  if this is a stored copy, delete it and try again; otherwise report it" >&2
    exit 3
fi
if [ "$origin" != "$out" ]; then
    mkdir -p "$out"
    cp "$origin/$name" "$out/$name.part"
    mv "$out/$name.part" "$out/$name"
fi
echo "$out/$name"
