# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads and compares folders of release files. They are untrusted: nothing is unpacked or run."""
import hashlib
import pathlib
import re

SUMS, COMMIT = "SHA256SUMS", "COMMIT"
SIGNATURE = re.compile(r"SHA256SUMS(\.\d+)?\.sig")
TEXT_BYTES_MAX = 1 << 20
PACKAGE = r" ([a-z0-9+.:-]+) \(= ([A-Za-z0-9+.:~-]+)\),?\n"
PACKAGE_LIST = re.compile(rf"^Installed-Build-Depends:\n(?:{PACKAGE})+", re.M)


class Rejected(Exception):
    """The set is not the release of this commit."""


def is_regular(path: pathlib.Path) -> bool:
    return path.is_file() and not path.is_symlink()


def read_text(path: pathlib.Path) -> str:
    if not is_regular(path):
        raise Rejected(f"{'not a regular file' if path.exists() else 'missing'}: {path.name!a}")
    if path.stat().st_size > TEXT_BYTES_MAX:
        raise Rejected(f"larger than 1 MiB: {path.name!a}")
    return path.read_bytes().decode("latin-1")


def hashes(folder: pathlib.Path) -> dict[str, str]:
    """The SHA-256 of each file that SHA256SUMS has to list."""
    found = {}
    for path in sorted(folder.iterdir()):
        if not is_regular(path):
            found[path.name] = "not a regular file"
        elif path.name != SUMS and not SIGNATURE.fullmatch(path.name):
            with path.open("rb") as file:
                found[path.name] = hashlib.file_digest(file, "sha256").hexdigest()
    return found


def write_sums(folder: pathlib.Path) -> None:
    lines = [f"{digest}  {name}\n" for name, digest in hashes(folder).items()]
    (folder / SUMS).write_text("".join(lines), "ascii")


def read_sums(folder: pathlib.Path) -> dict[str, str]:
    listed = {}
    for number, line in enumerate(read_text(folder / SUMS).rstrip().split("\n"), 1):
        match = re.fullmatch(r"([0-9a-f]{64}) [ *]([^/\r]+)\r?", line)
        if not match or match[2] in listed:
            raise Rejected(f"line {number} of {SUMS} is invalid, or repeats a file name")
        listed[match[2]] = match[1]
    return listed


def differences(found: dict[str, str], expected: dict[str, str]) -> list[str]:
    """Names are escaped, so that none can write to the terminal."""
    lines = []
    for name in sorted(found | expected):
        if found.get(name) != expected.get(name):
            kind = "missing" if name not in found else "changed" if name in expected else "extra"
            lines.append(f"{kind}: {name!a}")
    return lines


def read_buildinfo(path: pathlib.Path) -> tuple[dict[str, str], str]:
    """The version of each build package, and all the other text."""
    text = read_text(path)
    match = PACKAGE_LIST.search(text)
    if not match:
        return {}, text
    return dict(re.findall(PACKAGE, match[0])), text.replace(match[0], "(packages)\n", 1)
