#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A clip of more than 4 GiB goes through the exe and comes back. Needs 11 GB of free space."""
import os
import subprocess

from production import exits, init_arguments, must
from wine import Wine, check, finish

with Wine() as w:
    clip, out = w.drive("K") / "long.mov", w.drive("O")
    with clip.open("wb") as file:
        for offset in 0, 2**31 - 5000, 2**32 - 5000, 2**32 + 3_000_000:
            file.seek(offset)
            file.write(os.urandom(10_000))
    must(w.run(*init_arguments(w), "--no-passphrase"))
    exits(7, "the exe offloads it", w.run("offload", "K:\\", "--to", "camera", "--roll", "A"))
    exits(0, "and restores it", w.run("restore", "camera/A", "O:\\A"))
    check(subprocess.run(["cmp", "-s", clip, out / "A/long.mov"]).returncode == 0, "byte for byte")
finish()
