#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The main task of each of the four small pages, in WebKitGTK. Prints TAP.

usage: test_webkit.py [CASE]...     with SAFELIGHT and SL_SOURCE
"""
from __future__ import annotations

import functools
import http.server
import pathlib
import shutil
import sys
import tempfile
import threading
from typing import Iterator

import test_hand_over as hand_over
import test_joint_letter as letter
import test_signatures as signatures
import test_testimony as testimony
import test_trustee as trustee
from app_screens import run_cases
from webkit import IS_INSTALLED, WebKit


def expect_none(faults: Iterator[str]) -> None:
    found = list(faults)
    assert not found, found


def new_folder(top: pathlib.Path) -> pathlib.Path:
    return pathlib.Path(tempfile.mkdtemp(dir=top))


def expect_warning_only_when_hosted(browser: WebKit, page: pathlib.Path) -> None:
    """An iPhone gets the page from a web server."""
    files = functools.partial(http.server.SimpleHTTPRequestHandler, directory=page.parent)
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), files) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        hosted = f"http://127.0.0.1:{server.server_port}/{page.name}"
        for url in (hosted, page.as_uri()):
            browser.call("/url", url=url)
            browser.wait("!part('page').hidden")
            assert browser.run("part('hosted').offsetHeight > 0") == (url == hosted), url
        server.shutdown()


def a_trustee_unlocks_a_locker(browser: WebKit, top: pathlib.Path) -> None:
    person = trustee.Person(browser, new_folder(top))
    expect_none(trustee.opens_a_locker(person, trustee.Film(person.folder / "film")))


def an_encrypted_clip_plays_and_is_saved(browser: WebKit, top: pathlib.Path) -> None:
    person = trustee.Person(browser, new_folder(top))
    director = hand_over.Director(person, person.folder)
    director.shoot()
    expect_none(hand_over.plays_what_was_handed_over(director, ["C0001.MP4"]))


def a_signed_letter_is_verified(browser: WebKit, top: pathlib.Path) -> None:
    folder = new_folder(top)
    expect_none(signatures.Test(browser, folder, signatures.Makers(folder)).one_by_one())


def a_witness_encrypts_text_and_files(browser: WebKit, top: pathlib.Path) -> None:
    keys = testimony.Keys(new_folder(top))
    person = testimony.Person(browser, keys.page)
    video = keys.top / "clip.mp4"
    video.write_bytes(testimony.PHOTO)
    person.go()
    browser.write("#told", "They came again.")
    assert browser.run("part('re-encoded').hidden")
    browser.choose("#add", [video])
    browser.wait("part('re-encoded').offsetHeight > 0")
    person.press("#lock")
    person.shown("locked")
    files, _ = keys.open(person.save())
    assert files == {"text.txt": b"They came again.", "1.mp4": video.read_bytes()}
    expect_none(testimony.is_gone_once_it_is_left(person, keys))
    expect_warning_only_when_hosted(browser, keys.page)


def a_joint_letter_is_signed(browser: WebKit, top: pathlib.Path) -> None:
    appeal = letter.Appeal(new_folder(top))
    expect_none(letter.gathers_the_first_names(letter.Person(browser, appeal.page), appeal))
    expect_warning_only_when_hosted(browser, appeal.page)


def main() -> int:
    if not (letter.PAGE.exists() and IS_INSTALLED and
            all(map(shutil.which, ("age", "ffmpeg", "ssh-keygen")))):
        print("1..0 # SKIP it needs the pages, webkit2gtk-driver, xvfb, age, ffmpeg and ssh-keygen")
        return 0
    with tempfile.TemporaryDirectory() as top, WebKit() as browser:
        return run_cases("page_in_webkit", [
            a_witness_encrypts_text_and_files, a_joint_letter_is_signed,
            a_signed_letter_is_verified, a_trustee_unlocks_a_locker,
            an_encrypted_clip_plays_and_is_saved,
        ], browser, pathlib.Path(top))


if __name__ == "__main__":
    sys.exit(main())
