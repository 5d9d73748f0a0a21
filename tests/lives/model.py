# SPDX-License-Identifier: GPL-3.0-or-later
"""What a production must be able to do, given what has happened to it. No I/O.

All knowledge is a lower bound: the program may know more, but never less. A record is a tuple:

    ("added", disk)  ("moved", disk)  ("named", key)  ("revoked", key)  ("seized", person)
    ("grant", person, locker)  ("locker", locker)  ("phrase", person)  ("motion", step)
    ("item", roll or testimony)  ("withdrawn", testimony)

A key is the name of a person or a kit. A locker is its public key, because names can repeat.
"""
import collections
from dataclasses import dataclass, field

NEVER_FORGOTTEN = {"added", "moved", "revoked", "seized", "locker", "motion"}


def empty(kind):
    return field(default_factory=kind)


@dataclass
class Disk:
    address: str
    records: set = empty(set)
    shards: set = empty(set)  # the rolls of which it has a sound shard


@dataclass
class Home:
    """A key folder, or a laptop with a kit."""
    key: str
    addresses: dict  # of the disks that it knows
    is_kit: bool = False
    records: set = empty(set)
    lockers: set = empty(set)  # that it has unlocked
    created: set = empty(set)  # lockers
    marked_lost: set = empty(set)
    given_up: set = empty(set)  # rolls
    received: set = empty(set)  # rolls
    unnoticed_rot: set = empty(set)  # disks


@dataclass
class Item:
    """A roll or a testimony."""
    is_roll: bool
    home: str
    key: str
    locker: str
    number: str
    safe: bool
    hidden_from: set  # the seized people who must not read it
    spooled_for: set  # disks
    doubtful: bool  # a revocation may not have seen it


@dataclass
class Series:
    """The parcels of one sender."""
    sender: str
    count: int = 0
    damaged: bool = False
    rolls: set = empty(set)
    arrived: set = empty(set)  # the rolls that the latest receiver reported
    again: str = ""  # the parcels that it asked for
    confirmed: set = empty(set)  # the rolls that the sender has marked as arrived
    not_repeated: set = empty(set)  # those of them that a later courier has left out


@dataclass
class View:
    """What a key folder can learn now."""
    disks: set
    records: set
    addresses: dict

    def all(self, kind):
        return {record[1] for record in self.records if record[0] == kind}


@dataclass
class Model:
    need: int = 0
    first_disks: str = ""
    first_lockers: dict = empty(dict)  # by name
    disks: dict = empty(dict)  # without the dead ones
    dead: set = empty(set)
    plugged: dict = empty(dict)  # disk: address
    homes: dict = empty(dict)
    items: dict = empty(dict)
    series: dict = empty(dict)
    used_names: set = empty(set)

    administrator: str = "admin"
    trustees: tuple = ()
    stolen: set = empty(set)  # keys
    doubted: set = empty(set)  # keys that somebody has tried to revoke
    seized: set = empty(set)  # people for whom `seized` succeeded
    lockers_changed: bool = False
    authority: set = empty(set)  # the records of the motions so far
    depends: dict = empty(dict)  # record: the records without which it means nothing

    invitations: dict = empty(dict)  # person: the Home that accepting gives
    phrases: dict = empty(dict)  # person: (phrase, lockers)
    requests: dict = empty(dict)  # key folder: (row of `locker list`, ID or None, answers)
    pages: dict = empty(dict)  # name: locker
    motion: str = ""
    handed_over: set = empty(set)  # old trustees

    faults: list = empty(list)  # (kind, details)
    counts: collections.Counter = empty(collections.Counter)

    def plug(self, disks):
        self.plugged = {name: disk.address for name, disk in self.disks.items() if name in disks}

    def view(self, name):
        """Follows the records of added and moved disks as far as they lead. Kits read nothing."""
        home = self.homes[name]
        view = View(set(), set(home.records), dict(home.addresses))
        for _ in range(len(self.disks) + 1):
            view.disks = {disk for disk, address in self.plugged.items()
                          if view.addresses.get(disk) == address}
            if home.is_kit:
                break
            found = home.records.union(*(self.disks[disk].records for disk in view.disks))
            view.records = {one for one in found if self.depends.get(one, set()) <= found}
            for disk in view.all("added"):
                view.addresses.setdefault(disk, disk)
            for disk in view.all("moved") & view.addresses.keys() & self.plugged.keys():
                if self.plugged[disk] == self.disks[disk].address and self.disks[disk].records:
                    view.addresses[disk] = self.plugged[disk]
        return view

    def learn(self, name):
        view, home = self.view(name), self.homes[name]
        home.addresses = view.addresses
        home.records |= {record for record in view.records if record[0] in NEVER_FORGOTTEN}

    def write(self, name, record, disks, depends=()):
        self.depends[record] = set(depends)
        if record[0] not in ("item", "motion") and self.homes[name].key != "admin":
            self.depends[record] |= self.authority
        for disk in disks:
            self.disks[disk].records.add(record)
        if record[0] in NEVER_FORGOTTEN:
            self.homes[name].records.add(record)

    def stored_at(self, record):
        return {name for name, disk in self.disks.items() if record in disk.records}

    def holders(self, roll):
        return {name for name in self.stored_at(("item", roll)) if roll in self.disks[name].shards}

    def rolls(self):
        return {name: item for name, item in self.items.items() if item.is_roll}

    def spread(self, name, view, targets, spare):
        """A repair or a fill copies all for which it has enough sources, and `spare` more."""
        doubtful = {("item", one) for one, item in self.items.items() if item.doubtful}
        records = {record for record in view.records - doubtful
                   if len(self.stored_at(record) & view.disks) > spare}
        rolls = {roll for roll in self.rolls().keys() - self.homes[name].given_up
                 if ("item", roll) in records
                 and len(self.holders(roll) & view.disks) >= self.need + spare}
        for disk in targets:
            self.disks[disk].records |= records
            self.disks[disk].shards |= rolls

    def doubt(self, key, view):
        """A revocation keeps only that work of the key trusted which it has seen."""
        self.doubted.add(key)
        for name, item in self.items.items():
            item.doubtful |= item.key == key and name not in view.all("item")

    def cancel_unseen(self, view):
        """A new administrator keeps only those decisions of the old one which they have seen."""
        unseen = {record for record in self.depends.keys() - view.records
                  if record[0] not in ("item", "motion", "withdrawn", "phrase")}
        for holder in (*self.disks.values(), *self.homes.values()):
            holder.records -= unseen
        for kind, key, *_ in unseen:
            if kind == "named":
                self.doubt(key, View(set(), set(), {}))

    def has_key(self, name, locker):
        home = self.homes[name]
        return (not self.trustees and home.key == self.administrator or locker in home.lockers
                or ("grant", home.key, locker) in self.view(name).records)

    def can_avoid_old_lockers(self, name, view):
        """Whether a key folder has a replacement to write to (LATER-6, LATER-7)."""
        home = self.homes[name]
        later = view.all("locker") - home.created
        return home.key == self.administrator and all(
            not self.trustees and len(self.stored_at(("locker", one)) & view.disks) > self.need
            for one in later)

    def weakest(self, roll):
        """The k holders of a roll that know least about everything else."""
        return sorted(sorted(self.holders(roll), reverse=True),
                      key=lambda disk: len(self.disks[disk].records))[:self.need]
