#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: when a keeper has damaged one shard or entry under all four names, `keeper
# fill` sends the rest, and names commands that make the health good (REPAIR-6).
# shellcheck disable=SC1091,SC2154,SC2317 # tap.sh sets $work, and calls these functions
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/result.sh"

keep() { sh "$SL_SOURCE/tests/servers/keep.sh" "$1" "$work/server" >>.keeps 2>&1; }
trap 'keep stop; tidy' EXIT
stored() { find "$folder" -type f -path "*/$1/??/*" | sort; }
rot() {
    while read -r file; do
        chmod u+w "$file" && printf ROT | dd of="$file" bs=1 seek=9000 conv=notrunc status=none
    done
}

set_up() { # PLACE KIND; a server keeps the test shard of `init`, which no command reads again
    rm -rf abroad a b c && mkdir a b c &&
        abroad init film --need 1 --locker camera --no-passphrase --keeper "a=$1" \
            --keeper "b=$work/b,device=b" && copy_key abroad && stored "$2" >before &&
        abroad offload card --to camera --roll A001
}
rots_four_times() { # KIND of object
    stored "$1" | comm -13 before - | head -n 1 | rot
    for _ in 1 2 3; do
        stored "$1" >before && abroad keeper fill a && stored "$1" | comm -13 before - | rot ||
            return 1
    done
}
misses_a_roll() {
    stored f >before && abroad offload later --to camera --roll A002 &&
        stored f | comm -13 before - | xargs rm -f
}
follow_advice() {
    abroad keeper fill a 2>&1 | sed -n "s|NAME=PLACE|c=$work/c,device=c|; s/^ *safelight //p" >steps
    while read -r step; do
        eval "abroad $step" </dev/null || return 1
    done <steps
    yields 0 'j.health.level == "good"' abroad repair
}
is_worn_out='said("keeper-worn-out", keeper="a")'

wears_out() { # NAME PLACE FOLDER KIND
    folder=$3
    that "$1__is_stored" set_up "$2" "$4"
    that "$1__is_rebuilt_three_times" rots_four_times "$4"
    that "$1__has_a_keeper_that_lacks_a_later_roll" misses_a_roll
    that "$1__then_makes_fill_name_the_keeper_and_send_the_rest" \
        yields 4 "$is_worn_out and j.shards == 1" abroad keeper fill a
    that "$1__is_remembered_by_a_quick_fill" yields 4 "$is_worn_out" abroad keeper fill a --quick
    that "$1__makes_repair_say_the_same" yields 7 "$is_worn_out" abroad repair
    that "$1__is_safe_after_the_named_commands" follow_advice
}

clip card/A.MXF 1 && clip later/B.MXF 1
wears_out a_shard_on_a_disk "$work/a,device=a" a f
wears_out an_entry_on_a_disk "$work/a,device=a" a s
that "the_story__has_a_server" keep start
wears_out a_shard_at_a_server "@$work/server/keeper.access,device=a" server f

the_end
