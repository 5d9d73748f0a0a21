# SPDX-License-Identifier: GPL-3.0-or-later
"""Steps through the screens for members and trustees (page/ui/people/), in the app or in the
window."""
from __future__ import annotations

import pathlib
import re
from typing import Any, Callable

from laptop import until
from short_form import SHORT_FORM
from window import LOOKED

PASSPHRASE = "olive tram ladder winter moth"


class Steps:
    """Somebody before these screens. Each screen is looked at when it is first shown."""

    def __init__(self, user: Any, downloads: pathlib.Path) -> None:
        self.user, self.downloads = user, downloads
        self.passphrase = PASSPHRASE  # of the key or kit that was made last
        downloads.mkdir()
        user.call("Page.setDownloadBehavior", behavior="allow", downloadPath=str(downloads))

    def at(self, screen: str, name: str = "") -> None:
        """Waits for a screen; `name` tells variants of it apart."""
        self.user.has(f"#at-{screen}")
        # The short form looks only at variants, because test_every_screen.py has the rest.
        if (name or not SHORT_FORM) and (name or screen) not in LOOKED:
            self.user.look(name or screen)

    def click(self, screen: str, button: str = "continue", name: str = "") -> None:
        """A button of that screen."""
        self.at(screen, name)
        self.user.click(button)

    def answer(self, screen: str, **fields: str) -> None:
        """The form of that screen."""
        self.at(screen)
        self.user.answer(screen, **fields)

    def desk(self, button: str = "", name: str = "") -> None:
        """Waits for People, and clicks."""
        self.at("people", name)
        if button:
            self.user.click(button)

    def give(self, screen: str, *files: pathlib.Path) -> None:
        """Chooses files."""
        self.at(screen)
        self.user.choose("#file", list(files))

    def refresh(self) -> None:
        """Reads People again. The app keeps its listings unless it is told not to."""
        self.desk()
        self.user.click("refresh" if self.user.count("[data-does=refresh]") else "place-people")
        self.desk()

    def codes(self) -> list[str]:
        """The verification codes on the screen, in words, without those that are folded away."""
        return list(self.user.run("""[...document.querySelectorAll(".code")]
            .filter((one) => !one.closest("details:not([open])")).map(
            (one) => [...one.querySelectorAll("small")].map((b) => b.textContent).join(" "))"""))

    def confirm(self, screen: str, *codes: str, name: str = "") -> None:
        """The screen shows these codes, and takes no yes until every box is ticked."""
        self.at(screen, name)
        assert self.codes() == list(codes), (self.codes(), codes)
        boxes = self.user.run("[...document.querySelectorAll('.check input')].map((b) => b.id)")
        assert boxes
        for box in boxes:
            assert not self.user.run("document.querySelector('main form').checkValidity()")
            self.user.click("#" + box)
        self.user.click("[type=submit]")

    def fails(self, kind: str) -> None:
        """A failure with this reason code is explained."""
        self.at("people-failed")
        assert self.user.count(f"[data-kind={kind}] > .big") == 1, self.user.text()
        self.user.click("continue")

    def save(self, screen: str, to: pathlib.Path) -> list[str]:
        """Saves the file that the screen offers; returns the screen's codes."""
        self.click(screen, "save")
        saved = until(lambda: [one for one in self.downloads.iterdir()
                               if one.suffix in (".age", ".card", ".invite", ".txt")
                               and one.stat().st_size],
                      self.user.text)[0]
        assert re.fullmatch(r"((safelight-contact|request|answer|acceptance)-)?\d+", saved.stem)
        saved.rename(to)
        codes = self.codes()
        self.user.click("continue")
        return codes

    def contact(self, card: pathlib.Path, alias: str) -> None:
        """Chooses somebody's contact file."""
        self.give("contact-file", card)
        self.answer("contact-name", alias=alias)

    def new_passphrase(self, screen: str = "new-passphrase") -> str:
        """Takes the generated one."""
        self.at(screen)
        self.passphrase = self.user.text("#suggested")
        assert len(self.passphrase.split()) == 6
        self.answer(screen, first=self.passphrase, twice=self.passphrase)
        return self.passphrase

    def new_key(self, name: str, card: pathlib.Path, unfold: bool = True) -> list[str]:
        """After the stick is chosen."""
        self.answer("own-name", name=name)
        self.new_passphrase()
        self.at("contact")
        assert not self.codes()  # nobody is called yet
        if unfold:
            self.user.click("#contact-code summary")
        return self.save("contact", card)

    def invitation(self, file: pathlib.Path, made: dict[str, Any]) -> None:
        """After the stick is chosen, until the code is confirmed."""
        self.give("invitation", file)
        self.answer("own-passphrase", passphrase=self.passphrase)
        self.confirm("invitation-codes", made["words"])

    def drop_invitation(self, file: pathlib.Path, choose_stick: Callable[[], Any]) -> str:
        """Up to the call; returns the one code, for confirm("invitation-codes", code)."""
        self.user.drop([file])
        self.at("stick")
        choose_stick()
        self.answer("own-passphrase", passphrase=self.passphrase)
        self.at("invitation-codes")
        code, = self.codes()
        return code

    def first_request(self, to: pathlib.Path) -> str:
        """A member, from the call to People; returns the request's code."""
        self.click("first-request", "[type=submit]")
        code, = self.save("request-made", to)
        self.click("joined")
        self.desk()
        return code

    def vouch(self, doubt: str, answer: str = "vouch") -> None:
        """Answers the question about this doubt (ARREST-8)."""
        self.user.has(f"[data-doubt={doubt}]")
        self.click("vouch", answer)

    def approve_requests(self, to: pathlib.Path, *codes: str) -> None:
        """A trustee approves the requests of a file, and saves the reply."""
        for code in codes:
            self.at("request-file")
            is_unknown = "Somebody asks" in self.user.text("h1")
            self.confirm("request-file", code)
            if is_unknown:
                self.vouch("sender-unconfirmed")
        self.save("answers-made", to)

    def drop_answers(self, *files: pathlib.Path) -> None:
        """From People towards the film. The app asks for the keepers next."""
        self.user.drop(list(files))
        self.click("unlocked", "film")
