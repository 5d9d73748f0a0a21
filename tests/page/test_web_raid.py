#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The path "We were raided" in `safelight web`, in a real Chromium. Prints TAP.

usage: test_web_raid.py [CASE...]     as root, with SAFELIGHT and SL_SOURCE
"""
import sys

from laptop import Laptop, run_cases
from raid_screens import at_step, fates, report_taken
from setup_screens import choose_passphrase
from window import Window


def shoot_and_lose_disk_a(laptop: Laptop, who: str, *options: str) -> None:
    laptop.say(who, "init", "film", "--need=1", "--locker=camera", "--no-passphrase", *options,
               *(f"--keeper={name}={laptop.plug(name)},device={name}" for name in "abc"))
    laptop.copy_key(who)
    laptop.say(who, "kit", "camera", "--out=set.kit", "--new-no-passphrase", "--before-acceptance")
    laptop.say(who, "person", "words", "--way-back")
    laptop.card("OLD", "A001")
    laptop.say("set", "offload", "OLD", "--kit=set.kit", "--to=camera", "--roll=A001")
    laptop.pull("a")


def a_new_laptop_gets_from_the_phrase_to_a_safe_card(laptop: Laptop) -> None:
    """The window is locked on the way."""
    shoot_and_lose_disk_a(laptop, "old")
    phrase = " ".join(one["word"] for one in laptop.say("old", "person", "words")["words"])
    laptop.plug("KEY")
    laptop.plug("NEW")
    window = Window(laptop)
    for button in "raided", "phrase", "keepers", "disk-KEY":
        window.click(button)
    passphrase = choose_passphrase(window, "new-passphrase")
    window.answer("own-phrase", paper=phrase)
    window.click("#at-key-restored [data-does=continue]")
    window.click("what-was-taken")
    report_taken(window, "a", "set")
    window.click("yes")
    at_step(window, "disks")
    window.click("lock")
    window.at("locked")
    window.open_film(passphrase)
    for button in "[data-step=raid-path] button", "nothing-else", "new-disk", "disk-NEW":
        window.click(button)
    window.answer("new-keeper")
    window.click("#at-raid-path [data-does=read]")
    window.click("new-kit")
    window.answer("kit-name", name="second")
    window.click("laptop")
    passphrase = choose_passphrase(window, "kit-passphrase")
    window.click("#at-kit-made [data-does=continue]")
    window.click("back-up")
    window.answer("passphrase", passphrase=passphrase)
    laptop.card("CARD", "A002")
    laptop.plug("CARD")
    window.click(".waiting [type=submit]")
    window.reads("A002", ".verdict.safe h2")


def a_director_with_trustees_sees_numbers_and_is_sent_to_a_vote(laptop: Laptop) -> None:
    """Her key cannot read the film. A copy of it was taken, and a trustee was arrested."""
    names = ("ana", "bo", "cy")
    for name in names:
        laptop.say(name, "trustee", "new", "--no-passphrase", f"--name={name}",
                   f"--out={name}.card")
    shoot_and_lose_disk_a(laptop, "", "--quorum=2", *(f"--trustee={name}.card" for name in names))
    window = Window(laptop)
    window.click("raided")
    window.click("what-was-taken")
    window.at("what-was-taken")
    window.look("what-was-taken-team")
    report_taken(window, "a", "maker", "bo")
    for who, screen in ("maker", "replace-administrator"), ("bo", "replace-trustee"):
        window.click(f"vote-{who}")
        window.click(f"#at-{screen} [data-does=back]")
    at_step(window, "disks")
    window.reads("still valid: Administrator, bo")
    window.look("raid-trustees")
    assert fates(window)["here"][0].startswith(laptop.say("", "status")["rolls"][0]["number"])
    window.click("save-film")
    window.has("[data-does=locker-camera]")  # She must ask the trustees first.


if __name__ == "__main__":
    sys.exit(run_cases("web_raid", [a_new_laptop_gets_from_the_phrase_to_a_safe_card,
                                    a_director_with_trustees_sees_numbers_and_is_sent_to_a_vote]))
