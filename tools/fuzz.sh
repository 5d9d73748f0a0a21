#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Runs the fuzz targets one after another. New inputs are saved in BUILD/found-<target>/. Add an
# input that crashes to tests/<module>/corpus_<name>/, together with the fix.
#
# usage: tools/fuzz.sh [SECONDS [PATTERN]]      each matching target for SECONDS, in build-fuzz/
#        tools/fuzz.sh --rotate SECONDS BUILD   a few targets, for SECONDS in all; each commit
#                                               takes the next few
set -eu
top=$(cd "$(dirname "$0")/.." && pwd)
per_commit=4

all_targets() {
    for corpus in "$top"/tests/*/corpus_*; do
        echo "fuzz_$(basename "$(dirname "$corpus")")_${corpus##*/corpus_}"
    done
}

if [ "${1:-}" = --rotate ]; then
    seconds=$(($2 / per_commit)) build=$3
    # A source archive has no commits, so there the day chooses.
    turn=$(git -C "$top" -c safe.directory='*' rev-list --count HEAD 2>/dev/null) ||
        turn=$(($(date +%s) / 86400))
    first=$((turn * per_commit % $(all_targets | wc -l) + 1))
    targets=$({ all_targets && all_targets; } | sed -n "$first,$((first + per_commit - 1))p")
else
    seconds=${1:-60} build=$top/build-fuzz
    targets=$(all_targets | while read -r name; do
        # shellcheck disable=SC2254 # a pattern is wanted
        case "$name" in ${2:-*}) echo "$name" ;; esac
    done)
    [ -n "$targets" ] || { echo "fuzz.sh: no target matches '$2'" >&2 && exit 2; }
    "$top/tools/need.sh" build check sanitizers
    [ -f "$build/build.ninja" ] || CC=clang meson setup "$build" "$top" -Dfuzz=true \
        -Db_sanitize=address,undefined -Db_lundef=false --buildtype=debugoptimized
fi
echo "$targets" | sed 's#^#tests/fuzz/#' | xargs ninja -C "$build"

export UBSAN_OPTIONS=halt_on_error=1:print_stacktrace=1
bad=0
for name in $targets; do
    rest=${name#fuzz_}
    mkdir -p "$build/found-$name"
    "$build/tests/fuzz/$name" -max_total_time="$seconds" -timeout=120 -rss_limit_mb=2048 \
        -print_final_stats=1 -artifact_prefix="$build/found-$name/" "$build/found-$name" \
        "$top/tests/${rest%%_*}/corpus_${rest#*_}" >"$build/$name.log" 2>&1 ||
        { bad=1 && tail -n 40 "$build/$name.log"; }
    echo "$name: $(sed -n 's/^stat::number_of_executed_units: //p' "$build/$name.log") inputs"
done
exit $bad
