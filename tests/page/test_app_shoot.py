#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A shoot in app.html, by a user who has a kit and does only what the screens say (SHOOT-2,
SHOOT-4, SHOOT-6, SHOOT-8, SHOOT-10). A disk is a folder, in set/ or in safe/. Prints TAP.
"""
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

import app
from app_production import files_in
from app_screens import AppUser, run_cases
from backup_screens import name_card, prove
from keeper_screens import name_new_disks
from laptop import SAFELIGHT
from window import axe_finds_nothing_on_any_screen, every_screen_fits_and_speaks_every_language

OLD, NEW = ("red", "blue", "green"), ("oak", "elm", "fir")
PASSPHRASE = "seven lamps over the quiet harbour tonight"
CARD_BYTES, DISK_SIZE = 11_000_000, "48 MB"  # Three cards fit.


def disks_named(text):
    return re.findall(rf"\b({'|'.join(OLD + NEW)})\b", text)


class Shoot:
    """Any one of three disks restores the film, and green begins at the safe place."""

    def __init__(self, parent):
        self.top = top = pathlib.Path(tempfile.mkdtemp(dir=parent))
        for folder in ("KEY", "KIT", "safe", *(f"set/{name}" for name in OLD)):
            (top / folder).mkdir(parents=True)
        (top / "words").write_text(PASSPHRASE, "utf-8")
        self.native("init", "film", "--no-passphrase", "--need=1", "--locker=camera",
                    *(f"--keeper={name}={top}/set/{name},device={name}" for name in OLD))
        self.native("home", "abroad", "--out=spare-key", "--new-no-passphrase")
        self.native("kit", "camera", "--out=KIT/first.kit", "--new-passphrase-file=words",
                    "--low-memory")
        self.carry(["green"], "safe")
        self.cards = []

    def native(self, *args, home="KEY/safelight"):
        done = subprocess.run([SAFELIGHT, "--home", home, *args], cwd=self.top, text=True,
                              capture_output=True, stdin=subprocess.DEVNULL, check=False)
        assert done.returncode == 0, (args, done.stdout, done.stderr)

    def disks(self, place="set"):
        return sorted((self.top / place).iterdir())

    def carry(self, names, to):
        for name in names:
            (self.top / ("set" if to == "safe" else "safe") / name).rename(self.top / to / name)

    def new_card(self):
        card = self.top / f"A00{len(self.cards) + 1}"
        (card / "DCIM/100MEDIA").mkdir(parents=True)
        (card / "DCIM/100MEDIA/C0001.MP4").write_bytes(os.urandom(CARD_BYTES))
        self.cards.append(card)
        return card

    def restore_from(self, disks, cards):
        """On copies, with the native program, while everything on set is gone."""
        raid = self.top / "raid"
        shutil.copytree(self.top / "KEY/safelight", raid / "home")
        taken = (self.top / "set").rename(self.top / "taken")
        for disk in disks:
            shutil.copytree(disk, self.top / "set" / disk.name)
        for disk in (disk for disk in disks if disk.name in NEW):  # The app knew no real path.
            self.native("keeper", "move", disk.name, self.top / "set" / disk.name,
                        home=raid / "home")
        for card in cards:
            self.native("restore", f"camera/{card.name}", raid / card.name, home=raid / "home")
            assert files_in(card).items() <= files_in(raid / card.name).items(), card
        shutil.rmtree(raid)
        shutil.rmtree(self.top / "set")
        taken.rename(self.top / "set")


class Assistant(AppUser):
    def open_kit(self, shoot, disks, script=""):
        """In a new page, which first runs `script`. Of two kits, habit chooses the old one."""
        self.again()
        self.run(script + "; 0")
        self.click("open-film")
        self.choose_folders(shoot.top / "KIT")
        self.has("#at-which-key, #at-passphrase")
        if self.screen() == "which-key":
            self.click("key-0")
        self.answer("passphrase", passphrase=PASSPHRASE)
        self.at("choose-keepers")
        self.choose_folders(*disks)
        self.click("continue")
        self.has("#backup-keepers")
        self.settle()

    def settle(self):
        """Waits until no command has run for a second."""
        self.run("""new Promise(function look(done, _, idle = 0) { idle === 10 ? done()
            : setTimeout(look, 100, done, _, engine.commands.size > 0 ? 0 : idle + 1); })""")

    def state_sizes(self, size):
        self.run(f"document.querySelectorAll('#size-form input').forEach((one) => one.value = "
                 f"'{size}')")
        self.click("save-sizes")
        self.settle()

    def updated_disks(self):
        """Waits for the update, which starts by itself. Returns the disks that it names."""
        self.gone(":is([data-task=behind], [data-task=updating], [data-task=trip-waits])")
        self.settle()
        return disks_named(self.text("[data-task=updated] b"))

    def begin_card(self, card):
        self.list_folder(card)
        name_card(self, card, card.name)

    def back_up(self, card, disks):
        self.begin_card(card)
        prove(self, card, disks)
        self.settle()

    def carry_disks(self, shoot):
        take, _, bring = map(disks_named, self.text("[data-task=trip] b").partition("Bring"))
        assert self.count("[data-task=update-there]") == 0, self.text()
        shoot.carry(take + disks_named(self.text("[data-task=store] b")), "safe")
        shoot.carry(bring, "set")

    def try_one_more_disk(self, shoot):
        """That would give no room, so the screens lead back to a new set."""
        self.click("back")
        self.click("add-keeper")
        self.at("new-disk")
        (shoot.top / "extra").mkdir()
        self.choose_folders(shoot.top / "extra")
        self.click("#separate")
        self.answer("new-keeper", keeper="extra")
        self.click("#at-no-room-left [data-does=disks-full]")

    def add_new_set(self, shoot):
        """The administrator comes with their key."""
        self.click("disks-full")
        self.at("key")
        self.choose_folders(shoot.top / "KEY")
        self.at("set-when")
        self.try_one_more_disk(shoot)
        name_new_disks(self, "set-now", *NEW)
        for name in NEW:
            self.reads(name, "#at-new-disk h1")
            (shoot.top / "set" / name).mkdir()
            self.choose_folders(shoot.top / "set" / name)
        self.click("new-kit")
        self.answer("kit-name", name="second")
        self.click("stick")
        self.at("kit-stick")
        self.choose_folders(shoot.top / "KIT")
        self.answer("kit-passphrase", first=PASSPHRASE, twice=PASSPHRASE)
        self.click("#at-kit-made .main")
        self.click("no-more-kits")
        self.at("set-added")


def an_obedient_user_loses_nothing_in_four_days(top):
    shoot = Shoot(top)
    with Assistant() as user:
        for day in (1, 2, 3, 4):
            user.open_kit(shoot, shoot.disks())
            assert user.count("#backup-keepers .warn, .wrong, .warning-notes") == 0, user.text()
            assert user.count("#disk-sizes") == (day <= 2), user.text()
            assert len(user.updated_disks()) == (day > 1), user.text()
            if day <= 2:
                user.look(f"shoot-morning-{day}")
                user.state_sizes(DISK_SIZE)
            card, disks = shoot.new_card(), shoot.disks()
            if day == 4:
                user.begin_card(card)
                user.reads("no room", ".verdict.red")
                user.look("shoot-full")
                assert not re.search("free (some )?space", user.text(), re.I), user.text()
                user.add_new_set(shoot)
                user.open_kit(shoot, shoot.disks())
                disks = [disk for disk in shoot.disks() if disk.name in NEW]
            user.back_up(card, disks)
            if day in (2, 4):
                user.look(f"shoot-verdict-{day}")
                user.reads("Take", "[data-task=trip]")
            assert user.count("[data-task=room]") == (day < 4), user.text()
            user.reads(f"would destroy {card.name}.", "[data-task=trip]")
            shoot.restore_from(shoot.disks("safe"), shoot.cards[:-1])
            user.carry_disks(shoot)
            shoot.restore_from(shoot.disks("safe"), shoot.cards)
        for name in OLD:
            shoot.restore_from([shoot.top / "safe" / name], shoot.cards[:3])


def an_open_page_follows_a_swap_and_a_stopped_update(top):
    """As on Windows, the returning disk appears in the place of the one that has left."""
    shoot = Shoot(top)
    with Assistant() as user:
        user.open_kit(shoot, shoot.disks())
        for wrong in ("4", "0 TB", "4,000 GB", "4000 TB"):
            user.state_sizes(wrong)
            assert user.count("#size-form .wrong") == 1
        assert not list(shoot.top.rglob("DISK-SIZE.txt"))
        for keeper in shoot.top.glob("set/*/*/s"):
            keeper.with_name("._s").touch()  # A Mac adds these. Without them, 14 more cards fit.
        user.state_sizes("۰٫۲ GB")
        user.back_up(shoot.new_card(), shoot.disks())
        assert "Room for about 11 more cards" in user.details()
        shoot.carry(["blue"], "safe")
        user.settle()
        user.settle()
        assert "Take blue away. Bring green back." in user.text("#tasks"), user.text()
        user.run("""{ const { post } = host; host.post = async (route, fields, input) => {
            const reply = await post(route, fields, input);
            if (fields.errand === "update-disks")
                await (host.post = post)("/stop", JSON.parse(reply.text));
            return reply; }; }""")
        (shoot.top / "safe/green").rename(shoot.top / "set/blue")
        user.reads("The update is not finished", "[data-task=update-failed]")
        user.settle()
        user.click("update-green")  # A stopped update waits for the user.
        assert user.updated_disks() == ["green"]
        user.look("shoot-updated")
    shoot.restore_from([(shoot.top / "set/blue").rename(shoot.top / "safe/green")], shoot.cards)


def the_new_kit_takes_the_card_after_a_disk_was_replaced(top):
    """The old kit would ask for the dead disk, and leave the new one without the card."""
    shoot = Shoot(top)
    shutil.rmtree(shoot.top / "safe/green")
    (shoot.top / "set/oak").mkdir()
    shoot.native("keeper", "add", f"oak={shoot.top}/set/oak,device=oak", "--replaces=green")
    shoot.native("kit", "camera", "--out=KIT/second.kit", "--new-passphrase-file=words",
                 "--low-memory")
    shoot.carry(["oak"], "safe")
    with Assistant() as user:
        user.open_kit(shoot, shoot.disks())
        user.list_folder(card := shoot.new_card())
        name_card(user, card, card.name)
        user.reads("red, blue, oak", "[data-does=disks-1]")
        user.look("which-disks")
        user.click("disks-1")
        prove(user, card, shoot.disks())
        user.reads("Bring oak back", "[data-task=trip]")
        user.carry_disks(shoot)
        user.open_kit(shoot, shoot.disks())
        assert user.updated_disks() == ["oak"] and "green" not in user.text()
        user.back_up(shoot.new_card(), shoot.disks())
    shoot.carry(["oak"], "safe")
    shoot.restore_from([shoot.top / "safe/oak"], shoot.cards)


def main():
    if why := app.missing():
        print(f"1..0 # SKIP {why}")
        return 0
    with tempfile.TemporaryDirectory(dir="/var/tmp") as top:
        return run_cases("app_shoot", [
            an_obedient_user_loses_nothing_in_four_days,
            an_open_page_follows_a_swap_and_a_stopped_update,
            the_new_kit_takes_the_card_after_a_disk_was_replaced,
            every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen,
        ], pathlib.Path(top))


if __name__ == "__main__":
    sys.exit(main())
