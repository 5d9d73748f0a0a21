#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Builds the two test programs that run.py needs. They go into the build folder of ./rehearse, whose
# libraries are reused.
set -eu
cd "$(dirname "$0")/../.."
tools/need.sh build
PATH=$(tools/toolchain.sh)
. tools/compiler_cache.sh
[ -f build/build.ninja ] || meson setup -Doptimization=2 -Ddebug=false build >/dev/null
ninja -C build --quiet tests/confinement/contract tests/sandbox/guards
