# SPDX-License-Identifier: GPL-3.0-or-later
"""Decrypts a kit's packing lists by docs/format/packing-list.md, so that they can be searched.
Each plaintext is stored beside its list. Fails if the key folder has any other file, or no list.

usage: packing_lists.py PROGRAM KIT PASSPHRASE-FILE KEY-FOLDER
"""
import pathlib
import sys

import age
import vault

HEAD_BYTES, KEEPER_COUNT_AT, BYTES_PER_KEEPER = 62, 56, 32 + 65 * 32


def main() -> None:
    program, kit, passphrase_file, home = sys.argv[1:]
    state_key = vault.Vault.read(program, kit, passphrase_file).state_key
    files = [path for path in pathlib.Path(home).rglob("*") if path.is_file()]
    assert any(path.suffix == ".list" for path in files), "there is no packing list"
    for path in files:
        assert "packing" in (path.parent.name, path.parent.parent.name), path
        data = path.read_bytes()
        if path.suffix == ".lock" and not data:
            continue
        is_index = path.name == "index"
        file_id = bytes(16) if is_index else bytes.fromhex(path.stem)
        key = age.hkdf(state_key, data[:32] + file_id, b"safelight/1 packing list")
        plain = age.opened(key, bytes(12), data[32:])
        assert plain and plain.startswith(b"SLROLLS\n" if is_index else b"SLPLIST\n"), path
        assert is_index or len(plain) == HEAD_BYTES + plain[KEEPER_COUNT_AT] * BYTES_PER_KEEPER
        path.with_suffix(".plain").write_bytes(plain)


main()
