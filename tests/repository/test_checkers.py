#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each checker notices what it is there for, and stays quiet otherwise: small trees with one fault
each. So does the count of cases: a silent, crashed or half-run program never counts as passed.
Prints TAP. usage: test_checkers.py SOURCE-FOLDER
"""
import pathlib
import shutil
import subprocess
import sys
import tempfile

SOURCE = pathlib.Path(sys.argv[1])
sys.path.insert(0, str(SOURCE / "tools"))
from tally import Tally  # noqa: E402 (the path must be set first)

HEAD = "/* SPDX-License-Identifier: GPL-3.0-or-later\n *\n * A room for a test.\n */\n"
LONG = "void sl_long(void)\n{\n" + "    ;\n" * 80 + "}\n"
READER = ("sl_rc sl_x_read(struct sl_view in)\n{\n    struct sl_cur c = sl_cur_over(in);\n"
          "    return sl_x(&c);\n}\n")
# Two files have a static take(). Only the one in a.c reads through a cursor.
TAKE = "static void take(void)\n{\n    %s;\n}\n\nvoid %s(void)\n{\n    take();\n}\n"
STATICS = {"src/a/a.c": HEAD + TAKE % ("sl_cur_over(in)", "sl_a"),
           "src/a/b.c": HEAD + TAKE % ("", "sl_b"),
           "tests/a/corpus_x/one": "1", "tests/a/meson.build": "fuzzers = ['x']\n"}
PYTHON, SHELL = "def a(b: int) -> int:\n    return b\n", "#!/bin/sh\n"
WAYS = {"ARCHITECTURE.md": "| `sl_a()` | `a/a.c` | what it decides |\n",
        "src/l/a/a.c": HEAD + "static sl_rc sl_a(int a,\n                  int b)\n{\n    ;\n}\n"}
RELEASES = WAYS | {"docs/reference/compatibility.md": "| `4a770ed` | format 1 |\n"}
CITED = {"docs/format/x.md": "**X-1** a\n", "tests/a/test_a.c": HEAD + "/* X-1 */\n"}


def systems(rows):
    """A tree with one file, whose table of systems ends with these rows."""
    return {"tools/modules.txt": "a | |\n[systems]\nsrc | linux windows app |\n" + rows,
            "src/a/a.c": HEAD, "src/a/meson.build": "sources = files('a.c')\n"}


# (checker, what it must notice: a part of what it says; None where it must be content, files)
FAULTS = [
    ("modules", None, {"src/a/a.c": HEAD + '#include "a/a.h"\n'}),
    ("modules", 'a/ may not use "b/b.h"', {"src/a/a.c": HEAD + '#include "b/b.h"\n'}),
    ("modules", "may be included in b/ only", {"src/a/a.c": HEAD + "#include <outside.h>\n"}),
    ("modules", "is not in tools/modules.txt", {"src/nowhere/a.c": HEAD}),
    ("modules", "is for a/ only", {"src/b/b.c": HEAD + '#include "a/internal.h"\n'}),
    ("modules", "is not above", {"tools/modules.txt": "a | b |\nb | |\n"}),
    ("modules", "ARCHITECTURE.md: its table", {"ARCHITECTURE.md": "| `b/` | x |\n| `a/` | x |\n"}),
    ("modules", None, systems("src/a | linux |\nsrc/a | linux app | a.c\n")),
    ("modules", "src/a/gone.c matches no C file", systems("src/a | linux | a.c gone.c\n")),
    ("modules", "src/gone matches no C file", systems("src/gone | linux |\n")),
    ("modules", "unknown system 'widnows'", systems("src/a | linux widnows |\n")),
    ("modules", "has no system", systems("src/a | | a.c\n")),
    ("modules", "is listed twice", systems("src/a | linux | a.c\nsrc/a | app | a.c\n")),
    ("modules", "same systems without", systems("src/a | linux |\nsrc/a | linux | a.c\n")),
    ("modules", "three columns", systems("src/a | linux\n")),
    ("modules", "is not for linux", systems("src/a | app | a.c\n")),
    ("modules", "no meson.build names it", systems("") | {"src/a/b.c": HEAD}),
    ("modules", None, systems("src/a | app | b.c\n") | {"src/a/b.c": HEAD}),
    ("modules", None, {"windows/a.c": "void __wrap_free(void *); /* __wrap_sl_a() */\n",
                       "tests/a.c": "void __wrap_sl_a(void);\n"}),
    ("modules", "wraps our own sl_a()", {"windows/a.c": "void __wrap_sl_a(void);\n"}),
    ("modules", "wraps our own b()", {"page/app/a.c": 'int a(void) __asm__("__wrap_b");\n',
                                      "src/a/a.c": "int b(void)\n{\n}\n"}),
    ("shape", None, {"src/a/a.c": HEAD + '/* http://x */\nchar *a = "//";\n'}),
    ("shape", "sl_long() is 83 lines long", {"src/a/a.c": HEAD + LONG}),
    ("shape", "over 700", {"src/a/a.c": HEAD + ";\n" * 700}),
    ("shape", None, {"tests/a.c": HEAD + ";\n" * 700}),
    ("shape", "101 columns", {"src/a/a.h": HEAD + "x" * 101 + "\n"}),
    ("shape", "does not open with", {"src/a/a.h": "int a;\n" * 9}),
    ("shape", "does not say what this is", {"src/a/a.h": HEAD.splitlines()[0] + " */\n"}),
    ("shape", "a.c:5: // where", {"src/a/a.c": HEAD + "int a; // no\n"}),
    ("shape", "no newline", {"src/a/a.c": HEAD + "int a;"}),
    ("shape", "blank at the end", {"src/a/a.c": HEAD + "int a; \n"}),
    ("calls", None, {"src/a/a.c": HEAD + 'os->open(x); /* open() */\nf("open(");\nreopen(x);\n'}),
    ("calls", "a.c:5: open()", {"src/a/a.c": HEAD + "int fd = open(x);\n"}),
    ("calls", None, {"src/base/os_real.c": HEAD + "int fd = open(x);\n"}),
    ("calls", "strcpy()", {"src/base/os_real.c": HEAD + "strcpy(a, b);\n"}),
    ("calls", "printf()", {"src/a/a.c": HEAD + "(void)printf (x);\n"}),
    ("calls", "goto", {"src/a/a.c": HEAD + "goto end;\n"}),
    ("calls", "pthread_create", {"src/a/a.c": HEAD + "pthread_create(x);\n"}),
    ("calls", None, {"src/common/pipeline/a.c": HEAD + "pthread_create(x);\n"}),
    ("calls", "_()", {"src/a/a.c": HEAD + 'return sl_fail(err, SL_E_BROKEN, "bad");\n'}),
    ("calls", "_()", {"src/a/a.c": HEAD + 'return sl_fail_errno(err,\n    "bad");\n'}),
    ("calls", "_()", {"src/a/a.c": HEAD + 'return sl_fail_as(err, rc, SL_TAG("k"), "bad");\n'}),
    ("calls", None, {"src/a/a.c": HEAD + 'return sl_fail(err, SL_E_BROKEN, _("bad"));\n'}),
    ("spec", None, CITED),
    ("spec", "X-2 is cited by no test", CITED | {"docs/format/x.md": "**X-1** a\n**X-2** b\n"}),
    ("spec", "SAFE-1 is cited by no test",
     CITED | {"docs/reference/safe-to-format.md": "**SAFE-1** a\n"}),
    ("spec", "CLEAR-1 is cited by no test",
     CITED | {"docs/reference/clearing.md": "**CLEAR-1** a\n"}),
    ("spec", "cites X-7, which no page", CITED | {"src/a/a.c": HEAD + "/* X-7 */\n"}),
    ("spec", "no numbered MUST", {"docs/format/x.md": "nothing\n"}),
    ("spec", None, CITED | {"docs/format/x.md": "- **X-1** It MUST\n  and MUST.\n"}),
    ("spec", "x.md:3: a MUST without", CITED | {"docs/format/x.md": "- **X-1** a\n\nIt MUST.\n"}),
    ("spec", None, CITED | {"src/a/a.h": "/*\n * - **Y-1** It MUST\n *   and MUST.\n */\n",
                            "tests/a/test_b.c": HEAD + "/* Y-1 */\n"}),
    ("spec", "a.h: Y-1 is cited by no test", CITED | {"src/a/a.h": "/*\n * - **Y-1** a\n */\n"}),
    ("spec", "a.h: X-1 stands in", CITED | {"src/a/a.h": "/*\n * - **X-1** a\n */\n"}),
    ("spec", "a.h:2: a MUST without", CITED | {"src/a/a.h": "/*\n * It MUST.\n */\n"}),
    ("verdict", None, {"src/jobs/verdict/a.c": HEAD + "v->safe = true;\n",
                       "src/a/a.c": HEAD + "if (v->safe == w.safe)\n    safe = v->safe;\n"}),
    ("verdict", "a.c:5: 'safe' is written", {"src/a/a.c": HEAD + "v->safe = true;\n"}),
    ("verdict", "'safe' is written", {"src/a/a.c": HEAD + "x = (struct v){ .safe = true };\n"}),
    ("verdict", "'sentence' is written",
     {"src/a/a.c": HEAD + "snprintf(v->sentence, sizeof v->sentence, x);\n"}),
    ("format", None, {"src/a/a.c": HEAD + "void sl_a(void)\n{\n    ;\n}\n"}),
    ("format", "src/a/b.c:6: run: clang-format", {"src/a/a.c": HEAD,
                                                  "src/a/b.c": HEAD + "void sl_b(void)\n{ ;\n}\n"}),
    ("lint", None, {"tools/a.py": PYTHON, "tests/a.sh": SHELL, "check": SHELL,
                    "tools/older.txt": ""}),
    ("lint", None, {"tools/a.py": "import os\n", "tests/a.sh": SHELL + "echo $1\n",
                    "tools/older.txt": "tools/a.py\ntests/a.sh\n"}),
    ("lint", "tools/a.py:1:1: F401", {"tools/a.py": "import os\n", "tools/older.txt": ""}),
    ("lint", "missing a type annotation", {"tools/a.py": "def a(b):\n    return b\n",
                                           "tools/older.txt": ""}),
    ("lint", "tests/a.sh:2:6: note", {"tests/a.sh": SHELL + "echo $1\n", "tools/older.txt": ""}),
    ("lint", "check:2:6: note", {"check": SHELL + "echo $1\n", "tools/older.txt": ""}),
    ("references", None, WAYS),
    ("references", "sl_a() is not in a/a.c",
     WAYS | {"src/l/a/a.c": HEAD + "int b = sl_a(1, 2);\n"}),
    ("references", "names no function", {"ARCHITECTURE.md": "Read it all.\n"}),
    ("references", None,
     WAYS | {"src/l/a/b.h": HEAD + "/* a.c, a/a.c, src/l/a/a.c, linux/x.h, a.c.in */\n"}),
    ("references", "b.h:6: there is no a.c",
     WAYS | {"src/l/b/b.h": HEAD + "/* See\n * a.c. */\n"}),
    ("references", "there is no a/b.c", WAYS | {"tests/b.c": HEAD + "/* as a/b.c says */\n"}),
    ("references", None, RELEASES | {"docs/README.md": "ed25519, series `3fa9c01e`\n"}),
    ("references", "docs/README.md:2: a commit hash",
     RELEASES | {"docs/README.md": "\nsince 4a770ed69\n"}),
    ("references", "README.md:1: a commit hash", WAYS | {"README.md": "See commit `12ab34c`.\n"}),
    ("fuzz", None, {"src/a/a.c": HEAD + READER, "tests/a/corpus_x/one": "1",
                    "tests/a/fuzz_x.c": HEAD + "sl_x_read(v);\n",
                    "tests/a/meson.build": "fuzzers = ['x']\n"}),
    ("fuzz", "read untrusted bytes", {"src/a/a.c": HEAD + READER}),
    ("fuzz", None, STATICS | {"tests/a/fuzz_x.c": "sl_a();\n"}),
    ("fuzz", None, STATICS | {"tests/a/fuzz_x.c": '#include "a/a.c"\ntake();\n'}),
    ("fuzz", "a.c: take read untrusted", STATICS | {"tests/a/fuzz_x.c": "sl_b();\n"}),
    ("fuzz", "a.c: take read untrusted", STATICS | {"tests/a/fuzz_x.c": TAKE % ("", "run")}),
    ("fuzz", "has no corpus", {"tests/a/fuzz_x.c": HEAD, "tests/a/meson.build": "fuzzers = ['x']"}),
    ("fuzz", "is not among", {"tests/a/fuzz_x.c": HEAD, "tests/a/corpus_x/one": "1"}),
]

# (how one program ended, the outcomes that it must count for)
RUNS = [
    ("OK", 0, "1..2\nok 1 - a\nok 2 - b # SKIP no disk\n", ["pass", "skip"]),
    ("FAIL", 1, "1..2\nok 1 - a\n# why\nnot ok 2 - b\n", ["pass", "fail"]),
    ("ERROR", -11, "1..3\nok 1 - a\n", ["pass", "fail"]),
    ("ERROR", 1, "1..1\nok 1 - a\n", ["pass", "fail"]),
    ("OK", 0, "1..2\nok 1 - a\n", ["pass", "fail"]),
    ("SKIP", 0, "", ["fail"]),
    ("SKIP", 77, "no such tool", ["skip"]),
    ("SKIP", 0, "1..0 # SKIP not here", ["skip"]),
    ("TIMEOUT", -9, "", ["fail"]),
    ("OK", 0, "", ["pass"]),
]


def faults(checker, files):
    """Exit status and words of a checker over a tree of these files."""
    with tempfile.TemporaryDirectory() as folder:
        top = pathlib.Path(folder)
        (top / "tools").mkdir()
        (top / "tools/modules.txt").write_text("a | |\nb | a | outside.h\npipeline | |\nbase | |\n")
        shutil.copy(SOURCE / "tools/banned.txt", top / "tools")
        shutil.copy(SOURCE / ".clang-format", top)
        for name, text in files.items():
            (top / name).parent.mkdir(parents=True, exist_ok=True)
            (top / name).write_text(text)
        done = subprocess.run([sys.executable, SOURCE / f"tools/check_{checker}.py", top],
                              capture_output=True, text=True, check=False)
        return done.returncode, done.stdout + done.stderr


def counted(result, status, stdout):
    """The outcomes that one logged program counts for."""
    return Tally().add_run({"name": "y", "result": result, "returncode": status, "stdout": stdout},
                           "here")


def main():
    sys.dont_write_bytecode = True
    number, bad = 0, 0
    print(f"1..{len(FAULTS) + len(RUNS)}")
    for checker, want, files in FAULTS:
        number += 1
        status, said = faults(checker, files)
        so = status == 0 if want is None else status == 1 and want in said
        name = f"check_{checker}__" + ("is_content" if want is None else f"notices '{want}'")
        if not so:
            bad += 1
            print("\n".join("# " + line for line in said.splitlines()))
        print(f"{'ok' if so else 'not ok'} {number} - {name.replace('#', 'no.')} ({number})")
    for result, status, stdout, want in RUNS:
        number += 1
        have = counted(result, status, stdout)
        if have != want:
            bad += 1
            print(f"# counted {have}, not {want}")
        print(f"{'ok' if have == want else 'not ok'} {number} - tally__counts_{result}_{status}_as_"
              f"{'_and_'.join(want)} ({number})")
    return bool(bad)


sys.exit(main())
