# SPDX-License-Identifier: GPL-3.0-or-later
"""Events that take a film abroad, and make the receiver's message. wrap_checks.py enters it.

The keepers that are connected during `report` are abroad.
"""
import contextlib
import pathlib

from disk_events import all_, blank_disk, never_added
from life import WITH_WARNINGS, event, require
from parcel_events import pack, receive
from stored_rolls import first_shards
from trust import YES
from work_events import new_card
from wrap_reports import Message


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
def carry(life, name, staying):
    """All other disks go abroad. These stay, if their set has a spare copy abroad without them."""
    model = life.model
    disks = model.disks.keys() - model.servers - life.member(name).marked_lost
    model.abroad = {disk for disk in disks if disk not in staying
                    or len(model.members(model.sets[disk]) & disks - set(staying)) <= model.need}
    here(life)


@event
def here(life, servers=""):
    """Connects the disks that have stayed, and these servers."""
    model = life.model
    model.plug(model.disks.keys() - model.abroad - model.servers | model.servers & set(servers))


@event
def second_film(life, owner, disk):
    """A key folder, which may be a stranger's, stores another film on this disk."""
    model, machine = life.model, life.machine
    require(model.is_mixed and disk in model.disks.keys() - model.servers)
    life.new_name("short")
    (machine.files / "short").mkdir()
    for command in (["init", "short", "--no-passphrase", "--need", 1, "--locker", "camera",
                     "--keeper", f"one={machine.place(disk)},device=one",
                     "--keeper", f"two={machine.files}/short,device=two"],
                    ["offload", new_card(life, "S1"), "--to", "camera", "--roll", "S1",
                     "--production", "short"]):
        result = machine.run(owner, command, {disk: disk})
        life.expect(result.got_entries, "cannot-play", f"{command[0]} by {owner}: {result}")
    model.other_films[disk] = owner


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
def scratch_abroad(life, roll, count):
    """So many copies abroad are damaged, if the card can still be read on one side."""
    model = life.model
    holders = model.holders(roll) - model.servers
    victims = sorted(holders & model.abroad)[:int(count)]
    require(max(len(holders - model.abroad), len(holders & model.abroad) - len(victims))
            >= model.need)
    for disk in victims:
        scratch(life, disk, roll)


@event
def rebuild(life, name, disks, replaced):
    """The administrator makes new keepers from received parcels, and leaves them connected."""
    model = life.model
    require(life.administrator(name) and model.is_mixed and set(replaced) <= model.sets.keys())
    model.plug(model.abroad & model.members(model.sets[replaced[0]]))
    with work_abroad(model):
        for disk, old in zip(disks, replaced):
            result = life.run(name, "keeper", "add", blank_disk(life, disk), "--replaces", old)
            if disk not in result.got_entries:
                return never_added(life, disk)
            model.sets[disk] = model.sets[old]
            model.abroad.add(disk)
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


def spared_rolls(model, name, sets, view):
    """A report has one number of spare copies and one bit for the key, for all its sets' cards."""
    read = {roll for roll, item in model.rolls().items() if item.set in sets and item.is_finished
            and len(model.holders(roll) & model.plugged.keys()) >= model.need}
    opens_all = model.trustees or all(model.has_key(name, model.items[one].locker) for one in read)
    is_spared = all(has_spare_copy(model, name, roll, view) for roll in read)
    return read if opens_all and is_spared else set()


@event
def report(life, name, message):
    """The receiver reads the connected keepers."""
    model = life.model
    require(life.member(name) and model.is_mixed and model.plugged)
    life.new_name(message)
    with work_abroad(model):
        life.name_disks(name)
        view, result = model.view(name), life.run(name, "receive", "--report", *WITH_WARNINGS)
    sets = {model.sets[keeper] for keeper in model.plugged} - {0}
    spared = spared_rolls(model, name, sets, view)
    life.expect(result.json.get("message_all") or not spared, "yes-withheld",
                f"{name} with {sorted(model.plugged)} makes no message: {result}")
    require(result.json.get("message_all"))
    model.messages[message] = Message(
        len(model.messages), name, result.json["message_all"], model.day, sets=sets, spared=spared,
        holdings={keeper: set(model.disks[keeper].shards) for keeper in model.plugged},
        phrases={person for person in model.phrases
                 if model.plugged.keys() <= model.stored_at(("phrase", person))},
        warnings=result.json.get("warning_messages", []))
    model.counts["wrap: reports"] += 1


@event
def post(life, sender, receiver, message):
    """The sender uploads parcels, and the receiver answers them."""
    model = life.model
    life.new_name(message)
    pack(life, sender)
    with work_abroad(model):
        receive(life, receiver)
    text = next(iter(model.series.values())).message
    require(text)
    model.messages[message] = Message(len(model.messages), receiver, text, model.day, True)
    model.counts["wrap: parcel messages"] += 1
