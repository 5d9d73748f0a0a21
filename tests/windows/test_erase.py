#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""`erase` under Wine, on an exFAT image that returns at another drive letter."""
import os
import time

from wine import Wine, check, finish
from wine_exfat import WineOnExfat


def wait_for(running, words):
    end = time.monotonic() + 300
    while words not in running.err.read_text() and running.poll() is None:
        assert time.monotonic() < end, running.err.read_text()
        time.sleep(0.1)


with WineOnExfat() as w:
    card = w.drive("K", image_bytes=80 << 20)
    (card / "DCIM").mkdir()
    (card / "notes.txt").write_text("mine")
    done = w.run("erase", "--yes", "K:\\")
    check(done.code == 5 and "notes.txt" in done.err, "a file of the user is named", done)
    (card / "notes.txt").unlink()
    done = w.run("erase", "--yes", "--json", "K:\\DCIM")
    check(done.json["error_kind"] == "not-whole", "a folder on the card is refused", done)

    erasing = w.start("erase", "--yes", "--json", "K:\\")
    wait_for(erasing, "pull it out")
    w.unplug("K")
    wait_for(erasing, "Plug it in again")
    Wine.drive(w, "L", card)
    done = erasing.done()
    check(done.code == 0 and done.json["erased"] and done.json["bytes"] > 75 << 20,
          "the card is filled, and verified after it has returned", done)
    check(os.listdir(card) == ["DCIM"], "only its own files are removed")
finish()
