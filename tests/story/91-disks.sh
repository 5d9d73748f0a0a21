#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: keepers are known by what lies on their disks. Two change places, one is
# copied; films go in and come back, and no copy is written to before somebody chooses.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"

holds() { find "$1" -type f | wc -l; }

that "the_story__has_a_production" found 3 2
small_card card
that "offload__brings_a_card" offload card A001
mv keepers/1 keepers/x && mv keepers/2 keepers/1 && mv keepers/x keepers/2
that "status__says_where_a_disk_is" says "keeper's disk is at '$work/keepers/2'" abroad status
that "restore__finds_disks_that_changed_places" comes_back card back
cp -r card more && clip more/XDROOT/Clip/A001C003.MXF 3
that "offload__finds_them_too" leaves 0 offload more A002
that "offload__counts_them_by_what_the_person_said" heard "safe to format"
# --- keeper 3 is copied, and lies where keeper 2 does as well
cp -a keepers/3/. keepers/2/
before=$(holds keepers/3)
clip new/XDROOT/Clip/B001C001.MXF 6
that "offload__goes_on_with_the_others" leaves 7 offload new B001
that "offload__names_both_copies" \
    heard "'$work/keepers/3' and '$work/keepers/2' are copies of the same keeper"
that "copies__are_not_written_to" test "$(holds keepers/3)" = "$before"
that "restore__reads_from_a_copy" comes_back more back-2 A002
that "choose__wants_a_folder_that_has_it" leaves 3 abroad keeper choose k3 keepers/1
that "choose__sets_the_other_aside" leaves 0 abroad keeper choose k3 keepers/3
that "choose__says_so" heard "that were renamed: 1"
that "choose__loses_nothing" sh -c 'test -n "$(find keepers/2/*.copy -type f)"'
that "send__brings_what_waited" leaves 0 on_set send
that "check__finds_all_of_it" leaves 0 abroad check

# --- only the copy that is not chosen has keeper 3's shards
that "repair__verifies_every_keeper" abroad repair
before=$(holds keepers/3)
cp -a keepers/3/. keepers/2/
set -- keepers/3/*/f/*/*
rm "$@" && : >"$1"
that "choose__keeps_the_only_complete_file" leaves 4 abroad keeper choose k3 keepers/3
rm "$1"
that "choose__completes_the_chosen_copy" abroad keeper choose k3 keepers/3
that "chosen_copy__has_every_file" test "$(holds keepers/3)" = "$before"
health_has() { abroad --json status | grep -q "\"$1\": *\"$2\""; }
that "chosen_copy__is_unverified" health_has level unknown

# --- both copies lack a shard
rm "$1" && cp -a keepers/3/. keepers/2/
that "repair__writes_to_neither_copy" leaves 7 abroad repair
that "repair__advises_a_choice" heard "Next, name the one to keep: safelight keeper choose k3"
exits 1 "repair__does_not_call_the_keeper_lost" says "keeper lost" abroad repair
that "health__names_the_obstacle" health_has obstacle copies
that "choose__ends_the_obstacle" abroad keeper choose k3 keepers/3
that "repair__then_succeeds" abroad repair

# --- a folder that only this key folder uses (DEED-27)
cp -a keepers/3 my-mirror
that "choose__takes_another_folder" abroad keeper choose k3 my-mirror
that "chosen_folder__is_unverified" says '"unverified_percent":34' abroad --json status
pass_on() {
    abroad kit camera --out new.kit --new-no-passphrase &&
        "$SAFELIGHT" --home ed person new --name ed --out ed.card --no-passphrase &&
        abroad invite ed.card && "$SAFELIGHT" --home ed person accept ed.invite --yes
}
that "kit_and_invitation__are_made" pass_on
for file in new.kit ed/productions/film/vault.txt; do
    that "recorded_address__is_in $file" grep -q keepers/3 "$file"
done
exits 1 "kit__has_no_device_name" grep "device=d" new.kit
that "chosen_folder__stays_in_use_here" grep -q my-mirror abroad/productions/film/vault.txt
the_end
