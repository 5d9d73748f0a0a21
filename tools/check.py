#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan of ./check: which builds, suites and checkers each tier runs, and in which order.

tests/README.md describes the tiers and the suites. The last line printed is the sum of all cases.
"""
import argparse
import dataclasses
import fcntl
import os
import pathlib
import shutil
import signal
import subprocess
import sys
import tempfile
import traceback

from check_builds import ASAN, GCC, TIDY, TOP, TSAN, Build, compile_targets, configure
from check_history import History
from check_runner import NOBODY, Job, Runner, as_ordinary_user
from check_selection import (PROGRAM, SECOND_TIER, Test, UnknownName, in_starting_order, named,
                             read_table, second_tier_tests, short_forms, tests_of)
from check_times import report_shares

TOOLS = TOP / "tools"
WORK = TOP / "build-check"
# Clean results of clang-tidy and of the proofs, and check_history.py's files.
# Deleting it costs only time.
CACHE = pathlib.Path(os.environ.get("SL_CHECK_MEMORY", WORK / "memory"))
JOBS = len(os.sched_getaffinity(0)) + 1  # one more, because many tests wait for a disk or a server
FAST_CHECKERS = ["modules", "shape", "calls", "verdict", "spec", "fuzz", "references", "format"]
PARALLEL_CHECKERS = {"format", "tidy", "proofs"}
FUZZ_SECONDS_EACH = 5
SYSTEM_PATH = ["/usr/sbin", "/usr/bin", "/sbin", "/bin"]
# Tests see nothing that differs between machines or runs.
FIXED_ENVIRONMENT = {
    "LANG": "C.UTF-8", "TERM": "dumb", "PYTHONHASHSEED": "0",
    # Packs are large, so the default quarantine of 256 MiB would cost a third of the run time.
    "ASAN_OPTIONS": "strict_string_checks=1:detect_stack_use_after_return=1:"
                    "allocator_may_return_null=1:quarantine_size_mb=32",
    "UBSAN_OPTIONS": "halt_on_error=1:print_stacktrace=1",
    "TSAN_OPTIONS": "halt_on_error=1:second_deadlock_stack=1",
}


def environment(home: str) -> dict[str, str]:
    inherited = {name: value for name, value in os.environ.items()
                 if name in ("CI", "SL_SHARED", "SL_SEED", "SL_NO_INSTALL") or
                 name.startswith("CCACHE_")}
    # ./check has put GCC 16 and Node.js 26 on the PATH.
    toolchain = [os.path.dirname(found) for name in ("cc", "node") if (found := shutil.which(name))]
    return {**FIXED_ENVIRONMENT, **inherited, "HOME": home, "TMPDIR": home,
            "PATH": ":".join(dict.fromkeys([*toolchain, *SYSTEM_PATH]))}


def install(*groups: str) -> None:
    """Not a job, because sudo may ask for a password."""
    if subprocess.run([TOOLS / "need.sh", *groups], check=False).returncode != 0:
        raise RuntimeError(f"cannot install the packages of these groups: {' '.join(groups)}")


def install_prover() -> bool:
    """Returns whether the prover is there. Debian 13 has no package of it."""
    if shutil.which("apt-cache") and subprocess.check_output(
            ["apt-cache", "search", "--names-only", "^frama-c-base$"]):
        install("proofs")
    return shutil.which("frama-c") is not None


def checker(name: str, *arguments: str | pathlib.Path) -> Job:
    return Job(name, [sys.executable, TOOLS / f"check_{name}.py", *arguments], cwd=TOP,
               alone=name in PARALLEL_CHECKERS, suite="linters")


def download_settings() -> dict[str, str]:
    return {name: value for name, value in os.environ.items()
            if name.endswith("_proxy") or name in ("SL_SOURCE_FILES", "SL_SOURCE_ARCHIVE")}


def cross_compile(runner: Runner, folder: str) -> bool:
    """Builds "page" or "windows". Both download the sources of libraries."""
    install(folder)
    return runner.step(Job(f"build {folder}", [TOP / folder / "build"], download_settings()))


def run_proofs(runner: Runner) -> None:
    if install_prover():
        runner.step(dataclasses.replace(checker("proofs", "--memory", CACHE / "proofs"),
                                        name="proofs of the decoders"))
    else:
        runner.tally.add("check", "proofs of the decoders", "check", "skip",
                         "this system has no Frama-C")


def run_fuzzing(runner: Runner) -> None:
    install("sanitizers")
    if configure(runner, [ASAN]):
        runner.step(Job("fuzzing", [TOOLS / "fuzz.sh", FUZZ_SECONDS_EACH, "*", ASAN.folder],
                        suite="asan"))


def run_guest(runner: Runner) -> None:
    runner.step(Job("guest", [TOP / "tests/guest/guest.py"], download_settings(), timeout=6000,
                    build="package", suite="package"))


# The last steps of --all. They belong to no meson suite, and each can be named like a module.
LAST_STEPS = {"proofs": run_proofs, "fuzzing": run_fuzzing, "guest": run_guest}


def build_tests(runner: Runner, build: Build, tests: list[Test], *more: str) -> bool:
    """Builds only what these tests need, and the targets in `more`."""
    targets = [*more, *(target for test in tests for target in test.targets)]
    if targets and not compile_targets(runner, build, targets):
        return False
    if os.geteuid() == 0:
        subprocess.run(["chown", "-hR", f"{NOBODY}:{NOBODY}", build.folder], check=True)
    return True


def run_tests(runner: Runner, title: str, tests: list[Test]) -> None:
    possible = []
    for test in tests:
        if test.suites & {"root", "stored"} and os.geteuid() != 0:
            runner.tally.add(test.name, "runs as root", test.job.build, "skip", "this is not root")
        else:
            possible.append(test)
    runner.run(title, in_starting_order(possible))


def run_checkers(runner: Runner, with_linters: bool) -> None:
    """Everything that reads only the source, and so needs no build."""
    if with_linters:
        install("linters")
    runner.run("checkers", [checker(name) for name in ["lint"] * with_linters + FAST_CHECKERS])


def lint_c(runner: Runner, deep: bool) -> None:
    """clang-tidy remembers clean files by their headers, which it learns from the builds."""
    runner.step(checker("tidy", *["--deep"] * deep, TOP, TIDY.folder, CACHE / "tidy",
                        GCC.folder, ASAN.folder))


def only_linters(runner: Runner) -> None:
    run_checkers(runner, with_linters=True)
    install("sanitizers")
    if configure(runner, [GCC, ASAN, TIDY]) and compile_targets(runner, GCC, PROGRAM):
        lint_c(runner, deep=False)


def first_tier(runner: Runner, suite: str) -> bool:
    """One build and one suite. Returns whether the program could be built."""
    if not configure(runner, [GCC]):
        return False
    tests = tests_of(GCC, suite)
    if not build_tests(runner, GCC, tests, *PROGRAM):
        return False
    run_tests(runner, "tests", tests)
    return True


def second_tier(runner: Runner, everything: bool) -> None:
    """The fixed set of .ci/run, or all other tests. A failed build costs only its own tests."""
    # Not before the first tier, so that a bare system proves that tier's list of packages.
    install("sanitizers", "second", "windows", "wine", *["all"] * everything)
    if everything:
        install_prover()  # for the test of check_proofs.py
    builds = [GCC, ASAN, *[TSAN] * everything]
    if not configure(runner, [*builds, TIDY]):
        return
    tests = []
    for build in builds:
        own = second_tier_tests(build, everything)
        if build_tests(runner, build, own, *PROGRAM, *["benchmarks"] * (build == GCC)):
            tests += own
    lint_c(runner, deep=everything)
    if not cross_compile(runner, "windows"):
        tests = [test for test in tests if "wine" not in test.suites]
    if not everything:
        tests = short_forms(tests, read_table("tests/slow.txt"))
    run_tests(runner, "second tier", tests)


def both_tiers(runner: Runner, everything: bool) -> None:
    """The plan of --ci and of --all. What fails quickly comes first."""
    run_checkers(runner, with_linters=True)
    if not cross_compile(runner, "page"):  # the program embeds the pages
        runner.history.stop_saving("the pages could not be built")
    if first_tier(runner, "main"):
        second_tier(runner, everything)
        for step in LAST_STEPS.values() if everything else []:
            step(runner)


def named_tests(runner: Runner, names: list[str], long_forms: bool) -> None:
    """The tests of some modules, all in the gcc build."""
    if not configure(runner, [GCC]):
        return
    tests = named(tests_of(GCC, "main", "asan", "tsan", *SECOND_TIER), names,
                  {} if long_forms else read_table("tests/slow.txt"))
    suites = {suite for test in tests for suite in test.suites}
    if not suites.isdisjoint(SECOND_TIER):
        install("sanitizers", "linters", "second", *["wine"] * ("wine" in suites),
                *["all"] * long_forms)
    if any(test.name == "prover" for test in tests):
        install_prover()
    if suites & {"browser", "wine"} and not cross_compile(runner, "page"):
        return
    if "wine" in suites and not cross_compile(runner, "windows"):
        return
    if build_tests(runner, GCC, tests):
        run_tests(runner, "tests", tests)


def run_chosen(runner: Runner, chosen: argparse.Namespace) -> None:
    if chosen.names:
        names = [pathlib.PurePath(name).name for name in chosen.names]  # as in tests/guest/
        if modules := [name for name in names if name not in LAST_STEPS]:
            named_tests(runner, modules, chosen.all)
        for name, step in LAST_STEPS.items():
            if name in names:
                step(runner)
    elif chosen.lint:
        only_linters(runner)
    elif chosen.ci or chosen.all:
        both_tiers(runner, chosen.all)
    else:
        run_checkers(runner, with_linters=False)
        first_tier(runner, "unit" if chosen.quick else "main")


def check(runner: Runner, chosen: argparse.Namespace) -> int:
    """Runs what was chosen, and prints the results. Returns the exit status."""
    if chosen.all:
        runner.history.continue_with(TOP, os.environ.get("SL_SEED", "1"), chosen.again)
    try:
        run_chosen(runner, chosen)
    except UnknownName as error:
        print(f"check: {error}", file=sys.stderr)
        return 2
    except Exception:
        runner.tally.add("check", "runs to its end", "check", "fail", traceback.format_exc())
    except (KeyboardInterrupt, SystemExit):
        runner.write_lists()
        raise
    runner.write_lists()
    runner.tally.report()
    if chosen.ci:
        print(report_shares(runner.logs / "times.tsv"))
    if runner.not_repeated:
        print(f"jobs that had passed on this source, and were not repeated: {runner.not_repeated}\n"
              "  to repeat them, add --again")
    passed, failed, skipped = runner.tally.counts()
    print(f"{passed} passed, {failed} failed, {skipped} skipped", flush=True)
    return 1 if failed or not passed else 0


def check_in_a_copy(home: str) -> int:
    """Run the same check in a copy that the ordinary user can read. Returns its exit status."""
    copy = pathlib.Path(home) / "copy" / "main"
    print(f"an ordinary user cannot read {TOP}: working in a copy\n"
          f"  its logs will be in {WORK} afterwards", flush=True)
    shutil.copytree(TOP, copy, symlinks=True,
                    ignore=lambda folder, names: [name for name in names if folder == str(TOP) and
                                                  name.split("-")[0] in ("build", ".git")])
    shared = pathlib.Path(os.environ.get("SL_SHARED", TOP.parent / "shared"))
    if shared.is_dir():  # real clips and other people's test vectors
        shutil.copytree(shared, copy.parent / "shared", symlinks=True)
    env = {name: value for name, value in os.environ.items() if name != "SL_SHARED"}
    env["SL_CHECK_MEMORY"] = str(CACHE)
    try:
        return subprocess.run([sys.executable, copy / "tools/check.py", *sys.argv[1:]], env=env,
                              check=False).returncode
    finally:
        if (copy / WORK.name).is_dir():
            shutil.copytree(copy / WORK.name, WORK, dirs_exist_ok=True)


def parse_arguments() -> argparse.Namespace:
    """./check prints the help."""
    parser = argparse.ArgumentParser("./check", add_help=False)
    tier = parser.add_mutually_exclusive_group()
    for option in ("--quick", "--lint", "--ci", "--all"):
        tier.add_argument(option, action="store_true")
    parser.add_argument("--again", action="store_true")
    parser.add_argument("names", nargs="*", metavar="MODULE")
    chosen = parser.parse_intermixed_args()
    if chosen.names and (chosen.quick or chosen.lint or chosen.ci):
        parser.error("only --all can be combined with a module")
    if chosen.again and not chosen.all:
        parser.error("--again needs --all: other runs always repeat their tests")
    seed = os.environ.get("SL_SEED", "1")
    if not (seed.isascii() and seed.isdigit() and int(seed) > 0):
        parser.error("SL_SEED must be a whole number above 0")
    return chosen


def main() -> int:
    """Gives the tests a temporary home, and checks."""
    chosen = parse_arguments()
    home = tempfile.mkdtemp(prefix="safelight-check-", dir="/var/tmp")
    try:
        if os.geteuid() == 0:
            os.chown(home, NOBODY, NOBODY)
        if subprocess.run([*as_ordinary_user(), "test", "-r", TOP / "meson.build"],
                          check=False).returncode != 0:
            return check_in_a_copy(home)
        WORK.mkdir(exist_ok=True)
        with (WORK / "lock").open("w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
            return check(Runner(WORK, environment(home), JOBS, History(CACHE)), chosen)
    except BlockingIOError:
        print("check: another ./check is running in this folder", file=sys.stderr)
        return 2
    except PermissionError as error:
        print(f"check: cannot write '{error.filename}'\n"
              "  if root has run ./check here, delete the build-* folders as root", file=sys.stderr)
        return 2
    except KeyboardInterrupt:
        print("interrupted" + "; the same command continues" * (chosen.all and not chosen.again))
        return 130
    finally:
        shutil.rmtree(home, ignore_errors=True)


if __name__ == "__main__":
    os.umask(0o022)
    for ending in (signal.SIGTERM, signal.SIGHUP):
        if signal.getsignal(ending) != signal.SIG_IGN:  # nohup
            signal.signal(ending, lambda number, _: sys.exit(128 + number))
    sys.exit(main())
