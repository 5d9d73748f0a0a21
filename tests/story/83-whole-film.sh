#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# A restore that succeeds is whole, and a film that is whole succeeds: names with several rolls,
# unfinished rolls, sets that are never together, and originals that have not come yet.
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
store() { laptop offload "$1" --kit "$kit" --to camera --roll "${2:-$1}" --connected-only; }
small() { mkdir -p "$(dirname "$1")" && head -c 3000 /dev/urandom >"$1"; }
half_card() { # The card is pulled in its second clip.
    small "$1/CLIP/C1.MXF" && truncate -s 96M "$1/CLIP/C2.MXF" && small "$1/CLIP/C3.MXF" &&
        pull "$1"
}
pull() { # Samples take the first 17 reads, so this fails after 80 MiB.
    preload="$work/.faults.so" FAULT_CALL=read FAULT_PATH="$work/$1/CLIP/C2.MXF" FAULT_NTH=38 \
        FAULT_ERRNO=19 FAULT_LOG=/dev/null store "$1"
    pulled=$? preload=
    [ "$pulled" != 0 ] && laptop offload --kit "$kit" --forget "$1"
}
names_in() { (cd "$1" && find . -name '*.MXF' | LC_ALL=C sort | tr '\n' ' '); }
outcomes() { # CODE OUTCOMES DEST: of `restore --all`, with an asterisk for an accepted roll
    yields "$1" "' '.join(r.outcome + '*' * r.accepted for r in j.rolls
                          if r.roll[0] != 'A') == '$2'" as maker restore --all "$3"
}
set_up() { first_set && as maker kit camera --out one.kit --new-no-passphrase && only ab; }
that "the_story__has_a_production" set_up

# PART-30
evening() { small "A001/CLIP/C$1.MXF" && echo "$1" >A001/MEDIAPRO.XML && store A001; }
that "a_card__is_stored" evening 1
that "  and_saved" as maker restore camera/A001 monday
that "  and_gets_more_clips" evening 2
that "  twice" evening 3
that "its_name__brings_the_newest_roll" quietly as maker restore camera/A001 named
that "  and_nothing_else" same A001 named
that "a_suffix__brings_one_roll" quietly as maker restore camera/A001~1 oldest
that "  as_it_was" is "$(names_in oldest)" "./CLIP/C1.MXF "
that "a_path__is_found_in_the_newest_roll" as maker restore A001/CLIP/C3.MXF path
that "a_pattern_of_files__too" as maker restore 'camera/A00?/CLIP/*.MXF' files
that "  each_once" is "$(names_in files)" "./CLIP/C1.MXF ./CLIP/C2.MXF ./CLIP/C3.MXF "
that "a_pattern_of_rolls__too" as maker restore 'camera/A00?' rolls
that "  in_its_usual_folder" same A001 rolls/A001~3
that "hand_over__too" yields 0 "j.files >= 4" as maker hand-over A001 --to friend.card --out a.age
that "ls__names_the_later_rolls" says "A001~3" as maker ls camera/A001
that "a_saved_roll__is_not_mixed_with_a_later_one" \
    yields 1 "said('folder-not-empty')" as maker restore camera/A001 monday
that "all__has_no_note_on_each_pair" yields 0 "not said('roll-same-name')" as maker restore --all f
small other/CLIP/C1.MXF
that "another_card__takes_that_name" store other A001
that "  and_the_name_brings_both" as maker restore camera/A001 both
that "  each_in_its_folder" is "$(ls both)" "$(printf 'A001~3\nA001~4')"
that "  but_not_into_a_saved_roll" yields 1 "said('folder-not-empty')" as maker restore A001 named
that "  which_stays_as_it_was" same A001 named

# PART-28, REPAIR-12
that "a_backup__is_interrupted" half_card B001
incomplete="said('roll-incomplete', roll='B001')"
that "a_pattern__fails" yields 4 "$incomplete" as maker restore 'camera/*/CLIP/*.MXF' half
that "  and_says_how_to_end_that" result_has "said('roll-incomplete', 'repair --lost')"
that "  as_hand_over_does" yields 4 "said('roll-incomplete', 'repair --lost')" \
    as maker hand-over camera/B001 --to friend.card --out b.age
that "  after_the_whole_clips" cmp B001/CLIP/C1.MXF half/B001/CLIP/C1.MXF
that "  also_without_a_match_in_that_roll" yields 4 "$incomplete" as maker restore '*3.MXF' third
that "a_whole_file__succeeds" as maker restore camera/B001/CLIP/C1.MXF one
that "a_locker__fails" yields 4 "$incomplete" as maker restore camera half-locker
that "all__fails" outcomes 4 unfinished f
that "the_health__names_the_roll" yields 7 \
    "(j.health.level, j.health.next, j.health.roll) == ('weak', 'give-up', 'camera/B001')" \
    as maker repair
mv B001 B001-kept && small B001/CLIP/C1.MXF && small B001/CLIP/C2.MXF
that "another_card_of_that_name__is_stored" store B001
that "  and_excuses_nothing" outcomes 4 "unfinished restored" f
that "the_card__is_stored_whole" store B001-kept B001
that "  and_all_succeeds" outcomes 0 "replaced restored restored" f
that "  and_a_locker" as maker restore camera half-locker
that "  and_a_pattern" as maker restore 'camera/B*/CLIP' half
that "  and_check" as maker check
small C001/CLIP/C1.MXF
that "a_card__is_stored_whole" store C001
truncate -s 96M C001/CLIP/C2.MXF
that "  and_interrupted_with_more_clips" pull C001
that "an_older_roll__excuses_nothing" yields 4 "said('roll-incomplete')" as maker restore C001 c
that "the_roll__is_given_up" as maker repair --lost C001~2
that "  and_all_succeeds" outcomes 0 "replaced restored restored restored unfinished*" f
that "  with_its_whole_clips" cmp C001/CLIP/C1.MXF f/C001~2/CLIP/C1.MXF
that "  and_a_locker_warns" yields 0 "said('roll-incomplete')" as maker restore camera half-locker
that "  and_a_pattern_succeeds" as maker restore 'camera/C*/CLIP' c-folders
exits 4 "  but_not_its_own_name" as maker restore camera/C001~2 c-half
that "  and_a_repair_keeps_that_decision" yields 7 \
    "j.health.given_up == 1 and j.health.next != 'give-up'" as maker repair

# AWAY-6
next_set() {
    only abc && laptop send --kit one.kit && only abcdef &&
        second_set --out two.kit --new-no-passphrase && only de && kit=two.kit &&
        small D001/CLIP/C1.MXF && store D001
}
that "the_film__goes_on_with_a_second_set" next_set
old="replaced restored restored restored unfinished*"
that "the_new_set_alone__is_not_enough" \
    outcomes 6 "replaced elsewhere elsewhere elsewhere elsewhere* restored" sets
that "  and_makes_no_other_folder" is "$(ls sets)" D001
that "  but_a_name_succeeds" as maker restore camera/D001 d
only a
that "a_name__warns_of_unread_disks" \
    yields 0 "said('later-rolls-unlisted')" as maker restore camera/B001/CLIP/C3.MXF b3
that "  also_in_hand_over" yields 0 "said('later-rolls-unlisted')" \
    as maker hand-over camera/A001 --to friend.card --out a2.age
that "  but_a_suffix_does_not" \
    yields 0 "not said('later-rolls-unlisted')" as maker restore camera/A001~1 a1
only de
that "the_new_set__is_enough_if_the_folder_has_the_old_set" outcomes 0 "$old restored" f
rm f/B001~3/CLIP/C3.MXF
that "a_missing_file__fails" \
    outcomes 6 "replaced restored elsewhere restored unfinished* restored" f
flip f/C001/CLIP/C1.MXF 9
that "a_changed_file__fails" \
    outcomes 1 "replaced restored elsewhere not-written unfinished* restored" f
the_end
