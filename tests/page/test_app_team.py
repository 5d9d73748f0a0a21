#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""What People does differently in app.html, in a real Chromium. test_web_team.py tests
the rest. Prints TAP.

usage: test_app_team.py     with SAFELIGHT and SL_SOURCE
"""
from __future__ import annotations

import pathlib
import sys
import tempfile

import app
from app_screens import AppUser, run_cases
from people_screens import Steps
from test_app_people import Film
from window import every_screen_fits_and_speaks_every_language


class QuickSteps(Steps):
    """The window's test looks at the screens."""

    def at(self, screen: str, name: str = "") -> None:
        self.user.has(f"#at-{screen}")


def a_seizure_and_a_new_kit(film: Film) -> None:
    """The native program then uses the kit, and restores its roll."""
    steps, user = film.steps, film.user
    film.run("maker", "init", "film", *film.new_keepers(), "--need=1", "--locker=camera",
             "--no-passphrase")
    film.run("maker", "home", "abroad", "--out=spare-key", "--new-no-passphrase")
    film.newcomer("person", "ed")
    film.run("maker", "invite", "ed.card", "--grant=camera")
    editor = film.run("maker", "person", "list")["people"][1]
    user.again()
    user.open_film(film.stick("maker"), [film.top / "keepers"])
    user.place("people")
    steps.desk(f"#row-{editor['key']}")
    steps.click("holder", "taken")
    steps.click("confirm-seizure", "yes")
    steps.click("seizure-steps", "read")
    steps.desk("make-kit")
    steps.answer("kit-name", name="sara")
    steps.click("kit-place", "stick")
    steps.at("kit-stick")
    user.choose_folders(film.stick("sara"))
    (film.top / "paper").write_text(steps.new_passphrase("kit-passphrase"))
    steps.click("kit-made")
    steps.desk()
    film.run("crew", "offload", "--kit", film.stick("sara") / "sara.kit", "--to=camera",
             "--passphrase-file=paper", "--roll=A1", "card")
    assert [one["locker"] for one in film.run("maker", "status")["rolls"]] == ["camera-2"]
    film.run("maker", "keeper", "add", f"BLUE={film.stick('BLUE')},device=blue")
    steps.refresh()
    user.reads("cannot write to BLUE")
    film.run("maker", "restore", "camera-2/A1", "back")
    assert next(film.top.glob("back/**/C1.MXF")).read_bytes() == film.clip.read_bytes()


def a_phrase_puts_the_key_on_a_new_stick(film: Film) -> None:
    """The phrase is written in Persian digits. The native program restores with the new stick."""
    steps, user, disk = film.steps, film.user, film.stick("RED")
    film.run("alone", "init", "shoot", "--need=1", "--locker=camera", "--no-passphrase",
             *(f"--keeper={name}={film.stick(name)},device={name}" for name in ("RED", "GREY")))
    film.run("alone", "home", "abroad", "--out=alone-spare", "--new-no-passphrase")
    film.run("alone", "offload", "card", "--to=camera", "--roll=A2")
    film.newcomer("person", "stranger")
    other = " ".join(one["word"] for one in film.run("stranger", "person", "words")["words"])
    user.again()
    user.open_film(film.stick("alone"), [disk])
    user.set_online(True)
    user.place("people")
    steps.click("offline", "back")
    user.set_online(False)
    steps.click("people-needs-writing")
    steps.desk("write-phrase")
    steps.click("phrase-risk")
    steps.click("words", "numbers")
    user.speak("fa")
    paper = user.text(".words")
    user.click("on")
    steps.answer("test-words", paper=paper)
    steps.at("phrase-right")

    user.again()
    user.click("open-film")
    user.click("phrase")
    user.choose_folders(disk)
    user.click("continue")
    steps.answer("phrase", phrase=paper)
    user.has("#places [aria-current]")
    user.place("people")
    steps.click("key-in-memory", "come-back")
    steps.click("recovery-disk", "keepers")
    user.choose_folders(disk)
    user.has("#at-stick .wrong")  # A key must not be stored with the film.
    user.choose_folders(film.stick("new"))
    (film.top / "paper").write_text(steps.new_passphrase())
    steps.answer("own-phrase", paper=other)
    steps.click("no-record", "again")
    steps.answer("own-phrase", paper=paper)
    steps.click("key-restored")
    user.place("people")
    steps.desk("lost-or-taken")
    steps.click("lost", "seized")
    steps.click("whose-key", "[data-does^=holder]")
    user.has("#at-no-trustees [data-does=new-film]")
    film.run("new", "--passphrase-file=paper", "restore", "camera/A2", "recovered")
    assert next(film.top.glob("recovered/**/C1.MXF")).read_bytes() == film.clip.read_bytes()


def main() -> int:
    """Needs the built page."""
    if why := app.missing():
        print(f"1..0 # SKIP {why}")
        return 0
    with tempfile.TemporaryDirectory(dir="/var/tmp") as top, AppUser() as user:
        return run_cases("team", [a_seizure_and_a_new_kit,
                                  a_phrase_puts_the_key_on_a_new_stick,
                                  every_screen_fits_and_speaks_every_language],
                         Film(pathlib.Path(top), user, QuickSteps))


if __name__ == "__main__":
    sys.exit(main())
