#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a production that an earlier release wrote opens whole, and can be continued.
# The productions are too large for the repository: they are in ../shared/stored, with their checks.
# As root. usage: test_production.sh CHECK        Prints TAP.
stored=${SL_SHARED:-$SL_SOURCE/../shared}/stored
export TMPDIR=/var/tmp # keepers in memory prove nothing
. "$SL_SOURCE/tests/story/tap.sh"
[ -d "$stored" ] || no_story "no ../shared/stored beside the project"
[ "$(id -u)" = 0 ] || no_story "this is not root"

# A check mounts its production over /srv, which may hide the build folder and the check itself.
mkdir program checks && cp "$stored/$1" checks && ln -s "$stored"/*.tar checks || exit 1
find "${SAFELIGHT%/*}" -maxdepth 1 -type f -name 'safelight*' -perm -u+x -exec cp -t program {} +

# This production has an emptied keeper, which may have held a withdrawal, so it exports no
# testimony (exit 6) until the keeper is filled again.
if [ "$1" = check-58d9246.sh ]; then
    sed -i -e '/goes to a court"/{h;s/^that 0 "[^"]*"/that 6 "no export yet"/}' \
        -e '/^that 0 "keeper b is filled again/G' "checks/$1" || exit 1
fi

# Stored requests expire, and verifications grow old, so each run begins on the same day. That day
# must not be before the production was written.
case $1 in
check-96cae1c.sh) day=2027-01-06 ;;
*) day=2026-12-31 ;;
esac
that "production__opens_whole_and_continues" env DONT_FAKE_MONOTONIC=1 NO_FAKE_STAT=1 \
    faketime "$day 12:00 UTC" sh "checks/$1" program/safelight
the_end
