#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Evenings in app.html that do not go as planned: the lock, a dead battery, a dead disk, a folder
that cannot be pulled out, and a stick that cannot be written. Prints TAP.
"""
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import time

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


def project_folder(days, name="Project"):
    """Its files were saved two hours ago."""
    folder = days.top / name
    for path, size in (".~lock.cut#", 50), ("Film.prproj", 900), (HIDDEN_NAME, 800), \
            *((f"Media/take {n}.mov", 20_000) for n in range(9)):
        (folder / path).parent.mkdir(parents=True, exist_ok=True)
        (folder / path).write_bytes(os.urandom(size))
        os.utime(folder / path, (then := time.time() - 7200, then))
    return folder


def choose_folder(page, folder):
    page.list_folder(folder)
    page.has("#roll")


def save_again(path):
    path.write_bytes(os.urandom(path.stat().st_size))


def replace(path):
    (new := path.with_name("new")).write_bytes(b"new")
    new.rename(path)


def finish_folders(page, days):
    answer_step(page, "next-card", "no")
    for disk in days.disks():
        page.at("step-pull-disk")
        with unplugged(disk):
            page.at("step-return-disk")
    answer_step(page, "claim")


def the_form_shows_a_whole_folder_and_a_part_is_never_a_card(page, top):
    """PAGE-2, PAGE-20"""
    days = Days(top)
    folder = project_folder(days)
    (linked := folder / "Film.fcpbundle/Original Media").mkdir(parents=True)
    (linked / "Mother.mov").symlink_to(days.top / "words")
    (linked.parent / "Settings.plist").write_text("-")
    page.open_kit(days, days.disks())
    page.has("#folder-list")
    for event, is_busy in ("click", True), ("cancel", False):  # The dialog opens and closes.
        page.run(f"part('folder-list').dispatchEvent(new Event('{event}', {{bubbles: true}}))")
        page.settle()
        assert ("Looking into the folder" in page.text()) == is_busy
    choose_folder(page, folder)
    assert all(words in page.text("#card-names") for words in ("Film.prproj", "Files: 9", "180 kB"))
    page.reads("Film.fcpbundle", "#hidden-links")
    page.click(".subfolder:nth-child(2) > button")
    page.reads("take 8.mov", "#card-names")
    look(page, "folder")
    page.click("back")
    choose_folder(page, folder / "Media")
    assert page.count("[data-does=yes]") == 0 and page.count("[data-does=stays]") == 1
    page.has("#hidden-links")
    look(page, "subfolder")
    page.click("back")
    choose_folder(page, days.camera_card("A002"))
    assert page.count("[data-does=yes]") == 1 and page.count("#hidden-links, .subfolder") == 0
    page.click("back")
    for path in folder.rglob("take*"):
        os.utime(path, (1e9, 1e9))  # As on FAT.
    choose_folder(page, folder / "Media")
    assert page.count("#hidden-links") == 0


def a_saved_file_is_named_and_the_advice_ends_green(page, top):
    """PAGE-19. The files change before the survey, before the copy, and before the second read."""
    (days := Days(top)).swap()
    folder = project_folder(days)
    page.open_kit(days, days.disks())
    choose_folder(page, folder)
    (folder / "autosave.tmp").write_text("-")
    name_card(page, folder, "Project", "stays")
    page.reads("autosave.tmp", "#at-roll .wrong")
    look(page, "folder-gained-a-file")
    page.click("back")
    for change, name, is_late in ((save_again, "Media/take 0.mov", False),
                                  (replace, "Film.prproj", False), (save_again, HIDDEN_NAME, False),
                                  (os.remove, "autosave.tmp", False),
                                  (save_again, "Film.prproj", True),
                                  (os.remove, ".~lock.cut#", True)):
        choose_folder(page, folder)
        if not is_late:
            change(folder / name)
        name_card(page, folder, "Project", "folder" if is_late else "stays")
        if is_late:
            page.at("step-pull-card")
            change(folder / name)
            answer_step(page, "pull-card", "stays")
        page.reads(name, "#reasons")
        page.reads("A file was changed", ".verdict.red")
        assert not re.search("reader|tape|format", page.text()), page.text()
        if change is replace:
            look(page, "folder-changed")
        page.click("again")
    choose_folder(page, folder)
    name_card(page, folder, "", "stays", clicks_steps=False)
    finish_folders(page, days)
    page.reads("Kept: Project", ".verdict.green")
    assert kit_status(days)["unfinished"] == 0
    page.updated_disks()
    page.place("home")
    page.settle()
    assert page.count(".red") == 0, page.text()
    page.click("switch-key")
    page.click("other-key")
    page.choose_folders(days.top / "KEY")
    page.has("#at-home #card-table")
    page.settle()
    assert page.count(".red") == 0, page.text()
    look(page, "home-after-changes")
    # The two backups that failed in their second read have left complete rolls of that name.
    days.restore_from([days.top / "taken/green"], [folder.rename(days.top / "Project~3")])


def a_read_error_is_not_called_a_change(page, top):
    """Only the reads fail, also those of a file that a handle hides."""
    days = Days(top)
    card = days.camera_card("A002")
    for name in HIDDEN_NAME, "take.wav":
        (card / name).write_bytes(os.urandom(900))
    damage = app_scanner.rule("arrayBuffer", r"\.wav$", times=10000, ms=5000)
    page.open_kit(days, days.disks(),
                  f"{app_scanner.SCRIPT}; scannerRules = [{json.dumps(damage)}]")
    choose_folder(page, card)
    name_card(page, card, "")
    page.reads(f"{HIDDEN_NAME} cannot be read", "#reasons")
    page.reads("another reader", "#tasks")
    assert "changed" not in page.text() and not page.filled()


def folders_and_cards_come_in_any_order(page, top):
    """A folder is first. Another changes, and is tried again under its name in the same evening."""
    (days := Days(top)).swap()
    cards = [days.camera_card(name) for name in ("A002", "A003")]
    folders = [project_folder(days, name) for name in ("SCRIPT", "EDIT")]
    page.open_kit(days, days.disks())
    for folder, card in zip(folders, cards):
        if folder.name == "EDIT":
            choose_folder(page, folder)
            save_again(folder / HIDDEN_NAME)
            name_card(page, folder, "EDIT", "stays")
            page.reads(HIDDEN_NAME, "#at-step-next-card .wrong")
            look(page, "folder-changed-in-evening")
        choose_folder(page, folder)
        name_card(page, folder, folder.name, "stays", clicks_steps=False)
        page.at("step-next-card")
        copy_card(page, card)
    finish_folders(page, days)
    for card in cards:
        page.reads(card.name, "#at-step-return-card .order")
        page.list_folder(put_back(card))
    page.reads("Safe to format: A002, A003", ".verdict.green")
    page.reads("Kept: SCRIPT, EDIT", ".verdict.green")
    assert kit_status(days)["unfinished"] == 0


def a_changed_stick_is_named_when_it_returns(page, top):
    days = Days(top)
    stick = project_folder(days)
    page.open_kit(days, days.disks())
    choose_folder(page, stick)
    name_card(page, stick, "Project", "folder", clicks_steps=False)
    page.at("step-pull-card")
    save_again(stick / "Film.prproj")
    with unplugged(stick):
        finish_folders(page, days)
        page.at("step-return-card")
    page.list_folder(stick)
    page.reads("Film.prproj was changed", "#at-step-return-card")
    look(page, "stick-changed")


def a_folder_larger_than_the_disks_is_refused_and_a_part_fits(page, top):
    """SHOOT-10"""
    (days := Days(top)).swap()
    folder = project_folder(days)
    with open(folder / "interview.mov", "wb") as large:
        large.truncate(5 << 30)
    page.open_kit(days, days.disks())
    page.updated_disks()
    page.state_sizes("4 GB")
    shards = sorted(days.top.glob("set/*/*/f/*/*"))
    choose_folder(page, folder)
    name_card(page, folder, "Project", "stays")
    page.reads("no room for this folder", ".verdict.red")
    page.settle()
    look(page, "folder-too-large")
    assert sorted(days.top.glob("set/*/*/f/*/*")) == shards and "full" not in page.text()
    page.click("again")
    choose_folder(page, folder / "Media")
    assert page.count("[data-does=yes]") == 0
    name_card(page, folder / "Media", "Media", "stays", clicks_steps=False)
    finish_folders(page, days)
    page.reads("Kept: Media", ".verdict.green")


def a_part_of_a_refused_next_folder_is_never_a_card(page, top):
    """Also after the lock, and after the form of another card."""
    (days := Days(top)).swap()
    folder = project_folder(days)
    with open(folder / "interview.mov", "wb") as large:
        large.truncate(5 << 30)
    page.open_kit(days, days.disks())
    page.updated_disks()
    page.state_sizes("4 GB")
    copy_card(page, days.camera_card("A002"))
    choose_folder(page, folder)
    name_card(page, folder, "Project", "stays")
    page.at("step-next-card")
    page.reads("Not backed up", "#at-step-next-card .wrong")
    refusal = page.text("#at-step-next-card .wrong")
    page.run("host.post('/lock', {}).then(poll)")
    page.at("locked")
    for source, is_card in (folder / "Media", 0), (days.camera_card("A003"), 1), \
            (folder / "Media", 0):
        choose_folder(page, source)
        assert page.count("[data-does=yes]") == is_card, page.text()
        page.click("back")
    assert "a folder inside it" in refusal and "card" not in refusal, refusal
    page.reads("Do not format yet: A002.", "#not-yet")


def small_files_are_progress_and_a_real_stall_is_named(page, top):
    """The files fill less than one pack. Each takes 0.1 s, also in a run, and one takes 14 s."""
    (days := Days(top)).swap()
    (folder := days.top / "Letters").mkdir()
    for n in range(160):
        (folder / f"{n:03}.txt").write_bytes(os.urandom(2000))
    slow_reads = """{
        const read = Blob.prototype.arrayBuffer;
        Blob.prototype.arrayBuffer = async function () {
            const bytes = await read.call(this), files = bytes.byteLength / 2000;
            const ms = bytes.byteLength === 2001 ? 14000 : Number.isInteger(files) && files * 100;
            if (ms)
                await new Promise((go) => setTimeout(go, ms));
            return bytes;
        };
    }"""
    (folder / "later").mkdir()  # A run of files ends with its folder.
    (folder / "later/stuck.txt").write_bytes(os.urandom(2001))
    page.open_kit(days, days.disks(),
                  f"part('engine-worker').firstChild.insertData(0, {json.dumps(slow_reads)})")
    page.updated_disks()
    choose_folder(page, folder)
    name_card(page, folder, "Letters", "stays", clicks_steps=False)
    page.has("#at-copying")
    page.reads("not responding")
    assert "320 kB of 322 kB" in (stalled := page.text()), stalled
    assert not re.search("slow|reader|format|the card is", stalled), stalled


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
            the_form_shows_a_whole_folder_and_a_part_is_never_a_card,
            a_saved_file_is_named_and_the_advice_ends_green, a_read_error_is_not_called_a_change,
            folders_and_cards_come_in_any_order, a_changed_stick_is_named_when_it_returns,
            a_folder_larger_than_the_disks_is_refused_and_a_part_fits,
            a_part_of_a_refused_next_folder_is_never_a_card,
            small_files_are_progress_and_a_real_stall_is_named,
            a_card_that_gained_a_hidden_name_is_not_safe,
            the_kit_remembers_the_language_and_the_proxy_clips,
            a_stick_that_cannot_be_written_opens_and_restores,
            every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen,
        ], page, pathlib.Path(top), short=[
            three_cards_and_a_returned_disk_need_one_passphrase,
            the_form_shows_a_whole_folder_and_a_part_is_never_a_card])


if __name__ == "__main__":
    sys.exit(main())
