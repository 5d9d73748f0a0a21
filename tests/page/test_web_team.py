#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""People and "Lost or taken?" in `safelight web`, in a real Chromium. Prints TAP.

usage: test_web_team.py [CASE...]     as root, with SAFELIGHT and SL_SOURCE
"""
from __future__ import annotations

import json
import sys
from typing import Any

from laptop import Laptop, run_cases, until
from people_screens import Steps
from team_screens import make_kit, make_kit_file
from window import Window, axe_finds_nothing_on_any_screen
from window import every_screen_fits_and_speaks_every_language


class TeamSteps(Steps):
    """Looks only at the screens that have a layout of their own."""

    def at(self, screen: str, name: str = "") -> None:
        if screen in ("kit-place", "kit-made", "grants", "replace-trustee"):
            super().at(screen)
        self.user.has(f"#at-{screen}")


def open_team(laptop: Laptop) -> tuple[Window, Steps]:
    """A new window, in People."""
    window = Window(laptop)
    window.open_film()
    window.place("people")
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
        steps.desk()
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
    steps.desk(f"#row-{first}")
    steps.click("holder", "taken")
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
    window.reads("blocked", f"#row-{first}")
    window.reads("can read camera", f"#row-{first}")
    for who, state in (("one", "shut"), ("two", "granted")):
        assert [one["state"] for one in laptop.say(who, "locker", "list")["lockers"]] == [
            "granted", state]
    assert not holders(laptop)["Ali-2"]["revoked"]
    steps.desk(f"#row-{second}")
    steps.at("holder")
    assert window.count("#unused") == 0
    steps.click("holder", "taken")
    steps.click("confirm-seizure", "yes")
    steps.click("seizure-steps", "read")
    window.reads("blocked", f"#row-{second}")


def kits_are_made_used_and_revoked(laptop: Laptop) -> None:
    """Going back uses no name up. A kit that came as a file is opened by a double click."""
    laptop.found("", "--locker=sound", "--locker=notes")
    laptop.plug("STICK")
    window, steps = open_team(laptop)
    steps.desk("make-kit")
    steps.answer("kit-name", name="سارا")
    steps.click("kit-place", "file")
    steps.click("kit-passphrase", "back")
    assert "سارا" not in holders(laptop)
    kit = make_kit_file(steps)
    passphrase = steps.passphrase
    steps.desk("make-kit")
    steps.answer("kit-name", name="سارا")
    window.reads("That name is taken.")
    steps.answer("kit-name", name="omid")
    make_kit(steps, "stick", "STICK")
    assert (laptop.top / "STICK/omid.kit").exists()
    omid = holders(laptop)["omid"]["key"]
    steps.desk(f"#row-{omid}")
    steps.click("holder", "unused")
    steps.click("confirm-revoke", "yes")
    steps.click("revoked")
    window.reads("blocked", f"#row-{omid}")
    assert window.count(f"button#row-{omid}") == 0
    assert [name for name, one in holders(laptop).items() if one["revoked"]] == ["omid"]
    window.look("people-kits")
    assistant = Window(laptop, kit)
    assistant.answer("passphrase", passphrase=passphrase)
    assistant.has("#places [aria-current]")
    assert assistant.run("offloadLockers(sessionKey())") == ["camera", "sound"]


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
    laptop.plug("MAKER")
    window, steps = open_team(laptop)

    def change_stick(old: str, new: str) -> None:
        steps.desk()
        laptop.pull(old)
        laptop.plug(new)
        until(lambda: window.run("world.keys.map((key) => key.disk?.name)") == [new], window.text)
        window.click("switch-key")
        window.click("key-0")
        window.has("#places [aria-current]")
        window.place("people")

    steps.desk()
    window.choose("#dropped", [top / "accepted.txt"])
    steps.click("acceptance-taken")
    steps.desk("propose-administrator")
    assert holders(laptop, maker)["ana"]["accepted"]
    steps.click("replace-administrator")
    steps.contact(top / "ed.card", "ed")
    steps.confirm("proposal", code)
    steps.click("proposed")
    request = laptop.say(ed, "unlock", "camera", "--reason=the cut")
    laptop.say(ed, "unlock", "camera", "--out=request.txt")
    steps.desk()
    window.drop([top / "request.txt"])
    steps.click("request-for-trustees")
    motion, = laptop.say(ana, "motion")["orders"]

    change_stick("MAKER", "ANA")
    steps.desk()
    assert window.count(".holder, [data-does=make-kit], [data-does=invite]") == 0
    steps.confirm("people", request["words"])
    steps.click("answer-sent")
    assert laptop.say(ed, "unlock", "camera")["open"]
    steps.desk(f"motion-{motion['order']}")
    steps.confirm("motion", code)
    steps.click("answer-sent")
    steps.desk("lost-or-taken")
    steps.click("lost", "seized")
    steps.click("ask-administrator")

    change_stick("ANA", "ED")
    steps.desk("take-office")
    steps.click("take-office", "[type=submit]")
    window.has("#old-key[data-closed=true]")
    steps.click("in-office", "seized")
    steps.click("whose-key", f"holder-{holders(laptop, ed)['maker']['key']}")
    steps.click("confirm-seizure", "yes")  # with trustees, every locker is replaced
    window.reads("New kits write to camera footage (part 2)")
    steps.click("seizure-steps", "read")
    steps.desk("locker-camera-2")
    steps.click("unlock-warning", "unlock-anyway")
    steps.answer("ask", reason="the new cards")
    steps.click("asked")
    propose_two_trustees(laptop, window, steps)


def propose_two_trustees(laptop: Laptop, window: Window, steps: Steps) -> None:
    """One is too few. test_app_people.py takes such a motion to its end."""
    top = laptop.top
    new_codes = [newcomer(laptop, "trustee", who)["words"] for who in ("bo", "cy")]
    steps.desk("propose-trustees")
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


def a_seizure_is_confirmed_and_the_old_kit_is_not_offered(laptop: Laptop) -> None:
    """The laptop has the administrator's key, and a kit that is older than the seizure."""
    laptop.found("")
    laptop.say("", "kit", "camera", "--out", laptop.home / "film.kit", "--new-no-passphrase")
    laptop.say("ed", "person", "new", "--no-passphrase", "--name", "ed", "--out", "ed.card")
    laptop.say("", "invite", "ed.card", "--grant", "camera")
    editor = next(one for one in laptop.say("", "person", "list")["people"] if one["alias"] == "ed")
    window = Window(laptop)
    for answer in ("no", "yes"):
        window.click("lost-or-taken")
        window.click("seized")
        window.click(f"holder-{editor['key']}")
        window.reads("Whoever has this key can read camera footage for ever.")
        assert not any(one["revoked"] for one in laptop.say("", "person", "list")["people"])
        if answer == "no":
            window.look("confirm-seizure")
        window.click(answer)
    window.reads("New kits write to camera footage (part 2)")
    window.reads("Revoke: film", "[data-step=revoke-kit] button")
    window.reads("Give each witness a new page")
    window.look("seizure-steps")
    window.click("new-kit")
    window.has("#at-laptop-passphrase")
    drawn = window.text(".paper")
    window.answer("laptop-passphrase", first=drawn, twice=drawn)
    window.reads("From now on, back up cards with film-2.kit.")
    laptop.card("CARD", "A002")
    laptop.plug("CARD")
    window.place("backup")
    window.click(".waiting [type=submit]")
    until(lambda: laptop.say("", "status")["rolls"], window.text)
    assert [one["locker"] for one in laptop.say("", "status")["rolls"]] == ["camera-2"]
    offered = window.run("writers().map((key) => key.name)")
    assert "film-2.kit" in offered and "film.kit" not in offered
    home = json.dumps({"lockers": [  # of a home that did not create the replacement
        {"locker": "camera", "replaced_by": "camera-2"}, {"locker": "notes"},
        {"locker": "camera-2", "first": "camera", "writable": False}]})
    assert window.run(f"kitLocker({home}) === undefined")
    assert window.run(f"offloadLockers({home})") == ["camera", "notes"]


def a_replaced_locker_is_left(laptop: Laptop) -> None:
    """A member confirms the replacement (ARREST-9), and makes another one as administrator."""
    def both_approve(matter: str) -> None:
        for who in ("ana", "bo"):
            laptop.say(who, "approve", matter, "--yes")

    def writable() -> set[str]:
        return {one["locker"] for one in laptop.say("", "locker", "list")["lockers"]
                if one["writable"] and "replaced_by" not in one}

    for who in ("ana", "bo", "cy"):
        newcomer(laptop, "trustee", who)
    laptop.found("maker", "--quorum=2", *(f"--trustee={who}.card" for who in ("ana", "bo", "cy")))
    for who in ("ana", "bo"):
        laptop.say(who, "trustee", "accept", f"{who}.invite")
    laptop.say("", "person", "new", "--name=fay", "--out=fay.card", "--no-passphrase")
    laptop.say("maker", "invite", "fay.card")
    laptop.say("", "person", "accept", "fay.invite")
    laptop.say("maker", "locker", "new", "--instead-of=camera")
    both_approve(laptop.say("", "unlock", "camera-2", "--reason=cut")["request"])
    laptop.say("", "unlock", "camera-2")
    window, steps = open_team(laptop)
    window.click("confirm-camera-2")
    window.has("#at-confirm-locker")
    window.look("confirm-locker")
    window.click("no")
    assert not writable()
    window.place("backup")
    window.reads("Confirm the new key for camera footage (part 2)")
    window.look("unconfirmed-locker")
    window.click("confirm-camera-2")
    steps.click("confirm-locker", "yes")
    steps.click("locker-confirmed")
    assert window.run("offloadLockers(sessionKey())") == ["camera-2"]

    both_approve(laptop.say("ana", "motion", "maker", "fay.card", exits=6)["order"])
    work = laptop.say("", "motion", "settle", "--dry-run")["work"]
    laptop.say("", "motion", "settle", *(f"--answer={item['id']}=yes" for item in work))
    laptop.say("", "home", "abroad", "--out=abroad", "--new-no-passphrase")
    laptop.say("abroad", "locker", "new", "--instead-of=camera-2")
    window.place("people")
    steps.desk("make-kit")
    window.has("#at-replace-lockers")
    window.look("replace-lockers")
    window.click("replace")
    window.has("#at-kit-name")
    assert writable() == {"camera-4"}


def every_loss_has_a_way_on(laptop: Laptop) -> None:
    """Also without a key, without keepers, and when the key is pulled during a task."""
    for disk in ("KEY", "RED", "BLUE"):
        laptop.plug(disk)
    maker = "KEY/safelight"
    laptop.say(maker, "init", "film", "--need=1", "--locker=notes", "--no-passphrase",
               *(f"--keeper={disk}={laptop.top / disk},device={disk}" for disk in ("RED", "BLUE")))
    laptop.copy_key(maker)
    laptop.say(maker, "kit", "notes", "--out=sam.kit", "--new-no-passphrase")
    kit = holders(laptop, maker)["sam"]["key"]
    for disk in ("RED", "BLUE"):
        laptop.pull(disk)
        (laptop.top / disk).rename(laptop.top / f"{disk}.away")
    window = Window(laptop)
    steps = Steps(window, laptop.top / "downloads")
    window.click("lost-or-taken")
    steps.click("lost", "lost-disk")
    steps.click("lost-disk", "back")
    steps.click("lost", "lost-key")
    steps.click("lost-key", "neither")
    steps.click("no-key-left", "lost-or-taken")
    steps.click("lost", "make-kit")
    steps.at("plug-keeper")
    (laptop.top / "RED.away").rename(laptop.top / "RED")
    laptop.plug("RED")
    steps.click("kit-no-locker")  # Cards never go into the locker for testimony.
    steps.desk("lost-or-taken")
    steps.click("lost", "seized")
    steps.at("whose-key")
    laptop.pull("KEY")
    until(lambda: window.run("world.keys.length") == 0, window.text)
    window.click(f"holder-{kit}")
    steps.click("seizure-failed", "read")
    steps.at("people-unreadable")
    laptop.plug("KEY")
    steps.desk(f"#row-{kit}")
    steps.click("holder", "unused")
    steps.click("confirm-revoke", "yes")
    steps.at("revoked")
    window.reads("BLUE")


if __name__ == "__main__":
    sys.exit(run_cases("team", [
        two_people_of_one_name_are_invited_and_one_is_seized, kits_are_made_used_and_revoked,
        trustees_approve_and_replace, a_seizure_is_confirmed_and_the_old_kit_is_not_offered,
        a_replaced_locker_is_left, every_loss_has_a_way_on,
        every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen
    ], short=[
        two_people_of_one_name_are_invited_and_one_is_seized, trustees_approve_and_replace,
        every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen]))
