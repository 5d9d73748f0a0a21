# SPDX-License-Identifier: GPL-3.0-or-later
"""The people with whom the director of test_web_setup.py exchanges files and calls."""
from __future__ import annotations

import pathlib
import shutil
import subprocess
from typing import Any

from browser import Browser
from laptop import SAFELIGHT, Laptop
from setup_screens import Effort, User
from trustee_page import TrusteePage

OWN_DISKS = """umount -l /media && mount -t tmpfs none /media || exit
for disk in disks/*; do mount --mkdir --bind "$disk" "/media/mina/${disk#*/}" || exit; done
exec "$@" """


class OtherLaptop(Laptop):
    """A further laptop, which sees only the given folders as its disks."""

    def __init__(self, top: pathlib.Path, *disks: pathlib.Path) -> None:
        (top / "disks").mkdir(parents=True)
        super().__init__(top)
        for disk in disks:
            disk.mkdir(exist_ok=True)
            (top / "disks" / disk.name).symlink_to(disk)

    def start(self, *words: Any, **env: str) -> subprocess.Popen[str]:
        self.started.append(subprocess.Popen(
            ["unshare", "-m", "sh", "-c", OWN_DISKS, "sh", SAFELIGHT, *words], cwd=self.top,
            env={**self.env, **env}, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
            text=True))
        return self.started[-1]


class Trustee(TrusteePage):
    """Has only the page that the director sent."""

    def __init__(self, browser: Browser, name: str, page: pathlib.Path, effort: Effort) -> None:
        super().__init__(browser, page.parent / "downloads", name)
        self.page, self.effort = page, effort

    def restart(self) -> None:
        self.browser.open(self.page)
        self.browser.wait("document.getElementById('page')?.hidden === false")
        self.shown("start")

    def press(self, button: str) -> None:
        self.effort.clicks["trustees"] += 1
        super().press(button)

    def make_contact(self) -> pathlib.Path:
        return self.effort.deliver(super().make_contact())

    def accept_and_approve(self, invitation: pathlib.Path, heard: list[str]) -> pathlib.Path:
        """During the call. Returns the reply."""
        self.effort.clicks["trustees"] += 2  # choosing the key file and the invitation
        reply = self.accept_file(invitation, ["yes"])
        assert self.codes == heard, (self.codes, heard)
        return self.effort.deliver(reply)


class Editor(User):
    """Has the stick OWN and the disk EDIT, and of the keepers reaches only the servers."""

    def make_contact(self) -> pathlib.Path:
        """Returns the contact file."""
        self.click("start", "help")
        self.click("help", "new-key")
        self.click("stick", "disk-OWN")
        self.answer("own-name", name="Ed")
        self.new_passphrase()
        self.click("contact", "save")
        contact = self.download()
        self.click("contact")
        return contact

    def join(self, invitation: pathlib.Path, heard: list[str]) -> pathlib.Path:
        """During the call. Returns the request."""
        self.drop_invitation(invitation, lambda: self.user.click("disk-OWN"))
        self.confirm("invitation-codes", *heard)
        request = invitation.with_name("request.txt")
        self.first_request(request)
        return self.effort.deliver(request)

    def restore(self, answers: pathlib.Path) -> None:
        """Unlocks the film, and saves its roll on EDIT."""
        self.drop_answers(answers)
        self.user.has("[data-does=clip]")
        self.user.click("save-roll-A001")
        self.user.click("disk-EDIT")
        self.user.has("[data-save=saved]")


def back_up_card(laptop: Laptop, kit: pathlib.Path, passphrase: str, effort: Effort) -> None:
    """The assistant puts the kit on the stick KIT, and opens the window."""
    shutil.copy(kit, laptop.top / "disks/KIT")
    assistant = User(laptop, effort, "assistant")
    assistant.answer("passphrase", passphrase=passphrase)
    assistant.user.click(".waiting [type=submit]")
    assistant.user.reads("A001", ".verdict.safe h2")
