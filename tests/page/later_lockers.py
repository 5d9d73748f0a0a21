# SPDX-License-Identifier: GPL-3.0-or-later
"""A step of test_trustee.py: trustees who have nothing but the page open the locker that `seized`
created, with key files from before it existed.
"""
from __future__ import annotations

import re
from typing import TYPE_CHECKING, Callable, Iterator

from statements import asking_for, bytes_of, decrypted, named, paste, says_yes

if TYPE_CHECKING:
    from test_trustee import Film, Person


def set_up(person: Person, film: Film) -> dict[str, str]:
    """Both trustees are pages. Returns their key files."""
    keys = {}
    for who in ("di", "ana"):
        card, keys[who], _ = person.card()
        (film.top / f"{who}.card").write_text(card)
    for keeper in ("k1", "k2"):
        (film.top / keeper).mkdir()
    film.run("maker", "init", "film", "--quorum=2", "--need=1", "--locker=camera",
             "--no-passphrase", *(f"--trustee={who}.card" for who in ("ana", "di", "bo")),
             *(f"--keeper={k}={film.top / k},device={k}" for k in ("k1", "k2")))
    for who in keys:
        text, keys[who] = person.accept(keys[who], (film.top / f"{who}.invite").read_text())
        (film.top / f"{who}.ack").write_text(text)
    film.run("maker", "acks", "ana.ack", "di.ack")
    film.run("maker", "invite", "ed.card")
    return keys


def forgeries(film: Film, letter: str) -> list[str]:
    """A changed name, another locker's C, and a locker from setup that is sent as a text."""
    vault = (film.top / "homes/maker/productions/film/vault.txt").read_text()
    from_setup = bytes.fromhex(re.findall(r"^sealed (\w+)", vault, re.M)[0])
    request = letter.split("-----BEGIN SAFELIGHT LOCKER")[0]
    later = bytes_of("LOCKER", letter)[1 + len("camera-2"):]
    return [request + named("camera-3", later),
            request + named("camera-2", later[:72] + from_setup[72:104] + later[104:]),
            asking_for(from_setup, bytes_of("REQUEST", letter)) + named("camera-2", from_setup)]


def entrust_key(run: Callable[..., object]) -> None:
    """The administrator gives her key to the trustees. `run` is that of a Film."""
    run("maker", "locker", "new", "film-key")


def warns_of_the_directors_key(person: Person, film: Film, key: str) -> Iterator[str]:
    """LTEXT-6"""
    entrust_key(film.run)
    film.run("maker", "unlock", "film-key", "--reason", "the cut", "--out", "key-request.txt")
    person.open(film.top / "key-request.txt", key)
    person.shown("entrusted-key")
    if "act as the director" not in person.read() or "film-key" in person.read():
        yield person.read()
    person.press("on")
    person.shown("ask")
    person.look("ask-administrator")
    if "may be arrested" not in person.read():
        yield "the trustee is told to call the administrator, without a warning"


def pages_open_a_replacement(person: Person, film: Film) -> Iterator[str]:
    """A card that the new kit wrote comes back with the answers of two pages."""
    looks, person.looks = person.looks, False  # earlier steps have checked these screens
    keys = set_up(person, film)
    film.run("maker", "seized", "ed", "--locker", "camera")
    film.run("maker", "kit", "camera", "--out", "new.kit", "--new-no-passphrase")
    (film.top / "card").mkdir()
    (film.top / "card/clip.mov").write_text("week three")
    film.run("crew", "offload", "card", "--kit", "new.kit", "--to", "camera", "--roll", "A002")
    film.run("maker", "unlock", "camera-2", "--reason", "the cut", "--out", "req.txt")
    letter = (film.top / "req.txt").read_text()
    for who, key in keys.items():
        (film.top / "ana.key").write_text(key)  # paste() opens this file
        yield from paste(person, film, *forgeries(film, decrypted(film, "req.txt")))
        shown, answer = says_yes(person, letter)
        if not re.search("camera footage .part 2.*added after the setup", shown, re.S):
            yield shown
        (film.top / f"{who}.txt").write_text(answer)
    person.looks = looks
    film.run("maker", "unlock", "camera-2", "--in", "di.txt", code=6)
    film.run("maker", "unlock", "camera-2", "--in", "ana.txt")
    film.run("maker", "restore", "camera-2/A002", "back")
    if (film.top / "back/clip.mov").read_text() != "week three":
        yield "the clip is not the card's"
    yield from warns_of_the_directors_key(person, film, keys["ana"])
