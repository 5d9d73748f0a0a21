# SPDX-License-Identifier: GPL-3.0-or-later
"""Processor time of `offload --shrink` in the app page and with FFmpeg, from the verdict to the
end, and the memory of the page's tab meanwhile. Each card has one recording, which repeats."""
import argparse
import os
import pathlib
import subprocess
import sys
import tempfile
import time

sys.dont_write_bytecode = True
TOP = pathlib.Path(__file__).resolve().parents[1]
os.environ.setdefault("SL_SOURCE", str(TOP))
sys.path.append(str(TOP / "tests/page"))
import app  # noqa: E402
import common  # noqa: E402

KEEPERS = ["a", "b", "c"]
LOOP_S, SETTLE_S = 2, 5
SOUND = "-f lavfi -i anoisesrc=c=pink[a];anoisesrc=c=pink[b];[a][b]amerge"


def clip(size: str, rate: str) -> str:
    """FFmpeg's arguments for a grainy clip."""
    return (f"-f lavfi -i testsrc2={size},noise=alls=8:allf=t {SOUND} -c:v libx264 "
            f"-preset superfast -b:v {rate} -c:a pcm_s16le")


def processes(page: app.App) -> tuple[float, int]:
    """The processor time of the whole browser, and the tab's process id."""
    session, page.session = page.session, ""
    found = page.call("SystemInfo.getProcessInfo")["processInfo"]
    page.session = session
    tab = max((one for one in found if one["type"] == "renderer"), key=lambda one: one["cpuTime"])
    return sum(one["cpuTime"] for one in found), tab["id"]


def in_page(top: pathlib.Path, roll: str) -> tuple[float, float]:
    """Returns seconds, and the peak in MB."""
    with app.App() as page:
        for name in *KEEPERS, "stick":
            page.give(top / name)
        card = page.give_listing(top / roll)
        time.sleep(SETTLE_S)
        running = page.start(*f"--json --home /media/stick/state offload --shrink {card} "
                             f"--kit /media/stick/page.kit --to camera --roll {roll}".split())
        running.wait_line('"card_in_use"')
        before, tab = processes(page)
        pathlib.Path(f"/proc/{tab}/clear_refs").write_text("5", "ascii")  # resets the peak
        page.run(f"{running.name}.command.done.then(() => true)")
        status = pathlib.Path(f"/proc/{tab}/status").read_text("ascii").split()
        result = running.finish()
        if result.json["proxies"]["made"] != 1:
            sys.exit(f"the page made no proxy:\n{result.stdout}")
        return processes(page)[0] - before, int(status[status.index("VmHWM:") + 1]) * 1024 / 1e6


def with_ffmpeg(file: pathlib.Path) -> float:
    """With the settings of media/proxy_clip.c. The sandbox would hide FFmpeg's processor time."""
    return common.timed(["ffmpeg", "-v", "error", "-i", file, *(
        "-vf scale=-2:540:flags=bilinear,format=yuv420p -c:v libx264 -preset veryfast -crf 28 "
        "-g 50 -bf 0 -maxrate 900k -bufsize 900k -c:a aac -aac_coder fast -aac_is 0 -aac_ms 0 "
        "-b:a 96k -f null -").split()]).cores


def measure(program: str, top: pathlib.Path, long_s: int) -> None:
    """Prints the table."""
    def run(name: str, args: str) -> None:
        subprocess.run([name, *args.split()], cwd=top, check=True, capture_output=True)

    for name in *KEEPERS, "stick":
        (top / name).mkdir()
    run(program, "--home home init film --no-passphrase --need 2 --locker camera " +
        " ".join(f"--keeper={name}={top / name},device={name}" for name in KEEPERS))
    run(program, "--home home home abroad --out=spare-key --new-no-passphrase")
    run(program, "--home home kit camera --out stick/page.kit --new-no-passphrase")
    print("| source | length | FFmpeg | app | ratio | tab's peak memory | 2.2 hours take |\n"
          "|---|---|---|---|---|---|---|")
    for number, (name, seconds, file, args) in enumerate([
            ("720p, as a camera's proxy", 30, "clip.mov", clip("1280x720", "3M")),
            ("the same", long_s, "clip.mov", clip("1280x720", "3M")),
            ("1080p", 20, "clip.mov", clip("1920x1080", "24M")),
            ("stereo WAV", 300, "clip.wav", f"{SOUND} -c:a pcm_s24le")]):
        roll = f"R{number}"
        (top / roll).mkdir()
        run("ffmpeg", f"-y {args} -t {LOOP_S} {file}")
        run("ffmpeg", f"-stream_loop {seconds // LOOP_S - 1} -i {file} -c copy {roll}/{file}")
        native, (cost, peak) = with_ffmpeg(top / roll / file), in_page(top, roll)
        run(program, f"--home home restore camera/{roll}-proxies out{number}")
        size = next((top / f"out{number}").rglob("clip.*")).stat().st_size
        print(f"| {name} | {seconds} s | {native:.1f} s | {cost:.1f} s | {cost / native:.1f} | "
              f"{peak:.0f} MB | {size / seconds * 7920 / 1e9:.2f} GB |", flush=True)


def main() -> None:
    """Needs about 1 GB on the disk."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--safelight", required=True)
    parser.add_argument("--long", type=int, default=300, help="seconds of the long clip")
    parser.add_argument("--folder", default="/var/tmp", help="where to work; on a disk")
    given = parser.parse_args()
    with tempfile.TemporaryDirectory(dir=given.folder) as name:
        measure(os.path.abspath(given.safelight), pathlib.Path(name), given.long)


main()
