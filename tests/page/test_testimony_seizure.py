#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""What whoever seizes things of the record finds. People tell in Chromium, with a kit, and for
trustees; police plant a text with the page; a friend sorts, dates and exports. Then everything is
searched, and held against docs/security/threat-model.md (tests/seizure/testimony_rows.py).
Prints TAP.

usage: test_testimony_seizure.py     as test_testimony.py, and it needs openssl and ffmpeg
"""
from __future__ import annotations

import os
import pathlib
import shutil
import sys
import tempfile

from browser import Browser
from testimony_production import SOURCE, Case
from test_trustee_seizure import called
from test_testimony import PAGE, Person, lingers

sys.path.append(str(SOURCE / "tests/seizure"))
import testimony_rows  # noqa: E402
import threat_table  # noqa: E402

THINGS = {what: os.urandom(12).hex() for what in sorted(testimony_rows.ALL)}


def in_the_page(case: Case) -> None:
    """A sister, whose phone is taken afterwards; and police, who have found the page."""
    (case.top / "phone").mkdir()
    (case.top / "messenger").mkdir()
    photo = case.top / "phone/summons.jpg"
    case.ffmpeg("-f", "lavfi", "-i", "testsrc=s=64x64", "-frames:v", "1", str(photo))
    place, picture = THINGS["the place of its photograph"].encode(), photo.read_bytes()
    photo.write_bytes(picture[:2] + b"\xff\xfe\0" + bytes([2 + len(place)]) + place + picture[2:])
    with Browser() as browser:
        person = Person(browser, case.top / "notes.html")
        person.lock(THINGS["a planted text"], [])
        (case.top / "messenger/planted.txt").write_bytes(person.letters())
        person.go()
        browser.write("#told", THINGS[testimony_rows.PHONE])
        browser.choose("#add", [photo])
        lingers(browser)
        person.press("#lock")
        person.shown("locked")
        (case.top / "messenger/came.age").write_bytes(person.save())
        shutil.move(person.downloads / "notes.txt", case.top / "phone")
        browser.close()
        shutil.copytree(browser.profile, case.top / "profile", symlinks=True)


def abroad(case: Case) -> None:
    """All that is told, sorted, dated and shown."""
    def file(what: str, ending: str = "txt") -> str:
        return case.write(f"files/{len(list(case.top.glob('files/*')))}.{ending}", THINGS[what])

    by_kit = ["--kit", "spare.kit", file(testimony_rows.BY_KIT)]
    other = case.add("set", *by_kit, file("the memo from the kit", "ogg"))
    case.add("mina", file("a statement for trustees"), file("its film", "mp4"), "--for", "trustees")
    case.add("mina", file("a statement for one person"), "--for", "mina.card")
    case.add("ed", "messenger/planted.txt")
    came = case.add("ed", "messenger/came.age")
    case.run("ed", "testimony", "sort", came, "--who", THINGS["its alias"], "--summary",
             file("its summary"), "--heard", "self", "--may", "court,fund")
    case.run("ed", "testimony", "sort", other, "--who", THINGS["the other alias"], "--summary",
             file("the other summary"), "--heard", "self")
    with case.authorities():
        case.run("ed", "testimony", "date")
    for reader in ("court", "fund"):
        case.run("ed", "testimony", "export", "--for", reader, "--out", reader)
    (case.top / "keepers").rename(case.top / "away")
    case.add("set", *by_kit, code=7)
    (case.top / "away").rename(case.top / "keepers")


def main() -> int:
    """In Chromium, as it comes."""
    if not PAGE.exists() or not all(map(shutil.which, ("chromium", "openssl", "ffmpeg"))):
        print("1..0 # SKIP no page was built (page/build), or no chromium, openssl or ffmpeg")
        return 0
    with tempfile.TemporaryDirectory() as name:
        top = pathlib.Path(name)
        case = Case(top / "one", {"ed": called("P"), "mina": called("P")})
        in_the_page(case)
        abroad(case)
        judged = list(threat_table.judged(
            (SOURCE / "docs/security/threat-model.md").read_text("utf-8"),
            testimony_rows.ROWS, testimony_rows.World(top, THINGS)))
    print(f"1..{len(judged)}")
    for number, (title, faults) in enumerate(judged, 1):
        for line in faults:
            print("#", line)
        print("not ok" if faults else "ok", number, "-", threat_table.name_of(title))
    return any(faults for _, faults in judged)


if __name__ == "__main__":
    sys.exit(main())
