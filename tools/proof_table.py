# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads tests/proofs/decoders.txt, and compares it with the decoders that the source has."""
import dataclasses
import itertools
import pathlib
import re

import c_text

BASE = "src/common/base"
FORMAT = "src/storage/format"
TABLE = "tests/proofs/decoders.txt"
SIZE_MAX = 2**64 - 1
READER = re.compile(r"^sl_cur_|_(read|parse|decode)(_|$)")
WRITER = re.compile(r"^sl_writer_|_write(_|$)")
RAW_BYTES = re.compile(r"struct sl_(view|cur)\b|"
                       r"const (uint8_t|char|void|struct sl_(buf|stored_entry|mail_entry)) \*")


@dataclasses.dataclass
class Proof:
    """A row of the table that claims a proof."""
    name: str
    file: str
    accepts: int
    lengths: list[tuple[int, int]]  # the shortest and the longest input of each analysis


def find_decoders(top: pathlib.Path) -> dict[str, str]:
    """The file of each cursor function, and of each public function in format/ that may decode:
    it is named like a reader, leads to one, or takes raw bytes and is not named like a writer."""
    found = {}
    for path in [top / BASE / "bytes.c", *c_text.sources(top, FORMAT)]:
        file, text = str(path.relative_to(top)), c_text.without_comments(path.read_text("utf-8"))
        readers: set[str] = set()
        for line, name, body in c_text.functions(text):
            head = text.split("\n", line - 1)[-1].split("{")[0]
            if any(READER.search(called) or called in readers
                   for called in [name, *re.findall(r"(\w+)\(", body)]):
                readers.add(name)
            if head.startswith("static") and path.suffix == ".c":
                continue
            if file.startswith(BASE):
                if "sl_cur" in head:
                    found[name] = file
            elif (name in readers or RAW_BYTES.search(head)) and not WRITER.search(name):
                found[name] = file
    return found


def parse_lengths(text: str) -> list[tuple[int, int]]:
    """The table's opening comment gives the notation."""
    lengths = []
    for item in text.split():
        if ":" in item:
            bounds = [int(bound or SIZE_MAX + 1) for bound in item.split(":")]
        else:
            first, _, last = item.partition("-")
            bounds = list(range(int(first), int(last or first) + 2))
        if len(bounds) < 2 or bounds != sorted(set(bounds)):
            raise ValueError(f"'{item}' is not in ascending order")
        lengths += [(shortest, end - 1) for shortest, end in itertools.pairwise(bounds)]
    return lengths


def read_table(top: pathlib.Path) -> tuple[list[Proof], list[str]]:
    """The proofs that the table claims, and what is wrong with the table."""
    unlisted, proofs, bad = find_decoders(top), [], []
    for number, line in enumerate((top / TABLE).read_text("utf-8").splitlines(), 1):
        if not line.strip() or line.startswith("#"):
            continue
        try:
            name, accepts, rest = (cell.strip() for cell in line.split("|"))
            if name not in unlisted:
                raise ValueError(f"{name} is listed twice, or is no decoder in the source")
            file = unlisted.pop(name)
            if not rest:
                raise ValueError(f"{name} needs lengths, or a reason")
            if accepts != "no":
                proofs.append(Proof(name, file, int(accepts), parse_lengths(rest)))
        except ValueError as error:
            bad.append(f"{TABLE}:{number}: {error}")
    return proofs, bad + [f"{file}: {name} is not in {TABLE}: prove it, or give a reason there"
                          for name, file in unlisted.items()]
