# SPDX-License-Identifier: GPL-3.0-or-later
"""Judges the program's statements by what the disks really hold, and raids a copy of the shoot."""
import itertools

from life import content
from shoot_world import ABROAD, ADMIN, CARD_BYTES, DEAD, ON_SET, RESERVE_BYTES, Key


def check_verdict(world, roll, verdict):
    """P4."""
    holders = sum(roll in world.held(keeper) for keeper in world.at(ON_SET) | world.servers)
    claimed = max(verdict["proved"], world.need + max(1, verdict["may_be_lost"]))
    world.expect(holders >= claimed, "safe-too-early", f"{roll} is at {holders}, not {claimed}")


def rolls_spoken_of(world, key, report, connected):
    """A kit speaks of its own cards. A member speaks of all that the connected disks hold.

    That includes the rolls of earlier sets, of which a disk holds only the entries (SHOOT-8).
    """
    if report["rotation"]["own_rolls_only"]:
        return {roll for roll in world.rolls if roll.writer == key}
    listed = {row["number"] for row in report.get("rolls", [])}
    return {roll for roll in world.rolls if roll.number in listed}.union(
        *(world.held(disk, kind) for disk in connected for kind in "fs"))


def unchecked_disks(rotation):
    """A kit asks for a member to fill these, because it cannot check some of its rolls there."""
    return [row["name"] for row in rotation.get("disks", ())
            if rotation["own_rolls_only"] and row["place"] == "connected" and row["unknown"]]


def check_copies(world, key, rotation, rolls, connected):
    """A disk that is elsewhere may have gained rolls since this key last saw it (SHOOT-5)."""
    named = {*rotation["update"], *rotation["fill"], *rotation["blocked"],
             *unchecked_disks(rotation)}
    for row in (row for row in rotation["disks"] if row["place"] != "lost"):
        name = row["name"]
        wanted, held = rolls & world.rolls_of(name), rolls & world.held(name)
        details = f"{key} says {row}, and it lacks {sorted(wanted - held)} of {len(wanted)}"
        copies = row["verified"] + row["copied"]
        world.expect(copies <= len(held) and copies + row["lacks"] + row["unknown"] == len(wanted)
                     and (row["place"] == "connected") == (name in connected),
                     "copies-untrue", details)
        world.expect(row["lacks"] <= len(wanted - world.last_seen[key, name]),
                     "false-alarm", details)
        if name in connected:  # SHOOT-6
            world.expect(wanted <= held or name in named, "disk-behind-unnamed", details)


def check_raid_statements(world, key, report, rolls, connected):
    """A key that was not told of a dead disk cannot distinguish it from one that is elsewhere."""
    at_risk, uncertain = (report["rotation"][name] for name in ("at_risk", "uncertain"))
    counted = {row["name"] for row in report["rotation"]["disks"] if row["place"] != "lost"}
    away = (world.places.keys() - world.at(DEAD) | counted) - connected
    doomed = {roll.number for roll in rolls - world.restorable(map(world.held, away))}
    known_safe = world.restorable(world.last_seen[key, name] for name in away & counted)
    named = {*at_risk["numbers"], *uncertain["numbers"]}
    details = f"a raid destroys {sorted(doomed)}; {key} says {at_risk}, perhaps {uncertain}"
    world.expect(len(doomed | named) <= at_risk["count"] + uncertain["count"],
                 "raid-untrue", details)
    world.expect(not any(roll.number in at_risk["numbers"] for roll in known_safe),
                 "false-alarm", details)
    held = {name: {roll.number for roll in world.held(name)} for name in counted}
    for row in report["rolls"] if report["verb"] == "status" else ():
        world.expect(row["survives_raid"] != "yes" or row["number"] not in doomed,
                     "raid-untrue", f"{key} says {row}")
        world.expect(all(row["number"] in held.get(name, ())
                         for name in row["verified_at"] + row["copied_at"]),
                     "copies-untrue", f"{key} says {row}")


def check_table(world, key, table, rolls, connected):
    """Each card is a row, and no roll of proxy clips is. Each cell agrees with the disk."""
    cards = {row["number"]: row for row in table["cards"]}
    world.expect(cards.keys() == {roll.number for roll in rolls if not roll.is_proxy},
                 "table-untrue", f"{key} has the cards {sorted(cards)} for {sorted(rolls)}")
    names = [row["name"] for row in table["keepers"] if row["place"] != "gone"]
    held = {name: {roll.number for roll in world.held(name)} for name in names}
    proxies = [row for card in cards.values() for row in card["proxies"]] + table["other_proxies"]
    for row in (*cards.values(), *proxies):
        claimed = {keeper["name"] for keeper, state in zip(table["keepers"], row["copies"])
                   if state in ("verified", "copied")} & held.keys()
        holders = {name for name in names if row["number"] in held[name]}
        world.expect(claimed <= holders and (row.get("after_raid") not in ("reachable", "away")
                                             or len(holders - connected) >= world.need),
                     "table-untrue", f"{key} says {row}, and {sorted(holders)} hold it")


def check_room(world, key, rotation, rolls, connected):
    """The number of cards may be wrong by one, or by a fifth (SHOOT-10)."""
    room = [max(0, world.machine.free_bytes(disk) - RESERVE_BYTES) // CARD_BYTES
            - len(rolls & world.rolls_of(disk) - world.held(disk))
            for disk in world.disks_of(rotation["set"]) & connected]
    room = [count // world.rolls_per_card for count in room]
    if room and rotation["cards_left"] >= 0:
        world.expect(abs(rotation["cards_left"] - min(room)) <= max(1, min(room) / 5),
                     "room-untrue", f"{key} says {rotation['cards_left']} cards, not {min(room)}")


def check_statements(world, key, report, connected):
    """Judges a report of `offload`, `send` or `status`."""
    rotation = report.get("rotation")
    world.expect(rotation, "no-advice", f"`{report['verb']}` does not say what the disks hold")
    if not rotation:
        return
    world.log({name: value for name, value in rotation.items() if value and name != "disks"})
    for disk in connected:
        world.last_seen[key, disk] = world.held(disk)
        foreign = world.last_seen[key, disk] - world.rolls_of(disk)
        world.expect(not foreign, "sets-mixed", f"{disk} holds {sorted(foreign)}")
    rolls = rolls_spoken_of(world, key, report, connected)
    world.expect(rotation["rolls"] == len(rolls) and not rotation["incomplete"], "rolls-left-out",
                 f"{key} counts {rotation['rolls']} of {sorted(rolls)}")
    check_copies(world, key, rotation, rolls, connected)
    check_raid_statements(world, key, report, rolls, connected)
    check_room(world, key, rotation, rolls, connected)
    if "copies" in report:
        check_table(world, key, report["copies"], rolls, connected)


def check_visitor(world):
    """The administrator, who has not followed the swaps, is told the truth too."""
    with world.trial():
        check_statements(world, ADMIN, world.run(ADMIN, "status").json, world.at(ON_SET))


def unlock(world, disks, key=ABROAD):
    world.run(key, "unlock", "camera", "--reason", "raid", "--out", "request", disks=disks)
    for name in world.trustees[:2]:
        world.must(Key(name), "approve", "--in", "request", "--vouch", "--out", name, disks=())
    world.must(key, "unlock", "camera", *(f"--in={name}" for name in world.trustees[:2]),
               disks=disks)


def not_restored(world, rolls):
    clips = {path.stem: path.read_bytes() for path in world.machine.out.rglob("*.BIN")}
    return sorted(roll for roll in rolls
                  if not roll.is_proxy and clips.get(roll.name) != content(roll.name))


def check_restore(world, rolls, disks, kind):
    """The key folder abroad has seen nothing since the setup, so it is shown each newer disk."""
    with world.trial():
        status = world.run(ABROAD, "status", disks=disks).json
        known = {row["name"] for row in status.get("keepers", [])}
        for disk in sorted(set(disks) - known):
            world.must(ABROAD, "keeper", "choose", disk, world.machine.place(disk), disks=disks)
        if world.trustees:
            unlock(world, disks)
        result = world.run(ABROAD, "restore", "camera", world.machine.out, disks=disks)
        missing = not_restored(world, rolls)
        holdings = {disk: sorted(world.held(disk)) for disk in sorted(disks)}
        world.expect(not missing, kind, f"{missing} cannot be restored from {holdings}: {result}")


def raid(world):
    """Everything on set is taken: the disks, the laptops and the kits."""
    if world.due:
        check_restore(world, world.due, world.places.keys() - world.at(ON_SET) - world.at(DEAD),
                      "card-lost")


def smallest_groups(world):
    """Yields each k disks of a set, with the rolls whose shards all of them hold."""
    for number in world.first_days:
        for disks in itertools.combinations(sorted(world.disks_of(number)), world.need):
            if rolls := world.restorable(map(world.held, disks)):
                yield rolls, disks


def check_disks_at_end(world):
    """Any k disks restore what they hold (P2). Those of a full set hold all of it (SHOOT-9)."""
    for rolls, disks in smallest_groups(world):
        check_restore(world, rolls, disks, "copy-useless")
    for disk in sorted(world.places.keys() - world.at(DEAD)):
        wanted, held = world.rolls_of(disk), world.held(disk)
        if world.first_days.get(world.sets[disk] + 1, world.day) < world.day:
            world.expect(wanted <= held and world.places[disk] != ON_SET, "full-set-neglected",
                         f"{disk} is {world.places[disk]}, and lacks {sorted(wanted - held)}")
