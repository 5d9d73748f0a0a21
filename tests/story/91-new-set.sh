#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a film continues on a new set of disks, which get entries and no old footage.
# Fill, check and repair go set by set, and nothing waits for a stored set (SHOOT-7, SHOOT-8).
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/people.sh"
. "$SL_SOURCE/tests/story/sets.sh"
. "$SL_SOURCE/tests/story/result.sh"
command -v python3 >/dev/null || no_story "no python3 here"

shards() { is "$(find "keepers/$1"/*/f -type f 2>/dev/null | wc -l)" "$2"; }
restores() { rm -rf back && as "$1" restore "camera/$2" back && cmp "$2/$2.wav" "back/$2.wav"; }
add() { as maker keeper add "$@"; }
kit=$HOME/.local/share/safelight/film # where a guided setup puts the kit
unset SAFELIGHT_HOME XDG_DATA_HOME
set_up() {
    first_set --way-back && on_paper maker >paper && mkdir -p "${kit%/*}" &&
        as maker kit camera --out "$kit.kit" --new-no-passphrase && shoot "$kit.kit" A001 &&
        as maker repair
}
that "the_story__has_a_roll_on_the_first_set" set_up

# --- bad input changes nothing
that "one_disk__is_too_few" fails 2 "at least 2 disks" add --new-set "$(disk d)"
that "an_old_name__is_refused" fails 5 "already belongs" add --new-set "$(disk a)" "$(disk d)"
that "a_name_twice__is_refused" fails 2 "named twice" add --new-set "$(disk d)" --with d
that "a_place_twice__is_refused" \
    fails 2 "lost together" add --new-set "$(disk d)" "e=$work/keepers/d"
that "an_old_disk__is_refused" fails 2 "lost together" add --new-set "$(disk d)" "e=$work/keepers/a"
that "the_old_kit__is_never_overwritten" fails 2 "exists" second_set --out "$kit.kit"
that "a_bad_label__is_refused" fails 2 "one number from 1" add "$(disk d),set=x"
that "an_unknown_set__is_refused" fails 2 "there is no set 2" add "$(disk d),set=2"
that "the_only_set__cannot_be_closed" fails 5 "nothing to close" as maker keeper fill --close-set
that "a_dry_run__describes_the_set" fails 0 "Set 2 would have" second_set --dry-run
that "none_of_these__wrote_anything" is "$(find keepers/[def] -mindepth 1)" ""

# --- one step, while an old disk is elsewhere
only abdef
if strace -o /dev/null true 2>/dev/null; then traced=yes; else traced=no; fi
with_strace() { if [ $traced = yes ]; then that "$@"; else skip "$1" "strace does not work"; fi; }
for n in 4 40 90; do
    with_strace "a_run__is_killed_at_flush_$n" leaves 137 \
        strace -f -o /dev/null -e trace=fsync -e "inject=fsync:signal=KILL:when=$n" \
        "$SAFELIGHT" --home homes/maker keeper add --new-set "$(disk d)" "$(disk e)" "$(disk f)" \
        --new-no-passphrase
done
that "a_new_set__is_added" quietly second_set --new-no-passphrase
that "  and_closes_the_old_one" heard "The older set is closed"
that "  and_the_old_kit_stays" heard "Keep the old kit"
that "  and_has_no_footage" shards d 0
cp "$kit-set2.kit" copy.kit
that "the_same_command__succeeds_again" quietly second_set --new-no-passphrase
that "  and_keeps_its_kit" cmp copy.kit "$kit-set2.kit"
that "  which_is_for_the_new_disks" fails 0 "writes to the keepers: d e f" as maker kit list
only de
that "a_member__finds_the_set" as friend keeper choose d "$work/keepers/d"
that "the_new_kit__backs_up" shoot copy.kit A002
that "the_old_kit__names_the_new_one_in_status" says "new kit" as laptop status --kit "$kit.kit"
that "  and_in_send" says "new kit" as laptop send --kit "$kit.kit"
that "a_new_disk__lists_the_old_roll" says A001 as friend ls camera
that "  and_names_its_disks" heard "connect 1 of: 'a', 'b', 'c'" # SHOOT-6
that "restore__names_the_disks_of_a_roll" \
    fails 4 "restore again: 'a', 'b', 'c'" as maker restore camera/A001 none
that "  and_no_other" sh -c "! grep \"'f'\" .heard"
that "status__repeats_that_absent_disks_were_declared" \
    yields 0 "[roll.said_disks for roll in j.rolls if roll.roll == 'A001'] == [3]" as maker status
only a
that "an_old_set__is_not_the_whole_locker" \
    yields 6 "said('later-rolls-unlisted')" as maker restore camera film
only de
that "the_newest_set__completes_it" as maker restore camera film
that "a_recovery_phrase__works_with_a_new_disk" from_paper paper again --keeper "$work/keepers/d"
that "  and_restores" restores again A002
only def
that "a_quick_fill__needs_no_other_set" quietly as maker keeper fill f --quick
that "  and_copies_its_own_sets_roll" shards f 1
chmod 300 keepers/f/*/f
that "  also_if_the_disk_cannot_be_listed" as maker keeper fill f --quick
chmod 700 keepers/f/*/f
that "a_revocation__does_not_wait_for_a_stored_set" quietly as maker kit revoke film
that "send__has_nothing_for_it" as maker send
that "keeper_test__does_not_miss_it" quietly as maker keeper test
that "check__does_not_miss_it" quietly as maker check A002
mv keepers/f moved
that "a_disk__cannot_change_its_set" \
    fails 2 "another set" as maker keeper move f "$work/moved,set=1"
that "a_disk__moves" as maker keeper move f "$work/moved,country=FR"
that "  and_its_label_stays_first" grep -rq '^labels set=2,country=FR' homes/maker/productions
mv moved keepers/f
that "a_disk__is_chosen_at_another_path" as maker keeper choose f "$work/keepers/f"
that "repair__does_not_miss_the_stored_set" quietly as maker repair

# --- the yearly repair of the stored set, and a replacement
only abc
find keepers/b -path '*/f/*' -type f -delete
that "the_stored_set__is_repaired_alone" quietly as maker repair
that "  and_has_its_shard_again" shards b 1
only abcdefg
that "both_sets__are_repaired_together" as maker repair
that "  and_stay_apart" eval 'shards a 1 && shards f 1'
that "a_replacement__joins_the_old_set" fails 0 "joins set 1" add "$(disk g)" --replaces c
that "  and_stops_counting_the_old_disk" heard "'c' is marked as lost"
only g
that "  and_has_only_its_roll" eval 'shards g 1 && restores maker A001'
only dh
that "a_replacement__is_sent_to_the_disk_that_is_elsewhere" \
    fails 0 '"fill_with":["f"]' add "$(disk h)" --replaces e --json
the_end
