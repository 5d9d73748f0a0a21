# SPDX-License-Identifier: GPL-3.0-or-later
"""What thieves write.

A thief works in a *hideout*: a copy of the key folder and of all disks from the day of the theft,
which never learns of a revocation. The new files are then planted on the connected disks.
"""
import os

from life import event, require
from model import Disk, Home
from trust import UNSURE, YES, Decision, Revocation, Work
from work_events import new_card, new_letter, new_text

FALSE_CLOCKS = (-400, 5, 4000, -5)  # days
FORGERIES = {}


def forgery(function):
    """Registers an act, which returns its command, and its record and topic if it is listed."""
    FORGERIES[function.__name__] = function
    return function


@forgery
def roll(life, name):
    return (["offload", new_card(life, name), "--to", "camera", "--roll", name],
            ("item", name), "roll")


@forgery
def namesake(life, roll):
    """A roll with the name of another."""
    name = f"F{len(life.model.trust.work)}{roll}"
    life.model.namesakes[name] = roll
    return (["offload", new_card(life, name), "--to", "camera", "--roll", roll],
            ("item", name), "roll")


@forgery
def testimony(life, name):
    return ["testimony", "add", new_text(life, name)], ("item", name), "testimony"


@forgery
def statement(life, name):
    return (["testimony", "add", new_text(life, name), "--for", "trustees"],
            ("statement", name), "testimony")


def review(life, kind, name, *options):
    require(name in life.model.items)
    return (["testimony", "sort", life.model.items[name].number, *options],
            life.model.numbered(kind, name), "testimony")


@forgery
def consent(life, name):
    return review(life, "consent", name, "--heard", "self", "--may", "court,fund")


@forgery
def withdrawal(life, name):
    return review(life, "withdrawn", name, "--may", "nobody")


@forgery
def text(life, name):
    return ["sign", new_letter(life, name)], ("text", name), "text"


@forgery
def checkin(life, name):
    return ["check-in"], None, None


@forgery
def request(life, name):
    return ["unlock", "camera", "--reason", name, "--again"], None, None


@forgery
def phrase(life, name):
    return ["person", "words", "--way-back"], None, None


def accomplice(life, name):
    life.machine.run(name, ["person", "new", "--name", name, "--out", f"{name}.card",
                            "--no-passphrase"], {})
    return f"{name}.card"


@forgery
def motion(life, name):
    return ["motion", "maker", accomplice(life, name)], None, None


@forgery
def invitation(life, name):
    return ["invite", accomplice(life, name)], ("named", name), "invitation"


@forgery
def kit(life, name):
    return (["kit", "camera", "--out", f"{name}.kit", "--new-no-passphrase"],
            ("named", name), "invitation")


@forgery
def grant(life, person):
    return (["locker", "grant", "camera", f"{person}.card"],
            life.model.numbered("false grant"), "grant")


@forgery
def revocation(life, key):
    life.model.lockers_changed |= key in life.model.invitations
    return (["person" if key in life.model.invitations else "kit", "revoke", key],
            life.model.numbered("revoked", key), "seizure")


@forgery
def decision(life, name):
    return ["confirm", "--reject-unknown"], life.model.numbered("decided", True), "decision"


@forgery
def answer(life, home):
    """A successor's stolen key trusts all that is unconfirmed: `forge:reza,answer,reza`."""
    items = life.run(home, "confirm").json.get("undecided_work")
    require(items)
    return (["confirm", *(item["id"] for item in items)],
            life.model.numbered("decided", True), "decision")


@forgery
def locker(life, name):
    life.model.lockers_changed = True
    return ["locker", "new", "--instead-of", "camera"], ("false locker", name), "seizure"


@forgery
def keeper(life, disk):
    life.new_name(disk)
    os.mkdir(life.machine.disk(disk))
    life.model.plugged[disk] = disk
    return (["keeper", "add", f"{disk}={life.machine.place(disk)},device={disk}"],
            ("added", disk), "keeper")


@forgery
def move(life, disk):
    require(disk in life.model.plugged)
    address = life.model.plugged[disk] = disk + "-false"
    return (["keeper", "move", disk, f"{life.machine.place(address)},device={disk}"],
            ("false move", disk), "keeper")


@event
def steal(life, home):
    key = life.owner(home).key
    if key == life.model.administrator and not life.model.trustees:
        life.tolerate("no-trustees")
    else:
        life.steal(key)


def act_in_hideout(life, home, act, target):
    model, machine, key = life.model, life.machine, life.model.homes[home].key
    hideout = model.hideouts[key]
    at_theft, latest = life.loot[hideout.key]
    present, plugged, blank = machine.snapshot(), model.plugged, model.blank
    machine.roll_back(latest)
    model.plugged, model.blank = dict(hideout.plugged), set()
    hideout.acts += 1
    life.in_hideout = True
    try:
        command, record, topic = FORGERIES[act](life, target or f"F{key}{hideout.acts}")
        with machine.false_clock(FALSE_CLOCKS[(hideout.acts + len(plugged)) % len(FALSE_CLOCKS)]):
            result = life.run(home, *command)
        require(result.got_entries)
        if act == "invitation" and target:
            life.run(target, "person", "accept", f"{target}.invite", "--yes")
        life.loot[hideout.key] = at_theft, machine.snapshot()
        hideout.plugged = model.plugged
    finally:
        machine.roll_back(present)
        model.plugged, model.blank = plugged, blank
        life.in_hideout = False
    return record, topic, result


@event
def forge(life, home, act, target=""):
    """`forge:ed,roll`, `forge:ed,consent,t1`, `forge:admin,keeper,z`: see FORGERIES.

    A kit or person with a name can forge too: `forge:admin,kit,kz forge:kz,roll`.
    """
    model = life.model
    require(home in model.homes and model.homes[home].key in model.hideouts)
    key = model.homes[home].key
    record, topic, result = act_in_hideout(life, home, act, target)
    model.counts["forged: " + act] += 1
    lockers = {("false locker", row["replacement"]) for row in result.json.get("replaced", [])
               if row["replacement"] and not row["again"]}  # by a person's revocation
    for one in [record, *sorted(lockers)] if record else ():
        model.trust.work[one] = Work(key, topic, forged=True)
        model.depends[one] = set() if one[0] == "item" else {("named", key)}
        model.hideouts[key].records[one] = result.got_entries
    if topic == "roll":
        model.trust.work[record].number = result.json.get("number")
    if act in ("kit", "invitation") and target:
        model.homes[target] = Home(target, {}, is_kit=act == "kit")
        model.hideouts[target] = model.hideouts[key]
    if act == "request":
        model.forged_requests[result.json["request"]] = key
    if act == "answer":
        model.trust.decisions.append(Decision(record, {
            one: {YES, UNSURE} for one, work in model.trust.work.items() if work.key != key}))
    if act == "revocation":
        model.trust.revocations.append(
            Revocation(record, {one: {YES, UNSURE} for one in model.trust.work}))
    if act == "keeper":
        model.disks[target], model.plugged[target], model.sets[target] = Disk(target), target, 1
    disks = model.plugged.keys() & model.hideouts[key].plugged.keys()
    model.writes.add(frozenset(disks))
    for disk in disks:
        life.machine.plant(disk, *life.loot[model.hideouts[key].key])
        model.disks[disk].records |= {one for one, at in model.hideouts[key].records.items()
                                      if disk in at}
    if model.is_mixed:  # The thief may also have sent what waited in the spool.
        life.find_rolls(disks)
