#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""What whoever seizes a trustee's things finds, where the trustee has safelight.html and no home:
the browser's profile, the key file, the paper. Somebody does in an ordinary window of Chromium all
that the page is for, and closes it. Then everything is searched, and held against
docs/security/threat-model.md (tests/seizure/page_rows.py, threat_table.py). Prints TAP.

usage: test_trustee_seizure.py     as test_trustee.py
"""
from __future__ import annotations

import os
import pathlib
import re
import shutil
import sys
import tempfile
import time

from browser import Browser
from test_trustee import PAGE, Film, Person

sys.path.append(str(pathlib.Path(os.environ["SL_SOURCE"], "tests/seizure")))
import canary  # noqa: E402
import page_rows  # noqa: E402
import threat_table  # noqa: E402

THREATS = pathlib.Path(os.environ["SL_SOURCE"], "docs/security/threat-model.md")
WITH_TEXT = ["key", "contact", "accepted", "answered", "signed"]  # screens


def called(kind: str) -> str:
    """A name that is found wherever it lies."""
    return canary.canary(kind, int.from_bytes(os.urandom(5), "big")).decode()


class Named(Film):
    """A production in which each name is a canary; one of its three trustees has a page."""

    def __init__(self, top: pathlib.Path) -> None:
        super().__init__(top)
        self.locker, self.third = called("L"), called("P")

    def found(self) -> None:
        """With ana.card."""
        words = []
        for n in range(3):
            (self.top / f"keepers/{n}").mkdir(parents=True)
            words += ["--keeper", f"{called('K')}={self.top}/keepers/{n},device=d{n}"]
        for who, alias in (("ana", called("P")), ("bo", called("P")), ("cy", self.third)):
            words += ["--trustee", f"{alias}={who}.card"]
        self.run("maker", "init", called("F"), "--quorum", "2", *words, "--need", "2", "--locker",
                 self.locker, "--no-passphrase")
        self.run("maker", "invite", "ed.card", "--out", "ed.invite")
        self.run("ed", "person", "accept", "ed.invite")
        self.run("bo", "trustee", "accept", "bo.invite")


class Trustee(Person):
    """Who uses the page, while the browser takes notes."""

    def __init__(self, browser: Browser, folder: pathlib.Path) -> None:
        super().__init__(browser, folder)
        # The own name is in the names of saved files. The canaries are the production's aliases.
        self.called = page_rows.OWN_NAME
        self.saved: list[str] = []
        self.notes = 0
        browser.call("Browser.setDownloadBehavior", behavior="allow", downloadPath=str(folder))

    def shown(self, screen: str) -> None:
        """And for as long as a person reads it, where a text stands on it."""
        super().shown(screen)
        if screen in WITH_TEXT:
            self.lingers()

    def lingers(self) -> None:
        """Until the browser has written down what it keeps of the fields: until what stands in one
        that is not ours lies in the profile. So the search does find such things."""
        self.notes += 1
        note = f"note {self.notes} {os.urandom(8).hex()}"
        self.browser.run("(() => { const other = document.createElement('textarea');"
                         f"other.value = '{note}'; document.body.append(other); }})()")
        until = time.monotonic() + 60
        while not page_rows.lies_in(pathlib.Path(self.browser.profile), note):
            if time.monotonic() > until:
                raise RuntimeError("the browser keeps no fields: this would prove nothing")
            time.sleep(0.2)

    def saves(self, button: str) -> str:
        """The text that comes as a file."""
        before = set(self.folder.iterdir())
        self.press(button)
        self.browser.run("document.querySelector('[data-does=reports-off]')?.click()")
        while not (new := [path for path in set(self.folder.iterdir()) - before
                           if path.suffix in (".txt", ".sig") and path.stat().st_size > 0]):
            time.sleep(0.05)
        self.saved.append(new[0].name)
        return new[0].read_text()

    def keep(self) -> str:
        """The key file, as a file."""
        self.shown("key")
        key = self.saves("save")
        self.press("on")
        return key


def lives(person: Trustee, film: Named, things: pathlib.Path) -> dict[str, str]:
    """Everything that the page is for, with files chosen and texts pasted. What comes of it lies in
    `things`, and all texts come back."""
    def put(name: str, text: str) -> pathlib.Path:
        path = things / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        return path

    def where(path: pathlib.Path) -> pathlib.Path:
        """It is chosen from a folder that has a name."""
        folder = things.with_name("chosen") / called("D")
        folder.mkdir(parents=True)
        return pathlib.Path(shutil.copy(path, folder))

    card, first_key, numbers = person.card()
    shutil.copy(put("card/ana.card", card), film.top)
    put("paper/identity.txt", page_rows.as_age_reads_it(page_rows.secret_of(numbers)))
    film.found()
    invitation = (film.top / "ana.invite").read_text()

    accepted, key = person.accept(first_key, where(put("invitation/ana.invite", invitation)))
    key_file = put("key/ana.key", key)
    (film.top / "ana.ack").write_text(accepted)
    film.run("maker", "acks", "ana.ack")

    film.run("ed", "unlock", film.locker, "--reason", called("Q"))  # by the keepers, and by hand
    film.run("ed", "unlock", film.locker, "--out", "request.txt")
    request = (film.top / "request.txt").read_text()
    answer = person.answer(key, request, yes=True)

    film.run("maker", "signers", "--out", "voice", "--without", film.third)
    letter = where(put("../../public/letter.txt", f"We show {called('T')}.\n"))
    film.run("maker", "sign", str(letter))
    person.open(letter, where(key_file))
    person.shown("signers")
    person.give(film.top / "voice/VOICE.txt", "silence")
    person.press("no")
    person.sign()
    signature = person.saves("save")

    person.restart()
    person.press("recover")
    person.shown("from-paper")
    typed = " ".join(numbers)
    person.type("textarea", typed)
    person.lingers()
    person.submit()
    person.shown("passphrase")
    person.type("#new", person.passphrase)
    person.press("show-new")
    person.lingers()
    return {"the 24 numbers": typed, "the card": card, "an invitation": invitation,
            "the key file": key, "an acceptance": accepted, "a request": request,
            "an answer": answer, "a letter": letter.read_text(), "a signature": signature,
            "passphrase": person.passphrase}


def changes(person: Trustee, key: str, copy: pathlib.Path) -> set[str]:
    """What the page lets out as it was built, and one with a line more in strange hands."""
    browser, out = person.browser, "fetch('data:,x').then(() => true, () => false)"
    browser.open(PAGE)
    gave = {"a way out of the right page"} if browser.run(out) else set()
    line = ("<script>document.addEventListener('submit', () => { window.taken = "
            "[part('key-pasted').value, part('pass').value]; }, true)</script>")
    copy.write_text(re.sub("<meta http-equiv[^>]*>", "", PAGE.read_text("utf-8")) + line, "utf-8")
    browser.open(copy)
    browser.wait("!document.getElementById('page').hidden")
    person.open(key, key)
    person.shown("start")
    if browser.run("window.taken") == [key, person.passphrase] and browser.run(out):
        gave.add("key and passphrase, and a way out")
    return gave


def main() -> int:
    """In Chromium, as it comes."""
    if not PAGE.exists() or not shutil.which("chromium"):
        print("1..0 # SKIP no page was built (page/build), or no chromium is here")
        return 0
    with tempfile.TemporaryDirectory() as name:
        top = pathlib.Path(name)
        film, things = Named(top / "one"), top / page_rows.HERE
        (top / "saved").mkdir()
        with Browser() as browser:
            person = Trustee(browser, top / "saved")
            texts = lives(person, film, things)
            changed = changes(person, texts["the key file"], top / "changed.html")
            (top / "words-ana").write_text(person.passphrase)
            browser.close()
            shutil.copytree(browser.profile, things / "profile", symlinks=True)
        world = page_rows.World(top, film.locker, texts, person.saved, changed)
        failed = 0
        judged = list(threat_table.judged(THREATS.read_text("utf-8"), page_rows.ROWS, world))
        print(f"1..{len(judged)}")
        for number, (title, faults) in enumerate(judged, 1):
            for line in faults:
                print("#", line)
            failed += bool(faults)
            print("not ok" if faults else "ok", number, "-", threat_table.name_of(title))
    return failed != 0


if __name__ == "__main__":
    sys.exit(main())
