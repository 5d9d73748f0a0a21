#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The path "We were raided" in app.html. A disk is a folder. Prints TAP.

usage: test_app_raid.py [CASE...]     with SAFELIGHT and SL_SOURCE
"""
import os
import pathlib
import re
import shutil
import sys
import tempfile

import app
from app_production import World, files_in
from app_screens import AppUser, run_cases
from backup_screens import back_up, unplugged
from raid_screens import at_step, fates, report_taken
from setup_screens import choose_passphrase
from short_form import SHORT_FORM
from window import axe_finds_nothing_on_any_screen, every_screen_fits_and_speaks_every_language

CLIP = b"DCIM/100MEDIA/C0001.MP4"


class Film(World):
    """Any one of a, b and c restores it. Disk c was away for the rolls A002 and A004."""

    def __init__(self, parent):
        super().__init__(pathlib.Path(tempfile.mkdtemp(dir=parent)), need=1)
        self.native("kit", "camera", "--out=set.kit", "--new-no-passphrase")
        self.native("person", "words", "--way-back")
        self.phrase = " ".join(one["word"] for one in self.native("person", "words")["words"])
        for roll, away in ("A001", "a"), ("A002", "c"), ("A003", "b"), ("A004", "c"):
            with unplugged(self.top / away):
                self.native("offload", "--home=laptop", "--kit=set.kit", "--connected-only",
                            "--to=camera", f"--roll={roll}", self.new_card(roll), codes=(0, 7))

    def new_card(self, roll):
        return self.card(roll, {CLIP: os.urandom(50_000)})

    def empty(self, name):
        (self.top / name).mkdir()
        return self.top / name

    def invite_editor(self):
        self.native("person", "new", "--home=ed", "--no-passphrase", "--name=ed", "--out=ed.card")
        self.native("invite", "ed.card", "--grant=camera")
        self.native("person", "accept", "--home=ed", "ed.invite", "--yes")


def enter_with_phrase(page, film, disk):
    page.click("raided")
    page.click("phrase")
    page.choose_folders(film.top / disk)
    page.click("continue")
    page.answer("phrase", phrase=film.phrase)
    at_step(page, "taken")


def enter_with_key(page, film, key, disks):
    page.open_film(film.top / key, [film.top / disk for disk in disks])
    page.click("lost-or-taken")
    page.click("raided")


def move_key(page, stick):
    """Returns the new passphrase."""
    page.click("what-was-taken")
    page.choose_folders(stick)
    return choose_passphrase(page, "film-passphrase")


def add_disk(page, disk):
    at_step(page, "disks")
    page.click("new-disk")
    page.choose_folders(disk)
    page.click("#separate")
    page.answer("new-keeper")
    page.has("#keeper-job")
    page.has("#at-raid-path #keeper-job")
    assert page.count("[data-state=complete]:not(:has(.message))"), page.text()
    page.click("read")


def make_kit(page, stick):
    at_step(page, "kit")
    page.click("new-kit")
    page.answer("kit-name", name=stick.name)
    page.click("stick")
    page.choose_folders(stick)
    passphrase = choose_passphrase(page, "kit-passphrase")
    page.at("kit-made")
    page.click("continue")
    at_step(page, "card")
    return passphrase


def the_film_is_saved_ten_clicks_after_start(top):
    """With only the phrase and one disk."""
    film = Film(top)
    with AppUser() as page:
        for language in ["fa"] if SHORT_FORM else ["fa", "en"]:
            page.again()
            assert not re.search("raid|police|arrest", page.text("body"))
            page.speak(language)
            page.clicks, out = 0, film.empty(language)
            enter_with_phrase(page, film, "c")
            assert fates(page) == {"here": ["A001", "A003"], "skipped": ["A002"], "unlisted": []}
            page.click("save-film")
            page.has(".warning")
            page.choose_folders(out)
            page.at("film-saved")
            print("# clicks:", page.clicks)
            assert page.clicks <= 10
            page.has("[data-save=saved] > [data-kind=later-rolls-unlisted]")  # AWAY-6
            assert page.count(".main[data-does=done]") == 1
            for roll in "A001", "A003":
                assert files_in(next(out.rglob(roll))) == files_in(film.top / roll)
            page.click("done")
            at_step(page, "taken")
        page.look("raid-path")


def the_path_ends_at_a_safe_card_after_each_of_two_raids(top):
    """Each time, only the phrase and one disk are left. The second raid is played in Persian."""
    film = Film(top)
    with AppUser() as page:
        page.at("start")
        page.look("start")
        enter_with_phrase(page, film, "c")
        passphrase = move_key(page, film.empty("KEY"))
        page.at("what-was-taken")
        page.look("what-was-taken")
        report_taken(page, "a", "b", "set")
        page.click("asked")
        page.at("confirm-seizure")
        assert page.count(".warning-notes") == 0, page.text()
        page.reads("Revoke the kit “set”?", "h1")
        page.look("confirm-seizure")
        page.click("yes")
        at_step(page, "disks")
        page.look("raid-disks")
        add_disk(page, film.empty("oak"))
        page.again()
        with unplugged(film.top / "oak"):  # Its socket is needed.
            page.open_film(film.top / "KEY", [film.top / "c"], passphrase)
            page.has("[data-step=raid-path]")
            page.look("home-continue")
            page.click("next-step")
            page.click("nothing-else")
            add_disk(page, film.empty("elm"))
        kit = make_kit(page, film.empty("second"))
        page.reads("in another place", "[data-step=card]")
        page.look("raid-done")
        page.click("connect")
        page.choose_folders(film.top / "oak")
        page.click("continue")
        page.click("verify")
        page.click("read")
        page.reads("Disks in use: c, oak, elm.")
        assert page.count("[data-does=verify]") == 0
        page.place("home")
        page.reads("A002", "#raid-reminder")
        page.gone("#looking")
        page.look("home-after-raid")
        assert page.count("[data-step=raid-path], .message") == 0, page.text()
        page.click("survivors")
        page.click("back-up")
        page.answer("passphrase", passphrase=kit)
        back_up(page, film.new_card("A005"), "A005",
                [film.top / disk for disk in ("c", "oak", "elm")])

        page.again()
        page.speak("fa")
        enter_with_phrase(page, film, "elm")
        move_key(page, film.empty("KEY2"))
        report_taken(page, "a", "b", "c", "oak", "second")
        page.click("asked")
        page.click("yes")
        add_disk(page, film.empty("fir"))
        page.click("later")
        kit = make_kit(page, film.empty("third"))
        assert fates(page)["here"] == ["A001", "A003", "A005"]
        page.click("back-up")
        page.answer("passphrase", passphrase=kit)
        back_up(page, film.new_card("A006"), "A006", [film.top / "elm", film.top / "fir"])


def a_key_from_the_phrase_signs_on_its_stick(top):
    film = Film(top)
    with AppUser() as page:
        enter_with_phrase(page, film, "c")
        move_key(page, film.empty("KEY"))
        page.at("what-was-taken")
        page.place("publish")
        page.click("own-letter")
        page.answer("letter", text="We are safe.")
        page.at("letter-confirm")


def doubtful_rolls_are_labelled_and_can_be_saved(top):
    """The kit wrote two rolls called A001 before its revocation (ASK-8), and A005 after (ASK-7)."""
    film = Film(top)
    offload = "offload", "--home=laptop", "--kit=set.kit", "--to=camera"
    film.native(*offload, "--roll=A001", film.new_card("FAKE"), codes=(0, 7))
    film.native("kit", "revoke", "set")
    film.native(*offload, "--roll=A005", film.new_card("A005"), codes=(0, 7))
    with AppUser() as page:
        page.open_film(film.top / "home", [film.top / disk for disk in "abc"])
        page.place("footage")
        page.has("[data-listed]")
        page.reads("unconfirmed", "[data-does=roll-A005]")
        page.click("[data-does='roll-A001~1']")
        page.reads("Watch both", "#chosen")
        page.click("save")
        page.choose_folders(one := film.empty("one"))
        page.has("[data-save=saved]")
        assert list(one.rglob("C0001.MP4"))
        page.click("read")
        page.click("save-film")
        page.choose_folders(out := film.empty("all"))
        page.has("[data-outcome=untrusted]")
        assert not list(out.rglob("A005"))
        page.click("save-unconfirmed")
        page.has(".film-result[data-save=saved]")
        assert files_in(next(out.rglob("A005"))) == files_in(film.top / "A005")


def an_arrested_editor_reads_no_future_card(top):
    """One disk is enough for a new locker. The key has seen the rolls that are now missing."""
    film = Film(top)
    film.invite_editor()
    film.native("status")
    with AppUser() as page:
        enter_with_key(page, film, "home", "c")
        page.click("what-was-taken")
        report_taken(page, "a", "b", "ed")
        page.click("asked")
        page.click("yes")
        page.at("seizure-steps")
        page.click("read")
        page.reads("The film had records that these disks lack.")
        add_disk(page, film.empty("oak"))
        page.click("later")
        make_kit(page, film.empty("second"))
        page.place("home")
        page.has("#raid-reminder")
        page.gone("#looking")
        assert page.count("[data-kind=journal-incomplete]") == 0
    assert film.native("status")["exposed_lockers"] == []


def a_revocation_shows_names_and_leaves_no_warning(top):
    """The rolls are kept without a question (ASK-2). Home still leads to a new kit."""
    film = Film(top)
    with AppUser() as page:
        page.open_film(film.top / "home", [film.top / "c"])
        page.click("lost-or-taken")
        page.look("lost")
        page.click("seized")
        page.click("holder-" + film.native("kit", "list")["kits"][0]["key"])
        page.click("yes")
        page.at("seizure-steps")
        assert not re.search("[0-9a-f]{32}|Plug it in|goes on with the old", page.text())
        page.look("seizure-steps")
        page.place("home")
        page.has("[data-does=continue-raid]")
        assert page.count("[data-kind=journal-untrusted]") == 0


def a_stolen_key_without_trustees_needs_a_new_film(top):
    film = Film(top)
    with AppUser() as page:
        enter_with_key(page, film, "home", "abc")
        page.click("what-was-taken")
        report_taken(page, "maker")
        page.reads("even future ones", "[data-step=new-film]")
        page.look("raid-own-key")
        for _ in "abc":  # Each disk lacks a roll.
            page.click("fill")
            page.click("read")
        at_step(page, "new-film")
        assert page.count("[data-step=kit]") == 0


def the_rolls_of_an_older_set_are_named_by_their_fate(top):
    """Disks a, b and oak are taken; c is stored away, and is needed to fill new disks."""
    film = Film(top)
    film.native("keeper", "add", "--new-set", *(f"{name}={film.empty(name)},device={name}"
                                                for name in ("oak", "elm", "ash")))
    film.offload("A005", {CLIP: b"five"})
    shutil.rmtree(film.top / "oak")
    with AppUser() as page:
        enter_with_key(page, film, "home", ["elm", "ash"])
        page.click("what-was-taken")
        report_taken(page, "a", "b", "oak")
        if page.screen() == "lost-news":
            page.click("asked")
        at_step(page, "disks")
        page.look("raid-sets")
        found = fates(page)
        assert found["here"] == ["A005"] and found["elsewhere"] == ["A001", "A003"], found
        add_disk(page, film.empty("fir"))
        page.click("connect-source")
        page.choose_folders(film.top / "c")
        page.click("continue")
        page.has("[data-does=new-disk]")
        assert fates(page)["missing"] == ["A002", "A004"]


def a_kit_and_an_editor_learn_who_can_act(top):
    film = Film(top)
    film.invite_editor()
    with AppUser() as page:
        page.click("raided")
        page.at("key")
        page.look("raid-key")
        page.click("kit-only")
        page.reads("Call the administrator today, unless they may be arrested")
        page.look("kit-only")
        page.click("back")
        page.choose_folders(film.top / "ed")
        page.click("no-disks")
        page.click("#no-status [data-does=connect]")
        page.choose_folders(film.top / "c")
        page.click("continue")
        at_step(page, "administrator")
        assert fates(page)["here"] == ["A001", "A003"]


def main():
    if why := app.missing():
        print(f"1..0 # SKIP {why}")
        return 0
    rules = [every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen]
    with tempfile.TemporaryDirectory(dir="/var/tmp") as top:
        return run_cases("app_raid", [
            the_film_is_saved_ten_clicks_after_start,
            the_path_ends_at_a_safe_card_after_each_of_two_raids,
            an_arrested_editor_reads_no_future_card, a_revocation_shows_names_and_leaves_no_warning,
            a_key_from_the_phrase_signs_on_its_stick, doubtful_rolls_are_labelled_and_can_be_saved,
            a_stolen_key_without_trustees_needs_a_new_film,
            the_rolls_of_an_older_set_are_named_by_their_fate,
            a_kit_and_an_editor_learn_who_can_act, *rules,
        ], pathlib.Path(top), short=[the_film_is_saved_ten_clicks_after_start, *rules])


if __name__ == "__main__":
    sys.exit(main())
