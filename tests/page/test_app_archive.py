#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""An old disk and a project in the Footage of app.html: their folders and documents appear, a
search finds them, and one folder or some ticked files are saved. Prints TAP.

usage: test_app_archive.py [CASE...]     with SAFELIGHT and SL_SOURCE; it needs ffmpeg
"""
from __future__ import annotations

import datetime
import json
import os
import pathlib
import shutil
import sys
import tempfile

import app
from app_film import (Production, dismiss, files_in, open_footage, plays, result, save_to, search,
                      tile)
from app_screens import AppUser, run_cases
from window import axe_finds_nothing_on_any_screen, every_screen_fits_and_speaks_every_language

MOTHER = "2019/Interview Mother"
SONY = ["PRIVATE/M4ROOT/CLIP/C0001.MP4", "PRIVATE/M4ROOT/CLIP/C0001M01.XML",
        "PRIVATE/M4ROOT/SUB/C0001S03.MP4", "PRIVATE/M4ROOT/THMBNL/C0001T01.JPG",
        "AVF_INFO/AVIN0001.INP", "DCIM/100MSDCF/DSC00001.JPG"]
# For each folder: its one clip, and then the camera's proxy of it.
PROXY_PAIRS = {
    "GoPro": ["DCIM/100GOPRO/GX010001.MP4", "DCIM/100GOPRO/GL010001.LRV"],
    "Insta": ["DCIM/Camera01/VID_20240102_101112_00_001.insv",
              "DCIM/Camera01/LRV_20240102_101112_11_001.insv"],
    "Canon": ["XFVC/REEL_0001/A_0001C001X240102_101112AB_CANON.MXF",
              "XFVC/REEL_0001/A_0001C001H240102_101112AB_CANON_Proxy.MP4"],
    "Premiere": ["Walk.mov", "Proxies/Walk_Proxy.mov"]}


class Archive(Production):
    """An old disk, a card, a project, and an interview whose cameras use the same names."""

    def __init__(self, top: pathlib.Path) -> None:
        super().__init__(top)
        self.dated([f"old/{MOTHER}/{name}" for name in
                    ("C0001.MP4", "C0002.MP4", "Consent [signed].pdf", "Sound/T1.WAV")], 2019, 5, 7)
        self.dated([f"old/Copy/{MOTHER}/C0001.MP4"], 2019, 5, 17)
        self.dated([f"old/2025/HARBOUR/C{n:04}.MP4" for n in range(1, 41)], 2025, 12, 7)
        self.dated([f"old/Cards/{card}/{name}" for card in ("A001", "A002") for name in SONY],
                   2020, 1, 1)
        self.dated([f"old/Cards/{card}/{name}" for card, names in PROXY_PAIRS.items()
                    for name in names], 2020, 1, 1)
        self.dated([f"old/Sky/IMG_{n:04}.JPG" for n in range(1, 61)], 2021, 3, 1, step=10)
        self.dated(["old/Sky/IMG_0061.JPG"], 2021, 3, 2)
        for n in range(60):  # Photographs come at uneven times.
            self.dated([f"old/Photos/IMG_{n:04}.JPG"], 2022, 1, 1, second=n * 200 + n % 3 * 70)
        self.dated([f"old/Photos/Copied/IMG_{n:04}.JPG" for n in range(60)], 2022, 1, 2)
        self.dated([f"tapes/{name}" for name in (
            "20190507_FATHER/20190507_1.MP4", "TAPE001/C0001.MP4", "Export/Film.mp4",
            "Export/Sub/Film.mp4", "Take/ZOOM0001/ZOOM0001_Tr1.WAV", "Take/SCRIPT/Script.pdf")],
            2023, 1, 1)
        self.dated([f"card/{name}" for name in SONY], 2026, 2, 3)
        self.dated([f"office/{name}" for name in
                    ("Script.docx", "Poster.jpg", "Releases/Consent.pdf", ".DS_Store")], 2026, 2, 4)
        for path, width in (("Talk/C0001.MOV", 160), ("Talk/Cam B/C0001.MOV", 320)):
            self.shoot("talk/" + path, width, "-c:v", "prores")
        self.put("talk/Other/C0002.MXF", b"no picture")
        self.shoot("small/Talk/Proxy/C0001.MOV", 96)
        self.shoot("small/Talk/Cam B/Proxy/C0001.MOV", 192)
        self.shoot("talk/Gone/Proxy/C0002.MP4", 64)
        for folder, roll in (("old", "OLD1"), ("card", "A007"), ("office", "Office"),
                             ("tapes", "Tapes"), ("talk", "Talks"), ("small", "Talks-proxies")):
            self.offload(folder, roll)

    def dated(self, paths, *day, step=0, second=0) -> None:
        """Files that were recorded on that day."""
        noon = datetime.datetime(*day, 12).timestamp() + second
        for n, path in enumerate(paths):
            os.utime(self.put(path, os.urandom(200)), (noon + n * step,) * 2)


def titles(user: AppUser, does: str = "clip") -> list[str]:
    """Of the files or folders that are drawn."""
    return user.run(f"[...document.querySelectorAll('[data-does={does}]')].map((one) => one.title)")


def enter(user: AppUser, roll: str, *folders: str) -> None:
    """From anywhere in the library."""
    search(user, roll)
    for name in folders:
        user.click(f'[data-does=folder][title="{name}"]')


def tick(user: AppUser, name: str) -> None:
    user.click(f"[data-does=tick][aria-label={json.dumps(name)}]")


def an_interview_is_found_by_its_folder_and_saved_alone(user: AppUser, film: Archive) -> None:
    """Another folder's path ends in the same two names."""
    open_footage(user, film)
    enter(user, "old1")
    assert titles(user, "folder") == ["2019", "2025", "Cards", "Copy", "Photos", "Sky"]
    assert titles(user) == []
    user.look("archive")
    assert search(user, "mother") == 2 and titles(user, "folder") == ["Interview Mother"] * 2
    user.click("folder")
    assert titles(user) == ["C0001.MP4", "C0002.MP4", "Consent [signed].pdf", "T1.WAV"]
    user.look("archive-folder")
    user.click("save-folder")
    save_to(user, out := film.folder("mother"))
    assert result(user) == "saved", user.text()
    assert files_in(out) == {f"OLD1/{MOTHER}/{path}": content
                             for path, content in files_in(film.top / "old" / MOTHER).items()}
    dismiss(user)


def a_search_finds_paths_and_dates(user: AppUser, film: Archive) -> None:
    """As people type them, also in the solar calendar."""
    for text, count in (
            ("A007 C0001.MP4", 1), ("a007/c0001.mp4", 1), ("mother c0002", 1), ("harbour 0040", 1),
            ("7/12/2025", 40), ("07.12.2025", 40), ("12/7/25", 40), ("2025-12", 40),
            ("2025-12-07", 40), ("12/2025", 40), ("December 2025", 40), ("dec 7th, 2025", 40),
            ("۱۴۰۴/۹/۱۶", 40), ("2025-11", 0), ("8/12/2025", 0), ("7 May", 4), ("17 may", 1),
            ("mother 17 may", 1), ("c0001 2019-05-07", 1), ("2021-03-01", 1), ("sky 0030", 1),
            ("script.docx", 1), ("A007 mother", 0)):
        assert search(user, text) == count, (text, titles(user))


def a_card_opens_as_clips_and_a_project_as_files(user: AppUser, film: Archive) -> None:
    """A camera's proxy is no clip, in whichever folder its card is."""
    enter(user, "A007")
    assert titles(user) == ["DSC00001.JPG", "C0001.MP4"] and titles(user, "folder") == []
    enter(user, "Office")
    assert titles(user) == ["Poster.jpg", "Script.docx", "Consent.pdf"]
    user.click(tile("Script.docx"))
    user.look("archive-document")
    user.size(1366, 1600)
    enter(user, "Tapes")
    assert user.run("[...document.querySelectorAll('.folder-path')].map((h) => h.textContent)") == [
        "Tapes" + path for path in ("20190507_FATHER", "Export", "ExportSub", "Take", "TakeSCRIPT",
                                    "TAPE001")]
    enter(user, "OLD1", "Cards")
    assert sorted(titles(user)) == sorted(["DSC00001.JPG", "C0001.MP4"] * 2 + [
        clip.split("/")[-1] for clip, _ in PROXY_PAIRS.values()]), titles(user)
    user.click("all-files")
    for name in ("A001", "PRIVATE", "M4ROOT", "SUB"):
        user.click(f'[data-does=folder][title="{name}"]')
    assert titles(user) == ["C0001S03.MP4"]
    user.click("all-files")


def a_clip_plays_only_its_own_proxy(user: AppUser, film: Archive) -> None:
    """Neither the other camera's, nor one whose original is gone."""
    for text, width in (("cam b c0001", 192), ("talks c0001", 96)):
        search(user, text)
        user.click(tile("C0001.MOV"))
        plays(user, width)
        user.has("#proxy")
    search(user, "talks c0002")
    user.click(tile("C0002.MXF"))
    user.has("#unplayed")


def a_timelapse_is_one_tile_and_ticked_files_are_saved(user: AppUser, film: Archive) -> None:
    """From two rolls. The photograph after the timelapse stays out."""
    old = {"OLD1/" + path: content for path, content in files_in(film.top / "old").items()}
    assert search(user, "photos img") == 120
    enter(user, "OLD1", "Sky")
    assert titles(user) == ["IMG_0001.JPG", "IMG_0061.JPG"]
    tick(user, "IMG_0001.JPG")
    search(user, "consent")
    tick(user, "Consent [signed].pdf")
    wanted = {path: content for path, content in old.items()
              if "[" in path or "Sky" in path and "0061" not in path}
    user.look("archive-ticked")
    user.click("save-ticked")
    save_to(user, out := film.folder("ticked"))
    assert result(user) == "saved" and files_in(out) == wanted, user.text()
    dismiss(user)
    assert user.count("#ticked") == 0
    for name in ("Consent [signed].pdf", "Consent.pdf"):
        tick(user, name)
    user.click("save-ticked")
    save_to(user, out)
    assert result(user) == "saved", user.text()
    assert set(files_in(out)) == {*wanted, "Office/Releases/Consent.pdf"}
    dismiss(user)


def main() -> int:
    """In this order: each case begins where the one before has ended."""
    if why := app.missing() or ("" if shutil.which("ffmpeg") else "no ffmpeg is here"):
        print(f"1..0 # SKIP {why}")
        return 0
    with tempfile.TemporaryDirectory() as top, AppUser() as user:
        cases = [
            an_interview_is_found_by_its_folder_and_saved_alone, a_search_finds_paths_and_dates,
            a_card_opens_as_clips_and_a_project_as_files, a_clip_plays_only_its_own_proxy,
            a_timelapse_is_one_tile_and_ticked_files_are_saved,
            every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen]
        return run_cases("app", cases, user, Archive(pathlib.Path(top)),
                         short=cases[:3] + cases[-2:])


if __name__ == "__main__":
    sys.exit(main())
