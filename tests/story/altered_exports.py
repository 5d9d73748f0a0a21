#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Alters copies of the exports of 57-verify-an-export.sh, and runs both verifiers on them.

usage: altered_exports.py GROUP        in that story's folder; SL_SEED chooses other alterations
"""
import json
import os
import pathlib
import random
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator
from typing import Any

WORK = pathlib.Path.cwd()
COPY = WORK / "a copy"
SCRIPT = os.environ["SL_SOURCE"] + "/src/jobs/testimony/check.sh"
PROGRAM = [os.environ["SAFELIGHT"], "testimony", "verify"]
TOOLS = "sh openssl cat cmp cut dd dirname grep mkdir od rm sed sort tail tr wc"  # no date
ENV = {"PATH": str(WORK / "tools"), "ROOTS": "tsa/root.pem", "SSL_CERT_FILE": "/nonexistent",
       "TMPDIR": str(WORK)}


def run(command: list[Any], **env: str) -> Any:
    return subprocess.run(command, env=ENV | env, capture_output=True, timeout=120, check=False)


def fresh(export: str = "court", change: str = "") -> None:
    shutil.rmtree(COPY, ignore_errors=True)
    shutil.copytree(WORK / export, COPY)
    subprocess.run(["sh", "-ec", change], cwd=COPY, check=True)


def both(passes: bool, *expected: str, **env: str) -> str:
    """Both have this verdict, and print the same lines, which hold everything expected."""
    script, program = run(["sh", SCRIPT, COPY], **env), run(PROGRAM + [COPY], **env)
    lines = [sorted(line for line in done.stdout.splitlines() if b"NOT VERIFIED" not in line)
             for done in (script, program)]
    assert (script.returncode, program.returncode) == ((0, 0) if passes else (1, 4)), \
        (script, program)
    assert lines[0] == lines[1] and script.stderr == b"", (script, program)
    assert re.fullmatch(b"[ -~\n]*", script.stdout), script
    for text in expected:
        assert text.encode() in script.stdout, (text, script)
    return script.stdout.decode()


def openssl(words: str, **more: Any) -> bytes:
    return subprocess.run(["openssl", *words.split()], check=True, capture_output=True,
                          **more).stdout


def wrap(tag: int, inner: bytes) -> bytes:
    size = (len(inner).bit_length() + 7) // 8
    length = bytes([len(inner)]) if len(inner) < 128 else \
        bytes([128 + size]) + len(inner).to_bytes(size, "big")
    return bytes([tag]) + length + inner


def content(element: bytes) -> tuple[bytes, bytes]:
    """The content of the first DER element, and what follows it."""
    length, at = element[1], 2
    if length > 127:
        at += length - 128
        length = int.from_bytes(element[2:at], "big")
    return element[at:at + length], element[at + length:]


def children(element: bytes) -> Iterator[bytes]:
    rest = content(element)[0]
    while rest:
        after = content(rest)[1]
        yield rest[:len(rest) - len(after)]
        rest = after


def signed_data(reply: bytes) -> list[bytes]:
    """Version, digests, signed content, certificates and signatures of a reply."""
    return list(children(content(list(children(list(children(reply))[1]))[1])[0]))


def genuine() -> None:
    fresh("fund")
    both(True, "2/text: unaltered", "a reviewer's summary")
    fresh("court", "touch incomplete.txt .DS_Store 1/Thumbs.db 1/._1.jpg dates/1/root-9.pem")
    said = both(True, "2/1.jpg: unaltered", "says O=berg", "calls itself incomplete", *(
        f"{name}: unproved" for name in ("index.html", "table.csv", "check.sh", ".DS_Store",
                                         "1/Thumbs.db", "1/._1.jpg", "dates/1/root-9.pem")))
    found = json.loads(run(PROGRAM + [COPY, "--json", "--roots", "tsa/root.pem"], ROOTS="").stdout)
    assert found["verified"] and found["incomplete"] and found["unaltered"] == 4, found
    assert [len(one["timestamps"]) for one in found["findings"] if one["reason"] == ""] == [2] * 4
    # The certificates have expired by then.
    assert both(True, DAY="5000", LD_PRELOAD=str(WORK / "later.so"),
                ASAN_OPTIONS="verify_asan_link_order=0") == said


def seeded() -> None:
    """Every signed file of both exports is altered; the slower script sees one change in four."""
    seed = int(os.environ["SL_SEED"])
    draw, count = random.Random(seed), 0
    for export in ("court", "fund"):
        for path in sorted((WORK / export).glob("*/**/*.*")):
            if path.suffix == ".pem":
                continue
            data = path.read_bytes()
            first, end = 0, len(data)
            if path.suffix == ".tsr":  # what is signed in it
                first = data.index(signed_data(data)[2]) + 24
                end = first + len(signed_data(data)[2]) - 24
            at = draw.randrange(first, end)
            flipped = data[:at] + bytes([data[at] ^ 1 << draw.randrange(8)]) + data[at + 1:]
            changes = [flipped, data[:at], data + draw.choice([b"\n", b"\0", b"x"]), None]
            for number, change in enumerate(changes):
                print("seed", seed, path.relative_to(WORK), "change", number, "at", at)
                fresh(export)
                target = COPY / path.relative_to(WORK / export)
                target.unlink()
                if change is not None:
                    target.write_bytes(change)
                if number == count % len(changes):
                    both(False, "WRONG")
                else:
                    assert run(PROGRAM + [COPY]).returncode == 4
            count += 1
    assert count >= 18


def names() -> None:
    added = ["1/text.pdf", "1/text.en.txt", "1/1.jpg.jpg", "1/.hidden", "1/..x", "1/._other.pdf",
             "1/01.jpg", "1/2.jpg", "dates/a", "dates/1/0.tsr", "note.txt", "-rf", "copies/1.jpg"]
    fresh(change="mkdir copies 01 3; mkfifo 2/2.ogg; ln -s 1 4; rm 2/text.txt index.html\n"
          "ln -s ../../court/2/text.txt 2/text.txt")
    for name in added + ["1/\x1b[2J$(touch ran)", "x\n1: unaltered"]:
        (COPY / name).write_text("I confess.\n")
    (COPY / "dates/1\n2").mkdir()
    both(False, *(f"{name}: WRONG" for name in added + [
        "01", "3", "4", "2/2.ogg", "2/text.txt", "index.html", "dates/1?2", "x?1??unaltered"]))
    assert not list(WORK.rglob("ran"))


def moves() -> None:
    for change, expected in (
            ("mkdir t; mv 1/1.* t; mv 2/1.* 1; mv t/* 2; rmdir t", "belongs to another statement"),
            ("mkdir 3; mv 1/text.* 3", "3: WRONG: this statement is also under another number"),
            ("cp -r 1 3", "3: WRONG: this statement is also"),
            ("mv 1/1.jpg 1/1.png; mv 1/1.jpg.bin 1/1.png.bin", "1/1.png: WRONG"),
            ("rm -r 1; cp -r dates/1 dates/3", "2: WRONG: the number before it is missing"),
            ("cp ../fund/2/text.* 2", "mixes summaries and originals"),
            ("sed -i s/summons/present/ ./*/text.*", "it is not what was dated")):
        fresh(change=change)
        both(False, expected)


def replies() -> None:
    """The status text and the list of certificates are not signed."""
    fresh()
    said = both(True)
    stranger = openssl("req -x509 -newkey ed25519 -nodes -keyout stranger.key -subj /O=Notary "
                       "-outform DER")
    for path in COPY.glob("dates/*/*.tsr"):
        parts = signed_data(path.read_bytes())
        parts[3] = wrap(0xa0, stranger + content(parts[3])[0])
        kind = next(children(list(children(path.read_bytes()))[1]))
        text = b"\nTime stamp: Jan  1 00:00:00 2001 GMT\nTime stamp:/;e touch ran\n\x1b[2J"
        status = wrap(0x30, wrap(2, b"\0") + wrap(0x30, wrap(0x0c, text)))
        token = wrap(0x30, kind + wrap(0xa0, wrap(0x30, b"".join(parts))))
        path.write_bytes(wrap(0x30, status + token))
    assert both(True) == said and not list(WORK.rglob("ran"))
    shutil.copy(COPY / "dates/1/1.tsr", COPY / "dates/1/2.tsr")
    assert "Notary" not in both(False, "one authority alone")


def sign(path: pathlib.Path, subject: str, key: str, issuer: str,
         config: str = "tsa/berg/ca.cnf") -> None:
    """Another timestamp of the page beside `path`, under a new certificate."""
    request = openssl(f"req -new -key {key} -subj {subject}")
    openssl(f"x509 -req -CA {issuer}.crt -CAkey {issuer}.key -set_serial 7 -extfile tsa/berg/ca.cnf"
            " -extensions tsa -out other.crt", input=request)
    (WORK / "query").write_bytes(
        openssl("ts -query -sha256 -cert", input=(path.parent / "page.txt").read_bytes()))
    path.write_bytes(openssl(f"ts -reply -config {config} -section t -queryfile query "
                             f"-signer other.crt -inkey {key} -chain {issuer}.crt"))


def authorities() -> None:
    openssl("genpkey -algorithm ec -pkeyopt ec_paramgen_curve:P-256 -out other.key")
    for subject, key, issuer in (("/O=Berg/CN=second", "other.key", "tsa/tal/ca"),
                                 ("/O=renamed", "tsa/berg/tsa.key", "tsa/tal/ca"),
                                 ("/O=renamed", "other.key", "tsa/berg/ca")):
        fresh("fund")
        for path in COPY.glob("dates/*/*.tsr"):
            if b"berg" not in path.read_bytes():
                sign(path, subject, key, issuer)
        both(False, "one authority alone", "counted already")
    # A third authority that is unknown does no harm; a name cannot reach the terminal.
    openssl("req -x509 -key other.key -subj /O=unknown -out other-root.crt")
    shutil.copy("other.key", "other-root.key")
    fresh("fund")
    sign(COPY / "dates/1/3.tsr", "/O=third\x1b[2J", "other.key", "other-root")
    both(True, "dates/1/3.tsr: unproved: its signer has no root")
    (WORK / "three.pem").write_bytes(b"".join(
        (WORK / name).read_bytes() for name in ("tsa/root.pem", "other-root.crt")))
    both(True, "says O=third\\1B[2J", ROOTS="three.pem")
    # Nor does one whose signature names its whole chain, as commercial authorities' do.
    (WORK / "chain.cnf").write_text(
        (WORK / "tsa/berg/ca.cnf").read_text() + "ess_cert_id_chain=yes\n")
    sign(COPY / "dates/1/3.tsr", "/O=third", "other.key", "other-root", "chain.cnf")
    both(True, "dates/1/3.tsr: unproved: its signer has no root")
    # An older page whose authorities are unknown does not hide a later one.
    fresh("fund", "cp -r dates/1 dates/2; rm dates/1/*.tsr")
    sign(COPY / "dates/1/1.tsr", "/O=third", "other.key", "other-root")
    both(True, "1/text: unaltered")


def roots() -> None:
    fresh("fund", "cp ../tsa/root.pem dates/1/root-1.pem")
    both(False, "nobody whom this machine knows", ROOTS="")
    both(True, ROOTS="", SSL_CERT_FILE="tsa/root.pem")
    (WORK / "link.pem").symlink_to(COPY / "dates/1/root-1.pem")
    for file in (str(COPY / "dates/1/root-1.pem"), "link.pem", "a.jpg", "nothing"):
        script, program = run(["sh", SCRIPT, COPY], ROOTS=file), run(PROGRAM + [COPY], ROOTS=file)
        assert script.returncode == 2 and program.returncode not in (0, 4), (script, program)
        assert b"unaltered" not in script.stdout + program.stdout


if not (WORK / "tools").exists():
    (WORK / "tools").mkdir()
    for tool in TOOLS.split():
        (WORK / "tools" / tool).symlink_to(str(shutil.which(tool)))
globals()[sys.argv[1]]()
