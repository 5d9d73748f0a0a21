#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Erases and tests images of cards with the app, the window and the terminal. Prints TAP.

usage: test_app_erase.py [CASE...]     as root, with SAFELIGHT and SL_SOURCE
"""
import contextlib
import json
import os
import pathlib
import shutil
import subprocess
import sys

import app
from app_screens import AppUser
from laptop import Skip, run_cases, until
from window import (Window, axe_finds_nothing_on_any_screen,
                    every_screen_fits_and_speaks_every_language)

FORMATS = {"exfat": (["mkfs.exfat"], ["mount.exfat-fuse"]),
           # It runs Linux's own driver in a small guest. fusefat loses clusters.
           "fat32": (["mkfs.vfat", "-F", "32", "-s", "1"],
                     ["guestmount", "--dir-cache-timeout=0", "-m/dev/sda", "--format=raw", "-a"])}
NAME = "WITNESS"
MIB = 1 << 20


def quietly(*words):
    subprocess.run(words, check=True, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
                   env={**os.environ, "LIBGUESTFS_BACKEND_SETTINGS": "force_tcg"})


class Card:
    """An image that held real clips, and was then formatted."""

    def __init__(self, laptop, kind="exfat", mib=150, name="CARD"):
        self.laptop, (self.mkfs, self.driver) = laptop, FORMATS[kind]
        self.image, self.name, self.mib = laptop.top / f"{name}.img", name, mib
        self.path = pathlib.Path("/media/mina", name)
        if not all(map(shutil.which, (self.mkfs[0], self.driver[0], "photorec", "ffmpeg"))):
            raise Skip(f"it needs {self.driver[0]}, PhotoRec and ffmpeg")
        laptop.attach(name, "true")
        os.truncate(self.image, mib * MIB)
        quietly("losetup", "-c", laptop.loops[name])
        self.format()

    def format(self):
        quietly(*self.mkfs, self.laptop.loops[self.name])

    def plug(self, name=None):
        self.path = pathlib.Path("/media/mina", name or self.path.name)
        self.path.mkdir(parents=True, exist_ok=True)
        quietly(*self.driver, self.laptop.loops[self.name], self.path)
        self.laptop.mounted.append(str(self.path))
        return self

    def pull(self):
        self.laptop.pull(self.path.name)
        self.path.rmdir()
        self.wait_for_driver()

    def wait_for_driver(self):
        """It writes its last blocks after the folder has gone."""
        device = self.laptop.loops[self.name].encode() + b"\0"

        def uses_device(process):
            with contextlib.suppress(OSError):
                return device in process.read_bytes()
            return False

        until(lambda: not any(map(uses_device, pathlib.Path("/proc").glob("[0-9]*/cmdline"))))

    @contextlib.contextmanager
    def elsewhere(self):
        """While it is out, at a place where Safelight does not look."""
        top = self.laptop.top / "elsewhere"
        top.mkdir(exist_ok=True)
        quietly(*self.driver, self.laptop.loops[self.name], top)
        try:
            yield top
        finally:
            quietly("umount", top)
            self.wait_for_driver()

    def shoot_and_format(self):
        """The last clip ends in the last cluster."""
        clip = self.laptop.top / "clip.mp4"
        quietly("ffmpeg", "-y", "-f", "lavfi", "-i", "testsrc2=s=640x360:d=2", "-b:v", "4M",
                "-preset", "ultrafast", "-movflags", "faststart", clip)
        self.plug()
        (folder := self.path / "DCIM/100CANON").mkdir(parents=True)
        for number in range(4):
            shutil.copyfile(clip, folder / f"{NAME}{number}.MP4")
        with contextlib.suppress(OSError), open(folder / "REST.MOV", "wb", 0) as rest:
            for size in (MIB, 4096):
                with contextlib.suppress(OSError):
                    while True:
                        rest.write((NAME.encode() + b".") * (size // 8))
        self.pull()
        self.format()
        return self

    def recovered(self):
        """The clips that PhotoRec finds, and whether a name or a rest of footage is there."""
        out = self.laptop.top / "back"
        quietly("env", "TERM=linux", "photorec", "/d", out, "/cmd", self.image,
                "partition_none,fileopt,everything,disable,mov,enable,wholespace,search")
        clips = len(list(self.laptop.top.glob("back.*/*.m*")))
        for folder in self.laptop.top.glob("back.*"):
            shutil.rmtree(folder)
        image = self.image.read_bytes()
        return clips, NAME.encode() in image or NAME.encode("utf-16-le") in image

    def names(self):
        return sorted(str(one.relative_to(self.path)) for one in self.path.rglob("*"))


@contextlib.contextmanager
def opened_app():
    if why := app.missing():
        raise Skip(why)
    with AppUser() as user:
        user.open(app.PAGE)
        user.set_online(False)
        yield user


def at_step(user, task):
    user.has(f"#erase-step[data-task={task}]")


def confirm(user, mib=150):
    user.at("erase-confirm")
    user.reads("lost for good")
    user.run("document.querySelector('#screen [type=checkbox]').click()")
    user.answer("erase-confirm", **{"size": f"{mib} MB"} if user.count("#size") else {})


def begin(user, folder, mib=150):
    if user.screen() == "start":
        user.click("erase")
    user.at("erase-choose")
    user.pick_folder(folder)
    confirm(user, mib)


def replug(user, card, task, while_out=lambda: None):
    at_step(user, task)
    card.pull()
    at_step(user, task.replace("pull", "plug"))
    while_out()
    card.plug()


def begin_filling(user, card):
    begin(user, card.path, card.mib)
    replug(user, card, "first-pull")
    at_step(user, "list")
    user.list_folder(card.path)


def result(user):
    user.has("#erase-result")
    return user.text("#erase-result h2")


def photorec_finds_nothing(laptop, kind, mib):
    card = Card(laptop, kind, mib).shoot_and_format()
    assert card.recovered() == (4, True)
    card.plug()
    (card.path / "PRIVATE/M4ROOT/CLIP").mkdir(parents=True)
    (card.path / "PRIVATE/M4ROOT/MEDIAPRO.XML").write_bytes(b" " * 4096)
    before = card.names()
    with opened_app() as user:
        begin_filling(user, card)
        replug(user, card, "pull")
        assert result(user) == "Erased", user.text()
        user.reads("laboratory")
        user.look("erased")
        user.click("#side button")  # The next card must not get this result.
        user.click("erase")
        user.at("erase-choose")
        assert user.run("world.disks.length + world.runs.length") == 0
    assert card.names() == before
    card.pull()
    assert card.recovered() == (0, False)


def photorec_finds_nothing_on_exfat(laptop):
    """ERASE-4, ERASE-5, ERASE-6"""
    photorec_finds_nothing(laptop, "exfat", 150)


def photorec_finds_nothing_on_fat32(laptop):
    photorec_finds_nothing(laptop, "fat32", 36)


def overwrite(file, at, data):
    with open(file, "r+b") as opened:
        opened.seek(at)
        opened.write(data)


def sector(file, at):
    with open(file, "rb") as opened:
        return os.pread(opened.fileno(), 512, at)


# The kinds of tests/fake/counterfeit.h and tests/disktest/test_sticks.c.
COUNTERFEITS = {
    "wraps around": lambda files: overwrite(files[0], 0, sector(files[1], 0)),
    "drops writes": lambda files: overwrite(files[-1], 0, bytes(files[-1].stat().st_size)),
    "shares a ring": lambda files: overwrite(files[1], MIB, sector(files[2], 0)),
    "loses one sector": lambda files: overwrite(files[1], 64 * MIB - 512, bytes(512)),
}


def each_counterfeit_is_named(laptop):
    card = Card(laptop).plug()
    with opened_app() as user:
        for kind, damage in COUNTERFEITS.items():
            def lose_data(damage=damage):
                with card.elsewhere() as top:
                    damage(sorted(top.glob("UNFINISHED-*/0000/*")))

            begin_filling(user, card)
            replug(user, card, "pull", lose_data)
            assert result(user) == "Counterfeit or worn out", (kind, user.text())
            user.look("counterfeit")
            user.click("continue")
            assert card.names()[0].startswith("UNFINISHED-")


def only_an_empty_card_is_filled(laptop):
    """ERASE-1, ERASE-2. A handle hides the Persian name."""
    card = Card(laptop).plug()
    (card.path / "notes.txt").write_text("mine")
    (folder := laptop.top / "empty").mkdir()
    with opened_app() as user:
        user.click("erase")
        user.look("erase-choose")
        user.pick_folder(card.path)
        user.reads("it has notes.txt")
        user.click("back")
        (card.path / "notes.txt").rename(card.path / (hidden := "نامه\u200cها.txt"))
        for name, chosen, words in (("With Reza", "", "it has With Reza"),
                                    ("DCIM", "DCIM", "Choose the top folder")):
            (card.path / name).mkdir()
            user.at("erase-choose")
            user.pick_folder(card.path / chosen)
            user.reads(words)
            user.click("back")
            (card.path / name).rmdir()
        begin_filling(user, card)
        assert result(user) == "Not erased" and "it has" in user.text()
        assert card.names() == [hidden]
        user.click("continue")

        begin(user, folder)
        at_step(user, "first-pull")
        card.pull()
        user.look("erase-first-pull")
        user.click("stop")
        assert result(user) == "Not erased" and not list(folder.iterdir())


def it_survives_a_pull_a_closed_tab_and_the_lock(laptop):
    """ERASE-7. Another card takes the path, and the first returns at a new one."""
    card, other = Card(laptop, mib=600).plug(), Card(laptop, name="OTHER")
    with opened_app() as user:
        begin_filling(user, card)
        until(lambda: list(card.path.glob("*/0000/001")))
        card.pull()
        other.plug("CARD")
        assert result(user) == "Not erased" and "too early" in user.text(), user.text()
        assert other.names() == []
        other.pull()
        user.click("continue")

        begin_filling(user, card.plug())
        first, = card.path.glob("*/0000/000")
        written = first.stat().st_mtime
        until(lambda: list(card.path.glob("*/0000/003")))
        user.again()
        begin_filling(user, card)
        user.run("guard.touched -= 601000")
        user.at("locked")
        at_step(user, "pull")
        assert first.stat().st_mtime == written
        card.pull()
        other.plug("CARD")
        at_step(user, "plug")
        user.look("erase-plug")
        user.pick_folder(card.plug("CARD1").path)
        assert result(user) == "Erased", user.text()
    assert card.names() == other.names() == []


def the_window_tests_a_new_disk_during_the_setup(laptop):
    card = Card(laptop).plug()
    window = Window(laptop)
    window.click("new-film")
    until(lambda: window.count("[data-does=test-disk]") or window.click("alone"))
    window.click("test-disk")
    window.click("disk-CARD")
    confirm(window)
    replug(window, card, "pull")
    assert result(window) == "The disk passed the test" and card.names() == []
    window.click("continue")
    window.at("disks")


def a_counterfeit_is_no_longer_chosen_in_the_setup(laptop):
    card = Card(laptop).plug()

    def lose_data():
        with card.elsewhere() as top:
            COUNTERFEITS["wraps around"](sorted(top.glob("UNFINISHED-*/0000/*")))

    with opened_app() as user:
        user.click("new-film")
        until(lambda: user.count("[data-does=test-disk]") or user.click("alone"))
        user.pick_folder(card.path)
        if user.attribute("[data-does=row-CARD]", "data-use") != "film":
            user.click("film-CARD")
        user.click("test-disk")
        begin_filling(user, card)
        replug(user, card, "pull", lose_data)
        assert result(user) == "Counterfeit or worn out" and "CARD" in user.text("h1")
        user.click("continue")
        user.reads("not selected", "[data-does=row-CARD]")


def the_terminal_erases_and_refuses(laptop):
    """ERASE-3"""
    card = Card(laptop).shoot_and_format().plug()
    (card.path / "DCIM").mkdir()
    for folder, kind in ((card.path / "DCIM", "not-whole"), (laptop.plug("BOUND"), "not-whole")):
        assert laptop.say("", "erase", "--yes", folder, exits=5)["error_kind"] == kind
    assert not laptop.say("", "erase", card.path, exits=2)["erased"]
    plan = laptop.say("", "erase", "--dry-run", card.path)
    assert plan["unplug"] and not plan["erased"] and card.names() == ["DCIM"]
    erasing = laptop.start("erase", "--json", "--progress=json", "--yes", card.path)
    for line in erasing.stderr:
        {"pull": card.pull, "plug": lambda: card.plug("CARD1")}.get(json.loads(line).get("task"),
                                                                    str)()
    answer = json.load(erasing.stdout)
    assert answer["erased"] and 0 <= plan["bytes"] - answer["bytes"] < MIB, answer
    card.pull()
    assert card.recovered() == (0, False)

    device = laptop.attach("LINUX", "true")
    os.truncate(laptop.top / "LINUX.img", 100 * MIB)
    quietly("losetup", "-c", device)
    quietly("losetup", "--direct-io=on", device)  # It then needs no unplugging.
    quietly("mkfs.ext4", "-q", device)
    laptop.mount("--mkdir", device, disk := "/media/mina/LINUX")
    assert laptop.say("", "erase", "--yes", disk, exits=5)["error_kind"] == "file-system"
    assert laptop.say("", "erase", "--yes", "--test", "--size=1G", disk,
                      exits=1)["error_kind"] == "not-full"
    answer = laptop.say("", "erase", "--yes", "--test", disk)
    assert answer["tested"] and not answer["erased"] and os.listdir(disk) == ["lost+found"]
    quietly("mount", "-o", "remount,ro", disk)
    assert laptop.say("", "erase", "--yes", "--test", disk,
                      exits=5)["error_kind"] == "write-protected"


if __name__ == "__main__":
    sys.exit(run_cases("erase", [
        photorec_finds_nothing_on_exfat, photorec_finds_nothing_on_fat32,
        each_counterfeit_is_named, only_an_empty_card_is_filled,
        it_survives_a_pull_a_closed_tab_and_the_lock,
        a_counterfeit_is_no_longer_chosen_in_the_setup,
        the_window_tests_a_new_disk_during_the_setup, the_terminal_erases_and_refuses,
        every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen,
    ], short=[photorec_finds_nothing_on_exfat, the_terminal_erases_and_refuses]))
