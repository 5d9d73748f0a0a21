#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""./check forgets no test: CI covers each slow subject, and each module can be tested alone.

usage: test_selection.py BUILD-FOLDER
"""
import argparse
import fnmatch
import pathlib
import sys
from unittest import mock

import check
from cases import run_cases
from check import install_prover
from check_builds import Build
from check_selection import (SECOND_TIER, SHORT, UnknownName, named, read_table, second_tier_tests,
                             short_forms, tests_of)
from check_times import read_shares
from module_table import ModuleTable


class ThisBuild(Build):
    folder = pathlib.Path(sys.argv[1])


BUILD, AS_ASAN = ThisBuild("gcc", "cc", ()), ThisBuild("asan", "clang", ())
TESTS = tests_of(BUILD, "main", "asan", *SECOND_TIER)
SLOW = read_table("tests/slow.txt")


def names(tests):
    return {test.name for test in tests}


def every_test__is_in_a_suite_that_runs():
    elsewhere = tests_of(BUILD, "tsan", "package", "libfuzzer")
    forgotten = {test["name"] for test in BUILD.introspect("tests")} - names(TESTS + elsewhere)
    assert not forgotten, forgotten


def every_slow_test__has_a_short_form_or_a_substitute_in_ci():
    in_ci = {test.name: test for test in short_forms(TESTS, SLOW)}
    for pattern, substitute in SLOW.items():
        assert fnmatch.filter(names(TESTS), pattern), pattern
        for name in fnmatch.filter(names(TESTS), pattern):
            if substitute == SHORT:
                assert in_ci[name].job.env["SL_SHORT"] == "1", name
            else:
                assert name not in in_ci and substitute in in_ci, name
    assert not any("SL_SHORT" in test.job.env for test in TESTS)


def ci__runs_each_test_of_the_asan_suite_and_the_parsers_under_asan():
    with_gcc = tests_of(BUILD, "main") + second_tier_tests(BUILD, everything=False)
    under_asan = names(second_tier_tests(AS_ASAN, everything=False))
    assert len(with_gcc) == len(names(with_gcc))
    assert names(with_gcc) | under_asan == names(TESTS)
    parsers = names(named(tests_of(BUILD, "asan"), ["replay", "format", "cut", "xml", "text"], {}))
    assert parsers <= under_asan
    assert names(second_tier_tests(AS_ASAN, everything=True)) == names(tests_of(BUILD, "asan"))


def every_job__has_a_key_of_its_own_and_a_share_of_the_time():
    jobs = [test.job for test in TESTS + tests_of(AS_ASAN, "asan")]
    assert len({job.key for job in jobs}) == len(jobs)
    assert {job.suite for job in jobs} <= set(read_shares())


def started_by(*names, **options):
    """The names of the jobs that these arguments of ./check start, in their order."""
    started = []
    runner = mock.Mock()
    runner.run = lambda title, jobs: started.extend(job.name for job in jobs) or True
    runner.step = lambda job: runner.run(job.name, [job])
    chosen = {"names": names, "quick": False, "lint": False, "ci": False, "all": False, **options}
    with mock.patch.multiple(check, GCC=BUILD, ASAN=AS_ASAN, TSAN=ThisBuild("tsan", "clang", ()),
                             install=mock.DEFAULT, install_prover=mock.DEFAULT,
                             configure=mock.DEFAULT, build_tests=mock.DEFAULT):
        check.run_chosen(runner, argparse.Namespace(**chosen))
    return started


def linters__run_before_the_slow_tests():
    first_tier = names(tests_of(BUILD, "main"))
    for tier in ("ci", "all"):
        started = started_by(**{tier: True})
        assert started[0] == "lint"
        before_tidy = set(started[:started.index("tidy")])
        assert before_tidy & names(TESTS) == first_tier


def long_parts__run_alone_and_in_all_but_not_in_ci():
    everything, ci = started_by(all=True), started_by(ci=True)
    for part in ("proofs", "fuzzing", "guest"):
        [job] = started_by(part, all=True)
        assert job.startswith(part) and job in everything and job not in ci
    lives = set(started_by("lives", all=True))
    assert lives == set(fnmatch.filter(everything, "lives*"))
    assert lives & set(ci) == {"lives", "lives shoot"} < lives


def every_module__has_tests():
    for folder, _, _ in ModuleTable(pathlib.Path(__file__).resolve().parents[2]).modules:
        assert named(TESTS, [f"src/{folder}/"], {})
    for patterns in read_table("tests/by_module.txt").values():
        for pattern in patterns.split(", "):
            assert fnmatch.filter(names(TESTS), pattern), pattern


def module__builds_and_runs_only_its_own_tests():
    tests = named(TESTS, ["json"], SLOW)
    assert {name.split()[0] for name in names(tests)} == {"json", "replay"}
    assert all("json" in target for test in tests for target in test.targets)


def mistyped_module__is_refused_with_a_suggestion():
    try:
        named(TESTS, ["pack", "jornal"], SLOW)
    except UnknownName as error:
        assert "'journal'" in str(error)
    else:
        raise AssertionError("accepted")


def prover__is_installed_only_where_debian_has_it():
    for offered in (b"", b"frama-c-base - a prover\n"):
        with mock.patch("check.install") as install, \
                mock.patch("subprocess.check_output", return_value=offered), \
                mock.patch("shutil.which", lambda name: name if name == "apt-cache" or
                           install.called else None):
            assert install_prover() == install.called == bool(offered)


run_cases(globals())
