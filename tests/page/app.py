# SPDX-License-Identifier: GPL-3.0-or-later
"""Drives app.html in a real Chromium: opened from a file, offline, with real folders.

Without a window nobody can answer the browser's dialogs. So a folder's handle comes from dropping
the folder on the page, and the test's own profile allows writing to it. Only tests of the engine
keep that permission: see app_permissions.py.
"""
from __future__ import annotations

import base64
import dataclasses
import json
import os
import pathlib
import shutil
from typing import Any

import browser

PAGE = pathlib.Path(os.environ["SL_SOURCE"], "build-page", "app.html")

# Takes one drop before the page's own screens see it.
CATCH_DROP = """window.testDropped = new Promise((resolve) => {
    const accept = (event) => { event.preventDefault(); event.stopImmediatePropagation(); };
    for (const type of ["dragenter", "dragover"]) addEventListener(type, accept, true);
    addEventListener("drop", (event) => {
        accept(event);
        for (const type of ["dragenter", "dragover"]) removeEventListener(type, accept, true);
        resolve(event.dataTransfer.items[0].getAsFileSystemHandle());
    }, {capture: true, once: true});
}); true"""
START = """(run, files) => {
    const one = {lines: [], states: [], ended: false};
    const bytes = (text) => Uint8Array.from(atob(text), (sign) => sign.charCodeAt(0));
    one.command = startCommand({...run,
        files: Object.fromEntries(Object.entries(files).map(([path, text]) => [path, bytes(text)])),
        onLine: (line) => one.lines.push(line), onState: (state) => one.states.push(state)});
    one.command.done.then(() => { one.ended = true; });
    return (window.testRuns ??= []).push(one) - 1;
}"""
RESULT = """async (one) => {
    const result = await one.command.done, kept = {};
    for (const [path, bytes] of Object.entries(result.kept))
        kept[path] = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
    return {...result, kept, states: one.states};
}"""


def missing() -> str:
    """Why the app's tests cannot run here, or ""."""
    if not PAGE.exists():
        return "no page was built (page/build)"
    return "" if shutil.which(browser.PROGRAM) else f"no {browser.PROGRAM} is here"


@dataclasses.dataclass
class Result:
    """How a command ended."""
    exit: int
    stdout: str
    stderr: str
    kept: dict[str, bytes]
    removed: list[str]
    states: list[str]
    disk_work: dict[str, float] | None

    @property
    def json(self) -> Any:
        """The output of --json."""
        return json.loads(self.stdout)


class Running:
    """A command that was started."""

    def __init__(self, page: App, number: int) -> None:
        self.page, self.name = page, f"testRuns[{number}]"

    def wait_line(self, text: str) -> str:
        """The next line of either stream that contains `text`. Earlier lines are dropped."""
        index = f"{self.name}.lines.findIndex((line) => line.includes({json.dumps(text)}))"
        self.page.wait(f"{self.name}.ended || {index} >= 0")
        line = self.page.run(f"{self.name}.lines.splice(0, {index} + 1).pop()")
        if line is None:
            raise RuntimeError(f"it ended without {text!r}: {self.finish()}")
        return str(line)

    def wait_state(self, state: str) -> None:
        """Until onState() has last reported this."""
        reached = f"{self.name}.states.at(-1) === '{state}'"
        self.page.wait(f"{self.name}.ended || {reached}")
        if not self.page.run(reached):
            raise RuntimeError(f"it ended without being {state}: {self.finish()}")

    def write(self, text: str) -> None:
        """To its standard input."""
        self.page.run(f"{self.name}.command.write({json.dumps(text)})")

    def stop(self) -> None:
        """As Ctrl-C."""
        self.page.run(f"{self.name}.command.stop()")

    def kill(self) -> None:
        """As closing the tab."""
        self.page.run(f"{self.name}.command.kill()")

    def finish(self) -> Result:
        """Waits for the end. A crash of the engine is an error of the test."""
        self.page.wait(f"{self.name}.ended")
        got = self.page.run(f"({RESULT})({self.name})")
        if crash := got.pop("crash", None):
            raise RuntimeError(f"{crash}\n{got['stderr']}")
        got["disk_work"] = got.pop("diskWork", None)
        got["kept"] = {path: base64.b64decode(text) for path, text in got["kept"].items()}
        return Result(**got)


class App(browser.Browser):
    """The page, open and offline."""

    patience_s, poll_ms = 300, 20
    first_script = ""  # It runs before the page's own, also after a reload.

    def __init__(self, *flags: str, page: pathlib.Path = PAGE, online: bool | None = False,
                 safe_browsing: bool = False) -> None:
        """`online` None leaves the browser with the machine's real connection."""
        super().__init__(*flags, preferences={
            "profile": {"default_content_setting_values": {"file_system_write_guard": 1,
                                                           "automatic_downloads": 1}},
            "safebrowsing": {"enabled": safe_browsing}})
        self.call("Page.addScriptToEvaluateOnNewDocument", source=self.first_script)
        self.open(page)
        if online is not None:
            self.set_online(online)

    def __enter__(self) -> App:
        return self

    def set_online(self, online: bool) -> None:
        """What navigator.onLine says, in the page and its workers."""
        self.call("Network.emulateNetworkConditions", offline=not online, latency=int(online),
                  downloadThroughput=-1, uploadThroughput=-1)
        self.wait(f"navigator.onLine === {json.dumps(online)}")

    def handle_of(self, path: pathlib.Path) -> str:
        """An expression for the real handle of a folder or file."""
        self.run(CATCH_DROP)
        self.drop([path.resolve()])
        number = self.run("testDropped.then((handle) => (window.testHandles ??= []).push(handle))")
        return f"testHandles[{number - 1}]"

    def listing_of(self, path: pathlib.Path) -> str:
        """An expression for the files that <input webkitdirectory> lists in a folder."""
        self.run("window.testField = Object.assign(document.createElement('input'), "
                 "{type: 'file', webkitdirectory: true}); window.testListed = new Promise("
                 "(resolve) => { testField.onchange = testField.oncancel = resolve; }); true")
        field = self.call("Runtime.evaluate", expression="testField")["result"]["objectId"]
        self.call("DOM.setFileInputFiles", objectId=field, files=[str(path.resolve())])
        number = self.run("testListed.then(() => (window.testLists ??= []).push(testField.files))")
        return f"testLists[{number - 1}]"

    def mount(self, name: str, choice: str) -> str:
        """Calls setFolder() with an expression, and returns the path that commands use."""
        self.run(f"setFolder({json.dumps(name)}, {choice})")
        return f"/media/{name}"

    def give(self, path: pathlib.Path, name: str | None = None, in_memory: bool = False) -> str:
        """A folder by its handle."""
        return self.mount(name or path.name,
                          f"{{handle: {self.handle_of(path)}, inMemory: {json.dumps(in_memory)}}}")

    def give_listing(self, path: pathlib.Path, name: str | None = None,
                     in_memory: bool = False) -> str:
        """A folder by its list of files."""
        return self.mount(name or path.name,
                          f"{{files: {self.listing_of(path)}, inMemory: {json.dumps(in_memory)}}}")

    def take(self, name: str) -> None:
        """The opposite of give()."""
        self.run(f"removeFolder({json.dumps(name)})")

    def start(self, *args: str, files: dict[str, bytes | str] | None = None,
              **more: Any) -> Running:
        """`more` goes to startCommand(): input, interactive."""
        encoded = {path: base64.b64encode(content.encode() if isinstance(content, str) else content)
                   .decode() for path, content in (files or {}).items()}
        run = json.dumps({"args": args, **more})
        return Running(self, self.run(f"({START})({run}, {json.dumps(encoded)})"))

    def command(self, *args: str, **more: Any) -> Result:
        """Runs a command to its end."""
        return self.start(*args, **more).finish()
