#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follows the worked examples of docs/format/motions.md from the pages alone: judges the yes, deals
as trustees 1 and 2 of quorum.md's example, opens what the new trustees were dealt, adds it up, and
opens the locker that was sealed to the old ones with new shares 2 and 3. Prints the opened
identity.

usage: plain_motion.py quorum.md motions.md
"""
import ctypes
import hashlib
import pathlib
import re
import sys

sys.path.append(str(pathlib.Path(__file__).parents[1] / "seizure"))
from age import open_with  # noqa: E402
from plain_quorum import (  # noqa: E402
    ORDER, add, blocks, expand, number, opened, proved, sodium, times)

PERSONS = [bytes([0x50 + j]) * 32 for j in range(3)]


def value_at(coefficients: list[int], x: int) -> int:
    return sum(a * x**k for k, a in enumerate(coefficients)) % ORDER


def point_at(commitments: list[bytes], x: int) -> bytes:
    """Of two commitments."""
    return add(commitments[0], times(x, commitments[1]))


def points(block: bytes, begin: int, count: int) -> list[bytes]:
    return [block[begin + 32 * k:begin + 32 * k + 32] for k in range(count)]


def point_of_yes(cited: bytes) -> bytes:
    out = ctypes.create_string_buffer(32)
    assert sodium.crypto_core_ristretto255_from_hash(out, expand(b"safelight/1 yes", cited)) == 0
    return out.raw


def judge_yes(body: bytes, order: bytes, quorum: bytes) -> None:
    """YES-1"""
    assert body[:14] == b"SLAGREE\n\1\0\0\0" + (780).to_bytes(2, "little") and body[794:] == b"\0\0"
    answer, cited = body[14:794], hashlib.sha256(order).digest()
    assert answer[24:44] == bytes(20) and answer[76:108] == cited
    c, part = point_of_yes(cited), answer[108:140]
    digest = hashlib.sha256(b"safelight/1 answer proof\0" + answer[44:76] + quorum[16:20]
                            + quorum[14:16] + quorum[20:84] + answer[16:17] + bytes(20) + c
                            + cited).digest()
    assert proved(b"safelight/1 answer-" + digest, point_at(points(quorum, 20, 2), answer[16]), c,
                  part, answer[140:172], answer[172:204])


def dealt(share: bytes, order: bytes) -> list[int]:
    """DEAL-2: the coefficients that go with this share."""
    drawn = expand(b"safelight/1 deal", share + hashlib.sha256(order).digest() + b"\1")
    return [number(share), number(drawn) % ORDER]


def judge_dealing(body: bytes, order: bytes, coefficients: list[int], production: bytes) -> None:
    """DEAL-3, DEAL-4, as each of the new trustees."""
    assert body[:24] == b"SLDEALT\n\1\0\0\0\1\0\1\2\3\0\0\0\1\0\0\0"
    assert body[24:56] == hashlib.sha256(order).digest()
    assert points(body, 56, 2) == [times(a) for a in coefficients]
    at = 120
    for j, person in enumerate(PERSONS, 1):
        length = number(body[at:at + 2])
        value = open_with(body[at + 2:at + 2 + length], [person])
        at += 2 + length
        assert value == (b"SLVALUE\n\1\0\0\0\1\0" + bytes([j, 2, 3, 0, 0, 0]) + production
                         + b"\1\0\0\0" + value_at(coefficients, j).to_bytes(32, "little"))
    assert at == len(body)


def main() -> None:
    old, page = (pathlib.Path(name).read_text("utf-8") for name in sys.argv[1:3])
    things, new = blocks(old), blocks(page)
    maker, trustees = (text.encode() for text in
                       re.findall(r"^```\n(# SAFELIGHT ORDER 1\n[^`]+)```", page, re.M))
    judge_yes(new["a yes"], maker, things["quorum"])

    shares = [things[f"share {i}"] for i in (1, 2)]
    polynomials = [dealt(share[56:], trustees) for share in shares]
    judge_dealing(new["dealing"], trustees, polynomials[0], shares[0][20:52])
    weights = (2, -1)  # of 1 and 2, at 0
    summed = [sum(w * g[k] for w, g in zip(weights, polynomials)) for k in range(2)]  # DEAL-5
    keys = [bytes.fromhex(key) for key in re.findall(r"^# trustee: \S+ (\S+)", page, re.M)]
    assert new["new quorum"] == (b"SLQUORM\n\1\0\0\0\1\0\2\3\1\0\0\0" + times(summed[0])
                                 + times(summed[1]) + b"".join(keys))
    assert times(summed[0]) == things["quorum"][20:52]

    c = things["locker"][72:104]
    parts = [times(w * value_at(summed, j), c) for j, w in ((2, 3), (3, -2))]
    print(opened(things, add(*parts)))


main()
