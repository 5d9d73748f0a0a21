# SPDX-License-Identifier: GPL-3.0-or-later
"""Compiles C to WebAssembly for the pages, and repeats no work that was done before.

Everything runs in one work folder, which has symbolic links to this repository and to the
libraries' sources. All paths are therefore relative: the output is the same wherever it is built,
and ccache recognises a file that it compiled in another checkout.
"""
import contextlib
import hashlib
import os
import pathlib
import shlex
import shutil
import subprocess
import sys
from typing import Callable, Iterable

TOP = pathlib.Path(__file__).resolve().parents[1]
LINKED = ["include", "page", "src", "tests"]
RESULTS_KEPT = 60


def run(*command: str | pathlib.Path, cwd: pathlib.Path = TOP) -> str:
    """Runs a program, and returns its output. If it fails, the build ends."""
    done = subprocess.run([*map(str, command)], cwd=cwd, capture_output=True, encoding="utf-8",
                          check=False)
    if done.returncode != 0:
        sys.exit(f"{done.stdout}{done.stderr}make.py: {command[0]} ended with {done.returncode}")
    return done.stdout


def system_sources(system: str) -> tuple[list[str], list[str]]:
    """The C files that tools/modules.txt gives to a system: those in src/, and its own."""
    files = run(TOP / "tools/module_table.py", system).split()
    return ([file for file in files if file.startswith("src/")],
            [file for file in files if not file.startswith("src/")])


class Toolchain:
    """Collects what is to be compiled, and lets ninja compile what has changed."""

    def __init__(self, sources: pathlib.Path, work: pathlib.Path) -> None:
        self.work = work
        self.link_folders({"sources": sources, **{name: TOP / name for name in LINKED}})
        # emcc takes longer to start than clang takes for most files, so it is only asked once.
        self.flags = shlex.split(run("emcc", "--cflags"))
        self.sysroot = pathlib.Path(next(flag.split("=", 1)[1] for flag in self.flags
                                         if flag.startswith("--sysroot=")))
        self.suffix = "-" + run("em-config", "CLANG_ADD_VERSION").strip()
        self.versions = run("dpkg-query", "-W", "emscripten", "binaryen", f"lld{self.suffix}")
        self.ccache = ["ccache"] if shutil.which("ccache") else []
        self.results = self.results_folder()
        self.rules: dict[str, str] = {}

    def link_folders(self, targets: dict[str, pathlib.Path]) -> None:
        """Objects of another checkout are dropped: their dates say nothing about this one."""
        if any((self.work / name).resolve() != target for name, target in targets.items()):
            shutil.rmtree(self.work, ignore_errors=True)
            self.work.mkdir(parents=True)
            for name, target in targets.items():
                (self.work / name).symlink_to(target)

    def results_folder(self) -> pathlib.Path:
        """Linked modules are kept beside ccache's files, where other checkouts find them."""
        if self.ccache:
            shared = pathlib.Path(run("ccache", "--get-config", "cache_dir").strip(), "safelight")
            try:
                shared.mkdir(parents=True, exist_ok=True)
            except OSError:
                pass
            if os.access(shared, os.W_OK):
                return shared
            self.ccache = []
        (self.work / "results").mkdir(exist_ok=True)
        return self.work / "results"

    def find(self, pattern: str) -> list[str]:
        """The files that match, relative to the work folder. There must be one at least."""
        found = sorted(str(path.relative_to(self.work)) for path in self.work.glob(pattern))
        if not found:
            sys.exit(f"make.py: no file matches {pattern}")
        return found

    def generate(self, name: str, text: str) -> str:
        """Writes a file, unless it has this text already: its date would cause a rebuild."""
        path = self.work / name
        if not path.exists() or path.read_text("utf-8") != text:
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(text, "utf-8")
        return name

    def objects(self, group: str, files: Iterable[str], flags: list[str]) -> list[str]:
        """The objects that compile() will make of these files."""
        made = []
        for file in files:
            made.append(f"objects/{group}/{file.removesuffix('.c')}.o")
            self.rules[made[-1]] = f"build {made[-1]}: cc {file}\n flags = {shlex.join(flags)}\n"
        return made

    def compile(self) -> None:
        """Brings all objects up to date."""
        compiler = shlex.join([*self.ccache, f"clang{self.suffix}", *self.flags])
        self.generate("build.ninja",
                      f"rule cc\n command = {compiler} $flags -MD -MF $out.d -c $in -o $out\n"
                      " depfile = $out.d\n deps = gcc\n" + "".join(self.rules.values()))
        run("ninja", "--quiet", "-k", "0", "-j", str(len(os.sched_getaffinity(0))), cwd=self.work)

    def archive(self, name: str, objects: list[str]) -> str:
        """A library, from which the linker takes only what it needs."""
        (self.work / name).unlink(missing_ok=True)
        run(f"llvm-ar{self.suffix}", "qcsD", name, *objects, cwd=self.work)
        return name

    def cached(self, command: list[str], inputs: list[str], output: str,
               check: Callable[[], None] = lambda: None) -> bytes:
        """Runs a slow command, unless it has run before on inputs with the same content."""
        key = hashlib.sha256(repr((self.versions, command)).encode())
        for name in inputs:
            key.update(hashlib.sha256((self.work / name).read_bytes()).digest())
        result = self.results / key.hexdigest()
        try:
            content = result.read_bytes()
            (self.work / output).write_bytes(content)
        except OSError:
            run(*command, cwd=self.work)
            check()
            content = (self.work / output).read_bytes()
        partial = result.with_suffix("." + os.urandom(8).hex())  # anew, so that it is the newest
        partial.write_bytes(content)
        partial.replace(result)
        with contextlib.suppress(FileNotFoundError):  # another build is pruning them too
            for old in sorted(self.results.glob("?" * 64), key=os.path.getmtime)[:-RESULTS_KEPT]:
                old.unlink()
        return content
