#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes the constants of sandbox/programs.h as C: a hash of the source, and two folders.

usage: make_build_id.py HELPERS CATALOGUES OUT.c
"""
import hashlib
import json
import pathlib
import sys

TOP = pathlib.Path(__file__).resolve().parent.parent


def build_id() -> str:
    """The same for the same source, with or without git."""
    digest = hashlib.sha256()
    for folder in ("include", "src"):
        for file in sorted((TOP / folder).rglob("[!.]*.[ch]")):
            digest.update(file.read_bytes())
    return digest.hexdigest()[:32]


def main() -> None:
    """An unchanged file is not written, so that nothing is linked again."""
    helpers, catalogues, name = sys.argv[1:]
    constants = {"sl_build_id": build_id(), "sl_installed_helpers": helpers,
                 "sl_installed_catalogues": catalogues}
    text = '#include "sandbox/programs.h"\n' + "".join(
        f"const char {constant}[] = {json.dumps(value, ensure_ascii=False)};\n"
        for constant, value in constants.items())
    out = pathlib.Path(name)
    if not out.exists() or out.read_text("utf-8") != text:
        out.write_text(text, "utf-8")


if __name__ == "__main__":
    main()
