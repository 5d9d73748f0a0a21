#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# A large clip takes a first part of 64 packs and one long part (PART-20, PART-23).
# A stop loses no pack that was delivered (PART-24). A second offload refers to the same packs.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/result.sh"

# In the long form, the clip has more pieces in one part than a manifest's line has extents.
megabytes=900
long_form || megabytes=290
that "the_story__has_a_production" found 2 1
clip card/DCIM/100MEDIA/C0001.MP4 $megabytes
clip card/DCIM/100MEDIA/C0002.MP4 6
shards() { find keepers/1 -path '*/f/*' -type f ! -name '.*' | wc -l; }

# The signal must reach the program itself, and not a shell in front of it.
"$SAFELIGHT" --home "$work/on-set" offload card --to camera --roll A001 >.heard 2>&1 </dev/null &
child=$!
while [ "$(shards)" -lt 6 ] && kill -0 $child; do sleep 0.05; done
kill -TERM $child
wait $child
that "a_stop__is_not_safe" test $? -ne 0
"$SAFELIGHT" --home editor person new --name ed --out ed.card --no-passphrase >.heard 2>&1
that "hand_over__of_the_unfinished_roll_fails" with_json 4 \
    abroad hand-over camera/A001 --to ed.card --out part.age
that "the_next_run__goes_on_after_the_delivered_packs" yields 0 \
    'j.safe and j.resumed_bytes > 12_000_000 and j.parts <= 3' \
    on_set offload card --to camera --roll A001

before=$(shards)
that "a_second_offload__reuses_both_parts" yields 0 \
    "j.safe and j.parts == 2 and j.referred_bytes == ($megabytes + 6) << 20" \
    abroad offload card --to camera --roll A002
that "a_second_offload__stores_only_its_report" test "$(shards)" -le $((before + 2))
that "the_second_roll__comes_back" comes_back card back A002
long_form || the_end
rm -rf back
that "the_first_roll__comes_back" comes_back card back

the_end
