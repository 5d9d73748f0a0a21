#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Fills FOLDER with Debian's source packages, unpacked, unless it has exactly these already.
# apt verifies them. usage: tools/fetch_sources.sh FOLDER PACKAGE...
set -eu
out=$1
shift
libraries=$*

apt() {
    apt-get -q -o Dir::Etc::SourceList="$PWD/sources.list" -o Dir::Etc::SourceParts=- \
        -o Dir::State::Lists="$PWD/lists" -o Dir::Cache="$PWD/cache" \
        -o APT::Sandbox::User="$(id -un)" -o Acquire::Retries=3 "$@" >>log 2>&1 </dev/null
}

fetch_sources() {
    # This machine's own mirrors, asked for sources; its settings stay as they are.
    # shellcheck disable=SC2016 # apt fills these in
    apt-get indextargets --format 'deb-src $(REPO_URI) $(RELEASE) $(COMPONENT)' \
        'Created-By: Packages' 'Origin: Debian' | awk '!seen[$0]++' >sources.list
    release=$(awk '$3 !~ /-/ { print $3; exit }' sources.list)
    apt update || return 1
    for library in $libraries; do
        apt source "$library" && continue
        # A mirror may list a security update without having its source.
        echo "the newest source of $library cannot be fetched: using that of $release" >&2
        apt source "$library/$release" || return 1
    done
}

[ "$(cat "$out/whole" 2>/dev/null)" != "$libraries" ] || exit 0
echo "fetching the sources of $libraries ..." >&2
rm -rf "$out"
mkdir -p "$out/lists/partial" "$out/cache/archives/partial"
(cd "$out" && fetch_sources) || {
    cat "$out/log" >&2
    exit 1
}
rm -rf "$out/lists" "$out/cache"
echo "$libraries" >"$out/whole"
