#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The film in the window of `safelight web`, in a real Chromium. Prints TAP.

usage: test_web_film.py [CASE...]     as root, with SAFELIGHT and SL_SOURCE; it needs ffmpeg
"""
from __future__ import annotations

import contextlib
import hashlib
import os
import pathlib
import re
import resource
import shutil
import subprocess
import sys
import unittest.mock
from typing import Iterator

from app_film import save_for_editing, search, show_footage, tile
from laptop import PATIENCE, Laptop, Skip, run_cases, until
from window import Window, axe_finds_nothing_on_any_screen
from window import every_screen_fits_and_speaks_every_language

VIDEO = "document.querySelector('video')"
PLAIN = ["-c:v", "libx264", "-preset", "ultrafast", "-pix_fmt", "yuv420p", "-g", "25"]
WINDOW_KEY = """new Promise((done) => { const real = fetch;
    window.fetch = (route, how) => (done(how.headers.Authorization.slice(7)), real(route, how));
})"""
ODD = "<img src=x onerror=alert(1)>.MOV"


def shoot(laptop: Laptop, name: str, seconds: int, *how: str) -> pathlib.Path:
    """A real clip on the card."""
    if not shutil.which("ffmpeg") or not os.access("/dev/fuse", os.W_OK):
        raise Skip("no ffmpeg is here, or no FUSE")
    clip = laptop.top / "CARD/PRIVATE/M4ROOT" / name
    clip.parent.mkdir(parents=True, exist_ok=True)
    subprocess.run(["ffmpeg", "-v", "error", "-f", "lavfi", "-i", f"testsrc2=s=320x180:d={seconds}",
                    *how, clip], check=True)
    return clip


def the_film(laptop: Laptop, *words: str) -> Window:
    """A window that shows the card as a roll."""
    laptop.found("")
    laptop.say("", "offload", "CARD", "--to", "camera", "--roll", "A001", "--not-needed=empty.MP4")
    window = Window(laptop, *words)
    window.open_film()
    show_footage(window)
    return window


def plays(window: Window, beyond: float) -> None:
    """Wait until pictures come from there on."""
    until(lambda: window.run(f"{VIDEO}?.currentTime > {beyond} && {VIDEO}.videoWidth === 320 && "
                             f"!{VIDEO}.seeking"), window.text)


def family(pid: int) -> Iterator[int]:
    """A process, and all that it has started."""
    yield pid
    for task in pathlib.Path(f"/proc/{pid}/task").glob("*/children"):
        with contextlib.suppress(OSError):
            for child in task.read_text().split():
                yield from family(int(child))


def in_memory(file: pathlib.Path) -> bool:
    """Whether what it lies on is no disk; the mount is where the film is read from."""
    kind = subprocess.run(["stat", "-f", "-c", "%T", file], capture_output=True, text=True,
                          check=False).stdout.strip()
    return kind in ("tmpfs", "fuseblk", "fuse", "proc", "sysfs")


def holding(canary: re.Pattern[bytes], files: Iterator[pathlib.Path]) -> list[pathlib.Path]:
    """Those of them that have a piece of it."""
    found = []
    for file in files:
        with contextlib.suppress(OSError):
            if file.is_file() and canary.search(file.read_bytes()):
                found.append(file)
    return found


def written_by(pid: int) -> Iterator[pathlib.Path]:
    """What a process and its children have open to write on a disk, or have deleted there."""
    for one in family(pid):
        with contextlib.suppress(OSError):
            for file in pathlib.Path(f"/proc/{one}/fd").iterdir():
                with contextlib.suppress(OSError):
                    wanted = file.lstat().st_mode & 0o200 or "(deleted)" in os.readlink(file)
                    if wanted and file.is_file() and not in_memory(file):
                        yield file


def a_clip_plays_and_seeks_and_stays_nowhere(laptop: Laptop) -> None:
    """With two keepers gone. Its bytes are the canary."""
    clip = shoot(laptop, "CLIP/C0001.MP4", 20, "-vf", "noise=alls=40:allf=t", *PLAIN, "-qp", "8")
    film = clip.read_bytes()
    canary = re.compile(b"|".join(re.escape(film[at:at + 24])
                                  for at in range(5000, len(film) - 20000, len(film) // 40)))
    laptop.found("")
    laptop.say("", "offload", "CARD", "--to", "camera", "--roll", "A001")
    for city in ("Paris", "Oslo"):
        shutil.rmtree(laptop.top / city)
    window = Window(laptop)
    window.open_film()
    show_footage(window)
    window.has(".clip canvas")
    assert window.text(".clip-length") == "0:20"
    window.click("clip")
    plays(window, 0.2)
    for second in (16, 6):
        window.run(f"{VIDEO}.pause(); {VIDEO}.currentTime = {second}")
        plays(window, second - 0.1)
        assert window.run(f"{VIDEO}.currentTime") == second
        window.run(f"{VIDEO}.play()")
        plays(window, second + 0.2)
    window.run(f"{VIDEO}.pause()")
    window.look("footage")
    with clip.open("rb") as deleted:  # that the search would find one
        clip.unlink()
        assert holding(canary, written_by(os.getpid())) == [
            pathlib.Path(f"/proc/{os.getpid()}/fd/{deleted.fileno()}")]
    key = window.run(WINDOW_KEY)
    for one in family(window.verb.pid):
        with contextlib.suppress(OSError):
            words = pathlib.Path(f"/proc/{one}/cmdline").read_text()
            assert key not in words and not re.search("#[0-9a-f]{32}", words), words
    window.close()
    assert window.verb.wait(PATIENCE) == 0
    assert holding(canary, laptop.top.rglob("*")) == []
    assert sorted(os.listdir(laptop.place)) == ["serves", "turn"]
    assert os.listdir(laptop.top / "tmp") == []


def a_clip_that_no_browser_plays(laptop: Laptop) -> None:
    """Its small copy plays, where there is one. And one that cannot be had is told from it."""
    shoot(laptop, "CLIP/C0001.MOV", 1, "-f", "lavfi", "-i", "sine=d=1", "-c:v", "prores",
          "-c:a", "aac")
    shoot(laptop, "SUB/C0001S03.MP4", 2, *PLAIN)
    shoot(laptop, "CLIP/" + ODD, 1, "-c:v", "prores")
    window = the_film(laptop)
    assert window.count("[data-does=clip]") == 2
    window.click(".clip-line > :nth-child(1) > .clip")
    window.reads("The browser cannot play this clip.")
    assert window.count("main img") == 0 and ODD in window.text()
    window.look("unplayed")
    window.click(".clip-line > :nth-child(2) > .clip")
    window.reads("Playing the proxy clip")
    plays(window, 0.2)
    [earlier] = laptop.place.glob("film-*")
    show_footage(window)
    window.reads("Click on a clip")
    until(lambda: any(os.path.exists(mount / "camera")
                      for mount in set(laptop.place.glob("film-*")) - {earlier}))
    for city in ("Paris", "Oslo", "Berlin"):
        shutil.rmtree(laptop.top / city)
    window.click("clip")
    window.reads("Too few keepers are reachable.")
    window.look("unfetched")


def without_fuse_a_roll_is_saved_and_a_clip_sealed(laptop: Laptop) -> None:
    """Both are the card's own bytes."""
    clip = shoot(laptop, "CLIP/C0001.MP4", 1, *PLAIN)
    laptop.mount("--bind", "/dev/null", "/dev/fuse")
    window = the_film(laptop)
    window.click("clip")
    window.reads("because FUSE is not available")
    window.look("no-fuse")
    window.click("save-roll-A001")
    window.reads("Plug in a disk to save the footage on")
    laptop.plug("EDIT")
    window.has("[data-does=disk-EDIT]")
    window.look("save")
    (laptop.top / "Paris").rename(laptop.top / "away")
    window.click("disk-EDIT")
    window.reads("A001 is saved")
    window.shows("Paris", "#away")
    window.look("saved")
    assert next(laptop.top.glob("EDIT/A001/**/C0001.MP4")).read_bytes() == clip.read_bytes()
    window.click("read")
    until(lambda: "is saved" not in window.text())
    card = laptop.say("ana", "person", "new", "--name", "Ana", "--out", "ana.card",
                      "--no-passphrase")
    window.click("seal")
    window.answer("whose-card", card="Dear Reza")
    window.reads("That is not a valid contact file.")
    window.look("whose-card")
    window.choose("#card-file", [laptop.top / "ana.card"])
    window.reads("Call Ana", "h1")
    assert re.findall("[0-9]+", window.text(".code")) == card["words_numbers"].split()
    window.look("compare")
    window.click("yes")
    window.has("#at-seal")
    window.look("seal")
    window.click("here")
    window.reads("C0001.MP4 is encrypted")
    laptop.say("ana", "decrypt", "-i", "ana/identity.txt", "-o", "opened",
               next(laptop.person.glob("*.age")))
    assert (laptop.top / "opened").read_bytes() == clip.read_bytes()


def a_clip_is_found_and_a_cut_is_saved(laptop: Laptop) -> None:
    """The cut is larger than one request. Then the proxy clips, and one more clip, join it."""
    clips = [laptop.card("CARD", reel) for reel in ("A001", "A002", "A003")]
    clips[0].with_name("C0005.MP4").write_bytes(b"a name that any card may have")
    proxy = laptop.top / "SMALL/Proxy" / clips[0].name
    proxy.parent.mkdir(parents=True)
    proxy.write_bytes(b"small")
    window = the_film(laptop)
    save_for_editing(window, "proxies")
    window.has("#at-no-proxies")
    window.look("no-proxies")
    window.click("back")
    laptop.say("", "offload", "SMALL", "--to", "camera", "--roll", "A001-proxies")
    laptop.plug("EDIT")
    show_footage(window)
    assert search(window, "a003c") == 1
    window.look("search")
    window.click("clip")
    window.has("#unplayed")
    (laptop.top / "cut.xml").write_text("<x/>" * 40000 + f"<name>{clips[1].name}</name>")
    for button, added in (("save-clip", clips[2]), ("save-cut", clips[1]), ("save-proxies", proxy)):
        before = set(laptop.top.glob("EDIT/A001/**/*.MP4"))
        if button != "save-clip":
            window.click("save-for-editing")
        window.click(button)
        if button == "save-cut":
            window.has("#cut")
            window.choose("#cut", [laptop.top / "cut.xml"])
        window.click("disk-EDIT")
        window.has("[data-save=saved]")
        [new] = set(laptop.top.glob("EDIT/A001/**/*.MP4")) - before
        assert new.read_bytes() == added.read_bytes()
        window.click("read")
        until(lambda: window.count("[data-save]") == 0)
    save_for_editing(window, "cut")
    window.has("#cut")
    (laptop.top / "absent.txt").write_text("C0077.MP4\n")
    window.choose("#cut", [laptop.top / "absent.txt"])
    window.has("#at-cut [data-media=video]")
    (laptop.top / "partly.txt").write_text(f"{clips[1].name}\nC0077.MP4\nsong.wav\n")
    window.choose("#cut", [laptop.top / "partly.txt"])
    window.click("disk-EDIT")
    window.has("[data-save=failed] [data-media=other]")
    assert "C0077.MP4" in window.text()
    window.look("cut-missing")
    window.click("read")
    until(lambda: window.count("[data-save]") == 0)
    save_for_editing(window, "cut")
    window.has("#cut")
    (laptop.top / "doubts.edl").write_text(
        "1 C300 V C 0 1 0 1\n* FROM CLIP NAME: C0005.MP4\n2 A001 V C 0 1 1 2\n")
    window.choose("#cut", [laptop.top / "doubts.edl"])
    window.click("disk-EDIT")
    window.has("[data-save=failed] [data-media=ambiguous]")
    assert window.count("[data-media=rolls]") == 1 and window.count("[data-media=video]") == 0
    window.look("cut-doubtful")
    window.click("read")
    until(lambda: window.count("[data-save]") == 0)
    assert list(laptop.place.glob("file-*")) == []


def a_proxy_clip_is_not_taken_for_another_clip(laptop: Laptop) -> None:
    """Neither for its original's namesake, nor for a clip that a save of the roll would bring.
    The damaged clips before them do not hold up their pictures."""
    good = shoot(laptop, "DAY1/Proxy/C0001.MP4", 1, *PLAIN).read_bytes()
    for name, content in {
            "CARD/A/empty.MP4": b"", "CARD/A/half.MP4": good[:len(good) // 2],
            "CARD/A/holed.MP4": good[:2000] + bytes(3000) + good[5000:],
            "CARD/A/still.JPG": b"\xff\xd8\xff" * 99, "SMALL/Proxy/C0009.MP4": good,
            "CARD/PRIVATE/M4ROOT/DAY1/C0001.MXF": b"one",
            "CARD/PRIVATE/M4ROOT/DAY2/C0001.MOV": b"two"}.items():
        (laptop.top / name).parent.mkdir(parents=True, exist_ok=True)
        (laptop.top / name).write_bytes(content)
    window = the_film(laptop)
    laptop.say("", "offload", "SMALL", "--to", "camera", "--roll", "A001-proxies")
    show_footage(window)
    window.has(".clip[title='C0001.MXF'] canvas")
    # The card's own proxy clip is the first roll of that name, and is shown with its original.
    assert window.count("[data-does=save-roll-A001-proxies]") == 0
    assert window.count("[data-does='save-roll-A001-proxies~2']") == 1
    assert search(window, "C0009") == 1 and search(window, "C0001.MOV") == 1
    window.click("clip")
    window.has("#unplayed")


def a_misread_copy_is_not_said_to_match_its_card(laptop: Laptop) -> None:
    """One bit differs between an unverified offload and the next one."""
    clip = laptop.card("CARD", "A001")
    laptop.found("")
    for city in ("Paris", "Oslo"):
        (laptop.top / city).rename(laptop.top / f"{city}-away")
    laptop.say("", "offload", "CARD", "--to", "camera", "--roll", "A001", exits=7)
    for city in ("Paris", "Oslo"):
        (laptop.top / f"{city}-away").rename(laptop.top / city)
    content, times = bytearray(clip.read_bytes()), clip.stat()
    content[5000] ^= 1
    clip.write_bytes(content)
    os.utime(clip, ns=(times.st_atime_ns, times.st_mtime_ns))
    laptop.say("", "offload", "CARD", "--to", "camera", "--roll", "A001")
    laptop.plug("EDIT")
    window = Window(laptop)
    window.open_film()
    show_footage(window)
    window.click("[data-does^=why-]")
    window.click("save-misread")
    window.click("disk-EDIT")
    window.has("[data-save=saved]")
    assert "Every byte" not in window.text()
    window.reads("This copy differs from its card.", "[data-save]")


def a_locker_is_asked_for(laptop: Laptop) -> None:
    """Two trustees say yes, and its rolls are there; that of a revoked kit is marked."""
    trustees = []
    for who in ("ana", "bo", "cy"):
        laptop.say(who, "trustee", "new", "--name", who, "--out", f"{who}.card", "--no-passphrase")
        trustees += ["--trustee", f"{who}.card"]
    laptop.found("", *trustees, "--quorum", "2", "--locker", "sound")
    for who in ("ana", "bo"):
        laptop.say(who, "trustee", "accept", f"{who}.invite")
    laptop.say("", "kit", "camera", "--out", "cam.kit", "--new-no-passphrase")
    for roll in ("A001", "A002"):
        laptop.card(roll, roll)
        laptop.say("set", "offload", roll, "--kit", "cam.kit", "--to", "camera", "--roll", roll,
                   exits=0 if roll == "A001" else 7)
        if roll == "A001":
            laptop.say("", "kit", "revoke", "cam")
    window = Window(laptop)
    window.open_film()
    window.place("footage")
    window.has("#no-rolls")
    window.look("all-locked")
    window.click("locker-camera")
    window.click("unlock-anyway")
    window.reads("Why do you need it?")
    window.look("shut")
    window.answer("locker", reason="برای تدوین")
    window.reads("2 more approvals will unlock it.")
    [request] = laptop.say("ana", "requests")["requests"]
    assert request["reason"] == "برای تدوین"
    assert re.findall("[0-9]+", window.text(".code")) == request["words_numbers"].split()
    laptop.say("ana", "approve", request["request"], "--yes")
    window.click("again")
    window.reads("One more approval will unlock it.")
    assert re.search(r"ana:\s+has approved\s+bo:\s+no answer yet", window.text()), window.text()
    window.look("asked")
    laptop.say("bo", "approve", request["request"], "--yes")
    window.click("again")
    window.has(tile("A001C001_260120DB.MP4"))
    window.click("roll-A002")
    window.reads("This roll is unconfirmed.")
    window.look("unconfirmed")


def an_empty_film_has_no_rolls(laptop: Laptop) -> None:
    """With a kit, which shows no film until a stick with the key is plugged in."""
    laptop.found()
    laptop.kit()
    window = Window(laptop)
    window.open_film()
    assert window.count("[data-does=place-footage]") == 0
    laptop.plug("KEY", "maker")
    window.click("switch-key")
    window.click("#at-which-key .choice:has(.icon-key)")
    window.place("footage")
    window.reads("No roll has arrived yet")
    window.look("no-rolls")


def the_pages_for_others_are_the_commands(laptop: Laptop) -> None:
    """The trustee's page and the app."""
    laptop.found("")
    window = Window(laptop)
    window.open_film()
    window.place("people")
    window.click("pages-for-others")
    window.has("#at-others")
    window.look("others")
    if not pathlib.Path(os.environ["SL_SOURCE"], "build-page", "safelight.html").exists():
        raise Skip("no pages were built (page/build)")
    laptop.say("", "trustee", "page", "--out", "0.html")
    links = window.run("[...document.querySelectorAll('a[target]')].map((one) => one.href)")
    assert len(links) == 1 and window.count("a[download='app.html']") == 1
    laptop.say("", "app", "--out", "app.html")
    assert window.text("#app-sha256") == hashlib.sha256(
        (laptop.top / "app.html").read_bytes()).hexdigest()
    assert "compare the file's SHA-256" in window.text("#compare-app")
    for number, link in enumerate(links):
        page = window.run(f"fetch('{link}').then((reply) => reply.text())")
        assert page == (laptop.top / f"{number}.html").read_text("utf-8")
    window.click("[target]")
    tab = until(lambda: [one for one in window.call("Target.getTargets")["targetInfos"]
                         if one["url"] == links[0]])[0]["targetId"]
    window.session = window.call("Target.attachToTarget", targetId=tab, flatten=True)["sessionId"]
    window.reads("Open the file that you received")


def unlocking_needs_memory(laptop: Laptop) -> None:
    """Too little is not called a wrong passphrase, and clicks in the library unlock nothing."""
    laptop.use_real_scrypt()
    laptop.found("")
    laptop.card("CARD", "A001")
    laptop.say("", "offload", "CARD", "--to", "camera", "--roll", "A001")
    laptop.say("", "passphrase", "change", "--new-passphrase-command=echo x")
    window = Window(laptop)
    window.click("open-film")
    window.at("passphrase")
    usual = resource.getrlimit(resource.RLIMIT_DATA)
    resource.prlimit(window.verb.pid, resource.RLIMIT_DATA, (250 << 20, usual[1]))
    window.answer("passphrase", passphrase="x")
    window.reads("too little free memory")
    window.look("trouble")
    resource.prlimit(window.verb.pid, resource.RLIMIT_DATA, usual)
    window.click("again")
    window.click("key-0")
    window.answer("passphrase", passphrase="x")
    show_footage(window)
    window.requests.clear()
    for does in ("roll-A001", "clip") * 5:
        window.click(does)
    window.has("#unplayed")
    assert not any(address.endswith("/run") for address in window.requests)


def a_long_roll_loads_what_is_in_view(laptop: Laptop) -> None:
    """Its folder needs two requests. A report supplies what the browser cannot decode."""
    clip = shoot(laptop, "CLIP/C0000.MOV", 1, "-c:v", "prores", "-timecode", "01:02:03:04")
    laptop.found("")
    laptop.say("", "offload", "CARD", "--to", "camera", "--roll", "A001", "--report-all-clips")
    clip.unlink()
    clip = shoot(laptop, "CLIP/D0000.MP4", 1, *PLAIN, "-frames:v", "1")
    for number in range(1, 1001):
        shutil.copy(clip, clip.with_name(f"D{number:04}.MP4"))
    for name, size in (("A_4K.MP4", "3840x2160"), ("A_HD.MP4", "1920x1080")):
        clip = shoot(laptop, "CLIP/" + name, 1, *PLAIN, "-frames:v", "1", "-s", size)
    subprocess.run(["ffmpeg", "-v", "error", "-i", clip, "-c", "copy", "-metadata:s:v", "rotate=90",
                    clip.with_name("A_UPRIGHT_PHONE_0001.MP4")], check=True)
    with unittest.mock.patch.dict(laptop.env, PATH=str(laptop.top / "bin")):  # without FFmpeg
        laptop.say("", "offload", "CARD", "--to", "camera", "--roll", "A002")
    window = Window(laptop)
    window.open_film()
    show_footage(window)
    window.has(".clip canvas", 20)
    window.look("library")
    assert window.run("""[...document.querySelectorAll(".clip canvas")].every((one) =>
        one.getContext("2d").getImageData(one.width - 3, one.height - 3, 1, 1).data[3] === 255)""")
    window.run("scrollTo(0, 1e6)")
    for name in ("D1000.MP4", "C0000.MOV"):
        window.has(tile(name) + " canvas")
    assert window.count(".clip") < 100
    assert not any(address.startswith("blob:") for address in window.requests)
    window.click(tile("C0000.MOV"))
    window.shows("01:02:03:04", ".clip-facts dd")


if __name__ == "__main__":
    sys.exit(run_cases("window", [
        a_clip_plays_and_seeks_and_stays_nowhere, a_clip_that_no_browser_plays,
        without_fuse_a_roll_is_saved_and_a_clip_sealed, a_clip_is_found_and_a_cut_is_saved,
        a_proxy_clip_is_not_taken_for_another_clip, a_misread_copy_is_not_said_to_match_its_card,
        a_locker_is_asked_for, unlocking_needs_memory, a_long_roll_loads_what_is_in_view,
        an_empty_film_has_no_rolls, the_pages_for_others_are_the_commands,
        every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen
    ], short=[
        a_clip_plays_and_seeks_and_stays_nowhere, without_fuse_a_roll_is_saved_and_a_clip_sealed,
        every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen]))
