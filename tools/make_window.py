#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write the page of `safelight web` as C, for src/programs/web/: page/window/ in one text, with its
sentences in every language, and the policy by which only this script and this style run. The output
is written only when it changes.

usage: make_window.py OUT.c
"""
import base64
import html
import json
import pathlib
import re
import sys
import tempfile

TOP = pathlib.Path(__file__).resolve().parents[1]
sys.dont_write_bytecode = True
sys.path.append(str(TOP / "page"))
import make  # noqa: E402
import sheet  # noqa: E402
from make_page import literal  # noqa: E402

PAGE = make.Page("window", "", "window/main.ts", "style/safelight.css", [])


def main() -> None:
    """The page, and its policy."""
    script, style = make.bundle(PAGE.script), make.bundle(PAGE.style)
    with tempfile.TemporaryDirectory() as work:
        words = make.catalogue(PAGE, TOP / "po", pathlib.Path(work))
    pieces = {
        "script": script, "style": style, "sheets": sheet.as_json(),
        "icon": base64.b64encode((TOP / "data/desktop/safelight.svg").read_bytes()).decode(),
        "catalogue": json.dumps(words, ensure_ascii=False, sort_keys=True).replace("<", "\\u003c"),
    }
    page = make.SENTENCE.sub(lambda found: html.escape(found[1]), make.read("window/window.html"))
    page = re.sub(r"@(\w+)@", lambda found: pieces[found[1]], page)
    policy = (f"default-src 'none'; script-src {make.policy_hash(script)}; "
              f"style-src {make.policy_hash(style)}; connect-src 'self'; media-src 'self'; "
              "img-src data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
              "require-trusted-types-for 'script'")
    text = '#include "web/internal.h"\n'
    for name, piece in (("web_page", page), ("web_page_policy", policy)):
        text += f"\nconst char {name}[] =\n{literal(piece.encode())};\n"
    out = pathlib.Path(sys.argv[1])
    if not out.exists() or out.read_text("ascii") != text:
        out.write_text(text, "ascii")


main()
