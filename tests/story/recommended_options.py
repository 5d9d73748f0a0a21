#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the commands that messages recommend: in `safelight COMMAND ... --option`, the option must
be in that command's help, or be a common option. Prints each fault.

usage: recommended_options.py SAFELIGHT MESSAGES.pot
"""
import ast
import json
import pathlib
import re
import subprocess
import sys
from typing import Any

OPTION = r"(?<![\w-])--[a-z][a-z-]*"
# A command ends with its line, at punctuation, or at the next command. An indented line that
# begins with an option continues it, unless it is a row in a table of options.
COMMAND = r"\bsafelight ([a-z-]+)((?:(?!safelight |[,.:] |[`;\n]).|\n +(?=\[?--(?!.*  )))*)"


def help_of(*command: str) -> Any:
    return json.loads(subprocess.run([sys.argv[1], "--json", "help", *command], check=True,
                                     capture_output=True).stdout)


def main() -> bool:
    overview = help_of()
    options = {name: set(re.findall(OPTION, overview["page"] + help_of(name)["page"]))
               for name in (command["name"] for command in overview["verbs"])}
    template = pathlib.Path(sys.argv[2]).read_text("utf-8")
    checked = faults = 0
    for lines in re.findall(r'^msgid(?:_plural)? ((?:".*"\n)+)', template, re.M):
        for command, arguments in re.findall(COMMAND, ast.literal_eval(f"({lines})")):
            for option in re.findall(OPTION, arguments) if command in options else []:
                checked += 1
                if option not in options[command]:
                    faults += 1
                    print(f"{command} has no {option}: safelight {command}{arguments}")
    print(f"options checked: {checked}")
    return faults > 0 or checked < 100  # so few: the template was not understood


sys.exit(main())
