#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures how `safelight send` updates a disk that was away, beside copying the same files and
reading them back. The target is a ratio of at most 1.3. Three folders on one disk are the keepers,
and any one is enough. Every command starts with its input out of the page cache. The disk needs
three times the size of the card.
"""
import pathlib
import shutil

import common
from repair import evict, files_in, run_rounds, size_of
from run import Safelight


def offload_without_green(ours: Safelight, mib: int, work: pathlib.Path) -> None:
    common.make_card(work / "card", mib)
    keepers = []
    for name in ("red", "blue", "green"):
        (work / name).mkdir()
        keepers += ["--keeper", f"{name}={work / name},device={name}"]
    ours.run(ours.abroad, "init", "bench", *keepers, "--need", "1", "--locker", "camera",
             "--no-passphrase")
    ours.run(ours.abroad, "home", "abroad", f"--out={ours.abroad}-spare", "--new-no-passphrase")
    ours.run(ours.abroad, "home", "on-set", "--out", ours.on_set, "--new-no-passphrase")
    ours.run(ours.on_set, "offload", work / "card", "--to", "camera", "--roll", "A001",
             "--without", "green")
    shutil.rmtree(work / "card")


def one_round(program: str, mib: int, work: pathlib.Path) -> dict[str, float]:
    """Fill a disk in both ways, and return the figures by their names."""
    ours = Safelight(program, work)
    offload_without_green(ours, mib, work)
    shutil.rmtree(work / "blue")

    evict(work)
    update = ours.run(ours.on_set, "send")
    assert size_of(files_in(work / "green")) == size_of(files_in(work / "red"))
    evict(work)
    copy = common.timed(["sh", "-ec", "cp -r red copy; sync -f copy"], at=work)
    evict(work)
    read = common.timed(["sh", "-ec", "find copy -type f -exec cat {} + >/dev/null"], at=work)

    shutil.rmtree(work)
    return {"update / copy and read back": update.seconds / (copy.seconds + read.seconds),
            "update, MiB/s": mib / update.seconds,
            "memory of the update, MiB": update.peak}


if __name__ == "__main__":
    run_rounds(__doc__, one_round)
