#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every #include under src/ is allowed by tools/modules.txt, and ARCHITECTURE.md lists the same
modules in the same order.

usage: check_modules.py [SOURCE-FOLDER]
"""
import pathlib
import re

import c_text

INCLUDE = re.compile(r'\s*#\s*include\s*([<"])([^>"]+)')


class Rules:
    """The table in tools/modules.txt."""

    def __init__(self, top: pathlib.Path) -> None:
        self.module_in: dict[str, str] = {}      # folder under src/ -> module
        self.may_use: dict[str, set[str]] = {}
        self.owners: dict[str, str] = {}         # library header, or its folder -> module
        self.faults: list[str] = []
        for line in (top / "tools/modules.txt").read_text("utf-8").splitlines():
            if not line.strip() or line.startswith("#"):
                continue
            folder, uses, headers = (column.strip() for column in line.split("|"))
            module = self.module_in[folder] = folder.split("/")[-1]
            self.faults += [f"tools/modules.txt: {module} uses {other}, which is not above it"
                            for other in uses.split() if other not in self.may_use]
            self.may_use[module] = {module, *uses.split()}
            self.owners |= {header: module for header in headers.split()}

    def violation(self, module: str, quote: str, header: str) -> str:
        """Why the module may not include this header; empty if it may."""
        target = header.split("/")[0]
        if quote == '"' and header != "safelight.h" and target not in self.may_use[module]:
            return f'{module}/ may not use "{header}"'
        if quote == '"' and header.endswith("/internal.h") and target != module:
            return f'"{header}" is for {target}/ only'
        for known, owner in self.owners.items():
            matches = header == known or (known.endswith("/") and header.startswith(known))
            if matches and owner != module:
                return f"<{header}> may be included in {owner}/ only"
        return ""


def main() -> None:
    """Check every include, then the table in ARCHITECTURE.md."""
    top = c_text.root()
    rules = Rules(top)
    faults = rules.faults
    for path in c_text.sources(top, "src"):
        where, folder = path.relative_to(top), str(path.parent.relative_to(top / "src"))
        if folder not in rules.module_in:
            faults.append(f"{where}: {folder}/ is not in tools/modules.txt")
            continue
        for number, text in enumerate(path.read_text("utf-8").splitlines(), 1):
            found = INCLUDE.match(text)
            if found and (why := rules.violation(rules.module_in[folder], found[1], found[2])):
                faults.append(f"{where}:{number}: {why}")
    page = top / "ARCHITECTURE.md"
    if page.exists():
        shown = re.findall(r"^\| `(\w+)/` \|", page.read_text("utf-8"), re.M)
        if shown != list(rules.may_use):
            faults.append(f"ARCHITECTURE.md: its table has {' '.join(shown)}; "
                          f"tools/modules.txt has {' '.join(rules.may_use)}")
    c_text.verdict(faults, f"{len(rules.may_use)} modules, every include allowed")


main()
