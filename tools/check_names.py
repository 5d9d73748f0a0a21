#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuses C names that contain a retired word, and says which standard term to use instead.

include/ and the files of tools/older.txt keep their names, and other files may use public names.

usage: check_names.py [SOURCE-FOLDER]
"""
import functools
import pathlib
import re

import c_text

FOLDERS = ("src", "windows", "page", "tests", "bench", "tools")
# A plural in -s is refused too.
RETIRED = {
    "aside": "spill",
    "cage": "sandbox",
    "caged": "sandboxed",
    "crew": "threads",
    "deed": "body",
    "drawer": "secret_dir",
    "ears": "callbacks",
    "errand": "job",
    "founding": "setup_entry",
    "gate": "mutex",
    "gather": "fetcher, or collect",
    "journal_sound": "journal_status",
    "journey": "offload_card",
    "lane": "keeper_queue",
    "latch": "spinlock",
    "latches": "spinlocks",
    "least": "min",
    "most": "max",
    "pager_sound": "pager_status",
    "patience": "timeout",
    "pen": "writer",
    "roster": "name_index",
    "scribe": "entry_writer",
    "seat": "keeper_slot",
    "sending": "uploader",
    "shelf": "filestore",
    "shelves": "filestores",
    "sl_have": "sl_check_alloc",
    "sl_places": "sl_hash_index",
    "slip": "stored_entry",
    "telling": "testimony",
}
ORDINARY_USES = ("at_least", "at_most", "int_least", "uint_least")

NAME = re.compile(r"(\.|->)?\b([A-Za-z_]\w*)")
WORD = re.compile(r"[A-Z]?[a-z]+|[A-Z]+(?![a-z])")
RETIRED_WORD = re.compile(f"_({'|'.join(RETIRED)})s?_")


@functools.cache
def find_retired_word(name: str) -> str | None:
    """Returns the first retired word of a name. Only whole words count: "open" has no "pen"."""
    words = "_" + "_".join(WORD.findall(name)).lower() + "_"
    for phrase in ORDINARY_USES:
        words = words.replace(f"_{phrase}_", "_")
    match = RETIRED_WORD.search(words)
    return match[1] if match else None


def read_code(path: pathlib.Path) -> str:
    """Returns a C file without its comments and strings."""
    return str(c_text.without_comments(path.read_text("utf-8")))


def check_file(top: pathlib.Path, path: pathlib.Path, public: set[str]) -> list[str]:
    """Returns one message for each refused name of a file."""
    code = read_code(path)
    messages: dict[str, str] = {}
    for match in NAME.finditer(code):
        member_access, name = match.groups()
        word = find_retired_word(name)
        # A public member called `most` does not excuse a new variable of that name.
        is_public = name in public and (member_access or name.lower().startswith("sl_"))
        if word and not is_public and name not in messages:
            line = code.count("\n", 0, match.start()) + 1
            messages[name] = (f"{path.relative_to(top)}:{line}: '{name}' has the retired word "
                              f"'{word}': use {RETIRED[word]}")
    return list(messages.values())


def main() -> None:
    """Checks every C file that is not exempt."""
    top = c_text.root()
    older = c_text.older(top)
    public = {name for path in c_text.sources(top, "include")
              for _, name in NAME.findall(read_code(path))}
    files = [path for path in c_text.sources(top, *FOLDERS)
             if str(path.relative_to(top)) not in older]
    c_text.verdict([message for path in files for message in check_file(top, path, public)],
                   f"{len(files)} files, and no name with a retired word")


main()
