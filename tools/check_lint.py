#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs flake8 on Python, shellcheck on shell, and eslint and tsc on the pages' TypeScript. Outside
tests/, mypy also requires types. The files in tools/older.txt are exempt.

usage: check_lint.py [SOURCE-FOLDER]
"""
import concurrent.futures
import functools
import os
import pathlib
import re
import subprocess

import c_text

FOLDERS = ("src", "page", "windows", "tests", "bench", "tools", "docs", ".ci")
SHELL = re.compile(rb"#!.*\b(ba)?sh$")
PYTHON_TOOLS = [["flake8", "--isolated", "--max-line-length=100"]]
PYTHON_TYPE_TOOLS = [
    ["mypy", "--config-file=", "--cache-dir=/dev/null", "--no-error-summary",
     "--disallow-untyped-defs", "--disallow-incomplete-defs", "--ignore-missing-imports",
     "--follow-imports=skip", "--namespace-packages", "--explicit-package-bases"],
]
SHELL_TOOLS = [["shellcheck", "--format=gcc"]]
SCRIPT_TOOLS = [["eslint", "--format=unix", "--ext=.js,.ts"]]
PAGE_TOOLS = [["tsc", "--project"]]  # the app's worker has other globals than a page
# Where Debian has the modules of its eslint: a node that came from elsewhere does not know.
ENVIRONMENT = {"NODE_PATH": "/usr/share/nodejs", **os.environ}


def is_shell(path: pathlib.Path) -> bool:
    """By its name, or by its first line where the name has no ending."""
    if path.suffix or any(part.startswith("corpus_") for part in path.parts):
        return path.suffix == ".sh"
    with path.open("rb") as text:
        return bool(SHELL.match(text.readline(100).rstrip()))


def findings(top: pathlib.Path, command: list[str]) -> list[str]:
    """What one program says of its files."""
    done = subprocess.run(command, cwd=top, capture_output=True, text=True, check=False,
                          env=ENVIRONMENT)
    if done.returncode == 0:
        return []
    return (done.stdout + done.stderr).splitlines() or [f"{command[0]}: {done.returncode}"]


def main() -> None:
    """Judge what is new."""
    top, older = c_text.root(), c_text.older(c_text.root())
    paths = [*c_text.sources(top, *FOLDERS, suffixes=(".py", ".sh", "")),
             *(path for path in sorted(top.iterdir()) if path.is_file())]
    new = [path for path in paths if str(path.relative_to(top)) not in older]
    python = [str(path.relative_to(top)) for path in new if path.suffix == ".py"]
    shell = [str(path.relative_to(top)) for path in new if is_shell(path)]
    scripts = ["page"] if (top / "page").is_dir() else []
    typed = [name for name in python if not name.startswith("tests/")]
    pages = [str(page.relative_to(top)) for page in sorted(top.glob("page/**/tsconfig.json"))]
    work = [(SCRIPT_TOOLS, scripts), (SHELL_TOOLS, shell), (PYTHON_TOOLS, python),
            (PYTHON_TYPE_TOOLS, typed), *((PAGE_TOOLS, [page]) for page in pages)]
    commands = [[*tool, *files] for tools, files in work if files for tool in tools]
    with concurrent.futures.ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        bad = [line for lines in pool.map(functools.partial(findings, top), commands)
               for line in lines]
    c_text.verdict(bad, f"{len(python)} files of Python and {len(shell)} of shell, nothing found")


main()
