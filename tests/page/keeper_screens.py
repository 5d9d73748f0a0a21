# SPDX-License-Identifier: GPL-3.0-or-later
"""Starts the real servers of tests/servers/, and fills in the screens that add a remote keeper.

    with server("sshd", top / "ssh") as sftp, server("keep", top / "friend") as friend:
        add_sftp(window, sftp, "box", "Germany")    # each begins at the screen for the address
        add_invitation(window, friend / "keeper.access", "friend", "Norway")
"""
from __future__ import annotations

import contextlib
import pathlib
import subprocess
import urllib.parse
from typing import Iterator

from laptop import Laptop, Skip
from window import Screens, Window

SERVERS = pathlib.Path(__file__).resolve().parent.parent / "servers"
PASSWORD = '@/a "long" pass=word'


def keepers_window(laptop: Laptop, *options: str) -> Window:
    """A new window at Keepers, with the laptop's only key."""
    window = Window(laptop, *options)
    window.open_film()
    window.place("keepers")
    window.has("#keeper-tasks")
    window.gone("#looking")
    return window


def name_new_disks(window: Screens, when: str, *names: str) -> None:
    """After "The disks are full". `when` is "set-now" or "set-in-advance"."""
    window.click(when)
    window.at("set-names")
    if window.count("#separate"):
        window.click("#separate")
    window.answer("set-names", **{f"disk_{i}": name for i, name in enumerate(names)})


@contextlib.contextmanager
def server(kind: str, folder: pathlib.Path) -> Iterator[pathlib.Path]:
    """Runs "sshd", "apache" or "keep". Each script says what it writes into the folder."""
    folder.mkdir()
    if kind == "sshd":
        (folder / "password").write_text(PASSWORD + "\n")
    try:
        started = subprocess.run([SERVERS / f"{kind}.sh", "start", folder], check=False,
                                 stdout=subprocess.DEVNULL)
        if started.returncode == 77:
            raise Skip(f"no {kind} is here")
        started.check_returncode()
        yield folder
    finally:
        subprocess.run([SERVERS / f"{kind}.sh", "stop", folder], check=False)


def sftp_command(folder: pathlib.Path) -> str:
    """The address, as a provider would show it."""
    url = urllib.parse.urlsplit((folder / "url").read_text().strip())
    return f"sftp -P {url.port} {url.username}@{url.hostname}:{url.path}"


def host_fingerprint(folder: pathlib.Path) -> str:
    """As the server's operator would read it out."""
    return subprocess.check_output(["ssh-keygen", "-lf", folder / "host.pub"], text=True).split()[1]


def compare_fingerprint(window: Screens, folder: pathlib.Path) -> None:
    """Confirms it only if it is the server's."""
    window.reads(host_fingerprint(folder), "#fingerprint")
    window.click("#compared")
    window.click("[type=submit]")


def name_and_add(window: Screens, name: str, country: str) -> None:
    """The name is "" for a keeper that the checklist has named already."""
    window.answer("server-name", country=country, **({"keeper": name} if name else {}))
    window.has("#at-server-added")
    window.click("continue")


def add_sftp(window: Screens, folder: pathlib.Path, name: str, country: str) -> None:
    """With the account's password."""
    window.answer("server-address", address=sftp_command(folder))
    window.answer("server-login", password=PASSWORD)
    compare_fingerprint(window, folder)
    name_and_add(window, name, country)


def add_invitation(window: Screens, invitation: pathlib.Path, name: str, country: str) -> None:
    """From a file with a keep:// invitation."""
    window.has("#at-server-address")
    window.choose("#file", [invitation])
    window.answer("server-login")
    name_and_add(window, name, country)
