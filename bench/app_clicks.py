# SPDX-License-Identifier: GPL-3.0-or-later
"""What a click costs in the app, with one card and with many: processor time, and calls of the
browser's file API. Any 2 of 3 keepers are needed, and the key has a passphrase.

The cards are simulated by bench_rolls. Each has the journal entries of 64 GB, and 120 clips. Their
shards are removed, so Home lists none. One small, real clip is played."""
import argparse
import os
import pathlib
import shutil
import statistics
import subprocess
import sys
import tempfile

sys.dont_write_bytecode = True
TOP = pathlib.Path(__file__).resolve().parents[1]
os.environ.setdefault("SL_SOURCE", str(TOP))
sys.path.append(str(TOP / "tests/page"))
from app_counts import start_counting, take_counts  # noqa: E402
from app_screens import AppUser  # noqa: E402

KEEPERS = ["a", "b", "c"]
PASSPHRASE = "orbit velvet maple candle harbor river"
CARD_PARTS, PART_PACKS = 120, 64
ROUNDS = 3
# The player would refuse the clip, which is not a video. This is the job that it runs.
FETCH_CLIP = """(async () => {
    const {paths} = world.keys.find((key) => !key.kit), session = world.session;
    const fields = {errand: "fetch-clip", session, what: btoa("camera/REAL/clip.mov"),
        home: btoa(paths.home), production: btoa(paths.production)};
    const begun = JSON.parse((await host.post("/run", fields, "%s\\n")).text);
    const {text} = await host.post("/answer", begun);
    await host.post("/forget", begun);
    if (JSON.parse(text).exit !== 0)
        throw new Error(text);
})()""" % PASSPHRASE

Cost = tuple[float, int]  # processor seconds, and file calls


def store_film(top: pathlib.Path, rolls: str, cards: int) -> None:
    """The key folder on the stick has seen none of the cards."""
    def run(command: str) -> None:
        subprocess.run([os.environ["SAFELIGHT"], *command.split()], cwd=top, check=True,
                       capture_output=True)

    for name in *KEEPERS, "stick", "card":
        (top / name).mkdir(parents=True)
    (top / "passphrase").write_text(PASSPHRASE)
    (top / "card/clip.mov").write_bytes(os.urandom(3000))
    key = "--home=stick/safelight --passphrase-file=passphrase "
    run(key + "init film --need=2 --locker=camera " +
        " ".join(f"--keeper={name}={top / name},device={name}" for name in KEEPERS))
    run(key + "kit camera --out=cards.kit --new-no-passphrase")
    for card in range(cards):
        subprocess.run([rolls, "cards.kit", *map(str, (card, 1, CARD_PARTS, PART_PACKS))],
                       cwd=top, check=True)
        for shards in top.glob("?/*/f"):
            shutil.rmtree(shards)
    run("--home=state offload card --kit=cards.kit --to=camera --roll=REAL")


def processor_seconds(page: AppUser) -> float:
    """Of all the browser's processes."""
    session, page.session = page.session, ""
    found = page.call("SystemInfo.getProcessInfo")["processInfo"]
    page.session = session
    return float(sum(one["cpuTime"] for one in found))


def measure(top: pathlib.Path) -> dict[str, Cost]:
    """A repeated click counts with its median."""
    costs: dict[str, list[Cost]] = {}

    def note(name: str, action: str, until: str = "true") -> None:
        take_counts(page)
        began = processor_seconds(page)
        page.run(action)
        page.wait(until)
        costs.setdefault(name, []).append(
            (processor_seconds(page) - began, take_counts(page).file_calls))

    def open_place(name: str, place: str, shown: str) -> None:
        note(name, f"document.querySelector('[data-does=place-{place}]').click()",
             f"document.querySelector('{shown}')")

    def browse(stick: str) -> None:
        for _ in range(ROUNDS):
            open_place(f"Footage shows the rolls; {stick}", "footage", ".library")
            note(f"then it lists all clips; {stick}", "true",
                 "document.querySelector('[data-listed]')")
            note(f"play a clip; {stick}", FETCH_CLIP)

    with AppUser() as page:
        start_counting(page)
        page.open_film(top / "stick", [top / name for name in KEEPERS], PASSPHRASE)
        note("Home, when the film is opened", "true", "engine.commands.size === 0")
        browse("stick read-only")
        open_place("People, when the stick becomes writable", "people", "#at-people")
        for _ in range(ROUNDS):
            open_place("People, again", "people", "#at-people")
        browse("stick writable")
    return {name: (statistics.median(one[0] for one in each),
                   statistics.median_low(one[1] for one in each)) for name, each in costs.items()}


def print_table(one: dict[str, Cost], many: dict[str, Cost], cards: int) -> None:
    """In Markdown."""
    print(f"| click | 1 card | {cards} cards | ratio | file calls, 1 card | {cards} cards |\n"
          "|---|---|---|---|---|---|")
    for name, (seconds, calls) in one.items():
        more_seconds, more_calls = many[name]
        print(f"| {name} | {seconds:.1f} s | {more_seconds:.1f} s | {more_seconds / seconds:.1f} | "
              f"{calls:,} | {more_calls:,} |")


def main() -> None:
    """Needs 25 MB on the disk for each card."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rolls", required=True, help="bench_rolls")
    parser.add_argument("--cards", type=int, default=30)
    parser.add_argument("--folder", default="/var/tmp", help="where to work; on a disk")
    given = parser.parse_args()
    results = []
    for cards in 1, given.cards:
        with tempfile.TemporaryDirectory(dir=given.folder) as name:
            store_film(pathlib.Path(name), os.path.abspath(given.rolls), cards)
            results.append(measure(pathlib.Path(name)))
    print_table(results[0], results[1], given.cards)


if __name__ == "__main__":
    main()
