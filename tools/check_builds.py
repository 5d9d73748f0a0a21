# SPDX-License-Identifier: GPL-3.0-or-later
"""The native builds of ./check: their options, and how each is configured and compiled."""
import dataclasses
import json
import pathlib
import re
import shutil
import subprocess
from typing import Iterable, Sequence

from check_runner import Job, Runner

TOP = pathlib.Path(__file__).resolve().parents[1]
LINKER = "gold"  # links the hundreds of test programs four times as fast as the default
COMPILER_WARNING = re.compile(r":\d+:\S* \S*warning: |warning: .*\[\S*-W")  # also with colours


@dataclasses.dataclass(frozen=True)
class Build:
    """A compiler with its meson options."""
    name: str
    compiler: str
    options: tuple[str, ...]
    timeout_factor: int = 1
    wrapper: tuple[str, ...] = ()  # a command that starts its tests

    @property
    def folder(self) -> pathlib.Path:
        return TOP / f"build-{self.name}"

    def introspect(self, subject: str) -> list[dict]:
        """What meson knows about the "tests" or the "targets"."""
        return json.loads((self.folder / f"meson-info/intro-{subject}.json").read_text("utf-8"))


SANITIZED = ("-Ddebug=false", "-Db_lundef=false", "-Dc_args=-g1")
# The compiler's name and the options are those of ./rehearse and ./package: see compiler_cache.sh.
GCC = Build("gcc", "cc", ("-Doptimization=2", "-Ddebug=false"))
# Not optimised: that compiles three times as fast, and the hot loops are in libraries. The coverage
# counters let libFuzzer use the same objects.
ASAN = Build("asan", "clang", (*SANITIZED, "-Doptimization=0", "-Db_sanitize=address,undefined",
                               "-Dfuzz=true", "-Dfuzz_compares=false"), 4)
# TSan's memory map needs fixed addresses.
TSAN = Build("tsan", "clang", (*SANITIZED, "-Doptimization=1", "-Db_sanitize=thread"), 6,
             ("setarch", "-R"))
TIDY = Build("tidy", "clang", ("--buildtype=release",))  # only configured, for its compiler options


def configure(runner: Runner, builds: Sequence[Build]) -> bool:
    """Sets up each build folder, unless it already has the right options."""
    jobs, stamps = [], {}
    for build in builds:
        compiler = f"ccache {build.compiler}" if shutil.which("ccache") else build.compiler
        options = [*build.options, "-Dwerror=true", "--prefix=/usr", str(TOP)]
        stamp = build.folder / "check-options"
        stamps[stamp] = "\n".join([compiler, LINKER, *options])
        if stamp.exists() and stamp.read_text("utf-8") == stamps[stamp]:
            command = ["ninja", "-C", str(build.folder), "build.ninja"]
        else:
            shutil.rmtree(build.folder, ignore_errors=True)
            command = ["meson", "setup", *options, str(build.folder)]
        jobs.append(Job(f"configure {build.name}", command, {"CC": compiler, "CC_LD": LINKER}))
    if not runner.run("configure", jobs):
        return False
    for stamp, text in stamps.items():
        stamp.write_text(text, "utf-8")
    return True


def compile_targets(runner: Runner, build: Build, targets: Iterable[str]) -> bool:
    """Any warning fails the build."""
    command = ["ninja", "-C", str(build.folder), "-k0", f"-j{runner.limit}", *sorted(set(targets))]
    try:
        return runner.step(Job(f"build {build.name}", command, forbidden_output=COMPILER_WARNING))
    finally:
        log = (runner.logs / f"build-{build.name}.log").read_text("utf-8", "replace")
        if COMPILER_WARNING.search(log):  # ccache delivered that object, so a second run would pass
            subprocess.run(["ninja", "-C", build.folder, "--quiet", "-t", "clean"], check=True)
