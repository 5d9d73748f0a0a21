#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""An editor and a trustee join, ask and answer by dropping files on app.html, in a real Chromium,
without a keeper. The editor has an abandoned production in her key folder. Prints TAP.

usage: test_app_join.py     with SAFELIGHT and SL_SOURCE
"""
from __future__ import annotations

import pathlib
import sys
import tempfile

import app
from app_screens import AppUser, run_cases
from people_screens import PASSPHRASE, Steps
from test_app_people import Film, in_turn
from window import axe_finds_nothing_on_any_screen, every_screen_fits_and_speaks_every_language

UNLOCK = "--passphrase-file=passphrase"


class JoinSteps(Steps):
    """Looks only at the screens that test_app_people.py does not reach."""

    def at(self, screen: str, name: str = "") -> None:
        if screen.startswith(("first-", "request-", "answers-", "file-")):
            super().at(screen)
        self.user.has(f"#at-{screen}")


def join(film: Film, who: str) -> None:
    """From the first screen until the call has ended."""
    film.user.again()
    film.steps.confirm("invitation-codes", film.steps.drop_invitation(
        film.top / f"{who}.invite", lambda: film.user.choose_folders(film.stick(who))))


def a_trustee_accepts_and_answers_two_requests_in_one_file(film: Film) -> None:
    """The editor's is the second."""
    top, steps = film.top, film.steps
    for kind, who in (("person", "ed"), ("trustee", "ana")):
        film.run(who, kind, "new", f"--name={who}", f"--out={who}.card", UNLOCK, "--low-memory")
    film.newcomer("trustee", "bo")
    keepers = [*film.new_keepers(), "--need=1", "--no-passphrase", "--locker=camera"]
    film.run("old", "init", "film", *keepers)
    film.run("old", "invite", "ed.card", "--out=old.invite")
    film.run("ed", "person", "accept", "old.invite", UNLOCK, "--low-memory")
    film.run("maker", "init", "film", *keepers, "--locker=sound", "--quorum=2",
             "--trustee=ana.card", "--trustee=bo.card", "--one-arrest-blocks")
    film.run("maker", "invite", "ed.card")
    film.run("bo", "trustee", "accept", "bo.invite")
    join(film, "ed")
    code = steps.first_request(top / "request")
    other = film.run("maker", "unlock", "sound", "--reason=mix", "--out=other")
    (top / "ana.invite").write_text("".join((top / name).read_text()
                                            for name in ("ana.invite", "other", "request")))
    join(film, "ana")
    film.user.reads("may be arrested", "#at-request-file")  # The administrator asks.
    steps.approve_requests(top / "from-ana", other["words"], code)
    steps.click("joined")
    steps.desk()
    film.user.drop([top / "request"])
    film.user.reads("Somebody asks", "h1")  # Without a journal, the editor's key is unknown.
    steps.confirm("request-file", code)
    steps.vouch("sender-unconfirmed")
    steps.click("answers-made", "back")
    steps.click("answers-unsaved")
    steps.desk()
    film.user.drop([top / "request"])
    steps.approve_requests(top / "again", code)


def dropped_answers_unlock_the_locker(film: Film) -> None:
    """After a wrong file, somebody else's answer, and one answer twice."""
    top, steps, user = film.top, film.steps, film.user
    film.run("ana", "trustee", "accept", "ana.invite", UNLOCK)
    film.run("maker", "offload", "card", "--to=camera", "--roll=A001")
    film.run("bo", "approve", "--in=other", "--out=foreign", "--yes")
    film.run("bo", "approve", "--in=request", "--out=from-bo", "--yes")
    user.again()
    user.drop([film.clip])
    steps.click("file-refused")
    (top / "folder.rtfd").mkdir()
    (top / "answer.zip").write_bytes(b"PK\3\4")
    (top / "answer.rtf").write_bytes(b"{\\rtf1}")
    for name, advice in (("answer.rtf", "plain text"), ("answer.zip", "Extract it"),
                         ("folder.rtfd", "plain text")):
        user.drop([top / name])
        user.has("#at-file-refused")
        assert advice in user.text(), user.text()
        steps.click("file-refused")
    with open(top / "foreign", "a", encoding="ascii") as mail:
        mail.write("Content-Transfer-Encoding: base64\n\nUEsDBAAA\n")  # an attached zip
    user.drop([top / "foreign"])
    steps.click("file-refused")
    steps.at("key")
    user.choose_folders(film.stick("ed"))
    user.answer("passphrase", passphrase=PASSPHRASE)  # nobody asks which production
    steps.fails("not-for-me")
    steps.desk()
    user.drop([top / "from-ana", top / "again"])
    steps.at("answers-missing")
    assert "One more approval" in user.text()
    steps.drop_answers(top / "from-bo")
    user.has("[data-does=choose-folder]")
    user.choose_folders(top / "keepers")
    user.click("continue")
    user.has("[data-does=roll-A001]")


def main() -> int:
    """In this order."""
    if why := app.missing():
        print(f"1..0 # SKIP {why}")
        return 0
    with tempfile.TemporaryDirectory(dir="/var/tmp") as top, AppUser() as user:
        return run_cases("join", [
            in_turn(a_trustee_accepts_and_answers_two_requests_in_one_file),
            in_turn(dropped_answers_unlock_the_locker), every_screen_fits_and_speaks_every_language,
            axe_finds_nothing_on_any_screen], Film(pathlib.Path(top), user, JoinSteps))


if __name__ == "__main__":
    sys.exit(main())
