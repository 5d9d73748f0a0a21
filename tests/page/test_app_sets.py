#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Home, Keepers and Footage in app.html, while disks are elsewhere or full. Prints TAP.

usage: test_app_sets.py [CASE...]     with SAFELIGHT and SL_SOURCE
"""
import contextlib
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

import app
from app_counts import start_counting, take_counts
from app_film import save_to
from app_production import World, files_in
from app_screens import AppUser, run_cases
from keeper_screens import name_new_disks
from laptop import Skip
from window import axe_finds_nothing_on_any_screen, every_screen_fits_and_speaks_every_language

CARD = {b"CLIP/C1.MXF": os.urandom(3000)}
KIT_PASSPHRASE = "orbit velvet maple lamp harbor river"  # of an old kit that is elsewhere
# While testHeld is set, no command gets a keeper's list of entries, until it is stopped.
HOLD_LISTINGS = """{
    const post = Worker.prototype.postMessage;
    Object.assign(window, {testHeld: true, testWaiting: 0, testStops: 0});
    Worker.prototype.postMessage = async function (message, moved) {
        if (message.type === "start")
            this.isHeld = message.args[0] === "status" && !message.args.includes("--known");
        if (message.type === "stop" && this.isHeld)
            testStops++, this.isHeld = false;
        if (message.answer?.generation !== undefined) {
            testWaiting += this.isHeld;
            while (testHeld && this.isHeld)
                await new Promise((done) => setTimeout(done, 20));
        }
        post.call(this, message, moved);
    };
}; true"""


def film_with_c_behind(top):
    """Any one of three disks. A002 was stored after c had left."""
    world = World(top, need=1)
    world.native("home", "abroad", "--out=spare", "--new-no-passphrase")
    world.offload("A001", CARD)
    world.native("offload", world.card("second", {b"C2.MXF": os.urandom(3000)}), "--to=camera",
                 "--roll=A002", "--without=c")
    return world


def open_film(page, world, disks):
    page.open_film(world.top / "home", [world.top / name for name in disks])


def home_is_usable_before_the_entries_are_listed(top):
    """SHOOT-12. It then names the roll at risk (SHOOT-5), and no click lists shards (SHOOT-11)."""
    world = film_with_c_behind(top / "known")
    with AppUser() as page:
        start_counting(page)
        page.run(HOLD_LISTINGS)
        open_film(page, world, "ab")
        page.reads("Not checked yet", "#banner")
        page.wait("testWaiting > 0")
        assert take_counts(page).listings == 0 and page.count("#looking") == 1
        assert not re.search("survive|good|Take|No card", page.text())
        page.look("home-looking")
        page.place("keepers")
        page.has("#keeper-tasks")
        page.wait("testStops === 1 && engine.commands.size === 1")
        assert page.count("#health") == 0
        page.run("testHeld = false")
        page.reads("spot-checked now", "[data-keeper=a]")
        page.reads("Cards missing: 1", "[data-keeper=c]")
        assert page.count("[data-keeper=c] :is(.warn, .bad)") == 0  # SHOOT-4
        page.look("keepers-elsewhere")
        page.place("home")
        page.reads("Bring c back", "[data-task=trip]")
        assert re.findall(r"A00\d", page.text("[data-raid=nowhere]")) == ["A002"]
        page.look("home-only-here")
        for place, shown in ("footage", "[data-listed]"), ("backup", "#backup-keepers"):
            page.place(place)
            page.has(shown)
        page.wait("engine.commands.size === 0")
        assert take_counts(page).shard_listings == 0
        page.place("keepers")
        page.click("repair")
        page.reads("The verification has ended")
        assert take_counts(page).shard_listings > 0


def a_read_only_stick_remembers_a_disk_that_left(top):
    """SHOOT-12: only the page's own copy of the ledger knows that c has lost its rolls."""
    world = film_with_c_behind(top / "ledger")
    for shard in world.top.glob("c/*/f/*/*"):
        shard.unlink()
    (unused := world.top / "home/unused").mkdir()
    for number in range(3000):
        (unused / str(number)).touch()
    before = files_in(world.top / "home")
    with AppUser() as page:
        start_counting(page)
        open_film(page, world, "ac")
        page.reads("c is behind (cards missing: 2)", "[data-task=behind]")
        page.gone("#looking")
        page.look("home-behind")
        assert take_counts(page).file_calls < 9000  # Copying a file takes three.
        page.place("keepers")
        for button in "connect-b", "remove-c", "continue":
            page.click(button)
        page.has("#health")
        page.reads("Cards missing: 2", "[data-keeper=c][data-away]")
    assert files_in(world.top / "home") == before


def new_disk(page, world, name):
    page.reads(f"Plug in the new disk {name},")
    (world.top / name).mkdir()
    page.choose_folders(world.top / name)


def make_kits_with_old_passphrases(page, world):
    """A generated one counts by its form; a self-chosen one must open a kit on the stick."""
    page.click("new-kit")
    page.answer("kit-name", name="crew")
    page.click("stick")
    page.choose_folders(world.top / "out")
    for own in ("Maryam1370", "1111 1111 1111 1111 1111 1111"):
        page.answer("kit-passphrase", first=own, twice=own)
        page.reads("or that of the old kit", ".wrong")
    page.look("kit-passphrase-refused")
    page.answer("kit-passphrase", first=KIT_PASSPHRASE, twice=KIT_PASSPHRASE)
    page.click("continue")
    page.click("new-kit")
    page.answer("kit-name", name="second")
    page.click("stick")
    page.choose_folders(world.top / "old-stick")
    page.answer("kit-passphrase", first="Maryam1370", twice="Maryam1370")
    page.has(".wrong")
    page.answer("kit-passphrase", first="green apples", twice="green apples")
    page.click("continue")


def the_film_continues_on_new_disks(top):
    """SHOOT-8, with one old disk, a break after the first new one, and a later closing."""
    world = film_with_c_behind(top / "full")
    (world.top / "old-stick").mkdir()
    (world.top / "chosen").write_text("green apples")
    world.native("kit", "camera", "--out=old-stick/open.kit", "--new-no-passphrase")
    world.native("kit", "camera", "--out=old-stick/old.kit", "--new-passphrase-file=chosen",
                 "--low-memory")
    with AppUser() as page:
        open_film(page, world, "a")
        page.place("keepers")
        page.click("disks-full")
        page.at("set-when")
        page.look("set-when")
        name_new_disks(page, "set-now", "d", "a")
        page.reads("Another keeper already has this name.")
        page.look("set-names")
        page.answer("set-names", disk_1="e")
        page.at("new-disk")
        (world.top / "spare/E").mkdir(parents=True)
        page.choose_folders(world.top / "spare/E")
        page.at("other-disk")
        page.look("other-disk")
        page.click("back")
        new_disk(page, world, "d")
        page.reads("Plug in the new disk e,")
        page.look("set-next-disk")
        page.click("back")
        page.click("finish-set")
        name_new_disks(page, "set-now", "d", "e")
        new_disk(page, world, "e")
        page.at("close-set")
        page.look("close-set")
        page.click("later")
        page.at("set-kit")
        page.look("set-kit")
        make_kits_with_old_passphrases(page, world)
        page.click("no-more-kits")
        page.reads("Keep the old kit", "#at-set-added")
        page.look("set-added")
        page.click("continue")
        page.click("close-set")
        page.at("close-set")
        page.reads("together with one of these disks: b, c.")
        page.click("continue")
        page.choose_folders(world.top / "b")
        page.click("continue")
        page.has("#health")
        assert page.count("[data-task=close-set]") == 0
        assert (world.top / "out/crew.kit").exists() and not list(world.top.glob("[de]/*/f/*/*"))

        page.again()
        open_film(page, world, "de")
        page.place("keepers")
        page.has("#health")
        page.reads("Stored away · verified on", "[data-keeper=a]")  # SHOOT-9
        page.look("keepers-two-sets")
        page.place("footage")
        page.click("roll-A002")
        page.reads("plug in 1 of these disks: a, b.", "#plug-in")  # SHOOT-6
        assert page.count("#keepers-away") == 0
        page.look("footage-other-set")

        page.again()
        open_film(page, world, "a")
        page.place("footage")
        page.reads("may hold more rolls", "[data-kind=later-rolls-unlisted]")
        page.look("footage-old-set")


def add_second_set(world):
    for name in "de":
        (world.top / name).mkdir()
    world.native("keeper", "add", "--new-set", "--out=new.kit", "--new-no-passphrase",
                 *(f"{name}={world.top / name},device={name}" for name in "de"))


def swap_disk(page, world, button, old, new):
    """One socket is free for it. Returns on the screen after the choice."""
    (world.top / old).rename(world.top / f"{old}-away")
    if (away := world.top / f"{new}-away").exists():
        away.rename(world.top / new)
    page.click(button)
    page.choose_folders(world.top / new)
    page.click("continue")


@contextlib.contextmanager
def full_to_the_brim(folder):
    """The folder's keeper is then in `disk` below it, and a copy is in FOLDER-copy."""
    copy = folder.rename(f"{folder}-copy")
    (disk := folder / "disk").mkdir(parents=True)
    if subprocess.run(["mount", "-t", "tmpfs", "-o", "size=32m", "none", disk],
                      capture_output=True, check=False).returncode != 0:
        raise Skip("this machine lets nobody mount a folder for a test")
    try:
        shutil.copytree(copy, disk, dirs_exist_ok=True)
        with contextlib.suppress(OSError):
            (disk / "filler").write_bytes(bytes(32 << 20))
        yield
    finally:
        subprocess.run(["umount", "-l", *folder.parent.glob(f"{folder.name}*/disk")], check=True)


def full_disks_say_why_their_set_stays_open(top):
    """The old disks take turns at one socket. A copy on a larger disk lets the set close."""
    world = film_with_c_behind(top / "brim")
    with full_to_the_brim(world.top / "a"), full_to_the_brim(world.top / "b"), AppUser() as page:
        open_film(page, world, ["a/disk"])
        page.place("keepers")
        page.click("disks-full")
        name_new_disks(page, "set-now", "d", "e")
        new_disk(page, world, "d")
        new_disk(page, world, "e")
        page.reads("full or read-only: a.", ".wrong")
        page.look("close-set-one-full")
        swap_disk(page, world, "continue", "a", "b/disk")
        page.reads("full or read-only: a, b.", ".wrong")
        page.reads("to a larger disk")
        page.look("close-set-full")
        swap_disk(page, world, "continue", "b", "b-copy")
        page.reads("plug in together: c, ")
        swap_disk(page, world, "continue", "b-copy", "c")
        page.at("set-kit")


def a_card_on_two_sets_is_saved_set_by_set(top):
    """It was not formatted between them, and the newer set comes first."""
    world = film_with_c_behind(top / "twice")
    add_second_set(world)
    later = {**CARD, b"CLIP/C3.MXF": os.urandom(3000)}
    world.native("offload", world.card("later", later), "--to=camera", "--roll=A001",
                 "--without=a", "--without=b", "--without=c")
    with AppUser() as page:
        open_film(page, world, "d")
        page.place("footage")
        page.click("save-film")
        save_to(page, world.top / "out")
        page.reads("a, b", "[data-outcome=elsewhere]")
        swap_disk(page, world, "more-keepers", "d", "a")
        page.reads("may hold more rolls", "#at-film-saved")
        page.look("film-saved-old-set")
        swap_disk(page, world, "more-keepers", "a", "d")
        page.reads("A001", "#at-film-saved [data-save=saved]")
        page.gone("[data-kind=later-rolls-unlisted]")
        page.look("film-saved-both-sets")
    assert [files_in(world.top / "out" / name) for name in ("A001", "A001~2")] == [CARD, later]


def a_replacement_names_the_disk_with_the_only_copy(top):
    """c has come back without A002, b is elsewhere, and a has died."""
    world = film_with_c_behind(top / "dead")
    with AppUser() as page:
        open_film(page, world, "c")
        page.place("keepers")
        page.click("replace")
        page.click("dead-a")
        page.choose_folders(world.top / "out")
        page.click("#separate")
        page.answer("new-keeper", keeper="d")
        page.reads("b may hold the only copy", "#keeper-job[data-state=incomplete]")
        page.has("#health")
        page.look("keepers-only-copy")


def main():
    if why := app.missing():
        print(f"1..0 # SKIP {why}")
        return 0
    rules = [every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen]
    with tempfile.TemporaryDirectory(dir="/var/tmp") as top:
        return run_cases("app_sets", [
            home_is_usable_before_the_entries_are_listed,
            a_read_only_stick_remembers_a_disk_that_left, the_film_continues_on_new_disks,
            full_disks_say_why_their_set_stays_open, a_card_on_two_sets_is_saved_set_by_set,
            a_replacement_names_the_disk_with_the_only_copy, *rules,
        ], pathlib.Path(top), short=[home_is_usable_before_the_entries_are_listed, *rules])


if __name__ == "__main__":
    sys.exit(main())
