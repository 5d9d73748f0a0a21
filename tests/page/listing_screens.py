# SPDX-License-Identifier: GPL-3.0-or-later
"""Uses app.html in Firefox or WebKit, which read folders only as lists of files."""
from __future__ import annotations

import json
import pathlib

import app
from app_film import Production
from laptop import until

# These drivers give no folder to <input webkitdirectory>. So its files are chosen one by one in
# another field, and get the paths that the dialog would have given them.
AS_FOLDER = """((paths) => {
    const files = [...document.getElementById("test-files").files].map((file, i) =>
        Object.defineProperty(file, "webkitRelativePath", {value: paths[i]}));
    document.getElementById("test-files").remove();
    document.getElementById("folder-list").onchange({target: {files}});
})"""


class ListingScreens:
    """The page's screens. A subclass also inherits from a browser."""

    def has(self, what: str) -> None:
        """Waits for such an element."""
        until(lambda: self.run(f"document.querySelector({json.dumps(what)}) !== null"),
              lambda: (what, self.run("document.body.innerText")))

    def click(self, does: str) -> None:
        """A button, by what it does or by a selector."""
        self.has(what := does if does[0] in "#[." else f'[data-does="{does}"]')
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

    def open_footage(self, film: Production) -> None:
        """From the page's file to the library, with the second keeper away."""
        self.open(app.PAGE)
        self.click("open-film")
        self.list_folder(film.stick)
        self.has("#passphrase")
        self.write("#passphrase", film.passphrase)
        self.click("[type=submit]")
        self.has("#at-choose-keepers")
        for folder in (film.keepers[0], film.disks[2]):
            self.list_folder(folder)
            self.has(f'[data-does="remove-{folder.name}"]')
        self.click("continue")
        self.click("place-footage")
