# SPDX-License-Identifier: GPL-3.0-or-later
"""Steps through the checklist (page/web/setup*.js) in the window, and counts the effort."""
from __future__ import annotations

import base64
import collections
import contextlib
import os
import pathlib
import subprocess
from typing import Any

from laptop import Laptop, until
from people_screens import Steps
from window import LOOKED, Window

FILM_PASSPHRASE = "quartz meadow violin harbour pepper"
MANUAL = {"situation": "situation", "setup-people": "people", "checklist": "checklist",
          "setup-send": "send", "setup-create": "create", "setup-call-trustee": "call"}


class Effort:
    """What a setup has cost."""

    def __init__(self) -> None:
        self.clicks: collections.Counter[str] = collections.Counter()
        self.deliveries: list[bytes] = []
        self.calls: list[str] = []

    def deliver(self, file: pathlib.Path) -> pathlib.Path:
        """A file goes from one person to another."""
        self.deliveries.append(file.read_bytes())
        return file


class CountedWindow(Window):
    """A drop, and choosing a file or a list's entry, each count as one click."""

    def __init__(self, laptop: Laptop, effort: Effort, who: str) -> None:
        super().__init__(laptop)
        self.effort, self.who = effort, who

    def click(self, what: str) -> None:
        self.effort.clicks[self.who] += 1
        super().click(what)

    def choose(self, field: str, files: list[pathlib.Path]) -> None:
        self.effort.clicks[self.who] += 1
        super().choose(field, files)

    def drop(self, files: list[pathlib.Path]) -> None:
        self.effort.clicks[self.who] += 1
        super().drop(files)

    def select(self, field: str, value: str) -> None:
        """Chooses an entry of a list."""
        self.effort.clicks[self.who] += 1
        self.run(f"part('{field}').value = '{value}'")


def manual_pictures(window: Window, name: str) -> None:
    """Writes the pictures of docs/pictures into $SL_PICTURES/manual, with 32 colours."""
    folder = pathlib.Path(os.environ["SL_PICTURES"], "manual")
    folder.mkdir(exist_ok=True)
    window.size(1100, 2000)
    for language in ("fa", "ar", "fr", "en"):
        window.speak(language)
        box = window.run("part('at-' + stage.name).getBoundingClientRect().toJSON()")
        shot = window.call("Page.captureScreenshot", clip={
            "x": 0, "y": box["y"] - 16, "width": 1100, "height": box["height"] + 32, "scale": 0.6})
        subprocess.run(["ffmpeg", "-v", "error", "-y", "-i", "-", "-vf",
                        "split[a][b];[a]palettegen=32[p];[b][p]paletteuse=dither=none",
                        folder / f"setup-{name}-{language}.png"],
                       input=base64.b64decode(shot["data"]), check=True)
    window.size(1300)


class User(Steps):
    """Somebody at a newly opened window. Other tests look at the screens outside the checklist."""

    def __init__(self, laptop: Laptop, effort: Effort, who: str = "director") -> None:
        window = CountedWindow(laptop, effort, who)
        super().__init__(window, laptop.top / f"downloads-{len(laptop.started)}")
        self.effort = effort

    def at(self, screen: str, name: str = "") -> None:
        self.user.has(f"#at-{screen}")
        name = name or screen
        if name in MANUAL and name not in LOOKED and "SL_PICTURES" in os.environ:
            manual_pictures(self.user, MANUAL[name])
        if name.startswith(("setup-", "checklist", "situation", "key-folder", "stored", "only-")):
            super().at(screen, name)

    def download(self) -> pathlib.Path:
        """Waits for the file that was just saved, and delivers it under its own name."""
        saved = until(lambda: [one for one in self.downloads.glob("[!.]*")
                               if one.suffix != ".crdownload" and one.stat().st_size],
                      self.user.text)[0]
        inbox = self.downloads.parent / f"inbox-{len(self.effort.deliveries)}"
        inbox.mkdir()
        return self.effort.deliver(saved.rename(inbox / saved.name))


class Director(User):
    """The owner of the checklist."""

    def start(self, situation: str, key_folder: str, *lockers: str) -> None:
        """From the first screen to the form for people."""
        self.click("no-kit", "found")
        self.click("situation", situation)
        if situation == "alone":
            self.click("only-disks", "checklist")
        self.answer("name", name="night")
        self.click("key-folder", key_folder)
        self.answer("film-passphrase", first=FILM_PASSPHRASE, twice=FILM_PASSPHRASE)
        self.at("stored")
        for locker in lockers:
            self.user.click(f"[value={locker}]")
        self.answer("stored")
        self.user.has("#at-setup-people")

    def name_people(self, **names: str) -> None:
        """By line of the form: trustee_0="Ana"."""
        for line, name in names.items():
            self.user.write("#" + line.replace("_", "-"), name)
        self.answer("setup-people")

    def kill(self) -> None:
        """Ends the window's server without warning, and then its browser."""
        self.user.verb.kill()
        self.user.verb.wait()
        with contextlib.suppress(EOFError):
            self.user.close()
            while True:
                self.user.hear()

    def rows(self) -> dict[str, str]:
        """The next step of each row."""
        self.at("checklist")
        return dict(self.user.run("[...document.querySelectorAll('[data-row]')]"
                                  ".map((row) => [row.dataset.row, row.dataset.next])"))

    def do_next(self, row: str) -> None:
        """Clicks the large button, which must stand for this row."""
        self.at("checklist")
        assert self.user.count(f"[data-row={row}][aria-current]") == 1, (row, self.user.text())
        assert self.user.text("[data-does=next]") == self.user.text(f"[data-does={row}]")
        self.user.click("next")

    def send(self, row: str) -> Any:
        """Sends what is due. Returns the file, if the message has one."""
        self.do_next(row)
        self.click("setup-send", "copy")
        self.user.reads("Copied.")
        language, direction, text = self.user.run(
            "['lang', 'dir', 'value'].map((name) => part('message')[name])")
        assert text and (direction == "rtl") == (language in ("fa", "ar")) == ("ا" in text)
        file = None
        if self.user.count("[data-does=save]"):
            self.user.click("save")
            file = self.download()
        self.user.click("sent")
        return file

    def drop(self, *files: pathlib.Path) -> None:
        """Drops files on the checklist, and waits until it has reacted."""
        self.at("checklist")
        self.user.run("window.before = part('at-checklist'); 0")
        self.user.drop(list(files))
        until(lambda: not self.user.run("before.isConnected"), self.user.text)

    def results(self) -> list[str]:
        """What the last drop brought: kinds of files, "again", or reason codes."""
        self.at("checklist")
        return list(self.user.run("[...part('setup-results').children].map("
                                  "({ dataset }) => dataset.again ? 'again' : dataset.kind)"))

    def take(self, *files: pathlib.Path) -> list[str]:
        """Drops files that need no question."""
        self.drop(*files)
        return self.results()

    def add_disks(self) -> None:
        """RED and BLUE, which must be the only ones on offer."""
        self.click("checklist", "add-disks")
        self.user.click("disk-RED")
        self.user.click("disk-BLUE")
        assert self.user.count("button.disk") == 2
        self.click("setup-disks", "on")
        self.answer("setup-disk-names", keeper_0="red", keeper_1="blue")

    def create(self) -> None:
        """Creates the production."""
        self.do_next("create")
        self.click("setup-create", "yes")
        assert self.rows()["create"] == "done"

    def call(self, name: str, variant: str = "") -> list[str]:
        """Begins a call. Returns the codes on the director's screen."""
        self.do_next(f"person-{name}")
        self.at("setup-call", variant)
        self.effort.calls.append(name)
        return self.codes()
