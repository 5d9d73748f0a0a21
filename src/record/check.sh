#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Since when does each text and file exist, unaltered? Needs openssl 3, asks nobody. Its steps stand
# in docs/format/dated.md. usage: [ROOTS=an-authority.pem] sh check.sh [FOLDER]
ssl() { openssl "$@" 2>/dev/null; }; sum() { ssl dgst -sha256 -binary; }; bad=0
hex() { od -An -v -tx1 | tr -d ' \n'; }; from() { tail -c "+$2" "$it.$1" | head -c "${3:-65536}"; }
roots=${ROOTS:+$(realpath "$ROOTS")}; cd "${1:-$(dirname "$0")}" || exit 1
for it in $(printf '%s\n' [0-9]*/* | sed -E 's,/text\..*,/text,; s,(\.[^.]*)\..*,\1,' | sort -u); do
    { case $it in */text) [ "$(from bin 45 | sed '1,/^$/d')" = "$(cat "$it.txt")" ] ;; # 1. words
    *) from bin 45 | sed '/^$/q' | grep -qx "sha256=$(sum <"$it" | hex)" ;; esac && # or the file
    if [ ! -e "$it.entry" ]; then line=$(sum <"$it.bin" | hex); else # 2. its line, or its entry's
        [ "$({ from entry 33 32; from bin 33; } | sum | hex)" = "$(from entry 225 32 | hex)" ] &&
        line=$({ from entry 1 32; from entry 65 | sum; } | sum | hex)
    fi && page=$(grep -lx "$line" dates/*/page.txt | sort -t/ -k2n | grep -m 1 .); } || # 3. page
        { echo "$it: WRONG: it is not what was dated, or it has no date"; bad=1; continue; }
    for r in "${page%/*}"/*.tsr; do at=$(ssl ts -reply -in "$r" -text | sed -n 's/^Time stamp://p')
        ssl ts -verify -data "$page" -in "$r" -CApath /etc/ssl/certs ${roots:+-CAfile "$roots"} \
            -attime "$(date -d "$at" +%s || date +%s)" >/dev/null && # 4. who signed the page, when
        ssl ts -reply -in "$r" -token_out | ssl pkcs7 -inform DER -print_certs | sed "s/$/|$at/;q"
    done | awk -F '^subject= *|[|]' -v it="$it" '{ all = all "\n  exists since" $NF ", says " $2 }
        !seen[$2]++ { n++ } END { if (n == 1) all = all "\n  one authority alone: ask for a second"
        print it (n ? ": unaltered" all : ": WRONG: nobody whom this machine knows has dated it")
        exit !n }' || bad=1; done; exit $bad
