# SPDX-License-Identifier: GPL-3.0-or-later
"""What every screen of safelight.html has to do, for test_trustee.py: the last thing that was given
counts, warnings come before buttons, paper gets no secret, and each language is drawn rightly.
"""
from __future__ import annotations

from typing import TYPE_CHECKING, Iterator

if TYPE_CHECKING:
    from test_trustee import Film, Person

# Of each heading: whether its letters join, so that its ink is narrower than that of the same ones
# kept apart; whether it begins at the right; whether it ends at the left, as a full stop has to.
DRAWN = """(() => {
    const canvas = new OffscreenCanvas(4000, 50), sign = new Range();
    const pen = canvas.getContext("2d", { willReadFrequently: true });
    const ink = (text) => {
        pen.clearRect(0, 0, 4000, 50);
        pen.fillText(text, 0, 30);
        const dots = new Uint32Array(pen.getImageData(0, 0, 4000, 50).data.buffer);
        return dots.reduce((end, dot, i) => dot === 0 ? end : Math.max(end, i % 4000), 0);
    };
    const left = (text, i) => {
        sign.setStart(text, i);
        sign.setEnd(text, i + 1);
        return sign.getBoundingClientRect().left;
    };
    return [...here().querySelectorAll("h1[data-say], h2[data-say]")].map((heading) => {
        const text = heading.firstChild, { data, length } = text;
        pen.font = getComputedStyle(heading).font;
        pen.textAlign = "left";
        return [ink(data) < 0.9 * ink([...data].join("\\u200c")), left(text, 0) > innerWidth / 2,
            left(text, length - 1) < left(text, length - 2), data];
    });
})()"""


def what_was_given_last_counts(person: Person, film: Film) -> Iterator[str]:
    """A text that is pasted after a wrong file was chosen, and a file after a wrong text."""
    (film.top / "wrong.txt").write_text("Dear Ana")
    person.go("accept")
    person.unlock((film.top / "ana.key").read_text())
    person.shown("invitation")
    if person.give(film.top / "wrong.txt") != "not-invitation":
        yield "a wrong file is an invitation"
    label = "document.querySelector('#invitation label span').textContent"
    person.type("textarea", (film.top / "ana.invite").read_text())
    person.browser.run("document.querySelector('#invitation textarea')"
                       ".dispatchEvent(new Event('input', { bubbles: true }))")
    if person.browser.run(label) != "Or choose its file":
        yield f"the button still says {person.browser.run(label)}"
    person.press("form button.main")
    person.shown("invited")
    person.go("answer")
    person.unlock((film.top / "ana.key").read_text())
    person.shown("request")
    person.type("textarea", "Dear Ana")
    person.give(film.top / "req.txt", "ask")


def warnings_come_first(person: Person) -> Iterator[str]:
    """What has to be known before a button is pressed stands above it."""
    late = person.browser.run("""[["start", "Get it from a person you know", "[data-go]"],
        ["ask", "cannot be revoked", "[data-answer]"], ["ask", "Not answering", "[data-answer]"],
        ["watch", "is not encrypted", "#save-clip"],
        ["read", "cannot be revoked", "[data-answer]"],
    ].filter(([id, words, button]) => {
        const all = [...part(id).querySelectorAll("p, li")];
        const warning = all.find((one) => one.textContent.includes(words));
        return !warning || !(warning.compareDocumentPosition(part(id).querySelector(button)) &
            Node.DOCUMENT_POSITION_FOLLOWING);
    }).map(String)""")
    yield from late


def paper_gets_no_secret(person: Person) -> Iterator[str]:
    """Who prints the screen with the 24 numbers gets a form to write them into."""
    person.go("card")
    person.shown("name")
    person.type("#called", "Ana")
    person.press("form button.main")
    person.lock()
    person.keep()
    person.shown("paper")
    person.press("[data-answer=yes]")
    person.shown("numbers")
    person.browser.call("Emulation.setEmulatedMedia", media="print")
    said = person.browser.run("document.body.innerText").strip()
    lines = person.browser.run("[...document.querySelectorAll('#all-numbers li')].filter((line) =>"
                               " line.getBoundingClientRect().height > 0).length")
    person.browser.call("Emulation.setEmulatedMedia", media="")
    if said != "" or lines != 24:
        yield f"on paper: {lines} lines, and {said}"


def speaks_each_language(person: Person) -> Iterator[str]:
    """Letters join where they should, and lines begin at their side. Lists count in the digits of
    the numbers in them."""
    screens = person.browser.run("[...document.querySelectorAll('section')].map((one) => one.id)")
    person.browser.run("part('statement').hidden = false")  # it has a heading, too
    for screen in screens:
        person.browser.run(f"show('{screen}')")
        person.look(screen)  # where nobody has come by yet
    for language, digits in (("fa", "persian"), ("ar", "decimal"), ("fr", "decimal")):
        person.speak(language)
        for screen in screens:
            person.browser.run(f"show('{screen}')")
            yield from (f"{screen} in {language}: {heading}" for *drawn, heading
                        in person.browser.run(DRAWN) if drawn != [language != "fr"] * 3)
        counted = person.browser.run("getComputedStyle(part('all-numbers')).listStyleType")
        if counted != digits:
            yield f"lists count as {counted} in {language}"
    person.speak("en")
