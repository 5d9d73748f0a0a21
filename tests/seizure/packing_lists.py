# SPDX-License-Identifier: GPL-3.0-or-later
"""Decrypts a kit's packing lists by src/storage/home/packing_list.h, for searching.
Each plaintext is stored beside its list. Fails if the key folder has any other file, or no list.

usage: packing_lists.py PROGRAM KIT PASSPHRASE-FILE KEY-FOLDER
"""
import pathlib
import sys

import age
import vault

HEAD_BYTES, KEEPER_COUNT_AT, BYTES_PER_KEEPER = 63, 56, 32 + 65 * 32
MAGICS = {"index": b"SLROLLS\n", "entries": b"SLNAMES\n", ".list": b"SLPLIST\n",
          ".plan": b"SLPLANS\n"}


def file_id(state_key: bytes, path: pathlib.Path) -> bytes:
    if path.name == "entries":
        salt = str(path).rsplit("/packing/", 1)[1].encode()
        return age.hkdf(state_key, salt, b"safelight/1 packing list name")[:16]
    return bytes(16) if path.name == "index" else bytes.fromhex(path.stem)


def check_entry_names(plain: bytes, is_urgent: bool) -> None:
    keepers, rows = plain[14], int.from_bytes(plain[15:19], "little")
    assert len(plain) == 19 + 16 * keepers * (1 + rows)
    if is_urgent:  # PLIST-10: no row looks unused.
        assert len({plain[at:at + 16] for at in range(19, len(plain), 16)}) == keepers * 513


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
        key = age.hkdf(state_key, data[:32] + file_id(state_key, path), b"safelight/1 packing list")
        plain = age.opened(key, bytes(12), data[32:])
        # PLIST-2: a kill just before a part's state is saved leaves its list as ID.new.
        kind = ".list" if path.suffix == ".new" else path.suffix or path.name
        assert plain and plain.startswith(MAGICS[kind]), path
        if kind == ".list":
            assert len(plain) == HEAD_BYTES + plain[KEEPER_COUNT_AT] * BYTES_PER_KEEPER
        elif kind == "entries":
            check_entry_names(plain, path.parent.name == "packing")
        path.with_name(path.name + ".plain").write_bytes(plain)


main()
