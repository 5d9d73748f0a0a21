#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Revoking, taking office and the open questions in `safelight web`, in Chromium. Prints TAP.

usage: test_web_arrest.py [CASE...]     as root, with SAFELIGHT and SL_SOURCE
"""
from __future__ import annotations

import re
import shutil
import sys

from laptop import Laptop, run_cases
from short_form import SHORT_FORM
from test_web_team import holders, newcomer, open_team
from window import Window, axe_finds_nothing_on_any_screen
from window import every_screen_fits_and_speaks_every_language


def look(window: Window, screen: str) -> None:
    window.at(screen)
    assert not re.search("[0-9a-f]{32}", window.text())
    if not SHORT_FORM:
        window.look(screen)


def reply(window: Window, about: str, answer: str) -> None:
    window.click(f"[data-about={about}] [data-reply={answer}]")


def questions(laptop: Laptop, *options: str) -> list[str]:
    return sorted(one["about"] for one in laptop.say("", "confirm", *options)["questions"])


def undecided(laptop: Laptop, who: str = "") -> list[str]:
    return sorted(one["kind"] for one in laptop.say(who, "confirm")["undecided_work"])


def rolls(laptop: Laptop) -> list[str]:
    return sorted(one["roll"] for one in laptop.say("", "status")["rolls"])


def film_with_a_kit(laptop: Laptop) -> None:
    laptop.found("", "--locker=notes")
    laptop.say("", "kit", "camera", "notes", "--out=cam.kit", "--new-no-passphrase")


def testify(laptop: Laptop, text: str) -> None:
    (laptop.top / "text.txt").write_text(text)
    laptop.say("set", "testimony", "add", "text.txt", "--kit=cam.kit")


def back_up(laptop: Laptop, roll: str, exits: int = 0) -> None:
    laptop.card(roll, roll, 1000)
    laptop.say("set", "offload", roll, "--kit=cam.kit", "--to=camera", "--roll", roll, exits=exits)


def a_seized_kit_keeps_its_work_and_is_closed(laptop: Laptop) -> None:
    """ASK-1, ASK-2 and ARREST-5. Only the roll that comes later is asked about."""
    film_with_a_kit(laptop)
    back_up(laptop, "A001")
    testify(laptop, "by the crew")
    window, steps = open_team(laptop)
    steps.desk(f"#row-{holders(laptop)['cam']['key']}")
    steps.click("holder", "taken")
    look(window, "confirm-seizure")
    assert window.count(".question") == 0
    window.click("yes")
    window.reads("The kit “cam” is blocked", "h1")
    look(window, "seizure-steps")
    assert "consent" not in window.text("#kept-work")
    assert not undecided(laptop) and rolls(laptop) == ["A001"]

    back_up(laptop, "A002", exits=7)
    window.place("keepers")
    window.click("open-questions")
    window.reads(laptop.say("", "status")["revoked_rolls"][0]["number"], "[data-about=rolls]")
    look(window, "open-questions")
    reply(window, "rolls", "no")
    window.click("save-answers")
    window.click("earlier-no")
    look(window, "earlier-no")
    assert questions(laptop, "--rejected") == ["rolls"] and rolls(laptop) == ["A001"]
    reply(window, "rolls", "yes")
    window.click("save-answers")
    window.reads("nothing to answer")
    assert rolls(laptop) == ["A001", "A002"]

    testify(laptop, "by the thief")
    (laptop.top / "Oslo").rename(laptop.top / "carried")
    window.click("back")
    window.at("open-questions")
    window.click("[data-does^=close-]")
    window.reads("may hold more work: Oslo.", "#at-confirm-close")
    look(window, "confirm-close")
    (laptop.top / "carried").rename(laptop.top / "Oslo")
    window.click("yes")
    steps.click("keeper-returned")
    window.click("[data-does^=close-]")
    window.click("yes")
    window.at("open-questions")
    testify(laptop, "by the thief again")
    assert not undecided(laptop)
    window.click("earlier-no")
    reply(window, "testimony", "yes")
    look(window, "earlier-no")
    window.click("save-answers")
    window.at("earlier-no")
    assert questions(laptop, "--rejected") == ["testimony"]


def a_bad_answer_file_revokes_nothing(laptop: Laptop) -> None:
    """An outdated ID is accepted only with other=unsure."""
    film_with_a_kit(laptop)
    back_up(laptop, "A001")
    revoke, outdated = ("", "kit", "revoke", "cam", "--answer-file=answers"), "0" * 32 + "=no"
    laptop.say(*revoke, exits=3)
    for text, code in ("", 2), ("other=yes", 2), (outdated, 3), (outdated + "\r\nother=unsure", 0):
        (laptop.top / "answers").write_text(text)
        laptop.say(*revoke, exits=code)
    assert undecided(laptop) == ["roll"]


def appoint_successor(laptop: Laptop) -> None:
    """This laptop's member is elected. The old key then revokes Mina, and adds two keys."""
    newcomer(laptop, "trustee", "ana")
    laptop.found("maker", "--quorum=1", "--one-trustee-opens", "--one-arrest-blocks",
                 "--trustee=ana.card")
    laptop.say("ana", "trustee", "accept", "ana.invite")
    for home, name in ("", "ed"), ("mina", "mina"):
        laptop.say(home, "person", "new", "--name", name, f"--out={name}.card", "--no-passphrase")
        laptop.say("maker", "invite", f"{name}.card")
        laptop.say(home, "person", "accept", f"{name}.invite")
    motion = laptop.say("", "motion", "maker", "ed.card", exits=6)["order"]
    laptop.say("ana", "approve", motion, "--yes")
    laptop.say("maker", "person", "revoke", "mina")
    laptop.say("maker", "kit", "camera", "--out=cam.kit", "--new-no-passphrase")
    newcomer(laptop, "person", "omid")
    laptop.say("maker", "invite", "omid.card")


def taking_office_without_a_choice_gives_no_access(laptop: Laptop) -> None:
    """ASK-3. The open questions are answered afterwards."""
    appoint_successor(laptop)
    window, steps = open_team(laptop)
    steps.desk("take-office")
    look(window, "take-office")
    asked = laptop.say("", "motion", "settle", "--dry-run")["questions"]
    assert window.count(".question") == len(asked) and window.count("[aria-pressed=true]") == 0
    window.click("[type=submit]")
    look(window, "in-office")
    window.reads("mina", "#blocked")
    assert all(name in window.text("#unconfirmed") for name in ("cam", "omid"))
    assert holders(laptop)["mina"]["revoked"] and questions(laptop) == ["kit", "person"]

    window.click("open-questions")
    reply(window, "person", "no")
    assert window.count("[data-does^=close-]") == 0
    look(window, "open-questions")
    window.click("save-answers")
    window.gone("[data-about=person]")
    steps.click("open-questions", "back")
    window.reads("omid", "#blocked")
    window.click("continue")
    look(window, "people")
    states = {one["name"]: window.text(f"#row-{one['key']} .pill") for one in asked}
    assert [states[name] for name in ("cam", "omid", "mina")] == [
        "unconfirmed", "blocked", "blocked"]


def an_unconfirmed_disk_is_asked_about_first(laptop: Laptop) -> None:
    """ASK-1 and ASK-3. Keepers shows each of its three states."""
    appoint_successor(laptop)
    (laptop.top / "Rome").mkdir()
    laptop.say("maker", "keeper", "add", f"Rome={laptop.top / 'Rome'},device=Rome")
    window, steps = open_team(laptop)
    steps.desk("take-office")
    window.reads("Rome", "[data-about=keeper]")
    look(window, "take-office")
    window.click("[type=submit]")
    window.has("#at-in-office .main[data-does=open-questions]")
    window.place("home")
    window.has("[data-step=questions]")
    window.place("keepers")
    window.reads("Unconfirmed", "[data-keeper=Rome]")
    look(window, "keepers")
    for answer, state in ("no", "Blocked"), ("yes", "Plugged in"):
        window.click("open-questions")
        if answer == "yes":
            window.click("earlier-no")
        reply(window, "keeper", answer)
        window.click("save-answers")
        window.has(".view:not(#at-moment, :has([data-about=keeper]))")
        window.place("keepers")
        window.reads(state, "[data-keeper=Rome]")


def a_yes_gives_access_and_unknown_keys_are_blocked(laptop: Laptop) -> None:
    """ASK-3 and ARREST-5. A keeper is away, and the thief's kit writes afterwards."""
    appoint_successor(laptop)
    (laptop.top / "Oslo").rename(laptop.top / "carried")
    window, steps = open_team(laptop)
    steps.desk("take-office")
    reply(window, "revocation", "yes")
    reply(window, "person", "yes")
    reply(window, "kit", "yes")
    reply(window, "kit", "none")
    window.click("[type=submit]")
    window.has("#old-key[data-closed=false]")
    window.reads("may hold more work: Oslo.")
    assert not any(holders(laptop)[name]["revoked"] for name in ("mina", "omid"))
    assert window.count("#blocked") == 0, window.text()
    (laptop.top / "carried").rename(laptop.top / "Oslo")
    laptop.say("", "send")
    back_up(laptop, "X001")
    window.click("seized")
    window.click("holder-" + holders(laptop)["maker"]["key"])
    window.reads("Unconfirmed kits, such as cam,")
    window.click("no")
    steps.desk("open-questions")
    window.click("close-unknown")
    window.click("yes")
    steps.click("open-questions", "back")
    assert undecided(laptop) == ["invitation"]


def a_revocation_that_too_few_keepers_have_is_sent_from_home(laptop: Laptop) -> None:
    """ASK-2 and ASK-4."""
    laptop.found("")
    newcomer(laptop, "person", "ed")
    laptop.say("", "invite", "ed.card", "--grant=camera")
    away = ["Oslo", "Lyon", "Lisbon"]
    for city in away:
        (laptop.top / city).rename(laptop.top / f"{city}.away")
    window, steps = open_team(laptop)
    steps.desk(f"#row-{holders(laptop)['ed']['key']}")
    steps.click("holder", "taken")
    look(window, "confirm-seizure")
    window.click("yes")
    look(window, "seizure-steps")
    window.reads("consent", "#kept-work")
    window.reads("Oslo", "[data-kind=block-not-spread]")
    window.place("home")
    window.reads("Oslo", "#unsent-revocation")
    look(window, "home")
    for city in away:
        (laptop.top / f"{city}.away").rename(laptop.top / city)
    window.click("send-revocation")
    window.has("[data-state=complete]")
    assert "block-not-spread" not in str(laptop.say("", "status"))


def a_member_reads_the_questions_from_home(laptop: Laptop) -> None:
    """ASK-1."""
    laptop.found()
    newcomer(laptop, "person", "ed")
    laptop.say("maker", "invite", "ed.card", "--grant=camera")
    laptop.say("ed", "person", "accept", "ed.invite")
    shutil.copytree(laptop.top / "ed", laptop.home, dirs_exist_ok=True)
    laptop.say("maker", "kit", "camera", "--out=cam.kit", "--new-no-passphrase")
    laptop.say("maker", "kit", "revoke", "cam")
    back_up(laptop, "A001", exits=7)
    window = Window(laptop)
    window.open_film()
    window.click("[data-step=questions] button")
    window.reads("Only the administrator can answer.")
    window.reads("A001", "[data-about=rolls]")
    assert window.count("[data-reply], [data-does^=close-]") == 0


if __name__ == "__main__":
    sys.exit(run_cases("arrest", [
        a_seized_kit_keeps_its_work_and_is_closed, taking_office_without_a_choice_gives_no_access,
        an_unconfirmed_disk_is_asked_about_first, a_yes_gives_access_and_unknown_keys_are_blocked,
        a_revocation_that_too_few_keepers_have_is_sent_from_home,
        a_member_reads_the_questions_from_home, a_bad_answer_file_revokes_nothing,
        every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen
    ], short=[taking_office_without_a_choice_gives_no_access, a_bad_answer_file_revokes_nothing]))
