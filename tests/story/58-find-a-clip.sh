#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: an editor has the name of a clip from a log sheet, and neither its roll nor its
# folder. It is found in any letters; whoever names a wrong path reads the right one.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"

that "the_story__has_a_production" found 3 2
for roll in 1 2; do
    rm -rf card && mkdir -p card/DCIM/100CANON
    printf 'clip of %s' $roll >card/DCIM/100CANON/MVI_000$roll.MP4
    that "the_story__has_roll_$roll" leaves 0 offload card A00$roll
done
clip=camera/A002/DCIM/100CANON/MVI_0002.MP4
that "ls__finds_a_clip_by_its_name" says "$clip" abroad ls MVI_0002.MP4
that "ls__finds_it_in_other_letters" says "$clip" abroad ls mvi_0002.mp4
that "ls__finds_it_by_a_part_of_its_name" says "$clip" abroad ls '*0002*'
that "ls__finds_it_in_its_locker" says "$clip" abroad ls camera/MVI_0002.MP4
that "ls__shows_no_other_then" sh -c '! grep -q MVI_0001 .heard'
that "ls__says_where_there_is_none" leaves 3 abroad ls MVI_0003.MP4
that "  and_how_to_look" heard "to search by part of a name"
that "restore__says_where_it_lies" leaves 3 abroad restore camera/A002/MVI_0002.MP4 out
that "  by_its_path" heard "$clip"
that "restore__knows_a_roll_in_other_letters" leaves 3 abroad restore camera/a002 out
that "  and_asks" heard "did you mean 'A002'?"
that "restore__takes_that_path" abroad restore "$clip" out
printf '%s\0' "$clip" camera/A001/DCIM/100CANON/MVI_0001.MP4 "$clip" >list
that "restore__takes_a_list_of_paths" abroad restore --files0-from list listed
that "  and_brings_each" is "$(cat listed/A00?/DCIM/*/*)" "clip of 1clip of 2"
echo "$clip" >lines
exits 2 "restore__refuses_a_list_of_lines" abroad restore --files0-from lines unlisted
exits 2 "restore__takes_no_path_beside_a_list" abroad restore --files0-from list "$clip" unlisted
the_end
