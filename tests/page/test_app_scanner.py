#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""app.html in Chromium, while a simulated virus scanner holds files. Prints TAP.

usage: test_app_scanner.py [CASE...]     SAFELIGHT is the program, SL_SOURCE the repository
"""
import contextlib
import os
import pathlib
import shutil
import sys
import tempfile

import app
from app_production import KEEPERS, World, files_in
from app_scanner import hold, install, rule, unspent
from app_screens import AppUser, run_cases
from backup_screens import LAST_BACKUP, name_card, prove
from setup_screens import name_disks
from window import axe_finds_nothing_on_any_screen, every_screen_fits_and_speaks_every_language

CARD = {b"DCIM/100CANON/MVI_0001.MP4": os.urandom(5_000_000), b"DCIM/100CANON/A.THM": b"small"}
WRITES = ("create", "createWritable", "write", "close", "move")
READS = ("getFile", "arrayBuffer")
HOME = ("--json", "--home=/media/home")


@contextlib.contextmanager
def new_world(page):
    page.again()
    install(page)
    with tempfile.TemporaryDirectory(dir="/var/tmp") as top:
        yield World(pathlib.Path(top))
        assert not list(pathlib.Path(top).rglob("*.crswap"))


def open_kit(page, world, keepers=KEEPERS):
    (world.top / "stick").mkdir()
    world.native("kit", "camera", "--out=stick/set.kit", "--new-no-passphrase")
    world.card("card", CARD)
    page.open_film(world.top / "stick", [world.top / name for name in keepers])


def start_backup(page, world):
    page.at("card")
    page.list_folder(world.top / "card")
    name_card(page, world.top / "card", "A001")


def said_by_backup(page):
    return page.run(f"host.post('/answer', {LAST_BACKUP})"
                    f".then((reply) => reply.text + {LAST_BACKUP}.warnings)")


def ends_safe_and_restores(page, world):
    """The restore needs keepers a and b, whose files were held."""
    page.has("#at-step-pull-card, #at-not-safe")
    assert not page.count("#at-not-safe"), said_by_backup(page)
    prove(page, world.top / "card", [world.top / name for name in KEEPERS])
    assert "RAM disk" not in said_by_backup(page) and not unspent(page), unspent(page)
    shutil.rmtree(world.top / "c")
    world.native("restore", "camera/A001", "out/back")
    assert CARD.items() <= files_in(world.top / "out/back").items()


def succeeds(page, *args):
    result = page.command(*HOME, *args)
    assert result.exit == 0 and not unspent(page), (result, unspent(page))
    return result.json


def a_card_is_safe_after_a_failed_close_of_a_shard_and_move_of_an_entry(page):
    """Every other kind of call fails too, at a keeper, on the kit's stick and on the card."""
    with new_world(page) as world:
        open_kit(page, world)
        hold(page, rule("close", "^a/.*/f/"), rule("move", "^a/.*/s/"),
             rule("close", "^b/.*/f/", error="AbortError"), rule("arrayBuffer", "^a/.*/f/"),
             rule("arrayBuffer", "MVI_0001"), rule("arrayBuffer", "set.kit"),
             *(rule(call, disk) for call in (*WRITES, *READS, "removeEntry")
               for disk in ("^b/", "^stick/")))
        start_backup(page, world)
        ends_safe_and_restores(page, world)


def a_lasting_failure_names_the_disk_and_the_next_try_is_safe(page):
    with new_world(page) as world:
        open_kit(page, world)
        hold(page, rule("close", "^a/.*/f/", times=1000))
        start_backup(page, world)
        page.reads("Keep this page in front")
        page.look("scanner-copying")
        page.at("not-safe")
        page.reads("A virus scanner may be holding its files")
        page.look("scanner-lasting")
        said = said_by_backup(page)
        assert "keeper 'a'" in said and "not unplugged" not in said and "RAM disk" not in said, said
        hold(page)
        page.click("again")
        start_backup(page, world)
        ends_safe_and_restores(page, world)


def read_only(disk, error="NoModificationAllowedError"):
    return rule("create", f"^{disk}/", error=error, times=1000, ms=5000)


def a_read_only_disk_is_named_and_only_an_unused_one_may_be_formatted(page):
    """A drop in a real browser brings no permission, so that disk is tested after the prompt."""
    with new_world(page) as world:
        for name in ("KEY", "KIT", "red", "NTFS"):
            (world.top / name).mkdir()
        hold(page, read_only("NTFS"))
        page.click("new-film")
        page.click("alone")
        page.choose_folders(*(world.top / name for name in ("KEY", "KIT", "red", "NTFS")))
        page.reads("formatted as exFAT", ".wrong")
        page.look("read-only-choice")
        hold(page)
        page.choose_folders(world.top / "NTFS")
        hold(page, read_only("NTFS"))
        name_disks(page, {})
        page.reads("formatted as exFAT", "#at-read-only")
        page.look("read-only")
        assert not list(world.top.rglob("safelight-test-*"))
    with new_world(page) as world:
        open_kit(page, world, KEEPERS[1:])
        hold(page, read_only("a"))
        page.click("more-disks")
        page.at("choose-keepers")
        page.pick_folder(world.top / "a")
        page.reads("do not format it", ".wrong")
        assert page.asked() == (4, 4)  # With a kit, one prompt for each folder is enough.
        page.click("continue")
        start_backup(page, world)
        page.reads("The disk is read-only: do not format it", "#at-not-safe")
        page.look("read-only-keeper")
        assert "virus" not in page.text()


def a_new_disk_that_takes_no_file_is_refused_with_its_cause(page):
    """Windows reports write protection with the error of a held file, but a hold ends."""
    with new_world(page) as world:
        for name in ("KEY", "KIT", "red"):
            (world.top / name).mkdir()
        page.click("new-film")
        page.click("alone")
        page.choose_folders(world.top / "KEY", world.top / "KIT")
        for error, cause in (("InvalidStateError", "lock switch"), ("QuotaExceededError", "full"),
                             ("NotFoundError", "not connected"), ("UnknownError", "lock switch")):
            hold(page, read_only("red", error))
            page.choose_folders(world.top / "red")
            page.reads(cause, ".wrong")
            assert page.count("[data-does=row-red]") == 0
        hold(page, rule("create", "^red/", times=3))
        page.choose_folders(world.top / "red")
        page.has("[data-does=row-red]")
        hold(page, read_only("KIT", "InvalidStateError"))
        page.click("back")
        page.click("test-computer")
        page.at("test-disk")
        page.drop([world.top / "KIT"])
        page.reads("lock switch", "#at-read-only")
        assert not list(world.top.rglob("safelight-test-*"))


def write_protected_or_full_disks_still_restore_and_are_not_confused(page):
    with new_world(page) as world:
        world.offload("A001", CARD)
        world.give(page, *KEEPERS)
        for error, kind in ("InvalidStateError", "read-only"), ("QuotaExceededError", "disk-full"):
            hold(page, *(read_only(disk, error) for disk in KEEPERS))
            assert world.restore(page, "A001", f"/media/out/{error}").finish().exit == 0
            assert files_in(world.top / "out" / error) == CARD
            hold(page, read_only("out", error))
            refused = world.restore(page, "A001", "/media/out/refused").finish()
            assert f"'{kind}'" in str(refused.json), refused


def a_write_protected_or_full_stick_still_opens(page):
    for error in "InvalidStateError", "QuotaExceededError":
        with new_world(page) as world:
            hold(page, read_only("stick", error))
            open_kit(page, world)
            page.at("card")
            page.again()
            install(page)
            hold(page, *(read_only(disk, error) for disk in ("home", *KEEPERS)))
            page.open_film(world.top / "home", [world.top / name for name in KEEPERS])
            page.place("keepers")
            page.reads("Connected: 3 of 3")


def parcels_are_packed_received_and_restored(page):
    with new_world(page) as world:
        world.offload("A001", CARD)
        for name in (*KEEPERS, "home", "out", "upload", "received"):
            (world.top / name).mkdir(exist_ok=True)
            page.give(world.top / name)
        hold(page, rule("close", "^upload/", bytes=8_000_000),
             *(rule(call, disk) for call in WRITES for disk in ("^upload/", "^home/")))
        succeeds(page, "send", "--parcels=/media/upload")
        for name in KEEPERS:
            page.take(name)
        hold(page, *(rule(call, "^upload/") for call in READS),
             *(rule(call, "^received/") for call in WRITES))
        assert succeeds(page, "receive", "/media/upload", "/media/received")["arrived"]
        page.give(world.top / "home", in_memory=True)
        hold(page, *(rule(call, "^out/") for call in (*WRITES, "removeEntry")),
             *(rule(call, disk) for call in READS for disk in ("^home/", "^received/.*/f/")))
        succeeds(page, "restore", "camera/A001", "/media/out/back")
        assert files_in(world.top / "out/back") == CARD


def a_full_or_pulled_disk_is_not_retried_and_a_bad_one_only_once(page):
    with new_world(page) as world:
        world.offload("A001", {b"%d.MP4" % number: b"clip" for number in range(10)})
        world.give(page, *KEEPERS)
        for error in "QuotaExceededError", "NotFoundError":
            hold(page, rule("move", "0.MP4", times=1, error=error))
            assert world.restore(page, "A001", f"/media/out/{error}").finish().exit > 0
        hold(page, rule("move", "MP4", times=3, ms=5000), rule("move", "MP4", times=100))
        assert world.restore(page, "A001", "/media/out/bad").finish().exit > 0
        assert 100 - unspent(page)[0]["times"] == 9, unspent(page)  # once for each other clip


def a_clip_too_large_to_keep_in_memory_is_restored_again(page):
    card = {**CARD, b"LARGE.MP4": os.urandom(1_000_003) * 80}
    with new_world(page) as world:
        world.offload("A001", card)
        world.give(page, *KEEPERS)
        hold(page, rule("close", "^out/", bytes=80_000_000, times=1))
        assert succeeds(page, "restore", "camera/A001", "/media/out/back")["kept_files"] == 2
        assert files_in(world.top / "out/back") == card
        hold(page, rule("close", "^out/", bytes=80_000_000, times=5))
        assert world.restore(page, "A001", "/media/out/never").finish().exit > 0
        assert unspent(page) and files_in(world.top / "out/never") == CARD


def main():
    if why := app.missing():
        print(f"1..0 # SKIP {why}")
        return 0
    short = [a_card_is_safe_after_a_failed_close_of_a_shard_and_move_of_an_entry,
             parcels_are_packed_received_and_restored]
    with AppUser() as page:
        return run_cases("scanner", [
            *short, a_lasting_failure_names_the_disk_and_the_next_try_is_safe,
            a_read_only_disk_is_named_and_only_an_unused_one_may_be_formatted,
            a_new_disk_that_takes_no_file_is_refused_with_its_cause,
            write_protected_or_full_disks_still_restore_and_are_not_confused,
            a_write_protected_or_full_stick_still_opens,
            a_full_or_pulled_disk_is_not_retried_and_a_bad_one_only_once,
            a_clip_too_large_to_keep_in_memory_is_restored_again,
            every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen,
        ], page, short=short)


if __name__ == "__main__":
    sys.exit(main())
