#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures how many megabytes of parcels must be uploaded before one named roll of 1 MB arrives,
when another kit has stored many cards of 64 GB on the same two disks. The target is 20 MB with 100
cards. The cards are simulated with every file (rolls.c), and each needs about 2 MB.
"""
import argparse
import json
import os
import pathlib
import tempfile

import common
from repair import print_figures
from run import Safelight

PARTS_PER_CARD, PACKS_PER_PART = 5, 3824  # 64 GB, as in rolls.c


def store_cards(ours: Safelight, rolls: str, cards: int, work: pathlib.Path) -> str:
    """Returns the number of the small roll, which comes last."""
    for name in ("red", "blue", "card"):
        (work / name).mkdir()
    ours.run(ours.abroad, "init", "bench", "--need", "1", "--locker", "camera", "--no-passphrase",
             *(f"--keeper={name}={work / name},device={name}" for name in ("red", "blue")))
    ours.run(ours.abroad, "home", "abroad", "--out", work / "editor", "--new-no-passphrase")
    for name in ("earlier.kit", "today.kit"):
        ours.run(ours.abroad, "kit", "camera", "--out", work / name, "--new-no-passphrase")
    common.timed([rolls, work / "earlier.kit", 1, cards, PARTS_PER_CARD, PACKS_PER_PART, "linked"])
    (work / "card/clip.mov").write_bytes(os.urandom(1_000_000))
    offload = ours.run(ours.on_set, "--json", "offload", work / "card", "--to", "camera",
                       "--roll", "Urgent", "--kit", work / "today.kit")
    return str(json.loads(offload.said)["number"])


def bytes_until_arrival(ours: Safelight, parcels: pathlib.Path, number: str) -> int:
    downloads, uploaded = parcels.with_suffix(".downloads"), 0
    downloads.mkdir()
    for parcel in sorted(parcels.iterdir()):
        uploaded += parcel.rename(downloads / parcel.name).stat().st_size
        received = ours.run(parcels.parent / "editor", "--json", "receive", downloads,
                            parcels.with_suffix(".received"), good=(0, 6))
        if number in json.loads(received.said)["arrived"]:
            return uploaded
    raise SystemExit("the roll did not arrive")


def measure(ours: Safelight, number: str, work: pathlib.Path) -> dict[str, float]:
    figures: dict[str, float] = {}
    peer = common.timed(["sh", "-ec", "find red/*/s blue/*/s -type f -exec cat {} + >/dev/null"],
                        at=work)
    ours.run(ours.abroad, "status")  # A member who follows the shoot has the journal in her cache.
    for sender, home, options in (("kit", ours.on_set, ["--kit", work / "today.kit"]),
                                  ("member", ours.abroad, [])):
        send = ours.run(home, "--json", "send", "--parcels", work / sender, "--budget", "100MB",
                        number, *options)
        figures |= {
            f"{sender}: MB until arrival": bytes_until_arrival(ours, work / sender, number) / 1e6,
            f"{sender}: MB packed": json.loads(send.said)["bytes"] / 1e6,
            f"{sender}: send / reading all entries": send.seconds / peer.seconds,
            f"{sender}: processor seconds": send.cores,
            f"{sender}: memory, MiB": send.peak}
    return figures


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--safelight", required=True)
    parser.add_argument("--rolls", required=True, help="the program bench_rolls")
    parser.add_argument("--cards", type=int, default=150)
    parser.add_argument("--disk", default="/var/tmp", help="a folder on the disk to measure")
    args = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="safelight-bench-", dir=args.disk) as folder:
        work = pathlib.Path(folder)
        ours = Safelight(args.safelight, work)
        print_figures([measure(ours, store_cards(ours, args.rolls, args.cards, work), work)])


if __name__ == "__main__":
    main()
