#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Saving from app.html while a real disk is full or is pulled. Prints TAP.

usage: test_app_disks.py     as root, with SAFELIGHT and SL_SOURCE
"""
from __future__ import annotations

import os
import pathlib
import subprocess
import sys

import app
from app_film import Production, begin_a_held_save, files_in, open_footage, result, save_to
from app_screens import AppUser
from laptop import Laptop, Skip, run_cases


def fails_and_resumes(user: AppUser, cause: str, *repair: str | pathlib.Path) -> None:
    """The page names the cause, and completes the save once it is repaired."""
    assert result(user) == "failed" and user.count(cause) == 1, user.text()
    subprocess.run(repair, check=True)
    user.click("resume")
    user.has("[data-save=saved]")


def a_disk_is_full_or_pulled(laptop: Laptop) -> None:
    """First the destination is full, then it is pulled in a save, and then so are the keepers."""
    if why := app.missing():
        raise Skip(why)
    film = Production(laptop.top)
    for n in range(5):
        film.put(f"card/CLIP/B{n}.MXF", os.urandom(2_000_000))
    shards, card = film.offload("card", "B002"), files_in(laptop.top / "card")
    with AppUser() as user:
        laptop.mount("-t", "tmpfs", "-o", "size=5m", "none", str(small := film.folder("small")))
        open_footage(user, film)
        user.click("save")
        save_to(user, small)
        fails_and_resumes(user, "[data-cause=full]", "mount", "-o", "remount,size=30m", small)
        assert files_in(small / "B002") == card

        disk = pathlib.Path(laptop.plug("EDIT"))
        begin_a_held_save(user, film, shards, disk)
        subprocess.run(["umount", "-l", disk], check=True)
        disk.rmdir()  # as a desktop does
        user.run("release()")
        fails_and_resumes(user, "[data-cause=unplugged]", "mount", "--bind", "--mkdir",
                          laptop.top / "EDIT", disk)
        assert files_in(disk / "B002") == card

        begin_a_held_save(user, film, shards, out := film.folder("keepers"))
        (laptop.top / "away").mkdir()
        for name in "ab":
            (laptop.top / name).rename(laptop.top / "away" / name)
        user.run("release()")
        fails_and_resumes(user, "#away", "mv", laptop.top / "away/a", laptop.top)
        assert files_in(out / "B002") == card


def the_whole_film_continues_on_another_disk(laptop: Laptop) -> None:
    """A browser learns that a disk is full only when a write fails."""
    if why := app.missing():
        raise Skip(why)
    film = Production(laptop.top)
    for roll in ("B002", "B003"):
        film.put(f"{roll}/CLIP/B.MXF", os.urandom(6_000_000))
        film.offload(roll, roll)
    with AppUser() as user:
        laptop.mount("-t", "tmpfs", "-o", "size=11m", "none", str(small := film.folder("small")))
        open_footage(user, film)
        user.click("save-film")
        save_to(user, small)
        user.reads("B003", "[data-outcome=no-space]")
        user.click(".main[data-does=other-disk]")
        save_to(user, second := film.folder("second"))
        assert result(user) == "saved" and os.listdir(second) == ["B003"], user.text()
        for disk, roll in ((small, "B002"), (second, "B003")):
            assert files_in(disk / roll) == files_in(laptop.top / roll)


if __name__ == "__main__":
    sys.exit(run_cases("app", [a_disk_is_full_or_pulled, the_whole_film_continues_on_another_disk]))
