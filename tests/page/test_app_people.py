#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Members and trustees who have only app.html replace the administrator and a trustee, in a real
Chromium, offline. Ana has a key file of safelight.html and never sees a keeper; Bo and Ed have the
keepers' disks; Cy is gone. The native program counts the votes. Prints TAP.

usage: test_app_people.py [CASE...]     with SAFELIGHT and SL_SOURCE; each case needs those before
"""
from __future__ import annotations

import functools
import json
import os
import pathlib
import random
import subprocess
import sys
import tempfile
from typing import Any, Callable

import app
import test_trustee
from app_screens import AppUser, run_cases
from people_screens import PASSPHRASE, Steps
from window import axe_finds_nothing_on_any_screen, every_screen_fits_and_speaks_every_language

REASON = "<b>the cut</b> فیلم"


class Film:
    """Everybody's key folder is on a stick of their own."""

    def __init__(self, top: pathlib.Path, user: AppUser, steps: type[Steps] = Steps) -> None:
        self.top, self.user, self.steps = top, user, steps(user, top / "downloads")
        self.files, self.broken = 0, False
        self.motion: dict[str, Any] = {}
        (top / "passphrase").write_text(PASSPHRASE)
        self.clip = top / "card/CLIP/C1.MXF"
        self.clip.parent.mkdir(parents=True)
        self.clip.write_bytes(random.Random(1).randbytes(50_000))

    def stick(self, who: str) -> pathlib.Path:
        """Empty at first."""
        (path := self.top / "sticks" / who).mkdir(parents=True, exist_ok=True)
        return path

    def run(self, who: str, *words: Any, code: int = 0) -> dict[str, Any]:
        """The native program's answer, with its messages as `stderr`."""
        done = subprocess.run([os.environ["SAFELIGHT"], "--json", "--home",
                               self.stick(who) / "safelight", *words], cwd=self.top, check=False,
                              capture_output=True, text=True, stdin=subprocess.DEVNULL)
        assert done.returncode == code, done.stdout + done.stderr
        return {**json.loads(done.stdout), "stderr": done.stderr}

    def newcomer(self, kind: str, who: str) -> str:
        """The code of the contact file."""
        return str(self.run(who, kind, "new", "--name", who, "--out", f"{who}.card",
                            "--no-passphrase")["words"])

    def new_keepers(self) -> list[str]:
        """The options of `init` for two new folders."""
        for number in (1, 2):
            (self.top / f"keepers/{number}").mkdir(parents=True)
        return [f"--keeper=k{n}={self.top}/keepers/{n},device=d{n}" for n in (1, 2)]

    def new_file(self) -> pathlib.Path:
        """A name that is free."""
        self.files += 1
        return self.top / f"mail{self.files}"

    def begin(self, button: str, who: str) -> None:
        """The page is opened anew, and knows only this person's stick."""
        self.user.again()
        self.user.click("help")
        self.steps.click("help", button)
        self.steps.at("key" if button == "waiting" else "stick")
        self.user.choose_folders(self.stick(who))

    def with_keepers(self, who: str) -> None:
        """Up to People."""
        self.begin("waiting", who)
        self.steps.desk("keepers", "people-no-keeper")
        self.user.choose_folders(self.top / "keepers")
        self.user.click("continue")
        self.user.has("[data-does=carry]")

    def by_mail(self, who: str) -> None:
        """Opens a journal file that the native program made, up to People."""
        self.begin("waiting", who)
        self.user.answer("passphrase", passphrase=(self.top / f"{who}.paper").read_text())
        self.open_journal(file := self.new_file(), self.run("ed", "mail", "make", "--out", file))

    def open_journal(self, file: pathlib.Path, made: dict[str, Any]) -> None:
        """From People."""
        self.steps.desk("open-journal")
        self.steps.give("journal-file", file)
        self.steps.confirm("journal-code", made["words"])
        self.user.has("[data-source=mail]")

    def reply(self) -> pathlib.Path:
        """From People."""
        self.steps.desk("reply", "people-reply")
        self.steps.save("reply-made", file := self.new_file())
        return file

    def vote(self, step: str, then: str) -> None:
        """From People, on the current motion, comparing the codes that the program shows."""
        people = self.motion.get("newcomers", [self.motion])
        self.steps.desk("motion-" + self.motion["order"])
        self.user.has("#vote")
        assert self.user.count("#mail-age") == (then == "answer-waits")
        assert self.user.attribute("#progress", "data-next") == (step or None)
        self.steps.confirm("motion", *(one["words"] for one in people),
                           name="motion-" + self.motion["what"])
        self.steps.click(then)

    def counted(self) -> dict[str, Any]:
        """The current motion, according to the native program."""
        return self.run("maker", "motion", "show", self.motion["order"])


def a_trustee_has_been_using_safelight_html(film: Film) -> None:
    """She made her key there, accepted, and approved a request."""
    ana = test_trustee.Person(film.user, film.top)
    card, key, _ = ana.card()
    (film.top / "ana.card").write_text(card)
    (film.top / "ana.paper").write_text(ana.passphrase)
    keepers = film.new_keepers()
    for kind, who in (("trustee", "bo"), ("trustee", "cy"), ("person", "ed")):
        film.newcomer(kind, who)
    made = film.run("maker", "init", "film", *keepers, "--need=1", "--quorum=2", "--no-passphrase",
                    "--locker=camera", "--locker=sound",
                    *(f"--trustee={who}.card" for who in ("ana", "bo", "cy")))
    (film.top / "ana.json").write_text(json.dumps(made["invitations"][0]))
    (film.top / "ana.first-key").write_text(key)
    text, key = ana.accept(key, (film.top / "ana.invite").read_text())
    (film.top / "ana.ack").write_text(text)
    (film.top / "ana.key").write_text(key, newline="\r\n")  # as Windows saves it
    film.run("maker", "acks", "ana.ack")
    film.run("maker", "invite", "ed.card")
    for kind, who in (("trustee", "bo"), ("trustee", "cy"), ("person", "ed")):
        film.run(who, kind, "accept", f"{who}.invite")
    film.run("maker", "offload", "card", "--to=camera", "--roll=A001")
    film.run("maker", "signers", "--out=voice")
    film.run("ed", "unlock", "sound", "--reason=the mix", "--out=request.txt")
    (film.top / "yes.txt").write_text(ana.answer(key, (film.top / "request.txt").read_text(), True))
    assert film.run("ed", "unlock", "sound", "--in=yes.txt", code=6)["yes"] == 1
    film.user.open(app.PAGE)
    film.user.set_online(False)


def a_member_proposes_and_a_trustee_with_the_disks_votes(film: Film) -> None:
    """Ed proposes himself."""
    steps = film.steps
    film.with_keepers("ed")
    steps.desk("propose-administrator", "people-member")
    steps.click("replace-administrator")
    steps.give("contact-file", film.top / "ana.ack")
    steps.click("people-failed")
    steps.contact(film.top / "ed.card", "ed")
    steps.confirm("proposal", film.run("ed", "mail")["key_words"])
    steps.click("proposed")
    film.motion, = film.run("maker", "motion")["orders"]
    film.with_keepers("bo")
    steps.desk("", "people-trustee")
    film.vote("", "answer-sent")
    assert film.counted()["yes"] == 1 and not film.counted()["holds"]


def a_trustee_signs_a_text_and_refuses_a_request(film: Film) -> None:
    """Bo is still in People."""
    steps, user = film.steps, film.user
    letter = "Onward.\n\n<i>ما ادامه می‌دهیم.</i>\n"  # one word: a sentence would seem untranslated
    (film.top / "letter.txt").write_text(letter)
    text = film.run("ed", "sign", "letter.txt")["sha256"]
    asked = film.run("ed", "unlock", "sound", "--again", "--reason=curiosity")
    steps.refresh()
    user.click("text-" + text)
    steps.at("text")
    assert user.run("[...part('content').children].map((p) => p.textContent)") == \
        letter.splitlines()
    user.click(".text-code + details summary")
    assert user.text("p.paper").replace(" ", "") == text[:32]
    steps.confirm("text")
    steps.click("answer-sent")
    film.run("cy", "approve", text, "--yes")
    film.run("ed", "sign", "letter.txt")
    film.run("ed", "release", "check", "letter.txt", "--voice=voice/VOICE.txt")
    steps.desk("", "people-request")
    assert steps.codes() == [asked["words"]]
    user.click("differ")
    steps.click("codes-differ", "back")
    steps.desk("refuse")
    steps.click("answer-sent")
    assert film.run("ed", "unlock", "sound", code=6)["no"] == 1
    steps.desk("make-journal")
    code, = steps.save("journal-made", film.top / "from-bo")
    assert film.run("cy", "mail", "open", "from-bo", "--dry-run")["words"] == code
    (film.top / "from-bo.code").write_text(code)


def the_key_file_is_accepted_and_votes_by_mail(film: Film) -> None:
    """With a wrong passphrase, a cut file and the wrong kind of file on the way."""
    steps, user = film.steps, film.user
    made = json.loads((film.top / "ana.json").read_text())
    (film.top / "ana.mail").write_text("Both files:\n" + (film.top / "ana.key").read_text())
    for file in ("ana.first-key", "ana.mail"):  # Neither shows that she has called.
        film.begin("key-file", "ana")
        steps.give("key-file", film.top / file)
        steps.answer("own-passphrase", passphrase=(film.top / "ana.paper").read_text())
        if file == "ana.first-key":
            steps.give("invitation", film.top / "ana.invite")
        steps.at("invitation-codes", "invitation-codes-first-key")
        assert steps.codes() == [made["words"]] and "may be arrested" in user.text()
    assert not any(film.stick("ana").iterdir())  # nothing is stored before the codes match
    film.begin("key-file", "ana")
    steps.give("key-file", film.top / "ana.key")
    steps.answer("own-passphrase", passphrase="not this one")
    user.has("#at-own-passphrase .wrong")
    steps.answer("own-passphrase", passphrase=(film.top / "ana.paper").read_text())
    steps.click("joined")  # without a call to the administrator, who may be arrested
    (film.top / "cut").write_bytes((film.top / "from-bo").read_bytes()[:-100])
    steps.desk("open-journal")
    steps.give("journal-file", film.top / "cut")
    steps.fails("mail-damaged")
    film.run("maker", "mail", "make", "--out=from-maker")
    steps.desk("open-journal")
    steps.give("journal-file", film.top / "from-maker")
    steps.at("journal-code", "journal-code-administrator")
    assert "may be arrested" in user.text()
    user.click("no")
    film.open_journal(film.top / "from-bo", {"words": (film.top / "from-bo.code").read_text()})
    film.vote("", "answer-waits")
    assert not film.counted()["holds"]
    assert film.run("cy", "mail", "carry", film.reply())["sender"] == "ana"
    assert film.counted()["holds"] and film.counted()["yes"] == 2


def the_new_administrator_takes_office_and_proposes_trustees(film: Film) -> None:
    """Mina replaces Cy. Ana and Bo stay, with new keys."""
    steps, user = film.steps, film.user
    film.begin("new-key", "mina")
    codes = steps.new_key("مینا", film.top / "mina.card")
    (film.top / "mina.paper").write_text(steps.passphrase)
    assert codes == [film.run("ed", "person", "show", "mina.card")["words"]]
    steps.click("help", "new-key")
    user.choose_folders(film.stick("mina"))
    user.has("#at-stick .wrong")  # it has a key already
    codes += [film.newcomer("trustee", who) for who in ("ana2", "bo2")]
    film.with_keepers("ed")
    steps.desk("take-office")
    steps.click("take-office", "[type=submit]")
    steps.click("in-office")
    assert [one["revoked"] for one in film.run("ed", "person", "list")["people"]
            if one["role"] == "maker"].count(True) == 1
    steps.desk()
    assert user.count("[data-does=take-office]") == 0
    user.click("propose-trustees")
    steps.click("replace-trustee")
    for who in ("mina", "ana2", "bo2"):
        steps.contact(film.top / f"{who}.card", who.rstrip("2"))
        steps.click("new-trustees", "[type=submit]" if who == "bo2" else "add")
    steps.click("new-quorum", "#dealer-0")
    user.click("[type=submit]")
    user.has("#at-new-quorum .wrong")  # one name is too few
    user.click("#dealer-1")
    user.click("[type=submit]")
    steps.confirm("proposal", *codes)
    steps.click("proposed")
    film.motion = next(one for one in film.run("ed", "motion")["orders"] if not one["holds"])


def the_old_trustees_vote_and_hand_their_shares_on(film: Film) -> None:
    """A yes to a text is no vote, and a yes to a vote hands no share on."""
    steps, order = film.steps, film.motion["order"]
    film.with_keepers("bo")
    # A member can ask for a signature on the motion's own text, which has the motion's id.
    text = {"text": order, "who": "ed", "claimed": 0, "purpose": "letter", "need": 2, "trustees": 3}
    film.user.run(f"void answerText({json.dumps(text)}, {{key: world.keys[0], state: {{}}}})")
    steps.at("text")
    assert film.user.count("#sign") == 0
    film.with_keepers("bo")
    steps.desk("motion-" + order)
    film.user.has("#vote")
    for who in ("bo", "cy"):  # meanwhile, Bo on another computer
        film.run(who, "approve", order, "--yes")
    steps.confirm("motion", *(one["words"] for one in film.motion["newcomers"]),
                  name="motion-trustees")
    steps.click("answer-outdated")
    assert film.counted()["waits_for"].split() == ["ana", "bo"]
    film.by_mail("ana")
    assert film.user.count("#reply-due") == 0 and film.user.count("[data-does=reply]") == 1
    film.vote("deal", "answer-waits")
    reply = film.reply()
    film.with_keepers("bo")
    steps.desk("carry")
    steps.give("reply-files", film.top / "from-bo", reply, reply)
    steps.fails("mail-is-journal")
    steps.click("carried")
    steps.click("carried-before")
    film.vote("deal", "answer-sent")
    assert film.counted()["next"] == "accept"


def a_new_trustee_takes_over_her_share_by_mail(film: Film) -> None:
    """Ed invites her in the page."""
    steps = film.steps
    film.with_keepers("ed")
    steps.desk("motion-" + film.motion["order"])
    steps.click("motion", "invite", "motion-waiting")
    steps.contact(film.top / "mina.card", "mina")
    steps.confirm("contact-code", film.motion["newcomers"][0]["words"])
    words, = steps.save("invited", film.top / "mina.invite")
    for who in ("ana2", "bo2"):
        film.run("ed", "invite", f"{who}.card")
        film.run(who, "trustee", "accept", f"{who}.invite")
    film.run("ed", "mail", "make", "--out", journal := film.new_file())
    film.begin("join", "mina")
    steps.invitation(film.top / "mina.invite", {"words": words})
    steps.click("journal-source", "mail")
    steps.give("journal-file", journal)
    steps.click("joined")
    film.run("ed", "mail", "carry", film.reply())
    assert film.counted()["next"] == "hand-over"


def the_old_trustees_confirm_the_handover(film: Film) -> None:
    """The native program then reads the key folder that the page made."""
    film.by_mail("ana")
    film.vote("hand-over", "answer-waits")
    film.run("ed", "mail", "carry", film.reply())
    film.with_keepers("bo")
    film.vote("hand-over", "answer-sent")
    assert film.counted()["next"] == "done"
    film.run("ana", "--passphrase-file=ana.paper", "requests")
    assert not list(film.stick("ana").rglob("share-*"))


def the_new_quorum_opens_a_locker(film: Film) -> None:
    """For Ed, who then restores the card."""
    steps, user = film.steps, film.user
    film.with_keepers("ed")
    steps.desk("locker-camera")
    steps.click("unlock-warning", "unlock-anyway")
    steps.answer("ask", reason=REASON)
    steps.at("asked")
    asked = film.run("ed", "unlock", "camera", code=6)
    assert steps.codes() == [asked["words"]]
    film.run("bo2", "approve", asked["request"], "--yes")
    film.by_mail("mina")
    steps.desk("request-" + asked["request"])
    user.reads(REASON, "#at-request")
    steps.confirm("request", asked["words"], name="request-by-mail")
    steps.click("answer-waits")
    film.run("ed", "mail", "carry", film.reply())
    film.with_keepers("ed")
    steps.desk("locker-camera")
    steps.click("unlock-warning", "unlock-anyway")
    steps.at("unlocked")
    film.run("ed", "restore", "camera/A001", "back")
    assert (film.top / "back/CLIP/C1.MXF").read_bytes() == film.clip.read_bytes()
    assert film.run("mina", "--passphrase-file=mina.paper", "trustee", "verify")["number"] == 1
    assert not [one for one in user.requests if not one.startswith(("file:", "blob:", "data:"))]


def in_turn(case: Callable[[Film], None]) -> Callable[[Film], None]:
    """After a failure the later cases fail at once, instead of waiting for screens."""
    @functools.wraps(case)
    def guarded(film: Film) -> None:
        assert not film.broken, "an earlier case has failed"
        film.broken = True
        case(film)
        film.broken = False
    return guarded


def main() -> int:
    """In this order."""
    if why := app.missing() or ("" if test_trustee.PAGE.exists() else "no page was built"):
        print(f"1..0 # SKIP {why}")
        return 0
    with tempfile.TemporaryDirectory(dir="/var/tmp") as top, AppUser() as user:
        return run_cases("people", [*map(in_turn, [
            a_trustee_has_been_using_safelight_html,
            a_member_proposes_and_a_trustee_with_the_disks_votes,
            a_trustee_signs_a_text_and_refuses_a_request,
            the_key_file_is_accepted_and_votes_by_mail,
            the_new_administrator_takes_office_and_proposes_trustees,
            the_old_trustees_vote_and_hand_their_shares_on,
            a_new_trustee_takes_over_her_share_by_mail, the_old_trustees_confirm_the_handover,
            the_new_quorum_opens_a_locker]), every_screen_fits_and_speaks_every_language,
            axe_finds_nothing_on_any_screen], Film(pathlib.Path(top), user))


if __name__ == "__main__":
    sys.exit(main())
