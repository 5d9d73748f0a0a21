#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: the installed programs pass tests/confinement/ with this system's libraries.
# As root, in a system that nobody needs afterwards. Prints TAP.
# usage: SL_SOURCE=FOLDER confinement.sh, after ./package and tests/confinement/build.sh
set -eu
cd "$SL_SOURCE"
tools/need.sh confinement
DEBIAN_FRONTEND=noninteractive apt-get -y -qq install ./safelight_*.deb >&2
exec tests/confinement/run.py /usr/bin/safelight build
