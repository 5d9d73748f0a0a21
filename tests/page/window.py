# SPDX-License-Identifier: GPL-3.0-or-later
"""The window that `safelight web` opens by itself: the Chromium that it finds is the real one, with
its own words and a few more, by which it needs no screen and is told what to do (browser.py).

With SL_PICTURES=FOLDER every screen that is looked at is left there as a picture.
"""
from __future__ import annotations

import base64
import json
import os
import pathlib
import shutil
from typing import Any

import screen_rules
from browser import Browser
from laptop import Laptop, Skip, until
from screen_rules import AXED, IN_VIEW, LOOKED

WATCH = """window.seen = new Set(); setInterval(() => {
    for (const one of document.querySelectorAll("h1, .order, .verdict h2"))
        seen.add(one.textContent);
    if (document.querySelector(".safe")) seen.add("green");
}, 100)"""

# By the colours that are painted, not by class names.
FILLED = r"""[...document.querySelectorAll("main *")].filter((one) => one.offsetHeight > 60)
    .map((one) => getComputedStyle(one).backgroundColor.match(/[\d.]+/g).map(Number))
    .map(([r, g, b]) => g > r + 50 && g > b + 30 ? "green"
        : r > 200 && g > 170 && b < 60 && "amber").filter(Boolean)"""


class Screens(Browser):
    """Uses the screens of page/ui/, in the window or in the app."""

    clicks = 0  # Choosing or dropping a file or folder counts as one.

    def drop(self, files: list[pathlib.Path]) -> None:
        self.visit()
        self.clicks += 1
        super().drop(files)

    def choose(self, field: str, files: list[pathlib.Path]) -> None:
        self.visit()
        self.clicks += 1
        super().choose(field, files)

    def size(self, width: int, height: int = 900) -> None:
        """A window of a laptop, however narrow."""
        self.call("Emulation.setDeviceMetricsOverride", width=width, height=height,
                  deviceScaleFactor=1, mobile=False)

    def picture(self, out: pathlib.Path) -> None:
        """All of the page, in a window as high: beyond it Chromium draws Persian out of place."""
        self.size(self.run("innerWidth"), self.run("document.documentElement.offsetHeight"))
        out.write_bytes(base64.b64decode(self.call("Page.captureScreenshot")["data"]))
        self.size(self.run("innerWidth"))

    def text(self, what: str = "main") -> str:
        """What stands there."""
        return str(self.run(f"document.querySelector({json.dumps(what)})?.innerText || ''"))

    def count(self, what: str) -> int:
        """How many of them there are."""
        return int(self.run(f"document.querySelectorAll({json.dumps(what)}).length"))

    def has(self, what: str, count: int = 1) -> None:
        """Wait until there are so many."""
        until(lambda: self.count(what) >= count, lambda: (what, self.text(), self.complaints))
        self.visit()

    def reads(self, words: str, where: str = "main") -> None:
        """Wait until that stands there."""
        until(lambda: words in self.text(where), lambda: (words, self.text(), self.complaints))
        self.visit()

    def shows(self, words: str, what: str) -> None:
        """Wait until such an element has these words, is within the window and is not covered."""
        until(lambda: self.run(f"""[...document.querySelectorAll({json.dumps(what)})]
            .filter((one) => one.innerText.includes({json.dumps(words)})).some({IN_VIEW})"""),
              lambda: (words, "is not in view", self.text()))

    def details(self) -> str:
        """Opens the Details of an evening's result, and returns their text."""
        self.has("#result-details")
        # In one step, because a running job may replace the screen at any time.
        return str(until(lambda: self.run("""((one) => one && (one.open = true, one.innerText))(
            document.getElementById("result-details"))"""), self.text))

    def filled(self) -> set[str]:
        """Which of "green" and "amber" fill a large area of the page."""
        return set(self.run(FILLED))

    def click(self, what: str) -> None:
        """With the mouse; a bare word is what a button does."""
        what = what if what[0] in "#.[" else f'[data-does="{what}"]'
        self.has(what)
        if self.count(f"main {what}"):  # The fresh status would move it from under the pointer.
            self.gone(":is(#at-home, #at-keepers, #at-update-disk) #looking")
        self.clicks += 1
        # The library would move its clips with the next frame, from under the pointer.
        self.run("dispatchEvent(new Event('resize'))")
        x, y = self.run(f"""(() => {{ const one = document.querySelector({json.dumps(what)});
            one.scrollIntoView({{ block: "center" }}); const box = one.getBoundingClientRect();
            return [box.x + box.width / 2, box.y + box.height / 2]; }})()""")
        for how in ("mousePressed", "mouseReleased"):
            self.call("Input.dispatchMouseEvent", type=how, x=x, y=y, button="left", clickCount=1)

    def answer(self, screen: str, **fields: str) -> None:
        """Fill in the fields of a screen, and go on."""
        self.has(f"#at-{screen}")
        for name, text in fields.items():
            field = "#" + name.replace("_", "-")
            self.run(f"document.querySelector('{field}').select()")
            self.write(field, text)
        self.click("[type=submit]")

    def watch(self) -> None:
        """Look at the headings every 100 ms from now on."""
        self.run(WATCH)

    def seen(self) -> list[str]:
        """All that they have said, up to a look from now; and "green" where anything was."""
        return list(self.run("new Promise((done) => setTimeout(() => done([...seen]), 110))"))

    def speak(self, language: str) -> None:
        """Chooses a language, on Start or in the side bar."""
        self.run(f"""((list) => list ? (list.value = "{language}", list.onchange())
            : document.querySelector("[data-does=language-{language}]").onclick())(
            document.getElementById("languages"))""")

    def look(self, screen: str) -> None:
        """Checks this screen against the design's rules. It ends wide and in English."""
        screen_rules.check(self, screen)
        self.size(1300)

    def visit(self) -> None:
        """For test_every_screen.py: checks this screen, unless SL_VISITED has its findings."""
        # The same browser may show a trustee's page, which has its own rules.
        if "SL_VISITED" not in os.environ or self.run("typeof world") == "undefined":
            return
        name, language, *size = self.run("""[document.getElementById("screen")?.dataset.name,
            document.documentElement.lang, innerWidth, innerHeight]""")
        findings = pathlib.Path(os.environ["SL_VISITED"], name or "moment")
        if findings.name == "moment" or findings.exists():
            return
        screen_rules.check(self, name)
        findings.write_text("\n".join(LOOKED[name] + AXED.get(name, [])), "utf-8")
        self.speak(language)
        self.size(*size)

    def at(self, screen: str) -> None:
        """Waits for a screen."""
        self.has(f"#at-{screen}")

    def gone(self, what: str) -> None:
        """Waits until there is no such element."""
        until(lambda: self.count(what) == 0, lambda: (what, self.text(), self.complaints))

    def screen(self) -> str:
        """The name of the screen, once it is not "One moment"."""
        self.has(".view:not(#at-moment)")
        return str(self.run("""new Promise(function look(done) {
            const { name } = part("screen").dataset;
            name === "moment" ? setTimeout(look, 20, done) : done(name); })"""))

    def place(self, name: str) -> None:
        """Goes to a place in the side bar."""
        self.click("place-" + name)


class Window(Screens):
    """One click on the icon."""

    def __init__(self, laptop: Laptop, *words: Any) -> None:
        chromium = shutil.which("chromium")
        if chromium is None:
            raise Skip("no chromium is here")
        pipes = [laptop.top / f"{way}-{len(laptop.started)}" for way in ("to", "back")]
        for pipe in pipes:
            os.mkfifo(pipe)
        (laptop.top / "bin/chromium").write_text(
            f"#!/bin/sh\nunset DISPLAY\nexec {chromium} --headless --no-sandbox --disable-gpu "
            "--autoplay-policy=no-user-gesture-required --remote-debugging-pipe "
            f'"$@" 3<{pipes[0]} 4>{pipes[1]}\n')
        (laptop.top / "bin/chromium").chmod(0o755)
        self.to = os.open(pipes[0], os.O_RDWR)
        self.verb = laptop.start("web", *words)
        self.back = os.open(pipes[1], os.O_RDONLY)
        self.rest, self.number, self.session = b"", 0, ""
        self.requests: list[str] = []
        self.complaints: list[str] = []
        page = until(lambda: [one for one in self.call("Target.getTargets")["targetInfos"]
                              if one["url"].startswith("http://127.0.0.1")])[0]["targetId"]
        self.session = self.call("Target.attachToTarget", targetId=page, flatten=True)["sessionId"]
        for part in ("Page", "Network", "Runtime", "Log"):
            self.call(f"{part}.enable")
        self.size(1300)
        self.has("main h1")

    def open_film(self, passphrase: str = "", key: int = 0) -> None:
        """From Start or the lock screen. With a card plugged in, the window begins further on."""
        if (screen := self.screen()) in ("start", "locked"):
            self.click("open-film" if screen == "start" else "on")
        if self.screen() == "which-key":
            self.click(f"key-{key}")
        if passphrase:
            self.answer("passphrase", passphrase=passphrase)
        self.has("#places [aria-current]")

    def why_it_ended(self) -> str:
        """This browser is the server's child, so only the server's status is known."""
        return f"chromium has ended; the status of its server is {self.verb.poll()}"

    def close(self) -> None:
        """As a person closes it."""
        self.session = ""
        self.call("Browser.close")


def every_screen_fits_and_speaks_every_language(_: Laptop) -> None:
    """Of those that were looked at before."""
    if not LOOKED:
        raise Skip("no screen was shown")
    print("# screens:", *LOOKED)
    assert not any(LOOKED.values()), {name: what for name, what in LOOKED.items() if what}


def axe_finds_nothing_on_any_screen(_: Laptop) -> None:
    """Of those that were looked at before."""
    if not AXED:
        raise Skip("no axe-core is here (tools/axe.sh), or no screen was shown")
    assert not any(AXED.values()), {name: what for name, what in AXED.items() if what}
