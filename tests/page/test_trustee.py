#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""safelight.html in real browsers, opened from the disk: a card, an acceptance and a yes made there
open a locker with the real program, beside one ordinary trustee. Stock age opens the key file. What
people do wrong has a sentence. It asks nobody anything. Prints TAP.

usage: test_trustee.py        SAFELIGHT is the program, SL_SOURCE the source folder. Without a page
                              that page/build made, or without chromium, it is skipped.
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
from trustee_inputs import (goes_on_after_an_interruption, locks_on_every_screen,
                            what_was_given_last_counts)
from trustee_person import PAGE, Person
from trustee_screens import paper_gets_no_secret
from short_form import SHORT_FORM
from statements import answers_for_a_later_locker, greets_a_lawyer_as_no_trustee, opens_a_statement

SAFELIGHT = os.environ["SAFELIGHT"]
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
SHORT_STEPS = ("opens_a_locker", "numbers_are_those_of_the_program", "key_file_opens_with_age",
               "says_what_is_wrong", "signs_a_text", "locks_on_every_screen", "asks_nobody")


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


def recover(person: Person, numbers: list[str]) -> str:
    """The key file that comes of the paper."""
    person.restart()
    person.press("recover")
    person.shown("from-paper")
    person.type("textarea", ", ".join(numbers[:-1]))
    if person.wrong() != "few-numbers":
        raise RuntimeError("23 numbers are enough")
    person.type("textarea", " ".join([VECTOR[1], VECTOR[0], *VECTOR[2:]]))
    if person.wrong() != "wrong-numbers":
        raise RuntimeError("numbers may change places")
    person.type("textarea", " ".join([VECTOR[0], "wimner", *VECTOR[2:]]))
    if person.wrong() != "wrong-number" or "Number 2 " not in person.read():
        raise RuntimeError("the second is no word, and it is not named")
    person.type("textarea", " ".join(word for i in range(4) for word in VECTOR[i::4]))
    if person.wrong() != "phrase-columns":
        raise RuntimeError("the order is not named")
    person.type("textarea", "\n".join(f"{i}. {one}" for i, one in enumerate(numbers, 1)))
    person.submit()
    person.choose_passphrase()
    key = person.keep()
    person.shown("restored")
    return key


def opens_a_locker(person: Person, film: Film) -> Iterator[str]:
    """The whole way, with the real program on the other side."""
    card, key, numbers = person.card()
    (film.top / "ana.card").write_text(card)
    (film.top / "ana.paper").write_text(" ".join(numbers))
    (film.top / "first.key").write_text(key)
    film.found()
    text, key = person.accept(key, (film.top / "ana.invite").read_text())
    (film.top / "ana.ack").write_text(text)
    film.run("maker", "acks", "ana.ack")
    (film.top / "ana.key").write_text(key)
    film.run("ed", "unlock", "camera", "--reason", "the cut: فیلم", "--out", "req.txt")
    request = (film.top / "req.txt").read_text()
    mail = "".join(f"> {line}\r\n" for line in request.splitlines())
    answer = person.answer(key, "On Monday Ed wrote:\r\n" + mail, yes=True)
    (film.top / "ana.txt").write_text(answer)
    film.run("ed", "unlock", "camera", "--in", "ana.txt", code=6)
    film.run("bo", "approve", "--in", "req.txt", "--out", "bo.txt", "--vouch", "--yes")
    said = film.run("ed", "unlock", "camera", "--in", "bo.txt")
    if "is unlocked here" not in said:
        yield said
    film.run("ed", "unlock", "sound", "--reason", "the mix", "--out", "sound.txt")
    no = person.answer(key, (film.top / "sound.txt").read_text(), yes=False)
    (film.top / "no.txt").write_text(no)
    heard = json.loads(film.run("ed", "--json", "unlock", "sound", "--in", "no.txt", code=6))
    if heard["no"] != 1:
        yield f"a no was not heard: {heard}"


def numbers_are_those_of_the_program(person: Person, film: Film) -> Iterator[str]:
    """What two people read to each other: on the page, and in a terminal."""
    asked = json.loads(film.run("ed", "--json", "unlock", "sound", "--out", "again.txt", code=0))
    person.open_key((film.top / "ana.key").read_text())
    person.give((film.top / "again.txt").read_text(), "ask")
    words, numbers = person.words()
    if (words, numbers) != (asked["words"], asked["words_numbers"]):
        yield f"{words}, {numbers}, and the program: {asked}"
    if not person.browser.run("document.querySelector('[data-does=yes]').disabled"):
        yield "yes is alive before the box is ticked"


def key_file_opens_with_age(person: Person, film: Film) -> Iterator[str]:
    """The identity with the passphrase, and with it the invitation."""
    key = (film.top / "ana.key").read_text()
    identity, invitation = (part + END for part in key.split(END)[:2])
    (film.top / "identity.age").write_text(identity)
    (film.top / "invitation.age").write_text(invitation.lstrip())
    terminal = pathlib.Path(os.environ["SL_SOURCE"], "tests/story/terminal.py")
    subprocess.run([sys.executable, terminal, "answers", "80", person.passphrase, "--", "sh", "-c",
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


def key_file_opens_with_the_program(person: Person, film: Film) -> Iterator[str]:
    """Who gets a Linux takes the key file along: it becomes their home."""
    (film.top / "words").write_text(person.passphrase)
    words = ("--passphrase-file", "words")
    film.run("wrong", "trustee", "accept", "ana.key", "--passphrase-file", "ana.card", code=2)
    if (film.top / "homes/wrong").exists():
        yield "a wrong passphrase leaves a home"
    said = film.run("ana", "trustee", "accept", "ana.key", *words)
    if "Do not call again" not in " ".join(said.split()):
        yield said
    if "share 1 of 3 is valid" not in film.run("ana", "trustee", "verify", *words):
        yield said
    film.run("ana", "trustee", "accept", "ana.key", *words)  # once more, as any invitation


def paper_brings_the_key_back(person: Person, film: Film) -> Iterator[str]:
    """24 numbers are enough, and they are those of BIP-39 (PEOPLE-22)."""
    mine = recover(person, (film.top / "ana.paper").read_text().split())
    person.press("on")
    person.give(film.top / "ana.key", "invited")
    person.open(film.top / "ana.key", mine)
    person.shown("invited")
    person.look("invited-key-file")
    if "I called" in person.read():
        yield "her old key file needs another call to the administrator"
    (film.top / "identity.age").write_text(recover(person, ["Legal", "winn", *VECTOR[2:]]))
    terminal = pathlib.Path(os.environ["SL_SOURCE"], "tests/story/terminal.py")
    subprocess.run([sys.executable, terminal, "answers", "80",
                    person.passphrase_of(film.top / "identity.age"), "--", "sh", "-c",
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
            yield f"{field}: {said}, not {code}"

    person.begin_contact()
    yield from expect("name", "#called", "")
    yield from expect("name", "#called", "a\\b")
    person.type("#called", "آنا")
    person.submit()
    person.shown("passphrase")
    yield from expect("not-suggested", "#new", "")
    yield from expect("differ", "#new", person.read("suggested"))
    for own in ("Maryam1370", "stone river lamp cloud orbit ladder"):
        person.type("#new-again", own)
        yield from expect("not-suggested", "#new", own)
    person.restart()
    person.give(film.top / "req.txt", "unlock")
    yield from expect("no-key", "#pass", person.passphrase)
    yield from expect("not-key", "#key-pasted", request)
    yield from expect("not-key", "#key-pasted", invitation)
    yield from expect("key-cut", "#key-pasted", key[:300])
    yield from expect("key-cut", "#key-pasted", key.replace("YWdl", "YWdm", 1))
    yield from expect("memory", "#key-pasted", costly(key))
    person.type("#key-pasted", key)
    yield from expect("passphrase", "#pass", "olive tram ladder summer moth")
    yield from expect("no-passphrase", "#pass", "")
    person.type("#pass", person.passphrase)
    yield from expect("not-accepted", "#key-pasted", key.split(END)[0] + END)
    person.give(key, "ask")
    person.click("#again")
    changed = re.sub(r"(?<=\n)[A-Za-z0-9]", lambda found: "B" if found[0] != "B" else "C", request)
    for code, text in {
            "nothing": "", "pasted-text": "Dear Ana, may I?",
            "is-card": (film.top / "ana.card").read_text(),
            "is-answer": (film.top / "bo.txt").read_text(), "cut": request[:300],
            "other-film": other_film(film)}.items():
        yield from expect(code, "textarea", text)
    yield from expect("cut", "textarea", changed)
    person.set_clock(1e7)
    person.open_key(key)
    yield from expect("expired", "textarea", request)
    person.set_clock(0)
    yield from expect("for-another", "textarea", (film.top / "bo.invite").read_text())
    person.press("other-key")
    person.shown("unlock")
    person.open_key(key)
    yield from expect("cut", "textarea", invitation[:600])
    marked = "".join(f"\u200f> {line[:40]}\r\n> {line[40:]}\u202c\r\n"
                     for line in invitation.splitlines())
    person.open(marked, key)
    person.shown("invited")
    person.press("no")
    person.shown("declined")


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
    other.run("ed", "unlock", "camera", "--reason", "x", "--out", "req.txt")
    return (other.top / "req.txt").read_text()


def asks_the_same_in_every_language(person: Person, film: Film) -> Iterator[str]:
    """Each that the build found: from its side, with its digits, and the same six numbers."""
    languages = person.browser.run("[...document.getElementById('languages').options]"
                                   ".map((option) => option.value)")
    english = ""
    person.open_key(film.top / "ana.key")
    for language in languages:
        person.click("#again")
        person.speak(language)
        person.give(film.top / "req.txt", "ask")
        words, until = person.words(), person.read("expires")
        numbers = " ".join(str(int(number)) for number in words[1].split())  # of any script
        english = english or numbers
        side = "rtl" if language in ("ar", "fa") else "ltr"
        if person.browser.run("document.dir") != side or numbers != english:
            yield f"{language}: {numbers}, and in English {english}"
        if ("(" in until) != (side == "rtl") or person.read() == "":
            yield f"{language}: {until}"
    person.speak("en")


def signs_a_text(person: Person, film: Film) -> Iterator[str]:
    """A letter in the makers' name, checked by OpenSSH; and what is no letter is not signed."""
    film.run("maker", "signers", "--out", "voice", "--without", "cy")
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
    person.open_key((film.top / "ana.key").read_text())
    person.give(film.top / "trap.txt", "ask")  # A text with a request is never offered to sign.
    if "Were you asked to sign a text? Stop" not in person.read():
        yield "no warning of a request that is hidden in a text"
    person.click("#again")
    for name, code in (("hidden.txt", "not-text"),
                       ("joint.txt", "other-key"), ("names.txt", "bad-list"),
                       ("voice/VOICE.txt", "is-voice")):
        said = person.give(film.top / name)
        if said != code:
            yield f"{name}: {said}, not {code}"
    person.give(film.top / "RELEASE.txt", "signers")
    person.give(voice, "silence")
    person.press("no")
    person.shown("read")
    told = person.read()
    title, listed = told.find("canary شب"), told.find(hashlib.sha256(b"x").hexdigest())
    if not 0 <= title < listed or title > told.find("# SAFELIGHT"):
        yield f"the film does not stand before its hashes: {told}"
    for button, screen in (("on", "sign"), ("no", "unsigned"), ("on", "start")):
        person.press(button)
        person.shown(screen)
    person.give(letter, "signers")
    for name, code in (("letter.txt", "not-voice"), ("mine.txt", "other-voice")):
        if (said := person.give(film.top / name)) != code:
            yield f"{name}: {said}, not {code}"
    person.give(voice, "silence")
    person.press("yes")
    person.shown("silent-for")
    person.type("#wait-days", "۳۰")
    person.type("#silent-days", "29")
    if person.wrong() != "too-early":
        yield "it was signed too early"
    person.type("#silent-days", "30")
    person.submit()
    person.shown("read")
    if person.read("letter").strip() != letter.read_text().strip():
        yield person.read("letter")
    person.press("on")
    person.shown("sign")
    person.look("sign-silent")
    assert "Call the sender" not in person.read()  # The text waited for that person's silence.
    person.click("summary")
    # What `say` tells who asks, and sha256sum anybody.
    if not hashlib.sha256(letter.read_bytes()).hexdigest().startswith(
            person.read("fingerprint").replace(" ", "")) or len(person.read("fingerprint")) != 39:
        yield f"to compare: {person.read('fingerprint')}"
    person.agree()
    person.shown("signed")
    number = person.read("signed-as").split(".")[-2]
    (film.top / "letter.sig").write_text(person.read("output"))
    done = subprocess.run(["ssh-keygen", "-Y", "verify", "-f", voice, "-I", number, "-n",
                           "safelight", "-s", film.top / "letter.sig"],
                          input=letter.read_bytes(), capture_output=True, check=False)
    if done.returncode != 0:
        yield f"number {number}: {done.stdout!r} {done.stderr!r}"


def digits_of_any_keyboard_open_a_key(person: Person, film: Film) -> Iterator[str]:
    """A passphrase of numbers, locked on a Persian phone, opens on another computer."""
    person.begin_contact()
    person.type("#called", "Ana")
    person.submit()
    person.shown("passphrase")
    person.speak("fa")
    drawn = person.read("suggested")
    if not re.fullmatch("[۰-۹]{1,4}( [۰-۹]{1,4}){5}", drawn):
        yield f"this was drawn: {drawn}"
    person.type("#new", drawn)
    person.type("#new-again", drawn)
    person.speak("en")
    person.submit()
    key = person.keep()
    person.restart()
    person.give(film.top / "req.txt", "unlock")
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
    os.environ["LC_ALL"] = "C.UTF-8"  # Chromium encodes file names as the locale says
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
                    "opens_a_locker": lambda: opens_a_locker(person, film)}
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
                        "key_file_opens_with_age": lambda: key_file_opens_with_age(person, film),
                        "key_file_opens_with_the_program":
                            lambda: key_file_opens_with_the_program(person, film),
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
                        "locks_on_every_screen": lambda: locks_on_every_screen(person, film),
                        "paper_gets_no_secret": lambda: paper_gets_no_secret(person),
                        "goes_on_after_an_interruption":
                            lambda: goes_on_after_an_interruption(person, film),
                        "digits_of_any_keyboard_open_a_key":
                            lambda: digits_of_any_keyboard_open_a_key(person, film),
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
