#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sets up productions from the window's checklist, in a real Chromium. Prints TAP.

usage: test_web_setup.py [CASE...]     as root, with SAFELIGHT and SL_SOURCE
"""
from __future__ import annotations

import contextlib
import email.message
import pathlib
import sys

import app
from browser import Browser
from keeper_screens import PASSWORD, compare_fingerprint, name_and_add, server
from laptop import Laptop, Skip, run_cases
from setup_people import Editor, OtherLaptop, Trustee, back_up_card
from setup_screens import Director, Effort, choose_passphrase, write_phrase
from short_form import SHORT_FORM
from window import (Window, axe_finds_nothing_on_any_screen,
                    every_screen_fits_and_speaks_every_language)

TRUSTEES = ("Ana", "Bahar", "Camille", *(() if SHORT_FORM else ("Dalia", "Emil")))
QUORUM = 2 if SHORT_FORM else 3


def saved_mail(file: pathlib.Path) -> pathlib.Path:
    """The message that brought this file, as a mail program saves it."""
    mail = email.message.EmailMessage()
    mail["From"], mail["To"], mail["Subject"] = "a@example.org", "mina@example.org", "Re: hello"
    mail.set_content("Here it is.\n")
    mail.add_attachment(file.read_bytes(), "application", "octet-stream", filename=file.name)
    saved = file.with_name("Re hello (1).eml")
    saved.write_bytes(mail.as_bytes())
    return saved


def add_keepers(director: Director, top: pathlib.Path, stack: contextlib.ExitStack) -> None:
    """An SFTP server, and two friends' keep:// servers."""
    folder = stack.enter_context(server("sshd", top / "archive"))
    director.click("checklist", "add-server")
    # Without the label, it would count as one keeper with the other servers on this machine.
    director.answer("server-address",
                    address=f"{(folder / 'url').read_text().strip()},device=archive")
    director.answer("server-login", password=PASSWORD)
    compare_fingerprint(director.user, folder)
    name_and_add(director.user, "archive", "France")
    for name, country in (("Nils", "Norway"), ("Olga", "Germany")):
        director.click("checklist", "add-friend")
        director.answer("setup-friend", name=name, country=country)
        director.send("keeper-" + name)
        friend = stack.enter_context(server("keep", top / name))
        assert director.take(director.effort.deliver(friend / "keeper.access")) == ["keeper"]
    director.click("checklist", "change")
    director.at("setup-rules")
    director.user.select("need", "2")
    director.answer("setup-rules")
    director.user.reads("restore the film: any 2 of 5")
    director.user.reads(f"unlock the film: any {QUORUM} of {len(TRUSTEES)}")
    assert "would survive each of these raids" in director.user.text(), director.user.text()


def invite(director: Director, editor: Editor, trustees: list[Trustee]) -> None:
    """One call for each person. The kit has to wait for a quorum of trustees."""
    assert director.rows()["person-Ana"] == "wait-editor"
    invitation = director.send("person-Ed")
    request = editor.join(invitation, director.call("Ed"))
    director.end_call()
    assert director.take(request) == ["request"]
    invitations = [director.send(f"person-{one.called}") for one in trustees]
    replies = []
    for trustee, invitation in zip(trustees, invitations):
        codes = director.call(trustee.called, "checklist-call")
        replies.append(trustee.accept_and_approve(invitation, codes))
        director.end_call()
    too_few = [*replies[:QUORUM - 2], saved_mail(replies[QUORUM - 2])]
    assert set(director.take(*too_few)) == {"acceptance", "answer"}
    assert set(director.take(replies[0])) == {"again"}
    assert director.rows()["person-Sam"] == "wait-kit"
    director.take(*replies[QUORUM - 1:])
    director.at("checklist", "checklist-replies")


def finish(director: Director, laptop: Laptop) -> pathlib.Path:
    """Kit, copy abroad and recovery phrase. Returns the kit."""
    director.do_next("person-Sam")
    director.click("kit-place", "file")
    director.new_passphrase("kit-passphrase")
    kit = director.download()
    director.click("kit-made")
    director.send("person-Sam")
    director.effort.calls.append("Sam")  # for the kit's passphrase
    laptop.plug("ABROAD")
    director.is_next("copy", "checklist-copy")
    director.user.has("[data-does=disk-ABROAD]")
    assert director.user.count("button.disk") == 1
    director.click("checklist", "disk-ABROAD")
    director.click("setup-copied")
    assert list(laptop.top.glob("ABROAD/safelight/productions/*"))
    laptop.pull("ABROAD")
    director.do_next("phrase")
    write_phrase(director.user)
    assert set(director.rows().values()) == {"done"}, director.rows()
    director.click("checklist", "next", "checklist-done")
    director.at("people")
    assert director.user.run("world.setups") == []
    return kit


def trustees_and_an_editor_get_from_nothing_to_a_card(laptop: Laptop) -> None:
    """Nobody types a command, except the operators of the three servers."""
    if why := app.missing():
        raise Skip(why)
    effort = Effort()
    for disk in ("KEY", "RED", "BLUE"):
        laptop.plug(disk)
    director = Director(laptop, effort)
    director.start("trustees", "disk-KEY", "sound")
    for line, language in ((1, "fa"), (2, "fr"), (3, "ar")):
        director.user.select(f"trustee-{line}-language", language)
    director.name_people(**{f"trustee_{i}": name for i, name in enumerate(TRUSTEES)},
                         editor_0="Ed", crew_0="Sam")
    with contextlib.ExitStack() as stack:
        def other_laptop(name: str, *disks: str) -> Laptop:
            return stack.enter_context(contextlib.closing(
                OtherLaptop(laptop.top / name, *(laptop.top / disk for disk in disks))))

        director.send("person-Ed")
        editor = Editor(other_laptop("e", "OWN", "EDIT"), effort, "editor")
        browser = stack.enter_context(Browser())
        trustees = [Trustee(browser, name, director.send(f"person-{name}"), effort)
                    for name in TRUSTEES]
        contacts = [one.make_contact() for one in (editor, *trustees)]
        assert len({file.name for file in contacts}) == len(TRUSTEES) + 1
        assert director.take(saved_mail(contacts[1])) == ["contact"]
        assert director.take(*contacts) == ["contact", "again", *["contact"] * (len(TRUSTEES) - 1)]
        add_keepers(director, laptop.top, stack)

        rows, passphrase = director.rows(), director.passphrase
        director.kill()
        director = Director(laptop, effort)
        director.user.at("start")
        director.user.look("start-unfinished")
        director.user.click("continue-setup")
        director.answer("setup-passphrase", passphrase=passphrase)
        assert director.rows() == rows
        director.create()
        invite(director, editor, trustees)
        answers = director.send("person-Ed")
        kit = finish(director, laptop)
        director.user.close()

        clip = laptop.card("CARD", "A001")
        back_up_card(other_laptop("a", "KIT", "CARD", "RED", "BLUE"), kit, director.passphrase,
                     effort)
        editor.restore(answers)
        assert next(laptop.top.glob(f"EDIT/A001/**/{clip.name}")).read_bytes() == clip.read_bytes()
    files = len(set(effort.deliveries))
    print(f"# clicks: {sum(effort.clicks.values())} {dict(effort.clicks)}")
    print(f"# files that pass between people: {files} different ones, in "
          f"{len(effort.deliveries)} deliveries (all trustees get the same page)")
    print(f"# calls: {len(effort.calls)}")
    assert sorted(effort.calls) == sorted((*TRUSTEES, "Ed", "Sam")) and files <= 25


def three_trustees_take_forty_clicks(laptop: Laptop) -> None:
    """From Start to the closed checklist, with an assistant's kit. The trustees use the command."""
    names, effort = TRUSTEES[:3], Effort()
    for disk in ("KEY", "RED", "BLUE"):
        laptop.plug(disk)
    director = Director(laptop, effort)
    director.start("trustees", "disk-KEY")
    director.name_people(**{f"trustee_{i}": name for i, name in enumerate(names)}, crew_0="Sam")
    for name in names:
        director.send(f"person-{name}")
        laptop.say(name, "trustee", "new", "--name", name, f"--out={name}.card", "--no-passphrase")
    assert director.take(*(laptop.top / f"{name}.card" for name in names)) == ["contact"] * 3
    director.create()
    assert director.user.text("#places [aria-current]") == "People"
    invitations = [director.send(f"person-{name}") for name in names]
    heard = [laptop.say(name, "trustee", "accept", invitation, "--dry-run")["words"]
             for name, invitation in zip(names, invitations)]
    for name, code in zip(names, heard):
        assert director.call(name) == [code]
        director.end_call()
    for name, invitation in zip(names, invitations):
        laptop.say(name, "trustee", "accept", invitation, "--yes", f"--out={name}.txt")
    director.take(*(laptop.top / f"{name}.txt" for name in names))
    finish(director, laptop)
    print(f"# clicks: {effort.clicks['director']}")
    assert effort.clicks["director"] <= 40


def differing_codes_restart_a_setup_with_one_person_abroad(laptop: Laptop) -> None:
    """The director has taken somebody else's contact file for Ana's. Those two use the command."""
    top = laptop.top
    for who, name in (("ana", "Ana"), ("other", "A. N.")):
        laptop.say(who, "trustee", "new", "--name", name, "--out", f"{who}.card", "--no-passphrase")
    (top / "letter.txt").write_text("Dear Mina, the file follows tomorrow.\n")
    laptop.plug("RED")
    laptop.plug("BLUE")
    director = Director(laptop, Effort())
    director.start("abroad", "laptop")
    director.name_people("blue", "green", trustee_0="Ana", editor_0="Ed", crew_0="Sam")
    director.drop(top / "other.card", top / "letter.txt", top / "ana.card")
    director.click("setup-whose", "from-Ana")
    director.click("setup-second-key", "keep")
    assert director.results() == ["contact", "unknown-file", "second-key"], director.user.text()
    director.click("checklist", "more-person-Ed", "checklist-refused")
    director.click("setup-person", "remove")
    director.click("setup-remove", "yes")
    director.create("label-matches")  # The disk BLUE is at the path of the keeper "green".
    director.send("person-Ana")
    director.at("checklist")
    director.user.click("lock")
    director.at("locked")
    director.user.open_film(director.passphrase)
    director.user.click("[data-step=setup] button")
    director.click("checklist", "more-person-Ana")
    director.at("setup-person", "setup-person-silent")
    assert director.user.count("[data-does=restart]") == 1
    assert director.user.count("[data-does=without], [data-does=remove]") == 0
    director.user.click("back")
    first = director.call("Ana")
    director.user.click("differ")
    director.click("setup-differ", "yes")
    director.click("setup-restart", "back")
    assert director.rows()["person-Sam"] == "restart"
    director.click("checklist", "next", "checklist-compromised")
    director.click("setup-restart", "yes")
    assert director.rows()["person-Ana"] == "ask"

    assert director.take(top / "ana.card") == ["contact"]
    director.create("label-matches")
    accepted = laptop.say("ana", "trustee", "accept", director.send("person-Ana"))
    director.click("checklist", "place-people")
    assert director.rows()["person-Sam"] == "wait-kit"  # an acceptance is no call
    assert director.call("Ana") == [accepted["words"]] != first
    director.end_call()
    assert director.rows()["person-Sam"] == "make-kit"


def a_director_alone_needs_no_call(laptop: Laptop) -> None:
    """Her checklist has no trustees, and offers a kit at once, although she names nobody."""
    laptop.plug("RED")
    laptop.plug("BLUE")
    director = Director(laptop, Effort())
    director.start("alone", "laptop")
    assert director.user.count("#trustee-0") == 0
    director.name_people()
    director.create()
    director.click("checklist", "own-kit")
    director.user.click("paper")
    write_phrase(director.user)
    choose_passphrase(director.user, "laptop-passphrase")
    director.at("founded")
    assert (laptop.home / "night.kit").exists()


def of_two_checklists_only_the_chosen_one_is_closed(laptop: Laptop) -> None:
    laptop.found()
    laptop.kit()
    for stick in ("ONE", "TWO"):
        laptop.plug(stick)
        laptop.say(f"{stick}/safelight", "setup", "start", stick.lower(), "--situation=trustees",
                   *laptop.gate())
    window = Window(laptop)
    window.click("continue-setup")
    window.reads("TWO", "[data-does=setup-1]")
    window.click("setup-1")
    window.answer("setup-passphrase", passphrase="x")
    window.at("checklist")
    window.click("start")
    window.open_film()  # Whoever has the kit must type the checklist's passphrase again.
    window.click("switch-key")
    window.click("continue-setup")
    window.click("setup-1")
    window.answer("setup-passphrase", passphrase="x")
    window.click("close")
    window.at("setup-close")
    window.click("yes")
    assert window.screen() in ("start", "backup")
    assert [path.parents[2].name for path in laptop.top.glob("*/*/setup/list.age")] == ["ONE"]


if __name__ == "__main__":
    sys.exit(run_cases("setup", [
        trustees_and_an_editor_get_from_nothing_to_a_card, three_trustees_take_forty_clicks,
        differing_codes_restart_a_setup_with_one_person_abroad,
        a_director_alone_needs_no_call, of_two_checklists_only_the_chosen_one_is_closed,
        every_screen_fits_and_speaks_every_language,
        axe_finds_nothing_on_any_screen
    ], short=[
        three_trustees_take_forty_clicks,
        every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen]))
