# SPDX-License-Identifier: GPL-3.0-or-later
"""What ./check remembers between runs: the jobs that failed last time, which start first, and the
jobs of `./check --all` that have passed on the same source, which are not repeated."""
import contextlib
import hashlib
import json
import os
import pathlib
import shutil
import subprocess


def source_fingerprint(top: pathlib.Path, seed: str) -> str:
    """Changes with the commit, with any edit since, and with the seed of the tests."""
    digest = hashlib.sha256(seed.encode())
    if shutil.which("git"):  # the guest tests what is committed
        digest.update(subprocess.run(["git", "-C", top, "-c", "safe.directory=*", "rev-parse",
                                      "HEAD"], capture_output=True, check=False).stdout)
    for path in source_files(top):
        content = os.fsencode(os.readlink(path)) if path.is_symlink() else path.read_bytes()
        digest.update(repr((path.relative_to(top), path.lstat().st_mode, len(content))).encode())
        digest.update(content)
    return digest.hexdigest()


def source_files(top: pathlib.Path) -> list[pathlib.Path]:
    """Everything but git's own folder and what a run may create, which .gitignore lists."""
    ignored = [".git", *(line.rstrip("/") for line in (top / ".gitignore").read_text().split())]

    def is_source(path: pathlib.Path) -> bool:
        from_top = pathlib.PurePath("/", path.relative_to(top))
        return not any(map(from_top.match, ignored))

    found = []
    for folder, subfolders, files in os.walk(top):
        subfolders[:] = [name for name in subfolders if is_source(pathlib.Path(folder, name))]
        found += [pathlib.Path(folder, name) for name in files]
    return sorted(filter(is_source, found))


def stamp(path: pathlib.Path) -> tuple[int, int, int] | None:
    """Changes with any edit of the file, even one that is undone."""
    try:
        found = path.lstat()
    except FileNotFoundError:
        return None
    return found.st_mtime_ns, found.st_size, found.st_mode


class History:
    """Each result is saved at once, so that a run may be killed at any moment."""

    def __init__(self, folder: pathlib.Path) -> None:
        self.folder = folder
        self.passes_file: pathlib.Path | None = None
        self.passed: dict[str, list[str]] = {}  # the names of each job's cases
        self.stamps: dict[pathlib.Path, tuple[int, int, int] | None] = {}
        (folder / "failed").mkdir(parents=True, exist_ok=True)

    def continue_with(self, top: pathlib.Path, seed: str, start_again: bool) -> None:
        """Loads the passes on this source, and saves results from now on."""
        self.stamps = {path: stamp(path) for path in source_files(top)}
        self.passes_file = self.folder / f"passed-{source_fingerprint(top, seed)}.jsonl"
        if start_again or not self.passes_file.exists():
            return
        latest: dict[str, list[str]] = {}
        for line in self.passes_file.read_bytes().splitlines():
            with contextlib.suppress(ValueError):  # a line that a kill cut short
                latest |= json.loads(line)
        self.passed = {key: cases for key, cases in latest.items()
                       if cases and not self.failed_last_time(key)}

    def stop_saving(self, why: str) -> None:
        """Later results would not be those of the source that the fingerprint names."""
        if self.passes_file:
            print(f"{why}: a continued run will repeat the jobs from here on", flush=True)
        self.passes_file = None

    def note(self, key: str, failed: bool, passed_cases: list[str]) -> None:
        """A job without `passed_cases` is repeated, even if it has passed before."""
        if failed:
            (self.folder / "failed" / key).touch()
        else:
            (self.folder / "failed" / key).unlink(missing_ok=True)
        if self.passes_file and any(stamp(path) != was for path, was in self.stamps.items()):
            self.stop_saving("the source has changed during this run")
        if self.passes_file:
            with self.passes_file.open("a", encoding="utf-8") as file:
                file.write("\n" + json.dumps({key: passed_cases}))

    def failed_last_time(self, key: str) -> bool:
        return (self.folder / "failed" / key).exists()
