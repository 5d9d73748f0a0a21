#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Shows that a change of names or comments changed no behaviour, by comparing two builds.

Build both trees without optimisation, debug information or assertions, which contain names:

    meson setup -Doptimization=0 -Ddebug=false -Db_ndebug=true BUILD && ninja -C BUILD

Each object must have the same code, data and relocations in both builds. Global symbols may be
renamed, but only one to one, so a call that reaches another function is a difference.
"""
import argparse
import pathlib
import re
import subprocess
import sys
from typing import NamedTuple

# A row of `objdump -t`: address, flags, section and size; then the name.
SYMBOL = re.compile(r"^([0-9a-f]{16} (.).{6} \S+\t[0-9a-f]{16}) (?:\.hidden )?(\S+)$", re.M)
RELOCATION = re.compile(r"^([0-9a-f]{16} R_\w+) +([\w.]+)(.*)$", re.M)


class Object(NamedTuple):
    """An object file, with its global names apart from everything else."""
    contents: str
    names: list[str]


def read_object(path: pathlib.Path) -> Object:
    """Reads a 64-bit ELF object. Relocations refer to symbols by number."""
    dump = subprocess.run(["objdump", "-t", "-r", "-s", path], capture_output=True, text=True,
                          check=True, env={"PATH": "/usr/bin", "LC_ALL": "C"}).stdout
    symbols = SYMBOL.findall(dump)
    numbers = {name: number for number, (_, _, name) in enumerate(symbols)}
    rows = [row for row, _, _ in symbols]
    rows += [f"{row} {numbers.get(name, name)}{addend}"
             for row, name, addend in RELOCATION.findall(dump)]
    return Object("\n".join(rows) + dump[dump.index("Contents of section"):],
                  [name for _, scope, name in symbols if scope != "l"])


def compare(before: dict[str, Object], after: dict[str, Object]) -> list[str]:
    """Returns the differences. The object of a renamed file is found by its contents."""
    differences = []
    added = {path: new for path, new in after.items() if path not in before}
    new_names: dict[str, str] = {}
    old_names: dict[str, str] = {}
    for path, old in before.items():
        moved_to = next((name for name in added if added[name].contents == old.contents), "")
        new = after.get(path) or added.pop(moved_to, None)
        if new is None or new.contents != old.contents:
            differences.append(f"{path}: " + ("code or data differs" if new else "is gone"))
            continue
        for old_name, new_name in zip(old.names, new.names, strict=True):
            if (new_names.setdefault(old_name, new_name) != new_name
                    or old_names.setdefault(new_name, old_name) != old_name):
                differences.append(f"{path}: {old_name} became {new_name}, but not everywhere")
    return differences + [f"{path}: is new" for path in added]


def main() -> int:
    """Prints each difference, and a count."""
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("builds", nargs=2, type=pathlib.Path, metavar="BUILD")
    before, after = ({str(path.relative_to(build)): read_object(path)
                      for path in sorted(build.rglob("*.o"))}
                     for build in parser.parse_args().builds)
    if not before or not after:
        parser.error("a build folder has no object files")
    differences = compare(before, after)
    print(*differences, f"{len(before)} objects, {len(differences)} differences", sep="\n")
    return bool(differences)


sys.exit(main())
