#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The report and the library's reader give the timecode that a camera or recorder showed, and a
proxy clip keeps it or gets a warning. Prints TAP.

usage: timecodes.py SAFELIGHT
"""
import csv
import json
import os
import shutil
import struct
import subprocess
import sys
import tempfile
from fractions import Fraction
from pathlib import Path

READER = Path(__file__).resolve().parents[2] / "page/ui/footage/clip_headers.ts"
READ_CARD = """
const fs = require("fs");
Promise.all(fs.readdirSync("card").map(async (name) => {
    const all = new Uint8Array(fs.readFileSync("card/" + name));
    const found = await reader.readClipHeaders(async (at, count) => all.slice(at, at + count),
        all.length).catch(() => undefined);
    return [name, found?.facts.timecode ?? ""];
})).then((all) => console.log(JSON.stringify(Object.fromEntries(all))));
"""
FLAGS, FRAMES = 31, 40  # offsets in the box "stsd" of a timecode track


def run(*args: str | Path) -> str:
    return subprocess.check_output(args, stdin=subprocess.DEVNULL, encoding="utf-8")


def clip(rate: str, timecode: str, patch: dict[int, int], container: str = "mov") -> bytes:
    run("ffmpeg", "-v", "error", "-f", "lavfi", "-i", f"testsrc2=s=64x48:r={rate}:d=0.2",
        "-r", rate, "-timecode", timecode, "-f", container, "-y", "clip")
    content = bytearray(Path("clip").read_bytes())
    for at, value in patch.items():
        content[content.rfind(b"stsd") + 4 + at] = value
    return bytes(content)


def chunk(name: str, body: bytes) -> bytes:
    return name.encode() + struct.pack("<I", len(body)) + body + bytes(len(body) % 2)


def take(rate: str, flag: str, order: str, hertz: int = 48000, description: str = "") -> bytes:
    """It starts at 18:31:07:00."""
    frames, minutes = round(Fraction(rate)), 18 * 60 + 31
    dropped = frames // 15 * (minutes - minutes // 10) if flag == "DF" else 0
    samples = int(((minutes * 60 + 7) * frames - dropped) / Fraction(rate) * hertz)
    fields = {"TIMECODE_RATE": rate, "TIMECODE_FLAG": flag, "TIMESTAMP_SAMPLE_RATE": hertz,
              "TIMESTAMP_SAMPLES_SINCE_MIDNIGHT_HI": samples >> 32,
              "TIMESTAMP_SAMPLES_SINCE_MIDNIGHT_LO": samples % 2**32}
    speed = "".join(f"<{name}>{value}</{name}>" for name, value in fields.items())
    bodies = {"fmt": struct.pack("<HHIIHH", 1, 1, 48000, 144000, 3, 24), "data": bytes(30003),
              "bext": struct.pack("<338sQ256x", description.encode(), samples),
              "ds64": struct.pack("<QQQI", 0, 30003, 10001, 0),
              "iXML": f"<BWFXML>{' ' * 9000}<SPEED>{speed}</SPEED></BWFXML>".encode()}
    body = b"WAVE" + b"".join(chunk(name.ljust(4), bodies[name]) for name in order.split())
    if "ds64" not in order:
        return chunk("RIFF", body)
    unknown = b"\xff" * 4
    return b"RF64" + unknown + body.replace(b"data" + struct.pack("<I", 30003), b"data" + unknown)


def recordings() -> dict[str, tuple[bytes, str]]:
    """The content and the timecode of each file."""
    takes = {
        "slow": take("24000/1001", "NDF", "bext iXML fmt data"),
        "drop": take("30000/1001", "DF", "fmt data iXML bext"),
        "rf64": take("60000/1001", "NDF", "ds64 fmt bext data iXML"),
        "pulled": take("30/1", "DF", "bext fmt data iXML", 48048),
        "only-ixml": take("25/1", "NDF", "fmt iXML data", 192000),
        "no-ixml": take("30000/1001", "NDF", "bext fmt data", description="sSPEED=029.970-ND\r\n"),
    }
    return {
        "gopro.mov": (clip("30000/1001", "15:40:00:10", {FRAMES: 29}), "15:40:00:10"),
        "fast.mov": (clip("120000/1001", "15:41:00;008", {FRAMES: 119}), "15:41:00;008"),
        "half-rate.mov": (clip("50", "05:00:00:10", {FRAMES: 25}), "10:00:00:20"),
        "undefined.mov": (clip("24", "19:36:00:00", {FLAGS: 1}), ""),
        "hdv.m2t": (clip("25", "03:04:05:06", {}, "mpegts"), "03:04:05:06"),
        **{f"{name}.WAV": (content, "18:31:07") for name, content in takes.items()},
    }


def main(program: str) -> int:
    if not all(map(shutil.which, ("ffmpeg", "esbuild", "node"))) or subprocess.call(
            "bwrap --unshare-all --ro-bind / / true", shell=True) != 0:
        print("1..0 # SKIP needs ffmpeg, esbuild, node and a working bubblewrap")
        return 0
    for name in "card", "report", "a", "b":
        Path(name).mkdir()
    files = recordings()
    for name, (content, _) in files.items():
        Path("card", name).write_bytes(content)
    safelight = [program, "--home", os.path.abspath("home")]
    run(*safelight, "--quiet", "init", "film", "--no-passphrase", "--need=1", "--locker=cam",
        *(f"--keeper={k}={os.path.abspath(k)},device={k}" for k in "ab"))
    run(*safelight, "--quiet", "home", "abroad", "--out=spare-key", "--new-no-passphrase")
    messages = subprocess.run(
        [*safelight, "offload", "card", "--to=cam", "--roll=A001", "--proxies", "--report=report",
         "--report-all-clips", "--progress=json"], capture_output=True, encoding="utf-8").stderr
    warnings = [line["text"] for line in map(json.loads, messages.splitlines())
                if line.get("kind") == "proxies-incomplete"]
    run(*safelight, "--quiet", "restore", "cam/A001-proxies", "out")
    report = {row["name"]: row["timecode"] for table in Path("report").glob("*.csv")
              for row in csv.DictReader(table.read_text("utf-8-sig").splitlines())}
    library = json.loads(
        run("node", "-e", run("esbuild", "--bundle", "--global-name=reader", READER) + READ_CARD))
    failed = False
    print(f"1..{len(files)}")
    for number, (name, (_, timecode)) in enumerate(files.items(), 1):
        found = {"report": report["./" + name]}
        if not name.endswith(".m2t"):
            found["library"] = library[name]
        if not name.endswith(".WAV"):
            found["proxy"] = run("ffprobe", "-v", "error", "-select_streams", "v", "-show_entries",
                                 "stream_tags=timecode", "-of", "default=nw=1:nk=1",
                                 *Path("out").rglob(Path(name).stem + ".*")).strip()
        warned = any(f"{name}'" in text for text in warnings)
        if set(found.values()) == {timecode} and warned == (timecode == ""):
            print(f"ok {number} - {name}")
        else:
            failed = True
            print(f"not ok {number} - {name}\n# wanted '{timecode}': {found}, warned: {warned}")
    return int(failed)


if __name__ == "__main__":
    path = os.path.abspath(sys.argv[1])
    with tempfile.TemporaryDirectory() as work:
        os.chdir(work)
        sys.exit(main(path))
