#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The runner of ./check keeps to its limit and locks, misses no failure, and keeps whole logs."""
import contextlib
import io
import itertools
import os
import pathlib
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile

from cases import run_cases
from check_builds import COMPILER_WARNING, TOP
from check_history import History, source_fingerprint
from check_runner import Job, Runner
from check_times import read_shares, report_shares


def shell(name, script, **options):
    return Job(name, ["sh", "-c", script], **options)


def next_runner(limit=1):
    """As a new run of ./check in the current folder."""
    folder = pathlib.Path.cwd()
    return Runner(folder, {"PATH": os.defpath}, limit, History(folder / "memory"))


@contextlib.contextmanager
def runner_in_a_folder(screen=None):
    with tempfile.TemporaryDirectory() as folder, contextlib.chdir(folder):
        with contextlib.redirect_stdout(screen or io.StringIO()):
            yield next_runner(3)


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
        assert next_runner().step(shell("a", "echo 1..1; echo ok 1", build="gcc"))
        [log] = runner.failures.iterdir()
        assert {"cause", *map(str, range(1, 5001))} <= set(log.read_text().splitlines())
    assert str(log) in screen.getvalue()


def noted(name, ending="echo ok 1; echo ok 2 - b", suite="main", build="gcc"):
    """A test with two cases, which notes that it was started."""
    return shell(name, f"echo {name} >>started; echo 1..2; {ending}", build=build, suite=suite)


def run_again(jobs, seed=None, start_again=False):
    """Returns the names of the jobs in the order of their start, and the sum of the cases."""
    runner, started = next_runner(), pathlib.Path("started")
    if seed:
        if not pathlib.Path("top").exists():
            subprocess.run(["sh", "-c", "mkdir top; touch top/.gitignore; echo 1 >top/a"])
        runner.history.continue_with(pathlib.Path("top"), seed, start_again)
    started.write_text("")
    runner.run("all", jobs)
    return "".join(started.read_text().split()), runner.tally.counts()


def test_that_failed_last_time__starts_first_until_it_passes():
    jobs = [noted("a"), noted("b"), noted("c", "[ -e fixed ] && echo ok 1 && echo ok 2")]
    with runner_in_a_folder():
        assert run_again(jobs)[0] == "abc"
        assert run_again(jobs[:2])[0] == "ab"
        pathlib.Path("fixed").touch()
        assert [run_again(jobs)[0], run_again(jobs)[0]] == ["cab", "abc"]


def run_that_was_killed__continues_and_counts_every_case():
    jobs = [noted("a"), noted("b", "[ -e killed ] || kill -9 $PPID; echo ok 1; echo ok 2"),
            noted("c", suite="linters", build="")]
    with runner_in_a_folder():
        if (child := os.fork()) == 0:
            run_again(jobs, "1")
            os._exit(0)
        assert os.WIFSIGNALED(os.waitpid(child, 0)[1])
        pathlib.Path("killed").touch()
        with next(pathlib.Path("memory").glob("passed-*")).open("a") as file:
            file.write('\n{"b-gcc": ["case 1", ')
        assert run_again(jobs, "1") == ("bc", (5, 0, 0))
        assert run_again(jobs, "1") == ("", (5, 0, 0))


def continued_run__repeats_builds_failures_and_skipped_cases():
    jobs = [noted("a", "echo ok 1; echo not ok 2"), noted("b", "echo ok 1; echo ok 2 '# SKIP'"),
            noted("c", "echo ok 1; echo ok 2; exit 1"), noted("d", suite="builds", build=""),
            noted("e"), noted("e", "exit 1", build="asan")]
    with runner_in_a_folder():
        _, counts = run_again(jobs, "1")
        assert run_again(jobs, "1") == ("acebd", counts)


def earlier_pass__counts_only_with_the_same_fingerprint():
    jobs = [noted("a")]
    with runner_in_a_folder():
        assert [run_again(jobs, *how)[0] for how in
                (["one"], ["two"], [], ["one"], ["one", True])] == ["a", "a", "a", "", "a"]


def pass_after_an_edit_during_the_run__is_not_saved():
    edit = "[ -e edited ] || { touch edited; echo 22 >top/a; }; echo ok 1; echo ok 2"
    jobs = [noted("a"), noted("b", edit), noted("c")]
    with runner_in_a_folder():
        assert run_again(jobs, "1")[0] == "abc"
        pathlib.Path("top/a").write_text("1\n")
        assert run_again(jobs, "1")[0] == "bc"


def later_failure__cancels_a_pass_but_repeating_one_job_keeps_the_others():
    jobs = [noted("a"), noted("b", "[ ! -e broken ] && echo ok 1 && echo ok 2")]
    with runner_in_a_folder():
        run_again(jobs, "1")
        assert run_again(jobs[:1], "1", start_again=True)[0] == "a"
        assert run_again(jobs, "1")[0] == ""
        pathlib.Path("broken").touch()
        run_again(jobs)
        assert run_again(jobs, "1")[0] == "b"


def fingerprint__changes_with_the_source_but_not_with_a_build():
    git = "git -c user.name=a -c user.email=a@example.org"
    seen = set()
    with runner_in_a_folder():
        def is_new_after(script, seed="1"):
            subprocess.run(["sh", "-ec", script], check=True)
            before = len(seen)
            seen.add(source_fingerprint(pathlib.Path("top"), seed))
            return len(seen) > before

        assert is_new_after(f"mkdir -p top/src; cp {shlex.quote(str(TOP))}/.gitignore top")
        for edit in ("echo 1 >top/src/a", "echo 2 >top/src/a", "mv top/src/a top/src/build",
                     "chmod +x top/src/build", "ln -s nowhere top/link"):
            assert is_new_after(edit), edit
        assert not is_new_after("cd top; mkdir build build-gcc src/__pycache__; touch src/build "
                                "build/a build-gcc/a src/__pycache__/a safelight_1.deb")
        assert is_new_after("", seed="2")
        if shutil.which("git"):
            assert is_new_after(f"cd top; git init -q; {git} commit -q --allow-empty -m one")
            assert is_new_after(f"cd top; {git} commit -q --allow-empty -m two")


def work_of_an_orphan__is_charged_to_its_job():
    work = f"{sys.executable} -c 'import time\nwhile time.process_time() < 0.3: pass'"
    with runner_in_a_folder() as runner:
        assert runner.step(shell("a", f"({work} & echo $! >pid); "
                                 "while kill -0 $(cat pid); do sleep 0.2; done", timeout=100))
        assert runner.times.rows[0].processor >= 0.3


def report_of_times__marks_a_suite_that_is_over_its_share():
    with runner_in_a_folder() as runner:
        runner.run("all", [noted("a"), noted("b", suite="asan")])
        runner.write_lists()
        with open(runner.logs / "times.tsv", "a") as file:
            file.write("1\t6000\tc\tasan\tasan\n")
        rows = [line.split() for line in report_shares(runner.logs / "times.tsv").splitlines()]
    shares = read_shares()
    assert ["main", "0.0", f"{shares['main']:.1f}"] in rows
    assert ["asan", "100.0", f"{shares['asan']:.1f}", "over"] in rows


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
