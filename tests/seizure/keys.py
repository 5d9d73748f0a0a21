# SPDX-License-Identifier: GPL-3.0-or-later
"""What whoever seizes a home with its passphrase, and perhaps a keeper, gets at. Everything that
opens is opened, with every key found on the way, until nothing more does. By the pages
(docs/format/), so that no door of ours is forgotten.

keys.py SAFELIGHT PASSPHRASE_FILE [--key FILE] HOME [KEEPER...]

Prints what was found, in words: `person`, `care`, `locker:ALIAS`, `request` (any other identity),
`share`, `answer` (a trustee's, to a request); and `key` where the identity in FILE stands anywhere,
as text, bytes or hex.
"""
import argparse
import functools
import pathlib
import re
import subprocess
import tempfile

import age
import journal_cache
import vault

AGE = age.FRONT + b"-> "
ARMOR = re.compile(rb"-----BEGIN [A-Z ]+-----(.*?)-----END", re.DOTALL)
SHARE = re.compile(rb"SLSHARE\n.{80}", re.DOTALL)
IDENTITY = re.compile(rb"AGE-SECRET-KEY-1[0-9A-Z]{58}")


def public_of(identity):
    return age.public_of(vault.identity_bytes(identity))


@functools.lru_cache(maxsize=None) # it is slow on purpose
def by_passphrase(program, passphrase, one, data):
    """The plain text, or None. `one`: where a file may be written."""
    if passphrase is None:
        return None
    one.write_bytes(data)
    got = subprocess.run([program, "decrypt", "--passphrase-file", passphrase, str(one)],
                         capture_output=True, stdin=subprocess.DEVNULL, check=False)
    return got.stdout if got.returncode == 0 else None


class Search:
    """All bytes that were reached: of files as they lie there, and of what opened."""

    def __init__(self, program, passphrase, room):
        self.program, self.passphrase = program, passphrase # None: there is none
        self.sealed, self.plain, self.keys = [], [], set()
        self.remembered = set()  # of slips, in a home that has read them
        self.one = room / "one"

    def take(self, data):
        if data.startswith((AGE, journal_cache.MAGIC)):
            self.sealed.append((data, -1)) # and how many keys were tried on it
            return
        for text in ARMOR.findall(data):
            self.take(age.unbase(b"".join(text.split()).rstrip(b"=")))
        self.plain.append(data)
        self.keys |= {key.decode() for key in IDENTITY.findall(data)}
        if data.startswith(b"SLSLIP\n"):
            for piece in vault.pieces(data):
                if piece.startswith(AGE):
                    self.take(piece)

    def unseal(self, data, tried):
        """What it holds, in pieces."""
        secrets = [vault.identity_bytes(key) for key in self.keys]
        if data.startswith(journal_cache.MAGIC):
            homes = [vault.Vault(p) for p in self.plain if p.startswith(b"safelight-home ")]
            return journal_cache.read(data, homes)
        if data.startswith(AGE + b"scrypt"):
            plain = by_passphrase(self.program, self.passphrase, self.one, data)
        else:
            plain = age.open_with(data, secrets)
        return None if plain is None else [plain]

    def run(self):
        """Again for as long as anything opened: it may hold a key, or what a known one opens."""
        opened = -1
        while opened != len(self.plain):
            opened = len(self.plain)
            todo, self.sealed = self.sealed, []
            keys = len(self.keys)
            for data, tried in todo:
                found = self.unseal(data, tried) if tried < keys else None
                if found is None:
                    self.sealed.append((data, keys))
                if data.startswith(journal_cache.MAGIC):
                    self.remembered.update(found or ())
                for plain in found or ():
                    self.take(plain)


def names_of(search):
    """public key -> what it is, by the home's own file."""
    names = {}
    for data in search.plain:
        if not data.startswith(b"safelight-home "):
            continue
        lines = vault.Vault(data)
        for words in lines.of("person"): # a kit has none
            names[public_of(words[0])] = "person"
        for words in lines.of("care"):
            names[vault.identity_bytes(words[0])] = "care"
        for words in lines.of("locker"):
            names[vault.identity_bytes(words[3])] = "locker:" + words[2]
    return names


def findings(search, key_file):
    names = names_of(search)
    assert names, "no home was opened"
    found = {names.get(public_of(key), "request") for key in search.keys}
    for data in search.plain:
        # What trustees answered to the test locker stands in slips, for every member.
        slip = data.startswith(b"SLSLIP\n") or data in search.remembered
        slip = slip or b"SLBUNDL\n" in data[:40]  # copies of entries, such as votes
        if b"SLANSWR\n" in data and not slip:
            found.add("answer")
        if b"SLSHARE\n" in data:
            found.add("share")
    if key_file is not None:
        text = pathlib.Path(key_file).read_text().strip()
        shapes = vault.forms({"text": text.encode(), "bytes": vault.identity_bytes(text)})
        reached = search.plain + [data for data, _ in search.sealed]
        if any(shape in data for shape in shapes.values() for data in reached):
            found.add("key")
    return sorted(found)


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("program")
    parser.add_argument("passphrase")
    parser.add_argument("--key")
    parser.add_argument("where", nargs="+")
    words = parser.parse_args()
    with tempfile.TemporaryDirectory() as room:
        search = Search(words.program, words.passphrase, pathlib.Path(room))
        for top in words.where:
            for path in sorted(pathlib.Path(top).rglob("*")):
                if path.is_file() and path.stat().st_size <= 1 << 20: # packs are larger
                    search.take(path.read_bytes())
        search.run()
        print(*findings(search, words.key))


if __name__ == "__main__":
    main()
