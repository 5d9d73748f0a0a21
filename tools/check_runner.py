# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the jobs of ./check under one limit on parallel work, shows progress, and keeps the logs."""
import contextlib
import dataclasses
import os
import pathlib
import re
import shlex
import shutil
import signal
import subprocess
import sys
import time
from typing import Mapping, Sequence

from check_history import History
from check_times import JobTime, Times, processor_seconds
from tally import Tally, cases_of

Command = Sequence[str | int | pathlib.Path]

BUILDS = "builds"
NOBODY = 65534  # the user nobody and the group nogroup, on every Debian
NINJA_STATUS = re.compile(r"^\[(\d+)/(\d+)\] .*\n", re.M)
NOTE = re.compile(r"^note: .*", re.M)  # shown even if the step succeeds
# Under ASan, gold prints thousands of these, which would hide the error of a failed build.
LINKER_NOISE = re.compile(r"^\S+: warning: Cannot export local symbol '__asan_\w+'\n", re.M)


@dataclasses.dataclass
class Job:
    """A test program, a checker or a step of a build."""
    name: str
    command: Command
    env: Mapping[str, str] = dataclasses.field(default_factory=dict)
    cwd: pathlib.Path | None = None
    timeout: float = 5000
    build: str = ""  # set for a test, which prints TAP; any other job counts as one case
    locks: frozenset[str] = frozenset()  # jobs that share a lock never run together
    alone: bool = False  # it uses all cores itself, or changes what other jobs read
    drop_root: bool = False
    forbidden_output: re.Pattern[str] | None = None
    suite: str = BUILDS  # the share of the time that it uses: see check_times.py

    @property
    def key(self) -> str:
        """Identifies the job, also in a file's name."""
        return "-".join(re.findall(r"\w+", f"{self.name} {self.build}"))


def as_ordinary_user() -> list[str]:
    """The prefix that makes a command drop root."""
    if os.geteuid() != 0:
        return []
    return ["setpriv", f"--reuid={NOBODY}", f"--regid={NOBODY}", "--clear-groups",
            "--inh-caps=-all", "--bounding-set=-all", "--no-new-privs"]


class Process:
    """A running job. Its output goes straight to files, so an interrupted run loses none."""

    def __init__(self, job: Job, env: Mapping[str, str], logs: pathlib.Path) -> None:
        self.job, self.began, self.timed_out = job, time.monotonic(), False
        self.time = JobTime(job.name, job.build, job.suite)
        self.out, self.err = logs / f"{job.key}.log", logs / f"{job.key}.err"
        prefix = as_ordinary_user() if job.drop_root else []
        for path in (self.out, self.err):  # a job of a killed run may still write to the old ones
            path.unlink(missing_ok=True)
        with self.out.open("ab") as out, self.err.open("ab") as err:
            for log in (out, err) if prefix else ():  # or the test could not open /dev/stderr
                os.fchown(log.fileno(), NOBODY, NOBODY)
            # With `env`, a missing program is one failed job and not the end of the run. It also
            # restores the signals that `nohup` or `&` ignore, because tests send them.
            self.child = subprocess.Popen(
                [*prefix, "env", "--default-signal", *map(str, job.command)],
                stdin=subprocess.DEVNULL, stdout=out, stderr=err, cwd=job.cwd,
                env={**env, **job.env}, start_new_session=True)

    def has_ended(self) -> bool:
        """Also ends a job that has passed its deadline."""
        if self.child.poll() is None and time.monotonic() - self.began > self.job.timeout:
            self.timed_out = True
            self.stop()
        return self.child.poll() is not None

    def stop(self) -> None:
        """Ends the job and its children, after ten seconds for cleaning up."""
        for number in (signal.SIGTERM, signal.SIGKILL):
            with contextlib.suppress(ProcessLookupError, subprocess.TimeoutExpired):
                os.killpg(self.child.pid, number)
                self.child.wait(timeout=10)


def may_start(job: Job, running: list[Process], limit: int) -> bool:
    return len(running) < limit and not any(
        job.alone or other.job.alone or job.locks & other.job.locks for other in running)


class Progress:
    """One line that is rewritten on a terminal, and repeated now and then in a log."""

    def __init__(self, title: str, total: int) -> None:
        self.title, self.total, self.terminal = title, total, sys.stdout.isatty()
        self.interval = 1 if self.terminal else 60 if os.environ.get("CI") else 10
        self.began = self.shown = time.monotonic()

    def update(self, done: int, running: list[Process]) -> None:
        if not running or time.monotonic() - self.shown < self.interval:
            return
        self.shown = time.monotonic()
        if self.total > 1:
            state = f"{done} of {self.total}; now {', '.join(one.job.name for one in running)}"
        else:
            counts = NINJA_STATUS.findall(running[0].out.read_text("utf-8", "replace"))
            state = " of ".join(counts[-1]) if counts else ""
        line = self.line("...", state)
        if self.terminal:
            print(f"\r{line[:shutil.get_terminal_size().columns - 1]}\033[K", end="", flush=True)
        else:
            print(line, flush=True)

    def line(self, outcome: str, details: str) -> str:
        seconds = time.monotonic() - self.began
        return f"{self.title:<18} {outcome:<7} {seconds:4.0f} s   {details}".rstrip()

    def say(self, text: str) -> None:
        print("\r\033[K" * self.terminal + text, flush=True)


class Runner:
    """Runs one group of jobs after another, and counts their cases."""

    def __init__(self, work: pathlib.Path, env: Mapping[str, str], limit: int,
                 history: History) -> None:
        self.env, self.limit, self.history, self.tally = env, limit, history, Tally()
        self.logs, self.failures = work / "logs", work / "failures"
        self.times = Times()
        self.not_repeated = 0
        self.logs.mkdir(parents=True, exist_ok=True)
        self.failures.mkdir(exist_ok=True)

    def step(self, job: Job) -> bool:
        return self.run(job.name, [job])

    def run(self, title: str, jobs: Sequence[Job]) -> bool:
        """Starts the jobs that failed last time, and then the others in their order, as the limit
        and the locks allow. True if none failed."""
        progress = Progress(title, len(jobs))
        earlier = [job for job in jobs if job.key in self.history.passed]
        outcomes = [outcome for job in earlier for outcome in self.count_earlier_pass(job)]
        waiting = sorted((job for job in jobs if job.key not in self.history.passed),
                         key=lambda job: not self.history.failed_last_time(job.key))
        running: list[Process] = []
        try:
            while waiting or running:
                while len(running) < self.limit and (job := next(
                        (job for job in waiting if may_start(job, running, self.limit)), None)):
                    waiting.remove(job)
                    running.append(Process(job, self.env, self.logs))
                    self.times.add(running[-1].child.pid, running[-1].time)
                progress.update(len(jobs) - len(waiting) - len(running), running)
                time.sleep(0.02)
                self.times.reap_orphans([process.child.pid for process in running])
                for process in list(running):
                    before = processor_seconds()
                    if process.has_ended():
                        running.remove(process)
                        process.time.processor += processor_seconds() - before
                        outcomes += self.record(process, progress)
        finally:
            for process in running:
                process.stop()
        counts = (f"{outcomes.count('pass')} passed, {outcomes.count('fail')} failed, "
                  f"{outcomes.count('skip')} skipped")
        details = [counts] * (outcomes != ["pass"])
        details += [f"{len(earlier)} of {len(jobs)} jobs passed in an earlier run"] * bool(earlier)
        good = "fail" not in outcomes
        progress.say(progress.line("ok" if good else "FAILED", "; ".join(details)))
        return good

    def count_earlier_pass(self, job: Job) -> list[str]:
        """The last line of a continued run is then the same as that of a whole one."""
        self.not_repeated += 1
        cases = self.history.passed[job.key]
        for case in cases:
            self.tally.add(job.name if job.build else "check", case, job.build or "check", "pass")
        return ["pass"] * len(cases)

    def record(self, process: Process, progress: Progress) -> list[str]:
        """Counts the cases of a job that has ended, and shows a failure at once."""
        job, status = process.job, process.child.returncode
        seconds = process.time.seconds = time.monotonic() - process.began
        out, err = (log.read_text("utf-8", "replace") for log in (process.out, process.err))
        if process.timed_out:
            err += f"\nstopped after {job.timeout:.0f} s\n"
        good = status == 0 and not process.timed_out
        if job.build:
            planned = re.search(r"^1\.\.\d", out, re.M)
            result = "SKIP" if status == 77 else "OK" if good and planned else "ERROR"
            outcomes = self.tally.add_run({"name": job.name, "result": result, "returncode": status,
                                           "stdout": out, "stderr": err, "duration": seconds},
                                          job.build)
        else:
            text = NINJA_STATUS.sub("", LINKER_NOISE.sub("", out + err))
            forbidden = job.forbidden_output and job.forbidden_output.search(text)
            outcomes = ["pass" if good and not forbidden else "fail"]
            self.tally.add("check", job.name, "check", outcomes[0], text)
            for note in NOTE.findall(err):
                progress.say(note)
        # A build must run again, because its folder may be gone. So must a job that skipped a case,
        # because the machine may now have what the case needs.
        is_done = job.suite != BUILDS and set(outcomes) == {"pass"}
        cases = [case for case, _, _ in cases_of(out)[1]] if job.build else [job.name]
        self.history.note(job.key, "fail" in outcomes, cases if is_done else [])
        if "fail" in outcomes:
            # The name has the time, so that a second attempt does not replace the evidence.
            kept = self.failures / (time.strftime("%Y%m%d-%H%M%S-") + process.out.name)
            kept.write_text(f"$ {shlex.join(map(str, job.command))}\n{out}\n"
                            f"--- standard error\n{err}\n--- exit status {status}\n", "utf-8")
            progress.say("\n".join([*self.tally.new_failures(), f"    whole log: {kept}"]))
        return outcomes

    def write_lists(self) -> None:
        """Each case with its result, and each job with its time."""
        cases = (f"{': '.join(key)}\t{self.tally.outcome(key)}\n" for key in self.tally.rows)
        (self.logs / "cases.txt").write_text("".join(sorted(cases)), "utf-8")
        self.times.write(self.logs / "times.tsv")
