# SPDX-License-Identifier: GPL-3.0-or-later
"""What a production must be able to do, given what has happened to it. No I/O.

All knowledge is a lower bound: the program may know more, but never less. A record is a tuple:

    ("added", disk)  ("moved", disk)  ("named", key)  ("revoked", key, n)  ("seized", person)
    ("grant", person, locker)  ("locker", locker)  ("phrase", person)  ("motion", step)
    ("item", roll or testimony)  ("consent", testimony, n)  ("withdrawn", testimony, n)
    ("statement", name)  ("text", name)  ("signers",)  ("release",)  ("closed before", set)
    ("decided", whether a successor is asked again, n)

A server is a `Disk` in set 0. A key is the name of a person or a kit.
A locker is its public key, because names can repeat.
"""
import collections
from dataclasses import dataclass, field

from trust import NO, YES, Trust, Work
from wrap_reports import Inbox

NEVER_FORGOTTEN = {"added", "moved", "revoked", "seized", "locker", "motion"}


def empty(kind):
    return field(default_factory=kind)


@dataclass
class Disk:
    address: str
    records: set = empty(set)
    shards: set = empty(set)  # the rolls of which it has a sound shard
    notices: set = empty(set)  # (kit, record): the news that it has met (NOTICE-2)


@dataclass
class Home:
    """A key folder, or a laptop with a kit."""
    key: str
    addresses: dict  # of the disks that it knows
    is_kit: bool = False
    records: set = empty(set)
    lockers: set = empty(set)  # that it has unlocked
    adopted: set = empty(set)  # the later lockers that it created or named
    marked_lost: set = empty(set)
    asked: set = empty(set)  # the lost keepers about which its user has asked the team
    given_up: set = empty(set)  # rolls
    received: set = empty(set)  # rolls
    notices: set = empty(set)  # records that disks have shown to this kit (NOTICE-3)
    unnoticed_rot: set = empty(set)  # disks
    inbox: Inbox = empty(Inbox)
    heard_abroad: set = empty(set)  # the rolls that it may know to be on keepers abroad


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
    # Only of a roll in a mixed life:
    name_key: bytes = b""
    first_at: frozenset = frozenset()  # the keepers to which its offload wrote
    after_closing: bool = False  # of its set
    is_finished: bool = True
    ever_at: set = empty(set)
    set: int = 0


@dataclass
class Release:
    author: str
    text: str
    active_on: int  # no trustee may count the days before this one


@dataclass
class Hideout:
    """A thief's copy of the disks."""
    key: str  # that was stolen. The kits and people that it adds share the hideout
    plugged: dict
    records: dict = empty(dict)  # that the thief wrote, with the disks that got them
    acts: int = 0


@dataclass
class Series:
    """The parcels of one sender. Uploads and couriers have a series each, and can replace each
    other's parcels."""
    sender: str
    counts: dict = empty(dict)  # the highest number in each series
    damaged: bool = False
    rolls: set = empty(set)
    arrived: set = empty(set)  # the rolls that the latest receiver reported
    again: list = empty(list)  # the parcels that it asked for, in each series
    message: str = ""  # its whole message
    knows_all: bool = False  # whether it has heard of the last parcel of each series
    confirmed: set = empty(set)  # the rolls that the sender has marked as arrived
    not_repeated: set = empty(set)  # those of them that a later courier has left out


@dataclass
class View:
    """What a key folder can learn now."""
    disks: set
    seen: set
    addresses: dict
    records: set = empty(set)  # those of `seen` that are sure to have an effect
    writable: set = empty(set)  # those of `disks` that are sure to be trusted
    uncontacted: set = empty(set)  # servers in reach that may be cancelled (ARREST-4)

    def all(self, kind):
        return {record[1] for record in self.records if record[0] == kind}


@dataclass
class Model:
    need: int = 0
    first_disks: str = ""
    first_lockers: dict = empty(dict)  # by name
    disks: dict = empty(dict)  # without the dead ones
    dead: set = empty(set)
    replaced: set = empty(set)  # keepers that `keeper add --replaces` has named
    plugged: dict = empty(dict)  # disk: address
    homes: dict = empty(dict)
    items: dict = empty(dict)
    series: dict = empty(dict)
    used_names: set = empty(set)

    is_mixed: bool = False
    day: int = 0
    sets: dict = empty(dict)  # of each keeper, dead or alive
    first_of_sets: set = empty(set)  # the disks with which a later set began
    closed_without: set = empty(set)  # lost keepers, about which the administrator had asked
    wiped: set = empty(set)  # dead disks that can still be mounted
    blank: set = empty(set)  # those of them that are mounted now
    backups: dict = empty(dict)  # server: (paths, records)
    servers_have_all: bool = True  # entries
    release: Release = None
    updated: set = empty(set)  # the keepers that have every entry which was written on set
    roll_names: dict = empty(dict)  # of the cards that were stored under another card's name
    damaged_files: set = empty(set)
    messages: dict = empty(dict)  # by name
    abroad: set = empty(set)  # disks
    other_films: dict = empty(dict)  # disk: the key folder that has stored a second film on it
    authors: set = empty(set)  # the keys that may have written an entry
    rehearsed: set = empty(set)  # the losses after a yes that have been tried

    trust: Trust = empty(Trust)
    trustees: tuple = ()
    hideouts: dict = empty(dict)  # by stolen key
    seized: set = empty(set)  # people for whom `seized` succeeded
    lockers_changed: bool = False
    newest_camera: str = ""  # a locker
    said_yes: set = empty(set)  # the records about which somebody has answered yes
    annotated: set = empty(set)  # (testimony, key)
    namesakes: dict = empty(dict)  # forged roll: the roll whose name it has
    forged_requests: dict = empty(dict)  # ID: key
    warned: set = empty(set)  # withdrawals that left out a server which is marked as lost
    first_holders: dict = empty(dict)  # record: the disks that it was written to
    writes: set = empty(set)  # for each command, the disks that got its entries
    rotten: set = empty(set)  # disks that have lost their entries
    authority: set = empty(set)  # the records of the motions so far
    depends: dict = empty(dict)  # record: the records without which it means nothing

    invitations: dict = empty(dict)  # person: the Home that accepting gives
    phrases: dict = empty(dict)  # person: (phrase, lockers, the disks that were promised)
    requests: dict = empty(dict)  # key folder: (row of `locker list`, ID or None, answers)
    pages: dict = empty(dict)  # name: locker
    motion: str = ""
    handed_over: set = empty(set)  # old trustees

    faults: list = empty(list)  # (kind, details)
    counts: collections.Counter = empty(collections.Counter)

    @property
    def administrator(self):
        return self.trust.administrator

    @property
    def stolen(self):
        return self.hideouts.keys()

    @property
    def servers(self):
        return {keeper for keeper, number in self.sets.items() if number == 0}

    def members(self, number):
        return {keeper for keeper in self.sets if self.sets[keeper] in (0, number)}

    @staticmethod
    def first_open_set(records):
        return max((record[1] for record in records if record[0] == "closed before"), default=1)

    def hears_news(self, name, view, half_suffices=False):
        """Whether enough keepers answer: of the servers, or else of each open set (AWAY-3)."""
        ignored = self.homes[name].marked_lost | self.untrusted_keepers(view)
        cancelled = {number for number in self.sets.values() if number > 1
                     and self.members(number) - self.servers <= self.untrusted_keepers(view)}
        first = self.first_open_set(one for one in view.seen if one[-1] not in cancelled)
        groups = [self.members(number) - ignored
                  for number in set(range(first, max(self.sets.values()) + 1)) - cancelled]
        return all(2 * len(group & view.writable) + half_suffices > len(group) > 0
                   for group in ([self.servers - ignored] if self.servers - ignored else groups))

    def new_servers(self, name):
        """A command shows the address of such a server, and only the next contacts it (DEED-26)."""
        return self.servers - self.homes[name].addresses.keys()

    def arrived(self):
        """The rolls that somebody has received in parcels."""
        return set().union(*(home.received for home in self.homes.values()))

    def numbered(self, *record):
        """A record for an act that can happen more than once."""
        return (*record, len(self.depends))

    def standing(self, record, view=None):
        """Without a view: for any reader."""
        return self.trust.standing(record, view.seen if view else ())

    def is_welcome(self, key, view):
        """Whether the owner has this key, and it is neither revoked nor unknown."""
        return key not in self.stolen and not self.trust.may_be_doubtful(key, view.seen)

    def trusted_keepers(self, view):
        return {disk for disk in view.addresses if self.standing(("added", disk), view)
                == self.standing(("moved", disk), view) == {YES}}

    def untrusted_keepers(self, view):
        return {disk for disk in self.disks.keys() | self.dead
                if YES not in self.standing(("added", disk), view)}

    def unconfirmed_keepers(self, view):
        return {one[1] for one in self.trust.undecided(view.seen) if one[0] == "added"}

    def may_miss_entries(self):
        return any(disks <= self.dead | self.rotten for disks in self.writes)

    def plug(self, disks):
        self.plugged = {name: disk.address for name, disk in self.disks.items() if name in disks}
        self.blank = self.wiped & set(disks)

    def view(self, name, searches=True, uncontacted=frozenset()):
        """Follows the records of added and moved disks as far as they lead. Kits read nothing."""
        home = self.homes[name]
        view = View(set(), set(home.records), dict(home.addresses), uncontacted=uncontacted)
        if self.is_mixed and searches and not home.is_kit:  # AWAY-1
            view.addresses |= {disk: address for disk, address in self.plugged.items()
                               if self.sets[disk] and ("added", disk) in self.disks[disk].records}
        for _ in range(len(self.disks) + 1):
            view.disks = {disk for disk, address in self.plugged.items()
                          if view.addresses.get(disk) == address} - self.new_servers(name)
            view.disks -= uncontacted
            if home.is_kit:
                break
            found = home.records.union(*(self.disks[disk].records for disk in view.disks))
            view.seen = {one for one in found if self.depends.get(one, set()) <= found}
            view.records = view.seen  # a folder is read even if its entry is untrusted
            for disk in view.all("added"):
                view.addresses.setdefault(disk, disk)
            for disk in view.all("moved") & view.addresses.keys() & self.plugged.keys():
                if self.plugged[disk] == self.disks[disk].address and self.disks[disk].records:
                    view.addresses[disk] = self.plugged[disk]
        view.records = {one for one in view.seen if self.trust.binds(one, view.seen)}
        view.writable = view.disks if home.is_kit else view.disks & self.trusted_keepers(view)
        cancelled = {server for server in self.servers & view.disks - view.writable
                     if self.standing(("added", server), view) != {YES}}
        return self.view(name, searches, uncontacted | cancelled) if cancelled else view

    def learn(self, name, searches=True):
        view, home = self.view(name, searches), self.homes[name]
        home.addresses = view.addresses
        home.records |= {record for record in view.seen if record[0] in NEVER_FORGOTTEN}
        if not home.is_kit:
            self.leave_notices(view)

    def leave_notices(self, view):
        """The connected disks meet the news. A full set is news only on its own disks."""
        kits = {key for key in view.all("named") if key in self.homes and self.homes[key].is_kit}
        news = {record for record in view.records if self.trust.in_force(record, view.seen)
                and record[0] in ("seized", "revoked", "closed before")}
        for disk in view.writable - self.servers:
            self.disks[disk].notices |= {
                (kit, record) for kit in kits for record in news
                if record[0] != "closed before" or self.sets[disk] < record[1]}

    def news_for_writer(self, name, view):
        """What a key folder reads in the journal, or a kit learns from the disks and remembers."""
        home = self.homes[name]
        if not home.is_kit:
            return {record for record in view.records if self.trust.in_force(record, view.seen)}
        home.notices |= {record for disk in view.disks
                         for kit, record in self.disks[disk].notices if kit == name}
        return home.notices

    def write(self, name, record, disks, depends=(), topic="", is_item=True):
        if topic:
            self.trust.work[record] = Work(self.homes[name].key, topic, is_item=is_item)
        self.depends[record], self.first_holders[record] = set(depends), set(disks)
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
        records = {record for record in view.seen if NO not in self.standing(record, view)
                   and len(self.stored_at(record) & view.writable) > spare}
        rolls = {roll for roll in self.rolls().keys() - self.homes[name].given_up
                 if ("item", roll) in records
                 and len(self.holders(roll) & view.writable) >= self.need + spare}
        if self.is_mixed:  # The files show where the rolls are. Older sets are due less (SHOOT-7).
            records, rolls = records - {("item", roll) for roll in self.rolls()}, set()
            targets = self.members(max(self.sets.values())).intersection(targets)
        for disk in targets:
            self.disks[disk].records |= records
            self.disks[disk].shards |= rolls

    def supply_servers(self, name, view):
        """A reading command gives the servers the entries that they lack (AWAY-4)."""
        self.spread(name, view, self.servers & view.writable, spare=0)
        self.servers_have_all |= self.disks.keys() <= view.disks

    def has_key(self, name, locker):
        home = self.homes[name]
        return (not self.trustees and home.key == self.administrator or locker in home.lockers
                or ("grant", home.key, locker) in self.view(name).records)

    def can_write_to(self, name, locker, view):
        """Whether a key folder can use a locker without naming it (LATER-6, ARREST-9)."""
        if locker in self.first_lockers.values() or locker in self.homes[name].adopted:
            return True
        return not self.trustees and self.can_adopt(name, locker, view)

    def can_adopt(self, name, locker, view):
        record = ("locker", locker)
        return (self.trust.in_force(record, view.seen) and self.has_key(name, locker)
                and self.trust.work[record].key == self.administrator
                and bool(self.stored_at(record) & view.writable))

    def weakest(self, roll, among):
        """The k holders of a roll that know least about everything else."""
        return sorted(sorted(self.holders(roll) & among, reverse=True),
                      key=lambda disk: len(self.disks[disk].records))[:self.need]
