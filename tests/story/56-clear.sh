#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: whoever asks to clear what is no card gets the film saved, the folder as it
# was, and the truth in the last line. (There is no FAT here: tests/clear/ clears.)
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/result.sh"

that "the_story__has_a_production" found 3 2
card() { clip card/PRIVATE/M4ROOT/CLIP/C0001.MP4 1 && cp -a card copy && mkdir empty; }
that "the_story__has_a_card" card
clears() { on_set "$@" --to camera --clear; }
warned_first() { sed '/^{"task"/,$d' .heard | grep '"kind":"card-not-cleared"'; }
that "offload__clears_no_folder_of_a_computer" \
    leaves 5 clears offload card --roll A001 --progress=json
that "  and_says_so_before_it_begins" warned_first
that "  and_saves_the_film" heard "safe to format: A001"
that "  and_ends_with_what_is_left_on_it" heard "; not overwritten: A001"
that "  and_leaves_it_as_it_was" same copy card
that "offload__tells_machines" leaves 5 clears --json offload card --roll A002
that "  that_it_was_not_cleared" heard '"cleared":false,"clear_kind":"computer"'
that "  that_it_is_safe" heard '"safe":true'
that "clear__alone_wants_a_card_without_files" leaves 2 on_set offload card --clear
that "  and_says_what_to_add" grep -e '--to .*--roll ' .heard
that "clear__alone_takes_no_empty_folder" leaves 5 on_set offload empty --clear
that "  and_leaves_that_too" test -d empty
that "clear__alone_refuses_a_dry_run" leaves 2 on_set offload empty --clear --dry-run
that "clear__does_not_go_with_forget" leaves 2 on_set offload --forget A001 --clear
that "dry_run__says_it_too" with_json 0 clears offload card --roll A003 --dry-run
that "  beforehand" heard_kind card-not-cleared
the_end
