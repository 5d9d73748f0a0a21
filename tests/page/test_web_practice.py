#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Practice with sample footage, in the app and in the window. Prints TAP."""
import sys

import app
from app_screens import AppUser
from backup_screens import answer_step
from laptop import PATIENCE, run_cases, until
from raid_screens import at_step, fates, report_taken
from setup_screens import choose_passphrase
from short_form import SHORT_FORM
from window import (Window, axe_finds_nothing_on_any_screen,
                    every_screen_fits_and_speaks_every_language)


def look(page, name):
    page.has("#practice")
    if page.run("document.dir") != "rtl" and (not SHORT_FORM or name == "unplug"):
        page.look("practice-" + name)


def choose(page, disk):
    page.click("choose-folder")
    page.click("practice-" + disk)
    page.gone("dialog")
    page.gone("[aria-busy=true]")


def back_up(page, rolls, disks=2):
    for roll in rolls:
        page.at("card")
        choose(page, roll)
        page.has(f"#roll[value={roll}]")  # The name comes from the clips.
        page.click("yes")
        page.click("practice-" + roll)
        page.at("step-pull-card")
        if roll == "A002":
            look(page, "unplug")
        page.click(".device [data-does=practice-unplug]")
        page.at("step-next-card")
    answer_step(page, "next-card", "no")
    for _ in range(disks):
        page.click(".device [data-does=practice-unplug]")
        page.click(".device [data-does=practice-plug]")
    answer_step(page, "claim")
    for roll in rolls:
        page.at("step-return-card")
        choose(page, roll)
        page.has(".verdict.green" if roll == rolls[-1] else "#evening .green")


def two_days(page):
    """Ends when the raid is offered. DISK-2 has the first day, and is in the safe place."""
    page.has("#banner[data-state]")
    look(page, "home")
    page.click("#at-home [data-does=practice-kit].main")
    page.at("backup")
    assert page.count("[data-does=place-footage]") == 0
    back_up(page, ["A001", "A002"])
    page.has("[data-lesson=swap]")
    page.has("[data-task=trip] .hands")
    assert page.count("#remarks") == 0, page.text()
    look(page, "verdict")
    page.click("practice-carry")
    page.click("more-disks")
    choose(page, "DISK-3")
    page.click("continue")
    page.reads("DISK-3", "[data-task=updated]")
    look(page, "second-day")
    page.click("lock")
    page.at("locked")
    page.has("[data-lesson=second-day]")
    page.click("on")
    back_up(page, ["A003"])


def save_after_the_raid(page):
    page.click("practice-raid")
    page.at("start")
    look(page, "raid")
    page.click("lost-or-taken")
    page.click("raided")
    choose(page, "KEY")
    page.at("choose-keepers")
    page.click("choose-folder")
    page.has("dialog")
    assert "DISK-1" not in page.text("dialog") and "DISK-3" not in page.text("dialog")
    page.click("practice-DISK-2")
    page.click("continue")
    at_step(page, "taken")
    assert fates(page)["here"] == ["A001", "A002"]
    page.click("save-film")
    choose(page, "EDITOR")
    page.has("[data-lesson=rebuild]")
    page.click("#at-film-saved .main")


def rebuild(page):
    page.click("what-was-taken")
    report_taken(page, "DISK-1", "DISK-3", "practice")
    page.click("asked")
    page.at("confirm-seizure")
    page.click("yes")
    for disk in "DISK-4", "DISK-5":
        page.click("new-disk")
        choose(page, disk)
        page.click("#separate")
        page.answer("new-keeper")
        page.has("#at-raid-path [data-state=complete]")
        page.click("read")
    page.click("new-kit")
    page.answer("kit-name", name="second")
    page.click("stick")
    choose(page, "NEW-KIT")
    passphrase = choose_passphrase(page, "kit-passphrase")
    page.at("kit-made")
    page.click("continue")
    page.click("back-up")
    page.answer("passphrase", passphrase=passphrase)
    back_up(page, ["A004"], 3)
    page.has("[data-lesson=done]")


def the_whole_story_in_persian(_laptop):
    with AppUser() as page:
        page.click("language-fa")
        reload_with(page, "practice")
        two_days(page)
        save_after_the_raid(page)
        rebuild(page)


def two_days_a_swap_and_a_raid(laptop):
    window = Window(laptop, "--practice")
    two_days(window)
    save_after_the_raid(window)
    window.place("footage")
    window.has("[data-does=clip] canvas", 6)
    assert window.run("""document.querySelector("[data-does=clip] canvas").getContext("2d")
        .getImageData(319, 179, 1, 1).data[3]""") == 255, "the frame does not fill its tile"
    window.click("clip")
    window.reads("06:12:40:00")
    until(lambda: window.run("document.querySelector('video')?.videoWidth") == 640, window.text)
    look(window, "footage")
    assert window.run("origin") == "null" and not laptop.home.exists()
    window.run("window.close = () => {}")
    window.click("practice-leave")
    window.at("practice-over")
    window.close()
    assert window.verb.wait(PATIENCE) == 0


def reload_with(page, button):
    page.run("window.stale = true")
    page.click(button)
    until(page.is_new)


def practice_in_the_app_cannot_reach_a_real_folder(laptop):
    laptop.found()
    with AppUser(online=True) as page:
        page.click("open-film")
        page.choose_folders(laptop.top / "maker")
        page.at("choose-keepers")
        page.click("lock")
        page.click("start")
        page.click("language-fa")
        reload_with(page, "practice")
        page.at("home")
        assert page.run("document.dir") == "rtl"
        page.speak("en")
        page.has("#banner")
        assert page.count("[data-does=practice-kit].main") == 1, page.text()
        page.click("switch-key")
        page.click("other-key")
        page.drop([laptop.top / "maker"])
        page.reads("Practice cannot open or save real files", "dialog")
        page.click("practice-close")
        real = page.listing_of(laptop.top / "maker")
        refusal = page.run(f"try {{ setFolder('x', {{files: {real}}}) }} catch (e) {{ e.message }}")
        assert refusal == "practice cannot use a real folder or file"
        assert page.run("world.keys.map((key) => key.name)") == ["practice", "practice.kit"]
        reload_with(page, "practice-leave")
        page.at("start")
        assert page.count("#practice") == 0 and page.run("world.disks.length") == 0
        page.run("location.hash = 'practice'")
        page.again("window.Worker = function () { throw new Error('no memory'); }")
        page.at("practice-failed")


def start_in_the_window_opens_practice_beside_it(laptop):
    window = Window(laptop)
    window.click("practice")
    until(lambda: any("/practice/" in one["url"] and one["title"] == "Safelight"
                      for one in window.call("Target.getTargets")["targetInfos"]))
    window.at("start")


def a_browser_that_never_shows_practice_is_an_error(laptop):
    laptop.break_browsers()
    answer = laptop.say("", "web", "--practice", exits=1)
    assert "exited before it showed the window" in answer["error"]


if why := app.missing():
    print(f"1..0 # SKIP {why}")
    sys.exit(0)
sys.exit(run_cases("practice", [
    two_days_a_swap_and_a_raid, *[the_whole_story_in_persian] * (not SHORT_FORM),
    practice_in_the_app_cannot_reach_a_real_folder, start_in_the_window_opens_practice_beside_it,
    a_browser_that_never_shows_practice_is_an_error,
    every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen]))
