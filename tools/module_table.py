#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the two tables of tools/modules.txt. As a program, prints the C files of one system.

usage: module_table.py linux|windows|app
"""
import pathlib
import sys

TABLE = "tools/modules.txt"
SYSTEMS = ("linux", "windows", "app")


def split_rows(text: str) -> list[list[str]]:
    """The three columns of each row. A malformed row ends the program."""
    rows = [[column.strip() for column in line.split("|")] for line in text.splitlines()
            if line.strip() and not line.startswith("#")]
    for row in rows:
        if len(row) != 3:
            sys.exit(f"{TABLE}: the row of {row[0]} does not have three columns")
    return rows


class ModuleTable:
    """The rows of the modules, the systems of each file, and the faults in the second table."""

    def __init__(self, top: pathlib.Path) -> None:
        modules, _, systems = (top / TABLE).read_text("utf-8").partition("\n[systems]\n")
        self.top = top
        self.modules = split_rows(modules)
        self.systems: dict[pathlib.Path, set[str]] = {}  # by file or folder
        self.faults: list[str] = []
        for folder, names, files in split_rows(systems):
            for file in files.split() or [""]:
                self.add(pathlib.Path(folder, file), set(names.split()))
        self.faults += [f"{TABLE}: {path} has the same systems without its row"
                        for path, names in self.systems.items()
                        if names == self.systems_of(path.parent)]

    def add(self, path: pathlib.Path, names: set[str]) -> None:
        """Records the systems of one file or folder."""
        problems = [f"has the unknown system '{name}'" for name in sorted(names - set(SYSTEMS))]
        if not names:
            problems.append("has no system")
        if path in self.systems:
            problems.append("is listed twice")
        if not self.c_files(path):
            problems.append("matches no C file")
        self.faults += [f"{TABLE}: {path} {problem}" for problem in problems]
        self.systems[path] = names

    def c_files(self, path: pathlib.Path) -> list[pathlib.Path]:
        """The C file at this path, or the C files below it."""
        found = [self.top / path] if path.suffix == ".c" else (self.top / path).rglob("*.c")
        return [file.relative_to(self.top) for file in found if file.is_file()]

    def systems_of(self, path: pathlib.Path) -> set[str]:
        """The systems in the most specific row that covers this path."""
        return next((self.systems[row] for row in (path, *path.parents) if row in self.systems),
                    set())

    def sources(self, system: str) -> list[str]:
        """The C files that a system compiles, sorted."""
        return sorted({str(file) for path in self.systems for file in self.c_files(path)
                       if system in self.systems_of(file)})


def main() -> None:
    """A faulty table stops the build that asks for its files."""
    if len(sys.argv) != 2 or sys.argv[1] not in SYSTEMS:
        sys.exit(__doc__)
    table = ModuleTable(pathlib.Path(__file__).resolve().parents[1])
    if table.faults:
        sys.exit("\n".join(table.faults))
    print("\n".join(table.sources(sys.argv[1])))


if __name__ == "__main__":
    main()
