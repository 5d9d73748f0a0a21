# SPDX-License-Identifier: GPL-3.0-or-later
"""A Chromium without a window, told what to do through a pipe (its DevTools protocol): so a test
needs no driver and no port. It has a profile of its own, and finds no name on any network.
"""
from __future__ import annotations

import base64
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tempfile
from typing import Any

from deadline import BROWSER_PATIENCE_S, poll
from short_form import SHORT_FORM

PROGRAM = {"darwin": "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
           "win32": r"C:\Program Files\Google\Chrome\Application\chrome.exe",
           }.get(sys.platform, "chromium")
# Chromium preloads the popups of its address bar, which takes two processor seconds.
QUICK_START = ["--disable-features=WebUIOmniboxPopup,WebUIOmniboxAimPopup"] if SHORT_FORM else []


def pass_pipes(*ends: int) -> tuple[list[str], dict[str, Any]]:
    """The flags, and the options of Popen, that give Chromium its two ends of the pipes."""
    if sys.platform == "win32":
        import msvcrt
        handles = [msvcrt.get_osfhandle(fd) for fd in ends]
        for handle in handles:
            os.set_handle_inheritable(handle, True)
        return ["--remote-debugging-io-pipes=" + ",".join(map(str, handles))], {
            "startupinfo": subprocess.STARTUPINFO(lpAttributeList={"handle_list": handles})}

    def place() -> None:
        high = [os.dup2(fd, fd + 100) for fd in ends]
        os.dup2(high[0], 3)
        os.dup2(high[1], 4)

    return [], {"preexec_fn": place, "close_fds": False}


class Browser:
    """One Chromium with one page."""

    patience_s, poll_ms = BROWSER_PATIENCE_S, 5  # of wait()

    def __init__(self, *flags: str, preferences: dict[str, Any] | None = None) -> None:
        self.profile = tempfile.mkdtemp()
        if preferences:
            pathlib.Path(self.profile, "Default").mkdir()
            pathlib.Path(self.profile, "Default/Preferences").write_text(json.dumps(preferences))
        (theirs_in, self.to), (self.back, theirs_out) = os.pipe(), os.pipe()
        self.stderr = tempfile.TemporaryFile()
        # macOS finds the keychain by HOME, and shows a dialog if there is none.
        env = ({**os.environ, "HOME": self.profile, "TMPDIR": self.profile}
               if sys.platform == "linux" else None)
        pipe_flags, passing = pass_pipes(theirs_in, theirs_out)
        # The sandbox wants rights that a test's user may lack; only our own page is opened.
        self.process = subprocess.Popen(
            [PROGRAM, "--headless", "--remote-debugging-pipe", "--no-sandbox", "--disable-gpu",
             "--disable-dev-shm-usage", "--no-first-run", "--disable-background-networking",
             "--disable-component-update", "--disable-sync", "--use-mock-keychain",
             "--host-resolver-rules=MAP * ~NOTFOUND", *QUICK_START,
             f"--user-data-dir={self.profile}", *pipe_flags, *flags, "about:blank"],
            env=env, stdout=subprocess.DEVNULL, stderr=self.stderr, **passing)
        os.close(theirs_in)
        os.close(theirs_out)
        self.rest, self.number, self.session = b"", 0, ""
        self.requests: list[str] = []
        self.complaints: list[str] = []
        page = self.call("Target.createTarget", url="about:blank")["targetId"]
        self.session = self.call("Target.attachToTarget", targetId=page, flatten=True)["sessionId"]
        for part in ("Page", "Network", "Runtime", "Log"):
            self.call(f"{part}.enable")

    def __enter__(self) -> Browser:
        return self

    def close(self) -> None:
        """As a person closes the window. What it wrote stays until the end of `with`."""
        self.call("Browser.close")
        self.process.wait()

    def __exit__(self, *_: object) -> None:
        os.close(self.to)  # which ends it
        self.process.wait()
        os.close(self.back)
        self.stderr.close()
        shutil.rmtree(self.profile, ignore_errors=True)

    def why_it_ended(self) -> str:
        """The exit status and all messages."""
        status = self.process.wait()
        self.stderr.seek(0)
        messages = self.stderr.read().decode(errors="replace")
        return f"chromium has ended with status {status}:\n{messages}"

    def hear(self) -> dict[str, Any]:
        """The next message, after taking down what the page asked for and complained of."""
        while b"\0" not in self.rest:
            more = os.read(self.back, 1 << 20)
            if not more:
                raise EOFError(self.why_it_ended())
            self.rest += more
        line, self.rest = self.rest.split(b"\0", 1)
        message: dict[str, Any] = json.loads(line)
        told = message.get("params", {})
        if message.get("method") == "Network.requestWillBeSent":
            self.requests.append(told["request"]["url"])
        if message.get("method") == "Runtime.exceptionThrown":
            self.complaints.append(json.dumps(told["exceptionDetails"]))
        if message.get("method") == "Log.entryAdded":
            self.complaints.append(told["entry"]["text"])
        return message

    def call(self, method: str, **params: Any) -> dict[str, Any]:
        """Have something done, and wait until it is."""
        self.number += 1
        command = {"id": self.number, "method": method, "params": params}
        if self.session:
            command["sessionId"] = self.session
        os.write(self.to, json.dumps(command).encode() + b"\0")
        while True:
            message = self.hear()
            if message.get("id") == self.number:
                if "error" in message:
                    raise RuntimeError(f"{method}: {message['error']['message']}")
                result: dict[str, Any] = message["result"]
                return result

    def run(self, script: str) -> Any:
        """The value of an expression in the page; a promise's, once it is kept."""
        done = self.call("Runtime.evaluate", expression=script, awaitPromise=True,
                         returnByValue=True)
        if "exceptionDetails" in done:
            raise RuntimeError(json.dumps(done["exceptionDetails"]))
        return done["result"].get("value")

    def wait(self, condition: str) -> None:
        """Until that expression is true. The page checks it, so that a brief state is seen."""
        watch = f"""(async () => {{
            for (let testTries = 0; testTries < 200; testTries++) {{
                if ({condition})
                    return true;
                await new Promise((done) => setTimeout(done, {self.poll_ms}));
            }}
            return false; }})()"""
        poll(lambda: self.run(watch), lambda: condition, self.patience_s, 0)

    def open(self, page: pathlib.Path) -> None:
        """Open a file as a double click does."""
        self.call("Page.navigate", url=page.as_uri())
        self.wait("document.readyState === 'complete'")

    def choose(self, field: str, files: list[pathlib.Path]) -> None:
        """Choose files as a person does."""
        found = self.call("Runtime.evaluate", expression=f"document.querySelector('{field}')")
        self.call("DOM.setFileInputFiles", objectId=found["result"]["objectId"],
                  files=[str(file) for file in files])

    def write(self, field: str, text: str) -> None:
        """Write into a field, as a keyboard does."""
        self.run(f"document.querySelector('{field}').focus()")
        self.call("Input.insertText", text=text)

    def drop(self, files: list[pathlib.Path]) -> None:
        """Let files fall on the page, as out of a file manager."""
        data = {"items": [], "files": [str(file) for file in files], "dragOperationsMask": 1}
        for what in ("dragEnter", "dragOver", "drop"):
            self.call("Input.dispatchDragEvent", type=what, x=100, y=100, data=data)

    def size(self, width: int, height: int = 900) -> None:
        """A window of that size."""
        self.call("Emulation.setDeviceMetricsOverride", width=width, height=height,
                  deviceScaleFactor=1, mobile=width < 600)

    def picture(self, out: pathlib.Path) -> None:
        """What a person sees, all of the page."""
        shot = self.call("Page.captureScreenshot", captureBeyondViewport=True)
        out.write_bytes(base64.b64decode(shot["data"]))
