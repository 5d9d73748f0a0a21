#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Evenings in app.html with a kit that is out of date (NOTICE-3, NOTICE-4). Prints TAP."""
import pathlib
import sys
import tempfile

import app
from app_screens import run_cases
from backup_screens import answer_step, name_card, prove, unplug_disks
from test_app_routine import Days, copy_card, look
from test_app_shoot import Assistant
from window import axe_finds_nothing_on_any_screen, every_screen_fits_and_speaks_every_language


def after_a_seizure(top):
    (days := Days(top)).swap()
    days.native("person", "new", "--name=ed", "--out=ed.card", "--no-passphrase", home="ed")
    days.native("invite", "ed.card", "--grant=camera")
    days.native("seized", "ed")
    return days


def shards(days):
    return sorted(days.top.glob("set/*/*/f/*/*"))


def back_up_in_vain(page, days, text):
    """The card is copied without a question, and is not safe."""
    before = shards(days)
    copy_card(page, card := days.camera_card("A002"))
    answer_step(page, "next-card", "no")
    unplug_disks(page, days.disks())
    page.reads("A002", "#at-step-return-card")
    page.list_folder(card.with_suffix(".out").rename(card))
    page.reads(text, ".verdict.red")
    page.has("[data-does=open-kit]")
    assert len(shards(days)) > len(before) and page.count("[data-does=again]") == 0


def a_stolen_key_stops_the_card_until_the_crew_insists(page, top):
    days = after_a_seizure(top)
    page.open_kit(days, days.disks())
    assert page.updated_disks() == ["green"]
    page.reads("may be stolen", "#banner[data-notice=stolen]")
    look(page, "notice-stolen")
    before = shards(days)
    page.list_folder(card := days.camera_card("A002"))
    name_card(page, card, "")
    page.reads("Nothing was copied", ".verdict.red")
    page.reads("Call the film's administrator", "#tasks")
    look(page, "stopped")
    assert shards(days) == before
    page.click("anyway")
    prove(page, card, days.disks())
    page.reads("may be stolen", "#remarks")
    page.reads("Take red away", "[data-task=trip]")
    look(page, "anyway")
    days.restore_from([days.top / "taken/green"], days.cards)


def a_new_kit_beside_the_old_one_takes_the_card(page, top):
    days = after_a_seizure(top)
    days.native("kit", "camera", "--out=KIT/second.kit", "--new-passphrase-file=words",
                "--low-memory")
    page.open_kit(days, days.disks())
    page.updated_disks()
    page.gone("[data-notice]")
    page.back_up(days.camera_card("A002"), days.disks())
    days.native("restore", "camera-2/A002", "back")


def a_revoked_kit_copies_and_asks_for_a_new_kit(page, top):
    (days := Days(top)).swap()
    days.native("kit", "revoke", "first")
    page.open_kit(days, days.disks())
    page.updated_disks()
    page.place("home")
    page.reads("This kit is blocked", "#at-home #banner.amber")
    look(page, "notice-revoked")
    page.place("backup")
    back_up_in_vain(page, days, "this kit is blocked")
    look(page, "revoked")
    page.open_kit(days, days.disks())
    page.reads("again with the new kit", "#banner.red")
    page.reads("This kit is blocked", "[data-task=notice]")
    look(page, "revoked-morning")


def a_full_set_sends_the_crew_to_the_new_disks(page, top):
    days = Days(top)
    for name in ("oak", "elm", "ash"):
        (days.top / "new" / name).mkdir(parents=True)
    days.native("keeper", "add", "--new-set", "--out=new.kit", "--new-no-passphrase",
                *(f"{disk.name}={disk},device={disk.name}" for disk in days.disks("new")))
    page.open_kit(days, days.disks("new")[:2])
    page.reads("open the new kit", "#banner[data-state=unknown-disks]")
    look(page, "unknown-disks")
    page.open_kit(days, days.disks())
    page.reads("continues on new disks", "#banner[data-notice=full]")
    assert "Bring" not in page.text() and page.count("[data-task=room]") == 0, page.text()
    look(page, "notice-full")
    back_up_in_vain(page, days, "continues on new disks")
    look(page, "set-full")


def main():
    if why := app.missing():
        print(f"1..0 # SKIP {why}")
        return 0
    with tempfile.TemporaryDirectory(dir="/var/tmp") as top, Assistant() as page:
        return run_cases("app_old_kit", [
            a_stolen_key_stops_the_card_until_the_crew_insists,
            a_new_kit_beside_the_old_one_takes_the_card,
            a_revoked_kit_copies_and_asks_for_a_new_kit,
            a_full_set_sends_the_crew_to_the_new_disks,
            every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen,
        ], page, pathlib.Path(top), short=[a_stolen_key_stops_the_card_until_the_crew_insists])


if __name__ == "__main__":
    sys.exit(main())
