#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Proves with Frama-C's Eva that the cursor and the decoders in tests/proofs/decoders.txt have no
run-time error. docs/security/proofs.md says what that means.
"""
import argparse
import csv
import hashlib
import os
import pathlib
import re
import shutil
import subprocess
import tempfile
import time

import c_text
from proof_table import BASE, FORMAT, TABLE, Proof, read_table

SECONDS_MAX = 120  # of processor time for one run, so that a busy machine fails no proof
DAYS_MAX = 30
SHARED = [f"{BASE}/bytes.c", f"{FORMAT}/field_writer.c"]
PREPROCESSOR = ["-std=c11", "-Iinclude", "-Isrc/common", "-Isrc/storage", "-Itests/proofs",
                "-Itests/proofs/include", "-include", "compiler.h"]
REDIRECTS = ("-Dsl_cur_take=split_sl_cur_take -Dsl_field_read_text=split_sl_field_read_text "
             "-Dsl_alias_check=stub_alias_check")  # see harness.h and stubs.h
TEXT = [f"{BASE}/utf8.c", f"{BASE}/message.c"]
# The other files whose functions a file's decoders call.
CALLED = {"field_writer.c": TEXT, "bodies.c": TEXT, "setup.c": TEXT,
          "control_bodies.c": [*TEXT, f"{FORMAT}/setup.c"],
          "object_name.c": [f"{BASE}/hex.c"], "session.c": [f"{FORMAT}/object_name.c"],
          "keep_protocol.c": [f"{BASE}/hex.c", f"{FORMAT}/object_name.c"]}
FRAMA_C = ["frama-c", "-no-autoload-plugins", "-load-module", "eva,inout,scope,report"]
OPTIONS = [
    "-c11", "-machdep", "gcc_x86_64", "-eva", "-eva-no-print", "-eva-no-show-progress",
    "-eva-msg-key=-initial-state", "-eva-no-results", "-eva-no-remove-redundant-alarms",
    # Follow each path separately, and merge the paths after each analysis.
    "-eva-slevel", "5000", "-eva-split-return", "full", "-eva-slevel-function", "main:0",
    "-eva-no-alloc-returns-null",
]
# More options for the runs that include a file. They change precision and speed, not the claim.
TUNING = {
    f"{BASE}/hex.c": ["-eva-subdivide-non-linear-function=sl_hex_digit_value:1000",
                      "-eva-slevel-function=decode_hex:200"],
    f"{FORMAT}/control_bodies.c": [
        "-eva-slevel-function=read_key_sessions:8,validate_session_list:0"],
}


def main_source(proofs: list[Proof]) -> str:
    """A main() with one analysis for each range of lengths."""
    lines = ['#include "calls.h"', '#include "stubs.h"', "int main(void)", "{"]
    for proof in proofs:
        for shortest, longest in proof.lengths:
            call = f"analyse(call_{proof.name}, {shortest}u, {longest}u)"
            if shortest <= proof.accepts <= longest:
                call = f'if ({call}) Frama_C_show_each_reached("{proof.name}")'
            lines.append(f"    {call};")
    return "\n".join([*lines, '    Frama_C_show_each_reached("end");', "    return 0;", "}", ""])


def options_for(file: str, sources: list[str]) -> list[str]:
    """Frama-C's options for the proofs of one file."""
    # Eva records nothing about the bytes of a weak block, so fewer paths differ. Two files need
    # more: the cursor's contract compares pointers, and setup.c reads a checked byte again.
    blocks = "fresh" if os.path.basename(file) in ("bytes.c", "setup.c") else "fresh_weak"
    options = [*OPTIONS, f"-eva-alloc-builtin={blocks}",
               f"-cpp-extra-args={' '.join(PREPROCESSOR)}"]
    for name in sources:
        options += TUNING.get(name, [])
        if name.startswith(FORMAT) and name not in SHARED:
            options.append(f"-cpp-extra-args-per-file={name}:{REDIRECTS}")
    return options


def analyse(arguments: list[str], proofs: list[Proof]) -> list[str]:
    """Runs Frama-C once. Returns everything that is not a complete proof."""
    with tempfile.TemporaryDirectory() as folder:
        main_file, report = pathlib.Path(folder, "main.c"), pathlib.Path(folder, "report.csv")
        main_file.write_text(main_source(proofs), "utf-8")
        done = subprocess.run(["prlimit", f"--cpu={SECONDS_MAX}", *FRAMA_C, *arguments, main_file,
                               "-then", "-report-csv", report], stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True, check=False)
        if done.returncode != 0 or not report.exists():
            return [f"frama-c failed with status {done.returncode}\n{done.stdout[-2000:]}"]
        properties = list(csv.DictReader(report.read_text("utf-8").splitlines(), delimiter="\t",
                                         quoting=csv.QUOTE_NONE))
    # Alarms are warnings, and so is a call of a function without body or specification.
    bad = [" ".join(message.split()) for message in re.split(r"\n(?=\[)", done.stdout)
           if re.search(r"\b(Warning|Error|Failure):", message)]
    # A "precondition" row sums up all calls, also those that no proof reaches. Each call that is
    # reached has a row of its own.
    bad += [f"{row['file']}:{row['line']}: {row['status']}: {row['property']}"
            for row in properties if row["property kind"] != "precondition"
            and row["status"] not in ("Valid", "Considered valid", "Dead")]
    reached = re.findall(r'Frama_C_show_each_reached:\s+{{ "(\w+)"', done.stdout)
    if "end" not in reached:
        return [*bad, "the analysis did not reach its end"]
    return bad + [f"{proof.name}: the accepting path is unreachable at {proof.accepts} bytes"
                  for proof in proofs if proof.name not in reached]


def output_of(command: list[str], given: str = "") -> bytes:
    """What a command prints. Its failure ends the check."""
    return subprocess.run(command, input=given.encode(), stdout=subprocess.PIPE, check=True).stdout


def fingerprint(sources: list[str], proofs: list[Proof]) -> str:
    """A hash of all that a result depends on. The options are part of this file."""
    libc = output_of([*FRAMA_C[:2], "-print-share-path"]).decode().strip() + "/libc"
    # Comments stay, because they hold the specifications.
    text = output_of(["gcc", "-E", "-C", "-P", "-std=c11", "-nostdinc", f"-I{libc}", "-D__FRAMAC__",
                      "-D__FC_MACHDEP_GCC_X86_64", *PREPROCESSOR, *sources, "-"],
                     main_source(proofs))
    version = output_of([*FRAMA_C[:2], "-version"])
    return hashlib.sha256(version + pathlib.Path(__file__).read_bytes() + text).hexdigest()


def prove(file: str, proofs: list[Proof], memory: pathlib.Path | None) -> list[str]:
    """Proves the functions of one file, unless that is remembered. Returns the findings."""
    sources = sorted({file, *SHARED, *CALLED.get(os.path.basename(file), [])})
    mark = memory / fingerprint(sources, proofs) if memory else None
    bad = []
    if mark and mark.exists():
        print(f"{file}: unchanged since it was proved", flush=True)
    else:
        print(f"{file}: proving", flush=True)
        bad = analyse([*options_for(file, sources), *sources], proofs)
    if mark and not bad:
        mark.touch()
    return [f"{file}: {finding}" for finding in dict.fromkeys(bad)]


def main() -> None:
    """Checks the table, and then proves file by file."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("source", nargs="?", default=pathlib.Path(__file__).parents[1])
    parser.add_argument("--only", action="append", metavar="FUNCTION", help="prove only this")
    parser.add_argument("--memory", type=lambda name: pathlib.Path(name).resolve(),
                        metavar="FOLDER", help="skip the proofs that passed before, unchanged")
    chosen = parser.parse_args()
    os.chdir(chosen.source)
    os.environ["PWD"] = os.getcwd()  # Frama-C resolves file names against this
    proofs, bad = read_table(pathlib.Path.cwd())
    if chosen.only:
        proofs = [proof for proof in proofs if proof.name in chosen.only]
        bad += [f"{TABLE} has no proof of {name}"
                for name in sorted(set(chosen.only) - {proof.name for proof in proofs})]
    if not shutil.which("frama-c"):
        bad.append("frama-c is missing: on Debian 12, run tools/need.sh proofs")
    if bad:
        c_text.verdict(bad, "")
    if chosen.memory:
        chosen.memory.mkdir(parents=True, exist_ok=True)
        for mark in chosen.memory.glob("[0-9a-f]" * 64):
            if time.time() - mark.stat().st_mtime > DAYS_MAX * 86400:
                mark.unlink()
    for file in sorted({proof.file for proof in proofs}):
        bad += prove(file, [proof for proof in proofs if proof.file == file], chosen.memory)
    c_text.verdict(bad, f"{len(proofs)} functions proved, no alarm")


if __name__ == "__main__":
    main()
