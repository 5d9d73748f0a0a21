#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parcels in the app's engine in Chromium: a kit offloads and packs, every disk is destroyed, and
the film comes back abroad. The cases are one story, so they run in order. Prints TAP.

usage: test_app_parcels.py     SAFELIGHT is the program, SL_SOURCE the repository
"""
import hashlib
import json
import os
import pathlib
import shutil
import sys
import tempfile

sys.dont_write_bytecode = True
import app  # noqa: E402
from app_production import KEEPERS, Tap, World, files_in  # noqa: E402

FILM, LOCKER, ROLL = "riverbed", "interviews", "Harbour01"
CLIP, PROXY = b"PRIVATE/M4ROOT/CLIP/C0001.MP4", b"PRIVATE/M4ROOT/SUB/C0001S03.MP4"
CARD = {CLIP: os.urandom(9_000_000), PROXY: os.urandom(50_000)}
KIT = ("--json", "--home=/media/stick/safelight-state", "--kit=/media/stick/set.kit")
SEND = ("send", *KIT, "--parcels=/media/upload")
EDITOR = ("--json", "--home=/media/editor")
RECEIVE = ("receive", *EDITOR, "/media/downloads", "/media/received")


def ends(running, code=0):
    result = running.finish()
    assert result.exit == code, result
    return result.json


def parcels(world):
    return sorted((world.top / "upload").iterdir())


def start_online(page, world, *args):
    """Starts a command while the computer is online. It must wait, and write nothing."""
    def listing():
        return {path: path.stat().st_mtime_ns for path in world.top.rglob("*")}

    before = listing()
    page.set_online(True)
    try:
        running = page.start(*args)
        running.wait_state("online")
        assert listing() == before
    finally:
        page.set_online(False)
    return running


def a_kit_offloads_a_card_and_its_proxy_clips(page, world):
    card = page.give_listing(world.card("card", CARD))
    running = page.start("offload", *KIT, "--unplug", f"--to={LOCKER}", f"--roll={ROLL}", card,
                         interactive=True)
    while not json.loads(running.wait_line('"step"'))["step"].startswith("pull"):
        running.write("yes\n")
    running.write("stop\n")
    assert not running.finish().json["safe"]
    page.take("card")


def packs_offline_and_proxy_clips_first(page, world):
    page.take("a")
    sent = ends(start_online(page, world, *SEND))
    rolls = sorted(sent["rolls"], key=lambda roll: roll["first_parcel"])
    assert [(roll["proxy"], roll["state"]) for roll in rolls] == [(True, "packed"),
                                                                  (False, "packed")], sent
    assert [path.name for path in parcels(world)] == [f"{sent['series']}-{number:06}.bin"
                                                      for number in sent["numbers"]]
    assert ends(page.start(*SEND))["parcels"] == 0


def names_nothing_of_the_production(_page, world):
    stored = files_in(world.top / "upload") | files_in(world.top / "stick/safelight-state")
    assert any(b"packing/" in path for path in stored)
    for secret in (FILM.encode(), LOCKER.encode(), ROLL.encode(), b"C0001.MP4", CARD[CLIP][:16],
                   hashlib.sha256(CARD[CLIP]).hexdigest().encode()):
        assert not [path for path, content in stored.items() if secret in path + content], secret


def asks_for_a_parcel_that_was_cut_short(page, world):
    last = parcels(world)[-1]
    whole = last.read_bytes()
    last.write_bytes(whole[:-100_000])
    page.give_listing(world.top / "upload", "downloads")
    received = ends(start_online(page, world, *RECEIVE), 6)
    again = received["series"][0]["again"]
    assert again == str(len(parcels(world))) and len(received["arrived"]) == 1, received
    ends(page.start(*SEND, "--again", again))
    assert last.read_bytes() == whole


def restores_after_every_disk_is_destroyed(page, world):
    for name in KEEPERS:
        page.take(name)
        shutil.rmtree(world.top / name)
    page.give(world.top / "upload", "downloads")
    assert len(ends(page.start(*RECEIVE))["arrived"]) == 2
    ends(page.start("restore", *EDITOR, f"{LOCKER}/{ROLL}", "/media/out/app"))
    assert files_in(world.top / "out/app") == CARD


def restores_when_the_folder_is_chosen_under_another_name(page, world):
    page.take("received")
    page.give_listing(world.top / "received", "later")
    ends(page.start("restore", *EDITOR, f"{LOCKER}/{ROLL}-proxies", "/media/out/proxies"))
    assert CARD[PROXY] in files_in(world.top / "out/proxies").values()


def linux_receives_them_and_the_kit_is_told(page, world):
    arrived = world.native("receive", "upload", "received-on-linux")["arrived"]
    world.native("restore", f"{LOCKER}/{ROLL}", "out/linux")
    assert files_in(world.top / "out/linux") == CARD
    told = ends(page.start("send", *KIT, "--arrived", *arrived))
    assert [roll["state"] for roll in told["rolls"]] == ["arrived"] * 2, told


def makes_no_request(page, _world):
    assert all(url.startswith(("file:", "blob:", "data:")) for url in page.requests), page.requests
    assert not page.complaints, page.complaints


STORY = [a_kit_offloads_a_card_and_its_proxy_clips, packs_offline_and_proxy_clips_first,
         names_nothing_of_the_production, asks_for_a_parcel_that_was_cut_short,
         restores_after_every_disk_is_destroyed,
         restores_when_the_folder_is_chosen_under_another_name,
         linux_receives_them_and_the_kit_is_told, makes_no_request]


def main():
    if app.missing():
        print("1..0 # SKIP", app.missing())
        return 0
    tap = Tap("parcels")
    with tempfile.TemporaryDirectory() as top, app.App() as page:
        world = World(pathlib.Path(top), FILM, LOCKER)
        shutil.copytree(world.top / "home", world.top / "editor")  # it never hears of the kit
        for name in (*KEEPERS, "out", "editor", "stick", "upload", "received"):
            (world.top / name).mkdir(exist_ok=True)
            page.give(world.top / name)
        world.native("kit", LOCKER, "--out=stick/set.kit", "--new-no-passphrase")
        tap.run(STORY, page, world)
    return tap.end()


if __name__ == "__main__":
    sys.exit(main())
