# SPDX-License-Identifier: GPL-3.0-or-later
"""The pages' Toolchain with mingw-w64 and nasm in the place of emscripten."""
import os
import pathlib
import shlex

from configured import CC, HOST
from toolchain import TOP, Toolchain, run

RULES = f"""rule cc
 command = ccache {CC} -pipe $flags -MD -MF $out.d -c $in -o $out
 depfile = $out.d
 deps = gcc
rule nasm
 command = nasm -f win64 --reproducible $flags $in -o $out
rule windres
 command = {HOST}-windres --preprocessor=cat $in $out
rule link
 command = {CC} @$out.inputs $flags -o $out
 rspfile = $out.inputs
 rspfile_content = $in
rule ar
 command = rm -f $out && {HOST}-ar qcsDT $out $in
"""


class CrossCompiler(Toolchain):
    """Collects the steps of the build, and lets ninja run those whose inputs have changed."""

    def __init__(self, folders: dict[str, pathlib.Path], work: pathlib.Path) -> None:
        self.work = work
        self.rules: dict[str, str] = {}
        self.link_folders({**folders, **{name: TOP / name for name in
                                         ("include", "page", "src", "tests", "windows")}})

    def step(self, rule: str, output: str, inputs: list[str], flags: list[str]) -> str:
        """Adds a step other than compiling C. Returns its output."""
        self.rules[output] = (f"build {output}: {rule} {' '.join(inputs)}\n"
                              f" flags = {shlex.join(flags)}\n")
        return output

    def compile(self) -> None:
        """Runs all steps."""
        self.generate("build.ninja", RULES + "".join(self.rules.values()))
        run("ninja", "--quiet", "-k", "0", "-j", str(len(os.sched_getaffinity(0))), cwd=self.work)
