#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: `safelight repair` as a person and cron meet it: its options, its last line,
# its exit codes and the next steps that it names. tests/api/test_repair.c has the rules.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
use_seed 1

shard() { pick_files 1 "keepers/$1" -type f -path '*/f/*'; }
ends_with() { # EXIT TEXT [OPTION...]: the last line of standard output begins with TEXT
    want=$1 text=$2
    shift 2
    abroad repair "$@" >.out 2>.heard
    is $? "$want" && cat .out >>.heard && is "$(tail -n 1 .out | cut -c "1-${#text}")" "$text"
}

that the_story__has_a_production found 3 1
clip card/clip.mov 1
that offload__brings_a_card offload card A001

that budget__leaves_the_health_unknown ends_with 7 "health: unknown" --budget 1
that "  and_says_that_it_continues" heard "the next repair continues"
for size in 20GB 20g 1.5T 500MiB; do
    that "budget__accepts_$size" says '"finished":true' \
        abroad --json repair --dry-run --budget $size
done
for size in lots 1.G 5GG -1 99999999P; do
    exits 2 "budget__refuses_$size" abroad repair --budget=$size
done
that budget__counts_in_thousands says '"verified_packs":0' \
    abroad --json repair --dry-run --budget 0.2MB
exits 2 budget__does_not_go_with_lost abroad repair --budget 1G --lost A001
that repair__shows_progress says '"task":"verify"' abroad --progress json repair

rm -f "$(shard 1)"
that dry_run__says_what_it_would_rebuild says "would be rebuilt: 1 shard" abroad repair --dry-run
that repair__rebuilds_it ends_with 0 "health: good"
that "  and_says_so" heard "missing or damaged: 1 shard; rebuilt: 1 shard"
that quiet__prints_nothing_if_all_is_well is "$(abroad -q repair 2>&1)" ""

mv keepers/3 unplugged
that repair__goes_on_without_a_keeper ends_with 0 "health: good"
that "  and_names_it_although_the_health_is_good" heard "keeper 'k3' is unreachable"
that "  and_the_next_step" heard "safelight keeper lost k3"

rm -f "$(shard 1)" "$(shard 2)"
exits 5 lost__is_refused_while_a_keeper_may_return abroad repair --lost A001
that keeper__is_marked_lost abroad keeper lost k3
mv unplugged keepers/3
that repair__reads_no_keeper_that_is_marked_lost ends_with 7 "health: weak"
that "  and_names_the_command_that_does" heard "safelight keeper fill NAME"
mv keepers/3 unplugged
that repair__calls_the_roll_damaged ends_with 4 "health: damaged"
that "  also_when_quiet" says "health: damaged" abroad -q repair
that lost__gives_it_up ends_with 0 "health: good" --lost camera/A001

find keepers -type f >before.txt
echo "what I saw" >text.txt
statement_is_lost() {
    abroad testimony add text.txt --to sound && abroad status &&
        find keepers -type f | grep -vxFf before.txt | xargs rm -f
}
exits 5 lost_entries__is_refused_if_none_is_lost abroad repair --lost-entries
that the_story__loses_a_statement_at_every_keeper statement_is_lost
that repair__calls_its_entries_damaged ends_with 4 "health: damaged"
that "  and_names_the_way_out" heard "repair --lost-entries"
that lost_entries__has_a_dry_run ends_with 0 "health: damaged" --lost-entries --dry-run
that lost_entries__gives_them_up ends_with 0 "health: good" --lost-entries
that repair__remembers_that ends_with 0 "health: good"
that the_story__loses_another_statement statement_is_lost
that repair__reports_the_new_loss ends_with 4 "health: damaged"
that lost_entries__gives_these_up_too ends_with 0 "health: good" --lost-entries

cp -a abroad copy && rm -rf keepers/2 && mkdir keepers/4
that another_home__adds_a_keeper_without_the_given_up_roll \
    "$SAFELIGHT" --home copy keeper add "k4=$work/keepers/4,device=d4"
that the_replaced_keeper__is_marked_lost abroad keeper lost k2
cp -a abroad twin
that status__uses_the_keeper_that_it_just_met says '"level":"unknown","next":"repair"' \
    "$SAFELIGHT" --home twin --json status
that repair__uses_it_at_once ends_with 0 "health: good"
the_end
