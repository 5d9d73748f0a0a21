#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A joint letter from its first line to the newsroom: 61 names in three scripts, most of them given
in letter.html as `safelight letter make` wrote it. What was typed is in no file of the browser's
profile, and the page asks nobody anything. Prints TAP.

usage: test_joint_letter.py     as test_testimony.py
"""
from __future__ import annotations

import base64
import hashlib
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
from test_testimony import lies_in

sys.path.append(str(pathlib.Path(os.environ["SL_SOURCE"], "tests/story")))
sys.path.append(str(pathlib.Path(os.environ["SL_SOURCE"], "tests/seizure")))
import canary  # noqa: E402
import mailed_texts  # noqa: E402

SAFELIGHT = os.environ["SAFELIGHT"]
PAGE = pathlib.Path(os.environ["SL_SOURCE"], "build-page", "letter.html")
TEXT = ("Let them work.\n\nWe make films, and ask that our colleagues may. </script><b>!</b>\n\n"
        "بگذارید کار کنند. ما فیلم می‌سازیم، و می‌خواهیم همکارانمان هم بتوانند.\n")
SCRIPTS = [("Léa Omar Nina Paul Sofia Tom", "Marchand Okafor Weber"),
           ("لیلا آرش مریم کاوه نسرین بهرام", "احمدی حسن‌زاده کریمی"),
           ("Ольга Иван Дарья Пётр Зоя Юрий", "Шевчук Лебедь Бондарь")]
NAMES = [f"{first} {last}" for firsts, lasts in SCRIPTS for first in firsts.split()
         for last in lasts.split()]
PEOPLE = {name: f"Signal +1 555 010 {i:04}" for i, name in enumerate(NAMES)}  # 54 of them
TWICE = {"Lea MARCHAND": "lea@example.org", "Leila Ahmadi": PEOPLE["لیلا احمدی"]}
FALSE = {f"Nobody Knows {word}": f"{word}@example.org" for word in "Me Him Her Us Them".split()}
ALL = list((PEOPLE | TWICE | FALSE).items())
SAY_NO = NAMES[20:22]


class Appeal:
    """The publisher, three trustees, and whoever collects."""

    def __init__(self, top: pathlib.Path) -> None:
        self.top, self.out, self.came = top, top / "out", top / "came"
        self.page, self.count = self.out / "letter.html", 0
        words: list[str] = []
        for who in ("ana", "bo", "cy"):
            self.run(who, "trustee", "new", "--name", who, "--out", f"{who}.card",
                     "--no-passphrase")
            (top / who).mkdir()
            words += ["--trustee", f"{who}.card", "--keeper", f"at-{who}={top / who},device={who}"]
        self.run("publisher", "init", "appeal", "--quorum", "2", *words, "--need", "2", "--locker",
                 "names", "--no-passphrase")
        for who in ("ana", "bo", "cy"):
            self.run(who, "trustee", "accept", f"{who}.invite")
        (top / "appeal.txt").write_text(TEXT, "utf-8")
        self.signed("letter", "make", "appeal.txt", "--at", "50", "--out", "out", waits=6)
        shutil.copytree(self.out, self.came)

    def run(self, who: str, *words: str, code: int = 0) -> Any:
        """What the program says for machines, in that person's home."""
        done = subprocess.run([SAFELIGHT, "--home", self.top / "homes" / who, "--json", *words],
                              cwd=self.top, capture_output=True, text=True, check=False,
                              stdin=subprocess.DEVNULL)
        if done.returncode != code:
            raise RuntimeError(f"{who}: {words}: {done.returncode}\n{done.stdout}{done.stderr}")
        return json.loads(done.stdout)

    def signed(self, *words: str, waits: int) -> None:
        """The publisher asks, two trustees sign, the publisher collects."""
        text = self.run("publisher", *words, code=waits)["sha256"]
        for who in ("ana", "cy"):
            self.run(who, "approve", text, "--yes")
        self.run("publisher", *words)

    def gets(self, letters: str) -> None:
        """Each comes in another way."""
        came = list(mailed_texts.WHOLE.values())[self.count % len(mailed_texts.WHOLE)](letters)
        self.count += 1
        (self.came / f"message {self.count}").write_bytes(
            came.encode() if isinstance(came, str) else came)

    def names(self, *words: str, code: int = 0) -> Any:
        """The publisher, with the collector's folder."""
        return self.run("publisher", "letter", "names", "came", *words, code=code)

    def answer(self, option: str, names: list[str], *words: str, code: int = 0) -> Any:
        """The same for each of these people."""
        ids = {one["name"]: one["id"] for one in self.names("--list")["names"]}
        return self.names(*(word for name in names for word in (option, ids[name])), *words,
                          code=code)


class Person:
    """Somebody before the page."""

    def __init__(self, browser: Browser | Firefox, page: pathlib.Path) -> None:
        self.browser, self.page = browser, page
        if isinstance(browser, Browser):
            browser.call("Browser.setDownloadBehavior", behavior="allow",
                         downloadPath=str(browser.profile))

    def shown(self, screen: str) -> None:
        """Wait for a screen."""
        self.browser.wait(f"!document.getElementById('{screen}').hidden")

    def press(self, button: str) -> None:
        """A button of this screen."""
        self.browser.run(f"document.querySelector('section:not([hidden]) {button}').click()")

    def read(self, what: str, field: str = "innerText") -> str:
        """What stands there."""
        return str(self.browser.run(f"document.getElementById('{what}').{field}"))

    def go(self) -> None:
        """Open it, and go to the fields."""
        self.browser.open(self.page)
        self.shown("read")
        self.press("[data-go=sign]")

    def lock(self, name: str, reach: str) -> str:
        """What is to be sent."""
        self.browser.write("#name", name)
        self.browser.write("#reach", reach)
        self.press("#lock")
        self.shown("locked")
        return self.read("letters", "value")

    def next_one(self) -> None:
        """The phone is handed on."""
        self.press("[data-go=read]")
        self.press("[data-go=sign]")


# ---- the page ----

def shows_the_letter_and_says_what_follows(person: Person, _: Appeal) -> Iterator[str]:
    """The letter as text, whatever it says; four things above the first field."""
    person.go()
    if person.read("text", "textContent") != TEXT.rstrip("\n"):
        yield person.read("text", "textContent")
    said = person.read("sign")
    yield from (words for words in (
        "Your name will be published only if at least 50 people have signed.",
        "We will ask you to confirm before we publish your name.",
        "After publication, no name is removed from the letter, "
        "even if somebody is forced to ask for it.",
        "The publishers of this letter could read the names. You have to trust them.",
    ) if not 0 <= said.find(words) < said.find("Your name, as you want it published"))


def says_what_is_wrong_with_a_name(person: Person, _: Appeal) -> Iterator[str]:
    """And keeps what was typed."""
    for name, reach, words in ((" \u200f ", "x", "Write your name"), ("Ana", " ", "how we can"),
                               ("ش" * 501, "x", "too long"), ("Ana", "x" * 20000, "too long"),
                               ("# names: 9", "x", "cannot be published")):
        person.go()
        person.browser.write("#name", name)
        person.browser.write("#reach", reach)
        person.press("#lock")
        person.browser.wait("document.getElementById('wrong').textContent !== ''")
        if words not in person.read("wrong") or person.read("name", "value") != name:
            yield f"{words}: {person.read('wrong')}"


def has_one_size_and_hands_it_on(person: Person, _: Appeal) -> Iterator[str]:
    """LETTER-2: short or long; as letters, as a file, and to a messenger, which is played here."""
    person.go()
    person.browser.run("""(navigator.canShare = () => true,
        navigator.share = async (what) => { window.shared = what.text; })""")
    for name, reach in (("A", "b"), ("ش" * 500, "x" * 900)):
        letters = person.lock(name, reach)
        person.press("#send")
        person.press("#save")
        saved = pathlib.Path(person.browser.profile, person.read("saved-as"))
        while not saved.exists() or saved.stat().st_size < len(letters):
            time.sleep(0.05)
        if len(mailed_texts.binary(letters)) != 2248 or len(letters) > 4096 or \
                {saved.read_text(), person.browser.run("window.shared")} != {letters}:
            yield f"{name[0]}: {len(mailed_texts.binary(letters))} bytes"
        person.next_one()
        if person.read("letters", "value") + person.read("name", "value") != "":
            yield "the next one finds what was there before"


def takes_no_name_for_the_key_of_the_police(person: Person, appeal: Appeal) -> Iterator[str]:
    """LETTER-1, LETTER-10: another key or number in the letter, a signature too few, a page that
    was cut, and the page as it was built."""
    text = appeal.page.read_text("utf-8")
    given = re.findall(r'id="given">([^<]*)', text)[0]
    voice, letter, first, *_ = given.split("\n")
    made = subprocess.check_output(["age-keygen"], text=True)
    police = re.findall(r"age1\w+", made)[0]

    def with_letter(old: str, new: str) -> str:
        other = re.sub(old, new, base64.b64decode(letter).decode())
        return given.replace(letter, base64.b64encode(other.encode()).decode())

    page = appeal.top / "altered.html"
    for i, other in enumerate((with_letter(r"age1\w+", police), with_letter("with 50", "with 5"),
                               given.replace(first, ""), voice[:-3], "@LETTER.txt@")):
        page.write_text(text.replace(given, other), "utf-8")
        person.browser.open(page)
        person.browser.wait("!document.getElementById('page').hidden")
        said = person.browser.run("document.body.innerText")
        if "Do not use this page" not in said or "Let them work" in said or \
                person.browser.run("document.querySelector('input') !== null"):
            yield f"{i}: {said}"


def stays_nowhere(person: Person, _: Appeal) -> Iterator[str]:
    """As in test_testimony.py: a field that is not ours shows that the browser has written by
    then."""
    profile, browser = pathlib.Path(person.browser.profile), person.browser
    words = {what: f"{what} {os.urandom(8).hex()}" for what in ("typed", "name", "reach")}

    def lingers() -> None:
        note = f"note {os.urandom(8).hex()}"
        browser.run("(() => { const other = document.createElement('textarea'); other.id = 'other';"
                    "document.body.prepend(other); })()")
        browser.write("#other", note)
        browser.run("history.pushState({}, '', '#' + Math.random())")
        until = time.monotonic() + 240
        while not lies_in(profile, note):
            if time.monotonic() > until:
                raise RuntimeError("the browser keeps no fields: this would prove nothing")
            time.sleep(1)

    person.go()
    words["sealed text"] = person.lock(words["name"], words["reach"]).splitlines()[9]
    person.next_one()
    if browser.run("(document.getElementById('name').focus(), document.execCommand('undo'), "
                   "document.getElementById('name').value)") != "":
        yield "it comes back with Ctrl-Z"
    words["last sealed text"] = person.lock(words["name"], words["reach"]).splitlines()[9]
    browser.run("document.getElementById('sign').hidden = false")  # both screens at one look
    browser.write("#name", words["typed"])
    lingers()
    yield from (f"the {what} lies in the profile" for what, text in words.items()
                if lies_in(profile, text))


def is_gone_once_it_is_left(person: Person, appeal: Appeal) -> Iterator[str]:
    """Somebody comes in: another page, and the way back."""
    other = appeal.top / "other.html"
    other.write_text("<title>Weather</title>")
    person.go()
    person.lock("Ana", "ask Bo")
    person.browser.open(other)
    person.browser.run("history.back()")
    person.browser.wait("document.getElementById('read')?.hidden === false")
    if person.read("letters", "value") + person.read("name", "value") != "":
        yield "it is there again"


def erases_an_unused_name(person: Person, _: Appeal) -> Iterator[str]:
    """After ten minutes. The page still works, and keeps an encrypted text that is not sent yet."""
    def sleep(minutes: int) -> None:
        person.browser.run(f"((now) => {{ Date.now = () => now() + {minutes} * 60000; "
                           "document.dispatchEvent(new Event('visibilitychange')); })(Date.now)")

    person.go()
    person.browser.write("#name", "Ana")
    person.browser.write("#reach", "Bo")
    for minutes, expected in ((8, "AnaBo"), (2, "")):
        sleep(minutes)
        if (found := person.read("name", "value") + person.read("reach", "value")) != expected:
            yield f"after {minutes} more minutes: {found!r}"
    encrypted = person.lock("Ana", "Bo")
    sleep(10)
    if person.read("letters", "value") != encrypted:
        yield "the encrypted text is lost"


def fits_phone_and_screen(person: Person, _: Appeal) -> Iterator[str]:
    """In four languages, each with the number in it; nothing is cut at the side."""
    browser, pictures = person.browser, os.environ.get("PICTURES")
    person.go()
    person.lock("Ana", "ask Bo")
    promises = set()
    for language in ("fa", "ar", "fr", "en"):
        browser.run(f"(part('languages').value = '{language}', "
                    "part('languages').dispatchEvent(new Event('change')))")
        promises |= set(browser.run("[...part('promise').children].map((one) => one.textContent)"))
        if not re.search("50|۵۰|٥٠", person.read("only", "textContent")):
            yield person.read("only", "textContent")
        for screen in ("read", "sign", "locked"):
            browser.run(f"showSection('{screen}')")
            for width in (390, 1300):
                browser.size(width)
                if browser.run(f"document.documentElement.scrollWidth > {width}"):
                    yield f"{language}, {screen}: it is wider than {width}"
                if pictures:
                    browser.picture(pathlib.Path(pictures, f"{language}-{screen}-{width}.png"))
    if len(promises) != 16:
        yield f"not all is translated: {promises}"


def asks_nobody(person: Person, _: Appeal) -> Iterator[str]:
    """It asked for nothing but itself, and complained of nothing."""
    assert isinstance(person.browser, Browser)
    yield from (url for url in person.browser.requests if not url.startswith(("file://", "blob:")))
    yield from person.browser.complaints


# ---- the story ----

def gather(person: Person, appeal: Appeal, upto: int) -> Iterator[str]:
    """People sign, until so many have. Their keyboards put things around what they type."""
    person.go()
    for name, reach in ALL[appeal.count:upto]:
        typed = name.replace(" ", "\u00a0").replace("é", "e\u0301")
        appeal.gets(person.lock(f" {typed}\u200f", f"\u202a{reach}\u202c "))
        person.next_one()
    counted = appeal.run("nobody", "letter", "names", "came", code=0 if upto >= 50 else 6)
    if (counted["sealed"], counted["damaged"], counted["others"]) != (upto, 0, 0):
        yield str(counted)


def gathers_the_first_names(person: Person, appeal: Appeal) -> Iterator[str]:
    """Four in each of the other browsers."""
    yield from gather(person, appeal, appeal.count + 4)


def would_not_be_opened_with_49(person: Person, appeal: Appeal) -> Iterator[str]:
    """LETTER-3, LETTER-7."""
    yield from gather(person, appeal, 49)
    request = appeal.run("publisher", "unlock", "names", "--reason", "nearly all")["request"]
    for who in ("ana", "bo", "cy"):
        appeal.run(who, "approve", request, "--yes", "--names", "came", code=5)
    appeal.run("publisher", "unlock", "names", code=6)


def found_in(held: bytes, text: str) -> bool:
    """In any form: UTF-16, hex, base 64."""
    return any(shape in held for shape in canary.shapes(text.encode()))


def tells_the_collector_no_name(person: Person, appeal: Appeal) -> Iterator[str]:
    """All 61 are there; the police made theirs with age. The search does find the letter."""
    yield from gather(person, appeal, len(ALL) - len(FALSE))
    letter = (appeal.out / "LETTER.txt").read_bytes()
    for name, reach in FALSE.items():
        plain = f"{name}\n{reach}\n{hashlib.sha256(letter).hexdigest()}\n".encode()
        appeal.gets(subprocess.run(["age", "-a", "-r", letter.split()[-1].decode()], check=True,
                                   input=plain.ljust(2048, b"\0"),
                                   capture_output=True).stdout.decode())
    held = b"".join(file.read_bytes() for file in appeal.came.iterdir())
    if not found_in(held, "Let them work"):
        yield "the search finds nothing"
    yield from (word for one in ALL for word in one if found_in(held, word))


def is_opened_with_61(_: Person, appeal: Appeal) -> Iterator[str]:
    """Each trustee counts a copy; every name is as it was meant."""
    request = appeal.run("publisher", "unlock", "names", "--again", "--reason", "61")["request"]
    for who in ("ana", "bo"):
        shutil.copytree(appeal.came, appeal.top / f"{who}-copy")
        appeal.run(who, "approve", request, "--yes", "--names", f"{who}-copy")
    appeal.run("publisher", "unlock", "names")
    names = appeal.names("--list")["names"]
    if len(ALL) != 61 or sorted((one["name"], one["reach"]) for one in names) != sorted(ALL):
        yield str(names)
    if {one["name"] for one in names if one["like"]} != {*TWICE, "Léa Marchand", "لیلا احمدی"}:
        yield str([one for one in names if one["like"]])


def prints_nobody_with_49_left(_: Person, appeal: Appeal) -> Iterator[str]:
    """False ones and doubles are struck, two say no, and three cannot be reached at first."""
    appeal.answer("--strike", [*FALSE, *TWICE, *SAY_NO])
    reached = [name for name in NAMES[3:] if name not in SAY_NO]
    if appeal.answer("--keep", reached, "--out", "NAMES.txt", code=6)["waiting"] != 3:
        yield "not everybody is asked once more"
    shutil.copytree(appeal.top / "homes/publisher", appeal.top / "homes/impatient")
    said = appeal.run("impatient", "letter", "names", "came", "--strike-rest", "--out", "NAMES.txt",
                      code=5)
    if said["kept"] != 49 or (appeal.top / "NAMES.txt").exists():
        yield str(said)


def is_checked_by_a_newsroom(person: Person, appeal: Appeal) -> Iterator[str]:
    """The three say yes. The newsroom has voice.html, and gets letter and list."""
    appeal.answer("--keep", NAMES[:3], "--out", "out/NAMES.txt")
    appeal.signed("sign", "out/NAMES.txt", waits=0)
    browser = person.browser
    browser.open(appeal.out / "voice.html")
    browser.wait("!document.getElementById('page').hidden")
    browser.choose("#files", sorted([*appeal.out.glob("LETTER.*"), *appeal.out.glob("NAMES.*")]))
    browser.wait("document.querySelectorAll('#found section').length === 2")
    letter, names = browser.run("""[...document.querySelectorAll('#found section')].map((one) =>
        [one.dataset.code, [...one.querySelectorAll('.note')].map((note) => note.textContent).pop(),
         one.querySelector('.letter').textContent])""")
    digits = hashlib.sha256((appeal.out / "LETTER.txt").read_bytes()).hexdigest()
    if letter[0] != "ok" or "with 50 names" not in letter[1] or digits not in letter[1]:
        yield str(letter)
    if names[0] != "ok" or "52 names" not in names[1] or digits not in names[1] or \
            names[2].splitlines()[1:] != sorted(set(NAMES) - set(SAY_NO), key=str.encode):
        yield str(names)
    if os.environ.get("PICTURES"):
        browser.picture(pathlib.Path(os.environ["PICTURES"], "newsroom.png"))


Step = Callable[[Person, Appeal], Iterator[str]]
EVERYWHERE: list[Step] = [shows_the_letter_and_says_what_follows, stays_nowhere,
                          is_gone_once_it_is_left, takes_no_name_for_the_key_of_the_police]
WAYS: dict[str, tuple[Callable[[], Any], list[Step]]] = {
    "firefox": (lambda: Firefox(**{"browser.sessionstore.interval": 500}),
                [*EVERYWHERE, gathers_the_first_names]),
    "javascript": (lambda: Browser("--js-flags=--noexpose-wasm"),
                   [gathers_the_first_names, asks_nobody]),
    "chromium": (Browser, [
        *EVERYWHERE, says_what_is_wrong_with_a_name, has_one_size_and_hands_it_on,
        erases_an_unused_name, fits_phone_and_screen, would_not_be_opened_with_49,
        tells_the_collector_no_name, is_opened_with_61, prints_nobody_with_49_left,
        is_checked_by_a_newsroom, asks_nobody]),
}


def main() -> int:
    """One letter, in Firefox, and in Chromium without WebAssembly and with it."""
    if not PAGE.exists() or not shutil.which("chromium") or not shutil.which("age"):
        print("1..0 # SKIP no page was built (page/build), or no chromium or age is here")
        return 0
    number, failed = 0, 0
    with tempfile.TemporaryDirectory() as name:
        appeal = Appeal(pathlib.Path(name))
        for way, (begin, steps) in WAYS.items():
            if way == "firefox" and not shutil.which("firefox-esr"):
                continue
            with begin() as browser:
                person = Person(browser, appeal.page)
                for step in steps:
                    bad = list(step(person, appeal))
                    number += 1
                    failed += bool(bad)
                    for line in bad:
                        print("#", line.replace("\n", "\n# "))
                    print("not ok" if bad else "ok", number, "-",
                          f"letter__{step.__name__}_in_{way}", flush=True)
    print(f"1..{number}")
    return failed != 0


if __name__ == "__main__":
    sys.exit(main())
