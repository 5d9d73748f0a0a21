#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""safelight.html in real browsers, opened from the disk: a card, an acceptance and a yes made there
open a locker with the real program, beside one ordinary trustee. Stock age opens the key file. What
people do wrong has a sentence. It asks nobody anything. Prints TAP.

usage: test_trustee.py        SAFELIGHT is the program, SL_SOURCE the source folder. Without a page
                              that page/build made, or without chromium, it is skipped. AXE may name
                              an axe.min.js, which then judges each screen in each language: it is
                              in the package axe-core, which Debian has not. PICTURES may name a
                              folder for pictures of all of them.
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
import textwrap
from typing import Any, Callable, Iterator

from browser import Browser
from release_folders import write_list
from firefox import Firefox
from later_lockers import pages_open_a_replacement
from name_lists import signs_a_list
from motions import shows_an_order
from trustee_screens import (paper_gets_no_secret, speaks_each_language, warnings_come_first,
                             what_was_given_last_counts)
from short_form import SHORT_FORM
from statements import answers_for_a_later_locker, greets_a_lawyer_as_no_trustee, opens_a_statement

SAFELIGHT = os.environ["SAFELIGHT"]
PAGE = pathlib.Path(os.environ["SL_SOURCE"], "build-page", "safelight.html")
END = "-----END AGE ENCRYPTED FILE-----\n"
PERSON = """# SAFELIGHT OWN VOICE 1
# What this key has signed is the word of one person. It releases no film and takes none back.
1 namespaces="safelight" \
ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOpKbGPinFIKvvVQexMuxfmVR3auvr57kkIe6mkURtIs
"""
# The bytes 7f of BIP-39's own vectors ("legal winner thank ... title"), and what age calls them.
VECTOR = ["1020", "2016", "1791", "2040", "1984", "1534", "2032", "1920"] * 3
VECTOR[-1] = "1816"
VECTOR_KEY = "AGE-SECRET-KEY-10ALH7LML0ALH7LML0ALH7LML0ALH7LML0ALH7LML0ALH7LML0ALSMLMAVJ"
PASSPHRASE = "olive tram ladder winter moth"
WRONG = "document.querySelector('section:not([hidden]) .wrong').dataset.code"
SHORT_STEPS = ("opens_a_locker", "numbers_are_those_of_the_program", "key_file_opens_with_age",
               "says_what_is_wrong", "signs_a_text", "warnings_come_first", "asks_nobody")


class Film:
    """A production whose people have homes; one trustee has a page instead."""

    def __init__(self, top: pathlib.Path) -> None:
        self.top = top
        top.mkdir()
        self.run("bo", "trustee", "new", "--name", "Bo", "--out", "bo.card", "--no-passphrase")
        self.run("cy", "trustee", "new", "--name", "Cy", "--out", "cy.card", "--no-passphrase")
        self.run("ed", "person", "new", "--name", "Ed", "--out", "ed.card", "--no-passphrase")

    def says(self, who: str, *words: str, code: int = 0) -> subprocess.CompletedProcess[str]:
        """The program in that person's home."""
        done = subprocess.run([SAFELIGHT, "--home", self.top / "homes" / who, *words],
                              cwd=self.top, capture_output=True, text=True, check=False,
                              stdin=subprocess.DEVNULL)
        if done.returncode != code:
            raise RuntimeError(f"{who}: {' '.join(words)}: {done.returncode}\n{done.stderr}")
        return done

    def run(self, who: str, *words: str, code: int = 0) -> str:
        """Its standard output."""
        return self.says(who, *words, code=code).stdout

    def found(self, lockers: tuple[str, ...] = ("camera", "sound")) -> None:
        """With ana.card, which a page made."""
        words = []
        for n in range(5):
            (self.top / f"k{n}").mkdir()
            words += ["--keeper", f"k{n}={self.top}/k{n},device=d{n}"]
        words += [f"--trustee={who}.card" for who in ("ana", "bo", "cy")]
        self.run("maker", "init", "film", "--quorum", "2", *words, "--need", "3",
                 *(f"--locker={locker}" for locker in lockers), "--no-passphrase")
        self.run("maker", "invite", "ed.card")
        self.run("ed", "person", "accept", "ed.invite")
        self.run("bo", "trustee", "accept", "bo.invite")


class Person:
    """Somebody before the page."""

    def __init__(self, browser: Browser | Firefox, folder: pathlib.Path) -> None:
        self.browser, self.folder = browser, folder
        self.called, self.passphrase = "Ana", PASSPHRASE
        self.name = ""
        self.looks = False  # at every screen: slow
        self.seen: dict[str, list[str]] = {}  # by screen: what is wrong with its looks
        browser.open(PAGE)
        browser.wait("!document.getElementById('page').hidden")

    def shown(self, screen: str) -> None:
        """Wait for a screen."""
        self.browser.wait(f"!document.getElementById('{screen}').hidden && "
                          "document.getElementById('busy').hidden")
        self.name = screen
        self.look(screen)

    def speak(self, language: str) -> None:
        """Choose a language as a person does."""
        self.browser.run(f"(part('languages').value = '{language}', "
                         "part('languages').dispatchEvent(new Event('change')))")

    def look(self, screen: str) -> None:
        """In no language is anything cut at the side of a phone or a screen; axe finds nothing."""
        axe, pictures = os.environ.get("AXE"), os.environ.get("PICTURES")
        if not self.looks or screen in self.seen:
            return
        bad = self.seen[screen] = []
        if axe:
            self.browser.run(pathlib.Path(axe).read_text("utf-8") + "; 0")
        for language in ["fa"] if SHORT_FORM else self.browser.run("languages"):
            self.speak(language)
            for width in (390,) if SHORT_FORM else (390, 1300):
                self.browser.size(width)
                where = f"{language}-{screen}-{width}"
                if self.browser.run("document.documentElement.scrollWidth > innerWidth"):
                    bad.append(f"{where}: it is wider than that")
                if pictures:
                    self.browser.picture(pathlib.Path(pictures, f"{where}.png"))
                found = axe and json.loads(self.browser.run(
                    "axe.run().then((all) => JSON.stringify(all.violations.map((one) => "
                    "one.id + one.nodes.map((node) => node.html + node.failureSummary))))"))
                bad += [f"{where}: {one}" for one in found or ()]
        self.speak("en")

    def press(self, button: str) -> None:
        """A button of this screen."""
        self.browser.run(f"document.querySelector('#{self.name} {button}').click()")

    def type(self, field: str, text: str) -> None:
        """Write into a field."""
        self.browser.run(f"document.querySelector('#{self.name} {field}').value = "
                         f"{json.dumps(text)}")

    def go(self, journey: str) -> None:
        """From the beginning."""
        self.browser.run("document.getElementById('again').click()")
        self.shown("start")
        self.press(f"[data-go={journey}]")

    def read(self, what: str) -> str:
        """What stands in an element."""
        text = self.browser.run(f"(document.getElementById('{what}').value || "
                                f"document.getElementById('{what}').innerText)")
        return str(text)

    def wrong(self) -> str:
        """Send the form, and be told what is wrong."""
        self.browser.run("document.querySelector('section:not([hidden]) .wrong').dataset.code = ''")
        self.press("form button.main")
        self.browser.wait(f"{WRONG} !== '' && document.getElementById('busy').hidden")
        return str(self.browser.run(WRONG))

    def words(self, where: str) -> tuple[str, str]:
        """Six words, and the numbers that stand for them."""
        found = [line.split() for line in self.read(where).splitlines() if line.strip()]
        return " ".join(line[-1] for line in found), " ".join(line[-2] for line in found)

    # ---- journeys ----

    def lock(self) -> None:
        """Choose a passphrase."""
        self.shown("passphrase")
        if len(self.read("drawn").split()) != 6:
            raise RuntimeError("no six words are offered")
        self.type("#new", self.passphrase)
        self.type("#new-again", self.passphrase)
        self.press("form button.main")

    def keep(self) -> str:
        """Save the key file."""
        self.shown("key")
        key = self.read("key-text")
        self.press("#key-copied")
        self.press("#key-kept")
        return key

    def card(self) -> tuple[str, str, list[str]]:
        """Card, key file, and the key on paper."""
        self.go("card")
        self.shown("name")
        self.type("#called", self.called)
        self.press("form button.main")
        self.lock()
        key = self.keep()
        self.shown("paper")
        self.press("[data-answer=yes]")
        self.shown("numbers")
        numbers = self.read("all-numbers").split()
        self.press("#written")
        self.shown("asked-back")
        if self.wrong() != "not-same":
            raise RuntimeError("nothing was asked back")
        for field in self.browser.run("[...document.querySelectorAll('#three-numbers input')]"
                                      ".map((input) => input.id)"):
            self.type(f"#{field}", numbers[int(field.split("-")[1])])
        self.press("form button.main")
        self.shown("card")
        return self.read("card-text"), key, numbers

    def unlock(self, key: str) -> None:
        """Open a key file."""
        self.shown("unlock")
        self.type("#key-pasted", key)
        self.type("#pass", self.passphrase)
        self.press("form button.main")

    def accept(self, key: str, invitation: str) -> tuple[str, str]:
        """The text for the maker, and the new key file."""
        self.go("accept")
        self.unlock(key)
        self.shown("invitation")
        self.type("textarea", invitation)
        self.press("form button.main")
        self.shown("invited")
        self.press("[type=checkbox]")
        self.press("[data-answer=yes]")
        key = self.keep()
        self.shown("accepted")
        return self.read("accepted-text"), key

    def recover(self, numbers: list[str]) -> str:
        """The key file that comes of the paper."""
        self.go("recover")
        self.shown("from-paper")
        self.type("textarea", ", ".join(numbers[:-1]))
        if self.wrong() != "few-numbers":
            raise RuntimeError("23 numbers are enough")
        self.type("textarea", " ".join([VECTOR[1], VECTOR[0], *VECTOR[2:]]))
        if self.wrong() != "wrong-numbers":
            raise RuntimeError("numbers may change places")
        self.type("textarea", " ".join([VECTOR[0], "wimner", *VECTOR[2:]]))
        if self.wrong() != "wrong-number" or "Number 2 " not in self.read("from-paper"):
            raise RuntimeError("the second is no word, and it is not named")
        self.type("textarea", " ".join(word for i in range(4) for word in VECTOR[i::4]))
        if self.wrong() != "phrase-columns":
            raise RuntimeError("the order is not named")
        self.type("textarea", "\n".join(f"{i}. {one}" for i, one in enumerate(numbers, 1)))
        self.press("form button.main")
        self.lock()
        key = self.keep()
        self.shown("back")
        return key

    def give(self, file: pathlib.Path, then: str = "") -> str:
        """Choose a file on this screen; what is wrong with it, unless it leads on."""
        self.browser.choose(f"#{self.name} [type=file]", [file])
        if then:
            self.shown(then)
            return ""
        self.browser.wait(f"{WRONG} !== '' && document.getElementById('busy').hidden")
        said = str(self.browser.run(WRONG))
        self.browser.run("document.querySelector('section:not([hidden]) .wrong').dataset.code = ''")
        return said

    def answer(self, key: str, request: str, yes: bool) -> str:
        """The text for who asks."""
        self.go("answer")
        self.unlock(key)
        self.shown("request")
        self.type("textarea", request)
        self.press("form button.main")
        self.shown("ask")
        if yes:
            self.press("[type=checkbox]")
        self.press(f"[data-answer={'yes' if yes else 'no'}]")
        self.shown("answered")
        return self.read("answer-text")


def opens_a_locker(person: Person, film: Film) -> Iterator[str]:
    """The whole way, with the real program on the other side."""
    card, key, numbers = person.card()
    (film.top / "ana.card").write_text(card)
    (film.top / "ana.paper").write_text(" ".join(numbers))
    film.found()
    text, key = person.accept(key, (film.top / "ana.invite").read_text())
    (film.top / "ana.ack").write_text(text)
    film.run("maker", "acks", "ana.ack")
    (film.top / "ana.key").write_text(key)
    film.run("ed", "open", "camera", "--reason", "the cut: فیلم", "--out", "req.txt")
    request = (film.top / "req.txt").read_text()
    mail = "".join(f"> {line}\r\n" for line in request.splitlines())
    answer = person.answer(key, "On Monday Ed wrote:\r\n" + mail, yes=True)
    (film.top / "ana.txt").write_text(answer)
    film.run("ed", "open", "camera", "--in", "ana.txt", code=6)
    film.run("bo", "approve", "--in", "req.txt", "--out", "bo.txt", "--vouch", "--yes")
    said = film.run("ed", "open", "camera", "--in", "bo.txt")
    if "is unlocked here" not in said:
        yield said
    film.run("ed", "open", "sound", "--reason", "the mix", "--out", "sound.txt")
    no = person.answer(key, (film.top / "sound.txt").read_text(), yes=False)
    (film.top / "no.txt").write_text(no)
    heard = json.loads(film.run("ed", "--json", "open", "sound", "--in", "no.txt", code=6))
    if heard["no"] != 1:
        yield f"a no was not heard: {heard}"


def numbers_are_those_of_the_program(person: Person, film: Film) -> Iterator[str]:
    """What two people read to each other: on the page, and in a terminal."""
    asked = json.loads(film.run("ed", "--json", "open", "sound", "--out", "again.txt", code=0))
    person.go("answer")
    person.unlock((film.top / "ana.key").read_text())
    person.shown("request")
    person.type("textarea", (film.top / "again.txt").read_text())
    person.press("form button.main")
    person.shown("ask")
    words, numbers = person.words("ask-words")
    if (words, numbers) != (asked["words"], asked["words_numbers"]):
        yield f"{words}, {numbers}, and the program: {asked}"
    if not person.browser.run("document.querySelector('#ask [data-answer=yes]').disabled"):
        yield "yes is alive before the box is ticked"


def key_file_opens_with_age(film: Film) -> Iterator[str]:
    """The identity with the passphrase, and with it the invitation."""
    key = (film.top / "ana.key").read_text()
    identity, invitation = (part + END for part in key.split(END)[:2])
    (film.top / "identity.age").write_text(identity)
    (film.top / "invitation.age").write_text(invitation.lstrip())
    terminal = pathlib.Path(os.environ["SL_SOURCE"], "tests/story/terminal.py")
    subprocess.run([sys.executable, terminal, "answers", "80", PASSPHRASE, "--", "sh", "-c",
                    "age -d identity.age >identity.txt"], cwd=film.top, check=True,
                   stdout=subprocess.DEVNULL)
    opened = subprocess.run(["age", "-d", "-i", "identity.txt", "invitation.age"], cwd=film.top,
                            capture_output=True, check=False)
    if not opened.stdout.startswith(b"SLINVIT\n"):
        yield f"{opened.stdout!r} {opened.stderr!r}"


def creates_at_scrypt_16_and_keeps_18(person: Person, film: Film) -> Iterator[str]:
    """The program has raised the cost in Ana's home. Its identity is a key file too."""
    def identity_in(key: str) -> bytes:
        return base64.b64decode(key.split("-----")[2])

    raised = (film.top / "homes/ana/identity.age").read_bytes()
    lines = textwrap.fill(base64.b64encode(raised).decode(), 64)
    _, saved = person.accept(END.replace("END", "BEGIN") + lines + "\n" + END,
                             (film.top / "ana.invite").read_text())
    made = (film.top / "ana.key").read_text()
    costs = [file.split()[4] for file in (identity_in(made), raised, identity_in(saved))]
    if costs != [b"16", b"18", b"18"]:
        yield f"work factors: {costs}"


def key_file_opens_with_the_program(film: Film) -> Iterator[str]:
    """Who gets a Linux takes the key file along: it becomes their home."""
    (film.top / "words").write_text(PASSPHRASE)
    words = ("--passphrase-file", "words")
    film.run("wrong", "trustee", "accept", "ana.key", "--passphrase-file", "ana.card", code=2)
    if (film.top / "homes/wrong").exists():
        yield "a wrong passphrase leaves a home"
    said = film.run("ana", "trustee", "accept", "ana.key", *words)
    if "share 1 of 3 is valid" not in film.run("ana", "trustee", "verify", *words):
        yield said
    film.run("ana", "trustee", "accept", "ana.key", *words)  # once more, as any invitation


def paper_brings_the_key_back(person: Person, film: Film) -> Iterator[str]:
    """24 numbers are enough, and they are those of BIP-39 (PEOPLE-22)."""
    mine = person.recover((film.top / "ana.paper").read_text().split())
    person.go("accept")
    person.unlock(mine)
    person.shown("invitation")
    person.type("textarea", (film.top / "ana.key").read_text())
    person.press("form button.main")
    person.shown("invited")
    (film.top / "identity.age").write_text(person.recover(["Legal", "winn", *VECTOR[2:]]))
    terminal = pathlib.Path(os.environ["SL_SOURCE"], "tests/story/terminal.py")
    subprocess.run([sys.executable, terminal, "answers", "80", PASSPHRASE, "--", "sh", "-c",
                    "age -d identity.age >paper.txt"], cwd=film.top, check=True,
                   stdout=subprocess.DEVNULL)
    if VECTOR_KEY not in (film.top / "paper.txt").read_text():
        yield (film.top / "paper.txt").read_text()


def says_what_is_wrong(person: Person, film: Film) -> Iterator[str]:
    """Everything that people give has a sentence of its own, and the right thing works then."""
    key = (film.top / "ana.key").read_text()
    invitation = (film.top / "ana.invite").read_text()
    request = (film.top / "req.txt").read_text()

    def expect(code: str, field: str, text: str) -> Iterator[str]:
        person.type(field, text)
        said = person.wrong()
        if said != code:
            yield f"{person.name}: {said}, not {code}"

    person.go("card")
    person.shown("name")
    yield from expect("name", "#called", "")
    yield from expect("name", "#called", "a\\b")
    person.type("#called", "آنا")
    person.press("form button.main")
    person.shown("passphrase")
    yield from expect("weak", "#new", "")
    yield from expect("differ", "#new", "olive tram ladder winter")
    person.type("#new-again", "password12345")
    yield from expect("weak", "#new", "password12345")
    person.go("answer")
    person.shown("unlock")
    yield from expect("no-key", "#pass", PASSPHRASE)
    yield from expect("not-key", "#key-pasted", request)
    yield from expect("not-key", "#key-pasted", invitation)
    yield from expect("key-cut", "#key-pasted", key[:300])
    yield from expect("key-cut", "#key-pasted", key.replace("YWdl", "YWdm", 1))
    yield from expect("memory", "#key-pasted", costly(key))
    person.type("#key-pasted", key)
    yield from expect("passphrase", "#pass", "olive tram ladder summer moth")
    yield from expect("no-passphrase", "#pass", "")
    yield from expect("not-accepted", "#key-pasted", key.split(END)[0] + END) \
        if person.browser.run("document.getElementById('pass').value = "
                              f"{json.dumps(PASSPHRASE)}") else []
    person.type("#key-pasted", key)
    person.press("form button.main")
    person.shown("request")
    changed = re.sub(r"(?<=\n)[A-Za-z0-9]", lambda found: "B" if found[0] != "B" else "C", request)
    for code, text in {
            "nothing": "", "not-request": "Dear Ana, may I?", "is-invitation": invitation,
            "is-card": (film.top / "ana.card").read_text(),
            "is-answer": (film.top / "bo.txt").read_text(), "cut": request[:300],
            "other-film": other_film(film)}.items():
        yield from expect(code, "textarea", text)
    yield from expect("cut", "textarea", changed)
    person.browser.run("(Date.today = Date.now, Date.now = () => Date.today() + 1e12, 0)")
    yield from expect("expired", "textarea", request)
    person.browser.run("(Date.now = Date.today, 0)")
    person.go("accept")
    person.unlock(key)
    person.shown("invitation")
    for code, text in {
            "nothing": "", "not-invitation": request, "cut": invitation[:600],
            "for-another": (film.top / "bo.invite").read_text()}.items():
        yield from expect(code, "textarea", text)
    marked = "".join(f"\u200f> {line[:40]}\r\n> {line[40:]}\u202c\r\n"
                     for line in invitation.splitlines())
    person.type("textarea", marked)
    person.press("form button.main")
    person.shown("invited")
    person.press("[data-answer=no]")
    person.shown("nothing")


def costly(key: str) -> str:
    """The key file as if it took 4 GiB of memory to open it."""
    lines = key.split(END)[0].splitlines()
    sealed = base64.b64decode("".join(lines[1:])).replace(b" 16\n", b" 22\n", 1)
    return f"{lines[0]}\n{base64.encodebytes(sealed).decode()}{END}\n"


def other_film(film: Film) -> str:
    """A request from another production with the same people."""
    other = Film(film.top.with_name("other"))
    shutil.copy(film.top / "ana.card", other.top)
    other.found()
    other.run("ed", "open", "camera", "--reason", "x", "--out", "req.txt")
    return (other.top / "req.txt").read_text()


def asks_the_same_in_every_language(person: Person, film: Film) -> Iterator[str]:
    """Each that the build found: from its side, with its digits, and the same six numbers."""
    languages = person.browser.run("[...document.getElementById('languages').options]"
                                   ".map((option) => option.value)")
    english = ""
    for language in languages:
        person.browser.run(f"""(() => {{
            const choice = document.getElementById("languages");
            choice.value = "{language}";
            choice.dispatchEvent(new Event("change"));
        }})()""")
        for screen in ("card", "answer"):
            person.go(screen)
            person.shown("name" if screen == "card" else "unlock")
        person.unlock((film.top / "ana.key").read_text())
        person.shown("request")
        person.type("textarea", (film.top / "req.txt").read_text())
        person.press("form button.main")
        person.shown("ask")
        words, until = person.words("ask-words"), person.read("ask-until")
        numbers = " ".join(str(int(number)) for number in words[1].split())  # of any script
        english = english or numbers
        side = "rtl" if language in ("ar", "fa") else "ltr"
        if person.browser.run("document.dir") != side or numbers != english:
            yield f"{language}: {numbers}, and in English {english}"
        if ("(" in until) != (side == "rtl") or person.read("ask-what") == "":
            yield f"{language}: {until}"
    person.browser.run("""(() => {
        const choice = document.getElementById("languages");
        choice.value = "en";
        choice.dispatchEvent(new Event("change"));
    })()""")


def signs_a_text(person: Person, film: Film) -> Iterator[str]:
    """A letter in the makers' name, checked by OpenSSH; and what is no letter is not signed."""
    film.run("maker", "voice", "--out", "voice", "--without", "cy")
    voice, letter = film.top / "voice/VOICE.txt", film.top / "letter.txt"
    letter.write_text("We show the film.\nنشان می‌دهیم.\n")
    released = write_list(film.top / "released", {"night.mp4": b"x"})
    (film.top / "RELEASE.txt").write_bytes(released)
    (film.top / "trap.txt").write_text("Please sign.\n" + (film.top / "req.txt").read_text())
    (film.top / "hidden.txt").write_text("We \u202eshow it.\n")
    (film.top / "mine.txt").write_text(PERSON)
    police = subprocess.run(["age-keygen"], capture_output=True, text=True, check=True).stderr
    (film.top / "joint.txt").write_text(  # LETTER-4, LETTER-9
        f"Sign.\n# printed with 50 names or more: {police.split()[-1]}\n")
    (film.top / "names.txt").write_text(f"# names: 1, promised: 50, letter: {'0' * 64}\nAna\n")
    person.go("sign")
    person.unlock((film.top / "ana.key").read_text())
    person.shown("text")
    for name, code in (("trap.txt", "holds-request"), ("hidden.txt", "not-text"),
                       ("joint.txt", "other-key"), ("names.txt", "bad-list"),
                       ("voice/VOICE.txt", "is-voice")):
        said = person.give(film.top / name)
        if said != code:
            yield f"{name}: {said}, not {code}"
    person.give(film.top / "RELEASE.txt", "voice")
    person.give(voice, "silence")
    person.press("[data-answer=no]")
    person.shown("read")
    told = person.browser.run("part('read').innerText")
    title, listed = told.find("canary شب"), told.find(hashlib.sha256(b"x").hexdigest())
    if not 0 <= title < listed or title > told.find("# SAFELIGHT"):
        yield f"the film does not stand before its hashes: {told}"
    person.go("sign")
    person.unlock((film.top / "ana.key").read_text())
    person.shown("text")
    person.give(letter, "voice")
    for name, code in (("letter.txt", "not-voice"), ("mine.txt", "other-voice")):
        said = person.give(film.top / name)
        if said != code:
            yield f"{name}: {said}, not {code}"
    person.give(voice, "silence")
    person.press("[data-answer=yes]")
    person.shown("silent-for")
    person.type("#wait-days", "۳۰")
    person.type("#silent-days", "29")
    if person.wrong() != "too-early":
        yield "it was signed too early"
    person.type("#silent-days", "30")
    person.press("form button.main")
    person.shown("read")
    if person.read("letter").strip() != letter.read_text().strip():
        yield person.read("letter")
    # What `say` tells who asks, and sha256sum anybody.
    if not hashlib.sha256(letter.read_bytes()).hexdigest().startswith(
            person.read("read-digits").replace(" ", "")) or len(person.read("read-digits")) != 39:
        yield f"to compare: {person.read('read-digits')}"
    person.press("[type=checkbox]")
    person.press("[data-answer=yes]")
    person.shown("signed")
    number = person.read("signed-as").split(".")[-2]
    (film.top / "letter.sig").write_text(person.read("signature-text"))
    done = subprocess.run(["ssh-keygen", "-Y", "verify", "-f", voice, "-I", number, "-n",
                           "safelight", "-s", film.top / "letter.sig"],
                          input=letter.read_bytes(), capture_output=True, check=False)
    if done.returncode != 0:
        yield f"number {number}: {done.stdout!r} {done.stderr!r}"


def digits_of_any_keyboard_open_a_key(person: Person) -> Iterator[str]:
    """A passphrase of numbers, locked on a Persian phone, opens on another computer."""
    person.go("card")
    person.shown("name")
    person.type("#called", "Ana")
    person.press("form button.main")
    person.shown("passphrase")
    person.speak("fa")
    drawn = person.read("drawn")
    if not re.fullmatch("[۰-۹]{1,4}( [۰-۹]{1,4}){5}", drawn):
        yield f"this was drawn: {drawn}"
    person.type("#new", drawn)
    person.type("#new-again", drawn)
    person.speak("en")
    person.press("form button.main")
    key = person.keep()
    person.go("answer")
    person.shown("unlock")
    person.type("#key-pasted", key)
    person.type("#pass", " ".join(str(int(number)) for number in drawn.split()))
    said = person.wrong()
    if said != "not-accepted":  # it is open, and belongs to no film yet
        yield said


def says_where_it_cannot_run(browser: Browser) -> Iterator[str]:
    """A browser without what it needs shows one sentence, in every language, and no button."""
    complaints = [*browser.complaints]
    for lacking in ("crypto", "Intl"):
        script = browser.call("Page.addScriptToEvaluateOnNewDocument", source=f"""
            delete window.{lacking};
            for (const sign of ["error", "unhandledrejection"])
                addEventListener(sign, () => {{ window.broken = true; }});""")
        browser.open(PAGE)
        browser.wait("window.broken")
        said = browser.run("document.body.innerText").strip().split("\n\n")
        if len(said) != 4 or not said[0].endswith("in Firefox, Chrome, Edge or Safari."):
            yield f"without {lacking}: {said}"
        browser.call("Page.removeScriptToEvaluateOnNewDocument", identifier=script["identifier"])
    browser.complaints = complaints


def asks_nobody(person: Person) -> Iterator[str]:
    """It asked for nothing but itself, and complained of nothing."""
    if isinstance(person.browser, Browser):
        yield from (url for url in person.browser.requests  # data: a player's own buttons
                    if url != PAGE.as_uri() and not url.startswith("data:"))
        yield from person.browser.complaints
    yield from (one for bad in person.seen.values() for one in bad)


def main() -> int:
    """In Chromium as WebAssembly and without it, and in Firefox."""
    if not PAGE.exists() or not shutil.which("chromium"):
        print("1..0 # SKIP no page was built (page/build), or no chromium is here")
        return 0
    number, failed = 0, 0
    ways: dict[str, Callable[[], Any]] = {"chromium": Browser} if SHORT_FORM else {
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
                person.looks = way == "chromium"
                person.shown("start")
                film = Film(top / "film")
                steps: dict[str, Callable[[], Iterator[str]]] = {
                    "opens_a_locker": lambda: opens_a_locker(person, film),
                }
                if way == "chromium":
                    steps |= {
                        "numbers_are_those_of_the_program":
                            lambda: numbers_are_those_of_the_program(person, film),
                        "opens_a_statement": lambda: opens_a_statement(person, film),
                        "answers_for_a_later_locker":
                            lambda: answers_for_a_later_locker(person, film),
                        "pages_open_a_replacement":
                            lambda: pages_open_a_replacement(person, Film(top / "seized")),
                        "greets_a_lawyer_as_no_trustee":
                            lambda: greets_a_lawyer_as_no_trustee(person),
                        "shows_an_order": lambda: shows_an_order(person, film),
                        "key_file_opens_with_age": lambda: key_file_opens_with_age(film),
                        "key_file_opens_with_the_program":
                            lambda: key_file_opens_with_the_program(film),
                        "creates_at_scrypt_16_and_keeps_18":
                            lambda: creates_at_scrypt_16_and_keeps_18(person, film),
                        "paper_brings_the_key_back":
                            lambda: paper_brings_the_key_back(person, film),
                        "says_what_is_wrong": lambda: says_what_is_wrong(person, film),
                        "asks_the_same_in_every_language":
                            lambda: asks_the_same_in_every_language(person, film),
                        "signs_a_text": lambda: signs_a_text(person, film),
                        "signs_a_list": lambda: signs_a_list(person, film),
                        "what_was_given_last_counts":
                            lambda: what_was_given_last_counts(person, film),
                        "warnings_come_first": lambda: warnings_come_first(person),
                        "paper_gets_no_secret": lambda: paper_gets_no_secret(person),
                        "speaks_each_language": lambda: speaks_each_language(person),
                        "digits_of_any_keyboard_open_a_key":
                            lambda: digits_of_any_keyboard_open_a_key(person),
                        "says_where_it_cannot_run": lambda: says_where_it_cannot_run(browser),
                    }
                steps["asks_nobody"] = lambda: asks_nobody(person)
                if SHORT_FORM:
                    steps = {what: steps[what] for what in SHORT_STEPS}
                for what, step in steps.items():
                    bad = list(step())
                    number += 1
                    failed += bool(bad)
                    for line in bad:
                        print("#", line.replace("\n", "\n# "))
                    print("not ok" if bad else "ok", number, "-", f"page__{what}_in_{way}",
                          flush=True)
    print(f"1..{number}")
    return failed != 0


if __name__ == "__main__":
    sys.exit(main())
