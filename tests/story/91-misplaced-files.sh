#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a file that a sync client renamed or moved is a source for restore and repair,
# and never counts as a copy.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/result.sh"

set_up() {
    found 2 1 && mkdir -p card/CLIP saved && head -c 3000 /dev/urandom >card/CLIP/A.MXF &&
        offload card && abroad repair && cp -a keepers abroad on-set saved
}
that the_story__has_a_roll set_up

renamed() { mv "$1" "$1 (conflicted copy)"; }
emptied() { renamed "$1" && : >"$1"; }
rotten() { cp "$1" "$1 (conflicted copy)" && flip "$1" 5000; }
moved() { mkdir -p "${1%/*} (1)" && mv "$1" "${1%/*} (1)"; }
misplace() { # HOW PATTERN
    rm -rf keepers abroad on-set && cp -a saved/* .
    for file in keepers/*/*/[fs]/*/*; do
        if echo "$file" | grep -q "^keepers/$2/"; then "$1" "$file"; fi
    done
}
delete_clutter() { find keepers -name '* (*' -prune -exec rm -r {} +; }
reads() { rm -rf out && abroad restore camera/A001 out && cmp card/CLIP/A.MXF out/CLIP/A.MXF; }
is_not_called_safe() {
    yields 0 "[(r.roll, r.safe_by_lists) for r in j.rolls] == [('A001', False)]" abroad status "$@"
}
repairs() { abroad repair && abroad check A001 && delete_clutter && abroad check A001; }
play() { # NAME HOW PATTERN
    misplace "$2" "$3"
    [ "$2" = rotten ] || that "$1__is_not_safe_in_status" is_not_called_safe
    that "$1__is_not_safe_in_check" leaves 7 abroad check A001
    [ "$2" = rotten ] || that "$1__is_named" heard "renamed or moved files"
    that "$1__is_restored" reads
    that "$1__is_repaired" repairs
}
play empty_shard emptied '2/.*/f'
play every_shard_rotten rotten '.*/f'
play renamed_entry renamed '2/.*/s'
play empty_entry emptied '2/.*/s'
play every_file_moved moved '.*'

misplace renamed '2/.*/f'
that status_all__counts_no_misplaced_shard is_not_called_safe --all
survives_tidying() { # ROLL COMMAND...
    roll=$1
    shift
    "$@" && delete_clutter && abroad check "$roll"
}
that reusing_offload__stores_the_clip_again \
    survives_tidying A002 abroad offload card --to camera --roll A002
misplace renamed '2/.*/f'
that send__finds_the_disk_behind says "keeper fill k2 --quick" on_set send
that "  and_its_advice_works" survives_tidying A001 abroad keeper fill k2 --quick

unfinished() {
    echo more >card/CLIP/B.MXF && mv keepers/1 away && leaves 7 offload card A003 &&
        mv away keepers/1 && for file in keepers/2/*/f/*/*; do renamed "$file"; done
}
that the_story__has_an_unfinished_offload unfinished
sleep 1 # two rolls of the same second may get their suffixes in either order
that repeated_offload__stores_the_clip_again survives_tidying A003~2 offload card A003
the_end
