#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs a command many times, and fails each open, read, listing and stat below FOLDER in turn.

Each run must have the undisturbed result (exit code, output and written files), or say that
something could not be read. FOLDER is put back after each run. A fault is one call, every call of
one kind on a path, or every call on and below a path; $SL_SEED chooses between EIO and EACCES.
If the command has --json and --progress=json, the fields of its result are compared.
With SL_SHORT=1, it stops when a few faults have struck, at different places in the program.
"""
import argparse
import collections
import errno
import json
import os
import random
import re
import shutil
import stat
import subprocess
import sys
import tempfile
import threading
from pathlib import Path

SAYS_SO = (r"Input/output error|Permission denied|(cannot|could not)( be)? (read|list)|unreadable"
           r"|unreachable|another user")
# Some messages have no kind, so their text counts too.
SAYS_SO_IN_JSON = (r"Input/output error|Permission denied|\.(away|incomplete)=True"
                   rf"|\.kind='(io-error|no-permission|keeper-unreachable)'|\.text=.*({SAYS_SO})")
TIMES = r"\d{4}-\d\d-\d\d([T ]\d\d:\d\d(:\d\d)?)?|\b\d\d:\d\d(:\d\d)?"
# Unix times, free space, and the name of a disk, which is empty if the system does not give it
CHANGING_FIELDS = r"(?<==)\d{10}$|(?<=\.cards_left=).*|(?<=\.disk=).*"
RANDOM_NAME = r"(\b[0-9a-f]{2}/)?[0-9a-f]{16,}|(?<=/)[0-9a-f]{2}$"
HANG_SECONDS = 120
SHORT = os.environ.get("SL_SHORT") == "1"

Fault = collections.namedtuple("Fault", "call path nth error")
Result = collections.namedtuple("Result", "code lines written calls")


def parse_arguments():
    parser = argparse.ArgumentParser(description=__doc__)
    add = parser.add_argument
    add("--exit", type=int, default=0, help="the exit code of an undisturbed run")
    add("--mask", default="$^", metavar="REGEX", help="output that differs from run to run")
    add("--cache", default="$^", metavar="REGEX", help="written files that are not compared")
    add("--says", default="$^", metavar="REGEX", help="more ways to say that a read failed")
    add("--require", metavar="SHELL", help="must succeed after each run, whatever that said; "
        "it gets the output on standard input, and the exit code in $CODE")
    add("--until", metavar="REGEX", help="a server is stopped after this line and --require")
    add("--only", default="", metavar="REGEX", help="fail only these paths")
    add("--short", type=int, default=20, metavar="N", help="the number of faults with SL_SHORT=1")
    add("folder", type=os.path.realpath)
    add("command", nargs=argparse.REMAINDER)
    return parser.parse_args()


def fields(value, path=""):
    """Yields a line for each field. An array's objects go by name, because positions can shift."""
    if isinstance(value, dict):
        for key, item in value.items():
            yield from fields(item, f"{path}.{key}")
    elif isinstance(value, list) and value and isinstance(value[0], dict):
        for item in value:
            yield from fields(item, f"{path}[{item.get('name', item.get('number', ''))}]")
    else:
        yield re.sub(CHANGING_FIELDS, "*", f"{path}={value!r}")


def json_as_lines(output):
    objects = [json.loads(line) for line in output.splitlines()]
    return "\n".join(line for one in objects if "task" not in one for line in fields(one))


class Snapshot:
    """A folder's content. Hidden files at its top belong to the story, and are left alone."""

    def __init__(self, folder, copy):
        self.folder, self.copy = Path(folder), copy
        shutil.copytree(folder, copy, symlinks=True)
        self.stamps = dict(self.scan(folder))

    def scan(self, folder, prefix=""):
        for entry in os.scandir(folder):
            name, info = prefix + entry.name, entry.stat(follow_symlinks=False)
            if name.startswith("."):
                continue
            if stat.S_ISDIR(info.st_mode):
                yield name, "folder"
                yield from self.scan(entry.path, name + "/")
            else:
                yield name, (info.st_ino, info.st_size, info.st_mtime_ns)

    def restore(self):
        """Returns the content of each file that had changed, or None if it was removed."""
        now, written = dict(self.scan(self.folder)), {}
        changed = sorted({name for name, _ in now.items() ^ self.stamps.items()})
        for name in reversed(changed):
            path = self.folder / name
            if now.get(name) == "folder":
                path.rmdir()
            elif name in now:
                written[name] = path.read_bytes()
                path.unlink()
        for name in changed:
            path = self.folder / name
            if self.stamps.get(name) == "folder":
                path.mkdir(0o700)
            elif name in self.stamps:
                info = shutil.copy2(self.copy / name, path).stat()
                self.stamps[name] = info.st_ino, info.st_size, info.st_mtime_ns
                if written.setdefault(name) == path.read_bytes():
                    del written[name]
        return written


class Trial:
    """One command, and the result that it has without a fault."""

    def __init__(self, options, scratch):
        self.options, self.log, self.library = options, scratch / "log", scratch / "faults.so"
        self.is_json = "--json" in options.command
        subprocess.run(["cc", "-D_GNU_SOURCE", "-shared", "-fPIC", "-o", self.library,
                        Path(__file__).with_suffix(".c")], check=True)
        self.snapshot = Snapshot(options.folder, scratch / "copy")
        self.normal, again = self.run(), self.run()
        # A file that is encrypted anew in each run can be compared only by its name.
        self.stable = dict(self.normal.written.items() & again.written.items())
        if self.normal.code != options.exit or self.differences(again):
            sys.exit("\n".join([f"undisturbed runs exit with {self.normal.code}, or differ:",
                                *self.normal.lines, *self.differences(again)]))

    def environment(self, fault):
        chosen = zip(("FAULT_CALL", "FAULT_PATH", "FAULT_NTH", "FAULT_ERRNO"), map(str, fault))
        return {**os.environ, "FAULT_FOLDER": self.options.folder, "FAULT_LOG": str(self.log),
                "LD_PRELOAD": f"{self.library} {os.environ.get('LD_PRELOAD', '')}", **dict(chosen)}

    def meets_requirement(self, output, code):
        return not self.options.require or subprocess.run(
            self.options.require, shell=True, input=output.encode(), check=False,
            env={**os.environ, "CODE": str(code)}).returncode == 0

    def run(self, fault=()):
        """The result's code is None if --require failed."""
        options, output, met = self.options, "", None
        self.log.write_text("")
        with subprocess.Popen(options.command, env=self.environment(fault), errors="replace",
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT) as process:
            deadline = threading.Timer(HANG_SECONDS, process.kill)
            deadline.start()
            for line in process.stdout:
                output += line
                if options.until and met is None and re.search(options.until, line):
                    met = self.meets_requirement(output, 0)
                    process.terminate()
            deadline.cancel()
        if met is None:
            met = self.meets_requirement(output, process.returncode)
        if self.is_json and process.returncode >= 0:
            output = json_as_lines(output)
        written = {name: content for name, content in self.snapshot.restore().items()
                   if not re.search(options.cache, name)}
        return Result(process.returncode if met else None,
                      re.sub(f"{options.mask}|{TIMES}", "*", output).splitlines(), written,
                      [line.split("\t") for line in self.log.read_text().splitlines()])

    def facts(self, result):
        facts = collections.Counter([f"exit {result.code}", *result.lines])
        for name, content in result.written.items():
            how = "writes" if self.stable.get(name, content) == content else "writes other bytes to"
            facts[f"{'removes' if content is None else how} {re.sub(RANDOM_NAME, '*', name)}"] += 1
        return facts

    def differences(self, result):
        normal, facts = self.facts(self.normal), self.facts(result)
        return [f"- {fact}" for fact in normal - facts] + [f"+ {fact}" for fact in facts - normal]

    def judge(self, result):
        if result.code is None or result.code < 0:
            return "wrong"
        if not result.calls:
            return "not reached"  # a temporary name, or a random sample
        differences = self.differences(result)
        if not differences:
            return "unchanged"
        added = "\n".join(line for line in differences if line.startswith("+"))
        says_so = SAYS_SO_IN_JSON if self.is_json else SAYS_SO
        return "reported" if re.search(f"{says_so}|{self.options.says}", added) else "wrong"

    def faults(self):
        counts, places = collections.Counter(), {}
        for call, path, _, callers in self.normal.calls:
            counts[call, path] += 1
            if re.search(self.options.only, path):
                places[call, path, counts[call, path]] = callers
                places.setdefault(("any", path, 0), callers)
                if counts[call, path] == 2:
                    places[call, path, 0] = callers
        faults = [Fault(*place, self.chance(*place).choice((errno.EIO, errno.EACCES)))
                  for place in places]
        if not SHORT:
            return faults
        # Among files with random names, the newest is the one that the story is about.
        faults.sort(key=lambda fault: (self.chance(*fault[:3]).random(), -modified(fault.path)))
        chosen = {}
        for fault in faults:
            chosen.setdefault(places[fault[:3]], fault)
        return list(chosen.values())

    def chance(self, call, path, nth):
        """Depends neither on random file names, nor on the order of the threads."""
        name = re.sub(RANDOM_NAME, "*", path.removeprefix(self.options.folder))
        return random.Random(f"{os.environ.get('SL_SEED', '1')} {call} {name} {nth}")


def modified(path):
    return os.stat(path).st_mtime_ns if os.path.exists(path) else 0


def describe(fault, result):
    text = f"{errno.errorcode[fault.error]} at {fault.call} {fault.nth or '(always)'} {fault.path}"
    if result.code is None:
        text += ": --require failed"
    for _, _, program, callers in result.calls[:1]:
        names = subprocess.run(["addr2line", "-fe", program, *callers.split()], check=False,
                               input="", capture_output=True, text=True).stdout.splitlines()
        text += "\n    in " + " < ".join(names[::2])
    return text


def main():
    counts, shown = collections.Counter(wrong=0), set()
    with tempfile.TemporaryDirectory() as scratch:
        trial = Trial(parse_arguments(), Path(scratch))
        for fault in trial.faults():
            result = trial.run(fault)
            outcome = trial.judge(result)
            counts[outcome] += 1
            differences = tuple(trial.differences(result))
            example = differences, re.sub(RANDOM_NAME, "*", fault.path)
            if outcome == "wrong" and example not in shown:
                shown.add(example)
                print(describe(fault, result), *differences, sep="\n    ", flush=True)
            if SHORT and counts.total() - counts["not reached"] == trial.options.short:
                break
    print(f"{counts.total()} faults:", ", ".join(f"{n} {what}" for what, n in counts.items()))
    return counts["wrong"] > 0 or counts["unchanged"] + counts["reported"] == 0


if __name__ == "__main__":
    sys.exit(main())
