#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every file that reads untrusted bytes through a cursor (sl_cur_over) is reached by a fuzz target,
straight or through other functions; every target is registered, and has a corpus.

usage: check_fuzz.py [SOURCE-FOLDER]
"""
import re

import c_text


# The cursor itself, and what reads back only what the same run wrote: moved.c reads its own
# records from memory, or from a temporary file under a key that only this process has.
OWN_BYTES = ("src/common/base/bytes.c", "src/programs/rehearse/", "src/footage/mhl/moved.c")
WRITER = re.compile(r"(^|_)(seal|write|writer|fill)(_|$)")  # walks what it is about to write


def names_in(text):
    return set(re.findall(r"\b([a-z]\w+)\s*\(", text))


def static_functions(path, text):
    """Maps the name of each static function in a file's text to that file."""
    lines = text.split("\n")
    return {name: path for line, name, _ in c_text.functions(text)
            if re.search(r"\bstatic\b", lines[line - 1])}


def calls_in(text, statics):
    """The key of each called function: (file, name) if it is static, and else (None, name).
    A static function that is passed as a callback counts as called."""
    callbacks = statics.keys() & set(re.findall(r", (\w+)[,)]", text))
    return {(statics.get(name), name) for name in names_in(text) | callbacks}


def calls_of_target(top, target):
    """A target can call the static functions of a source file by including that file."""
    included = re.findall(r'^#include "(.+\.c)"', target.read_text(), re.M)
    paths = [folder / name for folder in c_text.include_folders(top) for name in included]
    statics = {}
    for path in [*paths, target]:
        if path.exists():
            statics |= static_functions(path, c_text.without_comments(path.read_text()))
    return calls_in(c_text.without_comments(target.read_text()), statics)


def reached(called, bodies):
    """The keys of all functions that these calls lead to."""
    known, fresh = set(), set(called)
    while fresh:
        known |= fresh
        fresh = {name for caller in fresh for name in bodies.get(caller, ())} - known
    return known


def main():
    top, bad, bodies = c_text.root(), [], {}
    targets = sorted((top / "tests").glob("*/fuzz_*.c"))
    called = set()
    for path in targets:
        room, name = path.parent, path.stem[len("fuzz_"):]
        where = path.relative_to(top)
        called |= calls_of_target(top, path)
        build = room / "meson.build"
        rows = build.read_text() if build.exists() else ""
        listed = re.search(r"fuzzers\s*\+?=\s*\[(.*?)\]", rows, re.S)
        if not listed or f"'{name}'" not in listed[1]:
            bad.append(f"{where}: is not among the fuzzers of {build.relative_to(top)}")
        corpus = room / f"corpus_{name}"
        if not corpus.is_dir() or not any(corpus.iterdir()):
            bad.append(f"{where}: has no corpus in {corpus.relative_to(top)}/")
    readers = {}
    for path in c_text.sources(top, "src", suffixes=(".c",)):
        where = str(path.relative_to(top))
        text = c_text.without_comments(path.read_text())
        statics = static_functions(path, text)
        for _, name, body in c_text.functions(text):
            key = statics.get(name), name
            bodies.setdefault(key, set()).update(calls_in(body, statics))
            reads = "sl_cur_over(" in body and not WRITER.search(name)
            if reads and not where.startswith(OWN_BYTES):
                readers.setdefault(where, set()).add(key)
    fuzzed = reached(called, bodies)
    for where, keys in readers.items():
        if not keys & fuzzed:
            names = [name for _, name in keys]
            bad.append(f"{where}: {', '.join(sorted(names))} read untrusted bytes, and no "
                       "tests/*/fuzz_*.c reaches one of them")
    c_text.verdict(bad, f"{len(targets)} fuzz targets, each with a corpus; they reach "
                        "every file that reads through a cursor")


main()
