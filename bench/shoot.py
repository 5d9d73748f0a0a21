# SPDX-License-Identifier: GPL-3.0-or-later
"""Processor time of the native commands after a whole shoot: a film of simulated cards of 64 GB
(rolls.c), one with four times as many, and one in the layout of earlier releases. Any 1 of 3
keepers is needed, all are connected, and the key has no passphrase."""
import argparse
import os
import pathlib
import statistics
import sys
import tempfile

sys.dont_write_bytecode = True
import common  # noqa: E402

KEEPERS = ["a", "b", "c"]
COMMANDS = {"`status`": "status", "`ls`": "ls", "`ls -r`": "ls -r",
            "`restore` of one small clip": "restore camera/REAL/clip.mov out{round}"}
OLD_LAYOUT = ["240", "64", "linked", "old", "no-shards"]


def measure(given: argparse.Namespace, top: pathlib.Path, cards: int,
            layout: list[str]) -> dict[str, str]:
    """One column of the table."""
    def run(command: str) -> common.Cost:
        return common.timed([given.safelight.resolve(), *command.split()], at=top)

    for name in *KEEPERS, "card":
        (top / name).mkdir()
    (top / "card/clip.mov").write_bytes(os.urandom(3000))
    run("--home=home init film --need=1 --locker=camera --no-passphrase " +
        " ".join(f"--keeper={name}={top / name},device={name}" for name in KEEPERS))
    run("--home=home home abroad --out=spare-key --new-no-passphrase")
    run("--home=home kit camera --out=cards.kit --new-no-passphrase")
    common.timed([given.rolls.resolve(), "cards.kit", 0, cards, *layout], at=top)
    run("--home=state offload card --kit=cards.kit --to=camera --roll=REAL")
    column = {"the first `status`": f"{run('--home=home status').cores:.2f} s"}
    cache = sum(file.stat().st_size for file in top.glob("home/productions/film/seen/read-*"))
    for name, command in COMMANDS.items():
        costs = [run("--home=home " + command.format(round=n)) for n in range(given.rounds)]
        column[name] = (f"{statistics.median(cost.cores for cost in costs):.2f} s, "
                        f"{costs[0].read / 1e6:.1f} MB read")
    return {**column, "the journal cache": f"{cache / 1e6:.1f} MB"}


def main() -> None:
    """An old card needs 20 MB on the disk, and a new one 2 MB."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--safelight", required=True, type=pathlib.Path)
    parser.add_argument("--rolls", required=True, type=pathlib.Path, help="bench_rolls")
    parser.add_argument("--cards", type=int, default=150)
    parser.add_argument("--old-cards", type=int, default=150, help="they get no shards")
    parser.add_argument("--packs", default="3824", help="of each long part; fewer are made sooner")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--folder", default="/var/tmp", help="where to work; on a disk")
    given = parser.parse_args()
    layout, columns = ["5", given.packs, "linked"], {}
    for title, cards, words in (("cards", given.cards, layout), ("cards", 4 * given.cards, layout),
                                ("old cards", given.old_cards, OLD_LAYOUT)):
        with tempfile.TemporaryDirectory(dir=given.folder) as name:
            columns[f"{cards} {title}"] = measure(given, pathlib.Path(name), cards, words)
    print("| |", " | ".join(columns), "|\n|---|---|---|---|")
    for row in next(iter(columns.values())):
        print(f"| {row} |", " | ".join(column[row] for column in columns.values()), "|")


if __name__ == "__main__":
    main()
