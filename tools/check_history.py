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


class History:
    """Each result is saved at once, so that a run may be killed at any moment."""

    def __init__(self, folder: pathlib.Path) -> None:
        self.folder = folder
        self.passes_file: pathlib.Path | None = None
        self.passed: dict[str, list[str]] = {}  # the names of each job's cases
        (folder / "failed").mkdir(parents=True, exist_ok=True)

    def continue_with(self, fingerprint: str, start_again: bool) -> None:
        """Loads the passes on this source, and saves new ones from now on."""
        self.passes_file = self.folder / f"passed-{fingerprint}.jsonl"
        if start_again or not self.passes_file.exists():
            self.passes_file.write_bytes(b"")
        for line in self.passes_file.read_bytes().splitlines():
            with contextlib.suppress(ValueError):  # a line that a kill cut short
                self.passed |= json.loads(line)

    def note_pass(self, key: str, cases: list[str]) -> None:
        if self.passes_file:
            with self.passes_file.open("a", encoding="utf-8") as file:
                file.write("\n" + json.dumps({key: cases}))

    def note_result(self, key: str, failed: bool) -> None:
        if failed:
            (self.folder / "failed" / key).touch()
        else:
            (self.folder / "failed" / key).unlink(missing_ok=True)

    def failed_last_time(self, key: str) -> bool:
        return (self.folder / "failed" / key).exists()
