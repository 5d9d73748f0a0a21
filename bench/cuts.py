# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures a dry run of `restore --used-in` for cuts of 2,000 and 20,000 events in each format."""
import argparse
import pathlib
import runpy
import tempfile

from common import timed

CUT_FILES = pathlib.Path(__file__).resolve().parent.parent / "tests/story/cut_files.py"


def main() -> None:
    """Each event uses another clip, and every second clip is stored."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--safelight", required=True)
    program = parser.parse_args().safelight
    names = [f"C{number:05}.braw" for number in range(20000)]
    with tempfile.TemporaryDirectory() as folder:
        top = pathlib.Path(folder)
        command = [program, "--home", top / "home"]
        for name in "a", "b", "card":
            (top / name).mkdir()
        for name in names[::2]:
            (top / "card" / name).write_text(name)
        timed([*command, "init", "night", "--no-passphrase", "--need=1", "--locker=camera",
               *(f"--keeper={k}={top / k},device={k}" for k in "ab")])
        timed([*command, "offload", top / "card", "--to=camera", "--roll=A001"], good=(0, 7))
        for name, write in runpy.run_path(str(CUT_FILES))["WRITERS"].items():
            cells = []
            for events in 2000, 20000:
                (top / "cut").write_text(write([f"/cut/A001/{n}" for n in names[:events]]))
                # GNU time, because a direct child's peak would include this script's memory.
                timed(["time", "-qo", top / "cost", "-f", "%U %S %M", *command, "restore",
                       top / "out", "--dry-run", "--used-in", top / "cut"], good=(3,))
                user, system, kib = map(float, (top / "cost").read_text().split())
                cells.append(f"{user + system:.2f} s, {kib / 1024:.0f} MiB")
            print(f"| {name} | {' | '.join(cells)} |", flush=True)


if __name__ == "__main__":
    main()
