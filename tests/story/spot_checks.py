#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""What `status` knows of each disk: large rolls with gaps (SHOOT-11), disks that are elsewhere
(SHOOT-4, SHOOT-5, SHOOT-6), and sets that are stored away (SHOOT-9). Prints TAP.

usage: spot_checks.py SAFELIGHT BENCH_ROLLS
"""
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import traceback

SAFELIGHT, BENCH_ROLLS = map(os.path.abspath, sys.argv[1:3])


def run(command, home="admin", code=0):
    done = subprocess.run([SAFELIGHT, "--home", home, *command.split()], text=True, check=False,
                          capture_output=True, stdin=subprocess.DEVNULL,
                          env={**os.environ, "HOME": os.getcwd() + "/nobody", "LC_ALL": "C.UTF-8"})
    assert done.returncode == code, done
    return done


def status(options="", home="admin"):
    return json.loads(run("--json status " + options, home).stdout)


def new_disks(names, prefix=""):
    for name in names:
        os.mkdir(name)
    return " ".join(f"{prefix}{name}={os.path.abspath(name)},device={name}" for name in names)


def connect_only(names):
    for disk in [*pathlib.Path().glob("?"), *pathlib.Path().glob("drawer/shut/?")]:
        disk.rename(disk.name if disk.name in names else "drawer/shut/" + disk.name)


def offload(roll, options="", home="admin"):
    os.mkdir(roll)
    pathlib.Path(roll, "CLIP.BIN").write_bytes(os.urandom(3000))
    run(f"offload {roll} --to camera --roll {roll} {options}", home)


def shards(disks):
    return sorted(pathlib.Path().glob(f"[{disks}]/*/f/*/*"))


def large_roll(number):
    """Returns its shards, of which there are too many to be asked for one by one."""
    before = set(shards("abc"))
    subprocess.run([BENCH_ROLLS, "cam.kit", str(number), "1", "4", "64", "linked"], check=True)
    return sorted(set(shards("abc")) - before)


def holders(report, index=0):
    """Returns the verified, copied, lacking and unknown disks of a roll, and its fate in a raid."""
    roll = report["rolls"][index]
    return (*("".join(roll[key + "_at"]) for key in ("verified", "copied", "lacking", "unknown")),
            roll["survives_raid"])


def raid_here(report):
    return next(("".join(raid["keepers"]), raid["suffice"]) for raid in report["copies"]["raids"]
                if raid["what"] == "machine")


def deleted_roll__is_found_among_others():
    first, _ = large_roll(1), large_roll(2)
    for shard in first:
        shard.unlink()
    report = status()
    assert (report["health"]["level"], report["health"]["rolls"]) == ("damaged", 1), report
    assert (holders(report, 0)[2], holders(report, 1)[0]) == ("abc", "abc")
    connect_only("ab")
    assert holders(status()) == ("", "", "abc", "", "no")


def one_lost_shard__is_remembered_until_a_listing_finds_it():
    shard = large_roll(1)[0]
    shard.rename("aside")
    for options in "--all", "", "":
        assert holders(status(options))[:3] == ("bc", "", "a")
    os.rename("aside", shard)
    for options in "--all", "":
        assert holders(status(options))[0] == "abc"


def any_gap__is_found_by_a_quick_fill():
    """These shards are not real, so only a dry run can count them (AWAY-6)."""
    for shard in large_roll(1)[:3]:
        shard.rename("aside")
        assert json.loads(run("--json keeper fill a --quick --dry-run").stdout)["shards"] == 1
        os.rename("aside", shard)


def gaps_at_every_disk__ask_for_a_repair_and_not_for_giving_up():
    large_roll(1)
    for disk in "abc":
        shards(disk)[0].unlink()
    listed, health = status("--all")["health"], status()["health"]
    assert listed["level"] == "damaged" or (health["level"], health["next"]) == ("weak", "repair")


def disk_that_a_kit_updates__is_unknown_then_lacking_then_copied():
    connect_only("ab")
    offload("A1", "--kit cam.kit --without c", "crew")
    assert holders(status()) == ("ab", "", "", "c", "unknown")
    assert raid_here(status("--kit cam.kit", "crew")) == ("ab", False)
    connect_only("ac")
    report = status()
    assert holders(report) == ("ab", "", "c", "", "yes") and raid_here(report) == ("ac", True)
    assert report["rotation"]["fill"] == ["c"] and ": safe\n" in run("status -v").stdout
    # These older keys count only the keepers that answer.
    assert not report["rolls"][0]["safe_by_lists"]
    assert (report["raids"][0]["left"], report["raids"][0]["suffice"]) == (0, False)
    assert run("status").stderr == ""
    assert raid_here(status("--kit cam.kit", "crew")) == ("ac", True)
    run("send --kit cam.kit", "crew")
    assert holders(status())[:3] == ("ab", "c", "")
    connect_only("ab")
    report = status()
    assert holders(report) == ("ab", "c", "", "", "unknown")
    assert [one["what"] for one in report["copies"]["raids"] if "uncertain" in one] == ["machine"]


def own_update_or_fill__is_remembered_without_another_status():
    for index, command in enumerate(("send", "keeper fill c --quick")):
        connect_only("ab")
        offload(f"A{index}", "--without c")
        report = status()
        assert holders(report, index)[2:] == ("c", "", "no") and not raid_here(report)[1]
        known = status("--known")
        assert known["rotation"]["at_risk"]["count"] == 1 and "health" not in known
        connect_only("ac")
        status()
        run(command)
        connect_only("ab")
        assert holders(status(), index) == ("abc", "", "", "", "yes")


def safe_place__is_not_told_to_gather_or_buy_disks():
    offload("A1")
    connect_only("c")
    report = status()
    assert report["health"]["copies_elsewhere"] and report["copies"]["after_dead_disk"] == "away"
    assert report["next"] == []
    run("keeper lost a")
    run("keeper lost b")
    report = status()
    assert not report["health"]["copies_elsewhere"]
    assert report["copies"]["after_dead_disk"] == "nowhere"
    assert report["health"]["next"] == "add-keeper"


def disk_that_fails__is_not_elsewhere():
    offload("A1")
    folder = pathlib.Path("c", status()["keepers"][2]["folder"])
    folder.rename("aside")
    folder.touch()
    assert "'c'" in run("status").stderr and status()["copies"]["keepers"][2]["place"] == "here"
    assert holders(status()) == ("ab", "", "", "c", "no")


def full_set__is_stored_away_and_repaired_alone():
    offload("A1")
    run("repair")
    run("keeper add --new-set " + new_disks("def"))
    connect_only("def")
    offload("A2")
    run("repair")
    report = status()
    assert report["health"]["level"] == "good" and report["health"]["unreachable"] == []
    assert [disk["name"] for disk in report["health"]["stored"]] == list("abc")
    assert [(roll["set"], roll["safe_by_lists"], roll["survives_raid"])
            for roll in report["rolls"]] == [(1, False, "yes"), (2, True, "no")]
    assert report["next"] == [] and run("status").stderr == ""
    assert "not checked" in run("check").stderr
    run("check A1", code=7)
    connect_only("abc")
    assert json.loads(run("--json repair").stdout)["health"]["omits_later_sets"]
    for shard in shards("ab"):
        shard.unlink()
    status()
    connect_only("def")
    assert status()["health"]["level"] == "weak"
    connect_only("c")
    run("keeper lost a")
    run("keeper lost b")
    assert status()["health"]["command"].endswith("--replaces a")


def main():
    cases = [case for name, case in globals().items() if "__" in name[1:-2] and callable(case)]
    for number, case in enumerate(cases, 1):
        with tempfile.TemporaryDirectory(dir=os.environ.get("SL_STORY_DIR", "/var/tmp")) as folder:
            os.chdir(folder)
            os.makedirs("drawer/shut")
            run("init film --no-passphrase --need 1 --locker camera " +
                new_disks("abc", "--keeper "))
            run("home abroad --out=spare-key --new-no-passphrase")
            run("kit camera --out cam.kit --new-no-passphrase")
            try:
                case()
                print(f"ok {number} - {case.__name__}")
            except AssertionError:
                print(f"not ok {number} - {case.__name__}")
                print("# " + traceback.format_exc().replace("\n", "\n# "))
    print(f"1..{len(cases)}")


main()
