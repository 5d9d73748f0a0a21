#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""page/sheet.py converts the Markdown that it knows, and refuses all other. Prints TAP."""
import pathlib
import sys
import tempfile

sys.dont_write_bytecode = True
sys.path.append(str(pathlib.Path(__file__).resolve().parents[2] / "page"))
import sheet  # noqa: E402

CONVERTED = {
    "a **b `<c>`**\n*d*": [["p", "a ", ["b", "b ", ["samp", "<c>"]], " ", ["i", "d"]]],
    "## a\n\n1. b\n   c\n2. d": [["h2", "a"], ["ol", ["li", "b c"], ["li", "d"]]],
    "| a |\n|---|\n| b |": [["table", ["thead", ["tr", ["th", "a"]]],
                             ["tbody", ["tr", ["td", "b"]]]]],
    "[a](b.md) ·\n[c](d.md)\n\n- e": [["ul", ["li", "e"]]],
}
REFUSED = ["### a", "# a", "## a\nb", "a\n===", "---", "> a", "```\na\n```", "    a", "a  \nb",
           "<b>a</b>", "a &amp; b", "a \\* b", "_a_", "~~a~~", "**a", "**a **", "`a",
           "see [a](b.md)", "![a](b.png)", "* a", "a\n- b", "- a\n  - b", "2. a", "1. a\n3. b",
           "1. a\n\n   b", "| a |\n| b |", "| a |\n|---|\n| b | c |", "| a |\n|---|\nb"]


def blocks(text):
    """None if the build would end."""
    with tempfile.TemporaryDirectory() as folder:
        file = pathlib.Path(folder, "sheet.md")
        file.write_text(f"# Title\n\n{text}\n", "utf-8")
        try:
            return sheet.convert(file)["blocks"]
        except SystemExit:
            return None


def main():
    cases = {"converts_what_it_knows": [one for one in CONVERTED if blocks(one) != CONVERTED[one]],
             "refuses_all_other": [one for one in REFUSED if blocks(one) is not None]}
    for number, (name, faults) in enumerate(cases.items(), 1):
        for fault in faults:
            print("#", ascii(fault), "became", ascii(blocks(fault)))
        print(f"{'not ok' if faults else 'ok'} {number} - sheet_markdown__{name}")
    print(f"1..{len(cases)}")
    return any(cases.values())


sys.exit(main())
