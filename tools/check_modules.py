#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every #include under src/ is allowed by tools/modules.txt, and ARCHITECTURE.md lists the same
modules in the same order. The table of systems has no stale row, and meson has just the files
that it gives to Linux. Outside tests/, the linker's --wrap replaces none of our own functions.

usage: check_modules.py [SOURCE-FOLDER]
"""
import pathlib
import re

import c_text
from module_table import TABLE, ModuleTable

INCLUDE = re.compile(r'\s*#\s*include\s*([<"])([^>"]+)')
WRAPPER = re.compile(r"\b__(?:wrap|real)_(\w+)")


class Rules:
    """The first table in tools/modules.txt."""

    def __init__(self, rows: list[list[str]]) -> None:
        self.module_in: dict[str, str] = {}      # folder under src/ -> module
        self.may_use: dict[str, set[str]] = {}
        self.owners: dict[str, list[str]] = {}   # library header, or its folder -> modules
        self.faults: list[str] = []
        for folder, uses, headers in rows:
            module = self.module_in[folder] = folder.split("/")[-1]
            self.faults += [f"tools/modules.txt: {module} uses {other}, which is not above it"
                            for other in uses.split() if other not in self.may_use]
            self.may_use[module] = {module, *uses.split()}
            for header in headers.split():
                self.owners.setdefault(header, []).append(module)

    def violation(self, module: str, quote: str, header: str) -> str:
        """Why the module may not include this header; empty if it may."""
        target = header.split("/")[0]
        if quote == '"' and header != "safelight.h" and target not in self.may_use[module]:
            return f'{module}/ may not use "{header}"'
        if quote == '"' and header.endswith("/internal.h") and target != module:
            return f'"{header}" is for {target}/ only'
        for known, owners in self.owners.items():
            matches = header == known or (known.endswith("/") and header.startswith(known))
            if matches and module not in owners:
                return f"<{header}> may be included in {'/ and '.join(owners)}/ only"
        return ""


def meson_mismatches(top: pathlib.Path, table: ModuleTable) -> list[str]:
    """Compares Linux's files with each meson.build. The top one names those of executables."""
    def build_text(folder: pathlib.Path) -> str:
        return "".join(path.read_text("utf-8") for path in folder.glob("meson.build"))

    executables, faults = build_text(top), []
    for file in sorted(table.c_files(pathlib.Path("src"))):
        systems = table.systems_of(file)
        in_module = f"'{file.name}'" in build_text(top / file.parent)
        in_executable = f"'{file}'" in executables or f"'{file.name}'" in executables
        if "linux" in systems and not in_module and not in_executable:
            faults.append(f"{file}: it is for linux in {TABLE}, but no meson.build names it")
        if "linux" not in systems and (in_module or in_executable):
            faults.append(f"{file}: it is not for linux in {TABLE}, but a meson.build names it")
    return faults


def wrapped_own_functions(top: pathlib.Path) -> list[str]:
    """Nothing at a call shows that the linker redirects it, so only libraries may be wrapped."""
    texts = {path.relative_to(top): path.read_text("utf-8")
             for path in c_text.sources(top, "src", "windows", "page")}
    wrapped = {(path, name) for path, text in texts.items() if WRAPPER.search(text)
               for name in WRAPPER.findall(c_text.without_comments(text, keep_strings=True))}
    defined = {name for path, text in texts.items() if path.parts[0] == "src"
               for name in re.findall(r"^(?!static)\w[\w *]*?\b(\w+)\(", text, re.M)}
    return [f"{path}: wraps our own {name}(); define it for each system in tools/modules.txt"
            for path, name in sorted(wrapped) if name.startswith("sl_") or name in defined]


def main() -> None:
    """Check the tables, every include, and then the table in ARCHITECTURE.md."""
    top = c_text.root()
    table = ModuleTable(top)
    rules = Rules(table.modules)
    faults = rules.faults + table.faults + meson_mismatches(top, table) + wrapped_own_functions(top)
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
