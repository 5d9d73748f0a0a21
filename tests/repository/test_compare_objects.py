#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""compare_objects.py accepts a renaming, and notices each way in which one can change behaviour.

Prints TAP. usage: test_compare_objects.py SOURCE-FOLDER
"""
import pathlib
import subprocess
import sys
import tempfile

TOOL = pathlib.Path(sys.argv[1]) / "tools/compare_objects.py"
CALLEES = "int one(void) { return 1; }\nint two(void) { return 2; }\n"
CALLER = ('int one(void), two(void);\nstatic char text[] = "x";\n'
          "int sum(int a, int b) { return one() + a + *text; }\n")
# (case, the files of the second build, whether it differs)
BUILDS = [
    ("a_renaming", {"c.c": CALLEES.replace("one", "first"),
                    "b.c": CALLER.replace("one", "first").replace("text", "label")}, False),
    ("another_variable", {"a.c": CALLEES, "b.c": CALLER.replace("+ a", "+ b")}, True),
    ("another_callee", {"a.c": CALLEES, "b.c": CALLER.replace("one()", "two()")}, True),
    ("another_string", {"a.c": CALLEES, "b.c": CALLER.replace('"x"', '"y"')}, True),
    ("a_lost_file", {"a.c": CALLEES}, True),
    ("a_new_file", {"a.c": CALLEES, "b.c": CALLER, "c.c": "int c;"}, True),
]


def build(scratch, files):
    top = pathlib.Path(tempfile.mkdtemp(dir=scratch))
    for name, text in files.items():
        (top / name).write_text(text)
    subprocess.run(["gcc", "-c", *files], cwd=top, check=True)
    return top


def run_cases(scratch):
    before = build(scratch, {"a.c": CALLEES, "b.c": CALLER})
    for case, files, differs in BUILDS:
        done = subprocess.run([sys.executable, "-B", TOOL, before, build(scratch, files)],
                              stdout=subprocess.PIPE, text=True, check=False)
        yield (f"compare_objects__{'notices' if differs else 'accepts'}_{case}",
               done.returncode == differs and f"2 objects, {differs:d} differences" in done.stdout)


def main():
    with tempfile.TemporaryDirectory() as scratch:
        results = list(run_cases(scratch))
    print(f"1..{len(results)}")
    for number, (name, passed) in enumerate(results, 1):
        print(f"{'ok' if passed else 'not ok'} {number} - {name}")
    return not all(passed for _, passed in results)


sys.exit(main())
