# SPDX-License-Identifier: GPL-3.0-or-later
"""Signing keys made by ssh-keygen, and the signer lists that name them, for test_signatures.py."""
import pathlib
import subprocess
import tempfile

NEED, COUNT = 3, 5
MAKERS = """# SAFELIGHT VOICE 1
# need: 3 of 5
# What 3 of these 5 keys have signed is said in the name of the film's makers. Nothing else is, \
whoever
# says it: no letter, no call, no interview, and not the director's.
# A released film is taken back only by a WITHDRAWAL: signed by 3, and by one more for every key \
that has
# signed an OBJECTION. Who objected does not count as a signer. It holds 14 days after you \
received it and
# told every contact of the release, if it still holds then.
"""
PERSON = """# SAFELIGHT OWN VOICE 1
# What this key has signed is the word of one person. It releases no film and takes none back.
"""


def keygen(*words: object) -> None:
    """Let OpenSSH do it."""
    subprocess.run(["ssh-keygen", "-q", *map(str, words)], check=True, stdout=subprocess.DEVNULL,
                   stdin=subprocess.DEVNULL)


class Makers:
    """People with keys, and the voices that name these."""

    def __init__(self, folder: pathlib.Path) -> None:
        self.keys = [folder / f"key-{i}" for i in range(1, COUNT + 2)]  # the last is a stranger's
        for key in self.keys:
            keygen("-t", "ed25519", "-N", "", "-C", "", "-f", key)
        self.voices = {"makers": folder / "makers.txt", "person": folder / "person.txt"}
        self.voices["makers"].write_text(MAKERS + self.lines(self.keys[:COUNT]))
        self.voices["person"].write_text(PERSON + self.lines(self.keys[:1]))

    @staticmethod
    def lines(keys: list[pathlib.Path]) -> str:
        """These keys as a voice names them."""
        publics = (" ".join(key.with_suffix(".pub").read_text().split()[:2]) for key in keys)
        return "".join(f'{i} namespaces="safelight" {one}\n' for i, one in enumerate(publics, 1))

    def sign(self, who: int, text: bytes) -> bytes:
        """The signature of number `who`."""
        with tempfile.TemporaryDirectory() as folder:
            file = pathlib.Path(folder, "text")
            file.write_bytes(text)
            keygen("-Y", "sign", "-n", "safelight", "-f", self.keys[who - 1], file)
            return file.with_suffix(".sig").read_bytes()
