#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures `safelight send --parcels` and `safelight receive` beside tar and sha256sum over the
same objects. Five folders on one disk are the keepers, and any three are enough. Every command
starts with its input out of the page cache, and ends with its output on the disk. The disk needs
three times the size of the card.
"""
import pathlib
import shutil

import common
from repair import evict, files_in, run_rounds, size_of
from run import Safelight

UNPACK = """for parcel in ../parcels/*.bin; do tar -xf "$parcel"; done
sha256sum --quiet -c ./*.sha256; sync -f ."""
PACK = """find ./*/ -type f -exec sha256sum {} + >SHA256SUMS
tar -cf all.tar SHA256SUMS ./*/; sync all.tar"""


def one_round(program: str, mib: int, work: pathlib.Path) -> dict[str, float]:
    """Offload a card, pack and receive it in both ways, and return the figures by their names."""
    ours = Safelight(program, work)
    card, parcels, unpacked = work / "card", work / "parcels", work / "unpacked"
    common.make_card(card, mib)
    ours.prepare()
    ours.store(card)
    shutil.rmtree(card)
    parcels.mkdir()
    unpacked.mkdir()

    evict(work)
    send = ours.run(ours.on_set, "send", "--parcels", parcels, "--budget", f"{2 * mib + 128}M")
    for keeper in work.glob("keeper-*"):
        shutil.rmtree(keeper)
    evict(work)
    receive = ours.run(ours.abroad, "receive", parcels, work / "received")
    shutil.rmtree(work / "received")
    evict(work)
    unpack = common.timed(["sh", "-ec", UNPACK], at=unpacked)
    evict(work)
    pack = common.timed(["sh", "-ec", PACK], at=unpacked)

    packed_bytes = size_of(files_in(parcels))
    shutil.rmtree(work)
    return {"send / sha256sum and tar -c": send.seconds / pack.seconds,
            "receive / tar -x and sha256sum": receive.seconds / unpack.seconds,
            "send / the same, in processor time": send.cores / pack.cores,
            "receive / the same, in processor time": receive.cores / unpack.cores,
            "parcels, % of the card": 100 * packed_bytes / (mib * common.MIB),
            "send, MiB/s": mib / send.seconds,
            "receive, MiB/s": mib / receive.seconds,
            "memory of send, MiB": send.peak,
            "memory of receive, MiB": receive.peak}


if __name__ == "__main__":
    run_rounds(__doc__, one_round)
