#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every member of a public struct has the position, type and size that it had in a release.

The C promise is for source, so a struct may grow at its end, also if another struct embeds it.
usage: test_struct_layout.py SOURCE-FOLDER        Prints TAP.
"""
import json
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

RELEASE = "b0c5f614"


def output(*command, **options):
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, **options).stdout


def members_of(include):
    """Maps (struct, member) to its position and type, for each member of a named struct."""
    tags = output("ctags", "-R", "--language-force=C", "--kinds-C=m", "--output-format=json",
                  "--sort=no", "-f", "-", include)
    members = {}
    for tag in map(json.loads, tags.splitlines()):
        if tag.get("scopeKind") == "struct" and "::" not in tag["scope"]:
            position = sum(struct == tag["scope"] for struct, _ in members)
            members[tag["scope"], tag["name"]] = position, re.sub(r"__anon\w+", "", tag["typeref"])
    return members


def layout(include, members, work):
    """One line for each member. Its size is in bytes, or in structs if it embeds named ones."""
    found = members_of(include)
    lines = ["#include <stdio.h>",
             *(f'#include "{header}"' for header in sorted(include.rglob("*.h"))),
             "int main(void) {"]
    for s, m in members:
        embedded = re.fullmatch(r"struct:(\w+)(\[.*\])?", found[s, m][1])
        unit = f"struct {embedded[1]}" if embedded else "char"
        lines.append(f'printf("{s}.{m} {found[s, m]}, size %zu\\n", '
                     f"sizeof ((struct {s} *)0)->{m} / sizeof({unit}));")
    lines.append("}")
    output("gcc", f"-I{include}", "-xc", "-", "-o", work / "print", input="\n".join(lines).encode())
    return output(work / "print").decode().splitlines()


def main():
    top = pathlib.Path(sys.argv[1])
    git = ["git", "-C", top, "-c", "safe.directory=*"]
    if not shutil.which("git") or subprocess.run([*git, "cat-file", "-e", RELEASE]).returncode:
        print("1..0 # SKIP this copy has no history")
        return 0
    with tempfile.TemporaryDirectory() as folder:
        work = pathlib.Path(folder)
        output("tar", "-x", "-C", work, input=output(*git, "archive", RELEASE, "include"))
        members = members_of(work / "include")
        then, now = (layout(root / "include", members, work) for root in (work, top))
    changed = [f"# was {old}; is {new}" for old, new in zip(then, now) if old != new]
    good = len(members) > 500 and not changed
    print("1..1", f"# {len(members)} members", *changed, sep="\n")
    print("ok" if good else "not ok", "1 - public_structs__keep_their_released_layout")
    return 0 if good else 1


sys.exit(main())
