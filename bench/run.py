#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Offload and restore beside their peers, on a tmpfs of huge pages, in interleaved rounds; what
each stage costs alone; how much memory a run takes. bench/run builds and calls this; needs root for
the mount. Times are medians; ratios are medians of the ratios within each round. Seconds of the
processor stand for the stages, so that others at work here do not count.
"""
import argparse
import os
import pathlib
import shutil
import statistics
import subprocess
import sys
import tempfile
import typing

import common

NEED, KEEPERS = 3, 5
STAGES_MIB = 1280  # what stages.c writes
OWN = "own seconds: offload / the sum of its stages"


def words(given=None):
    p = argparse.ArgumentParser(description=__doc__)
    p.add_argument("--safelight", required=True)
    p.add_argument("--stages", required=True)
    p.add_argument("--rounds", type=int, default=5)
    p.add_argument("--mib", type=int, default=2048, help="footage, in clips of 256 MiB")
    p.add_argument("--disk", default="/var/tmp", help="where memory is measured, with larger cards")
    p.add_argument("--no-peers", action="store_true")
    p.add_argument("--before", help="an older safelight, whose offload stands beside")
    p.add_argument("--no-memory", action="store_true")
    p.add_argument("--only-memory", action="store_true")
    return p.parse_args(given)


def make_small(card, count):
    for first in range(0, count, 1000):
        inner = card / f"{first // 1000:03}"
        inner.mkdir(parents=True)
        for number in range(min(count - first, 1000)):
            (inner / f"frame{number:04}.dpx").write_bytes(os.urandom(1000))


# --- each thing that is timed


class Safelight:
    name = "safelight"
    need = NEED

    def __init__(self, program, at, inside=()):
        """`inside`: the words that begin each command."""
        self.words, self.at = [*inside, program], at
        self.abroad, self.on_set = at / "abroad", at / "on-set"

    def run(self, home, *argv, good=(0,)):
        return common.timed([*self.words, "--quiet", "--progress", "none", "--home", home, *argv],
                            good=good)

    def prepare(self):
        keepers = []
        for number in range(1, KEEPERS + 1):
            (self.at / f"keeper-{number}").mkdir(parents=True)
            keepers += ["--keeper", f"k{number}={self.at}/keeper-{number},device=d{number}"]
        self.run(self.abroad, "init", "bench", *keepers, "--need", str(self.need),
                 "--locker", "camera", "--no-passphrase")
        # A spare key in memory, as on the peers' tmpfs, would not count.
        with tempfile.TemporaryDirectory(dir="/var/tmp") as spare:
            self.run(self.abroad, "home", "abroad", f"--out={spare}", "--new-no-passphrase")
        self.run(self.abroad, "home", "on-set", "--out", str(self.on_set), "--new-no-passphrase")

    def store(self, card):  # 7: done, and not yet safe, because a tmpfs is memory
        return self.run(self.on_set, "offload", str(card), "--to", "camera", "--roll", "A001",
                        good=(0, 7))

    def lose(self):
        """Two keepers gone; one of them holds a slice of the footage as it is."""
        for number in (1, 4):
            shutil.rmtree(self.at / f"keeper-{number}")

    def fetch(self, dest):
        return self.run(self.abroad, "restore", "camera/A001", str(dest))


class Before(Safelight):
    """The same by an older program."""
    name = "before"


class Kit(Safelight):
    """Offload with a kit, of a production whose lockers only its trustees open together."""
    name = "kit"

    def people(self):
        for who in ("ana", "bo", "cy"):
            self.run(self.at / who, "trustee", "new", "--name", who, "--out",
                     str(self.at / f"{who}.card"), "--no-passphrase")
            yield "--trustee"
            yield str(self.at / f"{who}.card")

    def prepare(self):
        self.at.mkdir(parents=True)
        keepers = []
        for number in range(1, KEEPERS + 1):
            (self.at / f"keeper-{number}").mkdir()
            keepers += ["--keeper", f"k{number}={self.at}/keeper-{number},device=d{number}"]
        self.run(self.abroad, "init", "bench", *keepers, "--need", str(self.need),
                 "--locker", "camera", "--no-passphrase", "--quorum", "2", *self.people())
        for who in ("ana", "bo"):
            self.run(self.at / who, "trustee", "accept", str(self.at / f"{who}.invite"))
        self.run(self.abroad, "kit", "camera", "--out", str(self.at / "cam.kit"),
                 "--new-no-passphrase")

    def store(self, card):
        return self.run(self.on_set, "offload", str(card), "--kit", str(self.at / "cam.kit"),
                        "--to", "camera", "--roll", "A001", good=(0, 7))


class Restic:
    name = "restic"

    def __init__(self, at):
        self.at, self.secret = at, at / "passphrase"

    def run(self, *argv):
        return common.timed(["restic", "-q", "--no-cache", "-r", self.at / "repo",
                             "--password-file", self.secret, *argv])

    def prepare(self):
        self.at.mkdir(parents=True)
        self.secret.write_text("bench\n")
        self.run("init")

    def store(self, card):
        return self.run("backup", "--compression", "off", str(card))

    def lose(self):
        pass

    def fetch(self, dest):
        return self.run("restore", "latest", "--target", str(dest))


class Borg:
    """Encryption on, as with the others (repokey); compression none."""
    name = "borg"

    def __init__(self, at):
        self.at = at
        self.env = common.scrubbed() | {"BORG_PASSPHRASE": "bench",
                                        "BORG_BASE_DIR": str(at / "base")}

    def prepare(self):
        self.at.mkdir(parents=True)
        common.timed(["borg", "init", "-e", "repokey", str(self.at / "repo")], self.env)

    def store(self, card):
        return common.timed(["borg", "create", "--compression", "none", f"{self.at}/repo::a", card],
                            self.env)


# --- the rounds


def stage_costs(program, clip, at):
    at.mkdir()
    text = subprocess.run([program, str(clip), str(at)], check=True, capture_output=True,
                          text=True).stdout
    shutil.rmtree(at)
    return {name: (float(cores), float(own)) for name, cores, own in
            (line.split("\t") for line in text.splitlines())}


def one_round(args, top, card, number):
    """Each in turn, beginning with another one each time; all of it removed before the next."""
    work = top / "work"
    peers = [Safelight(args.safelight, work / "safelight"), Kit(args.safelight, work / "kit")]
    if args.before:
        peers.append(Before(args.before, work / "before"))
    if not args.no_peers:
        peers += [Restic(work / "restic"), Borg(work / "borg")]
    turn = number % len(peers)
    with common.held_memory(top, STAGES_MIB):
        seen = {"stages": stage_costs(args.stages, next(card.rglob("*.MXF")), top / "stages")}
    for peer in peers[turn:] + peers[:turn]:
        peer.prepare()
        with common.held_memory(top, 2 * args.mib):
            seen[peer.name, "store"] = peer.store(card)
        if peer.name in ("safelight", "restic"):
            peer.lose()
            with common.held_memory(top, args.mib):
                seen[peer.name, "fetch"] = peer.fetch(work / "back")
            same_as(card, work / "back")
        shutil.rmtree(work)
    print(f"round {number + 1}: " + ", ".join(
        f"{key[0]} {key[1]} {value.seconds:.2f} s" for key, value in seen.items()
        if key != "stages"),
        file=sys.stderr)
    return seen


def same_as(card, back):
    """What came back is there, whatever folders it was put beneath."""
    for path in card.rglob("*.MXF"):
        twin = list(back.rglob(path.name))
        if len(twin) != 1 or subprocess.run(["cmp", "-s", path, twin[0]]).returncode != 0:
            sys.exit(f"{path.name} did not come back as it was")


def speed(args):
    """What each of them cost, round by round."""
    top = pathlib.Path(tempfile.mkdtemp(prefix="safelight-bench-"))
    room = 6 * args.mib + STAGES_MIB + 1024
    subprocess.run(["mount", "-t", "tmpfs", "-o", f"huge=always,size={room}m",
                    "safelight-bench", str(top)], check=True)
    try:
        common.make_card(top / "card", args.mib)
        return [one_round(args, top, top / "card", number) for number in range(args.rounds)]
    finally:
        subprocess.run(["umount", str(top)], check=True)
        top.rmdir()


class Ratio(typing.NamedTuple):
    name: str
    value: float
    least: float  # what it were if nothing but the stages took time
    work: float = 1  # and if no core ever waited
    processor: float | None = None  # the ratio of processor times, if there is a peer


def bound(args, seen):
    """Seconds in which no arrangement of the stages could do it."""
    return sum(cores for cores, _ in seen["stages"].values()) * args.mib / 1024 / os.cpu_count()


def bound_back(args: argparse.Namespace, seen: dict[str, typing.Any]) -> float:
    """The same of a restore. Of all shards it reads and checks as many as are needed, and writes as
    much; one core hashes, file after file."""
    stage = {name: cores * args.mib / 1024 for name, (cores, _) in seen["stages"].items()}
    whole = sum(stage[name] for name in ("read", "decode", "open again", "SHA-256"))
    some = (stage["tags"] + stage["write new files"]) * NEED / KEEPERS
    return float(max((whole + some) / (os.cpu_count() or 1), stage["SHA-256"]))


def ratios(args, rounds):
    """Medians of those within each round."""
    middle = lambda pick: statistics.median(map(pick, rounds))
    ours = lambda seen: seen["safelight", "store"]
    work = lambda cost: cost.cores / os.cpu_count()
    stages = lambda seen: sum(own for _, own in seen["stages"].values()) * args.mib / 1024
    yield Ratio(OWN, middle(lambda s: ours(s).own / stages(s)), 1)
    yield Ratio("offload / bound", middle(lambda s: ours(s).seconds / bound(args, s)), 1,
                middle(lambda s: work(ours(s)) / bound(args, s)))
    back = lambda seen: seen["safelight", "fetch"]
    yield Ratio("restore / bound", middle(lambda s: back(s).seconds / bound_back(args, s)), 1,
                middle(lambda s: work(back(s)) / bound_back(args, s)))
    yield Ratio("own seconds: offload with a kit / without trustees",
                middle(lambda s: s["kit", "store"].own / ours(s).own), 1)
    if args.before:
        yield Ratio("own seconds: offload / by the older program",
                    middle(lambda s: ours(s).own / s["before", "store"].own), 1)
    for peer in () if args.no_peers else ("restic", "borg"):
        yield Ratio(f"offload / {peer}",
                    middle(lambda s: ours(s).seconds / s[peer, "store"].seconds),
                    middle(lambda s: bound(args, s) / s[peer, "store"].seconds),
                    middle(lambda s: work(ours(s)) / s[peer, "store"].seconds),
                    middle(lambda s: ours(s).cores / s[peer, "store"].cores))
    if not args.no_peers:
        theirs = lambda seen: seen["restic", "fetch"].seconds
        yield Ratio("restore / restic", middle(lambda s: back(s).seconds / theirs(s)),
                    middle(lambda s: bound_back(args, s) / theirs(s)),
                    middle(lambda s: work(back(s)) / theirs(s)),
                    middle(lambda s: back(s).cores / s["restic", "fetch"].cores))


def report_speed(args, rounds):
    gib, cores = args.mib / 1024, os.cpu_count()
    middle = lambda pick: statistics.median(map(pick, rounds))
    print(f"\n{gib:g} GiB of incompressible clips, any {NEED} of {KEEPERS}, {cores} cores, "
          f"{len(rounds)} rounds, medians\n")
    print("| stage, alone | core s/GiB | own |\n|---|---|---|")
    for name in rounds[0]["stages"]:
        print(f"| {name} | {middle(lambda seen: seen['stages'][name][0]):.3f} "
              f"| {middle(lambda seen: seen['stages'][name][1]):.3f} |")
    print("\n| run | s | MB/s | core s | own | peak MiB |\n|---|---|---|---|---|---|")
    for key in rounds[0]:
        if key != "stages":
            seconds = middle(lambda seen: seen[key].seconds)
            print(f"| {key[0]} {key[1]} | {seconds:.2f} "
                  f"| {args.mib * common.MIB / 1e6 / seconds:.0f} "
                  f"| {middle(lambda seen: seen[key].cores):.2f} "
                  f"| {middle(lambda seen: seen[key].own):.2f} "
                  f"| {max(seen[key].peak for seen in rounds):.0f} |")
    print(f"| the bound (sum of the stages over {cores} cores) "
          f"| {middle(lambda seen: bound(args, seen)):.2f} | | | | |\n")
    print("| ratio | is | the stages alone | all work |\n---|---|---|---|")
    for r in ratios(args, rounds):
        print(f"| {r.name} | {r.value:.2f} | {r.least:.2f} | {r.work:.2f} |")


def peaks(program, disk, make, inside=(), more=()):
    """(offload, restore) of a card that `make` makes."""
    with tempfile.TemporaryDirectory(prefix="safelight-bench-", dir=disk) as folder:
        at = pathlib.Path(folder)
        make(at / "card")
        ours = Safelight(program, at / "vault", inside)
        ours.prepare()
        ours.words += more
        return ours.store(at / "card"), ours.fetch(at / "back")


def memory(args):
    print("\n| card | offload, peak MiB | restore, peak MiB |\n---|---|---|")
    for name, make in [("1 GiB", lambda card: common.make_card(card, 1024)),
                       ("4 GiB", lambda card: common.make_card(card, 4096)),
                       ("100,000 small files", lambda card: make_small(card, 100000))]:
        out, back = peaks(args.safelight, args.disk, make)
        print(f"| {name} | {out.peak:.0f} | {back.peak:.0f} |", flush=True)


def main():
    args = words()
    if not args.only_memory:
        if os.geteuid() != 0:
            sys.exit("bench: mounting a tmpfs of huge pages needs root: sudo bench/run\n"
                     "  without root, --only-memory works")
        report_speed(args, speed(args))
    if not args.no_memory or args.only_memory:
        memory(args)


if __name__ == "__main__":
    main()
