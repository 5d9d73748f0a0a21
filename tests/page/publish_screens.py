# SPDX-License-Identifier: GPL-3.0-or-later
"""A director who uses Publish, in the app or in the window. Everybody else has the command."""
from __future__ import annotations

import pathlib
import subprocess
from typing import Any

from app_screens import AppUser
from laptop import Laptop, until
from people_screens import PASSPHRASE, Steps
from window import Window

TRUSTEES = ("anahita", "bo", "cy")


class Director(Steps):
    """Her film has two disks, and any two of its trustees can sign."""

    def __init__(self, laptop: Laptop, in_app: bool, language: str = "en", *more: str,
                 trustees: tuple[str, ...] = TRUSTEES, accepting: int = 3,
                 passphrase: str = PASSPHRASE, as_editor: bool = False) -> None:
        self.laptop, self.top, self.in_app, self.language = laptop, laptop.top, in_app, language
        self.home, self.passphrase = "stick/safelight" if in_app else "", passphrase
        self.out = laptop.person / "out" if in_app else laptop.person
        for folder in (self.out, "stick", "disks/1", "disks/2", laptop.home.parent):
            (self.top / folder).mkdir(parents=True, exist_ok=True)
        if in_app:
            laptop.use_real_scrypt()
        (self.top / "words").write_text(passphrase)
        for who in trustees:
            laptop.say(who, "trustee", "new", f"--name={who}", f"--out={who}.card",
                       "--no-passphrase")
        self.say("init", "film", "--need=1", "--locker=camera", *more,
                 *(f"--keeper=k{n}={self.top}/disks/{n},device=d{n}" for n in (1, 2)),
                 *(f"--trustee={who}.card" for who in trustees), *["--quorum=2"] * bool(trustees),
                 *["--no-passphrase"] * (not passphrase))
        for who in trustees[:accepting]:
            laptop.say(who, "trustee", "accept", f"{who}.invite")
        if as_editor:  # The director's key leaves this laptop.
            laptop.home.rename(self.top / "director")
            self.say("person", "new", "--name=ed", "--out=ed.card", "--no-passphrase")
            laptop.say("director", "invite", "ed.card")
            self.say("person", "accept", "ed.invite")
        super().__init__(AppUser() if in_app else Window(laptop), self.top / "downloads")
        self.passphrase = passphrase

    def __enter__(self) -> Director:
        return self

    def __exit__(self, *raised: Any) -> None:
        if self.in_app:
            self.user.__exit__(*raised)

    def say(self, *words: Any, exits: int = 0) -> dict[str, Any]:
        """The command, with her key."""
        return self.laptop.say(self.home, *["--passphrase-file=words"] * bool(self.passphrase),
                               *words, exits=exits)

    def at(self, screen: str, name: str = "") -> None:
        super().at(screen, name)
        self.user.speak(self.language)

    def open(self) -> None:
        """From Start to Publish."""
        if self.in_app:
            self.user.open_film(self.top / "stick", [self.top / "disks"], self.passphrase)
        else:
            self.user.open_film(self.passphrase)
        self.user.place("publish")

    def lock_and_return(self) -> None:
        """Up to Publish."""
        self.user.click("lock")
        self.user.at("locked")
        self.user.click("on")
        self.user.answer("passphrase", passphrase=self.passphrase)
        self.user.has("#places [aria-current]")
        self.user.place("publish")

    def choose_place(self) -> None:
        """Small files go to `out`."""
        if self.in_app:
            self.choose(self.out)
        else:
            self.click("publish-place", "here")

    def choose(self, item: pathlib.Path) -> None:
        """A folder or a video in her personal folder."""
        if not self.in_app:
            self.answer("publish-item", item=str(item.relative_to(self.laptop.person)))
        elif item.is_file():
            self.give("publish-video", item)
        else:
            self.at("publish-folder")
            self.user.choose_folders(item)

    def save_signers(self, kind: str = "signers") -> pathlib.Path:
        """From the question for a place. Returns VOICE.txt."""
        self.choose_place()
        self.at("signers-saved")
        folder, = self.out.glob(kind + "-*")
        for name in ("VOICE.txt", "voice.html"):
            digest = subprocess.check_output(["sha256sum", folder / name], text=True)
            assert digest[:32] in self.user.text().replace(" ", "")
        self.user.click("continue")
        return folder / "VOICE.txt"

    def shown(self, screen: str) -> str:
        """The text that the screen asks about."""
        self.at(screen)
        return str(self.user.run(
            r"[...part('content').children].map((line) => line.textContent + '\n').join('')"))

    def has_text(self) -> None:
        """Waits until a saved text is in the field."""
        until(lambda: self.user.run("part('text').value"), self.user.text)

    def has_signatures(self, count: int) -> None:
        """Waits until the list of trustees shows so many."""
        self.at("signatures")
        self.user.has("#at-signatures .pill.act", count)
        assert self.user.count("#at-signatures .pill.act") == count

    def refused(self, words: str) -> None:
        """A failure is explained with these words."""
        self.user.at("people-failed")
        self.user.speak("en")
        self.user.reads(words, ".box .big")
        self.user.click("continue")

    def signature(self, who: str, text: pathlib.Path) -> pathlib.Path:
        """A trustee signs the file, and a messenger renames the signature."""
        made = self.top / f"{text.stem}.{TRUSTEES.index(who) + 1}.sig"
        self.laptop.say(who, "approve", "--yes", "--in", text, "--out", made)
        return made.rename(self.top / f"{who} {text.stem} (1).txt")

    def requests(self) -> list[dict[str, Any]]:
        """The texts that the trustees were asked to sign."""
        return [one for one in self.laptop.say("bo", "requests")["texts"]
                if one["purpose"] != "voice"]


def verify_with_openssh(text: pathlib.Path, signers: pathlib.Path, *numbers: int) -> None:
    """As a newsroom without Safelight does."""
    for number in numbers:
        subprocess.run(["ssh-keygen", "-q", "-Y", "verify", "-f", signers, "-I", str(number),
                        "-n", "safelight", "-s", text.with_suffix(f".{number}.sig")],
                       input=text.read_bytes(), check=True)
