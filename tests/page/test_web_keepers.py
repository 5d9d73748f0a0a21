#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Remote keepers in `safelight web`, with a real Chromium and real servers. Prints TAP.

usage: test_web_keepers.py [CASE...]     as root, with SAFELIGHT and SL_SOURCE
"""
from __future__ import annotations

import json
import subprocess
import sys
from email.message import EmailMessage

from keeper_screens import (SERVERS, add_invitation, add_sftp, compare_fingerprint, keepers_window,
                            server, sftp_command)
from laptop import SAFELIGHT, Laptop, run_cases
from window import Window, axe_finds_nothing_on_any_screen
from window import every_screen_fits_and_speaks_every_language

# The page sees every job as still running.
HOLD_ANSWERS = """window.realPost = host.post; void (host.post = async (route, ...more) =>
    route === "/answer" ? { status: 202, text: "" } : realPost(route, ...more))"""


def servers_are_added_to_a_production(laptop: Laptop) -> None:
    """SFTP with a wrong password and then two keys, and an invitation in a saved mail."""
    laptop.found("")
    with server("sshd", laptop.top / "ssh") as sftp, server("keep", laptop.top / "k") as friend:
        window = keepers_window(laptop)
        window.click("add-keeper")
        window.click("add-server")
        window.answer("server-address", address="my server")
        window.has("[data-kind=bad-address]")
        window.look("server-address")
        window.answer("server-address", address="127.0.0.1")  # Reading it makes no connection.
        window.at("server-kind")
        window.click("back")
        window.answer("server-address", address=sftp_command(sftp))
        window.answer("server-login", password="wrong")
        window.has("#fingerprint")
        window.look("server-fingerprint")
        compare_fingerprint(window, sftp)
        window.has("[data-kind=wrong-login]")
        window.run("part('password').value = ''")
        window.choose("#key", [sftp / "reader"])
        window.click("#write-login summary")
        window.choose("#write-key", [sftp / "writer"])
        window.has("#write-key-words")
        window.look("server-login")
        window.answer("server-login")
        window.answer("server-name", keeper="Oslo", country="France")
        window.reads("Another keeper already has this name.")
        window.look("server-name")
        window.run(HOLD_ANSWERS)
        window.answer("server-name", keeper="box")
        window.at("server-filling")
        window.look("server-filling")
        window.run("void (host.post = realPost)")
        window.reads("Everything in France", "#at-server-added")
        assert [raid["keepers"] for raid in laptop.say("", "status")["raids"]
                if raid["name"] == "France"] == [["Paris", "Lyon", "box"]]
        window.look("server-added")
        window.click("continue")

        message, mail = laptop.top / "message.eml", EmailMessage()
        mail["From"], mail["Subject"] = "friend@example.org", "Here it is"
        mail.set_content((friend / "keeper.access").read_text(), cte="base64")
        message.write_bytes(bytes(mail))
        window.click("add-keeper")
        window.click("add-server")
        add_invitation(window, message, "friend", "Norway")
        added = laptop.say("", "keeper", "list")["keepers"][5:]
        assert [(one["name"], one["slips"] > 0) for one in added] == [("box", True),
                                                                      ("friend", True)]
        for place in (f"@{friend}/keeper.access", str(laptop.top), "--help"):
            job = json.dumps({"server": place})
            assert window.run(f"run('test-server', {job})")["status"] == 400


def a_checklist_takes_credentials_after_its_passphrase(laptop: Laptop) -> None:
    """A password that begins with '@', and an invitation at the end of more than a pipe holds."""
    home, secret = str(laptop.home), "ten tired owls drink cold tea"
    unlock = ("--low-memory", "--passphrase-command", f"echo {secret}")
    laptop.say("", "setup", "start", "film", "--situation=alone", *unlock)
    laptop.say("", "setup", "keeper", "friend", *unlock)
    into = {"setup": home, "key": {"passphrase": secret}, "list": laptop.say("", "setup", *unlock)}
    with server("sshd", laptop.top / "ssh") as sftp, server("keep", laptop.top / "k") as friend:
        window = Window(laptop)
        window.screen()
        window.run(f"window.into = {json.dumps(into)}; void go(addRemoteKeeper, into)")
        add_sftp(window, sftp, "box", "Germany")
        invitation = json.dumps((friend / "keeper.access").read_text())
        taken = window.run(f"""run("setup-take", {{ setup: into.setup, who: "friend",
            upload: new Blob(["Hello\\n".repeat(500000), {invitation}]) }}, into.key)""")
        assert [one["kind"] for one in taken.get("taken", [])] == ["keeper"], taken
        laptop.say("", "setup", "create", *unlock)
        assert list((sftp / "data/keeper").glob("*/s/*/*"))


def a_server_gets_new_credentials(laptop: Laptop) -> None:
    """They can be entered when no keeper answers any more."""
    laptop.found("")
    with server("keep", laptop.top / "friend") as friend:
        laptop.say("", "keeper", "add", f"friend=@{friend}/keeper.access,country=Norway")
        subprocess.run([SERVERS / "keep.sh", "stop", friend], check=True)
        tokens = subprocess.check_output(
            [SAFELIGHT, "--quiet", "keep", "renew", "--root", friend / "root", "first"], text=True)
        subprocess.run([SERVERS / "keep.sh", "start", friend], check=True)
        for city in ("Paris", "Berlin", "Oslo", "Lisbon", "Lyon"):
            (laptop.top / city).rename(laptop.top / f"{city}.away")
        window = Window(laptop)
        window.open_film()
        window.place("keepers")
        window.has("[data-does=credentials-friend]")
        window.look("keepers-all-away")
        window.click("credentials-friend")
        window.answer("credentials", tokens="hello")
        window.has("#server-problem")
        window.look("credentials")
        window.answer("credentials", tokens=" > ".join(["Here:", *tokens.split()]))
        window.click("#at-credentials-changed [data-does=continue]")
        window.reads("Connected · Norway", "[data-keeper=friend]")


if __name__ == "__main__":
    sys.exit(run_cases("window", [
        servers_are_added_to_a_production, a_checklist_takes_credentials_after_its_passphrase,
        a_server_gets_new_credentials,
        every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen
    ], short=[
        servers_are_added_to_a_production,
        every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen]))
