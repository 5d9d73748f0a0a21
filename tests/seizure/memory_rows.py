# SPDX-License-Identifier: GPL-3.0-or-later
"""What is looked for behind the row about a machine at work, as in rows.py. Its memory is read by
tests/story/71-seizure-of-memory.sh, after an earlier roll, and searched for the keys of every pack.
An editor's home gives these keys afterwards.
"""
import pathlib
import struct
import tempfile

import age
import keys
import rows
import vault
import watch

TEST = "tests/story/71-seizure-of-memory.sh"
PART, SALT = b"SLPART\n\0", 32  # bytes before it, in a body
PackKeys = tuple[bytes, bytes]  # the file key and the payload key: either decrypts the pack


def packs_of(part: bytes) -> list[tuple[int, bytes, bytes]]:
    """(number, age header, nonce) of each pack that this part names (docs/format/part.md)."""
    name, count = struct.unpack_from("<HH", part, 52)
    at, packs = 168 + name, []
    for _ in range(count if part[8] == 1 else 1):
        number, nonce, length = struct.unpack_from("<Q16sH", part, at)
        packs.append((number, part[at + 26:at + 26 + length], nonce))
        at += 26 + length
    if part[8] == 1:
        return packs
    (first, header, base), = packs
    return [(n, header, ((int.from_bytes(base, "little") + n) % 2**128).to_bytes(16, "little"))
            for n in range(first, first + count)]


class Reader:
    """Somebody else's home, in which the locker is open."""

    def __init__(self, program: str, home: str, keepers: str) -> None:
        self.program, self.places = program, [pathlib.Path(home), pathlib.Path(keepers)]

    def search(self) -> keys.Search:
        with tempfile.TemporaryDirectory() as room:
            search = keys.Search(self.program, None, pathlib.Path(room))
            for path in (path for place in self.places for path in sorted(place.rglob("*"))):
                if path.is_file() and path.stat().st_size <= rows.SMALL:
                    search.take(path.read_bytes())
            search.run()
        return search

    def pack_keys(self) -> list[PackKeys]:
        """The keys of all packs, the oldest of a run first."""
        search = self.search()
        secrets = [vault.identity_bytes(key) for key in search.keys]
        packs = sorted({pack for data in search.plain if data[SALT:].startswith(PART)
                        for pack in packs_of(data[SALT:])})
        found = [(key, age.hkdf(key, nonce, b"payload"))
                 for _, header, nonce in packs for secret in secrets
                 if (key := age.file_key(age.stanzas_of(header), secret)) is not None]
        assert packs and len(found) == len(packs), "the keys of packs are not known"
        return found


def holds_any(data: bytes, packs: list[PackKeys]) -> bool:
    return any(key in data for pack in packs for key in pack)


def found(seen: watch.Watch, earlier: list[PackKeys], now: list[PackKeys],
          session: list[bytes]) -> rows.Words:
    """What lay in memory, in words."""
    whole = b"".join(data for memory in seen.kept for _, data in memory)
    last = seen.locked[-1][0]
    looks = [*seen.locked, (last, whole)]
    under_way = any(holds_any(data, now[passed:]) for passed, data in looks)
    wiped = not any(holds_any(data, now[:passed]) for passed, data in looks)
    return ({"content"} if seen.most["C"] > 0 else set()) | \
        ({"keys of packs under way"} if under_way else set()) | \
        ({"keys of the session"} if any(key in data for _, data in looks for key in session)
         else set()) | \
        (set() if wiped else {"keys of packs that had passed"}) | \
        ({"keys of earlier packs"} if any(holds_any(data, earlier) for _, data in looks)
         else set())


ROWS = {
    "**the capture machine, during an offload**": rows.Row(
        lambda words: words,
        {"The buffers in use": {"content"},
         "The keys of packs that are not yet verified": {"keys of packs under way"},
         "The session's keys in memory": {"keys of the session"}},
        {"Verified packs of this run: their payload keys are wiped":
         {"keys of packs that had passed"},
         "Earlier runs and rolls": {"keys of earlier packs"}}),
}
