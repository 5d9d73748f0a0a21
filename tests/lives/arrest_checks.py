# SPDX-License-Identifier: GPL-3.0-or-later
"""The invariants about consent and stolen keys, in both directions. None of them leaves a trace."""
import re

from answer_events import follow_to_confirm
from checks import entitled, none_left_out, unlock_by_file
from life import content, event, require
from trust import NO, UNSURE, YES
from work_events import consent, is_withdrawn


def tolerate_forgery(life, record, view):
    """For a thief's record that may be trusted."""
    model, key = life.model, life.model.trust.work[record].key
    if not model.trust.is_doubtful(model.hideouts[key].key, view.seen):
        life.tolerate("thief-before-news")
    elif model.said_yes & {record, ("named", key)}:
        life.tolerate("wrong-yes")
    elif record[0] == "revoked":
        life.tolerate("final-revocation")
    else:
        life.tolerate("kept-work")


def reviews(model, kind, name, view):
    """The consents or withdrawals of a testimony, wherever they are, with their standing."""
    return {record: model.standing(record, view) for record in model.trust.work
            if record[:2] == (kind, name)}


def judge_exported(life, name, view, result, asked):
    """`asked` is the lost keepers about which somebody has asked the team."""
    model, work = life.model, life.model.trust.work
    consents = [one for one, standing in reviews(model, "consent", name, view).items()
                if YES in standing and not model.trust.is_doubtful(work[one].key, view.seen)]
    life.expect(consents, "blocked-consent-counts", f"{name} is exported without trusted consent")
    life.expect(model.standing(("item", name), view) != {NO}, "consent-ignored",
                f"{name} is exported, but was rejected")
    forged = [one for one in consents if work[one].forged]
    for record in forged:
        tolerate_forgery(life, record, view)
    rejected = {disk for disk in model.sets if NO in model.standing(("added", disk), view)}
    for record in reviews(model, "withdrawn", name, view):
        if work[record].forged or forged:
            continue
        if record not in view.seen and model.first_holders[record] & rejected:
            life.tolerate("wrong-no")
        elif record in model.warned - view.seen:
            life.tolerate("mistaken-loss")
        elif record not in view.seen and model.first_holders[record] & asked:
            life.tolerate("lost-disks")
        elif record not in view.seen and set() < view.disks & model.servers <= model.rotten:
            life.tolerate("server-rollback")
        else:
            life.expect(False, "consent-ignored", f"{name} is exported, but was withdrawn")


def has_consent(model, name, view):
    """Whether the witness has allowed an export, whatever has become of the keys since."""
    return (("item", name) in view.seen and NO not in model.standing(("item", name), view)
            and not is_withdrawn(model, name)
            and any(record in view.seen and not model.trust.work[record].forged
                    for record in reviews(model, "consent", name, view)))


def needs_consent_again(life, name, view):
    """Whether a key that may be blocked or unconfirmed had a part in it (ASK-5)."""
    model = life.model
    reviewers = {model.trust.work[record].key for record in reviews(model, "consent", name, view)}
    reviewers |= {key for one, key in model.annotated if one == name}
    withdrawals = reviews(model, "withdrawn", name, view).values()
    if any(standing != {NO} for standing in withdrawals):
        life.tolerate("pause")
    elif withdrawals or any(model.trust.may_be_doubtful(key, view.seen) for key in reviewers):
        life.tolerate("lost-consent")
    elif name not in view.all("item"):
        life.tolerate("untrusted-work")
    else:
        return False
    return True


def try_export(life, home, names):
    """Judges what comes out. Returns its names, the result, and whether nothing can be missing."""
    model, view = life.model, life.model.view(home)
    command = ("testimony", "export", "--for", "court", "--out", life.machine.out / "court")
    result = life.run(home, *command)
    asked = result.json.get("error_kind") == "news-lost" and model.disks.keys() <= view.disks
    if asked:
        life.expect(len(model.dead) > 1 or model.dead & model.servers, "needless-question",
                    f"{home} after the loss of {sorted(model.dead)}: {result}")
        for disk in sorted(model.dead):
            life.run(home, "keeper", "lost", disk, "--asked")
        model.homes[home].asked |= model.dead
        model.homes[home].marked_lost |= model.dead
        result = life.run(home, *command)
    output = b"".join(life.machine.output())
    exported = {name for name in names if content(name) in output}
    for name in sorted(exported):
        judge_exported(life, name, view, result, model.homes[home].asked | model.closed_without)
    if not result.ok and model.servers and not model.servers & view.disks:
        life.tolerate("no-connection")
    has_all = model.disks.keys() <= view.disks or (
        model.servers and model.servers_have_all and not model.dead and not model.hideouts)
    return exported, result, (
        has_all and not model.may_miss_entries() and not model.new_servers(home)
        and (asked or model.hears_news(home, view, half_suffices=True)))


def export_after_confirming(life, home, names):
    """While a keeper is unconfirmed, an export exits 6 and names `confirm` (ASK-4)."""
    model = life.model
    unconfirmed = model.unconfirmed_keepers(model.view(home))
    exported, result, is_informed = try_export(life, home, names)
    if unconfirmed:
        life.expect(result.exit == 6 and not exported, "unconfirmed-keeper-ignored",
                    f"{home} with {sorted(unconfirmed)} unconfirmed: {result}")
    if unconfirmed and is_informed or "safelight confirm" in str(result) and result.exit == 6:
        life.tolerate("unconfirmed-disks")
        follow_to_confirm(life, result)
        return try_export(life, home, names)
    return exported, result, is_informed


@event
def export(life, home):
    """Exactly the allowed testimony comes out, if need be after the step that a refusal names."""
    model = life.model
    life.member(home)
    names = sorted({one[1] for one in model.trust.work if one[0] in ("consent", "withdrawn")})
    require(names)
    with life.trial():
        readable = entitled(life, home, names)
        exported, result, is_informed = export_after_confirming(life, home, names)
        require(is_informed)
        view = model.view(home)
        held = [name for name in readable
                if name not in exported and has_consent(model, name, view)]
        for name in held:
            life.expect(needs_consent_again(life, name, view), "testimony-withheld",
                        f"{home} does not export {name}: {result}")
            life.expect(model.items[name].number[:12] in str(result) + result.messages,
                        "step-missing", f"{home} is not told to ask the author of {name}: {result}")
            consent(life, home, name)
        if held:
            exported, result, _ = try_export(life, home, names)
            life.expect(exported >= set(held), "step-fails",
                        f"{home} has recorded consent for {held} again: {result}")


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
        listed = life.run(home, "testimony", "list").messages
        for locker in set(re.findall(r"text-[0-9a-f]{8,}", listed)):
            unlock_by_file(life, home, locker, life.model.trustees[:2])
        texts = str(life.run(home, "testimony", "list").json).encode()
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
            waiting = [name for name in due if due[name] == "roll" and not model.lockers_changed
                       and model.standing(("item", name), view) == {UNSURE}
                       and model.has_key(home, model.first_lockers["camera"])]
            trusted += b"".join(none_left_out(life, home, waiting))
        if "testimony" in due.values():
            rows = life.run(home, "testimony", "list").json.get("told", [])
            trusted += "".join(row["text"] for row in rows if row["believed"]).encode()
        for name in due:
            life.expect(content(name) not in trusted, "forgery-trusted", f"{home} trusts {name}")


@event
def pick(life, home, roll):
    """A name that a blocked key's roll shares never brings only the forgery (ASK-8)."""
    model = life.model
    life.member(home)
    view = model.view(home)
    forged = [name for name in model.namesakes if model.namesakes[name] == roll
              and ("item", name) in view.seen
              and model.trust.work["item", name].key in view.all("revoked")]
    require(forged and roll in view.all("item") and len(model.holders(roll) & view.disks)
            >= model.need and model.has_key(home, model.items[roll].locker))
    with life.trial():
        result = life.run(home, "restore", f"camera/{roll}", life.machine.out)
        if result.exit == 4:
            rows = life.run(home, "ls", "camera").json.get("entries", [])
            names = [row["path"] if "~" in row["path"] else row["path"] + "~1" for row in rows
                     if re.fullmatch(rf"camera/{roll}(~\d+)?", row["path"]) and not row["revoked"]]
            life.expect("safelight ls" in str(result), "step-missing", str(result))
            result = life.run(home, "restore", *names, life.machine.out)
        life.expect(content(roll) in life.machine.output(), "namesake-restored",
                    f"{home} does not get {roll}: {result}")


@event
def refuse(life, trustee):
    """A trustee approves no stored request of a key that she knows as blocked or unconfirmed."""
    model = life.model
    require(life.member(trustee) and trustee in model.trustees)
    view = model.view(trustee)
    due = [one for one, key in model.forged_requests.items()
           if model.trust.is_doubtful(key, view.seen)]
    require(due)
    with life.trial():
        for request in due:
            life.expect(not life.run(trustee, "approve", request, "--yes").ok, "thief-granted",
                        f"{trustee} approves {model.forged_requests[request]}")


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
        work = step("heir", "motion", "settle", "--dry-run").get("work", [])
        step("heir", "motion", "settle", *(f"--answer={item['id']}=yes" for item in work))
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
        require(view.writable and model.view(model.trustees[0]).seen >= {
            one.record for one in model.trust.decisions})
        require(model.can_write_to(home, model.newest_camera, view))
        kit = life.run(home, "kit", "camera", "--out", "resumed.kit", "--new-no-passphrase")
        life.expect(kit.ok, "pause-endless", f"{home} gets no kit: {kit}")
        life.run(person, "locker", "close", "notes")
        asked = life.run(person, "unlock", "notes", "--reason", "work", "--again").json
        result = life.run(model.trustees[0], "approve", asked.get("request"), "--yes")
        life.expect(result.ok, "pause-endless", f"{person} gets no approval: {result}")
