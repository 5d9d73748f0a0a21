#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The place Keepers in app.html. The native program checks what the app wrote. Prints TAP.

usage: test_app_keepers.py [CASE...]     with SAFELIGHT and SL_SOURCE
"""
import os
import pathlib
import re
import shutil
import sys
import tempfile

import app
from app_production import KEEPERS, World, files_in
from app_screens import AppUser, run_cases
from window import axe_finds_nothing_on_any_screen, every_screen_fits_and_speaks_every_language

FILM, CARD = "SaltRoad", {b"CLIP/C1.MXF": os.urandom(100_000)}


def open_keepers(page, world, key="home", disks=KEEPERS):
    page.open_film(world.top / key, [world.top / name for name in disks])
    page.place("keepers")
    page.has("#keeper-tasks, #no-status")
    page.gone("#looking")


def choose_more(page, button, *disks):
    page.click(button)
    page.choose_folders(*disks)
    page.click("continue")


def restores_without(world, lost):
    shutil.rmtree(world.top / lost)
    world.native("restore", "camera/A001", "back")
    assert files_in(world.top / "back") == CARD


def make_kit(world):
    (world.top / "stick").mkdir()
    world.native("kit", "camera", "--out=stick/set.kit", "--new-no-passphrase")


def offload_with_kit(world, *options):
    world.native("offload", "--home=stick/safelight-state", "--kit=stick/set.kit", "--to=camera",
                 "--roll=A001", world.card("card", CARD), *options, codes=(0, 7))


def an_old_backup_is_repaired_behind_the_lock(top):
    """The page shows the state while it is online, and writes only when it is offline."""
    world = World(top / "rotten", FILM, declares_disks=False)
    world.offload("A001", CARD)
    shard = next(world.top.glob("a/*/f/*/*"))
    shard.write_bytes(bytes(shard.stat().st_size))
    with AppUser(online=True) as page:
        open_keepers(page, world)
        page.has("#health[data-level=unknown]")
        page.click("next-step")
        page.at("offline")
        page.allows_writing = False
        page.refuse_next_prompt()
        page.set_online(False)
        page.click("allow")
        page.reads("The browser did not allow it.", "#at-permission")
        page.allows_writing = True
        page.has("#keeper-job")
        page.click("lock")
        page.at("locked")
        assert "A001" not in page.text("body")
        page.click("on")
        page.place("keepers")
        page.reads("Data was rebuilt at: a.", "#keeper-job")
        page.has("#health[data-level=good]")
        assert not page.filled()
        page.look("keepers-repaired")
        page.place("home")
        page.has("#card-table [data-copy=verified]", 3)
    restores_without(world, "b")


def a_disk_is_repaired_beside_one_good_disk(top):
    """The administrator's key repairs it, and a member without the locker is offered Update."""
    world = World(top / "apart", FILM, need=1)
    world.native("person", "new", "--home=ed", "--no-passphrase", "--name=ed", "--out=ed.card")
    world.native("invite", "ed.card")
    world.native("person", "accept", "--home=ed", "ed.invite", "--yes")
    world.offload("A001", CARD)
    (world.top / "c").rename(world.top / "abroad")

    def rot():
        for shard in world.top.glob("a/*/f/*/*"):
            shard.write_bytes(bytes(shard.stat().st_size))

    rot()
    with AppUser() as page:
        open_keepers(page, world, "ed", disks="ab")
        page.click("repair")
        page.reads("Bring the keeper a up to date.", "#keeper-job")
        page.reads("damaged", "[data-keeper=a]")
        page.has("[data-keeper=a] [data-does=update-a]")
        assert not re.search("cannot be rebuilt|behind", page.text())
        page.look("keepers-needs-update")
        page.place("home")
        page.reads("The disk a is damaged", "[data-task=behind]")
        page.look("home-damaged")
        page.place("keepers")
        page.click("then-update-a")
        page.reads("The disk is up to date", "#keeper-job")
        page.has("#health")
        assert not re.search("damaged|behind", page.text("#keeper-columns"))
        assert page.count("[data-task=behind]") == 0
        page.look("keepers-damage-updated")
    rot()
    with AppUser() as page:
        open_keepers(page, world, disks="ab")
        page.click("repair")
        page.reads("Data was rebuilt at: a.", "#keeper-job")
        page.reads("Some copies are elsewhere", "#health")
        page.look("keepers-repaired-apart")
    restores_without(world, "b")


def a_dead_disk_is_replaced(top):
    """Following the advice ends in good health, and offers to replace the kit."""
    world = World(top / "dead", FILM)
    make_kit(world)
    world.offload("A001", CARD)
    shutil.rmtree(world.top / "c")
    with AppUser() as page:
        open_keepers(page, world, disks="ab")
        page.reads("Only a dead or lost disk needs replacing.", "#health")
        assert "switched off" not in page.text("main")  # Only a copy of the key is in memory.
        page.look("keepers-one-away")
        page.click("replace")
        page.click("dead-c")
        page.choose_folders(world.top / "a")
        page.reads("a is in use already", ".wrong")
        page.choose_folders(world.top / "out")
        page.answer("new-keeper", keeper="<i>آبی")
        assert page.screen() == "new-keeper"  # The safety question is still open.
        page.click("#separate")
        page.click("[type=submit]")
        page.reads("The new copy is not verified yet.")
        page.reads("must be replaced: set.")
        page.reads("Connected: 3 of 3")
        assert page.count("main i") == 0
        page.look("keepers-replaced")
        page.click("repair")
        page.reads("Nothing needed a repair.")
        page.has("#health[data-level=good]")
        page.click("read")
        page.reads("must be replaced: set.", "#keeper-job")
        page.has("#health")
        assert "not verified" not in page.text("#keeper-job")
        page.click("new-kit")
        assert page.screen() != "keepers"
    world.native("keeper", "move", "<i>آبی", world.top / "out")  # It is not a mounted disk.
    restores_without(world, "a")


def a_member_updates_a_disk_that_was_away(top):
    """The member records the disk's country while it is still away."""
    world = World(top / "away", FILM)
    world.native("person", "new", "--home=ed", "--no-passphrase", "--name=ed", "--out=ed.card")
    world.native("invite", "ed.card")
    world.native("person", "accept", "--home=ed", "ed.invite", "--yes")
    (world.top / "d").mkdir()
    world.native("keeper", "add", f"d={world.top}/d,device=d")
    make_kit(world)
    (world.top / "c").rename(world.top / "carried")
    offload_with_kit(world, "--without=c")
    (world.top / "carried").rename(world.top / "c")
    shutil.rmtree(world.top / "d")
    with AppUser() as page:
        open_keepers(page, world, "ed", disks="")
        page.look("keepers-no-disks")
        choose_more(page, "connect", world.top / "a", world.top / "b")
        page.click("places")
        page.at("keeper-places")
        page.look("keeper-places")
        page.answer("keeper-places", country_1="New Zealand", country_2="new, zealand")
        page.reads("Elsewhere · New Zealand", "[data-keeper=c]")
        page.click("update-disk")
        page.reads("Too few keepers are connected", "#at-update-disk")
        choose_more(page, "connect", world.top / "c")
        page.reads("some data is missing", "[data-keeper=c]")
        page.look("update-disk")
        page.click("update-c")
        page.reads("The disk is up to date", "#keeper-job")
        page.has("#health")
        assert "missing" not in page.text("[data-keeper=c]")
        assert "no spare keeper" in page.run("part('keeper-job').textContent")
        page.look("updated-disk")
    restores_without(world, "a")


def an_erased_disk_stops_counting(top):
    world = World(top / "erased", FILM)
    shutil.rmtree(world.top / "c")
    (world.top / "c").mkdir()
    with AppUser() as page:
        open_keepers(page, world, "home", disks="ab")
        page.click("connect")
        page.choose_folders(world.top / "c")
        page.has("#erased")
        page.look("no-keeper-found")
        page.click("erased")
        page.at("erased-disk")
        page.look("erased-disk")
        assert page.count("[data-does^=erased-]") == 1
        page.click("erased-c")
        page.click("yes")
        page.has("#at-choose-keepers, #at-keeper-changed")
    keepers = world.native("keeper", "list")["keepers"]
    assert [one["name"] for one in keepers if one["lost"]] == ["c"]


def a_renamed_folder_is_told_its_name(top):
    """With a kit too, and also if the browser hides the new name, which has a half space."""
    world = World(top / "renamed", FILM)
    make_kit(world)
    disk = world.top / "c"
    folder, = (one for one in disk.iterdir() if one.is_dir())
    renamed = folder.rename(disk / "Film backup")
    with AppUser() as page:
        page.click("open-film")
        page.choose_folders(world.top / "stick", disk)
        page.reads(folder.name, "#renamed")
        page.look("renamed-first-keeper")
    for key, connect in ("stick", "connect-c"), ("home", "connect"):
        with AppUser() as page:
            open_keepers(page, world, key, disks="ab")
            page.click(connect)
            for chosen in disk, renamed:
                page.choose_folders(chosen)
                page.reads(folder.name, "#renamed")
                assert page.count("#renamed .big") == 1 and not page.count("#erased")
            page.look("renamed-keeper-" + key)
            hidden = renamed.rename(disk / "نسخه\u200cها")
            page.choose_folders(disk)
            page.reads("If somebody renamed it, choose the folder itself", ".wrong")
            page.reads("If nobody renamed its folder", "#erased")
            page.look("hidden-keeper-" + key)
            page.click("erased")
            page.has("[data-does=erased-c]")
            page.click("back")
            page.choose_folders(hidden)
            page.reads(folder.name, "#renamed")
            assert not page.count("#erased")
            hidden.rename(folder)
            page.choose_folders(disk)
            page.has("ul.folders li[data-keepers='1']", 3)
            assert not page.count("#renamed")
            page.choose_folders(shutil.copytree(folder, world.top / f"copy for {key}"))
            page.reads("is a copy of a disk that you have already chosen", "#renamed")
            page.click("continue")
            page.reads("Plugged in", "[data-keeper=c]")
        folder.rename(renamed)


def a_kit_sends_its_spool_and_shows_no_names(top):
    """Not even after a member's key was used in the same session."""
    world = World(top / "kit", FILM)
    make_kit(world)
    (world.top / "c").rename(world.top / "carried")
    offload_with_kit(world)
    with AppUser() as page:
        open_keepers(page, world, "stick", disks="ab")
        page.reads("data is waiting", "[data-keeper=c]")
        assert page.count("[data-does=send-abroad]") == 1
        assert page.count("[data-does=receive-parcels], [data-does=repair]") == 0
        page.look("keepers-kit")
        choose_more(page, "connect-c", world.top / "carried")
        page.click("send")
        page.reads("The waiting data was sent")
        assert list(world.top.glob("carried/*/f/*/*"))
        page.reads("Plugged in", "[data-keeper=c]")
        page.gone("#spool")
        assert page.count("[data-does=send]") == 0
        page.click("read")
        page.click("member-key")
        page.choose_folders(world.top / "home")
        page.click("repair")
        page.reads("The verification has ended")
        page.click("switch-key")
        page.click("key-0")
        page.at("backup")
        page.place("keepers")
        page.has("[data-does=member-key]")
        text = page.run("part('screen').textContent")
        assert FILM not in text and "A001" not in text and page.count("#keeper-job") == 0


def main():
    if why := app.missing():
        print(f"1..0 # SKIP {why}")
        return 0
    rules = [every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen]
    with tempfile.TemporaryDirectory(dir="/var/tmp") as top:
        return run_cases("app_keepers", [
            an_old_backup_is_repaired_behind_the_lock, a_dead_disk_is_replaced,
            a_disk_is_repaired_beside_one_good_disk, an_erased_disk_stops_counting,
            a_renamed_folder_is_told_its_name,
            a_member_updates_a_disk_that_was_away, a_kit_sends_its_spool_and_shows_no_names, *rules,
        ], pathlib.Path(top), short=[an_old_backup_is_repaired_behind_the_lock, *rules])


if __name__ == "__main__":
    sys.exit(main())
