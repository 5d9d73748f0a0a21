# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a copy of the dialler beside stand_in.c, and speaks sandbox/dialler_protocol.h to it.
Each test script takes these two programs as its arguments."""
import contextlib
import os
import shutil
import socket
import struct
import subprocess
import sys
import tempfile
import time
import traceback
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path
from unittest import SkipTest

CONNECTION, AGENT, UNKNOWN_HOST = 1, 2, -1
PATIENCE = 25  # seconds; below SL_DIAL_MS_MAX, so that the dialler's own timeout passes no test
socket.setdefaulttimeout(PATIENCE)
cleanup = contextlib.ExitStack()  # closed after each case


def skip_if_sanitized() -> None:
    if os.environ.get("SANITIZER", "none") != "none":
        raise SkipTest("built with a sanitizer")


def wait_until(condition: Callable[[], object]) -> None:
    end = time.monotonic() + PATIENCE
    while not condition():
        assert time.monotonic() < end
        time.sleep(0.01)


def new_folder() -> Path:
    return Path(cleanup.enter_context(tempfile.TemporaryDirectory(dir="/var/tmp")))


def install() -> Path:
    folder = new_folder() / "lib"
    folder.mkdir()
    for name, argument in ("safelight-dial", 1), ("safelight-net", 2), ("safelight", 2):
        shutil.copy(sys.argv[argument], folder / name)
    return folder


def pair() -> tuple[socket.socket, socket.socket]:
    ours, theirs = socket.socketpair(type=socket.SOCK_SEQPACKET)
    theirs.setblocking(True)
    return cleanup.enter_context(ours), theirs


def receive(source: socket.socket) -> tuple[int, int]:
    """Returns a number, and the descriptor that came with it or -1."""
    data, fds, _, _ = socket.recv_fds(source, 8, 1)
    return struct.unpack("i", data)[0], fds[0] if fds else -1


def adopt(fd: int) -> socket.socket:
    return cleanup.enter_context(socket.socket(fileno=fd))


def has_ended(stream: socket.socket) -> bool:
    try:
        return stream.recv(100) == b""
    except ConnectionResetError:
        return True


def listen(host: str = "127.0.0.1", port: int = 0, backlog: int = 64) -> socket.socket:
    family = socket.AF_INET6 if ":" in host else socket.AF_INET
    return cleanup.enter_context(socket.create_server((host, port), family=family, backlog=backlog))


def unanswered_port(host: str = "127.0.0.1", port: int = 0) -> int:
    """The kernel ignores attempts to connect to a listener whose queue is full."""
    port = listen(host, port, backlog=0).getsockname()[1]
    cleanup.enter_context(socket.create_connection((host, port)))
    return port


class Dialler:
    def __init__(self, folder: Path | None = None, wrapper: Sequence[str | Path] = ()) -> None:
        ours, theirs = pair()
        with theirs:
            self.main = subprocess.Popen([*wrapper, (folder or install()) / "safelight", "main"],
                                         stdin=theirs)
        self.expected_exit = 0
        cleanup.callback(self.wait)
        self.pid, control = receive(ours)
        self.control = adopt(control)
        assert struct.unpack("32s15sB", self.control.recv(100))[2] == 1

    def wait(self) -> None:
        assert self.main.wait(PATIENCE) == self.expected_exit

    def states(self) -> Iterator[tuple[int, bytes]]:
        """The PID and state of every other process in the dialler's session."""
        for pid in filter(str.isdigit, os.listdir("/proc")):
            with contextlib.suppress(OSError):
                fields = Path(f"/proc/{pid}/stat").read_bytes().rpartition(b")")[2].split()
                if int(fields[3]) == self.pid != int(pid):
                    yield int(pid), fields[0]

    def children(self) -> int:
        return len(list(self.states()))


class Client:
    """One network process, and the main process's sockets for it."""

    def __init__(self, dialler: Dialler, host: str = "", port: int = 0, agent: str = "") -> None:
        (self.calls, calls), (self.reports, reports) = pair(), pair()
        target = struct.pack("256sI108s128s", host.encode(), port, agent.encode(), b"film")
        with calls, reports:
            socket.send_fds(dialler.control, [target], [calls.fileno(), reports.fileno()])
        self.error = self.report()[0]
        if self.error == 0:
            self.pid, requests = receive(self.calls)
            self.requests = adopt(requests)

    def report(self) -> tuple[int, str, bool]:
        error, address, is_self = struct.unpack("i47s?", self.reports.recv(100))
        return error, address.rstrip(b"\0").decode(), is_self

    def send(self, want: int = CONNECTION, ms: int = 30000) -> None:
        self.requests.send(struct.pack("II", want, ms))

    def ask(self, want: int = CONNECTION, ms: int = 30000) -> int:
        """Returns the error. Without one, it sets self.stream."""
        self.send(want, ms)
        error, fd = receive(self.requests)
        assert (error == 0) == (fd >= 0)
        if error == 0:
            assert os.get_blocking(fd) == (want == AGENT)
            self.stream = adopt(fd)
        return error

    def try_open(self, path: Path, flags: int = os.O_RDONLY) -> int:
        self.calls.send(struct.pack("i1024s", flags, bytes(path)))
        return receive(self.calls)[0]


def run(names: dict[str, Callable[[], None]]) -> None:
    """Runs every function named like subject__sentence, and prints TAP."""
    cases = [name for name in names if "__" in name.strip("_")]
    failed = False
    print(f"1..{len(cases)}")
    for number, name in enumerate(cases, 1):
        try:
            with cleanup:
                names[name]()
            print(f"ok {number} - {name}", flush=True)
        except SkipTest as reason:
            print(f"ok {number} - {name} # SKIP {reason}")
        except Exception:
            failed = True
            print("# " + traceback.format_exc().replace("\n", "\n# "))
            print(f"not ok {number} - {name}", flush=True)
    sys.exit(failed)
