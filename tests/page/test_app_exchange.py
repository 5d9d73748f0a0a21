#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sending files to a person and opening them, from the app to the app. Prints TAP.

SL_EXCHANGE_BYTES sets the size of the large folder, which needs four times that on the disk."""
import email.message
import filecmp
import os
import pathlib
import re
import shutil
import sys
import tempfile
import time

sys.dont_write_bytecode = True
import app  # noqa: E402
import window  # noqa: E402
from app_production import KEEPERS, World, files_in  # noqa: E402
from app_screens import AppUser, run_cases  # noqa: E402
from browser import Browser  # noqa: E402
from people_screens import Steps  # noqa: E402
from trustee_person import Person  # noqa: E402

LARGE_BYTES = int(float(os.environ.get("SL_EXCHANGE_BYTES", "3e8")))
TAB_BYTES_MAX = 1e9
MIX = {name.encode(): os.urandom(size) for name, size in {
    "صدای صحنه/برداشت یک.wav": 29_000_000, f"{'long' * 30}/{'name' * 40}.txt": 10, "empty": 0,
}.items()}


def begin(page, top, *folders):
    world = World(pathlib.Path(tempfile.mkdtemp(dir=top)), need=1)
    for name in "stick", "own-stick", "back", "saved", *folders:
        (world.top / name).mkdir()
    page.again()
    return world, Steps(page, world.top / "downloads")


def start(steps, task):
    steps.user.click("exchange")
    steps.click("exchange", task)


def new_key(steps, stick, name):
    steps.user.at("stick")
    steps.user.choose_folders(stick)
    steps.user.answer("own-name", name=name)
    return steps.new_passphrase()


def become_recipient(steps, world):
    """Returns the passphrase, and the code of the contact file."""
    start(steps, "open-files")
    steps.click("open-pieces", "new-key", "open-pieces-empty")
    passphrase = new_key(steps, world.top / "stick", "Omid")
    code = steps.save("contact-for-files", world.top / "omid.card")
    steps.click("open-pieces", "back")
    return passphrase, code


def choose_recipient(steps, contact):
    start(steps, "send-files")
    steps.user.at("whose-card")
    steps.user.choose("#card-file", [contact])


def compare(steps, code):
    steps.user.at("compare")
    assert steps.codes() == code, (steps.codes(), code)
    steps.user.click("yes")


def add_folder(steps, folder):
    steps.user.click("add-folder")
    steps.at("exchange-folder")
    steps.user.list_folder(folder)
    steps.at("exchange-folder-again")
    steps.user.answer_picker(folder)
    steps.user.click("choose-again")


def add_files(page, *files):
    page.has("#exchange-files")
    page.choose("#exchange-files", list(files))


def save_in(steps, folder):
    steps.at("exchange-place")
    steps.user.choose_folders(folder)


def use_stick(steps, stick, passphrase):
    steps.click("open-key", "stick")
    steps.user.choose_folders(stick)
    steps.user.answer("own-passphrase", passphrase=passphrase)


def pieces_in(folder):
    return sorted(folder.glob("*/*.age"))


def a_folder_goes_to_somebody_new_who_replies(page, top):
    world, steps = begin(page, top, "again")
    passphrase, code = become_recipient(steps, world)
    (world.card("mix", MIX) / "empty folder").mkdir()
    page.again()
    choose_recipient(steps, world.top / "omid.card")
    compare(steps, code)
    add_folder(steps, world.top / "mix")
    page.reads("Files: 3")
    steps.click("send-items")
    steps.click("send-route", "by-mail")
    steps.click("reply-to", "new-key")
    own_passphrase = new_key(steps, world.top / "own-stick", "Mina")
    save_in(steps, world.top / "out")
    steps.at("files-encrypted")
    page.click("#contact-code summary")
    own_code = steps.codes()
    page.click("done")
    first, second, third = pieces_in(world.top / "out")
    assert re.fullmatch(r"\d+-2-of-3\.age", second.name)

    good = shutil.copy(second, world.top / "again" / f"{second.stem} (1).age")
    with second.open("r+b") as piece:
        piece.seek(5_000_000)
        piece.write(b"damage")
    page.again()
    page.drop([first, second])
    page.reads(third.name, "#missing")
    steps.at("open-pieces", "open-pieces-missing")
    assert page.count("[data-does=continue]") == 0
    add_files(page, third)
    page.click("continue")
    use_stick(steps, world.top / "stick", "not the passphrase")
    save_in(steps, world.top / "saved")
    page.has("#at-own-passphrase .wrong")
    page.answer("own-passphrase", passphrase=passphrase)
    page.reads(second.name, "#at-open-pieces .wrong")
    opened, = (world.top / "saved").iterdir()
    assert list(opened.glob("INCOMPLETE*"))
    add_files(page, good)
    page.gone(".wrong")
    page.click("continue")
    steps.at("files-opened")
    assert "does not prove" in page.text() and page.count("#not-numbered") == 0
    assert files_in(opened / "mix") == MIX and (opened / "mix/empty folder").is_dir()
    assert not list(opened.glob("INCOMPLETE*"))

    page.click("reply")
    compare(steps, own_code)
    answer = world.card("answer", {"میکس\u200cها.wav".encode(): b"mixed", b"notes.txt": b"louder"})
    add_files(page, *answer.iterdir())
    page.click("continue")
    page.click("no-reply")
    save_in(steps, world.top / "back")
    page.click("done")
    start(steps, "open-files")
    page.click("add-folder")
    page.list_folder(*(world.top / "back").iterdir())
    page.click("continue")
    use_stick(steps, world.top / "own-stick", own_passphrase)
    save_in(steps, world.top / "again")
    page.at("files-opened")
    assert page.count("[data-does=reply]") == 0
    assert set(files_in(*(world.top / "again").glob("*-opened")).values()) == {b"mixed", b"louder"}


def a_film_knows_its_members_and_refuses_a_revoked_one(page, top):
    world, steps = begin(page, top)
    for name in "ana", "bo":
        world.native("person", "new", f"--home={name}", f"--name={name}", f"--out={name}.card",
                     "--no-passphrase")
        world.native("invite", f"{name}.card")
    world.native("seized", "bo", codes=(0, 6))
    page.open_film(world.top / "home", [world.top / KEEPERS[0]])
    choose_recipient(steps, world.top / "bo.card")
    page.reads("blocked", ".wrong")
    page.choose("#card-file", [world.top / "ana.card"])
    add_files(page, world.top / "bo.card")
    page.click("continue")
    steps.click("reply-to", "open-key", "reply-to-with-film")
    page.answer("own-name", name="Reza")
    save_in(steps, world.top / "out")
    page.at("files-encrypted")
    page.click("lock")
    page.click("on")
    page.has("[data-does=exchange] .pill")
    page.click("exchange")
    page.at("files-encrypted")
    opened = world.native("decrypt", "--home=ana", "--extract=saved", *pieces_in(world.top / "out"))
    assert opened["files"] == 1 and opened["reply_contact"], opened


def another_key_opens_a_file_from_hand_over(page, top):
    """The recipient has the key file of safelight.html, and has sent her contact file by mail."""
    world, steps = begin(page, top)
    with Browser() as browser:
        person = Person(browser, world.top)
        person.begin_contact("receiver")
        key = person.make_key()
        person.press("no")
        person.shown("contact")
        (world.top / "her.card").write_text(person.read("output"))
    (world.top / "key.txt").write_text(key)
    world.offload("A001", {b"C0001.MP4": b"clip"})
    world.native("hand-over", "camera/A001", "--to=her.card", "--out=a001.age")
    page.open_film(world.top / "home")
    start(steps, "open-files")
    add_files(page, world.top / "a001.age")
    page.click("continue")
    save_in(steps, world.top / "saved")
    page.reads("another key", "#at-open-key .wrong")
    page.click("key-file")
    steps.give("key-file", world.top / "key.txt")
    page.answer("own-passphrase", passphrase=person.passphrase_of(key))
    page.has("#not-numbered")
    steps.at("files-opened", "files-opened-unnumbered")
    clip = world.top / "saved/a001-opened/A001/C0001.MP4"
    assert clip.read_bytes() == b"clip"
    page.click("done")

    clip.write_bytes(b"mine")
    page.drop([world.top / "a001.age"])  # It might be a journal file.
    page.click("sent-files")
    page.click("continue")
    save_in(steps, world.top / "saved")
    page.click("key-file")
    steps.give("key-file", world.top / "key.txt")
    page.answer("own-passphrase", passphrase=person.passphrase_of(key))
    steps.at("exchange-failed")
    assert "C0001.MP4" in page.text() and clip.read_bytes() == b"mine"
    page.click("back")
    steps.click("open-pieces", "back")

    mail = email.message.EmailMessage()
    mail.set_content("Here it is.\n" * 2000)
    mail.add_attachment((world.top / "her.card").read_bytes(), "text", "plain", filename="c.txt")
    (world.top / "her.eml").write_bytes(bytes(mail))
    code = [world.native("person", "show", "her.card")["words"]]
    start(steps, "own-code")
    steps.give("own-contact", world.top / "her.card")
    steps.at("own-code")
    assert steps.codes() == code
    page.click("continue")
    choose_recipient(steps, world.top / "her.eml")
    compare(steps, code)


def a_file_that_the_user_refuses_spoils_no_other(page, top):
    """Chromium asks before it saves a program, and "Don't save" fails the move in this way."""
    world, _ = begin(page, top)
    page.run("""part('engine-worker').firstChild.insertData(0, `{
        const {move} = FileSystemFileHandle.prototype;
        FileSystemFileHandle.prototype.move = function (folder, name) {
            return name === "x.sh" ? Promise.reject(new TypeError())
                : move.call(this, folder, name);
        }; }`)""")
    world.native("person", "new", "--home=stick/ana", "--name=ana", "--out=ana.card",
                 "--no-passphrase")
    world.native("encrypt", "--pieces=back/p", "--to=ana.card",
                 world.card("mix", {b"a.txt": b"a", b"x.sh": b"x", b"z.txt": b"z"}))
    for name in "stick", "back", "saved":
        page.give(world.top / name)
    done = page.command("--home=/media/stick/ana", "decrypt", "--extract=/media/saved",
                        "/media/back/p")
    assert done.exit == 1 and "x.sh" in done.stderr, done
    assert {name: text for name, text in files_in(world.top / "saved").items()
            if not name.startswith(b"INCOMPLETE")} == {b"mix/a.txt": b"a", b"mix/z.txt": b"z"}


def peak_tab_bytes(page):
    """Of the largest process that draws pages. Chromium resets this counter now and then."""
    session, page.session = page.session, ""
    processes = page.call("SystemInfo.getProcessInfo")["processInfo"]
    page.session = session
    return max(1024 * int(re.findall(r"VmHWM:\s*(\d+)", pathlib.Path(
        f"/proc/{one['id']}/status").read_text())[0]) for one in processes
        if one["type"] == "renderer")


def work_behind_lock(page, label, result):
    started, peak = time.monotonic(), 0
    page.at("parcels-progress")
    page.click("lock")
    page.click("on")
    while page.screen() in ("locked", "parcels-progress"):
        peak = max(peak, peak_tab_bytes(page))
        time.sleep(0.5)
    page.at(result)
    assert "برداشت" not in page.text()
    print(f"# {label} {LARGE_BYTES / 1e6:.0f} MB: {time.monotonic() - started:.0f} s; "
          f"the tab's peak is {peak / 1e6:.0f} MB", flush=True)
    assert 0 < peak < TAB_BYTES_MAX
    page.click("done")


def carry(steps, world, folder, passphrase, outbox, saved):
    """Returns the folder that has arrived."""
    page = steps.user
    choose_recipient(steps, world.top / "omid.card")
    page.click("yes")
    add_folder(steps, folder)
    page.click("continue")
    if page.screen() == "send-route":
        page.click("by-transfer")
    page.click("no-reply")
    save_in(steps, outbox)
    work_behind_lock(page, "encrypted", "files-encrypted")
    page.drop(pieces_in(outbox))
    page.click("continue")
    use_stick(steps, world.top / "stick", passphrase)
    save_in(steps, saved)
    work_behind_lock(page, "opened", "files-opened")
    shutil.rmtree(outbox)
    return next(saved.iterdir()) / folder.name


def a_large_folder_goes_there_and_back_behind_the_lock(page, top):
    world, steps = begin(page, top, "film", "returned")
    passphrase, _ = become_recipient(steps, world)
    sizes = {"film.mov": LARGE_BYTES * 9 // 10, "برداشت\u200cها.wav": 1,
             **{f"{i}.wav": LARGE_BYTES // 200 for i in range(20)}}
    for name, size in sizes.items():
        with (world.top / "film" / name).open("wb") as file:
            for at in range(0, size, 1 << 24):
                file.write(os.urandom(min(1 << 24, size - at)))
    folder = world.top / "film"
    for outbox, saved in ("out", "saved"), ("back", "returned"):
        folder = carry(steps, world, folder, passphrase, world.top / outbox, world.top / saved)
    saved = {name: name.replace("\u200c", "\u200a") for name in sizes}  # as the browser allows
    assert sorted(os.listdir(folder)) == sorted(saved.values())
    assert all(filecmp.cmp(folder / saved[one], world.top / "film" / one, False) for one in sizes)


def main():
    if why := app.missing():
        print(f"1..0 # SKIP {why}")
        return 0
    checks = [window.every_screen_fits_and_speaks_every_language,
              window.axe_finds_nothing_on_any_screen]
    with tempfile.TemporaryDirectory(dir="/var/tmp") as top, AppUser() as page:
        return run_cases("app_exchange", [
            a_folder_goes_to_somebody_new_who_replies,
            a_film_knows_its_members_and_refuses_a_revoked_one,
            another_key_opens_a_file_from_hand_over,
            a_file_that_the_user_refuses_spoils_no_other,
            a_large_folder_goes_there_and_back_behind_the_lock, *checks,
        ], page, top, short=[a_film_knows_its_members_and_refuses_a_revoked_one, *checks])


if __name__ == "__main__":
    sys.exit(main())
