#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The script of docs/reference/recover.md restores rolls from two sets, and from disks that a kit
updated (SHOOT-2, SHOOT-7, SHOOT-9). Prints TAP.
"""
import argparse
import contextlib
import os
import pathlib
import re
import shutil
import subprocess
import sys

TOP = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(TOP / "tests/lives"))
import shoot_checks as checks  # noqa: E402
from shoot_machine import new_machine  # noqa: E402
from shoot_user import Plan, User  # noqa: E402
from shoot_world import SAFE_PLACE, Stuck  # noqa: E402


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


def read_both_sets(user):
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
        restore_by_page(world, rolls, disks)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    add = parser.add_argument
    add("program", type=os.path.abspath)
    add("-v", "--verbose", action="store_true", help="print each command")
    options = parser.parse_args()
    results = []
    for need in (1, 2):
        with new_machine(options.program, options.verbose) as machine:
            user = User(machine, Plan(4, 2, need, disks=2 * need + 1))
            with contextlib.suppress(Stuck):
                read_both_sets(user)
        results.append(not user.world.faults)
        print("ok" if results[-1] else "not ok", len(results),
              f"- recover__restores_both_sets_from_updated_disks_at_k_{need}", flush=True)
        for kind, details in user.world.faults.items():
            print(f"# {kind} on", *details.split())
    print(f"1..{len(results)}")
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
