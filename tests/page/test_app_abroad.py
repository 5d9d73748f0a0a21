#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parcels through the app's screens: a kit backs up a card and packs it, and an editor abroad gets
the film without any keeper's disk. test_app_parcels.py tests the engine alone. Prints TAP."""
import functools
import os
import pathlib
import shutil
import sys
import tempfile

sys.dont_write_bytecode = True
import app  # noqa: E402
import window  # noqa: E402
from app_film import result, save_to  # noqa: E402
from app_production import KEEPERS, World, files_in  # noqa: E402
from app_screens import AppUser, run_cases  # noqa: E402
from backup_screens import back_up  # noqa: E402
from test_app_people import Film  # noqa: E402

FILM, ROLL = "riverbed", "Harbour01"
CARD = {b"PRIVATE/M4ROOT/CLIP/C0001.MP4": os.urandom(300_000)}
EDITOR_CLICKS = 8


def make_production(top):
    world = World(top, FILM)
    world.native("person", "new", "--home=editor", "--name=Ed", "--out=ed.card", "--no-passphrase")
    world.native("invite", "ed.card", "--grant=camera", "--out=ed.invite")
    world.native("person", "accept", "--home=editor", "--yes", "ed.invite")
    world.native("person", "words", "--way-back")
    world.native("kit", "camera", "--out", folder(world, "stick") / "set.kit",
                 "--new-no-passphrase")
    return world


def folder(world, name):
    (world.top / name).mkdir(exist_ok=True)
    return world.top / name


def give(page, screen, path):
    page.at(screen)
    page.choose_folders(path)


def open_kit(page, world):
    page.again()
    page.open_film(world.top / "stick", [world.top / name for name in KEEPERS])


@functools.cache
def packed(page, world):
    """Backs up a card with the kit, packs it, and returns the folder of the parcels."""
    open_kit(page, world)
    back_up(page, world.card("card", CARD), ROLL, [world.top / name for name in KEEPERS])
    page.set_online(True)
    page.click("send-abroad")
    page.at("offline")
    page.set_online(False)
    page.has("[data-parcels=only-here]")
    page.click("upload")
    page.click("yes")
    give(page, "parcels-outbox", world.top / "stick")
    page.reads("seems to be a key or kit", ".wrong")
    page.look("parcels-beside-key")
    page.click("elsewhere")
    give(page, "parcels-outbox", folder(world, "upload"))
    page.reads("at 2 Mbit/s")
    assert not files_in(world.top / "upload")
    page.click("pack")
    page.reads("close this page, and go online")
    page.reads("Take", "[data-task=trip]")
    page.look("parcels-packed")
    page.click("done")
    page.reads("Take", "#tasks [data-task=trip]")
    page.place("keepers")
    page.click("send-abroad")
    page.has("[data-parcels=packed]")
    assert FILM not in page.text("body") and ROLL not in page.text(".view")
    page.look("send-abroad")
    return world.top / "upload/parcels"


def begin_with_parcels(page, parcels):
    page.again()
    page.clicks = 0
    page.click("open-film")
    page.click("have-parcels")
    give(page, "parcels-source", parcels)


def save_the_roll(page, out):
    page.click("footage")
    page.click(f"save-roll-{ROLL}")
    save_to(page, out)
    assert result(page) == "saved" and files_in(out / ROLL) == CARD, page.text()
    assert page.count("#lack") == 0, page.text()


def an_editor_abroad_gets_the_film(page, world):
    """A click has unpacked the last parcel (PARCEL-8)."""
    downloads = shutil.copytree(packed(page, world), world.top / "clicked")
    last = max(downloads.iterdir())
    shutil.unpack_archive(last, last.with_suffix(""), "tar")
    last.unlink()
    begin_with_parcels(page, downloads)
    give(page, "key", world.top / "editor")
    give(page, "parcels-store", folder(world, "received"))
    page.reads("Every known roll has arrived")
    assert not page.filled() and "format" not in page.text()
    save_the_roll(page, folder(world, "edit"))
    print("# clicks of the editor abroad:", page.clicks)
    assert page.clicks <= EDITOR_CLICKS


def a_recovery_phrase_is_enough(page, world):
    """The administrator has a recovery record, and the editor an invitation."""
    for home in ("home", "editor"):
        begin_with_parcels(page, packed(page, world))
        words = world.native("person", "words", f"--home={home}")["words"]
        page.click("phrase")
        page.answer("phrase", phrase=" ".join(one["word"] for one in words))
        if home == "editor":
            page.at("invitation-file")
            page.choose("#invitation", [world.top / "ed.invite"])
            page.click("yes")
        give(page, "parcels-store", folder(world, f"received-{home}"))
        save_the_roll(page, folder(world, f"edit-{home}"))


def a_damaged_parcel_is_made_again(page, world):
    downloads = shutil.copytree(packed(page, world), folder(world, "second") / "parcels")
    parcels = sorted(downloads.iterdir())
    whole = parcels[-1].read_bytes()
    parcels[-1].write_bytes(whole[:-100_000])
    begin_with_parcels(page, downloads)
    give(page, "key", world.top / "editor")
    give(page, "parcels-store", folder(world, "second/parcels/inside"))
    page.reads("outside the folder of the parcels", ".wrong")
    page.look("parcels-store")
    page.choose_folders(folder(world, "partly"))
    page.has("#at-parcels-progress, #at-parcels-received")
    page.click("lock")
    page.click("on")
    if page.screen() == "choose-keepers":
        page.click("[data-does=no-disks], [data-does=continue]")
    page.has("#arrived, #later-step, [data-does=again]")
    page.click("[data-step=parcels] [data-does=next-step]")
    page.reads(f"Parcel number {len(parcels)} is missing")
    page.look("parcels-received")
    open_kit(page, world)
    page.place("keepers")
    page.click("send-abroad")
    page.at("send-abroad")
    page.click("again")
    page.answer("parcels-again", numbers="the last")
    page.has(".wrong")
    page.look("parcels-again")
    page.answer("parcels-again", numbers="۰۱۲۳۴۵۶۷۸۹"[len(parcels)] + "، ")
    give(page, "parcels-outbox", downloads.parent)
    page.at("parcels-plan")
    page.look("parcels-plan")
    page.click("pack")
    page.click("done")
    assert parcels[-1].read_bytes() == whole
    shutil.copytree(world.top / "editor", world.top / "abroad")
    received = world.native("receive", "--home=abroad", downloads, "whole")
    page.click("arrived")
    page.answer("parcels-codes", codes=received["message"])
    page.click("done")
    page.has("[data-parcels=arrived]")


def home_works_online_and_without_disks(page, world):
    packed(page, world)
    page.again()
    page.set_online(True)
    page.open_film(world.top / "editor")
    page.has("[data-step=connect], [data-step=store]")  # An earlier case has received parcels.
    page.look("home-no-disks")
    page.click("[data-step=connect] [data-does=next-step], [data-does=choose-disks]")
    page.choose_folders(*(world.top / name for name in KEEPERS))
    page.click("continue")
    page.has("#card-table [data-copy=verified]", 3)
    page.reads("Take b, c away")
    page.look("home-app")
    page.set_online(False)
    page.place("keepers")
    page.click("receive-parcels")
    give(page, "parcels-source", packed(page, world))
    give(page, "parcels-store", folder(world, "beside"))
    page.reads("Every known roll has arrived")
    page.place("home")
    page.has("#card-table [data-copy=verified]", 3)  # the disks, and not the received copies


def arrested_film(page, world):
    """A film with trustees, of which only Ed's parcels are left. He has received them."""
    film = Film(folder(world, "arrest"), page)
    for kind, who in (("trustee", "ana"), ("trustee", "bo"), ("trustee", "cy"), ("person", "ed")):
        film.newcomer(kind, who)
    film.run("maker", "init", "film", *film.new_keepers(), "--need=1", "--quorum=2",
             "--no-passphrase", "--locker=camera",
             *(f"--trustee={who}.card" for who in ("ana", "bo", "cy")))
    film.run("maker", "invite", "ed.card")
    for kind, who in (("trustee", "ana"), ("trustee", "bo"), ("trustee", "cy"), ("person", "ed")):
        film.run(who, kind, "accept", f"{who}.invite")
    film.run("maker", "signers", "--out=signers")
    film.run("maker", "offload", "card", "--to=camera", "--roll=A001")
    film.run("maker", "send", "--parcels=parcels")
    shutil.rmtree(film.top / "keepers")
    begin_with_parcels(page, film.top / "parcels")
    give(page, "key", film.stick("ed"))
    give(page, "parcels-store", film.stick("received"))
    page.at("parcels-received")
    return film


def approved_by_mail(film, matter):
    """Saves the journal file that is on the screen, and returns two trustees' replies."""
    film.steps.save("journal-made", journal := film.new_file())
    replies = [film.new_file(), film.new_file()]
    for who, reply in zip(("ana", "bo"), replies):
        film.run(who, "mail", "open", journal, "--yes")
        listed, = [one for one in film.run(who, "requests")[matter + "s"]
                   if one.get("purpose") != "voice"]
        film.run(who, "approve", listed[matter], "--yes", code=6)
        film.run(who, "mail", "reply", "--out", reply)
    return replies


def release_from_parcels(page, film):
    steps, night = film.steps, film.stick("night")
    (night / "film.mp4").write_bytes(os.urandom(2000))
    page.place("publish")
    page.reads("Created. Save a copy")
    page.click("release")
    give(page, "publish-folder", night)
    page.at("publish-list")
    page.list_folder(night)
    page.answer("release-details", film="Night", cut="final")
    steps.confirm("release-confirm")
    steps.click("signatures", "make-journal")
    steps.give("signatures", *approved_by_mail(film, "text"))
    for _ in range(2):
        steps.click("carried")
    steps.click("release-ready")
    film.run("festival", "release", "check", night, "--voice=signers/VOICE.txt")


def a_successor_needs_only_parcels_and_empty_disks(page, world):
    film = arrested_film(page, world)
    steps = film.steps
    release_from_parcels(page, film)
    page.place("people")
    steps.desk("propose-administrator", "people-parcels")
    steps.click("replace-administrator")
    steps.contact(film.top / "ed.card", "ed")
    steps.confirm("proposal", film.run("ed", "mail")["key_words"])
    steps.click("proposed")
    steps.desk("make-journal")
    first, second = approved_by_mail(film, "order")
    steps.desk("carry")
    steps.give("reply-files", first)
    steps.click("carried")
    steps.desk()
    page.drop([second])
    steps.click("carried")
    page.reads("First fill 2 empty disks", "#due")
    assert page.count("[data-does=take-office]") == 0
    steps.desk("fill-disks", "people-fill-disks")
    for disk in ("x", "y"):
        if disk == "y":
            page.click("add-keeper")
        page.reads("Plug in the new disk")
        page.choose_folders(film.stick(disk))
        steps.click("new-keeper", "#separate")
        page.click("[type=submit]")
        page.reads("The new copy is not verified yet.")
        page.click("read")
    page.place("people")
    steps.desk("take-office")
    steps.click("take-office", "[type=submit]")
    steps.click("in-office", "seized")
    page.reads("administrator · blocked", "[data-does^=holder-]")
    steps.click("whose-key", "[data-does^=holder-]")
    steps.click("confirm-seizure", "yes")
    steps.click("seizure-steps", "read")
    steps.desk("make-kit")
    steps.answer("kit-name", name="sara")
    steps.click("kit-place", "stick")
    give(page, "kit-stick", film.stick("sara"))
    steps.new_passphrase("kit-passphrase")
    steps.click("lost-news", "asked")
    steps.click("kit-made")
    steps.desk()
    assert (film.stick("sara") / "sara.kit").exists()


def nothing_is_named_or_requested(page, world):
    stored = files_in(packed(page, world)) | files_in(world.top / "stick/safelight-state")
    assert any(b"packing/" in path for path in stored)
    for secret in (FILM.encode(), ROLL.encode(), b"C0001.MP4"):
        assert not [path for path, content in stored.items() if secret in path + content], secret
    assert all(url.startswith(("file:", "blob:", "data:")) for url in page.requests), page.requests


def main():
    if why := app.missing():
        print(f"1..0 # SKIP {why}")
        return 0
    checks = [nothing_is_named_or_requested, window.every_screen_fits_and_speaks_every_language,
              window.axe_finds_nothing_on_any_screen]
    with tempfile.TemporaryDirectory(dir="/var/tmp") as top, AppUser() as page:
        return run_cases("app_abroad", [
            an_editor_abroad_gets_the_film, a_recovery_phrase_is_enough,
            a_damaged_parcel_is_made_again, home_works_online_and_without_disks,
            a_successor_needs_only_parcels_and_empty_disks, *checks,
        ], page, make_production(pathlib.Path(top)),
            short=[an_editor_abroad_gets_the_film, *checks])


if __name__ == "__main__":
    sys.exit(main())
