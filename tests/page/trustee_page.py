# SPDX-License-Identifier: GPL-3.0-or-later
"""Drives safelight.html as a trustee does during a setup, with real downloads.

    ana = TrusteePage(browser, downloads, "Ana")
    contact = ana.make_contact()
    reply = ana.accept_file(invitation, ["yes"])    # ana.codes has the codes that she compared
"""
from __future__ import annotations

import pathlib
import time
from typing import Sequence

from browser import Browser
from trustee_person import SCREEN, WRONG, Person


class TrusteePage(Person):
    """One trustee. Several can take turns in one browser, each with a folder for downloads."""

    def __init__(self, browser: Browser, downloads: pathlib.Path, name: str) -> None:
        super().__init__(browser, downloads)
        downloads.mkdir(parents=True, exist_ok=True)
        self.called = name
        self.key_file = pathlib.Path()
        self.codes: list[str] = []  # of the last file, as words: the invitation's, then requests'
        self.skipped: list[str] = []  # of the last file: why requests could not be answered

    def download(self, button: str) -> pathlib.Path:
        """Presses a button, and returns the file that the browser saves."""
        folder = self.folder / str(len(list(self.folder.iterdir())))
        folder.mkdir()
        self.browser.call("Browser.setDownloadBehavior", behavior="allow", downloadPath=str(folder))
        self.press(button)
        while not (saved := [file for file in folder.glob("[!.]*")
                             if file.suffix != ".crdownload" and file.stat().st_size > 0]):
            time.sleep(0.05)
        return saved[0]

    def keep(self) -> str:
        """Saves the key file, and uses it from now on."""
        self.shown("key")
        self.key_file = self.download("save")
        self.label_paper(self.key_file.read_text())
        self.press("on")
        return self.key_file.read_text()

    def make_contact(self) -> pathlib.Path:
        """Makes a key, and returns the contact file."""
        self.begin_contact()
        self.make_key()
        self.press("no")
        self.shown("contact")
        return self.download("save")

    def begin(self, file: pathlib.Path, task: str) -> None:
        """Opens a received file, in order to "accept" or to "answer"."""
        self.codes, self.skipped = [], []
        self.open(file, self.key_file)
        self.wait(f"{SCREEN} !== 'unlock'")
        if self.browser.run(SCREEN) == "known-invitation":
            self.shown("known-invitation")
            self.press(task)

    def decide(self, decisions: Sequence[str]) -> None:
        """For each request: "yes", "no", "later", or "skip" if it cannot be answered."""
        for decision in decisions:
            if decision == "skip":
                self.shown("unanswerable")
                self.skipped.append(self.browser.run(WRONG))
            else:
                self.shown("ask")
                self.codes.append(self.words()[0])
            if decision == "yes":
                self.agree()
            else:
                self.press("on" if decision == "skip" else decision)

    def accept_file(self, file: pathlib.Path, decisions: Sequence[str] = ()) -> pathlib.Path:
        """Accepts an invitation, decides the requests after it, and returns the reply file."""
        self.begin(file, "accept")
        self.shown("invited")
        self.codes.append(self.words()[0])
        self.agree()
        self.decide(decisions)
        self.keep()
        self.shown("accepted")
        return self.download("save")

    def answer_file(self, file: pathlib.Path, decisions: Sequence[str]) -> pathlib.Path:
        """Decides the requests in a file, and returns the file with the answers."""
        self.begin(file, "answer")
        self.decide(decisions)
        self.shown("answered")
        return self.download("save")
