# SPDX-License-Identifier: GPL-3.0-or-later
"""The invariants about consent and stolen keys, in both directions. None of them leaves a trace."""
import re

from checks import entitled, unlock_by_file
from life import content, event, require
from trust import NO, UNSURE, YES


def tolerate_forgery(life, record, view):
    """For a thief's record that may be trusted."""
    if life.model.trust.work[record].key in view.all("revoked"):
        life.tolerate("wrong-yes")
    else:
        life.tolerate("thief-before-news")


def reviews(model, kind, name, view):
    """The consents or withdrawals of a testimony, wherever they are, with their standing."""
    return {record: model.standing(record, view) for record in model.trust.work
            if record[:2] == (kind, name)}


def judge_exported(life, name, view, result, asked):
    """`asked` is the lost keepers about which somebody has asked the team."""
    model, work = life.model, life.model.trust.work
    consents = [one for one, standing in reviews(model, "consent", name, view).items()
                if YES in standing]
    life.expect(consents and YES in model.standing(("item", name), view), "consent-ignored",
                f"{name} is exported without a trusted text and consent")
    reviewers = {work[one].key for one in consents}
    if consents and reviewers <= view.all("revoked"):
        life.expect(any(f"'{key.replace('admin', 'maker')}'" in result.messages
                        for key in reviewers), "reviewer-unnamed", f"{reviewers} allowed {name}")
    for record, standing in reviews(model, "withdrawn", name, view).items():
        if work[record].forged:
            continue
        if NO in standing:
            life.tolerate("wrong-no")
        elif record in (model.unconfirmed - view.seen) | model.disclaimed:
            life.tolerate("unfinished-withdrawal")
        elif record in model.warned - view.seen:
            life.tolerate("mistaken-loss")
        elif model.is_at_unknown_keepers(record, view):
            life.tolerate("unknown-keepers")
        elif record not in view.seen and model.first_holders[record] & asked:
            life.tolerate("lost-disks")
        elif record not in view.seen and set() < view.disks & model.servers <= model.rotten:
            life.tolerate("server-rollback")
        elif any(work[one].forged and work[one].key not in view.all("revoked") for one in consents):
            life.tolerate("thief-before-news")
        else:
            life.expect(False, "consent-ignored", f"{name} is exported, but was withdrawn")


def is_allowed(life, name, view):
    model = life.model
    if name not in view.all("consent") or ("item", name) not in view.seen:
        return False
    withdrawals = [one for one, standing in reviews(model, "withdrawn", name, view).items()
                   if standing != {NO}]
    if any(model.trust.work[one].forged for one in withdrawals):
        life.tolerate("pause")
    if name not in view.all("item"):
        life.tolerate("untrusted-work")
    return name in view.all("item") and not withdrawals


@event
def export(life, home):
    """Exactly the allowed testimony comes out. Only the loss of several disks raises a question."""
    model = life.model
    life.member(home)
    names = sorted({one[1] for one in model.trust.work if one[0] in ("consent", "withdrawn")})
    require(names)
    command = ("record", "export", "--for", "court", "--out", life.machine.out / "court")
    with life.trial():
        view, readable = model.view(home), entitled(life, home, names)
        result = life.run(home, *command)
        asked = result.json.get("error_kind") == "news-lost" and model.disks.keys() <= view.disks
        if asked:
            life.expect(len(model.dead) > 1 or model.dead & model.servers, "needless-question",
                        f"{home} after the loss of {sorted(model.dead)}: {result}")
            for disk in sorted(model.dead):
                life.run(home, "keeper", "lost", disk, "--asked")
            result = life.run(home, *command)
        exported = b"".join(life.machine.output())
        has_all = model.disks.keys() <= view.disks or (
            model.servers and model.servers_have_all and not model.dead and not model.hideouts)
        is_informed = (has_all and not model.may_miss_entries() and not model.new_servers(home)
                       and (asked or model.hears_news(home, view, half_suffices=True)))
        if not result.ok and model.servers and not model.servers & view.disks:
            life.tolerate("no-connection")
        confirmed = model.dead if asked else model.homes[home].asked | model.closed_without
        for name in names:
            if content(name) in exported:
                judge_exported(life, name, view, result, confirmed)
            if is_informed and name in readable and is_allowed(life, name, view):
                life.expect(content(name) in exported, "testimony-withheld",
                            f"{home} does not export {name}: {result}")


def prepared(life, kind, view):
    """What people have prepared for their arrest, as far as it is in reach and not rejected."""
    model, due = life.model, []
    for record, work in model.trust.work.items():
        if record[0] != kind or record not in view.seen or work.forged:
            continue
        if NO not in model.standing(record, view):
            due.append(record)
        elif model.standing(("named", work.key), view) != {YES}:
            life.tolerate("unknown-key")
        else:
            life.tolerate("wrong-no")
    return due


@event
def hear(life, home):
    """The trustees can unlock each statement, even if its author was revoked without it."""
    require(life.member(home))
    due = prepared(life, "statement", life.model.view(home))
    require(due)
    with life.trial():
        listed = life.run(home, "record", "list").messages
        for locker in set(re.findall(r"text-[0-9a-f]{8,}", listed)):
            unlock_by_file(life, home, locker, life.model.trustees[:2])
        texts = str(life.run(home, "record", "list").json).encode()
        for _, name in due:
            life.expect(content(name) in texts, "statement-lost", f"{home} does not get {name}")


@event
def sign(life, trustee):
    """A trustee finds each text, and can sign it, even if its author was revoked without it."""
    require(life.member(trustee) and trustee in life.model.trustees)
    view = life.model.view(trustee)
    due = prepared(life, "text", view)
    require(due and ("signers",) in view.seen and not life.model.handed_over)
    with life.trial():
        rows = life.run(trustee, "requests").json.get("texts", [])
        for _, name in due:
            ids = [row["text"] for row in rows if f"Letter {name}." in str(row)]
            life.expect(ids and life.run(trustee, "approve", ids[0], "--yes", "--vouch").ok,
                        "text-lost", f"{trustee} cannot sign {name}")


@event
def distrust(life, home):
    """A thief's roll or testimony is not trusted without a Yes."""
    model = life.model
    life.member(home)
    view, due = model.view(home), {}
    for record, work in model.trust.work.items():
        if work.forged and record[0] == "item" and record in view.seen:
            if YES in model.standing(record, view):
                tolerate_forgery(life, record, view)
            else:
                due[record[1]] = work.topic
    require(due)
    with life.trial():
        trusted = b""
        if "roll" in due.values():
            life.run(home, "restore", "camera*/*", life.machine.out)
            trusted += b"".join(life.machine.output())
        if "testimony" in due.values():
            rows = life.run(home, "record", "list").json.get("told", [])
            trusted += "".join(row["text"] for row in rows if row["believed"]).encode()
        for name in due:
            life.expect(content(name) not in trusted, "forgery-trusted", f"{home} trusts {name}")


@event
def quorum(life):
    """Whatever one key wrote, two trustees can appoint a newcomer and unlock a locker (P3)."""
    model = life.model
    require(model.trustees and not model.may_miss_entries() and len(model.handed_over) != 1)
    first, second = model.trustees[:2]

    def step(home, *command, waits=False):
        result = life.run(home, *command)
        life.expect(result.ok or waits and result.exit == 6, "quorum-blocked",
                    f"{command[:2]} by {home}: {result}")
        require(result.exit in (0, 6))
        return result.json

    with life.trial():
        model.plug(model.disks)
        for trustee in (first, second):
            life.member(trustee)
            life.name_disks(trustee)
        step("heir", "person", "new", "--name", "heir", "--out", "heir.card", "--no-passphrase")
        motion = step(first, "motion", "maker", "heir.card", waits=True).get("order")
        for trustee in (first, second):
            step(trustee, "approve", motion, "--yes")
        step(first, "invite", "heir.card")
        step("heir", "person", "accept", "heir.invite", "--yes")
        step("heir", "motion", "settle", "--undo=0")
        request = step("heir", "unlock", "camera", "--reason", "work", waits=True).get("request")
        for trustee in (first, second):
            step(trustee, "approve", request, "--yes")
        step("heir", "unlock", "camera")


@event
def resume(life, home, person):
    """Once the thief's work is rejected, nothing is paused: neither kits nor this person."""
    model = life.model
    require(life.administrator(home) and model.trustees)
    with life.trial():
        model.plug(model.disks)
        life.member(person)
        view = model.view(home)
        for record, work in model.trust.work.items():
            standing = model.standing(record, view)
            if work.topic == "seizure" and UNSURE in standing:
                return life.tolerate("pause")
            if work.topic == "seizure" and work.forged and YES in standing:
                return tolerate_forgery(life, record, view)
        require(len(view.writable) > model.need and model.view(model.trustees[0]).seen >= {
            one.record for one in model.trust.decisions})
        require(model.can_write_to(home, model.newest_camera, view))
        kit = life.run(home, "kit", "camera", "--out", "resumed.kit", "--new-no-passphrase")
        life.expect(kit.ok, "pause-endless", f"{home} gets no kit: {kit}")
        life.run(person, "locker", "close", "notes")
        asked = life.run(person, "unlock", "notes", "--reason", "work", "--again").json
        result = life.run(model.trustees[0], "approve", asked.get("request"), "--yes")
        life.expect(result.ok, "pause-endless", f"{person} gets no approval: {result}")
