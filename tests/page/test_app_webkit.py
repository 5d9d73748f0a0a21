#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the manual promises for Safari, in WebKitGTK, with app.html opened from a file. Prints TAP.

usage: test_app_webkit.py [CASE]...     with SAFELIGHT and SL_SOURCE; it needs ffmpeg
"""
from __future__ import annotations

import os
import pathlib
import shutil
import sys
import tempfile

import app
import webkit
from app_film import VIDEO, Production, tile
from app_screens import run_cases
from backup_screens import unplugged
from laptop import until
from listing_screens import ListingScreens


class User(ListingScreens, webkit.WebKit):
    """The app in WebKit."""

    def begin_download(self, name: str) -> None:
        self.click(tile(name))
        self.click("save-clip")
        self.click("continue")
        if not self.run("mayWrite()"):
            self.click("reports-off")

    def has_downloaded(self, name: str, content: bytes) -> None:
        copy = self.profile / name
        until(lambda: copy.exists() and copy.read_bytes() == content,
              lambda: (os.listdir(self.profile), self.run("document.body.innerText")))


def a_clip_plays_once_the_window_is_private(user: User) -> None:
    user.click(tile("C0001.MP4"))
    user.has("#private-window")
    assert user.run(f"{VIDEO} === null")
    user.click("private-window")
    user.wait(f"{VIDEO}?.currentTime > 0 && {VIDEO}.videoWidth === 320")


def a_search_finds_one_clip(user: User) -> None:
    user.write("#search", "C0002")
    user.has('#found[data-count="1"]')
    user.write("#search", "\ue003")  # Backspace
    user.has('#found[data-count="2"]')


def a_clip_is_downloaded(user: User, film: Production) -> None:
    user.begin_download("C0001.MP4")
    user.has_downloaded("C0001.MP4", (film.top / "card/CLIP/C0001.MP4").read_bytes())
    user.click("read")


def a_large_clip_is_joined_from_pieces(user: User, film: Production) -> None:
    clip, size = (film.top / "card/CLIP/C0002.MXF").read_bytes(), 2_000_000
    user.run(f"clipLimits.pieceBytes = {size}")
    user.begin_download("C0002.MXF")
    for number, content in enumerate((clip[:size], clip[size:]), 1):
        user.click(f"piece-{number}")
        user.has_downloaded(f"C0002.MXF.00{number}", content)
    user.has("#pieces")
    user.choose("#pieces", list(user.profile.glob("C0002.MXF.00?")))
    user.has_downloaded("C0002.MXF", clip)
    user.click("read")


def pulled_disks_are_reported_and_work_when_back(user: User, film: Production) -> None:
    with unplugged(film.disks[0]), unplugged(film.disks[2]):
        user.click(tile("C0001.MP4"))
        user.has("#unfetched")
        assert "Too few keepers are reachable" in user.run("part('unfetched').innerText")
    user.click(tile("C0001.MP4"))
    user.wait(f"{VIDEO}?.currentTime > 0")


def main() -> int:
    if not (app.PAGE.exists() and webkit.IS_INSTALLED and shutil.which("ffmpeg")):
        print("1..0 # SKIP it needs the pages (page/build), webkit2gtk-driver, xvfb and ffmpeg")
        return 0
    with tempfile.TemporaryDirectory() as top, User() as user:
        film = Production(pathlib.Path(top))
        film.shoot("card/CLIP/C0001.MP4", 320)
        film.put("card/CLIP/C0002.MXF", os.urandom(3_000_000))
        film.offload("card", "A001")
        user.open_footage(film)
        return run_cases("app_in_webkit", [
            a_clip_plays_once_the_window_is_private, a_search_finds_one_clip, a_clip_is_downloaded,
            a_large_clip_is_joined_from_pieces, pulled_disks_are_reported_and_work_when_back,
        ], user, film)


if __name__ == "__main__":
    sys.exit(main())
