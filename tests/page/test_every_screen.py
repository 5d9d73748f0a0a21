#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Visits every screen of the window and the app, in English and Persian. Prints TAP.

It plays the cases of tour.txt. Each screen that they pass is checked (screen_rules.py): what must
be in view, the language, the lock, the keyboard and axe-core. A screen that no case reaches fails.
"""
import concurrent.futures
import os
import pathlib
import subprocess
import sys
import tempfile

import app
from screen_names import screen_names
from screen_rules import AXE

HERE = pathlib.Path(__file__).resolve().parent


def read_tour():
    tour = {}
    for line in (HERE / "tour.txt").read_text("utf-8").splitlines():
        if line and not line.startswith("#"):
            test, case = line.split()
            tour.setdefault(test, []).append(case)
    return tour


def play(test, cases, visited):
    """Returns the test's output, unless all its cases have passed."""
    done = subprocess.run([sys.executable, "-B", HERE / test, *cases], text=True,
                          env={**os.environ, "SL_VISITED": visited, "SL_SHORT": "1"},
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    passed = done.returncode == 0 and all(f"__{case}\n" in done.stdout for case in cases)
    return "" if passed else done.stdout + "A case failed, was skipped, or does not exist."


def problems():
    tour = read_tour()
    with tempfile.TemporaryDirectory() as visited, concurrent.futures.ThreadPoolExecutor(2) as pool:
        yield from zip(tour, pool.map(lambda test: play(test, tour[test], visited), tour))
        unseen = {name: f"No case of tour.txt reaches this screen of {source}."
                  for name, source in screen_names().items()}
        seen = {path.name: path.read_text("utf-8") for path in pathlib.Path(visited).iterdir()}
        yield from sorted({**unseen, **seen}.items())


def main():
    if why := app.missing() or (not AXE.exists() and "no axe-core is here (tools/axe.sh)"):
        print(f"1..0 # SKIP {why}")
        return 0
    failed = False
    for number, (name, problem) in enumerate(problems(), 1):
        for line in problem.splitlines():
            print("#", line)
        print(f"{'not ok' if problem else 'ok'} {number} - every_screen__{name}", flush=True)
        failed |= bool(problem)
    print(f"1..{number}")
    return failed


sys.exit(main())
