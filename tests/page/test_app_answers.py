#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rarer tasks of trustees in app.html, in a real Chromium, offline: a release, its withdrawal,
a statement, and a new share by mail. The native program asks, and checks the answers. Prints TAP.

usage: test_app_answers.py [CASE...]     with SAFELIGHT and SL_SOURCE; each case needs those before
"""
from __future__ import annotations

import hashlib
import pathlib
import re
import shutil
import sys
import tempfile

import app
from app_screens import AppUser, run_cases
from later_lockers import entrust_key
from people_screens import PASSPHRASE, Steps
from test_app_people import Film, in_turn
from window import axe_finds_nothing_on_any_screen, every_screen_fits_and_speaks_every_language


class NamedSteps(Steps):
    """Looks only at the screens that a case names; test_app_people.py looks at the others."""

    def at(self, screen: str, name: str = "") -> None:
        self.user.has(f"#at-{screen}")
        if name and screen != "people":
            super().at(screen, name)


def ask_to_release(film: Film, folder: str, *more: str) -> str:
    """The id of the text. The folder `watched-FOLDER` has the same film."""
    (film.top / folder).mkdir()
    (film.top / folder / "film.mp4").write_text(folder)
    shutil.copytree(film.top / folder, film.top / f"watched-{folder}")
    return str(film.run("ed", "release", "make", folder, "--film=شب", "--cut=the long one", *more,
                        code=6)["sha256"])


def compare(film: Film, folder: str) -> None:
    """From the screen of a release."""
    film.steps.click("text", "watched")
    film.user.has("#folder-list")
    film.user.choose("#folder-list", [film.top / folder])


def a_trustee_compares_and_signs_a_release(film: Film) -> None:
    """First with the wrong film."""
    steps = film.steps
    for kind, who in (("trustee", "ana"), ("trustee", "bo"), ("person", "ed")):
        film.newcomer(kind, who)
    film.run("maker", "init", "film", *film.new_keepers(), "--need=1", "--quorum=2",
             "--one-arrest-blocks", "--no-passphrase", "--locker=camera", "--trustee=ana.card",
             "--trustee=bo.card")
    film.run("maker", "invite", "ed.card")
    for kind, who in (("trustee", "ana"), ("trustee", "bo"), ("person", "ed")):
        film.run(who, kind, "accept", f"{who}.invite")
    film.run("maker", "signers", "--out=voice")
    text = ask_to_release(film, "night")
    ask_to_release(film, "later", "--if-silent=14")
    film.with_keepers("bo")
    steps.desk("text-" + text)
    compare(film, "watched-later")
    steps.click("people-failed")
    compare(film, "watched-night")
    steps.click("watched-same")
    assert "".join(f"{int(one):04x}" for one in film.user.text(".text-code").split()) == text[:32]
    steps.confirm("text", name="text-release")
    steps.at("answer-sent")
    film.run("ana", "approve", text, "--yes")
    film.run("ed", "release", "make", "night")
    film.run("ed", "release", "check", "night", "--voice=voice/VOICE.txt")


def a_trustee_signs_a_withdrawal(film: Film) -> None:
    """Bo is still in People."""
    text = film.run("ed", "release", "withdraw", "night", "--reason=a mistake", code=6)["sha256"]
    film.steps.click("answer-sent")
    film.steps.desk("text-" + text)
    film.user.reads("a mistake", "#content")
    assert film.user.count("[data-does=watched]") == 0
    film.steps.confirm("text")
    film.steps.at("answer-sent")
    film.run("ana", "approve", text, "--yes")
    film.run("ed", "release", "withdraw", "night")
    assert film.run("ed", "release", "check", "night", "--voice=voice/VOICE.txt",
                    code=7)["counted"] == 2


def a_release_that_waits_is_signed_early_only_on_purpose(film: Film) -> None:
    """Nobody is told to call the person whose silence it waits for."""
    steps, user = film.steps, film.user
    steps.click("answer-sent")
    steps.desk("text-" + hashlib.sha256((film.top / "later/RELEASE.txt").read_bytes()).hexdigest())
    user.has("#early:not([open]) #sign")
    assert user.count("p.paper") == 0
    user.click("#early summary")
    compare(film, "later")
    steps.click("watched-same")
    user.click("#early summary")
    steps.confirm("text", name="text-waiting")
    steps.at("answer-sent")
    assert [one["said_yes"] for one in film.run("bo", "requests")["texts"]] == [True] * 3


def a_trustee_unlocks_a_statement(film: Film) -> None:
    """The screen shows the code of its author's key, and the code of the request."""
    (film.top / "said.txt").write_text("I take part freely.")
    film.run("maker", "testimony", "add", "said.txt", "--to=camera", "--for=trustees")
    name = re.findall(r"text-\w+", film.run("ed", "testimony", "list")["stderr"])[0]
    asked = film.run("ed", "unlock", name, "--reason=the court")
    film.steps.click("answer-sent")
    film.steps.desk("request-" + asked["request"])
    film.steps.confirm("request", film.run("maker", "mail")["key_words"], asked["words"],
                       name="request-statement")
    film.steps.at("answer-sent")
    film.run("ana", "approve", asked["request"], "--yes")
    film.run("ed", "unlock", name)
    assert film.run("ed", "testimony", "list")["told"][0]["text"] == "I take part freely."


def a_trustee_is_warned_of_the_directors_key(film: Film) -> None:
    """LTEXT-6, from a file and from the journal."""
    steps, user = film.steps, film.user
    entrust_key(film.run)
    asked = film.run("ed", "unlock", "film-key", "--reason=the cut")
    film.run("ed", "unlock", "film-key", "--out=key-request")
    steps.click("answer-sent")
    steps.desk()
    user.drop([film.top / "key-request"])
    steps.at("request-file", "request-file-key")
    assert user.text().count("act as the director") == 1
    user.click("later")
    steps.refresh()
    assert user.count("#approve") == 0  # People offers no approval without the warning.
    user.click("request-" + asked["request"])
    steps.at("request", "request-key")
    assert user.text().count("act as the director") == 1 and "film-key" not in user.text()
    steps.confirm("request", asked["words"])
    steps.at("answer-sent")


def a_new_trustee_who_joined_early_takes_over_her_share(film: Film) -> None:
    """By mail, after an incomplete journal file and a damaged copy."""
    steps = film.steps
    for who in ("dee", "eli", "fay"):
        film.newcomer("trustee", who)
    order = film.run("ed", "motion", "trustees", "dee.card", "eli.card", "fay.card", "--quorum=2",
                     code=6)["order"]
    for who in ("ana", "bo"):
        film.run(who, "approve", order, "--yes")
    film.run("ed", "invite", "dee.card")
    film.run("dee", "trustee", "accept", "dee.invite", code=6)
    old = film.run("ed", "mail", "make", "--out=old")
    for who in ("ana", "bo"):
        film.run(who, "approve", order, "--yes")
    film.run("dee", "motion")  # she has now seen more than the old file has
    film.begin("waiting", "dee")
    steps.desk("open-journal")
    steps.give("journal-file", film.top / "old")
    steps.click("journal-incomplete", "anyway", "journal-incomplete")
    steps.confirm("journal-code", old["words"])
    film.user.has("[data-source=mail]")
    copy, = film.stick("dee").rglob("mail.age")
    copy.write_bytes(copy.read_bytes()[:-1])
    steps.desk("place-people")
    steps.click("journal-damaged", "forget", "journal-damaged")
    film.open_journal(film.top / "new", film.run("ed", "mail", "make", "--out=new"))
    steps.desk("motion-" + order)
    steps.click("motion", "take-share", "motion-share")
    steps.click("share-taken")
    film.run("ed", "mail", "carry", film.reply())
    assert film.run("ed", "motion", "show", order)["waits_for"] == "eli fay"


def a_candidate_sees_the_code_of_the_motion(film: Film) -> None:
    """Reza has a key, but is not in the production."""
    steps = film.steps
    words = film.newcomer("person", "reza")
    motion = film.run("ed", "motion", "maker", "reza.card", "--dry-run")
    film.begin("contact-again", "reza")
    steps.answer("own-name", name="reza")
    steps.answer("own-passphrase", passphrase=PASSPHRASE)
    film.user.click("#own-key summary")
    steps.at("contact", "contact-with-key")
    film.user.click("#contact-code summary")
    assert steps.save("contact", film.top / "again.card") == [words, motion["words"]]
    assert (film.top / "again.card").read_text() == (film.top / "reza.card").read_text()


def main() -> int:
    """In this order."""
    if why := app.missing():
        print(f"1..0 # SKIP {why}")
        return 0
    with tempfile.TemporaryDirectory(dir="/var/tmp") as top, AppUser() as user:
        return run_cases("answers", [*map(in_turn, [
            a_trustee_compares_and_signs_a_release, a_trustee_signs_a_withdrawal,
            a_release_that_waits_is_signed_early_only_on_purpose, a_trustee_unlocks_a_statement,
            a_trustee_is_warned_of_the_directors_key,
            a_new_trustee_who_joined_early_takes_over_her_share,
            a_candidate_sees_the_code_of_the_motion]), every_screen_fits_and_speaks_every_language,
            axe_finds_nothing_on_any_screen], Film(pathlib.Path(top), user, NamedSteps))


if __name__ == "__main__":
    sys.exit(main())
