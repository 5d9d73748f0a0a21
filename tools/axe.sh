#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Fetches axe-core, by which tests/web/ judges whether everybody can use a screen, from the registry
# that npm is set up with. Debian has no package of it. Nothing of it is run here, or installed.
# usage: axe.sh [FOLDER]     writes axe.min.js there; else into build-page/, where the tests look
# Exits with 3 if the file does not have the SHA-256 below.
set -eu
version=4.14.2
sha256=4f9b0b180ddb9182920e95d5ae9cf1c4d55b71b9ceacf1d1cf42b06b13de7e34

out=${1:-$(dirname "$0")/../build-page}
verify() {
    [ "$(sha256sum <"$1")" != "$sha256  -" ] || return 0
    echo "axe.sh: '$1' does not match the pin of axe-core $version" >&2
    echo "  if this is a stored copy, delete it and try again; otherwise report it" >&2
    exit 3
}
if [ -e "$out/axe.min.js" ]; then
    verify "$out/axe.min.js"
    exit 0
fi
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
(cd "$work" && npm pack --loglevel=error --ignore-scripts "axe-core@$version" >/dev/null)
tar -xOzf "$work/axe-core-$version.tgz" package/axe.min.js >"$work/axe.min.js"
verify "$work/axe.min.js"
mkdir -p "$out"
cp "$work/axe.min.js" "$out/"
