# SPDX-License-Identifier: GPL-3.0-or-later
"""Events of disks, and their upkeep. Each disk is a letter, so `only:abc` names three."""
import contextlib
import os
import shlex
import string

from answer_events import all_listed, confirm, decide
from checks import health_is_true
from life import event, require
from model import Disk
from questions import open_questions

ADVICE_STEPS = 30


@event
def only(life, disks=""):
    life.model.plug(disks)


@event
def all_(life):
    life.model.plug(life.model.disks)


@event
def away(life, disks):
    life.model.plug((life.model.plugged.keys() | life.model.blank) - set(disks))


@event
def back(life, disks):
    life.model.plug(life.model.plugged.keys() | life.model.blank | set(disks))


@event
def swap(life, one, other):
    """Two disks are mounted in each other's place, until any disk is plugged in or out."""
    plugged = life.model.plugged
    require(one in plugged and other in plugged)
    plugged[one], plugged[other] = plugged[other], plugged[one]


@event
def dead(life, disks):
    for disk in life.model.disks.keys() & set(disks):
        del life.model.disks[disk]
        life.model.dead.add(disk)
    back(life, "")


@event
def rot(life, disk, everything=""):
    """`rot:a` damages the shards; `rot:a,all` the entries too; `rot:a,gone` deletes both."""
    require(disk in life.model.disks)
    life.machine.spoil(disk, "fs" if everything else "f", delete=everything == "gone")
    life.model.disks[disk].shards.clear()
    if everything:
        life.model.disks[disk].records.clear()
        life.model.rotten.add(disk)
    for home in life.model.homes.values():
        home.unnoticed_rot.add(disk)


@event
def lost(life, home, disks, alive=""):
    """Marks those of the disks that are dead; `lost:ed,v,alive` one that only seems to be."""
    require(life.owner(home).is_kit or life.member(home))
    for disk in sorted(set(disks) & (life.model.sets.keys() if alive else life.model.dead)):
        if life.run(home, "keeper", "lost", disk).ok:
            life.model.homes[home].marked_lost.add(disk)
            life.model.homes[home].inbox.see({disk}, is_sure=False)
            life.model.homes[home].unnoticed_rot.discard(disk)


def blank_disk(life, disk):
    """Plugs in a new disk, and returns the argument that makes it a keeper."""
    life.new_name(disk)
    life.model.disks[disk] = Disk(disk)
    life.model.plugged[disk] = disk
    if life.model.sets.setdefault(disk, 1) == 0:
        return life.machine.new_server(disk)
    os.mkdir(life.machine.disk(disk))
    return f"{disk}={life.machine.place(disk)},device={disk}"


def never_added(life, disks):
    dead(life, disks)
    for disk in disks:
        del life.model.sets[disk]


def set_in_use(life, home):
    with life.trial():
        return life.run(home, "status").json["rotation"]["set"]


@event
def add(life, home, disk, replaced=""):
    model = life.model
    life.administrator(home)
    view = model.view(home)
    result = life.run(home, "keeper", "add", blank_disk(life, disk),
                      *(["--replaces", replaced] if replaced else []))
    if disk not in result.got_entries:
        return never_added(life, disk)
    if replaced:  # AWAY-5
        model.replaced.add(replaced)
        model.homes[home].marked_lost.add(replaced)
        model.homes[home].unnoticed_rot.discard(replaced)
    if model.is_mixed and disk not in model.servers:
        model.sets[disk] = model.sets.get(replaced) or set_in_use(life, home)
    model.write(home, ("added", disk), result.got_entries, topic="keeper")
    model.learn(home)
    if result.ok:
        model.spread(home, view, disk, spare=0)
    with enough_old_keepers(life, home, view) as more:
        if more:
            announce(life, home, disk, result)


@contextlib.contextmanager
def enough_old_keepers(life, home, view):
    """Connects just enough others that more than half, and more than k, learn of new keepers."""
    model = life.model
    plugged, blank, more = model.plugged, model.blank, set()
    known = model.trusted_keepers(view) - model.homes[home].marked_lost
    for number in range(model.first_open_set(view.seen), max(model.sets.values()) + 1):
        for old in (model.members(number) & known, model.members(number) & known - model.servers):
            lacking = max(len(old) // 2, model.need) + 1 - len(old & (view.disks | more))
            more |= set(sorted(old - view.disks - more - model.dead)[:max(lacking, 0)])
    back(life, more)
    try:
        yield more
    finally:
        model.plugged, model.blank = plugged, blank


def announce(life, home, disks, result):
    """She runs `send`, as an addition advises when keepers are away. Whoever reads a copy from
    parcels is abroad, and is not sent to those keepers: the promises must hold without that."""
    is_abroad = life.model.homes[home].received and "the copy from parcels" in result.messages
    if is_abroad and "safelight send" not in result.messages:
        return
    life.expect("safelight send" in result.messages, "step-missing", f"{home} adds {disks}")
    for keeper in send(life, home):
        life.model.disks[keeper].records |= {("added", disk) for disk in disks}


@event
def fill(life, home, disk):
    life.member(home)
    view = life.model.view(home)
    require(disk in life.model.plugged)
    if life.run(home, "keeper", "fill", disk).ok and not life.model.homes[home].unnoticed_rot:
        life.model.spread(home, view, disk, spare=0)


@event
def move(life, home, disk):
    model, address = life.model, disk + "-moved"
    life.administrator(home)
    require(model.plugged.get(disk) == disk)
    model.plugged[disk] = address
    result = life.run(home, "keeper", "move", disk, f"{life.machine.place(address)},device={disk}")
    if result.ok or result.got_entries:
        model.disks[disk].address = model.homes[home].addresses[disk] = address
        model.write(home, ("moved", disk), result.got_entries, topic="keeper")
    else:
        model.plugged[disk] = disk


@event
def send(life, home):
    life.owner(home)
    result = life.run(home, "send")
    for name, roll in life.model.rolls().items():
        if roll.home == home and not life.model.is_mixed:
            for disk in roll.spooled_for & result.got_shards & result.got_entries:
                life.model.disks[disk].records.add(("item", name))
                life.model.disks[disk].shards.add(name)
            roll.spooled_for -= result.got_shards
    return result.got_shards | result.got_entries


@event
def status(life, home):
    life.member(home)
    view, result = life.model.view(home), life.run(home, "status")
    if "health" in result.json:
        life.model.learn(home)
        life.model.supply_servers(home, view)
        all_listed(life, view, result.json)
        health_is_true(life, home, view, result)
    return result


@event
def repair(life, name):
    model, home = life.model, life.member(name)
    view, result = model.view(name), life.run(name, "repair")
    if "health" in result.json:
        silent = any(row["away"] and not row["lost"] for row in result.json["keepers"])
        model.spread(name, view, view.writable, spare=int(silent))  # REPAIR-4
        model.learn(name)
        home.unnoticed_rot -= view.disks
        untrusted = model.untrusted_keepers(view) & (result.got_shards | result.got_entries)
        life.expect(not untrusted, "false-keeper-used", f"{name} repairs {sorted(untrusted)}")
        health_is_true(life, name, view, result)
    return result


def follow(life, home, health):
    """Does what the health advises, other than a repair."""
    model, step, command = life.model, health["next"], shlex.split(health["command"])[1:]
    name = next((name for name, roll in model.rolls().items() if roll.number == health["number"]),
                None)
    source = name and model.homes.get(model.items[name].home)
    if step == "send":
        if source and source.key not in model.stolen and send(life, model.items[name].home):
            return
        command = ["repair", "--lost", health["number"]]
    if step == "decide":  # Only IDs can separate her rolls from a thief's in one question.
        if confirm(life, home, "careful") or (open_questions(model, model.view(home))
                                              and decide(life, home)):
            return
    if step == "fill":
        fill(life, home, health["keeper"])
    elif step in ("add-keeper", "fix-keeper"):
        add(life, home, max(set(string.ascii_lowercase) - model.used_names),
            command[command.index("--replaces") + 1] if "--replaces" in command else "")
    elif step in ("reconnect", "mark-lost") and health["keeper"] in model.dead:
        lost(life, home, health["keeper"])
    elif step == "mark-lost":
        dead(life, health["keeper"])
        lost(life, home, health["keeper"])
    elif command and life.run(home, *command).ok and {"--lost", "--reject"} & set(command) and name:
        model.homes[home].given_up.add(name)
        life.expect(not model.items[name].safe or len(model.holders(name)) < model.need,
                    "advice-drops-card", health["says"])


@event
def advice(life, home):
    """With every disk that is left, following the advice leads to a good health."""
    life.administrator(home)
    require(sum(bool(disk.records) for disk in life.model.disks.values()) >= life.model.need)
    all_(life)
    life.name_disks(home)
    heard, result = [], repair(life, home)
    while (health := result.json.get("health")) and health["level"] != "good":
        heard.append(health["says"])
        if heard.count(heard[-1]) > 2 or len(heard) > ADVICE_STEPS:
            break
        if health["next"] == "repair":
            result = repair(life, home)
        else:
            follow(life, home, health)
            result = status(life, home)
    life.expect(health and health["level"] == "good", "advice-endless",
                health["says"] if health else str(result))
