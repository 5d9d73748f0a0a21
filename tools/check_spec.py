#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every MUST of docs/format/ stands in a point with a number (**SHARD-4**). Each of these, and each
condition of safe-to-format.md, clearing.md, erasing.md and entrust.md, is cited by a test;
every number that code or tests cite is on a page. The rules of a private file are in a header of
src/, whose comments count as a page.

usage: check_spec.py [SOURCE-FOLDER]
"""
import re

import c_text

NUMBER = r"[A-Z][A-Z0-9]*-[0-9]+"


def unnumbered(page: str) -> list[int]:
    """Lines with a MUST outside of every numbered point. `is a MUST` only explains the word."""
    found, inside = [], False
    for number, line in enumerate(page.splitlines(), 1):
        inside = bool(re.match(rf"- \*\*{NUMBER}\*\*", line)) or (inside and line.startswith("  "))
        if not inside and re.search(r"(?<!is a )\bMUST\b", line):
            found.append(number)
    return found


def page_text(path) -> str:
    """A header's comments lose the ` * ` before each line."""
    text = path.read_text("utf-8")
    return re.sub(r"^ \* ", "", text, flags=re.M) if path.suffix == ".h" else text


def main():
    top, bad, stated = c_text.root(), [], {}
    pages = sorted((top / "docs/format").glob("*.md")) + [
        page for name in ("safe-to-format", "clearing", "erasing", "entrust")
        for page in top.glob(f"docs/reference/{name}.md")]
    for page in pages + c_text.sources(top, "src", suffixes=(".h",)):
        text = page_text(page)
        bad += [f"{page.relative_to(top)}:{n}: a MUST without a number" for n in unnumbered(text)]
        for number in re.findall(rf"\*\*({NUMBER})\*\*", text):
            if number in stated:
                bad.append(f"{page.relative_to(top)}: {number} stands in {stated[number]} too")
            stated[number] = str(page.relative_to(top))
    prefixes = {number.rsplit("-", 1)[0] for number in stated}
    cited_by_tests = set()
    for path in c_text.sources(top, "src", "tests", "tools", "docs",
                               suffixes=(".c", ".h", ".py", ".sh", ".md")):
        where = path.relative_to(top)
        for number in re.findall(rf"\b{NUMBER}\b", path.read_text("utf-8")):
            if number.rsplit("-", 1)[0] not in prefixes:
                continue
            if number not in stated:
                bad.append(f"{where}: cites {number}, which no page states")
            if where.parts[0] == "tests":
                cited_by_tests.add(number)
    bad += [f"{stated[n]}: {n} is cited by no test" for n in stated if n not in cited_by_tests]
    if not stated:
        bad.append("docs/format/: no numbered MUST found")
    c_text.verdict(sorted(set(bad)), f"{len(stated)} numbered MUSTs, each cited by a test")


main()
