#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""References lead somewhere. Each function in a table of ARCHITECTURE.md is defined in the file
named beside it. Each file that a comment names exists: in the same folder, or by its path from the
top, a layer, include/ or tests/. Headers of other projects (linux/magic.h) are ignored.
Among the documents, only the compatibility page names a commit: a reader of any other page has no
use for one. A promise that is cited in brackets, such as (P4), is on the page of promises.

usage: check_references.py [SOURCE-FOLDER]
"""
import pathlib
import re

import c_text

ROW = re.compile(r"^\| `(\w+)\(\)` \| `([\w/]+\.c)` \|", re.M)
COMMENT = re.compile(r'/\*.*?\*/|"(?:\\.|[^"\\\n])*"|\'(?:\\.|[^\'\\\n])*\'', re.S)
FILE = re.compile(r"(?<![\w./*<-])((?:[\w-]+/)*[\w-]+\.[ch])\b(?!\(|\.\w)")
FOLDERS = ("src", "include", "tests", "page", "windows", "bench")
COMPATIBILITY = "docs/reference/compatibility.md"
PROMISES = "docs/security/promises.md"
RELEASE = re.compile(r"^\| `([0-9a-f]{7,40})` \|", re.M)


def named_functions(top: pathlib.Path) -> tuple[int, list[str]]:
    """How many functions the page names, and those that are not where it says."""
    bad, page = [], top / "ARCHITECTURE.md"
    rows = ROW.findall(page.read_text("utf-8")) if page.exists() else []
    for name, path in rows:
        files = [folder / path for folder in c_text.include_folders(top)]
        text = "".join(c_text.without_comments(file.read_text("utf-8"))
                       for file in files if file.exists())
        if name not in [found for _, found, _ in c_text.functions(text)]:
            bad.append(f"ARCHITECTURE.md: {name}() is not in {path}")
    if not rows:
        bad.append("ARCHITECTURE.md: it names no function")
    return len(rows), bad


def is_there(top: pathlib.Path, name: str, beside: pathlib.Path) -> bool:
    """Whether a comment in the folder `beside` leads to a file."""
    places = [beside, top, *c_text.include_folders(top), top / "include", top / "tests"]
    ours = "/" not in name or any((place / name.split("/")[0]).is_dir()
                                  for place in places)
    return not ours or any((place / name).is_file() for place in places)


def lost(top: pathlib.Path, path: pathlib.Path) -> list[str]:
    """Names in the comments of one file that lead nowhere."""
    bad, text = [], path.read_text("utf-8")
    for comment in COMMENT.finditer(text):
        for name in FILE.finditer(comment[0]) if comment[0].startswith("/*") else []:
            if not is_there(top, name[1], path.parent):
                line = text.count("\n", 0, comment.start() + name.start()) + 1
                bad.append(f"{path.relative_to(top)}:{line}: there is no {name[1]}")
    return bad


def named_commits(top: pathlib.Path) -> list[str]:
    """Lines of other documents with a release's hash, or with any hash after "commit". The
    documents have too many other hex numbers to refuse them all."""
    page = top / COMPATIBILITY
    releases = RELEASE.findall(page.read_text("utf-8")) if page.exists() else []
    commit = re.compile("|".join([r"\b[Cc]ommit `?[0-9a-f]{7,40}\b",
                                  *(rf"\b{release}" for release in releases)]))
    documents = sorted(top.glob("*.md")) + c_text.sources(top, "docs", suffixes=(".md", ".notes"))
    return [f"{path.relative_to(top)}:{number}: a commit hash belongs only in {COMPATIBILITY}"
            for path in documents if path != page
            for number, line in enumerate(path.read_text("utf-8").splitlines(), 1)
            if commit.search(line)]


def unknown_promises(top: pathlib.Path) -> list[str]:
    """Only brackets make a citation, because P2 is also a camera's format."""
    stated = {name for page in top.glob(PROMISES)
              for name in re.findall(r"\*\*(P\d+) ", page.read_text("utf-8"))}
    return [f"{path.relative_to(top)}: {name} is not in {PROMISES}"
            for path in c_text.sources(top, *FOLDERS, suffixes=(".c", ".h", ".py", ".sh", ".ts"))
            for name in re.findall(r"\((P\d+)\)", path.read_text("utf-8")) if name not in stated]


def main() -> None:
    """Follow every pointer."""
    top = c_text.root()
    count, bad = named_functions(top)
    bad += named_commits(top) + unknown_promises(top)
    files = c_text.sources(top, *FOLDERS)
    for path in files:
        bad += lost(top, path)
    c_text.verdict(bad, f"{count} functions are where the page says, and comments in "
                        f"{len(files)} files name no file that is not there")


main()
