# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads from Linux what a browser has used: processor time by thread, and the tab's memory."""
import contextlib
import os
import pathlib
import time
from typing import NamedTuple

import app

TICKS = os.sysconf("SC_CLK_TCK")


class Usage(NamedTuple):
    """Seconds, and MiB."""
    clock: float
    whole: float
    threads: dict[str, float]
    tab_peak: float

    @property
    def busiest(self) -> float:
        """Further cores cannot shorten the time of one thread."""
        return max(self.threads.values())

    def since(self, before: "Usage") -> "Usage":
        """What was used between two readings."""
        return Usage(self.clock - before.clock, self.whole - before.whole,
                     {name: seconds - before.threads.get(name, 0)
                      for name, seconds in self.threads.items()}, self.tab_peak)


def seconds_of(task: pathlib.Path) -> float:
    """Of a process or a thread in /proc."""
    fields = (task / "stat").read_text("utf-8").rsplit(")", 1)[1].split()
    return (int(fields[11]) + int(fields[12])) / TICKS


def usage_of(page: app.App) -> Usage:
    """A thread that has ended counts only in the whole."""
    session, page.session = page.session, ""
    processes = page.call("SystemInfo.getProcessInfo")["processInfo"]
    page.session = session
    whole, threads, peak = 0.0, {}, 0.0
    for process in processes:
        top = pathlib.Path(f"/proc/{process['id']}")
        with contextlib.suppress(OSError):
            whole += seconds_of(top)
            if process["type"] == "renderer":
                status = (top / "status").read_text("ascii").split()
                peak = max(peak, int(status[status.index("VmHWM:") + 1]) / 1024)
            for task in (top / "task").iterdir():
                with contextlib.suppress(OSError):
                    threads[task.name] = seconds_of(task)
    return Usage(time.monotonic(), whole, threads, peak)
