# SPDX-License-Identifier: GPL-3.0-or-later
"""Frame times and the tab's memory while the app's library is scrolled. The key has a passphrase of
the usual cost, and no picture is stored, so that the browser decodes an HD frame for each."""
import argparse
import contextlib
import os
import pathlib
import subprocess
import sys
import tempfile
import threading
import time

sys.dont_write_bytecode = True
TOP = pathlib.Path(__file__).resolve().parents[1]
os.environ.setdefault("SL_SOURCE", str(TOP))
sys.path.append(str(TOP / "tests/page"))
from app_screens import AppUser  # noqa: E402

KEEPERS = ["a", "b", "c"]
PASSPHRASE = "orbit velvet maple candle harbor river"
ROLL_CLIPS = 250
ALL_PICTURES = "document.querySelector('.clip') && !document.querySelector('.clip svg')"
# Ten seconds at 1,800 pixels a second. Returns the milliseconds of each frame.
SCROLL = """(async () => {
    const times = [];
    for (let last = await new Promise(requestAnimationFrame); times.length < 600;) {
        scrollBy(0, 30);
        const now = await new Promise(requestAnimationFrame);
        times.push(now - last);
        last = now;
    }
    return times;
})()"""


def store_film(top: pathlib.Path, rolls: int) -> None:
    """Each clip is one frame, and the frames of a roll differ."""
    def run(command: str) -> None:
        subprocess.run([os.environ["SAFELIGHT"], "--home=stick/safelight", *command.split(),
                        "--passphrase-file=passphrase"], cwd=top, check=True, capture_output=True,
                       env={**os.environ, "PATH": str(top)})  # FFmpeg would store pictures.

    for name in *KEEPERS, "stick", "card":
        (top / name).mkdir()
    (top / "passphrase").write_text(PASSPHRASE)
    run("init film --need=2 --locker=camera " +
        " ".join(f"--keeper={name}={top / name},device={name}" for name in KEEPERS))
    run("home abroad --out=spare-key --new-no-passphrase")
    subprocess.run(f"ffmpeg -v error -f lavfi -i testsrc2=s=1920x1080 -frames:v {ROLL_CLIPS} -g 1 "
                   "-c:v libx264 -preset ultrafast -crf 40 -f segment -segment_time 0.01 "
                   "-reset_timestamps 1 card/C%04d.MP4".split(), cwd=top, check=True)
    for roll in range(rolls):
        for clip in sorted((top / "card").iterdir()):
            with clip.open("ab") as file:  # Otherwise the offload would reuse the earlier roll.
                file.write(b"\0\0\0\x08free")
            clip.rename(clip.with_name(f"A{roll:03}{clip.name[-9:]}"))
        run(f"offload card --to=camera --roll=A{roll:03}")


def sample_memory(page: AppUser, samples: list[float]) -> None:
    """Adds the tab's resident size in MB every 50 ms, for as long as the tab exists."""
    def sample() -> None:
        with contextlib.suppress(OSError):
            while True:
                pages = pathlib.Path(f"/proc/{tab}/statm").read_text("ascii").split()[1]
                samples.append(int(pages) * os.sysconf("SC_PAGE_SIZE") / 1e6)
                time.sleep(0.05)

    session, page.session = page.session, ""
    processes = page.call("SystemInfo.getProcessInfo")["processInfo"]
    page.session = session
    _, tab = max((one["cpuTime"], one["id"]) for one in processes if one["type"] == "renderer")
    threading.Thread(target=sample, daemon=True).start()


def measure(page: AppUser, top: pathlib.Path, stops: int) -> None:
    """Prints the table."""
    samples: list[float] = []
    began = 0.0

    def row(name: str) -> None:
        nonlocal began
        print(f"| {name} | {time.monotonic() - began:.1f} s | {samples[-1]:.0f} MB | "
              f"{max(samples):.0f} MB |", flush=True)
        del samples[:-1]
        began = time.monotonic()

    page.size(1366, 768)
    print("| step | clock | tab's memory | its peak |\n|---|---|---|---|")
    page.open_film(top / "stick", [top / name for name in KEEPERS], PASSPHRASE)
    page.has(".banner")
    sample_memory(page, samples)
    began = time.monotonic()
    page.place("footage")
    page.has("[data-listed]")
    row(f"unlock and list all ({page.text('.page-head small')})")
    page.click("private-window")
    page.wait(ALL_PICTURES)
    row("the first screen's pictures")
    frames = sorted(page.run(SCROLL))
    row(f"scroll: median frame {frames[300]:.0f} ms, 95th percentile {frames[570]:.0f} ms")
    for stop in range(1, stops + 1):
        page.run(f"scrollTo(0, part('clips').offsetHeight * {stop / stops});"
                 "new Promise(requestAnimationFrame)")
        page.wait(ALL_PICTURES)
    row(f"all pictures at {stops} places")


def main() -> None:
    """Needs 500 MB on the disk."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rolls", type=int, default=20, help=f"each has {ROLL_CLIPS} clips")
    parser.add_argument("--stops", type=int, default=20, help="how often to wait for pictures")
    parser.add_argument("--folder", default="/var/tmp", help="where to work; on a disk")
    given = parser.parse_args()
    with tempfile.TemporaryDirectory(dir=given.folder) as name:
        store_film(pathlib.Path(name), given.rolls)
        with AppUser() as page:
            measure(page, pathlib.Path(name), given.stops)


if __name__ == "__main__":
    main()
