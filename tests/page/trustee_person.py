# SPDX-License-Identifier: GPL-3.0-or-later
"""Drives safelight.html, and checks each screen that it reaches against the rules of the interface.

With SL_PICTURES=FOLDER, each view of a screen is saved there as a picture.
"""
from __future__ import annotations

import json
import os
import pathlib

from browser import Browser
from firefox import Firefox
from short_form import SHORT_FORM
from trustee_screens import faults_of

PAGE = pathlib.Path(os.environ["SL_SOURCE"], "build-page", "safelight.html")
PAPERS: dict[str, str] = {}  # the passphrase of each key that the page made, by identity_of()
WRONG = "document.getElementById('problem')?.dataset.code"
SCREEN = "part('screen').dataset.name"


def identity_of(key: pathlib.Path | str) -> str:
    """The beginning of a key file, which stays the same when an invitation is added."""
    return (key if isinstance(key, str) else key.read_text("latin-1"))[:120]


class Person:
    """The user of the page."""

    def __init__(self, browser: Browser | Firefox, folder: pathlib.Path) -> None:
        self.browser, self.folder = browser, folder
        self.called = "Ana"
        self.passphrase = ""  # of the first key, which also opens its mangled copies
        self.suggested = ""  # until its key file is saved
        self.clicks = 0
        self.looks = False  # whether screens are checked, which is slow
        self.seen: dict[str, list[str]] = {}  # the faults of each screen
        browser.open(PAGE)
        browser.wait("document.getElementById('page')?.hidden === false")

    def wait(self, condition: str) -> None:
        """Fails with the text of the page if the condition does not become true."""
        end = self.browser.run("performance.now()") + 1000 * int(os.getenv("SL_PATIENCE", "600"))
        self.browser.wait(f"({condition}) && part('busy').hidden || performance.now() > {end}")
        assert self.browser.run(f"Boolean({condition})"), f"{condition}\n{self.read('page')}"

    def shown(self, screen: str) -> None:
        """Waits for a screen."""
        self.wait(f"{SCREEN} === '{screen}'")
        self.look(screen)

    def look(self, name: str) -> None:
        """Checks the current screen, once for each name."""
        if self.looks and name not in self.seen:
            self.seen[name] = list(faults_of(self, name))

    def speak(self, language: str) -> None:
        """Chooses a language."""
        self.browser.run(f"(part('languages').value = '{language}', "
                         "part('languages').dispatchEvent(new Event('change')))")

    def click(self, selector: str) -> None:
        """Clicks an element."""
        self.clicks += 1
        self.browser.run(f"document.querySelector('{selector}').click()")

    def press(self, button: str) -> None:
        """Clicks the button that does this."""
        self.click(f"[data-does={button}]")

    def confirm_private_window(self) -> None:
        """Answers the question before the first clip. Firefox is not asked."""
        self.wait(f"{WRONG} || ['private-window', 'opening', 'watch'].includes({SCREEN})")
        if self.browser.run(SCREEN) == "private-window":
            self.look("private-window")
            self.press("private-window")

    def save(self) -> None:
        """Saves a file that the browser may report, whether or not this machine is online."""
        self.press("save")
        self.browser.run("document.querySelector('[data-does=reports-off]')?.click()")

    def submit(self) -> None:
        """Sends what was typed or pasted."""
        self.click("[type=submit], [data-does=paste]")

    def agree(self) -> None:
        """Ticks the box, and says yes. An unknown requester needs a second yes (ARREST-8)."""
        is_unknown = self.browser.run(
            "document.querySelector('#at-ask h1')?.textContent.startsWith('Somebody') ?? false")
        self.click("[type=checkbox]")
        self.press("yes")
        if is_unknown or self.browser.run(SCREEN) == "vouch":
            self.shown("vouch")
            self.press("vouch")

    def type(self, field: str, text: str) -> None:
        """Replaces the text of a field."""
        self.browser.run(f"Object.assign(document.querySelector('{field}'), "
                         f"{{ value: {json.dumps(text)} }}).dispatchEvent(new Event('input'))")

    def choose(self, *files: pathlib.Path) -> None:
        """Chooses files with this screen's button."""
        self.clicks += 1
        self.browser.run("document.getElementById('problem')?.remove()")
        self.browser.choose("[type=file]", list(files))

    def read(self, what: str = "screen") -> str:
        """The text of an element."""
        return str(self.browser.run(f"part('{what}').value || part('{what}').innerText"))

    def problem(self) -> str:
        """Waits for an error, and returns its code."""
        self.wait(WRONG)
        if not SHORT_FORM:
            self.look(self.browser.run(SCREEN) + "-problem")
        return str(self.browser.run(WRONG))

    def wrong(self) -> str:
        """Sends the form, and returns the error code."""
        self.submit()
        return self.problem()

    def offer(self, received: pathlib.Path | str) -> None:
        """Chooses a file, or pastes a text."""
        if isinstance(received, str):
            self.type("textarea", received)
            self.submit()
        else:
            self.choose(received)

    def give(self, received: pathlib.Path | str, then: str = "") -> str:
        """Offers it, and waits for the screen `then`. Without one, returns the error code."""
        self.offer(received)
        if not then:
            return self.problem()
        self.shown(then)
        return ""

    def words(self, where: str = "code") -> tuple[str, str]:
        """A verification code, as words and as numbers."""
        found = self.browser.run(
            f"[...part('{where}').querySelectorAll('b, small')].map((one) => one.textContent)")
        return " ".join(found[1::2]), " ".join(found[::2])

    def set_clock(self, minutes: float) -> None:
        """Sets the page's clock that far ahead, as a device finds it after sleeping."""
        self.browser.run("(Date.real ??= Date.now, "
                         f"Date.now = () => Date.real() + {minutes} * 60000, "
                         "document.dispatchEvent(new Event('visibilitychange')))")

    # ---- tasks ----

    def restart(self) -> None:
        """Returns to the state of a page that was just opened, so no click is counted."""
        self.browser.run("(part('lock').click(), document.querySelector('[data-does=on]').click())")
        self.shown("start")

    def passphrase_of(self, key: pathlib.Path | str) -> str:
        """Finds its paper."""
        return PAPERS.get(identity_of(key), self.passphrase)

    def unlock(self, key: pathlib.Path | str) -> None:
        """Gives a key file and its passphrase."""
        self.shown("unlock")
        if isinstance(key, str):
            self.type("#key-pasted", key)
        else:
            self.choose(key)
        self.type("#pass", self.passphrase_of(key))
        self.submit()

    def open(self, received: pathlib.Path | str, key: pathlib.Path | str) -> None:
        """Opens what was received, and then the key file that the page asks for."""
        self.restart()
        self.offer(received)
        self.unlock(key)

    def open_key(self, key: pathlib.Path | str) -> None:
        """Opens the key file first. The page then waits for what was received."""
        self.restart()
        self.give(key, "unlock")
        self.type("#pass", self.passphrase_of(key))
        self.submit()
        self.shown("start")

    def begin_contact(self, role: str = "trustee") -> None:
        """Goes as far as the question for the name."""
        self.restart()
        self.press("contact")
        self.shown("role")
        self.press(role)
        self.shown("name")

    def choose_passphrase(self) -> None:
        """Types it twice."""
        self.shown("passphrase")
        self.suggested = self.read("suggested")
        assert len(self.suggested.split()) == 6
        self.passphrase = self.passphrase or self.suggested
        self.type("#new", self.suggested)
        self.type("#new-again", self.suggested)
        self.submit()

    def label_paper(self, key: str) -> None:
        """Notes which key file the newest passphrase belongs to."""
        PAPERS.setdefault(identity_of(key), self.suggested or self.passphrase)
        self.suggested = ""

    def keep(self) -> str:
        """Saves the key file."""
        self.shown("key")
        key = self.read("output")
        self.label_paper(key)
        self.press("copy")
        self.press("on")
        return key

    def make_key(self) -> str:
        """From the name to the question about paper. Returns the key file."""
        self.type("#called", self.called)
        self.submit()
        self.choose_passphrase()
        key = self.keep()
        self.shown("paper")
        return key

    def card(self) -> tuple[str, str, list[str]]:
        """Returns a new contact file, its key file and the recovery phrase."""
        self.begin_contact()
        key = self.make_key()
        self.press("yes")
        self.shown("numbers")
        numbers = self.read("all-numbers").split()
        self.press("on")
        self.shown("check-paper")
        assert self.wrong() == "not-same"
        for field in self.browser.run("[...document.querySelectorAll('input')].map((i) => i.id)"):
            self.type(f"#{field}", numbers[int(field.split("-")[1])])
        self.submit()
        self.shown("contact")
        return self.read("output"), key, numbers

    def accept(self, key: str, invitation: pathlib.Path | str) -> tuple[str, str]:
        """Returns the reply for the administrator, and the new key file."""
        self.open(invitation, key)
        self.shown("invited")
        self.agree()
        key = self.keep()
        self.shown("accepted")
        return self.read("output"), key

    def answer(self, key: str, request: str, yes: bool) -> str:
        """Returns the answer."""
        self.open(request, key)
        self.shown("ask")
        if yes:
            self.agree()
        else:
            self.press("no")
        self.shown("answered")
        return self.read("output")

    def sign(self) -> None:
        """From the text to its signature."""
        self.shown("read")
        self.press("on")
        self.shown("sign")
        self.agree()
        self.shown("signed")
