#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""One person sets up a film in the window's four steps, in a real Chromium. Prints TAP.

usage: test_web_alone.py [CASE...]     as root, with SAFELIGHT and SL_SOURCE
"""
from __future__ import annotations

import os
import shutil
import sys

from laptop import NTFS, PATIENCE, Laptop, Skip, run_cases
from setup_screens import choose_passphrase, choose_passphrases, name_disks, set_up_alone, use_disk
from setup_screens import write_phrase
from window import Window, axe_finds_nothing_on_any_screen
from window import every_screen_fits_and_speaks_every_language


def begin(laptop: Laptop, *disks: str) -> Window:
    """Up to the disks' screen."""
    for disk in disks:
        laptop.plug(disk)
    window = Window(laptop)
    window.click("new-film")
    window.click("alone")
    return window


def the_first_card(laptop: Laptop, window: Window, passphrase: str, *homes: str) -> None:
    """It is safe without these sticks, and each gives it back. The laptop has only a kit."""
    for home in homes:
        laptop.pull(home)
    clip = laptop.card("CARD", "A001")
    laptop.plug("CARD")
    window.click("on")
    window.click(".waiting [type=submit]")
    window.reads("A001", ".verdict.safe h2")
    (laptop.top / "words").write_text(passphrase)
    for home in homes:
        laptop.say(f"{home}/safelight", "restore", "camera/A001", f"back-{home}",
                   "--passphrase-file=words")
        back = next(laptop.top.glob(f"back-{home}/**/{clip.name}"))
        assert back.read_bytes() == clip.read_bytes()
    assert (laptop.home / "film.kit").exists() and not list(laptop.home.glob("productions/*"))


def three_empty_disks_become_a_production(laptop: Laptop) -> None:
    """With no stick at hand the second key is on paper."""
    window = begin(laptop, "RED", "BLUE")
    window.reads("Plug in one more disk.")
    laptop.plug("OLD")
    window.reads("just plugged in")
    use_disk(window, "key", "OLD")
    assert window.run("part('name-RED').value") == ""  # These disks look like partitions of one.
    window.look("window-disks")
    name_disks(window, {"RED": "red", "BLUE": "red"})
    window.shows("Give each disk a different name.", ".wrong")
    name_disks(window, {"RED": "red one", "BLUE": "blue"})
    for own in ("Maryam1370", "stone river lamp cloud orbit ladder"):
        window.answer("film-passphrase", first=own, twice=own)
        window.reads("You cannot choose your own")
    window.look("film-passphrase")
    film = choose_passphrase(window, "film-passphrase")
    window.answer("laptop-passphrase", first=film, twice=film)
    window.reads("You cannot choose your own")
    window.look("laptop-passphrase")
    choose_passphrase(window, "laptop-passphrase")
    window.at("last-yes")
    window.look("window-last-yes")
    assert not [one for name in ("RED", "BLUE", "OLD") for one in os.listdir(laptop.top / name)]
    window.answer("last-yes")
    window.at("copy")
    assert "Plug in a USB stick" in window.text() and window.count(".disk, [data-does=skip]") == 0
    window.click("paper")
    window.at("words")
    words = window.text(".paper").split()
    window.click("on")
    window.answer("test-words", paper="\n".join(words[::-1]))
    window.has("#at-test-words .wrong")
    window.click("back")
    window.has("#at-words .wrong")
    window.look("words")
    window.click("on")
    window.at("test-words")
    window.look("test-words")
    window.answer("test-words", paper="\n".join(words))
    window.at("founded")
    the_first_card(laptop, window, film, "OLD")


def a_built_in_disk_is_labelled_and_not_preselected(laptop: Laptop) -> None:
    """Where a verdict needs unplugging, the plan does not depend on it."""
    for name, disk in {"DATA": "ata1/sda", "KEY": "usb1/sdb", "RED": "usb2/sdc"}.items():
        laptop.plug_on_bus(name, disk)
    window = begin(laptop)
    window.has("[data-does=row-RED][data-use=film]")
    assert window.count("[data-does=row-DATA][data-use], [data-does=key-DATA]") == 0
    window.reads("built into this computer", "[data-does=row-DATA]")
    window.reads("Plug in one more disk.")
    window.run("""(() => { const parse = JSON.parse;
        JSON.parse = (text) => parse(text, (key, value) => key === "guided" || value); })()""")
    use_disk(window, "key", "KEY")
    use_disk(window, "film", "DATA")
    window.reads("it does not count for “safe to format”")
    name_disks(window, {})
    window.shows("Choose at least two disks that can be unplugged.", ".wrong")
    window.look("window-disks-built-in")
    laptop.plug_on_bus("BLUE", "usb3/sdd")
    window.has("[data-does=row-BLUE][data-use=film]")
    name_disks(window, {})
    choose_passphrases(window)
    window.at("last-yes")
    window.shows("A raid during a backup would take the film.", ".warning")


def setup_refuses_a_disk_that_stores_nothing(laptop: Laptop) -> None:
    """It warns of NTFS and goes on with it, and shows what `init` warns of."""
    laptop.attach("FUSED", "mkfs.exfat")
    fused = laptop.plug_through("mount.exfat-fuse", "FUSED")
    if laptop.start("cards", "--test", fused).wait() == 0:
        raise Skip("this version of exfat-fuse stores footage")
    laptop.attach("WIN", *NTFS)
    window = begin(laptop, "OLD", "RED")
    window.reads("is plugged in, but not mounted. It is NTFS")
    window.reads("FUSED — The disk is mounted by exfat-fuse")
    use_disk(window, "key", "OLD")
    use_disk(window, "film", "FUSED")
    name_disks(window, {"FUSED": "fused", "RED": "red"})
    window.reads("Cannot store footage: FUSED.", "h1")
    assert "remove the package exfat-fuse" in window.text(".box .big")
    assert not any(os.listdir(f"/media/mina/{name}") for name in ("FUSED", "OLD", "RED"))
    laptop.pull("FUSED")
    laptop.plug_through("ntfs-3g", "WIN")
    window.click("again")
    window.reads("WIN — NTFS can stay broken")
    use_disk(window, "film", "WIN")
    name_disks(window, {"WIN": "win"})
    choose_passphrases(window)
    window.reads("Use a disk formatted as exFAT", "#at-last-yes")
    window.answer("last-yes")
    window.reads("NTFS", "#at-copy .warning-notes")


def the_setup_goes_on_after_a_break(laptop: Laptop) -> None:
    """Three keepers; the stick for the copy comes when the window was closed."""
    window = begin(laptop, "RED", "BLUE", "GREY", "OLD")
    for use, disk in (("key", "RED"), ("key", "OLD"), ("film", "RED")):
        use_disk(window, use, disk)
    name_disks(window, {"RED": "red", "BLUE": "blue", "GREY": "grey"})
    film, _ = choose_passphrases(window)
    window.at("last-yes")
    assert window.count("#screen select") == 0
    window.answer("last-yes")
    window.at("copy")
    window.close()
    window.verb.wait(PATIENCE)
    window = Window(laptop)
    window.open_film(film)
    window.click("[data-step=setup] button")
    window.at("copy")
    laptop.plug("STICK")
    window.has("[data-does=disk-STICK]")
    window.look("window-copy")
    window.click("disk-STICK")
    choose_passphrase(window, "laptop-passphrase")
    window.has("#at-founded #first-trip")
    the_first_card(laptop, window, film, "OLD", "STICK")
    assert len(os.listdir(laptop.top / "GREY")) == 1
    assert laptop.say("OLD/safelight", "status", "--passphrase-file=words")["need"] == 1


def a_second_kit_gets_a_name_of_its_own(laptop: Laptop) -> None:
    """The key is on two sticks. Then the kit is missing, as on another laptop."""
    for disk in ("RED", "BLUE", "KEY", "SPARE"):
        laptop.plug(disk)
    scrypt_log = laptop.top / "scrypt.log"
    laptop.env["SCRYPT_LOG"] = str(scrypt_log)
    window = Window(laptop)
    film, _ = set_up_alone(window, "KEY", {"RED": "red", "BLUE": "blue"}, "SPARE")
    assert list(laptop.top.glob("SPARE/safelight/productions/*"))
    assert window.count("#first-trip") == 0  # A backup needs both disks.
    (laptop.home / "film.kit").unlink()
    laptop.pull("SPARE")
    window.click("switch-key")
    window.click("continue-setup")
    window.at("find-setup")
    window.look("window-find-setup")
    window.click("key-0")
    scrypt_log.write_text("")
    window.answer("passphrase", passphrase=film)  # The setup has forgotten it.
    window.at("laptop-passphrase")
    assert len(scrypt_log.read_text().split()) == 1  # The server has wiped its key too.
    choose_passphrase(window, "laptop-passphrase")
    window.at("founded")
    assert (laptop.home / "film-2.kit").exists()


def swap(laptop: Laptop, out: str, into: str) -> None:
    laptop.pull(out)
    os.rmdir(f"/media/mina/{out}")
    laptop.plug(into)


def three_sockets_are_enough(laptop: Laptop) -> None:
    """In Persian. The kit then gets a new passphrase, and backs up a card."""
    window = begin(laptop, "RED", "BLUE", "GREY")
    window.speak("fa")
    window.click("sticks-later")
    name_disks(window, {"RED": "red", "BLUE": "blue", "GREY": "grey"})
    film, kit = choose_passphrases(window)
    assert film.replace(" ", "").isdigit()
    window.answer("last-yes")
    window.at("key-stick")
    assert window.count(".disk") == 0
    swap(laptop, "GREY", "KEY")
    window.click("disk-KEY")
    window.click("paper")
    window.reads("grey", "#at-complete-disk h1")
    swap(laptop, "BLUE", "GREY")
    write_phrase(window)
    window.reads("blue", "#at-complete-disk h1")
    swap(laptop, "RED", "BLUE")
    window.at("founded")
    window.click("change-passphrase")
    window.answer("change-passphrase", passphrase=kit)
    choose_passphrase(window, "new-passphrase")
    window.click("#at-passphrase-changed .main")
    laptop.card("CARD", "A001")
    swap(laptop, "KEY", "CARD")
    window.click(".waiting [type=submit]")
    window.has(".verdict.safe")
    (laptop.top / "words").write_text(film)
    laptop.say("KEY/safelight", "restore", "camera/A001", "back", "--passphrase-file=words")


def interrupt_a_passphrase_change(laptop: Laptop, old: str, new: str) -> None:
    """Leaves only the first file under the new passphrase, which is also in the file `words`."""
    (laptop.top / "old").write_text(old)
    (laptop.top / "words").write_text(new)
    shutil.copytree(laptop.top / "KEY/safelight", laptop.top / "changed")
    laptop.say("changed", "passphrase", "change", "--passphrase-file=old",
               "--new-passphrase-file=words")
    shutil.copy(laptop.top / "changed/identity.age", laptop.top / "KEY/safelight")


def a_checklist_asks_for_its_disks_in_turn(laptop: Laptop) -> None:
    """The key's stick stays in, so the third disk is added later. The warnings come first."""
    for disk in ("KEY", "RED", "BLUE"):
        laptop.plug(disk)
    window = Window(laptop)
    for button in ("new-film", "trustees", "disk-KEY"):
        window.click(button)
    old = choose_passphrase(window, "film-passphrase")
    window.answer("setup-people", trustee_0="ana", trustee_1="bo", trustee_2="cy")
    name_disks(window, {"RED": "red", "BLUE": "blue"})
    window.click("add-disks")
    swap(laptop, "BLUE", "GREY")
    name_disks(window, {"GREY": "grey"})
    window.at("checklist")
    for name in ("ana", "bo", "cy"):
        laptop.say(name, "trustee", "new", "--name", name, f"--out={name}.card", "--no-passphrase")
    window.drop(sorted(laptop.top.glob("*.card")))
    window.click("create")
    window.reads("With so few trustees", "#at-setup-create")
    window.look("setup-create-few")
    window.click("yes")
    window.reads("blue", "#at-prepare-disk h1")
    window.look("prepare-disk")
    swap(laptop, "RED", "BLUE")
    window.reads("red", "#at-complete-disk h1")
    swap(laptop, "GREY", "RED")
    window.has("[data-row=create][data-next=done]")
    assert "is waiting" not in window.text()
    assert all(list(laptop.top.glob(f"{disk}/*/s/*/*")) for disk in ("RED", "BLUE", "GREY"))
    begun = " ".join(["quartz meadow violin harbour pepper"] * 7)  # The fields must not cut it.
    interrupt_a_passphrase_change(laptop, old, begun)
    window.click("change-passphrase")
    window.answer("change-passphrase", passphrase=old)
    window.answer("new-passphrase", first="Maryam1370", twice="Maryam1370")
    window.reads("You cannot choose your own")
    window.answer("new-passphrase", first=begun, twice=begun)
    window.click("#at-passphrase-changed .main")
    laptop.say("KEY/safelight", "locker", "list", "--passphrase-file=words")
    window.place("people")
    window.at("checklist")


if __name__ == "__main__":
    RULES = [every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen]
    sys.exit(run_cases("alone", [
        three_empty_disks_become_a_production, setup_refuses_a_disk_that_stores_nothing,
        a_built_in_disk_is_labelled_and_not_preselected,
        three_sockets_are_enough, a_checklist_asks_for_its_disks_in_turn,
        the_setup_goes_on_after_a_break, a_second_kit_gets_a_name_of_its_own, *RULES,
    ], short=[three_empty_disks_become_a_production, three_sockets_are_enough, *RULES]))
