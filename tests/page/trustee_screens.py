# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules for every screen of safelight.html: those of the window and the app, and also that a
decision fits a phone, warnings come before buttons, and a printer gets no secret.
"""
from __future__ import annotations

import os
import pathlib
from typing import TYPE_CHECKING, Iterator

from screen_rules import AXE, FAULTS, IN_VIEW, LAPTOP, PHONE, RUN_AXE
from short_form import SHORT_FORM

if TYPE_CHECKING:
    from trustee_person import Person

# Language, size, theme, and whether axe-core runs, which is slow.
VIEWS = [("fa", PHONE, "dark", not SHORT_FORM)]
if not SHORT_FORM:
    VIEWS += [("fa", LAPTOP, "dark", False), ("en", LAPTOP, "light", True),
              *((language, PHONE, "light", False) for language in ("ar", "fr", "en"))]
# By screen: a button, and the sentences that must be above it.
WARNINGS = {
    "start": ("Open the file", "Get it from a person you know"),
    "ask": ("Refuse", "cannot be revoked", "Not answering"),
    "watch": ("Save it\n", "is not encrypted"), "sign": ("Yes, sign it", "cannot be revoked"),
}
BELOW_THE_EDGE = f"""[...document.querySelectorAll(
    ".decision :is(h1, .code, .warning, .actions), .decision + .actions, #at-start .main")]
    .filter((one) => !{IN_VIEW}(one)).map((one) => "not in view: " + one.textContent)"""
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
    return [...document.querySelectorAll(":is(h1, h2):not(:has(bdi))")].map((heading) => {
        const text = heading.firstChild, { data, length } = text;
        pen.font = getComputedStyle(heading).font;
        pen.textAlign = "left";
        return [ink(data) < 0.9 * ink([...data].join("\\u200c")), left(text, 0) > innerWidth / 2,
            left(text, length - 1) < left(text, length - 2), data];
    });
})()"""


def faults_in_view(person: Person, language: str, with_axe: bool) -> Iterator[str]:
    """In the current language and size."""
    run = person.browser.run
    yield from run(FAULTS)
    if not run("document.getElementById('problem') !== null"):  # The page scrolls to a problem.
        yield from run(BELOW_THE_EDGE)
    if with_axe and AXE.exists():
        if run("typeof axe") == "undefined":
            run(AXE.read_text("utf-8") + "; 0")
        yield from run(RUN_AXE)
    if not SHORT_FORM and language != "en" and run("innerWidth") == PHONE[0]:
        yield from (f"drawn as {drawn}: {heading}" for *drawn, heading in run(DRAWN)
                    if drawn != [language != "fr"] * 3)


def faults_of(person: Person, screen: str) -> Iterator[str]:
    """In each view. The page is in English afterwards."""
    browser = person.browser
    for language, size, theme, with_axe in VIEWS:
        view = f"{screen}-{language}-{size[0]}"
        person.speak(language)
        browser.size(*size)
        browser.call("Emulation.setEmulatedMedia",
                     features=[{"name": "prefers-color-scheme", "value": theme}])
        yield from (f"{view}: {fault}" for fault in faults_in_view(person, language, with_axe))
        if "SL_PICTURES" in os.environ and (with_axe or SHORT_FORM):
            browser.picture(pathlib.Path(os.environ["SL_PICTURES"], f"{view}.png"))
    person.speak("en")
    text = person.read()
    if "-----BEGIN" in text or browser.run("document.getElementById('output')?.checkVisibility()"):
        yield f"{screen} shows base64"
    button, *warnings = WARNINGS.get(screen, ("",))
    yield from (f"{screen}: not above its button: {one}" for one in warnings
                if not 0 <= text.find(one) < text.find(button))


def paper_gets_no_secret(person: Person) -> Iterator[str]:
    """Who prints the screen with the 24 numbers gets a form to write them into."""
    person.begin_contact()
    person.make_key()
    person.press("yes")
    person.shown("numbers")
    person.browser.call("Emulation.setEmulatedMedia", media="print")
    said = person.browser.run("document.body.innerText").strip()
    lines = person.browser.run("[...document.querySelectorAll('#all-numbers li')].filter((line) =>"
                               " line.getBoundingClientRect().height > 0).length")
    person.browser.call("Emulation.setEmulatedMedia", media="")
    if said != "" or lines != 24:
        yield f"on paper: {lines} lines, and {said}"
    for language, digits in (("fa", "persian"), ("ar", "decimal"), ("fr", "decimal")):
        person.speak(language)
        counted = person.browser.run("getComputedStyle(part('all-numbers')).listStyleType")
        if counted != digits:
            yield f"lists count as {counted} in {language}"
    person.speak("en")
