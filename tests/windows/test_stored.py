#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The exe reads the productions that earlier releases wrote.

They are too large for the repository: their archives are in ../shared/stored.
"""
import hashlib
import os
import subprocess
import sys
from pathlib import Path

from production import exits, must, same
from wine import TOP, Wine, check, finish

SHOT = 1777629600  # 2026-05-01 10:00 UTC
TODAY = 1798718400  # 2026-12-31 12:00 UTC: fixed, because a stored request expires
STORED = Path(os.environ.get("SL_SHARED", TOP.parent / "shared"), "stored")

if not STORED.is_dir():
    print("1..0 # SKIP no ../shared beside the project")
    sys.exit(0)

for release in "format-1", "c955554", "58d9246":
    with Wine(now=TODAY) as w:
        # The keepers were in /srv/safelight-stored, and are found on whichever disk has them.
        top = w.drive("E") / "safelight-stored"
        subprocess.run(["tar", "-xf", Path(STORED, release + ".tar"),
                        "-C", top.parent], check=True)

        def run(who, *arguments):
            return w.run("--home", f"home\\{who}", "--passphrase-file", "pass", *arguments, cwd=top)

        exits(0, f"{release}: restores a roll", run("ed", "restore", "camera\\A001", "back"))
        if release == "format-1":
            for file in (top / "card1").rglob("*"):  # the archive has lost the card's times
                os.utime(file, (SHOT, SHOT))
            same(top / "card1", top / "back", "  byte for byte")
            continue
        wanted = {line.lstrip("\\")[:64] for line in (top / "manifest.txt").open(errors="replace")}
        found = {hashlib.sha256(p.read_bytes()).hexdigest()
                 for p in (top / "back").rglob("*") if p.is_file()}
        check(wanted and wanted <= found, "  with every checksum", wanted - found)
        if release == "58d9246":
            texts = [t["text"].strip()
                     for t in run("ed", "testimony", "list", "--json").json["told"]]
            check((top / "told-on-set.txt").read_text().strip() in texts, "  reads the record")
            must(run("ed", "unlock", "sound", "--reason", "the mix"))
            trustees = "mina", "ana2"
        else:
            exits(0, "  verifies a release",
                  run("ed", "release", "check", "night", "--voice", "voice\\VOICE.txt"))
            must(run("cy", "trustee", "accept", "cy.key", "--yes"))
            trustees = "ana", "cy"
        for who in trustees:
            requests = run(who, "requests", "--json").json["requests"]
            must(run(who, "approve", "--yes",
                     next(r["request"] for r in requests if r["locker"] == "sound")))
        exits(0, "  unlocks a locker with its trustees", run("ed", "unlock", "sound"))
finish()
