#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every link in the manual leads to a file and a heading, in the source and in the package. Every
page that another file names exists, and the guide quotes the screens exactly. Prints TAP.

usage: test_manual.py SOURCE-FOLDER
       test_manual.py --links FOLDER      only prints the dead links of an installed manual
"""
import functools
import pathlib
import re
import shutil
import sys
import tempfile
import unicodedata

INSTALLED = "usr/share/doc/safelight"
SOURCES = (".ci", ".github", "bench", "data", "debian", "docs", "include", "page", "po", "src",
           "tests", "tools", "windows")
NAMED_PAGE = re.compile(rb"(?<![\w/])(?:docs|bench)/[\w/-]+\.md")
INVENTED_PAGES = {b"docs/format/x.md", b"docs/format/NAME.md"}  # placeholders in tests


@functools.cache
def prose(page):
    return re.sub(r"^ *```.*?^ *```$", "", page.read_text("utf-8"), flags=re.M | re.S)


@functools.cache
def anchors(page):
    """They are formed as GitHub forms them."""
    found = []
    for heading in re.findall(r"^#+ (.*)", prose(page), re.M):
        text = re.sub(r"\]\([^)]*\)", "", heading).lower().replace(" ", "-")
        found.append("".join(letter for letter in text
                             if letter in "-_" or unicodedata.category(letter)[0] in "LMN"))
    return {name + (f"-{found[:i].count(name)}" if name in found[:i] else "")
            for i, name in enumerate(found)}


def links(page):
    """Yields each link to a file of ours, that file, and the anchor."""
    for link in re.findall(r"\]\(([^):\s]+)\)", prose(page)):
        path, _, anchor = link.partition("#")
        yield link, (page.parent / path).resolve() if path else page, anchor


def dead_links(top, pages):
    return [f"{page.relative_to(top)}: {link}" for page in pages
            for link, file, anchor in links(page)
            if not (file.is_relative_to(top) and file.exists() and
                    (not anchor or anchor in anchors(file)))] + ["no pages"] * (not pages)


def dead_links_in_folder(folder):
    return dead_links(folder, sorted(folder.rglob("*.md")))


def dead_links_in_package(top):
    """The portable folder has a copy of the same files."""
    with tempfile.TemporaryDirectory() as root:
        for line in (top / "debian/safelight.install").read_text("utf-8").splitlines():
            *names, folder = line.split()
            (place := pathlib.Path(root, folder)).mkdir(parents=True, exist_ok=True)
            for source in (top / name for name in names):
                (shutil.copytree if source.is_dir() else shutil.copy)(source, place / source.name)
        return dead_links_in_folder(pathlib.Path(root, INSTALLED).resolve())


def missing_pages(top, files):
    """Comments, messages, man page notes and the Windows folder's README.txt name pages by path."""
    return [f"{file.relative_to(top)}: {name.decode()}" for file in files
            for name in set(NAMED_PAGE.findall(file.read_bytes())) - INVENTED_PAGES
            if not (top / name.decode()).exists()]


def unlinked(top, pages):
    linked = {file for page in pages for _, file, _ in links(page) if file != page}
    return [str(file.relative_to(top)) for file in sorted((top / "docs").rglob("*"))
            if file.suffix in (".md", ".png") and file not in linked]


def misquoted(top):
    """In the guide, italics are only for the words on a screen."""
    code = "".join(file.read_text("utf-8") for file in (top / "page").rglob("*.ts"))
    shown = {"".join(re.findall(r'"([^"]*)"', text))
             for text in re.findall(r'_\(\s*((?:"[^"]*"[\s+]*)+)', code)}
    return [f"{page.name}: {quote}" for page in sorted(top.glob("docs/guide/*.md"))
            for quote in re.findall(r"(?<!\*)\*([^*]+)\*(?!\*)",
                                    re.sub(r"`[^`]*`|\*\*", "", prose(page)))
            if " ".join(quote.replace("A001", "%s").split()) not in shown]


def main():
    top = pathlib.Path(sys.argv[-1]).resolve()
    if sys.argv[1] == "--links":
        return "\n".join(dead_links_in_folder(top)) or 0
    files = [file for file in (*top.iterdir(), *(file for folder in SOURCES
                                                 for file in (top / folder).rglob("*")))
             if file.is_file() and not file.parent.name.startswith("corpus_")]
    pages = sorted(file for file in files if file.suffix == ".md")
    cases = {"links__lead_to_files_and_headings": dead_links(top, pages),
             "links__also_work_in_the_package": dead_links_in_package(top),
             "named_pages__exist": missing_pages(top, files),
             "every_page_and_picture__is_linked": unlinked(top, pages),
             "guide__quotes_the_screens": misquoted(top)}
    for number, (name, faults) in enumerate(cases.items(), 1):
        for fault in faults:
            print("#", fault)
        print(f"{'not ok' if faults else 'ok'} {number} - {name}")
    print(f"1..{len(cases)}")
    return any(cases.values())


sys.exit(main())
