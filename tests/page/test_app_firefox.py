#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Getting a clip back in app.html in Firefox, which reads folders only as lists of files, and saves
only by downloads. Prints TAP.

usage: test_app_firefox.py     with SAFELIGHT and SL_SOURCE; it needs ffmpeg
"""
from __future__ import annotations

import json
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

# Firefox's driver gives no folder to <input webkitdirectory>. So its files are chosen one by one in
# another field, and get the paths that the dialog would have given them.
AS_FOLDER = """((paths) => {
    const files = [...document.getElementById("test-files").files].map((file, i) =>
        Object.defineProperty(file, "webkitRelativePath", {value: paths[i]}));
    document.getElementById("test-files").remove();
    document.getElementById("folder-list").onchange({target: {files}});
})"""


class User(Firefox):
    """The page's screens."""

    def has(self, what: str) -> None:
        """Waits for such an element."""
        until(lambda: self.run(f"document.querySelector({json.dumps(what)}) !== null"),
              lambda: (what, self.run("document.body.innerText")))

    def click(self, does: str) -> None:
        """A button, by what it does or by a selector."""
        self.has(what := does if does[0] in "#[" else f'[data-does="{does}"]')
        self.run(f"document.querySelector({json.dumps(what)}).click()")

    def list_folder(self, folder: pathlib.Path) -> None:
        """On a screen that asks for one."""
        self.has("#folder-list")
        files = [path for path in folder.rglob("*") if path.is_file()]
        self.run("document.body.append(Object.assign(document.createElement('input'), "
                 "{id: 'test-files', type: 'file', multiple: true}))")
        self.choose("#test-files", files)
        paths = [str(path.relative_to(folder.parent)) for path in files]
        self.run(f"{AS_FOLDER}({json.dumps(paths)})")


def a_clip_plays_and_is_downloaded_whole_and_in_pieces(film: Production) -> None:
    """With one keeper away. A whole roll needs another browser."""
    clip = film.shoot("card/CLIP/C0001.webm", 320, "-c:v", "libvpx", "-deadline", "realtime")
    large = film.put("card/CLIP/C0002.MXF", os.urandom(1_500_000))
    film.offload("card", "A001")
    out = film.folder("downloads")
    with User(**{"browser.download.dir": str(out), "media.autoplay.default": 0}) as user:
        user.open(app.PAGE)
        user.click("open-film")
        user.list_folder(film.stick)
        user.has("#passphrase")
        user.write("#passphrase", film.passphrase)
        user.click("[type=submit]")
        user.has("#at-choose-keepers")
        for folder in (film.keepers[0], film.disks[2]):
            user.list_folder(folder)
            user.has(f'[data-does="remove-{folder.name}"]')
        user.click("continue")
        user.click("place-footage")
        user.click("[data-does=clip]:nth-child(1)")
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
        user.click("[data-does=clip]:nth-child(2)")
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
