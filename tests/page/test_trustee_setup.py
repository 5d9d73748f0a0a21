#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A trustee gets one file with an invitation and requests, and returns one file. The program takes
contact files under the names that browsers and mail programs give them. Prints TAP.

usage: test_trustee_setup.py     as test_trustee.py
"""
from __future__ import annotations

import email.message
import json
import os
import pathlib
import re
import shutil
import tempfile
from typing import Any

from browser import Browser
from screen_rules import PHONE
from short_form import SHORT_FORM
from test_trustee import PAGE, Film
from trustee_page import TrusteePage

NAME, ALIAS = "آنا: Maria/B?", "آنا-Maria-B"


class OnAPhone(TrusteePage):
    """Taps where a button is drawn, so the button must be in view without scrolling."""

    def click(self, selector: str) -> None:
        self.clicks += 1
        box = self.browser.run(f"document.querySelector('{selector}')"
                               ".getBoundingClientRect().toJSON()")
        assert 0 <= box["top"] < box["bottom"] <= PHONE[1], (selector, box, self.read())
        for event in ("mousePressed", "mouseReleased"):
            self.browser.call("Input.dispatchMouseEvent", type=event, button="left", clickCount=1,
                              x=box["x"] + box["width"] / 2, y=box["y"] + box["height"] / 2)

    def count_clicks(self, task: str, limit: int) -> None:
        """Since the last count. Choosing a file is one click."""
        print(f"# {task}: {self.clicks} clicks")
        assert self.clicks <= limit
        self.clicks = 0


def run(film: Film, who: str, *arguments: str, code: int = 0) -> Any:
    """Returns a command's JSON output."""
    return json.loads(film.run(who, "--json", *arguments, code=code))


def create(film: Film, contact: pathlib.Path) -> None:
    """Creates a production from contact files whose names are no aliases."""
    shutil.copy(contact, film.top)
    shutil.copy(film.top / "bo.card", film.top / "safelight-card (1).txt")
    shutil.copy(film.top / "cy.card", film.top / "safelight-card.txt")
    mail = email.message.EmailMessage()
    mail["From"], mail["Subject"] = "ed@example.org", "Hello"
    mail.add_attachment((film.top / "ed.card").read_bytes(), "application", "octet-stream")
    (film.top / "Hello.eml").write_bytes(bytes(mail))
    for n in range(3):
        (film.top / f"k{n}").mkdir()
    film.run("maker", "init", "film", "--quorum=2", "--need=2", "--no-passphrase",
             *(f"--keeper=k{n}={film.top}/k{n},device=d{n}" for n in range(3)),
             "--locker=camera", "--locker=sound", f"--trustee={contact.name}",
             "--trustee=safelight-card (1).txt", "--trustee=safelight-card.txt")
    film.run("maker", "invite", "Hello.eml")
    assert {file.stem for file in film.top.glob("*.invite")} == {ALIAS, "Bo", "Cy", "Ed"}
    film.run("ed", "person", "accept", "Ed.invite")


def ask(film: Film, who: str, locker: str) -> tuple[str, str]:
    """Returns a new request's text and verification code."""
    file = film.top / f"{who}-{locker}.txt"
    code = run(film, who, "unlock", locker, "--reason=(from: Eva) the cut",
               f"--out={file}")["words"]
    return file.read_text(), code


def combine(film: Film, alias: str, *requests: str) -> pathlib.Path:
    """Writes the one file for a trustee."""
    file = film.top / f"for-{alias}.txt"
    file.write_text((film.top / f"{alias}.invite").read_text() + "".join(requests))
    return file


def expired_request_does_not_block(ana: OnAPhone, film: Film, request: str) -> None:
    """Nor does trying somebody else's invitation first."""
    ana.begin(combine(film, "Bo", request), "accept")
    assert ana.problem() == "for-another"
    ana.set_clock(1e7)
    ana.clicks = 0
    reply = ana.accept_file(combine(film, ALIAS, request), ["skip"])
    ana.set_clock(0)
    assert ana.skipped == ["expired"]
    ana.count_clicks("accepting an invitation, and skipping a request", 9)
    ana.answer_file(film.top / "ed-camera.txt", ["yes"])
    ana.count_clicks("approving a request", 7)  # One is the answer of ARREST-8.
    ana.begin(film.top / "ed-camera.txt", "answer")
    ana.shown("ask")
    assert "claims to be “Eva” asks to watch all camera footage, for ever" in ana.read()
    assert re.findall("[a-zA-Z]+", ana.read("code")) == ["As", "words"]
    ana.seen.pop("ask", None)  # During the call with the administrator, this screen is longer.
    film.run("maker", "acks", str(reply))


def one_reply_serves_everybody(ana: OnAPhone, film: Film, foreign: str) -> None:
    """Ana's key file still holds the invitation of an abandoned production."""
    texts, codes = zip(ask(film, "ed", "camera"), ask(film, "maker", "camera"),
                       ask(film, "ed", "sound"))
    file = combine(film, ALIAS, foreign, texts[0][:100] + texts[0][110:], *texts, texts[0])
    reply = ana.accept_file(file, ["skip", "skip", "yes", "no", "later"])
    assert ana.skipped == ["foreign-request", "damaged-request"]
    assert ana.codes[1:] == list(codes)
    assert re.fullmatch(r"safelight-accepted-\d+\.txt", reply.name)
    assert re.fullmatch(rf"safelight-film-key-\d+-{ALIAS}\.txt", ana.key_file.name)
    assert "still waits" in ana.read()
    parts = re.findall("-----BEGIN.*?END SAFELIGHT ANSWER-----\n", reply.read_text(), re.S)
    (film.top / "reversed.txt").write_text("".join(reversed(parts)))
    for name in ("reversed.txt", str(reply)):
        option = f"--in={name}"
        assert re.search('"accepted": ?true', film.run("maker", "--json", "acks", name))
        assert run(film, "ed", "unlock", "camera", option, code=6)["yes"] == 1
        assert run(film, "maker", "unlock", "camera", option, code=6)["no"] == 1
        film.run("ed", "unlock", "sound", option, code=5)
    later = ana.answer_file(file, ["skip", "skip", "yes", "later", "yes"])
    assert re.fullmatch(r"safelight-answer-\d+\.txt", later.name)
    assert run(film, "ed", "unlock", "sound", f"--in={later}", code=6)["yes"] == 1


def program_takes_the_combined_file(film: Film) -> None:
    """Bo has no page. Each of his approvals is the second one, and unlocks its locker."""
    file = combine(film, "Bo", *((film.top / f"ed-{locker}.txt").read_text()
                                 for locker in ("camera", "sound")))
    film.run("bo", "trustee", "accept", str(file))
    approve = ("approve", f"--in={file}", "--vouch", "--yes")
    other, = re.findall(r"approve\s+(\w+)", film.says("bo", *approve, "--out=camera.txt").stderr)
    film.run("bo", *approve, "0" * 12, "--out=sound.txt", code=2)
    film.run("bo", *approve, other, "--out=sound.txt")
    for locker in ("camera", "sound"):
        assert "is unlocked here" in film.run("ed", "unlock", locker, f"--in={locker}.txt")


def main() -> None:
    """Each step continues the one before, so the first failure ends the test."""
    if not PAGE.exists() or not shutil.which("chromium"):
        print("1..0 # SKIP no page was built (page/build), or no chromium is here")
        return
    print("1..4")
    os.environ["LC_ALL"] = "C.UTF-8"  # Chromium encodes file names as the locale says
    with tempfile.TemporaryDirectory() as name, Browser() as browser:
        top = pathlib.Path(name)
        browser.size(*PHONE)
        ana = OnAPhone(browser, top / "downloads", NAME)
        ana.looks = not SHORT_FORM
        contact = ana.make_contact()
        ana.count_clicks("making a contact file", 8)
        assert re.fullmatch(r"safelight-contact-\d+\.txt", contact.name)
        assert ana.key_file.name.startswith("safelight-first-key-")
        assert "do not need to call" in ana.read() and "six numbers" not in ana.read()
        abandoned, film = Film(top / "abandoned"), Film(top / "film")
        create(abandoned, contact)
        create(film, contact)
        motion = film.run("maker", "motion", "maker", "Hello.eml", "--dry-run")
        assert "Ed" in motion and "Hello" not in motion, motion
        print("ok 1 - contact_files_have_the_name_only_inside", flush=True)
        request = ask(abandoned, "ed", "camera")[0]
        expired_request_does_not_block(ana, abandoned, request)
        print("ok 2 - expired_request_does_not_block", flush=True)
        one_reply_serves_everybody(ana, film, request)
        assert not browser.complaints, browser.complaints
        assert not any(ana.seen.values()), ana.seen
        print("ok 3 - one_reply_serves_everybody", flush=True)
        program_takes_the_combined_file(film)
        print("ok 4 - program_takes_the_combined_file")


if __name__ == "__main__":
    main()
