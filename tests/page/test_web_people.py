#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The screens for members and trustees in `safelight web`, in a real Chromium. test_app_people.py
goes through all of them; this tests what the window's server does for them. Prints TAP.

usage: test_web_people.py [CASE...]     as root, with SAFELIGHT and SL_SOURCE
"""
from __future__ import annotations

import sys

from laptop import Laptop, run_cases
from people_screens import Steps
from window import Window, axe_finds_nothing_on_any_screen
from window import every_screen_fits_and_speaks_every_language


class StickSteps(Steps):
    """Looks only at the screens that differ from the app's."""

    def at(self, screen: str, name: str = "") -> None:
        if screen in ("stick", "desk"):
            super().at(screen)
        self.user.has(f"#at-{screen}")


def a_member_joins_proposes_and_carries_a_vote_in(laptop: Laptop) -> None:
    """Her key is on a stick. The trustee has the command, and no keeper."""
    top = laptop.top
    for who in ("ana", "bo", "cy"):
        laptop.say(who, "trustee", "new", "--name", who, "--out", f"{who}.card", "--no-passphrase")
    laptop.found("maker", "--quorum=2", *(f"--trustee={who}.card" for who in ("ana", "bo", "cy")))
    laptop.say("ana", "trustee", "accept", "ana.invite")
    laptop.plug("STICK")
    window = Window(laptop)
    steps = StickSteps(window, top / "downloads")
    window.click("thePeople")
    steps.click("people", "contact-again")
    window.click("disk-STICK")
    window.has("#at-stick .wrong")  # it has no key, and none is made
    assert not (top / "STICK/safelight").exists()
    window.click("back")
    steps.click("people", "new-key")
    window.has("[data-does=disk-STICK]")
    steps.click("stick", "disk-STICK")
    code, = steps.new_key("Mina", top / "mina.card")
    invited = laptop.say("maker", "invite", "mina.card")
    assert invited["card_words"] == code and (top / "STICK/safelight/identity.age").exists()
    steps.click("people", "join")
    steps.click("stick", "disk-STICK")
    steps.invitation(top / "mina.invite", invited)
    steps.click("journal-source", "keepers")
    steps.click("joined")
    steps.desk("propose-administrator")
    steps.contact(top / "mina.card", "mina")
    steps.at("proposal")
    steps.confirm("proposal", *steps.codes())
    steps.click("proposed")
    steps.desk("make-journal")
    code, = steps.save("journal-made", top / "journal")
    window.has("[data-does=carry]")  # the desk has read the keepers, which now go away

    cities = [top / city for city in ("Paris", "Berlin", "Oslo", "Lisbon", "Lyon")]
    for city in cities:
        city.rename(city.with_suffix(".away"))
    assert laptop.say("ana", "mail", "open", "journal", "--yes")["words"] == code
    motion, = laptop.say("ana", "requests")["orders"]
    laptop.say("ana", "approve", motion["order"], "--yes", exits=6)
    laptop.say("ana", "mail", "reply", "--out=reply")
    for city in cities:
        city.with_suffix(".away").rename(city)

    (top / "cut").write_bytes((top / "reply").read_bytes()[:-1])
    steps.desk("carry")
    steps.give("reply-files", top / "cut", top / "reply")
    steps.fails("mail-damaged")
    steps.click("carried")
    assert laptop.say("maker", "order", "show", motion["order"])["yes"] == 1


if __name__ == "__main__":
    sys.exit(run_cases("people", [a_member_joins_proposes_and_carries_a_vote_in,
                                  every_screen_fits_and_speaks_every_language,
                                  axe_finds_nothing_on_any_screen]))
