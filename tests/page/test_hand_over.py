#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A clip that the real program handed over to a card made in safelight.html is opened there, plays
and is saved as it was on the camera's card; so is one that stock age sealed. A roll is saved as a
folder that tar unpacks. What was cut or altered is not shown. What else people choose has a
sentence. Prints TAP.

usage: test_hand_over.py     as test_trustee.py, and it needs ffmpeg and age
"""
from __future__ import annotations

import base64
import json
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import time
from typing import Any, Callable, Iterator

from browser import Browser
from firefox import Firefox
from test_trustee import PAGE, SAFELIGHT, Person, asks_nobody
from trustee_person import SCREEN, WRONG

PICTURE = ["-f", "lavfi", "-i", "testsrc2=size=640x360:rate=25", "-f", "lavfi", "-i",
           "sine=frequency=440", "-t", "4", "-pix_fmt", "yuv420p"]
CLIPS = {
    "C0001.MP4": [*PICTURE, "-c:v", "libx264", "-c:a", "aac"],
    "C0002.webm": [*PICTURE, "-c:v", "libvpx", "-b:v", "3M", "-c:a", "libopus"],
    "C0003.MP4": [*PICTURE, "-c:v", "mpeg2video", "-c:a", "aac"],
    "C0004.MXF": [*PICTURE, "-c:v", "mpeg2video", "-ar", "48000"],
    "T0001.WAV": ["-f", "lavfi", "-i", "sine=frequency=440", "-t", "4"],
}
VIDEO = "document.getElementById('video')"
LIMIT = 1 << 30


class Director:
    """Reza has a card and a key file, both made in a page; an editor has the film."""

    def __init__(self, person: Person, top: pathlib.Path) -> None:
        self.person, self.top = person, top
        card, self.key, _numbers = person.card()
        (top / "reza.card").write_text(card)

    def run(self, who: str, *words: str | pathlib.Path) -> str:
        """The program in that person's home; what it says."""
        done = subprocess.run([SAFELIGHT, "--home", self.top / who, *words], cwd=self.top,
                              capture_output=True, text=True, check=False, stdin=subprocess.DEVNULL)
        if done.returncode != 0:
            raise RuntimeError(f"{who}: {words}: {done.returncode}\n{done.stdout}{done.stderr}")
        return done.stdout

    def shoot(self) -> None:
        """A card, offloaded; each of its clips handed over."""
        card, keepers = self.top / "card", []
        clips = self.top.with_name("clips")  # encoded once, for all browsers
        if not clips.exists():
            clips.mkdir()
            for name, words in CLIPS.items():
                subprocess.run(["ffmpeg", "-v", "error", *words, clips / name], check=True,
                               stdin=subprocess.DEVNULL)
        shutil.copytree(clips, card)
        for n in range(3):
            (self.top / f"k{n}").mkdir()
            keepers += ["--keeper", f"k{n}={self.top}/k{n},device=d{n}"]
        self.run("film", "init", "film", *keepers, "--need", "2", "--locker", "camera",
                 "--no-passphrase")
        self.run("film", "home", "abroad", "--out=spare-key", "--new-no-passphrase")
        self.run("film", "invite", "reza.card")
        self.run("film", "offload", card, "--to", "camera", "--roll", "A001")
        for name in CLIPS:
            said = self.run("film", "--json", "hand-over", f"camera/A001/{name}", "--to",
                            "reza.card", "--out", f"{name}.age")
        self.recipient = json.loads(said)["recipient"]

    def age(self, clip: bytes, name: str, *words: str) -> pathlib.Path:
        """Sealed to him by stock age."""
        out = self.top / name
        subprocess.run(["age", "-r", self.recipient, "-o", out, *words], input=clip, check=True)
        return out

    # ---- before the page ----

    def begin(self) -> None:
        """Until a clip is asked for."""
        self.person.open_key(self.key)

    def gives(self, file: pathlib.Path) -> str:
        """Choose a file: what is wrong with it, "" where it is shown."""
        self.person.choose(file)
        return self.hears()

    def hears(self) -> str:
        """What became of the file."""
        self.person.confirm_private_window()
        self.person.wait(f"{WRONG} || {SCREEN} === 'watch'")
        return str(self.person.browser.run(WRONG) or "")

    def watches(self) -> str:
        """Play the clip. What is said of it: "" where picture and time go on."""
        code = "document.querySelector('#remark').dataset.code"
        self.person.shown("watch")
        self.person.browser.wait(f"{code} !== '' || {VIDEO}.readyState >= 2")
        self.person.browser.run(f"({VIDEO}.muted = true, {VIDEO}.play().catch(() => 0), 0)")
        self.person.browser.wait(f"{code} !== '' || {VIDEO}.currentTime > 0.5")
        return str(self.person.browser.run(code))

    def saves(self, folder: pathlib.Path, name: str, clip: bytes) -> bool:
        """Press the button: whether the clip then lies in the folder. Firefox begins with an empty
        file of that name."""
        file = folder / name
        self.person.save()
        while not file.exists() or file.stat().st_size == 0 < len(clip) or any(
                folder.glob("*.part")):
            time.sleep(0.05)
        same = file.read_bytes() == clip
        file.unlink()
        return same


def downloads(browser: Browser | Firefox) -> pathlib.Path:
    """The folder where it saves files."""
    folder = pathlib.Path(browser.profile)
    if isinstance(browser, Browser):
        folder = folder / "saved"
        browser.call("Page.setDownloadBehavior", behavior="allow", downloadPath=str(folder))
    return folder


def asks_before_it_plays_and_saves_only_offline(reza: Director) -> Iterator[str]:
    """The first step, because the page remembers both answers."""
    person, browser = reza.person, reza.person.browser
    folder = downloads(browser)

    def set_online(online: bool) -> None:
        browser.call("Network.emulateNetworkConditions", offline=not online, latency=int(online),
                     downloadThroughput=-1, uploadThroughput=-1)
        browser.wait("navigator.onLine" if online else "!navigator.onLine")

    set_online(True)
    for name in ("C0004.MXF", "C0002.webm"):  # The first is left while it waits.
        reza.begin()
        person.give(reza.top / f"{name}.age", "private-window")
        person.press("only-save")
        person.wait(f"{SCREEN} === 'watch'")
        if browser.run(f"{VIDEO}.hasAttribute('src')"):
            yield f"{name} plays in an ordinary window"
        person.press("save")
        person.wait("document.getElementById('online')")
    person.look("watch-online")
    yield from (f"{file} was saved online" for file in folder.glob("*"))
    set_online(False)
    while not (folder / "C0002.webm").exists():
        time.sleep(0.05)
    (folder / "C0002.webm").unlink()
    yield from (f"{file} was saved after its task" for file in folder.glob("C0004*"))
    set_online(True)


def plays_what_was_handed_over(reza: Director, names: list[str]) -> Iterator[str]:
    """It plays, lies in no file of the browser, and is saved as it was."""
    browser = reza.person.browser
    folder = downloads(browser)
    for name in names:
        clip = (reza.top / "card" / name).read_bytes()
        reza.begin()
        wrong = reza.gives(reza.top / f"{name}.age") or reza.watches()
        if wrong:
            yield f"{name}: {wrong}"
        pieces = re.compile(b"|".join(re.escape(clip[at:at + 24])
                                      for at in range(5000, len(clip) - 24, 20000)))
        yield from (f"{name} lies in {file}" for file in pathlib.Path(browser.profile).rglob("*")
                    if file.is_file() and pieces.search(file.read_bytes()))
        if browser.run(f"{VIDEO}.videoWidth") != 640:
            yield f"{name} has no picture"
        if not reza.saves(folder, name, clip):
            yield f"{name} was saved as something else"
        browser.run(f"(window.player = {VIDEO}, part('again').click())")
        if browser.run("player.isConnected || player.hasAttribute('src')"):
            yield f"{name} is still there"


def saves_a_folder(reza: Director) -> Iterator[str]:
    """A roll of small copies, whatever its file is called, unpacks into its original's folder."""
    browser, small = reza.person.browser, reza.top / "small/CLIP/Proxy"
    folder, out = downloads(browser), reza.top / "unpacked"
    small.mkdir(parents=True)
    for name in ("C0001.MP4", "نمای دور.MP4"):
        shutil.copy(reza.top / "card/C0001.MP4", small / name)
    (reza.top / "small/CLIP/empty").mkdir()
    reza.run("film", "offload", reza.top / "small", "--to", "camera", "--roll", "B001-proxies")
    for sealed, saved in (("b001.age", "b001.tar"), ("b001.small.age", "b001.small.tar")):
        reza.run("film", "hand-over", "camera/B001-proxies", "--to", "reza.card", "--out", sealed)
        reza.begin()
        reza.gives(reza.top / sealed)
        said = browser.run("document.querySelector('#remark').dataset.code")
        if said != "folder" or not browser.run(f"{VIDEO}.hidden"):
            yield f"{sealed}: {said}"
        file = folder / saved
        reza.person.save()
        while subprocess.run(["tar", "-tf", file], capture_output=True, check=False).returncode:
            time.sleep(0.05)  # not there yet, or not to its end
        out.mkdir()
        subprocess.run(["tar", "-xf", file, "-C", out], check=True)
        if subprocess.run(["diff", "-r", reza.top / "small", out / "B001"], check=False).returncode:
            yield f"{saved} unpacks into something else"
        shutil.rmtree(out)
        file.unlink()


def plays_the_only_file_of_a_piece(reza: Director) -> Iterator[str]:
    """The sender's contact file does not count. Several pieces need the app."""
    send = ("encrypt", "--to", "reza.card", "--reply-to", "reza.card", "card/C0002.webm")
    reza.run("nobody", *send, "--pieces", "one")
    reza.begin()
    if wrong := reza.gives(reza.top / "one/one-1-of-1.age") or reza.watches():
        yield wrong
    if not reza.saves(downloads(reza.person.browser), "C0002.webm",
                      (reza.top / "card/C0002.webm").read_bytes()):
        yield "was saved as something else"
    reza.run("nobody", *send, "--pieces", "some", "--piece-size", "100k")
    reza.begin()
    if (said := reza.gives(max((reza.top / "some").iterdir()))) != "one-of-several":
        yield f"the last piece: {said}"


def opens_what_age_sealed(reza: Director) -> Iterator[str]:
    """As bytes, and as text; of lengths at which a chunk or a slice ends."""
    folder = downloads(reza.person.browser)
    clip = (reza.top / "card/C0001.MP4").read_bytes()
    ways: dict[str, list[str]] = {"bytes": [], "text": ["--armor"]}
    for name, words in ways.items():
        reza.person.open(reza.age(clip, f"{name}.mp4.age", *words), reza.key)
        wrong = reza.hears() or reza.watches()
        if wrong:
            yield f"{name}: {wrong}"
        if not reza.saves(folder, f"{name}.mp4", clip):
            yield f"{name}: was saved as something else"
    for length in (1, 65535, 65536, 65537, (1 << 21) - 200, 1 << 21, (1 << 22) + 65536):
        reza.begin()
        wrong = reza.gives(reza.age((clip * 99)[:length], f"{length}.bin.age"))
        if wrong or not reza.saves(folder, f"{length}.bin", (clip * 99)[:length]):
            yield f"{length} bytes: {wrong}"


def says_what_cannot_be_shown(reza: Director) -> Iterator[str]:
    """It can still be saved."""
    folder = downloads(reza.person.browser)
    for name, code in (("C0003.MP4", "only-heard"), ("C0004.MXF", "not-shown"),
                       ("T0001.WAV", "only-heard")):
        reza.begin()
        wrong = reza.gives(reza.top / f"{name}.age") or reza.watches()
        if wrong != code:
            yield f"{name}: {wrong}, not {code}"
        if not reza.saves(folder, name, (reza.top / "card" / name).read_bytes()):
            yield f"{name}: was saved as something else"


def binary(armored: str) -> bytes:
    """An age file without its armor, as a clip is."""
    return base64.b64decode(armored.split("-----")[2])


def shows_nothing_of_what_is_wrong(reza: Director) -> Iterator[str]:
    """Everything that people choose has a sentence of its own, and the right clip opens then."""
    good = reza.top / "C0002.webm.age"
    sealed, clip = good.read_bytes(), (reza.top / "card/C0002.webm").read_bytes()
    payload = sealed.index(b"\n", sealed.index(b"\n---") + 1) + 1 + 16
    reza.run("ed", "person", "new", "--name", "Ed", "--out", "ed.card", "--no-passphrase")
    reza.run("film", "hand-over", "camera/A001/C0002.webm", "--to", "ed.card", "--out", "ed.age")
    large, limit = (reza.age(clip, name) for name in ("large", "limit"))
    before = large.stat().st_size - len(clip) - 16 * -(-len(clip) // 65536)
    os.truncate(large, before + LIMIT + 16 * LIMIT // 65536 + 17)
    os.truncate(limit, before + LIMIT + 16 * LIMIT // 65536)
    files: list[tuple[str, bytes | pathlib.Path]] = [
        ("unreadable", b""), ("unknown", clip),
        ("not-clip", sealed[:100]), ("clip-locked", binary(reza.key)),
        ("no-clip", binary((reza.top / "reza.invite").read_text())),
        ("clip-for-another", reza.top / "ed.age"),
        ("clip-too-large", large), ("clip-changed", limit),
        ("clip-changed", sealed[:payload]), ("clip-changed", sealed[:payload + 2 * 65552]),
        ("clip-changed", sealed[:-1]), ("clip-changed", sealed + b"\0"),
        ("clip-changed", sealed[:payload] + sealed[payload + 65552:]),
        ("clip-changed", reza.age(clip, "text", "--armor").read_bytes()[:-900]),
    ]
    files += [("clip-changed", sealed[:at] + bytes([sealed[at] ^ 1]) + sealed[at + 1:])
              for at in (payload - 1, payload, len(sealed) // 2, len(sealed) - 1)]
    reza.begin()
    for number, (code, what) in enumerate(files):
        file = what if isinstance(what, pathlib.Path) else reza.top / f"wrong-{number}"
        if isinstance(what, bytes):
            file.write_bytes(what)
        said = reza.gives(file)
        if said != code:
            yield f"file {number}: {said}, not {code}"
        if reza.person.browser.run(f"{VIDEO} !== null"):
            yield f"file {number} is shown"
    if reza.gives(good) or reza.watches():
        yield "nothing opens after that"
    reza.person.open(reza.top / "reza.invite", reza.key)
    if (said := reza.hears()) != "not-trustee":
        yield f"an invitation for the crew: {said}"
    reza.person.open(reza.age(b"SLINVIT\n\x09\0\0\0", "later.invite", "--armor"), reza.key)
    if (said := reza.hears()) != "newer-version":
        yield f"an invitation of a later version: {said}"


def reads_a_file_that_goes_away(reza: Director) -> Iterator[str]:
    """A stick is pulled between choosing and reading."""
    browser, file = reza.person.browser, reza.top / "pulled.age"
    shutil.copy(reza.top / "C0001.MP4.age", file)
    reza.begin()
    browser.run("document.addEventListener('change', (event) => event.stopImmediatePropagation(), "
                "{ capture: true, once: true })")
    browser.choose("[type=file]", [file])
    file.unlink()
    browser.run("document.querySelector('[type=file]').dispatchEvent("
                "new Event('change', { bubbles: true }))")
    if (said := reza.hears()) != "unreadable":
        yield said


def takes_a_file_that_is_dropped(reza: Director) -> Iterator[str]:
    """Anywhere on the page; it gets an ending where it had none. Another clip can follow. Whoever
    goes back meanwhile is at the beginning."""
    folder = downloads(reza.person.browser)
    sealed = base64.b64encode((reza.top / "C0001.MP4.age").read_bytes()).decode()
    drop = ("(() => { const all = new DataTransfer(); all.items.add(new File([Uint8Array.from("
            f"atob('{sealed}'), (c) => c.charCodeAt(0))], 'x.age')); document.body.dispatchEvent("
            "new DragEvent('drop', { dataTransfer: all, bubbles: true, cancelable: true })); })()")
    reza.begin()
    reza.person.browser.run(drop)
    if wrong := reza.hears() or reza.watches():
        yield wrong
    if not reza.saves(folder, "x.mp4", (reza.top / "card/C0001.MP4").read_bytes()):
        yield "it was saved as something else"
    reza.person.press("on")
    if wrong := reza.gives(reza.top / "C0002.webm.age") or reza.watches():
        yield wrong
    reza.begin()
    reza.person.browser.run(f"{drop}; document.getElementById('again').click()")
    reza.begin()
    if wrong := reza.gives(reza.top / "C0002.webm.age") or reza.watches():
        yield wrong


def locks_unless_it_works(reza: Director) -> Iterator[str]:
    """The ten minutes do not run while a slow disk is read, or while a clip plays."""
    person, run = reza.person, reza.person.browser.run

    def passes(*times: int) -> str:
        for minutes in times:
            person.set_clock(minutes)
            run("new Promise((done) => setTimeout(done, 1100))")  # The page's timer comes first.
        return str(run(SCREEN))

    reza.begin()
    run(f"""(() => {{
        const read = Blob.prototype.arrayBuffer;
        const ready = new Promise((done) => {{ window.resume = done; }});
        Blob.prototype.arrayBuffer = async function () {{
            await ({SCREEN} === "opening" && ready);
            return read.call(this);
        }};
    }})()""")
    person.looks = True
    person.give(reza.top / "C0002.webm.age", "opening")
    screens = [passes(6, 12)]
    run("resume()")
    reza.watches()
    run(f"({VIDEO}.loop = true, {VIDEO}.play())")
    screens.append(passes(18, 24))
    run(f"{VIDEO}.pause()")
    screens.append(passes(30, 36))
    if screens != ["opening", "watch", "locked"]:
        yield str(screens)


def asks_for_nothing_else(person: Person) -> Iterator[str]:
    """Only for the clip itself, in its own memory, and for the browser's own buttons beneath it."""
    if isinstance(person.browser, Browser):
        person.browser.requests = [url for url in person.browser.requests
                                   if not url.startswith(("blob:null/", "data:image/"))]
    yield from asks_nobody(person)


def main() -> int:
    """In Chromium as WebAssembly and without it, and in Firefox."""
    if not PAGE.exists() or not all(map(shutil.which, ("chromium", "ffmpeg", "age"))):
        print("1..0 # SKIP no page was built (page/build), or chromium, ffmpeg or age is missing")
        return 0
    number, failed = 0, 0
    ways: dict[str, Callable[[], Any]] = {
        "chromium": Browser, "javascript": lambda: Browser("--js-flags=--noexpose-wasm"),
        "firefox": Firefox}
    with tempfile.TemporaryDirectory() as name:
        for way, begin in ways.items():
            if way == "firefox" and not shutil.which("firefox-esr"):
                continue
            top = pathlib.Path(name, way)
            top.mkdir()
            with begin() as browser:
                person = Person(browser, top)
                reza = Director(person, top)
                reza.shoot()
                person.looks = way == "chromium"
                names = ["C0001.MP4", "C0002.webm"] if way == "chromium" else ["C0002.webm"]
                steps: dict[str, Callable[[], Iterator[str]]] = {
                    "plays_what_was_handed_over": lambda: plays_what_was_handed_over(reza, names),
                    "saves_a_folder": lambda: saves_a_folder(reza),
                }
                if way == "chromium":
                    steps = {
                        "asks_before_it_plays_and_saves_only_offline":
                            lambda: asks_before_it_plays_and_saves_only_offline(reza),
                        **steps,
                        "plays_the_only_file_of_a_piece":
                            lambda: plays_the_only_file_of_a_piece(reza),
                        "opens_what_age_sealed": lambda: opens_what_age_sealed(reza),
                        "says_what_cannot_be_shown": lambda: says_what_cannot_be_shown(reza),
                        "shows_nothing_of_what_is_wrong":
                            lambda: shows_nothing_of_what_is_wrong(reza),
                        "reads_a_file_that_goes_away": lambda: reads_a_file_that_goes_away(reza),
                        "takes_a_file_that_is_dropped": lambda: takes_a_file_that_is_dropped(reza),
                        "locks_unless_it_works": lambda: locks_unless_it_works(reza),
                    }
                steps["asks_nobody"] = lambda: asks_for_nothing_else(person)
                for what, step in steps.items():
                    bad = list(step())
                    person.looks &= "watch" not in person.seen
                    number += 1
                    failed += bool(bad)
                    for line in bad:
                        print("#", line.replace("\n", "\n# "))
                    print("not ok" if bad else "ok", number, "-", f"clip__{what}_in_{way}",
                          flush=True)
    print(f"1..{number}")
    return failed != 0


if __name__ == "__main__":
    sys.exit(main())
