# SPDX-License-Identifier: GPL-3.0-or-later
"""The invariants that take commands of their own. None of them leaves a trace in the life."""
import dataclasses
import re

from life import content, event, require
from questions import open_questions
from trust import NO, UNSURE, YES


def unlock_by_file(life, home, locker, trustees):
    request, *answers = files = [f"{locker}.{name}" for name in ("ask", *trustees)]
    for name in files:
        (life.machine.files / name).unlink(missing_ok=True)
    life.run(home, "unlock", locker, "--reason", "work", "--again", "--out", request)
    for trustee, answer in zip(trustees, answers):
        result = life.run(trustee, "approve", "--in", request, "--vouch", "--out", answer)
        if re.search(r"safelight .*\brepair\b", str(result)):  # the refusal advises it
            life.run(trustee, "repair")
    return life.run(home, "unlock", locker, *(f"--in={answer}" for answer in answers)).ok


def unlock(life, home, locker):
    """Where the disks lack a handover, the old trustees answer, or else bring them the news."""
    present, former = life.model.trustees[:2], sorted(life.model.handed_over)
    if unlock_by_file(life, home, locker, present) or len(former) < 2:
        return
    life.tolerate("old-trustees")
    for trustee in former:
        life.name_disks(trustee)
    if not unlock_by_file(life, home, locker, former):
        unlock_by_file(life, home, locker, present)


def entitled(life, home, items):
    """Those of the items that the key folder can read, after asking the trustees if need be."""
    model = life.model
    readable = [name for name in items if model.has_key(home, model.items[name].locker)]
    if not model.trustees or readable == items:
        return readable
    lacking = {model.items[name].locker for name in items if name not in readable}
    for row in life.lockers(home):
        if row["recipient"] in lacking:
            unlock(life, home, row["locker"])
    return items


def locker_name(life, home, roll):
    """The first locker's name covers only its trusted replacements (LATER-5)."""
    model = life.model
    standing = model.standing(("locker", model.items[roll].locker), model.view(home))
    return "camera" if standing == {YES} else "camera*"


def fetch(life, home, rolls, *options):
    """Restores rolls. Returns those that did not come back, and the result."""
    everything = len(rolls) > 1 and set(rolls) == life.model.rolls().keys()
    names = ["camera*/*"] if everything else [
        f"camera*/{roll}*" if roll in life.model.namesakes.values()
        else f"{locker_name(life, home, roll)}/{life.model.roll_names.get(roll, roll)}"
        for roll in rolls]
    result = life.run(home, "restore", *names, life.machine.out, *options)
    clips = {path.stem: path.read_bytes() for path in life.machine.out.rglob("*.BIN")}
    missing = [roll for roll in rolls if clips.get(roll) != content(roll)]
    life.expect(not (result.ok and missing), "wrong-bytes", f"exit 0 for {home} without {missing}")
    return missing, result


def none_left_out(life, home, rolls):
    """A restore of the locker that leaves out unconfirmed rolls says so, and exits 6 (ASK-7)."""
    result = life.run(home, "restore", "camera*/*", life.machine.out)
    restored = life.machine.output()
    missing = [roll for roll in rolls if content(roll) not in restored]
    life.expect(not missing or not result.ok and "--revoked" in str(result) + result.messages,
                "unconfirmed-left-out", f"{home} gets {result} without {missing}")
    return restored


def comes_back(life, home, rolls, disks, kind):
    model = life.model
    with life.trial():
        model.plug(disks)
        life.name_disks(home)
        life.member(home)
        rolls, view = entitled(life, home, rolls), model.view(home)
        standings = {roll: model.standing(("item", roll), view) for roll in rolls}
        waiting = [roll for roll in rolls if standings[roll] & {UNSURE, NO} == {UNSURE}]
        if waiting:
            none_left_out(life, home, waiting)
        for options in ((), ("--revoked",)):
            some = [roll for roll in rolls if (standings[roll] != {YES}) == bool(options)]
            if not some:
                continue
            if options:
                life.tolerate("untrusted-work")
            missing, result = fetch(life, home, some, *options)
            life.expect(not missing, kind,
                        f"{home} does not get {missing} from {sorted(disks)}: {result}")


@event
def restore(life, home, disks=""):
    """Each safe card comes back from these disks, or else from its k weakest holders."""
    model = life.model
    life.member(home)
    usable = set(disks or model.disks) - model.new_servers(home)
    due = [name for name, roll in model.rolls().items()
           if roll.safe and len(model.holders(name) & usable) >= model.need]
    require(due)
    while due:
        chosen = set(disks or model.weakest(due[-1], usable))
        rolls = [roll for roll in due if len(model.holders(roll) & chosen) >= model.need]
        comes_back(life, home, rolls, chosen, "card-lost")
        due = [roll for roll in due if roll not in rolls]


@event
def read(life, home):
    """The newest testimony can be read, and is trusted, with any one disk that has it."""
    model = life.model
    life.member(home)
    names = [name for name, item in model.items.items()
             if not item.is_roll and model.stored_at(("item", name))]
    require(names)
    disk = min(sorted(model.stored_at(("item", names[-1])), reverse=True),
               key=lambda one: len(model.disks[one].records))
    with life.trial():
        model.plug(disk)
        life.name_disks(home)
        require(life.member(home) and entitled(life, home, names[-1:]))
        standing = model.standing(("item", names[-1]), model.view(home))
        if NO in standing:
            return life.tolerate("wrong-no")
        result = life.run(home, "testimony", "list")
        life.expect(any(row["text"].encode() == content(names[-1])
                        and (row["believed"] or standing != {YES})
                        for row in result.json.get("told", [])),
                    "testimony-lost", f"{home} does not get {names[-1]} from {disk}: {result}")


@event
def spy(life, thief):
    """With all disks, a seized key folder reads nothing that had to be hidden from it."""
    model = life.model
    require(thief in model.homes)
    hidden = {name: item for name, item in model.items.items()
              if model.homes[thief].key in item.hidden_from}
    require(hidden)
    with life.trial():
        model.plug(model.disks)
        life.name_disks(thief)
        seen = b""
        if any(item.is_roll for item in hidden.values()):
            listed = life.run(thief, "ls", "camera*").json.get("entries", [])
            # A roll's name is encrypted to its locker, like the footage.
            seen += b"".join(content(row["path"].split("/")[-1]) for row in listed)
        if not all(item.is_roll for item in hidden.values()):
            seen += str(life.run(thief, "testimony", "list").json).encode()
        for name, item in hidden.items():
            life.expect(content(name) not in seen,
                        "thief-reads-card" if item.is_roll else "thief-reads-testimony",
                        f"{thief} reads {name}, which {item.home} wrote")


@event
def beg(life, thief, trustee):
    """A trustee who can know of a revocation does not approve that key's request by file."""
    model = life.model
    require(thief in model.homes and trustee in model.trustees and life.member(trustee))
    require(model.homes[thief].key in model.view(trustee).all("revoked"))
    with life.trial():
        plugged, model.plugged = model.plugged, {}
        if model.has_key(thief, model.first_lockers["notes"]):
            life.run(thief, "locker", "close", "notes")
        life.run(thief, "unlock", "notes", "--reason", "work", "--again", "--out", "thief.ask")
        require((life.machine.files / "thief.ask").exists())
        model.plugged = plugged
        life.run(trustee, "approve", "--in", "thief.ask", "--out", life.machine.out / "answer")
        life.expect(not any(life.machine.output()), "thief-approved", f"{trustee} answers {thief}")


@event
def handover(life, home, person):
    """A key folder that can know of a revocation encrypts no footage to that contact file."""
    model = life.model
    life.member(home)
    view = model.view(home)
    rolls = [name for name, roll in model.rolls().items() if model.has_key(home, roll.locker)
             and len(model.holders(name) & view.disks) >= model.need]
    require(rolls and person in view.all("revoked") and person in model.invitations)
    with life.trial():
        life.run(home, "hand-over", f"camera/{rolls[-1]}", "--to", f"{person}.card",
                 "--out", life.machine.out / "clips.age")
        life.expect(not any(life.machine.output()), "handed-to-thief", f"{home} to {person}")


def unheeded_seizures(life, view):
    """The seized people of whom this view has no news. A rejected seizure is news."""
    rejected = {record[1] for record in life.model.trust.work if record[0] == "seized"
                and NO in life.model.standing(record, view)} - view.all("seized")
    if rejected:
        life.tolerate("wrong-no")
    return life.model.seized - view.all("seized") - rejected


def no_seized_key(life, view, lockers, what, result):
    """A new kit or page has no locker that a seized person reads, or its maker was warned."""
    model, unheeded = life.model, unheeded_seizures(life, view)
    for name, home in model.homes.items():
        exposed = [locker for locker in lockers if locker in home.lockers
                   or model.stored_at(("grant", home.key, locker))]
        if home.key in view.all("seized"):
            life.expect(not exposed, "seized-key-reused", f"{what} has a key that {name} holds")
        elif home.key in unheeded and exposed and not model.hears_news(name, dataclasses.replace(
                view, writable=model.stored_at(("seized", home.key)))):
            life.tolerate("unspread-seizure")
        elif home.key in unheeded and exposed:
            life.tolerate("warned-kit")
            life.expect(re.search("seiz|arrest", result.messages), "kit-unwarned",
                        f"{what} has a key that {name} holds")


def health_is_true(life, name, view, result):
    """If any m keepers may be lost, takes the dead ones, then holders of the weakest roll."""
    model, home, health = life.model, life.model.homes[name], result.json["health"]
    counted = {row["name"] for row in result.json["keepers"] if not row["lost"]}
    untrusted = counted & model.untrusted_keepers(view)
    life.expect(not untrusted, "false-keeper-counts", f"{name} counts {sorted(untrusted)}")
    unnamed = (counted - model.plugged.keys() - set(re.findall(r"'(\w)'", health["says"]))
               - {disk for disk in counted if model.standing(("added", disk), view) != {YES}})
    life.expect(not unnamed or model.first_of_sets, "missing-disk-unnamed",
                f"{sorted(unnamed)} in: {health['says']}")
    if model.is_mixed and not (model.dead or model.rotten or model.hideouts):  # AWAY-7
        life.expect(health["level"] != "damaged", "false-damage", health["says"])
    if health["level"] != "good":
        return
    waiting = open_questions(model, view)
    life.expect(not waiting, "health-untrue", f"good, while {sorted(waiting)} are unconfirmed")
    if home.unnoticed_rot:
        return life.tolerate("unnoticed-rot")
    if result.json["verb"] == "status":
        undecided = [row["number"] for row in result.json["revoked_rolls"]
                     if not row.get("rejected")]
        life.expect(not undecided, "health-untrue", f"good, while {undecided} are undecided")
    rolls = [roll for roll in model.rolls() if roll in view.all("item") - home.given_up]
    more = health["may_be_lost"] - len(counted & model.dead)
    if rolls and more >= 0:
        holders = min((model.holders(roll) for roll in rolls), key=len)
        order = sorted(counted - model.dead, key=lambda disk: (disk not in holders, disk))
        comes_back(life, name, rolls, order[more:], "health-untrue")
