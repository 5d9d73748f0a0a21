#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""An evening in app.html: several cards, one reader, a kit, and two of three disks. Every card has
the same volume name and clip name, as those of a real camera do. Prints TAP.
"""
import os
import pathlib
import sys
import tempfile

import app
from app_screens import run_cases
from backup_screens import answer_step, name_card
from laptop import until
from short_form import SHORT_FORM
from test_app_shoot import Assistant, Shoot
from window import axe_finds_nothing_on_any_screen, every_screen_fits_and_speaks_every_language

ROLLS = "A008", "A009", "A010", "A011"
COUNT_CHIMES = """window.chimes = 0;
    window.AudioContext = class extends AudioContext { constructor() { super(); chimes++; } }; 0"""


class Evening:
    """The user's hands. It counts each plug movement."""

    def __init__(self, page, top, language="en"):
        self.page, self.shoot, self.language = page, Shoot(top), language
        self.reader, self.inside = self.shoot.top / "Untitled", None
        self.moves = 3  # The kit and two disks are plugged in.
        for roll in ROLLS:
            (self.card(roll) / "DCIM/100MEDIA").mkdir(parents=True)
            (self.card(roll) / "DCIM/100MEDIA/C0001.MP4").write_bytes(
                os.urandom(5000 + ROLLS.index(roll)))
        (self.card("A009") / "MISC").mkdir()  # Only a handle shows an empty folder.
        page.clicks = 0
        self.open_page()

    def card(self, roll):
        return self.shoot.top / roll

    def open_page(self):
        self.page.open_kit(self.shoot, self.shoot.disks())
        self.page.speak(self.language)
        self.page.run(COUNT_CHIMES)

    def look(self, name):
        if self.language == "en" and not SHORT_FORM:
            self.page.look("evening-" + name)

    def reads(self, english, where):
        self.page.has(where)
        if self.language == "en":
            self.page.reads(english, where)

    def take_out(self):
        if self.inside:
            self.reader.rename(self.card(self.inside))
            self.inside, self.moves = None, self.moves + 1

    def choose(self, roll):
        self.take_out()
        self.card(roll).rename(self.reader)
        self.inside, self.moves = roll, self.moves + 1
        self.page.list_folder(self.reader)

    def name(self, roll, typed="", does="yes"):
        """Unless a name is typed, the page must have proposed the right one."""
        self.page.at("card")
        self.choose(roll)
        self.page.has("#roll")
        assert not self.page.count(".wrong")
        assert typed or self.page.run("part('roll').value") == roll
        self.page.reads("C0001.MP4", "#card-names")  # PAGE-2
        name_card(self.page, self.reader, typed, does)

    def copy(self, roll):
        self.name(roll, roll if roll == ROLLS[0] else "")
        self.page.at("step-pull-card")

    def pull(self, reply):
        self.take_out()
        answer_step(self.page, "pull-card", reply)

    def pull_disk(self, name):
        self.page.at("step-pull-disk")
        self.shoot.carry([name], "safe")
        answer_step(self.page, "pull-disk")
        self.page.at("step-return-disk")

    def cycle_disks(self, names=("red", "blue")):
        for name in names:
            self.pull_disk(name)
            self.shoot.carry([name], "set")
            self.moves += 2

    def verify(self, roll):
        self.page.at("step-return-card")
        self.choose(roll)
        until(lambda: roll in self.safe_rolls(), self.page.text)
        self.page.has("#at-step-return-card, .verdict")

    def safe_rolls(self):
        """In the list of tonight's cards, or in the result."""
        return tuple(self.page.run("""[...document.querySelectorAll(
            "#evening .green b, .verdict.green h2, .verdict .group b")]
            .flatMap((one) => one.textContent.match(/A\\d+/g))"""))


def each_card_needs_its_own_declaration_about_lost_clips(page, top):
    """SAFE-36"""
    evening, rolls = Evening(page, top), ROLLS[:3]
    for roll in rolls:
        (evening.card(roll) / "DCIM/100MEDIA/C0002.MP4").touch()
        page.at("card")
        evening.choose(roll)
        page.reads("C0002.MP4", ".card-notices")
        assert not page.count(".lost-clips :checked")
        if roll != rolls[-1]:
            page.click("not-needed")
            evening.look("lost-clip")
        name_card(page, evening.reader, roll)
        if roll != rolls[-1]:
            page.at("step-pull-card")
            evening.pull("another-card")
    page.reads("A take may be lost", "#evening")
    evening.take_out()
    answer_step(page, "next-card", "no")
    evening.cycle_disks()
    for roll in rolls[:2]:
        evening.verify(roll)
    page.reads(rolls[-1], ".verdict.red h2")
    page.reads("C0002.MP4", "#reasons")
    page.reads("are not needed", ".verdict .group")
    evening.look("lost-clip-verdicts")
    assert evening.safe_rolls() == rolls[:2]


def four_cards(evening):
    """From Start until everything is unplugged again."""
    page = evening.page
    for roll in ROLLS:
        evening.copy(roll)
        if roll in (ROLLS[0], ROLLS[-1]):
            evening.look("pull-" + roll)
        evening.pull("yes" if roll == ROLLS[-1] else "another-card")
    evening.cycle_disks()
    for done, roll in enumerate(ROLLS):
        page.reads(roll, "#at-step-return-card .order")
        assert evening.safe_rolls() == ROLLS[:done] and roll in page.text("#not-yet")
        if done == 2:
            evening.look("return")
        evening.verify(roll)
    page.reads("green", "#at-safe [data-task=trip]")
    evening.reads("Eject each disk", "[data-task=trip]")
    evening.look("verdicts")
    assert evening.safe_rolls() == ROLLS and page.filled() == {"green"}
    evening.take_out()
    print(f"# clicks: {page.clicks}, plug movements: {evening.moves + 3}")
    assert page.clicks <= 26 and evening.moves + 3 <= 26
    assert page.run("chimes") >= len(ROLLS)
    evening.shoot.restore_from([evening.shoot.top / "taken/red"], map(evening.card, ROLLS))


def four_cards_take_26_clicks_and_26_plug_movements(page, top):
    four_cards(Evening(page, top))
    assert page.text().count("You confirmed the unplugging") == 1
    page.click("next-card")
    page.at("card")
    assert "A009" not in page.text()  # P1


def a_second_card_is_asked_its_own_questions(page, top):
    """PAGE-8. Stopping leaves no card safe."""
    evening = Evening(page, top)
    evening.copy("A008")
    page.click("sound")
    evening.pull("another-card")
    evening.copy("A009")
    answer_step(page, "pull-card", "give-up")
    page.reads("Do not format A008, A009", ".verdict.red")
    assert not page.filled() and page.run("chimes") == 1


def wrong_cards_and_disks(evening):
    page = evening.page
    evening.copy("A008")
    evening.pull("another-card")
    evening.name("A008", "A009")
    page.reads("A008", "#at-step-next-card .wrong")
    evening.look("same-card")
    page.click("lock")
    page.at("locked")
    evening.name("A009", does="not-both")
    page.at("step-source")
    evening.look("locked-question")
    answer_step(page, "source", "back")
    evening.copy("A009")
    evening.pull("another-card")
    evening.name("A010", does="not-both")
    for step, reply in ("source", "yes"), ("one-drive", "no"):
        answer_step(page, step, reply)
    page.reads("A010", "#at-step-next-card .wrong")
    evening.choose("A011")
    page.has("#roll")
    assert page.run("part('roll').value") == ""  # It may be the failed card again.
    evening.look("locked-roll")
    evening.take_out()
    answer_step(page, "next-card", "no")
    evening.pull_disk("red")
    page.choose_folders(evening.shoot.top / "safe/green")
    evening.reads("“red” is not back yet", ".wrong")
    evening.look("wrong-disk")
    evening.shoot.carry(["red"], "set")
    evening.cycle_disks(["blue"])
    page.at("step-return-card")
    evening.choose("A011")
    evening.reads("not one of the waiting cards", ".wrong")
    evening.verify("A009")
    assert evening.safe_rolls() == ("A009",)
    page.reads("A009", ".instruction .soft")
    evening.choose("A009")
    page.reads("A009", ".wrong")
    evening.look("wrong-card")
    evening.verify("A008")
    evening.reads("Format only A008, A009 in the camera", "#tasks")
    evening.reads("Do not format A010", ".verdict.red h2")
    evening.look("mixed")


def reload_after_two_copies(evening):
    """PAGE-11"""
    page = evening.page
    for reloads in True, False:
        evening.copy("A008")
        evening.pull("another-card")
        evening.copy("A009")
        evening.pull("yes")
        if reloads:
            evening.open_page()
            evening.reads("Do not format 2 cards", "#banner.red")
            evening.look("reloaded")
    evening.cycle_disks()
    evening.verify("A008")
    evening.verify("A009")
    page.click("next-card")
    page.settle()
    page.gone("#banner.red")


def wrong_cards_and_disks_are_refused_also_behind_the_lock(page, top):
    wrong_cards_and_disks(Evening(page, top))


def after_a_reload_the_cards_are_backed_up_again(page, top):
    reload_after_two_copies(Evening(page, top))


def the_same_evenings_work_in_persian(page, top):
    for play in four_cards, wrong_cards_and_disks, reload_after_two_copies:
        play(Evening(page, top, "fa"))


def main():
    if why := app.missing():
        print(f"1..0 # SKIP {why}")
        return 0
    with tempfile.TemporaryDirectory() as top, Assistant() as page:
        return run_cases("app_evening", [
            a_second_card_is_asked_its_own_questions,
            each_card_needs_its_own_declaration_about_lost_clips,
            four_cards_take_26_clicks_and_26_plug_movements,
            wrong_cards_and_disks_are_refused_also_behind_the_lock,
            after_a_reload_the_cards_are_backed_up_again, the_same_evenings_work_in_persian,
            every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen,
        ], page, pathlib.Path(top), short=[a_second_card_is_asked_its_own_questions])


if __name__ == "__main__":
    sys.exit(main())
