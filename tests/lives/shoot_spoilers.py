# SPDX-License-Identifier: GPL-3.0-or-later
"""Shows that each check of a shoot can fail: from the second day on, one command misbehaves."""
import copy
import dataclasses
import pathlib

from shoot_user import Plan, User
from shoot_world import ABROAD
from spoilers import amend, pretend

PLAN = Plan(days=5, days_per_set=3)
NO_ROLLS = {"count": 0, "numbers": []}


def rotation(**fields):
    return amend(lambda report: report["rotation"].update(fields))


def miscount(source, target):
    def change(report):
        for row in report["rotation"]["disks"]:
            row[source], row[target] = 0, row[source] + row[target]
    return amend(change)


def take_all(report):
    advice = report["rotation"]
    advice["take"] = [row["name"] for row in advice["disks"] if row["place"] == "connected"]


def ask_for_member(report):
    advice = report["rotation"]
    advice["update"], advice["fill"] = [], advice["update"]


def write_zeros(machine, run, arguments):
    """The new shards have the right names and sizes."""
    media = pathlib.Path(machine.place(""))
    before = set(media.glob("*/*/f/*/*"))
    result = run(arguments)
    for shard in set(media.glob("*/*/f/*/*")) - before:
        zeros = bytes(shard.stat().st_size)
        shard.unlink()
        shard.write_bytes(zeros)
    return result


def fill_new_disk(machine, run, arguments):
    """One disk of the new set joins the old one."""
    disk = next(one for one in arguments if one.startswith("c2="))
    run(["keeper", "add", disk, "--yes"])
    return run([one for one in arguments if one != disk])


def with_budget(budget):
    return lambda machine, run, arguments: run([budget if one.endswith("KiB") else one
                                                for one in arguments])


# The kind of fault: the command, and its misbehaviour. The first group shows within a day or two.
QUICK = {
    "crash": ("offload", lambda machine, run, arguments: (-11, "", "")),
    "card-refused": ("offload", pretend(7)),
    "safe-too-early": ("offload", amend(lambda report: report.update(proved=3))),
    "no-advice": ("offload", amend(lambda report: report.pop("rotation"))),
    "rolls-left-out": ("offload", rotation(rolls=1)),
    "copies-untrue": ("offload", miscount("lacks", "verified")),
    "false-alarm": ("offload", miscount("verified", "lacks")),
    "raid-untrue": ("offload", rotation(at_risk=NO_ROLLS)),
    "room-untrue": ("offload", rotation(cards_left=4)),
    "card-lost": ("status", rotation(take=[], bring=[])),
}
ALL = QUICK | {
    "table-untrue": ("status", amend(lambda report: report["copies"]["cards"].pop())),
    "disks-gathered": ("status", amend(take_all)),
    "advice-impossible": ("status", rotation(bring=["a1", "b1", "c1"])),
    "disk-behind-unnamed": ("offload", rotation(update=[])),
    "step-refused": ("send", pretend(6, verb="send")),
    "advice-endless": ("send", pretend(verb="send")),
    "kit-cannot-update": ("status", amend(ask_for_member)),
    "copy-useless": ("send", write_zeros),
    "full-without-warning": ("offload", rotation(few_cards_left=False)),
    "full-set-neglected": ("status", rotation(update=[])),
    "sets-mixed": ("keeper", fill_new_disk),
}
NIGHTLY = {
    "budget-exceeded": ("send", with_budget("1GB")),
    "needless-warning": ("send", amend(lambda report: report.update(warning_messages=[{}]))),
    "needless-request": ("receive", amend(lambda report: report["series"][0].update(again="3"))),
    "arrival-untrue": ("receive", amend(lambda report: report.update(arrived=[]))),
    "day-not-abroad": ("receive", pretend(verb="receive")),
}


def play(machine, spoilers):
    """Yields each kind of fault, and whether it was found while its spoiler was at work."""
    plan = dataclasses.replace(PLAN, sends=spoilers is NIGHTLY)
    start, honest = User(machine, plan), machine.execute
    start.set_up()
    start.live_one_day()
    start.was_warned = False
    snapshot = machine.snapshot()
    for kind, (command, spoiled) in spoilers.items():
        def execute(home, arguments, typed):
            if arguments[0] != command or home == ABROAD.home:
                return honest(home, arguments, typed)
            return spoiled(machine, lambda changed: honest(home, changed, typed), arguments)

        machine.roll_back(snapshot)
        machine.execute = execute
        user = copy.deepcopy(start)
        user.world.stop_at = kind
        yield kind, kind in user.shoot().keys() - start.world.faults.keys()
