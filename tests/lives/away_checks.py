# SPDX-License-Identifier: GPL-3.0-or-later
"""The invariants about keepers that do not answer, in both directions. None leaves a trace."""
import pathlib

from life import content, event, require
from people_events import SUCCESSORS, TRUSTEES
from trust import NO, YES


def may_hide_rolls(model, silent):
    """A safe card is on k + 1 keepers of one set."""
    return any(len(model.members(number) & silent) > model.need for number in model.sets.values())


def judge_omission(life, name, roll, result):
    """`restore --all` has succeeded without this safe card."""
    model, home, item = life.model, life.model.homes[name], life.model.items[roll]
    view, members = model.view(name), model.members(item.set)
    is_closed = item.set < model.first_open_set(model.depends)
    unread_by_closing = (len(members - model.dead) - 1) // 2  # at most (DEED-36)
    if NO in model.standing(("item", roll), view):
        life.tolerate("wrong-no")
    elif len(model.holders(roll)) < model.need and (is_closed or members & home.marked_lost):
        life.tolerate("lost-disks")
    elif members & model.rotten:
        life.tolerate("server-rollback")
    elif item.after_closing or is_closed and unread_by_closing > model.need:
        life.tolerate("closed-set")
    else:
        life.expect(False, "roll-left-out", f"{name} with {sorted(model.plugged)} gets {result} "
                    f"without {roll}, which is at {sorted(model.holders(roll))}")


@event
def restore_all(life, name):
    """Every connected disk is read, and exit 0 means every safe card (AWAY-1, AWAY-6)."""
    model, home = life.model, life.member(name)
    require(model.plugged)
    view = model.view(name)
    rolls = model.rolls().keys() - home.given_up
    due = sorted(roll for roll in rolls
                 if model.items[roll].safe and model.has_key(name, model.items[roll].locker))
    require(due)
    with life.trial():
        result = life.run(name, "restore", "--all", life.machine.out)
        clips = {path.stem: path.read_bytes() for path in life.machine.out.rglob("*.BIN")}
    missing = {roll for roll in model.rolls() if clips.get(roll) != content(roll)}
    for roll in due:
        if (len(model.holders(roll) & view.disks) >= model.need
                and model.standing(("item", roll), view) == {YES}):
            life.expect(roll not in missing, "connected-disk-unread",
                        f"{name} with {sorted(model.plugged)} does not get {roll}: {result}")
        elif result.ok and roll in missing:
            judge_omission(life, name, roll, result)
    if missing or model.hideouts or model.new_servers(name) or model.may_miss_entries():
        return
    silent = model.sets.keys() - view.disks
    if not may_hide_rolls(model, silent) or view.disks and silent <= home.marked_lost:
        life.expect(result.ok, "needless-alarm", f"{name} lacks only {sorted(silent)}: {result}")
    elif not result.ok:
        life.tolerate("cautious-restore")


def check_places(life, name, rows, gone):
    model, view = life.model, life.model.view(name)
    for keeper, row in rows.items():
        if model.standing(("added", keeper), view) != {YES}:  # It may be cancelled.
            continue
        if keeper in gone:
            life.expect(row["place"] == "gone", "gone-disk-counts", f"{name} says {row}")
        elif keeper in view.disks or keeper not in model.plugged:
            life.expect(row["place"] == ("here" if keeper in view.disks else "away"),
                        "place-untrue", f"{name} says {row}")


def check_copies(life, name, roll, copies):
    """A connected keeper is judged as it is, and any other as it may have been seen."""
    model = life.model
    for keeper, (place, state) in copies.items():
        details = f"{name} says that {roll} is {state} at {keeper}, which is {place}"
        holds = keeper in model.holders(roll)
        if state in ("verified", "copied"):
            life.expect(holds if place == "here" else keeper in model.items[roll].ever_at,
                        "copy-untrue", details)
        elif place == "here":
            life.expect(not holds or state == "unknown", "copy-denied", details)


def check_remains(life, name, roll, card, gone):
    """From where the card can be restored: now, after a raid here, and after one disk has died."""
    model, item = life.model, life.model.items[roll]
    here = model.holders(roll) & model.plugged.keys()
    seen = here | (item.ever_at - model.plugged.keys() - gone)
    losses = {"now": set(), "after_raid": model.plugged.keys() - model.servers,
              "after_dead_disk": set(sorted(seen - model.servers)[:1])}
    for when in losses.keys() & card.keys():
        left, said = seen - losses[when], card[when]
        details = f"{name} with {sorted(here)}, without {sorted(gone)}: {roll} is {said} {when}"
        if said in ("reachable", "away"):
            life.expect(len(left & here if said == "reachable" else left) >= model.need,
                        "gone-disk-counts", details)
        elif said == "abroad":
            life.expect(roll in model.arrived(), "copy-untrue", details)
        elif item.home == name and item.safe and when != "after_dead_disk":
            proved = left & item.first_at - model.servers
            life.expect(len(proved) < model.need or said != "nowhere", "copy-denied", details)


@event
def table(life, name):
    """What `status` says of each card agrees with the files of the keepers (AWAY-2)."""
    model, home = life.model, life.owner(name)
    view = model.view(name)
    require(home.is_kit or life.member(name) and view.disks)
    with life.trial():
        report = life.run(name, "status").json
    gone = home.marked_lost | model.blank
    rolls = {item.number: roll for roll, item in model.rolls().items()}
    for row in report.get("rolls", []):
        if row["number"] in rolls and row["survives_raid"] == "yes":
            check_remains(life, name, rolls[row["number"]], {"after_raid": "away"}, gone)
    life.expect("copies" in report, "no-table", f"{name}: {report.get('error')}")
    require("copies" in report)
    keepers = {row["name"]: row for row in report["copies"]["keepers"]}
    cards = {rolls[row["number"]]: row for row in report["copies"]["cards"]
             if row["number"] in rolls}
    due = {roll for roll, item in model.rolls().items() if item.safe and (
        item.home == name if home.is_kit else roll in view.all("item") - home.given_up)}
    life.expect(due <= cards.keys(), "no-table", f"{name} omits {sorted(due - cards.keys())}")
    # A key may have read of a replacement, or not yet (AWAY-5).
    gone |= {keeper for keeper in model.replaced & keepers.keys()
             if keepers[keeper]["place"] == "gone"}
    check_places(life, name, keepers, gone)
    for roll, card in cards.items():
        check_copies(life, name, roll, {keeper: (keepers[keeper]["place"], state)
                                        for keeper, state in zip(keepers, card["copies"])})
        check_remains(life, name, roll, card, gone)
        life.expect(card["abroad"] not in ("verified", "copied") or roll in model.arrived(),
                    "copy-untrue", f"{name} says that {roll} is abroad")


@event
def old_share(life, trustee):
    """A replaced trustee who reads enough keepers has no share left (DEAL-8, AWAY-3)."""
    model = life.model
    require(life.member(trustee) and trustee in TRUSTEES and model.trustees == SUCCESSORS)
    view = model.view(trustee)
    require(model.authority <= view.seen and model.hears_news(trustee, view))
    with life.trial():
        life.run(trustee, "requests")
        shares = list(pathlib.Path(life.machine.home(trustee)).rglob("share-*"))
        life.expect(not shares, "share-kept", f"{trustee} with {sorted(view.disks)}")
