# SPDX-License-Identifier: GPL-3.0-or-later
"""What ran and how it ended: reads the TAP that test programs print, counts single
cases, not programs. A case that ran in several builds counts once: it passed if it passed in one
and failed in none."""
import re

LINES_SHOWN = 60
SLOWEST_SHOWN = 10
_CASE = re.compile(r"^(not )?ok\b\s*\d*\s*(?:- )?(.*)$")
_PLAN = re.compile(r"^1\.\.(\d+)\s*(?:#\s*skip\S*\s*(.*))?$", re.I)
_FOUND = re.compile(r"^#> (.*)$", re.M)  # numbers worth a reader's time, of a test that passed
_SKIP = re.compile(r"(?:^|\s)#\s*skip\S*\s*(.*)$", re.I)


def cases_of(stdout):
    """(how many were planned or None, [(name, outcome, what stood before it)]) of one TAP text."""
    planned, cases, said = None, [], []
    for line in stdout.splitlines():
        plan, case = _PLAN.match(line), _CASE.match(line)
        if plan:
            planned = int(plan[1])
            if planned == 0:
                cases.append(("all of it", "skip", plan[2] or "no reason given"))
        elif case:
            skip = _SKIP.search(case[2])
            name = _SKIP.sub("", case[2]).strip() or f"case {len(cases) + 1}"
            if case[1]:
                cases.append((name, "fail", "\n".join(said)))
            elif skip:
                cases.append((name, "skip", skip[1] or "no reason given"))
            else:
                cases.append((name, "pass", ""))
            said = []
        else:
            said.append(line)
    return planned, cases


def last_line(text: str) -> str:
    """The last line that a test printed."""
    lines = [line.strip() for line in text.splitlines()]
    own = [line for line in lines if line and not line.startswith("ninja: ")]
    return own[-1] if own else "no output"


class Tally:
    """Every case and check so far, by (program, case)."""

    def __init__(self):
        self.rows = {}
        self.found = []
        self.durations = []
        self.unshown = []

    def add(self, program, case, where, outcome, text=""):
        """One case ended as "pass", "fail" or "skip" in the build `where`."""
        self.rows.setdefault((program, case), []).append((where, outcome, text))
        if outcome == "fail":
            lines = text.rstrip().splitlines()
            cut = [f"... {len(lines) - LINES_SHOWN} lines before ..."] * (len(lines) > LINES_SHOWN)
            self.unshown.append("\n    ".join([f"FAILED [{where}] {program}: {case}", *cut,
                                               *lines[-LINES_SHOWN:]]))

    def new_failures(self):
        """Each failure that has not been returned before, with its output."""
        shown, self.unshown = self.unshown, []
        return shown

    def add_run(self, run, where):
        """Add the cases of one test program; returns their outcomes as a list."""
        self.durations.append((run.get("duration", 0), run["name"], where))
        self.found += [f"{run['name']} [{where}]: {line}" for line in _FOUND.findall(run["stdout"])]
        cases = self._cases_of_run(run)
        for case, outcome, text in cases:
            self.add(run["name"], case, where, outcome, text)
        return [outcome for _, outcome, _ in cases]

    @staticmethod
    def _cases_of_run(run):
        result, stdout = run["result"], run.get("stdout") or ""
        planned, cases = cases_of(stdout)
        told = planned is not None or bool(cases)
        if not told and result == "OK":
            return [("exit code", "pass", "")]
        if not told and result == "SKIP" and run.get("returncode") == 77:
            return [("exit code", "skip", stdout.strip() or "no reason given")]
        whole = planned is not None and (planned == 0 or planned == len(cases))
        good = result in ("OK", "SKIP") and told and whole
        if not good and not any(outcome == "fail" for _, outcome, _ in cases):
            text = f"{result}, return code {run.get('returncode')}\n"
            text += stdout + (run.get("stderr") or "")
            cases.append(("runs to its end", "fail", text))
        elif run.get("stderr"):
            cases = [(name, outcome, text + "\n" + run["stderr"] if outcome == "fail" else text)
                     for name, outcome, text in cases]
        return cases

    def outcome(self, key):
        """How one case ended over all builds."""
        outcomes = {outcome for _, outcome, _ in self.rows[key]}
        return "fail" if "fail" in outcomes else "pass" if "pass" in outcomes else "skip"

    def counts(self):
        """(passed, failed, skipped)"""
        ends = [self.outcome(key) for key in self.rows]
        return ends.count("pass"), ends.count("fail"), ends.count("skip")

    def report(self):
        """Print the figures that tests found, the skipped cases, the slowest tests, and each failed
        case with the last line of its output, for logs of which only the end is kept."""
        for line in self.found:
            print(line)
        whys = {}
        for key, ends in sorted(self.rows.items()):
            if self.outcome(key) == "skip":
                whys.setdefault(ends[0][2], []).append(": ".join(key))
        for why, names in whys.items():
            more = f" and {len(names) - 1} more" if len(names) > 1 else ""
            print(f"skipped: {names[0]}{more}: {why}")
        if self.durations:
            print("slowest tests:")
        for seconds, name, where in sorted(self.durations, reverse=True)[:SLOWEST_SHOWN]:
            print(f"{seconds:6.0f} s  {name} [{where}]")
        for text in self.new_failures():
            print(text)
        for key, ends in sorted(self.rows.items()):
            texts = [text for _, outcome, text in ends if outcome == "fail"]
            if texts:
                print("failed:", ": ".join([*key, last_line(texts[0])]))
