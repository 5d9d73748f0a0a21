# SPDX-License-Identifier: GPL-3.0-or-later
"""What a click costs in the app, with one small card and with many large ones: waiting time, the
browser's processor time, and calls of its file API. Any 1 of 3 keepers is needed, one of them is
elsewhere, and the key has a passphrase.

The large cards are simulated by bench_rolls. Each has the journal entries of 64 GB, and its shards
as sparse files. One small, real clip is played."""
import argparse
import json
import os
import pathlib
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from typing import NamedTuple

sys.dont_write_bytecode = True
TOP = pathlib.Path(__file__).resolve().parents[1]
os.environ.setdefault("SL_SOURCE", str(TOP))
sys.path.append(str(TOP / "tests/page"))
from app_counts import start_counting, take_counts  # noqa: E402
from app_screens import AppUser  # noqa: E402
from browser_cost import usage_of  # noqa: E402

KEEPERS = ["a", "b", "c"]
PASSPHRASE = "orbit velvet maple candle harbor river"
KEY = "--home=stick/safelight --passphrase-file=passphrase "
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

# Simulated shards are damaged, so each picture would search a folder of shards for another copy.
NO_PICTURES = """{
    const {post} = host;
    host.post = (route, fields, input) => post(route, fields,
        route === "/exchange" && input.startsWith("read ") ? "read 0 0 0\\n" : input);
}; true"""

IS_FRESH = "document.querySelector('.banner') && !document.querySelector('#looking')"
PATIENCE_S = 3600


class Cost(NamedTuple):
    """Of one step."""
    seconds: float
    processor_seconds: float
    file_calls: int


def run(top: pathlib.Path, command: str) -> bytes:
    return subprocess.run([os.environ["SAFELIGHT"], *command.split()], cwd=top, check=True,
                          capture_output=True).stdout


def store_film(top: pathlib.Path, rolls: str, cards: int, layout: list[str]) -> None:
    """The key folder on the stick has seen none of the cards."""
    for name in *KEEPERS, "stick", "kit", "card":
        (top / name).mkdir(parents=True)
    (top / "passphrase").write_text(PASSPHRASE)
    (top / "card/clip.mov").write_bytes(os.urandom(3000))
    run(top, KEY + "init film --need=1 --locker=camera " +
        " ".join(f"--keeper={name}={top / name},device={name}" for name in KEEPERS))
    run(top, KEY + "home abroad --out=spare-key --new-no-passphrase")
    run(top, KEY + "kit camera --out=kit/cards.kit --new-no-passphrase")
    subprocess.run([rolls, "kit/cards.kit", "0", str(cards), *layout, "linked"], cwd=top,
                   check=True)
    run(top, "--home=kit/safelight-state offload card --kit=kit/cards.kit --to=camera --roll=REAL")


def format_cost(cost: Cost) -> str:
    """Three cells of the table."""
    return f"{cost.seconds:.1f} s | {cost.processor_seconds:.1f} s | {cost.file_calls:,}"


class Clicks:
    """Uses one film, and records the cost of each step."""

    def __init__(self, page: AppUser, top: pathlib.Path) -> None:
        self.page, self.top = page, top
        self.costs: dict[str, list[Cost]] = {}

    def note(self, name: str, until: str, action: Callable[[], object] = lambda: None) -> None:
        take_counts(self.page)
        before = usage_of(self.page)
        action()
        # guardWork() prevents the lock.
        look = f"guardWork(true), Boolean({until}) || part('screen').dataset.name"
        while (screen := self.page.run(look)) is not True:
            if screen == "permission":
                self.page.screen()  # It allows writing.
            waited = time.monotonic() - before.clock
            if waited > PATIENCE_S:
                raise TimeoutError(f"{name}: {self.page.text()}")
            time.sleep(0.02 + waited / 50)  # Asking costs processor time too.
        used = usage_of(self.page).since(before)
        cost = Cost(used.clock, used.whole, take_counts(self.page).file_calls)
        self.costs.setdefault(name, []).append(cost)
        print(f"{name}: {format_cost(cost)}", file=sys.stderr)

    def click(self, name: str, button: str, shown: str) -> None:
        self.note(name, f"document.querySelector('{shown}')",
                  lambda: self.page.run(f"document.querySelector('[data-does={button}]').click()"))

    def open_film(self, name: str, stick: str, shown: str) -> None:
        """The time begins once the passphrase is typed and the disks are chosen."""
        self.page.again()
        start_counting(self.page)
        self.page.run(NO_PICTURES)
        self.page.click("open-film")
        self.page.choose_folders(self.top / stick)
        if stick == "stick":
            self.page.answer("passphrase", passphrase=PASSPHRASE)
        self.page.at("choose-keepers")
        self.page.choose_folders(*(self.top / keeper for keeper in KEEPERS[:2]))
        self.click(name, "continue", shown)

    def start_backup(self, name: str, roll: str) -> None:
        """From the last click until the command reports its first progress or question."""
        (card := self.top / roll).mkdir()
        (card / "clip.mov").write_bytes(os.urandom(3000))
        self.page.list_folder(card)
        self.page.has("#roll")
        self.page.answer_picker(card)
        self.page.run(f"part('roll').value = '{roll}'")
        self.note(name, "world.runs.some((one) => one.progress || one.steps.length > 0)",
                  lambda: self.page.click("[type=submit]"))

    def first_opening(self) -> None:
        self.open_film("first opening: Home is usable", "stick", ".banner")
        self.note("first opening: then every entry is read", IS_FRESH)

    def everyday_use(self) -> None:
        for _ in range(ROUNDS):
            self.open_film("Home is usable", "stick", ".banner")
        self.note("then the entries are listed", IS_FRESH)
        for visit in range(ROUNDS):
            self.click("Keepers is usable", "place-keepers", "#keeper-tasks")
            self.click("Footage shows the rolls", "place-footage", ".library")
            if visit == 0:  # Later visits use the kept listings.
                self.note("then it lists all clips", "document.querySelector('[data-listed]')")
        self.note("play a clip", "true", lambda: self.page.run(FETCH_CLIP))
        self.click("People, when the stick becomes writable", "place-people", "#at-people")
        self.click("People, again", "place-people", "#at-people")
        self.click("Back up is usable; member", "place-backup", "#backup-keepers")
        self.start_backup("a backup starts; member", "B001")
        self.open_film("Back up is usable; kit", "kit", "#backup-keepers")
        self.start_backup("a backup starts; kit", "B002")

    def after_a_raid(self) -> None:
        """With only the recovery phrase and one disk."""
        run(self.top, KEY + "person words --way-back")
        words = json.loads(run(self.top, KEY + "--json person words"))["words"]
        self.page.again()
        start_counting(self.page)
        self.page.click("raided")
        self.page.click("phrase")
        self.page.choose_folders(self.top / KEEPERS[2])
        self.page.click("continue")
        self.page.answer("phrase", phrase=" ".join(one["word"] for one in words))
        self.note("after a raid: from the phrase to what survives",
                  "document.querySelector('#raid-steps')")
        self.click("then saving the film asks for a disk", "save-film", "#at-save")


def measure(top: pathlib.Path, first_opening: bool) -> dict[str, Cost]:
    """A repeated click counts with the round that has the median waiting time."""
    with AppUser() as page:
        clicks = Clicks(page, top)
        if first_opening:
            clicks.first_opening()
        # A key folder that is used every day has read the earlier entries.
        run(top, KEY + "status")
        if first_opening:  # The backups below are interrupted, and leave gaps in the journal.
            clicks.after_a_raid()
        clicks.everyday_use()
    return {name: sorted(each)[len(each) // 2] for name, each in clicks.costs.items()}


def print_table(one: dict[str, Cost], many: dict[str, Cost], cards: int) -> None:
    """In Markdown."""
    print(f"| step | 1 small card: wait | processor | file calls | {cards} cards: wait | "
          "processor | file calls |\n|---|---|---|---|---|---|---|")
    for name, cost in one.items():
        print(f"| {name} | {format_cost(cost)} | {format_cost(many[name])} |")


def main() -> None:
    """Needs 3 MB on the disk for each card, or 25 MB with --old."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rolls", required=True, help="bench_rolls")
    parser.add_argument("--cards", type=int, default=30)
    parser.add_argument("--packs", default="3824", help="of each long part; fewer are made sooner")
    parser.add_argument("--old", action="store_true", help="in the layout of earlier releases")
    parser.add_argument("--folder", default="/var/tmp", help="where to work; on a disk")
    parser.add_argument("--no-first-opening", action="store_true", help="skip the slowest steps")
    given = parser.parse_args()
    layout, results = ["240", "64", "old"] if given.old else ["5", given.packs], []
    for cards in 0, given.cards:
        with tempfile.TemporaryDirectory(dir=given.folder) as name:
            store_film(pathlib.Path(name), os.path.abspath(given.rolls), cards, layout)
            results.append(measure(pathlib.Path(name), not given.no_first_opening))
    print_table(results[0], results[1], given.cards)


if __name__ == "__main__":
    main()
