#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A director who has only app.html sets up a production with one key holder abroad, closing the
page twice on the way. The native program reads the copy of her key folder. Prints TAP.

usage: test_app_setup.py     with SAFELIGHT and SL_SOURCE
"""
import pathlib
import sys
import tempfile

import app
from app_screens import AppUser, run_cases
from laptop import until
from people_screens import PASSPHRASE
from team_screens import KIT_PASSPHRASE, make_kit_file
from test_app_people import Film
from window import axe_finds_nothing_on_any_screen, every_screen_fits_and_speaks_every_language


def send(film, row, name):
    film.steps.click("checklist", row)
    film.steps.click("setup-send", "save")
    file = film.steps.downloads / name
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
    film.user.click("setUpInApp")
    film.steps.click("setup-way", "continue")
    film.user.drop_folders(film.stick("director"))
    if disks:
        film.user.at("keepers")
        film.user.drop_folders(*disks)
        film.user.click("continue")
    film.steps.answer("setup-passphrase", passphrase=PASSPHRASE)


def the_checklist_leads_to_a_kit_that_works(film):
    steps, user = film.steps, film.user
    disks = {name: film.top / "keepers" / name / "USB" for name in ("red", "blue")}
    user.click("setUpInApp")
    steps.click("setup-way", "new")
    steps.click("situation", "abroad")
    user.answer("name", name="night")
    user.drop_folders(film.stick("director"))
    user.answer("film-passphrase", first=PASSPHRASE, twice=PASSPHRASE)
    user.answer("stored")
    user.answer("setup-people", trustee_0="ana", crew_0="sara")
    for name, disk in disks.items():
        disk.mkdir(parents=True)
        steps.click("checklist", "add-disks")
        steps.at("setup-disk")
        user.drop_folders(film.stick("director"))
        user.has(".wrong")
        user.drop_folders(disk)
        steps.answer("setup-disk-name", keeper=name)
    page = send(film, "person-ana", "safelight.html")
    assert page.read_bytes() == app.PAGE.with_name("safelight.html").read_bytes()

    user.run("guard.touched -= IDLE_MS + 1")
    user.at("alone")
    assert user.run("setupPassphrases.size") == 0

    come_back(film)
    film.newcomer("trustee", "ana")
    take(film, "ana.card")
    steps.click("checklist", "create")
    steps.click("setup-create", "yes")
    for name, disk in disks.items():
        user.reads(f"“{name}” again")
        user.drop_folders(disk)
    invitation = send(film, "person-ana", "ana-invitation.txt")
    seen = film.run("ana", "trustee", "accept", invitation, "--yes", "--out", "reply.txt")

    come_back(film, *reversed(disks.values()))
    take(film, "reply.txt")
    assert user.attribute("[data-row=person-sara]", "data-next") == "wait-kit"
    steps.click("checklist", "person-ana")
    steps.at("setup-call")
    assert steps.codes() == [seen["words"]]
    user.click("same")
    steps.click("checklist", "person-sara")
    kit = make_kit_file(steps, "sara")
    steps.click("checklist", "copy")
    user.drop_folders(film.stick("abroad"))
    steps.click("setup-copied")
    user.has("[data-row=copy][data-next=done]")

    status = user.command("status", "--json", "--home=/tmp/set", "--kit=/tmp/kit",
                          "--passphrase-fd=0", files={"/tmp/kit": kit.read_bytes()},
                          input=KIT_PASSPHRASE + "\n").json
    assert [one["away"] for one in status["keepers"]] == [False, False]
    copied = film.run("abroad", "--passphrase-file=passphrase", "keeper", "list")
    assert [one["name"] for one in copied["keepers"]] == ["red", "blue"]


def main():
    if why := app.missing():
        print(f"1..0 # SKIP {why}")
        return 0
    with tempfile.TemporaryDirectory(dir="/var/tmp") as top, AppUser() as user:
        return run_cases("setup", [the_checklist_leads_to_a_kit_that_works,
                                   every_screen_fits_and_speaks_every_language,
                                   axe_finds_nothing_on_any_screen], Film(pathlib.Path(top), user))


sys.exit(main())
