# SPDX-License-Identifier: GPL-3.0-or-later
"""Orders of the trustees, as safelight.html shows them: for test_trustee.py, whose person and film
they are.
"""
from __future__ import annotations

import json
from typing import TYPE_CHECKING, Iterator

if TYPE_CHECKING:
    from test_trustee import Film, Person


def shows_an_order(person: Person, film: Film) -> Iterator[str]:
    """Who is to be maker, or trustee, with the words that people compare. It does nothing more."""
    for who in ("di", "eva", "finn"):
        film.run(who, "trustee", "new", "--name", who, "--out", f"{who}.card", "--no-passphrase")
    for what, says, *words in (("maker", "di replaces all current administrators", "di.card"),
                               ("trustees", "Any 2 of these 2", "eva.card", "finn.card",
                                "--quorum", "2")):
        order = json.loads(film.run("ed", "--json", "motion", what, *words, code=6))
        text = film.top / f"order-{what}.txt"
        film.run("ed", "motion", "show", order["order"][:8], "--out", str(text))
        person.open_key((film.top / "ana.key").read_text())
        person.type("textarea", text.read_text().replace("# quorum: 0", "# quorum: 00"))
        if person.wrong() != "bad-order":
            yield "an order that was changed is shown"
        person.give(text.read_text(), "motion")
        wanted = [(one["words"], one["words_numbers"]) for one in order.get("newcomers", [order])]
        shown = [person.words(f"code-{i + 1}") for i in range(len(wanted))]
        if shown != wanted or says not in person.read():
            yield f"{shown}, not {wanted}: {person.read()}"
    person.open_key((film.top / "ana.key").read_text())
    person.give(film.top / "order-maker.txt", "motion")  # It is not taken for a text to sign.
