# SPDX-License-Identifier: GPL-3.0-or-later
"""Copies the window's table of jobs (src/programs/web/job_table.c) into the app, so that a screen
runs the same command in both. page/app/job_table.ts reads it."""
import json
import pathlib
import re

SOURCE = pathlib.Path(__file__).resolve().parents[1] / "src/programs/web/job_table.c"
ROW = re.compile(r'\{\s*"([\w-]+)",\s*([\w\s|]+),\s*\{((?:\s*"[^"\\]*",?)+)\s*\}\s*\},')


def as_json() -> str:
    """Each job's flags and words, by its name."""
    table = SOURCE.read_text("utf-8").split("JOBS[] = {")[1].split("\n};")[0]
    table = re.sub(r"/\*.*?\*/", "", table, flags=re.S)
    if rest := ROW.sub("", table).strip():
        raise ValueError(f"{SOURCE.name}: this is not a row of the table: {rest}")
    return json.dumps({name: {"is": re.findall(r"WEB_(\w+)", flags),
                              "words": re.findall(r'"([^"]*)"', words)}
                       for name, flags, words in ROW.findall(table)})
