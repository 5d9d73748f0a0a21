#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The place Keepers of `safelight web`, in a real Chromium. Prints TAP.

usage: test_web_health.py [CASE...]     as root, with SAFELIGHT and SL_SOURCE
"""
from __future__ import annotations

import os
import shutil
import sys

from keeper_screens import keepers_window, name_new_disks
from laptop import Laptop, run_cases, until
from window import Window, axe_finds_nothing_on_any_screen
from window import every_screen_fits_and_speaks_every_language

ODD = "<i>A001"


def with_a_roll(laptop: Laptop) -> None:
    """Five keepers, any three of which restore one roll."""
    laptop.found("")
    laptop.card("CARD", "A001")
    laptop.say("", "offload", "CARD", "--to", "camera", "--roll", ODD)


def health(laptop: Laptop, level: str) -> Window:
    """A window that shows this level."""
    window = keepers_window(laptop)
    window.has(f"#health[data-level={level}]")
    return window


def cells(window: Window) -> list[str]:
    """The state of each keeper's copy of the roll, which Home shows."""
    window.place("home")
    window.has("#card-table")
    window.gone("#looking")
    states = window.run("[...document.querySelectorAll('[data-copy]')]"
                        ".map((td) => td.dataset.copy)")
    window.place("keepers")
    window.has("#keeper-tasks")
    return list(states)


def damage_is_shown_and_repaired(laptop: Laptop) -> None:
    """One shard has rotted, and another is missing."""
    with_a_roll(laptop)
    rotten, missing = (next((laptop.top / city).glob("*/f/*/*")) for city in ("Paris", "Oslo"))
    rotten.write_bytes(bytes(rotten.stat().st_size))
    missing.unlink()
    laptop.say("", "check", exits=7)
    window = health(laptop, "weak")
    window.reads(f"One more loss could destroy the roll camera/{ODD}.", "#health")
    assert cells(window) == ["damaged", "verified", "missing", "verified", "verified"]
    assert window.count("main i") == 0 and not window.filled()
    window.look("health-weak")
    window.click("repair")
    window.has("#health[data-level=good]")
    window.reads("Data was rebuilt at: Paris, Oslo.")
    window.reads("Any 3 of 5 keepers restore the film.")
    window.look("health-good")
    assert set(cells(window)) <= {"verified", "copied"}
    laptop.say("", "check")


def a_disk_is_updated(laptop: Laptop) -> None:
    """It lacks a shard."""
    with_a_roll(laptop)
    missing = next((laptop.top / "Oslo").glob("*/f/*/*"))
    missing.unlink()
    window = keepers_window(laptop)
    window.click("update-Oslo")
    window.reads("The disk is up to date", "#keeper-job")
    assert missing.exists()
    window.click("read")
    window.has("#health")
    window.look("health-updated")


def a_repair_shows_progress_and_can_be_stopped(laptop: Laptop) -> None:
    """The run stands still at its passphrase."""
    with_a_roll(laptop)
    laptop.say("", "passphrase", "change", "--low-memory", "--new-passphrase-command", "echo x")
    window = keepers_window(laptop, *laptop.gate())
    window.has("#health[data-level=unknown]")
    (laptop.top / "shut").touch()
    window.click("repair")
    window.has("#keeper-job progress")
    window.look("health-running")
    assert window.count("[data-does=repair], [data-does=replace]") == 0
    window.click("stop")
    (laptop.top / "shut").unlink()
    window.reads("You have stopped it.")
    window.has("[data-does=repair]")


def a_dead_disk_is_replaced(laptop: Laptop) -> None:
    """Afterwards the new disk and two others restore the roll."""
    with_a_roll(laptop)
    shutil.rmtree(laptop.top / "Oslo")
    laptop.plug("NEW")
    window = health(laptop, "unknown")
    window.click("replace")
    window.click("dead-Oslo")
    window.at("new-disk")
    window.look("new-disk")
    window.click("disk-NEW")
    window.answer("new-keeper", keeper="Paris")
    window.reads("Another keeper already has this name.")
    window.look("new-keeper")
    assert not any(one["lost"] for one in laptop.say("", "status")["keepers"])
    window.answer("new-keeper", keeper="Bergen")
    window.reads("The new keeper is filled")
    window.place("home")
    window.has("#card-table [data-keeper=Bergen]")
    assert window.count("[data-copy=verified], [data-copy=copied]") == 5
    for city in ("Paris", "Berlin"):
        shutil.rmtree(laptop.top / city)
    laptop.say("", "restore", f"camera/{ODD}", "back")


def a_set_is_prepared_and_a_replacement_keeps_its_set(laptop: Laptop) -> None:
    """SHOOT-7, SHOOT-8. The new disks share one socket, and appear at the same path."""
    laptop.say("", "init", "film", "--need=1", "--locker=camera", "--no-passphrase",
               *(f"--keeper={name}={laptop.plug(name)},device={name}" for name in ("a", "b")))
    laptop.copy_key("")
    laptop.card("CARD", "A001")
    laptop.say("", "offload", "CARD", "--to=camera", "--roll=A001")
    window = keepers_window(laptop)
    window.click("disks-full")
    name_new_disks(window, "set-in-advance", "c", "d")
    for name, following in ("c", "Plug in the new disk d,"), ("d", "Each crew needs a new kit"):
        (laptop.top / name).mkdir()
        laptop.plug("NEW", name)
        window.has("button[data-does=disk-NEW]")
        window.click("disk-NEW")
        window.reads(following)
        laptop.pull("NEW")
        until(lambda: window.run("world.disks.every((disk) => disk.name !== 'NEW')"))
    window.click("no-more-kits")
    window.click("continue")
    window.reads("Not in use yet", "[data-keeper=d]")
    window.has("#health")
    window.look("keepers-set-prepared")
    laptop.plug("OTHER")
    for button in "replace", "dead-d", "disk-OTHER":
        window.click(button)
    window.answer("new-keeper", keeper="e")
    window.reads("The new disk may still lack some rolls")  # A crew may have begun on c and d.
    window.reads("c may hold the only copy")
    assert {one["name"]: one["set"] for one in laptop.say("", "status")["rotation"]["disks"]
            if one["place"] != "lost"} == {"a": 1, "b": 1, "c": 2, "e": 2}
    assert not list(laptop.top.glob("OTHER/*/f/*/*"))


def a_disk_is_filled_to_the_brim_only_on_purpose(laptop: Laptop) -> None:
    """SHOOT-8"""
    laptop.say("", "init", "film", "--need=1", "--locker=camera", "--no-passphrase",
               *(f"--keeper={name}={laptop.plug(name)},device={name}" for name in ("a", "b")))
    laptop.copy_key("")
    laptop.card("CARD", "A001", 60_000_000)
    laptop.say("", "offload", "CARD", "--to=camera", "--roll=A001")
    laptop.mount("--mkdir", laptop.attach("NEW", "mkfs.ext4", "-q", "-m0"), "/media/mina/NEW")
    window = keepers_window(laptop)
    for button in "add-keeper", "add-disk", "disk-NEW":
        window.click(button)
    window.at("new-keeper")
    with open("/media/mina/NEW/other", "wb") as other:  # So small a disk could not be chosen.
        os.posix_fallocate(other.fileno(), 0, shutil.disk_usage(other.name).free - 120_000_000)
    window.answer("new-keeper", keeper="c")
    window.at("no-room-left")
    window.look("no-room-left")
    assert len(laptop.say("", "status")["keepers"]) == 2
    window.click("fill")
    window.reads("Connected: 3 of 3")


def one_yes_confirms_the_rolls_of_a_revoked_kit(laptop: Laptop) -> None:
    """ASK-1. The health counts the question, and not the rolls."""
    laptop.found("")
    laptop.say("", "kit", "camera", "--out", "cam.kit", "--new-no-passphrase")
    laptop.say("", "kit", "revoke", "cam")
    for roll in ("A001", "A002"):
        laptop.card(roll, roll)
        laptop.say("set", "offload", roll, "--kit", "cam.kit", "--to", "camera", "--roll", roll,
                   exits=7)
    window = health(laptop, "weak")
    window.reads("must answer: 1.", "#health")
    for button in ("open-questions", "[data-reply=yes]", "save-answers"):
        window.click(button)
    window.reads("nothing to answer")
    window.click("back")
    window.has("#health[data-level=unknown]")
    assert sorted(one["roll"] for one in laptop.say("", "status")["rolls"]) == ["A001", "A002"]


def a_decision_names_the_keeper_that_lacks_it(laptop: Laptop) -> None:
    laptop.found("")
    laptop.say("", "kit", "camera", "--out", "cam.kit", "--new-no-passphrase")
    laptop.say("", "kit", "revoke", "cam")
    laptop.card("CARD", "A001")
    laptop.say("set", "offload", "CARD", "--kit", "cam.kit", "--to", "camera", "--roll", "A001",
               exits=7)
    window = health(laptop, "weak")
    for button in ("open-questions", "[data-reply=yes]"):
        window.click(button)
    for city in ("Oslo", "Lyon"):  # One absent disk of five is normal (SHOOT-4).
        (laptop.top / city).rename(laptop.top / f"{city}.away")
    window.click("save-answers")
    window.at("keeper-changed")
    window.reads("Oslo", ".warning-notes")


def a_lost_roll_is_given_up(laptop: Laptop) -> None:
    with_a_roll(laptop)
    for shard in laptop.top.glob("*/*/f/*/*"):
        shard.unlink()
    window = health(laptop, "damaged")
    for button in ("give-up-roll", "yes"):
        window.click(button)
    window.reads("Rolls that were given up, and are not counted: 1.")


def a_keeper_is_given_up_and_used_again(laptop: Laptop) -> None:
    """By a member, who cannot add one. The window notices the disks by itself."""
    laptop.found()
    laptop.say("", "person", "new", "--no-passphrase", "--name", "ed", "--out", "ed.card")
    laptop.say("maker", "invite", "ed.card")
    laptop.say("", "person", "accept", "ed.invite", "--yes")
    window = keepers_window(laptop)
    window.click("add-keeper")
    window.at("not-administrator")
    window.click("back")
    window.click("keeper-Oslo")
    window.look("keeper")
    for button in ("lose", "yes"):
        window.click(button)
    window.reads("Oslo", "#news [data-kind=keeper-still-answers]")
    window.click("news-read")
    window.reads("No longer counted", "[data-keeper=Oslo]")
    for button in ("keeper-Oslo", "update", "read"):
        window.click(button)
    window.reads("Connected: 5 of 5")
    (laptop.top / "Oslo").rename(laptop.top / "carried")
    laptop.plug("OTHER")
    window.reads("Elsewhere", "[data-keeper=Oslo]")
    laptop.plug("OSLO", "carried")
    window.reads("Plugged in", "[data-keeper=Oslo]")


def lost_disks_lead_to_one_question(laptop: Laptop) -> None:
    """ARREST-7. Keepers offers it until it is answered."""
    laptop.found("")
    for city in ("Paris", "Berlin", "Oslo"):
        shutil.rmtree(laptop.top / city)
    for city in ("Paris", "Berlin"):
        laptop.say("", "keeper", "lost", city)
    window = keepers_window(laptop)
    for button in ("keeper-Oslo", "lose", "yes"):
        window.click(button)
    window.at("lost-news")
    window.look("lost-news")
    assert "team" not in window.text()  # She works alone.
    window.click("not-yet")
    window.reads("Paris", "[data-kind=news-lost]")
    assert "team" not in window.text()
    window.click("lost-news")
    window.click("asked")
    window.has("#keeper-tasks")
    until(lambda: window.count("[data-does=lost-news]") == 0)
    assert laptop.say("", "keeper", "lost", "Oslo")["unread"] == []


def a_kit_sends_what_is_waiting(laptop: Laptop) -> None:
    """It shows no roll's name and no country."""
    laptop.found()
    kit = laptop.kit()
    laptop.card("CARD", "A001")
    for city in "Oslo", "Lyon":  # With four disks, nothing would wait.
        (laptop.top / city).rename(laptop.top / f"{city}.away")
    laptop.say("", "offload", "CARD", "--kit", kit, "--to", "camera", "--roll", "A001", exits=7)
    (laptop.top / "Lyon.away").rename(laptop.top / "Lyon")
    window = keepers_window(laptop)
    window.reads("Oslo", "#spool")
    assert "A001" not in window.text() and "France" not in window.text()
    window.look("keepers-kit-waiting")
    (laptop.top / "Oslo.away").rename(laptop.top / "Oslo")
    window.click("send")
    window.reads("The waiting data was sent")
    window.gone("#spool")
    assert list((laptop.top / "Oslo").glob("*/f/*/*"))


if __name__ == "__main__":
    sys.exit(run_cases("window", [
        damage_is_shown_and_repaired, a_disk_is_updated, a_repair_shows_progress_and_can_be_stopped,
        a_dead_disk_is_replaced, a_keeper_is_given_up_and_used_again, a_kit_sends_what_is_waiting,
        a_set_is_prepared_and_a_replacement_keeps_its_set,
        a_disk_is_filled_to_the_brim_only_on_purpose, a_lost_roll_is_given_up,
        lost_disks_lead_to_one_question,
        one_yes_confirms_the_rolls_of_a_revoked_kit, a_decision_names_the_keeper_that_lacks_it,
        every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen]))
