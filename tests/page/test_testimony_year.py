#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A year of the record. In March three of the crew say that they take part freely, one of them on
film. In May a summons is told in Chromium, an interrogation by a voice memo, a raid with a kit. In
June one of the three denies it on television; two trustees open her statement, and a court that has
only openssl and the folder finds it older than the denial. Prints TAP.

usage: test_testimony_year.py     as test_testimony_seizure.py, and it needs cc, bwrap, exiftool
"""
from __future__ import annotations

import csv
import datetime
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
from typing import Iterator

from browser import Browser
from testimony_production import SOURCE, Case
from test_testimony import PAGE, Person

YEAR = datetime.date.today().year + 1
FREELY = {"mina": "I have read the script. I take part freely.",
          "reza": "I did the sound. Name me from 2035 on.",
          "sara": "What I may say otherwise in custody is not my will."}
SUMMONS, RAID = "امروز احضاریه آمد.", "They took two disks."
DENIAL, PLACE = "On television: I never knew the script.", "Darband"
TOOLS = "sh openssl cat cmp cut dd dirname grep mkdir od rm sed sort tail tr wc"  # of a court


class Year(Case):
    """Every program, and the authorities, go by one calendar."""

    def __init__(self, top: pathlib.Path) -> None:
        super().__init__(top, {who: who for who in ("ed", *FREELY)})
        subprocess.run(["sh", "-c", '. "$0" && calendar', SOURCE / "tests/story/calendar.sh"],
                       cwd=top, check=True)
        self.ids: dict[str, str] = {}

    def it_is(self, month: int) -> None:
        """The middle of it, whatever the zone and the hour."""
        days = str((datetime.date(YEAR, month, 15) - datetime.date.today()).days)
        self.env |= {"DAY": days, "LD_PRELOAD": str(self.top / "later.so")}
        for name in ("berg", "tal"):
            self.write(f"tsa/{name}/day", days)

    def film(self, name: str, pattern: str) -> str:
        """As a telephone makes it."""
        self.ffmpeg("-f", "lavfi", "-i", f"{pattern}=s=160x120:d=1", "-f", "lavfi", "-i",
                    "sine=d=1", "-pix_fmt", "yuv420p", name)
        return name

    def texts(self, who: str) -> dict[str, str]:
        """Ids of what they can read, by its words."""
        return {one["text"]: one["id"] for one in self.run(who, "testimony", "list")["told"]}

    def court(self, folder: str) -> dict[str, set[str]]:
        """The months that authorities name for each thing in it."""
        tools = self.top / f"tools-{folder}"
        tools.mkdir()
        for tool in TOOLS.split():
            (tools / tool).symlink_to(str(shutil.which(tool)))
        said = subprocess.run(["sh", f"{folder}/check.sh"], cwd=self.top, check=True, text=True,
                              stdout=subprocess.PIPE,
                              env={"PATH": str(tools), "ROOTS": "tsa/root.pem"}).stdout
        found = re.findall(r"^(\S+): unaltered\n((?:  exists since .*\n){2})", said, re.M)
        return {what: set(re.findall(rf"since (\w+) .* {YEAR} GMT", by)) for what, by in found}

    def same(self, one: str, other: str) -> bool:
        """Two files, bit by bit."""
        return (self.top / one).read_bytes() == (self.top / other).read_bytes()


def in_march_three_statements_are_dated_unread(year: Year) -> Iterator[str]:
    """Two for the trustees, and one for its author alone."""
    year.it_is(3)
    said = {who: year.write(f"{who}.txt", text) for who, text in FREELY.items()}
    year.add("mina", said["mina"], year.film("mina.mp4", "testsrc"), "--for", "trustees")
    year.add("reza", said["reza"], "--for", "trustees")
    year.add("sara", said["sara"], "--for", "sara.card")
    year.run("ed", "testimony", "date")
    read = {who: list(year.texts(who)) for who in ("ed", "mina", "sara")}
    if read != {"ed": [], "mina": [], "sara": [FREELY["sara"]]}:
        yield str(read)


def in_may_it_is_told_with_what_people_have(year: Year) -> Iterator[str]:
    """And sorted as their authors allow."""
    year.it_is(5)
    year.ffmpeg("-f", "lavfi", "-i", "smptebars=s=64x64", "-frames:v", "1", "summons.jpg")
    subprocess.run(["exiftool", "-q", f"-City={PLACE}", year.top / "summons.jpg"], check=True)
    year.ffmpeg("-f", "lavfi", "-i", "sine=d=2", "-c:a", "libopus", "-metadata",
                f"title={PLACE}", "memo.ogg")
    year.write("paper", "%PDF-1.4\n")
    with Browser() as browser:
        person = Person(browser, year.top / "notes.html")
        person.lock(SUMMONS, [year.top / "summons.jpg", year.top / "paper"])
        (year.top / "came.age").write_bytes(person.save())
    year.ids = {"summons": year.add("ed", "came.age"), "interrogation": year.add("ed", "memo.ogg"),
                "raid": year.add("set", "--kit", "spare.kit", year.write("raid.txt", RAID))}
    for day, (act, may) in enumerate((("summons", "court,fund,files"),
                                      ("interrogation", "court,fund"), ("raid", "nobody")), 1):
        year.run("ed", "testimony", "sort", year.ids[act], "--act", act,
                 "--date", f"{YEAR}-05-0{day}",
                 "--summary", year.write("summary.txt", f"One of the crew: {act}."), "--heard",
                 "self", "--may", may)
    year.run("ed", "testimony", "date")
    if set(year.texts("ed")) != {SUMMONS, "", RAID}:
        yield str(year.texts("ed"))


def in_june_two_trustees_open_hers_alone(year: Year) -> Iterator[str]:
    """She was on television."""
    year.it_is(6)
    year.add("ed", year.write("denial.txt", DENIAL), year.film("television.mp4", "smptebars"))
    hers = re.findall(r"by 'mina'.*?unlock\s+(text-\w+)",
                      year.says("ed", "testimony", "list").stderr, re.S)
    year.opens(hers[0], "bo", "cy")
    texts = year.texts("ed")
    for text in (FREELY["mina"], DENIAL):
        year.run("ed", "testimony", "sort", texts[text], "--heard", "public", "--may", "court")
    year.run("ed", "testimony", "date")
    if set(texts) != {SUMMONS, "", RAID, DENIAL, FREELY["mina"]}:
        yield str(texts)


def a_court_finds_it_older_than_the_denial(year: Year) -> Iterator[str]:
    """In the order of what is proved, with every file as it came."""
    year.run("ed", "testimony", "export", "--for", "court", "--out", "court")
    months = year.court("court")
    if months != {"1/text": {"Mar"}, "1/1.mp4": {"Mar"}, "2/text": {"May"}, "2/1.jpg": {"May"},
                  "2/2.bin": {"May"}, "3/1.ogg": {"May"}, "4/text": {"Jun"}, "4/1.mp4": {"Jun"}}:
        yield str(months)
    yield from (name for name, there in (("mina.mp4", "1/1.mp4"), ("summons.jpg", "2/1.jpg"),
                                         ("memo.ogg", "3/1.ogg"), ("television.mp4", "4/1.mp4"))
                if not year.same(name, "court/" + there))
    with (year.top / "court/table.csv").open(encoding="utf-8-sig", newline="") as file:
        table = [(row["text"], row["dated"][:7]) for row in csv.DictReader(file)]
    if table != [(FREELY["mina"], f"{YEAR}-03"), (SUMMONS, f"{YEAR}-05"), ("", f"{YEAR}-05"),
                 (DENIAL, f"{YEAR}-06")]:
        yield str(table)
    if f"existed by {YEAR}-03" not in (year.top / "court/index.html").read_text("utf-8"):
        yield "the page has no date"


def a_fund_gets_summaries_and_copies(year: Year) -> Iterator[str]:
    """Of the photograph, which was allowed; not of the voice, nor of a PDF."""
    done = year.says("ed", "testimony", "export", "--for", "fund", "--files", "--out", "fund")
    if year.court("fund") != {"1/text": {"May"}, "2/text": {"May"}}:
        yield "its summaries are not dated"
    files = {str(path.relative_to(year.top / "fund")): path.read_bytes()
             for path in (year.top / "fund").rglob("*") if path.is_file()}
    copies = [name for name in files if name.startswith("copies/") or name.endswith(".entry")]
    if copies != ["copies/1/1.jpg"] or b'src="copies/1/1.jpg"' not in files["index.html"]:
        yield str(copies)
    yield from (f"it has: {words}" for words in (PLACE, SUMMONS, RAID, "raid")
                if any(words.encode() in data for data in files.values()))
    yield from (f"not said: {words}"
                for words in ("a PDF can contain hidden data", "are not exported", "Faces")
                if words not in " ".join((done.stdout + done.stderr).split()))
    year.write("IMG_0001.HEIC", "\0\0\0\x18ftypheic\0\0\0\0mif1heic")
    done = year.says("ed", "scrub", "IMG_0001.HEIC", "--out", "heic", code=2)
    if "heif-convert" not in done.stdout + done.stderr or (year.top / "heic").exists():
        yield "a telephone's HEIC: nobody says what to do"


def who_kept_hers_shows_it_herself(year: Year) -> Iterator[str]:
    """Sara is abroad by now, and needs nobody."""
    shutil.copy(year.top / "tsa/authorities", year.top / "homes/sara")
    mine = year.texts("sara")[FREELY["sara"]]
    year.run("sara", "testimony", "sort", mine, "--heard", "self", "--may", "court")
    year.run("sara", "testimony", "export", "--for", "court", "--out", "hers")
    if year.court("hers") != {"1/text": {"Mar"}}:
        yield "it is not of March"


def has_cage() -> bool:
    """Not every container lets somebody make one."""
    return subprocess.run(["bwrap", "--unshare-all", "--ro-bind", "/", "/", "true"], check=False,
                          capture_output=True).returncode == 0


def main() -> int:
    """One month after the other."""
    needs = ("chromium", "openssl", "ffmpeg", "cc", "bwrap", "exiftool")
    if not PAGE.exists() or not all(map(shutil.which, needs)):
        print("1..0 # SKIP no page was built (page/build), or one of these is missing:", *needs)
        return 0
    steps = [in_march_three_statements_are_dated_unread, in_may_it_is_told_with_what_people_have,
             in_june_two_trustees_open_hers_alone, a_court_finds_it_older_than_the_denial,
             a_fund_gets_summaries_and_copies, who_kept_hers_shows_it_herself]
    failed = False
    print(f"1..{len(steps)}")
    with tempfile.TemporaryDirectory() as name:
        year = Year(pathlib.Path(name, "one"))
        with year.authorities():
            for number, step in enumerate(steps, 1):
                if step is a_fund_gets_summaries_and_copies and not has_cage():
                    print(f"ok {number} - {step.__name__} # SKIP bwrap makes no cage here")
                    continue
                bad = list(step(year))
                failed |= bool(bad)
                for line in bad:
                    print("#", line)
                print("not ok" if bad else "ok", number, "-", step.__name__, flush=True)
    return failed


if __name__ == "__main__":
    sys.exit(main())
