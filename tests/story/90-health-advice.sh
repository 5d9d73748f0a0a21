#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: with disks apart, the health is that of the weakest roll, and its next step
# helps (REPAIR-1, REPAIR-10, REPAIR-11, REPAIR-12).
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/health.sh"
. "$SL_SOURCE/tests/story/result.sh"

start() { rm -rf keepers abroad on-set && found "$@" && abroad repair; }
shards() { find "keepers/$1" -type f -path '*/f/*'; }
shoot A001 && shoot A002

that the_story__has_any_1_of_3 start 3 1
unplug 3
that a_card__is_safe_on_two_disks offload A001 A001
that health__names_the_missing_disk health_is good none
that "  in_its_line" grep -q \
    "\"says\":\"[^\"]*'k3'.*\"unreachable\":\[{\"name\":\"k3\",\"elsewhere\":true}]" status.json
in_norway() { abroad --json keeper list | grep -q '"country":"Norway"'; }
that country__is_recorded_for_a_missing_disk abroad keeper move k3 --country Norway
that "  and_listed" in_norway
exits 2 country__cannot_add_another_label abroad keeper move k3 --country Norway,device=other
that country__is_removed abroad keeper move k3 --country=-
exits 1 "  and_no_longer_listed" in_norway
plug 3 && unplug 2
that status__advises_a_fill_for_a_disk_that_is_behind health_is weak fill
that "  which_works" follow_advice
that "  and_ends_the_danger" health_is good none
for file in $(shards 3); do chmod u+w "$file" && flip "$file" 5000; done
exits 7 check__finds_damage_beside_one_good_disk abroad check
that status__advises_a_repair health_is weak repair
that "  and_gives_the_disk_one_state" leaves 0 abroad status
exits 1 "  which_is_not_behind" grep -E "behind|keeper fill" .heard
that "  and_the_repair_works" follow_advice
unplug 3
exits 7 a_member__offloads_with_one_disk abroad offload A002 --to camera --roll A002
plug 2 3
that repair__sends_the_spool_first leaves 0 abroad repair
that "  and_says_so" heard "were sent"
unplug 3

mv keepers/1 keepers/moved
that a_keeper__moves abroad keeper move k1 "$PWD/keepers/moved"
that "  and_gets_a_country" abroad keeper move k1 --country Norway
that country__is_not_reported_as_the_administrators_change \
    yields 0 "not said('keeper-moved')" abroad status
mv keepers/2 keepers/private
that a_private_path__is_chosen abroad keeper choose k2 "$PWD/keepers/private"
that "  and_gets_a_country" abroad keeper move k2 --country Norway
that "  and_a_kit_is_made" leaves 0 abroad kit camera --out country.kit --new-no-passphrase
that country__does_not_pass_on_the_private_path heard "'k2' is passed on with its recorded address"

that the_story__has_any_1_of_2 start 2 1
unplug 2
exits 7 a_card__reaches_one_disk offload A001 A001
plug 2
that the_rest__arrives_later on_set send
that an_earlier_round__does_not_cover_the_roll health_is unknown repair
that "  which_is_named" is "$(health_field roll)" camera/A001
that repair__verifies_it abroad repair
for place in 5001 5002 5003 5004; do
    for file in $(shards 1); do chmod u+w "$file" && flip "$file" $place; done
    abroad repair >/dev/null 2>&1
done
that status__does_not_advise_the_repair_that_failed health_is weak add-keeper
exits 1 "  in_any_list" grep ' repair"' status.json
shards 2 | xargs rm -f
abroad check >/dev/null 2>&1
that a_loss__is_not_called_an_upload health_is damaged salvage

that the_story__has_any_2_of_3 start 3 2
unplug 2 3
exits 7 an_attempt__reaches_one_disk offload A001 A001
plug 2 3
that status__asks_for_the_rest health_is weak send
exits 4 fill__cannot_rebuild_the_attempt abroad keeper fill k2
that the_laptop__is_seized abroad seized on-set
that status__advises_giving_up health_is weak give-up
that "  which_works" follow_advice
that "  and_ends_the_warning" abroad repair
that fill__succeeds_again leaves 0 abroad keeper fill k2
that "  and_says_what_it_left_out" heard "given up"
that status__is_content leaves 0 abroad status
exits 1 "  and_advises_nothing_for_the_attempt" grep -E "keeper fill|safelight repair" .heard
no_futile_advice() {
    leaves 4 abroad "$@" && heard "given up" &&
        ! grep -E "safelight (keeper fill|repair|send)" .heard
}
that check__says_that_it_was_given_up no_futile_advice check
that restore__says_so_too no_futile_advice restore camera out
unplug 3
exits 6 the_laptop__sends_after_all on_set send
that the_roll__counts_again health_is weak reconnect
exits 5 "  and_cannot_be_given_up" abroad repair --lost A001

that the_story__starts_again start 2 1
clip big/CLIP/B001.MXF 5
unplug 2
exits 7 two_packs__reach_one_disk offload big B001
plug 2
that the_rest__arrives on_set send
exits 7 a_small_budget__reads_half_of_the_roll abroad repair --budget 4M
that the_round__covers_it_over_two_runs abroad repair --budget 4M

office_is_raided() {
    start 3 1 && cp -a abroad elsewhere && unplug 1 2 &&
        abroad kit camera --out other.kit --new-no-passphrase &&
        abroad kit camera --out cam.kit --new-no-passphrase && plug 1 2 &&
        "$SAFELIGHT" --home crew offload A001 --kit cam.kit --to camera --roll A001 &&
        rm -rf abroad keepers/3 && mv elsewhere abroad && abroad keeper lost k3
}
that the_office__is_lost_with_the_entries_of_another_kit office_is_raided
exits 4 repair__reports_the_loss abroad repair
that check__reports_it_too leaves 4 abroad check
that "  and_names_the_way_out" heard "repair --lost-entries"
that "  which_works" abroad repair --lost-entries
that "  and_makes_the_card_safe" abroad check
the_end
