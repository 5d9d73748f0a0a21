# SPDX-License-Identifier: GPL-3.0-or-later
"""What a home has read of the journal (`seen/read-*`), opened with the keys of that home: by
docs/format/home.md and src/trust/journal/cache_file.h, cache_row.h.
"""
import struct
import typing

import age
import vault

MAGIC = b"SLREAD\n\0"
HEAD = 16 + 32
ENTRY = struct.Struct("<II Q32sQI32s32s III I")


def rows(chunk: bytes, bodies: list[bytes]) -> typing.Iterator[bytes]:
    """The bytes that stand in its rows, and the sealed bodies of which they speak."""
    at = 0
    while at < len(chunk) and chunk[at] != 0:
        kind, at = chunk[at], at + 1
        if kind == 3:
            fields = ENTRY.unpack_from(chunk, at)
            number, begin, length, after = fields[-4:]
            at += ENTRY.size
            if length > 0:
                yield bodies[number][begin:begin + length]
        else:
            after = int.from_bytes(chunk[at + 32:at + 34], "little")
            at += 34
        yield chunk[at:at + after]
        at += after


def read(data: bytes, homes: list[vault.Vault]) -> list[bytes] | None:
    """All that it says, in pieces; None where no key opens it."""
    random = data[16:HEAD]
    for home in homes:
        info = b"safelight/1 read\0" + bytes.fromhex(home.of("production")[0][0])
        plain = age.payload(age.hkdf(home.state_key, random, info)[:16], random[16:], data[HEAD:])
        if plain is not None:
            chunks = [plain[at:at + age.CHUNK] for at in range(0, len(plain), age.CHUNK)]
            count, = struct.unpack_from("<I", chunks[-1])
            table = struct.unpack_from(f"<{count}I", chunks[-1], 4)
            return [piece for number in table for piece in rows(chunks[number], chunks)]
    return None
