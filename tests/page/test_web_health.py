#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The health screen of `safelight web`, in a real Chromium. Prints TAP.

usage: test_web_health.py [CASE...]     as root, with SAFELIGHT and SL_SOURCE
"""
from __future__ import annotations

import json
import shutil
import sys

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
    window = Window(laptop)
    window.click("theHealth")
    window.has(f"#health[data-level={level}]")
    return window


def cells(window: Window) -> list[str]:
    """The state of each keeper's copy of the roll."""
    return list(window.run("[...document.querySelectorAll('td')].map((td) => td.dataset.state)"))


def damage_is_shown_and_repaired(laptop: Laptop) -> None:
    """One shard has rotted, and another is missing."""
    with_a_roll(laptop)
    rotten, missing = (next((laptop.top / city).glob("*/f/*/*")) for city in ("Paris", "Oslo"))
    rotten.write_bytes(bytes(rotten.stat().st_size))
    missing.unlink()
    laptop.say("", "check", exits=7)
    window = health(laptop, "weak")
    window.reads(f"One more loss could destroy the roll camera/{ODD}.", "#health")
    assert cells(window) == ["damaged", "all", "part", "all", "all"]
    assert window.count("main i") == 0 and not window.filled()
    window.look("health-weak")
    window.click("repair")
    window.has("#health[data-level=good]")
    window.reads("Data was rebuilt at: Paris, Oslo.")
    window.reads("Any 2 of 5 keepers may be lost.")
    assert cells(window) == ["all"] * 5
    assert not window.filled()  # only a card's verdict is green
    window.look("health-good")
    laptop.say("", "check")


def a_disk_is_updated(laptop: Laptop) -> None:
    """It lacks a shard."""
    with_a_roll(laptop)
    missing = next((laptop.top / "Oslo").glob("*/f/*/*"))
    missing.unlink()
    window = Window(laptop)
    for button in ("theHealth", "update-disk", "update-Oslo"):
        window.click(button)
    window.reads("The disk is up to date", "h1")
    assert missing.exists()
    window.click("read")
    window.has("#health")
    window.look("health-updated")


def a_repair_shows_progress_and_can_be_stopped(laptop: Laptop) -> None:
    """The run stands still at its passphrase."""
    with_a_roll(laptop)
    laptop.say("", "passphrase", "change", "--low-memory", "--new-passphrase-command", "echo x")
    window = Window(laptop, *laptop.gate())
    window.click("theHealth")
    window.has("#health[data-level=unknown]")
    (laptop.top / "shut").touch()
    window.click("repair")
    window.has("section.box progress")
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
    assert cells(window) == ["all", "all", "away", "all", "all"]
    window.click("replace")
    window.click("keeper-Oslo")
    window.click("disk-NEW")
    window.answer("new-keeper", keeper="Paris")
    window.reads("Another keeper already has this name.")
    window.look("new-keeper")
    assert not any(one["lost"] for one in laptop.say("", "status")["keepers"])
    window.answer("new-keeper", keeper="Bergen")
    window.reads("The new keeper is filled")
    until(lambda: cells(window) == ["all"] * 5, window.text)
    assert "Bergen" in window.text("thead") and "Oslo" not in window.text("thead")
    for city in ("Paris", "Berlin"):
        shutil.rmtree(laptop.top / city)
    laptop.say("", "restore", f"camera/{ODD}", "back")


def rolls_of_a_revoked_kit_are_decided(laptop: Laptop) -> None:
    """The first is trusted, and the second rejected."""
    laptop.found("")
    laptop.say("", "kit", "camera", "--out", "cam.kit", "--new-no-passphrase")
    laptop.say("", "kit", "revoke", "cam")
    for roll in ("A001", "A002"):
        laptop.card(roll, roll)
        laptop.say("set", "offload", roll, "--kit", "cam.kit", "--to", "camera", "--roll", roll)
    window = health(laptop, "weak")
    for roll, decision in (("A001", "trust-roll"), ("A002", "reject-roll")):
        window.reads(f"The roll camera/{roll} was written with a revoked or unknown key")
        window.click(decision)
        window.click("yes")
    window.has("#health[data-level=unknown]")
    status = laptop.say("", "status")
    assert [one["roll"] for one in status["rolls"]] == ["A001"]
    assert [one["rejected"] for one in status["revoked_rolls"]] == [True]


def a_seizure_is_confirmed_and_the_old_kit_is_not_offered(laptop: Laptop) -> None:
    """The laptop has the administrator's key, and a kit that is older than the seizure."""
    laptop.found("")
    laptop.say("", "kit", "camera", "--out", laptop.home / "film.kit", "--new-no-passphrase")
    laptop.say("ed", "person", "new", "--no-passphrase", "--name", "ed", "--out", "ed.card")
    laptop.say("", "invite", "ed.card", "--grant", "camera")
    editor = next(one for one in laptop.say("", "person", "list")["people"] if one["alias"] == "ed")
    window = health(laptop, "unknown")
    for answer in ("no", "yes"):
        window.click("seized")
        window.click(f"holder-{editor['key']}")
        window.reads("Whoever has this key can read the locker camera for ever.")
        assert not any(one["revoked"] for one in laptop.say("", "person", "list")["people"])
        if answer == "no":
            window.look("confirm-seizure")
        window.click(answer)
    window.reads("New kits write to the locker camera-2.")
    window.reads("Revoke: film", "[data-step=revoke-kit] button")
    window.reads("Give each witness a new page")
    window.look("seizure-steps")
    window.click("new-kit")
    window.has("#at-laptop-passphrase")
    drawn = window.text(".paper")
    window.answer("laptop-passphrase", first=drawn, twice=drawn)
    window.reads("From now on, back up cards with film-2.kit.")
    laptop.card("CARD", "A002")
    laptop.plug("CARD")
    window.click("onSet")
    window.click("[type=submit]")
    until(lambda: laptop.say("", "status")["rolls"], window.text)
    assert [one["locker"] for one in laptop.say("", "status")["rolls"]] == ["camera-2"]
    offered = window.run("writers().map((key) => key.name)")
    assert "film-2.kit" in offered and "film.kit" not in offered
    home = json.dumps({"lockers": [  # of a home that did not create the replacement
        {"locker": "camera", "replaced_by": "camera-2"}, {"locker": "notes"},
        {"locker": "camera-2", "first": "camera", "writable": False}]})
    assert window.run(f"kitLocker({home}) === undefined")
    assert window.run(f"offloadLockers({home})") == ["camera", "notes"]


if __name__ == "__main__":
    sys.exit(run_cases("window", [
        damage_is_shown_and_repaired, a_disk_is_updated, a_repair_shows_progress_and_can_be_stopped,
        a_dead_disk_is_replaced, a_seizure_is_confirmed_and_the_old_kit_is_not_offered,
        rolls_of_a_revoked_kit_are_decided,
        every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen]))
