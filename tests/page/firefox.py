# SPDX-License-Identifier: GPL-3.0-or-later
"""A Firefox without a window, told what to do by its own remote protocol (Marionette) on loopback:
Debian has no driver for it. It has what browser.py's Chromium has, as far as tests need it.
"""
from __future__ import annotations

import base64
import json
import os
import pathlib
import shutil
import socket
import subprocess
import tempfile
import time
from typing import Any

from deadline import BROWSER_PATIENCE_S, poll

# It may ask nobody anything: every name and address goes to a proxy that is not there.
PREFERENCES: dict[str, Any] = {
    "marionette.port": 0, "network.proxy.type": 1, "network.proxy.socks": "127.0.0.1",
    "network.proxy.socks_port": 1, "network.proxy.socks_remote_dns": True,
    "network.captive-portal-service.enabled": False, "network.connectivity-service.enabled": False,
    "app.normandy.enabled": False, "browser.shell.checkDefaultBrowser": False,
    "datareporting.policy.dataSubmissionEnabled": False, "toolkit.telemetry.server": "",
    "browser.download.folderList": 2, "browser.download.useDownloadDir": True,
    "intl.accept_languages": "en",
}


class Firefox:
    """One Firefox with one page."""

    def __init__(self, **preferences: Any) -> None:
        self.profile = pathlib.Path(tempfile.mkdtemp())
        wanted = {**PREFERENCES, "browser.download.dir": str(self.profile), **preferences}
        (self.profile / "user.js").write_text("".join(
            f"user_pref({json.dumps(name)}, {json.dumps(value)});\n"
            for name, value in wanted.items()))
        env = {**os.environ, "HOME": str(self.profile), "TMPDIR": str(self.profile)}
        self.stderr = tempfile.TemporaryFile()
        self.process = subprocess.Popen(
            ["firefox-esr", "--headless", "--marionette", "--no-remote", "--profile",
             str(self.profile), "about:blank"],
            env=env, stdout=subprocess.DEVNULL, stderr=self.stderr)
        port = self.profile / "MarionetteActivePort"
        while not port.exists() or not port.read_text():
            if self.process.poll() is not None:
                raise EOFError(self.why_it_ended())
            time.sleep(0.1)
        self.socket = socket.create_connection(("127.0.0.1", int(port.read_text())))
        self.back = self.socket.makefile("rb")
        self.number = 0
        self.hear()  # its greeting
        self.call("WebDriver:NewSession", strictFileInteractability=False)
        self.call("WebDriver:SetTimeouts", script=600000, pageLoad=600000)

    def __enter__(self) -> Firefox:
        return self

    def __exit__(self, *_: object) -> None:
        self.socket.close()
        self.process.terminate()
        self.process.wait()
        self.stderr.close()
        shutil.rmtree(self.profile, ignore_errors=True)

    def why_it_ended(self) -> str:
        """All its messages."""
        self.stderr.seek(0)
        return "firefox has ended:\n" + self.stderr.read().decode(errors="replace")

    def hear(self) -> Any:
        """The next message: its length, a colon, and JSON."""
        length = b""
        while not length.endswith(b":"):
            byte = self.back.read(1)
            if not byte:
                raise EOFError(self.why_it_ended())
            length += byte
        return json.loads(self.back.read(int(length[:-1])))

    def call(self, method: str, **params: Any) -> Any:
        """Have something done, and wait until it is."""
        self.number += 1
        command = json.dumps([0, self.number, method, params]).encode()
        self.socket.sendall(str(len(command)).encode() + b":" + command)
        _, _, error, result = self.hear()
        if error:
            raise RuntimeError(f"{method}: {error['message']}")
        return result.get("value") if isinstance(result, dict) else result

    def run(self, script: str) -> Any:
        """The value of an expression in the page; a promise's, once it is kept."""
        return self.call("WebDriver:ExecuteScript", script=f"return ({script});", args=[],
                         sandbox=None)

    def wait(self, condition: str) -> None:
        """Until that expression is true."""
        poll(lambda: self.run(condition), lambda: condition, BROWSER_PATIENCE_S, 0.02)

    def open(self, page: pathlib.Path) -> None:
        """Open a file as a double click does."""
        self.call("WebDriver:Navigate", url=page.as_uri())

    def choose(self, field: str, files: list[pathlib.Path]) -> None:
        """Choose files as a person does."""
        found = self.call("WebDriver:FindElement", using="css selector", value=field)
        self.call("WebDriver:ElementSendKeys", id=next(iter(found.values())),
                  text="\n".join(map(str, files)))

    def write(self, field: str, text: str) -> None:
        """Write into a field, as a keyboard does."""
        found = self.call("WebDriver:FindElement", using="css selector", value=field)
        self.call("WebDriver:ElementSendKeys", id=next(iter(found.values())), text=text)

    def size(self, width: int, height: int = 900) -> None:
        """A window of that size."""
        self.call("WebDriver:SetWindowRect", width=width, height=height)

    def picture(self, out: pathlib.Path) -> None:
        """What a person sees, all of the page."""
        out.write_bytes(base64.b64decode(self.call("WebDriver:TakeScreenshot", full=True)))
