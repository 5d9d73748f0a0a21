#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sets up productions with only app.html: alone, and with one key holder abroad. Prints TAP.

usage: test_app_setup.py     with SAFELIGHT and SL_SOURCE
"""
import pathlib
import re
import sys
import tempfile

import app
from app_screens import AppUser, run_cases
from backup_screens import name_card, prove, unplugged
from laptop import until
from setup_screens import choose_passphrase, choose_passphrases, name_disks, write_phrase
from team_screens import make_kit_file
from test_app_people import Film
from window import axe_finds_nothing_on_any_screen, every_screen_fits_and_speaks_every_language

DISKS = ("Silver", "Black", "Small")

# A button that moves takes the click from under the pointer, or gives it to another answer.
WATCH_YES = """window.placesOfYes = new Set(); new MutationObserver(() => {
    const yes = document.querySelector('.card-question [data-does=yes]');
    yes && placesOfYes.add(Math.round(yes.getBoundingClientRect().top + scrollY));
}).observe(document.body, {subtree: true, childList: true, attributes: true}); 0"""


def begin_alone(film, owner):
    """Returns new folders: the key's stick, the kit's stick and three disks."""
    film.user.again()
    film.user.clicks = 0
    film.user.click("new-film")
    film.steps.click("situation", "alone")
    return [film.stick(f"{owner}/{name}") for name in ("KEY", "KIT", *DISKS)]


def walk_away(user):
    user.run("guard.touched -= 3600e3")
    user.at("locked")
    user.click("on")


def alone_from_nothing_to_the_first_verdict(film):
    """The key's stick is away during the backup, and the kit's passphrase does not open it."""
    steps, user = film.steps, film.user
    key, kit, *disks = begin_alone(film, "mina")
    steps.at("disks")
    for folder in (key, kit, *disks):
        user.pick_folder(folder)
    steps.confirm("disks", name="disks-chosen")
    passphrases = choose_passphrases(user)
    steps.at("last-yes")
    assert "any 1 of 3" in user.text() and user.count("#screen select") == 0
    user.reads("To survive a raid, keep 1 of the disks")
    assert not list(key.parent.glob("*/*"))
    user.answer("last-yes")
    steps.click("copy", "paper")
    write_phrase(user)
    steps.at("founded")
    user.reads("Take Small away", "#first-trip")
    assert user.text("#places").split("\n") == ["Home", "Back up", "Keepers"]
    with unplugged(key):
        user.click("on")
        user.at("card")
        user.run(WATCH_YES)
        user.list_folder(film.top / "card")
        user.has(".proxy-space")  # The clip has turned out to need no proxy clip.
        assert user.run("placesOfYes.size") == 1
        name_card(user, film.top / "card", "A001")
        prove(user, film.top / "card", disks)
    print(f"# clicks: {user.clicks}")
    assert user.clicks <= 30
    assert (kit / "film.kit").exists() and not list(kit.glob("**/identity.*"))
    user.give(key)
    out = user.give(film.stick("mina/out"))
    right, wrong = (user.command("--json", "--home=/media/KEY/safelight", "--passphrase-fd=0",
                                 "restore", "camera/A001", f"{out}/{i}", input=passphrase + "\n")
                    for i, passphrase in enumerate(passphrases))
    assert right.exit == 0 and "wrong passphrase" in wrong.json["error"], (right, wrong)
    assert next(key.parent.glob("out/0/**/C1.MXF")).read_bytes() == film.clip.read_bytes()


def alone_with_pulled_disks_a_lock_and_a_reload(film):
    steps, user = film.steps, film.user
    key, kit, *disks = begin_alone(film, "tired")
    user.choose_folders(key, key)
    user.reads("KEY is in use already", ".wrong")
    user.choose_folders(kit, *disks[:2])
    user.click("#separate")
    user.choose_folders(disks[2])
    user.has("#separate:not(:checked)")
    walk_away(user)
    user.click("new-film")
    user.click("alone")
    with unplugged(disks[2]):
        name_disks(user, {"Silver": "<b>نقره", "Black": "black"})
        user.reads("Cannot store footage: Small.", "h1")
    steps.click("bad-disk")
    user.choose_folders(disks[2])
    name_disks(user, {})
    passphrase, _ = choose_passphrases(user)
    with unplugged(key):
        user.answer("last-yes")
        user.at("key-stick")
    user.choose_folders(key)
    user.at("copy")
    user.choose_folders(kit)
    steps.click("kit-stick-refused")
    user.click("paper")
    user.at("words")
    walk_away(user)
    user.answer("passphrase", passphrase=passphrase)
    user.click("[data-step=setup] button")
    user.at("copy")

    user.again()
    user.open_film(key, disks, passphrase)
    user.click("[data-step=setup] button")
    user.at("copy")
    user.choose_folders(spare := film.stick("tired/SPARE"))
    choose_passphrase(user, "laptop-passphrase")
    steps.at("own-kit-stick")
    for wrong, reason in (key, "KEY"), (spare, "SPARE"), (disks[1], "That disk holds a keeper"):
        user.choose_folders(wrong)
        user.reads(reason, ".wrong")
    user.choose_folders(kit)
    user.has("#at-founded #first-trip")
    user.click("#at-founded .main")
    user.at("card")
    assert (kit / "film.kit").exists() and list(spare.glob("safelight/productions/*"))


class Sockets:
    """Three of them. An unplugged disk's folder has another name."""

    def __init__(self, folders):
        self.folders = folders

    def hold(self, *plugged):
        assert len(plugged) <= 3
        for folder in self.folders:
            away = folder.with_suffix(".away")
            if folder in plugged and away.exists():
                away.rename(folder)
            elif folder not in plugged and folder.exists():
                folder.rename(away)


def look(film, screen, language, name=""):
    film.steps.at(screen, name)
    film.user.speak(language)


def mistype_the_passphrase(film, language):
    """With the words or numbers in the wrong direction, and then right but with Caps Lock."""
    user = film.user
    look(film, "film-passphrase", language)
    paper = user.text("#suggested")
    assert paper.replace(" ", "").isdigit() == (language == "fa")
    slip = " ".join(paper.split()[::-1])
    user.answer("film-passphrase", first=slip, twice=slip)
    user.has("#at-film-passphrase .wrong")
    assert user.text("#suggested") == paper
    user.answer("film-passphrase", first=paper.upper().replace(" ", "  "), twice=paper)
    return paper


def mistype_the_phrase(film, screen, field, words, language):
    """The last word is marked and selected, so typing the right one corrects it."""
    user = film.user
    slip = str(((int(words[-1]) - 1) ^ 1) + 1) if words[-1].isdigit() else "xylo"
    user.answer(screen, **{field: " ".join([*words[:-1], slip])})
    user.reads(slip, "mark")
    look(film, screen, language, screen + "-marked")
    user.call("Input.insertText", text=words[-1])
    assert user.run(f"part('{field}').value").split() == words
    user.click("[type=submit]")


def alone_with_three_sockets(film, language="en"):
    """Afterwards the phrase works with only the disk that was away when the film was created."""
    user = film.user
    key, kit, silver, black, small = folders = begin_alone(film, language)
    user.speak(language)
    user.choose_folders(key, kit)
    assert user.count("#planned .icon-stick") == 2
    (sockets := Sockets(folders)).hold(silver, black, small)
    user.gone("#planned")
    user.choose_folders(silver, black, small)
    name_disks(user, {})
    passphrase = mistype_the_passphrase(film, language)
    choose_passphrase(user, "laptop-passphrase")
    user.answer("last-yes")
    look(film, "key-stick", language)
    sockets.hold(key, silver, black)
    user.choose_folders(key)
    user.click("paper")
    look(film, "complete-disk", language)
    user.reads("Small", "h1")
    sockets.hold(key, silver, small)
    look(film, "words", language)
    assert user.count(".warning-notes") == 0, user.text()
    words = user.text(".paper").split()
    assert words[0].isdigit() == (language == "fa")
    user.click("on")
    mistype_the_phrase(film, "test-words", "paper", words, language)
    user.at("own-kit-stick")
    sockets.hold(key, kit, silver)
    user.choose_folders(kit)
    for disk in (black, small):
        user.reads(disk.name, "#at-complete-disk h1")
        sockets.hold(key, kit, disk)
    user.at("founded")
    assert user.count(".warning-notes") == 0, user.text()

    sockets.hold(small)
    user.again()
    user.click("open-film")
    user.click("phrase")
    user.choose_folders(small)
    user.click("continue")
    mistype_the_phrase(film, "phrase", "phrase", words, language)
    user.has("#places [aria-current]")
    assert user.count("[data-does=change-passphrase]") == 0
    sockets.hold(key, small)
    change_the_passphrase(film, key, small, passphrase, language)


def change_the_passphrase(film, stick, disk, old, language):
    """The paper's digits are typed on an Arabic keyboard, and on an English one."""
    user = film.user
    user.again()
    user.open_film(stick, [disk], old.translate(str.maketrans("۰۱۲۳۴۵۶۷۸۹", "٠١٢٣٤٥٦٧٨٩")))
    user.click("change-passphrase")
    user.answer("change-passphrase", passphrase="a stranger")
    user.has(".wrong")
    look(film, "change-passphrase", language)
    user.answer("change-passphrase", passphrase=old)
    new = choose_passphrase(user, "new-passphrase")
    film.steps.click("passphrase-changed")
    user.at("home")
    walk_away(user)
    user.answer("passphrase", passphrase=old)
    user.speak("en")
    user.reads("Caps Lock", ".wrong")
    user.answer("passphrase", passphrase=new.translate(str.maketrans("۰۱۲۳۴۵۶۷۸۹", "0123456789")))
    user.at("home")


def alone_with_three_sockets_in_persian(film):
    alone_with_three_sockets(film, "fa")


def the_checklist_with_three_sockets(film):
    """Each device gets the drive letter of the one that it replaces, as on Windows."""
    steps, user = film.steps, film.user
    e, f, g = (film.stick(f"letters/{name}") for name in "EFG")
    film.stick("letters/green")

    def swap(letter, out, into):
        letter.rename(letter.with_name(out))
        if out == "key":
            until(lambda: not user.run("world.disks.length"))
        letter.with_name(into).rename(letter)

    user.again()
    user.click("new-film")
    user.click("abroad")
    user.choose_folders(e)
    choose_passphrase(user, "film-passphrase")
    user.answer("setup-people", trustee_0="bo")
    user.at("setup-disks")
    swap(e, "key", "green")
    user.choose_folders(e, f, g)
    name_disks(user, {"E": "green", "F": "red", "G": "blue"})
    steps.at("key-stick-again")
    swap(g, "blue", "key")
    user.choose_folders(g)
    film.newcomer("trustee", "bo")
    take(film, "bo.card")
    user.click("create")
    user.reads("You will not see the rushes")
    user.click("yes")
    user.reads("blue", "#at-complete-disk h1")
    with unplugged(f):
        user.choose_folders(blue := f.with_name("blue"))
        user.has("[data-row=create][data-next=done]")
    assert len(list(blue.glob("*/s/*/*"))) == len(list(e.glob("*/s/*/*"))) > 0
    user.click("close")
    user.reads("Take blue away", "#at-setup-close #first-trip")


def the_checklist_offers_only_what_lets_disks_be_away(film):
    """Any 2 of 5 is offered, and does not outlast the removal of a disk."""
    user = film.user
    user.again()
    user.click("new-film")
    user.click("abroad")
    user.choose_folders(film.stick("five/key"))
    choose_passphrase(user, "film-passphrase")
    user.answer("setup-people", trustee_0="bo")
    user.at("setup-disks")
    user.choose_folders(*(film.stick(f"five/{name}") for name in "abcde"))
    name_disks(user, {})
    user.click("change")
    user.at("setup-rules")
    assert user.run("[...part('need').options].map((one) => one.value)") == ["0", "1", "2"]
    user.run("part('need').value = 2")
    user.answer("setup-rules")
    user.click("more-keeper-e")
    user.click("yes")
    user.reads("restore the film: any 1 of 4")
    user.click("change")
    user.at("setup-rules")
    assert user.count("#need") == 0
    user.answer("setup-rules")
    user.reads("restore the film: any 1 of 4")


def send(film, row, name=""):
    film.user.has(f"#setup-next[data-step={row}] [data-does=save]")
    name = name or re.findall(r"invitation-\d+\.txt", film.user.text())[0]
    file = film.steps.downloads / name
    film.steps.click("checklist", "save")
    until(lambda: file.exists() and file.stat().st_size, film.user.text)
    film.user.click("sent")
    film.steps.at("checklist")
    return file


def take(film, name):
    film.steps.at("checklist")
    film.user.drop([film.top / name])
    film.user.has(".taken")


def come_back(film, *disks):
    film.user.again()
    film.user.click("open-film")
    if disks:
        film.user.click("continue-setup")
        film.steps.at("find-setup")
    film.user.choose_folders(film.stick("director"))
    if disks:
        film.user.at("choose-keepers")
        film.user.choose_folders(*disks)
        film.user.click("continue")
    film.steps.answer("setup-passphrase", passphrase=(film.top / "passphrase").read_text())


def the_checklist_leads_to_a_kit_that_works(film):
    steps, user = film.steps, film.user
    disks = {name: film.top / "keepers" / name / "USB" for name in ("red", "blue")}
    user.again()
    user.click("new-film")
    steps.click("situation", "abroad")
    steps.at("key-folder")
    user.choose_folders(film.stick("director"))
    (film.top / "passphrase").write_text(choose_passphrase(user, "film-passphrase"))
    user.answer("setup-people", trustee_0="ana", crew_0="sara")
    steps.click("setup-disks", "back")
    for name, disk in disks.items():
        disk.mkdir(parents=True)
        steps.click("checklist", "add-disks")
        steps.at("setup-disks")
        user.choose_folders(film.stick("director"))
        user.has(".wrong")
        user.choose_folders(disk)
        name_disks(user, {"USB": name})
    page = send(film, "person-ana", "safelight.html")
    assert page.read_bytes() == app.PAGE.with_name("safelight.html").read_bytes()

    walk_away(user)
    user.click("continue-setup")
    user.at("setup-passphrase")

    come_back(film)
    film.newcomer("trustee", "ana")
    take(film, "ana.card")
    steps.click("checklist", "create")
    steps.click("setup-create", "yes")
    (film.top / "BLUE").mkdir()
    user.reads("“red” again")
    user.choose_folders(film.top / "BLUE")
    steps.click("other-disk", "back")
    for name, disk in disks.items():
        user.reads(f"“{name}” again")
        user.choose_folders(disk)
    invitation = send(film, "person-ana")
    seen = film.run("ana", "trustee", "accept", invitation, "--yes", "--out", "reply.txt")

    come_back(film, *reversed(disks.values()))
    take(film, "reply.txt")
    assert user.attribute("[data-row=person-sara]", "data-next") == "wait-kit"
    steps.confirm("checklist", seen["words"])
    steps.click("checklist", "person-sara")
    kit = make_kit_file(steps)
    steps.click("checklist", "copy")
    user.has("[data-step=copy]")
    take(film, "reply.txt")
    user.click("copy")
    user.has("[data-step=copy]")
    user.choose_folders(film.stick("abroad"))
    steps.click("setup-copied")
    user.has("[data-row=copy][data-next=done]")

    status = user.command("status", "--json", "--home=/tmp/set", "--kit=/tmp/kit",
                          "--passphrase-fd=0", files={"/tmp/kit": kit.read_bytes()},
                          input=steps.passphrase + "\n").json
    assert [one["away"] for one in status["keepers"]] == [False, False]
    copied = film.run("abroad", "--passphrase-file=passphrase", "keeper", "list")
    assert [one["name"] for one in copied["keepers"]] == ["red", "blue"]

    user.has("[data-does=phrase]")
    walk_away(user)  # Whoever finds the laptop must not get the recovery phrase.
    assert user.screen() == "passphrase" and "ana" not in user.text("body")


def main():
    if why := app.missing():
        print(f"1..0 # SKIP {why}")
        return 0
    with tempfile.TemporaryDirectory(dir="/var/tmp") as top, AppUser() as user:
        rules = [every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen]
        return run_cases("setup", [
            alone_from_nothing_to_the_first_verdict, alone_with_pulled_disks_a_lock_and_a_reload,
            alone_with_three_sockets, alone_with_three_sockets_in_persian,
            the_checklist_with_three_sockets, the_checklist_offers_only_what_lets_disks_be_away,
            the_checklist_leads_to_a_kit_that_works, *rules,
        ], Film(pathlib.Path(top), user), short=[alone_from_nothing_to_the_first_verdict, *rules])


sys.exit(main())
