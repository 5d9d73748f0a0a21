#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Looking at a film through `safelight mount`, beside its peers, in one run. bench/look builds and
calls this.

  first   the first frame of a clip in a large roll, from folders, by ffmpeg, with empty caches
  line    that of a small copy, and of the clip, from five daemons behind one line of 20 Mbit/s,
          150 ms there and back
  random  64 KiB at random places of one clip, beside `restic mount` and `rclone mount` of crypt
  order   a clip from its beginning to its end, beside `restore` of it
  memory  the largest size of the mount once all of that was read

Any three of five keepers suffice, and two are gone throughout. Each clip is a film that ffmpeg
made, with its index at the end; the rest of the roll is noise. Medians of the rounds; everybody has
a turn in each of them. While the roll is made it takes the disk three times its size.
"""
import argparse
import contextlib
import os
import pathlib
import random
import shutil
import signal
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator, Sequence

import common
import far
from common import MIB

CLIP = "XDROOT/Clip/A001C{:03}.MP4"
KBIT, THERE_AND_BACK_MS = 20000, 150
PART = 65536
WORDS = ["first", "line", "random", "order", "memory"]


def words() -> argparse.Namespace:
    p = argparse.ArgumentParser(description=__doc__,
                                formatter_class=argparse.RawDescriptionHelpFormatter)
    p.add_argument("--safelight", required=True)
    p.add_argument("--line", required=True)
    p.add_argument("--rounds", type=int, default=5)
    p.add_argument("--mib", type=int, default=10240, help="of the roll")
    p.add_argument("--reads", type=int, default=1000, help="at random places, in a round")
    p.add_argument("--disk", default="/var/tmp", help="a folder on the disk; not on a tmpfs")
    p.add_argument("what", nargs="*", default=WORDS)
    return p.parse_args()


def say(job: str, result: str) -> None:
    print(f"| {job} | {result} |", flush=True)


def make_film(path: pathlib.Path, seconds: int) -> None:
    common.timed(["ffmpeg", "-v", "error", "-y", "-f", "lavfi", "-i",
                  "testsrc2=size=1920x1080:rate=25,noise=alls=40:allf=t", "-f", "lavfi", "-i",
                  "sine", "-t", seconds, "-c:v", "libx264", "-preset", "ultrafast", "-g", "25",
                  "-b:v", "60M", "-pix_fmt", "yuv420p", "-c:a", "aac", path])


def lay_card(card: pathlib.Path, film: pathlib.Path, mib: int, clips: int) -> None:
    """The film several times, each another one by its last bytes, between clips of noise."""
    size = film.stat().st_size
    noise = max(mib * MIB - clips * size, 0) // clips
    for number in range(clips):
        clip = card / CLIP.format(number)
        clip.parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(film, clip)
        with open(clip, "ab") as end:
            end.write((72).to_bytes(4, "big") + b"free" + os.urandom(64))
        if noise > 0:
            common.fill(clip.with_suffix(".MXF"), noise)


@contextlib.contextmanager
def mounted(argv: Sequence[object], look: pathlib.Path,
            env: dict[str, str] | None = None) -> Iterator[subprocess.Popen[bytes]]:
    """While a program shows something at that folder."""
    look.mkdir(exist_ok=True)
    child = subprocess.Popen([str(word) for word in argv], env=env or common.scrubbed(),
                             stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
                             stderr=subprocess.DEVNULL)
    try:
        for _ in range(600):
            if os.path.ismount(look):
                break
            if child.poll() is not None:
                sys.exit(f"{argv[0]} does not mount")
            time.sleep(0.05)
        else:
            sys.exit(f"{argv[0]} mounts nothing")
        yield child
    finally:
        child.send_signal(signal.SIGINT)
        try:
            child.wait(10)
        except subprocess.TimeoutExpired:
            child.kill()
        if os.path.ismount(look):
            subprocess.run(["umount", "-l", look], check=False)


def drop_caches() -> None:
    os.sync()
    pathlib.Path("/proc/sys/vm/drop_caches").write_text("3\n", "ascii")


def first_frame(clip: pathlib.Path) -> float:
    return common.timed(["ffmpeg", "-v", "error", "-i", clip, "-frames:v", "1", "-f", "null",
                         "-"]).seconds


def read_through(path: pathlib.Path) -> float:
    return common.timed(["dd", f"if={path}", "of=/dev/null", "bs=1M", "status=none"]).seconds


class Film:
    """A roll of which two keepers are gone, and where it is looked at."""

    def __init__(self, said: argparse.Namespace, at: pathlib.Path) -> None:
        self.said, self.at, self.look = said, at, at / "look"
        self.clips = max(said.rounds, 2)
        make_film(at / "film.mp4", 24)
        lay_card(at / "card", at / "film.mp4", said.mib, self.clips)
        for n in range(5):
            (at / f"k{n}").mkdir()
        film = far.Production(said.safelight, at / "home",
                              [f"k{n}={at}/k{n},device=d{n}" for n in range(5)])
        film.offload(at / "card", "A001")
        shutil.move(at / "card" / CLIP.format(0), at / "clip.mp4")  # to compare with
        shutil.rmtree(at / "card")
        for n in 0, 3:
            shutil.rmtree(at / f"k{n}")
        self.words = film.words

    def mount(self) -> contextlib.AbstractContextManager[subprocess.Popen[bytes]]:
        return mounted([*self.words, "mount", self.look], self.look)

    def path(self, number: int) -> str:
        return "camera/A001/" + CLIP.format(number)

    def clip(self, number: int) -> pathlib.Path:
        return self.look / self.path(number)


def bench_first(film: Film) -> None:
    ours, plain = [], []
    for number in range(film.said.rounds):
        drop_caches()
        plain.append(first_frame(film.at / "clip.mp4"))
        with film.mount():
            drop_caches()
            ours.append(first_frame(film.clip(number)))
    say(f"first frame of a clip in a roll of {film.said.mib / 1024:g} GiB, from folders",
        f"{statistics.median(ours):.2f} s; {statistics.median(plain):.2f} s from a plain file")


def make_small(film: pathlib.Path, path: pathlib.Path) -> None:
    """As `offload --proxies` makes copies."""
    path.parent.mkdir(parents=True)
    common.timed(["ffmpeg", "-v", "error", "-i", film, "-vf", "scale=-2:540,format=yuv420p",
                  "-c:v", "libx264", "-preset", "veryfast", "-crf", "28", "-maxrate", "1M",
                  "-bufsize", "2M", "-g", "50", "-bf", "0", "-c:a", "aac", "-b:a", "64k", path])


def bench_line(film: Film) -> None:
    """One line to all keepers, as an editor has it."""
    at = film.at / "away"
    at.mkdir()
    lines, servers = far.Lines(film.said, at, 1), far.Servers(film.said.safelight, at)
    home, space = lines.spaces
    inside = ["nsenter", f"--net=/run/netns/{home}"]  # `ip` would hide what is mounted there
    clips = [pathlib.Path(CLIP.format(number)) for number in range(film.said.rounds)]
    small = [clip.parent / "Proxy" / clip.name for clip in clips]
    try:
        make_film(at / "short.mp4", 8)
        lay_card(at / "card", at / "short.mp4", 0, len(clips))
        make_small(at / "short.mp4", at / "card" / small[0])
        for path in small[1:]:
            shutil.copy(at / "card" / small[0], at / "card" / path)
        keepers = [f"k{n}=@{servers.keep(f'keeper-{n}', '10.77.0.2', 7000 + n, space)}"
                   for n in range(5)]
        away = far.Production(film.said.safelight, at / "home", keepers, inside)
        away.offload(at / "card", "A001")
        for n in 0, 3:
            servers.children[n].terminate()
        lines.shape(KBIT, THERE_AND_BACK_MS // 2)
        for what, paths in ("proxy clip", small), ("clip of 60 Mbit/s", clips):
            seconds, fetched = [], []
            for path in paths:
                with mounted([*away.words, "mount", at / "look"], at / "look"):
                    roll = at / "look" / "camera" / "A001"
                    list(roll.iterdir())
                    before = lines.received()
                    seconds.append(first_frame(roll / path))
                    fetched.append(lines.received() - before)
            say(f"first frame of a {what}, 150 ms and 20 Mbit/s away",
                f"{statistics.median(seconds):.1f} s, for "
                f"{statistics.median(fetched) / 1e6:.1f} MB")
    finally:
        servers.stop()
        lines.stop()
        shutil.rmtree(at)


def read_places(path: pathlib.Path, count: int) -> list[float]:
    """Milliseconds of each of so many readings, once it is warm."""
    took = []
    fd = os.open(path, os.O_RDONLY)
    size = os.fstat(fd).st_size
    os.posix_fadvise(fd, 0, 0, os.POSIX_FADV_DONTNEED)
    os.posix_fadvise(fd, 0, 0, os.POSIX_FADV_RANDOM)
    for place in random.sample(range(size // PART), min(count + count // 5, size // PART)):
        begin = time.monotonic()
        if len(os.pread(fd, PART, place * PART)) != PART:
            sys.exit(f"{path} ends early")
        took.append((time.monotonic() - begin) * 1000)
    os.close(fd)
    return took[count // 5:]


def peers(film: Film) -> dict[str, tuple[list[object], pathlib.Path, dict[str, str]]]:
    """Each with the same clip: how it is mounted, and where the clip lies there."""
    at, look, env = film.at, film.look, common.scrubbed(film.at)
    env |= {"RESTIC_PASSWORD": "bench", "RESTIC_REPOSITORY": f"{at}/restic",
            "RCLONE_CONFIG": f"{at}/rclone.conf"}
    obscured = common.timed(["rclone", "obscure", "bench"], env).said.strip()
    (at / "rclone.conf").write_text(f"[crypt]\ntype = crypt\nremote = {at}/rclone\n"
                                    f"password = {obscured}\n", "ascii")
    common.timed(["restic", "-q", "init"], env)
    common.timed(["restic", "-q", "backup", "clip.mp4"], env, at=at)
    common.timed(["rclone", "copy", at / "clip.mp4", "crypt:"], env)
    return {"restic mount": (["restic", "mount", look],
                             look / "snapshots" / "latest" / "clip.mp4", env),
            "rclone mount": (["rclone", "mount", "--read-only", "crypt:", look],
                             look / "clip.mp4", env)}


def bench_random(film: Film) -> None:
    all_ = {"safelight mount": ([*film.words, "mount", film.look], film.clip(0),
                                common.scrubbed())} | peers(film)
    took: dict[str, list[float]] = {name: [] for name in all_}
    middle: dict[str, list[float]] = {name: [] for name in all_}
    for _ in range(film.said.rounds):
        for name, (argv, clip, env) in all_.items():
            with mounted(argv, film.look, env):
                read_places(clip, 200)
                seen = sorted(read_places(clip, film.said.reads))
            took[name].append(seen[len(seen) * 99 // 100])
            middle[name].append(seen[len(seen) // 2])
    for name in all_:
        say(f"64 KiB at random places, warm: {name}",
            f"p99 {statistics.median(took[name]):.1f} ms, median "
            f"{statistics.median(middle[name]):.1f} ms")


def restored(film: Film, number: int) -> float:
    seconds = common.timed([*film.words, "restore", film.path(number), film.at / "back"]).seconds
    shutil.rmtree(film.at / "back")
    return seconds


def bench_order(film: Film) -> None:
    """Both find what keepers have in the system's cache."""
    ratios, rates = [], []
    for number in range(film.said.rounds):
        restored(film, number)
        with film.mount():
            size = film.clip(number).stat().st_size
            seconds = read_through(film.clip(number))
        ratios.append(restored(film, number) / seconds)
        rates.append(size / 1e6 / seconds)
    say("a clip in order / `restore` of it, which also writes",
        f"{statistics.median(ratios):.2f} ({statistics.median(rates):.0f} MB/s)")


def bench_memory(film: Film) -> None:
    def peak(child: subprocess.Popen[bytes]) -> float:
        status = pathlib.Path(f"/proc/{child.pid}/status").read_text("ascii").split()
        return int(status[status.index("VmHWM:") + 1]) / 1024
    with film.mount() as child:
        read_through(film.clip(0))
        first = peak(child)
        for path in sorted(film.clip(0).parent.iterdir()):
            read_through(path)
        say("memory, after one clip and after the whole roll", f"{first:.0f} and {peak(child):.0f} "
            "MiB, of which 64 are the cache")


def main() -> None:
    said = words()
    if os.geteuid() != 0:
        sys.exit("bench: dropping caches needs root: sudo bench/look")
    benches = dict(zip(WORDS, (bench_first, bench_line, bench_random, bench_order, bench_memory)))
    for what in said.what:
        if what not in benches:
            sys.exit(f"no bench is called '{what}': {' '.join(benches)}")
    with tempfile.TemporaryDirectory(prefix="safelight-look-", dir=said.disk) as top:
        film = Film(said, pathlib.Path(top))
        say(f"`bench/look`, load {os.getloadavg()[0]:.1f}", "result")
        print("|---|---|")
        for what in said.what:
            benches[what](film)


if __name__ == "__main__":
    main()
