#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: who writes a program against include/safelight.h needs no option of ours. Each
# public header compiles by itself with gcc and clang as they come, in any C from C99 on and, with
# extern "C" around it, in C++; and whoever passes over a result is told.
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
    "$1" -fsyntax-only -I. -x c safelight.h safelight/*.h 2>&1 | grep . && return 1
    return 0
}
for header in safelight.h safelight/*.h; do echo "#include <$header>"; done >"$work/all.c"
(echo 'extern "C" {' && cat "$work/all.c" && echo '}') >"$work/all.cc"
all_in() { # STANDARD COMPILER FILE
    "$2" -std="$1" -Wall -Wextra -pedantic -Werror -fsyntax-only -I. "$work/$3"
}
must_use() { # COMPILER OPTION...: it warns of a result that nobody looks at, and of nothing else
    printf '#include <safelight.h>\nsl_rc ends(void);\nvoid begins(void);\n%s\n' \
        'void begins(void) { ends(); }' >"$work/face.c"
    "$@" -Wall -Wextra -fsyntax-only -I. "$work/face.c" 2>"$work/warned" || return 1
    cat "$work/warned"
    [ "$(grep -c 'warning: ' "$work/warned")" = 1 ] && grep -q 'Wunused-result' "$work/warned"
}

for compiler in gcc clang; do
    that "face__suits_${compiler}_as_it_comes" by_itself $compiler
    that "face__suits_${compiler}_in_c99" all_in c99 $compiler all.c
    that "face__suits_${compiler}_in_c23" all_in c2x $compiler all.c
    that "face__tells_${compiler}_that_a_result_must_be_used" must_use $compiler -std=gnu2x
done
that "face__tells_clang_in_older_c_too" must_use clang -std=c11
for standard in c++11 c++20; do
    that "face__suits_$standard" all_in $standard clang all.cc
done
that "face__tells_cpp_that_a_result_must_be_used" must_use clang -x c++ -std=c++17
echo "1..$number"
exit $fail
