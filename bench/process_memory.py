#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs Safelight, and samples its memory together with that of its helper programs.

usage: process_memory.py COMMAND...
Prints the peak of the largest process in KiB, the peak of their sum, and the greatest number of
network processes. The processes share their libraries, so mapped files count only in the process
that has the most.
"""
import contextlib
import os
import pathlib
import subprocess
import sys
import time
from collections.abc import Sequence
from typing import NamedTuple


class Peak(NamedTuple):
    """The three printed figures."""
    largest_kib: int
    total_kib: int
    network_processes: int


def statuses(pid: str) -> list[dict[str, str]]:
    """/proc/PID/status of a running process, and then of its helper programs."""
    found = []
    with contextlib.suppress(OSError):  # any of them may end meanwhile
        lines = pathlib.Path(f"/proc/{pid}/status").read_text("utf-8").splitlines()
        found.append({words[0]: words[1] for words in map(str.split, lines) if len(words) > 1})
        for file in pathlib.Path(f"/proc/{pid}/task").glob("*/children"):
            for child in file.read_text("ascii").split():
                # Until its exec, a child shows the name and the memory of its parent.
                found += [one for one in statuses(child) if one["Name:"].startswith("safelight-")]
    return [status for status in found if "VmRSS:" in status]


def measure(command: Sequence[object]) -> Peak:
    """Ends this program if the command fails."""
    child = subprocess.Popen([str(argument) for argument in command], stdout=sys.stderr)
    total = count = 0
    while not (ended := os.wait4(child.pid, os.WNOHANG))[0]:
        if processes := statuses(str(child.pid)):
            own = sum(int(one["VmRSS:"]) - int(one["RssFile:"]) for one in processes)
            total = max(total, own + max(int(one["RssFile:"]) for one in processes))
            count = max(count, sum(one["Name:"] == "safelight-net" for one in processes))
        time.sleep(0.02)
    child.returncode = os.waitstatus_to_exitcode(ended[1])
    if child.returncode != 0:
        sys.exit(f"the command exited with {child.returncode}")
    return Peak(ended[2].ru_maxrss, max(total, ended[2].ru_maxrss), count)


if __name__ == "__main__":
    print(*measure(sys.argv[1:]))
