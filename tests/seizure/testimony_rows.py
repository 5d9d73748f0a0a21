# SPDX-License-Identifier: GPL-3.0-or-later
"""What is looked for behind the rows about the record of what was done to people, as in rows.py.
The things are made by tests/page/test_testimony_seizure.py: some of them in a browser.
"""
import pathlib
import re

import canary
import keys
import place
import rows

TEST = "tests/page/test_testimony_seizure.py"
PHONE, BY_KIT = "the text from the phone", "the text from the kit"
ALLOWED = {PHONE, "the place of its photograph", "its alias"}
OTHERS = {BY_KIT, "the memo from the kit", "the other alias", "the other summary"}
PLANTED = {"a planted text"}
STATEMENTS = {"a statement for trustees", "its film", "a statement for one person"}
ALL = ALLOWED | OTHERS | PLANTED | STATEMENTS | {"its summary"}


class World(rows.World):
    """`things`: words that stand in each of ALL, and in nothing else."""

    def __init__(self, top: pathlib.Path, things: dict[str, str]) -> None:
        super().__init__(top, {"locker": "notes"})
        self.things = things

    def told(self, whose: str | None, *places: str) -> rows.Words:
        """What stands there in any form, or in anything that opens with what is there."""
        search = self.search(whose, *places)
        heap = search.plain + [data for data, _ in search.sealed]
        heap += [plain for data in search.plain for *_, plain in canary.unpacked(data)]
        return {what for what, words in self.things.items()
                if any(shape in data for shape in canary.shapes(words.encode()) for data in heap)}


def phone(world: World) -> rows.Words:
    there = "one/profile", "one/phone"
    profile = b"".join(world.search(None, there[0]).plain)
    saved = [data for data, _ in world.search(None, there[1]).sealed if data.startswith(keys.AGE)]
    return world.told("phone", *there) | ({"a sealed file"} if saved else set()) | \
        ({"where the page lies"} if b"/notes.html" in profile else set())


def page(world: World) -> rows.Words:
    """With all that went by a messenger, and every keeper. The text that was planted with it came
    in abroad; and everything was exported that may be."""
    came_in = {"a way to write"} if PLANTED <= world.told("ed", "one/homes/ed", "one/keepers") \
        else set()
    left = world.told(None, "one/court", "one/fund") & PLANTED
    return world.told("page", "one/notes.html", "one/messenger", "one/keepers") | came_in | \
        {"in an export: " + what for what in left}


def kit(world: World) -> rows.Words:
    """Its machine told one text with a line, and one without."""
    waits = [path for path in place.tree_files(world.top / "one/homes/set")
             if "spool" in path.parts and path.read_bytes().startswith(keys.AGE)]
    return world.told("kit", "one/spare.kit", "one/homes/set", "one/keepers") | \
        ({"sealed files that wait"} if waits else set())


def export(world: World) -> rows.Words:
    """Two of them, of the same text. Its author is the one whose home took it in."""
    ret = {f"{reader}: {what}" for reader in ("court", "fund")
           for what in world.told(None, f"one/{reader}")}
    heap = b"".join(world.search(None, "one/court", "one/fund").plain)
    slips = [data for data in world.search("ed", "one/homes/ed", "one/keepers").plain
             if data.startswith(b"SLSLIP\n")]
    assert slips, "no entry was opened"
    sessions = {slip[16 + 48:16 + 80] for slip in slips}  # docs/format/entry.md
    pages = {len(path.read_bytes()) for path in world.top.glob("one/*/dates/*/page.txt")}
    numbers = {path.name for reader in ("court", "fund")
               for path in (world.top / "one" / reader).iterdir() if re.match(r"\d", path.name)}
    return ret | ({"how many"} if pages != {256 * 65} or numbers != {"1"} else set()) | \
        ({"who wrote it"} if canary.MARK + b"P" in heap or
         any(shape in heap for key in sessions for shape in (key, key.hex().encode())) else set())


def locker(world: World) -> rows.Words:
    """Every entry is opened, and every roll of the locker fetched."""
    world.run("ed", "restore", "notes", "one/rolls", code=None)
    return world.told("ed", "one/homes/ed", "one/keepers", "one/rolls")


def named(reader: str, things: rows.Words) -> rows.Words:
    return {f"{reader}: {what}" for what in things}


ROWS: dict[str, rows.Row] = {
    "**the phone of a witness who used the page**": rows.Row(
        phone,
        {"That the page was opened, where it is stored": {"where the page lies"},
         "what it saved: an encrypted file": {"a sealed file"},
         "Photographs and recordings remain on the phone": {"the place of its photograph"}},
        {"What was written in the page": {PHONE}}),
    "**the testimony page itself** (`tell.html`)": rows.Row(
        page,
        {"They can submit testimony to its locker, too": {"a way to write"}},
        {"Other people's testimony": ALL,
         "A place in an export, unless a reviewer has spoken with the author":
         named("in an export", PLANTED)}),
    "**a kit that submitted testimony**, and its machine": rows.Row(
        kit,
        {"Encrypted files that no keeper has yet": {"sealed files that wait"}},
        {"Any testimony, including this kit's": ALL}),
    "**an export**": rows.Row(
        export,
        {"What its authors allowed that reader to see":
         named("court", {PHONE, "its summary", "its alias"}) |
         named("fund", {"its summary", "its alias"}),
         "For a court, also the place, time and camera": {"court: the place of its photograph"}},
        {"Any other testimony": named("court", ALL - ALLOWED - {"its summary"}) |
         named("fund", OTHERS | STATEMENTS),
         "how many there are": {"how many"}, "who wrote it": {"who wrote it"}}),
    "**a key folder in which the locker is unlocked**": rows.Row(
        locker,
        {"Every text, file, alias and summary in the locker": ALL - STATEMENTS},
        {"Statements that are encrypted to the trustees or to another person": STATEMENTS}),
}
