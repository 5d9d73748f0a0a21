# SPDX-License-Identifier: GPL-3.0-or-later
"""Events that take a film abroad, and make the receiver's message. wrap_checks.py enters it.

The keepers that are connected during `report` are abroad.
"""
import contextlib
import pathlib

from disk_events import all_, blank_disk, never_added
from life import WITH_WARNINGS, event, require
from model import Message
from stored_rolls import first_shards
from trust import YES


@contextlib.contextmanager
def work_abroad(model):
    """Entries that are written abroad leave no gap in the journal on set."""
    updated = set(model.updated)
    yield
    model.updated = updated


@event
def gather(life, name):
    """All keepers come together for the last time. Each writer sends, and a member repairs."""
    model = life.model
    life.member(name)
    all_(life)
    life.name_disks(name)
    for writer in sorted({roll.home for roll in model.rolls().values() if roll.spooled_for}):
        if writer in model.homes and model.homes[writer].key not in model.stolen:
            life.run(writer, "send")
    view, result = model.view(name), life.run(name, "repair")
    model.spread(name, view, view.writable, spare=int(bool(model.dead)))  # REPAIR-4
    model.learn(name)
    if "health" in result.json and not model.may_miss_entries():
        model.updated = model.members(max(model.sets.values())) & view.writable


@event
def scratch(life, keeper, roll):
    """One shard of one roll is damaged, and its file keeps its name and size."""
    model, machine = life.model, life.machine
    require(model.is_mixed and keeper in model.disks and roll in model.disks[keeper].shards)
    for path in first_shards(machine.listing(machine.disk(keeper)), model.items[roll].name_key):
        machine.spoil_file(keeper, pathlib.Path(path))
        model.damaged_files.add(path)
    life.find_rolls([keeper])
    model.counts["shards damaged"] += 1


@event
def rebuild(life, name, disks, replaced):
    """The administrator makes new keepers from received parcels, and leaves them connected."""
    model = life.model
    require(life.administrator(name).received and model.is_mixed)
    model.plug(())
    with work_abroad(model):
        for disk, old in zip(disks, replaced):
            require(old in model.sets)
            result = life.run(name, "keeper", "add", blank_disk(life, disk), "--replaces", old)
            if disk not in result.got_entries:
                return never_added(life, disk)
            model.sets[disk] = model.sets[old]
            model.replaced.add(old)
            model.homes[name].marked_lost.add(old)
            model.write(name, ("added", disk), result.got_entries, topic="keeper")
            model.learn(name)
            model.counts["keepers made from parcels"] += 1


def has_spare_copy(model, name, roll, view):
    """Counts as for "safe to format". The servers of a life share a host, so they count as one."""
    holders = model.holders(roll) & view.writable - model.homes[name].marked_lost
    return (model.items[roll].is_finished and model.standing(("item", roll), view) == {YES}
            and len(holders - model.servers) + bool(holders & model.servers) > model.need)


@event
def report(life, name, message):
    """The receiver reads the connected keepers. That takes a day, which orders the messages."""
    model = life.model
    require(life.member(name) and model.is_mixed and model.plugged)
    life.new_name(message)
    model.day += 1
    with work_abroad(model):
        life.name_disks(name)
        view, result = model.view(name), life.run(name, "receive", "--report", *WITH_WARNINGS)
    spared = {roll for roll in model.rolls() if has_spare_copy(model, name, roll, view)
              and (model.trustees or model.has_key(name, model.items[roll].locker))}
    life.expect(result.json.get("message_all") or not spared, "yes-withheld",
                f"{name} with {sorted(model.plugged)} makes no message: {result}")
    require(result.json.get("message_all"))
    holdings = {keeper: set(model.disks[keeper].shards) for keeper in model.plugged}
    model.messages[message] = Message(name, result.json["message_all"], model.day, holdings, spared,
                                      result.json.get("warning_messages", []))
    model.counts["wrap: messages"] += 1
