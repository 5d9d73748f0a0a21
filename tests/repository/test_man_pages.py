#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The generated man pages cover what the built program's help prints, and render cleanly.
Prints TAP.

usage: test_man_pages.py SOURCE-FOLDER PROGRAM PAGE...
"""
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys

import help_text

TOP, PROGRAM = pathlib.Path(sys.argv[1]), os.path.abspath(sys.argv[2])
PAGES = {path.stem: path for path in map(pathlib.Path, sys.argv[3:])}
OPTION = re.compile(r"(?<![\w-])--[a-z][a-z0-9-]*")
BAD_HELP = ["no usage\n\nA paragraph.\n", "two\nlines\n\nusage: safelight x\n",
            "another command\n\nusage: safelight y\n",
            "an indented paragraph\n\nusage: safelight x\n\n    Text.\n",
            "a misplaced option\n\nusage: safelight x\n\n    --all  everything\n"]


def run(*command):
    return subprocess.run(command, capture_output=True, encoding="utf-8", check=False,
                          env={"PATH": os.environ["PATH"], "LC_ALL": "C.UTF-8", "MANWIDTH": "80"})


def help_of(*command):
    return json.loads(run(PROGRAM, "--json", "help", *command).stdout)


def missing_options(name, page):
    text = PAGES[name].read_text("utf-8")
    shown = OPTION.findall(re.sub(r"\\f[BIR]", "", text).replace("\\-", "-"))
    return [f"{name}: {option}" for option in set(OPTION.findall(page)) - set(shown)]


def warnings(*command):
    """The pages have no date on purpose."""
    if not shutil.which(command[0]):
        return None
    results = [run(*command, path) for path in PAGES.values()]
    if command[0] == "mandoc":
        return [line for done in results for line in done.stdout.splitlines()
                if "missing date" not in line]
    return [f"{done.args[-1]}: {done.stderr}" for done in results if done.returncode or done.stderr]


def is_parsed(text):
    try:
        help_text.parse_command("x", "tools", text)
    except help_text.ParseError:
        return False
    return True


def results():
    overview = help_of()
    helps = {f"safelight-{verb['name']}": help_of(verb["name"])["page"]
             for verb in overview["verbs"]} | {"safelight": overview["page"]}
    yield "every_command__has_a_page", sorted(set(helps) ^ set(PAGES))
    yield "every_option_of_the_help__is_in_the_page", [
        fault for name in helps.keys() & PAGES for fault in missing_options(name, helps[name])]
    names = {"safelight", *(command.name for command in help_text.read_commands(TOP))}
    known = {"meson.build", *(f"{name}.notes" for name in names)}
    yield "every_note__belongs_to_a_command", sorted(set(os.listdir(TOP / "docs/man")) - known)
    yield "help_in_an_unknown_layout__is_refused", list(filter(is_parsed, BAD_HELP))
    yield "every_page__renders_without_a_warning", warnings(
        "man", "--warnings", "-E", "UTF-8", "-l", "-Tutf8", "-Z")
    if shutil.which("mandoc"):  # Only a second opinion, so its absence is not a skipped case.
        yield "every_page__passes_mandoc", warnings("mandoc", "-T", "lint", "-W", "warning")


def main():
    found = dict(results())
    for number, (name, faults) in enumerate(found.items(), 1):
        for fault in faults or []:
            print("#", fault.strip().replace("\n", "\n# "))
        skip = " # SKIP man is not installed" if faults is None else ""
        print("not ok" if faults else "ok", number, "-", name + skip)
    print(f"1..{len(found)}")
    return any(found.values())


sys.exit(main())
