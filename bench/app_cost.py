# SPDX-License-Identifier: GPL-3.0-or-later
"""Processor time of offload and restore in the app page and in the native program, and the memory
of the page's tab. Any 3 of 5 keepers are needed, and two are missing for the restore. Each side
restores what the other has offloaded. The page's offload is guided, as users run it. There is
no passphrase, so unlocking is not measured."""
import argparse
import contextlib
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from typing import NamedTuple

sys.dont_write_bytecode = True
TOP = pathlib.Path(__file__).resolve().parents[1]
os.environ.setdefault("SL_SOURCE", str(TOP))
sys.path.append(str(TOP / "tests/page"))
import app  # noqa: E402
import common  # noqa: E402
import unplugging  # noqa: E402

KEEPERS = ["a", "b", "c", "d", "e"]
SETTLE_S = 5


class PageCost(NamedTuple):
    """Seconds, and MB."""
    clock: float
    tab: float
    rest_of_browser: float
    tab_peak: float

    def since(self, before: "PageCost") -> "PageCost":
        """What was used between two readings."""
        return PageCost(self.clock - before.clock, self.tab - before.tab,
                        self.rest_of_browser - before.rest_of_browser, self.tab_peak)


def used_so_far(page: app.App) -> PageCost:
    """By Chromium's own account of its processes."""
    session, page.session = page.session, ""
    found = page.call("SystemInfo.getProcessInfo")["processInfo"]
    page.session = session
    tab = max((one for one in found if one["type"] == "renderer"), key=lambda one: one["cpuTime"])
    status = pathlib.Path(f"/proc/{tab['id']}/status").read_text("ascii").split()
    tabs = sum(one["cpuTime"] for one in found if one["type"] == "renderer")
    return PageCost(time.monotonic(), tabs, sum(one["cpuTime"] for one in found) - tabs,
                    int(status[status.index("VmHWM:") + 1]) * 1024 / 1e6)


@contextlib.contextmanager
def new_browser(html: pathlib.Path, top: pathlib.Path, folders: list[str]) -> Iterator[app.App]:
    """The page with these folders, once the browser has finished starting."""
    with app.App(page=html) as page:
        for name in folders:
            (page.give_listing if name == "card" else page.give)(top / name)
        page.command("version")
        time.sleep(SETTLE_S)
        yield page


def output_lines(page: app.App, running: app.Running) -> Iterator[str]:
    """Polls rarely, because the page's time is being measured."""
    while lines := page.run(f"""new Promise((done) => {{
            const one = {running.name}, look = () => one.lines.length > 0 || one.ended ?
                done(one.lines.splice(0)) : setTimeout(look, 250);
            look(); }})"""):
        yield from lines


def check_exit(running: app.Running) -> None:
    """Ends the benchmark if the command failed."""
    result = running.finish()
    if result.exit != 0:
        sys.exit(f"a command ended with {result.exit}:\n{result.stdout}{result.stderr}")


def offload_in_page(html: pathlib.Path, top: pathlib.Path) -> list[PageCost]:
    """Returns the cost of the copying, and of the read-back."""
    with new_browser(html, top, [*KEEPERS, "stick", "card"]) as page:
        running = page.start(*"--json --home /media/stick/state offload --unplug /media/card "
                             "--kit /media/stick/page.kit --to camera --roll P".split(),
                             interactive=True)
        phases = unplugging.follow_steps(top, output_lines(page, running), running.write,
                                         lambda: used_so_far(page))
        check_exit(running)
        return [end.since(start) for start, end in phases]


def restore_in_page(html: pathlib.Path, top: pathlib.Path) -> PageCost:
    """Restores the native program's roll."""
    with new_browser(html, top, [*KEEPERS[2:], "home", "out"]) as page:
        before = used_so_far(page)
        running = page.start(*"--home /media/home restore camera/N /media/out/page".split())
        page.run(f"{running.name}.command.done.then(() => true)")
        cost = used_so_far(page).since(before)
        check_exit(running)
        return cost


def measure(program: str, html: pathlib.Path, top: pathlib.Path, mib: int) -> None:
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
    whole = native("--home state offload card --kit stick/native.kit --to camera --roll N")
    copying, read_back = offload_in_page(html, top)
    row("offload", whole, copying)
    row("its read-back, beside the same native offload", whole, read_back)
    for name in KEEPERS[:2]:
        shutil.rmtree(top / name)
    row("restore", native("--home home restore camera/P out/native"), restore_in_page(html, top))
    for name in "native", "page":
        subprocess.run(["diff", "-r", "-x", "ascmhl", "card", f"out/{name}"], cwd=top, check=True)


def main() -> None:
    """Needs eight times the card's size on the disk."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--safelight", required=True)
    parser.add_argument("--page", type=pathlib.Path, default=app.PAGE, help="another app.html")
    parser.add_argument("--mib", type=int, default=2048, help="size of the card")
    parser.add_argument("--folder", default="/var/tmp", help="where to work; on a disk")
    given = parser.parse_args()
    with tempfile.TemporaryDirectory(dir=given.folder) as name:
        measure(os.path.abspath(given.safelight), given.page.resolve(), pathlib.Path(name),
                given.mib)


if __name__ == "__main__":
    main()
