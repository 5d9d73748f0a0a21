# SPDX-License-Identifier: GPL-3.0-or-later
"""Cards, productions and comparisons that the tests of safelight.exe share."""
import json
import os
import re
import shutil
import subprocess
import time

from wine import check

PERSIAN = "می\u200cروم 🎬"
KEEPERS = {"a": "E", "b": "F", "c": "G"}
ADDED_FOLDERS = {"ascmhl", "safelight-report", "System Volume Information", "$RECYCLE.BIN"}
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
    (folder / "CLIP/0.XML").touch()
    (folder / "CLIP/1.MXF").write_bytes(os.urandom(size))
    (folder / f"CLIP/{PERSIAN}.MXF").write_bytes(os.urandom(70_000))
    return folder


def contents(folder):
    """Every folder, and every file's bytes and time, without what Safelight and Windows add."""
    return {p.relative_to(folder): p.is_file() and (p.read_bytes(), int(p.stat().st_mtime))
            for p in folder.rglob("*") if not ADDED_FOLDERS & set(p.parts)}


def same(card, restored, name):
    a, b = contents(card), contents(restored)
    check(a and a == b, name, [p for p in a.keys() | b.keys() if a.get(p) != b.get(p)])


def init_arguments(w, *, linux=False, labels=True, keepers=KEEPERS):
    """Plugs in three disks, of which any two restore the film."""
    arguments = ["init", "film", "--need", "2", "--locker", "camera"]
    for name, letter in keepers.items():
        folder = w.drive(letter)
        place = folder if linux else letter + ":\\"
        arguments += ["--keeper", f"{name}={place}" + (f",device={name}" if labels else "")]
    return arguments


def copy_key(w, run, *arguments):
    """A film's only key makes no kit and calls no card safe. No test needs the copy itself."""
    must(run(*arguments, "home", "abroad", "--out", "spare-key", "--new-no-passphrase"))
    shutil.rmtree(w.stick / "spare-key")


def answer_steps(w, roll, answer, *options):
    """Runs a guided offload of K:, and replies to each step with answer(step)."""
    return guide(w, answer, "offload", "K:", "--to", "camera", "--roll", roll, "--unplug", *options)


def guide(w, answer, *arguments):
    process = w.start(*arguments, "--progress=json", stdin=subprocess.PIPE, bufsize=0)
    answered = 0
    while process.poll() is None:
        steps = re.findall(rb'^\{"step".*\n', process.err.read_bytes(), re.M)
        if len(steps) == answered:
            time.sleep(0.05)
            continue
        process.stdin.write(answer(json.loads(steps[answered])).encode() + b"\r\n")
        answered += 1
    return process.done()


def wait_for_drives():
    time.sleep(1.1)  # Wine keeps its list of drives for a second


def do_step(w, step, pulls=True, keepers=KEEPERS):
    action, _, what = step["step"].partition("-")
    if pulls and action in ("pull", "return"):
        letter = "K" if what == "card" else keepers[step["keepers"][0]]
        (w.unplug if action == "pull" else w.drive)(letter)
        wait_for_drives()
    return "stop" if step["again"] else "no" if action == "eject" else "yes"


def guided(w, roll, *, pulls, keepers=KEEPERS):
    """Says yes to every step, and either pulls what was asked for or does not."""
    return answer_steps(w, roll, lambda step: do_step(w, step, pulls, keepers))
