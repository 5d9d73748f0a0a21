# SPDX-License-Identifier: GPL-3.0-or-later
"""Uses app.html as a person does, through its screens, and runs such cases as TAP."""
from __future__ import annotations

import json
import pathlib
import traceback
from typing import Any, Callable, NamedTuple

import app_permissions
from app import App
from laptop import Skip, until
from short_form import Cases, chosen_cases
from window import Screens


class Asked(NamedTuple):
    """How often the browser has asked the user."""
    dialogs: int  # for a folder
    prompts: int  # to read, write or "upload" a folder


class AppUser(Screens, App):
    """The page on a laptop's screen, without any permission in advance."""

    first_script = app_permissions.SCRIPT
    allows_writing = True  # False leaves the screen "Allow this page to write" to the test.

    def __init__(self, *flags: str, **more: Any) -> None:
        super().__init__("--autoplay-policy=no-user-gesture-required", *flags, **more)
        self.size(1300)

    def __enter__(self) -> AppUser:
        return self

    def open_film(self, stick: pathlib.Path, keepers: Any = (), passphrase: str = "") -> None:
        """From Start, with the key or kit in `stick`."""
        self.click("open-film")
        self.choose_folders(stick)
        if passphrase:
            self.answer("passphrase", passphrase=passphrase)
        if self.screen() == "choose-keepers":
            self.choose_folders(*keepers)
            self.click("continue" if keepers else "no-disks")
        self.has("#places [aria-current]")

    def _chooses(self, act: Callable[[], None]) -> None:
        self.has(".drop")
        before = self.run("[world.plugs, part('screen').innerText].join()")
        act()
        until(lambda: self.run("[world.plugs, part('screen').innerText].join()") != before and
              self.count("[aria-busy=true]") == 0, self.text)

    def answer_picker(self, path: pathlib.Path) -> None:
        """From now on the user chooses this folder in the dialog of showDirectoryPicker()."""
        self.run(f"testPermissions.chosen = {self.handle_of(path)}; true")

    def pick_folder(self, folder: pathlib.Path) -> None:
        """With the page's button, the browser's dialog, and its prompt."""
        self.has(".drop")
        self.answer_picker(folder)
        self.clicks -= 1  # That drop only got the handle.
        self._chooses(lambda: self.click("choose-folder"))

    def choose_folders(self, *folders: pathlib.Path) -> None:
        """Chooses them with the page's button, one after another."""
        for folder in folders:
            self.pick_folder(folder)

    def drag_folder(self, folder: pathlib.Path) -> None:
        """From a file manager onto the page, which may then only read it."""
        self._chooses(lambda: self.drop([folder.resolve()]))

    def list_folder(self, folder: pathlib.Path) -> None:
        """Where the page asks for a list of files (<input webkitdirectory>)."""
        self.has("#folder-list")
        self.click("choose-folder")
        self.clicks -= 1  # The choice is counted below.
        self._chooses(lambda: self.choose("#folder-list", [folder.resolve()]))

    def give(self, path: pathlib.Path, name: str | None = None, in_memory: bool = False) -> str:
        """For the engine alone, so the folder may be written without a prompt."""
        self.run(f"testPermissions.allow({self.handle_of(path)})")
        return super().give(path, name, in_memory)

    def asked(self) -> Asked:
        """Since the page was loaded."""
        return Asked(*self.run("[testPermissions.dialogs, testPermissions.prompts]"))

    def refuse_next_prompt(self) -> None:
        """The user allows all others."""
        self.run("testPermissions.refusals = 1")

    def _allow_writing(self) -> None:
        """Answers "Allow this page to write", as often as the page shows that screen."""
        while self.allows_writing and super().count("#at-permission"):
            self.allows_writing = False
            try:
                before = self.text()
                self.click("allow")
                until(lambda: self.text() != before, self.text)
            finally:
                self.allows_writing = True

    def count(self, what: str) -> int:
        self._allow_writing()
        return super().count(what)

    def text(self, what: str = "main") -> str:
        self._allow_writing()
        return super().text(what)

    def screen(self) -> str:
        while (name := super().screen()) == "permission" and self.allows_writing:
            pass  # The next look answers it.
        return name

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
