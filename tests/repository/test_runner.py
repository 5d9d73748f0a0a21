#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The runner of ./check keeps to its limit and locks, misses no failure, and keeps whole logs."""
import contextlib
import io
import itertools
import os
import pathlib
import signal
import tempfile

from cases import run_cases
from check_builds import COMPILER_WARNING, TOP
from check_runner import Job, Runner


def shell(name, script, **options):
    return Job(name, ["sh", "-c", script], **options)


@contextlib.contextmanager
def runner_in_a_folder(screen=None):
    with tempfile.TemporaryDirectory() as folder, contextlib.chdir(folder):
        with contextlib.redirect_stdout(screen or io.StringIO()):
            yield Runner(pathlib.Path(folder), {"PATH": os.defpath}, 3)


def most_at_once(options, wait_for=1):
    """Each job stays until `wait_for` jobs have started, and then a little longer."""
    script = (f"echo +1 >>events; until [ $(grep -c + events) -ge {wait_for} ]; do sleep 0.05; done"
              "; sleep 0.1; echo -1 >>events")
    with runner_in_a_folder() as runner:
        assert runner.run("all", [shell(f"job {n}", script, timeout=100, **own)
                                  for n, own in enumerate(options)])
        events = [int(event) for event in pathlib.Path("events").read_text().split()]
    assert len(events) == 2 * len(options)
    return max(itertools.accumulate(events))


def limit__is_reached_and_never_passed():
    assert most_at_once([{}] * 7, wait_for=3) == 3


def browsers__take_turns_and_hold_up_no_other_test():
    browsers = [{"locks": frozenset({"browser"})}] * 3
    assert most_at_once(browsers) == 1
    assert most_at_once([*browsers, {}], wait_for=2) == 2


def job_that_needs_all_cores__runs_alone():
    assert most_at_once([{}, {"alone": True}]) == most_at_once([{"alone": True}, {}]) == 1


def every_kind_of_failure__is_counted():
    scripts = ["echo 1..1; echo not ok 1", "echo 1..1; echo ok 1; exit 1", "echo 1..2; echo ok 1",
               "echo 1..1; echo ok 1; kill -9 $$", "echo ok 1", "true"]
    jobs = [*(shell(f"test {n}", script, build="gcc") for n, script in enumerate(scripts)),
            shell("hangs", "trap 'exit 0' TERM; echo 1..1; echo ok 1; sleep 1000 & wait",
                  build="gcc", timeout=0.3),
            Job("missing", ["./missing"], build="gcc"), shell("checker", "false"),
            shell("cached warning", "echo 'a.c:1: warning: x [\033[01m-Wshadow\033[m]'",
                  forbidden_output=COMPILER_WARNING),
            shell("warning without option", "echo 'a.c:2:\033[m \033[35mwarning: A redefined'",
                  forbidden_output=COMPILER_WARNING)]
    with runner_in_a_folder() as runner:
        assert runner.step(shell("good", "echo 1..1; echo ok 1", build="gcc"))
        assert [job.name for job in jobs if runner.step(job)] == []
        assert runner.tally.counts()[1] == len(jobs)


def log_of_a_failure__is_whole_and_outlives_the_next_run():
    screen = io.StringIO()
    with runner_in_a_folder(screen) as runner:
        runner.step(shell("a", "seq 5000; echo cause >&2; exit 1", build="gcc"))
        assert Runner(pathlib.Path.cwd(), runner.env, 1).step(
            shell("a", "echo 1..1; echo ok 1", build="gcc"))
        [log] = runner.failures.iterdir()
        assert {"cause", *map(str, range(1, 5001))} <= set(log.read_text().splitlines())
    assert str(log) in screen.getvalue()


def story_that_is_stopped__shows_the_case_that_hung():
    story = shell("story", '. "$SL_SOURCE/tests/story/tap.sh"; '
                  'hang() { seq 40 42; kill $$; }; that waits hang; the_end', build="gcc",
                  env={"SL_SOURCE": str(TOP), "SAFELIGHT": "/bin/true"})
    with runner_in_a_folder() as runner:
        assert not runner.step(story)
        [log] = runner.failures.iterdir()
        assert "# 41\n" in log.read_text() and "after: waits" in log.read_text()


def signals_that_the_caller_ignores__reach_a_test():
    for number in (signal.SIGHUP, signal.SIGINT):
        before = signal.signal(number, signal.SIG_IGN)
        with runner_in_a_folder() as runner:
            caught = runner.step(shell("a", f"trap 'exit 0' {number}; kill -{number} $$; exit 1"))
        signal.signal(number, before)
        assert caught


def note_of_a_successful_build__is_shown():
    screen = io.StringIO()
    with runner_in_a_folder(screen) as runner:
        assert runner.step(shell("build", "echo noise >&2; echo note: from an archive >&2"))
    assert "note: from an archive" in screen.getvalue() and "noise" not in screen.getvalue()


def progress__appears_while_a_build_runs():
    class Terminal(io.StringIO):
        def isatty(self):
            return True

        def write(self, text):
            if "7 of 90" in text:
                pathlib.Path("seen").touch()

    with runner_in_a_folder(Terminal()) as runner:
        assert runner.step(shell("build", "echo '[7/90] cc'; until [ -e seen ]; do sleep 0.1; done",
                                 timeout=100))


run_cases(globals())
