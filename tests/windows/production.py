# SPDX-License-Identifier: GPL-3.0-or-later
"""Cards, productions and comparisons that the tests of safelight.exe share."""
import os
import re

from wine import check

PERSIAN = "می\u200cروم 🎬"
KEEPERS = {"a": "E", "b": "F", "c": "G"}
LINUX_ONLY = re.compile(r"/media/[A-Z]\b|losetup|ext4|ulimit|apt install|sudo|swapoff|udisks")


def exits(code, name, done):
    """Checks the exit code, and that the exe shows no internal path and no advice for Linux."""
    check(done.code == code and not LINUX_ONLY.search(done.text), name, done)
    return done


def must(done, *codes):
    """For a step that only prepares a check."""
    assert done.code in (codes or (0,)), str(done)
    return done


def make_card(folder, size=300_000):
    deep = folder.joinpath(*(f"long{n:096}" for n in range(4)))
    for part in deep, folder / "CLIP", folder / "empty":
        part.mkdir(parents=True, exist_ok=True)
    (deep / "x.txt").write_text("deep\n")
    (folder / "CLIP/0.MXF").touch()
    (folder / "CLIP/1.MXF").write_bytes(os.urandom(size))
    (folder / f"CLIP/{PERSIAN}.MXF").write_bytes(os.urandom(70_000))
    return folder


def contents(folder):
    """Every folder, and every file's bytes and time, without what Safelight adds to a roll."""
    return {p.relative_to(folder): p.is_file() and (p.read_bytes(), int(p.stat().st_mtime))
            for p in folder.rglob("*") if not {"ascmhl", "safelight-report"} & set(p.parts)}


def same(card, restored, name):
    a, b = contents(card), contents(restored)
    check(a and a == b, name, [p for p in a.keys() | b.keys() if a.get(p) != b.get(p)])


def init_arguments(w, *, linux=False, labels=True):
    """Plugs in three disks, of which any two restore the film."""
    arguments = ["init", "film", "--need", "2", "--locker", "camera"]
    for name, letter in KEEPERS.items():
        folder = w.drive(letter)
        place = folder if linux else letter + ":\\"
        arguments += ["--keeper", f"{name}={place}" + (f",device={name}" if labels else "")]
    return arguments
