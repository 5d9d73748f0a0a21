#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Getting a clip back in app.html in Firefox, which reads folders only as lists of files, and saves
only by downloads. Prints TAP.

usage: test_app_firefox.py     with SAFELIGHT and SL_SOURCE; it needs ffmpeg
"""
from __future__ import annotations

import os
import pathlib
import shutil
import sys
import tempfile

import app
from app_film import VIDEO, Production
from app_screens import run_cases
from firefox import Firefox
from laptop import until
from listing_screens import ListingScreens


class User(ListingScreens, Firefox):
    """The app in Firefox."""


def a_clip_plays_and_is_downloaded_whole_and_in_pieces(film: Production) -> None:
    """With one keeper away. A whole roll needs another browser."""
    clip = film.shoot("card/CLIP/C0001.webm", 320, "-c:v", "libvpx", "-deadline", "realtime")
    large = film.put("card/CLIP/C0002.MXF", os.urandom(1_500_000))
    film.offload("card", "A001")
    out = film.folder("downloads")
    with User(**{"browser.download.dir": str(out), "media.autoplay.default": 0}) as user:
        user.open_footage(film)
        user.click(".clip-line > :nth-child(1) > .clip")
        until(lambda: user.run(f"{VIDEO}?.currentTime > 0 && {VIDEO}.videoWidth === 320"))
        user.click("save-roll-A001")
        user.has("#at-use-chrome")
        user.click("back")
        user.click("save-clip")
        user.click("continue")
        if user.run("navigator.onLine"):
            user.click("reports-off")
        user.click("read")
        user.run("clipLimits.pieceBytes = 1e6")
        user.click(".clip-line > :nth-child(2) > .clip")
        user.click("save-clip")
        user.click("continue")
        pieces = [out / f"{large.name}.00{number}" for number in (1, 2)]
        for number in (1, 2):
            user.click(f"piece-{number}")
        until(lambda: sum(piece.stat().st_size for piece in pieces if piece.exists()) == 1_500_000)
        user.has("#pieces")
        user.choose("#pieces", pieces)
        user.has("#at-downloaded")
        for original in (clip, large):
            copy = out / original.name
            until(lambda: copy.exists() and copy.read_bytes() == original.read_bytes(),
                  lambda: os.listdir(out))


def main() -> int:
    """Where there is a Firefox."""
    if not (app.PAGE.exists() and shutil.which("firefox-esr") and shutil.which("ffmpeg")):
        print("1..0 # SKIP no page was built (page/build), or no firefox-esr or ffmpeg is here")
        return 0
    with tempfile.TemporaryDirectory() as top:
        return run_cases("app_in_firefox", [a_clip_plays_and_is_downloaded_whole_and_in_pieces],
                         Production(pathlib.Path(top)))


if __name__ == "__main__":
    sys.exit(main())
