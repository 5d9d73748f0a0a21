#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a keeper that gives back what it took, from memory only, has it: nothing waits
# and nothing is kept for it. What a keeper took and cannot prove is kept in the spool until k+1
# others have proved the same. Neither counts for "safe to format".
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"

[ -d /dev/shm ] && [ -w /dev/shm ] || no_story "there is no /dev/shm"
memory=$(mktemp -d /dev/shm/safelight-story-XXXXXX) || no_story "/dev/shm takes no folder"
trap 'rm -rf "$memory"; tidy' EXIT
mkdir -p keepers/1 keepers/2 keepers/3

init() { # ALIAS NEED: two disks that prove, and one that cannot
    mkdir "$memory/$1"
    "$SAFELIGHT" --home "$work/$1" init film --keeper "d1=$work/keepers/1,device=d1" \
        --keeper "d2=$work/keepers/2,device=d2" --keeper "m=$memory/$1" --need "$2" \
        --locker camera --no-passphrase
}
status() { # ALIAS PYTHON: an expression over `k`, the keepers by name
    "$SAFELIGHT" --home "$work/$1" --json status >.json || return 1
    python3 -c 'import json, sys
s = json.load(open(".json"))
k = {x["name"]: x for x in s["keepers"]}
print(s["waiting_objects"], k)
assert eval(sys.argv[1])' "$2"
}

that "init__needs_three_proofs_and_has_two" init few 2
that "status__has_nothing_kept_for_it" status few 'k["m"]["answered"] == 0'
that "status__does_not_say_that_it_waits" status few 's["waiting_objects"] == 0'
that "the_entries__are_with_it" test -n "$(find "$memory/few" -type f -path '*/s/*')"
that "init__needs_two_proofs_and_has_two" init enough 1
that "status__has_nothing_kept" status enough 'k["m"]["answered"] == 0'
that "the_entries__are_with_the_keeper_all_the_same" \
    test -n "$(find "$memory/enough" -type f -path '*/s/*')"
# --- a keeper that is away: its entries wait, and are sent later
copy_key "$SAFELIGHT" --home "$work/enough"
mv keepers/2 keepers/gone
small_card card
"$SAFELIGHT" --home "$work/enough" home on-set --out "$work/on-set" --new-no-passphrase \
    >.heard 2>&1
that "status__says_what_waits" status enough 'k["d2"]["waiting"] > 0 and k["d2"]["away"]'
mv keepers/gone keepers/2
that "send__brings_it" "$SAFELIGHT" --home "$work/enough" send
that "status__has_nothing_left" \
    status enough 's["waiting_objects"] == 0 and all(x["answered"] == 0 for x in k.values())'
# --- a server on which the kit's account may not read
apache() { sh "$SL_SOURCE/tests/servers/apache.sh" "$1" "$work/dav"; }
apache start >.heard 2>&1
case $? in
0) trap 'apache stop; rm -rf "$memory"; tidy' EXIT ;;
77) [ -z "${CI:-}" ] && skip "offload__does_not_count_who_cannot_prove" "Apache is not here" &&
    the_end ;;
*) that "apache__starts" cat .heard /dev/null/none ;;
esac
sed -i 's/^user=keeper/write.user=writer\nread.user=keeper\naudit.user=keeper/' dav/keeper.access
writes_only() {
    "$SAFELIGHT" --home "$work/far" init film --need 2 --locker camera --no-passphrase \
        --keeper "d1=$work/keepers/1,device=d1" --keeper "d2=$work/keepers/2,device=d2" \
        --keeper "dav=$(cat dav/url),device=d3,$(cat dav/labels)" \
        --access "dav=$work/dav/keeper.access" &&
        copy_key "$SAFELIGHT" --home "$work/far" &&
        "$SAFELIGHT" --home "$work/far" kit camera --out far.kit --new-no-passphrase
}
that "init__takes_an_account_that_only_writes" writes_only
that "offload__does_not_count_who_cannot_prove" leaves 7 \
    "$SAFELIGHT" --home "$work/cart" offload card --kit far.kit --to camera --roll A001
that "  and_says_so" heard "verified at 2 of 3 keepers, not yet safe"
that "  and_names_it" \
    heard "reason: keeper 'dav' accepted the data, but this write-only machine cannot verify it"
that "offload__run_again_leaves_nothing_in_the_way" leaves 7 \
    "$SAFELIGHT" --home "$work/cart" offload card --kit far.kit --to camera --roll A001
none_waits() { ! grep "in the spool until .* at keeper 'dav' " .heard; }
that "  for_who_has_it_already" none_waits
that "check__can_ask_it" says "loss of any 1 of the 3 verified keepers" \
    "$SAFELIGHT" --home "$work/far" check A001
the_end
