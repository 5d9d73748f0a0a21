# SPDX-License-Identifier: GPL-3.0-or-later
"""Registers cases, and runs commands in the folder of the current case."""
import contextlib
import functools
import json
import os
import shutil
import subprocess
import tempfile
import threading
import time
from pathlib import Path

TESTS = Path(__file__).resolve().parents[1]
BUILD = Path(os.environ["BUILD"])
SAFELIGHT = Path(os.environ["SAFELIGHT"])
HELPERS = (SAFELIGHT.parent if (SAFELIGHT.parent / "safelight-dial").exists()
           else SAFELIGHT.parents[1] / "libexec/safelight")
HANG_S = 120
RETRY, NOT_SAFE, INTERRUPTED = 6, 7, 130  # exit codes
OFFLOAD = ["offload", "card", "--to", "camera", "--roll", "A001"]
RESTORE = ["restore", "camera/A001", "restored"]

CASES = {}
cleanup = contextlib.ExitStack()  # unwound after each case


def case(function):
    CASES[function.__name__] = function


def case_for(*variants):
    """One case for each argument. A tuple is several arguments."""
    def register(function):
        for variant in variants:
            arguments = variant if isinstance(variant, tuple) else (variant,)
            names = ", ".join(getattr(each, "__name__", str(each)) for each in arguments)
            CASES[f"{function.__name__} ({names})"] = functools.partial(function, *arguments)
    return register


def wait_until(condition, what):
    deadline = time.monotonic() + HANG_S
    while not condition():
        assert time.monotonic() < deadline, f"gave up waiting until {what}"
        time.sleep(0.01)


def in_thread(function, *arguments):
    """For code that serves a socket, whose other end may go away at any time."""
    def serve():
        with contextlib.suppress(OSError, EOFError):
            function(*arguments)
    threading.Thread(target=serve, daemon=True).start()


class Command:
    """A running program. After finish() it has `code`, `out`, and both outputs in `text`."""

    def __init__(self, *arguments, **environment):
        self.files = [tempfile.TemporaryFile(), tempfile.TemporaryFile()]
        # A shell or a desktop may leave a descriptor open. It must not reach a network process.
        self.process = subprocess.Popen(arguments, stdout=self.files[0], stderr=self.files[1],
                                        env=os.environ | environment, start_new_session=True,
                                        pass_fds=[self.files[0].fileno()])
        cleanup.callback(self.process.kill)

    def finish(self, *codes):
        with contextlib.suppress(subprocess.TimeoutExpired):
            self.process.wait(HANG_S)
        self.code = self.process.returncode
        self.out, errors = (os.pread(file.fileno(), 1 << 20, 0).decode() for file in self.files)
        self.text = errors + self.out
        assert self.code in (codes or [0]), f"{self.process.args}: exit {self.code}\n{self.text}"
        return self

    @property
    def json(self):
        return json.loads(self.out)


def output(*arguments, **environment):
    return Command(*arguments, **environment).finish().out


class Laptop:
    """Runs `safelight` with one key folder. `program` may begin with a wrapper, such as strace."""

    def __init__(self, *program):
        self.program = list(program or [SAFELIGHT])
        self.home = Path("key-folder").resolve()
        self.environment = {}

    def start(self, *arguments):
        return Command(*self.program, "--home", self.home, *arguments, **self.environment)

    def run(self, *arguments, code=0):
        return self.start(*arguments).finish(code)

    def init(self, keepers, *options, need=1, devices=True):
        """The keepers are named k0, k1 and so on. With `devices`, they count as independent."""
        arguments = ["init", "film", "--need", str(need), "--locker", "camera", *options]
        for i, keeper in enumerate(keepers):
            arguments += ["--keeper", f"k{i}={keeper.place}" + (f",device=d{i}" if devices else "")]
            if keeper.credentials:
                arguments += ["--access", f"k{i}={keeper.access_file()}"]
            self.environment |= keeper.environment
        if "--passphrase-file" not in options:
            arguments.append("--no-passphrase")
        self.run(*arguments)
        unlocking = options[:2] if "--passphrase-file" in options else ()
        self.run("home", "abroad", "--out", f"{self.home}-spare", "--new-no-passphrase", *unlocking)
        return self


def make_card(size=100_000):
    Path("card").mkdir()
    Path("card/footage.bin").write_bytes(os.urandom(size))


def assert_restored():
    [restored] = Path("restored").rglob("footage.bin")
    assert restored.read_bytes() == Path("card/footage.bin").read_bytes()


def assert_safe(offload):
    assert offload.finish().out.splitlines()[-1].startswith("safe to format: "), offload.text


def assert_not_safe(offload, code=NOT_SAFE):
    assert offload.finish(code).out.splitlines()[-1].startswith("do not format: "), offload.text
    assert "safe to format" not in offload.text.replace("not safe to format", ""), offload.text


def copy_programs():
    """Returns a folder in which the programs find each other, so that one can be replaced."""
    folder = Path("programs").resolve()
    folder.mkdir()
    for program in [SAFELIGHT, *HELPERS.glob("safelight-*")]:
        if not program.suffix:
            shutil.copy(program, folder)
    return folder
