#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Each header in include/ compiles by itself, and a caller who ignores a result gets a warning.
# usage: test_public_headers.sh SOURCE-FOLDER        Prints TAP.
set -u
cd "$1/include" || exit 1
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
number=0
fail=0

that() { # NAME COMMAND...
    name=$1
    shift
    number=$((number + 1))
    if "$@" >"$work/said" 2>&1; then
        echo "ok $number - $name"
    else
        head -n 20 "$work/said" | sed 's/^/# /'
        echo "not ok $number - $name"
        fail=1
    fi
}
by_itself() { # COMPILER: each header, without a word
    "$1" -std=gnu2x -fsyntax-only -I. -x c safelight.h safelight/*.h 2>&1 | grep . && return 1
    return 0
}
must_use() { # COMPILER OPTION...: it warns of a result that nobody looks at, and of nothing else
    printf '#include <safelight.h>\nsl_rc ends(void);\nvoid begins(void);\n%s\n' \
        'void begins(void) { ends(); }' >"$work/face.c"
    "$@" -Wall -Wextra -fsyntax-only -I. "$work/face.c" 2>"$work/warned" || return 1
    cat "$work/warned"
    [ "$(grep -c 'warning: ' "$work/warned")" = 1 ] && grep -q 'Wunused-result' "$work/warned"
}

for compiler in gcc clang; do
    that "each_header__compiles_by_itself_with_$compiler" by_itself $compiler
    that "an_ignored_result__gets_a_warning_from_$compiler" must_use $compiler -std=gnu2x
done
echo "1..$number"
exit $fail
