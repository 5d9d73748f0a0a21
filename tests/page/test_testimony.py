#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Somebody tells what happened, in tell.html as `testimony page` wrote it: stock age and tar
open what comes of it. What was typed is in no file of the browser's profile, and the page asks
nobody anything. Prints TAP.

usage: test_testimony.py     as test_trustee.py, and it needs age and tar
"""
from __future__ import annotations

import ctypes
import ctypes.util
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
import time
from typing import Any, Callable, Iterator

from browser import Browser
from firefox import Firefox
from short_form import SHORT_FORM

sys.path.append(str(pathlib.Path(os.environ["SL_SOURCE"], "tests/seizure")))
import canary  # noqa: E402
import place  # noqa: E402

SAFELIGHT = os.environ["SAFELIGHT"]
PAGE = pathlib.Path(os.environ["SL_SOURCE"], "build-page", "tell.html")
SHORT = "دیروز مادرم را خواستند.\nآن‌ها گفتند: «فیلم را پس بگیر.»"
LONG = "They came again. " * 200
PHOTO = b"\xff\xd8\xff\xe0\0\x10JFIF" + bytes(range(256)) * 3000
FILES = {"عکس خانه.JPG": PHOTO, "voice message.ogg": b"OggS" + bytes(511), "احضاریه": b"%PDF-1.4\n"}
NAMES = ["text.txt", "1.jpg", "2.ogg", "3.bin"]  # what becomes of them
SECRETS = [name.encode() for name in FILES]
WRONG = "document.querySelector('.wrong').textContent"


class Keys:
    """A key of stock age, and the page that seals for it."""

    def __init__(self, top: pathlib.Path) -> None:
        self.top, self.key = top, top / "key.txt"
        subprocess.run(["age-keygen", "-o", self.key], check=True)
        recipient = subprocess.check_output(["age-keygen", "-y", self.key], text=True).strip()
        self.page = top / "notes.html"
        self.page.write_text(PAGE.read_text("utf-8").replace("@age1...@", recipient), "utf-8")

    def open(self, sealed: bytes) -> tuple[dict[str, bytes], bytes]:
        """The files in it by name, in their order, and the tar itself. No program complains."""
        folder = pathlib.Path(tempfile.mkdtemp(dir=self.top))
        done = subprocess.run(["age", "-d", "-i", self.key, "-o", folder / "tar"], input=sealed,
                              capture_output=True, check=False)
        lists = subprocess.run(["tar", "-xvf", "tar"], cwd=folder, capture_output=True, check=False,
                               text=True)
        if done.returncode or lists.returncode or done.stderr or lists.stderr:
            raise RuntimeError(f"{done.stderr!r} {lists.stderr}")
        return ({name: (folder / name).read_bytes() for name in lists.stdout.splitlines()},
                (folder / "tar").read_bytes())


class Person:
    """Somebody before the page."""

    def __init__(self, browser: Browser | Firefox, page: pathlib.Path) -> None:
        self.browser, self.page = browser, page
        self.downloads = pathlib.Path(browser.profile)
        if isinstance(browser, Browser):
            browser.call("Browser.setDownloadBehavior", behavior="allow",
                         downloadPath=str(self.downloads))
        self.begin()

    def begin(self) -> None:
        """Open it."""
        self.browser.open(self.page)
        self.shown("safe")

    def shown(self, screen: str) -> None:
        """Wait for a screen."""
        self.browser.wait(f"!document.getElementById('{screen}').hidden")

    def press(self, button: str) -> None:
        """A button of this screen."""
        self.browser.run(f"document.querySelector('section:not([hidden]) {button}').click()")

    def go(self) -> None:
        """To the question."""
        self.begin()
        self.press("[data-go=leave-out]")
        self.shown("leave-out")
        self.press("[data-go=tell]")
        self.shown("tell")

    def lock(self, text: str, files: list[pathlib.Path]) -> None:
        """Tell this, one file after the other, as on a phone."""
        self.go()
        self.browser.write("#told", text)
        for file in files:
            self.browser.choose("#add", [file])
        self.press("#lock")
        self.shown("locked")

    def letters(self) -> bytes:
        """What can be pasted into a message; nothing where it is to be a file."""
        if self.browser.run("document.getElementById('pasted').hidden"):
            return b""
        return str(self.browser.run("document.getElementById('letters').value")).encode()

    def save(self) -> bytes:
        """The file that is saved."""
        for old in self.downloads.glob("notes*.txt*"):
            old.unlink()
        self.press("#save")
        found = self.downloads / "notes.txt"
        size = -1
        while not found.exists() or found.stat().st_size != size or size <= 0:
            size = found.stat().st_size if found.exists() else -1
            time.sleep(0.2)
        return found.read_bytes()


# ---- what comes of it ----

def opens_with_age_and_tar(person: Person, keys: Keys) -> Iterator[str]:
    """A short text as letters, a long one as a file; files alone, and with a text."""
    person.lock(SHORT, [])
    letters = person.letters()
    if not 0 < len(letters) <= 4096:
        yield f"a short text has {len(letters)} letters"
    for sealed in (letters, person.save()):
        if keys.open(sealed)[0] != {"text.txt": SHORT.encode()}:
            yield f"a short text: {keys.open(sealed)[0]}"
    person.lock(LONG, [])
    if person.letters() or keys.open(person.save())[0] != {"text.txt": LONG.encode()}:
        yield "a long text"
    files = [keys.top / name for name in FILES]
    for file, content in zip(files, FILES.values()):
        file.write_bytes(content)
    for text in ("", SHORT):
        person.lock(text, files)
        found, tar = keys.open(person.save())
        if list(found.items()) != list(zip(NAMES, (text.encode(), *FILES.values()))):
            yield f"three files: {[(name, len(content)) for name, content in found.items()]}"
        if any(name in tar for name in SECRETS):
            yield "a name that somebody gave a file"


def stays_while_something_is_wrong(person: Person, keys: Keys) -> Iterator[str]:
    """Nothing at all, a file that went away, and more than a browser holds: what was written stays,
    and goes out once that is mended."""
    def refused(words: str) -> Iterator[str]:
        person.press("#lock")
        person.browser.wait(f"{WRONG} !== '' && !document.getElementById('tell').hidden")
        said = str(person.browser.run(WRONG))
        if words not in said:
            yield f"{words}: {said}"

    person.go()
    yield from refused("nothing to send yet")
    person.browser.write("#told", SHORT)
    away, large = keys.top / "away.jpg", keys.top / "large.mp4"
    away.write_bytes(PHOTO)
    person.browser.choose("#add", [away])
    away.unlink()
    yield from refused("away.jpg")
    person.press("#files button")
    with large.open("wb") as file:
        file.truncate((1 << 30) + 1)
    person.browser.choose("#add", [large])
    yield from refused("too large")
    person.press("#files button")
    person.press("#lock")
    person.shown("locked")
    if keys.open(person.letters())[0] != {"text.txt": SHORT.encode()}:
        yield "the text was lost"


def needs_no_memory_for_a_film(person: Person, keys: Keys) -> Iterator[str]:
    """It flows by: the C and the script have a piece of it at a time."""
    film = keys.top / "film.mp4"
    with film.open("wb") as file:
        file.truncate(64 << 20)
    person.lock("", [film])
    room = person.browser.run("memoryBytes()")
    if room > 16 << 20:
        yield f"the C took {room >> 20} MiB"
    found, _ = keys.open(person.save())
    if len(found["1.mp4"]) != 64 << 20:
        yield f"{len(found['1.mp4'])} bytes of it came"


def hands_it_to_a_messenger(person: Person, keys: Keys) -> Iterator[str]:
    """A phone has such a button. Played here: this browser has no messengers."""
    person.go()
    person.browser.run("""(navigator.canShare = () => true,
        navigator.share = async (what) => { window.shared = what.text; })""")
    person.browser.write("#told", SHORT)
    person.press("#lock")
    person.shown("locked")
    person.press("#send")
    shared = str(person.browser.run("window.shared"))
    if keys.open(shared.encode())[0] != {"text.txt": SHORT.encode()}:
        yield shared


# What Chrome on Android does: canShare() accepts any file, and share() checks type and size.
ANDROID = """(navigator.canShare = () => true, navigator.share = async ({ files: [file] }) => {
    if (window.refusal || !file.name.endsWith('.txt') || file.type !== 'text/plain')
        throw new DOMException('', window.refusal || 'NotAllowedError');
    window.shared = await file.text(); })"""
OFFERED = """[...document.querySelectorAll('#locked .main, #unsent')]
    .filter((one) => one.offsetParent).map((one) => one.id).join()"""


def lock_on_android(person: Person, file: pathlib.Path) -> None:
    """A text with a file, up to the last screen."""
    person.go()
    person.browser.run(ANDROID)
    person.browser.write("#told", SHORT)
    person.browser.choose("#add", [file])
    person.press("#lock")
    person.shown("locked")


def offers_saving_when_sharing_is_refused(person: Person, keys: Keys) -> Iterator[str]:
    """Closing the list of messengers changes nothing. A film is too large from the start."""
    photo, film = keys.top / "photo.jpg", keys.top / "film.mp4"
    photo.write_bytes(PHOTO)
    lock_on_android(person, photo)
    for refusal, wanted in (("AbortError", "send"), ("NotAllowedError", "unsent,save")):
        person.browser.run(f"window.refusal = '{refusal}'")
        person.press("#send")
        if person.browser.run(OFFERED) != wanted:
            yield f"{refusal}: {person.browser.run(OFFERED)}"
    if keys.open(person.save())[0]["1.jpg"] != PHOTO:
        yield "the saved file lacks the photograph"
    with film.open("wb") as file:
        file.truncate(38 << 20)
    lock_on_android(person, film)
    if person.browser.run(OFFERED) != "unsent,save":
        yield f"a film: {person.browser.run(OFFERED)}"


class Abroad:
    """A friend who has the program."""

    def __init__(self, top: pathlib.Path) -> None:
        self.top = top
        self.keepers: list[str] = []
        for name in ("k0", "k1"):
            (top / name).mkdir(exist_ok=True)
            self.keepers += ["--keeper", f"{name}={top}/{name},device={name}"]

    def run(self, *words: str | pathlib.Path, code: int = 0, typed: bytes = b"") -> Any:
        """What it says for machines."""
        with tempfile.TemporaryDirectory(dir="/dev/shm") as memory:
            done = subprocess.run([SAFELIGHT, "--home", self.top / "home", "--json", *words],
                                  cwd=self.top, capture_output=True, check=False, input=typed,
                                  env={**os.environ, "XDG_RUNTIME_DIR": memory})
        if done.returncode != code:
            raise RuntimeError(f"{words}: {done.returncode}\n{done.stdout!r}{done.stderr!r}")
        return json.loads(done.stdout)

    def found(self, film: str, lockers: list[str]) -> dict[str, str]:
        """A production; the recipients of its lockers."""
        self.run("init", film, *self.keepers, "--need", "1", "--no-passphrase",
                 *(word for locker in lockers for word in ("--locker", locker)))
        return {line["locker"]: line["recipient"]
                for line in self.run("locker", "list", "--production", film)["lockers"]}


def is_written_by_the_program(_: Person, keys: Keys) -> Iterator[str]:
    """`testimony page` fills in the recipient of the locker that was named; else of "notes"."""
    friend = Abroad(keys.top)
    for film, lockers, wanted in (("one", ["notes"], "notes"),
                                  ("two", ["camera", "notes"], "notes"),
                                  ("three", ["camera", "notes"], "camera")):
        known = friend.found(film, lockers)
        words = ["testimony", "page", "--out", f"{film}.html", "--production", film]
        made = friend.run(*words, *(["--locker", "camera"] if wanted == "camera" else []))
        page = PAGE.read_text("utf-8").replace("@age1...@", known[wanted])
        if (keys.top / f"{film}.html").read_text("utf-8") != page or made["locker"] != wanted:
            yield f"{film}: {made}"
        friend.run(*words, code=2)


def comes_in_abroad(person: Person, keys: Keys) -> Iterator[str]:
    """The program takes in the file, and letters that a messenger has made prettier."""
    friend, before = Abroad(keys.top), person.page
    friend.found("case", ["notes"])
    friend.run("testimony", "page", "--out", "case.html", "--production", "case")
    person.page, photo = keys.top / "case.html", keys.top / "photo.jpg"
    photo.write_bytes(PHOTO)
    person.lock(SHORT, [photo])
    (keys.top / "came.age").write_bytes(person.save())
    friend.run("testimony", "add", "came.age", "--production", "case")
    person.lock(SHORT, [])
    pretty = person.letters().decode().replace("-----", "\u2014\u2014-").replace("\n", "\r\n")
    friend.run("testimony", "add", "--production", "case", typed=pretty.encode())
    told = friend.run("testimony", "list", "--production", "case")["told"]
    found = sorted((one["text"], [(file["name"], file["bytes"]) for file in one["files"]])
                   for one in told)  # of one day nobody knows which came first
    if found != [(SHORT, []), (SHORT, [("1.jpg", len(PHOTO))])]:
        yield str(found)
    person.page = before


def is_shared_on_android_and_added(person: Person, keys: Keys) -> Iterator[str]:
    """A photograph of a phone's size. A file that was cut short is refused."""
    top, before = keys.top / "android", person.page
    top.mkdir()
    friend = Abroad(top)
    friend.found("case", ["notes"])
    friend.run("testimony", "page", "--out", "case.html")
    person.page, photo = top / "case.html", top / "photo.jpg"
    photo.write_bytes(PHOTO * 2)
    lock_on_android(person, photo)
    person.page = before
    person.press("#send")
    person.browser.wait("Boolean(window.shared) || part('send').hidden")
    shared = person.browser.run("window.shared || ''")
    for size in (5000, len(shared) - 5000):
        (top / "cut.txt").write_text(shared[:size])
        friend.run("testimony", "add", "cut.txt", code=2 if size == 5000 else 4)
    (top / "notes.txt").write_text(shared)
    friend.run("testimony", "add", "notes.txt")
    found = [(one["text"], [(file["name"], file["bytes"]) for file in one["files"]])
             for one in friend.run("testimony", "list")["told"]]
    if found != [(SHORT, [("1.jpg", 2 * len(PHOTO))])]:
        yield str(found)


# ---- what stays ----

def session_of(data: bytes) -> bytes:
    """Firefox packs its sessions: LZ4 behind a mark and the length."""
    if not data.startswith(b"mozLz40\0"):
        return b""
    length = int.from_bytes(data[8:12], "little")
    plain = ctypes.create_string_buffer(length)
    found = ctypes.CDLL(ctypes.util.find_library("lz4")).LZ4_decompress_safe(
        data[12:], plain, len(data) - 12, length)
    return plain.raw[:max(found, 0)]


def lies_in(top: pathlib.Path, text: str) -> bool:
    """In any form, in any file or its name."""
    looked_for = canary.shapes(text.encode())
    for path in place.tree_files(top):
        try:
            data = bytes(path) + b"\n" + path.read_bytes()
        except FileNotFoundError:  # the browser tidies up
            continue
        pieces = [data, session_of(data[len(bytes(path)) + 1:]),
                  *(plain for *_, plain in canary.unpacked(data))]
        if any(shape in piece for piece in pieces for shape in looked_for):
            return True
    return False


def lingers(browser: Browser | Firefox) -> None:
    """Until the browser has written down what it keeps of fields: a field that is not ours stands
    beside ours, and lies in the profile by then. So the search does find such things."""
    note = f"note {os.urandom(8).hex()}"
    browser.run("(() => { const other = document.createElement('textarea'); other.id = 'other';"
                "document.body.prepend(other); })()")
    browser.write("#other", note)
    browser.run("history.pushState({}, '', '#' + Math.random())")
    until = time.monotonic() + 60
    while not lies_in(pathlib.Path(browser.profile), note):
        if time.monotonic() > until:
            raise RuntimeError("the browser keeps no fields: this would prove nothing")
        time.sleep(0.5)


def stays_nowhere(person: Person, keys: Keys) -> Iterator[str]:
    """Neither while it is typed, nor once it is locked."""
    profile, browser = pathlib.Path(person.browser.profile), person.browser
    words = {screen: f"{screen} {os.urandom(8).hex()}" for screen in ("open", "locked")}

    person.go()
    browser.write("#told", words["open"])
    lingers(browser)
    person.lock(words["locked"], [])
    lingers(browser)
    person.press("[data-go=tell]")
    if browser.run("document.getElementById('told').value") != "":
        yield "it can be read once it is locked"
    if browser.run("(document.getElementById('told').focus(), document.execCommand('undo'), "
                   "document.getElementById('told').value)") != "":
        yield "it comes back with Ctrl-Z"
    yield from (f"what was typed on the screen '{screen}' lies in the profile"
                for screen, text in words.items() if lies_in(profile, text))


def is_gone_once_it_is_left(person: Person, keys: Keys) -> Iterator[str]:
    """Somebody comes in: another page, and the way back."""
    person.go()
    person.browser.write("#told", SHORT)
    other = keys.top / "other.html"
    other.write_text("<title>Weather</title>")
    person.browser.open(other)
    person.browser.run("history.back()")
    person.browser.wait("document.getElementById('told') !== null")
    if person.browser.run("document.getElementById('told').value") != "":
        yield "it is there again"


def asks_nobody(person: Person, _: Keys) -> Iterator[str]:
    """It asked for nothing but itself, and complained of nothing."""
    if isinstance(person.browser, Browser):
        yield from (url for url in person.browser.requests
                    if not url.startswith(("file://", "blob:")))
        yield from person.browser.complaints


# ---- what is seen ----

def is_plain_without_a_script(person: Person, keys: Keys) -> Iterator[str]:
    """As an iPhone shows it: what to do instead, in each language, and Persian first."""
    browser = person.browser
    assert isinstance(browser, Browser)
    browser.call("Emulation.setScriptExecutionDisabled", value=True)
    browser.call("Page.navigate", url=keys.page.as_uri())
    while browser.run("document.readyState") != "complete":
        time.sleep(0.01)
    said = browser.run("document.body.innerText").split("\n\n")
    first = browser.run("[...document.querySelectorAll('#bare p')].sort((one, other) => one."
                        "getBoundingClientRect().top - other.getBoundingClientRect().top)[0].lang")
    browser.call("Emulation.setScriptExecutionDisabled", value=False)
    if len(said) != 4 or first != "fa" or "send a voice message" not in "".join(said):
        yield f"{first}: {said}"


def fits_phone_and_screen(person: Person, keys: Keys) -> Iterator[str]:
    """In no language is anything cut at the side; axe finds nothing."""
    browser, axe, pictures = person.browser, os.environ.get("AXE"), os.environ.get("PICTURES")
    photo = keys.top / "عکس یک خانه با نامی که هیچ پایانی ندارد و باز هم ادامه دارد.jpg"
    photo.write_bytes(PHOTO)
    person.go()
    if axe:
        browser.run(pathlib.Path(axe).read_text("utf-8") + "; 0")
    browser.write("#told", SHORT)
    browser.choose("#add", [photo])
    for screen in ("safe", "leave-out", "tell", "locking", "locked"):
        browser.run(f"showSection('{screen}')")
        for language in browser.run("languages"):
            browser.run(f"(part('languages').value = '{language}', "
                        "part('languages').dispatchEvent(new Event('change')))")
            for width in (390, 1300):
                browser.size(width)
                where = f"{language}-{screen}-{width}"
                if browser.run("document.documentElement.scrollWidth > innerWidth"):
                    yield f"{where}: it is wider than that"
                if pictures:
                    browser.picture(pathlib.Path(pictures, f"{where}.png"))
                found = axe and json.loads(browser.run(
                    "axe.run().then((all) => JSON.stringify(all.violations.map((one) => "
                    "one.id + one.nodes.map((node) => node.html + node.failureSummary))))"))
                yield from (f"{where}: {one}" for one in found or ())


def speaks_persian_where_somebody_does(person: Person, _: Keys) -> Iterator[str]:
    """A phone is in English, and its owner has Persian as second language."""
    browser = person.browser
    for accepts, wanted in (("en-US,fa-IR", "fa"), ("fr-FR,en", "fr"), ("ckb,tr", "en")):
        browser.call("Emulation.setUserAgentOverride", userAgent="", acceptLanguage=accepts)
        person.begin()
        found = browser.run("document.documentElement.lang + part('languages').options[0].value")
        if found != wanted + "fa":
            yield f"{accepts}: {found}"
    browser.call("Emulation.setUserAgentOverride", userAgent="", acceptLanguage="en")


def does_nothing_when_it_was_altered(person: Person, keys: Keys) -> Iterator[str]:
    """One letter of the recipient is another one; the page as it was built has none."""
    page = keys.top / "altered.html"
    text = keys.page.read_text("utf-8")
    at = text.index(">age1") + 20
    for other in (text[:at] + ("q" if text[at] != "q" else "p") + text[at + 1:],
                  PAGE.read_text("utf-8")):
        page.write_text(other, "utf-8")
        person.browser.open(page)
        person.browser.wait("!document.getElementById('page').hidden")
        if "Do not use this page" not in person.browser.run("document.body.innerText") or \
                person.browser.run("document.querySelector('textarea') !== null"):
            yield "it takes words"


Step = Callable[[Person, Keys], Iterator[str]]


def main() -> int:
    """In Chromium as WebAssembly and without it, and in Firefox."""
    if not PAGE.exists() or not shutil.which("chromium") or not shutil.which("age"):
        print("1..0 # SKIP no page was built (page/build), or no chromium or age is here")
        return 0
    ways: dict[str, Callable[[], Any]] = {
        "chromium": Browser, "javascript": lambda: Browser("--js-flags=--noexpose-wasm"),
        "firefox": lambda: Firefox(**{"browser.sessionstore.interval": 500})}
    everywhere: list[Step] = [
        opens_with_age_and_tar, stays_while_something_is_wrong, stays_nowhere,
        is_gone_once_it_is_left]
    steps: dict[str, list[Step]] = {
        "chromium": [*everywhere, needs_no_memory_for_a_film, hands_it_to_a_messenger,
                     offers_saving_when_sharing_is_refused, is_shared_on_android_and_added,
                     is_written_by_the_program, comes_in_abroad, is_plain_without_a_script,
                     fits_phone_and_screen, speaks_persian_where_somebody_does,
                     does_nothing_when_it_was_altered, asks_nobody],
        "javascript": [opens_with_age_and_tar, asks_nobody],
        "firefox": everywhere,
    }
    if SHORT_FORM:
        ways = {"chromium": Browser}
        steps = {"chromium": [opens_with_age_and_tar, stays_while_something_is_wrong, stays_nowhere,
                              comes_in_abroad, does_nothing_when_it_was_altered, asks_nobody]}
    number, failed = 0, 0
    with tempfile.TemporaryDirectory() as name:
        for way, begin in ways.items():
            if way == "firefox" and not shutil.which("firefox-esr"):
                continue
            top = pathlib.Path(name, way)
            top.mkdir()
            keys = Keys(top)
            with begin() as browser:
                person = Person(browser, keys.page)
                for step in steps[way]:
                    bad = list(step(person, keys))
                    number += 1
                    failed += bool(bad)
                    for line in bad:
                        print("#", line.replace("\n", "\n# "))
                    print("not ok" if bad else "ok", number, "-",
                          f"tell__{step.__name__}_in_{way}", flush=True)
    print(f"1..{number}")
    return failed != 0


if __name__ == "__main__":
    sys.exit(main())
