# SPDX-License-Identifier: GPL-3.0-or-later
"""The director, who has only safelight.html, and the editor's first steps in Send a cut."""
import email.message
import pathlib
import re

from browser import Browser
from trustee_person import PAGE, Person
from window import Screens

CUT = (PAGE.parents[1] / "page/app/practice/clips/dawn.mp4").read_bytes()
VIDEO = "document.getElementById('video')"


class Director(Person):
    """She begins by making her contact file."""

    def __init__(self, browser: Browser, folder: pathlib.Path) -> None:
        super().__init__(browser, folder)
        self.begin_contact("receiver")
        self.key = self.make_key()
        self.press("no")
        self.shown("contact")
        self.contact, self.code = folder / "director.card", re.findall("[0-9]+", self.read("code"))
        self.contact.write_text(self.read("output"))

    def is_chosen_in(self, editor: Screens) -> None:
        """The editor has saved her whole mail, with a long text before the attachment."""
        mail, saved = email.message.EmailMessage(), self.contact.with_suffix(".eml")
        mail.set_content("Here it is.\n" * 2000)
        mail.add_attachment(self.contact.read_bytes(), "text", "plain", filename="contact.txt")
        saved.write_bytes(bytes(mail))
        editor.choose("#card-file", [saved])
        editor.at("compare")
        assert re.findall("[0-9]+", editor.text(".code")) == self.code
        editor.click("yes")

    def plays(self, file: pathlib.Path) -> None:
        self.open(file, self.key)
        self.confirm_private_window()
        self.shown("watch")
        self.browser.run(f"({VIDEO}.muted = true, {VIDEO}.play(), 0)")
        self.wait(f"{VIDEO}.currentTime > 0 && {VIDEO}.videoWidth > 0")
