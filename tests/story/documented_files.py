# SPDX-License-Identifier: GPL-3.0-or-later
"""Names each file in a key folder that no table of docs/format/home.md lists, and then fails.

usage: documented_files.py FOLDER PLANTED   PLANTED matches the paths that the story itself made
"""
import os
import pathlib
import re
import sys

PAGE = pathlib.Path(__file__).resolve().parents[2] / "docs/format/home.md"
PRODUCTION = r"(productions/[^/]+|kits/[0-9a-f]{32})/"
TABLE = re.compile(r"^\| in (the key folder|the production's folder|`\w+/`) \|.*\n((?:\|.*\n)+)",
                   re.M)


def documented_paths():
    patterns = [PRODUCTION + r".+/t/[^/]+"]
    for place, rows in TABLE.findall(PAGE.read_text("utf-8")):
        prefix = ("" if place == "the key folder" else
                  PRODUCTION + (place.strip("`") if "`" in place else ""))
        patterns += [prefix + re.sub("[A-Z]+", "[0-9a-f]+",
                                     re.escape(path).replace("ALIAS", "[^/]+"))
                     for row in rows.splitlines()
                     for path in re.findall("`([^`]+)`", row.split("|")[1])]
    return re.compile("|".join(patterns))


def files_in_key_folders(top):
    for folder, folders, _ in os.walk(top):
        if {"productions", "kits"} & set(folders):
            for below, _, names in os.walk(folder):
                yield from ((folder, os.path.relpath(os.path.join(below, name), folder))
                            for name in names)
            folders.clear()


if __name__ == "__main__":
    known = documented_paths()
    sys.exit("\n".join(f"not documented: {path} in {folder}"
                       for folder, path in files_in_key_folders(sys.argv[1])
                       if not known.fullmatch(path) and not re.fullmatch(sys.argv[2], path)) or 0)
