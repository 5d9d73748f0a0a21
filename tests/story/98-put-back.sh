#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: the line to a keeper dies in the middle of an offload; its owner puts an older
# copy back; then it is given what waited. It has the newest shards and lacks the first, tells a
# capture machine nothing of its own accord, and must not make a card safe. Nor where its disk lost
# a single shard between two runs.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
keeper() { sh "$SL_SOURCE/tests/servers/keep.sh" "$1" "$work/far"; }
trap 'keeper stop; tidy' EXIT

mkdir -p keepers/near
that "keeper__starts" keeper start
founded() {
    abroad init film --need 1 --locker camera --no-passphrase \
        --keeper "near=$work/keepers/near,device=near" \
        --keeper "far=@$work/far/keeper.access,device=far" &&
        copy_key abroad &&
        abroad kit camera --out cam.kit --new-no-passphrase
}
that "the_story__has_a_production_and_a_kit" founded
clip card/CLIP/C0001.MP4 150
on_cart() { "$SAFELIGHT" --home "$work/cart" "$@" --kit cam.kit; }
shards() { find far/root -path '*/f/*' -type f; }

# Held while the keeper goes away: how fast this machine is does not matter.
breaks_off() {
    on_cart offload card --to camera --roll A001 >.heard 2>&1 &
    pid=$!
    until [ "$(shards | wc -l)" -ge 3 ]; do
        kill -0 $pid 2>/dev/null || { cat .heard; return 1; }
    done
    kill -STOP $pid
    keeper kill
    kill -CONT $pid
    wait $pid
    is $? 7 && heard "wait in the spool until their copies at keeper 'far' are verified"
}
that "offload__is_not_safe_without_the_far_keeper" breaks_off
put_back() {
    [ "$(shards | wc -l)" -ge 3 ] && shards | xargs rm && keeper start
}
that "keeper__is_what_it_was_yesterday" put_back
that "send__gives_it_what_waited" on_cart send
sleep 1 # two rolls of the same second may get their suffixes in either order
that "offload__misses_the_first_shards" leaves 0 on_cart offload card --to camera --roll A001
that "  and_sends_the_card_afresh" heard "starts again from the beginning"
that "  and_says_safe_only_then" heard "verified at 2 keepers"

# Another card: the far keeper has all of it and proved so; then its disk loses one old shard.
clip next/CLIP/C0002.MP4 150
loses_one() {
    touch mark && mv keepers/near near &&
        leaves 7 on_cart offload next --to camera --roll A002 && mv near keepers/near &&
        lost=$(find far/root -path '*/f/*' -type f -newer mark -printf '%T@ %p\n' | sort -n |
            sed -n '5s/.* //p') && rm "$lost"
}
that "offload__is_not_safe_without_the_near_keeper" loses_one
sleep 1 # two rolls of the same second may get their suffixes in either order
that "offload__misses_one_shard_of_many" leaves 0 on_cart offload next --to camera --roll A002
that "  and_sends_that_card_afresh" heard "starts again from the beginning"
rm -r keepers/near
that "restore__needs_the_far_keeper_for_that_too" comes_back next back-2 "A002~2"
that "restore__needs_the_far_keeper_only" comes_back card back "A001~2"
the_end
