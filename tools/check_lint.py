#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs flake8 on Python, shellcheck on shell, and eslint and tsc on the pages' TypeScript. Outside
tests/, mypy also requires types. The files in tools/older.txt are exempt.

usage: check_lint.py [SOURCE-FOLDER]
"""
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


def findings(top: pathlib.Path, tools: list[list[str]], files: list[str]) -> list[str]:
    """What these programs say of the files."""
    said = []
    for tool in tools if files else []:
        done = subprocess.run([*tool, *files], cwd=top, capture_output=True, text=True, check=False,
                              env=ENVIRONMENT)
        if done.returncode != 0:
            said += (done.stdout + done.stderr).splitlines() or [f"{tool[0]}: {done.returncode}"]
    return said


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
    bad = [*findings(top, PYTHON_TOOLS, python), *findings(top, PYTHON_TYPE_TOOLS, typed),
           *findings(top, SHELL_TOOLS, shell), *findings(top, SCRIPT_TOOLS, scripts)]
    for page in sorted(top.glob("page/**/tsconfig.json")):
        bad += findings(top, PAGE_TOOLS, [str(page.relative_to(top))])
    c_text.verdict(bad, f"{len(python)} files of Python and {len(shell)} of shell, nothing found")


main()
