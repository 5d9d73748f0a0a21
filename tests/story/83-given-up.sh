#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Giving up an unfinished roll accepts only its end, until it grows (REPAIR-12). An editor with only
# parcels can do so too, and gets what is here when a later roll's data is not (PART-30).
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/result.sh"
. "$SL_SOURCE/tests/story/sets.sh"

cc -D_GNU_SOURCE -shared -fPIC -o .faults.so "$SL_SOURCE/tests/story/read_faults.c" || exit 1
kit=one.kit day=0
laptop() { # The rolls of one name are ordered by the second in which they began.
    day=$((day + 1))
    LD_PRELOAD="${preload:-}" faketime -f "+${day}m" "$SAFELIGHT" --home homes/laptop "$@"
}
store() { laptop offload "$1" --kit "$kit" --to camera --roll "$1"; }
small() { mkdir -p "$(dirname "$1")" && head -c 3000 /dev/urandom >"$1"; }
half_card() { # Samples take the first 17 reads, so this fails after 80 MiB.
    small "$1/CLIP/C1.MXF" && truncate -s 96M "$1/CLIP/C2.MXF" || return
    preload="$work/.faults.so" FAULT_CALL=read FAULT_PATH="$work/$1/CLIP/C2.MXF" FAULT_NTH=38 \
        FAULT_ERRNO=19 FAULT_LOG=/dev/null store "$1"
    pulled=$? preload=
    [ "$pulled" != 0 ]
}
number_of() {
    with_json 0 as maker restore --all --dry-run nowhere && python3 -S -c 'import json, sys
print(*[r["number"] for r in json.load(open(".json"))["rolls"] if r["roll"] == sys.argv[1]])' "$1"
}
hide_shards() { for d in a b c; do mv keepers/"$d"/*/f "shards-$d"; done; }
show_shards() { for d in a b c; do mv -T "shards-$d" "$(dirname keepers/"$d"/*/s)/f"; done; }
set_up() { first_set && as maker kit camera --out one.kit --new-no-passphrase && half_card B001; }
that "the_story__has_half_a_card" set_up
that "the_roll__is_given_up" as maker repair --lost B001
that "  and_its_locker_succeeds" as maker restore camera first

hide_shards
that "later_damage__fails_a_locker" yields 4 "said('files-failed')" as maker restore camera o1
that "  and_all" yields 4 "j.rolls[0].outcome == 'damaged'" as maker restore --all o2
that "  and_the_health" yields 7 "j.health.given_up == 0" as maker repair
that "  until_it_is_given_up_too" as maker repair --lost B001
that "  for_a_locker" as maker restore camera o1
that "  and_for_all" as maker restore --all o2
show_shards
that "the_shards__return" yields 0 "j.health.given_up == 1" as maker repair
hide_shards
exits 4 "  and_their_loss_counts_again" as maker restore camera o3
show_shards

send() { as maker send --parcels out "$@"; }
receive() { only "" && { as friend receive out received || :; } && [ -d received ]; }
small A001/CLIP/C1.MXF && store A001 >.log 2>&1
send "$(number_of A001)" "$(number_of B001)" >.log 2>&1
truncate -s 40M A001/CLIP/C0.MXF && store A001 >.log 2>&1
send --budget 20M >.log 2>&1
that "the_editor__has_only_parcels" receive
that "a_clip__comes_from_the_roll_that_is_here" as friend restore camera/A001/CLIP/C1.MXF clip
that "  also_by_a_pattern" as friend restore 'camera/A*/CLIP/C1.MXF' clips
that "the_whole_name__fails" yields 4 "said('not-uploaded')" as friend restore camera/A001 name
that "  after_what_is_here" cmp A001/CLIP/C1.MXF name/A001/CLIP/C1.MXF
that "one_awaited_roll__is_summed_up" \
    yields 4 "j.error_kind == 'not-uploaded' and not said('file-failed')" \
    as friend restore camera/A001~2 later
only abc && send >.log 2>&1
that "the_later_roll__arrives" receive
exits 6 "an_unfinished_roll__fails_the_film" as friend restore --all film
exits 6 "a_complete_roll__needs_a_keeper_to_be_given_up" as friend repair --lost A001
that "the_editor__gives_up_the_unfinished_one" as friend repair --lost B001
that "  and_a_pattern_succeeds" as friend restore '*.MXF' pattern
that "  and_all" as friend restore --all film
that "  and_the_daily_step" as friend restore --all --new daily
that "  with_its_whole_clips" cmp B001/CLIP/C1.MXF film/B001/CLIP/C1.MXF

only abc
that "the_offload__is_resumed" store B001
that "  and_the_roll_is_sent" send
that "  and_arrives" receive
that "  whole" as friend restore camera/B001 whole
only abc && hide_shards
that "  and_counts_in_the_health" yields 4 "j.health.given_up == 0" as maker repair
show_shards

replace_locker() {
    as maker locker new --instead-of camera &&
        as maker kit camera-2 --out two.kit --new-no-passphrase && kit=two.kit
}
that "another_card__is_interrupted" half_card C001
that "  and_its_locker_is_replaced" replace_locker
that "  and_it_is_stored_whole" store C001
that "  which_satisfies_check" as maker check C001
the_end
