#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Evenings in app.html that do not go as planned: the lock, a dead battery, a dead disk, a folder
that cannot be pulled out, and a stick that cannot be written. Prints TAP.
"""
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile

import app
import app_scanner
from app_screens import run_cases
from backup_screens import answer_step, name_card, unplug_disks, unplugged
from laptop import SAFELIGHT
from test_app_routine import KIT, Days, back_up, copy_card, home, look
from test_app_shoot import Assistant
from window import axe_finds_nothing_on_any_screen, every_screen_fits_and_speaks_every_language

HIDDEN_NAME = "ضبط\u200cشده.wav"  # A folder's handle does not list it.


def second_evening(page, top):
    """Green has come back, and is not updated yet."""
    (days := Days(top)).swap()
    page.open_kit(days, [days.top / "set/red"])
    return days


def kit_status(days):
    return json.loads(subprocess.run(
        [SAFELIGHT, "--json", "--home=KIT/safelight-state", "status", *KIT], cwd=days.top,
        capture_output=True, check=False).stdout)


def put_back(card):
    return card.with_suffix(".out").rename(card)


def three_cards_and_a_returned_disk_need_one_passphrase(page, top):
    """The cards share one reader. The page is locked from the first copy on, so only the backup
    itself can update green."""
    (days := Days(top)).swap()
    cards, reader = [days.camera_card(f"A00{n}") for n in (2, 3, 4)], days.top / "Untitled"
    page.clicks = 0
    page.open_kit(days, days.disks(), "host.mayWriteUnasked = async () => false")
    for card in cards:
        page.at("card")
        page.list_folder(card.rename(reader))
        name_card(page, reader, "", clicks_steps=False)
        page.at("step-pull-card")
        page.run("host.post('/lock', {}).then(poll)")
        reader.rename(card)
        page.at("step-next-card")
    look(page, "next-card")
    answer_step(page, "next-card", "no")
    unplug_disks(page, days.disks())
    for card in cards:
        page.reads(card.name, "#at-step-return-card")
        page.list_folder(card.rename(reader))
        page.has(f"#evening .green[data-roll={card.name}], .verdict.green")
        reader.rename(card)
    page.reads("Take red away. Bring blue back.", "#at-locked #tasks > :last-child")
    page.reads("green", "[data-task=updated]")
    print(f"# clicks: {page.clicks}, {page.asked()}")
    assert page.clicks <= 17 and page.asked() == (10, 10)
    assert page.run("openKeyState().key") is None and page.count("[data-task=unlock]") == 0
    look(page, "locked-result")
    days.restore_from([days.top / "taken/green"], days.cards)


def a_stopped_backup_is_given_up_and_home_ends_green(page, top):
    """The battery dies twice. The first card gets one more clip, and the second is lost."""
    (days := Days(top)).swap()
    first, second = days.camera_card("A002"), days.camera_card("A003")
    for card in first, second:
        page.open_kit(days, days.disks())
        copy_card(page, card)
    page.open_kit(days, days.disks())
    page.size(1366, 650)
    page.reads("Do not format 2 cards", "#banner.red")
    page.shows("Choose the card", "button")
    assert page.count(".banner, .stripe") == 1
    look(page, "two-stopped")
    older, newer = kit_status(days)["unfinished_times"]
    page.click("[data-task=unfinished]:nth-child(2) [data-does=give-up-backup]")
    page.at("give-up-backup")
    look(page, "give-up")
    page.click("yes")
    page.reads("whose backup stopped today", "#banner.red")
    assert kit_status(days)["unfinished_times"] == [older] and older < newer
    (put_back(first) / "PRIVATE/M4ROOT/CLIP/A002C003_270103AB.MP4").write_bytes(os.urandom(9000))
    back_up(page, days, first)
    page.reads("Safe to format: A002", ".verdict.red .group")
    look(page, "safe-and-stopped")
    page.click("[data-task=unfinished] [data-does=give-up-backup]")
    page.click("yes")
    page.reads("Format A002", "#tasks")
    assert page.filled() == {"green"} and "not safe" not in page.text()
    page.carry_disks(days)
    page.open_kit(days, days.disks())
    page.updated_disks()
    assert kit_status(days)["unfinished"] == 0
    home(page, "kept")
    assert page.filled() == {"green"} and "not finished" not in page.text()


def giving_up_a_card_keeps_another_of_the_same_name(page, top):
    (days := Days(top)).swap()
    first, second = days.camera_card("A002"), days.camera_card("A003")
    page.open_kit(days, days.disks())
    copy_card(page, first)
    (older,) = kit_status(days)["unfinished_times"]
    page.open_kit(days, days.disks())
    page.at("card")
    page.list_folder(second)
    name_card(page, second, "A002")
    answer_step(page, "pull-card", "give-up")
    page.at("not-safe")
    page.place("home")
    page.click("give-up-A002")
    page.click("no")
    page.click("give-up-A002")
    page.click("yes")
    page.reads("whose backup stopped today", "#banner.red h2")
    assert kit_status(days)["unfinished_times"] == [older]


def one_disk_gets_a_copy_and_the_same_roll_is_finished_later(page, top):
    days = second_evening(page, top)
    card = days.camera_card("A002")
    for is_plugged_in in False, True:
        page.list_folder(card)
        with unplugged(days.top / ("safe" if is_plugged_in else "set")):
            name_card(page, card, "")
            page.at("step-connect")
            look(page, "connect")
            answer_step(page, "connect", "no")
            page.reads("A safe card needs 2 disks" if is_plugged_in else "Nothing was copied",
                       ".verdict.red")
            look(page, "one-disk" if is_plugged_in else "no-disk")
        page.click("again")
    days.restore_from([days.top / "taken/red"], [card])
    shards = sorted((days.top / "set/red").glob("*/f/*/*"))
    page.open_kit(days, days.disks())
    back_up(page, days, card)
    assert page.text(".verdict.green h2") == "Safe to format: A002"
    assert sorted((days.top / "set/red").glob("*/f/*/*")) == shards
    assert len(kit_status(days)["copies"]["cards"]) == 2
    days.restore_from([days.top / "taken/green"], days.cards)


def a_folder_on_the_laptop_is_kept_beside_a_card(page, top):
    """It is first taken for a stick. A second folder is called local at once."""
    (days := Days(top)).swap()
    card, folders = days.camera_card("A002"), [days.top / name for name in ("SCRIPT", "EDIT")]
    for folder in folders:
        folder.mkdir()
        (folder / HIDDEN_NAME).write_bytes(os.urandom(3000))
        (folder / "notes.txt").write_text(folder.name)
    page.open_kit(days, days.disks())
    copy_card(page, card)
    for folder, answer in zip(folders, ("folder", "stays")):
        page.at("step-next-card")
        page.list_folder(folder)
        name_card(page, folder, folder.name, answer, clicks_steps=False)
        if answer == "folder":
            answer_step(page, "pull-card", "stays")
    answer_step(page, "next-card", "no")
    unplug_disks(page, days.disks())
    page.reads("A002", "#at-step-return-card")
    page.list_folder(put_back(card))
    page.reads("Kept: SCRIPT, EDIT", ".verdict.green")
    page.reads("read twice where it is", "#remarks")
    page.reads("Format only A002", "#tasks")
    look(page, "kept")
    days.restore_from([days.top / "taken/green"], folders)


def a_card_that_gained_a_hidden_name_is_not_safe(page, top):
    """PAGE-7, and PAGE-15: a "no" repeats the disks."""
    (days := Days(top)).swap()
    page.open_kit(days, days.disks())
    copy_card(page, card := days.camera_card("A002"))
    answer_step(page, "next-card", "no")
    for disk in days.disks():
        page.at("step-pull-disk")
        with unplugged(disk):
            page.at("step-return-disk")
    page.at("step-claim")
    look(page, "claim")
    answer_step(page, "claim", "no")
    unplug_disks(page, days.disks())
    (put_back(card) / HIDDEN_NAME).write_bytes(b"new")
    assert page.run(f"Array.fromAsync({page.handle_of(card)}.keys())") == ["PRIVATE"]
    page.list_folder(card)
    page.reads("its files have changed", "#at-step-return-card .wrong")


def the_kit_remembers_the_language_and_the_proxy_clips(page, top):
    (days := Days(top)).swap()
    card, settings = days.camera_card("A002"), days.top / "KIT/safelight-state/screens.json"
    clip = next(card.rglob("*.MP4"))
    shutil.copy(pathlib.Path(os.environ["SL_SOURCE"], "page/app/practice/clips/dawn.mp4"), clip)

    def is_ticked():
        page.open_kit(days, days.disks())
        page.list_folder(card)
        page.has(".proxy-choice input")
        return page.count(".proxy-choice input:checked") == 1

    assert not is_ticked()
    days.kit("send", "--parcels=first-parcels")
    assert is_ticked() and not settings.exists()
    stick = days.top / "KIT"
    unplugged = stick.rename(stick.with_suffix(".out"))
    stick.mkdir()  # Another disk has taken the stick's path, and must stay empty.
    page.click(".proxy-choice input")
    page.speak("fa")
    page.wait("document.documentElement.lang === 'fa'")
    page.settle()
    page.settle()
    stick.rmdir()
    unplugged.rename(stick)
    page.settle()
    page.settle()
    assert not is_ticked() and page.run("document.documentElement.lang") == "fa"
    settings.write_text('{"language": "../x", "proxies": ')
    assert is_ticked() and page.run("document.documentElement.lang") == "en"


def a_stick_that_cannot_be_written_opens_and_restores(page, top):
    for error in "NoModificationAllowedError", "InvalidStateError", "QuotaExceededError":
        days = Days(top)
        refusal = app_scanner.rule("create", "^(KEY|KIT)/", error=error, times=10000, ms=5000)
        page.open_kit(days, days.disks(),
                      f"{app_scanner.SCRIPT}; scannerRules = [{json.dumps(refusal)}]")
        home(page, "overdue")
        page.click("switch-key")
        page.click("other-key")
        page.choose_folders(days.top / "KEY")
        page.has("#at-home #card-table")
        page.place("footage")
        page.click("save-film")
        (out := days.top / "out").mkdir()
        page.choose_folders(out)
        page.at("film-saved")
        assert len(list(out.rglob("*.MP4"))) == 2, page.text()


def main():
    if why := app.missing():
        print(f"1..0 # SKIP {why}")
        return 0
    with tempfile.TemporaryDirectory(dir="/var/tmp") as top, Assistant() as page:
        return run_cases("app_mishaps", [
            three_cards_and_a_returned_disk_need_one_passphrase,
            a_stopped_backup_is_given_up_and_home_ends_green,
            giving_up_a_card_keeps_another_of_the_same_name,
            one_disk_gets_a_copy_and_the_same_roll_is_finished_later,
            a_folder_on_the_laptop_is_kept_beside_a_card,
            a_card_that_gained_a_hidden_name_is_not_safe,
            the_kit_remembers_the_language_and_the_proxy_clips,
            a_stick_that_cannot_be_written_opens_and_restores,
            every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen,
        ], page, pathlib.Path(top), short=[three_cards_and_a_returned_disk_need_one_passphrase])


if __name__ == "__main__":
    sys.exit(main())
