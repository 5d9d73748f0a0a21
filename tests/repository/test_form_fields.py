#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A browser writes what stands in the fields of a page into its profile, to bring it back after a
crash: key files, cards, names, and where each chosen file lies. It leaves out fields with
autocomplete="off", so all of ours have it. Prints TAP.

usage: test_form_fields.py SOURCE-FOLDER
"""
import pathlib
import re
import sys

KEPT_BY_NONE = re.compile(r'type="(checkbox|radio|button)"')
pages = sorted(pathlib.Path(sys.argv[1], "page").glob("*/*.html"))
failed = 0
print(f"1..{len(pages)}")
for number, page in enumerate(pages, 1):
    fields = re.findall(r"<(?:textarea|input)\b[^>]*>", page.read_text(encoding="utf-8"))
    kept = [one for one in fields
            if 'autocomplete="off"' not in one and not KEPT_BY_NONE.search(one)]
    for one in kept:
        print("#", one)
    failed += bool(kept)
    print(f"{'not ok' if kept else 'ok'} {number} - {page.stem}__leaves_nothing_in_a_profile")
sys.exit(failed > 0)
