#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures processor time and peak memory of safelight.exe under Wine, beside the Linux program.

Any 3 of 5 keepers are needed, and two are missing for the restore. Wine's server does part of the
work of Windows' kernel, so its time is shown too. Wine is not Windows.
"""
import argparse
import os
import pathlib
import runpy
import shutil
import statistics
from typing import Any

from common import fill, make_card, timed

WINE = runpy.run_path(str(pathlib.Path(__file__).resolve().parents[1] / "tests/windows/wine.py"))
LETTERS = "EFGHI"
Figures = dict[str, tuple[float, float, float]]  # seconds, the server's seconds, MiB


def seconds_of(pid: int) -> float:
    fields = pathlib.Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def one_round(w: Any, program: list[str], windows: bool) -> Figures:
    figures: Figures = {}

    def place(letter: str) -> str:
        folder = w.drive(letter)
        return f"{letter}:" if windows else str(folder)

    def measure(name: str, *arguments: str, typed: str = "") -> None:
        before = seconds_of(w.server.pid)
        cost = timed([*program, "--home", place("O") + "/home", *arguments], w.env, (0, 7), w.stick,
                     typed)
        figures[name] = cost.cores, seconds_of(w.server.pid) - before, cost.peak

    measure("init", "init", "film", "--need", "3", "--locker", "camera", "--no-passphrase",
            *(f"--keeper={k}={place(k)},device={k}" for k in LETTERS))
    cases: list[tuple[str, str, list[str]]] = [
        ("", "K", []), (", --low-memory", "L", ["--low-memory"]), (", small files", "M", [])]
    for name, card, options in cases:
        measure("offload" + name, "offload", place(card), "--to=camera", "--roll", card, *options)
    measure("guided offload, until the card is pulled", "offload", "--unplug", place("K"),
            "--to=camera", "--roll", "G", typed="yes\nyes\nyes\nstop\n")
    for letter in LETTERS[:2]:
        w.unplug(letter)
        shutil.rmtree(w.folder / letter)
    for name, card, options in cases:
        measure("restore" + name, "restore", f"camera/{card}", f"{place('O')}/{card}", *options)
    for letter in LETTERS[2:] + "O":
        shutil.rmtree(w.folder / letter)
    return figures


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--safelight", required=True)
    parser.add_argument("--mib", type=int, default=1024, help="size of the card")
    parser.add_argument("--files", type=int, default=2000, help="number of small files")
    parser.add_argument("--rounds", type=int, default=3)
    args = parser.parse_args()

    with WINE["Wine"]() as w:
        w.run("--version")  # starts Wine's services
        # Before the cards are made: a child's peak includes this script's own.
        idle = timed([WINE["LOADER"], WINE["PROGRAM"], "--version"], w.env, at=w.stick)
        print(f"The exe with Wine takes {idle.peak:.0f} MiB to print its version.\n")
        for letter in "KL":
            make_card(w.drive(letter), args.mib)
        small = w.drive("M")
        for number in range(args.files):
            fill(small / f"{number // 500}/{number}.dng", 20_000)
        rounds = [(one_round(w, [os.path.abspath(args.safelight)], False),
                   one_round(w, [WINE["LOADER"], WINE["PROGRAM"]], True))
                  for _ in range(args.rounds)]

    print("| | Linux | exe + Wine's server | ratio | memory, Linux | memory, exe with Wine |")
    print("|---|---|---|---|---|---|")
    for name in list(rounds[0][0])[1:]:
        pairs = [(a[name], b[name]) for a, b in rounds]
        linux, exe, server, ratio = map(statistics.median, zip(*(
            (a[0], b[0], b[1], (b[0] + b[1]) / a[0]) for a, b in pairs)))
        print(f"| {name} | {linux:.2f} s | {exe:.2f} + {server:.2f} s | {ratio:.1f} | "
              f"{max(a[2] for a, _ in pairs):.0f} MiB | {max(b[2] for _, b in pairs):.0f} MiB |")


if __name__ == "__main__":
    main()
