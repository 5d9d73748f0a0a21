#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""clang-tidy, as .clang-tidy says, finds nothing in the C files under src/, nor in those tests that
tools/older.txt does not name.

usage: check_tidy.py [--deep] SOURCE-FOLDER BUILD-FOLDER [MEMORY-FOLDER BUILT-FOLDER...]
BUILD-FOLDER is one with clang (its compile_commands.json is read). What was found well once is not
looked at again while nothing that clang-tidy sees of it has changed: the memory has an empty file
for each, named by a hash over all of that. Which headers these are is read from the
BUILT-FOLDERs, where it was compiled.

The analyzer walks so many steps into every function; with --deep, as many as it likes in the files
that were changed last: all of them would take longer than the rest of the gate.
"""
import concurrent.futures
import functools
import hashlib
import json
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import sys
import time

import c_text

FINDING = re.compile(r"^(\S+?:\d+):\d+: (?:warning|error): (.*)$", re.M)
MODEL = pathlib.Path(__file__).resolve().with_name("tidy_model.h")
SECONDS_MAX = 300
DAYS_MAX = 30
FILES_NEW = 8
AT_ONCE = 12
STEPS_MAX = 5000
BOUNDED = ["-Xclang", "-analyzer-config", "-Xclang", f"max-nodes={STEPS_MAX}"]


def new_files(top):
    """The files of src/ changed last; None where there is no history: then all of it."""
    if not shutil.which("git"):
        return None
    done = subprocess.run(["git", "-C", str(top), "-c", "safe.directory=*", "log", "--no-merges",
                           f"-{FILES_NEW}", "--name-only", "--format=", "--", "src/*.c"],
                          capture_output=True, text=True, check=False)
    names = list(dict.fromkeys(done.stdout.split()))  # each once, the newest first
    return {top / name for name in names[:FILES_NEW]} if done.returncode == 0 else None


class Memory:
    """What was found well, by a hash over all that the answer depends on."""

    def __init__(self, folder, built, rules):
        self.folder, self.rules, self.files = folder, rules, {}
        folder.mkdir(parents=True, exist_ok=True)
        forget_old(folder)
        for build in built:
            text = subprocess.run(["ninja", "-C", str(build), "-t", "deps"], capture_output=True,
                                  text=True, check=True).stdout
            for part in text.split("\n\n"):
                head, *files = part.splitlines() or [""]
                self.files.setdefault(head.split(":")[0],
                                      [os.path.join(build, name.strip()) for name in files])

    @functools.cache
    def text(self, path):
        """Of one file, which many include."""
        return hashlib.sha256(pathlib.Path(path).read_bytes()).digest()

    def place(self, row, words):
        """Where it is noted that this is well; None: it was not compiled, so nobody knows."""
        if not self.files.get(row["output"]):
            return None
        seen = hashlib.sha256(self.rules + repr([shlex.split(row["command"]), words]).encode())
        for path in self.files[row["output"]]:
            seen.update(self.text(path))
        return self.folder / seen.hexdigest()


def words_for(path, new):
    """What the compiler is told besides, for that file."""
    model = [] if path.match("base/err.c") else [f"-include{MODEL}"]
    return tuple(model + ([] if new is None or path in new else BOUNDED))


def findings(build, words, paths):
    """What clang-tidy says of some files: `file:line: finding`, notes left out."""
    model = [f"--extra-arg={word}" for word in words]
    done = subprocess.run(["clang-tidy", "--quiet", *model, "-p", str(build), *map(str, paths)],
                          cwd=build, capture_output=True, text=True,
                          timeout=SECONDS_MAX * len(paths), check=False)
    found = [f"{os.path.normpath(os.path.join(build, where))}: {what}"
             for where, what in FINDING.findall(done.stdout)]
    if done.returncode != 0 and not found:
        names = " ".join(map(str, paths))
        found = [f"{names}: clang-tidy ended with {done.returncode}\n{done.stderr}{done.stdout}"]
    return found


def to_look_at(build, rows, new, memory):
    """(words, [file, ...], [its place in the memory, ...]): a few at once, since clang-tidy itself
    takes as long to start as to read a file; what is looked into deeply stands alone."""
    batches, open_ones = [], {}
    for row in rows:
        path = pathlib.Path(os.path.normpath(build / row["file"]))
        words = words_for(path, new)
        place = memory.place(row, words) if memory else None
        if place and place.exists():
            place.touch()
            continue
        batch = open_ones.get(words)
        if not batch or len(batch[1]) == (AT_ONCE if set(BOUNDED) <= set(words) else 1):
            batch = open_ones[words] = (words, [], [])
            batches.append(batch)
        batch[1].append(path)
        batch[2].append(place)
    return sorted(batches, key=lambda batch: len(batch[1]))


def forget_old(memory):
    """What nobody asked for in a month is not asked for again."""
    for one in memory.iterdir():
        if time.time() - one.stat().st_mtime > DAYS_MAX * 86400:
            one.unlink()


def main():
    deep = sys.argv[1] == "--deep" and sys.argv.pop(1)
    top, build = pathlib.Path(sys.argv[1]).resolve(), pathlib.Path(sys.argv[2]).resolve()
    version = subprocess.run(["clang-tidy", "--version"], capture_output=True, check=True).stdout
    rules = version + (top / ".clang-tidy").read_bytes() + MODEL.read_bytes()
    folders = [pathlib.Path(name).resolve() for name in sys.argv[3:]]
    memory = Memory(folders[0], folders[1:], rules) if folders else None
    rows = {os.path.normpath(build / row["file"]): row
            for row in json.loads((build / "compile_commands.json").read_text())}
    older = {str(top / name) for name in c_text.older(top)}
    mine = [rows[p] for p in sorted(rows) if pathlib.Path(p).is_relative_to(top / "src")
            or (pathlib.Path(p).is_relative_to(top / "tests") and p not in older)]

    def look(batch):
        words, paths, places = batch
        found = findings(build, words, paths)
        for place in places if not found else []:
            if place:
                place.touch()
        return found

    with concurrent.futures.ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        answers = pool.map(look, to_look_at(build, mine, new_files(top) if deep else set(), memory))
        found = [line for lines in answers for line in lines]
    bad = sorted({line.replace(f"{top}/", "") for line in found})
    if not mine:
        bad.append("the build compiles nothing under src/")
    c_text.verdict(bad, f"{len(mine)} files, nothing found")


main()
