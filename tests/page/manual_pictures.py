#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Takes the pictures for the README and the guide, in the app and with the sample clips.

usage, as root: SAFELIGHT=$PWD/build/safelight SL_SOURCE=$PWD tests/page/manual_pictures.py [CASE]
"""
import base64
import os
import pathlib
import subprocess
import sys
import tempfile
import time

from app_screens import run_cases
from backup_screens import answer_step, name_card, unplugged
from computer_screens import begin_test, finish_test
from laptop import until
from raid_screens import at_step, report_taken
from setup_screens import choose_passphrases, name_disks
from test_app_evening import Evening
from test_app_people import Film
from test_app_shoot import Assistant

TOP = pathlib.Path(os.environ["SL_SOURCE"])
CLIPS = sorted((TOP / "page/app/practice/clips").glob("*.mp4"))
PADDING = 3_000_000  # A sample clip alone is smaller than the estimate of its proxy clip.


def take(page, name, height=640):
    """Saves the screen with 128 colours, which keeps the package small."""
    page.size(1366, height)
    page.call("Emulation.setScrollbarsHidden", hidden=True)
    page.call("Input.dispatchMouseEvent", type="mouseMoved", x=0, y=0)
    page.run("document.activeElement.blur(); scrollTo(0, 0)")
    time.sleep(3)  # The page draws itself again, and its pictures load.
    subprocess.run(["ffmpeg", "-v", "error", "-y", "-i", "-", "-vf",
                    "split[a][b];[a]palettegen=128[p];[b][p]paletteuse=dither=none",
                    TOP / f"docs/pictures/{name}.png"], check=True,
                   input=base64.b64decode(page.call("Page.captureScreenshot")["data"]))
    page.size(1300)


def reload_with(page, button):
    page.run("window.stale = true")
    page.click(button)
    until(page.is_new)


def start_and_practice(page):
    page.again()
    page.at("start")
    take(page, "start", 680)
    reload_with(page, "practice")
    page.has("#banner[data-state]")
    take(page, "practice", 620)
    reload_with(page, "practice-leave")


def computer_test(page, top):
    disk, card = top / "SPARE", top / "CARD"
    disk.mkdir()
    card.mkdir()
    subprocess.run(["ffmpeg", "-v", "error", "-i", CLIPS[0], "-preset", "ultrafast", "-b:v", "60M",
                    "-vf", "scale=1920:1080,noise=alls=40:allf=t", card / "C0001.MP4"],
                   check=True)
    page.again()
    begin_test(page, disk, card)
    finish_test(page, lambda: unplugged(disk))
    take(page, "computer-test", 600)


def setup(page, top):
    page.again()
    page.click("new-film")
    page.click("alone")
    page.at("disks")
    for name in ("KEY", "KIT", "red", "blue", "green"):
        (top / name).mkdir()
        page.pick_folder(top / name)
    take(page, "disks", 680)
    name_disks(page, {})
    choose_passphrases(page)
    page.at("last-yes")
    take(page, "create")


def record(card, number):
    (folder := card / "PRIVATE/M4ROOT/CLIP").mkdir(parents=True)
    for i in range(3):
        (folder / f"{card.name}C00{i + 1}_260120DB.MP4").write_bytes(
            CLIPS[(number + i) % len(CLIPS)].read_bytes() +
            (PADDING + 8).to_bytes(4, "big") + b"free" + os.urandom(PADDING))


def back_up_two_cards(page, evening):
    page.state_sizes("2 TB")
    for number, roll in enumerate(rolls := ("A001", "A002")):
        record(evening.card(roll), number)
        page.at("card")
        evening.choose(roll)
        page.has("#roll")
        if roll == rolls[0]:
            take(page, "card", 600)
        name_card(page, evening.reader, "")
        page.at("step-pull-card")
        evening.pull("yes" if roll == rolls[-1] else "another-card")
    for name in ("red", "blue"):
        page.at("step-pull-disk")
        if name == "red":
            take(page, "unplug")
        evening.shoot.carry([name], "safe")
        answer_step(page, "pull-disk")
        page.at("step-return-disk")
        evening.shoot.carry([name], "set")
    for roll in rolls:
        evening.verify(roll)
    page.has("#at-safe [data-task=trip]")
    take(page, "evening", 560)


def a_film(page, top):
    evening = Evening(page, top)
    shoot = evening.shoot
    back_up_two_cards(page, evening)
    evening.take_out()
    page.place("home")
    page.has("#banner[data-state]")
    take(page, "home")

    shoot.carry(["green"], "set")
    shoot.native("keeper", "fill", "green")
    shoot.native("repair")
    page.again()
    page.open_film(shoot.top / "KEY", shoot.disks())
    page.place("keepers")
    page.has("#health")
    take(page, "keepers", 760)
    page.click("send-abroad")
    page.settle()
    if not page.count("[data-does=upload]"):
        page.click("yes")
    page.has("[data-does=upload]")
    take(page, "send")
    page.place("footage")
    page.click("private-window")
    page.has("[data-does=clip] canvas", 6)
    page.click("clip")
    page.has("video")
    take(page, "footage", 700)
    after_a_raid(page, shoot)


def after_a_raid(page, shoot):
    shoot.carry(["red", "green"], "safe")
    page.again()
    page.click("raided")
    page.choose_folders(shoot.top / "KEY")
    page.at("choose-keepers")
    page.choose_folders(*shoot.disks())
    page.click("continue")
    at_step(page, "taken")
    page.click("what-was-taken")
    report_taken(page, "red", "green", "first")
    page.click("asked")
    page.at("confirm-seizure")
    page.click("yes")
    page.has("[data-does=new-disk]")
    take(page, "raid", 720)


def trustees(page, top):
    film = Film(top, page)
    names = "Ana", "Bo", "Cy", "Dee", "Eli"
    for name in names:
        film.newcomer("trustee", name)
    film.newcomer("person", "Editor")
    film.run("director", "init", "film", *film.new_keepers(), "--need=1", "--locker=camera",
             *(f"--trustee={name}.card" for name in names), "--quorum=3", "--no-passphrase")
    for name in names:
        film.run(name, "trustee", "accept", f"{name}.invite")
    film.run("director", "invite", "Editor.card", "--out=editor.invite")
    film.run("Editor", "person", "accept", "editor.invite")
    film.run("Editor", "unlock", "camera", "--reason=To edit the film")
    page.again()
    page.open_film(film.stick("Ana"), [top / "keepers"])
    page.place("people")
    page.reads("To edit the film")
    take(page, "request", 760)
    page.again()
    page.open_film(film.stick("director"), [top / "keepers"])
    page.place("publish")
    take(page, "publish", 720)


with tempfile.TemporaryDirectory(dir="/var/tmp") as folder, Assistant() as user:
    sys.exit(run_cases("manual", [start_and_practice, computer_test, setup, a_film, trustees],
                       user, pathlib.Path(folder)))
