#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Prints the commit of this source, as the programs and the app show it, or its time in seconds.
# A clone with changes adds "-dirty". A plain copy of a clone's files is "unknown", and has no time.
# usage: tools/commit.sh [--time]
set -eu
cd "$(dirname "$0")/.."

# `git archive` fills this in (.gitattributes), so the source archive needs no git.
# shellcheck disable=SC2016
commit='$Format:%H %ct$'
changes=""
if [ "${commit#\$}" != "$commit" ]; then
    # Without its own .git, git would answer for a repository around this folder.
    if [ -e .git ] && command -v git >/dev/null &&
        commit=$(git -c safe.directory='*' log -1 --no-show-signature --format='%H %ct'); then
        changes=$(git -c safe.directory='*' --no-optional-locks status --porcelain -uno)
    else
        commit=""
    fi
fi

if [ "${1:-}" = --time ]; then
    : "${commit:?is unknown: build in a clone, or in the source archive of a release}"
    echo "${commit#* }"
else
    printf '%.12s%s\n' "${commit:-unknown}" "${changes:+-dirty}"
fi
