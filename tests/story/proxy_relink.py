#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Proxy clips keep the reel name, the timecode, and each sound channel in its place and at its
level. Every channel of the test clips has a tone of its own. Prints TAP.

usage: proxy_relink.py SAFELIGHT [PREFIX]

With PREFIX, Safelight runs PREFIX/bin/ffmpeg and ffprobe instead of the system's.
"""
import array
import cmath
import json
import os
import shlex
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple


class Clip(NamedTuple):
    name: str
    rate: str
    timecode: str
    tracks: list[tuple[int, str]]  # channels, and the declared layout or ""
    reel: str = ""
    codec: str = "pcm_s24le"


CLIPS = [
    Clip("eight.mov", "24000/1001", "23:59:58:23", [(8, "7.1")], "A009R1"),
    Clip("ten.mov", "30000/1001", "01:01:00;02", [(10, "")], "حلقه é=1"),
    Clip("sixteen.mxf", "25", "10:00:00:24", [(16, "")], "B002C3"),
    Clip("monos.mxf", "60000/1001", "01:01:00;59", [(1, "")] * 16, "R"),
    Clip("labels.mov", "120", "01:02:03:119", [(1, "LFE"), (1, "FL"), (2, "FC+LFE"), (3, "2.1")]),
    Clip("mixed.mov", "120000/1001", "01:01:00;008", [(2, "downmix"), (6, "5.1"), (2, "stereo")]),
    Clip("silent.mov", "240", "01:02:03:239", [], "C003"),
    Clip("trimmed.mov", "8", "01:02:03:7", []),
    Clip("avchd.mts", "50", "", [(6, "5.1(side)")], codec="pcm_bluray"),
]


def run(*args: str | Path) -> bytes:
    return subprocess.run(args, check=True, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE).stdout


def ffmpeg(*args: str | Path) -> bytes:
    return run("ffmpeg", "-v", "error", *args)


def tone(channel: int) -> tuple[int, float]:
    """Frequency and amplitude."""
    return 500 + 300 * channel, 0.5 - 0.025 * channel


def record(clip: Clip) -> None:
    graph, first = f"testsrc2=s=64x48:r={clip.rate}:d=0.4", 0
    for count, layout in clip.tracks:
        waves = ["sin(2*PI*%d*t)*%f" % tone(first + i) for i in range(count)]
        graph += f";aevalsrc={'|'.join(waves)}:s=48000:d=0.4" + (f":c={layout}" if layout else "")
        first += count
    options = ["-c:v", "libx264" if clip.name.endswith(".mov") else "mpeg2video"]
    if clip.name.endswith(".mts"):
        options += ["-mpegts_m2ts_mode", "1"]
    if clip.name == "trimmed.mov":  # an edit list hides the first frame
        options += ["-output_ts_offset", "-0.125"]
    if clip.timecode:
        options += ["-timecode", clip.timecode]
    if clip.reel:
        scope = "-metadata" if clip.name.endswith(".mxf") else "-metadata:s:v"
        options += [scope, f"reel_name={clip.reel}"]
    ffmpeg("-filter_complex", graph, "-c:a", clip.codec, *options, f"card/{clip.name}")


def amplitude(samples: "array.array[float]", frequency: int) -> float:
    middle = samples[4800:14400]
    step = 2j * cmath.pi * frequency / 48000
    return 2 * abs(sum(x * cmath.exp(step * i) for i, x in enumerate(middle))) / len(middle)


def check(clip: Clip) -> None:
    proxies = list(Path("out").rglob(Path(clip.name).stem + ".*"))
    assert len(proxies) == 1, proxies
    streams = json.loads(
        run("ffprobe", "-v", "error", "-show_streams", "-of", "json", proxies[0]))["streams"]
    tags = {name: value for s in streams for name, value in s["tags"].items()}
    assert (tags.get("timecode", ""), tags.get("reel_name", "")) == (clip.timecode, clip.reel), tags
    assert streams[0]["r_frame_rate"].removesuffix("/1") == clip.rate, streams[0]
    widths = [s["channels"] for s in streams if s["codec_type"] == "audio"]
    assert widths == [w for n, _ in clip.tracks for w in ([2] if n == 2 else [1] * n)], widths
    if not widths:
        return
    assert sum(int(s["bit_rate"]) for s in streams if "channels" in s) < 60000 * sum(widths)
    ffmpeg("-y", "-i", proxies[0], *(
        arg for i in range(len(widths)) for arg in ("-map", f"0:a:{i}", "-f", "f32le", f"{i}.raw")))
    channels = [array.array("f", Path(f"{i}.raw").read_bytes())[side::width]
                for i, width in enumerate(widths) for side in range(width)]
    for number, samples in enumerate(channels):
        frequency, level = tone(number)
        gain = amplitude(samples, frequency) / level
        assert 0.94 < gain < 1.06, f"channel {number + 1} has gain {gain}"
        for neighbour in number - 1, number + 1:
            assert amplitude(samples, tone(neighbour)[0]) < 0.005, f"leak into channel {number + 1}"


def use_ffmpeg(prefix: str) -> None:
    """The sandbox has only /usr, so a wrapper around bwrap adds the other installation."""
    wrapper = Path("bin/bwrap").absolute()
    wrapper.parent.mkdir()
    wrapper.write_text(f"""#!/bin/sh
prefix={shlex.quote(prefix)}
for arg; do
    shift
    case $arg in
    /usr/bin/ff*) set -- "$@" /usr/bin/env "LD_LIBRARY_PATH=$prefix/lib" "$prefix${{arg#/usr}}" ;;
    *) set -- "$@" "$arg" ;;
    esac
done
exec {shutil.which("bwrap")} --ro-bind "$prefix" "$prefix" "$@"
""")
    wrapper.chmod(0o755)
    os.environ["PATH"] = f"{wrapper.parent}:{os.environ['PATH']}"


def record_unsupported() -> list[Clip]:
    """Whole clips with something that no proxy can keep. Returns what their proxies have."""
    spatial = Clip("spatial.mov", "25", "01:00:00:00", [(2, "stereo"), (4, "")])
    record(spatial)
    path = Path("card/spatial.mov")
    before, box, last_track = path.read_bytes().rpartition(b"SoundHandler")
    path.write_bytes(before + box + last_track.replace(b"in24", b"zzzz"))
    ffmpeg("-f", "lavfi", "-i", "testsrc2=s=64x48:r=480:d=0.1", "-i", "card/eight.mov", "-map", "0",
           "-map", "1:d", "-c:d", "copy", "card/fast.mov")
    ffmpeg("-f", "lavfi", "-i", "testsrc2=s=64x48:r=25:d=0.2", "-map", "0", "-map", "0",
           "-f", "mp4", "card/lenses.360")
    return [Clip("lenses.360", "25", "", []),
            spatial._replace(tracks=spatial.tracks[:1]), Clip("fast.mov", "480", "", [])]


def main(program: str, prefix: str = "") -> int:
    if not shutil.which("ffmpeg") or subprocess.call(
            "bwrap --unshare-all --ro-bind / / true", shell=True) != 0:
        print("1..0 # SKIP needs ffmpeg and a working bubblewrap")
        return 0
    if prefix:
        use_ffmpeg(prefix)
    for name in "card", "a", "b", "c":
        Path(name).mkdir()
    for clip in CLIPS:
        record(clip)
    unsupported = record_unsupported()
    safelight = [program, "--home", os.path.abspath("home")]
    run(*safelight, "--quiet", "init", "film", "--no-passphrase", "--need", "1", "--locker", "cam",
        *(arg for k in "abc" for arg in ("--keeper", f"{k}={os.path.abspath(k)},device={k}")))
    run(*safelight, "--quiet", "home", "abroad", "--out=spare-key", "--new-no-passphrase")
    messages = subprocess.run(
        [*safelight, "offload", "card", "--to", "cam", "--roll", "A001", "--proxies",
         "--progress=json"], capture_output=True, encoding="utf-8").stderr
    warnings = [line["text"] for line in map(json.loads, messages.splitlines())
                if line.get("kind") == "proxies-incomplete"]
    run(*safelight, "--quiet", "restore", "cam/A001-proxies", "out")
    failed = False
    print(f"1..{len(CLIPS + unsupported)}")
    for number, clip in enumerate(CLIPS + unsupported, 1):
        try:
            check(clip)
            warned = any(f"{clip.name}'" in text for text in warnings)
            assert warned == (clip in unsupported), "warning"
            print(f"ok {number} - {clip.name}")
        except AssertionError as error:
            failed = True
            print(f"not ok {number} - {clip.name}\n# {error}")
    if failed:
        print(messages, file=sys.stderr)
    return int(failed)


if __name__ == "__main__":
    paths = [os.path.abspath(arg) for arg in sys.argv[1:]]
    with tempfile.TemporaryDirectory() as work:
        os.chdir(work)
        sys.exit(main(*paths))
