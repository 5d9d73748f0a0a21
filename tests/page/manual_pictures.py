#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Takes the pictures for the README and the manual, with the sample clips.

usage, as root: SAFELIGHT=$PWD/build/safelight SL_SOURCE=$PWD tests/page/manual_pictures.py
"""
import base64
import os
import pathlib
import shutil
import sys

from laptop import run_cases, until
from test_app_evening import ROLLS, Evening, four_cards
from test_app_shoot import Assistant
from window import Window

TOP = pathlib.Path(os.environ["SL_SOURCE"])
CLIPS = sorted((TOP / "page/app/practice/clips").glob("*.mp4"))


def shoot(laptop, number):
    roll = f"A00{number}"
    folder = laptop.card(roll, roll).parent
    for i in range(4):
        shutil.copy(CLIPS[(number + i) % len(CLIPS)], folder / f"{roll}C00{i + 1}_260120DB.MP4")
    return roll


def take(window, name, theme="light"):
    window.run(f"document.documentElement.dataset.theme = '{theme}'")
    (TOP / f"docs/pictures/{name}.png").write_bytes(
        base64.b64decode(window.call("Page.captureScreenshot")["data"]))


def the_window(laptop):
    keepers = [f"--keeper={name}={laptop.plug(name)},device={name}"
               for name in ("Silver", "Black", "Blue")]
    laptop.say("", "init", "SaltRoad", *keepers, "--need=1", "--locker=camera", "--no-passphrase")
    laptop.say("", "home", "abroad", "--out=spare", "--new-no-passphrase")
    for roll in (shoot(laptop, number) for number in (1, 2, 3)):
        laptop.say("", "offload", roll, "--to=camera", f"--roll={roll}")
    if fonts := os.environ.get("FONTCONFIG_FILE"):
        laptop.env["FONTCONFIG_FILE"] = fonts
    window = Window(laptop)
    window.size(1366, 780)
    window.call("Emulation.setScrollbarsHidden", hidden=True)
    window.at("start")
    take(window, "start")
    laptop.plug("SONY", shoot(laptop, 4))
    window.open_film()
    window.has(".waiting [type=submit]")
    window.has("#banner[data-state]")
    take(window, "home")
    window.click(".waiting [type=submit]")
    window.click("confirm")
    window.has("[data-task=trip]")
    take(window, "verdict")
    window.place("keepers")
    window.has("#health")
    take(window, "keepers")
    window.place("footage")
    window.has("[data-does=clip] canvas", 12)
    window.click("clip")
    until(lambda: window.run("document.querySelector('video')?.currentTime > 2"))
    take(window, "footage", "dark")


def an_evening_in_the_app(laptop):
    with Assistant() as page:
        evening = Evening(page, laptop.top)
        for roll in ROLLS:
            shutil.rmtree(evening.card(roll))
            folder = evening.card(roll) / "PRIVATE/M4ROOT/CLIP"
            folder.mkdir(parents=True)
            shutil.copy(CLIPS[0], folder / f"{roll}C0001.MP4")
        four_cards(evening)
        page.size(1366, 700)
        take(page, "evening")


sys.exit(run_cases("manual", [the_window, an_evening_in_the_app]))
