#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The shoot ends, and both sides use app.html to learn whether every card is abroad (WRAP-4 to
WRAP-6). Prints TAP.

usage: test_app_wrap.py [CASE...]     with SAFELIGHT and SL_SOURCE
"""
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile

import app
import window
from app_production import World
from app_screens import AppUser, run_cases
from backup_screens import unplugged

WARNINGS = ".warning, .warning-notes, .wrong, .warn, .bad"


def clip():
    return {b"CLIP/C1.MXF": os.urandom(3000)}


class Shoot(World):
    """The kit has backed up A001, and the film's key A002. The disks in `stale` left between the
    two. The disk `a` stays on set, and `abroad` has a copy of the film's key."""

    def __init__(self, top):
        super().__init__(top, need=1)
        (top / "stick").mkdir()
        self.native("person", "words", "--way-back")
        self.native("kit", "camera", "--out=stick/set.kit", "--new-no-passphrase")
        self.native("offload", self.card("first", clip()), "--home=stick/safelight-state",
                    "--kit=stick/set.kit", "--to=camera", "--roll=A001", codes=(0, 7))
        for name in "bc":
            shutil.copytree(top / name, top / "stale" / name)
        shutil.copytree(top / "home", top / "abroad")
        shutil.copytree(top / "home", top / "only-parcels")
        self.offload("A002", clip())
        self.native("send", "--parcels=parcels")

    def interrupt_a_backup(self, roll):
        top = self.top
        os.truncate(pulled := self.card("half", clip()) / "CLIP/C1.MXF", 128 << 20)
        subprocess.run(["cc", "-D_GNU_SOURCE", "-shared", "-fPIC", "-o", top / "faults.so",
                        os.environ["SL_SOURCE"] + "/tests/story/read_faults.c"], check=True)
        fault = {"LD_PRELOAD": str(top / "faults.so"), "FAULT_CALL": "read", "FAULT_NTH": "46",
                 "FAULT_PATH": str(pulled), "FAULT_ERRNO": "19", "FAULT_LOG": os.devnull}
        assert subprocess.run(
            [os.environ["SAFELIGHT"], "--home=home", "offload", "half", "--to=camera",
             "--roll", roll], cwd=top, env=os.environ | fault, stdin=subprocess.DEVNULL,
            capture_output=True, check=False).returncode != 0


def open_keepers(page, shoot, key, *disks):
    page.again()
    page.open_film(shoot.top / key, [shoot.top / name for name in disks])
    page.place("keepers")


def make_message(page, shoot, *disks, locks=False):
    """From Keepers. The page sees each disk go and return."""
    page.click("report-disks")
    if locks:
        page.at("step-pull-disk")
        page.click("lock")
        page.click("on")
        page.click("[data-step=parcels] [data-does=next-step]")
    for name in disks:
        page.at("step-pull-disk")
        page.look("disks-pull")
        with unplugged(shoot.top / name):
            page.at("step-return-disk")
        page.gone("#at-step-return-disk")
    page.at("step-claim")
    page.look("disks-claim")
    page.click("yes")
    page.reads("with a spare copy", "#at-disks-read")
    assert page.count(WARNINGS) == 0, page.text()
    return page.text("#message")


def enter(page, shoot, key, message, disk="a"):
    open_keepers(page, shoot, key, disk)
    page.click("send-abroad")
    page.click("arrived")
    page.answer("parcels-codes", codes=message)


def answers(page, answer):
    page.has(f"#abroad[data-answer={answer}]")
    assert page.count(WARNINGS) == 0, page.text()
    page.look("abroad-" + answer)


def stale_disks_lack_a_card_that_is_named(page, shoot):
    open_keepers(page, shoot, "abroad", "stale/b", "stale/c")
    message = make_message(page, shoot, "stale/b", "stale/c", locks=True)
    enter(page, shoot, "stick", message)
    answers(page, "own-cards-only")
    page.click("member-key")
    page.choose_folders(shoot.top / "home")
    answers(page, "cards-missing")
    assert "A002" in page.text("#not-abroad") and "A001" not in page.text("#not-abroad")
    page.place("home")
    page.reads("1 of 2", "#abroad-count")
    page.look("home-abroad-count")


def carried_disks_have_every_card(page, shoot):
    open_keepers(page, shoot, "abroad", "b", "c")
    message = make_message(page, shoot, "b", "c")
    page.look("disks-read")
    enter(page, shoot, "home", message[:-9])
    page.reads("cut off", ".warning, .wrong")
    assert page.count("#abroad") == 0
    enter(page, shoot, "home", message)
    answers(page, "all-abroad")
    page.reads("claim to have unplugged", "#abroad")
    page.place("home")
    page.reads("2 of 2", "#abroad-count")
    page.gone("#looking")
    assert "Bring" not in page.text() and "plugged in:" not in page.text(), page.text()
    page.place("keepers")
    page.click("send-abroad")
    page.click("courier")
    (shoot.top / "courier").mkdir()
    page.at("parcels-outbox")
    page.choose_folders(shoot.top / "courier")
    page.reads("Every roll of this key has arrived")
    enter(page, shoot, "home", message, "b")
    page.reads("seen here", ".wrong")


def two_disks_are_filled_from_parcels(page, shoot):
    for name in "store", "x", "y":
        (shoot.top / name).mkdir()
    shoot.native("receive", "--home=only-parcels", "parcels", "store")
    page.again()
    page.open_film(shoot.top / "only-parcels", [shoot.top / "store"])
    page.has("#arrived")
    page.place("keepers")
    for old, new in ("b", "x"), ("c", "y"):
        page.click("replace")
        page.click("dead-" + old)
        page.at("new-disk")
        page.choose_folders(shoot.top / new)
        page.click("#separate")
        page.answer("new-keeper", keeper=new)
        page.has("#keeper-job[data-state=complete]")
        page.click("read")
    for does in "keeper-a", "lose", "yes", "asked", "repair":
        page.click(does)
    page.reads("The verification has ended")
    page.click("read")
    enter(page, shoot, "home", make_message(page, shoot, "x", "y"))
    answers(page, "all-abroad")


def an_unfinished_card_is_missing_until_it_is_given_up(page, shoot):
    """A later roll has its name."""
    shoot.interrupt_a_backup("B001")
    shoot.offload("B001", clip())
    with unplugged(shoot.top / "a"):
        message = shoot.native("receive", "--report", "--home=abroad", codes=(0, 6))["message_all"]
    enter(page, shoot, "home", message)
    answers(page, "cards-missing")
    page.click("[data-does^=give-up-]")
    page.reads("B001", "#at-settle-roll")
    page.click("yes")
    page.reads("B001", "#not-compared")
    page.look("abroad-given-up")


def a_late_recovery_record_and_a_second_film_keep_the_disk(page, shoot):
    top = shoot.top
    with unplugged(top / "a"):
        message = shoot.native("receive", "--report", "--home=abroad", codes=(0, 6))["message_all"]
    shoot.native("keeper", "lost", "b")
    enter(page, shoot, "home", message)
    page.reads("marked as lost", ".wrong")
    page.look("abroad-counts-lost")
    page.click("undo-loss")
    answers(page, "all-abroad")
    for place in "other", "a/short":
        (top / place).mkdir(parents=True)
    shoot.native("init", "short", "--home=short", "--need=1", "--locker=camera", "--no-passphrase",
                 f"--keeper=a={top}/a/short,device=a", f"--keeper=o={top}/other,device=o")
    enter(page, shoot, "home", message)
    page.reads("it also holds another film", "#abroad")
    assert "destroy" not in page.text("#abroad")
    page.look("abroad-other-film")
    with unplugged(top / "b"), unplugged(top / "c"):
        shoot.native("person", "new", "--home=helper", "--name=Helper", "--out=helper.card",
                     "--no-passphrase")
        shoot.native("invite", "helper.card", "--out=helper.invite")
        shoot.native("person", "accept", "--home=helper", "helper.invite", "--yes")
        shoot.native("person", "words", "--way-back", "--home=helper")
    enter(page, shoot, "home", message)
    answers(page, "no-recovery-record")
    page.reads("Update a disk", "#next-steps")


def main():
    if why := app.missing():
        print(f"1..0 # SKIP {why}")
        return 0
    checks = [window.every_screen_fits_and_speaks_every_language,
              window.axe_finds_nothing_on_any_screen]
    with tempfile.TemporaryDirectory(dir="/var/tmp") as top, AppUser() as page:
        return run_cases("app_wrap", [
            stale_disks_lack_a_card_that_is_named, carried_disks_have_every_card,
            two_disks_are_filled_from_parcels, an_unfinished_card_is_missing_until_it_is_given_up,
            a_late_recovery_record_and_a_second_film_keep_the_disk, *checks,
        ], page, Shoot(pathlib.Path(top)), short=[carried_disks_have_every_card, *checks])


if __name__ == "__main__":
    sys.exit(main())
