# SPDX-License-Identifier: GPL-3.0-or-later
"""Processor time of the app beside that of a bare page, for a guided backup to two disks at any 1
of 3, the update of the third, and a restore. There is no passphrase, so unlocking is not measured.
With --close-ms, it instead times the copy of a card of 90 MB/s, with and without slow closes."""
import argparse
import contextlib
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator

sys.dont_write_bytecode = True
TOP = pathlib.Path(__file__).resolve().parents[1]
os.environ.setdefault("SL_SOURCE", str(TOP))
sys.path.append(str(TOP / "tests/page"))
import app  # noqa: E402
import bare_page  # noqa: E402
import common  # noqa: E402
import unplugging  # noqa: E402
from browser_cost import Usage, usage_of  # noqa: E402

JOBS = ["copy", "read-back", "update", "restore"]
WITH_KIT = "--json --home=/media/stick/state {} --kit=/media/stick/set.kit"
SETTLE_S = 5

# Runs before each worker's own script. Only the card is read during a copy.
SLOW_DEVICES = """((closeMs, cardBytesS) => {
    const until = (time) => new Promise((done) => setTimeout(done, time - performance.now()));
    let cardFreeAt = 0;
    const slowRead = (owner, call, bytesOf) => {
        const real = owner[call];
        owner[call] = async function (...values) {
            const start = performance.now(), got = await real.apply(this, values);
            // A timer that is late must not slow the card down.
            cardFreeAt = Math.max(cardFreeAt, start - 50) + 1000 * bytesOf(got) / cardBytesS;
            await until(cardFreeAt);
            return got;
        };
    };
    slowRead(Blob.prototype, "arrayBuffer", (buffer) => buffer.byteLength);
    slowRead(ReadableStreamBYOBReader.prototype, "read", ({value}) => value?.length ?? 0);
    const {close} = WritableStream.prototype;
    WritableStream.prototype.close = async function () {
        await close.call(this);
        await until(performance.now() + closeMs);
    };
})(%d, %d);"""


@contextlib.contextmanager
def new_browser(html: pathlib.Path, top: pathlib.Path, folders: list[str],
                script: str = "") -> Iterator[app.App]:
    """The page with these folders, once the browser has finished starting."""
    with app.App(page=html) as page:
        page.run(f"part('engine-worker').firstChild.insertData(0, {json.dumps(script)})")
        for name in folders:
            (page.give_listing if name == "card" else page.give)(top / name)
        page.command("version")
        page.run("Worker.prototype.terminate = () => {}; true")  # Their threads are read later.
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


def new_film(program: str, top: pathlib.Path) -> None:
    """Disk c is away."""
    for name in "a", "b", "c", "c.away", "stick", "out", "home":
        shutil.rmtree(top / name, ignore_errors=True)
    for name in "a", "b", "c", "stick", "out":
        (top / name).mkdir()
    for args in (["init", "film", "--no-passphrase", "--need=1", "--locker=camera",
                  *(f"--keeper={name}={top / name},device={name}" for name in "abc")],
                 ["home", "abroad", "--out=spare-key", "--new-no-passphrase"],
                 ["kit", "camera", "--out=stick/set.kit", "--new-no-passphrase"]):
        common.timed([program, "--home=home", *args], good=(0, 7), at=top)
    (top / "c").rename(top / "c.away")


def back_up(html: pathlib.Path, top: pathlib.Path, script: str = "") -> list[Usage]:
    """Returns the cost of the copying, and of the read-back."""
    with new_browser(html, top, ["a", "b", "stick", "card"], script) as page:
        command = WITH_KIT.format("offload --unplug /media/card --to=camera --roll=A")
        running = page.start(*command.split(), interactive=True)
        phases = unplugging.follow_steps(top, output_lines(page, running), running.write,
                                         lambda: usage_of(page))
        check_exit(running)
        return [end.since(start) for start, end in phases]


def run_in_page(html: pathlib.Path, top: pathlib.Path, folders: list[str], command: str) -> Usage:
    """The cost of the whole command."""
    with new_browser(html, top, folders) as page:
        before = usage_of(page)
        running = page.start(*command.split())
        page.run(f"{running.name}.command.done.then(() => true)")
        used = usage_of(page).since(before)
        check_exit(running)
        return used


def compare_with_bare_page(program: str, html: pathlib.Path, top: pathlib.Path, gib: float) -> None:
    """The restore reads the updated disk, so its comparison with the card covers every step."""
    with tempfile.TemporaryDirectory(dir=top) as name:
        bare = bare_page.measure(top / "card", pathlib.Path(name), JOBS)
    new_film(program, top)
    used = back_up(html, top)
    (top / "c.away").rename(top / "c")
    used.append(run_in_page(html, top, ["a", "c", "stick"], WITH_KIT.format("send")))
    used.append(run_in_page(html, top, ["c", "home", "out"],
                            "--home=/media/home restore camera/A /media/out/A"))
    subprocess.run(["diff", "-r", "-x", "ascmhl", "card", "out/A"], cwd=top, check=True)
    print("| seconds for each GiB | busiest thread | bare page's | ratio | whole browser | "
          "bare page's | ratio | tab's peak | clock |\n|---|---|---|---|---|---|---|---|---|")
    for job, ours in zip(JOBS, used):
        pairs = (ours.busiest, bare[job].busiest), (ours.whole, bare[job].whole)
        print(f"| {job} | " + "".join(f"{a / gib:.1f} | {b / gib:.1f} | {a / b:.2f} | "
                                      for a, b in pairs) +
              f"{ours.tab_peak:.0f} MiB | {ours.clock / gib:.1f} |")


def compare_slow_closes(program: str, html: pathlib.Path, top: pathlib.Path, close_ms: int,
                        card_mb_s: int) -> None:
    """Prints the clock's time of both copies."""
    seconds = []
    for delay in 0, close_ms:
        new_film(program, top)
        seconds.append(back_up(html, top, SLOW_DEVICES % (delay, card_mb_s * 10**6))[0].clock)
    print(f"copy: {seconds[0]:.1f} s; with {close_ms} ms for each close: {seconds[1]:.1f} s; "
          f"ratio {seconds[1] / seconds[0]:.2f}")


def main() -> None:
    """Needs five times the card's size on the disk."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--safelight", required=True)
    parser.add_argument("--page", type=pathlib.Path, default=app.PAGE, help="another app.html")
    parser.add_argument("--mib", type=int, default=2048, help="size of the card")
    parser.add_argument("--close-ms", type=int, help="delay of each close")
    parser.add_argument("--card-mb-s", type=int, default=90, help="with --close-ms")
    parser.add_argument("--folder", default="/var/tmp", help="where to work; on a disk")
    given = parser.parse_args()
    program, html = os.path.abspath(given.safelight), given.page.resolve()
    with tempfile.TemporaryDirectory(dir=given.folder) as name:
        top = pathlib.Path(name)
        common.make_card(top / "card", given.mib)
        if given.close_ms is None:
            compare_with_bare_page(program, html, top, given.mib / 1024)
        else:
            compare_slow_closes(program, html, top, given.close_ms, given.card_mb_s)


if __name__ == "__main__":
    main()
