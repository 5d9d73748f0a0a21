#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Five evenings in app.html, with a kit and three disks. Each banner is held against the disks: a
card survives a raid if it can be restored from those in the safe place. Prints TAP.
"""
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import wave

import app
from app_screens import run_cases
from backup_screens import answer_step, name_card, unplug_disks, unplugged
from laptop import SAFELIGHT
from short_form import SHORT_FORM
from test_app_shoot import Assistant, Shoot
from window import axe_finds_nothing_on_any_screen, every_screen_fits_and_speaks_every_language

KIT = "--kit=KIT/first.kit", "--passphrase-file=words"
WORDS = r"""((main) => main.innerText.split(/\s+/).filter((word) => /\p{L}/u.test(word)).length -
    (main.querySelector("#card-table")?.innerText.split(/\s+/)
        .filter((word) => /\p{L}/u.test(word)).length ?? 0))(document.querySelector("main"))"""

# Notes the banner's colour and the last step of every result that appears, however briefly.
RECORD_RESULTS = """window.results = []; new MutationObserver(() => {
    const verdict = document.querySelector(".verdict");
    const last = document.querySelector("#tasks > :last-child");
    if (verdict)
        results.push(["red", "green", "plain"].find((one) => verdict.classList.contains(one)) +
            " " + last?.dataset.task.replace(/^trip-waits$/, "wait"));
}).observe(document.body, { childList: true, subtree: true }); 0"""


class Days(Shoot):
    """It begins on the second morning: A001 was backed up yesterday, and blue has not left yet."""

    def __init__(self, parent):
        super().__init__(parent)
        self.kit("offload", self.camera_card("A001"), "--to=camera", "--roll=A001",
                 "--connected-only")
        self.let_a_day_pass()

    def kit(self, *args):
        self.native(*args, *KIT, home="KIT/safelight-state")

    def camera_card(self, reel):
        (clips := self.top / reel / "PRIVATE/M4ROOT/CLIP").mkdir(parents=True)
        for number in 1, 2:
            (clips / f"{reel}C00{number}_270103AB.MP4").write_bytes(os.urandom(450_000))
        self.cards.append(self.top / reel)
        return self.top / reel

    def sound_card(self):
        (takes := self.top / "S001/FOLDER01").mkdir(parents=True)
        with wave.open(str(takes / "ZOOM0001.WAV"), "wb") as take:
            take.setparams((1, 2, 48000, 0, "NONE", ""))
            take.writeframes(os.urandom(96000))
        self.cards.append(takes.parent)
        return takes.parent

    def let_a_day_pass(self):
        for path in (self.top / "KIT").rglob("*"):
            os.utime(path, (then := path.stat().st_mtime - 86400, then))

    def swap(self):
        self.carry(["blue"], "safe")
        self.carry(["green"], "set")

    def lost_in_a_raid(self):
        """The cards that the native program cannot restore from the safe place."""
        home = shutil.copytree(self.top / "KEY/safelight", self.top / "raid/home")
        with unplugged(self.top / "set"):
            shutil.copytree(self.top / "safe", self.top / "set")
            lost = [card.name for card in self.cards if subprocess.run(
                [SAFELIGHT, "--home", home, "restore", f"camera/{card.name}",
                 home.parent / card.name], capture_output=True, stdin=subprocess.DEVNULL,
                check=False).returncode != 0]
            shutil.rmtree(self.top / "set")
        shutil.rmtree(home.parent)
        return lost


def look(page, name):
    if not SHORT_FORM:
        page.gone("#looking")
        page.look("routine-" + name)


def copy_card(page, card, typed=""):
    page.at("card")
    page.list_folder(card)
    page.has("#roll")
    assert page.run("part('roll').value") == ("" if typed else card.name), page.text()
    look(page, "before-" + card.name)
    name_card(page, card, typed, clicks_steps=False)
    page.at("step-pull-card")
    card.rename(card.with_suffix(".out"))
    page.at("step-next-card")


def back_up(page, days, *cards):
    """A sound card's name must be typed."""
    for card in cards:
        copy_card(page, card, card.name * card.name.startswith("S"))
    answer_step(page, "next-card", "no")
    unplug_disks(page, days.disks())
    for card in cards:
        page.reads(card.name, "#at-step-return-card")
        page.list_folder(card.with_suffix(".out").rename(card))
    page.has("#tasks [data-task=trip]")
    page.settle()


def home(page, state):
    page.place("home")
    page.has(f"#at-home #banner[data-state={state}]")
    assert not re.search("A00|S00|film", page.text("#card-table") + page.text("h1"))  # P1
    return page.text("#banner")


def lost_in_a_raid(page, days):
    """The trial takes the disks away. The page needs a second to see them back, and looks again."""
    lost = days.lost_in_a_raid()
    page.settle()
    page.settle()
    return lost


def cards_at_risk(page):
    return page.run("""[...document.querySelectorAll("[data-raid=nowhere]")]
        .reduce((sum, row) => sum + Number(row.dataset.cards), 0)""")


def a_good_evening(page, top):
    (days := Days(top)).kit("send", "--parcels=first-parcels")
    days.swap()
    page.clicks = 0
    page.open_kit(days, days.disks())
    assert page.updated_disks() == ["green"] and not page.filled()
    page.run(RECORD_RESULTS)
    back_up(page, days, days.camera_card("A002"), days.sound_card())
    assert set(page.run("results")) - {"green wait"} == {"green trip"}
    print(f"# clicks: {page.clicks}, words in the result: {page.run(WORDS)}")
    assert page.clicks <= 16 and page.run(WORDS) <= 75
    page.has("[data-task=format] + [data-task=erase] [data-does=erase]")
    assert page.filled() == {"green"} and page.text(".verdict h2") == "Safe to format: A002, S001"
    assert lost_in_a_raid(page, days) == ["A002", "S001"]
    page.reads("Take red away. Bring blue back.", "#tasks > :last-child")
    page.reads("would destroy A002, S001.", "[data-task=trip]")
    look(page, "good-result")
    page.click("pack-tonight")
    (days.top / "upload").mkdir()
    page.choose_folders(days.top / "upload")
    page.click("pack")
    page.reads("Take red away", "#at-parcels-packed")
    page.click("done")
    page.has("#tasks [data-task=packed]")
    page.reads("Take red away", "#tasks > :last-child")
    page.place("keepers")
    page.has("[data-keeper=green]")
    assert "not verified" not in page.text()
    assert "destroy 2 cards" in home(page, "tonight") and cards_at_risk(page) == 2
    look(page, "good-home-tonight")
    days.carry(["red"], "safe")
    days.carry(["blue"], "set")
    days.let_a_day_pass()
    page.open_kit(days, days.disks())
    assert page.updated_disks() == ["blue"]
    assert "Keep red in another place" in home(page, "kept")
    page.has("#banner.green")  # It has no colour until the status is fresh.
    assert page.filled() == {"green"}
    assert lost_in_a_raid(page, days) == [] and cards_at_risk(page) == 0
    print("# words on Home beside its table:", page.run(WORDS))
    assert page.run(WORDS) <= 60
    look(page, "good-home")


def a_forgotten_swap(page, top):
    days = Days(top)
    page.open_kit(days, days.disks())
    page.reads("A raid here would destroy 1 card", "#banner.amber")
    look(page, "forgotten-morning")
    back_up(page, days, days.camera_card("A002"))
    page.reads("overdue: a raid here would destroy 2 cards", "[data-task=trip]")
    look(page, "forgotten-result")
    assert "A raid here would destroy 2 cards" in home(page, "overdue")
    assert page.filled() == {"amber"} and "yesterday" in page.text("#card-table")
    assert len(lost_in_a_raid(page, days)) == cards_at_risk(page) == 2
    look(page, "forgotten-home")
    page.carry_disks(days)
    assert days.lost_in_a_raid() == []


def an_unfinished_card(page, top):
    """The page is closed before the unplugging, and another card is finished afterwards."""
    (days := Days(top)).swap()
    page.open_kit(days, days.disks())
    copy_card(page, days.camera_card("A002"))
    page.open_kit(days, days.disks())
    page.reads("whose backup stopped today", "#banner.red")
    page.run(RECORD_RESULTS)
    back_up(page, days, days.camera_card("A003"))
    assert set(page.run("results")) - {"plain wait", "red wait"} == {"red trip"}
    page.reads("whose backup stopped today", ".verdict.red h2")
    page.reads("Safe to format: A003", ".verdict .group")
    page.reads("Format only A003", "#tasks")
    look(page, "unfinished-result")
    page.place("home")
    page.has("#at-home #banner.red")
    page.reads("not verified", "#card-table")
    look(page, "unfinished-home")
    assert not page.filled()
    for roll, is_safe in ("A002", False), ("A003", True):
        checked = subprocess.run([SAFELIGHT, "--json", "--home=KEY/safelight", "check", roll],
                                 cwd=days.top, capture_output=True, check=False)
        assert json.loads(checked.stdout)["rolls"][0]["safe"] == is_safe, checked


def a_disk_that_is_alone_stays_until_another_has_come(page, top):
    """Taking red to the safe place would gather all three disks there."""
    (days := Days(top)).carry(["blue"], "safe")
    page.open_kit(days, days.disks())
    page.list_folder(card := days.camera_card("A002"))
    name_card(page, card, "")
    page.reads("Leave the others in their safe place", "#at-step-connect")
    look(page, "alone-question")
    answer_step(page, "connect", "no")
    page.reads("Bring green here tonight", "#tasks [data-task=bring]")
    assert not page.count("[data-task=trip], [data-task=update-there]"), page.text()
    look(page, "alone-result")
    days.carry(["green"], "set")
    page.open_kit(days, days.disks())
    back_up(page, days, card)
    page.carry_disks(days)
    assert lost_in_a_raid(page, days) == [] and len(days.disks()) == 2


def a_failed_card_stays_on_home_after_it_was_put_aside(page, top):
    (days := Days(top)).swap()
    page.open_kit(days, days.disks())
    copy_card(page, days.camera_card("A002"))
    answer_step(page, "next-card", "no")
    answer_step(page, "pull-disk", "give-up")
    page.click("next-card")
    page.place("home")
    page.has("#card-table")
    page.gone("#looking")
    assert page.text("#banner.red h2") == "Do not format A002" and "green" not in page.filled()
    page.click("give-up-A002")
    page.click("yes")
    page.has("#at-home #banner:not(.red)[data-state]")
    assert "Do not format" not in page.text()


def a_kit_does_not_vouch_for_a_locked_kit_beside_it(page, top):
    (days := Days(top)).swap()
    (days.top / "other").write_text("another long passphrase for the second kit")
    days.native("kit", "camera", "--out=KIT/second.kit", "--new-passphrase-file=other",
                "--low-memory")
    page.open_kit(days, days.disks())
    assert "of this kit" in home(page, "kept")
    page.has("#at-home [data-task=other-kit]")
    assert not page.filled()


def a_disk_fails(page, top, name, fail):
    """It is the one that has just come back. Nothing may be called overdue or lost before."""
    (days := Days(top)).swap()
    fail(days.top / "set/green")
    page.open_kit(days, [days.top / "set/red"])
    page.reads("Not plugged in: blue, green", "#banner.amber")
    look(page, name + "-morning")
    home(page, "unplugged")
    look(page, name + "-home")
    page.click("see-keepers")
    for button in "keeper-green", "lose", "yes":
        page.click(button)
    page.reads("No longer counted", "[data-keeper=green]")
    assert "The disk green is lost" in home(page, "lost") and page.filled() == {"amber"}
    page.reads("a raid takes the whole film", "#banner")
    assert lost_in_a_raid(page, days) == [] and cards_at_risk(page) == 0
    look(page, name + "-declared")


def a_wiped_disk(page, top):
    a_disk_fails(page, top, "wiped", lambda disk: shutil.rmtree(next(disk.iterdir())))


def a_dead_disk(page, top):
    a_disk_fails(page, top, "dead", shutil.rmtree)


def home_folds_the_old_days_of_150_cards(page, top):
    """One real card is multiplied. A row that needs attention is never folded."""
    (days := Days(top)).swap()
    page.open_kit(days, days.disks())
    page.updated_disks()
    page.run("""{ const { readKitStatus } = host; host.readKitStatus = async (key) => {
        const status = await readKitStatus(key), [card] = status.copies.cards;
        status.copies.cards = Array.from({ length: 150 }, (_, i) => ({ ...card, number: "n" + i,
            time: card.time - Math.floor(i / 5) * 86400, ...i === 149 && { after_raid: "nowhere",
                copies: ["verified", "missing", "verified"] } }));
        return status; }; }""")
    assert "destroy 1 card" in home(page, "overdue") and cards_at_risk(page) == 1
    assert page.count("#card-table tbody tr") == 8
    look(page, "many-cards")
    page.click("all-days")
    page.has("#card-table tbody tr", 31)


def main():
    if why := app.missing():
        print(f"1..0 # SKIP {why}")
        return 0
    with tempfile.TemporaryDirectory(dir="/var/tmp") as top, Assistant() as page:
        return run_cases("app_routine", [
            a_good_evening, a_forgotten_swap, an_unfinished_card, a_wiped_disk, a_dead_disk,
            a_disk_that_is_alone_stays_until_another_has_come,
            a_failed_card_stays_on_home_after_it_was_put_aside,
            a_kit_does_not_vouch_for_a_locked_kit_beside_it, home_folds_the_old_days_of_150_cards,
            every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen,
        ], page, pathlib.Path(top), short=[a_good_evening, a_forgotten_swap])


if __name__ == "__main__":
    sys.exit(main())
