#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan of ./check: which builds, suites and checkers each tier runs, and in which order.

CONTRIBUTING.md describes the tiers and the suites. The last line printed is the sum of all cases.
"""
import argparse
import concurrent.futures
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import traceback

from check_runner import CACHE, CORES, NOBODY, TOP, WORK, Build, Runner, as_ordinary_user
from check_sample import Sample, sample_of

TOOLS = TOP / "tools"
SANITIZED = ["-Ddebug=false", "-Db_lundef=false"]
GCC = Build("gcc", "gcc", ["-Doptimization=2", "-Ddebug=false"])
# Not optimised: that compiles three times as fast, and the hot loops are in libraries. The coverage
# counters let libFuzzer use the same objects.
ASAN = Build("asan", "clang", [*SANITIZED, "-Doptimization=0", "-Db_sanitize=address,undefined",
                               "-Dc_args=-g1", "-Dfuzz=true", "-Dfuzz_compares=false"], 4)
# TSan's memory map needs fixed addresses.
TSAN = Build("tsan", "clang", [*SANITIZED, "-Doptimization=1", "-Db_sanitize=thread",
                               "-Dc_args=-g1"], 6, ("setarch", "-R"))
TIDY = Build("tidy", "clang", ["--buildtype=release"])  # only configured, for its compiler options
FAST_CHECKERS = ["modules", "shape", "calls", "verdict", "spec", "fuzz", "references", "format"]
SLOW_CHECKERS = ["headers", "lint"]
TRANSLATIONS = ["safelight-gmo"]
FUZZ_SECONDS = 120


def run_checkers(runner: Runner, names: list[str]) -> None:
    """Static checks of the source."""
    for name in names:
        runner.step(name, ["nice", sys.executable, TOOLS / f"check_{name}.py"])


def proxies() -> dict[str, str]:
    """For the steps that download packages."""
    return {name: value for name, value in os.environ.items() if name.endswith("_proxy") or
            name == "SL_SOURCE_FILES"}


def first_tier(runner: Runner, suite: str) -> bool:
    """One build and one suite. Returns whether the program could be built."""
    with concurrent.futures.ThreadPoolExecutor(1) as beside:
        checkers = beside.submit(run_checkers, runner, FAST_CHECKERS)
        built = runner.configure(GCC) and runner.compile(GCC, suite, TRANSLATIONS)
        checkers.result()
    if built:
        runner.test(GCC, suite, 2 * CORES)  # many tests wait for a disk or a server
    return built


def address_sanitizer_and_tidy(runner: Runner) -> None:
    """The ASan build, and what needs it: fuzzing and clang-tidy."""
    if runner.configure(ASAN) and runner.compile(ASAN, "asan", TRANSLATIONS):
        runner.test(ASAN, "asan", CORES)
        runner.step("fuzzing", ["nice", TOOLS / "fuzz.sh", "--rotate", FUZZ_SECONDS, ASAN.folder])
    if runner.configure(TIDY):
        runner.step("tidy", ["nice", sys.executable, TOOLS / "check_tidy.py", TOP, TIDY.folder,
                             CACHE / "tidy", GCC.folder, ASAN.folder])


def root_then_thread_sanitizer(runner: Runner, sample: Sample) -> None:
    """The tests that need root, the slow checkers, the proofs, and the TSan build."""
    runner.test(GCC, "root", 1, sample)
    run_checkers(runner, SLOW_CHECKERS)
    runner.step("proofs", ["nice", sys.executable, TOOLS / "check_proofs.py",
                           "--memory", CACHE / "proofs"])
    if runner.configure(TSAN) and runner.compile(TSAN, "tsan", TRANSLATIONS):
        runner.test(TSAN, "tsan", CORES, sample)


def install_second_tier() -> None:
    """Called only after the first tier, so that a bare system proves that tier's package list."""
    groups = ["sanitizers", "all", "proofs", "windows"]
    if subprocess.run([TOOLS / "need.sh", *groups], check=False).returncode != 0:
        raise RuntimeError("the packages of the second tier could not be installed")


def second_tier(runner: Runner, parts: int) -> None:
    """Everything else. Queues run side by side, so that waiting tests leave no core idle."""
    if not (runner.compile(GCC, "faults") and runner.compile(GCC, "long", ["benchmarks"]) and
            runner.compile(GCC, "root", ["tests/net/dial"])):
        return
    sample = sample_of(TOP, parts)
    with concurrent.futures.ThreadPoolExecutor(5) as pool:
        try:
            queues = [pool.submit(runner.test, GCC, "faults", CORES, sample)]  # needs no package
            install_second_tier()
            queues += [pool.submit(runner.test, GCC, "long", CORES + 1, sample),
                       pool.submit(root_then_thread_sanitizer, runner, sample),
                       pool.submit(address_sanitizer_and_tidy, runner),
                       pool.submit(runner.step, "build windows",
                                   [TOP / "windows/build", WORK / "windows"], proxies())]
            for queue in queues:
                queue.result()
        except BaseException:
            runner.cancel()
            raise


def check(runner: Runner, chosen: argparse.Namespace) -> int:
    """Run the chosen tiers and print the results. Returns the exit status."""
    try:
        if chosen.all:  # the program embeds the pages, so they come first
            runner.step("build pages", [TOP / "page/build"], proxies())
        built = first_tier(runner, "unit" if chosen.quick else "main")
        if chosen.all and built:
            print(f"first tier done after {time.monotonic() - runner.began:.0f} s", flush=True)
            second_tier(runner, chosen.sample)
    except Exception:
        runner.tally.add("check", "runs to its end", "check", "fail", traceback.format_exc())
    runner.tally.report()
    passed, failed, skipped = runner.tally.counts()
    print(f"{passed} passed, {failed} failed, {skipped} skipped", flush=True)
    return 1 if failed or not passed else 0


def check_in_a_copy(home: str) -> int:
    """Run the same check in a copy that the ordinary user can read. Returns its exit status."""
    copy = pathlib.Path(home) / "copy" / "main"
    print(f"an ordinary user cannot read {TOP}: working in a copy", flush=True)
    shutil.copytree(TOP, copy, symlinks=True,
                    ignore=lambda folder, names: [name for name in names if folder == str(TOP) and
                                                  name.split("-")[0] in ("build", ".git")])
    shared = pathlib.Path(os.environ.get("SL_SHARED", TOP.parent / "shared"))
    if shared.is_dir():  # real clips and other people's test vectors
        shutil.copytree(shared, copy.parent / "shared", symlinks=True)
    env = {name: value for name, value in os.environ.items() if name != "SL_SHARED"}
    return subprocess.run([sys.executable, copy / "tools/check.py", *sys.argv[1:]], env=env,
                          check=False).returncode


def main() -> int:
    """Give the tests a temporary home, and check."""
    parser = argparse.ArgumentParser(description="builds Safelight and runs its tests")
    tier = parser.add_mutually_exclusive_group()
    tier.add_argument("--quick", action="store_true", help="only unit tests and fast checkers")
    tier.add_argument("--all", action="store_true", help="the second tier too")
    parser.add_argument("--sample", type=int, default=1, choices=range(1, 100), metavar="N",
                        help="with --all: one of N parts of the slowest work")
    chosen = parser.parse_args()
    home = tempfile.mkdtemp(prefix="safelight-check-", dir="/var/tmp")
    try:
        if os.geteuid() == 0:
            os.chown(home, NOBODY, NOBODY)
        if subprocess.run([*as_ordinary_user(), "test", "-r", TOP / "meson.build"],
                          check=False).returncode != 0:
            return check_in_a_copy(home)
        WORK.mkdir(exist_ok=True)
        return check(Runner(home), chosen)
    except KeyboardInterrupt:
        print("interrupted")
        return 130
    finally:
        shutil.rmtree(home, ignore_errors=True)


if __name__ == "__main__":
    os.umask(0o022)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    sys.exit(main())
