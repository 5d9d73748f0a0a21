# SPDX-License-Identifier: GPL-3.0-or-later
"""Processor time of offload and restore in the app page and in the native program, and the memory
of the page's tab. Any 3 of 5 keepers are needed, and two are missing for the restore. Each side
restores what the other has offloaded. There is no passphrase, so unlocking is not measured."""
import argparse
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import time
from typing import Any, NamedTuple

sys.dont_write_bytecode = True
TOP = pathlib.Path(__file__).resolve().parents[1]
os.environ.setdefault("SL_SOURCE", str(TOP))
sys.path.append(str(TOP / "tests/page"))
import app  # noqa: E402
import common  # noqa: E402

KEEPERS = ["a", "b", "c", "d", "e"]


class PageCost(NamedTuple):
    """Seconds, and MB."""
    clock: float
    tab: float
    rest_of_browser: float
    tab_peak: float


def processes(page: app.App) -> dict[int, Any]:
    """Chromium's own account of its processes."""
    session, page.session = page.session, ""
    found = page.call("SystemInfo.getProcessInfo")["processInfo"]
    page.session = session
    return {one["id"]: one for one in found}


def in_page(top: pathlib.Path, folders: list[str], args: str, good: int) -> PageCost:
    """Runs one command in a new browser."""
    with app.App() as page:
        for name in folders:
            (page.give_listing if name == "card" else page.give)(top / name)
        page.command("version")
        before, began = processes(page), time.monotonic()
        running = page.start(*args.split())
        page.run(f"{running.name}.command.done.then(() => true)")
        clock, after = time.monotonic() - began, processes(page)
        result = running.finish()
        if result.exit != good:
            sys.exit(f"{args} ended with {result.exit}:\n{result.stdout}{result.stderr}")
        used = {pid: one["cpuTime"] - before.get(pid, {"cpuTime": 0})["cpuTime"]
                for pid, one in after.items()}
        tab = max((pid for pid in used if after[pid]["type"] == "renderer"), key=used.__getitem__)
        status = pathlib.Path(f"/proc/{tab}/status").read_text("ascii").split()
        return PageCost(clock, used[tab], sum(used.values()) - used[tab],
                        int(status[status.index("VmHWM:") + 1]) * 1024 / 1e6)


def measure(program: str, top: pathlib.Path, mib: int) -> None:
    """Prints the table."""
    def native(args: str) -> float:
        return common.timed([program, *args.split()], good=(0, 7), at=top).cores

    def row(name: str, cores: float, cost: PageCost) -> None:
        total = cost.tab + cost.rest_of_browser
        print(f"| {name} | {cores:.1f} s | {total:.1f} s ({cost.tab:.1f} + "
              f"{cost.rest_of_browser:.1f}) | {total / cores:.1f} | {cost.tab_peak:.0f} MB | "
              f"{cost.clock:.0f} s |", flush=True)

    for name in *KEEPERS, "stick", "out":
        (top / name).mkdir()
    common.make_card(top / "card", mib)
    native("--home home init film --no-passphrase --need 3 --locker camera " +
           " ".join(f"--keeper={name}={top / name},device={name}" for name in KEEPERS))
    for kit in "native", "page":  # two kits, so that neither offload reuses the other's packs
        native(f"--home home kit camera --out stick/{kit}.kit --new-no-passphrase")
    print("| | native | page (tab + rest of the browser) | ratio | tab's memory | page's clock |\n"
          "|---|---|---|---|---|---|")
    row("offload",
        native("--home state offload card --kit stick/native.kit --to camera --roll N"),
        in_page(top, [*KEEPERS, "stick", "card"], "--home /media/stick/state offload /media/card "
                "--kit /media/stick/page.kit --to camera --roll P", 7))
    for name in KEEPERS[:2]:
        shutil.rmtree(top / name)
    row("restore", native("--home home restore camera/P out/native"),
        in_page(top, [*KEEPERS[2:], "home", "out"],
                "--home /media/home restore camera/N /media/out/page", 0))
    for name in "native", "page":
        subprocess.run(["diff", "-r", "-x", "ascmhl", "card", f"out/{name}"], cwd=top, check=True)


def main() -> None:
    """Needs eight times the card's size on the disk."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--safelight", required=True)
    parser.add_argument("--mib", type=int, default=2048, help="size of the card")
    parser.add_argument("--folder", default="/var/tmp", help="where to work; on a disk")
    given = parser.parse_args()
    with tempfile.TemporaryDirectory(dir=given.folder) as name:
        measure(os.path.abspath(given.safelight), pathlib.Path(name), given.mib)


main()
