#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every C file is laid out as clang-format with the .clang-format of this tree lays it out.

usage: check_format.py [SOURCE-FOLDER]
"""
import concurrent.futures
import os
import re
import subprocess

import c_text


FINDING = re.compile(r"^(.*?):(\d+):\d+: error: ", re.M)
AT_ONCE = 100  # files for one clang-format: starting it takes longer than a file does


def misfits(top, files):
    """The first line of each file that would change."""
    done = subprocess.run(["clang-format", "--dry-run", "-Werror", *files], cwd=top,
                          capture_output=True, text=True)
    first = {}
    for name, line in FINDING.findall(done.stderr):
        first.setdefault(name, line)
    if done.returncode != 0 and not first:
        return [f"clang-format ended with {done.returncode}\n{done.stderr}"]
    return [f"{name}:{line}: run: clang-format -i {name}" for name, line in first.items()]


def main():
    top = c_text.root()
    files = [str(path.relative_to(top))
             for path in c_text.sources(top, "src", "include", "page", "windows", "tests",
                                        "bench")]
    some = [files[i:i + AT_ONCE] for i in range(0, len(files), AT_ONCE)]
    with concurrent.futures.ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
        bad = [text for texts in pool.map(lambda part: misfits(top, part), some) for text in texts]
    c_text.verdict(bad, f"{len(files)} files, all laid out alike")


main()
