#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Only src/jobs/verdict/ says "safe to format": nobody else writes a member called `safe`, or fills
in a verdict's sentence.

usage: check_verdict.py [SOURCE-FOLDER]
"""
import re

import c_text

WRITES = re.compile(r"(?:->|\.)\s*(safe|sentence)\s*(?:=(?!=)|[|&^]=)"
                    r"|\(\s*[\w.>-]+(?:->|\.)(sentence)\s*,\s*sizeof")


def main() -> None:
    """Look at every C file under src/."""
    top, bad = c_text.root(), []
    files = c_text.sources(top, "src")
    for path in files:
        where = path.relative_to(top)
        if path.parent.name == "verdict":
            continue
        text = c_text.without_comments(path.read_text("utf-8"))
        for match in WRITES.finditer(text):
            line = text.count("\n", 0, match.start()) + 1
            bad.append(f"{where}:{line}: '{match[1] or match[2]}' is written in verdict/ only: "
                       "fill struct sl_verdict_facts")
    c_text.verdict(bad, f"{len(files)} files, and one module that says \"safe to format\"")


main()
