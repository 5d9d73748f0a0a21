#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Saving many rolls in the app: the editor's days abroad, and the whole film from a recovery
phrase. Prints TAP."""
import os
import pathlib
import shutil
import sys
import tempfile

sys.dont_write_bytecode = True
import app  # noqa: E402
import window  # noqa: E402
from app_film import plays, result, save_for_editing, save_to, tile  # noqa: E402
from app_production import KEEPERS, World, files_in  # noqa: E402
from app_screens import AppUser, run_cases  # noqa: E402

CARDS = {roll: {b"CLIP/C0001.MP4": os.urandom(200_000)} for roll in ("A001", "A002", "A003")}
CUT = (app.PAGE.parents[1] / "page/app/practice/clips/dawn.mp4").read_bytes()
WHOLE_FILM_CLICKS = 10
SCROLLING_PARTS = """[...document.querySelectorAll("main *")].filter((one) =>
    /auto|scroll/.test(getComputedStyle(one).overflowY) &&
    one.scrollHeight > one.clientHeight).length"""


def new_world(top, *folders):
    world = World(pathlib.Path(tempfile.mkdtemp(dir=top)), need=1)
    for name in folders:
        (world.top / name).mkdir(exist_ok=True)
    return world


def send(world, night, *rolls):
    for roll in rolls:
        world.offload(roll, CARDS[roll])
    world.native("send", "--parcels", night)
    return sorted((world.top / night).iterdir())


def look(page, screen, language):
    page.look(screen)
    page.speak(language)


def blames_no_disk(page):
    assert page.count("[data-does=more-keepers], #lack, #away, #keepers-away, #card-table") == 0
    assert not [word for word in ("keeper", "نگه‌دارنده") if word in page.text()], page.text()


def first_day(page, top, language):
    """One parcel is late. Returns the world, and that parcel."""
    world = new_world(top, "store", "cut")
    shutil.copytree(world.top / "home", world.top / "editor")
    *parcels, late = send(world, "night1", "A001", "A002")
    page.again()
    page.speak(language)
    page.drop(parcels)
    page.at("key")
    page.choose_folders(world.top / "editor")
    page.at("parcels-store")
    page.choose_folders(world.top / "store")
    page.reads(late.stem, "#at-parcels-received")
    message = page.text("#message")
    assert ("send again" in message) == (language == "en"), message
    assert len(world.native("send", "--arrived", message + "\n")["rolls"]) == 1
    page.place("home")
    page.reads(late.stem, "#missing")
    page.reads("A002", "#missing")
    page.reads("A001", "#arrived")
    blames_no_disk(page)
    look(page, "home-abroad", language)
    page.click("next-step")
    save_to(page, world.top / "cut")
    assert result(page) == "failed" and late.stem in page.text(), page.text()
    assert files_in(world.top / "cut/A001") == CARDS["A001"]
    blames_no_disk(page)
    page.click("done")
    page.reads("A001", "#saved")
    return world, late


def three_days(page, top, language):
    world, late = first_day(page, top, language)
    page.click("last-report")
    page.at("parcels-received")
    look(page, "parcels-received", language)
    page.click("footage")
    page.click("save-roll-A002")
    save_to(page, world.top / "cut")
    assert result(page) == "failed" and late.stem in page.text("[data-save]"), page.text()
    assert "warnings below" not in page.text(), page.text()
    blames_no_disk(page)
    page.size(1366, 650)
    assert page.run(SCROLLING_PARTS) == 0
    look(page, "footage-late-parcel", language)
    page.click("read")
    page.run("host.footage.isPrivate = true")
    page.click("clip")
    page.reads(late.stem, "#unfetched")
    blames_no_disk(page)

    page.again()
    page.speak(language)
    page.open_film(world.top / "editor")
    page.has("[data-step=store]")
    look(page, "home-abroad-no-store", language)
    page.click("next-step")
    page.choose_folders(world.top / "cut")
    page.has(".wrong")
    page.choose_folders(world.top / "store")
    page.reads("A001", "#saved")
    page.reads(late.stem, "#missing")
    send(world, "night2", "A003")
    for dropped in (late.rename(world.top / "renamed"), world.top / "night2"):
        page.drop([dropped])
        page.click("same-folder")
        page.at("parcels-received")
    page.click("save-new")
    page.has("#only-new:checked")
    look(page, "save-new-rolls", language)
    shutil.rmtree(world.top / "cut/A001")  # She has moved it to her editing disk.
    save_to(page, world.top / "cut")
    assert result(page) == "saved" and not (world.top / "cut/A001").exists(), page.text()
    page.click("done")
    page.has("#saved .roll-name", 3)
    page.place("footage")
    page.click("save-film")
    save_to(page, world.top / "cut")
    assert result(page) == "saved"
    assert {roll: files_in(world.top / "cut" / roll) for roll in CARDS} == CARDS


def a_late_parcel_is_named_and_the_rest_is_saved(page, top):
    first_day(page, top, "fa")


def new_rolls_are_saved_day_after_day(page, top):
    three_days(page, top, "en")


def new_rolls_are_saved_in_persian(page, top):
    three_days(page, top, "fa")


def proxies_come_before_the_originals(page, top):
    world = new_world(top, "store", "edit")
    shutil.copytree(world.top / "home", world.top / "editor")
    world.offload("cut-20270131-1845", {b"cut.mp4": CUT})  # So an earlier release sends a cut.
    world.native("send", "--parcels", "night")
    world.offload("A001", {b"C1.MXF": os.urandom(12_000_000), b"C2.MXF": b"no proxy"})
    world.offload("A001-proxies", {b"Proxy/C1.MP4": b"small"})
    world.native("send", "--parcels", "night", "--budget=9MB", "--parcel-size=5MB")
    page.again()
    page.drop(sorted((world.top / "night").iterdir()))
    page.at("key")
    page.choose_folders(world.top / "editor")
    page.at("parcels-store")
    page.choose_folders(world.top / "store")
    page.click("save-new")
    save_to(page, world.top / "edit")
    assert result(page) == "saved" and "C2.MXF" in page.text(), page.text()
    assert (world.top / "edit/A001/Proxy/C1.MP4").read_bytes() == b"small"
    look(page, "film-saved-originals-awaited", "en")
    page.click("done")
    page.has("#saved .roll-name", 2)
    look(page, "home-abroad-proxies-saved", "en")
    page.place("footage")
    page.click(tile("cut.mp4"))
    plays(page, 640)


def open_abroad(page, world, parcels):
    page.again()
    page.drop([world.top / parcels])
    page.at("key")
    page.choose_folders(world.top / "editor")
    page.at("parcels-store")
    page.choose_folders(world.top / "store")
    page.at("parcels-received")


def choose_cut(page, world, clips):
    (cut := world.top / "cut.txt").write_text("".join(f"Proxy/{clip}.MP4\n" for clip in clips))
    page.click("footage")
    save_for_editing(page, "cut")
    page.at("cut")
    page.choose("#cut", [cut])


def ask_for_originals(page, world):
    look(page, "cut-awaited", "en")
    page.click("ask-originals")
    page.at("parcels-store")
    page.click("same-folder")
    page.has("#at-cut-request #cut-progress progress")
    look(page, "cut-request", "en")
    (world.top / "message.txt").write_text(page.run("part('message').textContent"))


def send_courier(page, world, disk):
    """Only the kit is on set."""
    page.again()
    page.open_film(world.top / "stick", [world.top / name for name in KEEPERS[:2]])
    page.place("keepers")
    page.click("send-abroad")
    page.click("arrived")
    page.answer("parcels-codes", codes=(world.top / "message.txt").read_text().strip()[:-9])
    page.reads("cut off", ".wrong")
    page.choose("#message", [world.top / "message.txt"])
    page.reads("The editor has asked for", "#cut-request")
    look(page, "request-entered", "en")
    page.click("done")
    page.click("courier")
    page.at("parcels-outbox")
    page.choose_folders(world.top / disk)
    page.reads("Nothing of that is left", "#cut-request")
    look(page, "request-planned", "en")
    page.click("pack")
    page.at("parcels-packed")
    return sum(map(len, files_in(world.top / disk).values()))


def two_couriers_bring_the_originals_of_a_cut(page, top):
    world = new_world(top, "store", "edit", "stick", "first", "second")
    shutil.copytree(world.top / "home", world.top / "editor")
    world.native("kit", "camera", "--out", "stick/set.kit", "--new-no-passphrase")
    kit = "--home=stick/safelight-state", "--kit=stick/set.kit"
    clips = {roll + "C001": os.urandom(9_000_000) for roll in CARDS}
    for rolls, courier in (("A001", "A002"), "first"), (("A003",), "second"):
        for roll in rolls:
            for name, files in ((roll, {f"{roll}C001.MXF".encode(): clips[roll + "C001"]}),
                                (roll + "-proxies", {f"Proxy/{roll}C001.MP4".encode(): b"small"})):
                world.native("offload", *kit, world.card("card-" + name, files), "--to=camera",
                             "--roll", name, codes=(0, 7))
            world.native("send", *kit, "--parcels=uploads", "--budget=7MB")
        open_abroad(page, world, "uploads")
        choose_cut(page, world, ["A002C001", rolls[-1] + "C001"])
        ask_for_originals(page, world)
        assert send_courier(page, world, courier) < 13_000_000 * (len(rolls) + 1)
        open_abroad(page, world, courier)
        page.reads("They have all come", "#cut-progress")
        look(page, "cut-arrived", "en")
    choose_cut(page, world, ["A002C001", "A003C001"])
    save_to(page, world.top / "edit")
    assert result(page) == "saved", page.text()
    assert {one.stem: one.read_bytes() for one in (world.top / "edit").rglob("*.MXF")} == \
        {clip: clips[clip] for clip in ("A002C001", "A003C001")}


def type_phrase(page, world):
    page.click("phrase")
    if page.screen() == "choose-keepers":
        page.choose_folders(world.top / KEEPERS[0])
        page.click("continue")
    words = world.native("person", "words")["words"]
    page.answer("phrase", phrase=" ".join(one["word"] for one in words))


def the_whole_film_is_saved_from_the_phrase(page, top):
    """The first disk lacks the footage of A002, and the page is locked during the save."""
    world = new_world(top, "saved", KEEPERS[0] + "/inside")
    world.native("person", "words", "--way-back")
    world.offload("A001", CARDS["A001"])
    earlier = set((world.top / KEEPERS[0]).glob("*/f/*/*"))
    world.offload("A002", CARDS["A002"])
    for shard in set((world.top / KEEPERS[0]).glob("*/f/*/*")) - earlier:
        shard.unlink()
    page.again()
    page.clicks = 0
    page.click("open-film")
    type_phrase(page, world)
    page.place("footage")
    page.click("save-film")
    page.reads("not encrypted", "#at-save .warning")
    print("# clicks from the phrase to the whole film:", page.clicks + 1)
    assert page.clicks + 1 <= WHOLE_FILM_CLICKS
    for name, why in ((KEEPERS[0] + "/inside", "holds a keeper"), ("home", "holds a key")):
        save_to(page, world.top / name)
        page.reads(why)
    save_to(page, world.top / "saved")
    page.has("#at-saving-film, #at-film-saved")
    page.click("lock")
    page.click("on")
    type_phrase(page, world)
    page.click("[data-step=saving] [data-does=next-step]")
    page.reads("A002", "[data-outcome=elsewhere]")
    page.look("film-saved-in-part")
    page.click("more-keepers")
    page.choose_folders(*(world.top / name for name in KEEPERS[1:]))
    page.set_online(True)  # This holds the save.
    page.click("continue")
    page.has("#online")
    page.at("saving-film")
    page.visit()
    page.set_online(False)
    page.reads("The whole film is saved")
    page.look("film-saved")
    assert all(files_in(world.top / "saved" / roll) == CARDS[roll] for roll in ("A001", "A002"))


def main():
    if why := app.missing():
        print(f"1..0 # SKIP {why}")
        return 0
    checks = [window.every_screen_fits_and_speaks_every_language,
              window.axe_finds_nothing_on_any_screen]
    with tempfile.TemporaryDirectory(dir="/var/tmp") as top, AppUser() as page:
        return run_cases("app_editor", [
            new_rolls_are_saved_day_after_day, new_rolls_are_saved_in_persian,
            proxies_come_before_the_originals, two_couriers_bring_the_originals_of_a_cut,
            the_whole_film_is_saved_from_the_phrase, *checks,
        ], page, top, short=[a_late_parcel_is_named_and_the_rest_is_saved, *checks])


if __name__ == "__main__":
    sys.exit(main())
