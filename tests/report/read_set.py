#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check that the four formats of a report of several rolls agree, and that an expression holds.

usage: read_set.py NAME.json EXPRESSION   (it may use `report`, `totals`, and `rolls` by path)
"""
import csv
import html
import json
import pathlib
import subprocess
import sys

path = pathlib.Path(sys.argv[1])
report = json.loads(path.read_bytes())
totals = report["totals"]
rolls = {roll["path"]: roll for roll in report["rolls"]}
overview, *sections = path.with_suffix(".html").read_text("utf-8").split("<article")
with path.with_suffix(".csv").open(encoding="utf-8-sig", newline="") as file:
    table = list(csv.DictReader(file))

assert len(rolls) == len(sections) == totals["rolls"]
assert ("report is incomplete" in overview) != report["complete"]
assert totals == {row["type"].removeprefix("total_"): int(row["name"])
                  for row in table if row["type"].startswith("total_")}
for (name, roll), section in zip(rolls.items(), sections):
    rows = [row for row in table if row["roll"] == name.replace(";", r"\x3b")]
    values = {row["type"]: row["name"] for row in rows}
    hashes = [entry["sha256"] for entry in roll.get("entries", []) if entry["type"] == "file"]
    assert hashes == [row["sha256"] for row in rows if row["type"] == "file"]
    assert all(values.get(key) == roll.get(key) for key in ("path", "problem", "verdict_line"))
    assert all(text in section for text in hashes) and "<script" not in section
    for text in (roll["verdict_line"], roll.get("why", "")):
        assert text in html.unescape(overview) and text in html.unescape(section), text
subprocess.run([sys.executable, pathlib.Path(__file__).with_name("read_workbook.py"),
                path.with_suffix("")], check=True)
assert eval(f"({sys.argv[2]})"), (totals, {n: r.get("why") for n, r in rolls.items()})
