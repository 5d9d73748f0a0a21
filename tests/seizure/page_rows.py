# SPDX-License-Identifier: GPL-3.0-or-later
"""What is looked for behind the rows about a trustee with a page instead of a home, as in rows.py.
The things are made in a browser: tests/page/test_trustee_seizure.py.
"""
import ctypes
import functools
import pathlib

import age
import canary
import keys
import place
import rows
import vault

TEST = "tests/page/test_trustee_seizure.py"
OWN_NAME = "Anahita7391"
HERE = "one/seized"
TEXTS = {"the 24 numbers", "the card", "an invitation", "the key file", "an acceptance",
         "a request", "an answer", "a letter", "a signature"}


def secret_of(numbers: list[str]) -> bytes:
    """The identity that stands on paper (PEOPLE-22)."""
    bits = "".join(f"{int(number) - 1:011b}" for number in numbers)
    return int(bits[:256], 2).to_bytes(32, "big")


def as_age_reads_it(secret: bytes) -> str:
    """Whoever has the numbers writes it so. Its last six letters are a check that nobody makes."""
    bits = "".join(f"{byte:08b}" for byte in secret) + "0000"
    letters = (vault.BECH32[int(bits[at:at + 5], 2)] for at in range(0, 260, 5))
    return "AGE-SECRET-KEY-1" + "".join(letters).upper() + "QQQQQQ"


def signing_key(secret: bytes) -> bytes:
    """Whose signature is this person's (PEOPLE-3): its public half."""
    seed = age.hkdf(secret, None, b"safelight/1 person signing key")
    public, private = ctypes.create_string_buffer(32), ctypes.create_string_buffer(64)
    assert age.sodium.crypto_sign_seed_keypair(public, private, seed) == 0
    return public.raw


def lies_in(top: pathlib.Path, text: str) -> bool:
    """In any form, in any file or its name."""
    looked_for = canary.shapes(text.encode())
    for path in place.tree_files(top):
        try:
            data = bytes(path) + b"\n" + path.read_bytes()
        except FileNotFoundError:  # a running browser deletes its temporary files
            continue
        pieces = [data, *(plain for *_, plain in canary.unpacked(data))]
        if any(shape in piece for piece in pieces for shape in looked_for):
            return True
    return False


class World(rows.World):
    """`texts` were shown, typed, pasted or chosen; `saved` are names of files; `page` is what it
    let out."""

    def __init__(self, top: pathlib.Path, locker: str, texts: dict[str, str], saved: list[str],
                 page: rows.Words) -> None:
        super().__init__(top, {"locker": locker})
        self.texts, self.saved, self.page = texts, saved, page

    def known(self, search: keys.Search) -> dict[bytes, str]:
        """The trustee has no home that would name the keys."""
        paper = (self.top / HERE / "paper/identity.txt").read_text()
        maker = keys.names_of(self.search("maker", "one/homes/maker"))
        return {**maker, **super().known(search), keys.public_of(paper): "person"}


def profile(world: World) -> rows.Words:
    look = functools.partial(lies_in, world.top / HERE / "profile")
    lines = {what: max(text.splitlines(), key=len) for what, text in world.texts.items()}
    return {what for what, line in lines.items() if look(line)} | \
        world.found(None, HERE + "/profile") | \
        ({"where the page lies"} if look("/safelight.html") else set()) | \
        ({"their own name"} if look(OWN_NAME) else set()) | \
        ({"names of saved files"} if all(map(look, world.saved)) else set())


def key_file(world: World) -> rows.Words:
    two = len(world.search(None, HERE + "/key").sealed) == 2
    return world.found(None, HERE + "/key") | ({"that they accepted"} if two else set()) | \
        ({"their own name"} if OWN_NAME in world.saved[0] else set())


def key_opened(world: World) -> rows.Words:
    """One way and the other: both have to give the same."""
    one = world.found("ana", HERE + "/key", "one/keepers")
    other = world.found("nobody", HERE + "/paper", HERE + "/invitation", "one/keepers")
    alone = {what for what in world.found("ana", HERE + "/key") if not what.startswith("key")}
    return one | {"only one way: " + what for what in one ^ other} | \
        {"without a keeper: " + what for what in alone}


def numbers(world: World) -> rows.Words:
    """And with every keeper, but no invitation."""
    card = b"".join(world.search(None, HERE + "/card").plain)
    secret = keys.vault.identity_bytes((world.top / HERE / "paper/identity.txt").read_text())
    return world.found("nobody", HERE + "/paper", "one/keepers") | \
        ({"a key that signs for them"} if signing_key(secret) in card else set())


ROWS: dict[str, rows.Row] = {
    "**the key file**": rows.Row(
        key_file,
        {"That this person holds a share of a film": {"that they accepted"},
         "Its file name has the name that they chose": {"their own name"}},
        {"The share": {"shares: 1"}, "the name of the film": {"name of a film"},
         "other people": {"name of a person"}}),
    "**the key file and its passphrase**, or the 24 numbers and a copy of the invitation": rows.Row(
        key_opened,
        {"The same as from one trustee's key folder, if a keeper is reachable":
         {"shares: 1", "reason of a request", "title of a film"} | rows.CARE | rows.PERSON,
         "Otherwise: the share, and the names of lockers, keepers and trustees":
         {"without a keeper: " + what for what in (
             "shares: 1", "name of a locker", "name of a keeper", "name of a person")}},
        {"Any locker": rows.LOCKERS}),
    "**the 24 numbers alone**": rows.Row(
        numbers,
        {"they can sign in this person's name": {"a key that signs for them"} | rows.PERSON},
        {"The share, until they have a copy of the invitation": {"shares: 1"}}),
    "**the page, before it reaches the person**": rows.Row(
        lambda world: world.page,
        {"it can send them the key and passphrase": {"key and passphrase, and a way out"}},
        {"Anything, if the page came directly from somebody whom the person knows":
         {"a way out of the right page"}}),
    "**the browser's profile**, even after the browser is closed": rows.Row(
        profile,
        {"where it is stored": {"where the page lies"},
         "Names of the files that were saved": {"names of saved files"},
         "the name that the person chose": {"their own name"}},
        {"Anything else that was typed, pasted, shown or chosen":
         TEXTS | rows.PERSON | {"passphrase"},
         "the names of chosen files": {"name of a folder"}}),
}
