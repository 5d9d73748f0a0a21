# SPDX-License-Identifier: GPL-3.0-or-later
"""Looks at the descendants of a command, through /proc."""
import contextlib
import os
import re
from pathlib import Path

from harness import wait_until
from network import connections

GONE = (FileNotFoundError, ProcessLookupError)


def status(pid):
    """Empty if the process is gone."""
    with contextlib.suppress(*GONE):
        return dict(re.findall(r"(\w+):\t(.*)", Path(f"/proc/{pid}/status").read_text()))
    return {}


def descendants(parent):
    children = [int(pid) for pid in os.listdir("/proc")
                if pid.isdigit() and status(pid).get("PPid") == str(parent)]
    return children + [pid for child in children for pid in descendants(child)]


def descriptors(pid):
    """Maps each number to its target."""
    found = {}
    with contextlib.suppress(*GONE):
        for link in Path(f"/proc/{pid}/fd").iterdir():
            with contextlib.suppress(*GONE):
                found[int(link.name)] = os.readlink(link)
    return found


def network_processes(command, ports):
    """The command's descendants that are connected to one of these ports. There must be one."""
    sockets = {f"socket:[{inode}]" for inode, port in connections().items() if port in ports}
    # The dialler and its workers hold a new connection for a moment.
    found = [pid for pid in descendants(command.process.pid)
             if sockets & set(descriptors(pid).values())
             and status(pid).get("Name") == "safelight-net"]
    assert found, f"no network process is connected to {ports}"
    return found


def parent(pid):
    return int(status(pid)["PPid"])


def send_signal(pids, number):
    for pid in pids:
        with contextlib.suppress(ProcessLookupError):
            os.kill(pid, number)


def wait_until_ended(pids):
    """Orphans become our children, because we are process 1. They stay as zombies."""
    wait_until(lambda: all(status(pid).get("State", "Z")[0] == "Z" for pid in pids),
               f"the processes {pids} have ended")


def memory(pid):
    """All that the process may have written, including pages that a core dump would omit."""
    pieces = []
    with open(f"/proc/{pid}/mem", "rb", 0) as file:
        for line in Path(f"/proc/{pid}/maps").read_text().splitlines():
            span, rights, _, _, inode = line.split()[:5]
            start, end = (int(address, 16) for address in span.split("-"))
            only_reserved = rights == "---p" and end - start > 1 << 20
            if ("w" in rights or inode == "0") and "[v" not in line and not only_reserved:
                with contextlib.suppress(OSError):  # it was unmapped meanwhile
                    pieces.append(os.pread(file.fileno(), end - start, start))
    return b"".join(pieces)
