#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# A guided offload goes on to update the returned disk, and an unfinished offload is discarded by
# its time. evening.py explains the scripts.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
. "$SL_SOURCE/tests/story/result.sh"

evening() { # EXIT CARD ROLL [OPTION]... <SCRIPT
    expected=$1
    shift
    python3 "$SL_SOURCE/tests/story/evening.py" "$SAFELIGHT" "$@" --update-disks --json >.json
    is $? "$expected" && : >.heard
}
safe_evening() { # CARD ROLL
    evening 0 "$@" <<END
pull-card   | -  | yes
return-card | $1 | yes
$2 0
eject       | -  | no
END
}
stopped_evening() { # CARD ROLL
    evening 7 "$@" <<END
pull-card | $1 | stop
$2 7
END
}

that "the_story__has_a_production" found 3 1
for card in one two three; do clip $card/CLIP/C0001.MXF 1; done
exits 2 "update__needs_a_guided_offload" on_set offload one --to camera --roll A1 --update-disks

mv keepers/3 away
that "first_card__stops" stopped_evening one A001
that "  without_an_update" result_has "not hasattr(j, 'update') and len(j.unfinished_times) == 1"
that "  and_again_under_another_name" stopped_evening two A002
find on-set -name '*.state' -exec touch -d @1700000000 {} +
that "status__lists_each_time" yields 0 "j.unfinished_times == [1700000000] * 2" on_set status
that "  and_names_the_command" says "offload --forget-at 1700000000" on_set status
exits 2 "forget_at__needs_a_number" on_set offload --forget-at A001
exits 3 "forget_at__knows_no_other_time" on_set offload --forget-at 1700000001
that "forget_at__has_a_dry_run" yields 0 "j.dry_run" on_set offload --forget-at 1700000000 --dry-run
exits 3 "forget_at__keeps_a_run_of_another_name" on_set offload --forget-at 1700000000 --forget A003
for left in 1 0; do
    if [ $left = 1 ]; then set -- --forget A002; else set --; fi
    that "forget_at__discards_one_run" \
        yields 0 "j.forgot_at == 1700000000" on_set offload --forget-at 1700000000 "$@"
    that "  and_leaves_$left" yields 0 "len(j.unfinished_times) == $left" on_set status
done

cp -a on-set keepers away .person/ && mv away keepers/3
that "one_card__gets_an_early_verdict" safe_evening three A003
that "  and_the_disk_is_updated" result_has "j.safe and j.update.finished
    and j.unfinished_times == [] and j.rotation.update == []
    and {d.name: d.rolls for d in j.update.updated}['k3'] == 2"
that "  and_the_forgotten_rolls_are_verified" \
    yields 0 "[c.copies for c in j.copies.cards] == [['verified'] * 3] * 3" on_set status

# SAFE-34: the update's first shard overwrites tonight's.
counterfeit() {
    rm -r on-set keepers && mv .person/on-set .person/keepers . && mv .person/away keepers/3 &&
        cc -D_GNU_SOURCE -shared -fPIC -o fake.so "$SL_SOURCE/tests/story/counterfeit_disk.c" &&
        (export LD_PRELOAD="$work/fake.so" COUNTERFEIT=/keepers/3/ && evening 7 three A003) <<END
pull-card   | -     | yes
return-card | three | yes
A003 0
A003 7
END
}
that "counterfeit_disk__withdraws_the_verdict" counterfeit
that "  and_fails_the_update" result_has "not getattr(j, 'safe', False) and not j.update.finished
    and j.update.error_message.kind == 'counterfeit'"

# A card of more than one part, killed after the first.
has_list() { [ -n "$(find on-set -name '*.list')" ]; }
killed() {
    rm -r abroad on-set keepers && found 2 1 && mkdir long && truncate -s 900M long/C0001.MXF ||
        return 1
    "$SAFELIGHT" --home on-set offload long --to camera --roll A004 </dev/null &
    child=$!
    wait_until "$child" has_list && kill -KILL "$child"
    wait "$child"
    yields 0 "[(r.finished, r.forgotten) for r in j.parcel_rolls] == [(False, False)]" on_set status
}
if long_form; then
    that "long_card__is_killed" killed
    that "  and_forgotten" on_set offload --forget A004
    that "status__knows_that" yields 0 "j.parcel_rolls[0].forgotten" on_set status
    that "its_beginning__is_packed_without_a_warning" \
        yields 0 "j.rolls[0].packed > 0 and not said('roll-incomplete')" \
        on_set send --parcels parcels --budget 20M
fi
the_end
