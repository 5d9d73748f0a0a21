# SPDX-License-Identifier: GPL-3.0-or-later
"""A small production, made by the native program, for the tests of the app's engine."""
from __future__ import annotations

import json
import os
import pathlib
import subprocess
import sys
import traceback
from typing import Any, Callable, Sequence

import app

KEEPERS = ("a", "b", "c")


class Skip(Exception):
    """The case cannot run on this machine."""


def files_in(folder: pathlib.Path) -> dict[bytes, bytes]:
    """Each file's content by its path, apart from the generated MHL manifests."""
    return {os.fsencode(path.relative_to(folder)): path.read_bytes() for path in folder.rglob("*")
            if path.is_file() and not any(part.startswith("ascmhl") for part in path.parts)}


class World:
    """Three keepers, of which `need` restore; the locker is `camera` unless it is named."""

    def __init__(self, top: pathlib.Path, production: str = "film", locker: str = "camera",
                 declares_disks: bool = True, need: int = 2) -> None:
        self.top, self.locker = top, locker
        for name in (*KEEPERS, "out"):
            (top / name).mkdir(parents=True)
        self.native("init", production, "--no-passphrase", f"--need={need}", "--locker", locker,
                    *(f"--keeper={name}={top / name}" +
                      (f",device={name}" if declares_disks else "")
                      for name in KEEPERS))
        self.native("home", "abroad", "--out=spare-key", "--new-no-passphrase")

    def native(self, *args: str | pathlib.Path, codes: Sequence[int] = (0,)) -> Any:
        """The JSON of the installed program."""
        done = subprocess.run([os.environ["SAFELIGHT"], "--json", "--home", self.top / "home",
                               *args], cwd=self.top, capture_output=True, text=True, check=False,
                              stdin=subprocess.DEVNULL)
        assert done.returncode in codes, (args, done.stdout, done.stderr)
        return json.loads(done.stdout)

    def card(self, name: str, files: dict[bytes, bytes]) -> pathlib.Path:
        """A folder with these files."""
        for path, content in files.items():
            file = self.top / name / os.fsdecode(path)
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_bytes(content)
        return self.top / name

    def offload(self, roll: str, files: dict[bytes, bytes]) -> None:
        """Natively. Where the tests' folder is in memory, no card is safe to format (7)."""
        self.native("offload", self.card("card-" + roll, files), "--to", self.locker,
                    "--roll", roll, codes=(0, 7))

    def give(self, page: app.App, *keepers: str) -> None:
        """These keepers and no others, the destination, and a copy of the key folder."""
        for name in KEEPERS:
            page.take(name)
        for name in (*keepers, "out"):
            page.give(self.top / name)
        page.give_listing(self.top / "home", in_memory=True)

    def restore(self, page: app.App, roll: str, to: str, *more: str) -> app.Running:
        """Starts it in the page."""
        return page.start("--json", "--progress=json", "--home", "/media/home", "restore",
                          f"{self.locker}/{roll}", to, *more)


def add_shard_names(disk: pathlib.Path, count: int) -> None:
    """Sparse files that no roll knows, and that a listing must still examine."""
    real = next(disk.glob("*/f/*/*"))
    for _ in range(count):
        with (real.parent / (real.parent.name + os.urandom(15).hex())).open("wb") as file:
            file.truncate(real.stat().st_size)


class Tap:
    """Runs the cases that the command line names, or all, and prints the results as TAP."""

    def __init__(self, prefix: str) -> None:
        self.prefix, self.count, self.failed = prefix, 0, 0

    def run(self, cases: Sequence[Callable[..., None]], *given: Any) -> None:
        """Each case gets the same arguments."""
        for case in cases:
            if len(sys.argv) > 1 and case.__name__ not in sys.argv:
                continue
            result, remark = "ok", ""
            try:
                case(*given)
            except Skip as why:
                remark = f" # SKIP {why}"
            except Exception:
                print("# " + traceback.format_exc().replace("\n", "\n# "))
                result, self.failed = "not ok", self.failed + 1
            self.count += 1
            print(f"{result} {self.count} - {self.prefix}__{case.__name__}{remark}", flush=True)

    def end(self) -> int:
        """The exit status."""
        print(f"1..{self.count}")
        return int(self.failed > 0)
