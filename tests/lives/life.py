# SPDX-License-Identifier: GPL-3.0-or-later
"""One life: the machine and the model side by side, and what all events share."""
import contextlib
import hashlib
import pickle
import re

from model import Hideout, Model
from stored_rolls import find_name_keys, with_object
from tolerated import TOLERATED
from wrap_reports import LOOKING_COMMANDS

EVENTS = {}
WITH_WARNINGS = ("--progress", "json")  # adds them to the JSON
LONG_CARD_BYTES = 32_000_000


class Impossible(Exception):
    """The event cannot happen now. It is skipped, so that any part of a story can be played."""


def require(condition):
    if not condition:
        raise Impossible


def event(function):
    """Makes `function(life, "x", "y")` the event `function:x,y`."""
    EVENTS[function.__name__.rstrip("_")] = function
    return function


def content(name):
    """The 3 kB of a testimony, or of a card's only clip. A name with L gives several packs."""
    text = hashlib.shake_128(name.encode()).hexdigest(1500).encode()
    return text * (LONG_CARD_BYTES // len(text)) if name.startswith("L") else text


def generation(row):
    return int(re.match(r"[a-z]+-?(\d*)", row["locker"])[1] or 1)


class Life:
    def __init__(self, machine):
        self.machine, self.model = machine, Model()
        self.loot = {}  # stolen key: snapshots from the theft, and from the thief's latest act
        self.in_hideout = False

    def snapshot(self):
        return self.machine.snapshot(), pickle.dumps(vars(self.model)), dict(self.loot)

    def roll_back(self, snapshot):
        self.machine.roll_back(snapshot[0])
        vars(self.model).update(pickle.loads(snapshot[1]))
        self.loot = dict(snapshot[2])

    @contextlib.contextmanager
    def trial(self):
        """Undoes all but the findings: a check must not teach a key folder or refill a disk."""
        before = self.snapshot()
        try:
            yield
        finally:
            findings = self.model.faults, self.model.counts
            self.roll_back(before)
            self.model.faults, self.model.counts = findings

    def expect(self, holds, kind, details):
        self.model.counts["checked: " + kind] += 1
        if not holds:
            self.model.faults.append((kind, " ".join(details.split())))
            if self.machine.verbose:
                print(f"#   FAULT {kind}: {details}")

    def tolerate(self, outcome):
        """Counts a bad outcome that the threat model admits."""
        assert outcome in TOLERATED
        self.model.counts["tolerated: " + outcome] += 1

    def steal(self, key):
        if key not in self.loot:
            self.loot[key] = (self.machine.snapshot(),) * 2
            self.model.hideouts[key] = Hideout(
                key, {name: disk.address for name, disk in self.model.disks.items()})

    def run(self, home, *arguments, typed=""):
        if home in self.model.homes and self.model.homes[home].is_kit:
            arguments += ("--kit", f"{home}.kit")
        if home in self.model.other_films.values():
            arguments += ("--production", "film")
        volumes = self.model.plugged | {disk: disk for disk in self.model.blank}
        with self.machine.false_clock(self.model.day):
            result = self.machine.run(home, arguments, volumes, typed)
        self.expect(0 <= result.exit <= 7 and result.json.get("exit") == result.exit, "crash",
                    f"{arguments[0]} by {home}: {result} {result.messages[-200:]}")
        if result.got_entries:
            self.model.writes.add(frozenset(result.got_entries))
            self.model.servers_have_all &= self.model.servers <= result.got_entries
            self.model.updated &= result.got_entries
        if home in self.model.homes:
            self.remember(self.model.homes[home], arguments[0], result)
        self.observe(result)
        if result.exit not in (0, 7):
            self.model.counts["refused: " + arguments[0]] += 1
        return result

    def remember(self, home, command, result):
        """Notes what a later wrap depends on."""
        if result.got_entries:
            self.model.authors.add(home.key)
        home.inbox.see(self.model.plugged.keys() - self.model.servers,
                       command in LOOKING_COMMANDS and result.ok and not home.is_kit)

    def observe(self, result):
        """In a mixed life, the files say where each roll is."""
        if not self.model.is_mixed:
            return
        for entries in sorted(filter(None, result.new_entries.values()), key=len):
            unnamed = {roll.number: roll for roll in self.model.rolls().values()
                       if not roll.name_key}
            found = find_name_keys(self.machine.home("admin"), entries) if unnamed else {}
            for name_key, number in found.items():
                if number in unnamed:
                    unnamed[number].name_key = name_key
        if not self.in_hideout:  # A thief writes to copies, which may never reach the keepers.
            self.find_rolls((result.got_entries | result.got_shards) & self.model.disks.keys())

    def find_rolls(self, keepers):
        model = self.model
        rolls = {roll.name_key: name for name, roll in model.rolls().items() if roll.name_key}
        for keeper in keepers:
            disk = model.disks[keeper]
            paths = self.machine.listing(self.machine.disk(keeper)).keys() - model.damaged_files
            disk.records |= {("item", rolls[key]) for key in with_object(paths, "s", rolls)}
            disk.shards = {rolls[key] for key in with_object(paths, "f", rolls)}
            for name in disk.shards:
                model.items[name].ever_at.add(keeper)
                model.items[name].set = max(model.items[name].set, model.sets[keeper])

    def must(self, home, *arguments):
        """Runs a command that has no reason to fail."""
        result = self.run(home, *arguments)
        self.expect(result.ok, "cannot-play", f"{arguments[0]} by {home}: {result}")
        require(result.ok)
        return result

    def new_name(self, name):
        require(name not in self.model.used_names)
        self.model.used_names.add(name)

    def owner(self, name):
        """The key folder or kit of that name, if its owner still has it."""
        require(name in self.model.homes and self.model.homes[name].key not in self.model.stolen)
        return self.model.homes[name]

    def member(self, name):
        home = self.owner(name)
        require(not home.is_kit and self.model.is_welcome(home.key, self.model.view(name)))
        return home

    def administrator(self, name):
        require(self.member(name).key == self.model.administrator)
        return self.model.homes[name]

    def lockers(self, home, first=None):
        """The rows of `locker list`, oldest first: all, or one locker and its replacements."""
        if self.model.lockers_changed:
            before = self.machine.snapshot()
            rows = self.run(home, "locker", "list").json.get("lockers", [])
            self.machine.roll_back(before)
        else:
            rows = [{"locker": name, "recipient": recipient, "writable": True}
                    for name, recipient in self.model.first_lockers.items()]
        return sorted((row for row in rows if row["locker"].startswith(first or "")),
                      key=generation)

    def target(self, home, first):
        """The locker that a key folder or kit writes to. Without trustees, a member's cards follow
        a trusted replacement even before it is granted."""
        follows = first == "camera" and not self.model.trustees
        rows = [row for row in self.lockers(home, first)
                if row["writable"] or follows and row["trusted"] and not row["paused"]]
        return rows[-1]["recipient"] if rows else self.model.first_lockers[first]

    def keepers_in(self, message):
        return set(re.findall(r"'(\w)'", message)) & self.model.sets.keys()

    def name_disks(self, home):
        """The user points at each connected disk that the key folder cannot know of."""
        for disk, address in self.model.plugged.items():
            if disk not in self.model.view(home).disks | self.model.servers:
                self.run(home, "keeper", "choose", disk, self.machine.place(address))
                self.model.homes[home].addresses[disk] = address
