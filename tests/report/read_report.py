#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read reports of a roll by docs/reference/report.md and the standard library alone: every kind
must give back the items that it was made from, to the byte, and the verdict that was put in.

usage: read_report.py FOLDER             (with items, and {plain,safe,unsafe}.{html,csv,json})
       read_report.py FOLDER NAME CARD   (with NAME.{html,csv,json}; CARD's files hold "test")

It says what is wrong.
"""
import base64
import csv
import datetime
import hashlib
import html.parser
import io
import json
import os
import pathlib
import re
import sys

SUMS = {"sha256": "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08",
        "xxh128": "6c78e0e3bd51d358d01e758642b85fb8"}
VOID = {"meta", "wbr"}
ALLOWED = VOID | {"html", "head", "title", "style", "body", "main", "header", "footer", "section",
                  "p", "h1", "h2", "h3", "ul", "li", "b", "i", "dl", "dt", "dd", "bdi", "span",
                  "table", "thead", "tbody", "tr", "th", "td"}
NO_SUMS = {"type", "path", "path64", "bytes", "mtime", "clip"}
CONTROLS = r"[\x00-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]"
bad = []


def so(what, true):
    if not true:
        bad.append(what)


def when(seconds, ns=None):
    """As the reports write a time: for people, or (with nanoseconds) as the table has it."""
    try:
        utc = datetime.datetime(1970, 1, 1) + datetime.timedelta(seconds=seconds)
    except OverflowError:
        return str(seconds)
    text = utc.isoformat(sep=" " if ns is None else "T")
    return text if ns is None else text + (f".{ns:09}Z" if ns else "Z")


# ---- the page ----

class Page(html.parser.HTMLParser):
    """Well-formed, nothing but plain elements; the text of each cell, and of the verdict."""

    def __init__(self, text):
        super().__init__(convert_charrefs=True)
        self.open, self.rows, self.said, self.style, self.policy = [], [], "", "", ""
        self.feed(text)
        self.close()
        so(f"left open: {self.open}", not self.open)

    def handle_starttag(self, tag, attrs):
        so(f"<{tag}> has no place in a report", tag in ALLOWED)
        so(f"<{tag}> has an attribute that acts: {attrs}",
           all(not name.startswith("on") and name not in ("src", "href", "style")
               for name, _ in attrs))
        attrs = dict(attrs)
        if attrs.get("http-equiv") == "Content-Security-Policy":
            self.policy = attrs["content"]
        if tag == "tr":
            self.rows.append((attrs.get("class"), []))
        if tag in ("td", "th") and self.rows:
            self.rows[-1][1].append("")
        if tag not in VOID:
            self.open.append((tag, attrs.get("class") or ""))

    def handle_endtag(self, tag):
        so(f"</{tag}> ends {self.open[-1:]}", self.open and self.open.pop()[0] == tag)

    def handle_data(self, data):
        tags = [tag for tag, _ in self.open]
        if "td" in tags or "th" in tags:
            self.rows[-1][1][-1] += data
        if "style" in tags:
            self.style += data
        if any("verdict" in kind for _, kind in self.open):
            self.said += data


def unplain(text):
    """The bytes of a name that was made plain."""
    text = re.sub(r"\\u\{([0-9a-f]+)\}", lambda m: chr(int(m[1], 16)), text)
    return re.sub(rb"\\x([0-9a-f]{2})", lambda m: bytes([int(m[1], 16)]), text.encode())


def page_items(page):
    """(type, path, bytes or None, time) of every folder and file but the card itself."""
    folder, found = b"", []
    for kind, cells in page.rows[1:]:
        if kind == "file":
            name = unplain(cells[0])
            found.append(["file", folder + b"/" + name if folder else name, None, cells[2]])
        elif kind == "sum":
            words = cells[0].split()
            found[-1][2] = int(words[0])
            so(f"hashes: {words}", dict(zip(words[2::2], words[3::2])) == SUMS)
        else:
            folder = b"" if cells[0] == "top of the card" else unplain(cells[0])
            if cells[1]:
                found.append(["folder", folder, None, cells[1]])
    return found


def read_page(text, items):
    page = Page(text)
    digest = base64.b64encode(hashlib.sha256(page.style.encode()).digest()).decode()
    so("the policy does not name the style", f"style-src 'sha256-{digest}'" in page.policy)
    so("the policy lets something in", page.policy.startswith("default-src 'none'; "))
    so("an address", "//" not in page.style and "url(" not in page.style)
    so("a left or right side", not re.search(r"\b(left|right)\b", page.style))
    want = [[kind, path, size if kind == "file" else None, when(seconds)]
            for kind, path, size, seconds, _ in items if path != b"."]
    have = page_items(page)
    so(f"page: {[pair for pair in zip(have, want) if pair[0] != pair[1]][:2]}", have == want)
    return page.said


# ---- the table ----

def cells_of(text, delimiter):
    return [cell for row in csv.reader(io.StringIO(text, newline=""), delimiter=delimiter)
            for cell in row]


def read_table(text, items):
    rows = list(csv.DictReader(io.StringIO(text, newline=""), strict=True))
    so("rows of another length", all(None not in row and None not in row.values() for row in rows))
    for delimiter in ",;\t":
        formulas = [c for c in cells_of(text, delimiter) if re.match(r"[=+\-@\t\r](?!\d+$)", c)]
        so(f"formulas, cut at {delimiter!r}: {formulas[:3]}", not formulas)
    have = []
    for row in rows:
        if row["type"] not in ("file", "folder"):
            continue
        name = base64.b64decode(row["name64"], validate=True) or row["name"].encode()
        so(f"a control character: {name}", not re.search(CONTROLS, row["name"]))
        if row["name"] and row["name64"]:
            so(f"escaped wrongly: {name}", unplain(row["name"]) == unplain(name.decode()) != b""
               and row["name"].encode() != name)
        so(f"not beneath the card: {name}", name[:2] == b"./")
        have.append((row["type"], name[2:], row["bytes"], row["mtime"]))
        if row["type"] == "file":
            so("hashes of the table", {k: row[k] for k in SUMS} == SUMS and not row.get("c4"))
    want = [(kind, path, str(size) if kind == "file" else "", when(seconds, ns))
            for kind, path, size, seconds, ns in items]
    so(f"table: {[pair for pair in zip(have, want) if pair[0] != pair[1]][:2]}", have == want)
    said = {}
    for row in rows:
        said.setdefault(row["type"], []).append(row["name"].removeprefix(" "))
    return said


# ---- the object ----

def read_object(text, items):
    whole = json.loads(text)
    have = [(e["type"], e["path"].encode() if "path" in e else base64.b64decode(e["path64"]),
             e.get("bytes", 0), *e["mtime"]) for e in whole["entries"]]
    so(f"object: {[pair for pair in zip(have, items) if pair[0] != pair[1]][:2]}", have == items)
    so("hashes of the object", all({k: e[k] for k in e if k not in NO_SUMS} == SUMS
                                   for e in whole["entries"] if e["type"] == "file"))
    return whole


def agree(name, page, table, whole):
    """The verdict, and what is said of the roll, in the three kinds."""
    verdict = whole.get("verdict")
    so("facts", table["roll"] == [whole["roll"]] and table["card"] == [whole["card"]]
       and table["keeper"] == [k["name"] for k in whole["keepers"]]
       and [int(table[k][0]) for k in ("clips", "files", "folders", "bytes", "need")]
       == [whole[k] for k in ("clips", "files", "folders", "bytes", "need")])
    if name == "plain":
        so("a verdict that nobody spoke", verdict is None and not page and "safe" not in table)
        so("remarks", table["remark"] == whole["remarks"])
        return
    so("safe", verdict["safe"] == (name == "safe")
       and table["safe"] == [str(name == "safe").lower()])
    so("sentence", table["sentence"] == [verdict["sentence"]])
    so("order", ("safe to format: " if verdict["safe"] else "do not format: ") in page)
    said = verdict["sentence"].removeprefix("safe to format: ")
    said = said.removesuffix(": do not format this card").split("; ")
    so("margin and place", all(part in page for part in said))
    so("reasons", table.get("reason", []) == verdict["reasons"]
       and all(reason in page for reason in verdict["reasons"]))
    so("half a character", name == "safe" or verdict["reasons"][1] == "=cut at \u0641")
    so("remarks are said once", sorted(table["remark"]) ==
       sorted({*verdict["remarks"], *whole["remarks"]}) and verdict["remarks"][0] not in page)
    so("proved", table["proved"] == [k["name"] for k in verdict["proved_keepers"]]
       and all(k in page for k in table["proved"]))


def walk(card, path=b"."):
    """Every item of a card, a folder before what is in it, names in the order of their bytes."""
    at = os.path.join(card, path)
    is_folder = os.path.isdir(at)
    seconds, ns = divmod(os.lstat(at).st_mtime_ns, 10**9)
    yield ("folder", path, 0, seconds, ns) if is_folder else (
        "file", path, os.path.getsize(at), seconds, ns)
    for name in sorted(os.listdir(at)) if is_folder else []:
        yield from walk(card, name if path == b"." else path + b"/" + name)


def read_all(folder, name, items):
    """What the page, the table and the object say beside their items."""
    page, table, whole = (
        (folder / f"{name}.{kind}").read_bytes().decode(code)
        for kind, code in (("html", "utf-8"), ("csv", "utf-8-sig"), ("json", "utf-8")))
    return read_page(page, items), read_table(table, items), read_object(whole, items)


def main():
    folder = pathlib.Path(sys.argv[1])
    if len(sys.argv) > 2:
        read_all(folder, sys.argv[2], list(walk(os.fsencode(sys.argv[3]))))
        print("\n".join(bad), end="\n" if bad else "")
        sys.exit(bool(bad))
    items = [(kind, bytes.fromhex(path), *map(int, numbers)) for kind, path, *numbers in
             map(str.split, (folder / "items").read_text("ascii").splitlines())]
    for name in ("plain", "safe", "unsafe"):
        agree(name, *read_all(folder, name, items))
    print("\n".join(bad), end="\n" if bad else "")
    sys.exit(bool(bad))


main()
