# SPDX-License-Identifier: GPL-3.0-or-later
"""Decrypts a request file from docs/format/quorum.md alone, with age. The result has the
unencrypted form, which tests can alter, and which readers must still accept (QUORUM-33).

usage: plain_request.py REQUEST-FILE VAULT.txt
"""
import base64
import hashlib
import pathlib
import re
import subprocess
import sys
import tempfile


def as_text(kind: str, data: bytes) -> str:
    """QUORUM-28"""
    data += hashlib.sha256(b"BEGINSAFELIGHT" + kind.encode() + data).digest()[:6]
    return (f"-----BEGIN SAFELIGHT {kind}-----\n{base64.b64encode(data).decode().rstrip('=')}\n"
            f"-----END SAFELIGHT {kind}-----\n")


def bytes_of(kind: str, letter: str) -> bytes:
    """Of the first text of that kind."""
    text = letter.split(f"SAFELIGHT {kind}-----")[1].split("-----")[0]
    return base64.b64decode(text + "==")[:-6]


def unencrypted(file: pathlib.Path, vault: pathlib.Path) -> str:
    """The REQUEST text, and the LOCKER text if there is one. The vault has no passphrase."""
    payload = bytes_of("REQUEST", file.read_text())
    assert payload[:12] == b"SLUNLCK\n\1\0\0\0"
    with tempfile.NamedTemporaryFile("w") as key:
        print(re.findall(r"^care \S+ (\S+)", vault.read_text(), re.M)[0], file=key, flush=True)
        rest = subprocess.run(["age", "-d", "-i", key.name], input=payload[44:], check=True,
                              stdout=subprocess.PIPE).stdout
    texts = ""
    for kind in "REQUEST", "LOCKER":
        end = 2 + int.from_bytes(rest[:2], "little")
        texts += as_text(kind, rest[2:end]) if end > 2 else ""
        rest = rest[end:]
    assert hashlib.sha256(bytes_of("REQUEST", texts)).digest() == payload[12:44] and not any(rest)
    return texts


if __name__ == "__main__":
    print(unencrypted(*map(pathlib.Path, sys.argv[1:])), end="")
