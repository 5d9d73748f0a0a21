#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures `safelight repair`: verifying beside cat and `restic check --read-data`, and rebuilding
a lost keeper beside a restore. Five folders on one disk are the keepers, and any three are enough.
Every command starts with its input out of the page cache. Ratios are medians over the rounds.
"""
import argparse
import os
import pathlib
import shutil
import statistics
import tempfile
from typing import Callable

import common
from run import KEEPERS, Restic, Safelight


def files_in(*folders: pathlib.Path) -> list[pathlib.Path]:
    return sorted(path for folder in folders for path in folder.rglob("*") if path.is_file())


def size_of(files: list[pathlib.Path]) -> int:
    return sum(path.stat().st_size for path in files)


def evict(folder: pathlib.Path) -> None:
    """Remove a folder's files from the page cache, which a repair bypasses anyway."""
    os.sync()
    for path in files_in(folder):
        with path.open("rb") as file:
            os.posix_fadvise(file.fileno(), 0, 0, os.POSIX_FADV_DONTNEED)


def one_round(program: str, card: pathlib.Path, work: pathlib.Path) -> dict[str, float]:
    """Store the card with both programs, and return the figures by their names."""
    ours, restic = Safelight(program, work / "safelight"), Restic(work / "restic")
    for tool in (ours, restic):
        tool.prepare()
        tool.store(card)
    keepers = [ours.at / f"keeper-{number}" for number in range(1, KEEPERS + 1)]
    stored, restic_stored = size_of(files_in(*keepers)), size_of(files_in(restic.at / "repo"))

    evict(work)
    cat = common.timed(["sh", "-c", 'find "$@" -type f -exec cat {} + >/dev/null', "-", *keepers])
    evict(work)
    verify = ours.run(ours.abroad, "repair")
    evict(work)
    peer = restic.run("check", "--read-data")

    for shard in files_in(keepers[0]):
        if shard.stat().st_size > common.MIB:
            shard.unlink()
    evict(work)
    restore = ours.fetch(work / "restored")
    evict(work)
    rebuild = ours.run(ours.abroad, "repair", "--budget", "0")

    spare = ours.at / "spare"
    spare.mkdir()
    shutil.rmtree(keepers[1])
    ours.run(ours.abroad, "keeper", "lost", "k2")
    evict(work)
    replace = ours.run(ours.abroad, "keeper", "add", f"spare={spare},device=spare")
    if min(size_of(files_in(k)) for k in (keepers[0], spare)) < stored / KEEPERS * 0.99:
        raise SystemExit("a keeper was not filled again")
    shutil.rmtree(work)
    return {"verify / cat": verify.seconds / cat.seconds,
            "verify / restic check, for each stored byte":
                (verify.seconds / stored) / (peer.seconds / restic_stored),
            "repair of an emptied keeper / restore": rebuild.seconds / restore.seconds,
            "keeper add / restore": replace.seconds / restore.seconds,
            "cat, MiB/s": stored / common.MIB / cat.seconds,
            "verify, MiB/s": stored / common.MIB / verify.seconds,
            "verify, busy cores": verify.cores / verify.seconds,
            "memory of verifying, MiB": verify.peak,
            "memory of rebuilding, MiB": max(rebuild.peak, replace.peak)}


def print_figures(rounds: list[dict[str, float]]) -> None:
    print("| figure | median | range |\n|---|---|---|")
    for name in rounds[0]:
        values = [figures[name] for figures in rounds]
        print(f"| {name} | {statistics.median(values):.2f} | "
              f"{min(values):.2f} to {max(values):.2f} |")


def run_rounds(description: str,
               one_round: Callable[[str, int, pathlib.Path], dict[str, float]]) -> None:
    """The main program of a benchmark that takes only the size of a card."""
    parser = argparse.ArgumentParser(description=description)
    parser.add_argument("--safelight", required=True)
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--mib", type=int, default=2048, help="size of the card")
    parser.add_argument("--disk", default="/var/tmp", help="a folder on the disk to measure")
    args = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="safelight-bench-", dir=args.disk) as folder:
        rounds = [one_round(args.safelight, args.mib, pathlib.Path(folder) / "work")
                  for _ in range(args.rounds)]
    print_figures(rounds)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--safelight", required=True)
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--mib", type=int, default=2048, help="size of the card")
    parser.add_argument("--disk", default="/var/tmp", help="a folder on the disk to measure")
    args = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="safelight-bench-", dir=args.disk) as folder:
        top = pathlib.Path(folder)
        common.make_card(top / "card", args.mib)
        rounds = [one_round(args.safelight, top / "card", top / "work")
                  for _ in range(args.rounds)]
    print_figures(rounds)


if __name__ == "__main__":
    main()
