# SPDX-License-Identifier: GPL-3.0-or-later
"""Converts the camera assistant's sheet from the manual's Markdown, for ui/backup/sheet.ts.

A sheet has a title, and then headings, paragraphs, flat lists and tables, with empty lines between
them. Text may be bold or italic, and `code` quotes a screen. A paragraph of links is left out, and
a link to the English sheet becomes its text. Any other Markdown ends the build.
"""
import json
import pathlib
import re
import sys
from typing import Union

from toolchain import TOP

NAME = "camera-assistant.md"
Piece = Union[str, list["Piece"]]  # a text, or an element's tag and then its content

LINK = r"\[[^\[\]]+\]\([^()\s]+\)"
NAVIGATION = re.compile(rf"{LINK}(\s+·\s+{LINK})*")
RIGHT_TO_LEFT = re.compile(r'<div dir="rtl" lang="\w+">\n\n(.*)\n\n</div>', re.S)
INLINE = re.compile(r"`(?P<samp>[^`]+)`|\*\*(?P<b>[^*\s](?:[^*]*[^*\s])?)\*\*"
                    r"|\*(?P<i>[^*\s](?:[^*]*[^*\s])?)\*"
                    rf"|\[(?P<span>[^\[\]]+)\]\(\.\./sheets/{re.escape(NAME)}\)")
INLINE_MARKUP = re.compile(r"[][*`_<>\\|~&#]")
BLOCK_MARKUP = re.compile(r"^(\s|[-+=]|\d+[.)](\s|$))|\s$")


def plain(text: str) -> list[Piece]:
    if found := INLINE_MARKUP.search(text):
        raise ValueError(f"unexpected '{found[0]}'")
    return [text] if text else []


def label(text: str) -> list[Piece]:
    """French has a space before a colon, where a line must not break."""
    return [text.replace(" :", "\u00a0:")]


def inline(text: str) -> list[Piece]:
    pieces: list[Piece] = []
    while found := INLINE.search(text):
        tag = str(found.lastgroup)
        content = label(found[tag]) if tag == "samp" else inline(found[tag])
        pieces += [*plain(text[:found.start()]), [tag, *content]]
        text = text[found.end():]
    return pieces + plain(text)


def paragraph(tag: str, lines: list[str]) -> Piece:
    if any(BLOCK_MARKUP.search(line) for line in lines):
        raise ValueError("unexpected list, rule, indentation or line break")
    return [tag, *inline(" ".join(lines))]


def item_list(tag: str, lines: list[str]) -> Piece:
    """An item's further lines are indented like its text."""
    items: list[list[str]] = []
    indent = ""
    for line in lines:
        marker = "- " if tag == "ul" else f"{len(items) + 1}. "
        if line.startswith(marker):
            items.append([line.removeprefix(marker)])
            indent = " " * len(marker)
        else:
            items[-1].append(line.removeprefix(indent))
    return [tag, *(paragraph("li", item) for item in items)]


def table(lines: list[str]) -> Piece:
    columns = lines[0].count("|") - 1
    if lines[1:2] != ["|---" * columns + "|"]:
        raise ValueError("the table's second line is not |---|---|")

    def row(tag: str, line: str) -> Piece:
        cells = line[1:-1].split("|")
        if line[0] + line[-1] != "||" or len(cells) != columns:
            raise ValueError(f"a row does not have {columns} cells")
        return ["tr", *([tag, *inline(cell.strip())] for cell in cells)]

    return ["table", ["thead", row("th", lines[0])],
            ["tbody", *(row("td", line) for line in lines[2:])]]


def block(text: str) -> Piece:
    lines = text.split("\n")
    if text.startswith("## ") and len(lines) == 1:
        return ["h2", *inline(text.removeprefix("## "))]
    if text.startswith("1. "):
        return item_list("ol", lines)
    if text.startswith("- "):
        return item_list("ul", lines)
    return table(lines) if text.startswith("|") else paragraph("p", lines)


def convert(file: pathlib.Path) -> dict[str, Piece]:
    text = file.read_text("utf-8").strip()
    wrapped = RIGHT_TO_LEFT.fullmatch(text)  # The page sets the direction itself.
    title, *parts = re.split(r"\n\n+", wrapped[1] if wrapped else text)
    if not re.fullmatch("# .+", title) or INLINE_MARKUP.search(title, 1):
        sys.exit(f"{file}: it does not begin with a plain title")
    blocks = []
    for part in parts:
        try:
            if not NAVIGATION.fullmatch(part):
                blocks.append(block(part))
        except ValueError as problem:
            sys.exit(f"{file}: page/sheet.py cannot convert this text: {problem}\n{part}")
    return {"title": title.removeprefix("# "), "blocks": blocks}


def as_json() -> str:
    """The sheet in each of its languages. The text is safe inside <script>."""
    sheets = {"en" if file.parent.name == "sheets" else file.parent.name: convert(file)
              for file in {TOP / "docs/sheets" / NAME, *TOP.glob(f"docs/*/{NAME}")}}
    return json.dumps(sheets, ensure_ascii=False, sort_keys=True).replace("<", "\\u003c")
