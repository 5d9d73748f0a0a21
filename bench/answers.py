# SPDX-License-Identifier: GPL-3.0-or-later
"""What an answer costs in a production of many small rolls, for bench/table.

Trustees, a member and a kit are as in a real production. Rolls have one file in each part,
and are written by bench_rolls; the last is a real offload, and comes back. No home has a
passphrase.
"""
import pathlib
import shutil
import statistics
import subprocess
import sys
from collections.abc import Sequence

import common

KEEPERS, NEED = 5, 3
CLIP = "clip.mov"


class Film:
    """One production: its keepers and its homes."""

    def __init__(self, program: str, at: pathlib.Path, inside: Sequence[str] = (),
                 parts: int = 1, packs: int = 1) -> None:
        """`inside`: the words that begin each command. `parts` of a roll, `packs` of a part."""
        self.words = [*inside, program, "--quiet", "--progress", "none", "--home"]
        self.at, self.rolls, self.offloads = at, 0, 0
        self.parts, self.packs = parts, packs

    def run(self, home: str, *argv: str, good: Sequence[int] = (0,)) -> common.Cost:
        return common.timed([*self.words, self.at / home, *argv], good=good, at=self.at)

    def found(self, keepers: Sequence[str] = (), need: int = NEED, count: int = KEEPERS) -> None:
        """With folders as keepers, unless others are given."""
        init = ["--need", str(need), "--locker", "camera", "--quorum", "2", "--no-passphrase"]
        for number in range(count):
            (self.at / f"keeper-{number}").mkdir(parents=True, exist_ok=True)
            init += ["--keeper", keepers[number] if keepers else
                     f"k{number}={self.at}/keeper-{number},device=d{number}"]
        for who in "ana", "bo", "cy":
            self.run(who, "trustee", "new", "--name", who, "--out", f"{who}.card",
                     "--no-passphrase")
            init += ["--trustee", f"{who}.card"]
        self.run("ed", "person", "new", "--name", "ed", "--out", "ed.card", "--no-passphrase")
        self.run("maker", "init", "film", *init, "--grant", "camera=ed.card")
        for who in "ana", "bo", "cy":
            self.run(who, "trustee", "accept", f"{who}.invite")
        self.run("ed", "person", "accept", "ed.invite")
        self.run("maker", "kit", "camera", "--out", "cam.kit", "--new-no-passphrase")

    def grow(self, writer: str, rolls: int, linked: bool = False) -> None:
        """To that many. Each has three entries besides its parts. `linked`: see rolls.c."""
        subprocess.run([writer, "cam.kit", str(self.rolls + 1), str(rolls - self.rolls),
                        str(self.parts), str(self.packs), *(["linked"] if linked else [])],
                       cwd=self.at, check=True)
        self.rolls = rolls

    def add_last(self) -> None:
        """A real one, LAST."""
        common.fill(self.at / "card" / CLIP, 3000)
        self.run("set", "offload", "card", "--kit", "cam.kit", "--to", "camera", "--roll", "LAST",
                 good=(0, 7))  # 7: disks that are memory prove nothing

    def look(self, who: str, *verb: str) -> common.Cost:
        return self.run(who, *verb)

    def find(self, kinds: str = "s") -> common.Cost:
        """What another program needs for the names and lengths that an answer has listed. They
        are not read here: our own peak of memory would count as that of whatever we start later."""
        return common.timed(["find", *self.at.glob(f"keeper-*/*/{kinds}"), "-type", "f",
                             "-fprintf", "/dev/null", "%s"], at=self.at)

    def restore(self) -> common.Cost:
        back = self.at / "back"
        shutil.rmtree(back, ignore_errors=True)
        cost = self.run("ed", "restore", f"camera/LAST/{CLIP}", str(back))
        if (back / CLIP).read_bytes() != (self.at / "card" / CLIP).read_bytes():
            sys.exit("what came back is not what was on the card")
        return cost

    def offload(self) -> common.Cost:
        """By a member who reads the journal: is any of it in an earlier roll?"""
        self.offloads += 1
        common.fill(self.at / "large" / CLIP, 2 * common.MIB)
        return self.run("ed", "offload", "large", "--to", "camera", "--roll",
                        f"B{self.offloads:04}", good=(0, 7))


def peaks_beside_journal(film: Film, *more: str) -> list[float]:
    """MiB that a member takes to offload a card, half of which is in an earlier roll; and to
    restore and to check that roll, of 200 MiB."""
    film.offloads += 1
    card, roll = film.at / "full", f"F{film.offloads:04}"
    if not card.exists():
        common.fill(card / CLIP, 200 * common.MIB)
        film.run("set", "offload", "full", "--kit", "cam.kit", "--to", "camera", "--roll", "FULL",
                 good=(0, 7))
    common.fill(card / "more.mov", 200 * common.MIB)
    return [film.run("ed", *more, *verb, good=(0, 7)).peak for verb in (
        ("offload", "full", "--to", "camera", "--roll", roll),
        ("restore", "camera/FULL", f"back-{roll}"), ("check", "camera/FULL"))]


def middle(costs: Sequence[common.Cost]) -> tuple[float, float]:
    """(seconds of the processor, MB read)."""
    return (statistics.median(one.cores for one in costs),
            statistics.median(one.read for one in costs) / 1e6)


def make_frames(card: pathlib.Path, count: int) -> None:
    """Empty ones, all in one folder; and footage that fills the buffers before and after them."""
    common.fill(card / CLIP, 100 * common.MIB)
    common.fill(card / "frames" / CLIP, 100 * common.MIB)
    for number in range(count):
        (card / "frames" / f"A001_C001_{number:09}.dpx").touch()


def peaks_of_frames(film: Film, *more: str) -> list[float]:
    """MiB to offload the card `frames`, to restore it, and to offload what came back, which has
    lists of hashes of its own; then to verify that, to restore by a pattern and to hand over."""
    film.offloads += 1
    roll, kit = f"F{film.offloads:04}", ("--kit", "cam.kit", "--to", "camera", "--roll")
    return [film.run(who, *more, *verb, good=(0, 7)).peak for who, *verb in (
        ("set", "offload", "frames", *kit, roll), ("ed", "restore", f"camera/{roll}", roll),
        ("set", "offload", roll, *kit, f"{roll}B"), ("set", "mhl", "verify", roll),
        ("ed", "restore", f"camera/{roll}/frames/*", f"{roll}.some"),
        ("ed", "hand-over", f"camera/{roll}", "--to", "ana.card", "--out", f"{roll}.age"))]
