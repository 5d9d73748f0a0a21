#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The team's screen in `safelight web`, in a real Chromium. Prints TAP.

usage: test_web_team.py [CASE...]     as root, with SAFELIGHT and SL_SOURCE
"""
from __future__ import annotations

import subprocess
import sys
from typing import Any

from keeper_screens import SERVERS, add_invitation, server
from laptop import SAFELIGHT, Laptop, run_cases, until
from people_screens import Steps
from team_screens import KIT_PASSPHRASE, make_kit, make_kit_file
from window import Window, axe_finds_nothing_on_any_screen
from window import every_screen_fits_and_speaks_every_language


class TeamSteps(Steps):
    """Looks only at the screens that have a layout of their own."""

    def at(self, screen: str, name: str = "") -> None:
        if screen in ("kit-place", "kit-made", "grants", "replace-trustee"):
            super().at(screen)
        self.user.has(f"#at-{screen}")


def open_team(laptop: Laptop) -> tuple[Window, Steps]:
    """A new window, on the team's screen."""
    window = Window(laptop)
    window.click("theTeam")
    return window, TeamSteps(window, laptop.top / "downloads")


def holders(laptop: Laptop, who: str = "") -> dict[str, Any]:
    """People and kits by name, according to the command."""
    return {one["alias"]: one for one in
            laptop.say(who, "person", "list")["people"] + laptop.say(who, "kit", "list")["kits"]}


def newcomer(laptop: Laptop, kind: str, who: str, name: str = "") -> dict[str, Any]:
    """Makes a key and a contact file."""
    return laptop.say(who, kind, "new", "--name", name or who, f"--out={who}.card",
                      "--no-passphrase")


def two_people_of_one_name_are_invited_and_one_is_seized(laptop: Laptop) -> None:
    """Without trustees. The other gets the new locker, and is later only revoked."""
    top = laptop.top
    laptop.found("")
    codes = {who: newcomer(laptop, "person", who, "Ali")["words"] for who in ("one", "two")}
    window, steps = open_team(laptop)
    for who, code in codes.items():
        steps.at("team")
        window.drop([top / f"{who}.card"])
        steps.answer("contact-name", alias="Ali")
        if who == "two":
            window.reads("That name is taken.")
            steps.answer("contact-name", alias="Ali-2")
        steps.confirm("contact-code", code)
        steps.click("grants", "#locker-0")
        window.click("[type=submit]")
        steps.save("invited", top / f"{who}.invite")
        laptop.say(who, "person", "accept", f"{who}.invite")
    first, second = (holders(laptop)[name]["key"] for name in ("Ali", "Ali-2"))
    steps.click("team", f"revoke-{first}")
    steps.click("revoke-why", "taken")
    steps.click("confirm-seizure", "yes")
    steps.click("seizure-steps", f"grant-{second}")
    steps.give("contact-file", top / "one.card")  # the wrong Ali
    steps.fails("not-for-me")
    steps.click("seizure-steps", f"grant-{second}")
    steps.give("contact-file", top / "two.card")
    steps.confirm("contact-code", codes["two"])
    steps.click("grants", "#locker-0")
    window.click("[type=submit]")
    steps.click("granted")
    steps.click("seizure-steps", "read")
    window.reads("revoked — can read camera", f"#row-{first}")
    for who, state in (("one", "shut"), ("two", "granted")):
        assert [one["state"] for one in laptop.say(who, "locker", "list")["lockers"]] == [
            "granted", state]
    assert not holders(laptop)["Ali-2"]["revoked"]
    window.click(f"revoke-{second}")
    steps.click("revoke-why", "unused")
    steps.click("confirm-revoke", "yes")
    window.reads("revoked", f"#row-{second}")


def kits_are_made_used_and_revoked(laptop: Laptop) -> None:
    """Going back uses no name up. A kit that came as a file is opened by a double click."""
    laptop.found("", "--locker=sound", "--locker=notes")
    laptop.plug("STICK")
    window, steps = open_team(laptop)
    steps.click("team", "make-kit")
    steps.answer("kit-name", name="سارا")
    steps.click("kit-place", "file")
    steps.click("kit-passphrase", "back")
    assert "سارا" not in holders(laptop)
    kit = make_kit_file(steps, "سارا")
    steps.click("team", "make-kit")
    steps.answer("kit-name", name="سارا")
    window.reads("That name is taken.")
    steps.answer("kit-name", name="omid")
    make_kit(steps, "stick", "STICK")
    assert (laptop.top / "STICK/omid.kit").exists()
    omid = holders(laptop)["omid"]["key"]
    steps.click("team", f"revoke-{omid}")
    steps.click("revoke-why", "unused")
    steps.click("confirm-revoke", "yes")
    window.reads("revoked", f"#row-{omid}")
    assert window.count(f"#row-{omid} button") == 0
    assert [name for name, one in holders(laptop).items() if one["revoked"]] == ["omid"]
    window.look("team")
    assistant = Window(laptop, kit)
    assistant.answer("passphrase", passphrase=KIT_PASSPHRASE)
    assistant.has("#at-set")
    assert assistant.run("offloadLockers(writing.key)") == ["camera", "sound"]


def production_on_sticks(laptop: Laptop) -> str:
    """An administrator, the trustee Ana and the member Ed. Returns the code of Ed's key."""
    top = laptop.top
    newcomer(laptop, "trustee", "ana")
    code = newcomer(laptop, "person", "ed")["key_words"]
    laptop.found("maker", "--quorum=1", "--one-trustee-opens", "--one-arrest-blocks",
                 "--trustee=ana.card")
    laptop.say("ana", "trustee", "accept", "ana.invite", "--out=accepted.txt")
    laptop.say("maker", "invite", "ed.card")
    laptop.say("ed", "person", "accept", "ed.invite")
    for who in ("maker", "ana", "ed"):
        (top / who.upper()).mkdir()
        (top / who).rename(top / who.upper() / "safelight")
    return str(code)


def trustees_approve_and_replace(laptop: Laptop) -> None:
    """Each person plugs their own stick into the same laptop."""
    top, maker, ana, ed = laptop.top, "MAKER/safelight", "ANA/safelight", "ED/safelight"
    code = production_on_sticks(laptop)
    window, steps = open_team(laptop)
    steps.click("team-no-key", "come-back")
    window.click("back")
    steps.at("team-no-key")
    laptop.plug("MAKER")

    def change_stick(old: str, new: str) -> None:
        steps.at("team")
        laptop.pull(old)
        laptop.plug(new)
        until(lambda: window.run("readers().map((key) => key.disk?.name)") == [new], window.text)
        window.click("theTeam")

    steps.click("team", "received")
    steps.give("team-files", top / "accepted.txt")
    steps.click("acceptance-taken")
    steps.click("team", "propose-administrator")
    assert holders(laptop, maker)["ana"]["accepted"]
    steps.click("replace-administrator")
    steps.contact(top / "ed.card", "ed")
    steps.confirm("proposal", code)
    steps.click("proposed")
    request = laptop.say(ed, "open", "camera", "--reason=the cut")
    motion, = laptop.say(ana, "order")["orders"]

    change_stick("MAKER", "ANA")
    steps.at("team")
    assert window.count("[data-does^=revoke], [data-does=make-kit], [data-does=invite]") == 0
    window.click(f"request-{request['request']}")
    steps.confirm("request", request["words"])
    steps.click("answer-sent")
    assert laptop.say(ed, "open", "camera")["open"]
    steps.click("team", f"motion-{motion['order']}")
    steps.confirm("motion", code)
    steps.click("answer-sent")

    change_stick("ANA", "ED")
    steps.click("team", "take-office")
    steps.at("take-office")
    window.write("#undo", "0")
    steps.confirm("take-office")
    steps.click("in-office", "seized")
    steps.click("whose-key", f"holder-{holders(laptop, ed)['maker']['key']}")
    steps.click("confirm-seizure", "yes")  # with trustees, every locker is replaced
    window.reads("New kits write to the locker camera-2.")
    steps.click("seizure-steps", "read")
    propose_two_trustees(laptop, window, steps)


def propose_two_trustees(laptop: Laptop, window: Window, steps: Steps) -> None:
    """One is too few. test_app_people.py takes such a motion to its end."""
    top = laptop.top
    new_codes = [newcomer(laptop, "trustee", who)["words"] for who in ("bo", "cy")]
    steps.click("team", "propose-trustees")
    steps.click("replace-trustee")
    steps.contact(top / "bo.card", "bo")
    window.reads("At least two new trustees are needed.")
    steps.click("new-trustees", "add")
    steps.contact(top / "cy.card", "cy")
    steps.click("new-trustees", "[type=submit]")
    steps.click("new-quorum", "#dealer-0")
    window.click("[type=submit]")
    steps.confirm("proposal", *new_codes)
    steps.click("proposed")
    window.reads("Replace the trustees with bo, cy", "#due")


def a_server_is_added_and_gets_new_credentials(laptop: Laptop) -> None:
    """They can be entered when no keeper answers any more."""
    laptop.found("")
    with server("keep", laptop.top / "friend") as friend:
        window, steps = open_team(laptop)
        steps.click("team", "add-server")
        add_invitation(window, friend / "keeper.access", "friend", "Norway")
        window.reads("Norway — connected", "#keeper-5")
        subprocess.run([SERVERS / "keep.sh", "stop", friend], check=True)
        tokens = subprocess.check_output(
            [SAFELIGHT, "--quiet", "keep", "renew", "--root", friend / "root", "first"], text=True)
        subprocess.run([SERVERS / "keep.sh", "start", friend], check=True)
        for city in ("Paris", "Berlin", "Oslo", "Lisbon", "Lyon"):
            (laptop.top / city).rename(laptop.top / f"{city}.away")
        window.click("again")
        window.reads("not connected", "#keeper-5")
        window.click("credentials-friend")
        steps.answer("credentials", tokens="hello")
        window.has("#server-problem")
        steps.answer("credentials", tokens=" > ".join(["Here:", *tokens.split()]))
        steps.click("credentials-changed")
        window.reads("Norway — connected", "#keeper-5")


if __name__ == "__main__":
    sys.exit(run_cases("team", [
        two_people_of_one_name_are_invited_and_one_is_seized, kits_are_made_used_and_revoked,
        trustees_approve_and_replace, a_server_is_added_and_gets_new_credentials,
        every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen
    ], short=[
        two_people_of_one_name_are_invited_and_one_is_seized, trustees_approve_and_replace,
        every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen]))
