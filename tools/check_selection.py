# SPDX-License-Identifier: GPL-3.0-or-later
"""Chooses the tests of a run of ./check, and makes a job of each.

The choice depends only on meson's suites, and on slow.txt, asan.txt and by_module.txt in tests/.
"""
import dataclasses
import difflib
import fnmatch
import os
import pathlib
from typing import Iterable

from check_builds import TOP, Build
from check_runner import Job

SHORT = "short"
SECOND_TIER = ["faults", "long", "root", "stored", "wine"]
HEAP_FILL = {"MALLOC_PERTURB_": "165"}  # as in meson.build; `meson test` would pick one at random
# With gcc, a test uses the time of the first of these suites that it is in, or else that of "long".
SUITES = ["browser", "wine", "stored", "root", "faults", "unit", "main"]
PROGRAM = ["safelight", "safelight-gmo"]


class UnknownName(Exception):
    """No test belongs to a name that the user typed."""


@dataclasses.dataclass
class Test:
    """One test program in one build."""
    name: str
    suites: set[str]
    targets: list[str]  # for ninja
    priority: int
    job: Job


def read_table(name: str) -> dict[str, str]:
    """The rows of a file with two columns, separated by "|"."""
    rows = (line.partition("|") for line in (TOP / name).read_text("utf-8").splitlines()
            if line.strip() and not line.startswith("#"))
    return {left.strip(): right.strip() for left, _, right in rows}


def tests_of(build: Build, *suites: str) -> list[Test]:
    """The tests that are in any of these suites."""
    outputs = {target["id"]: target["filename"] for target in build.introspect("targets")}
    tests = []
    for test in build.introspect("tests"):
        own = {suite.removeprefix("safelight:") for suite in test["suite"]}
        if own.isdisjoint(suites):
            continue
        targets = [os.path.relpath(file, build.folder)
                   for target in test["depends"] for file in outputs[target]]
        if "SAFELIGHT" in test["env"] or "safelight" in targets:
            targets += PROGRAM
        job = Job(test["name"], [*build.wrapper, *test["cmd"]], HEAP_FILL | test["env"],
                  pathlib.Path(test["workdir"] or build.folder),
                  test["timeout"] * build.timeout_factor, build.name,
                  # Two tests that run as root would see each other's disks.
                  locks=frozenset(own & {"browser", "root"}), alone=not test["is_parallel"],
                  # Root can read everything, and so cannot test a refusal.
                  drop_root=own.isdisjoint({"root", "stored", "wine"}),
                  suite=next((suite for suite in [build.name, *SUITES] if suite in own), "long"))
        tests.append(Test(test["name"], own, targets, test["priority"], job))
    return tests


def look_up(name: str, table: dict[str, str]) -> str | None:
    """The right column of the first row whose pattern matches."""
    return next((table[pattern] for pattern in table if fnmatch.fnmatchcase(name, pattern)), None)


def second_tier_tests(build: Build, everything: bool) -> list[Test]:
    """What this build adds to the first tier, before any test is shortened or left out."""
    own = SECOND_TIER if build.name == "gcc" else [build.name]
    if everything:
        return tests_of(build, *own)
    table = read_table("tests/asan.txt")

    def is_here(test: Test) -> bool:
        if "asan" not in test.suites:
            return True
        repeats_first_tier = build.name == "gcc" and "main" in test.suites
        return look_up(test.name, table) == build.name and not repeats_first_tier

    return list(filter(is_here, tests_of(build, "asan", *own)))


def short_forms(tests: Iterable[Test], slow: dict[str, str]) -> list[Test]:
    """Shortens or leaves out the slow tests, as their table says."""
    chosen = []
    for test in tests:
        form = look_up(test.name, slow)
        if form is None:
            chosen.append(test)
        elif form == SHORT:
            job = dataclasses.replace(test.job, env={**test.job.env, "SL_SHORT": "1"})
            chosen.append(dataclasses.replace(test, job=job, priority=100))
    return chosen


def belongs(test: Test, name: str, by_module: dict[str, str]) -> bool:
    """Whether `name` is the test's own, or that of its module."""
    patterns = [name, f"{name} *", f"replay {name} *", *by_module.get(name, "").split(",")]
    return any(fnmatch.fnmatchcase(test.name, pattern.strip()) for pattern in patterns)


def named(tests: list[Test], names: list[str], slow: dict[str, str]) -> list[Test]:
    """The tests of these modules, and the tests with these names."""
    by_module = read_table("tests/by_module.txt")
    chosen: dict[str, Test] = {}
    for typed in names:
        name = pathlib.PurePath(typed).name  # the shell completes src/storage/pack/
        found = [test for test in tests if belongs(test, name, by_module)]
        if not found:
            modules = {test.name.split()[0] for test in tests if " " in test.name} | set(by_module)
            modules |= {"fuzzing", "guest", "proofs"}  # check.py runs these itself
            close = difflib.get_close_matches(name, [*modules, *(test.name for test in tests)], 1)
            hint = f"did you mean '{close[0]}'?" if close else "try: " + " ".join(sorted(modules))
            raise UnknownName(f"there is no module or test '{typed}'\n  {hint}")
        # A test without a short form runs whole if nothing else was asked for.
        chosen |= {test.name: test for test in short_forms(found, slow) or found}
        if left_out := [test.name for test in found if test.name not in chosen]:
            print(f"only with --all: {', '.join(left_out)}")
    return list(chosen.values())


def in_starting_order(tests: Iterable[Test]) -> list[Job]:
    """Tests that take turns and long tests come first, or they would end the run on one core."""
    return [test.job for test in sorted(
        tests, key=lambda test: (test.job.alone, -len(test.job.locks), -test.priority))]
