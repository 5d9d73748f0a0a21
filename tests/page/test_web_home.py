#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Home, its advice about raids, and parcels, in the window. Prints TAP."""
import os
import pathlib
import re
import shutil
import sys

from app_production import files_in
from laptop import Laptop, run_cases, until
from window import (Window, axe_finds_nothing_on_any_screen,
                    every_screen_fits_and_speaks_every_language)

DISKS = ("Silver", "Black", "Small")


def three_disks(laptop: Laptop, need: int, who: str = "", only_key: bool = False) -> None:
    keepers = [f"--keeper={name}={laptop.plug(name)},device={name}" for name in DISKS]
    laptop.say(who, "init", "SaltRoad", *keepers, f"--need={need}", "--locker=camera",
               "--no-passphrase")
    if not only_key:
        laptop.copy_key(who)


def shoot(laptop: Laptop, roll: str, *more: str) -> None:
    laptop.card(roll, roll)
    laptop.say("", "offload", roll, "--to=camera", f"--roll={roll}", *more)


def follow_the_advice(laptop: Laptop, need: int) -> None:
    """The disks that Home says to keep elsewhere must bring the film back by themselves."""
    three_disks(laptop, need)
    shoot(laptop, "A001")
    laptop.say("", "home", "abroad", "--out=spare", "--new-no-passphrase")
    window = Window(laptop)
    window.open_film()
    window.has("#banner[data-state=tonight]")
    assert "safe to format" not in window.text().lower()
    window.look("home")
    taken = re.findall("|".join(DISKS), window.text("[data-task=trip]").partition("Bring")[0])
    assert len(taken) == need, window.text()
    for name in taken:
        window.reads("a raid here would destroy 1 card", "#banner")
        laptop.pull(name)
        window.reads("away", f"[data-keeper={name}]")
        window.gone("#looking")
        assert not re.search("Connect the keeper |Too few keepers", text := window.text()), text
    window.reads("Every card would survive a raid here", "#banner.green")
    window.reads("only means that a disk is not plugged in")  # It may still be on the table.
    window.look("home-disks-away")
    window.place("keepers")
    window.has("#health")
    assert not re.search("Connect the keeper |Replace", window.text("#health"))
    for name in DISKS:
        (laptop.plug if name in taken else laptop.pull)(name)
    laptop.say("spare", "restore", "camera/A001", "out")
    assert files_in(laptop.top / "out") == files_in(laptop.top / "A001")


def the_advice_saves_a_film_that_needs_two_disks(laptop: Laptop) -> None:
    follow_the_advice(laptop, 2)


def the_advice_saves_a_film_that_needs_one_disk(laptop: Laptop) -> None:
    follow_the_advice(laptop, 1)


def the_next_step_is_the_most_urgent(laptop: Laptop) -> None:
    three_disks(laptop, 2, only_key=True)
    laptop.card("A001", "A001")
    laptop.say("", "offload", "A001", "--to=camera", "--roll=A001", exits=7)
    window = Window(laptop)
    window.open_film()
    window.reads("Do not format", "#banner")  # The only key gave this card no verdict.
    window.reads("The key has no copy yet")
    window.click("give-up-backup")
    window.click("yes")
    window.has(".amber[data-step=key] .main")
    window.look("home-only-key")
    laptop.card("CARD", "A002")
    laptop.plug("CARD")
    window.has(".waiting .main")
    window.look("home-card")
    laptop.pull("CARD")
    for name in DISKS[:2]:
        for shard in (laptop.top / name).glob("*/f/*/*"):
            shard.unlink()
    window.place("home")
    window.has(".amber[data-step=health]")
    window.reads("damaged", "#card-table")
    window.look("home-damaged")
    for name in DISKS:
        laptop.pull(name)
    window.has("[data-step=connect]")
    assert "would survive" not in window.text()


def each_dangerous_raid_is_named(laptop: Laptop) -> None:
    laptop.found("")
    laptop.say("", "home", "abroad", "--out=spare", "--new-no-passphrase")
    shutil.rmtree(laptop.top / "Oslo")
    window = Window(laptop)
    window.open_film()
    window.click("risk-raid")
    window.reads("The disk Berlin", ".survived")
    laptop.say("", "keeper", "lost", "Oslo")
    window.place("home")
    window.gone("#looking")
    window.click("risk-raid")
    window.reads("Everything in France: the film would be lost.")
    window.look("raid")


def trustees_count_once_they_have_accepted(laptop: Laptop) -> None:
    names = ("ana", "bo", "cy")
    for who in names:
        laptop.say(who, "trustee", "new", "--name", who, f"--out={who}.card", "--no-passphrase")
    laptop.found("", *(f"--trustee={who}.card" for who in names), "--quorum=2")
    window = Window(laptop)
    window.open_film()
    window.has("[data-step=people]")
    for who in names:
        laptop.say(who, "trustee", "accept", f"{who}.invite")
    shoot(laptop, "A001")
    window.place("home")
    window.has("#banner[data-state=tonight]")
    assert "A001" not in window.text()  # Its locker is locked.
    window.look("home-trustees")


def a_revoked_member_is_told(laptop: Laptop) -> None:
    three_disks(laptop, 2, "maker")
    laptop.say("", "person", "new", "--name=ed", "--out=ed.card", "--no-passphrase")
    laptop.say("maker", "invite", "ed.card", "--out=ed.invite")
    laptop.say("", "person", "accept", "--yes", "ed.invite")
    laptop.say("maker", "person", "revoke", "ed")
    window = Window(laptop)
    window.open_film()
    window.reads("This key is blocked", ".amber[data-step=revoked]")


def pack_for_a_courier(laptop: Laptop, window: Window) -> None:
    """Only the ticked roll, never onto a disk with a key, and also behind the lock."""
    window.click("[data-parcels] input")
    window.click("courier")
    window.click("no")
    window.look("no-key-abroad")
    window.click("anyway")
    laptop.plug("KEY", "maker")
    laptop.plug("COURIER")
    window.has("button[data-does=disk-COURIER]")
    window.look("courier-disk")
    window.click("disk-KEY")
    window.reads("seems to be a key or kit")
    window.click("elsewhere")
    (laptop.top / "FULL/parcels").mkdir(parents=True)
    laptop.mount("-t", "tmpfs", "-o", "size=1m", "none", laptop.plug("FULL") + "/parcels")
    window.click("disk-FULL")
    window.reads("The disk has no space")
    window.click("elsewhere")
    window.click("disk-COURIER")
    window.at("parcels-plan")
    (laptop.top / "shut").touch()
    window.click("pack")
    window.at("parcels-progress")
    window.look("parcels-progress")
    window.click("lock")
    window.reads("Your work is still running")
    (laptop.top / "shut").unlink()
    laptop.pull("KEY")
    until(lambda: window.run("world.keys.length") == 1)
    window.open_film()
    window.place("keepers")
    window.click("send-abroad")
    window.reads("Folder: parcels, in COURIER")
    window.click("done")
    window.at("send-abroad")
    assert window.count("[data-parcels=packed]") == window.count("[data-parcels=only-here]") == 1
    number = window.text("[data-parcels=packed] b")
    window.click("arrived")
    window.answer("parcels-codes", codes=number)
    window.reads("A roll's number is not enough", ".wrong")
    window.look("parcels-codes")
    window.click("back")
    window.reads("Rolls known to have arrived: 0 of 2")
    window.look("send-abroad")


def repeat_a_lost_batch(laptop: Laptop, window: Window) -> None:
    window.click("again")
    window.has("[data-does=no-numbers]")
    window.look("parcels-again")
    shutil.rmtree(f"{laptop.person}/parcels")  # The whole batch is lost.
    window.click("no-numbers")
    window.click("here")
    window.click("pack")
    window.click("done")
    window.click("again")
    window.answer("parcels-again", numbers="99")
    window.click("here")
    window.reads("made no parcel with that number")


def enter_codes(window: Window, message: str) -> None:
    """The member has packed nothing, and learns from the codes what the kit has sent."""
    window.place("keepers")
    window.click("send-abroad")
    window.reads("Not sent with this key")
    window.click("arrived")
    window.answer("parcels-codes", codes="48210-93759")
    window.reads("48210-93759 has a mistake", ".wrong")
    window.answer("parcels-codes", codes="48210-93758 " * 400 + message.split("[")[0])
    window.reads("Rolls confirmed as arrived: 2")
    window.click("done")
    window.click("arrived")
    window.answer("parcels-codes", codes=message)
    window.has("#abroad[data-answer=one-copy]")
    window.look("parcels-confirmed")
    window.click("done")
    window.has("[data-parcels=arrived]", 2)


def plan_to_send_one_clip(window: Window) -> None:
    window.place("footage")
    window.has("[data-does=clip]", 2)
    window.click("clip")
    window.click("send-clip")
    window.reads("Chosen clips and rolls: 1")
    window.look("send-clip")
    window.click("upload")
    window.click("yes")
    window.click("here")
    window.reads("Parcels: 3")  # The entries go twice, and only one roll has a parcel.
    window.click("back")
    window.click("remove-clip")
    window.reads("Do this every night")


def receive_status(laptop: Laptop, window: Window, source: object) -> int:
    """How the server answers a request that did not pass the screen's own check."""
    return int(window.run(f"""host.post("/run", {{ errand: "receive", session: world.session,
        home: btoa("/media/mina/KEY"), production: btoa("SaltRoad"), place: btoa("{laptop.person}"),
        source: btoa("{source}") }}).then((reply) => reply.status)"""))


def a_kit_sends_parcels_and_a_member_receives_them(laptop: Laptop) -> None:
    three_disks(laptop, 2, "maker")
    kit = f"--kit={laptop.kit('x')}"
    for roll in ("A001", "A002"):
        shoot(laptop, roll, kit, *laptop.gate())
    window = Window(laptop, *laptop.gate())
    window.open_film()
    window.place("keepers")
    window.click("send-abroad")
    pack_for_a_courier(laptop, window)
    assert not re.search("SaltRoad|A00", window.text("body"))
    for name in DISKS[:2]:
        laptop.pull(name)
    window.click("upload")
    window.click("here")
    window.reads("Plug in the other disks")
    window.look("parcels-too-few-disks")
    laptop.plug(DISKS[0])
    window.click("retry")
    window.reads("How much can you upload tonight?")
    window.click("pack")
    window.reads("Folder: parcels, in your personal folder")
    window.click("done")
    repeat_a_lost_batch(laptop, window)
    window.place("keepers")  # That result stays unread, and belongs to the kit alone.
    window.click("member-key")
    laptop.plug("KEY", "maker")
    window.has("[data-does=receive-parcels]")
    window.click("send-abroad")
    window.reads("A002")
    plan_to_send_one_clip(window)
    for name in DISKS[::2]:
        laptop.pull(name)
    window.place("home")
    window.click("receive-parcels")
    window.answer("parcels-source", source="../maker")
    window.has(".wrong")
    window.look("parcels-source-window")
    assert [receive_status(laptop, window, source) for source in
            (f"{laptop.person}/../maker", f"{laptop.person}2", laptop.top)] == [400] * 3
    window.answer("parcels-source", source="nowhere")
    window.click("here")
    window.reads("The parcels were not received")
    window.look("parcels-not-received")
    window.click("more")
    window.click("disk-COURIER")
    window.click("here")
    window.has(".arrival-code")
    assert window.count(".arrival-code") == 1  # The courier has only the ticked roll.
    window.click("more")
    window.answer("parcels-source", source="parcels")
    window.click("here")
    window.reads("Every known roll has arrived")
    window.click("copy-message")
    window.reads("Copied.")
    window.look("parcels-received")
    message = window.text("#message")
    window.click("footage")
    window.has("[data-does=clip]", 2)
    window.place("home")
    window.has("[data-step=received]")
    assert "would survive" not in window.text()
    window.look("home-received")
    for name in DISKS:
        laptop.plug(name)
    enter_codes(window, message)
    window.place("keepers")
    window.click("report-disks")  # Linux needs no unplugging.
    window.reads("[AB:", "#at-disks-read #message")


def tonights_amount_is_packed_from_the_spool(laptop: Laptop) -> None:
    three_disks(laptop, 1, "maker")
    kit = f"--kit={laptop.kit('x')}"
    for name in DISKS:
        laptop.pull(name)
    (laptop.top / "S001").mkdir()
    (laptop.top / "S001/TAKE1.WAV").write_bytes(os.urandom(80_000_000))
    laptop.say("", "offload", "S001", "--to=camera", "--roll=S001", kit, *laptop.gate(), exits=7)
    window = Window(laptop, *laptop.gate())
    window.open_film()
    window.place("keepers")
    for step in ("send-abroad", "upload", "yes", "here"):
        window.click(step)
    window.has("#budget")
    assert "do not all fit" not in window.text()
    window.run("budget.selectedIndex = 0, budget.onchange()")
    window.reads("do not all fit")
    window.look("parcels-plan")
    window.click("pack")
    window.reads("Pack again to continue")
    outbox = pathlib.Path(laptop.person, "parcels")
    assert sum(one.stat().st_size for one in outbox.iterdir()) <= 75_000_000
    for step in ("done", "upload", "here", "pack"):
        window.click(step)
    window.reads("Send again every night")
    window.look("parcels-packed")
    max(outbox.iterdir()).unlink()
    for step in ("done", "upload", "here"):
        window.click(step)
    window.reads("There is nothing new to pack")
    for step in ("again", "pack", "done"):
        window.click(step)
    assert laptop.say("maker", "receive", outbox, "received")["rolls"][0]["state"] == "arrived"


def home_shows_what_is_abroad(laptop: Laptop) -> None:
    """Its details do not call the film lost once every card has arrived."""
    three_disks(laptop, 1)
    laptop.say("", "home", "abroad", f"--out={laptop.plug('SPARE')}/key", "--new-no-passphrase")
    laptop.pull("SPARE")
    shoot(laptop, "A001")
    laptop.say("", "send", "--parcels=out")
    window = Window(laptop)
    window.open_film()
    window.has("#card-table [data-copy=packed]")
    [roll] = laptop.say("", "receive", "out", "received")["rolls"]
    laptop.say("", "send", "--arrived", roll["code"])
    window.place("home")
    window.reads("Also abroad", "#card-table")
    window.reads("so a key must be there too", "#banner.green")
    window.click("risk-raid")
    assert "would be lost" not in window.text()
    window.look("home-abroad")


def a_wiped_disk_is_named(laptop: Laptop) -> None:
    """Only the window sees the disk itself. To the app, it looks like a dead one."""
    three_disks(laptop, 1, "maker")
    shoot(laptop, "A001", f"--kit={laptop.kit()}")
    laptop.pull("Small")
    shutil.rmtree(next((laptop.top / "Black").iterdir()))
    window = Window(laptop)
    window.open_film()
    for place in "backup", "home":
        window.place(place)
        window.reads("Black seems to be erased", f"#at-{place} #banner.amber")
    assert window.count("[data-copy=verified]") == 2 and "SaltRoad" not in window.text("body")
    window.look("home-wiped")


def an_editor_saves_new_rolls_to_two_disks(laptop: Laptop) -> None:
    three_disks(laptop, 1)
    for roll in ("A001", "A002"):
        shoot(laptop, roll)
    laptop.say("", "send", f"--parcels={laptop.person}/Downloads")
    for name in DISKS:
        laptop.pull(name)
    full = "/media/mina/FULL"
    laptop.mount("--mkdir", laptop.attach("FULL", "mkfs.ext4", "-q", "-O", "^has_journal"), full)
    with open(f"{full}/filler", "wb") as filler:
        os.posix_fallocate(filler.fileno(), 0, shutil.disk_usage(full).free - 500_000)
    laptop.plug("EDIT")
    window = Window(laptop)
    window.open_film()
    window.has("[data-step=connect]")
    window.drop([laptop.person / "Downloads"])
    window.answer("parcels-source")
    for step in ("here", "save-new", "disk-FULL"):
        window.click(step)
    window.reads("A002", "[data-outcome=no-space]")
    window.look("film-saved-disk-full")
    for step in ("other-disk", "disk-EDIT"):
        window.click(step)
    window.has("[data-save=saved]")
    assert os.listdir(laptop.top / "EDIT") == ["A002"]
    window.click("done")
    window.has("#saved .roll-name", 2)
    window.look("home-abroad-all-saved")
    laptop.pull("EDIT")
    window.place("footage")
    window.click("save-film")
    window.gone("[data-does=disk-EDIT]")
    laptop.plug("EDIT")
    window.click("disk-EDIT")  # Its rolls have not made it a card.
    window.has("[data-save=saved]")
    assert sorted(os.listdir(laptop.top / "EDIT")) == ["A001", "A002"]


def files_go_to_a_member_who_opens_them(laptop: Laptop) -> None:
    three_disks(laptop, 1)
    laptop.say("", "person", "new", "--name=Reza", "--out=reza.card")
    (laptop.person / "mix").mkdir()
    sent = {name: os.urandom(100_000) for name in ("mix/صدا.wav", "cut.mp4")}
    for name, content in sent.items():
        (laptop.person / name).write_bytes(content)
    window = Window(laptop)
    window.open_film()
    window.click("exchange")
    window.click("send-files")
    window.answer("whose-card", card="Dear editor")
    window.reads("not a valid contact file", ".wrong")
    window.choose("#card-file", [laptop.top / "reza.card"])
    for item in "mix", "cut.mp4", "mistyped.mp4":
        window.click("add-folder")
        window.answer("publish-item", item=item)
    window.reads("not found", ".wrong")
    assert window.count("[data-does=continue]") == 0
    window.click("remove-2")
    window.click("continue")
    window.click("open-key")
    window.answer("own-name", name="Reza")
    window.click("here")
    window.click("done")
    window.at("home")
    piece, = laptop.person.glob("*/*-1-of-1.age")
    window.drop([piece])
    window.answer("parcels-source", source=piece.parent.name)
    window.click("continue")
    window.click("here")
    window.has("#at-files-opened [data-does=reply]")
    opened, = laptop.person.glob("*-opened")
    assert {name: (opened / name).read_bytes() for name in sent} == sent


def an_editor_asks_for_the_originals_of_her_cut(laptop: Laptop) -> None:
    three_disks(laptop, 1)
    (laptop.top / "card").mkdir()
    (laptop.top / "card/C0001.MP4").write_bytes(os.urandom(9_000_000))
    laptop.say("", "offload", "card", "--to=camera", "--roll=A001")
    laptop.say("", "send", "--parcels=night", "--budget=7MB")
    for name in DISKS:
        laptop.pull(name)
    laptop.say("", "receive", "night", laptop.person / "received", exits=6)
    (cut := laptop.top / "cut.txt").write_text("C0001.MP4\n")
    window = Window(laptop)
    window.open_film()
    window.place("footage")
    window.click("save-for-editing")
    window.click("save-cut")
    window.at("cut")
    window.choose("#cut", [cut])
    window.click("ask-originals")
    window.click("here")
    window.reads("[CQ:", "#message")
    window.look("cut-request")


if __name__ == "__main__":
    CHECKS = [every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen]
    sys.exit(run_cases("web_home", [
        the_advice_saves_a_film_that_needs_two_disks, the_advice_saves_a_film_that_needs_one_disk,
        the_next_step_is_the_most_urgent, each_dangerous_raid_is_named,
        trustees_count_once_they_have_accepted, a_revoked_member_is_told,
        tonights_amount_is_packed_from_the_spool, home_shows_what_is_abroad,
        a_wiped_disk_is_named, files_go_to_a_member_who_opens_them,
        an_editor_asks_for_the_originals_of_her_cut,
        a_kit_sends_parcels_and_a_member_receives_them, an_editor_saves_new_rolls_to_two_disks,
        *CHECKS,
    ], short=[the_advice_saves_a_film_that_needs_two_disks, *CHECKS]))
