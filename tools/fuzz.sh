#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Runs the fuzz targets one after another. New inputs are saved in BUILD/found-<target>/. Add an
# input that crashes to tests/<module>/corpus_<name>/, together with the fix.
#
# usage: tools/fuzz.sh [SECONDS [PATTERN [BUILD]]]   each matching target for SECONDS
# BUILD is build-fuzz/ by default. SL_SEED gives libFuzzer another seed. The PATTERN "exposed" means
# the targets in tests/fuzz/exposed.txt. For each of them, the default build also prints the line
# coverage of the files that it is meant to reach, and leaves the lines in BUILD/<target>.lines.
set -eu
top=$(cd "$(dirname "$0")/.." && pwd)
seconds=${1:-60} build=${3:-$top/build-fuzz} seed=${SL_SEED:-1}
exposed=$top/tests/fuzz/exposed.txt

targets=$(for corpus in "$top"/tests/*/corpus_*; do
    name=fuzz_$(basename "$(dirname "$corpus")")_${corpus##*/corpus_}
    [ "${2:-}" != exposed ] || grep -ow "^$name" "$exposed" || true
    # shellcheck disable=SC2254 # a pattern is wanted
    case "$name" in ${2:-*}) echo "$name" ;; esac
done)
[ -n "$targets" ] || { echo "fuzz.sh: no target matches '$2'" >&2 && exit 2; }
"$top/tools/need.sh" build check sanitizers
export LLVM_PROFILE_FILE=/dev/null # The setup runs small programs, which would each leave a file.
[ -f "$build/build.ninja" ] || CC=clang meson setup "$build" "$top" -Dfuzz=true \
    -Db_sanitize=address,undefined -Db_lundef=false -Doptimization=1 -Ddebug=false \
    -Dc_args='-g1 -fprofile-instr-generate -fcoverage-mapping' \
    -Dc_link_args=-fprofile-instr-generate
echo "$targets" | sed 's#^#tests/fuzz/#' | xargs ninja -C "$build"

print_coverage() ( # TARGET
    name=$1 files=$(sed -n "s/^$1  *//p" "$exposed")
    [ -n "$files" ] && [ -s "$build/$name.profraw" ] || exit 0
    llvm-profdata merge -o "$build/$name.profdata" "$build/$name.profraw"
    cd "$top/src"
    # Without the equivalence no file matches, and llvm-cov then counts the whole program.
    # shellcheck disable=SC2086 # a list of patterns
    set -- "$build/tests/fuzz/$name" -instr-profile="$build/$name.profdata" \
        -path-equivalence="$build/..,$top" $files
    llvm-cov show "$@" >"$build/$name.lines"
    llvm-cov report "$@" | awk '$1 == "TOTAL" { printf ", %s of %s lines", $10, $8 }'
)

export UBSAN_OPTIONS=halt_on_error=1:print_stacktrace=1
echo "# SL_SEED=$seed"
bad=0
for name in $targets; do
    rest=${name#fuzz_}
    mkdir -p "$build/found-$name"
    export LLVM_PROFILE_FILE="$build/$name.profraw"
    rm -f "$LLVM_PROFILE_FILE"
    "$build/tests/fuzz/$name" -max_total_time="$seconds" -timeout=120 -rss_limit_mb=2048 \
        -seed="$seed" -print_final_stats=1 -artifact_prefix="$build/found-$name/" \
        "$build/found-$name" "$top/tests/${rest%%_*}/corpus_${rest#*_}" >"$build/$name.log" 2>&1 ||
        { bad=1 && cat "$build/$name.log"; }
    inputs=$(sed -n 's/^stat::number_of_executed_units: //p' "$build/$name.log")
    echo "$name: $inputs inputs$(print_coverage "$name")"
done
exit $bad
