#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""How `safelight web` finds, starts and follows a browser. Scripts take the browsers' place, and
the test sends the page's requests. Prints TAP.

usage: browser_start.py SAFELIGHT
"""
import http.client
import os
import re
import subprocess
import sys
import tempfile
import time
import traceback
from pathlib import Path

import json_schemas

PATIENCE = 120
STAYS = 'while [ -e "$TOP/starts" ]; do /bin/sleep 0.1; done'


def until(condition):
    end = time.monotonic() + PATIENCE
    while not (found := condition()):
        assert time.monotonic() < end
        time.sleep(0.03)
    return found


class Desktop:
    def __init__(self, top, memory):
        self.top, self.memory, self.processes = Path(top), Path(memory), []
        for folder in "bin", "snap/bin":
            (self.top / folder).mkdir(parents=True)
        (self.top / "bin/env").symlink_to("/usr/bin/env")
        (self.top / "starts").touch()

    def install(self, name, script):
        (self.top / name).write_text('#!/bin/sh\nfor last; do :; done\n'
                                     f'echo "$$ ${{0##*/}} $last" >>"$TOP/starts"\n{script}\n')
        (self.top / name).chmod(0o755)

    def web(self, *options, stdout=None):
        self.processes.append(subprocess.Popen([sys.argv[1], "web", *options], stdout=stdout, env={
            "PATH": f"{self.top}/bin:{self.top}/snap/bin", "TOP": self.top, "HOME": self.top,
            "DISPLAY": ":77", "XDG_RUNTIME_DIR": self.memory}))
        return self.processes[-1]

    def start(self, number):
        """Waits for that start of a browser, and returns its process, name and last argument."""
        return until(lambda: (self.top / "starts").read_text().splitlines()[number:])[0].split()

    def leftovers(self):
        return [*self.memory.rglob("window-*"), *self.memory.rglob("enter-*")]


class Page:
    def __init__(self, argument):
        self.file = Path(argument.split("file://")[1])
        self.host, self.key = re.search(r"http://(.*)/#(\w+)", self.file.read_text()).groups()
        self.key = self.post("/enter")

    def post(self, route):
        connection = http.client.HTTPConnection(self.host)
        connection.request("POST", route, "{}\n", {"Authorization": "Bearer " + self.key})
        reply = connection.getresponse()
        assert reply.status == 200, reply.status
        return reply.read().decode()


def restarted_browsers__keep_their_windows_until_each_closes(desktop):
    desktop.install("bin/chromium", "exit 0")
    pages = []
    for number in range(2):
        desktop.web()
        pid, _, argument = desktop.start(number)
        until(lambda: not os.path.exists(f"/proc/{pid}"))
        pages.append(Page(argument))
    server, second = desktop.processes
    pages[1].post("/leave")
    assert second.wait(PATIENCE) == 0 and not pages[1].file.exists()
    pages[0].post("/state")
    pages[0].post("/leave")
    assert server.wait(PATIENCE) == 0 and not desktop.leftovers()


def failed_start__is_repeated_without_app_and_then_with_other_browsers(desktop):
    desktop.install("bin/chromium", "exit 1")
    desktop.install("bin/google-chrome", "exit 139")
    desktop.install("bin/firefox", STAYS)
    web = desktop.web("--json", stdout=subprocess.PIPE)
    starts = [desktop.start(number) for number in range(5)]
    assert [(name, last.startswith("--app=")) for _, name, last in starts] == [
        ("chromium", True), ("chromium", False), ("google-chrome", True), ("google-chrome", False),
        ("firefox", False)]
    Page(starts[-1][2]).post("/leave")
    assert web.wait(PATIENCE) == 0 and not desktop.leftovers()
    json_schemas.check("browser-start", [("web", web.stdout.readline().decode())])


def browser_that_never_returns__is_an_error(desktop):
    desktop.install("bin/firefox", "exit 0")
    assert desktop.web().wait(PATIENCE) == 1 and not desktop.leftovers()


def snaps__get_only_their_profile_and_share_the_server(desktop):
    pages = []

    def opens_in(folder):
        desktop.web()
        pages.append(Page(desktop.start(len(pages))[2]))
        assert pages[-1].file.parents[2] == desktop.memory / folder, pages[-1].file

    stale = desktop.memory / f"snap.firefox/safelight-{os.geteuid()}/window-killed"
    stale.parent.mkdir(0o700, parents=True)
    stale.mkdir()
    desktop.install("snap/bin/firefox", STAYS)
    opens_in("snap.firefox")
    assert list(stale.parent.iterdir()) == [pages[0].file.parent]
    assert pages[0].file.with_name("user.js").exists()
    desktop.install("bin/snap", STAYS)
    desktop.install("bin/google-chrome", STAYS)
    opens_in(".")
    desktop.install("bin/chromium-browser", "test -x /snap/bin/chromium\n" + STAYS)
    opens_in("snap.chromium")
    (desktop.top / "bin/chromium").symlink_to("snap")
    opens_in("snap.chromium")
    assert all(page.host == pages[0].host and page.file.exists() for page in pages)
    for page in pages:
        page.post("/leave")
    (desktop.top / "starts").unlink()
    assert [web.wait(PATIENCE) for web in desktop.processes] == [0] * 4 and not desktop.leftovers()


def passes(case):
    with (tempfile.TemporaryDirectory() as top,
          tempfile.TemporaryDirectory(dir="/dev/shm") as memory):
        desktop = Desktop(top, memory)
        try:
            case(desktop)
            return True
        except Exception:
            traceback.print_exc()
            return False
        finally:
            for process in desktop.processes:
                process.terminate()
                process.wait()


def main():
    cases = [restarted_browsers__keep_their_windows_until_each_closes,
             failed_start__is_repeated_without_app_and_then_with_other_browsers,
             browser_that_never_returns__is_an_error,
             snaps__get_only_their_profile_and_share_the_server]
    results = [passes(case) for case in cases]
    for number, (case, good) in enumerate(zip(cases, results), 1):
        print(f"{'ok' if good else 'not ok'} {number} - {case.__name__}")
    print(f"1..{len(cases)}")
    sys.exit(not all(results))


main()
