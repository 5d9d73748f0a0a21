#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the team's screen does differently in app.html, in a real Chromium. test_web_team.py tests
the rest. Prints TAP.

usage: test_app_team.py     with SAFELIGHT and SL_SOURCE
"""
from __future__ import annotations

import pathlib
import sys
import tempfile

import app
from app_screens import AppUser, run_cases
from people_screens import PASSPHRASE, Steps
from test_app_people import Film
from window import every_screen_fits_and_speaks_every_language


class QuickSteps(Steps):
    """The window's test looks at the screens."""

    def at(self, screen: str, name: str = "") -> None:
        self.user.has(f"#at-{screen}")


def a_seizure_a_new_disk_and_a_new_kit(film: Film) -> None:
    """The native program then uses the kit, and restores its roll from the new disk alone."""
    steps, user = film.steps, film.user
    film.run("maker", "init", "film", *film.new_keepers(), "--need=1", "--locker=camera",
             "--no-passphrase")
    film.newcomer("person", "ed")
    film.run("maker", "invite", "ed.card", "--grant=camera")
    editor = film.run("maker", "person", "list")["people"][1]
    user.again()
    user.click("theTeam")
    steps.at("key")
    user.drop_folders(film.stick("maker"))
    steps.click("team", "keepers")
    user.drop_folders(film.top / "keepers")
    user.click("continue")
    steps.click("team", f"revoke-{editor['key']}")
    steps.click("revoke-why", "taken")
    steps.click("confirm-seizure", "yes")
    steps.click("seizure-steps", "read")
    steps.click("team", "make-kit")
    steps.answer("kit-name", name="sara")
    steps.click("kit-place", "stick")
    steps.at("kit-stick")
    user.drop_folders(film.stick("sara"))
    steps.answer("kit-passphrase", first=PASSPHRASE, twice=PASSPHRASE)
    steps.click("kit-made")
    steps.at("team")
    assert user.count("[data-does=add-server]") == 0
    film.run("crew", "offload", "--kit", film.stick("sara") / "sara.kit", "--to=camera",
             "--passphrase-file=passphrase", "--roll=A1", "card")
    assert [one["locker"] for one in film.run("maker", "status")["rolls"]] == ["camera-2"]
    user.click("add-disk")
    steps.at("new-disk")
    user.drop_folders(film.stick("BLUE"))
    steps.confirm("new-keeper")
    user.reads("A browser cannot verify this copy.")
    steps.click("keeper-filled")
    user.reads("disk — connected", "#keeper-2")
    user.reads("cannot write to BLUE")
    film.run("maker", "keeper", "move", "BLUE", film.stick("BLUE"))  # it is not a mounted disk
    (film.top / "keepers").rename(film.top / "away")
    film.run("maker", "restore", "camera-2/A1", "back")
    assert next(film.top.glob("back/**/C1.MXF")).read_bytes() == film.clip.read_bytes()


def a_member_updates_a_disk_that_was_away(film: Film) -> None:
    """From one other disk. The native program then restores from the updated disk alone."""
    user, disks = film.user, {name: film.stick(name) for name in ("red", "grey", "green")}
    film.run("director", "init", "shoot", "--need=1", "--locker=camera", "--no-passphrase",
             *(f"--keeper={name}={disk},device={name}" for name, disk in disks.items()))
    film.newcomer("person", "runner")
    film.run("director", "invite", "runner.card")
    film.run("runner", "person", "accept", "runner.invite", "--yes")
    film.run("director", "kit", "camera", "--out=set.kit", "--new-no-passphrase")
    green = disks["green"].rename(film.top / "green")
    film.run("set", "offload", "--kit=set.kit", "--to=camera", "--roll=A2", "card",
             "--without=green")  # as the app does for an absent disk
    user.again()
    user.click("updateDiskInApp")
    user.drop_folders(green)
    user.click("continue")
    user.at("key")
    user.drop_folders(film.stick("runner"))
    user.reads("Too few keepers are reachable", "#at-update-disk")
    user.click("keepers")
    user.drop_folders(disks["grey"])
    user.click("continue")
    user.reads("some data is missing", "[data-does=update-green]")
    user.look("update-disk")
    user.click("update-green")
    user.reads("The disk is up to date", "h1")
    user.reads("no spare keeper", "#warnings")
    user.look("updated-disk")
    user.click("read")
    user.at("first")
    for name in ("red", "grey"):
        disks[name].rename(film.top / name)
    green.rename(disks["green"])
    film.run("director", "restore", "camera/A2", "updated")
    assert next(film.top.glob("updated/**/C1.MXF")).read_bytes() == film.clip.read_bytes()


def main() -> int:
    """Needs the built page."""
    if why := app.missing():
        print(f"1..0 # SKIP {why}")
        return 0
    with tempfile.TemporaryDirectory(dir="/var/tmp") as top, AppUser() as user:
        return run_cases("team", [a_seizure_a_new_disk_and_a_new_kit,
                                  a_member_updates_a_disk_that_was_away,
                                  every_screen_fits_and_speaks_every_language],
                         Film(pathlib.Path(top), user, QuickSteps))


if __name__ == "__main__":
    sys.exit(main())
