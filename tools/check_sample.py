# SPDX-License-Identifier: GPL-3.0-or-later
"""Divides the slowest work of ./check --all among successive commits (--sample=N)."""
import dataclasses
import pathlib
import subprocess


@dataclasses.dataclass
class Sample:
    """One commit's part. The default is everything."""
    env: dict[str, str] = dataclasses.field(default_factory=dict)  # for tests/sample.h
    left_out: list[str] = dataclasses.field(default_factory=list)  # names from tests/slow.txt


def sample_of(top: pathlib.Path, parts: int) -> Sample:
    """The number of commits chooses the part."""
    if parts == 1:
        return Sample()
    commits = subprocess.run(["git", "-C", top, "-c", "safe.directory=*", "rev-list", "--count",
                              "HEAD"], capture_output=True, text=True, check=True).stdout
    part = int(commits) % parts
    slow = [line for line in (top / "tests/slow.txt").read_text("utf-8").splitlines()
            if line and not line.startswith("#")]
    print(f"only a sample runs: SL_SAMPLE_PARTS={parts} SL_SAMPLE_PART={part}", flush=True)
    return Sample({"SL_SAMPLE_PARTS": str(parts), "SL_SAMPLE_PART": str(part)},
                  [name for line, name in enumerate(slow) if line % parts != part])
