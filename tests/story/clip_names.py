#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A name means the same files for ls, restore, hand-over and --used-in. Prints TAP.

usage: clip_names.py SAFELIGHT
"""
import io
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tarfile
import tempfile

SAFELIGHT = os.path.abspath(sys.argv[1])


def files(pattern, *parts):
    return [pattern % part for part in parts]


SONY = ["A/M4ROOT/CLIP/C0002.MP4"]
TWINS = files("%s/M4ROOT/CLIP/C0001.MP4", "A", "B")
P2 = files("A/CONTENTS/%s", "VIDEO/0001AB.MXF", "AUDIO/0001AB00.MXF", "AUDIO/0001AB01.MXF",
           "CLIP/0001AB.XML")
RED = files("%s/A001_C001_0101AB.RDC/A001_C001_0101AB_00%d.R3D", ("A", 1), ("A", 2), ("B", 3))
XF = files("A/CONTENTS/CLIPS001/AA0001/AA00010%d.MXF", 1, 2)
CANON = files("A/XFVC/A_0001C001A240512_101112AB_CANON_00%d.MXF", 1, 2)
EX = files("A/BPAV/CLPR/900_0001_0%d/900_0001_0%d.MP4", (1, 1), (2, 2))
GOPRO = files("A/DCIM/100GOPRO/GH0%d0007.MP4", 1, 2)
OLD_GOPRO = files("A/DCIM/100GOPRO/%s0008.MP4", "GOPR", "GP01")
LENSES = files("A/DCIM/Camera01/VID_20220110_121609_%s_657.insv", "00", "10")
TRACKS = files("A/ZOOM0001/ZOOM0001_%s.WAV", "Tr1", "LR")
FRAMES = files("A/raw/street_%04d.dng", 1, 2, 3) + ["A/raw/street.wav"]
LAPSE = files("A/DCIM/100GOPRO/G001%04d.JPG", 1, 2, 3)
PHOTOS = files("A/DCIM/100MEDIA/DJI_%04d.DNG", 1, 2)
DRONE = files("A/DCIM/100MEDIA/DJI_%04d.MP4", 3, 4)
SONY_PROXY = "A/M4ROOT/SUB/C0002S03.MP4"

CLIPS = {
    "C0001.MP4": TWINS, "C0002_Proxy.mov": SONY, "C0002.NEW.01": SONY, "C0002S03.mov": SONY,
    "C0002.MP4.Sub.01.new.02": SONY, "C0002S03_Proxy.NEW.01.mxf": SONY,
    "door_Proxy.mov": ["A/door_Proxy.mov"], "door.mov": ["A/door.mov"],
    "Cafe\u0301\u00a0night.mov": ["A/Caf\u00e9 night.mov"],
    "\u00e9t\u00e9 2.mov": ["A/e\u0301te\u0301\u202f2.mov"],
    "خانه🎬.mp4": ["A/خانه🎬.mp4"],
    "0001AB.MXF": P2, "0001AB01.MXF": P2, "A001_C001_0101AB_001.R3D": RED, "AA000102.MXF": XF,
    "A_0001C001P240512_101112AB_CANON_001_Proxy.MP4": CANON, "900_0001_01.MP4": EX,
    "GH020007.MP4": GOPRO, "GL010007.LRV": GOPRO, "GOPR0008.MP4": OLD_GOPRO,
    "LRV_20220110_121609_11_657.insv": LENSES, "ZOOM0001_Tr1.WAV": TRACKS,
    "street_[0001-0240].dng": FRAMES, "street_%04d.dng": FRAMES, "street_####.dng": FRAMES,
    "street_0001.dng": FRAMES, "G00[10002-10003].JPG": LAPSE[1:], "G001%04d.JPG": LAPSE,
    "DJI_0001.DNG": PHOTOS[:1], "DJI_[0001-0002].DNG": PHOTOS, "DJI_0003.LRF": DRONE[:1],
}
ARGUMENTS = {
    "camera/" + GOPRO[0]: GOPRO[:1], "camera/" + P2[0]: P2[:1], "street_000[1-2].dng": FRAMES[:2],
    "DJI_*.MP4": DRONE, "C0002S03.MP4": [*SONY, SONY_PROXY], "A001_C001_0101AB": RED,
    "camera/A/raw/street_%04d.dng": FRAMES, "camera/B/C0001": TWINS[1:], "A/0001AB": P2,
}
ABSENT = ["GH030007.MP4", "GX010007.MP4", "street_0009.dng", "DJI_0009.DNG", "door_new.mov",
          "door_01.mov", "door.wav", "C0009_Proxy.mov"]


def run(*arguments, home="home", check=False):
    return subprocess.run([SAFELIGHT, "--home", home, *arguments], input=b"", capture_output=True,
                          check=check, start_new_session=True, env={"LC_ALL": "C.UTF-8"})


def set_up():
    """Each file contains its own path, so that its copy shows where it came from."""
    for path in map(pathlib.Path, sum([*CLIPS.values(), *ARGUMENTS.values()], [])):
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(bytes(path))
    for keeper in "123":
        os.mkdir(keeper)
    run("init", "film", "--no-passphrase", "--need=1", "--locker=camera",
        *(f"--keeper=k{n}={os.getcwd()}/{n},device={n}" for n in "123"), check=True)
    run("home", "abroad", "--out=spare-key", "--new-no-passphrase", check=True)
    for roll in "AB":
        run("offload", roll, "--to=camera", "--roll", roll, check=True)
    run("person", "new", "--name=Ed", "--out=ed.card", "--no-passphrase", home="ed", check=True)


def listed(name):
    lines = map(json.loads, run("ls", "--json", name).stdout.splitlines())
    return sorted(entry["path"].removeprefix("camera/") for line in lines
                  for entry in line["entries"])


def restored(*arguments):
    shutil.rmtree("out", ignore_errors=True)
    code = run("restore", *arguments, "out").returncode
    return code, sorted(path.read_bytes().decode() for path in pathlib.Path("out").rglob("*")
                        if path.is_file())


def handed_over(*arguments):
    pathlib.Path("out.age").unlink(missing_ok=True)
    code = run("hand-over", *arguments, "--to=ed.card", "--out=out.age").returncode
    if not os.path.exists("out.age"):
        return code, []
    plain = run("decrypt", "-i", "ed/identity.txt", "out.age", home="ed", check=True).stdout
    if len(plain) < tarfile.BLOCKSIZE:
        return code, [plain.decode()]
    with tarfile.open(fileobj=io.BytesIO(plain), encoding="utf-8") as tar:
        return code, sorted(one.name if tar.extractfile(one).read() == one.name.encode()
                            else "misplaced" for one in tar if one.isfile())


def cut(text):
    pathlib.Path("cut").write_bytes(text.encode())
    return "--used-in=cut"


def edl(*names):
    times = "00:00:00:00 00:00:01:00 01:00:00:00 01:00:01:00"
    return cut("".join(f"{n:03}  AX V     C        {times}\n* FROM CLIP NAME: {name}\n"
                       for n, name in enumerate(names, 1)))


def results():
    for name, paths in {**CLIPS, **ARGUMENTS}.items():
        copies = [one.replace("/", "-proxies/", 1) for one in paths
                  if one.lower().endswith(".wav") and not name.startswith("camera/A/")]
        yield f"ls__finds {name}", listed(name), sorted(paths + copies)
        yield f"restore__finds {name}", restored(name), (0, sorted(paths))
    for name, paths in CLIPS.items():
        yield f"edl__finds {name}", restored(edl(name)), (0, sorted(paths))
        yield f"scanner__finds {name}", restored(cut(json.dumps([name]))), (0, sorted(paths))
    yield ("scanner__decodes_xml_and_urls", restored(cut("<a b='Caf&#xE9;%C2%A0nigh&#116;.mov'/>")),
           (0, ["A/Caf\u00e9 night.mov"]))
    for name in ABSENT:
        yield f"restore__takes_no_other_clip_for {name}", restored(name), (3, [])
    for name, paths in {**ARGUMENTS, "C0001": TWINS, "C0002.NEW.01": SONY}.items():
        yield f"hand_over__finds {name}", handed_over(name), (0, sorted(paths))
    yield "hand_over__takes_several_names", handed_over("0001AB", "C0001"), (0, sorted(P2 + TWINS))
    notes = run("restore", "C0001", "door.mov", "out", "--dry-run").stderr
    yield "two_cards__are_reported_among_other_names", notes.count(b"several rolls"), 1
    yield "hand_over__of_a_cut", handed_over(edl("0001AB.MXF")), (0, sorted(P2))
    yield "hand_over__of_absent_clips_writes_nothing", handed_over(edl("C0009.MP4")), (3, [])
    partly = ["camera", edl("C0001.MP4", "C0009.MP4", "GH010007.MP4")]
    yield "hand_over__writes_the_rest_of_a_cut", handed_over(*partly), (3, sorted(GOPRO + TWINS))
    have = json.loads(run("hand-over", *partly, "--json", "--to=ed.card", "--out=2.age").stdout)
    want = json.loads(run("restore", *partly, "--json", "out2").stdout)
    yield "hand_over__reports_as_restore", (have["media"], have["out"]), (want["media"], "2.age")


with tempfile.TemporaryDirectory(dir="/var/tmp") as work:
    os.chdir(work)
    set_up()
    cases = list(results())
for number, (name, have, want) in enumerate(cases, 1):
    title = ascii(name)[1:-1].replace("#", "N")
    print(f"{'ok' if have == want else f'# {have!a}{chr(10)}not ok'} {number} - {title}")
print(f"1..{len(cases)}")
sys.exit(any(have != want for _, have, want in cases))
