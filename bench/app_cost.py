# SPDX-License-Identifier: GPL-3.0-or-later
"""Processor time of the app beside that of a bare page, for a guided backup to two disks at any 1
of 3, the update of the third, and a restore; and for sending the card as pieces, and opening those.
There is no passphrase, so unlocking is not measured. With --files, the card has small files.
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

JOBS = ["copy", "read-back", "update", "restore", "send", "open"]
SMALL_FILE_BYTES, FILES_IN_FOLDER = 4096, 250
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
    """Returns the cost of the copying, with the walks before it, and of the read-back."""
    with new_browser(html, top, ["a", "b", "stick", "card"], script) as page:
        command = WITH_KIT.format("offload --unplug /media/card --to=camera --roll=A")
        card, before = top / "card", usage_of(page)
        running = page.start(*command.split(), interactive=True)
        phases = unplugging.follow_steps(top, output_lines(page, running), running.write,
                                         lambda: usage_of(page), lambda: page.give_listing(card))
        check_exit(running)
        (_, copied), (returned, end) = phases
        return [copied.since(before), end.since(returned)]


def run_in_page(html: pathlib.Path, top: pathlib.Path, folders: list[str], command: str) -> Usage:
    """The cost of the whole command."""
    with new_browser(html, top, folders) as page:
        before = usage_of(page)
        running = page.start(*command.split())
        page.run(f"{running.name}.command.done.then(() => true)")
        used = usage_of(page).since(before)
        check_exit(running)
        return used


def send_and_open(program: str, html: pathlib.Path, top: pathlib.Path) -> list[Usage]:
    """Returns the cost of both."""
    for name in "pieces", "opened":
        (top / name).mkdir()
    common.timed([program, "--home=person", "person", "new", "--name=ana", "--out=stick/contact",
                  "--no-passphrase"], at=top)
    return [run_in_page(html, top, ["card", "stick", "pieces"], "encrypt --to=/media/stick/contact "
                        "--pieces=/media/pieces/p /media/card"),
            run_in_page(html, top, ["person", "pieces", "opened"],
                        "--home=/media/person decrypt --extract=/media/opened /media/pieces/p")]


def compare_with_bare_page(program: str, html: pathlib.Path, top: pathlib.Path, unit: str,
                           units: float) -> None:
    """The restore reads the updated disk, so its comparison with the card covers every step."""
    with tempfile.TemporaryDirectory(dir=top) as name:
        bare = bare_page.measure(top / "card", pathlib.Path(name), JOBS)
    new_film(program, top)
    used = back_up(html, top)
    (top / "c.away").rename(top / "c")
    used.append(run_in_page(html, top, ["a", "c", "stick"], WITH_KIT.format("send")))
    used.append(run_in_page(html, top, ["c", "home", "out"],
                            "--home=/media/home restore camera/A /media/out/A"))
    used += send_and_open(program, html, top)
    for copy in "out/A", "opened/card":
        subprocess.run(["diff", "-r", "-x", "ascmhl", "card", copy], cwd=top, check=True)
    print(f"| {unit} | busiest thread | bare page's | ratio | whole browser | "
          "bare page's | ratio | tab's peak | clock |\n|---|---|---|---|---|---|---|---|---|")
    for job, ours in zip(JOBS, used):
        pairs = (ours.busiest, bare[job].busiest), (ours.whole, bare[job].whole)
        print(f"| {job} | " + "".join(f"{a / units:.1f} | {b / units:.1f} | {a / b:.2f} | "
                                      for a, b in pairs) +
              f"{ours.tab_peak:.0f} MiB | {ours.clock / units:.1f} |")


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
    """Needs eight times the card's size on the disk."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--safelight", required=True)
    parser.add_argument("--page", type=pathlib.Path, default=app.PAGE, help="another app.html")
    parser.add_argument("--mib", type=int, default=2048, help="size of the card")
    parser.add_argument("--files", type=int, help="number of small files, in place of --mib")
    parser.add_argument("--close-ms", type=int, help="delay of each close")
    parser.add_argument("--card-mb-s", type=int, default=90, help="with --close-ms")
    parser.add_argument("--folder", default="/var/tmp", help="where to work; on a disk")
    given = parser.parse_args()
    program, html = os.path.abspath(given.safelight), given.page.resolve()
    with tempfile.TemporaryDirectory(dir=given.folder) as name:
        top = pathlib.Path(name)
        common.make_card(top / "card", 0 if given.files else given.mib)
        for i in range(given.files or 0):
            common.fill(top / f"card/{i // FILES_IN_FOLDER}/IMG_{i:04}.JPG", SMALL_FILE_BYTES)
        if given.close_ms is not None:
            compare_slow_closes(program, html, top, given.close_ms, given.card_mb_s)
        elif given.files:
            compare_with_bare_page(program, html, top, "ms for each file", given.files / 1000)
        else:
            compare_with_bare_page(program, html, top, "seconds for each GiB", given.mib / 1024)


if __name__ == "__main__":
    main()
