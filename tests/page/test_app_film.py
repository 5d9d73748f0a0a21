#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Getting the film back in app.html: a real Chromium, from a file and offline, through the screens.
One browser does all cases, and the last but two searches its profile. Prints TAP.

usage: test_app_film.py [CASE...]     with SAFELIGHT and SL_SOURCE; it needs ffmpeg
"""
from __future__ import annotations

import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

import app
from app_film import (H264, HOLD, Production, begin_a_held_save, dismiss, files_in, open_footage,
                      plays, result, save_for_editing, save_to, search, show_footage, tile, token)
from app_screens import AppUser, run_cases
from laptop import until
from window import axe_finds_nothing_on_any_screen, every_screen_fits_and_speaks_every_language

PERSIAN, PERSIAN_ROLL = "می\u200cروم.MP4", "صحنه\u200cها"  # a handle cannot create these names
IDLE = "guard.touched -= 600001;"
NO_PICKER = "delete window.showDirectoryPicker; delete Window.prototype.showDirectoryPicker"


class Film(Production):
    """A roll with real clips, its proxy clips, and a roll of three packs."""

    def __init__(self, top: pathlib.Path) -> None:
        super().__init__(top)
        self.roll, self.clip, self.marker = token("A"), token("C") + "0043.MP4", token("M")
        clip = self.shoot(f"one/CLIP/{self.clip}", 320, *H264, "-r", "25",
                          "-timecode", "17:44:08:05")
        filler = self.marker.encode() * 450_000  # over 5 MB: Chromium pages out no smaller Blob
        box = (len(filler) + 8).to_bytes(4, "big") + b"free" + filler
        clip.write_bytes(clip.read_bytes() + box)
        self.shoot("one/CLIP/C0002.MOV", 320, "-c:v", "prores")
        self.put("one/CLIP/C0003.MXF", os.urandom(5000))
        self.shoot("one/STILL/P0001.JPG", 320, "-frames:v", "1")
        self.shoot("small/CLIP/Proxy/C0002.MP4", 160)
        for n in range(9):
            self.put(f"two/CLIP/B{n}.MXF", os.urandom(2_000_000))
        self.put(f"odd/{PERSIAN}", (top / "small/CLIP/Proxy/C0002.MP4").read_bytes())
        self.put("odd/plain.WAV", b"more sound")
        self.offload("one", self.roll)
        self.offload("small", self.roll + "-proxies")
        self.long_shards = self.offload("two", "B002")
        self.offload("odd", PERSIAN_ROLL)
        self.phrase = self.phrase_of()
        self.run("person", "words", "--way-back")

    def phrase_of(self, home: pathlib.Path | None = None) -> str:
        """The recovery phrase of a key folder."""
        return " ".join(one["word"] for one in self.run("person", "words", home=home)["words"])


def open_film(user: AppUser, film: Film, *disks: pathlib.Path) -> None:
    """In a page that was opened anew, unless it shows the film with these disks already."""
    if user.run("window.testDisks") == str(disks) and user.count("#at-footage"):
        return
    user.again()
    open_footage(user, film, *disks)
    user.run(f"window.testDisks = {json.dumps(str(disks))}")


def ask_for_phrase(user: AppUser, *disks: pathlib.Path) -> None:
    """From a new page to the field for the recovery phrase."""
    user.again()
    user.click("open-film")
    user.click("phrase")
    user.at("choose-keepers")
    user.choose_folders(*disks)
    user.click("continue")
    user.at("phrase")


def wrong_folders_and_passphrases_are_refused(user: AppUser, film: Film) -> None:
    """And then a keeper is found by its own folder, its parent, or its disk."""
    user.click("open-film")
    user.choose_folders(film.top / "one")
    user.has("#at-key .wrong")
    user.choose_folders(film.stick)
    user.answer("passphrase", passphrase="wrong")
    user.has("#at-passphrase .wrong")
    user.answer("passphrase", passphrase=film.passphrase)
    user.at("choose-keepers")
    user.look("no-keepers-chosen")
    for wrong in (film.top / "one", film.top / "passphrase"):
        user.drag_folder(wrong)
        assert user.count(".wrong") == 1 and user.count("[data-does=continue]") == 0
    user.pick_folder(film.keepers[0])
    user.choose_folders(film.disks[1], film.disks[2], film.disks[0], film.disks[0])
    assert user.run("world.disks.map((one) => [one.name, one.keepers])") == [
        ["STICK", 0], ["NO NAME", 1], ["BLUE", 1], ["NO NAME 2", 1]]
    user.look("keepers-chosen")
    user.click("continue")
    show_footage(user)
    assert user.count(".warning-notes") == 0, user.text()
    user.run("window.testDisks = '()'")


def a_clip_is_found_and_played(user: AppUser, film: Film) -> None:
    """Also by Persian digits. A proxy clip plays for what is unplayable or too large."""
    open_film(user, film)
    for text, count in (("[nothing", 0), ("c000", 2), ("b002", 9), ("۰۰۴۳", 1)):
        assert search(user, text) == count, text
    user.click(tile(film.clip))
    user.has("#private-window")
    user.reads("17:44:08:05", ".clip-facts")
    assert user.text(".clip-length") == "0:02" and user.count("main img, canvas, video") == 0
    user.look("private-window")
    plays(user, 320)
    user.click("only-")
    for name in (film.clip, "C0002.MOV", "P0001.JPG"):
        user.has(tile(name) + " canvas")
    user.look("playing")
    user.click(tile("P0001.JPG"))
    user.has("#player > img")
    user.click("hide-pictures")
    assert user.count("main img, canvas, video") == 0
    user.click("hide-pictures")
    user.click(tile("C0002.MOV"))
    plays(user, 160)
    user.has("#proxy")
    user.click(tile("C0003.MXF"))
    user.has("#unplayed")


def headers_give_length_and_timecode(user: AppUser, film: Film) -> None:
    """The library needs them for rolls that the app stored, whose reports have neither."""
    user.run(subprocess.check_output(
        ["esbuild", "--bundle", "--global-name=testHeaders", "page/ui/footage/clip_headers.ts"],
        cwd=os.environ["SL_SOURCE"], text=True))
    for name, timecode, options in (
            ("a.MP4", "17:44:08:12", "-r 25 -timecode 17:44:08:12"),
            ("b.MOV", "01:11:00;02", "-r 30000/1001 -timecode 01:11:00;02 -movflags faststart"),
            ("c.WAV", "10:00:01", "-f lavfi -i sine=d=2:r=8000 -write_bext 1 "
                                  "-metadata time_reference=288008000")):
        content = film.shoot("headers/" + name, 32, *options.split()).read_bytes()
        facts = user.run(f"""((all) => testHeaders.readClipHeaders(async (at, count) =>
            all.slice(at, at + count), all.length))(new Uint8Array({list(content)}))""")["facts"]
        assert (round(facts["seconds"]), facts["timecode"]) == (2, timecode), facts


def a_large_clip_is_saved_and_plays_from_the_disk(user: AppUser, film: Film) -> None:
    """Never onto a keeper's disk."""
    open_film(user, film)
    limit = user.run("clipLimits.playBytes")
    user.run("clipLimits.playBytes = 1e6")
    user.click(tile(film.clip))
    user.has("#too-large")
    user.click("save-clip")
    save_to(user, film.disks[0])
    user.has(".wrong")
    user.look("save")
    save_to(user, out := film.folder("clip"))
    assert result(user) == "saved", user.text()
    assert files_in(out) == {
        f"{film.roll}/CLIP/{film.clip}": (film.top / "one/CLIP" / film.clip).read_bytes()}
    user.look("saved")
    user.click("play-saved")
    plays(user, 320)
    user.run(f"clipLimits.playBytes = {limit}")
    dismiss(user)


def proxies_a_cut_and_a_roll_are_saved(user: AppUser, film: Film) -> None:
    """Into one folder, as an editor needs them."""
    open_film(user, film)
    one, out = files_in(film.top / "one"), film.folder("edit")
    user.click("save-for-editing")
    user.look("save-for-editing")
    user.click("save-proxies")
    save_to(user, out)
    assert result(user) == "saved", user.text()
    user.has("#no-proxy")
    user.look("proxies")
    wanted = files_in(film.top / "small")
    assert files_in(out / film.roll) == wanted
    [sound] = out.glob("*/plain.WAV")
    assert sound.read_bytes() == b"more sound"
    sound.unlink()
    sound.parent.rmdir()
    dismiss(user)
    save_for_editing(user, "cut")
    user.at("cut")
    user.choose("#cut", [film.put("letter.txt", b"Dear Ana")])
    user.has("#at-cut .wrong")
    user.look("cut")
    user.choose("#cut", [film.put("cut.edl", "* FROM CLIP NAME: C0002.MP4\r\n".encode())])
    save_to(user, out)
    assert result(user) == "saved", user.text()
    assert files_in(out / film.roll) == {**wanted, "CLIP/C0002.MOV": one["CLIP/C0002.MOV"]}
    dismiss(user)
    save_for_editing(user, "cut")
    user.at("cut")
    user.choose("#cut", [film.put("absent.txt", b"C0077.MP4\n")])
    user.has("#at-cut [data-media=video]")
    user.choose("#cut", [film.put("partly.txt", b"C0002.MP4\nC0077.MP4\nsong.wav\n")])
    save_to(user, out)
    assert result(user) == "failed" and "C0077.MP4" in user.text(), user.text()
    user.has("[data-media=other]")
    user.look("cut-missing")
    dismiss(user)
    user.click(f"save-roll-{film.roll}")
    save_to(user, out)
    assert result(user) == "saved", user.text()
    assert files_in(out / film.roll) == {**wanted, **one} and os.listdir(out) == [film.roll]
    dismiss(user)


def a_name_that_cannot_be_written_is_changed_and_reported(user: AppUser, film: Film) -> None:
    """No file is passed over."""
    open_film(user, film)
    user.click(f"save-roll-{PERSIAN_ROLL}")
    save_to(user, out := film.folder("names"))
    assert result(user) == "saved", user.text()
    assert sorted(files_in(out).values()) == sorted(files_in(film.top / "odd").values())
    assert user.count("#renamed") == 1 and "روم" in user.text("[data-save] .warning-notes")
    assert "browser" in user.text("[data-save] .warning-notes")
    assert user.count("#eject") == 1
    limit = user.run("clipLimits.playBytes")
    user.run("clipLimits.playBytes = 1")
    user.click(tile(PERSIAN))
    plays(user, 160)
    user.run(f"clipLimits.playBytes = {limit}")
    dismiss(user)


def nothing_is_written_while_online(user: AppUser, film: Film) -> None:
    """Reading needs no such care. The user's word that the reports are off also lets it go on."""
    user.again()
    user.set_online(True)
    before = files_in(film.stick)
    open_footage(user, film)
    assert files_in(film.stick) == before
    user.click(f"save-roll-{PERSIAN_ROLL}")
    user.at("offline")
    user.click("[data-name] summary")
    user.look("offline")
    user.set_online(False)
    user.at("save")
    user.set_online(True)
    save_to(user, out := film.folder("online"))
    user.at("offline")
    assert os.listdir(out) == []
    user.click("[data-name] summary")
    user.click("reports-off")
    result(user)
    assert b"more sound" in files_in(out).values()
    user.set_online(False)


def too_few_keepers_and_one_that_lies(user: AppUser, film: Film) -> None:
    """Each is named, and the save goes on once there are enough."""
    open_film(user, film, film.disks[0])
    user.click("save-roll-B002")
    save_to(user, out := film.folder("few"))
    assert result(user) == "failed" and user.count("[data-cause=keepers]") == 1, user.text()
    assert "k1, k2" in user.text("[data-cause=keepers]") and files_in(out) == {}
    user.look("too-few")
    shards = {shard: shard.read_bytes() for shard in film.long_shards
              if film.keepers[0] in shard.parents}
    try:
        for shard, content in shards.items():
            shard.write_bytes(content[:5000] + bytes([content[5000] ^ 1]) + content[5001:])
        user.click("[data-save] [data-does=more-keepers]")
        user.choose_folders(*film.disks[1:])
        user.click("continue")
        user.has("[data-save=saved]")
    finally:
        for shard, content in shards.items():
            shard.write_bytes(content)
    assert "k0" in user.text("#lied") and files_in(out / "B002") == files_in(film.top / "two")
    user.look("lied")


def a_save_pauses_online_and_is_stopped_and_resumed(user: AppUser, film: Film) -> None:
    """Meanwhile the computer stays awake. A keeper that has taken the disk's path gets nothing."""
    begin_a_held_save(user, film, film.long_shards, out := film.folder("stopped"))
    user.wait("guard.wakeLock !== undefined")
    user.set_online(True)
    user.run("release()")
    user.has("#online")
    user.look("paused")
    assert not (out / "B002/CLIP/B8.MXF").exists()
    user.click("stop")
    user.has("[data-does=resume]")
    user.set_online(False)
    user.look("stopped")
    unplugged = out.rename(out.with_suffix(".out"))
    (out / ("0" * 32) / "s").mkdir(parents=True)
    user.click("resume")
    user.reads("holds a keeper", "#at-save .wrong")
    user.look("resumed-on-a-keeper")
    assert [path.name for path in out.iterdir()] == ["0" * 32]
    shutil.rmtree(out)
    unplugged.rename(out)
    user.click("back")
    user.click("resume")
    user.has("[data-save=saved]")
    assert files_in(out / "B002") == files_in(film.top / "two")
    user.wait("guard.wakeLock === undefined")


def a_tab_that_is_closed_in_a_save_loses_nothing(user: AppUser, film: Film) -> None:
    """The browser warns first. The same save then completes the folder."""
    begin_a_held_save(user, film, film.long_shards, out := film.folder("closed"))
    user.run("window.stale = true; setTimeout(() => location.reload())")
    while user.hear().get("method") != "Page.javascriptDialogOpening":
        pass
    user.call("Page.handleJavaScriptDialog", accept=True)
    until(user.is_new)
    open_film(user, film)
    user.click("save-roll-B002")
    save_to(user, out)
    assert result(user) == "saved", user.text()
    assert files_in(out / "B002") == files_in(film.top / "two")


def the_page_locks_when_it_is_left_alone(user: AppUser, film: Film) -> None:
    """It shows no name, and asks for the passphrase again."""
    open_film(user, film)
    user.run(IDLE)
    user.at("locked")
    assert "B002" not in user.text("body") and film.roll not in user.text("body")
    user.click("on")
    user.answer("passphrase", passphrase=film.passphrase)
    show_footage(user)
    user.click("lock")
    user.click("on")
    user.at("passphrase")
    until(lambda: all(one["type"] != "worker"  # The library's reader has the key.
                      for one in user.call("Target.getTargets")["targetInfos"]))


def the_recovery_phrase_is_enough(user: AppUser, film: Film) -> None:
    """With no stick. A mistyped one stays in its field. After a lock, it shows how a save ended."""
    ask_for_phrase(user, film.keepers[2], film.disks[1])
    user.answer("phrase", phrase=film.phrase.rsplit(" ", 1)[0])
    user.has("#at-phrase .wrong")
    assert user.run("part('phrase').value") == film.phrase.rsplit(" ", 1)[0]
    user.look("phrase")
    user.answer("phrase", phrase=film.phrase.replace(" ", "\n").upper())
    show_footage(user)
    user.click(tile(film.clip))
    plays(user, 320)
    user.click("save-clip")
    save_to(user, film.folder("phrase"))
    user.has("[data-save]")
    user.click("lock")
    user.at("locked")
    assert user.run("world.keys.length") == user.count("[data-save]") == 0
    user.click("on")
    user.click("phrase")
    user.answer("phrase", phrase=film.phrase)
    show_footage(user)
    assert user.count("[data-save]") == 1 and result(user) == "saved"


def an_invitation_opens_with_the_phrase(user: AppUser, film: Film) -> None:
    """For somebody without a recovery record, after its code was compared."""
    editor = film.top / "editor"
    film.run("person", "new", "--name=Ed", "--out=ed.card", "--no-passphrase", home=editor)
    invited = film.run("invite", "ed.card", "--grant=camera", "--out=ed.invite")
    ask_for_phrase(user, *film.disks[:2])
    user.answer("phrase", phrase=film.phrase_of(editor))
    user.at("invitation-file")
    user.choose("#invitation", [film.top / "ed.card"])
    user.has("#at-invitation-file .wrong")
    user.look("invitation-file")
    user.choose("#invitation", [film.top / "ed.invite"])
    user.at("invitation-code")
    assert re.findall("[0-9]+", user.text(".code")) == invited["words_numbers"].split()
    assert user.run("world.keys.length") == 0
    user.look("invitation-code")
    user.click("yes")
    show_footage(user)
    user.click(tile(film.clip))
    plays(user, 320)


def a_second_tab_waits_for_the_first(user: AppUser, film: Film) -> None:
    """And goes on when that one is closed."""
    first = user.call("Target.getTargetInfo")["targetInfo"]["targetId"]
    second = user.call("Target.createTarget", url="about:blank")["targetId"]
    user.session = ""
    user.session = user.call("Target.attachToTarget", targetId=second, flatten=True)["sessionId"]
    for part in ("Page", "Network", "Runtime", "Log"):
        user.call(f"{part}.enable")
    user.call("Page.addScriptToEvaluateOnNewDocument", source=user.first_script)
    user.open(app.PAGE)
    user.set_online(False)
    user.at("other-tab")
    assert user.count("button:not([data-does=theme])") == 0
    user.look("other-tab")
    user.call("Target.closeTarget", targetId=first)
    user.at("start")


def a_browser_that_lacks_a_feature_says_so(user: AppUser, film: Film) -> None:
    """Without WebAssembly nothing works. Without the folder dialog, a clip comes in pieces."""
    user.again("delete window.WebAssembly")
    user.at("unsupported")
    user.look("unsupported")
    user.again(NO_PICKER)
    user.click("open-film")
    user.list_folder(film.stick)
    user.answer("passphrase", passphrase=film.passphrase)
    user.at("choose-keepers")
    for folder in (film.keepers[0], film.disks[2]):
        user.list_folder(folder)
    user.click("continue")
    show_footage(user)
    user.click("save-roll-B002")
    user.at("use-chrome")
    user.look("use-chrome")
    user.click("back")
    user.call("Browser.setDownloadBehavior", behavior="allow",
              downloadPath=str(out := film.folder("downloads")))
    user.run("clipLimits.pieceBytes = 1200000")
    user.click(tile("B4.MXF"))
    user.click("save-clip")
    user.look("download")
    user.click("continue")
    pieces = [out / "B4.MXF.001", out / "B4.MXF.002"]
    for number, piece in enumerate(pieces, 1):
        user.run(f"{HOLD}({json.dumps([shard.name for shard in film.long_shards])})")
        user.click(f"piece-{number}")
        user.at("downloading")
        user.run("release()")
        until(piece.exists, user.text)
    user.at("pieces")
    user.choose("#pieces", pieces[:1])
    user.has("#at-pieces .wrong")
    user.look("pieces")
    user.choose("#pieces", pieces[::-1])
    user.at("downloaded")
    user.look("downloaded")
    until((out / "B4.MXF").exists)
    assert (out / "B4.MXF").read_bytes() == (film.top / "two/CLIP/B4.MXF").read_bytes()


def traces(profile: str, secrets: dict[str, str]) -> set[str]:
    """Which of them are in which file of the profile."""
    found = set()
    for path in pathlib.Path(profile).rglob("*"):
        try:
            data = bytes(path) + (path.read_bytes() if path.is_file() else b"")
        except OSError:  # the browser has just removed it
            continue
        found |= {f"{name} in {path.relative_to(profile)}" for name, text in secrets.items()
                  if text.encode() in data or text.encode("utf-16-le") in data}
    return found


def nothing_readable_stays_in_the_profile(user: AppUser, film: Film) -> None:
    """Neither while a clip plays, nor after the browser was closed."""
    secrets = {"footage": film.marker, "clip": film.clip[:13], "roll": film.roll,
               "production": film.name, "passphrase": film.passphrase, "phrase": film.phrase[:24]}
    control = {"control": token("T")}
    ask_for_phrase(user, *film.disks)
    user.write("#phrase", film.phrase)
    user.run("document.body.append(Object.assign(document.createElement('textarea'), "
             f"{{value: '{control['control']}'}}))")
    until(lambda: traces(user.profile, control), lambda: "the browser has stored no field")
    found = traces(user.profile, secrets)
    user.click("back")
    user.choose_folders(film.stick)
    user.answer("passphrase", passphrase=film.passphrase)
    show_footage(user)
    user.click(tile(film.clip))
    plays(user, 320)
    found |= traces(user.profile, secrets)
    user.click(tile("P0001.JPG"))
    secrets["still"] = user.attribute("#player > img", "src")[2000:2040]
    found |= traces(user.profile, secrets)
    user.close()
    assert not found | traces(user.profile, secrets)
    assert traces(user.profile, {"the page's path": str(app.PAGE)})  # the history was searched


def main() -> int:
    """In this order: each case begins where the one before has ended."""
    if why := app.missing() or ("" if shutil.which("ffmpeg") else "no ffmpeg is here"):
        print(f"1..0 # SKIP {why}")
        return 0
    with tempfile.TemporaryDirectory() as top, AppUser() as user:
        return run_cases("app", [
            wrong_folders_and_passphrases_are_refused, a_clip_is_found_and_played,
            headers_give_length_and_timecode,
            a_large_clip_is_saved_and_plays_from_the_disk, proxies_a_cut_and_a_roll_are_saved,
            a_name_that_cannot_be_written_is_changed_and_reported, nothing_is_written_while_online,
            too_few_keepers_and_one_that_lies, a_save_pauses_online_and_is_stopped_and_resumed,
            a_tab_that_is_closed_in_a_save_loses_nothing, the_page_locks_when_it_is_left_alone,
            the_recovery_phrase_is_enough, an_invitation_opens_with_the_phrase,
            a_second_tab_waits_for_the_first, a_browser_that_lacks_a_feature_says_so,
            nothing_readable_stays_in_the_profile, every_screen_fits_and_speaks_every_language,
            axe_finds_nothing_on_any_screen
        ], user, Film(pathlib.Path(top)), short=[
            a_clip_is_found_and_played, too_few_keepers_and_one_that_lies,
            nothing_readable_stays_in_the_profile,
            every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen])


if __name__ == "__main__":
    sys.exit(main())
