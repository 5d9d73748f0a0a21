# SPDX-License-Identifier: GPL-3.0-or-later
"""Events that only mixed lives have: sets of disks, servers, and keepers that lose their data."""
from disk_events import add, announce, blank_disk, dead, enough_old_keepers, never_added
from life import event, require
from people_events import init, record_kit


@event
def setup(life, need, disks, servers="", trustees=""):
    """Begins a mixed life, as `init` begins any other: `setup:1,abc,v,trustees` has server v."""
    life.model.is_mixed = True
    life.model.sets = dict.fromkeys(servers, 0)
    init(life, need, disks + servers, trustees)


@event
def add_server(life, home, server):
    require(life.administrator(home) and life.model.is_mixed and server not in life.model.sets)
    life.model.sets[server] = 0
    life.model.servers_have_all = False
    add(life, home, server)


@event
def access(life, home, servers):
    """A successor takes over the credentials with which her kits store footage at each server."""
    model = life.model
    life.administrator(home)
    for server in sorted(set(servers) & model.view(home).writable):
        result = life.must(home, "keeper", "move", server, "--access", f"{server}.access")
        model.write(home, ("moved", server), result.got_entries, topic="keeper")


def record_closing(life, home, result):
    model = life.model
    if result.json.get("closed"):
        number = result.json["set"]
        model.write(home, ("closed before", number), result.got_entries & model.members(number))
        model.leave_notices(model.view(home))
        model.closed_without |= model.homes[home].asked
        model.counts["sets closed"] += 1


@event
def new_set(life, home, disks, kit, in_advance=""):
    model = life.model
    require(life.administrator(home) and model.is_mixed)
    life.new_name(kit)
    view = model.view(home)
    result = life.run(home, "keeper", "add", "--new-set", *(blank_disk(life, one) for one in disks),
                      "--out", f"{kit}.kit", "--new-no-passphrase",
                      *(["--in-advance"] if in_advance else []))
    if not result.got_entries >= set(disks):
        return never_added(life, disks)
    for disk in disks:
        model.sets[disk] = result.json["set"]
        model.write(home, ("added", disk), disks, topic="keeper", is_item=disk == disks[0])
    model.first_of_sets |= set(disks)
    model.learn(home)
    model.counts["sets added"] += 1
    if result.ok:
        model.spread(home, view, disks, spare=0)
    record_closing(life, home, result)
    if (life.machine.files / f"{kit}.kit").exists():
        record_kit(life, home, kit, model.view(home), result)
    with enough_old_keepers(life, home, view) as more:
        if more and in_advance:
            announce(life, home, disks, result)
        elif more:  # The command has said that the old set is still open.
            close_set(life, home)


@event
def close_set(life, home):
    life.administrator(home)
    record_closing(life, home, life.run(home, "keeper", "fill", "--close-set"))


@event
def asked(life, name):
    """The user confirms: "I asked who was arrested, and who withdrew consent." (ARREST-7)"""
    home = life.member(name)
    require(home.marked_lost)
    if life.run(name, "keeper", "lost", "--asked").ok:
        home.asked |= life.model.dead | home.marked_lost


@event
def wipe(life, disk):
    """Somebody formats a disk. Whenever `only` or `back` names it, it is mounted in its place."""
    model = life.model
    require(model.is_mixed and disk in model.disks.keys() - model.servers)
    life.machine.erase(disk)
    model.wiped.add(disk)
    model.blank |= model.plugged.keys() & {disk}
    dead(life, disk)


@event
def back_up(life, server):
    """A server's operator saves its present state."""
    model = life.model
    require(server in model.servers & model.disks.keys())
    model.backups[server] = (set(life.machine.listing(life.machine.disk(server))),
                             set(model.disks[server].records))


@event
def roll_back(life, server):
    """The server returns to that state."""
    model = life.model
    require(server in model.backups.keys() & model.disks.keys())
    paths, records = model.backups[server]
    life.machine.erase(server, paths)
    model.disks[server].records &= records
    model.rotten.add(server)
    model.servers_have_all = False
    life.find_rolls([server])
    for home in model.homes.values():
        home.unnoticed_rot.add(server)
