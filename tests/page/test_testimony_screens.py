#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Testimony, from a witness's page to its withdrawal, in the app and in the window. Prints TAP.

usage: test_testimony_screens.py [CASE...]     as root, with SAFELIGHT and SL_SOURCE
"""
from __future__ import annotations

import pathlib
import re
import subprocess
import sys

import app
from browser import Browser
from laptop import SAFELIGHT, Laptop, run_cases, until
from publish_screens import Director
from test_testimony import PHOTO, Person
from window import axe_finds_nothing_on_any_screen, every_screen_fits_and_speaks_every_language

ACCOUNT = "دیروز مادرم را خواستند.\n<b>$(id)</b> %s"
SUMMARY = "یکی از بستگان احضار شد. <i>-x</i>"


class Reviewer(Director):
    """The administrator, who also reviews."""

    def add_locker(self) -> None:
        """From Start to the list."""
        self.open()
        self.user.reads("joint letter needs", "#at-publish")
        self.click("publish", "testimony")
        self.click("testimony-locker", "add-locker")
        self.at("testimony")

    def save_page(self) -> pathlib.Path:
        """It is the page that the command writes."""
        self.click("testimony", "witness-page")
        self.click("witness-page", "save")
        self.say("testimony", "page", "--out=native.html")
        page, native = self.downloads / "notes.html", (self.top / "native.html").read_bytes()
        until(lambda: page.exists() and page.read_bytes() == native, self.user.text)
        self.user.click("continue")
        return page

    def add(self, *files: pathlib.Path) -> None:
        """They are in her folder Downloads."""
        self.click("testimony", "add")
        self.at("testimony-add")
        self.user.choose("#files", list(files))
        if not self.in_app:
            self.click("parcels-source", "[type=submit]")

    def added(self, count: int) -> None:
        """Up to the list."""
        self.user.reads(f"Testimonies added: {count}", "h1")
        self.click("testimony-added")

    def read(self, words: str) -> None:
        """Opens the account whose row has these words."""
        self.at("testimony", "testimony-list")
        rows = self.user.run(
            "[...document.querySelectorAll('#accounts .choice')].map((one) => one.textContent)")
        index, = (i for i, row in enumerate(rows) if words in row)
        self.user.click(f"account-{index}")
        self.at("account")

    def describe(self, date: str) -> None:
        """From the form."""
        self.at("testimony-describe")
        self.user.run("part('act').value = 'summons'")
        self.user.answer("testimony-describe", date=date, who="ستاره", **{"summary-text": SUMMARY})

    def consent(self, *readers: str) -> None:
        """From the account."""
        self.click("account", "consent")
        self.at("testimony-consent")
        assert not self.user.count("#consent-form :checked:not(option)")
        self.user.run("part('heard').value = 'self'")
        for reader in readers:
            self.user.click("#" + reader)
        self.user.click("[type=submit]")

    def saved(self, screen: str) -> pathlib.Path:
        """The file or folder that this screen names."""
        self.at(screen)
        return self.out / re.split(r"[/\\]", self.user.text("#saved"))[-1].strip()

    def export(self, reader: str) -> None:
        """Into a folder."""
        self.click("testimony", "export")
        self.click("export-reader", reader)
        self.click("export-form", "folder")
        self.choose_place()

    def connect_disks(self) -> None:
        """After "Connect more disks"."""
        self.click("choose-keepers" if self.in_app else "plug-keeper")


def received(reviewer: Reviewer, name: str, content: bytes) -> pathlib.Path:
    """A file that a messenger has saved."""
    (file := reviewer.laptop.person / "Downloads" / name).parent.mkdir(exist_ok=True)
    file.write_bytes(content)
    return file


def witness_writes(reviewer: Reviewer, page: pathlib.Path) -> tuple[pathlib.Path, str]:
    """A file with a photo, and a short message to paste."""
    with Browser() as browser:
        witness = Person(browser, page)
        witness.lock(ACCOUNT, [received(reviewer, "home.JPG", PHOTO)])
        file = received(reviewer, "notes.txt", witness.save())
        witness.lock("They came again.", [])
        return file, witness.letters().decode()


def text_of(folder: pathlib.Path) -> str:
    """All that an export holds."""
    return "".join(one.read_text("utf-8", "replace") for one in folder.rglob("*") if one.is_file())


def review(reviewer: Reviewer) -> None:
    """The account from the page gets its summary, and consent for everybody."""
    user = reviewer.user
    reviewer.read("دیروز")
    assert reviewer.shown("account") == ACCOUNT + "\n" and not user.count("#content b")
    assert user.run("getComputedStyle(part('content').firstChild).direction") == "rtl"
    reviewer.click("account", "describe")
    reviewer.describe("۱۴۰۴/۲/۲۴")
    user.reads(SUMMARY, "#summary")
    reviewer.consent("court", "fund")
    user.reads("A court may see all of it, and a fund", "#consent")
    reviewer.click("account", "back", "account-reviewed")
    told, = (one for one in reviewer.say("testimony", "list")["told"] if one["sorted"])
    assert [told[key] for key in ("date", "act", "who", "summary", "heard", "may")] == [
        "2025-05-14", "summons", "ستاره", SUMMARY, "self", "court,fund"], told


def the_app_exports_an_account_until_it_is_withdrawn(laptop: Laptop) -> None:
    """A film without trustees, and without a locker for testimony."""
    with Reviewer(laptop, True, trustees=(), passphrase="") as reviewer:
        user = reviewer.user
        reviewer.add_locker()
        user.reads("The app checks no timestamps.")
        file, message = witness_writes(reviewer, reviewer.save_page())
        reviewer.add(file, received(reviewer, "voice message.OGG", b"OggS" + bytes(600)))
        reviewer.added(2)
        reviewer.click("testimony", "add")
        reviewer.answer("testimony-add", message="Look:\n" + message)
        reviewer.added(1)
        review(reviewer)
        reviewer.export("fund")
        fund = text_of(reviewer.saved("exported"))
        assert SUMMARY in fund and "دیروز" not in fund and "JFIF" not in fund
        user.reads("Left out: 2", "#left-out")
        user.click("continue")
        reviewer.export("court")
        court = reviewer.saved("exported")
        assert ACCOUNT in text_of(court) and (court / "1/1.jpg").read_bytes() == PHOTO
        user.click("continue")
        reviewer.read("They came again")
        reviewer.consent("court")
        user.reads("A court may see all of it.", "#consent")
        user.click("back")
        reviewer.read("ستاره")
        user.click("withdraw")
        reviewer.click("consent-stored")
        reviewer.click("account", "back")
        reviewer.export("court")
        court = text_of(reviewer.saved("exported"))
        assert "They came again" in court and "دیروز" not in court and SUMMARY not in court
        user.reads("has withdrawn consent", "#left-out")


def the_app_withdraws_consent(laptop: Laptop) -> None:
    """The short form. The account was added twice."""
    with Reviewer(laptop, True, "en", "--locker=notes", trustees=(), passphrase="") as reviewer:
        for name in "a.txt", "b.txt":
            told, = reviewer.say("testimony", "add", received(reviewer, name, b"At six."))["told"]
            reviewer.say("testimony", "sort", told["id"], "--heard=self", "--may=court")
        reviewer.open()
        reviewer.click("publish", "testimony")
        reviewer.click("testimony", "account-0")
        reviewer.click("account", "withdraw")
        reviewer.at("consent-stored")
        reviewer.say("testimony", "export", "--for=court", "--out=court", exits=5)


def mistakes_lose_nothing(reviewer: Reviewer) -> None:
    """A wrong date, an export without consent, and a withdrawal with half of the disks."""
    user, top = reviewer.user, reviewer.top
    reviewer.add_locker()
    reviewer.add(received(reviewer, "احضاریه.JPG", PHOTO),
                 received(reviewer, "said.txt", b"They came at six."))
    reviewer.added(1)
    reviewer.export("fund")
    user.reads("No witness has allowed", ".box")
    reviewer.click("not-exported")
    reviewer.read("at six")
    user.click("save-files")
    reviewer.choose_place()
    assert (reviewer.saved("attachments-saved") / "1.jpg").read_bytes() == PHOTO
    user.click("continue")
    reviewer.click("account", "describe")
    reviewer.at("testimony-describe")
    help_text = subprocess.check_output([SAFELIGHT, "testimony", "--help"], text=True)
    assert user.run("[...part('act').options].slice(1).map((one) => one.value)") == \
        help_text.split("what was done:")[1].split("--who")[0].split()
    reviewer.describe("1404-13-40")
    user.reads("not a date", ".box")
    assert user.run("part('summary-text').value") == SUMMARY
    reviewer.describe("2035-01-01")
    user.reads("in the future", "#at-testimony-described")
    reviewer.click("testimony-described")
    reviewer.click("account", "describe")
    reviewer.describe("")
    reviewer.consent("court")
    reviewer.click("account", "back")
    assert reviewer.say("testimony", "list")["told"][0]["date"] == ""
    export_encrypted(reviewer)
    reviewer.read("ستاره")
    (top / "disks/2").rename(top / "away")
    user.click("withdraw")
    reviewer.at("consent-unstored")
    user.reads("k2", ".box")
    user.click("later")
    user.reads("Too few of the connected disks", "#consent")
    user.click("withdraw")
    reviewer.at("consent-unstored")
    (top / "away").rename(top / "disks/2")
    user.click("again")
    reviewer.connect_disks()
    reviewer.click("consent-stored")
    user.reads("Nobody may see it.", "#consent")
    user.click("back")
    reviewer.click("testimony", "add")
    reviewer.at("testimony-add")
    user.run("part('message').value = 'x'; part('message').dispatchEvent(new Event('input'))")
    assert not user.run("document.querySelector('[data-does=choose-files]').checkVisibility()")
    reviewer.answer("testimony-add", message="Pasted.")
    reviewer.added(1)
    assert "Pasted." in [one["text"] for one in reviewer.say("testimony", "list")["told"]]


def export_encrypted(reviewer: Reviewer) -> None:
    """For a lawyer, whose code is compared."""
    top, say = reviewer.top, reviewer.laptop.say
    card = say("claire", "person", "new", "--name=claire", "--out=claire.card", "--no-passphrase")
    reviewer.click("testimony", "export")
    reviewer.click("export-reader", "court")
    reviewer.click("export-form", "encrypted")
    reviewer.at("whose-card")
    reviewer.user.choose("#card-file", [top / "claire.card"])
    reviewer.at("compare")
    assert reviewer.codes() == [card["words"]]
    reviewer.user.click("yes")
    reviewer.choose_place()
    file = reviewer.saved("exported").with_suffix(".age")
    tar = subprocess.check_output([SAFELIGHT, "decrypt", "-i", top / "claire/identity.txt", file])
    assert b"They came at six." in tar and PHOTO in tar
    reviewer.user.click("continue")


def the_app_survives_mistakes(laptop: Laptop) -> None:
    """With a passphrase, which precedes each text on standard input."""
    with Reviewer(laptop, True, trustees=()) as reviewer:
        mistakes_lose_nothing(reviewer)


def the_window_survives_mistakes(laptop: Laptop) -> None:
    """The same journey."""
    with Reviewer(laptop, False, trustees=()) as reviewer:
        mistakes_lose_nothing(reviewer)


def trustees_unlock_a_locker_that_the_app_added(laptop: Laptop) -> None:
    """Until they do, the administrator can make the page, but cannot add its files."""
    with Reviewer(laptop, True, passphrase="") as reviewer:
        user = reviewer.user
        reviewer.add_locker()
        file, _ = witness_writes(reviewer, reviewer.save_page())
        reviewer.add(file)
        reviewer.click("testimony-needs-unlock")
        reviewer.click("testimony", "unlock-notes", "testimony-locked")
        reviewer.click("unlock-warning", "unlock-anyway")
        reviewer.answer("ask", reason="To review")
        reviewer.click("asked")
        request, = laptop.say("bo", "requests")["requests"]
        for who in ("bo", "cy"):
            laptop.say(who, "approve", "--yes", request["request"])
        reviewer.click("testimony", "unlock-notes")
        reviewer.click("unlock-warning", "unlock-anyway")
        reviewer.click("unlocked", "film")
        reviewer.add(file)
        reviewer.added(1)
        assert not user.count("#locked-notes")
        review(reviewer)


if __name__ == "__main__":
    if why := app.missing():
        print(f"1..0 # SKIP {why}")
        sys.exit(0)
    sys.exit(run_cases("testimony screens", [
        the_app_exports_an_account_until_it_is_withdrawn, the_app_survives_mistakes,
        the_window_survives_mistakes, trustees_unlock_a_locker_that_the_app_added,
        the_app_withdraws_consent, every_screen_fits_and_speaks_every_language,
        axe_finds_nothing_on_any_screen,
    ], short=[the_app_withdraws_consent]))
