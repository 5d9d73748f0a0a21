#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures response times, throughput and memory, and prints the figures of
bench/benchmarks.md as a Markdown table. Each row can be run alone. bench/table builds and
calls this.

  ls requests status   with a journal cache: CPU seconds and bytes read
  restore   one file of 3 kB, with as many rolls
  offload   a clip of 2 MiB by a member: extra time compared with a production of one roll
  bare      `requests` with no journal cache, over one connection of 20 Mbit/s; needs root
  clip      one clip of 10 MB from a large roll: bytes read
  syncs     how many disk syncs the commands for people need
  far       `status` with all keepers at 300 ms; needs root
  own       an offload's user CPU time, compared with the sum of its stages; needs root
  peers     offload and restore, compared with restic and borg; needs root
  memory    of an offload and a restore, and whether 512 MiB of address space is enough
  lines     how much of the remote connections a restore uses; needs root

Only when named:

  habits    an offload to five folders on a disk, against `cp` and `xxhsum` to two; needs root
  back      a restore to a disk, compared with `cp` of the same clips; needs root
  many      `ls` with ten times the usual entries, and its memory; takes 12 GB
  rolls     memory with 100 TB in 15,000 rolls, and with 50,000 rolls; takes 22 GB
  layouts   memory with many keepers, of which many are needed
  frames    memory with 300,000 files in one folder, with and without checksum manifests
  names     `status --all` of 10 TB, which reads all entries and lists all shards; 4 million files
  again     how much a kit sends of a card that it has sent before
  speed     all of these, plus peers and memory

The column "notes" has measurements that explain the result.
"""
import argparse
import contextlib
import functools
import os
import pathlib
import shutil
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Iterable, Iterator
from typing import Any, NamedTuple

import answers
import common
import far
import habits
import run

HERE = pathlib.Path(__file__).resolve().parent
OF_ROOT = {"bare", "far", "own", "peers", "lines", "habits", "back"}
LINES = ["ls", "requests", "status", "restore", "offload", "bare", "clip", "syncs", "far", "own",
         "peers", "memory", "lines"]
MORE = ["habits", "back", "many", "rolls", "layouts", "frames", "names", "again"]
SPEED = ["habits", "peers", "back", "many", "rolls", "layouts", "frames", "names", "again",
         "memory"]
ADDRESSES = 512 * common.MIB
ROLLS = 15_000, 50_000  # eight cards on every day of five years; and of seventeen


class Row(NamedTuple):
    job: str
    result: str
    notes: str = ""


def peak_row(of: str, *peaks: float, low: bool = False, notes: str = "") -> Row:
    return Row(f"memory of {of}" + (", `--low-memory`" if low else ""),
               ", ".join(f"{peak:.0f}" for peak in peaks) + " MiB", notes)


def found_at_daemons(film: answers.Film, servers: far.Servers, host: str, ports: Iterable[int],
                     space: str | None = None) -> None:
    film.found([f"k{n}=@{servers.keep(f'keeper-{n}', host, port, space)}"
                for n, port in enumerate(ports)])
    for n in range(answers.KEEPERS):  # where bench_rolls looks for them
        (folder,) = (film.at / f"keeper-{n}" / "invited").iterdir()
        (film.at / f"k{n}").symlink_to(folder)


class Away:
    """A film whose keepers are five daemons behind one line."""

    def __init__(self, table: "Table") -> None:
        at = table.at / "away"
        at.mkdir()
        self.lines = far.Lines(table.said, at, 1)
        table.ends.callback(self.lines.stop)
        servers = far.Servers(table.said.safelight, at)
        table.ends.callback(servers.stop)
        home, space = self.lines.spaces
        self.film = answers.Film(table.said.safelight, at, ["ip", "netns", "exec", home],
                                 table.said.parts, table.said.packs)
        ports = range(7000, 7000 + answers.KEEPERS)
        found_at_daemons(self.film, servers, "10.77.0.2", ports, space)


class Table:
    """What several lines need is made once, when the first of them asks for it."""

    def __init__(self, said: argparse.Namespace, at: pathlib.Path,
                 ends: contextlib.ExitStack) -> None:
        self.said, self.at, self.ends = said, at, ends

    @functools.cached_property
    def film(self) -> answers.Film:
        film = answers.Film(self.said.safelight, self.at / "film", (), self.said.parts,
                            self.said.packs)
        film.found()
        film.grow(self.said.writer, self.said.rolls - 1)
        film.add_last()
        return film

    @functools.cached_property
    def small(self) -> answers.Film:
        """With one roll."""
        film = answers.Film(self.said.safelight, self.at / "small")
        film.found()
        film.add_last()
        return film

    @functools.cached_property
    def away(self) -> Away:
        return Away(self)

    @functools.cached_property
    def speed(self) -> tuple[Any, Any]:
        words = ["--safelight", self.said.safelight, "--stages", self.said.stages, "--mib",
                 str(self.said.mib), "--rounds", str(self.said.peer_rounds)]
        args = run.words(words + ([] if "peers" in self.said.lines else ["--no-peers"]))
        return args, run.speed(args)

    # --- answers

    def ask(self, film: answers.Film, who: str, verb: str) -> tuple[float, float]:
        """The home looks once before."""
        film.look(who, verb)
        return answers.middle([film.look(who, verb) for _ in range(self.said.rounds)])

    def answer(self, who: str, verb: str) -> Iterator[Row]:
        cores, read = self.ask(self.film, who, verb)
        yield Row(f"`{verb}`, {self.said.rolls} rolls", f"{cores:.2f} s, {read:.1f} MB read",
                  f"{self.ask(self.small, who, verb)[0]:.2f} s with one roll; `find` takes "
                  f"{self.film.find().cores:.2f} s for the listings alone")

    def ls(self) -> Iterator[Row]:
        return self.answer("ed", "ls")

    def requests(self) -> Iterator[Row]:
        return self.answer("ana", "requests")

    def status(self) -> Iterator[Row]:
        return self.answer("ed", "status")

    @contextlib.contextmanager
    def large(self, rolls: int, packs: int, linked: bool,
              parts: int = 41, served: bool = False) -> Iterator[answers.Film]:
        """By default a roll has 44 entries, three of them no parts. The home has looked once.
        `served`: keepers are daemons on loopback."""
        with tempfile.TemporaryDirectory(dir=self.at) as folder, contextlib.ExitStack() as ends:
            film = answers.Film(self.said.safelight, pathlib.Path(folder), (), parts, packs)
            if served:
                servers = far.Servers(self.said.safelight, film.at)
                ends.callback(servers.stop)
                found_at_daemons(film, servers, "127.0.0.1", far.free_ports(answers.KEEPERS))
            else:
                film.found()
            film.grow(self.said.writer, max(rolls // self.said.shrink, 1), linked)
            film.look("ed", "ls")
            yield film

    def many(self) -> Iterator[Row]:
        with self.large(3000, 1, True) as film:
            film.find()
            pairs = [(film.look("ed", "ls"), film.find()) for _ in range(5)]
            low = film.look("ed", "--low-memory", "ls")
            footage = answers.peaks_beside_journal(film)
            footage_low = answers.peaks_beside_journal(film, "--low-memory")
        more = statistics.median(ours.cores - theirs.cores for ours, theirs in pairs)
        clock = statistics.median(ours.seconds - theirs.seconds for ours, theirs in pairs)
        lists = statistics.median(theirs.cores for _, theirs in pairs)
        yield Row(f"`ls` of {film.rolls * 44:,} entries, excluding the keepers' listings",
                  f"{more:.1f} s CPU; {clock:.1f} s elapsed",
                  f"{more / film.rolls / 44 * 1e6:.0f} µs for each entry with its "
                  f"{answers.KEEPERS} names; `find` takes {lists:.1f} s for the listings")
        yield peak_row("the same", max(ours.peak for ours, _ in pairs))
        yield peak_row("the same", low.peak, low=True)
        yield peak_row("offload, restore and check with as many entries", *footage)
        yield peak_row("the same", *footage_low, low=True)

    def rolls(self) -> Iterator[Row]:
        """With keepers that take more memory than folders do. The member may not write to them:
        the offload goes to the spool, and stays unfinished."""
        def peaks(*more: str) -> list[float]:
            return [film.look("ed", *more, "status", "--json").peak,
                    *answers.peaks_beside_journal(film, *more)]

        count, most = (rolls // self.said.shrink for rolls in ROLLS)
        with self.large(1, 1, True, parts=9, served=True) as film:
            film.grow(self.said.writer, count, True)
            first = film.look("ed", "--low-memory", "ls").peak
            usual, low = peaks(), peaks("--low-memory")
            film.parts = 1
            film.grow(self.said.writer, most, True)
            further = film.look("ed", "--low-memory", "ls").peak
            more, more_low = peaks(), peaks("--low-memory")
        yield peak_row(f"status, offload, restore and check with {count * 12:,} entries in "
                       f"{count:,} rolls, at five `safelight keep` servers", *usual)
        yield peak_row("the same", *low, low=True)
        yield peak_row(f"the same four commands with {count * 8 + most * 4:,} entries in "
                       f"{most:,} rolls", *more)
        yield peak_row("the same", *more_low, low=True)
        yield peak_row("the first `ls` in each of these two productions", first, further, low=True)

    def layouts(self) -> Iterator[Row]:
        for need, keepers, low in (16, 32, False), (5, 22, True), (6, 14, True), (16, 32, True):
            with tempfile.TemporaryDirectory(dir=self.at) as folder:
                film = answers.Film(self.said.safelight, pathlib.Path(folder))
                film.found(need=need, count=keepers)
                peaks = answers.peaks_beside_journal(film, *(["--low-memory"] if low else []))
            yield peak_row(f"offload, restore and check with any {need} of {keepers} folders",
                           *peaks, low=low, notes=f"one pack of this production is {4 * need} MiB")

    def frames(self) -> Iterator[Row]:
        count = 300_000 // self.said.shrink
        film = answers.Film(self.said.safelight, self.at / "frames")
        film.found()
        answers.make_frames(film.at / "frames", count)
        usual, low = answers.peaks_of_frames(film), answers.peaks_of_frames(film, "--low-memory")
        subprocess.run(["rm", "-rf", film.at], check=True)  # its names would count as our memory
        yield peak_row(f"offload and restore, {count:,} files in one folder plus clips", *usual[:2])
        yield peak_row("the same", *low[:2], low=True)
        yield peak_row("offload and `mhl verify` of these files, with their own MHL", *usual[2:4])
        yield peak_row("the same", *low[2:4], low=True)
        yield peak_row("a restore of these files by a pattern, and of a hand-over", *usual[4:])
        yield peak_row("the same", *low[4:], low=True)

    def names(self) -> Iterator[Row]:
        """The best of the rounds: a system may forget some of 4 million files at any time."""
        with self.large(300, 64, False) as film:
            pairs = [(film.find("[fs]"), film.look("ed", "status", "--all"))
                     for _ in range(self.said.rounds)]
            low = film.look("ed", "--low-memory", "status", "--all")
        lists, ours = (min(costs, key=lambda cost: cost.cores) for costs in zip(*pairs))
        opened = film.rolls * 44 * answers.KEEPERS
        yield Row(f"`status --all`, {film.rolls * 41 * 64:,} shards at each keeper",
                  f"{ours.cores:.0f} s CPU; {ours.seconds:.0f} s elapsed",
                  f"`find` takes {lists.cores:.0f} s for the listings; {opened:,} entries are also "
                  f"read ({ours.read / 1e9:.1f} GB) and decrypted")
        yield peak_row("the same", max(ours.peak for _, ours in pairs))
        yield peak_row("the same", low.peak, low=True)

    def restore(self) -> Iterator[Row]:
        known = self.film.look("ed", "ls").read / 1e6
        cores, read = answers.middle([self.film.restore() for _ in range(self.said.rounds)])
        yield Row(f"`restore` of one file of 3 kB, {self.said.rolls} rolls",
                  f"{cores:.2f} s, {read:.1f} MB read",
                  f"{known:.1f} MB of this is the journal cache, as for `ls`")

    def offload(self) -> Iterator[Row]:
        with_all, with_one = (answers.middle([film.offload() for _ in range(self.said.rounds)])
                              for film in (self.film, self.small))
        more = with_all[0] - with_one[0]
        yield Row(f"`offload` of a 2 MiB clip by a member, {self.said.rolls} rolls",
                  f"{more:.2f} s more than with one roll",
                  f"{with_all[1] - with_one[1]:.1f} MB more is read")

    def bare(self) -> Iterator[Row]:
        film, lines = self.away.film, self.away.lines
        film.grow(self.said.writer, max(film.rolls, self.said.bare_rolls))
        film.run("ana", "home", "forget")
        lines.shape(far.KBIT, 10)
        before = lines.received()
        seconds = film.look("ana", "requests").seconds
        mib = (lines.received() - before) / common.MIB
        lines.shape(0, 0)
        yield Row(f"`requests` with no journal cache, {film.rolls} rolls, 20 Mbit/s",
                  f"{seconds:.0f} s",
                  f"{mib:.0f} MiB arrive, for which the transfer needs "
                  f"{mib * common.MIB / far.KBIT / 125:.0f} s")

    def far(self) -> Iterator[Row]:
        film, lines = self.away.film, self.away.lines
        film.grow(self.said.writer, max(film.rolls, self.said.rolls))
        film.look("ana", "status")
        lines.shape(0, far.DELAY_MS)
        cost = film.look("ana", "status")
        lines.shape(0, 0)
        yield Row(f"`status`, 5 keepers at 300 ms, {(film.parts + 3) * film.rolls} entries",
                  f"{cost.seconds:.1f} s",
                  f"{cost.seconds / 0.3:.0f} round trips; {cost.cores:.1f} s CPU")

    # --- footage

    def clip(self) -> Iterator[Row]:
        with tempfile.TemporaryDirectory(prefix="safelight-clip-", dir=self.said.disk) as folder:
            at = pathlib.Path(folder)
            common.make_card(at / "card", self.said.roll_mib)
            common.fill(at / "card" / "ten.mov", 10_000_000)
            ours = run.Safelight(self.said.safelight, at / "vault")
            ours.prepare()
            ours.store(at / "card")
            look = ours.run(ours.abroad, "ls")
            cost = ours.run(ours.abroad, "restore", "camera/A001/ten.mov", at / "back")
        yield Row(f"one clip of 10 MB from a roll of {self.said.roll_mib} MiB",
                  f"{cost.read / 1e6:.1f} MB read", f"`ls` reads {look.read / 1e6:.1f} MB")

    def habits(self) -> Iterator[Row]:
        args = argparse.Namespace(safelight=self.said.safelight, bare=self.said.bare,
                                  mib=self.said.roll_mib, rsync=False)
        with tempfile.TemporaryDirectory(dir=self.at) as folder:
            at = pathlib.Path(folder)
            common.make_card(at / "card", args.mib)
            rounds = [habits.one_round(args, at, at / "card", n) for n in range(self.said.rounds)]

        def to_cp(name: str) -> float:
            return float(statistics.median(seen[name][0] / seen["cp"][0] for seen in rounds))

        for need in 3, 4:
            ratio = to_cp(f"any {need}")
            yield Row(f"{args.mib / 1024:g} GiB to five folders on one disk, any {need} / `cp` and "
                      "`xxhsum` to two", f"{ratio:.2f}",
                      f"its disk I/O alone takes {to_cp(f'busy {need}'):.2f} with equally busy "
                      "cores" + (f", {to_cp('bare 3'):.2f} with idle ones" if need == 3 else ""))

    def back(self) -> Iterator[Row]:
        """All begin with empty caches, and end with a sync."""
        rounds = []
        with tempfile.TemporaryDirectory(dir=self.at) as folder:
            at = pathlib.Path(folder)
            common.make_card(at / "card", self.said.mib)
            ours = run.Safelight(self.said.safelight, at / "vault")
            ours.prepare()
            ours.store(at / "card")
            ours.lose()

            def cp() -> common.Cost:
                return common.timed(["sh", "-c", "cp -a card back && sync -f back"], at=at)

            for _ in range(self.said.rounds):
                seen: list[common.Cost] = []
                for job in (lambda: ours.fetch(at / "back"), cp,
                            lambda: common.beside_work(cp, seen[0].own)):
                    habits.drop_caches()
                    habits.use_memory(self.said.mib)
                    seen.append(job())
                    shutil.rmtree(at / "back")
                rounds.append([cost.seconds / seen[1].seconds for cost in seen])
        ratio, busy = (statistics.median(ratios[n] for ratios in rounds) for n in (0, 2))
        yield Row("restore to a disk, two keepers missing / `cp`", f"{ratio:.2f}",
                  f"`cp` itself takes {busy:.2f} when the cores are equally busy")

    def again(self) -> Iterator[Row]:
        film, shards = self.small, [0]
        common.fill(film.at / "twice" / answers.CLIP, 64 * common.MIB)
        before = len(list(film.at.glob("keeper-0/*/f/*/*")))
        for _ in range(2):
            film.run("set", "offload", "twice", "--kit", "cam.kit", "--to", "camera", "--roll",
                     "TWICE", good=(0, 7))
            shards.append(len(list(film.at.glob("keeper-0/*/f/*/*"))) - before - sum(shards))
        yield Row("a card that is offloaded again with a kit",
                  f"{shards[2] / shards[1]:.0%} is sent",
                  "by design: [cards.md](../docs/reference/cards.md#the-same-card-again)")

    def syncs(self) -> Iterator[Row]:
        text = subprocess.run([HERE / "syncs", self.said.safelight], check=True, text=True,
                              stdout=subprocess.PIPE).stdout
        for line in text.splitlines():
            what, count, keepers = line.rsplit(maxsplit=2)
            if what != "init, 3 keepers":
                yield Row(f"syncs of `{what}`", count, f"{keepers} are on keepers' disks")

    def ratios(self, *names: str) -> Iterator[Row]:
        for r in run.ratios(*self.speed):
            if r.name in names:
                yield Row(r.name, f"{r.value:.2f}", f"stages alone {r.least:.2f}"
                          + ("" if r.name == run.OWN else f", total CPU {r.work:.2f}")
                          + (f"; ratio of CPU times {r.processor:.2f}" if r.processor else ""))

    def own(self) -> Iterator[Row]:
        return self.ratios(run.OWN)

    def peers(self) -> Iterator[Row]:
        return self.ratios("offload / restic", "offload / borg", "restore / restic",
                           "offload / bound", "restore / bound")

    def memory(self) -> Iterator[Row]:
        make = functools.partial(common.make_card, mib=1024)
        small = functools.partial(run.make_small, count=100_000)
        for card, what in (make, "1 GiB"), (small, "100,000 small files"):
            for more in [], ["--low-memory"]:
                out, back = run.peaks(self.said.safelight, self.said.disk, card, more=more)
                yield peak_row(f"offload and restore, {what}", out.peak, back.peak, low=bool(more))
        try:
            run.peaks(self.said.safelight, self.said.disk, make, ["prlimit", f"--as={ADDRESSES}"])
            said = ""
        except SystemExit as why:
            said = str(why).splitlines()[-1]
        yield Row("offload and restore with `ulimit -v 524288`", said or "works")

    def lines(self) -> Iterator[Row]:
        at = self.at / "lines"
        at.mkdir()
        with contextlib.redirect_stdout(sys.stderr):
            share = far.bench_lines(self.said, at)
        yield Row("use of remote connections by a restore", f"{share:.2f} of their capacity")


def words() -> argparse.Namespace:
    p = argparse.ArgumentParser(description=__doc__,
                                formatter_class=argparse.RawDescriptionHelpFormatter)
    p.add_argument("--build", required=True, type=pathlib.Path, help=argparse.SUPPRESS)
    p.add_argument("--rolls", type=int, default=1000, help="of 3 kB each: 1.4 GB for 1,000")
    p.add_argument("--parts", type=int, default=1, help="of each such roll; it has 3 more entries")
    p.add_argument("--packs", type=int, default=1, help="of each such part")
    p.add_argument("--bare-rolls", type=int, default=300)
    p.add_argument("--roll-mib", type=int, default=4096, help="for clip and habits")
    p.add_argument("--mib", type=int, default=2048, help="footage beside the peers")
    p.add_argument("--lines-mib", type=int, default=740, help="footage restored over far lines")
    p.add_argument("--shrink", type=int, default=1, help="many, rolls, names: this much smaller")
    p.add_argument("--rounds", type=int, default=3)
    p.add_argument("--peer-rounds", type=int, default=7, help="of own and peers, which are short")
    p.add_argument("--disk", default="/var/tmp", help="for all but the peers and what is far")
    p.add_argument("lines", nargs="*", metavar="LINE", default=LINES, help="all, if none is named")
    said = p.parse_args()
    said.lines = [line for word in said.lines for line in (SPEED if word == "speed" else [word])]
    for line in set(said.lines) - set(LINES + MORE):
        p.error(f"no line is called '{line}'")
    if os.geteuid() != 0 and OF_ROOT & set(said.lines):
        p.error("as root, please; without, name other lines than " + " ".join(sorted(OF_ROOT)))
    said.build, said.restic_mib = said.build.resolve(), 0
    said.safelight = str(said.build / "safelight")
    said.stages, said.writer, said.line, said.bare = (
        str(said.build / "bench" / f"bench_{name}")
        for name in ("stages", "rolls", "line", "bare"))
    return said


def main() -> None:
    said = words()
    print("| job | result | notes |\n|---|---|---|", flush=True)
    with (tempfile.TemporaryDirectory(prefix="safelight-table-", dir=said.disk) as folder,
          contextlib.ExitStack() as ends):
        table = Table(said, pathlib.Path(folder), ends)
        for line in said.lines:
            for row in getattr(table, line)():
                print(f"| {row.job} | {row.result} | {row.notes} |", flush=True)


main()
