# SPDX-License-Identifier: GPL-3.0-or-later
"""Processor time of every task of the guide (task_table.py), in the terminal and in the app, with
one small card and with many simulated ones. No key has a passphrase, so unlocking is not measured.
The terminal also handles folders of small files, beside restic and tar (task_small_files.py)."""
import argparse
import contextlib
import json
import os
import pathlib
import re
import sys
import tempfile
from collections.abc import Callable, Iterator
from typing import NamedTuple

sys.dont_write_bytecode = True
import app_clicks  # noqa: E402
import app_cost  # noqa: E402
import common  # noqa: E402
import task_small_files  # noqa: E402
import task_table  # noqa: E402
import unplugging  # noqa: E402
from app import App  # noqa: E402
from browser_cost import usage_of  # noqa: E402
from task_table import Task  # noqa: E402

# What later commands need from an earlier command and its output.
PRINTED_VALUES = {"id": r"^(?:created request|motion|testimony|  its SHA-256:) ([0-9a-f]{12})",
                  "roll": r'(?s)--roll=A001\n.*"verb":"offload","number":"([0-9-]+)"'}
INPUT_FILES = {
    "card/PRIVATE/M4ROOT/CLIP/C0001.MP4": "original",
    "card/PRIVATE/M4ROOT/SUB/C0001S03.MP4": "proxy",
    "desk/cut.edl": "TITLE: cut\n001 AX V C 00:00:00:00 00:00:01:00 00:00:00:00 00:00:01:00\n"
                    "* FROM CLIP NAME: C0001.MP4\n",
    "desk/mine.txt": "I am safe.\n", "desk/letter.txt": "We are safe.\n",
    "desk/appeal.txt": "We ask for their release.\n", "desk/account.txt": "They came at night.\n",
    "desk/summary.txt": "A raid.\n", "out/film/film.mov": "a finished film"}


class Outcome(NamedTuple):
    """Of one command."""
    processor_seconds: float
    output: str


class Command(NamedTuple):
    """Its arguments still name disks with @."""
    arguments: list[str]
    exits: list[int]
    typed: str

    def arguments_in(self, top: object) -> list[str]:
        """With the disks as folders of `top`."""
        return [argument.replace("@", f"{top}/") for argument in self.arguments]


class Story:
    """The disks and sticks of one production, as folders of `top`."""

    def __init__(self, top: pathlib.Path, page: App | None) -> None:
        self.top, self.page = top, page
        self.values: dict[str, str] = {}
        self.phrase = ""
        self.plugged_in: set[str] = set()
        self.given_to_page: set[str] = set()

    def write_input_files(self) -> None:
        for name, text in INPUT_FILES.items():
            (self.top / name).parent.mkdir(parents=True, exist_ok=True)
            (self.top / name).write_text(text)

    def plug(self, disk: str, is_in: bool) -> None:
        """A disk that was never used is empty."""
        here, away = self.top / disk, self.top / f"{disk}.away"
        if is_in:
            if away.exists():
                away.rename(here)
            here.mkdir(exist_ok=True)
            self.plugged_in.add(disk)
        elif disk in self.plugged_in:
            here.rename(away)
            self.plugged_in.remove(disk)

    def parse(self, line: str) -> Command:
        head, arguments = line.split(": ", 1)
        who, _, exits = head.partition(" ")
        home = "@kit/safelight-state" if who == "kit" else f"@{who}/safelight"
        return Command([f"--home={home}", *arguments.format(**self.values).split()],
                       [int(code) for code in (exits or "0").split(",")],
                       self.phrase if "--words-fd=0" in arguments else "")

    def run_in_terminal(self, command: Command, _: set[str]) -> Outcome:
        cost = common.timed([os.environ["SAFELIGHT"], *command.arguments_in(self.top)],
                            good=command.exits, at=self.top / "desk", typed=command.typed)
        return Outcome(cost.cores, cost.said)

    def run_in_page(self, command: Command, named: set[str]) -> Outcome:
        """The page sees only the keepers that are plugged in, and what the command names."""
        assert self.page
        wanted = named | self.plugged_in
        for name in self.given_to_page - wanted:
            self.page.take(name)
        for name in wanted - self.given_to_page:
            (self.page.give_listing if name == "card" else self.page.give)(self.top / name)
        self.given_to_page = wanted
        arguments, before = command.arguments_in("/media"), usage_of(self.page)
        if "offload" in arguments:  # A browser can verify a copy only after the unplugging.
            running = self.page.start(*arguments, "--unplug", interactive=True)
            unplugging.follow_steps(self.top, app_cost.output_lines(self.page, running),
                                    running.write, lambda: None)
        else:
            running = self.page.start(*arguments, input=command.typed)
        self.page.run(f"{running.name}.command.done.then(() => true)")
        used, result = usage_of(self.page).since(before), running.finish()
        if result.exit not in command.exits:
            sys.exit(f"in the app, {' '.join(command.arguments)} ended with {result.exit}:\n"
                     f"{result.stdout[-2000:]}{result.stderr[-2000:]}")
        return Outcome(used.whole, result.stdout)

    def run(self, lines: list[str], in_page: bool = False) -> float:
        """Returns their processor time."""
        seconds = 0.0
        for line in lines:
            if line[0] in "+-":
                self.plug(line[1:], line[0] == "+")
                continue
            command = self.parse(line)
            named = set(re.findall(r"@(\w+)", " ".join(command.arguments)))
            for name in named:
                (self.top / name).mkdir(exist_ok=True)
            outcome = (self.run_in_page if in_page else self.run_in_terminal)(command, named)
            print(f"{outcome.processor_seconds:7.2f} s  {line[:88]}", file=sys.stderr)
            seconds += outcome.processor_seconds
            for name, pattern in PRINTED_VALUES.items():
                if found := re.search(pattern, f"{line}\n{outcome.output}", re.MULTILINE):
                    self.values[name] = found[1]
            if line.endswith("--json person words"):
                words = json.loads(outcome.output)["words"]
                self.phrase = " ".join(one["word"] for one in words) + "\n"
        return seconds

    def measure(self, tasks: list[Task], selected: list[Task], cards: int) -> dict[str, str]:
        """Returns the cells of the selected tasks."""
        cells = {}
        for task in tasks[:tasks.index(selected[-1]) + 1]:
            self.run(task.prepare)
            if task not in selected:
                self.run(task.commands if task.is_needed else [])
            elif self.page and not task.is_in_app:
                cells[task.name] = "not in the app"
            elif cards > 1 and task.reads_all_footage:
                cells[task.name] = "needs real cards"
            else:
                seconds = self.run(task.commands, in_page=self.page is not None)
                cells[task.name] = f"{seconds:.1f}" if self.page else f"{seconds:.2f}"
        return cells


def begin_empty(story: Story, given: argparse.Namespace, simulated: int) -> None:
    story.write_input_files()


def begin_alone(story: Story, given: argparse.Namespace, simulated: int) -> None:
    app_clicks.store_film(story.top, given.rolls, simulated, ["5", given.packs])
    app_clicks.run(story.top, app_clicks.KEY + "passphrase change --new-no-passphrase")
    story.write_input_files()
    story.run([f"+{disk}" for disk in app_clicks.KEEPERS])


def begin_team(story: Story, given: argparse.Namespace, simulated: int) -> None:
    story.write_input_files()
    story.run(task_table.TEAM_SET_UP)
    common.timed([given.rolls, "kit/cards.kit", 0, simulated, 5, given.packs, "linked"],
                 at=story.top)
    story.run(task_table.TEAM_CATCHES_UP)


STORIES: list[tuple[Callable[[Story, argparse.Namespace, int], None], list[Task]]] = [
    (begin_empty, task_table.SET_UP), (begin_alone, task_table.ALONE),
    (begin_team, task_table.TEAM)]


@contextlib.contextmanager
def new_story(folder: str, side: str) -> Iterator[Story]:
    with tempfile.TemporaryDirectory(dir=folder) as name, contextlib.ExitStack() as ends:
        page = ends.enter_context(App()) if side == "app" else None
        if page:
            page.command("version")  # The first command compiles the engine.
        yield Story(pathlib.Path(name), page)


def measure_column(given: argparse.Namespace, side: str, cards: int) -> dict[str, str]:
    cells: dict[str, str] = {}
    for begin, tasks in STORIES:
        selected = [task for task in tasks if re.search(given.rows, task.name)]
        if selected and (cards == 1 or begin is not begin_empty):
            with new_story(given.folder, side) as story:
                begin(story, given, cards if cards > 1 else 0)
                cells |= story.measure(tasks, selected, cards)
    return cells


def print_tasks(given: argparse.Namespace) -> None:
    """In Markdown."""
    columns = {f"{side}, {cards} card{'s' * (cards > 1)}": measure_column(given, side, cards)
               for side in given.sides for cards in given.cards}
    print("| task |", " | ".join(columns), "|\n|---" + "|---" * len(columns) + "|")
    for task in (task for _, tasks in STORIES for task in tasks):
        if any(task.name in cells for cells in columns.values()):
            print(f"| {task.name} |",
                  " | ".join(cells.get(task.name, "") for cells in columns.values()), "|")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rolls", required=True, help="bench_rolls")
    parser.add_argument("--rows", default="", help="only tasks that match this regular expression")
    parser.add_argument("--sides", nargs="+", choices=["terminal", "app"],
                        default=["terminal", "app"])
    parser.add_argument("--cards", nargs="*", type=int, default=[1, 150],
                        help="1: only a small card; more: also that many simulated cards")
    parser.add_argument("--files", nargs="*", type=int, default=[500, 50_000],
                        help="in a folder of small files")
    parser.add_argument("--packs", default="240", help="of each long part; 64 GB have 3824")
    parser.add_argument("--folder", default="/var/tmp", help="where to work; on a disk")
    given = parser.parse_args()
    given.rolls = os.path.abspath(given.rolls)
    if given.cards:
        print_tasks(given)
    if given.files and "terminal" in given.sides:
        task_small_files.print_table(given.files, given.rows, given.folder)


if __name__ == "__main__":
    main()
