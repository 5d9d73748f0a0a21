# SPDX-License-Identifier: GPL-3.0-or-later
"""WebKitGTK, which has Safari's engine, on a virtual display. It is controlled through WebDriver on
loopback, and has the methods of firefox.py's Firefox.
"""
from __future__ import annotations

import base64
import glob
import http.client
import json
import os
import pathlib
import shutil
import signal
import socket
import subprocess
import tempfile
from typing import Any

from laptop import until

PROGRAMS = sorted(glob.glob("/usr/lib/*/webkit2gtk-*/MiniBrowser"))
IS_INSTALLED = bool(PROGRAMS and shutil.which("WebKitWebDriver") and shutil.which("Xvfb"))


class WebKit:
    """One WebKitGTK with one page."""

    def __init__(self) -> None:
        self.profile = pathlib.Path(tempfile.mkdtemp())
        self.display = subprocess.Popen(
            ["Xvfb", "-displayfd", "1", "-nolisten", "tcp", "-screen", "0", "1366x900x24"],
            stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
        assert self.display.stdout
        self.env = {"PATH": os.environ["PATH"], "HOME": str(self.profile), "LANG": "en_US.UTF-8",
                    "DISPLAY": ":" + self.display.stdout.readline().strip(), "NO_AT_BRIDGE": "1",
                    "WEBKIT_DISABLE_COMPOSITING_MODE": "1", "GSETTINGS_BACKEND": "memory"}
        with socket.create_server(("127.0.0.1", 0)) as free:
            self.port = free.getsockname()[1]
        self.driver = subprocess.Popen(
            ["WebKitWebDriver", f"--port={self.port}"], env=self.env, cwd=self.profile,
            start_new_session=True, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        self.session = "/session"
        try:
            until(self.is_listening)
            self.session += "/" + self.call("", capabilities={"alwaysMatch": {
                "timeouts": {"script": 600000},
                "webkitgtk:browserOptions": {"binary": PROGRAMS[0], "args": [
                    "--automation", "--autoplay-policy=allow", "--geometry=1366x900"]},
            }})["sessionId"]
        except BaseException:
            self.__exit__()
            raise

    def __enter__(self) -> WebKit:
        return self

    def __exit__(self, *_: object) -> None:
        os.killpg(self.driver.pid, signal.SIGTERM)
        self.driver.wait()
        self.display.terminate()
        self.display.communicate()
        shutil.rmtree(self.profile, ignore_errors=True)

    def is_listening(self) -> bool:
        """Whether the driver has started."""
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", self.port)) == 0

    def call(self, path: str, method: str = "POST", **params: Any) -> Any:
        """Sends one WebDriver command, and returns its result."""
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=660)
        connection.request(method, self.session + path, json.dumps(params))
        with connection.getresponse() as response:
            value = json.load(response)["value"]
        connection.close()
        if response.status != 200:
            raise RuntimeError(f"{path}: {value}")
        return value

    def run(self, script: str) -> Any:
        """The value of an expression or a promise in the page."""
        return self.call("/execute/sync", script=f"return ({script});", args=[])

    def wait(self, condition: str) -> None:
        """Until that expression is true."""
        until(lambda: self.run(condition), lambda: (condition, self.run("document.body.innerText")))

    def open(self, page: pathlib.Path) -> None:
        """Opens a file as a double click does."""
        self.call("/url", url=page.as_uri())

    def write(self, field: str, text: str) -> None:
        """Types into a field."""
        found = self.call("/element", using="css selector", value=field)
        self.call(f"/element/{next(iter(found.values()))}/value", text=text)

    def choose(self, field: str, files: list[pathlib.Path]) -> None:
        """Chooses files in a file field."""
        self.write(field, "\n".join(map(str, files)))

    def picture(self, out: pathlib.Path) -> None:
        """Saves a screenshot."""
        out.write_bytes(base64.b64decode(self.call("/screenshot", "GET")))
