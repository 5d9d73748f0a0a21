#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""check_names.py refuses retired words and nothing else. compare_objects.py accepts a renaming,
and notices each way in which a renaming can change behaviour.

Prints TAP. usage: test_names.py SOURCE-FOLDER
"""
import pathlib
import subprocess
import sys
import tempfile

TOOLS = pathlib.Path(sys.argv[1]) / "tools"
TREE = {"tools/older.txt": "tests/old.c\n", "include/a.h": "struct sl_gate { int most; };\n"}
# (case, file, its text, the word that must be refused)
NAMES = [
    ("a_local", "src/a.c", "void f(void) { int pen; }", "pen"),
    ("a_plural_in_a_function", "windows/a.c", "void take_seats(void);", "seat"),
    ("a_constant", "page/a.h", "#define SL_SLIP_BYTES 1", "slip"),
    ("mixed_case_with_a_digit", "src/a.c", "int uploadLane2;", "lane"),
    ("two_words", "src/a.c", "int sl_pager_sound(void);", "pager_sound"),
    ("a_new_test", "tests/new.c", "int crew;", "crew"),
    ("a_variable_named_like_a_public_member", "src/a.c", "int most;", "most"),
    ("a_word_beside_an_ordinary_use", "src/a.c", "int at_most_deeds;", "deed"),
    ("public_names", "src/a.c", "int f(struct sl_gate *g) { return g->most; }", None),
    ("parts_of_words", "src/a.c", "int open, negate, years, describe, sound;", None),
    ("ordinary_uses", "src/a.c", "uint_least64_t read_at_most;", None),
    ("comments_and_strings", "src/a.c", 'char *key = "slips"; /* most */', None),
    ("an_older_test", "tests/old.c", "int pen;", None),
]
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


def write_tree(scratch, files):
    top = pathlib.Path(tempfile.mkdtemp(dir=scratch))
    for name, text in files.items():
        (top / name).parent.mkdir(exist_ok=True)
        (top / name).write_text(text)
    return top


def build(scratch, files):
    top = write_tree(scratch, files)
    subprocess.run(["gcc", "-c", *files], cwd=top, check=True)
    return top


def tool_answers(tool, folders, refuses, text):
    done = subprocess.run([sys.executable, "-B", TOOLS / tool, *folders], stdout=subprocess.PIPE,
                          text=True, check=False)
    return done.returncode == refuses and text in done.stdout


def run_cases(scratch):
    for case, file, text, word in NAMES:
        yield (f"check_names__{'refuses' if word else 'accepts'}_{case}",
               tool_answers("check_names.py", [write_tree(scratch, {**TREE, file: text})],
                            bool(word), f"word '{word}'" if word else "no name"))
    before = build(scratch, {"a.c": CALLEES, "b.c": CALLER})
    for case, files, differs in BUILDS:
        yield (f"compare_objects__{'notices' if differs else 'accepts'}_{case}",
               tool_answers("compare_objects.py", [before, build(scratch, files)], differs,
                            f"2 objects, {differs:d} differences"))


def main():
    with tempfile.TemporaryDirectory() as scratch:
        results = list(run_cases(scratch))
    print(f"1..{len(results)}")
    for number, (name, passed) in enumerate(results, 1):
        print(f"{'ok' if passed else 'not ok'} {number} - {name}")
    return not all(passed for _, passed in results)


sys.exit(main())
