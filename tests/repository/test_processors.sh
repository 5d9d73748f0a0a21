#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: hashes, cipher and code choose their instructions by the processor, and every
# choice gives the same bytes. An emulator plays older processors, on which an instruction that they
# lack ends the program. The rooms' own tests hold this machine's choice against others' vectors.
# usage: test_processors.sh PROGRAM        PROGRAM: of vectors.c. Prints TAP.
set -u
if [ "$(uname -m)" != x86_64 ] || ! command -v qemu-x86_64 >/dev/null; then
    echo "1..0 # SKIP this takes a PC with qemu-user"
    exit 0
fi
here=$("$1" | sed -n 1p) && [ -n "$here" ] || exit 1
number=0
fail=0
# SSE2 alone; SSE4.2 without AVX, as a Celeron of 2015; AVX; AVX2 without SHA, as a Core of 2015.
for row in Opteron_G1:OpenSSL Westmere:OpenSSL SandyBridge:OpenSSL Haswell:libgcrypt; do
    processor=${row%:*}
    wanted=$(printf '%s\n%s' "$here" "${row#*:}")
    number=$((number + 1))
    if there=$(qemu-x86_64 -cpu "$processor" "$1" 2>/dev/null) && [ "$there" = "$wanted" ]; then
        echo "ok $number - bytes__are_the_same_on_$processor"
    else
        printf '# here:  %s\n# there: %s\n' "$wanted" "$there"
        echo "not ok $number - bytes__are_the_same_on_$processor"
        fail=1
    fi
done
echo "1..$number"
exit "$fail"
