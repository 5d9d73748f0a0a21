# SPDX-License-Identifier: GPL-3.0-or-later
"""Steps through the setup of a film (page/ui/setup/), and counts the effort."""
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

MANUAL = {"situation": "situation", "setup-people": "people", "setup-create": "create",
          "checklist-replies": "checklist", "checklist-send": "send", "checklist-call": "call"}


def choose_passphrase(page: Any, screen: str) -> str:
    """Takes the suggested one."""
    page.at(screen)
    drawn: str = page.text(".paper")
    page.answer(screen, first=drawn, twice=drawn)
    return drawn


def choose_passphrases(page: Any) -> list[str]:
    """The film's and the kit's."""
    return [choose_passphrase(page, f"{which}-passphrase") for which in ("film", "laptop")]


def name_disks(page: Any, names: dict[str, str]) -> None:
    """Types each keeper's name beside its disk, and continues."""
    for disk, name in names.items():
        field = f'[data-does="row-{disk}"] input'
        page.has(field)
        page.run(f"document.querySelector('{field}').select()")
        page.write(field, name)
    if page.count("#separate:not(:checked)"):
        page.click("#separate")
    page.click("[type=submit]")


def use_disk(page: Any, use: str, disk: str) -> None:
    """The window may have proposed this use already."""
    page.has(button := f'[data-does="{use}-{disk}"]')
    if page.count(button + "[aria-pressed=false]"):
        page.click(button)


def write_phrase(page: Any) -> None:
    """Copies the 24 words, and types them."""
    page.at("words")
    paper = page.text(".paper")
    page.click("on")
    page.answer("test-words", paper=paper)


def set_up_alone(window: Any, key: str, names: dict[str, str], spare: str) -> list[str]:
    """From Start to "Back up your first card". Returns the film's and the kit's passphrase."""
    window.click("new-film")
    window.click("alone")
    use_disk(window, "key", key)
    use_disk(window, "copy", spare)
    name_disks(window, names)
    passphrases = choose_passphrases(window)
    window.answer("last-yes")
    window.click("skip")
    window.at("founded")
    return passphrases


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
    """Writes the pictures of docs/pictures into $SL_MANUAL, with 64 colours."""
    folder = pathlib.Path(os.environ["SL_MANUAL"])
    folder.mkdir(exist_ok=True)
    window.size(1366, 2000)
    for language in ("fa", "ar", "fr", "en"):
        window.speak(language)
        box = window.run("document.querySelector('.view').getBoundingClientRect().toJSON()")
        shot = window.call("Page.captureScreenshot", clip={
            "x": box["x"] - 16, "y": box["y"] - 12, "width": box["width"] + 32,
            "height": min(box["height"] + 28, 640), "scale": 0.75})
        subprocess.run(["ffmpeg", "-v", "error", "-y", "-i", "-", "-vf",
                        "split[a][b];[a]palettegen=64[p];[b][p]paletteuse=dither=none",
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
        if name in MANUAL and name not in LOOKED and "SL_MANUAL" in os.environ:
            manual_pictures(self.user, MANUAL[name])
        if name.startswith(("setup-", "checklist", "situation", "key-folder")):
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
        self.click("start", "new-film")
        self.click("situation", situation)
        if situation == "alone":
            self.click("disks", "checklist")
        self.at("key-folder")
        self.user.run("part('name').select()")
        self.user.write("#name", "night")
        for locker in lockers:
            self.user.click(f"[value={locker}]")
        self.user.click(key_folder)
        self.new_passphrase("film-passphrase")
        self.user.has("#at-setup-people")

    def name_people(self, *disks: str, **names: str) -> None:
        """By line of the form: trustee_0="Ana". The disks follow."""
        for line, name in names.items():
            self.user.write("#" + line.replace("_", "-"), name)
        self.answer("setup-people")
        self.add_disks(*disks)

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
        self.user.at("checklist")
        return dict(self.user.run("[...document.querySelectorAll('[data-row]')]"
                                  ".map((row) => [row.dataset.row, row.dataset.next])"))

    def is_next(self, row: str, variant: str = "") -> None:
        """The large box must stand for this row."""
        self.at("checklist", variant)
        assert self.user.count(f"[data-row={row}][aria-current]") == 1, (row, self.user.text())
        assert self.user.text("#setup-next h2") == self.user.text(f"[data-does={row}]")

    def do_next(self, row: str) -> None:
        """Clicks the main button, which must stand for this row."""
        self.is_next(row)
        self.user.click("next")

    def send(self, row: str) -> Any:
        """Sends what is due. Returns the file, if the message has one."""
        self.is_next(row, "checklist-send")
        self.user.click(".main")
        self.user.reads("Copied.")
        language, direction, text = self.user.run(
            "['lang', 'dir', 'value'].map((name) => part('message')[name])")
        assert text and (direction == "rtl") == (language in ("fa", "ar")) == ("ا" in text)
        assert ("SHA-256" in text) == bool(self.user.count("#compare-app"))
        file = self.download() if self.user.count("[data-does=save]") else None
        self.user.click("sent")
        return file

    def drop(self, *files: pathlib.Path) -> None:
        """Drops files on the checklist, and waits until it has reacted."""
        self.user.at("checklist")
        self.user.run("window.before = part('at-checklist'); 0")
        self.user.drop(list(files))
        until(lambda: not self.user.run("before.isConnected"), self.user.text)

    def results(self) -> list[str]:
        """What the last drop brought: kinds of files, "again", or reason codes."""
        self.user.at("checklist")
        return list(self.user.run("[...part('setup-results').children].map("
                                  "({ dataset }) => dataset.again ? 'again' : dataset.kind)"))

    def take(self, *files: pathlib.Path) -> list[str]:
        """Drops files that need no question."""
        self.drop(*files)
        return self.results()

    def add_disks(self, red: str = "red", blue: str = "blue") -> None:
        """RED and BLUE, which must be the only ones on offer."""
        self.at("setup-disks")
        assert self.user.count(".uses button") == 2
        name_disks(self.user, {"RED": red, "BLUE": blue})

    def create(self, *clicks: str) -> None:
        """Creates the production. `clicks` answer the questions about the disks' names."""
        self.do_next("create")
        self.click("setup-create", "yes")
        for button in clicks:
            self.click("other-disk", button)
        assert self.rows()["create"] == "done"

    def call(self, name: str, variant: str = "") -> list[str]:
        """Begins a call. Returns the codes on the director's screen."""
        self.is_next(f"person-{name}", variant)
        self.effort.calls.append(name)
        return self.codes()

    def end_call(self) -> None:
        """The codes were the same. The form takes no yes without the tick."""
        self.confirm("checklist", *self.codes())
