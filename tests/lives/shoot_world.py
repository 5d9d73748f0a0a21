# SPDX-License-Identifier: GPL-3.0-or-later
"""The truth about a shoot: where each disk is, and which rolls it holds."""
import collections
import contextlib
import dataclasses

from shoot_machine import ENTRY_BYTES, SERVER, SHARD_BYTES
from stored_rolls import find_name_keys, with_object

ON_SET, SAFE_PLACE, DEAD = "on set", "at the safe place", "dead"
CARD_BYTES = SHARD_BYTES + 4 * ENTRY_BYTES  # at each keeper
RESERVE_BYTES = 8 << 20  # 1 % of the size that each disk reports


class Stuck(Exception):
    """The shoot cannot go on."""


@dataclasses.dataclass(frozen=True)
class Key:
    """A key folder, or a kit on the laptop with that key folder."""
    home: str
    kit: str = ""

    def __str__(self):
        return self.kit or self.home


ADMIN, ABROAD = Key("admin"), Key("abroad")


@dataclasses.dataclass(frozen=True, order=True, repr=False)
class Roll:
    name: str
    number: str
    writer: Key
    set: int
    name_key: bytes
    is_proxy: bool = False

    def __repr__(self):
        return self.name


class World:
    def __init__(self, machine, need, trustees, rolls_per_card):
        self.machine, self.need, self.trustees = machine, need, trustees
        self.rolls_per_card = rolls_per_card
        self.played = {}  # the content of each proxy clip that was decoded abroad
        self.day = 0
        self.places, self.sets = {}, {}  # of each disk
        self.servers = set()
        self.first_days = {}  # on which each set got its first roll
        self.rolls = set()  # that were safe to format
        self.due = set()  # the rolls that must survive a raid
        self.last_seen = collections.defaultdict(set)  # (key, disk): the rolls that it held
        self.faults, self.counts = {}, collections.Counter()
        self.stop_at = None  # a kind of fault that ends the shoot

    def expect(self, condition, kind, details):
        self.counts[kind] += 1
        if not condition:
            self.log(f"FAULT {kind}: {details}")
            self.faults.setdefault(kind, f"day {self.day}: {details}")
            if kind == self.stop_at:
                raise Stuck

    def insist(self, condition, kind, details):
        self.expect(condition, kind, details)
        if not condition:
            raise Stuck

    def log(self, text):
        if self.machine.verbose:
            print(f"# day {self.day}: {text}")

    def at(self, place):
        return {disk for disk in self.places if self.places[disk] == place}

    def disks_of(self, number):
        return {disk for disk in self.sets if self.sets[disk] == number} - self.at(DEAD)

    def rolls_of(self, keeper):
        """The rolls that belong at this keeper."""
        return {roll for roll in self.rolls if keeper == SERVER or roll.set == self.sets[keeper]}

    def held(self, keeper, kind="f"):
        """The rolls whose shards (f), or whose entries (s), are at this keeper."""
        rolls = {roll.name_key: roll for roll in self.rolls}
        return {rolls[key] for key in with_object(self.machine.stored(keeper, kind), kind, rolls)}

    def restorable(self, holdings):
        copies = collections.Counter(roll for held in holdings for roll in held)
        return {roll for roll in copies if copies[roll] >= self.need}

    def buy_disk(self, name, number, cards):
        """It has room for the entries of the setup and of earlier rolls too."""
        earlier = sum(roll.set < number for roll in self.rolls) * (CARD_BYTES - SHARD_BYTES)
        self.places[name], self.sets[name] = ON_SET, number
        room = cards * self.rolls_per_card * CARD_BYTES + earlier + SHARD_BYTES * 5 // 8
        return self.machine.new_disk(name, room + RESERVE_BYTES)

    def carry(self, disks, place):
        for disk in sorted(disks):
            self.log(f"{disk} is now {place}")
            self.places[disk] = place
        for number, first_day in self.first_days.items():
            together = len({self.places[disk] for disk in self.disks_of(number)}) == 1
            self.expect(not together or self.day == first_day, "disks-gathered",
                        f"all of {sorted(self.disks_of(number))} are in one place")

    def run(self, key, *arguments, disks=None):
        """Runs a command, by default with the disks that are on set."""
        disks = self.at(ON_SET) if disks is None else disks
        result = self.machine.run(key.home, [*arguments, *(["--kit", key.kit] if key.kit else [])],
                                  {disk: disk for disk in disks})
        self.insist(result.json.get("exit") == result.exit, "crash", f"{arguments}: {result}")
        return result

    def must(self, key, *arguments, disks=None):
        result = self.run(key, *arguments, disks=disks)
        self.insist(result.ok, "step-refused", f"{key}, {arguments[:3]}: {result}")
        return result

    def entries_on_set(self):
        return {disk: self.machine.stored(disk, "s") for disk in self.at(ON_SET)}

    def record_roll(self, name, key, result, earlier_entries):
        """Finds out what an offload has stored, once its card is formatted."""
        self.insist(result.got_shards, "safe-too-early", f"{name} is on no disk")
        disk = max(result.got_shards, key=self.sets.get)
        name_keys = find_name_keys(self.machine.home(ADMIN.home),
                                   self.machine.stored(disk, "s") - earlier_entries[disk])
        known = {roll.name_key for roll in self.rolls}
        new = {number: name_key for name_key, number in name_keys.items() if name_key not in known}
        self.insist(len(new) == self.rolls_per_card, "rolls-left-out", f"{name} has {list(new)}")
        number = result.json["number"]
        roll = Roll(name, number, key, self.sets[disk], new.pop(number))
        self.rolls |= {roll, *(Roll(f"{name}-proxies", other, key, roll.set, name_key, True)
                               for other, name_key in new.items())}
        self.first_days.setdefault(roll.set, self.day)
        return roll

    @contextlib.contextmanager
    def trial(self):
        """What happens inside happens to a copy of the shoot's files."""
        snapshot, last_seen = self.machine.snapshot(), self.last_seen.copy()
        yield
        self.machine.roll_back(snapshot)
        self.last_seen = last_seen
