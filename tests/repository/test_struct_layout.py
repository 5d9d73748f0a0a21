#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every member of a public struct has the offset and the size that it had in the last release.

A struct may grow at its end, unless another struct embeds it.
usage: test_struct_layout.py SOURCE-FOLDER        Prints TAP.
"""
import json
import pathlib
import shutil
import subprocess
import sys
import tempfile

RELEASE = "b0c5f614"


def output(*command, **options):
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, **options).stdout


def members_of(include):
    """(struct, member) for each member of a named struct."""
    tags = output("ctags", "-R", "--language-force=C", "--kinds-C=m", "--output-format=json",
                  "-f", "-", include)
    return sorted({(tag["scope"], tag["name"]) for tag in map(json.loads, tags.splitlines())
                   if tag.get("scopeKind") == "struct" and "::" not in tag["scope"]})


def layout(include, members, work):
    """One line for each member, with its offset and size."""
    lines = ["#include <stddef.h>", "#include <stdio.h>",
             *(f'#include "{header}"' for header in sorted(include.rglob("*.h"))),
             "int main(void) {",
             *(f'printf("{s}.{m} at %zu, %zu bytes\\n", offsetof(struct {s}, {m}), '
               f"sizeof ((struct {s} *)0)->{m});" for s, m in members), "}"]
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
