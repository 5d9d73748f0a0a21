#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write the pages that page/build made as C, for src/trust/signing/browser_pages.c; empty texts
where there are none. The output is written only when it changes.

usage: make_page.py FOLDER OUT.c
"""
import pathlib
import sys

# What the program fills in.
PLACES = {"voice.html": b"@VOICE.txt@", "tell.html": b"@age1...@", "letter.html": b"@LETTER.txt@"}


def literal(text: bytes) -> str:
    """A C string, a line of it for each line of the text."""
    def sign(byte: int) -> str:
        return chr(byte) if 32 <= byte < 127 and byte not in b'"\\?' else f"\\{byte:03o}"
    return "\n".join('"' + "".join(map(sign, line)) + '"' for line in text.splitlines(True)) or '""'


def read(page: pathlib.Path) -> list[bytes]:
    """A page in pieces, cut where something is to be filled in."""
    place = PLACES.get(page.name)
    text = page.read_bytes() if page.exists() else place or b""
    pieces = text.split(place) if place else [text]
    if len(pieces) != (2 if place else 1) or b"\0" in text:
        sys.exit(f"{page}: this is no such page: run page/build again")
    return pieces


def main() -> None:
    """One text for each piece."""
    folder, out = map(pathlib.Path, sys.argv[1:])
    head, tail = read(folder / "voice.html")
    before, behind = read(folder / "tell.html")
    above, below = read(folder / "letter.html")
    [trustee] = read(folder / "safelight.html")
    text = '#include "signing/browser_pages.h"\n'
    for name, piece in (("signers_page_head", head), ("signers_page_tail", tail),
                        ("witness_page_head", before), ("witness_page_tail", behind),
                        ("letter_page_head", above), ("letter_page_tail", below),
                        ("trustee_page", trustee)):
        text += f"\nconst char sl_{name}[] =\n{literal(piece)};\n"
    if not out.exists() or out.read_text("ascii") != text:
        out.write_text(text, "ascii")


if __name__ == "__main__":
    main()
