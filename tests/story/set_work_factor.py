# SPDX-License-Identifier: GPL-3.0-or-later
"""Gives age files another scrypt work factor, as another program or an earlier release would.

usage: set_work_factor.py FACTOR PASSPHRASE_FILE FILE...
"""
import base64
import ctypes
import ctypes.util
import hmac
import pathlib
import sys

sys.path.append(str(pathlib.Path(__file__).parents[1] / "seizure"))
import age  # noqa: E402

# Through the process's own symbols, so that cheap_scrypt.c applies if it is preloaded.
ctypes.CDLL(ctypes.util.find_library("sodium"), ctypes.RTLD_GLOBAL)
SCRYPT = ctypes.CDLL(None).crypto_pwhash_scryptsalsa208sha256_ll


def wrap_key(passphrase: bytes, salt: bytes, factor: int) -> bytes:
    key, size = ctypes.create_string_buffer(32), ctypes.c_size_t
    salt = b"age-encryption.org/v1/scrypt" + age.unbase(salt)
    assert SCRYPT(passphrase, size(len(passphrase)), salt, size(len(salt)),
                  ctypes.c_uint64(1 << factor), 8, 1, key, size(32)) == 0
    return key.raw


def encode(data: bytes) -> bytes:
    return base64.b64encode(data).rstrip(b"=")


def with_work_factor(data: bytes, passphrase: bytes, factor: int) -> bytes:
    """Only the header changes."""
    [((_, salt, old), body)] = age.stanzas_of(data)
    key = age.opened(wrap_key(passphrase, salt, int(old)), bytes(12), age.unbase(body))
    assert key is not None, "wrong passphrase"
    wrapped = ctypes.create_string_buffer(32)
    age.sodium.crypto_aead_chacha20poly1305_ietf_encrypt(
        wrapped, None, key, ctypes.c_uint64(16), None, ctypes.c_uint64(0), None, bytes(12),
        wrap_key(passphrase, salt, factor))
    header = age.FRONT + b"-> scrypt %s %d\n%s\n---" % (salt, factor, encode(wrapped.raw))
    mac = hmac.digest(age.hkdf(key, None, b"header"), header, "sha256")
    return b"%s %s\n%s" % (header, encode(mac), data.split(b"\n", 4)[4])


if __name__ == "__main__":
    for file in map(pathlib.Path, sys.argv[3:]):
        file.write_bytes(with_work_factor(
            file.read_bytes(), pathlib.Path(sys.argv[2]).read_bytes().strip(), int(sys.argv[1])))
