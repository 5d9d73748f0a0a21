#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: docs/reference/recover.md alone, without Safelight, brings the film back:
# two data keepers missing, or one missing and one lying. Its commands and its script are taken from
# the page as they stand; nothing else is run. As root with the program covered (page.sh). Its
# second half is story 45.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/page.sh"

mkdir page
block python 1 >page/recover.py
block sh 1 >page/commands
that "the_page__has_a_script_of_at_most_120_lines" test "$(wc -l <page/recover.py)" -le 120
that "the_page__has_commands" test -s page/commands
half=$(sed '/^## When only trustees/,$d' "$SL_SOURCE/docs/reference/recover.md" | wc -l)
that "the_half_page__is_no_longer_than_a_page_besides_the_script" test \
    "$((half - $(wc -l <page/recover.py)))" -le 60
that "the_script__uses_the_standard_library_and_zfec" standard page/recover.py zfec

# back_to DEST: the page, where there is no safelight
back_to() {
    mkdir "$1" && in_a_bare_place "VAULT='$work/abroad/productions/film/vault.txt'
KEEPERS='$(echo "$work"/keepers/*)'
DEST='$work/$1'
$(cat page/commands)"
}

that "the_story__has_a_production" found
small_card card
clip card/long.MXF 40
mkdir many
for n in $(seq 1 300); do echo "$n" >"many/frame$n.dpx"; done
that "the_story__has_a_roll" offload card
that "the_story__has_a_roll_of_many_files" offload many B002
cp -a keepers all-keepers
that "the_story__has_a_card_that_was_offered_again" says \
    "already in earlier rolls, so not sent again" abroad offload card --to camera --roll C003

rm -rf keepers/1 keepers/3 # shards 0 and 2: slices of the footage as it is
that "recover__does_without_two_data_keepers" back_to back-1
that "recover__brings_every_byte_name_mode_and_time" same card back-1/A001
that "recover__brings_every_roll" same many back-1/B002
that "recover__follows_a_roll_into_an_earlier_one" same card back-1/C003
that "recover__leaves_no_keys_lying_about" test ! -e page/keys

rm -rf keepers && cp -r all-keepers keepers && rm -rf keepers/2
for object in keepers/1/*/f/*/*; do flip "$object" 70000; done
find keepers/4 -path '*/s/*' -type f | while read -r slip; do
    flip "$slip" 300
done
that "recover__does_without_one_keeper_while_another_lies" back_to back-2
that "recover__is_not_deceived" same card back-2/A001

rm -rf keepers && cp -r all-keepers keepers && rm -rf keepers/1 keepers/2 keepers/3
too_few() {
    back_to back-3 && return 1
    grep -q 'fewer than 3 right shards' .said
}
that "recover__says_when_too_few_keepers_are_left" too_few
that "recover__writes_no_file_of_which_nothing_is_left" is "$(find back-3 -type f -size +0)" ""

one_pack_lost() { # three keepers are left, and one of them lacks a shard from the clip's middle
    for nth in 3 2 4; do # On a busy machine, packs are not written in their order.
        rm -rf keepers back-4 && cp -a all-keepers keepers && rm -rf keepers/1 keepers/2
        rm "$(find keepers/3 -path '*/f/*' -type f -printf '%T@ %p\n' | sort -n |
            sed -n "${nth}s/.* //p")"
        back_to back-4 && return 1
        [ ! -e back-4/A001/long.MXF.incomplete ] || break
    done
    grep -q 'fewer than 3 right shards' .said
}
alike() { # A B: both are as long, and most of it is equal, each piece at its place
    /usr/bin/python3 - "$1" "$2" <<'END'
import sys
a, b = (open(name, "rb").read() for name in sys.argv[1:])
same = sum(a[i:i + 2**20] == b[i:i + 2**20] for i in range(0, len(a), 2**20))
sys.exit(len(a) != len(b) or not 20 <= same)
END
}
that "recover__says_when_one_pack_is_lost" one_pack_lost
that "recover__leaves_the_rest_of_a_clip_where_it_was" \
    alike card/long.MXF back-4/A001/long.MXF.incomplete
that "recover__gives_an_incomplete_clip_not_its_real_name" test ! -e back-4/A001/long.MXF

# A keeper that was added later has a random shard number, and no seat in the old rolls (DEED-18).
rm -rf keepers && cp -a all-keepers keepers && mkdir keepers/6
that "the_story__has_an_added_keeper" abroad keeper add "k6=$work/keepers/6,device=d6"
rm -rf keepers/1 keepers/2 keepers/4
that "recover__uses_a_keeper_that_was_added_later" back_to back-5
that "recover__brings_every_byte_through_it" same card back-5/A001

# SHOOT-1: a disk that was away has no seat in the roll, and is updated without a reading key.
rm -rf keepers && cp -a all-keepers keepers && clip later/C0001.MXF 1
that "the_story__has_a_roll_without_one_disk" \
    on_set offload later --to camera --roll D004 --without k5
that "the_story__updates_that_disk" on_set send
rm -rf keepers/1 keepers/2
that "recover__uses_an_updated_disk" back_to back-6
that "recover__brings_every_byte_from_it" same later back-6/D004

# Long names fill part 0, so the last clip is in a later part, and runs through its packs.
rm -rf keepers all-keepers abroad on-set back-*
long=$(printf '%0250d' 0) && deep=parts/M/$long/$long/$long/$long/$long/$long/$long/$long
clip parts/A.MXF 1 && clip parts/Z/Z.MXF 10 && mkdir -p "$deep"
(cd "$deep" && seq -f "%g-${long#0000000000}" 2000 | xargs touch)
that "the_story__has_another_production" found 2 1
that "the_story__has_a_roll_of_several_parts" offload parts
that "the_story__has_a_roll_that_reuses_them" abroad offload parts --to camera --roll B002
rm -rf keepers/2
that "recover__reads_later_parts" back_to back-7
that "recover__follows_a_clip_through_their_packs" same parts back-7/A001
that "recover__follows_it_through_the_packs_of_a_reused_part" same parts back-7/B002

first_parts_lost() { # in its session, part 0 is the entry after the one that opens the session
    grep -o 'AGE-SECRET-KEY-1[A-Z0-9]*' abroad/productions/film/vault.txt >keys
    for entry in keepers/1/*/s/*/*; do
        age -d -i keys "$entry" >plain || return 1
        [ $(($(od -An -tu4 -j28 -N4 plain))):$(($(od -An -tu4 -j96 -N4 plain))) != 4:1 ] ||
            flip "$entry" 300
    done
    ! back_to back-8 && grep -q "A001': not whole" .said && test ! -e back-8/A001/A.MXF
}
that "recover__says_when_a_part_is_lost" first_parts_lost
that "recover__brings_the_files_of_the_other_parts" cmp parts/Z/Z.MXF back-8/A001/Z/Z.MXF

the_end
