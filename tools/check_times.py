#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures each job's processor time, and prints each suite's use beside its share in
tests/README.md. This is a report, and fails nothing: times differ between machines.

usage: check_times.py TIMES.tsv
"""
import collections
import contextlib
import csv
import ctypes
import dataclasses
import os
import pathlib
import re
import sys
from typing import Collection

TOP = pathlib.Path(__file__).resolve().parents[1]
PR_SET_CHILD_SUBREAPER = 36


@dataclasses.dataclass
class JobTime:
    job: str
    build: str
    suite: str
    seconds: float = 0
    processor: float = 0


class Times:
    """A browser does its work in processes that outlive their parent. They become our children, and
    are charged to the job whose session they are in."""

    def __init__(self) -> None:
        self.rows: list[JobTime] = []
        self.by_session: dict[int, JobTime] = {}
        ctypes.CDLL(None).prctl(PR_SET_CHILD_SUBREAPER, *map(ctypes.c_ulong, (1, 0, 0, 0)))

    def add(self, session: int, row: JobTime) -> None:
        self.rows.append(row)
        self.by_session[session] = row

    def reap_orphans(self, jobs: Collection[int]) -> None:
        """`jobs` are the children for which the caller waits itself."""
        with contextlib.suppress(ChildProcessError):
            while ((ended := os.waitid(os.P_ALL, 0, os.WEXITED | os.WNOHANG | os.WNOWAIT))
                   and ended.si_pid not in jobs):
                row = self.by_session.get(os.getsid(ended.si_pid))
                _, _, usage = os.wait4(ended.si_pid, 0)
                if row:
                    row.processor += usage.ru_utime + usage.ru_stime

    def write(self, path: pathlib.Path) -> None:
        path.write_text("".join(["seconds\tprocessor seconds\tjob\tbuild\tsuite\n", *(
            f"{row.seconds:.1f}\t{row.processor:.1f}\t{row.job}\t{row.build}\t{row.suite}\n"
            for row in self.rows)]), "utf-8")


def processor_seconds() -> float:
    """Of all children that have ended."""
    times = os.times()
    return times.children_user + times.children_system


def read_times(path: pathlib.Path) -> list[dict[str, str]]:
    """The rows of a times.tsv, which has one for each job."""
    with path.open(encoding="utf-8", newline="") as file:
        return list(csv.DictReader(file, delimiter="\t"))


def read_shares() -> dict[str, float]:
    """Processor minutes by suite, from the table of suites."""
    section = (TOP / "tests/README.md").read_text("utf-8").partition("\n## Suites\n")[2]
    rows = re.findall(r"^\| `(\w+)` \| ([\d.]+) \|", section.partition("\n#")[0], re.M)
    return {suite: float(minutes) for suite, minutes in rows}


def report_shares(times: pathlib.Path) -> str:
    shares = read_shares()
    used: dict[str, float] = collections.defaultdict(float)
    for row in read_times(times):
        used[row["suite"]] += float(row["processor seconds"]) / 60
    rows = [(suite, used[suite], shares.get(suite, 0)) for suite in {**shares, **used}
            if suite in used]
    rows.append(("in all", sum(used.values()), sum(share for _, _, share in rows)))
    return "\n".join(["processor minutes   used  share", *(
        f"  {suite:<15} {minutes:6.1f} {share:6.1f}" + "  over" * (round(minutes, 1) > share)
        for suite, minutes, share in rows)])


if __name__ == "__main__":
    print(report_shares(pathlib.Path(sys.argv[1])))
