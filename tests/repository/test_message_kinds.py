#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The program's messages, their patterns and the screens' sentences agree. Prints TAP.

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
    r"files/mhl|keep_serve|cmd_scrub|cmd_web)")
# These get no kind: each is a part of another message, or is only seen in a terminal.
WITHOUT_KIND = ("{}\\n", "repeat this offload, or", "--kit FILE", "if you deleted it",
                "this testimony came from an old page", "the replaced keeper")
# The functions whose messages are warnings, reasons or remarks.
REPORTS = re.compile(r"SL_SAY_WARNING|warn\w*\(|reason_text\(|remark\(|\[SL_UNSAFE_")


def read_c(path):
    """With adjacent strings joined."""
    text = re.sub(r"\bPRI(\w)\w+", r'"\1"', path.read_text("utf-8"))
    return re.sub(r'(?<!\\)"\s+"(?![,;)]\s*\n)', "", text)


def outline(text):
    """A format string or a pattern, with {} for each run of values."""
    return re.sub(r"(%[-\d.*]*[lzj]*[sudx]|\{[#\w]*\})+", "{}", text).replace("%%", "%").strip()


def find_messages():
    """The file, the beginning of the statement, and the outline of each message."""
    for path, text in C_FILES.items():
        for found in re.finditer(rf"\bN?_\(\s*{STRING}(?:,\s*{STRING})?", text):
            start = max(text.rfind(end, 0, found.start()) for end in (";\n", "{\n"))
            for form in filter(None, found.groups()):
                yield path, text[start:found.start()], outline(form)


C_FILES = {str(path.relative_to(TOP)): read_c(path) for path in TOP.glob("src/**/*.[ch]")}
SCRIPTS = {str(path.relative_to(TOP)): path.read_text("utf-8") for part in ("ui", "app", "window")
           for path in TOP.glob(f"page/{part}/**/*.ts")}
MESSAGES = list(find_messages())
PATTERNS = [row for path, text in C_FILES.items() if "/message_kinds_" in path
            for row in re.findall(rf"\{{ {STRING},\s+{STRING} \}}", text)]
KINDS = {kind for kind, _ in PATTERNS} | set(
    re.findall(rf"\{{ {STRING}, E[A-Z]+ \}}", C_FILES["src/programs/cli/message_kinds.c"]))
SENTENCES = {kind: (sentence, re.findall(STRING, names))
             for path, text in SCRIPTS.items() if "/messages/" in path
             for kind, sentence, names in re.findall(rf"{STRING}: [^_]*_\({STRING}\)(.*)", text)}


def expect_none(faults):
    faults = sorted(map(str, faults))
    assert not faults, "\n" + "\n".join(faults)


def pattern__begins_a_line_of_a_message():
    lines = "".join("\\n  " + text for _, _, text in MESSAGES)
    assert PATTERNS
    expect_none(row for row in PATTERNS if "\\n  " + outline(row[1]) not in lines)


def warning_reason_or_remark__has_a_kind():
    known = (*WITHOUT_KIND, *(outline(pattern) for _, pattern in PATTERNS))
    expect_none((path, text) for path, before, text in MESSAGES if REPORTS.search(before)
                and not ONLY_IN_TERMINAL.search(path) and not text.startswith(known))


def kinds__are_the_same_in_program_and_page():
    expect_none(KINDS ^ SENTENCES.keys())


def sentence__gets_its_values_from_every_pattern():
    expect_none(kind for kind, (text, names) in SENTENCES.items() if text.count("%s") != len(names))
    expect_none((kind, pattern) for kind, pattern in PATTERNS
                if set(SENTENCES[kind][1]) - set(re.findall(r"\{#?(\w+)\}", pattern)))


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
