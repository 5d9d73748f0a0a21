#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# Goal of this test: a member's check speaks the verdict that a machine which only writes has
# prepared: keepers prove every shard and every entry, one that lies, lacks something or is away is
# named with what, and the answer is the exit code. Nothing is written to any keeper.
. "$SL_SOURCE/tests/story/tap.sh"
. "$SL_SOURCE/tests/story/vault.sh"
use_seed 1

all_files() { find keepers -type f -printf '%P %s %T@\n' | sort; }
shards() { find "keepers/$1" -type f -size +1M | sort; }
newest_slip() {
    find "keepers/$1" -type f -path '*/s/*' -printf '%T@ %p\n' | sort -rn | head -n 1 |
        cut -d' ' -f2-
}

that "the_story__has_a_production" found 5 3
small_card card
that "offload__brings_a_card" offload card A001

keeps_quiet() { # what was sent when is nobody's business who takes this machine
    on_set status >.said 2>&1 && ! grep -q "verified on " .said &&
        [ -z "$(find . -path '*on-set*' -name 'proved-*')" ]
}
that "status__of_who_only_writes_knows_no_time" keeps_quiet
once() { # each keeper stands once in what machines read
    on_set --json status >.json 2>.err
    python3 -c 'import json
s = json.load(open(".json"))
names = [k["name"] for k in s["keepers"]]
assert names == ["k1", "k2", "k3", "k4", "k5"], names
assert "held" not in s
for k in s["keepers"]:
    assert k["proved"] == 0 and k["waiting"] == 0 and k["answered"] == 0 and not k["away"], k'
}
that "status__lists_each_keeper_once" once
all_files >before
that "check__says_safe" leaves 0 abroad check A001
that "check__names_the_margin" \
    heard "loss of any 2 of the 5 verified keepers"
last() { is "$(tail -n 1 .heard)" "$1"; }
that "check__ends_with_the_order" last "safe to format: camera/A001, if 5 disks are what you said"
that "check__takes_locker_and_roll" leaves 0 abroad check camera/A001
that "check__of_all_rolls" leaves 0 abroad check
all_files >after
that "check__writes_to_no_keeper" cmp before after
that "check__of_what_is_not_there" leaves 3 abroad check A002
that "check__by_who_only_writes_is_refused" leaves 5 on_set check A001
that "status__says_that_it_spot_checked" says ", spot-checked now" abroad status --verbose
that "status__lists_and_reads_everything" leaves 0 abroad status --all
that "status__of_one_roll_lists_nothing_else" leaves 2 abroad status --all A001
that "status__says_when_it_was_proved" says "verified on " abroad status --verbose
json() {
    abroad --json check A001 >.json 2>.err
    python3 -c 'import json
r = json.load(open(".json"))["rolls"][0]
assert r["safe"] and r["said"] and r["whole"] and r["proved"] == 5, r
assert all(k["proved"] and k["proved_shards"] == r["packs"] for k in r["keepers"]), r'
}
command -v python3 >/dev/null && that "check__speaks_json" json
report() { # one kind to standard output, all of them into a folder
    mkdir reports && abroad report camera/A001 --kind json >.json 2>.err &&
        abroad --json report camera/A001 --out reports >.out 2>.err &&
        python3 -c 'import json
report, out = json.load(open(".json")), json.load(open(".out"))
assert report["verdict"]["safe"] and len(report["verdict"]["proved_keepers"]) == 5, report
assert out["safe"] and out["sentence"] == report["verdict"]["sentence"], out
kinds = ("html", "csv", "json", "xlsx")
assert [f["path"] for f in out["files"]] == ["reports/A001." + k for k in kinds]
assert json.load(open("reports/A001.json")) == report'
}
command -v python3 >/dev/null && that "report__has_the_verdict" report
that "report__of_what_is_not_there" leaves 3 abroad report camera/A002
that "report__of_another_kind" leaves 2 abroad report camera/A001 --kind pdf

# --- one lies, in a shard
victim=$(pick_files 1 keepers/2 -type f -path '*/f/*')
cp -p "$victim" kept
chmod u+w "$victim"
printf 'lie' | dd of="$victim" bs=1 seek=70000 conv=notrunc 2>/dev/null
that "check__with_one_liar_is_still_safe" leaves 0 abroad check A001
that "check__names_the_liar" heard "keeper 'k2' holds altered data: 1 shard"
that "check__counts_it_out" heard "loss of any 1 of the 4 verified keepers"
# --- another lacks a slip
gone=$(newest_slip 4)
mv "$gone" slip
that "check__with_three_that_proved_is_not_safe" leaves 7 abroad check A001
that "check__names_who_lacks" \
    heard "keeper 'k4' is missing 1 entry; to refill it, run: safelight keeper fill k4"
that "check__says_what_is_missing" heard "4 keepers on different disks are needed"
mv slip "$gone"
cp -p kept "$victim"
# --- two are away
mv keepers/1 keepers/one
mv keepers/3 keepers/three
that "check__with_two_away_is_not_safe" leaves 7 abroad check A001
that "check__names_who_is_away" heard "keeper 'k1' is unreachable"
kinds() { # for whoever shows a page: a stable word beside each reason, whoever speaks
    mkdir -p few && abroad --json check A001 >.check 2>.err
    abroad --json status A001 >.status 2>.err
    abroad --json report camera/A001 --out few >.report 2>.err
    on_set --json offload card --to camera --roll A002 >.offload 2>.err
    on_set --json offload keepers --to camera --roll A003 >.changed 2>.err # it grows meanwhile
    python3 -c 'import json
at = {n: json.load(open("." + n)) for n in ("check", "status", "report", "offload", "changed")}
assert at["changed"]["exit"] == 4 and at["changed"]["reason_kinds"] == ["card-changed"], at
assert "reasons" not in at.pop("changed")
at["file"] = json.load(open("few/A001.json"))["verdict"]
for name, v in at.items():
    v = v["rolls"][0] if "rolls" in v else v
    assert not v["safe"] and len(v["reasons"]) == len(v["reason_kinds"]), (name, v)
    assert v["reason_kinds"][:3] == ["too-few", "keepers-away", "keepers-away"], (name, v)'
}
command -v python3 >/dev/null && that "json__has_a_word_for_each_reason" kinds
# --- and a third lies: nothing can be made of two
cp -p "$victim" kept
printf 'lie' | dd of="$victim" bs=1 seek=70000 conv=notrunc 2>/dev/null
that "check__of_what_cannot_be_rebuilt_is_damage" leaves 4 abroad check A001
that "check__says_so" heard "cannot be rebuilt from the reachable keepers"
cp -p kept "$victim"
mv keepers/one keepers/1
mv keepers/three keepers/3
that "check__says_safe_again" leaves 0 abroad check A001
# --- entries that belong to no roll rot: they are older than the card
setup_at() { find "keepers/$1" -type f -path '*/s/*' ! -newer card/XDROOT/Clip/A001C002.MXF; }
setup_entries=$(setup_at 1 | wc -l) # the offload that failed above may have left others
rot_setup() {
    setup_at "$1" | while read -r entry; do chmod u+w "$entry" && flip "$entry" 30000; done
}
journal() { # EXIT KEY: every entry of the setup is counted under KEY, and against k2
    abroad --json check >.json 2>.err
    python3 -c 'import json, sys
out = json.load(open(".json"))
found = out["journal"]
assert out["exit"] == int(sys.argv[1]) and found[sys.argv[2]] == int(sys.argv[3]) > 0, out
assert found["keepers"][1]["lied_slips"] == int(sys.argv[3]), found' "$@" "$setup_entries"
}
on_set send >.said 2>&1
rot_setup 2
that "check__of_all_names_a_keeper_with_a_rotten_setup" says "keeper 'k2' lied" abroad check
rot_setup 4
command -v python3 >/dev/null && that "check__of_all_fails_for_a_weak_setup" journal 7 weak_entries
for n in 1 3 5; do rot_setup $n; done
command -v python3 >/dev/null && that "check__of_all_has_a_copy_of_the_setup" journal 7 weak_entries
rm abroad/productions/film/seen/remembered.age # and the bundles rot too
find keepers -type f -path '*/s/*' | while read -r entry; do
    chmod u+w "$entry" && flip "$entry" 30001
done
lost_setup() {
    abroad --json check | python3 -c 'import json, sys
out = json.load(sys.stdin)
assert out["exit"] == 4 and out["journal"]["lost_entries"] >= int(sys.argv[1]), out
' "$setup_entries"
}
that "check__of_all_fails_for_a_lost_setup" lost_setup
the_end
