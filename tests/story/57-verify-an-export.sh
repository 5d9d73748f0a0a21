#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: exports for a court and for a fund verify, with `testimony verify` and with
# check.sh. After an alteration neither passes them, and both print the same lines.
# altered_exports.py makes the alterations.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/calendar.sh"
command -v python3 >/dev/null || no_story "no python3 here"
command -v openssl >/dev/null || no_story "no openssl here"

sl() { "$SAFELIGHT" --home "$work/home" "$@"; }
submit() { # TEXT FILE...
    echo "$1" >text.txt && echo "Summary: $1" >summary.txt && shift &&
        id=$(sl --json testimony add text.txt "$@" | sed 's/.*"id":"\([0-9a-f]*\)".*/\1/') &&
        sl testimony sort "$id" --summary summary.txt --heard self --may court,fund
}
exports() {
    mkdir tsa k1 k2 k3 && mkfifo .hold || return 1
    python3 "$SL_SOURCE/tests/servers/timestamp_authority.py" "$work/tsa" berg tal \
        <.hold >.log 2>&1 &
    exec 9>.hold
    sl init case --no-passphrase --need 1 --locker notes --keeper "k1=$work/k1,device=d1" \
        --keeper "k2=$work/k2,device=d2" --keeper "k3=$work/k3,device=d3" || return 1
    echo "first photograph" >a.jpg && echo "second photograph" >b.jpg &&
        submit "A summons came." a.jpg && submit "They took the disks." b.jpg || return 1
    for _ in $(seq 600); do [ -e tsa/authorities ] || sleep 0.1; done
    cp tsa/authorities home && sl testimony date && sl testimony export --for court --out court &&
        sl testimony export --for fund --out fund
}
that "two_statements__are_dated_and_exported" exports
exec 9>&-
that "  and_a_clock_can_be_set_ahead" calendar

use_seed 3161
for group in genuine seeded names moves replies authorities roots; do
    that "both_verifiers__agree_on_$group" \
        python3 "$SL_SOURCE/tests/story/altered_exports.py" $group
done
the_end
