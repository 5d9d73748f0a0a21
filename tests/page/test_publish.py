#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The place Publish, in the app and in the window, in a real Chromium. Prints TAP.

usage: test_publish.py [CASE...]     as root, with SAFELIGHT and SL_SOURCE
"""
from __future__ import annotations

import os
import pathlib
import random
import re
import subprocess
import sys

import app
from keeper_screens import server
from laptop import SAFELIGHT, Laptop, run_cases
from publish_screens import Director, verify_with_openssh
from window import axe_finds_nothing_on_any_screen, every_screen_fits_and_speaks_every_language

TEXT = "ما این فیلم را آزادانه ساخته\u200cایم.\n\n-x <b>$(id)</b> %s\n"
TITLE = "شب\u200cهای <i>تهران</i>"


def finished_film(director: Director) -> pathlib.Path:
    """As a Mac leaves the folder."""
    (folder := director.laptop.person / "festival").mkdir()
    (folder / "night.mov").write_bytes(random.Random(1).randbytes(300_000))
    (folder / ".DS_Store").write_text("a Mac's")
    return folder


def describe(director: Director, folder: pathlib.Path, *hidden: str) -> None:
    """From the question for the folder. The app must name each file that a handle hides."""
    director.choose(folder)
    if director.in_app:
        director.at("publish-list")
        for name in hidden:
            (file := folder / name).parent.mkdir(exist_ok=True)
            file.write_text("subtitles")
            director.user.list_folder(folder)
            director.user.reads(name, "#at-publish-list")
            file.unlink()
            if file.parent != folder:
                file.parent.rmdir()
        director.user.list_folder(folder)
    director.answer("release-details", film=TITLE, cut="festival", contact="a@agency.example")


def release_by_files(director: Director) -> tuple[pathlib.Path, pathlib.Path]:
    """Up to the last screen. Returns the folder and the signers file."""
    folder = finished_film(director)
    director.click("publish", "release")
    director.click("signers-create", "yes")
    signers = director.save_signers()
    describe(director, folder, "زیر\u200cنویس.srt", "زیر\u200cنویس/fa.srt")
    shown, text = director.shown("release-confirm"), folder / "RELEASE.txt"
    assert not director.requests() and len(list(folder.iterdir())) == 2
    director.confirm("release-confirm")
    director.has_signatures(0)
    assert text.read_text() == shown == director.requests()[0]["content"]
    director.give("signatures", *(director.signature(who, text) for who in ("anahita", "cy")))
    director.at("release-ready")
    assert director.laptop.say("x", "release", "check", folder, "--voice", signers)["film"] == TITLE
    subprocess.run(["sha256sum", "--quiet", "-c", text], cwd=folder, check=True)
    verify_with_openssh(text, signers, 1, 3)
    director.laptop.say("bo", "signers", "--out=native")
    assert (folder / "voice.html").read_bytes() == (director.top / "native/voice.html").read_bytes()
    return folder, signers


def withdraw(director: Director, folder: pathlib.Path, signers: pathlib.Path) -> None:
    """Its signatures are collected after a lock."""
    director.click("release-ready", "withdraw")
    director.answer("withdrawal", reason=TITLE)
    shown = director.shown("withdrawal-confirm")
    director.confirm("withdrawal-confirm")
    director.has_signatures(0)
    director.lock_and_return()
    director.click("publish", "release")
    director.choose(folder)
    assert (text := folder / "WITHDRAWAL.txt").read_text() == shown and TITLE in shown
    director.give("signatures", *(director.signature(who, text) for who in ("bo", "cy")))
    director.click("withdrawal-signed")
    assert director.laptop.say("x", "release", "check", folder, "--voice", signers,
                               exits=7)["withdrawn"]


def sign_letter(director: Director, signers: pathlib.Path) -> None:
    """One trustee sends a signature, and one a reply to a journal file."""
    top, say = director.top, director.laptop.say
    director.click("publish", "letter")
    director.answer("letter", text=TEXT)
    assert director.shown("letter-confirm") == TEXT
    director.confirm("letter-confirm")
    director.choose_place()
    director.give("signatures", top / "cy RELEASE (1).txt")
    director.refused("no trustee's signature of this text")
    letter, = director.out.glob("letter-*.txt")
    director.give("signatures", director.signature("cy", letter))
    director.has_signatures(1)
    director.click("signatures", "make-journal")
    director.save("journal-made", top / "journal")
    (top / "disks").rename(top / "away")
    say("bo", "mail", "open", "journal", "--yes")
    request, = (one for one in director.requests() if one["purpose"] == "letter")
    say("bo", "approve", request["text"], "--yes", exits=6)
    say("bo", "mail", "reply", "--out=reply")
    (top / "away").rename(top / "disks")
    director.click("signatures", "back")
    director.click("publish", "letter", "publish-waiting")
    director.at("letter")
    director.user.choose("#text-file", [letter])
    director.has_text()
    director.answer("letter")
    director.choose_place()
    director.has_signatures(1)
    director.give("signatures", top / "reply")
    director.click("carried")
    director.click("letter-signed")
    assert letter.read_text() == TEXT
    verify_with_openssh(letter, signers, 2, 3)
    say("x", "release", "check", letter, "--voice", signers)


def leave_statement(director: Director) -> None:
    """The trustees then unlock it for an editor."""
    top, say, secret = director.top, director.laptop.say, "به خواست خودم\nfreely"
    (video := director.laptop.person / "من.mp4").write_bytes(random.Random(2).randbytes(200_000))
    director.click("publish", "statement")
    director.answer("statement", text=secret)
    director.click("statement-video", "yes")
    director.choose(video)
    director.confirm("statement-confirm")
    director.at("statement-stored")
    assert director.user.count(".warning") == 1 and not director.user.count(".box")
    director.user.click("continue")
    assert subprocess.run(["grep", "-rlF", "-D", "skip", secret.split("\n")[0], top],
                          check=False).returncode == 1
    say("ed", "person", "new", "--name=ed", "--out=ed.card", "--no-passphrase")
    director.say("invite", "ed.card")
    say("ed", "person", "accept", "ed.invite")
    listing = subprocess.check_output([SAFELIGHT, "--home", top / "ed", "testimony", "list"],
                                      stderr=subprocess.STDOUT, text=True)
    for locker in (*re.findall(r"text-\w{8}", listing), "camera"):
        request = say("ed", "unlock", locker, "--reason=arrested")["request"]
        for who in ("bo", "cy"):
            say(who, "approve", request, "--yes")
        say("ed", "unlock", locker)
    told, = say("ed", "testimony", "list")["told"]
    say("ed", "testimony", "show", told["id"], "--out=shown")
    assert told["text"].strip() == secret
    assert (top / "shown/1.mp4").read_bytes() == video.read_bytes()


def publish_everything(director: Director) -> None:
    """With only disks."""
    director.open()
    folder, signers = release_by_files(director)
    withdraw(director, folder, signers)
    sign_letter(director, signers)
    leave_statement(director)
    director.click("publish", ".first[data-does=check-in]")
    director.click("check-in-unseen")
    state = director.say("check-in", "--dry-run")
    assert [state[kind]["count"] for kind in ("check_ins", "statements", "texts")] == [1, 1, 3]


def the_app_releases_a_film(laptop: Laptop) -> None:
    with Director(laptop, True, "fa", passphrase="") as director:
        director.open()
        release_by_files(director)


def the_app_publishes_everything_in_persian(laptop: Laptop) -> None:
    with Director(laptop, True, "fa") as director:
        publish_everything(director)


def the_window_publishes_everything_in_english(laptop: Laptop) -> None:
    publish_everything(Director(laptop, False))


def a_film_of_over_4_gib_is_read_behind_the_lock(laptop: Laptop) -> None:
    with Director(laptop, True) as director:
        director.say("signers", "--out=signers")
        os.truncate((folder := finished_film(director)) / "night.mov", (4 << 30) + 12345)
        director.open()
        director.click("publish", "release")
        describe(director, folder)
        director.at("publish-reading")
        director.lock_and_return()
        digest = subprocess.check_output(["openssl", "sha256", "-r", folder / "night.mov"])[:64]
        progress = "document.querySelector('#at-publish-reading progress')?.value ?? -1"
        director.user.has("#at-publish-reading, #at-release-confirm")
        while (read := director.user.run(progress)) >= 0:  # Only a stall fails, on any machine.
            director.user.run("guardWork(true)")
            director.user.wait(f"({progress}) !== {read}")
        assert f"{digest.decode()}  night.mov" in director.shown("release-confirm")


def a_release_that_waits_survives_mistakes(laptop: Laptop) -> None:
    """One trustee never accepted. The film has a server, so a check-in arrives."""
    with server("keep", laptop.top / "friend") as friend:
        director = Director(laptop, False, "fa", f"--keeper=far=@{friend}/keeper.access",
                            accepting=2)
        director.open()
        director.click("publish", ".first[data-does=signers]")
        director.click("signers-incomplete", "without")
        director.click("signers-create", "yes")
        director.save_signers()
        (folder := laptop.person / "festival").mkdir()
        director.click("publish", "release")
        describe(director, folder)
        director.click("release-empty")
        (folder / "my film.mov").write_text("edited by anahita, location=+12.34+065.43/")
        director.click("publish", "release")
        describe(director, folder)
        director.refused("Rename or remove my film.mov")
        film = (folder / "my film.mov").rename(folder / "my-film.mov")
        director.answer("release-details")
        director.at("release-confirm", "release-reveals-name")
        director.user.has("#although")
        director.user.has("#although-location:required")
        film.write_text("edited")
        director.confirm("release-confirm")
        director.refused("Nobody was asked")
        assert not director.requests()
        director.click("publish", "release")
        describe(director, folder)
        director.at("release-confirm")
        director.user.run("part('days').value = 30")
        director.confirm("release-confirm")
        director.click("signatures", "back", "signatures-later")
        assert [(one["wait_days"], one["heard"]) for one in director.requests()] == [(30, 0)]
        director.click("publish", "check-in")
        director.click("checked-in")
        assert director.requests()[0]["heard"] == 1
        film.write_text("edited again")
        director.click("publish", "[data-does^=text-]")
        director.refused("my-film.mov has changed")
        director.at("publish")
    director.click("publish", "check-in")
    director.at("check-in-unseen")


def a_director_alone_signs_a_saved_letter(laptop: Laptop) -> None:
    with Director(laptop, True, trustees=()) as director:
        director.open()
        director.at("publish", "publish-alone")
        assert director.user.count("#no-trustees") and director.user.count(".choice") == 3
        director.user.click(".first[data-does=own-signers]")
        signers = director.save_signers("own-signers")
        director.click("publish", "own-letter")
        director.at("letter")
        (saved := laptop.top / "saved.txt").write_text(r"{\rtf1 hello}")
        director.user.choose("#text-file", [saved])
        director.user.has(".wrong")
        saved.write_bytes(("\u202b" + TEXT).replace("\n", "\r\n").encode("utf-16"))
        director.user.choose("#text-file", [saved])
        director.has_text()
        director.answer("letter")
        director.confirm("letter-confirm")
        director.choose(laptop.top / "stick")
        director.user.reads("holds a key", ".wrong")
        director.choose_place()
        director.at("letter-signed")
        letter, = director.out.glob("own-letter-*.txt")
        assert letter.read_text() == TEXT
        verify_with_openssh(letter, signers, 1)


def an_editor_needs_the_trustees_and_is_then_revoked(laptop: Laptop) -> None:
    """Her statement is made while the disks are away."""
    editor = Director(laptop, False, passphrase="", as_editor=True)
    editor.open()
    editor.click("publish", "signers")
    editor.click("signers-create", "yes")
    editor.choose_place()
    editor.click("signers-unsigned", "back")
    request, = laptop.say("bo", "requests")["texts"]
    for who in ("bo", "cy"):
        laptop.say(who, "approve", request["text"], "--yes")
    editor.click("publish", "signers")
    editor.save_signers()
    editor.click("publish", "statement")
    (laptop.top / "disks").rename(laptop.top / "away")
    editor.answer("statement", text=TEXT)
    editor.click("statement-video", "no")
    editor.confirm("statement-confirm")
    editor.user.reads("only beside your key", ".warning")
    (laptop.top / "away").rename(laptop.top / "disks")
    editor.click("statement-stored")
    editor.click("publish", "check-in")
    editor.at("check-in-unseen")
    assert laptop.say("director", "testimony", "list")["shut"] == 1
    laptop.say("director", "person", "revoke", "ed")
    editor.user.click("continue")
    editor.user.reads("Your key is blocked", "#at-publish")
    assert editor.user.count(".choice") == 2


if __name__ == "__main__":
    if why := app.missing():
        print(f"1..0 # SKIP {why}")
        sys.exit(0)
    sys.exit(run_cases("publish", [
        the_app_releases_a_film, the_app_publishes_everything_in_persian,
        the_window_publishes_everything_in_english, a_film_of_over_4_gib_is_read_behind_the_lock,
        a_release_that_waits_survives_mistakes, a_director_alone_signs_a_saved_letter,
        an_editor_needs_the_trustees_and_is_then_revoked,
        every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen,
    ], short=[the_app_releases_a_film]))
