#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the end-to-end tests of the sandbox against a built or installed `safelight`. Prints TAP.

Each file of tests gets its own network, mounts and process ids, so it reaches only the servers that
it starts, and leaves no process behind. That needs root. The files run at the same time.

usage: run.py SAFELIGHT BUILD [TEXT...]

BUILD is a build folder of the same source, with the test programs that build.sh makes. TEXT selects
the cases whose name contains it.
"""
import concurrent.futures
import importlib
import os
import pathlib
import re
import signal
import subprocess
import sys
import tempfile
import time
import traceback

SCRIPT = pathlib.Path(__file__).resolve()
UNSHARE = ["unshare", "--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc"]


def run_cases(module, wanted):
    """This is process 1 of the new namespaces."""
    signal.signal(signal.SIGINT, signal.default_int_handler)  # a background job ignores it
    os.umask(0o077)
    harness = importlib.import_module("harness")
    importlib.import_module("network").set_up()
    importlib.import_module(module)
    for name, function in harness.CASES.items():
        if wanted and not any(text in name for text in wanted):
            continue
        began = time.monotonic()
        try:
            with harness.cleanup:
                os.chdir(harness.cleanup.enter_context(tempfile.TemporaryDirectory()))
                function()
            print(f"ok - {name}")
        except Exception:
            print(*(f"# {line}" for line in traceback.format_exc().splitlines()), sep="\n")
            print(f"not ok - {name}")
        if time.monotonic() - began > 10:
            print(f"# that took {time.monotonic() - began:.0f} s")


def run_file(file):
    """Returns its output."""
    safelight, build, *wanted = sys.argv[1:]
    # /tmp may be a RAM disk, where no copy can be verified.
    with tempfile.TemporaryDirectory(dir="/var/tmp", prefix="confinement.") as work:
        os.chmod(work, 0o711)  # Apache runs as nobody
        os.mkdir(f"{work}/user")
        environment = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "LC_ALL": "C.UTF-8",
                       "HOME": f"{work}/user", "TMPDIR": work, "SL_SOURCE": SCRIPT.parents[2],
                       "SAFELIGHT": os.path.realpath(safelight), "BUILD": os.path.realpath(build)}
        done = subprocess.run(
            [*UNSHARE, sys.executable, "-Bu", SCRIPT, "--inside", file.stem, *wanted], cwd=work,
            env=environment, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, encoding="utf-8")
    return done.stdout + (f"not ok - {file.name} runs to its end\n" if done.returncode else "")


def main():
    if len(sys.argv) < 3:
        return __doc__
    if sys.argv[1] == "--inside" and os.getpid() == 1:
        return run_cases(sys.argv[2], sys.argv[3:])
    if os.geteuid() != 0:
        print("1..0 # SKIP these tests need root")
        return 0
    files, results = sorted(SCRIPT.parent.glob("test_*.py")), []
    with concurrent.futures.ThreadPoolExecutor(len(files)) as pool:
        for output in pool.map(run_file, files):
            print(output, end="", flush=True)
            results += re.findall(r"^(ok|not ok) ", output, re.M)
    print(f"1..{len(results)}")
    return 0 if set(results) == {"ok"} else 1


sys.exit(main())
