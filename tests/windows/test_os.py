#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prepares the drives for os_contract.c, and passes on its results."""
import sys

from fixtures import contract_program, small_disk
from wine import Wine

with Wine() as w:
    disk, share = w.drive("E"), w.prefix / "dosdevices/unc/nas/film"  # Wine's share is a folder
    share.mkdir(parents=True)
    (share / "clip").write_text("shared")
    (disk / "many").mkdir()
    for number in range(500):
        (disk / f"many/{number} فیلم.mov").touch()
    with small_disk(disk / "junction", "1m") as mounted:
        if mounted:
            (disk / "junction/clip").write_text("elsewhere")
        done = w.run("check", program=contract_program(w))
print(done.text.replace("\r", ""), end="")
sys.exit(done.code)
