#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: status remembers the damage that check and restore found, leaves it out of
# every margin, and never takes an unplugged disk for damage (REPAIR-7, REPAIR-8).
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/result.sh"
use_seed 1

# status_has EXPRESSION: in Python, over the status `s`, its health `h` and its first roll `r`
status_has() {
    abroad --json status >status.json && python3 -c 'import json, sys
s = json.load(open("status.json"))
h, r = s["health"], (s["rolls"] or [None])[0]
assert eval(sys.argv[1]), (h, r, s["left"], s["next"])' "$1"
}
health_is() { status_has "(h['level'], h['next']) == ('$1', '$2') and ${3:-True}"; }
rot() { for file; do chmod u+w "$file" && flip "$file" 5000 || return 1; done; }
# mend FILE...: put back the copies that were saved before any damage
mend() { for file; do cp -f "saved/${file#keepers/}" "$file" || return 1; done; }

that "the_story__has_a_production" found 4 2
founding=$(find keepers/1 keepers/2 -path '*/s/*' -type f)
clip card/DCIM/C0001.MP4 1
that "offload__brings_a_card" offload card A001
cp -a keepers saved
one=$(echo keepers/1/*/f/*/*) two=$(echo keepers/2/*/f/*/*) three=$(echo keepers/3/*/f/*/*)

that "health__is_unknown_before_any_repair" \
    health_is unknown repair "h['unverified_percent'] == 100"
that "repair__verifies_everything" leaves 0 abroad repair
that "health__is_then_good" health_is good none "(h['may_be_lost'], h['keepers']) == (2, 4)"
no_health() { on_set --json status >status.json && ! grep '"health"' status.json; }
that "health__is_not_claimed_by_a_write_only_home" no_health

mkdir pocket && mv keepers/2 keepers/3 keepers/4 pocket/
that "check__cannot_rebuild_from_one_disk" leaves 4 abroad check
that "health__is_weak_and_not_damaged_while_disks_are_unplugged" \
    health_is weak reconnect "h['keeper'] == 'k2' and not h['restorable']"
mv pocket/* keepers/
that "health__is_good_when_they_are_back" health_is good none "r['may_be_lost'] == 2"

rot "$one"
that "restore__reads_past_a_damaged_shard" comes_back card back
that "restore__names_repair" says "safelight repair" abroad restore camera/A001 back-2
that "status__leaves_out_what_restore_found" health_is good none "h['may_be_lost'] == 1 and \
    r['may_be_lost'] == 1 and s['left'] == 3 and r['health']['damaged'] == [1, 0, 0, 0] and \
    r['health']['held'] == [0, 1, 1, 1] and s['next'][0].endswith(' repair')"
that "status_of_a_roll__leaves_it_out_too" \
    yields 0 "[(roll.may_be_lost, roll.proved) for roll in j.rolls] == [(1, 3)]" abroad status A001

rot "$two"
that "check__finds_the_second" leaves 7 abroad check A001
that "check__names_repair" heard "safelight repair"
that "health__is_weak" health_is weak repair "h['roll'] == 'camera/A001' and s['left'] == 2"
rot "$three"
that "check__finds_the_roll_beyond_repair" leaves 4 abroad check A001
that "health__is_damaged" health_is damaged salvage "h['packs'] == 1 and r['may_be_lost'] == 0 and \
    not r['safe_by_lists'] and not any(raid['suffice'] for raid in s['raids'])"
that "status__keeps_its_exit_code" with_json 0 abroad status
that "status__says_damaged" \
    result_has "(j.health.level, j.health.packs, j.health.roll) == ('damaged', 1, 'camera/A001')"
mend "$one" "$two" "$three"
that "damage__is_remembered_until_it_is_verified" health_is damaged salvage
that "check__verifies_the_mended_shards" leaves 0 abroad check A001
that "damage__is_then_forgotten" health_is good none "r['may_be_lost'] == 2"

# shellcheck disable=SC2086 # a list of files
rot $founding
that "check__finds_the_rotten_setup_entries" leaves 7 abroad check
that "health__is_weak_for_entries_of_no_roll" \
    health_is weak repair "h['roll'] == '' and h['entries'] > 0 and h['packs'] == 0"
that "repair__copies_them" leaves 0 abroad repair
that "health__is_good_after_the_repair" health_is good none "h['may_be_lost'] == 2"

echo "what I saw" >text.txt
find keepers/1 keepers/2 -type f >before.txt
that "the_story__has_a_statement" leaves 0 abroad testimony add text.txt --to sound
statement=$(find keepers/1 keepers/2 -type f | grep -vxFf before.txt)
# shellcheck disable=SC2086 # a list of files
rot $statement
that "check__finds_the_rotten_statement" leaves 7 abroad check
that "health__is_weak_for_a_statement" health_is weak repair "h['roll'] == '' and h['entries'] > 0"
that "repair__copies_it" leaves 0 abroad repair

forge() {
    sed -n 's/^care [^ ]* //p' abroad/productions/*/vault.txt >journal.key
    for file in keepers/4/*/s/*/*; do
        "$SAFELIGHT" decrypt -i journal.key <"$file" >"entry.${file##*/}" || return 1
    done
    python3 "$SL_SOURCE/tests/story/forge_shard.py" keepers/4/*/f/*/* entry.*
}
that "the_story__forges_a_shard" forge
that "check__notices_the_dispute" says "disagree" abroad check A001
that "health__is_disputed" health_is disputed restore "r['may_be_lost'] == 0 and h['keeper'] == ''"
that "restore__gives_the_true_card" comes_back card true
that "health__names_the_forger" health_is disputed mark-lost "h['keeper'] == 'k4'"
that "keeper_lost__marks_it" leaves 0 abroad keeper lost k4
that "health__is_no_longer_disputed" health_is good none "h['may_be_lost'] == 1"

clip two/DCIM/C0002.MP4 9
that "offload__brings_two_packs" offload two B001
rm "$(pick_files 1 keepers/1 -path '*/f/*' -type f ! -path "$one")"
that "status__lists_again" leaves 0 abroad status --all
that "health__counts_single_missing_shards" health_is weak repair "h['roll'] == 'camera/B001' and \
    h['packs'] == h['rolls'] == 1 and s['rolls'][1]['health']['held'] == [1, 2, 2, 2]"

# Without --all, status asks each keeper for one random shard, and would mostly miss this loss.
that "repair__rebuilds_the_missing_shard" leaves 0 abroad repair
rm "$one" "$two" "$three" keepers/4/*/f/*/"$(basename saved/4/*/f/*/*)"
that "restore__finds_the_shards_missing" leaves 4 abroad restore camera/A001 gone
that "status__lists_the_keepers_again" health_is damaged salvage \
    "r['health']['held'][:3] == [0, 0, 0]"

that "lost__gives_the_roll_up" leaves 0 abroad repair --lost A001
that "kit__is_revoked" leaves 0 abroad kit revoke on-set
find keepers -type f >before.txt
exits 7 "the_revoked_kit__keeps_writing" offload card C001
find keepers/[12] -type f | grep -vxFf before.txt | xargs rm -f
# shellcheck disable=SC2046 # a list of files
rot $(find keepers/[34] -type f -path '*/f/*' | grep -vxFf before.txt)
that "health__waits_for_a_decision" health_is weak decide
that "the_roll__is_rejected" leaves 0 abroad confirm --reject \
    "$(abroad confirm --verbose | grep -owE '[0-9a-f]{32}')"
that "repair__is_not_spoilt_by_it" leaves 0 abroad repair
the_end
