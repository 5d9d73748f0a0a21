# SPDX-License-Identifier: GPL-3.0-or-later
"""Processor time of the terminal for a folder of small files, beside restic, or tar with age."""
import os
import pathlib
import re
import subprocess
import tempfile

import common
import run

PEERS = {"back up": "restic", "restore": "restic", "send": "tar and age", "open": "tar and age"}


def measure(top: pathlib.Path, count: int) -> dict[str, tuple[common.Cost, common.Cost]]:
    """Safelight's cost and its peer's, for each job. What comes back is compared."""
    def shell(script: str) -> common.Cost:
        return common.timed(["bash", "-eo", "pipefail", "-c", script], at=top)

    card, contact = top / "card", top / "editor.card"
    run.make_small(card, count)
    ours, restic = run.Safelight(os.environ["SAFELIGHT"], top / "ours"), run.Restic(top / "restic")
    ours.prepare()
    restic.prepare()
    ours.run(top / "editor", "person", "new", "--name=Editor", "--out", contact, "--no-passphrase")
    shell("age-keygen -o key; age-keygen -y key >recipient; mkdir untarred")
    unlock = restic.run("cat", "config").cores  # restic always has a password.

    def unlocked(cost: common.Cost) -> common.Cost:
        return cost._replace(cores=cost.cores - unlock)

    send = "encrypt", "--pieces", top / "0412", "--to", contact, card
    shell("sync -f card")
    offload = ours.store(card)
    shell("tar -c card | cat >/dev/null")  # The offload has evicted the card from the cache.
    costs = {
        "back up": (offload, unlocked(restic.store(card))),
        "restore": (ours.fetch(top / "restored"), unlocked(restic.fetch(top / "by-restic"))),
        "send": (ours.run(top / "editor", *send),
                 shell("tar -c card | age -R recipient -o card.age; sync card.age")),
        "open": (ours.run(top / "editor", "decrypt", "--extract", top / "opened", top / "0412"),
                 shell("age -d -i key card.age | tar -x -C untarred; sync -f untarred"))}
    for copy in "restored", "opened/card":
        subprocess.run(["diff", "-r", "-x", "ascmhl", "card", copy], cwd=top, check=True)
    return costs


def print_table(counts: list[int], rows: str, folder: str) -> None:
    """Of the jobs that match the regular expression `rows`, in Markdown."""
    jobs = [job for job in PEERS if re.search(rows, f"{job} small files")]
    if not jobs:
        return
    columns = []
    for count in counts:
        with tempfile.TemporaryDirectory(dir=folder) as name:
            columns.append(measure(pathlib.Path(name), count))
    print("\n| task | peer |", " | ".join(f"{count:,} files | the peer" for count in counts),
          "|\n|---|---" + "|---|---" * len(counts) + "|")
    for job in jobs:
        print(f"| {job} small files | {PEERS[job]} |",
              " | ".join(f"{cost.cores:.2f}" for costs in columns for cost in costs[job]), "|")
