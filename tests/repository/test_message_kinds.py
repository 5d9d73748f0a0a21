#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The tags of the program's messages and the screens' sentences agree. Prints TAP.

usage: test_message_kinds.py SOURCE-FOLDER
"""
import pathlib
import re
import sys

from cases import run_cases

TOP = pathlib.Path(sys.argv[1])
STRING = r'"((?:\\.|[^"\\])*)"'
# No screen runs the code in these files, or shows their warnings.
ONLY_IN_TERMINAL = re.compile(
    r"/(testimony(?!_page)|publish(?!/trustee_texts)|rehearse|reporting|keepd|web|"
    r"file_commands/mhl|keep_serve|cmd_scrub|cmd_web)")
WARNINGS_ONLY_IN_TERMINAL = re.compile("from an old page|the replaced keeper|--low-memory may")


def find_calls(name):
    """The file and the arguments of each call, with the commas of inner calls left alone."""
    for path, text in C_FILES.items():
        for call in re.finditer(rf"(?<!#define )\b(?:{name})\((?!\))", text):
            depth, start, args = 1, call.end(), []
            for token in re.compile(rf"{STRING}|'\\?.'|[(){{}},]").finditer(text, start):
                depth += (token[0] in "({") - (token[0] in ")}")
                if depth == 0 or (depth == 1 and token[0] == ","):
                    args.append(text[start:token.start()].strip())
                    start = token.end()
                if depth == 0:
                    break
            yield path, args


C_FILES = {str(path.relative_to(TOP)): path.read_text("utf-8")
           for part in ("src", "windows", "page") for path in TOP.glob(f"{part}/**/*.[ch]")}
SCRIPTS = {str(path.relative_to(TOP)): path.read_text("utf-8") for part in ("ui", "app", "window")
           for path in TOP.glob(f"page/{part}/**/*.ts")}
# The file, the kind, and the names of the values.
TAGS = [(path, kind, {arg.split()[0][1:] for arg in args[1:]})
        for path, args in find_calls("SL_TAG") for kind in re.findall(STRING, args[0])]
TAGS += [("verdict.c", kind, set())
         for kind in re.findall(rf"\.kind = {STRING}", C_FILES["src/jobs/verdict/verdict.c"])]
KINDS = {kind for _, kind, _ in TAGS} | set(
    re.findall(rf"\{{ {STRING}, E[A-Z]+ \}}", C_FILES["src/common/base/err.c"]))
SENTENCES = {kind: (sentence, re.findall(STRING, names))
             for path, text in SCRIPTS.items() if "/messages/" in path
             for kind, sentence, names in re.findall(rf"{STRING}: [^_]*_\({STRING}\)(.*)", text)}


def expect_none(faults):
    faults = sorted(map(str, faults))
    assert not faults, "\n" + "\n".join(faults)


def warning__has_a_tag():
    warnings = list(find_calls("sl_warn|sl_cli_warn|sl_reporter_warn"))
    assert warnings
    expect_none((path, args[2]) for path, args in warnings
                if args[1] == "NULL" and not ONLY_IN_TERMINAL.search(path)
                and not WARNINGS_ONLY_IN_TERMINAL.search(args[2]))
    expect_none((path, args[2]) for path, args in find_calls("sl_log") if "WARNING" in args[1])


def error__keeps_the_cause_that_it_quotes():
    expect_none((path, args[2]) for path, args in find_calls("sl_fail")
                if any(re.search(r"(cause|err|error)(\.|->)text$", arg) for arg in args))


def kind__fits_in_its_struct():
    expect_none(kind for kind in KINDS if len(kind) > 31)


def kinds__are_the_same_in_program_and_page():
    expect_none(KINDS ^ SENTENCES.keys())


def sentence__gets_its_values_from_every_tag():
    expect_none(kind for kind, (text, names) in SENTENCES.items() if text.count("%s") != len(names))
    expect_none((path, kind) for path, kind, values in TAGS if set(SENTENCES[kind][1]) - values)


def sentence__names_no_command():
    expect_none((path, sentence) for path, text in SCRIPTS.items()
                for sentence in re.findall(rf"\b_\({STRING}\)", text)
                if re.search(r"safelight [a-z]|(^| )--[a-z]|\b(terminal|sudo|apt)\b", sentence))


def script__asks_only_for_kinds_that_exist():
    program = "".join(C_FILES.values())  # failedWith() also takes an `error_kind`
    calls = r'\b(hasKind|warnedOf|warningNotes|failedWith)\([^()"]*((?:"[\w-]+",?\s*)+)'
    expect_none((path, kind) for path, text in SCRIPTS.items()
                for call, kinds in re.findall(calls, text) for kind in re.findall(STRING, kinds)
                if kind not in KINDS and not (call == "failedWith" and f'"{kind}"' in program))


def script__matches_no_text_of_a_message():
    english = (r"(\.(error|reasons|remarks|warnings?|\w*trouble|why_not|sentence|says)"
               r"|(message|warning|cause)\??\.text)\b")
    matching = (rf"\.(test|exec)\([^)]*{english}|{english} [!=]== \"[^\"]|"
                rf"{english}\??\.(match|includes|startsWith|endsWith|search|indexOf)\(|"
                r"/[^/\n]*[a-z]{2} [a-z]{2}[^/\n]*/\w*\.test\(")
    expect_none((path, found[0]) for path, text in SCRIPTS.items()
                for found in re.finditer(matching, text))


run_cases(globals())
