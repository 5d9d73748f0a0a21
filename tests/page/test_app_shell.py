#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Start, "Open my film", the side bar and the lock, in the app. Prints TAP."""
import pathlib
import re
import sys
import tempfile

import app
from app_production import KEEPERS, World
from app_screens import AppUser, run_cases
from window import axe_finds_nothing_on_any_screen, every_screen_fits_and_speaks_every_language

FILM, PASSPHRASE = "SaltRoad", "orbit velvet maple candle harbor river"


def a_kit_opens_three_places_and_the_lock_forgets_it(world):
    stick = world.top / "stick"
    stick.mkdir()
    (world.top / "words").write_text(PASSPHRASE)
    world.native("kit", "camera", "--out", stick / "set.kit", "--new-passphrase-file=words")
    with AppUser() as page:
        page.at("start")
        page.look("start")
        assert re.search(r"Safelight [\d.]+ \([0-9a-f]{12}(-dirty)?\)", page.text(".start-notes"))
        page.click("open-film")
        page.choose_folders(world.top / "out")
        page.reads("No key was found in out", ".wrong")
        page.look("key")
        page.choose_folders(stick)
        page.answer("passphrase", passphrase="wrong")
        page.reads("That passphrase is wrong", ".wrong")
        page.look("passphrase")
        page.click("show-passphrase")
        assert page.attribute("#passphrase", "type") == "text"
        page.answer("passphrase", passphrase=PASSPHRASE)
        page.at("choose-keepers")
        page.choose_folders(*(world.top / name for name in KEEPERS))
        page.look("choose-keepers")
        page.click("continue")
        assert page.text("#places").split("\n") == ["Home", "Back up", "Keepers"]
        for place in ("home", "keepers"):
            page.place(place)
            page.at(place)
            page.gone("#looking")
            assert FILM not in page.text("body")
        page.click("lock")
        page.at("locked")
        page.look("locked")
        page.click("on")
        assert page.attribute("#passphrase", "type") == "password"


def opening_a_kit_forgets_the_passphrase_of_a_member(world):
    stick = world.top / "crew"
    stick.mkdir()
    (world.top / "words").write_text(PASSPHRASE)
    world.native("kit", "camera", "--out", stick / "crew.kit", "--new-no-passphrase")
    world.native("home", "abroad", "--out=copy", "--new-passphrase-file=words")
    with AppUser() as page:
        page.open_film(world.top / "copy", [world.top / name for name in KEEPERS], PASSPHRASE)
        page.click("switch-key")
        page.click("other-key")
        page.choose_folders(stick)
        page.at("backup")
        page.click("switch-key")
        page.click("key-1")
        assert page.screen() == "passphrase"


def android_is_sent_to_a_computer_and_gets_no_folder_to_write(world):
    """Also with "Desktop site". A laptop with an ARM processor is not taken for a phone."""
    with AppUser() as page:
        def start_film(system, platform, script=""):
            page.call("Emulation.setUserAgentOverride", platform=platform,
                      userAgent=f"Mozilla/5.0 ({system}) AppleWebKit/537.36 Chrome/140.0.0.0")
            page.again(script)
            page.click("new-film")
            return page.screen()

        assert start_film("X11; Linux aarch64", "Linux aarch64") != "use-chrome"
        for device in (("Linux; Android 10; K", "Linux armv81"),
                       ("X11; Linux x86_64", "Linux armv81"),
                       ("X11; Linux x86_64", "Linux x86_64", "window.ContactsManager = class {}")):
            assert start_film(*device) == "use-chrome", device
            page.reads("does not write to disks on Android", "main")
        page.look("use-computer")
        page.again(device[2])
        page.click("open-film")
        page.drag_folder(world.top / "out")
        page.reads("Dropping does not work here", ".wrong")
        assert page.count("#folder-list") == 1


def main():
    if why := app.missing():
        print(f"1..0 # SKIP {why}")
        return 0
    with tempfile.TemporaryDirectory(dir="/var/tmp") as top:
        return run_cases("app_shell", [
            a_kit_opens_three_places_and_the_lock_forgets_it,
            opening_a_kit_forgets_the_passphrase_of_a_member,
            android_is_sent_to_a_computer_and_gets_no_folder_to_write,
            every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen,
        ], World(pathlib.Path(top), FILM))


sys.exit(main())
