# SPDX-License-Identifier: GPL-3.0-or-later
"""Events that store something: cards and testimony."""
import io
import re
import subprocess
import tarfile

from checks import no_seized_key
from life import content, event, require
from model import Item


def hidden_from(life, home, view, warning=""):
    """The seized people who must not read what this key folder or kit writes now."""
    model = life.model
    if model.seized - view.all("seized"):
        life.admit("an old kit, or a key folder that reaches no record of it, ignores a seizure")
    if (view.all("seized") and "replaced" in warning and not model.homes[home].is_kit
            and not model.can_avoid_old_lockers(home, view)):
        life.admit("a key folder with no other locker offloads to the old one, with a warning")
        return set()
    return view.all("seized")


@event
def offload(life, home, name):
    model, key = life.model, life.writer(home).key
    life.new_name(name)
    clip = life.machine.files / name / f"{name}.BIN"  # no video: thumbnails would cost time
    clip.parent.mkdir()
    clip.write_bytes(content(name))
    view = model.view(home)
    result = life.run(home, "offload", name, "--to", "camera", "--roll", name)
    if not result.json.get("number"):
        return
    safe = result.json["safe"]
    model.counts["safe cards" if safe else "unsafe cards"] += 1
    life.expect(view.disks <= result.got_shards, "keeper-left-out",
                f"{home} writes {name} to {sorted(result.got_shards)} of {sorted(view.disks)}")
    life.expect(not safe or len(result.got_shards) > model.need, "safe-too-early", name)
    item = Item(True, home, key, life.target(home, "camera"), result.json["number"], safe,
                hidden_from(life, home, view, str(result.json["remarks"])),
                view.addresses.keys() - result.got_shards, key in model.doubted)
    model.items[name] = item
    model.write(home, ("item", name), result.got_entries)
    model.learn(home)
    for disk in result.got_shards:
        model.disks[disk].shards.add(name)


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
    model, key = life.model, life.writer(home).key
    require(not page_name or page_name in model.pages)
    life.new_name(name)
    text, file = content(name), life.machine.files / (name + (".age" if page_name else ".txt"))
    file.write_bytes(from_page(text, model.pages[page_name]) if page_name else text)
    view, result = model.view(home), life.run(home, "record", "add", file.name)
    if result.json.get("told"):
        item = Item(False, home, key, life.target(home, "notes"), result.json["told"][0]["id"],
                    False, hidden_from(life, home, view), set(), key in model.doubted)
        model.items[name] = item
        model.write(home, ("item", name), result.got_entries)
        model.counts["testimonies"] += 1


@event
def page(life, home, name):
    life.member(home)
    life.new_name(name)
    view = life.model.view(home)
    if life.run(home, "record", "page", "--out", life.machine.out / "page.html").ok:
        locker = re.search(rb"age1[a-z0-9]{58}", life.machine.output()[0])[0].decode()
        life.model.pages[name] = locker
        no_seized_key(life, view, [locker], f"page {name}")


def review(life, home, name, *options):
    model = life.model
    require(life.member(home) and name in model.items and ("withdrawn", name) not in model.depends)
    return life.run(home, "record", "sort", model.items[name].number, *options)


@event
def consent(life, home, name):
    review(life, home, name, "--heard", "self", "--may", "court")


@event
def withdraw(life, home, name):
    result = review(life, home, name, "--may", "nobody")
    if result.ok:
        life.model.write(home, ("withdrawn", name), result.got_entries)
