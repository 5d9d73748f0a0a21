#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Practice with sample footage, in the app and in the window. Prints TAP."""
import sys

import app
from app_screens import AppUser
from backup_screens import answer_step
from laptop import PATIENCE, run_cases, until
from window import (Window, axe_finds_nothing_on_any_screen,
                    every_screen_fits_and_speaks_every_language)


def look(page, name):
    page.shows("Practice", "#practice")
    page.look("practice-" + name)


def back_up_the_sample(page):
    page.place("backup")
    page.click("choose-folder")
    page.click("practice-SAMPLE")
    page.answer("roll", roll="A001")
    page.click("practice-SAMPLE")
    answer_step(page, "source")
    answer_step(page, "pull-card")  # The command sees that the card is still there.
    page.has("#at-step-pull-card .wrong")
    look(page, "unplug")
    page.click("practice-unplug")
    answer_step(page, "pull-card")
    for _ in range(3):
        page.click("practice-unplug")
        answer_step(page, "pull-disk")
        page.click("practice-plug")
    page.at("step-return-card")
    page.click("practice-plug")
    page.click("choose-folder")
    page.click("practice-SAMPLE")
    page.has(".verdict.amber")
    page.gone("#at-making-proxies")


def a_card_is_backed_up_a_disk_is_lost_and_the_film_comes_back(laptop):
    window = Window(laptop, "--practice")
    window.at("home")
    back_up_the_sample(window)
    look(window, "verdict")
    window.click("practice-lose")
    window.has("#keeper-tasks")
    look(window, "keepers")
    window.click("lock")
    window.at("locked")
    window.shows("DISK-2 is lost", "#practice")
    window.click("on")
    window.click("key-0")
    window.at("backup")
    window.click("practice-footage")
    window.has("[data-does=clip] canvas", 3)
    assert window.run("""document.querySelector("[data-does=clip] canvas").getContext("2d")
        .getImageData(319, 179, 1, 1).data[3]""") == 255, "the frame does not fill its tile"
    window.click("clip")
    window.reads("06:12:40:00")
    until(lambda: window.run("document.querySelector('video')?.videoWidth") == 640, window.text)
    look(window, "footage")
    window.click("save-roll-A001")
    window.click("choose-folder")
    window.has("dialog")
    assert "DISK-1" in window.text("dialog") and "DISK-2" not in window.text("dialog")
    window.click("practice-EDITOR")
    window.has("[data-lesson=done]")
    window.place("home")
    window.reads("A001", "#at-home")
    look(window, "home")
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
        page.drop_folders(laptop.top / "maker")
        page.at("choose-keepers")
        page.click("lock")
        page.click("start")
        page.click("language-fa")
        reload_with(page, "practice")
        page.at("home")
        assert page.run("document.dir") == "rtl"
        page.speak("en")
        page.has("#risk-disk")
        assert page.count("[data-does=choose-card].main") == 1, page.text()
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
    a_card_is_backed_up_a_disk_is_lost_and_the_film_comes_back,
    practice_in_the_app_cannot_reach_a_real_folder, start_in_the_window_opens_practice_beside_it,
    a_browser_that_never_shows_practice_is_an_error,
    every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen]))
