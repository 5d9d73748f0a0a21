#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Runs the fuzz targets one after another. New inputs are saved in BUILD/found-<target>/. Add an
# input that crashes to tests/<module>/corpus_<name>/, together with the fix.
#
# usage: tools/fuzz.sh [SECONDS [PATTERN [BUILD]]]   each matching target for SECONDS
# BUILD is build-fuzz/ by default. SL_SEED gives libFuzzer another seed.
set -eu
top=$(cd "$(dirname "$0")/.." && pwd)
seconds=${1:-60} build=${3:-$top/build-fuzz} seed=${SL_SEED:-1}

targets=$(for corpus in "$top"/tests/*/corpus_*; do
    name=fuzz_$(basename "$(dirname "$corpus")")_${corpus##*/corpus_}
    # shellcheck disable=SC2254 # a pattern is wanted
    case "$name" in ${2:-*}) echo "$name" ;; esac
done)
[ -n "$targets" ] || { echo "fuzz.sh: no target matches '$2'" >&2 && exit 2; }
"$top/tools/need.sh" build check sanitizers
[ -f "$build/build.ninja" ] || CC=clang meson setup "$build" "$top" -Dfuzz=true \
    -Db_sanitize=address,undefined -Db_lundef=false --buildtype=debugoptimized
echo "$targets" | sed 's#^#tests/fuzz/#' | xargs ninja -C "$build"

export UBSAN_OPTIONS=halt_on_error=1:print_stacktrace=1
echo "# SL_SEED=$seed"
bad=0
for name in $targets; do
    rest=${name#fuzz_}
    mkdir -p "$build/found-$name"
    "$build/tests/fuzz/$name" -max_total_time="$seconds" -timeout=120 -rss_limit_mb=2048 \
        -seed="$seed" -print_final_stats=1 -artifact_prefix="$build/found-$name/" \
        "$build/found-$name" "$top/tests/${rest%%_*}/corpus_${rest#*_}" >"$build/$name.log" 2>&1 ||
        { bad=1 && cat "$build/$name.log"; }
    echo "$name: $(sed -n 's/^stat::number_of_executed_units: //p' "$build/$name.log") inputs"
done
exit $bad
