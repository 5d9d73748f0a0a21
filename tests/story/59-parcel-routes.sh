#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: what matters most goes first, neither route blocks the other, and each piece of
# advice about lost parcels leads to the roll's arrival (src/jobs/packing/run.h).
# shellcheck disable=SC1091,SC2154,SC2317 # tap.sh sets $work, and calls these functions
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/result.sh"
command -v python3 >/dev/null || no_story "no python3 here"

kit() { "$SAFELIGHT" --home "$work/laptop" "$@" --kit "$work/cam.kit"; }
sends() { leaves 0 kit send --parcel-size 4MiB --parcels "$@"; }
remakes() { leaves 0 kit send --parcels "$1" --again "$2"; }
advised() { sed -n "s/.*$1 \([0-9][-0-9,M]*\).*/\1/p" .heard | tail -n 1; } # OPTION
shoot() { # ROLL FILE MIB: prints the roll's number
    clip "$1/$2" "$3" && kit --json offload "$1" --to camera --roll "$1" 2>.err |
        grep -o '[0-9]\{3\}-[0-9]\{3\}-[0-9]\{3\}' | head -n 1
}
forget() { rm -rf editor received && cp -a before-kit editor; }
receives() { # PARCEL...
    rm -rf downloads && mkdir downloads && cp "$@" downloads && mv keepers .seized || return 1
    "$SAFELIGHT" --home editor --json receive downloads received >.json
    mv .seized keepers
}
json() { python3 -S -c "import json; j = json.load(open('.json')); print($1)"; }
arrived() { is "$(json '*sorted(j["arrived"])')" "$(printf '%s\n' "$@" | sort | xargs)"; }
asked() { json '*(s["again"] for s in j["series"] if s["again"])'; }
entries() { for parcel; do tar -tf "$parcel"; done | grep /s/; }
start_again() { rm -rf laptop/kits/*/parcels out && mkdir out && forget; }
set_up() {
    found 3 1 && cp -a abroad before-kit && abroad kit camera --out cam.kit --new-no-passphrase &&
        big=$(shoot A001 A001C001.mov 5) && sound=$(shoot S001 ZOOM0001.WAV 5) &&
        memo=$(shoot S002 ZOOM0002.WAV 1) && urgent=$(shoot A002 A002C001.mov 1)
}
that "the_story__has_four_rolls" set_up

order() { # PSEND-1
    start_again && sends out/1 --budget 16M "$urgent" && budget=$(advised --budget) &&
        receives out/1/*[23].bin && arrived "$urgent" && is "$(json 'len(j["rolls"])')" 1 &&
        is "$(asked)" 4-8 && receives out/1/* && arrived "$urgent" "$memo" &&
        yields 0 "j.early_rolls_left == 0 and any(roll.early for roll in j.rolls)" \
            kit send --parcel-size 4MiB --parcels out/2 --budget "$budget" &&
        receives out/2/* && arrived "$urgent" "$memo" "$sound"
}
that "named_rolls__go_first_and_the_advised_budget_fits_the_sound" order

lost_batch() { # PSEND-2
    next=$(json 'j["series"][0]["count"] + 1') && remakes out/3 "$next-" &&
        remakes out/4 "$next-" && diff -r out/3 out/4 &&
        sends out/5 && remakes out/5 "$(advised --again)" && diff -r out/3 out/5 &&
        sends out/6 "$big" && remakes out/6 "$(advised --again)" &&
        forget && receives out/6/* && arrived "$big"
}
that "a_lost_batch__is_made_again_and_needs_no_earlier_one" lost_batch

rotten_entries() { # PSEND-2
    start_again && sends out/1 --budget 5M "$urgent" && entry=$(entries out/1/*1.bin | head -n 1) &&
        flip keepers/*/"$entry" 9000 && remakes out/2 1-3 && flip keepers/*/"$entry" 9000 &&
        receives out/2/* && arrived "$urgent" &&
        with_json 6 kit send --parcels out/3 --again "$big" && heard_kind never-packed --again
}
that "the_twin__has_another_keepers_copy" rotten_entries

another_disk() {
    start_again && mv keepers/3 .away && sends out/1 && mv .away keepers/3 && sends out/2 &&
        forget && receives out/2/* && is "$(json 'len(j["rolls"])')" 0
}
that "another_disk__adds_no_copy_of_a_rolls_entries" another_disk

routes() { # PSEND-3
    start_again && sends out/lost --budget 7M && sends out/disk --courier &&
        sends out/1 --budget 12M && receives out/1/* && arrived "$sound" &&
        remakes out/2 "$(asked)" && diff -r out/lost out/2 &&
        rm out/disk/*-500003.bin && receives out/disk/* && is "$(asked)" 500003 &&
        remakes out/3 500003 && receives out/3/* && is "$(asked)" "" &&
        arrived "$urgent" "$memo" "$sound" "$big"
}
that "a_courier__blocks_no_upload_and_hides_no_loss_until_it_arrives" routes

interrupted() { # PSEND-4: a folder under its temporary name makes the writing of parcel 8 fail.
    start_again && sends out/1 --budget 7M && set -- out/1/*1.bin && mkdir "${1%1.bin}8.tmp" &&
        ! sends out/1 && late=$(shoot S003 ZOOM0003.WAV 1) && sends out/2 &&
        receives out/1/*.bin && find out/2 -type f -size +4M | sort | tail -n +2 >.later &&
        mkdir out/3 && xargs mv -t out/3 <.later && receives out/2/* &&
        arrived "$memo" "$sound" "$late" && receives out/3/* && is "$(asked)" "" &&
        arrived "$memo" "$sound" "$late" "$urgent" "$big"
}
that "an_interrupted_run__overtakes_nothing_and_leaves_no_gap" interrupted

backlog() { # PSEND-1: a kit cannot tell these files from another kit's entries.
    set -- keepers/1/*/s && mkdir -p "$1/00" && seq -f "$1/00/%032g" 60 | xargs truncate -s 64K &&
        last=$(shoot S004 ZOOM0004.WAV 1) && sends out/4 --budget 6M &&
        budget=$(advised --budget) && forget && receives out/4/* && arrived "$last" &&
        entries out/4/* | grep -q /00/000000 && sends out/5 --budget "$budget" &&
        is "$(entries out/4/* out/5/* | grep -c /00/000000)" 120
}
that "a_backlog_of_entries__neither_blocks_the_sound_nor_starves" backlog

rotated_disks() {
    mv keepers/3 .away && clip B001/B001C001.mov 1 &&
        kit offload B001 --to camera --roll B001 --without k3 && mv keepers .others &&
        mkdir keepers && mv .away keepers/3 && start_again && sends out/1 --budget 6M --dry-run &&
        with_json 6 kit send --parcels out/1 --dry-run && heard_kind roll-needs-disks
}
that "an_absent_original__is_reported_only_if_the_budget_reaches_it" rotated_disks
the_end
