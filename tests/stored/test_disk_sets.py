#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Readers that know nothing of sets restore rolls from two sets, and from disks that a kit updated.

The reader is the script of docs/reference/recover.md or, with an option, an earlier release. A
shoot which that release began must also go on with this program (SHOOT-2, SHOOT-7, SHOOT-9). The
release must not restore a roll of format 2 in part with exit code 0. Prints TAP.
"""
import argparse
import contextlib
import dataclasses
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

TOP = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(TOP / "tests/lives"))
import shoot_checks as checks  # noqa: E402
from shoot_machine import new_machine  # noqa: E402
from shoot_user import Plan, User  # noqa: E402
from shoot_world import ADMIN, ON_SET, SAFE_PLACE, Stuck  # noqa: E402

RELEASE = "fe8bb141"


def restore_by_page(world, rolls, disks):
    machine, page = world.machine, (TOP / "docs/reference/recover.md").read_text("utf-8")
    commands, script = (re.search(f"```{name}\n(.*?)```", page, re.S)[1]
                        for name in ("sh", "python"))
    (machine.files / "recover.py").write_text(script)
    shutil.rmtree(machine.out)
    machine.out.mkdir()
    done = subprocess.run(
        ["sh", "-ec", commands], cwd=machine.files, capture_output=True, text=True,
        env={"PATH": "/usr/bin:/bin", "DEST": machine.out,
             "KEEPERS": " ".join(map(machine.disk, disks)),
             "VAULT": machine.home("abroad") + "/productions/film/vault.txt"})
    missing = checks.not_restored(world, rolls)
    world.expect(not missing, "card-lost", f"{missing} from {disks}: {done.stderr}")
    world.expect(rolls < world.rolls or done.returncode == 0, "false-alarm", done.stderr)
    world.expect(len(os.listdir(machine.out)) == len(rolls), "zeros-written", f"from {disks}")
    for roll in world.rolls - rolls if world.sets[disks[0]] == 2 else ():
        world.expect(done.returncode and f"{roll}': left out" in done.stderr, "rolls-left-out",
                     f"{roll} is not named: {done.stderr}")


def read_both_sets(user, release):
    """Each set is read from the k disks that missed the most offloads, and then both together."""
    world, missed = user.world, []
    user.set_up()
    while world.day < user.plan.days:
        missed += [(disk, world.day + 1) for disk in world.at(SAFE_PLACE)]
        user.live_one_day()
    for key in user.keys:
        user.update_disks(key)
    groups = []
    for number in (1, 2):
        updated = sorted({disk for disk, day in missed if world.sets[disk] == number
                          and f"A{day:03}" in map(str, world.held(disk))})[:world.need]
        world.insist(len(updated) == world.need, "nothing-updated", f"in set {number}")
        groups.append((world.rolls_of(updated[0]), updated))
    for rolls, disks in [*groups, (world.rolls, groups[0][1] + groups[1][1])]:
        if release:
            world.machine.program = release
            checks.check_restore(world, rolls, disks, "card-lost")
        else:
            restore_by_page(world, rolls, disks)


@contextlib.contextmanager
def using_release(user, release):
    machine, plan, program = user.world.machine, user.plan, user.world.machine.program
    machine.program, user.plan = release, dataclasses.replace(plan, options=("--without",))
    yield
    machine.program, user.plan = program, dataclasses.replace(plan, mishap="an upgrade")
    del user.world.faults["no-advice"]


def go_on_with_disk_behind(user, release):
    """The kit's packing lists lack what it needs to update the disk that returns on day 3."""
    with using_release(user, release):
        user.set_up()
        user.live_one_day()
        user.live_one_day()
    user.shoot()


def go_on_with_full_disks(user, release):
    """No disk has room for even one entry."""
    world = user.world
    with using_release(user, release):
        user.set_up()
        for _ in range(3):
            user.live_one_day()
            for disk in user.brought:
                world.must(ADMIN, "keeper", "fill", disk, disks=world.at(SAFE_PLACE) | {disk})
    for disk in world.at(ON_SET) | world.at(SAFE_PLACE):
        world.machine.resize(disk, world.machine.used_bytes(disk))
    user.was_warned = True  # That release gives no warning.
    user.shoot()


def misjudged_rolls(program, release, top):
    """Returns the commands whose exit code breaks promise 3 of compatibility.md."""
    def run(who, *words, home="home"):
        return subprocess.run([who, "--home", home, *words], cwd=top, capture_output=True,
                              stdin=subprocess.DEVNULL).returncode

    deep = top.joinpath("LONG", "M", *["0" * 200] * 4)  # Long names end a part early.
    for folder in (deep, top / "SMALL", *(top / name for name in "REUSE a b c parcels".split())):
        folder.mkdir(parents=True)
    for number in range(2500):
        (deep / f"{number}.DNG").touch()
    (top / "SMALL/S.MP4").write_text("small")
    (top / "LONG/Z.MP4").write_bytes(os.urandom(5_000_000))
    shutil.copy2(top / "LONG/Z.MP4", top / "REUSE/R.MP4")
    run(release, "init", "film", "--no-passphrase", "--need", "1", "--locker", "camera",
        *(f"--keeper={disk}={top / disk},device={disk}" for disk in "ab"))
    run(program, "home", "abroad", "--out", "spare-key", "--new-no-passphrase")
    shutil.copytree(top / "home", top / "writer")
    wrong = [roll for roll in ("SMALL", "LONG")
             if run(program, "offload", roll, "--to", "camera", "--roll", roll, home="writer")]
    # PART-29. This comes before the roll with reused packs, which would fail these too.
    wrong += [words[0] for words in (["repair"], ["send", "--parcels", "parcels"],
                                     ["keeper", "add", f"c={top / 'c'},device=c"])
              if run(release, *words) not in (4, 6)]
    if run(program, "offload", "REUSE", "--to", "camera", "--roll", "REUSE", home="writer"):
        wrong.append("REUSE")
    for number, (what, code) in enumerate({"camera/SMALL": 0, "camera/LONG": 4, "camera/REUSE": 4,
                                           "camera/LONG/Z.MP4": 4, "camera": 4}.items()):
        if run(release, "restore", what, f"out{number}") != code:
            wrong.append(what)
    return wrong


def find_release(options):
    if not options.build_in:
        return options.release
    if not shutil.which("git") or subprocess.call(["git", "-C", TOP, "cat-file", "-e", RELEASE]):
        print("1..0 # SKIP this copy has no history")
        sys.exit(0)
    return subprocess.check_output([TOP / "bench/release", RELEASE, options.build_in],
                                   text=True).strip()


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    add = parser.add_argument
    add("program", type=os.path.abspath)
    add("--release", type=os.path.abspath, metavar="PROGRAM", help="the program of that release")
    add("--build-in", type=os.path.abspath, metavar="FOLDER", help="build it from the history")
    add("-v", "--verbose", action="store_true", help="print each command")
    options = parser.parse_args()
    release = find_release(options)
    stories = {"restores_both_sets_from_updated_disks": (read_both_sets, 4, 2)}
    if release:
        stories["is_followed_with_a_disk_behind"] = (go_on_with_disk_behind, 7, 5)
        stories["is_followed_with_full_disks"] = (go_on_with_full_disks, 6, 4)
    results = []
    for name, (story, days, days_per_set) in stories.items():
        for need in (1, 2):
            with new_machine(options.program, options.verbose) as machine:
                user = User(machine, Plan(days, days_per_set, need, disks=2 * need + 1))
                with contextlib.suppress(Stuck):
                    story(user, release)
            results.append(not user.world.faults)
            print("ok" if results[-1] else "not ok", len(results),
                  f"- {'release' if release else 'recover'}__{name}_at_k_{need}", flush=True)
            for kind, details in user.world.faults.items():
                print(f"# {kind} on", *details.split())
    if release:
        with tempfile.TemporaryDirectory(dir=os.getenv("TMPDIR", "/var/tmp")) as top:
            wrong = misjudged_rolls(options.program, release, pathlib.Path(top))
        results.append(not wrong)
        print("not ok" if wrong else "ok", len(results),
              "- release__restores_small_rolls_and_fails_for_long_ones", *wrong)
    print(f"1..{len(results)}")
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
