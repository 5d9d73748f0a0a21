#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a director, an editor and a trustee are told before the film is unlocked, in app.html and
safelight.html in a real Chromium. Prints TAP.

usage: test_app_unlock.py [CASE...]     with SAFELIGHT and SL_SOURCE; each case needs those before
"""
from __future__ import annotations

import pathlib
import sys
import tempfile

import app
from app_screens import AppUser, run_cases
from screen_rules import IN_VIEW, PHONE
from test_app_answers import NamedSteps
from test_app_people import Film, in_turn
from trustee_page import TrusteePage
from window import axe_finds_nothing_on_any_screen, every_screen_fits_and_speaks_every_language

CLAIM = "Somebody who claims to be “Eva” asks to watch all camera footage, for ever"


def camera_state(film: Film) -> str:
    """In the director's key folder."""
    return str(film.run("maker", "locker", "list")["lockers"][0]["state"])


def the_director_is_warned_and_invites_an_editor_instead(film: Film) -> None:
    """From Footage and from People. The editor joins, which leaves no entry in the journal."""
    steps, user = film.steps, film.user
    film.newcomer("trustee", "ana")
    film.newcomer("trustee", "bo")
    film.newcomer("trustee", "cy")
    code = film.newcomer("person", "ed")
    film.run("maker", "init", "film", *film.new_keepers(), "--need=1", "--quorum=2",
             "--no-passphrase", "--locker=camera", "--trustee=ana.card", "--trustee=bo.card",
             "--trustee=cy.card")
    for who in ("ana", "bo"):
        film.run(who, "trustee", "accept", f"{who}.invite")
    film.with_keepers("maker")
    user.click("place-footage")
    user.has("#no-rolls")
    user.click("locker-camera")
    steps.click("unlock-warning", "back", "unlock-warning")
    user.has("#no-rolls")
    user.click("place-people")
    user.speak("fa")
    steps.desk("locker-camera")
    steps.click("unlock-warning", "invite-editor")
    steps.contact(film.top / "ed.card", "ed")
    steps.confirm("contact-code", code)
    steps.save("invited", film.top / "ed.invite")
    film.run("ed", "person", "accept", "ed.invite")
    user.speak("en")
    steps.desk()
    assert user.text().count("no answer yet") == 1, user.text()  # Cy
    assert "Administrator" in user.text() and "maker" not in user.text("#at-people")
    assert not film.run("ana", "requests")["requests"]


def a_secret_key_file_is_recognised(film: Film) -> None:
    """On People, and where a contact file is expected."""
    steps, user, key = film.steps, film.user, film.top / "safelight-first-key-Dee.txt"
    with AppUser() as phone:
        dee = TrusteePage(phone, film.top / "dee", "Dee")
        dee.make_contact().rename(film.top / "dee.card")
        dee.key_file.rename(key)
    user.drop([key])
    steps.click("secret-key-file", name="secret-key-file")
    steps.desk("invite")
    steps.give("contact-file", key)
    steps.click("secret-key-file")
    steps.click("contact-file", "back")
    steps.desk()
    user.drop([key])
    steps.click("secret-key-file", "own-key-file")
    steps.at("stick")


def the_checklist_asks_for_a_new_key(film: Film) -> None:
    """The mail has the contact file too, which must not be used."""
    top, user = film.top, film.user
    film.run("mina", "setup", "start", "film", "--situation=trustees", "--no-passphrase")
    film.run("mina", "setup", "person", "Dee", "--role=trustee")
    (top / "mail").write_text((top / "dee.card").read_text() +
                              (top / "safelight-first-key-Dee.txt").read_text())
    user.again()
    user.click("open-film")
    user.choose_folders(film.stick("mina"))
    user.has("#at-checklist")
    user.drop([top / "mail"])
    user.reads("make a new key", "[data-kind=key-file]")
    user.look("checklist-key-file")
    film.newcomer("trustee", "Dee")
    user.drop([top / "Dee.card"])
    user.has(".taken[data-kind=contact]")


def fits_a_phone(user: AppUser, title: str) -> None:
    """The request's title and all of the decision are in view."""
    user.size(*PHONE)
    for language in ("fa", "en"):
        user.speak(language)
        hidden = user.run(f"""[...document.querySelectorAll("{title}, #approve > *")]
            .filter((one) => !{IN_VIEW}(one)).map((one) => one.textContent)""")
        assert not hidden, hidden
    user.size(1300)


def a_trustee_sees_who_asks_and_hears_only_numbers(film: Film) -> None:
    """Without the journal the name is a claim. With it, only the journal's name appears."""
    steps, user = film.steps, film.user
    film.with_keepers("ed")
    steps.desk("locker-camera")
    steps.at("ask", "ask")
    steps.answer("ask", requester="(Eva)", reason="the cut")
    steps.click("asked", "save-request")
    steps.save("request-made", film.top / "request")
    asked, = film.run("ana", "requests")["requests"]
    assert asked["reason"] == "(from: Eva) the cut"
    film.begin("waiting", "bo")
    steps.desk()
    user.drop([film.top / "request"])
    user.reads(CLAIM, "h1")
    steps.at("request-file", "request-file")
    assert user.text(".code").split() == [*asked["words_numbers"].split(), "As", "words"]
    fits_a_phone(user, "h1")
    user.click("code-words")
    assert user.text(".code").split()[1:12:2] == asked["words"].split()
    film.with_keepers("bo")
    user.reads("ed asks to watch all camera footage, for ever")
    assert "Eva" not in user.text()
    fits_a_phone(user, "#due h2")


def dropped_answers_unlock_only_after_the_warning(film: Film) -> None:
    """The director made her request at a terminal."""
    steps, answers = film.steps, [film.top / "from-ana", film.top / "from-bo"]
    film.run("maker", "unlock", "camera", "--reason=a look", "--out=own")
    for who in ("ana", "bo"):
        film.run(who, "approve", "--in=own", f"--out=from-{who}", "--yes")
    film.with_keepers("maker")
    film.user.drop(answers)
    steps.click("unlock-warning", "back")
    steps.click("answers-declined", name="answers-declined")
    steps.desk()
    assert camera_state(film) == "shut"
    film.user.drop(answers)
    steps.click("unlock-warning", "unlock-anyway")
    steps.at("unlocked")
    assert camera_state(film) == "opened"


def main() -> int:
    """In this order."""
    if why := app.missing():
        print(f"1..0 # SKIP {why}")
        return 0
    with tempfile.TemporaryDirectory(dir="/var/tmp") as top, AppUser() as user:
        return run_cases("unlock", [*map(in_turn, [
            the_director_is_warned_and_invites_an_editor_instead, a_secret_key_file_is_recognised,
            the_checklist_asks_for_a_new_key, dropped_answers_unlock_only_after_the_warning,
            a_trustee_sees_who_asks_and_hears_only_numbers]),
            every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen],
            Film(pathlib.Path(top), user, NamedSteps),
            short=[the_director_is_warned_and_invites_an_editor_instead])


if __name__ == "__main__":
    sys.exit(main())
