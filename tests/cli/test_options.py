#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each command accepts every option that its help lists, or that it had in a release
(released_options.txt). $SAFELIGHT is the program. Prints TAP.

Each option is followed by an unknown one, so no command runs. The parser stops at the first
mistake, so it has accepted the option if its error is the same as for the unknown option alone.
"""
import json
import os
import pathlib
import re
import subprocess
import sys

HERE = pathlib.Path(__file__).resolve().parent
TOP = HERE.parents[1]
OPTION = re.compile(r"(?<![\w-])(--[a-z][a-z0-9-]*|-[a-zA-Z0-9](?![\w-]))")
UNKNOWN = "--no-such-option"
VALUES = {"--progress": "none"}  # The parser takes "1" as the value of every other option.
ENDING = {"-h", "--help", "--version"}  # These print their text at once.


def run(*arguments):
    return subprocess.run([os.environ["SAFELIGHT"], *arguments], capture_output=True, text=True,
                          stdin=subprocess.DEVNULL, env={"HOME": "/nonexistent"}, check=False)


def help_of(*command):
    return json.loads(run("--json", "help", *command).stdout)


def listed_in_help(page):
    """Those in the usage lines and the table. A sentence may name another command's options."""
    usage = re.findall(r"^usage:.*(?:\n .*)*", page, re.M)
    rows = re.findall(r"^ {2,6}(-\S+(?: \S+)*)", page, re.M)
    return set(OPTION.findall(" ".join(usage + rows)))


def released():
    options = {}
    for line in (HERE / "released_options.txt").read_text("utf-8").splitlines():
        if not line.startswith("#"):
            command, *own = line.split()
            options.setdefault(command, set()).update(own)
    return options


def refused(command, options):
    """`command` is empty for the options that come before a command."""
    alone = run(*command, UNKNOWN)
    if alone.returncode != 2 or UNKNOWN not in alone.stderr:
        yield f"{UNKNOWN} is not refused: {alone.stderr}"
    for option in sorted(options):
        if option in ENDING:
            done = run(*command, option)
            accepted = done.returncode == 0
        else:
            done = run(*command, option, VALUES.get(option, "1"), UNKNOWN)
            accepted = (done.returncode, done.stderr) == (2, alone.stderr)
        if not accepted:
            yield f"{option}: {done.stderr}"


def compiles(declaration):
    source = (f'#include "cli/cli.h"\nextern const struct sl_cli_option {declaration};\n'
              "sl_rc parse(struct sl_cli *c) { return sl_cli_parse_options(c, table, NULL); }\n")
    folders = [f"-I{folder}" for folder in (TOP / "include", TOP / "src", *TOP.glob("src/*/"))]
    return subprocess.run(["cc", "-std=gnu23", "-D_GNU_SOURCE", "-fsyntax-only", *folders, "-xc",
                           "-"], input=source.encode(), capture_output=True).returncode == 0


def results():
    tables = {"table[SL_CLI_OPTIONS_MAX + 1]": True, "table[SL_CLI_OPTIONS_MAX + 2]": False,
              "*table": False}
    yield "table_that_may_be_too_long__fails_the_build", [
        table for table, fits in tables.items() if compiles(table) != fits]
    overview, earlier = help_of(), released()
    common = listed_in_help(overview["page"]) | earlier.pop("*")
    yield "common_options__are_accepted", [*refused(["version"], common - {"--version"}),
                                           *refused([], common & ENDING)]
    for name in sorted(set(earlier) | {verb["name"] for verb in overview["verbs"]}):
        options = listed_in_help(help_of(name)["page"]) | earlier.get(name, set())
        yield name.replace("-", "_") + "__accepts_its_options", list(refused([name], options))


def main():
    found = dict(results())
    for number, (name, faults) in enumerate(found.items(), 1):
        for fault in faults:
            print("#", fault.strip().replace("\n", "\n# "))
        print("not ok" if faults else "ok", number, "-", name)
    print(f"1..{len(found)}")
    return any(found.values())


if __name__ == "__main__":
    sys.exit(main())
