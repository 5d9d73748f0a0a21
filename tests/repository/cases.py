# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the functions of a test whose names contain "__" as its cases, and prints TAP."""
import sys
import traceback


def run_cases(names):
    cases = [value for name, value in names.items() if "__" in name.strip("_")]
    failed = False
    print(f"1..{len(cases)}")
    for number, case in enumerate(cases, 1):
        try:
            case()
            print(f"ok {number} - {case.__name__}")
        except Exception:
            failed = True
            print(*("# " + line for line in traceback.format_exc().splitlines()), sep="\n")
            print(f"not ok {number} - {case.__name__}")
    sys.exit(failed)
