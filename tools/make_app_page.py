#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write C that embeds the app page (src/jobs/publish/app_page.h); an empty text if page/build has
made none. The assembler reads a copy of the page beside the output: as a C string, its megabytes
would compile slowly. The output is written only when it changes.

usage: make_app_page.py PAGE.html OUT.c      OUT.c is relative to where the compiler runs
"""
import hashlib
import pathlib
import sys


def main() -> None:
    """The hash in the comment makes the C change with the page."""
    source, out = map(pathlib.Path, sys.argv[1:])
    page, copy = source.read_bytes() if source.exists() else b"", out.with_suffix(".html")
    if b"\0" in page:
        sys.exit(f"{source}: this is not a page: run page/build again")
    text = (f"/* {hashlib.sha256(page).hexdigest()} */\n"
            '#ifdef __ELF__\n'
            '__asm__(".section .rodata\\n.hidden sl_app_page_text");\n'
            '#else\n'
            '__asm__(".section .rdata,\\"dr\\"");\n'
            '#endif\n'
            '__asm__(".globl sl_app_page_text\\n"\n'
            f'        "sl_app_page_text:\\n.incbin \\"{copy}\\"\\n.byte 0\\n.text");\n')
    if not copy.exists() or not out.exists() or out.read_text("utf-8") != text:
        copy.write_bytes(page)
        out.write_text(text, "utf-8")


main()
