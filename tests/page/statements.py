# SPDX-License-Identifier: GPL-3.0-or-later
"""Steps of test_trustee.py for keys that are in no invitation: a statement, and a locker created
after the founding, which is written here from docs/format/locker-text.md alone. Also for a lawyer,
who has the page and is no trustee.
"""
from __future__ import annotations

import ctypes
import hashlib
import json
import os
import pathlib
import re
import sys
from typing import TYPE_CHECKING, Iterator

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / "quorum"))
from plain_quorum import expand, number, scalar, sodium, times, to_scalar  # noqa: E402
from plain_request import as_text, bytes_of, unencrypted  # noqa: E402

if TYPE_CHECKING:
    from test_trustee import Film, Person


def decrypted(film: Film, name: str) -> str:
    """A request file in the unencrypted form, from which forgeries are made."""
    return unencrypted(film.top / name, film.top / "homes/maker/productions/film/vault.txt")


def named(name: str, rest: bytes) -> str:
    """A LOCKER text."""
    return as_text("LOCKER", bytes([len(name)]) + name.encode() + rest)


def paste(person: Person, film: Film, *refused: str) -> Iterator[str]:
    """Come to the screen for requests, and be stopped at each of these."""
    person.open_key((film.top / "ana.key").read_text())
    for place, letter in enumerate(refused):
        person.type("textarea", letter)
        if (code := person.wrong()) != ("bad-request" if "LOCKER" in letter else "other-locker"):
            yield f"letter {place}: {code}"


def says_yes(person: Person, letter: str) -> tuple[str, str]:
    """What the page shows of a request, and the answer."""
    person.type("textarea", letter)
    person.submit()
    person.wait("document.querySelector('.decision')")
    shown = person.read()
    # These screens have more text than the usual request.
    if person.browser.run("part('screen').dataset.name") == "statement":
        person.look("statement-nameless" if "Not known" in shown else "statement")
        person.press("on")
        person.look("ask-statement")
    else:
        person.look("ask-later")
    person.shown("ask")
    person.agree()
    person.shown("answered")
    return shown, person.read("output")


def opens_a_statement(person: Person, film: Film) -> Iterator[str]:
    """The page names the author, whatever the asker claims or swaps."""
    (film.top / "said.txt").write_text("I take part freely.")
    letters = {}
    for who in ("maker", "ed"):
        film.run(who, "testimony", "add", "said.txt", "--to", "camera", "--for", "trustees")
    listed = film.says("ed", "testimony", "list").stderr
    names = dict(re.findall(r"by '(\w+)'.*(text-\w+)", listed))
    for who, name in names.items():
        film.run("ed", "unlock", name, "--reason", "heron denies it", "--out", f"{who}-asked.txt")
        letters[who] = decrypted(film, f"{who}-asked.txt")
    request, rest = letters["ed"].split("-----BEGIN SAFELIGHT LOCKER")[0], bytes_of(
        "LOCKER", letters["ed"])[3:]
    makers_entry = bytes_of("LOCKER", letters["maker"])[-480:]
    yield from paste(person, film, request, request + named("heron", rest),
                     request + named("", rest[:-480] + makers_entry))
    shown, answer = says_yes(person, (film.top / "ed-asked.txt").read_text())
    if not re.search(r"Author\s+ed\s.*cannot check whether.*only the claim.*heron", shown, re.S):
        yield shown
    yield from paste(person, film)
    if "cannot check the author's name" not in says_yes(person, request + named("", rest))[0]:
        yield "a request without the name gets no warning"
    (film.top / "ana-statement.txt").write_text(answer)
    film.run("bo", "approve", "--in", "ed-asked.txt", "--out", "bo-statement.txt", "--yes")
    film.run("ed", "unlock", names["ed"], "--in", "ana-statement.txt", "--in", "bo-statement.txt")
    if "I take part freely." not in film.run("ed", "--json", "testimony", "list"):
        yield "the statement is not open"


def later_locker(production: bytes, quorum: bytes, recipient: bytes, name: str) -> bytes:
    """A sealed locker with the id of LTEXT-3 and the proof of QUORUM-13. It holds no identity."""
    r, nonce, sealed = number(os.urandom(64)), number(os.urandom(64)), os.urandom(90)
    base2 = ctypes.create_string_buffer(32)
    sodium.crypto_core_ristretto255_from_hash(
        base2, expand(b"safelight/1 hash to group", b"safelight/1 second generator"))
    c, c2 = times(r), times(r, base2.raw)
    a, b, n = (len(one).to_bytes(2, "little") for one in (recipient, sealed, name))
    locker = hashlib.sha256(b"safelight/1 locker id\0" + production + c + a + recipient + n
                            + name.encode()).digest()[:16]
    bound = production + quorum[20:52] + locker + bytes(4) + a + recipient
    context = b"safelight/1 locker-" + hashlib.sha256(
        b"safelight/1 locker proof\0" + bound + b + sealed + c + c2).digest()
    dst = b"Seed-" + context
    seed = hashlib.sha512(b"\0\x20" + c + len(dst).to_bytes(2, "big") + dst).digest()
    d = to_scalar(context, b"\0\x40" + seed + b"\0\0\0\x20" + base2.raw + b"\0\x20" + c2
                  + b"Composite")
    m = times(d, base2.raw)
    points = (c, m, times(d, c2), times(nonce), times(nonce, m))
    challenge = to_scalar(context, b"".join(b"\0\x20" + p for p in points) + b"Challenge")
    return bytes(b"SLLOCKR\n\1\0\0\0\1\0" + a + b + bytes(6) + locker + production + c + c2
                 + scalar(challenge) + scalar(nonce - challenge * r) + recipient + sealed)


def asking_for(locker: bytes, model: bytes) -> str:
    """The request `model`, for this sealed locker and by a new key."""
    public, secret, signature = (ctypes.create_string_buffer(n) for n in (32, 64, 64))
    sodium.crypto_sign_keypair(public, secret)
    request = model[:48] + locker[24:40] + model[64:96] + public.raw + model[128:-64]
    signed = b"safelight/1 request\0" + request
    sodium.crypto_sign_detached(signature, None, signed, ctypes.c_ulonglong(len(signed)), secret)
    return as_text("REQUEST", request + signature.raw)


def answers_for_a_later_locker(person: Person, film: Film) -> Iterator[str]:
    """So does the program. Another name, another C and a locker of the founding are refused."""
    vault = (film.top / "homes/bo/productions/film/vault.txt").read_text()
    quorum, first = (bytes.fromhex(re.findall(rf"^{word} (\w+)", vault, re.M)[0])
                     for word in ("quorum", "sealed"))
    model = bytes_of("REQUEST", decrypted(film, "req.txt"))
    later = later_locker(model[64:96], quorum, first[200:262], "camera-2")
    request = asking_for(later, model)
    yield from paste(person, film, request + named("camera-3", later),
                     request + named("camera-2", later[:72] + first[72:104] + later[104:]),
                     asking_for(first, model) + named("camera-2", first))
    shown, answer = says_yes(person, request + named("camera-2", later))
    warned = re.search("camera footage .part 2.*added after the setup", shown, re.S)
    if not warned or "ANSWER" not in answer:
        yield shown
    (film.top / "later.txt").write_text(request + named("camera-2", later))
    said = json.loads(film.run("bo", "--json", "approve", "--in", "later.txt", "--out",
                               "bo-later.txt", "--vouch", "--yes"))
    if (said["locker"], said["later"]) != ("camera-2", True):
        yield str(said)


def greets_a_lawyer_as_no_trustee(person: Person) -> Iterator[str]:
    """Nothing before the button for files, or on the way to a card, makes her one."""
    person.restart()
    seen = person.read()
    person.begin_contact("receiver")
    seen += person.read()
    person.make_key()
    seen += person.read()
    person.press("no")
    person.shown("contact")
    person.look("contact-receiver")
    yield from re.findall("share of the key|trustee|invitation|administrator|maker",
                          seen + person.read())
