# SPDX-License-Identifier: GPL-3.0-or-later
"""Events of people and keys. A person's first key folder has the person's name."""
import copy

from answer_events import (check_spread, follow_to_confirm, record_decisions, record_revocation,
                           record_takeover, run_revocation, shown_answers)
from checks import no_seized_key
from disk_events import blank_disk
from life import event, require
from model import Home
from questions import alias
from trust import PROTECTIVE, UNSURE, YES

TRUSTEES = ("ana", "bo", "cy")
SUCCESSORS = ("dara", "eli", "fay")


def contact(life, role, name):
    life.new_name(name)
    life.must(name, role, "new", "--name", name, "--out", f"{name}.card", "--no-passphrase")
    return f"{name}.card"


def first_addresses(life):
    return {disk: disk for disk in life.model.first_disks}


@event
def init(life, need, disks, trustees=""):
    """`init:2,abcde` is any 2 of 5. With `,trustees`, two of ana, bo and cy unlock a locker."""
    model = life.model
    life.new_name("admin")
    model.need, model.first_disks, model.trustees = int(need), disks, TRUSTEES if trustees else ()
    options = ["--quorum", 2] if trustees else []
    for disk in disks:
        options += ["--keeper", blank_disk(life, disk)]
    for name in model.trustees:
        options += ["--trustee", contact(life, "trustee", name)]
    life.must("admin", "init", "film", "--no-passphrase", "--need", need, "--locker", "camera",
              "--locker", "notes", *options)
    if not trustees:
        life.must("admin", "home", "abroad", "--out", "spare-key", "--new-no-passphrase")
    for name in model.trustees:
        life.must(name, "trustee", "accept", f"{name}.invite", "--yes")
    for name in ("admin", *model.trustees):
        model.homes[name] = Home(name, first_addresses(life))
        model.write("admin", ("named", name), disks)
    with life.trial():
        rows = life.must("admin", "locker", "list").json["lockers"]
    model.first_lockers = {row["locker"]: row["recipient"] for row in rows}
    model.newest_camera = model.first_lockers["camera"]


@event
def copy_(life, home, name):
    original = life.administrator(home)
    life.new_name(name)
    if life.run(home, "home", "abroad", "--out", life.machine.home(name), "--new-no-passphrase").ok:
        life.model.homes[name] = Home(original.key, dict(original.addresses),
                                      records=set(original.records), lockers=set(original.lockers),
                                      marked_lost=set(original.marked_lost),
                                      asked=set(original.asked))


def make_kit(life, home, name):
    return life.run(home, "kit", "camera", "notes", "--out", f"{name}.kit", "--new-no-passphrase")


def has_each_later_locker(model, home):
    """One keeper is enough for her own (LATER-6). Anybody else's may put hers out of use."""
    return all(record[1] in model.homes[home].adopted for record in model.trust.work
               if record[0] in ("locker", "false locker"))


@event
def kit(life, home, name):
    model = life.model
    life.administrator(home)
    life.new_name(name)
    view = model.view(home)
    result = make_kit(life, home, name)
    if view.writable and has_each_later_locker(model, home):
        life.expect(result.ok, "kit-refused", f"{home} with {sorted(view.disks)}: {result}")
    if result.ok:
        record_kit(life, home, name, view, result)
    elif view.writable and result.json.get("error_kind") == "locker-paused":
        end_pause(life, home, name, result)


def end_pause(life, home, name, result):
    """An unconfirmed replacement pauses a locker, until she makes another (ARREST-4)."""
    with life.trial():
        for _ in life.model.first_lockers:
            if result.json.get("error_kind") == "locker-paused":
                life.tolerate("pause")
                life.run(home, "locker", "new", "--instead-of",
                         result.json["error_message"]["values"]["locker"])
                result = make_kit(life, home, name)
        life.expect(result.json.get("error_kind") != "locker-paused", "step-fails", str(result))


def record_kit(life, home, name, view, result):
    model = life.model
    model.learn(home)
    model.write(home, ("named", name), result.got_entries, topic="invitation")
    addresses = {disk: view.addresses[disk] for disk in model.trusted_keepers(view)}
    model.homes[name] = Home(name, addresses, is_kit=True, records=view.seen)
    lockers = [row["recipient"] for row in life.lockers(name)]
    no_seized_key(life, view, lockers, f"kit {name}", result)
    if "admin" in model.seized and view.disks <= model.servers:
        model.counts["kits of a successor abroad"] += 1


@event
def invite(life, home, person, bare=""):
    """Without trustees, a first invitation grants the first lockers, unless it is `bare`."""
    model = life.model
    life.administrator(home)
    require(model.is_welcome(person, model.view(home)))
    is_new = person not in model.used_names
    if is_new:
        contact(life, "person", person)
    grants = is_new and not (bare or model.trustees or model.lockers_changed)
    lockers = model.first_lockers if grants else {}
    (life.machine.files / f"{person}.invite").unlink(missing_ok=True)
    result = life.run(home, "invite", f"{person}.card", *(f"--grant={name}" for name in lockers))
    if result.ok:
        model.learn(home)
        if is_new:
            model.write(home, ("named", person), result.got_entries, topic="invitation")
        model.invitations[person] = Home(person, dict(model.homes[home].addresses),
                                         lockers=set(lockers.values()))


@event
def accept(life, person):
    model = life.model
    require(person in model.invitations and person not in model.stolen)
    if life.run(person, "person", "accept", f"{person}.invite", "--yes").ok:
        home = model.homes.setdefault(person, copy.deepcopy(model.invitations[person]))
        home.addresses = model.invitations[person].addresses | home.addresses


def newest(life, home, first):
    rows = life.lockers(home, first)
    require(rows)
    return rows[-1]


@event
def grant(life, home, person, first="camera"):
    model = life.model
    life.administrator(home)
    require(person in model.invitations and model.is_welcome(person, model.view(home)))
    grant_locker(life, home, person, newest(life, home, first))


def grant_locker(life, home, person, row):
    result = life.run(home, "locker", "grant", row["locker"], f"{person}.card")
    if result.ok:
        later = [("locker", row["recipient"])] if row.get("later") else []
        life.model.write(home, ("grant", person, row["recipient"]), result.got_entries, later,
                         "grant")


@event
def ask(life, home, first="camera", by_file=""):
    """Requests a locker's newest replacement through the keepers, or `ask:ed,camera,file`."""
    require(life.member(home) and life.model.trustees)
    row = newest(life, home, first)
    for old in life.machine.files.glob(f"{home}.request*"):
        old.unlink()
    result = life.run(home, "unlock", row["locker"], "--reason", "work", "--again",
                      *(["--out", f"{home}.request"] if by_file else []))
    if result.json.get("asked"):
        life.model.requests[home] = (row, None if by_file else result.json["request"], [])


@event
def approve(life, trustee, home):
    require(life.member(trustee) and life.member(home) and home in life.model.requests)
    _, request, answers = life.model.requests[home]
    answer = f"{home}.request.{trustee}"
    if request:
        if life.run(trustee, "approve", request, "--yes").ok:
            life.model.learn(trustee)
    elif life.run(trustee, "approve", "--in", f"{home}.request", "--out", answer).ok:
        answers += ["--in", answer]


@event
def collect(life, home):
    require(life.member(home) and home in life.model.requests)
    row, _, answers = life.model.requests[home]
    if life.run(home, "unlock", row["locker"], *answers).json.get("open"):
        life.model.homes[home].lockers.add(row["recipient"])


@event
def adopt(life, name):
    """With trustees, a member names the replacement once, and then writes to it (ARREST-9)."""
    model, home = life.model, life.member(name)
    require(model.trustees and home.key != model.administrator)
    require(model.can_adopt(name, model.newest_camera, model.view(name)))
    row = newest(life, name, "camera")
    require(row["recipient"] == model.newest_camera)
    life.must(name, "unlock", row["locker"], "--write")
    home.adopted.add(model.newest_camera)


@event
def phrase(life, name):
    """Stores a recovery record, and writes the recovery phrase down."""
    model, home = life.model, life.member(name)
    require(home.key not in model.phrases)
    result = life.run(name, "person", "words", "--way-back")
    if result.ok:
        words = result.json.get("words") or life.must(name, "person", "words").json["words"]
        lacking = set(result.json.get("way_back_lacking", []))
        model.phrases[home.key] = (" ".join(row["word"] for row in words),
                                   set() if model.trustees else set(home.lockers),
                                   model.trusted_keepers(model.view(name)) - lacking)
        model.write(name, ("phrase", home.key), result.got_entries)


def run_recovery(life, person, name, disk):
    return life.run(name, "person", "restore", "--no-passphrase", "--words-fd", 0,
                    "--keeper", life.machine.place(life.model.plugged[disk]),
                    typed=life.model.phrases[person][0] + "\n")


def type_phrase(life, person, name, disk):
    result = run_recovery(life, person, name, disk)
    life.expect(result.ok, "phrase-fails", f"{person} at {disk}: {result}")
    return result.ok


@event
def recover(life, person, name):
    """The phrase works with each disk not named as lacking it. The life goes on with the newest."""
    model = life.model
    require(person in model.phrases and person not in model.stolen)
    require(not model.trust.revocations_of(person, ()))
    _, lockers, promised = model.phrases[person]
    holders = model.stored_at(("phrase", person)) | promised - model.dead - model.rotten
    holders -= model.servers
    disks = sorted(disk for disk in holders if model.plugged.get(disk) == model.disks[disk].address)
    require(disks)
    life.new_name(name)
    disk = disks.pop()
    for other in disks:
        with life.trial():
            model.plug(other)
            type_phrase(life, person, name, other)
    if type_phrase(life, person, name, disk):
        addresses = first_addresses(life) | {disk: model.plugged[disk]}
        model.homes[name] = Home(person, addresses, lockers=set(lockers))
        model.learn(name)


@event
def forget(life, home):
    life.member(home)
    life.must(home, "home", "forget")


@event
def lose(life, home):
    """A laptop is destroyed, with its spool."""
    require(life.owner(home).key not in life.model.trustees)
    del life.model.homes[home]


def record_block(life, home, key, view, policy, result):
    record_revocation(life, home, key, view, shown_answers(life, key, view, policy, result), result)
    life.model.leave_notices(life.model.view(home))
    check_spread(life, home, key, result)


@event
def revoke(life, home, name, policy="enter"):
    """Revokes a kit or person whose key nobody has stolen; a crew may go on using it.

    A person reads nothing that is written afterwards, as after a seizure (LATER-9).
    """
    model = life.model
    require(life.administrator(home).key != name and ("named", name) in model.depends)
    view, noun = model.view(home), "person" if name in model.invitations else "kit"
    model.lockers_changed |= noun == "person"
    result, _ = run_revocation(life, home, policy, noun, "revoke", name)
    if result.ok:
        record_block(life, home, name, view, policy, result)
    if result.ok and noun == "person":
        record_replacements(life, home, name, result, result.json["replaced"])


@event
def seized(life, name, key, policy="enter"):
    """If it is refused because her disks or that person are unconfirmed, she confirms them."""
    model, home = life.model, life.administrator(name)
    require(("named", key) in model.depends and key not in (home.key, *model.trustees))
    life.steal(key)
    view, result = model.view(name), report_seizure(life, name, key, policy)
    waiting = {disk for disk in model.unconfirmed_keepers(view) & (view.disks | view.uncontacted)
               if not model.trust.work["added", disk].forged}
    is_named = key in view.all("named") | model.trust.former_administrators or (
        key in model.invitations and model.trust.undecided(view.seen).keys() & {("named", key)})
    if not result.ok and is_named and view.writable | waiting and (
            waiting or model.standing(("named", key), view) == {UNSURE}):
        if waiting:
            life.tolerate("unconfirmed-disks")
        follow_to_confirm(life, result, "mine")
        report_seizure(life, name, key, policy)


def report_seizure(life, name, key, policy):
    model = life.model
    view, is_person = model.view(name), key == "admin" or key in model.invitations
    model.lockers_changed |= is_person
    result, _ = run_revocation(life, name, policy, "seized", alias(key))
    if view.writable and key in view.all("named"):
        life.expect(result.ok, "seized-refused", f"with {sorted(view.disks)}: {result}")
    if result.json.get("revoked") and not result.json["again"]:
        record_block(life, name, key, view, policy, result)
    if is_person:
        record_replacements(life, name, key, result, result.json.get("lockers", []))
    return result


def record_replacements(life, name, key, result, rows):
    model, records = life.model, set()
    replacements = {row["replacement"]: row["again"] for row in rows}
    for row in life.lockers(name) if replacements else ():
        if row["locker"] in replacements:
            records.add(("locker", row["recipient"]))
            if not replacements[row["locker"]]:
                model.write(name, ("locker", row["recipient"]), result.got_entries,
                            topic="seizure", is_item=False)
                if row["locker"].startswith("camera"):
                    model.newest_camera = row["recipient"]
            if row["writable"] or result.got_entries and not replacements[row["locker"]]:
                model.homes[name].adopted.add(row["recipient"])
    if result.ok:
        model.learn(name)
        if key not in model.seized:
            model.write(name, ("seized", key), result.got_entries, records, "seizure", False)
        model.leave_notices(model.view(name))
        model.seized.add(key)
        model.counts["seizures answered"] += 1


def motion_step(life, home, result):
    record = ("motion", len(life.model.authority))
    if result.got_entries:
        life.model.write(home, record, result.got_entries)
        life.model.homes[home].records.discard(record)  # until it has read the journal again
        life.model.authority.add(record)


@event
def propose(life, home, trustees=""):
    """A member proposes to become administrator; `propose:ed,trustees` dara, eli and fay."""
    model = life.model
    require(life.member(home) and model.trustees)
    if trustees:
        contacts = [contact(life, "trustee", name) for name in SUCCESSORS]
        result = life.run(home, "motion", "trustees", *contacts, "--quorum=2", "--dealers=ana,bo")
    else:
        require(home in model.invitations and model.administrator in model.stolen)
        result = life.run(home, "motion", "maker", f"{home}.card")
    model.motion = result.json.get("order", "")
    motion_step(life, home, result)


@event
def vote(life, trustee):
    """The trustee's next step in the motion: to vote, to pass the share on, or to hand over."""
    model = life.model
    require(life.member(trustee) and model.motion)
    result = life.run(trustee, "approve", model.motion, "--yes")
    motion_step(life, trustee, result)
    if result.json.get("did") == "yes":  # ARREST-5: a vote stores what the voter remembers
        model.learn(trustee)
        news = {record for record in model.view(trustee).records & model.homes[trustee].records
                if record[0] in PROTECTIVE and model.standing(record) == {YES}}
        for disk in result.got_entries:
            model.disks[disk].records |= news
    if result.json.get("did") == "handed-over":
        model.handed_over.add(trustee)
        if len(model.handed_over) == 2:
            model.trustees = SUCCESSORS
            model.counts["trustees replaced"] += 1


@event
def induct(life, home, trustee):
    """A member invites a new trustee, who accepts."""
    model = life.model
    require(life.member(home) and trustee in model.used_names - model.homes.keys())
    life.run(home, "invite", f"{trustee}.card")
    result = life.run(trustee, "trustee", "accept", f"{trustee}.invite", "--yes")
    if result.ok:
        model.homes[trustee] = Home(trustee, dict(model.homes[home].addresses))
        motion_step(life, trustee, result)


@event
def settle(life, name, policy="mine"):
    model, home = life.model, life.member(name)
    require(model.motion and home.key != model.administrator)
    view, former = model.view(name), model.administrator
    result, replies = run_revocation(life, name, policy, "motion", "settle")
    if result.ok:
        model.learn(name)
        record_takeover(life, name, view, policy, result, replies)
        check_spread(life, name, former, result)
        if result.json.get("closed"):
            unread = model.trusted_keepers(view) & model.disks.keys() - model.plugged.keys()
            waiting = [work for work in model.trust.undecided(model.view(name).seen).values()
                       if work.key == former]
            life.expect(not unread and not waiting, "closed-blindly", f"{unread}, {waiting}")
            record_decisions(life, name, result, {}, closes=former)
        model.counts["administrators replaced"] += 1
