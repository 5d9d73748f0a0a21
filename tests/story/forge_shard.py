# SPDX-License-Identifier: GPL-3.0-or-later
"""Alter the first leaf of a shard of pack 0 and give it valid tags, as a holder of the journal key
could (docs/format/shard.md).

usage: forge_shard.py SHARD DECRYPTED-ENTRY...
"""
import pathlib
import struct
import sys

from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.ciphers.aead import ChaCha20Poly1305
from cryptography.hazmat.primitives.kdf.hkdf import HKDF

HEAD, LEAF = 4096, 65536


def forge(shard: bytearray, tag_key: bytes, number: int) -> bool:
    """Returns False if the shard was not made with this key and shard number."""
    info = b"safelight/1 tag" + bytes(8) + bytes([number])
    aead = ChaCha20Poly1305(HKDF(hashes.SHA256(), 32, b"", info).derive(tag_key))

    def tag(index: int, data: bytearray) -> bytes:
        return aead.encrypt(struct.pack("<I", index) + bytes(8), b"", bytes(data))

    if tag(0, shard[HEAD:HEAD + LEAF]) != shard[32:48]:
        return False
    shard[HEAD + 900] ^= 1
    shard[32:48] = tag(0, shard[HEAD:HEAD + LEAF])
    shard[16:32] = bytes(16)
    shard[16:32] = tag(0xffffffff, shard[:HEAD])
    return True


def main() -> None:
    """Tries the session key of each entry."""
    path = pathlib.Path(sys.argv[1])
    shard = bytearray(path.read_bytes())
    keys = {pathlib.Path(name).read_bytes()[420:452] for name in sys.argv[2:]}
    assert any(forge(shard, key, number) for key in keys for number in range(8))
    path.chmod(0o600)
    path.write_bytes(shard)


main()
