#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read a report's workbook with the standard library alone: it must say what the CSV beside it
says, cell by cell, numbers as numbers and all else as text, and hold no formula.

usage: read_workbook.py NAME   (with NAME.xlsx and NAME.csv)
"""
import csv
import re
import sys
import xml.etree.ElementTree as xml
import zipfile

OF = "{http://schemas.openxmlformats.org/spreadsheetml/2006/main}"
NUMBERS = {"bytes": 1, "width": 1, "height": 1, "duration_ms": 86400000}


def value(cell: xml.Element, column: str) -> str:
    """As the CSV has it."""
    assert cell.find(f"{OF}f") is None, "a formula"
    text = "".join(cell.itertext())
    if cell.get("t") == "inlineStr":
        assert column not in NUMBERS, f"{text} is no number"
        return re.sub(r"_x([0-9A-F]{4})_", lambda code: chr(int(code[1], 16)), text)
    return str(round(float(text) * NUMBERS[column]))


def main() -> None:
    with open(sys.argv[1] + ".csv", encoding="utf-8-sig", newline="") as file:
        table = list(csv.reader(file))
    with zipfile.ZipFile(sys.argv[1] + ".xlsx") as book:
        parts = {name: xml.fromstring(book.read(name)) for name in book.namelist()}
    rows = list(parts["xl/worksheets/sheet1.xml"].iter(f"{OF}row"))
    assert len(rows) == len(table), (len(rows), len(table))
    assert [value(cell, "") for cell in rows[0]] == [c.removesuffix("_ms") for c in table[0]]
    for number, (row, want) in enumerate(zip(rows[1:], table[1:]), 2):
        have = [""] * len(want)
        for cell in row:
            column = ord(cell.attrib["r"][0]) - ord("A")
            assert cell.attrib["r"][1:] == str(number)
            have[column] = value(cell, table[0][column])
        assert have == want, (have, want)


main()
