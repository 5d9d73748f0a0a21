# SPDX-License-Identifier: GPL-3.0-or-later
"""The list of names under a joint letter, as safelight.html signs it: for test_trustee.py, whose
person and film they are.
"""
from __future__ import annotations

import hashlib
import pathlib
import shutil
from typing import TYPE_CHECKING, Iterator

if TYPE_CHECKING:
    from test_trustee import Film, Person


def signs_a_list(person: Person, film: Film) -> Iterator[str]:
    """TEXT-8, LETTER-11: the page remembers nothing, so it asks for letter and signatures."""
    appeal = type(film)(film.top.with_name("appeal"))
    shutil.copy(film.top / "ana.card", appeal.top)
    appeal.found(("names",))
    text, key = person.accept((film.top / "ana.key").read_text(),
                              (appeal.top / "ana.invite").read_text())
    (appeal.top / "ana.ack").write_text(text)
    appeal.run("maker", "acks", "ana.ack")
    appeal.run("cy", "trustee", "accept", "cy.invite")
    (appeal.top / "appeal.txt").write_text("Let them work.\n")
    appeal.run("maker", "letter", "make", "appeal.txt", "--at", "3", "--out", ".", code=6)
    for who, number in ("bo", 2), ("cy", 3):
        appeal.run(who, "approve", "--in", "LETTER.txt", "--out", f"LETTER.{number}.sig", "--yes")
    letter, names = appeal.top / "LETTER.txt", appeal.top / "NAMES.txt"
    digest = hashlib.sha256(letter.read_bytes()).hexdigest()

    def begin(promised: int, end: str = "") -> None:
        names.write_text(f"# names: 3, promised: {promised}, letter: {digest}{end}\nA\nB\nC\n")
        person.open_key(key)

    def expect(file: pathlib.Path, code: str) -> Iterator[str]:
        said = person.give(file)
        if said != code:
            yield f"{file.name}: {said}, not {code}"

    begin(3, " ")
    yield from expect(names, "lookalike")
    for promised in 2, 3:
        begin(promised)
        person.give(names, "signers")
        person.give(appeal.top / "VOICE.txt", "list-letter")
        yield from expect(appeal.top / "appeal.txt", "other-letter")
        if promised == 2:
            yield from expect(letter, "bad-list")
    person.give(letter, "list-signatures")
    yield from expect(appeal.top / "LETTER.2.sig", "letter-unsigned")
    person.choose(*sorted(appeal.top.glob("LETTER.*.sig")))
    person.shown("silence")
    person.press("no")
    person.sign()
    (appeal.top / "NAMES.1.sig").write_text(person.read("output"))
    appeal.run("bo", "approve", "--in", "NAMES.txt", "--out", "NAMES.2.sig", "--yes")
    appeal.run("ed", "release", "check", "NAMES.txt", "--voice", "VOICE.txt")
