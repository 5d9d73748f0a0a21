#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A director gives her key to three trustees with only the app and mail, and her friend abroad
saves a clip after every key at home is gone. The trustees use safelight.html. Prints TAP.

usage: test_app_entrust.py     with SAFELIGHT and SL_SOURCE; each case needs those before
"""
import pathlib
import shutil
import sys
import tempfile

import app
from app_film import result, save_to
from app_screens import AppUser, run_cases
from laptop import until
from setup_screens import choose_passphrase
from test_app_people import Film
from trustee_page import TrusteePage
from window import axe_finds_nothing_on_any_screen, every_screen_fits_and_speaks_every_language

TRUSTEES = ("ana", "bo", "cy")


class Trustee(TrusteePage):
    def restart(self):
        self.browser.open(app.PAGE.with_name("safelight.html"))
        self.browser.wait("document.getElementById('page')?.hidden === false")
        self.shown("start")

    def give_the_key(self, request):
        self.begin(request, "answer")
        self.shown("entrusted-key")
        assert "act as the director, for ever" in self.read()
        self.press("on")
        self.decide(["yes"])
        self.shown("answered")
        return self.download("save")


class Story(Film):
    """Everybody takes turns in one browser, so each visit begins with a closed tab."""

    def __init__(self, top, user):
        super().__init__(top, user)
        self.trustees = {name: Trustee(user, top / name, name) for name in TRUSTEES}
        self.disks = [top / "keepers/1", top / "keepers/2"]
        self.her_clicks = self.reopening = 0

    def open_app(self):
        self.user.open(app.PAGE)
        self.user.set_online(False)
        self.user.call("Browser.setDownloadBehavior", behavior="allow",
                       downloadPath=str(self.steps.downloads))
        self.user.has("main h1")

    def director(self, stick="director"):
        """Up to People, with one disk."""
        self.open_app()
        self.user.clicks = 0
        self.user.open_film(self.stick(stick), self.disks[:1])
        self.user.place("people")
        self.reopening, self.user.clicks = self.user.clicks, 0

    def she_leaves(self):
        self.her_clicks += self.user.clicks

    def download(self):
        saved = until(lambda: [one for one in self.steps.downloads.glob("[!.]*")
                               if one.suffix != ".crdownload" and one.stat().st_size],
                      self.user.text)[0]
        return saved.rename(self.new_file().with_suffix(saved.suffix))

    def is_next(self, step, name=""):
        self.user.has(f"#setup-next[data-step={step}]")
        self.steps.at("checklist", name)

    def send(self, name):
        """The message that is due. Returns its file, if the checklist saves one."""
        self.is_next(f"person-{name}")
        has_file = self.user.count("[data-does=save]")
        self.user.click("save" if has_file else "copy-message")
        file = has_file and self.download()
        self.user.click("sent")
        self.user.gone(f"#setup-next[data-step=person-{name}] #message")
        self.steps.at("checklist")
        return file

    def take(self, *files):
        self.steps.at("checklist")
        self.user.drop(list(files))
        until(lambda: self.user.count(".taken") >= len(files), self.user.text)

    def call(self, name):
        self.is_next(f"person-{name}")
        self.steps.confirm("checklist", *(codes := self.steps.codes()))
        self.user.has(f"[data-row=person-{name}]:not([data-next=call])")
        return codes

    def deputy_drops(self, *files):
        self.open_app()
        self.user.drop(list(files))
        self.steps.at("key")
        self.user.choose_folders(self.stick("ed"))
        self.user.answer("passphrase", passphrase=self.eds_passphrase)

    def is_kept(self, reason):
        self.steps.at("entrust-keep")
        assert self.user.count(f"[data-kind={reason}]") == 1, self.user.text()
        assert "estroy these" not in self.user.text()


def she_begins_and_a_spare_key_cannot(film):
    user, steps = film.user, film.steps
    film.run("director", "init", "night", *film.new_keepers(), "--need=1", "--locker=camera",
             "--no-passphrase")
    film.run("director", "home", "abroad", "--out", film.stick("spare") / "safelight",
             "--new-no-passphrase")
    film.run("director", "offload", "card", "--to=camera", "--roll=A001")
    film.run("director", "send", "--parcels=parcels")
    film.director("spare")
    steps.desk("entrust")
    film.is_kept("spare-key")

    film.director()
    steps.desk("entrust")
    steps.at("entrust-intro")
    user.reads("A forgotten copy")
    user.reads("nobody at home can add a disk or revoke a kit")
    user.click("begin")
    steps.at("setup-people", "entrust-people")
    user.answer("setup-people", editor_0="ed",
                **{f"trustee_{i}": name for i, name in enumerate(TRUSTEES)})
    for name in ("ed", *TRUSTEES):
        film.send(name)
    film.she_leaves()


def everybody_is_invited_and_called_once(film):
    user, steps = film.user, film.steps
    film.open_app()
    user.click("help")
    steps.click("help", "new-key")
    user.choose_folders(film.stick("ed"))
    steps.new_key("ed", card := film.top / "ed.card")
    film.eds_passphrase = steps.passphrase
    cards = [trustee.make_contact() for trustee in film.trustees.values()]

    film.director()
    film.take(card, *cards)
    film.is_next("create")
    user.click("next")
    steps.click("setup-create", "yes", "entrust-create")
    invitation = film.send("ed")
    heard, = film.call("ed")
    film.she_leaves()

    film.open_app()
    steps.passphrase = film.eds_passphrase
    steps.drop_invitation(invitation, lambda: user.choose_folders(film.stick("ed")))
    steps.confirm("invitation-codes", heard)
    steps.save("request-made", request := film.top / "test.txt")
    steps.click("joined")
    user.reads("Wait for the director's file", "#trust")

    film.director()
    film.take(request)
    invitations = {name: film.send(name) for name in TRUSTEES}
    codes = {name: film.call(name) for name in TRUSTEES}
    film.she_leaves()
    replies = []
    for name, trustee in film.trustees.items():
        replies.append(trustee.accept_file(invitations[name], ["yes"]))
        assert trustee.codes == codes[name]

    film.director()
    film.take(*replies[:2])
    assert user.attribute("[data-row=deposit]", "data-next") == "wait"
    film.take(replies[2])
    film.is_next("daily", "entrust-checklist")
    text = user.text("#screen").lower()
    assert not [word for word in ("entrusted-key", "locker", "deputy", "rehearsal", "daily")
                if word in text], text
    film.she_leaves()


def she_gives_the_key(film):
    user, steps = film.user, film.steps
    film.director()
    film.is_next("daily")
    user.click("next")
    steps.at("entrust-daily-stick")
    clicks = user.clicks
    (inside := film.stick("director") / "new").mkdir()
    user.choose_folders(inside)
    user.reads("It must be another stick", "#at-people-failed")
    user.click("continue")
    user.click("next")
    user.clicks = clicks
    user.choose_folders(film.stick("daily"))
    film.daily_passphrase = choose_passphrase(user, "entrust-daily-passphrase")
    steps.click("entrust-daily-made")
    film.is_next("deposit", "entrust-deposit")
    user.click("next")
    film.files_sent = [film.send(name) for name in ("ed", *TRUSTEES)]
    film.she_leaves()


def only_the_right_receipt_permits_destroying_it(film):
    user, steps = film.user, film.steps
    file = film.files_sent[0]
    (cut := film.top / "cut.bin").write_bytes(file.read_bytes()[:-5000])
    film.deputy_drops(cut)
    steps.fails("damaged")
    film.deputy_drops(file)
    steps.at("entrust-receipt")
    numbers = user.run("[...document.querySelectorAll('.code b')].map((one) => one.textContent)")
    user.click("continue")
    steps.at("entrust-home")
    assert "Call" not in user.text("#trust")
    assert user.text("#places").split("\n") == ["Home", "People", "Publish"]

    film.director()
    film.is_next("receipt", "entrust-call")
    user.answer("checklist", code=" ".join(reversed(numbers)))
    film.is_kept("code-differs")
    user.click("back")
    film.is_next("receipt")
    user.clicks = 0
    user.answer("checklist", code=" ".join(numbers).translate(
        str.maketrans("0123456789", "۰۱۲۳۴۵۶۷۸۹")))
    film.is_next("saved", "entrust-saved")
    user.reads("only to ed")
    (kit := film.stick("director") / "old.kit").write_text("kit")
    steps.confirm("checklist")
    film.is_kept("stick")
    kit.unlink()
    film.she_leaves()
    user.click("again")
    steps.at("entrust-destroy")
    user.reads("The USB stick director")
    user.reads("First hand out the signers file")
    print(f"# her clicks: {film.her_clicks}, and {film.reopening} to return on each day")


def the_daily_key_reads_nothing(film):
    user = film.user
    for stick in ("director", "spare"):
        shutil.rmtree(film.stick(stick))
    film.open_app()
    user.open_film(film.stick("daily"), film.disks, film.daily_passphrase)
    user.place("footage")
    user.reads("No footage is unlocked")
    shutil.rmtree(film.stick("daily"))
    shutil.rmtree(film.top / "keepers")


def two_trustees_give_the_film_to_her_friend(film):
    user, steps = film.user, film.steps
    film.open_app()
    user.click("open-film")
    user.choose_folders(film.stick("ed"))
    user.reads("The director's key", "[data-does=key-0]")
    user.click("key-0")
    user.answer("passphrase", passphrase=film.eds_passphrase)
    steps.click("entrust-home", "ask-for-key")
    steps.answer("ask", reason="She was arrested.")
    steps.save("request-made", request := film.top / "ask.txt")
    first, second = (film.trustees[name].give_the_key(request) for name in TRUSTEES[1:])

    film.deputy_drops(first)
    user.reads("One more approval")
    user.drop([second])
    steps.click("entrust-home", "open-entrusted", "entrust-approved")
    steps.at("entrust-open-stick")
    user.choose_folders(film.stick("successor"))
    steps.click("entrust-opened")
    user.click("no-disks")
    user.click("receive-parcels")
    for screen, folder in (("parcels-source", film.top / "parcels"),
                           ("parcels-store", film.stick("received"))):
        user.at(screen)
        user.choose_folders(folder)
    user.click("footage")
    user.click("save-roll-A001")
    save_to(user, out := film.stick("saved"))
    assert result(user) == "saved", user.text()
    assert (out / "A001/CLIP/C1.MXF").read_bytes() == film.clip.read_bytes()


def a_trustee_only_keeps_the_file(film):
    user, steps, ana = film.user, film.steps, film.trustees["ana"]
    (film.top / "ana.paper").write_text(ana.passphrase)
    film.run("ana", "--passphrase-file=ana.paper", "trustee", "accept", ana.key_file, "--yes",
             "--out=ana.reply")
    film.open_app()
    user.drop([film.files_sent[1]])
    steps.at("key")
    user.choose_folders(film.stick("ana"))
    user.answer("passphrase", passphrase=ana.passphrase)
    steps.click("entrust-keep-file")
    steps.desk()
    assert not list(film.stick("ana").glob("**/entrusted"))
    user.drop([film.files_sent[1]])
    steps.click("entrust-keep-file", "use")
    user.has("[data-does=propose-administrator]")


def main():
    if why := app.missing():
        print(f"1..0 # SKIP {why}")
        return 0
    with tempfile.TemporaryDirectory(dir="/var/tmp") as top, AppUser() as user:
        return run_cases("entrust", [
            she_begins_and_a_spare_key_cannot, everybody_is_invited_and_called_once,
            she_gives_the_key, only_the_right_receipt_permits_destroying_it,
            the_daily_key_reads_nothing, two_trustees_give_the_film_to_her_friend,
            a_trustee_only_keeps_the_file,
            every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen,
        ], Story(pathlib.Path(top), user))


if __name__ == "__main__":
    sys.exit(main())
