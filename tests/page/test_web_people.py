#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The screens for members and trustees in `safelight web`, in a real Chromium. test_app_people.py
goes through all of them; this tests what the window's server does for them. Prints TAP.

usage: test_web_people.py [CASE...]     as root, with SAFELIGHT and SL_SOURCE
"""
from __future__ import annotations

import sys

from laptop import Laptop, run_cases
from people_screens import Steps
from window import Window, axe_finds_nothing_on_any_screen
from window import every_screen_fits_and_speaks_every_language


class StickSteps(Steps):
    """Looks only at the screens that differ from the app's."""

    def at(self, screen: str, name: str = "") -> None:
        if screen in ("stick", "people"):
            super().at(screen)
        self.user.has(f"#at-{screen}")


def a_member_joins_proposes_and_carries_a_vote_in(laptop: Laptop) -> None:
    """Her key is on a stick. The trustee has the command, and no keeper."""
    top = laptop.top
    for who in ("ana", "bo", "cy"):
        laptop.say(who, "trustee", "new", "--name", who, "--out", f"{who}.card", "--no-passphrase")
    laptop.found("maker", "--quorum=2", *(f"--trustee={who}.card" for who in ("ana", "bo", "cy")))
    laptop.say("ana", "trustee", "accept", "ana.invite")
    laptop.plug("STICK")
    window = Window(laptop)
    steps = StickSteps(window, top / "downloads")
    window.click("help")
    steps.click("help", "contact-again")
    window.click("disk-STICK")
    window.has("#at-stick .wrong")  # it has no key, and none is made
    assert not (top / "STICK/safelight").exists()
    window.click("back")
    steps.click("help", "key-file")
    window.click("disk-STICK")
    steps.give("key-file", top / "ana.card")
    steps.answer("own-passphrase", passphrase="anything")
    steps.click("no-key-file")
    steps.click("help", "new-key")
    window.has("[data-does=disk-STICK]")
    steps.click("stick", "disk-STICK")
    code, = steps.new_key("Mina", top / "mina.card")
    invited = laptop.say("maker", "invite", "mina.card")
    assert invited["card_words"] == code and (top / "STICK/safelight/identity.age").exists()
    steps.click("help", "join")
    steps.click("stick", "disk-STICK")
    steps.invitation(top / "mina.invite", invited)
    code = steps.first_request(top / "request")
    assert [one["words"] for one in laptop.say("ana", "requests")["requests"]] == [code]
    steps.desk("propose-administrator")
    steps.click("replace-administrator")
    steps.contact(top / "mina.card", "mina")
    steps.at("proposal")
    steps.confirm("proposal", *steps.codes())
    steps.click("proposed")
    steps.desk("make-journal")
    code, = steps.save("journal-made", top / "journal")
    window.has("[data-does=carry]")  # People has read the keepers, which now go away

    cities = [top / city for city in ("Paris", "Berlin", "Oslo", "Lisbon", "Lyon")]
    for city in cities:
        city.rename(city.with_suffix(".away"))
    assert laptop.say("ana", "mail", "open", "journal", "--yes")["words"] == code
    motion, = laptop.say("ana", "requests")["orders"]
    laptop.say("ana", "approve", motion["order"], "--yes", exits=6)
    laptop.say("ana", "mail", "reply", "--out=reply")
    for city in cities:
        city.with_suffix(".away").rename(city)

    (top / "cut").write_bytes((top / "reply").read_bytes()[:-1])
    steps.desk("carry")
    steps.give("reply-files", top / "cut", top / "reply")
    steps.fails("mail-damaged")
    steps.click("carried")
    steps.desk()
    window.drop([top / "reply"])
    steps.click("carried-before")
    assert laptop.say("maker", "motion", "show", motion["order"])["yes"] == 1


def a_lost_key_is_restored_from_its_phrase(laptop: Laptop) -> None:
    """First from a keeper, whose recovery record corrects the order; then without one."""
    laptop.plug("RED")
    laptop.plug("BLUE")
    laptop.say("maker", "init", "film", "--need=1", "--locker=camera", "--no-passphrase",
               *(f"--keeper={disk}={laptop.top / disk},device={disk}" for disk in ("RED", "BLUE")))
    laptop.say("maker", "person", "words", "--way-back")
    words = [one["word"] for one in laptop.say("maker", "person", "words")["words"]]
    contact = laptop.say("maker", "person", "new", "--name=Mina", "--out=mina.card")
    columns = " ".join(word for column in range(4) for word in words[column::4])
    numbered = "\n".join(f"{i}. {word}" for i, word in enumerate(words, 1))
    laptop.plug("NEW")
    laptop.plug("SPARE")
    window = Window(laptop)
    steps = Steps(window, laptop.top / "downloads")

    def begin(source: str, stick: str) -> None:
        for button in ("lost-or-taken", "lost-key", "come-back"):
            window.click(button)
        window.has("#at-recovery-disk .disk")
        steps.click("recovery-disk", source)
        window.click(f"disk-{stick}")
        steps.new_passphrase()

    begin("keepers", "NEW")
    window.answer("own-phrase", paper=" ".join(words[:18]))
    window.has("[data-kind=phrase-form]")  # the six words of the passphrase do not complete it
    assert not (laptop.top / "NEW/safelight").exists()
    window.answer("own-phrase", paper=columns)
    steps.click("key-restored")
    window.place("people")
    window.click("write-phrase")
    steps.click("phrase-risk")
    window.click("#at-words [data-does=on]")
    window.answer("test-words", paper=columns)
    window.has("[data-kind=phrase-columns]")
    window.answer("test-words", paper=numbered)
    window.click("#at-phrase-right [data-does=continue]")
    steps.desk("", "people-alone")
    assert window.count("#drop-zone") == 0

    begin("no-keeper", "SPARE")
    window.answer("own-name", name="Mina")
    steps.at("own-phrase")
    window.answer("own-phrase", paper=numbered)
    steps.click("needs-invitation")
    window.click("#contact-code summary")
    assert steps.codes()[0] == contact["words"]


def a_trustee_vouches_for_each_doubt(laptop: Laptop) -> None:
    """ARREST-8. Her only keeper is not where her invitation says."""
    top = laptop.top
    for kind, home, name in (("trustee", "", "ana"), ("trustee", "bo", "bo"),
                             ("person", "ed", "ed"), ("person", "fay", "fay")):
        laptop.say(home, kind, "new", "--name", name, "--out", f"{name}.card", "--no-passphrase")
    for disk in ("red", "blue"):
        (top / disk).mkdir()
    laptop.say("maker", "init", "film", "--need=1", "--locker=camera", "--no-passphrase",
               "--quorum=2", "--one-arrest-blocks", "--trustee=ana.card", "--trustee=bo.card",
               *(f"--keeper={disk}={top / disk},device={disk}" for disk in ("red", "blue")))
    laptop.say("maker", "invite", "ed.card")
    laptop.say("", "trustee", "accept", "ana.invite")
    laptop.say("bo", "trustee", "accept", "bo.invite")
    laptop.say("ed", "person", "accept", "ed.invite")
    laptop.say("maker", "signers", "--out=paper")
    (top / "letter.txt").write_text("I take part freely.\n")
    text = laptop.say("ed", "sign", "letter.txt")["sha256"]
    laptop.say("maker", "person", "revoke", "ed", "--answer=unseen=unsure")
    by_file = laptop.say("ed", "unlock", "camera", "--reason=cut", "--out=request")
    laptop.say("bo", "approve", "--in=request", "--out=from-bo", "--vouch")
    asked = laptop.say("maker", "unlock", "camera", "--reason=cut")
    laptop.say("", "approve", laptop.say("", "motion", "maker", "fay.card", exits=6)["order"])
    for disk in ("red", "blue"):
        (top / disk).rename(top / f"{disk}-moved")

    window = Window(laptop)
    steps = Steps(window, top / "downloads")
    window.open_film()
    window.place("people")
    steps.desk("keepers")
    steps.at("plug-keeper")
    laptop.plug("red-moved")
    steps.desk("request-" + asked["request"])
    window.reads("Never call or write", "main form")
    steps.confirm("request", asked["words"])
    window.reads("Call another trustee", "#at-vouch")
    steps.vouch("voted-to-replace", "unsure")
    steps.click("not-vouched")
    steps.desk("text-" + text)
    steps.confirm("text")
    steps.vouch("author-undecided")
    steps.click("answer-sent")
    steps.desk()
    window.drop([top / "request"])
    window.reads("First call somebody who has seen", "main form")
    steps.confirm("request-file", by_file["words"])
    steps.vouch("sender-revoked")
    steps.save("answers-made", top / "from-ana")
    steps.desk()
    listed = laptop.say("", "requests")
    assert not listed["requests"][0]["answered"] and listed["texts"][0]["said_yes"]
    assert laptop.say("ed", "unlock", "camera", "--in=from-ana", "--in=from-bo")["open"]


if __name__ == "__main__":
    sys.exit(run_cases("people", [a_member_joins_proposes_and_carries_a_vote_in,
                                  a_lost_key_is_restored_from_its_phrase,
                                  a_trustee_vouches_for_each_doubt,
                                  every_screen_fits_and_speaks_every_language,
                                  axe_finds_nothing_on_any_screen]))
