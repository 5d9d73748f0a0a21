#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The picture of a terminal has every line that was printed, letter for letter. Prints TAP.

usage: test_terminal_picture.py SOURCE-FOLDER
"""
import pathlib
import subprocess
import sys
import tempfile
import xml.etree.ElementTree as xml

TOOL = pathlib.Path(sys.argv[1]) / "tools/make_terminal.py"
PRINTED = "before\nAna & Bo <ask>\n  ana$ say \"it\"\n      goes on\n\n    کارت: 1 > 0\n"
TEXT = "{http://www.w3.org/2000/svg}text"


def drawn(printed: str, *first: str) -> tuple[int, list[xml.Element]]:
    """How the tool ended, and the lines of its picture."""
    with tempfile.TemporaryDirectory() as folder:
        out = pathlib.Path(folder, "out.svg")
        done = subprocess.run([TOOL, out, *first], input=printed, capture_output=True, text=True,
                              check=False)
        return done.returncode, list(xml.parse(out).iter(TEXT)) if out.exists() else []


def main() -> int:
    """Each test, and whether it holds."""
    code, lines = drawn(PRINTED, "Ana")
    heights = [int(line.get("y", "0")) for line in lines]
    tests = {
        "terminal__has_each_line_from_the_first_on": code == 0 and [
            line.text for line in lines] == [s.strip() for s in PRINTED.splitlines()[1:] if s],
        "terminal__leaves_room_for_an_empty_line":
            heights[3] - heights[2] == 2 * (heights[2] - heights[1]) > 0,
        "terminal__goes_on_in_the_colour_of_a_line_that_was_folded":
            lines[1].get("fill") == lines[2].get("fill") != lines[3].get("fill"),
        "terminal__draws_all_where_no_first_line_is_named": len(drawn(PRINTED)[1]) == 5,
        "terminal__refuses_what_was_never_printed": drawn(PRINTED, "Cy") == (1, []),
        "terminal__refuses_silence": drawn("") == (1, []),
        "terminal__refuses_colours": drawn("\33[1mAna\33[0m\n") == (1, []),
    }
    for number, (name, holds) in enumerate(tests.items(), 1):
        print(f"{'ok' if holds else 'not ok'} {number} - {name}")
    print(f"1..{len(tests)}")
    return 0 if all(tests.values()) else 1


sys.exit(main())
