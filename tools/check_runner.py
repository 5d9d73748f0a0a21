# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of ./check: run a checker, compile a build, run one suite of tests.

Tests run as an ordinary user even when root starts them, because root can read everything and so
cannot test a refusal. Logs stay in build-check/.
"""
import dataclasses
import json
import os
import pathlib
import re
import shutil
import signal
import subprocess
import time
from typing import Mapping, Sequence

from check_sample import Sample
from tally import Tally

Command = Sequence[str | int | pathlib.Path]

TOP = pathlib.Path(__file__).resolve().parents[1]
WORK = TOP / "build-check"
# Compiled objects and clean lint results. Deleting it costs only time.
CACHE = pathlib.Path(os.environ.get("SL_CHECK_MEMORY", WORK / "memory"))
NOBODY = 65534  # the user nobody and the group nogroup, on every Debian
CORES = os.cpu_count() or 1
STEP_SECONDS_MAX = 5000
LINKER = "gold"  # links the hundreds of test programs four times as fast as the default
# Under ASan it prints thousands of these, which would hide the error of a failed build.
LINKER_NOISE = re.compile(r"^\S+: warning: Cannot export local symbol '__asan_\w+'\n", re.M)
SANITIZER_OPTIONS = {
    # Packs are large, so the default quarantine of 256 MiB would cost a third of the run time.
    "ASAN_OPTIONS": "strict_string_checks=1:detect_stack_use_after_return=1:"
                    "allocator_may_return_null=1:quarantine_size_mb=32",
    "UBSAN_OPTIONS": "halt_on_error=1:print_stacktrace=1",
    "TSAN_OPTIONS": "halt_on_error=1:second_deadlock_stack=1",
}


@dataclasses.dataclass
class Build:
    """A compiler with its meson options."""
    name: str
    compiler: str
    options: list[str]
    timeout_factor: int = 1
    wrapper: tuple[str, ...] = ()  # a command that starts its tests

    @property
    def folder(self) -> pathlib.Path:
        """Where it is built."""
        return WORK / self.name


def stop(child: subprocess.Popen[bytes]) -> None:
    """End a command and all its children: first with SIGTERM, then with SIGKILL."""
    for sign in (signal.SIGTERM, signal.SIGKILL):
        try:
            os.killpg(child.pid, sign)
            child.wait(timeout=10)
            return
        except (ProcessLookupError, subprocess.TimeoutExpired):
            pass


def as_ordinary_user() -> list[str]:
    """The prefix that makes a command drop root."""
    if os.geteuid() != 0:
        return []
    return ["setpriv", f"--reuid={NOBODY}", f"--regid={NOBODY}", "--clear-groups",
            "--inh-caps=-all", "--bounding-set=-all", "--no-new-privs"]


def tests_of(build: Build, suite: str) -> list[dict]:
    """What meson knows about the tests in a suite."""
    tests = json.loads((build.folder / "meson-info/intro-tests.json").read_text("utf-8"))
    return [test for test in tests if f"safelight:{suite}" in test["suite"]]


def outputs_of(build: Build) -> dict[str, list[str]]:
    """The files that each of meson's targets makes, by its id."""
    targets = json.loads((build.folder / "meson-info/intro-targets.json").read_text("utf-8"))
    return {target["id"]: target["filename"] for target in targets}


class Runner:
    """Runs steps, from any thread, and counts their results."""

    def __init__(self, home: str) -> None:
        self.tally = Tally()
        self.began = time.monotonic()
        self.children: set[subprocess.Popen[bytes]] = set()
        self.cancelled = False
        # Tests see nothing that differs between machines.
        self.env = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "HOME": home, "TMPDIR": home,
                    "LANG": "C.UTF-8", "TERM": "dumb", "CCACHE_DIR": str(CACHE / "ccache"),
                    "CCACHE_MAXSIZE": "4G", "CCACHE_DEPEND": "1", **SANITIZER_OPTIONS}
        self.env |= {name: os.environ[name] for name in ("CI", "SL_SHARED") if name in os.environ}

    def cancel(self) -> None:
        """End every running step, and start no other."""
        self.cancelled = True
        for child in list(self.children):
            stop(child)

    def run(self, name: str, command: Command, env: Mapping[str, str]) -> tuple[bool, str]:
        """Whether the command succeeded in time, and its output."""
        if self.cancelled:
            return False, "cancelled"
        log = WORK / f"{name.replace(' ', '-')}.log"
        with log.open("wb") as out:
            child = subprocess.Popen([str(word) for word in command], stdin=subprocess.DEVNULL,
                                     stdout=out, stderr=subprocess.STDOUT, cwd=TOP,
                                     env={**self.env, **env}, start_new_session=True)
            self.children.add(child)
            try:
                child.wait(timeout=STEP_SECONDS_MAX)
            except subprocess.TimeoutExpired:
                out.write(f"\nstopped after {STEP_SECONDS_MAX} s\n".encode())
            finally:
                if child.poll() is None:
                    stop(child)
                self.children.discard(child)
        return child.returncode == 0, LINKER_NOISE.sub("", log.read_text("utf-8", "replace"))

    def show(self, name: str, good: bool, began: float, details: str = "") -> None:
        """Print a step's line and its failures at once, so that a later timeout hides none."""
        line = f"{name:<16} {'ok' if good else 'FAILED':<7} {time.monotonic() - began:4.0f} s"
        print("\n".join([f"{line}   {details}".rstrip(), *self.tally.new_failures()]), flush=True)

    def step(self, name: str, command: Command, env: Mapping[str, str] | None = None) -> bool:
        """Run a command that counts as one case."""
        began = time.monotonic()
        good, output = self.run(name, command, env or {})
        self.tally.add("check", name, "check", "pass" if good else "fail", output)
        self.show(name, good, began)
        return good

    def configure(self, build: Build) -> bool:
        """Set up the build folder, unless it already has these options."""
        compiler = f"ccache {build.compiler}" if shutil.which("ccache") else build.compiler
        options = [*build.options, "-Dwerror=true", "--prefix=/usr", str(TOP)]
        stamp, wanted = build.folder / "check-options", "\n".join([compiler, LINKER, *options])
        if stamp.exists() and stamp.read_text("utf-8") == wanted:
            command: Command = ["ninja", "-C", build.folder, "build.ninja"]
        else:
            shutil.rmtree(build.folder, ignore_errors=True)
            command = ["meson", "setup", *options, build.folder]
        good = self.step(f"configure {build.name}", command, {"CC": compiler, "CC_LD": LINKER})
        if good:
            stamp.write_text(wanted, "utf-8")
        return good

    def compile(self, build: Build, suite: str, more: Sequence[str] = ()) -> bool:
        """Build only what the tests of one suite need, and the targets in `more`."""
        targets = {"safelight", *more}
        outputs = outputs_of(build)
        for test in tests_of(build, suite):
            targets |= {str(pathlib.Path(file).relative_to(build.folder))
                        for target in test["depends"] for file in outputs[target]}
        # At low priority, because tests that wait for a server have deadlines.
        return self.step(f"build {suite}", ["nice", "ninja", "-C", build.folder, "--quiet", "-k", 0,
                                            "-j", CORES + 1, *sorted(targets)])

    def test(self, build: Build, suite: str, at_once: int, sample: Sample = Sample()) -> None:
        """Run one suite. The suite 'root' keeps root, and is skipped without it."""
        began, is_root = time.monotonic(), os.geteuid() == 0
        if suite == "root" and not is_root:
            for test in tests_of(build, suite):
                self.tally.add(test["name"], "runs as root", suite, "skip", "this is not root")
            return
        if is_root and suite != "root":
            subprocess.run(["chown", "-hR", f"{NOBODY}:{NOBODY}", build.folder], check=True)
        names = [test["name"] for test in tests_of(build, suite)]
        for name in set(names).intersection(sample.left_out):
            self.tally.add(name, "is in the sample", suite, "skip", "another commit's turn")
            names.remove(name)
        results = build.folder / f"meson-logs/{suite}.json"
        results.unlink(missing_ok=True)
        good, output = self.run(f"test {suite}", [
            *build.wrapper, *([] if suite == "root" else as_ordinary_user()), "meson", "test",
            "-C", build.folder, "--no-rebuild", "--logbase", suite, "--suite", suite,
            "--timeout-multiplier", build.timeout_factor, "--num-processes", at_once, *names],
            sample.env)
        outcomes = self.tally.add_log(results, suite)
        if not outcomes or (not good and "fail" not in outcomes):
            self.tally.add("meson test", "runs to its end", suite, "fail", output)
        self.show(f"test {suite}", good and bool(outcomes) and "fail" not in outcomes, began,
                  f"{outcomes.count('pass')} passed, {outcomes.count('fail')} failed, "
                  f"{outcomes.count('skip')} skipped")
