# SPDX-License-Identifier: GPL-3.0-or-later
"""Times offloads with simulated devices (slow_devices.c), as multiples of reading the card twice,
and offloads in memory. A second program runs beside ours. bench/waiting calls this."""
import argparse
import pathlib
import shutil
import statistics
import subprocess
import sys
import tempfile
import time

import common
import unplugging

CARD_MB_S, DISK_MB_S, SYNC_MS = 90, 110, 20


class Production:
    """A new production in `top`, beside the card, with a kit on a stick."""

    def __init__(self, program: str, top: pathlib.Path, need: int, count: int) -> None:
        self.top, self.keepers = top, list("abcde"[:count])
        for name in *"abcde", "home", "stick":
            shutil.rmtree(top / name, ignore_errors=True)
        for name in *self.keepers, "stick":
            (top / name).mkdir()
        common.timed([program, "--home", "home", "init", "film", "--no-passphrase", "--need", need,
                      "--locker", "camera",
                      *(f"--keeper={name}={top / name},device={name}" for name in self.keepers)],
                     at=top)
        common.timed([program, "--home", "home", "home", "abroad", "--out", "spare-key",
                      "--new-no-passphrase"], at=top)
        common.timed([program, "--home", "home", "kit", "camera", "--out", "stick/kit",
                      "--new-no-passphrase"], at=top)
        self.offload = [program, *"--json --home stick/state offload card --kit stick/kit "
                        "--to camera --roll A001".split()]

    def slow_environment(self, library: str) -> dict[str, str]:
        """Makes the card, the keepers and the stick slow."""
        speeds = dict.fromkeys([*self.keepers, "stick"], DISK_MB_S) | {"card": CARD_MB_S}
        return common.scrubbed() | {
            "LD_PRELOAD": library,
            "DEVICES": "".join(f"{self.top / name} {speed} {SYNC_MS}\n"
                               for name, speed in speeds.items())}

    def time_guided(self, environment: dict[str, str]) -> float:
        """Seconds of copying and reading back, without the time that the user takes."""
        with subprocess.Popen([*self.offload, "--unplug"], cwd=self.top, env=environment, text=True,
                              stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, bufsize=1) as child:
            assert child.stdin is not None and child.stdout is not None
            phases = unplugging.follow_steps(self.top, child.stdout, child.stdin.write,
                                             time.monotonic)
        if child.returncode != 0:
            sys.exit(f"the guided offload ended with {child.returncode}")
        return sum(end - start for start, end in phases)


def compare_on_slow_devices(programs: list[str], library: str, top: pathlib.Path, mib: int) -> None:
    """Prints one row for each layout and kind of offload."""
    common.make_card(top / "card", mib)
    twice = 2 * mib * common.MIB / (CARD_MB_S * 1e6)
    print("| time / reading the card twice | peer | ours |\n|---|---|---|")
    for need, count in (1, 3), (2, 3), (3, 5):
        for guided in False, True:
            ratios = []
            for program in programs:
                film = Production(program, top, need, count)
                environment = film.slow_environment(library)
                seconds = (film.time_guided(environment) if guided
                           else common.timed(film.offload, environment, at=top).seconds)
                ratios.append(f"{seconds / twice:.2f}")
            print(f"| any {need} of {count}{', guided' * guided} | {' | '.join(ratios)} |",
                  flush=True)


def compare_in_memory(programs: list[str], top: pathlib.Path, mib: int, rounds: int) -> None:
    """Prints the medians of the ratios within each round. A RAM disk is never safe: exit code 7."""
    common.make_card(top / "card", mib)
    print("\n| in memory, ours / peer | time | processor time |\n|---|---|---|")
    for need, count in (1, 3), (3, 5):
        times, cores = [], []
        for number in range(rounds):
            costs = {program: common.timed(Production(program, top, need, count).offload,
                                           good=(7,), at=top)
                     for program in programs[::1 if number % 2 else -1]}
            peer, ours = (costs[program] for program in programs)
            times.append(ours.seconds / peer.seconds)
            cores.append(ours.cores / peer.cores)
        print(f"| any {need} of {count} | {statistics.median(times):.2f} | "
              f"{statistics.median(cores):.2f} |", flush=True)


def main() -> None:
    """Needs four times the card's size on the disk, and in memory."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--safelight", required=True)
    parser.add_argument("--peer", required=True, help="another build of safelight")
    parser.add_argument("--library", required=True, help="slow_devices.c, built")
    parser.add_argument("--mib", type=int, default=2048, help="size of the card")
    parser.add_argument("--rounds", type=int, default=9, help="of the offloads in memory")
    given = parser.parse_args()
    programs = [given.peer, given.safelight]
    with tempfile.TemporaryDirectory(dir="/var/tmp") as folder:
        compare_on_slow_devices(programs, given.library, pathlib.Path(folder), given.mib)
    with tempfile.TemporaryDirectory(dir="/dev/shm") as folder:
        compare_in_memory(programs, pathlib.Path(folder), min(given.mib, 1024), given.rounds)


if __name__ == "__main__":
    main()
