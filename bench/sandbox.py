#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures what the network sandbox costs, beside a build without it. bench/sandbox calls this.

Both programs offload the same card to two `safelight keep` servers on loopback, of which one is
needed, and restore it. Processor time includes the helper programs, but not the servers.
"""
import argparse
import filecmp
import pathlib
import shutil
import statistics
import subprocess
import tempfile

import common
import far
import process_memory


class Subject:
    """One program, with a production and servers of its own."""

    def __init__(self, program: str, servers: far.Servers, name: str) -> None:
        self.card, self.restored = servers.at / "card", servers.at / "restored"
        self.command = [program, "--quiet", "--progress", "none", "--home", servers.at / name]
        self.figures: dict[str, list[float]] = {}
        keepers = [f"--keeper=k{port}=@{servers.keep(str(port), '127.0.0.1', port)},device=d{port}"
                   for port in far.free_ports(2)]
        common.timed([*self.command, "init", "bench", *keepers, "--need", 1, "--locker", "camera",
                      "--no-passphrase"])
        common.timed([*self.command, "home", "abroad", "--out", servers.at / f"{name}-spare",
                      "--new-no-passphrase"])
        libraries = subprocess.check_output(["ldd", program], text=True).count("=>")
        self.record("shared libraries beside the keys", libraries)

    def record(self, row: str, figure: float) -> None:
        """Adds one round's figure."""
        self.figures.setdefault(row, []).append(figure)

    def jobs(self, roll: str) -> dict[str, list[object]]:
        """An offload and its restore."""
        return {"offload": [*self.command, "offload", self.card, "--to", "camera", "--roll", roll,
                            "--send-all"],
                "restore": [*self.command, "restore", f"camera/{roll}", self.restored]}

    def compare(self) -> None:
        """Checks and removes the restored clips."""
        for clip in self.card.rglob("*.MXF"):
            if not filecmp.cmp(clip, self.restored / clip.relative_to(self.card), shallow=False):
                raise SystemExit(f"{clip.name} was restored wrongly")
        shutil.rmtree(self.restored)

    def measure_time(self, roll: str) -> None:
        """One round."""
        for job, command in (self.jobs(roll) | {"ls": [*self.command, "ls"]}).items():
            self.record(f"{job}, processor seconds", common.timed(command).cores)
        self.compare()

    def measure_memory(self, roll: str, *options: str) -> None:
        """In a run of its own, because sampling takes processor time."""
        for job, command in self.jobs(roll).items():
            peak = process_memory.measure([*command, *options])
            self.record(" ".join([job, *options]) + ", MiB in all processes", peak.total_kib / 1024)
        self.compare()


def main() -> None:
    """Prints medians. A ratio is the median of the ratios within each round."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--safelight", required=True)
    parser.add_argument("--peer", required=True, help="a build without the sandbox")
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--mib", type=int, default=256, help="size of the card")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(dir="/var/tmp") as folder:
        servers = far.Servers(options.safelight, pathlib.Path(folder))
        common.make_card(servers.at / "card", options.mib)
        try:
            peer = Subject(options.peer, servers, "peer")
            ours = Subject(options.safelight, servers, "ours")
            for number in range(options.rounds):
                for subject in (peer, ours) if number % 2 else (ours, peer):
                    subject.measure_time(f"T{number}")
            for subject in peer, ours:
                subject.measure_memory("M1")
                subject.measure_memory("M2", "--low-memory")
        finally:
            servers.stop()
    print("| | peer | with the sandbox | ratio |\n|---|---|---|---|")
    for row, figures in ours.figures.items():
        ratio = statistics.median(a / b for a, b in zip(figures, peer.figures[row]))
        print(f"| {row} | {statistics.median(peer.figures[row]):.3g} | "
              f"{statistics.median(figures):.3g} | {ratio:.2f} |")


if __name__ == "__main__":
    main()
