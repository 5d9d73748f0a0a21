# SPDX-License-Identifier: GPL-3.0-or-later
"""A production that keeps a record, for tests in which somebody tells in a browser: three trustees
of whom two open, a friend abroad (`ed`) in whose home the locker `notes` is open, a kit, the page,
and two authorities on loopback.
"""
from __future__ import annotations

import contextlib
import json
import os
import pathlib
import shutil
import subprocess
import sys
import time
from typing import Any, Iterator

SOURCE = pathlib.Path(os.environ["SL_SOURCE"])
TRUSTEES = ("ana", "bo", "cy")


class Case:
    """All of it lies in `top`. `members` are aliases by the names of their homes."""

    def __init__(self, top: pathlib.Path, members: dict[str, str]) -> None:
        self.top, self.members = top, members
        self.env = dict(os.environ)
        words = []
        for n in range(3):
            (top / f"keepers/{n}").mkdir(parents=True)
            words += ["--keeper", f"k{n}={top}/keepers/{n},device=d{n}"]
        for who in TRUSTEES:
            self.run(who, "trustee", "new", "--name", who, "--out", f"{who}.card",
                     "--no-passphrase")
            words += ["--trustee", f"{who}.card"]
        self.run("maker", "init", "case", *words, "--quorum", "2", "--need", "2", "--locker",
                 "notes", "--no-passphrase")
        for who in TRUSTEES:
            self.run(who, "trustee", "accept", f"{who}.invite")
        for who, alias in members.items():
            self.run(who, "person", "new", "--name", alias, "--out", f"{who}.card",
                     "--no-passphrase")
            self.run("maker", "invite", f"{alias}={who}.card", "--out", f"{who}.invite")
            self.run(who, "person", "accept", f"{who}.invite")
        self.run("maker", "kit", "notes", "--out", "spare.kit", "--new-no-passphrase")
        self.run("maker", "testimony", "page", "--out", "notes.html")
        self.opens("notes", "ana", "bo")

    def says(self, who: str, *words: str, code: int = 0) -> subprocess.CompletedProcess[str]:
        """The program in that person's home."""
        done = subprocess.run([os.environ["SAFELIGHT"], "--home", self.top / "homes" / who, *words],
                              cwd=self.top, capture_output=True, text=True, check=False,
                              stdin=subprocess.DEVNULL, env=self.env)
        if done.returncode != code:
            raise RuntimeError(f"{who}: {words}: {done.returncode}\n{done.stdout}{done.stderr}")
        return done

    def run(self, who: str, *words: str, code: int = 0) -> Any:
        """What it says for machines."""
        return json.loads(self.says(who, "--json", *words, code=code).stdout)

    def opens(self, what: str, *trustees: str) -> None:
        """The friend asks, and these say yes."""
        request = self.run("ed", "unlock", what, "--reason", "it is needed")["request"]
        for who in trustees:
            self.run(who, "approve", request, "--yes")
        self.run("ed", "unlock", what)

    def add(self, who: str, *words: str, code: int = 0) -> str:
        """The id of what was told."""
        return str(self.run(who, "testimony", "add", *words, code=code)["told"][0]["id"])

    def write(self, name: str, text: str) -> str:
        """A file that somebody has."""
        (self.top / name).parent.mkdir(exist_ok=True)
        (self.top / name).write_text(text, "utf-8")
        return name

    def ffmpeg(self, *words: str) -> None:
        """A recording that somebody has."""
        subprocess.run(["ffmpeg", "-v", "error", "-nostdin", *words], cwd=self.top, check=True)

    def authorities(self) -> contextlib.AbstractContextManager[None]:
        """While they answer. The friend's home knows them."""
        return authorities(self.top / "tsa", self.top / "homes/ed")


@contextlib.contextmanager
def authorities(folder: pathlib.Path, home: pathlib.Path) -> Iterator[None]:
    """Two timestamp authorities on loopback, with their files in `folder`. `home` knows them."""
    folder.mkdir()
    with subprocess.Popen([sys.executable, SOURCE / "tests/servers/timestamp_authority.py",
                           folder, "berg", "tal"], stdin=subprocess.PIPE) as process:
        while not (folder / "authorities").exists():
            if process.poll() is not None:
                raise RuntimeError("the authorities have ended")
            time.sleep(0.05)
        shutil.copy(folder / "authorities", home)
        yield
