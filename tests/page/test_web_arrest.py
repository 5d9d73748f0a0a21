#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The question "Did NAME do this?" in `safelight web`, in a real Chromium. Prints TAP.

usage: test_web_arrest.py [CASE...]     as root, with SAFELIGHT and SL_SOURCE
"""
from __future__ import annotations

import json
import shutil
import sys

from laptop import Laptop, run_cases
from short_form import SHORT_FORM
from test_web_team import holders, newcomer, open_team
from window import Window, axe_finds_nothing_on_any_screen
from window import every_screen_fits_and_speaks_every_language

REPLACE_REJECTED_WORK = """{ const { post } = host; host.post = async (...request) => {
    const reply = await post(...request);
    return !reply.text.includes('"rejected_work"') ? reply
        : { ...reply, text: JSON.stringify({ ...JSON.parse(reply.text), rejected_work: FLOOD }) };
}; }"""


def look(window: Window, screen: str) -> None:
    window.at(screen)
    if not SHORT_FORM:
        window.look(screen)


def answer_all(window: Window, kind: str, answer: str) -> None:
    """The first row of a group answers for all of it."""
    window.click(f"[data-work={kind}] [data-answer={answer}]")


def undecided(laptop: Laptop, who: str = "") -> list[str]:
    return sorted(one["kind"] for one in laptop.say(who, "kit", "believe")["undecided_work"])


def film_with_a_kit(laptop: Laptop) -> None:
    laptop.found("", "--locker=notes")
    laptop.say("", "kit", "camera", "notes", "--out=cam.kit", "--new-no-passphrase")


def testify(laptop: Laptop, text: str) -> None:
    (laptop.top / "text.txt").write_text(text)
    laptop.say("set", "testimony", "add", "text.txt", "--kit=cam.kit")


def back_up(laptop: Laptop, roll: str) -> None:
    laptop.card(roll, roll, 1000)
    laptop.say("set", "offload", roll, "--kit=cam.kit", "--to=camera", "--roll", roll)


def a_seized_kit_is_answered_for_and_closed(laptop: Laptop) -> None:
    """ARREST-1 to ARREST-3 and ARREST-5. The thief writes while the question is on the screen."""
    film_with_a_kit(laptop)
    back_up(laptop, "A001")
    testify(laptop, "by the crew")
    window, steps = open_team(laptop)
    steps.desk(f"#row-{holders(laptop)['cam']['key']}")
    steps.click("holder", "taken")
    window.reads("1 Yes, 0 No, 1 Not sure")
    look(window, "confirm-seizure")
    answer_all(window, "testimony", "yes")
    answer_all(window, "roll", "no")
    testify(laptop, "by the thief")
    back_up(laptop, "X001")
    window.click("yes")
    window.reads("keys: 2.", "#undecided-note")
    assert undecided(laptop) == ["roll", "testimony"] and not laptop.say("", "status")["rolls"]

    window.place("keepers")
    window.click("undecided-work")
    window.click("rejected-work")
    look(window, "rejected-work")
    answer_all(window, "roll", "yes")
    for confirmation in ("no", "yes"):
        window.click("save-answers")
        look(window, "confirm-trust")
        assert not laptop.say("", "status")["rolls"]
        window.click(confirmation)
    window.reads("no such work")
    laptop.say("", "restore", "camera/A001", "out")

    (laptop.top / "Oslo").rename(laptop.top / "carried")
    window.click("back")
    window.at("undecided-work")
    window.click("[data-does^=close-]")
    window.reads("may hold more work: Oslo.", "#at-confirm-close")
    look(window, "confirm-close")
    (laptop.top / "carried").rename(laptop.top / "Oslo")
    window.click("yes")
    steps.click("keeper-returned")
    window.click("[data-does^=close-]")
    window.click("yes")
    window.reads("no such work")
    testify(laptop, "by the thief again")
    assert not undecided(laptop)


def a_bad_answer_file_revokes_nothing(laptop: Laptop) -> None:
    """ARREST-3. An outdated ID is accepted only if the other work stays undecided."""
    film_with_a_kit(laptop)
    back_up(laptop, "A001")
    revoke, outdated = ("", "kit", "revoke", "cam", "--answer-file=answers"), "0" * 32 + "=no"
    laptop.say(*revoke, exits=3)
    for text, code in ("", 2), ("other=yes", 2), (outdated, 3), (outdated + "\r\nother=unsure", 0):
        (laptop.top / "answers").write_text(text)
        laptop.say(*revoke, exits=code)
    assert undecided(laptop) == ["roll"]


def appoint_successor(laptop: Laptop) -> None:
    """This laptop's member is elected. The old key then revokes Mina, and makes a kit."""
    newcomer(laptop, "trustee", "ana")
    laptop.found("maker", "--quorum=1", "--one-trustee-opens", "--one-arrest-blocks",
                 "--trustee=ana.card")
    laptop.say("ana", "trustee", "accept", "ana.invite")
    for home, name in ("", "ed"), ("mina", "mina"):
        laptop.say(home, "person", "new", "--name", name, f"--out={name}.card", "--no-passphrase")
        laptop.say("maker", "invite", f"{name}.card")
        laptop.say(home, "person", "accept", f"{name}.invite")
    motion = laptop.say("", "order", "maker", "ed.card", exits=6)["order"]
    laptop.say("ana", "approve", motion, "--yes")
    laptop.say("maker", "person", "revoke", "mina")
    laptop.say("maker", "kit", "camera", "--out=cam.kit", "--new-no-passphrase")


def a_successor_ends_a_pause_and_rejects_unknown_keys(laptop: Laptop) -> None:
    """ARREST-3 to ARREST-5. One click takes office, with a keeper away."""
    appoint_successor(laptop)
    (laptop.top / "Oslo").rename(laptop.top / "carried")
    window, steps = open_team(laptop)
    steps.desk("take-office")
    look(window, "take-office")
    steps.confirm("take-office")
    window.has("#old-key[data-closed=false]")
    window.reads("may hold more work: Oslo.")
    look(window, "in-office")
    (laptop.top / "carried").rename(laptop.top / "Oslo")
    laptop.say("", "send")
    back_up(laptop, "X001")
    window.click("seized")
    window.click("holder-" + holders(laptop)["maker"]["key"])
    window.reads("Undecided kits, such as cam,")
    window.click("no")
    mina = f"#row-{holders(laptop)['mina']['key']}"
    window.reads("paused", mina)
    look(window, "people")
    window.click("undecided-work")
    look(window, "undecided-work")
    answer_all(window, "revocation", "no")
    assert window.count("[data-does^=close-]") == 0
    window.click("save-answers")
    window.click("close-unknown")
    window.click("yes")
    steps.click("undecided-work", "back")
    steps.desk()
    assert "paused" not in window.text(mina) and "revoked" not in window.text(mina)
    assert undecided(laptop) == ["invitation"]


def a_member_reads_the_list_from_home(laptop: Laptop) -> None:
    """ARREST-1."""
    laptop.found()
    newcomer(laptop, "person", "ed")
    laptop.say("maker", "invite", "ed.card", "--grant=camera")
    laptop.say("ed", "person", "accept", "ed.invite")
    shutil.copytree(laptop.top / "ed", laptop.home, dirs_exist_ok=True)
    laptop.say("maker", "kit", "camera", "--out=cam.kit", "--new-no-passphrase")
    laptop.say("maker", "kit", "revoke", "cam")
    back_up(laptop, "A001")
    window = Window(laptop)
    window.open_film()
    window.click("[data-step=undecided] button")
    window.reads("Only the administrator can answer.")
    window.reads("Backs up the roll A001")
    assert window.count("[data-answer], [data-does^=close-]") == 0


def one_answer_covers_many_items(laptop: Laptop) -> None:
    """ARREST-2. Their IDs fit neither one argument nor one argument each."""
    film_with_a_kit(laptop)
    for number in range(130):
        testify(laptop, f"text {number}")
    window, steps = open_team(laptop)
    steps.desk(f"#row-{holders(laptop)['cam']['key']}")
    steps.click("holder", "unused")
    look(window, "confirm-revoke")
    assert window.count(".work-row") == 4
    window.click("more-work")
    window.reads("More of the same kind: 77")
    window.click("yes")
    steps.click("revoked")
    steps.desk("undecided-work")
    answer_all(window, "testimony", "no")
    window.click("save-answers")
    window.reads("no such work")
    rejected = laptop.say("", "kit", "believe", "--rejected")["rejected_work"]
    assert len(rejected) == 130
    # More IDs than one request can hold: only the last job has the second item.
    flood = json.dumps([rejected[0]] * 1000 + [rejected[1]] * 900)
    window.run(REPLACE_REJECTED_WORK.replace("FLOOD", flood))
    window.click("rejected-work")
    answer_all(window, "testimony", "yes")
    window.click("save-answers")
    window.click("yes")
    window.at("rejected-work")
    assert len(laptop.say("", "kit", "believe", "--rejected")["rejected_work"]) == 128


if __name__ == "__main__":
    sys.exit(run_cases("arrest", [
        a_seized_kit_is_answered_for_and_closed, a_successor_ends_a_pause_and_rejects_unknown_keys,
        a_member_reads_the_list_from_home, one_answer_covers_many_items,
        a_bad_answer_file_revokes_nothing,
        every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen
    ], short=[a_successor_ends_a_pause_and_rejects_unknown_keys,
              a_bad_answer_file_revokes_nothing]))
