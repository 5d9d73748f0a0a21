# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds a roll among a keeper's files by the rules of docs/format/, without asking the program."""
import functools
import hashlib
import hmac
import itertools
import pathlib
import re
import struct
import subprocess

PART_ENTRY = 4


@functools.cache
def object_names(kind, name_key, keeper_id):
    """Every name of a session's first shard (f) or first entry (s) at this keeper (NAME-1)."""
    start = f"safelight/1 name{kind}".encode() + bytes.fromhex(keeper_id)
    return {hmac.digest(name_key, start + struct.pack("<QBI", 0, *rest), "sha256").hex()[:32]
            for rest in itertools.product(range(256 if kind == "f" else 1), range(4))}


def roll_number(session):
    """SESSION-7."""
    digest = hashlib.sha256(b"safelight/1 roll\0" + session).digest()
    return f"{int.from_bytes(digest[:8], 'little') % 10 ** 9:011,}".replace(",", "-")


def of_kind(paths, kind):
    """The shards ("f") or the entries ("s") among these paths."""
    return {path for path in paths if path[-38:-35] == f"/{kind}/"}


def find_name_keys(home, entries):
    """The name key and the roll number of each session with a part among these entries."""
    vault = pathlib.Path(home, "productions/film/vault.txt").read_bytes()
    keys = b"\n".join(re.findall(rb"AGE-SECRET-KEY-1\w+", vault))
    plain = [subprocess.check_output(["age", "-d", "-i", "-", path], input=keys)
             for path in entries]
    return {entry[388:420]: roll_number(entry[64:96]) for entry in plain if entry[28] == PART_ENTRY}


def first_shards(paths, name_key):
    return {path for path in paths if with_object([path], "f", [name_key])}


def with_object(paths, kind, name_keys):
    """Those of the name keys whose session has its first object of this kind among the paths."""
    return {key for path in of_kind(paths, kind) for key in name_keys
            if path[-32:] in object_names(kind, key, path[-70:-38])}
