# SPDX-License-Identifier: GPL-3.0-or-later
"""Uses app.html as a person does, through its screens, and runs such cases as TAP."""
from __future__ import annotations

import json
import pathlib
import traceback
from typing import Any, Callable

from app import App
from laptop import Skip, until
from short_form import Cases, chosen_cases
from window import Screens


class AppUser(Screens, App):
    """The page on a laptop's screen."""

    def __init__(self, *flags: str, **more: Any) -> None:
        super().__init__("--autoplay-policy=no-user-gesture-required", *flags, **more)
        self.size(1300)

    def __enter__(self) -> AppUser:
        return self

    def open_film(self, stick: pathlib.Path, keepers: Any = (), passphrase: str = "") -> None:
        """From Start, with the key or kit in `stick`."""
        self.click("open-film")
        self.drop_folders(stick)
        if passphrase:
            self.answer("passphrase", passphrase=passphrase)
        if self.screen() == "choose-keepers":
            self.drop_folders(*keepers)
            self.click("continue" if keepers else "no-disks")
        self.has("#places [aria-current]")

    def _chooses(self, act: Callable[[], None]) -> None:
        self.has(".drop")
        before = self.run("[world.plugs, part('screen').innerText].join()")
        act()
        until(lambda: self.run("[world.plugs, part('screen').innerText].join()") != before and
              self.count("[aria-busy=true]") == 0, self.text)

    def drop_folders(self, *folders: pathlib.Path) -> None:
        """Drags them onto the page, one after another."""
        for folder in folders:
            self._chooses(lambda: self.drop([folder.resolve()]))

    def pick_folder(self, folder: pathlib.Path) -> None:
        """With the button. Only the browser's own dialog is replaced."""
        self.answer_picker(folder)
        self.clicks -= 1  # That drop only got the handle.
        self._chooses(lambda: self.click("choose-folder"))

    def list_folder(self, folder: pathlib.Path) -> None:
        """Where the page asks for a list of files (<input webkitdirectory>)."""
        self.has("#folder-list")
        self._chooses(lambda: self.choose("#folder-list", [folder.resolve()]))

    def again(self, before: str = "") -> None:
        """Opens the page anew; `before` is a script that runs before the page's own."""
        script = self.call("Page.addScriptToEvaluateOnNewDocument", source=before)
        self.run("window.stale = true; removeEventListener('beforeunload', warnOfClosing)")
        self.call("Page.reload")
        until(self.is_new)
        self.call("Page.removeScriptToEvaluateOnNewDocument", **script)
        self.has("main h1")

    def is_new(self) -> bool:
        """Whether the page that was marked as stale has been loaded again."""
        try:
            return bool(self.run("!window.stale && document.readyState === 'complete'"))
        except RuntimeError:  # between the two documents
            return False

    def attribute(self, what: str, name: str) -> Any:
        """Of the first such element, once there is one."""
        self.has(what)
        return self.run(f"document.querySelector({json.dumps(what)}).getAttribute('{name}')")


def run_cases(name: str, cases: Cases, *given: Any, short: Cases = ()) -> int:
    """Each gets `given`. `short` has the cases of the short form."""
    chosen = chosen_cases(cases, short)
    failed = 0
    for number, case in enumerate(chosen, 1):
        result, end = "ok", ""
        try:
            case(*given[:case.__code__.co_argcount])
        except Skip as why:
            end = f" # SKIP {why}"
        except Exception:
            print("# " + traceback.format_exc().replace("\n", "\n# "))
            result, failed = "not ok", failed + 1
        print(f"{result} {number} - {name}__{case.__name__}{end}", flush=True)
    print(f"1..{len(chosen)}")
    return 1 if failed else 0
