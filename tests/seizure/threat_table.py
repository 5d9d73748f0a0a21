# SPDX-License-Identifier: GPL-3.0-or-later
"""The tables of docs/security/threat-model.md, held against what a seizure finds. Every row of a
table that begins with "they seize" is judged by its first cell:

  - What is found has to be given by a phrase of "they get".
  - What such a phrase gives has to be found.
  - What a phrase of "they do not get" denies must not be found.

So a row that says something else than before, a new row and a lost one all fail until rows.py or
another module of PLACES says the same. Rows of the others are judged where their things are made.

threat_table.py PAGE WORLD OUT
                            WORLD is the folder that tests/story/74-threat-table.sh made. Writes
                            OUT/NN-WORDS for every row: empty, or its faults; or "skip: " and why,
                            or "judged by " and the test that does it.
"""
import json
import pathlib
import re
import sys
import typing

import memory_rows
import page_rows
import testimony_rows
import rows

HEAD = ["they seize", "they get", "they do not get"]
SOURCE = pathlib.Path(__file__).parents[2]
PLACES = (page_rows, memory_rows, testimony_rows)


def cells(line: str) -> list[str]:
    return [cell.strip() for cell in line.strip().strip("|").split("|")]


def read(page: str) -> typing.Iterator[list[str]]:
    """(first, second, third cell) of every row of these tables."""
    inside = False
    for line in page.splitlines():
        if not line.startswith("|"):
            inside = False
        elif cells(line) == HEAD:
            inside = True
        elif inside and not line.startswith("|---"):
            yield cells(line)


def changed(row: rows.Row, get: str, lack: str) -> typing.Iterator[str]:
    """The page has to say what the row goes by."""
    for cell, phrases in ((get, row.gives), (lack, row.denies)):
        yield from (f"the row does not say any more: {phrase}" for phrase in phrases
                    if phrase not in cell)


def judge(row: rows.Row, get: str, lack: str, world: typing.Any) -> typing.Iterator[str]:
    """Lines that say what is wrong."""
    yield from changed(row, get, lack)
    found = row.look(world)
    given = set().union(*row.gives.values())
    denied = set().union(*row.denies.values())
    yield from (f"found, and not in the row: {what}" for what in sorted(found - given))
    yield from (f"in the row, and not found: {what}" for what in sorted(given - found))
    yield from (f"found, and the row denies it: {what}" for what in sorted(found & denied))


def judged(page: str, known: dict[str, rows.Row],
           world: typing.Any) -> typing.Iterator[tuple[str, list[str]]]:
    """(title, faults) of each of these rows, for the tests of PLACES."""
    there = {title: (get, lack) for title, get, lack in read(page)}
    for title, row in known.items():
        yield title, list(judge(row, *there[title], world)) if title in there else \
            ["the page has no such row any more"]


def elsewhere(title: str, get: str, lack: str) -> list[str]:
    """Whose row it is. That test has to be there, and to go by the module with this row."""
    for place in PLACES:
        if title in place.ROWS:
            test = SOURCE / place.TEST
            if place.__name__ not in test.read_text("utf-8"):
                return [f"{place.TEST} does not judge the rows of {place.__name__}.py"]
            return list(changed(place.ROWS[title], get, lack)) or [f"judged by {place.TEST}"]
    return [f"tests/seizure/ has no check for this row: {title}"]


def name_of(title: str) -> str:
    return re.sub(r"[^a-z0-9]+", "_", title.lower()).strip("_")[:60]


def main() -> None:
    page, top, out = (pathlib.Path(word) for word in sys.argv[1:4])
    world, known = rows.World(top, json.loads((top / "names").read_text())), dict(rows.ROWS)
    out.mkdir()
    for number, (title, get, lack) in enumerate(read(page.read_text("utf-8")), 1):
        row = known.pop(title, None)
        if row is None:
            faults = elsewhere(title, get, lack)
        elif isinstance(row, str):
            faults = ["skip: " + row]
        else:
            faults = list(judge(row, get, lack, world))
        (out / f"{number:02d}-{name_of(title)}").write_text("".join(line + "\n" for line in faults))
    for title in known:
        (out / f"99-{name_of(title)}").write_text("the page has no such row any more\n")


if __name__ == "__main__":
    main()
