#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A verified offload to five folders beside the habits that it replaces, in interleaved rounds.
bench/habits builds and calls this; needs root to drop caches.

  any 3   an offload of which any three folders suffice: two may be lost
  any 4   the same with any four: one may be lost, as of two copies
  rsync   rsync -a to two folders, sha256sum of the card, sha256sum -c of both copies
  cp      cp -a to two folders, xxhsum of both copies, held against each other
  bare 3  what `any 3` asks of the disk, without computing anything (bench/bare.c)
  busy 3  the same, while the cores are as busy as `any 3` kept them, and wait for nothing
  busy 4  likewise for `any 4`

Everything lies on one disk, the two copies and the five keepers alike: each byte that somebody
writes or reads passes the same device. The card is there too, unless --card names another place.
Both copies are made and verified at the same time, as quick as the habit can be. Everybody begins
with empty caches and syncs what was written; the copies are verified with empty caches again, as
the offload reads its keepers past the cache.

Everybody also finds memory that was just in use. A virtual machine may give free memory back to its
host, and then the first writing to it costs two to four seconds a GiB: `cp`, which fills the cache
with everything it copies, took 6 or 17 s, depending on who ran before.
"""
import argparse
import functools
import mmap
import os
import pathlib
import shutil
import statistics
import sys
import tempfile

import common
import run


def words():
    p = argparse.ArgumentParser(description=__doc__,
                                formatter_class=argparse.RawDescriptionHelpFormatter)
    p.add_argument("--safelight", required=True)
    p.add_argument("--bare", required=True)
    p.add_argument("--rounds", type=int, default=3)
    p.add_argument("--mib", type=int, default=4096, help="footage, in clips of 256 MiB")
    p.add_argument("--disk", default="/var/tmp", help="a folder on the disk; not on a tmpfs")
    p.add_argument("--card", help="a folder for the card; without it, it lies on that disk too")
    p.set_defaults(rsync=True)
    return p.parse_args()


def drop_caches():
    os.sync()
    pathlib.Path("/proc/sys/vm/drop_caches").write_text("3\n")


def available():
    """Bytes of memory that a program could have now."""
    lines = pathlib.Path("/proc/meminfo").read_text().splitlines()
    return next(int(line.split()[1]) for line in lines if line.startswith("MemAvailable:")) << 10


def use_memory(mib):
    """Write to as much memory as the hungriest of them fills with its cache: the card and two
    copies, and what they themselves need; a GiB is left to everybody else."""
    size = min((3 * mib + 2048) * common.MIB, available() - 1024 * common.MIB)
    if size <= 0:
        return
    child = os.fork()  # else our peak of memory would count as that of whatever we start
    if child == 0:
        try:
            memory = mmap.mmap(-1, size, mmap.MAP_PRIVATE | mmap.MAP_ANONYMOUS)
            memory.madvise(mmap.MADV_HUGEPAGE)
            for at in range(0, size, mmap.PAGESIZE):
                memory[at] = 1
        finally:
            os._exit(0)
    os.waitpid(child, 0)


class Offload(run.Safelight):
    """Leaves with 0 only when the card is safe to format: read twice, and proved by the keepers."""
    name = "any 3"

    def store(self, card):
        return self.run(self.on_set, "offload", str(card), "--to", "camera", "--roll", "A001")


class AsSafe(Offload):
    """As safe as two copies: one folder may be lost."""
    name, need = "any 4", 4


class Bare:
    """The reads and writes of an offload, without the offload."""
    name, need = "bare 3", Offload.need

    def __init__(self, program, at):
        self.program, self.at = program, at

    def prepare(self):
        pass

    def store(self, card):
        clips = sorted(path for path in card.rglob("*") if path.is_file())
        return common.timed([self.program, self.need, self.at, *clips])


class Busy(Bare):
    """The bound of an offload: its disk and its computing side by side, neither waiting."""

    def __init__(self, program: str, at: pathlib.Path, like: type[Offload],
                 seen: dict[str, common.Cost]) -> None:
        super().__init__(program, at)
        self.name, self.need, self.like, self.seen = f"busy {like.need}", like.need, like, seen

    def store(self, card: pathlib.Path) -> common.Cost:
        return common.beside_work(functools.partial(super().store, card),
                                  self.seen[self.like.name].own)


class Habit:
    """Two copies by a shell: `one N` does its step for copy N, both at once."""
    copy = verify = None

    def __init__(self, at):
        self.at = at

    def prepare(self):
        for number in "12":
            (self.at / number).mkdir(parents=True)

    def shell(self, script, card):
        return common.timed(["bash", "-euo", "pipefail", "-c", script],
                            common.scrubbed() | {"card": str(card), "at": str(self.at)})

    def store(self, card):
        copied = self.shell(self.copy + BOTH + 'sync -f "$at"', card)
        drop_caches()
        verified = self.shell(self.verify, card)
        print(f"  {self.name}: copied in {copied[0]:.1f} s, verified in {verified[0]:.1f} s",
              file=sys.stderr)
        return copied[0] + verified[0], 0, copied[2] + verified[2], copied[3] + verified[3]


BOTH = 'one 1 & first=$!; one 2; wait "$first"; '


class Rsync(Habit):
    name = "rsync"
    copy = 'one() { rsync -a "$card/" "$at/$1/"; }; '
    verify = ('cd "$card"; find . -type f -exec sha256sum {} + >"$at/sums"; '
              'one() { cd "$at/$1"; sha256sum --quiet -c "$at/sums"; }; ' + BOTH)


class Cp(Habit):
    name = "cp"
    copy = 'one() { cp -a "$card/." "$at/$1/"; }; '
    verify = ('one() { cd "$at/$1"; find . -type f -exec xxhsum -H2 {} + | sort >"$at/sums$1"; }; '
              + BOTH + 'cmp "$at/sums1" "$at/sums2"')


def one_round(args, top, card, number):
    """Each in turn, beginning with another one each time; all of it removed before the next."""
    work, seen = top / "work", {}
    everybody = [Offload(args.safelight, work), AsSafe(args.safelight, work), Cp(work),
                 Bare(args.bare, work), *([Rsync(work)] if args.rsync else [])]
    turn = number % len(everybody)
    bounds = [Busy(args.bare, work, like, seen) for like in (Offload, AsSafe)]
    for who in everybody[turn:] + everybody[:turn] + bounds:
        who.prepare()
        drop_caches()
        use_memory(args.mib)
        seen[who.name] = who.store(card)
        shutil.rmtree(work)
    print(f"round {number + 1}: " + ", ".join(f"{name} {value[0]:.1f} s"
                                              for name, value in seen.items()), file=sys.stderr)
    return seen


def report(args, rounds):
    print(f"\n{args.mib / 1024:g} GiB of incompressible clips, {len(rounds)} rounds, medians\n\n"
          "| verified, synced, past the cache | s | MB/s of footage | core s |\n|---|---|---|---|")
    for name in rounds[0]:
        seconds = statistics.median(seen[name][0] for seen in rounds)
        cores = statistics.median(seen[name][2] for seen in rounds)
        print(f"| {name} | {seconds:.1f} | {args.mib * common.MIB / 1e6 / seconds:.0f} "
              f"| {cores:.1f} |")
    print("\n| ratio | is |\n|---|---|")
    for ours in Offload.name, AsSafe.name:
        for habit in Rsync.name, Cp.name:
            ratio = statistics.median(seen[ours][0] / seen[habit][0] for seen in rounds)
            print(f"| offload to five, {ours} / {habit} to two | {ratio:.2f} |")
    least = statistics.median(seen[Bare.name][0] / seen[Cp.name][0] for seen in rounds)
    print(f"| {Bare.name} / {Cp.name} to two: no offload to five can do better | {least:.2f} |")


def main():
    args = words()
    if os.geteuid() != 0:
        sys.exit("bench: dropping caches needs root: sudo bench/habits")
    new = lambda where: tempfile.TemporaryDirectory(prefix="safelight-habits-", dir=where)
    with new(args.disk) as top, new(args.card or args.disk) as card:
        top, card = pathlib.Path(top), pathlib.Path(card)
        common.make_card(card, args.mib)
        report(args, [one_round(args, top, card, n) for n in range(args.rounds)])


if __name__ == "__main__":
    main()
