# SPDX-License-Identifier: GPL-3.0-or-later
"""Events that store something: cards, testimony, statements and texts to sign."""
import io
import re
import subprocess
import tarfile

from answer_events import follow_to_confirm
from checks import no_seized_key, unheeded_seizures
from disk_events import back, lost
from life import content, event, require
from model import Item


def hidden_from(life, home, view):
    """The seized people who must not read what this key folder or kit writes now."""
    heard = {record[1] for record in life.model.news_for_writer(home, view)
             if record[0] == "seized"}
    if unheeded_seizures(life, view) - heard:
        life.tolerate("no-news")
    return view.all("seized") | heard


def new_card(life, name):
    clip = life.machine.files / name / f"{name}.BIN"  # no video: thumbnails would cost time
    clip.parent.mkdir()
    clip.write_bytes(content(name))
    return name


def new_text(life, name):
    (life.machine.files / f"{name}.txt").write_bytes(content(name))
    return f"{name}.txt"


def new_letter(life, name):
    (life.machine.files / f"{name}.txt").write_text(f"Letter {name}.\n", encoding="utf-8")
    return f"{name}.txt"


@event
def offload(life, home, name):
    life.owner(home)
    life.new_name(name)
    store_card(life, home, new_card(life, name), name)


def run_offload(life, home, card, roll_name, *options):
    return life.run(home, "offload", card, "--to", "camera", "--roll", roll_name, *options)


def insist(life, home, card, roll_name, stop):
    """The crew was stopped, and chooses to go on (NOTICE-4)."""
    model = life.model
    life.expect(not stop.got_shards, "stopped-card-stored", card)
    life.expect(model.lockers_changed or model.hideouts, "needless-stop", f"{home}: {stop}")
    life.expect(model.homes[home].is_kit or model.trustees, "needless-stop",
                f"{home} does not follow the replacement: {stop}")
    life.tolerate("insisted")
    result = run_offload(life, home, card, roll_name, "--anyway")
    life.expect(result.json.get("error_kind") != "locker-stolen", "no-way-to-copy",
                f"{home}: {result}")
    return result


def never_safe_and_left_out(life, name, news):
    """A writer that has the news calls no card safe that the whole film would lack."""
    item = life.model.items[name]
    if any(record[:2] == ("revoked", item.key) for record in news):
        life.expect(not item.safe, "revoked-key-says-safe", f"{item.home} about {name}")
    if 0 < item.set < life.model.first_open_set(news):
        life.expect(not item.safe, "safe-on-full-set", f"{item.home} about {name}")


def store_card(life, home, name, roll_name):
    model, key = life.model, life.owner(home).key
    view = model.view(home, searches=False)
    news, result = model.news_for_writer(home, view), run_offload(life, home, name, roll_name)
    is_stopped = result.json.get("error_kind") == "locker-stolen"
    if is_stopped:
        result = insist(life, home, name, roll_name, result)
    if not result.json.get("number"):
        return
    safe = result.json["safe"]
    model.counts["safe cards" if safe else "unsafe cards"] += 1
    members = model.members(max((model.sets[disk] for disk in result.got_shards), default=1))
    due = view.writable & members if safe or not model.is_mixed else set()
    if key in model.invitations:  # An invitation gives no right to store footage at a server.
        due -= model.servers
    life.expect(due <= result.got_shards <= members, "keeper-left-out",
                f"{home} writes {name} to {sorted(result.got_shards)} of {sorted(view.writable)}")
    untrusted = model.untrusted_keepers(view) & (result.got_shards | result.got_entries)
    life.expect(not untrusted, "false-keeper-used", f"{home} writes {name} to {sorted(untrusted)}")
    life.expect(not safe or len(result.got_shards) > model.need, "safe-too-early", name)
    item = Item(True, home, key, life.target(home, "camera"), result.json["number"], safe,
                set() if is_stopped else hidden_from(life, home, view),
                view.addresses.keys() - result.got_shards, first_at=frozenset(result.got_shards))
    model.items[name] = item
    model.write(home, ("item", name), result.got_shards if model.is_mixed else result.got_entries,
                topic="roll")
    model.trust.work["item", name].number = item.number
    model.learn(home, searches=False)
    for disk in result.got_shards:
        model.disks[disk].shards.add(name)
    life.observe(result)
    item.after_closing = item.set < model.first_open_set(model.depends)
    never_safe_and_left_out(life, name, news)


def from_page(text, recipient):
    """The file that a witness page makes of a text."""
    archive, member = io.BytesIO(), tarfile.TarInfo("text.txt")
    member.size = len(text)
    with tarfile.open(fileobj=archive, mode="w", format=tarfile.USTAR_FORMAT) as tar:
        tar.addfile(member, io.BytesIO(text))
    return subprocess.run(["age", "-r", recipient], input=archive.getvalue(), check=True,
                          capture_output=True).stdout


@event
def testify(life, home, name, page_name=""):
    """Adds a testimony: a text, or a file that a witness made with that page."""
    model, key = life.model, life.owner(home).key
    require(not page_name or page_name in model.pages)
    life.new_name(name)
    text, file = content(name), life.machine.files / (name + (".age" if page_name else ".txt"))
    file.write_bytes(from_page(text, model.pages[page_name]) if page_name else text)
    view, result = model.view(home), life.run(home, "testimony", "add", file.name)
    if result.json.get("told"):
        item = Item(False, home, key, life.target(home, "notes"), result.json["told"][0]["id"],
                    False, hidden_from(life, home, view), set())
        model.items[name] = item
        model.write(home, ("item", name), result.got_entries, topic="testimony")
        model.counts["testimonies"] += 1


@event
def page(life, home, name):
    life.member(home)
    life.new_name(name)
    view = life.model.view(home)
    result = life.run(home, "testimony", "page", "--out", life.machine.out / "page.html")
    if result.ok:
        locker = re.search(rb"age1[a-z0-9]{58}", life.machine.output()[0])[0].decode()
        life.model.pages[name] = locker
        no_seized_key(life, view, [locker], f"page {name}", result)


def review(life, home, name, *options):
    model = life.model
    require(life.member(home) and name in model.items)
    return life.run(home, "testimony", "sort", model.items[name].number, *options)


def is_withdrawn(model, name):
    return any(not work.forged for record, work in model.trust.work.items()
               if record[:2] == ("withdrawn", name))


@event
def consent(life, home, name):
    model = life.model
    require(not is_withdrawn(model, name))
    result = review(life, home, name, "--heard", "self", "--may", "court")
    if result.ok or (result.got_entries and model.has_key(home, model.items[name].locker)
                     and ("item", name) in model.view(home).seen):
        model.write(home, model.numbered("consent", name), result.got_entries, topic="testimony")


@event
def annotate(life, home, name):
    """A review that does not ask the witness. It may copy consent, but gives none (ASK-5)."""
    if review(life, home, name, "--heard", "self", "--act", "torture").got_entries:
        life.model.annotated.add((name, life.model.homes[home].key))


def next_step(life, home, result):
    """Does what a refused withdrawal names. Returns whether anything was left to do."""
    model = life.model
    away = model.disks.keys() - model.plugged.keys()
    if "safelight confirm" in str(result):
        life.tolerate("unconfirmed-disks")
        follow_to_confirm(life, result)
    elif away:
        back(life, min(away & life.keepers_in(str(result)) or away))
    elif model.dead - model.homes[home].marked_lost:
        lost(life, home, model.dead)
    else:
        return bool(model.new_servers(home))
    return True


@event
def withdraw(life, home, name):
    """After exit 6, the reviewer takes the step that it names, and repeats the command."""
    model = life.model
    require(not is_withdrawn(model, name))
    plugged, blank, record = model.plugged, model.blank, model.numbered("withdrawn", name)
    for _ in range(len(model.sets) + 3):
        result = review(life, home, name, "--may", "nobody")
        if result.exit in (0, 6) or result.got_entries:
            holders = result.got_entries | model.first_holders.get(record, set())
            model.write(home, record, holders, topic="testimony")
        if (model.homes[home].marked_lost & model.servers & model.disks.keys()
                and "marked as lost" in result.messages):
            model.warned.add(record)
        # Without the locker's key, only a colleague can check the ID. It still counts (ASK-6).
        is_done = result.exit != 6 or result.json.get("error_kind") == "id-unchecked"
        if is_done or not next_step(life, home, result):
            break
        model.learn(home)
    life.expect(is_done, "step-fails", f"{home} withdraws {name}: {result}")
    life.expect(result.exit in (0, 6) or ("item", name) not in model.view(home).seen,
                "withdrawal-refused", f"{home} withdraws {name}: {result}")
    model.plugged, model.blank = plugged, blank


@event
def state(life, home, name):
    """Adds a statement that only the trustees can unlock."""
    require(life.member(home) and life.model.trustees)
    life.new_name(name)
    result = life.run(home, "testimony", "add", new_text(life, name), "--for", "trustees")
    if result.ok:
        life.model.write(home, ("statement", name), result.got_entries, topic="testimony")


@event
def signers(life, home):
    require(life.administrator(home) and life.model.trustees)
    life.new_name("signers")
    result = life.run(home, "signers", "--out", life.machine.out / "signers")
    if result.ok:
        life.model.write(home, ("signers",), result.got_entries)


@event
def letter(life, home, name):
    """Asks the trustees to sign a text."""
    key = life.member(home).key
    life.new_name(name)
    result = life.run(home, "sign", new_letter(life, name))
    if result.ok:
        life.model.write(home, ("text", name), result.got_entries, [("named", key)], topic="text")
