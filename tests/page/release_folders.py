# SPDX-License-Identifier: GPL-3.0-or-later
"""Films' folders in every state in which a festival may get one. Written by hand after
docs/format/release.md, and signed by ssh-keygen.
"""
from __future__ import annotations

import hashlib
import pathlib
import shutil
from typing import Callable, Iterable, Iterator

FILES = {"film/night.en.vtt": b"WEBVTT\n\n00:00.000 --> 00:02.000\nNight.\n",
         "film/night.mp4": bytes(range(256)) * 5000, "notes.txt": b""}
MANY = FILES | {f"dcp/{i:03}.mxf": b"%d" % i for i in range(397)}
WITHDRAWN = {"back-by-three", "back-by-all-others", "back-renamed",
             "back-in-a-mail", "back-again"}  # of the folders below
CANARY = "canary"
Sign = Callable[[int, bytes], bytes]
Change = Callable[[pathlib.Path], object]


def put(folder: pathlib.Path, name: str, text: bytes, sign: Sign, who: Iterable[int]) -> None:
    """A text with the signatures of these."""
    (folder / f"{name}.txt").write_bytes(text)
    for i in who:
        (folder / f"{name}.{i}.sig").write_bytes(sign(i, text))


def in_a_mail(signatures: Iterable[bytes]) -> bytes:
    """As somebody forwards them."""
    quoted = "".join("> " + line + "\r\n" for signature in signatures
                     for line in signature.decode().splitlines())
    return ("Subject: Fwd: signatures\r\n\r\nHere they are.\r\n\r\n" + quoted).encode()


def write_list(folder: pathlib.Path, files: dict[str, bytes]) -> bytes:
    """The folder with its files, and the list of them."""
    lines = [f"# SAFELIGHT RELEASE 1\n# film: {CANARY} شب\n# cut: festival\n"
             f"# contact: films@a.example\n# files: {len(files)}\n"]
    for path, content in sorted(files.items()):
        (folder / path).parent.mkdir(parents=True, exist_ok=True)
        (folder / path).write_bytes(content)
        lines.append(f"{hashlib.sha256(content).hexdigest()}  {path}\n")
    return "".join(lines).encode()


def away(folder: pathlib.Path, *names: str) -> None:
    """Without these files."""
    for name in names:
        (folder / name).unlink()


def rename(folder: pathlib.Path, names: dict[str, str]) -> None:
    """Each by the other name."""
    for name, other in names.items():
        (folder / name).rename(folder / other)


def mail(folder: pathlib.Path, name: str, who: Iterable[int]) -> None:
    """The signatures of these, in a mail alone."""
    files = [folder / f"{name}.{i}.sig" for i in who]
    (folder / "mail.txt").write_bytes(in_a_mail([file.read_bytes() for file in files]))
    away(folder, *(file.name for file in files))


def renamed(back: Change, objection: Change) -> dict[str, list[Change]]:
    """What browsers, messengers and mail make of names. `back` lays a withdrawal there."""
    film = {"film/night.mp4": "night (1).mp4"}
    return {
        "signatures-renamed": [lambda f: rename(f, {
            "RELEASE.1.sig": "RELEASE.1 (1).sig", "RELEASE.2.sig": "RELEASE.2.sig.txt",
            "RELEASE.4.sig": "x.txt"})],
        "signatures-in-a-mail": [lambda f: mail(f, "RELEASE", (1, 2, 4))],
        "renamed": [lambda f: rename(f, film)],
        "renamed-and-altered": [lambda f: rename(f, film),
                                lambda f: (f / "night (1).mp4").write_bytes(b"x")],
        "back-renamed": [back, lambda f: rename(f, {
            f"WITHDRAWAL.{end}": f"WITHDRAWAL (1).{end}"
            for end in ("txt", "1.sig", "3.sig", "5.sig")})],
        "back-in-a-mail": [back, lambda f: mail(f, "WITHDRAWAL", (1, 3, 5))],
        "no-renamed": [back, objection,
                       lambda f: rename(f, {"OBJECTION.2.sig": "OBJECTION.2.sig.txt"})],
    }


def films(top: pathlib.Path, sign: Sign) -> Iterator[pathlib.Path]:
    """One folder after the other."""
    whole = top / "whole"
    text = write_list(whole, FILES)
    put(whole, "RELEASE", text, sign, (1, 2, 4))
    release = hashlib.sha256(text).hexdigest()
    back = f"# SAFELIGHT WITHDRAWAL 1\n# film: {CANARY} شب\n# release: {release}\n# reason: x\n"
    no = f"# SAFELIGHT OBJECTION 1\n# release: {release}\n"
    other = back.replace(release, "ab" * 32)
    yield whole

    def also(name: str, said: str, who: Iterable[int]) -> Callable[[pathlib.Path], None]:
        return lambda folder: put(folder, name, said.encode(), sign, who)

    happens: dict[str, list[Change]] = {
        "one-byte": [lambda f: (f / "film/night.mp4").write_bytes(FILES["film/night.mp4"][:-1])],
        "missing": [lambda f: away(f, "film/night.mp4")],
        "two-altered": [lambda f: away(f, "film/night.mp4", "film/night.en.vtt")],
        "one-more": [lambda f: (f / "film/extra.mp4").write_bytes(b"x")],
        "too-few": [lambda f: away(f, "RELEASE.4.sig")],
        "nobody": [lambda f: away(f, "RELEASE.1.sig", "RELEASE.2.sig", "RELEASE.4.sig")],
        "another-title": [lambda f: (f / "RELEASE.txt").write_bytes(text.replace(b"cut", b"cup"))],
        "mail": [lambda f: (f / "RELEASE.txt").write_bytes(text.replace(b"\n", b"\r\n"))],
        "strangers": [lambda f: put(f, "RELEASE", text, lambda i, said: sign(6, said), (1, 2, 4))],
        "one-key-thrice": [lambda f: put(f, "RELEASE", text, lambda i, said: sign(1, said),
                                         (1, 2, 4))],
        "two-more": [lambda f: (f / "a.txt").write_bytes(b"x"),
                     lambda f: (f / ".hidden").write_bytes(b"x")],
        "opened-on-other-systems": [lambda f: [(f / name).write_bytes(b"x") for name in (
            ".DS_Store", "film/._night.mp4", "film/Thumbs.db", "desktop.ini")]],
        "missing-and-altered": [lambda f: away(f, "film/night.mp4"),
                                lambda f: (f / "notes.txt").write_bytes(b"x")],
        "many": [lambda f: put(f, "RELEASE", write_list(f, MANY), sign, (2, 3, 5))],
        "a-bad-path": [lambda f: put(f, "RELEASE", text.replace(b"notes", b"../es"), sign,
                                     (1, 2, 4))],
        "back-by-two": [also("WITHDRAWAL", back, (1, 2))],
        "back-by-three": [also("WITHDRAWAL", back, (1, 3, 5))],
        "back-by-strangers": [lambda f: put(f, "WITHDRAWAL", back.encode(),
                                            lambda i, said: sign(6, said), (1, 3, 5))],
        "back-and-no": [also("WITHDRAWAL", back, (1, 3, 5)), also("OBJECTION", no, (2,))],
        "back-by-who-objected": [also("WITHDRAWAL", back, (1, 2, 3, 5)),
                                 also("OBJECTION", no, (2,))],
        "back-by-all-others": [also("WITHDRAWAL", back, (1, 3, 4, 5)),
                               also("OBJECTION", no, (2,))],
        "back-again": [also("WITHDRAWAL", back.replace("reason: x", "reason: y"), (1,)),
                       also("WITHDRAWAL (1)", back, (1, 3, 5))],
        "back-of-another": [also("WITHDRAWAL", other, (1, 3, 5))],
        "back-of-another-film": [also("WITHDRAWAL", back.replace("شب", "b"), (1, 3, 5))],
        "back-and-one-byte": [also("WITHDRAWAL", back, (1, 3, 5)),
                              lambda f: (f / "notes.txt").write_bytes(b"x")],
        "no-alone": [also("OBJECTION", no, (2,))],
        # It is the same text whoever objects, so none that lies there takes an objection away.
        "no-and-another-text": [also("WITHDRAWAL", back, (1, 3, 5)), also("OBJECTION", no, (2,)),
                                lambda f: (f / "OBJECTION.txt").write_bytes(b"x")],
        "no-without-its-text": [also("WITHDRAWAL", back, (1, 3, 5)), also("OBJECTION", no, (2,)),
                                lambda f: away(f, "OBJECTION.txt")],
    }
    happens |= renamed(also("WITHDRAWAL", back, (1, 3, 5)), also("OBJECTION", no, (2,)))
    for name, changes in happens.items():
        folder = top / name
        shutil.copytree(whole, folder)
        for change in changes:
            change(folder)
        yield folder
