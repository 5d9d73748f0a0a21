#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A second reader of ASC MHL histories, from the specification and not from src/footage/mhl: one
history (no nested ones) is held against its tree. Chain, manifests, every hash of every record, the
hashes of folders and of the root are computed anew; XXH ones by Debian's xxhsum.

usage: mhl_read.py FOLDER
prints one line for each thing that is wrong, and exits 1 where there was one.
"""
import functools
import hashlib
import os
import pathlib
import re
import subprocess
import sys
import xml.etree.ElementTree as ET

V2, CHAIN = "{urn:ASC:MHL:v2.0}", "{urn:ASC:MHL:DIRECTORY:v2.0}"
FORMATS = ("c4", "md5", "sha1", "xxh128", "xxh3", "xxh64")
DIGITS = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz"


def c4(data):
    number, text = int.from_bytes(hashlib.sha512(data).digest(), "big"), ""
    while number:
        number, digit = divmod(number, 58)
        text = DIGITS[digit] + text
    return "c4" + text.rjust(88, "1")


def raw(kind, text):
    """The bytes that a digest's text stands for."""
    if kind != "c4":
        return bytes.fromhex(text)
    number = 0
    for digit in text[2:]:
        number = number * 58 + DIGITS.index(digit)
    return number.to_bytes(64, "big")


@functools.cache  # a program is started for each
def digest(kind, data):
    if kind == "c4":
        return c4(data)
    if kind in ("md5", "sha1"):
        return hashlib.new(kind, data).hexdigest()
    how = {"xxh64": "-H1", "xxh128": "-H2", "xxh3": "-H3"}[kind]
    said = subprocess.run(["xxhsum", how], input=data, capture_output=True, check=True).stdout
    return re.search(r"\b[0-9a-f]{16}(?:[0-9a-f]{16})?\b", said.decode())[0]


def digests_in(element):
    return {kind: element.findtext(V2 + kind) for kind in FORMATS
            if element.find(V2 + kind) is not None}


class Tree:
    """What really lies in the folder."""

    def __init__(self, top):
        self.top, self.known = top, {}

    def children(self, folder):
        for name in sorted(os.listdir(os.path.join(self.top, folder))):
            if name not in ("ascmhl", ".DS_Store"):
                yield name, os.path.join(folder, name)

    def file(self, path, kind):
        if (path, kind) not in self.known:
            self.known[path, kind] = digest(kind, pathlib.Path(self.top, path).read_bytes())
        return self.known[path, kind]

    def folder(self, path, kind):
        """Content and structure hash."""
        content, structure = [], []
        for name, where in self.children(path):
            if os.path.isdir(os.path.join(self.top, where)):
                inner, shape = self.folder(where, kind)
            else:
                inner = shape = self.file(where, kind)
            content.append(inner)
            structure.append(digest(kind, os.fsencode(name) + raw(kind, shape)))
        return tuple(digest(kind, b"".join(raw(kind, one) for one in sorted(some)))
                     for some in (content, structure))

    def files(self, folder=""):
        for _, where in self.children(folder):
            if os.path.isdir(os.path.join(self.top, where)):
                yield from self.files(where)
            else:
                yield where


def check_folder(element, path, tree):
    for part, which in (("content", 0), ("structure", 1)):
        for kind, said in digests_in(element.find(V2 + part)).items():
            if tree.folder(path, kind)[which] != said:
                yield f"{path or '.'}: {part} {kind} differs"


def check_manifest(path, tree):
    root, named = ET.parse(path).getroot(), set()
    assert root.tag == V2 + "hashlist" and root.get("version") == "2.0"
    top = root.find(f"{V2}processinfo/{V2}roothash")
    if top is not None:
        yield from check_folder(top, "", tree)
    for one in root.iterfind(f"{V2}hashes/{V2}hash"):
        where = one.findtext(V2 + "path")
        named.add(where)
        if not os.path.exists(os.path.join(tree.top, where)):
            yield f"{where}: missing"
            continue
        size = one.find(V2 + "path").get("size")
        if size is not None and int(size) != os.path.getsize(os.path.join(tree.top, where)):
            yield f"{where}: size differs"
        for said in one:  # a kind may stand there twice
            kind = said.tag.removeprefix(V2)
            if (kind in FORMATS and said.get("action") != "failed"
                    and tree.file(where, kind) != said.text):
                yield f"{where}: {kind} differs"
    for one in root.iterfind(f"{V2}hashes/{V2}directoryhash"):
        yield from check_folder(one, one.findtext(V2 + "path"), tree)
    yield from (f"{where}: new" for where in tree.files() if where not in named)


def check(top):
    tree, names = Tree(top), set()
    chain = ET.parse(os.path.join(top, "ascmhl", "ascmhl_chain.xml")).getroot()
    for number, link in enumerate(chain.iterfind(CHAIN + "hashlist"), 1):
        name = link.findtext(CHAIN + "path")
        names.add(name)
        where = os.path.join(top, "ascmhl", name)
        if int(link.get("sequencenr")) != number:
            yield f"{name}: is number {link.get('sequencenr')}, not {number}"
        if not os.path.exists(where):
            yield f"{name}: missing"
            continue
        if c4(pathlib.Path(where).read_bytes()) != link.findtext(CHAIN + "c4"):
            yield f"{name}: c4 differs"
        yield from (f"{name}: {what}" for what in check_manifest(where, tree))
    lie = {n for n in os.listdir(os.path.join(top, "ascmhl"))
           if n.endswith(".mhl") and not n.startswith("._")}  # what a Mac writes beside a file
    yield from (f"{name}: in no chain" for name in sorted(lie - names))


def main():
    wrong = list(check(sys.argv[1]))
    print("\n".join(wrong) if wrong else "all agrees")
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
