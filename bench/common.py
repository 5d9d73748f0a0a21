# SPDX-License-Identifier: GPL-3.0-or-later
"""What the benches have in common: a process and what it cost, cards to measure with, and memory
that is there when somebody writes to it."""
import contextlib
import itertools
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import threading
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import NamedTuple

MIB = 1 << 20


class Cost(NamedTuple):
    """Of one process and those that it waited for."""
    seconds: float  # on the clock
    peak: float     # MiB of memory
    cores: float    # seconds of all cores
    own: float      # of them, its own: not the kernel's, which the state of memory moves
    read: int       # bytes, lists of folders not counted
    said: str       # on its standard output


def scrubbed(home: str | os.PathLike[str] = "/nonexistent") -> dict[str, str]:
    """No proxy, no certificates, no home of anybody's."""
    return {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL": "C.UTF-8", "HOME": str(home)}


def timed(argv: Sequence[object], env: Mapping[str, str] | None = None,
          good: Sequence[int] = (0,), at: pathlib.Path | None = None, typed: str = "") -> Cost:
    """Runs it to its end, with `typed` as its input. Its counters are read before it is reaped."""
    words = [str(word) for word in argv]
    with (tempfile.TemporaryFile("w+") as said, tempfile.TemporaryFile("w+") as trouble,
          tempfile.TemporaryFile("w+") as given):
        given.write(typed)
        given.seek(0)
        begin = time.monotonic()
        child = subprocess.Popen(words, env=env or scrubbed(), cwd=at, stdin=given,
                                 stdout=said, stderr=trouble)
        os.waitid(os.P_PID, child.pid, os.WEXITED | os.WNOWAIT)
        seconds = time.monotonic() - begin
        counts = pathlib.Path(f"/proc/{child.pid}/io").read_text("ascii").split()
        _, status, use = os.wait4(child.pid, 0)
        child.returncode = os.waitstatus_to_exitcode(status)
        said.seek(0)
        trouble.seek(0)
        text = said.read()
        if child.returncode not in good:
            sys.exit(f"{' '.join(words[:8])} left with {child.returncode}:\n"
                     f"{text[-2000:]}{trouble.read()[-2000:]}")
    return Cost(seconds, use.ru_maxrss / 1024, use.ru_utime + use.ru_stime, use.ru_utime,
                int(counts[counts.index("rchar:") + 1]), text)


def beside_work(job: Callable[[], Cost], cores: float) -> Cost:
    """The job, while all cores compute for so many seconds together; until both are done. Where a
    disk is a program on the same cores, as in a virtual machine, neither hides behind the other."""
    count = os.cpu_count() or 1
    spin = f"import time\nwhile time.process_time() < {cores / count}: sum(range(20000))"
    begin = time.monotonic()
    busy = [subprocess.Popen([sys.executable, "-c", spin]) for _ in range(count)]
    cost = job()
    for one in busy:
        one.wait()
    return cost._replace(seconds=time.monotonic() - begin)


def fill(path: pathlib.Path, size: int, source: str = "/dev/urandom") -> None:
    """A file of that many bytes, and the folders that lead to it."""
    path.parent.mkdir(parents=True, exist_ok=True)
    with open(source, "rb") as given, open(path, "wb") as out:
        while size > 0:
            size -= out.write(given.read(min(size, 16 * MIB)))


def make_card(card: pathlib.Path, mib: int) -> None:
    """Incompressible clips of 256 MiB, as a camera leaves them."""
    for number in range((mib + 255) // 256):
        fill(card / "XDROOT" / "Clip" / f"A001C{number + 1:03}.MXF",
             min(256, mib - number * 256) * MIB)


@contextlib.contextmanager
def held_memory(tmpfs: pathlib.Path, mib: int) -> Iterator[None]:
    """Whoever writes so much there meanwhile finds memory that was in use a moment ago. A virtual
    machine gives free memory back to its host within two seconds, and the first writing to it again
    costs seconds a GiB, whoever does it. So it is held, and given up as it is needed: on each
    core in turn, for what is freed on one is not found by another."""
    held, done = tmpfs / "held", threading.Event()
    fill(held, mib * MIB, "/dev/zero")
    wanted = shutil.disk_usage(tmpfs).free + 128 * MIB

    def give_way() -> None:
        for core in itertools.cycle(os.sched_getaffinity(0)):
            os.sched_setaffinity(0, [core])  # this thread
            lacking = wanted - shutil.disk_usage(tmpfs).free
            if lacking > 0:
                os.truncate(held, max(held.stat().st_size - lacking, 0) // (2 * MIB) * 2 * MIB)
            if done.wait(0.02):
                return

    giver = threading.Thread(target=give_way)
    giver.start()
    try:
        yield
    finally:
        done.set()
        giver.join()
        held.unlink()
