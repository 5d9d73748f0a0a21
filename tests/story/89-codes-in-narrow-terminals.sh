#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: the edge of a terminal cuts no word or number of a verification code, a
# fingerprint or a recovery phrase. In 36 columns, not even the shortest code fits beside its label.
. "$SL_SOURCE/tests/story/tap.sh"
width=36
code=' [a-z]{3,8}( [a-z]{3,8}){5} in numbers:( [0-9]{1,4}){6} '

setup() {
    mkdir a b
    "$SAFELIGHT" --home ed person new --no-passphrase --name ed --out ed.card &&
        "$SAFELIGHT" init film --no-passphrase --need 1 --locker camera \
            --keeper "a=$work/a,device=1" --keeper "b=$work/b,device=2" &&
        copy_key "$SAFELIGHT"
}

matches() { tr -s ' \n' '  ' | grep -oE "$1"; }

# stays_whole PATTERN ARGUMENT...: the screen shows the same matches as the command wrote.
stays_whole() {
    pattern=$1
    shift
    python3 "$SL_SOURCE/tests/story/terminal.py" answers "$width" no -- "$SAFELIGHT" "$@" >written
    fold -w "$width" written | tee screen
    matches "$pattern" <written >wanted && matches "$pattern" <screen | diff wanted -
}

that "the_story__has_a_production" setup
that "code__stays_whole_in_a_result" stays_whole "$code" invite ed.card
that "code__stays_whole_in_a_question" stays_whole "$code" --home ed person accept ed.invite
that "fingerprint__stays_whole" stays_whole '( [0-9a-f]{4}){8}' signers --mine --out signers
that "recovery_phrase__stays_whole" stays_whole '[0-9]+\. [a-z]+ [0-9]+' person words

# Even six words of three letters do not fit into 24 columns.
suggestion_stays_whole() {
    python3 "$SL_SOURCE/tests/story/terminal.py" answers 24 ^C -- \
        "$SAFELIGHT" --home al person new --name al --out al.card | grep -xE '[a-z ]+' >written
    is "$(wc -w <written)" 6 && fold -w 24 written | diff written -
}
that "suggested_passphrase__stays_whole" suggestion_stays_whole
the_end
