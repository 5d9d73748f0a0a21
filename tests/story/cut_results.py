#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every clip of a cut is restored, or named as missing. Prints TAP.

usage: cut_results.py SAFELIGHT        SL_SEED chooses other random cuts
"""
import hashlib
import json
import os
import pathlib
import random
import shutil
import subprocess
import sys
import tempfile
import traceback
import unicodedata

from cut_files import WRITERS, event, fcp7, fcpxml, mlt, movie, mxf, otio, wave

PROGRAM = os.path.abspath(sys.argv[1])
SEED = int(os.environ.get("SL_SEED", "1"))
OUT = pathlib.Path("out")
ROLLS = {
    "A001": ["CLIP/C0001.MP4", "CLIP/C0002.MP4", "CLIP/C0003.THM", "CLIP/C0004.WAV",
             "CLIP/Proxy/C0005.MP4", "THMBNL/C0006.JPG"],
    "A002": ["DCIM/C0002.MP4"],
    "A101": ["CLIP/C0500.MP4", "dawn_000001.dpx", "dawn_000002.dpx", ".Trashes/501/C0900.MP4"],
    "red": ["R001_C001_0101AB_001.R3D", "R001_C001_0101AB_002.R3D", "R001_C002_0101AB_001.R3D"],
    "P001": ["DCIM/202405__/IMG_0102.MOV", "DCIM/100CANON/MVI_0007.MOV", "Cam A/door.mov",
             "M4ROOT/CLIP/C0100.MP4", "M4ROOT/SUB/C0100S03.MP4", "DCIM/100GOPRO/GH010007.MP4",
             "DCIM/100GOPRO/GH020007.MP4", "A021C001_260514_R1AB.mov", "D850/Old town 2.mov"],
    "P001-proxies": ["DCIM/100CANON/Proxy/MVI_0007.mp4"],
    "SR001": ["12AT01.WAV", "14-2.WAV"],
    "extra": ["S-T001_Tr1.WAV", "S-T001_Tr2.WAV", "wall.jpg", "gate 2.mov", "gate (2).mov"],
    "recorder": ["SR002/20T01.WAV", "ZOOM0001_LR.WAV", "ZOOM0001_Tr1.WAV"],
}
HOUR = 3600
TIMED = {
    "T001": {"C0001.MP4": movie(9 * HOUR * 25), "C0002.MP4": movie(9 * HOUR * 25, 60),
             "C0003.MP4": b"no timecode", "C0004.MXF": mxf(9 * HOUR * 25),
             "C0005.MP4": movie(107892 * 20, rate=30, drops=True), "T01.WAV": wave(9 * HOUR),
             "C0006.MP4": movie(20 * HOUR * 24, rate=24), "C0007.MP4": movie(9 * HOUR * 25, 60),
             "CLPR/EX0001_01/EX0001_01.MP4": b"1", "GX010001.MP4": movie(9 * HOUR * 25),
             "GX010002.MP4": b"1", "GX020003.MP4": b"2", "bm.braw": b"odd"},
    "T002": {"C0001.MP4": movie(11 * HOUR * 25, sony=True),
             "C0002.MP4": movie((9 * HOUR + 30) * 25),
             "C0003.MP4": movie(11 * HOUR * 25), "C0004.MXF": mxf(11 * HOUR * 25),
             "C0005.MP4": movie(107892 * 20 - 1800, rate=30, drops=True),
             "C0006.MP4": movie((20 * HOUR + 30) * 24, rate=24), "C0007.MP4": movie(0, 60),
             "T01.WAV": wave(11 * HOUR), "CLPR/EX0001_02/EX0001_02.MP4": b"2",
             "GX020001.MP4": movie((9 * HOUR + 10) * 25), "GX010002.MP4": b"other",
             "GX020002.MP4": b"2", "bm.braw2": b"even"},
    "T003": {"C0001.MP4": movie((24 * HOUR - 10) * 25, 60), "C0003.MP4": movie(15 * HOUR * 25),
             "CLPR/EX0001_03/EX0001_03.MP4": b"3", "GX010001.MP4": movie(15 * HOUR * 25)},
}
CARD = "PRIVATE/M4ROOT/CLIP"
OLD = f"2019/Protest/A002/{CARD}"
HALF_SPACE = "مصاحبه\u200cی مادر"
ARCHIVE = {
    "A002": {f"{CARD}/C0001.MP4": movie(9 * HOUR * 25), f"{CARD}/C0002.MP4": b"new",
             f"{CARD}/C0003.MP4": b"copied"},
    "Ana": {"C0002.MP4": b"ana", "x.mov": b"x"},
    "OLD1": {f"{OLD}/C0001.MP4": movie(11 * HOUR * 25), f"{OLD}/C0002.MP4": b"old",
             f"2019/Protest/A001/{CARD}/C0001.MP4": movie(15 * HOUR * 25),
             f"edit/A002/{CARD}/C0003.MP4": b"copied", "Footage/Video/x.mov": b"generic",
             "2019/Mother/v.mov": b"mother",
             "Night/y.mov": b"night", "2019/Omid/y.mov": b"omid", "same/z.mov": b"z1",
             f"{HALF_SPACE}/w.mov": b"w1", "Why: not?/w.mov": b"w2", "Other/w.mov": b"w3",
             f"{HALF_SPACE}.mov": b"half", "Take 1: door?.mov": b"take", "aux.mov": b"aux"},
    "OLD2": {"same/z.mov": b"z2"},
}
TIMES = "01:00:00:00 01:00:04:00 00:00:00:00 00:00:04:00"
CAMERA_CLIP = "A021C001_260514_R1AB"


def run(*arguments: str) -> subprocess.CompletedProcess:
    return subprocess.run([PROGRAM, "--home", "home", *arguments], capture_output=True,
                          encoding="utf-8", env={**os.environ, "LC_ALL": "C.UTF-8", "LANGUAGE": ""},
                          stdin=subprocess.DEVNULL, check=False)


def put(path: str, text: str) -> None:
    pathlib.Path(path).parent.mkdir(parents=True, exist_ok=True)
    pathlib.Path(path).write_text(text, "utf-8")


def offload(locker: str, roll: str, files: list[str]) -> None:
    """Each file contains its own path."""
    for file in files:
        put(f"cards/{roll}/{file}", f"{roll}/{file}")
    done = run("offload", f"cards/{roll}", "--to", locker, "--roll", roll)
    assert done.returncode in (0, 7), done.stderr


def restore(cut: str, *options: str, locker: str = "camera") -> dict:
    shutil.rmtree(OUT, ignore_errors=True)
    put("cut", cut)
    done = run("restore", locker, "out", "--json", "--used-in", "cut", *options)
    answer = json.loads(done.stdout)
    assert answer["exit"] == done.returncode
    return {**answer, "stderr": done.stderr}


def restored() -> set[str]:
    return {path.read_text("utf-8") for path in OUT.rglob("*") if path.is_file()}


def expect(cut: str, code: int, reasons: list[str], files: int, *options: str) -> None:
    answer = restore(cut, *options)
    found = answer["exit"], [one["reason_kind"] for one in answer["media"]], len(restored())
    assert found == (code, reasons, files), (cut, found)


def random_clip(rng: random.Random, camera: int, roll: str, n: int) -> tuple[list[str], list[str]]:
    """The files that must be restored, the main one first, and those that must not."""
    parts = range(1, rng.randint(2, 4))
    red = f"{roll}_C{n:03}_0101AB"
    return [
        ([f"PRIVATE/M4ROOT/CLIP/C{n:04}.MP4"], [f"PRIVATE/M4ROOT/SUB/C{n:04}S03.MP4"]),
        ([f"DCIM/100GOPRO/GX{part:02}{n:04}.MP4" for part in parts],
         [f"DCIM/100GOPRO/GL01{n:04}.LRV"]),
        ([f"CONTENTS/VIDEO/{n:04}AB.MXF", f"CONTENTS/CLIP/{n:04}AB.XML",
          *(f"CONTENTS/AUDIO/{n:04}AB{part - 1:02}.MXF" for part in parts)], []),
        ([f"{red}.RDC/{red}_{part:03}.R3D" for part in parts], []),
        ([f"shot{n}/shot{n}_{part:06}.dpx" for part in parts], []),
        ([f"{rng.choice(['été & nuit', 'خانه'])} {n}.mov"], []),
        ([f"T{n:03}.WAV"], []),
    ][camera]


def random_cuts_lose_no_clip() -> None:
    rng = random.Random(SEED)
    clips: dict[str, set[str]] = {}  # by the path in the cut; empty if it is not stored
    for roll in "K001", "K002", "L001", "M001":
        files = []
        for camera in rng.sample(range(7), 5):
            for n in range(1, 5):
                own, proxies = random_clip(rng, camera, roll, n)
                stored = roll != "M001" and rng.random() < 0.8
                files += own + proxies if stored else []
                path = f"/cut/{roll}/{rng.choice([own[0], *proxies])}"
                path = path.replace("000001.dpx", "[000001-000003].dpx")
                path = unicodedata.normalize(rng.choice(["NFC", "NFD"]), path)
                if stored or not path.endswith(".WAV"):
                    clips[path] = {f"{roll}/{file}" for file in own if stored}
        if files:
            offload("random", roll, files)
    clips["/cut/music/song.WAV"] = set()
    for name, write in list(WRITERS.items()) * 6:
        paths = rng.choices(list(clips), k=rng.choice([2, 10, 60]))
        answer = restore(write(paths), locker="random")
        assert answer["cuts"][0]["format"] == name
        found = sorted((one["name"], one["result"]) for one in answer["media"])
        wanted = sorted((path.split("/")[-1], "restored" if clips[path] else "missing")
                        for path in set(paths))
        assert found == wanted, (name, set(found) ^ set(wanted), len(found), len(wanted))
        assert restored() == set().union(*(clips[path] for path in paths)), name
        lacks_video = any(not clips[path] and not path.endswith(".WAV") for path in paths)
        assert answer["exit"] == (3 if lacks_video else 0)


def two_cards_with_one_name_lose_nothing() -> None:
    expect(fcp7(["/x/A001/C0001.MP4", "/x/B001/C0001.MP4"]), 3, ["", "other-card"], 1)
    expect(fcp7(["/monday/C0001.MP4", "/tuesday/C0001.MP4"]), 0, ["shared", "shared"], 1)
    expect(fcp7(["/x/A001/C0002.MP4", "/x/later/C0002.MP4"]), 0, ["", "several"], 2)
    expect(fcp7(["/x/DCIM/C0002.MP4"]), 0, ["several"], 2)
    for folder in "ONE", "TWO":
        offload("camera", "N001", [f"{folder}/C0777.MP4"])
        shutil.rmtree("cards/N001")
    expect(fcp7(["/x/N001~2/C0777.MP4"]), 0, ["several"], 2)


def expect_rolls(cut: str, reason: str, rolls: str) -> None:
    """`rolls` has the last digit of the roll of each restored file."""
    answer = restore(cut, locker="timed")
    found = "".join(sorted(path.parts[1][-1] for path in OUT.rglob("*") if path.is_file()))
    assert (answer["exit"], [one["reason_kind"] for one in answer["media"]], found) == (
        0, [reason], rolls), (cut, answer["media"], found)


def timecode_breaks_a_tie() -> None:
    for name, starts, reason, rolls in (
            ("C0001.MP4", ["11:00:05:00"], "", "2"),
            ("C0001.MP4", ["09:00:00:00", "11:00:09:00"], "", "12"),
            ("C0001.MP4", ["00:00:30:00"], "", "3"),  # after midnight
            ("C0001.MP4", ["09:00:00:00", "13:00:00:00"], "several", "123"),  # one fits nothing
            ("C0002.MP4", ["09:00:35:00"], "several", "12"),
            ("C0003.MP4", ["11:00:05:00"], "several", "12"),
            ("C0004.MXF", ["11:00:05:00"], "", "2"),
            ("C0005.MP4", ["20:00:05;00"], "", "1"),
            ("C0007.MP4", ["00:00:05:00"], "several", "12"),  # perhaps counted from zero
            ("T01.WAV", ["09:00:05:00"], "", "1")):
        expect_rolls("".join(event(n, "AX", name, start) for n, start in enumerate(starts, 1)),
                     reason, rolls)
    dissolve = (event(1, "AX", "", "09:00:05:00")
                + event(1, "AX", "C0001.MP4", "11:00:05:00").replace(" C  ", " D 010"))
    expect_rolls(dissolve + "* TO CLIP NAME: C0001.MP4\n", "", "12")
    expect_rolls(dissolve, "several", "123")


def every_format_gives_its_timecode() -> None:
    paths = ["/library/C0006.MP4"]
    start = {"start_time": {"value": 20 * HOUR * 24, "rate": 24000 / 1001}}
    for cut in (
            fcp7(paths).replace("</file>",
                                "<timecode><string>20:00:00:00</string></timecode></file>"),
            fcpxml(paths).replace("<asset ", f'<asset start="{20 * HOUR * 24 * 1001}/24000s" '),
            otio(paths).replace('"target_url',
                                f'"available_range": {json.dumps(start)}, "target_url'),
            otio(paths).replace('"name', f'"source_range": {json.dumps(start)}, "name'),
            mlt(paths).replace("</producer>", '<property name="meta.attr.0.stream.timecode.markup">'
                               "20:00:00:00</property></producer>")):
        expect_rolls(cut, "", "1")


def a_take_comes_from_all_of_its_cards() -> None:
    expect_rolls(fcp7(["/T001/CLPR/EX0001_01/EX0001_01.MP4"]), "", "123")
    expect_rolls(fcp7(["/T003/CLPR/EX0001_03/EX0001_03.MP4"]), "", "123")
    expect_rolls(fcp7(["/T001/bm.braw"]), "", "12")
    expect_rolls(fcp7(["/T001/GX010002.MP4"]), "", "1")
    expect_rolls(fcp7(["/T002/GX020001.MP4"]), "several", "123")
    expect_rolls(event(1, "AX", "GX010001.MP4", "09:00:05:00"), "", "12")
    expect_rolls(fcp7(["/T001/GX020003.MP4"]), "part-missing", "1")
    offload("timed", "T004-proxies", ["CLPR/EX0001_04/Proxy/EX0001_04.mp4"])
    answer = restore(fcp7(["/T001/CLPR/EX0001_01/EX0001_01.MP4"]), locker="timed")
    assert (answer["exit"], answer["media"][0]["reason_kind"]) == (4, "not-uploaded"), answer


def expect_archived(cut: str, reason: str, *contents: bytes) -> None:
    answer = restore(cut, locker="archive")
    found = sorted(path.read_bytes() for path in OUT.rglob("*") if path.is_file())
    assert (answer["exit"], [one["reason_kind"] for one in answer["media"]], found) == (
        0, [reason], sorted(contents)), (cut, answer["media"])


def a_folder_counts_like_a_roll() -> None:
    for write in fcp7, fcpxml, otio, mlt:
        expect_archived(write([f"/Volumes/Grey disk/{OLD}/C0002.MP4"]), "", b"old")
    for path, reason, *contents in (
            (f"/edit/OLD1/{OLD}/C0002.MP4", "", b"old"),
            (f"E:/{OLD}/C0002.MP4".replace("/", "\\"), "", b"old"),
            (f"/Users/Ana/{OLD}/C0002.MP4", "several", b"old", b"ana"),
            (f"/x/A002/{CARD}/C0002.MP4", "several", b"old", b"new"),
            (f"/x/A002/{CARD}/C0003.MP4", "", b"copied"),
            ("/Users/Ana/Footage/Video/x.mov", "several", b"generic", b"x"),
            ("/Users/Omid/2019/Night/y.mov", "several", b"night", b"omid"),
            (f"/Volumes/Protest/edit/A002/{CARD}/C0002.MP4", "several", b"old", b"new"),
            ("/Grey/2019/Father/v.mov", "similar", b"mother"),
            ("/Grey/Night/v.mov", "similar", b"mother"),
            ("/Grey/2019/Mother/v.mov", "", b"mother"), ("/Grey/Sorted/v.mov", "", b"mother"),
            ("/Grey/same/z.mov", "several", b"z1", b"z2"),
            ("/OLD2/same/z.mov", "", b"z2")):
        expect_archived(mlt([path]), reason, *contents)
    expect_archived(event(1, "A002", "C0002.MP4"), "several", b"old", b"new")
    restore(event(1, "A002"), locker="archive")
    assert (OUT / "OLD1" / OLD / "C0002.MP4").exists() and (OUT / "A002" / CARD).exists()


def a_timecode_can_contradict_the_path() -> None:
    new, old, first = (movie(hour * HOUR * 25) for hour in (9, 11, 15))
    for folder, hour, reason, *contents in (
            (OLD, 11, "", old), (OLD, 9, "several", old, new), (OLD, 15, "several", old, first),
            (OLD, 20, "similar", old), (f"A002/{CARD}", 11, "", old), (f"A002/{CARD}", 9, "", new),
            (f"2019/Protest/A001/{CARD}", 9, "several", first, new)):
        start = f"<timecode><string>{hour:02}:00:00:00</string></timecode></file>"
        expect_archived(fcp7([f"/x/{folder}/C0001.MP4"]).replace("</file>", start), reason,
                        *contents)
    expect_archived(event(1, "A002", "C0001.MP4", "11:00:05:00"), "", old)


def mark(name: str) -> str:
    return "~" + hashlib.sha256(name.encode()).hexdigest()[:16]


def a_name_that_a_restore_changed_is_found() -> None:
    """The marks are computed here, because files that earlier releases saved have them."""
    take, hair_space = "Take 1_ door_" + mark("Take 1: door?.mov"), "مصاحبه\u200aی مادر"
    for path, content in (
            (f"{hair_space}.mov", b"half"), (f"{hair_space}/w.mov", b"w1"),
            (f"مصاحبه_ی مادر{mark(HALF_SPACE + '.mov')}.mov", b"half"),
            ("Take 1 door.mov", b"take"), (f"{take}.mov", b"take"), (f"{take}_Proxy.mp4", b"take"),
            ("Why not/w.mov", b"w2"), (f"Why_ not_{mark('Why: not?')}/w.mov", b"w2"),
            (f"aux{mark('aux.mov')}.mov", b"aux"), (f"OLD2{mark('OLD2')}/same/z.mov", b"z2")):
        expect_archived(fcp7([f"/x/{path}"]), "", content)
    expect_archived(event(1, "AX", take), "", b"take")
    expect_archived(f"{take}.mov\n", "", b"take")
    assert restore(fcp7([f"/x/aux{mark('other')}.mov"]), locker="archive")["exit"] == 3


def another_camera_folder_is_ambiguous() -> None:
    for write in WRITERS.values():
        expect(write(["/x/202605__/IMG_0102.MOV"]), 0, ["similar"], 1)
        expect(write(["/x/202405__/IMG_0102.MOV"]), 0, [""], 1)
    for path in ("/P001/DCIM/101CANON/MVI_0007.MOV", "/100APPLE/IMG_0102.MOV", "/Cam B/door.mov",
                 "/DCIM/Camera/IMG_0102.MOV", "/XDROOT/Clip/C0100.MXF",
                 "/DJI_002/MVI_0007.MOV", "/CLIPS002/C0100.MXF", "/101CANON 2/MVI_0007.MOV",
                 "/CamB/door.mov", "/Camera B/door.mov", "/B-Cam/door.mov", "/x/C0900.MP4"):
        expect(fcp7([path]), 0, ["similar"], 1)
    expect(fcp7(["/101CANON/MVI_0007.MOV"]), 0, ["similar"], 1, "--proxies")
    expect(fcp7(["/day 1/MVI_0007.MOV", "/DCIM/IMG_0102.MOV", "/x/door.mov"]), 0, [""] * 3, 3)
    expect(fcp7(["/100 Days/P001/MVI_0007.MOV", "/260514_A/C0100.MP4"]), 0, ["", ""], 2)
    for path in ("/A-Cam/door.mov", "/Cameras/door.mov", "/Camp/door.mov",
                 "/DJI_120fps/MVI_0007.MOV", "/100Years Film/MVI_0007.MOV"):
        expect(fcp7([path]), 0, [""], 1)
    expect(event(1, "P001", "Old town 2.mov"), 0, [""], 1)


def one_file_for_two_is_ambiguous() -> None:
    for write in WRITERS.values():
        expect(write(["/x/A001/C0001.MP4", "/x/A001/C0001.MXF"]), 0, ["shared"] * 2, 1)
        expect(write(["/x/A001/C0001.MP4", "/x/later/C0001.MP4"]), 0, ["shared"] * 2, 1)
    expect(fcp7(["/A001/C0001.MP4", "/C300/C0001.MP4"]), 3, ["shared", "unknown-card"], 1)
    expect(fcp7(["/A001/C0001.MP4", "/Proxies/C0001.mov"]), 0, ["", ""], 1)
    expect(fcp7(["/A001/C0001", "/later/C0001"]), 0, ["shared"] * 2, 1)
    expect(fcp7(["/A101/dawn_000001.dpx", "/later/dawn_000001.dpx"]), 0, ["shared"] * 2, 2)
    put("second", fcpxml(["/x/C0100.MOV"]))
    expect(fcp7(["/x/C0100.MP4"]), 0, ["shared"] * 2, 1, "--used-in=second", "--proxies")
    expect(WRITERS["mlt"](["C0001.MP4", "later/C0001.MP4"]), 0, ["shared"] * 2, 1)
    expect(fcp7(["/C300/C0001.MP4", "/x/C0001.MP4"]), 3, ["unknown-card", "shared"], 1)
    expect(fcp7(["/ZOOM0001_Tr1.WAV", "/ZOOM0001_Tr2.WAV"]), 0, ["", "similar"], 2)
    expect(fcp7(["/ZOOM0001_Tr1.WAV", "/ZOOM0001_LR.WAV", "/GH010007.mov", "/GH020007.mov",
                 "/C0100.MP4", "/C0100S03.MP4", "/Proxy/C0100.mov"]), 0, [""] * 7, 5)


def a_suffix_marks_another_file() -> None:
    pairs = [("C0001.MP4", "C0001 copy.MP4"), ("C0002.MP4", "C0002.MP4.new.01")]
    for write in WRITERS.values():
        expect(write([f"/x/A001/{name}" for pair in pairs for name in pair]), 0, ["shared"] * 4, 2)
    pairs = [("C0001 - Copy.MP4", "C0001 - Copy (2).MP4"), ("wall.jpg", "wall copy.jpg"),
             ("door_Proxy.mov", "door_Proxy_1.mov"), ("C0100S03.MP4", "C0100S03 copy.MP4"),
             ("C0500.MP4", "C0500 (fcp1)_Proxy.mov"), ("Old town 2.mov", "Old town (2).mov"),
             ("S-T001_Tr2.WAV", "S-T001_Tr2 copy.WAV"), ("IMG_0102.MOV", "IMG_0102.sub.01.MOV")]
    expect(fcp7([f"/x/{name}" for pair in pairs for name in pair]), 0, ["shared"] * 16, 9)
    suffixes = " (1)", " 2", "_1", "-1", "_01", " - Kopie", " копия", "のコピー"
    for extension in ".MOV", "":
        answer = restore("".join(event(n, "MVI_0007", f"MVI_0007{suffix}{extension}")
                                 for n, suffix in enumerate(("", *suffixes), 1)))
        doubts = [one for one in answer["media"] if one["result"] != "restored"]
        assert len(doubts) >= len(suffixes), answer["media"]
    expect(event(1, "MVI_0007", "Sara") + event(2, "MVI_0007_copy", "Omid"), 0, ["shared"] * 2, 1)
    expect("C0001.MP4\nC0001 copy.MP4\n", 0, ["shared"] * 3, 1)  # also the word C0001
    expect(fcp7(["/C0100.MP4", "/C0100 copy.MP4"]), 0, ["shared"] * 2, 1, "--proxies")


def one_file_with_a_suffix_raises_no_doubt() -> None:
    names = ["C0001 copy.MP4", "C0001 copy_Proxy.mov", "door.mov", "door_Proxy_1.mov",
             "S-T001_Tr1.WAV", "S-T001_Tr2 copy.WAV", "GH010007.MP4", "GH020007 copy.MP4",
             "gate 2.mov", "gate (2).mov"]
    expect(fcp7([f"/x/{name}" for name in names * 2]), 0, [""] * 10, 8)
    expect("".join(event(n, "AX", name) for n, name in enumerate(
        ["C0001", "C0001.MP4", "C0001.Sub.01", "C0001.MP4.Subclip 2"], 1)), 0, [""] * 4, 1)
    expect(avid("SR001", "A", "C0001.new.01", "C0001"), 0, ["whole-roll", ""], 3)
    expect("".join(event(n, CAMERA_CLIP, name) for n, name in enumerate(
        ["12A-3", "12A-3.new.02", "12A-3.new.01", "Sara copy"], 1)), 0, [""] * 4, 1)
    expect("C0001 copy 2.MP4\n", 0, [""] * 3, 1)


def a_folder_like_a_roll_withholds_nothing() -> None:
    for write in WRITERS.values():
        expect(write(["/x/C300/C0001.MP4"]), 3, ["unknown-card"], 1)
    cut = fcp7(["/E101/MVI_0007.MOV"])
    expect(cut, 3, ["unknown-card"], 1, "--proxies")
    answer = restore(cut, "--dry-run")
    assert (answer["error_kind"], answer["media"][0]["result"]) == ("clips-missing", "ambiguous")
    expect(fcp7(["/C300/C0002.MP4"]), 3, ["unknown-card"], 2)
    for folder in "E101", "C100":
        expect(fcp7([f"/{folder}/C0500.MP4"]), 3, ["unknown-card"], 1)
    for folder in "A102", "B101":
        expect(fcp7([f"/{folder}/C0500.MP4"]), 3, ["other-card"], 0)
    expect(fcp7(["/C300/A001/C0001.MP4"]), 0, [""], 1)
    expect(fcp7(["/C300/B047/C0001.MP4"]), 3, ["other-card"], 0)


def avid(reel: str, track: str, name: str, file: str = "") -> str:
    return (f"001  {reel} {track} C {TIMES}\n* FROM CLIP NAME:  {name}\n"
            + (f"* SOURCE FILE: {file}\n" if file else ""))


def an_odd_line_hides_no_clip() -> None:
    for start in ("002 GONE V 008", "002 GONE V", "002 GONE V X 010", "002 GONE C", "002 GONE",
                  "002A GONE V C", "GONE V C", "002 GONE cam C V 008"):
        answer = restore(f"[draft]\n{event(1, 'C0001')}{start} {TIMES}\n")
        missing = [one["name"][:4] for one in answer["media"] if one["result"] == "missing"]
        assert (answer["cuts"][0]["format"], answer["exit"], missing) == ("edl", 3, ["GONE"]), start


def a_plain_cut_has_no_incoming_clip() -> None:
    for name in "9-1A", "8-3", "gone.mov":
        expect(avid("A021C001", "V", f"9-1A\n* TO CLIP NAME:  {name}", CAMERA_CLIP), 0, [""], 1)


def the_reel_of_a_sound_track_is_followed() -> None:
    picture = avid("A021C001", "V", "12A-1", CAMERA_CLIP)
    for reel, reason, files in (("SR009", "not-stored", 1), ("SR001", "whole-roll", 3),
                                ("SR002", "whole-roll", 2), ("12AT01", "", 2)):
        expect(picture + avid(reel, "A2", "12A-1", CAMERA_CLIP), 0, ["", reason, ""], files)
        expect(avid(reel, "A", CAMERA_CLIP + ".MOV"), 0, [reason, ""], files)
    expect(picture + avid("S009", "A", "12A-1", CAMERA_CLIP), 0, ["", "not-stored", "similar"], 1)
    expect(avid("SR001", "A", "14-2", CAMERA_CLIP), 0, ["", ""], 2)
    expect(avid("SR001", "A", "12A-1") + avid("SR001", "A", "12A-2"), 0, ["whole-roll"], 2)
    expect(avid("SR001", "A", "12A-1", "C0100"), 0, ["whole-roll", ""], 3, "--proxies")
    expect(avid("SR001", "A", "gone.wav"), 0, ["not-stored"], 0)


def the_sound_of_a_camera_needs_no_sound_roll() -> None:
    expect(avid("A001", "A", "C0002.MP4") + avid("OLD_TOWN", "A", "Old town 2.mov"), 0, ["", ""], 2)
    expect(avid("TAPE", "V", "C0001.MP4") + avid("TAPE", "A", "door.mov"), 0, ["", ""], 2)
    expect(avid("B001", "A", "C0001.MP4"), 3, ["other-card"], 0)
    expect(avid("A002", "A", "C0009.MP4"), 3, ["not-stored"], 0)
    expect(avid("A001", "A", "C0100.MP4"), 3, ["other-card"], 0)
    expect(avid("A001", "A", "C0009"), 0, ["not-stored"], 0)


def reels_alone_are_resolved() -> None:
    expect(event(1, "R001C001") + event(2, "Z009"), 3, ["", "not-stored"], 2)
    expect(event(1, "R001_C00"), 0, ["several"], 3)
    expect(event(1, "A001"), 0, ["whole-roll"], 2)
    expect(event(1, "R001_C00", "R001_C009_0101AB"), 3, ["not-stored"], 0)


def a_sidecar_is_not_the_video() -> None:
    for extension in ".MP4", "":
        answer = restore("".join(event(n, "AX", f"C000{n}{extension}") for n in range(3, 7)))
        reasons = [one["reason_kind"] for one in answer["media"]]
        assert (answer["exit"], reasons) == (3, ["no-original"] * 4), answer["media"]


def a_file_that_fails_is_missing() -> None:
    expect(fcp7(["/A001/C0001.MP4", "/A001/C0002.MP4"]), 0, ["", ""], 2)
    put("out/A001/CLIP/C0002.MP4", "another file")
    answer = json.loads(run("restore", "camera", "out", "--used-in", "cut", "--json").stdout)
    assert answer["exit"] != 0
    assert [one["result"] for one in answer["media"]] == ["restored", "missing"]


def the_list_is_complete_in_every_mode() -> None:
    cut = fcp7(["/x/C0001.MP4", "/x/C0005.MP4"])
    expect(cut, 3, ["", "no-original"], 0, "--dry-run")
    expect(cut, 3, ["not-stored", ""], 1, "--proxies")
    for options in [], ["--proxies"]:
        assert len(restore(cut, *options, locker="empty")["media"]) == 2
    expect(fcp7(["/C0001.MP4", "/logo.png", "/song.wav"]), 0, ["", "not-stored", "not-stored"], 1)
    paths = [f"/{'long/' * 70}X{n:04}.MOV" for n in range(300)]
    expect(fcp7(paths), 3, ["not-stored"] * 300, 0)
    assert set(paths) <= set(run("restore", "camera", "out", "--used-in", "cut").stdout.split())


def each_cut_file_is_accounted_for() -> None:
    put("cut.fcpxmld/Info.fcpxml", fcpxml(["/A002/C0002.MP4"]))
    put("letter", "Dear Ana")
    answer = restore("use C0001.MP4", "--used-in", "letter", "--used-in", "cut.fcpxmld")
    assert [(one["format"], one["references"]) for one in answer["cuts"]] == [
        ("text", 1), ("text", 0), ("fcpxml", 1)]
    assert answer["error_kind"] == "cut-no-clips" and len(restored()) == 2
    assert answer["stderr"].count("can miss clips") == 2
    os.truncate("letter", 1 << 30)
    assert restore("C0001.MP4", "--used-in", "letter")["error_kind"] == "cut-too-large"


def a_bad_cut_is_refused_with_advice() -> None:
    for text in "", "PK\3\4", fcp7(["/C0001.MP4"])[:-20], "<a>" * 1000:
        put("bad", text)
        done = run("restore", "camera", "refused", "--used-in", "bad")
        assert done.returncode == 3, done  # as in earlier releases, for a cut without clips
        assert "\n  in the editing program, export" in done.stderr, done
        assert not os.path.exists("refused")


def main() -> int:
    cases = [random_cuts_lose_no_clip, two_cards_with_one_name_lose_nothing,
             timecode_breaks_a_tie, every_format_gives_its_timecode,
             a_take_comes_from_all_of_its_cards, a_folder_counts_like_a_roll,
             a_timecode_can_contradict_the_path, a_name_that_a_restore_changed_is_found,
             another_camera_folder_is_ambiguous, one_file_for_two_is_ambiguous,
             a_suffix_marks_another_file, one_file_with_a_suffix_raises_no_doubt,
             a_folder_like_a_roll_withholds_nothing, an_odd_line_hides_no_clip,
             a_plain_cut_has_no_incoming_clip, the_reel_of_a_sound_track_is_followed,
             the_sound_of_a_camera_needs_no_sound_roll,
             reels_alone_are_resolved, a_sidecar_is_not_the_video, a_file_that_fails_is_missing,
             the_list_is_complete_in_every_mode, each_cut_file_is_accounted_for,
             a_bad_cut_is_refused_with_advice]
    failed = 0
    print(f"1..{len(cases)}\n# SL_SEED={SEED}")
    with tempfile.TemporaryDirectory() as top:
        os.chdir(top)
        for keeper in "ab":
            os.mkdir(keeper)
        run("init", "night", "--no-passphrase", "--need=1", "--locker=camera", "--locker=random",
            "--locker=empty", "--locker=timed", "--locker=archive",
            *(f"--keeper={k}={top}/{k},device={k}" for k in "ab")
            ).check_returncode()
        run("home", "abroad", "--out=spare-key", "--new-no-passphrase").check_returncode()
        for roll, files in ROLLS.items():
            offload("camera", roll, files)
        for locker, rolls in ("timed", TIMED), ("archive", ARCHIVE):
            shutil.rmtree("cards")
            for roll, clips in rolls.items():
                for file, content in clips.items():
                    put(f"cards/{roll}/{file}", "")
                    pathlib.Path(f"cards/{roll}/{file}").write_bytes(content)
                offload(locker, roll, [])
        for number, case in enumerate(cases, 1):
            try:
                case()
                print(f"ok {number} - {case.__name__}")
            except (AssertionError, KeyError):
                failed = 1
                traceback.print_exc()
                print(f"not ok {number} - {case.__name__}")
    return failed


if __name__ == "__main__":
    sys.exit(main())
