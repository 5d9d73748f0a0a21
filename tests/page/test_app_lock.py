#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Locks the app during a backup, a save and a download, and searches it for keys. Also prints the
camera assistant's sheet. Prints TAP."""
import json
import os
import pathlib
import sys
import tempfile

import app
import printed_sheet
import reading_keys
from app_film import HOLD, Production, begin_a_held_save, files_in, show_footage, tile
from app_screens import AppUser, run_cases
from backup_screens import answer_step, name_card, prove
from laptop import until
from reading_keys import CONTROL, in_renderers, refers_to, workers
from short_form import SHORT_FORM
from window import axe_finds_nothing_on_any_screen, every_screen_fits_and_speaks_every_language

# Whether the page and the engine's worker can create a file.
WRITE_TWICE = """(async (folder) => {
    const worker = new Worker((await engine.loaded).script);
    worker.postMessage({type: "smallFile", folder, name: "a", text: "a"});
    const answer = await new Promise((done) => { worker.onmessage = done; });
    worker.terminate();
    return [await folder.getFileHandle("b", {create: true}).then(() => true, () => false),
        answer.data];
})"""


class Film(Production):
    """With a roll of three packs."""

    def __init__(self, top):
        super().__init__(top)
        for n in range(9):
            self.put(f"two/CLIP/B{n}.MXF", os.urandom(2_000_000))
        self.long_shards = self.offload("two", "B002")
        self.secrets = reading_keys.secrets_of(self.home, top / "passphrase")


def leave_alone(user):
    """For ten minutes."""
    session = user.run("guard.touched -= 601000; world.session")
    user.wait(f"world.session > {session}")
    user.at("locked")


def let_five_minutes_pass(user):
    """On the clock by which a job counts as waiting."""
    user.run("{ const now = performance.now.bind(performance);"
             "performance.now = () => now() + 301000; guardWork(false); }")


def unlock(user, film):
    """With one click, and the passphrase."""
    user.click("on")
    user.answer("passphrase", passphrase=film.passphrase)


def a_backup_reaches_its_verdict_without_reading_keys(user, film):
    """The verdict outlasts a second lock, until the key has been unlocked."""
    card = film.put("CARD/DCIM/100MEDIA/WITNESS.MP4", os.urandom(200_000)).parents[2]
    film.put("CARD/.Trashes/501/WITNESS2.MP4", b"a warning names this file")
    user.open_film(film.stick, film.disks, film.passphrase)
    user.place("backup")
    user.list_folder(card)
    name_card(user, card, "A001", "not-both")
    user.at("step-source")
    assert SHORT_FORM or refers_to(user, film.passphrase)
    leave_alone(user)
    for step in "source", "one-drive":
        shown = user.run("part('screen').textContent")
        assert "WITNESS" not in shown and film.name not in shown, shown
        answer_step(user, step)
    user.at("step-pull-card")
    if not SHORT_FORM:
        user.look("locked-backup")
    until(lambda: len(workers(user)) == 3)  # the backup and its two helpers
    # An ended worker's memory is released a moment later.
    until(lambda: in_renderers(user, film.secrets) == {CONTROL},
          lambda: str(in_renderers(user, film.secrets)))
    assert SHORT_FORM or not refers_to(user, film.passphrase)
    unlock(user, film)
    user.has("#at-backup #at-step-pull-card")
    user.click("lock")
    user.at("locked")
    user.click("start")
    prove(user, card, film.disks)
    leave_alone(user)
    user.has(".verdict.green")
    if not SHORT_FORM:
        user.look("locked-verdict")
    unlock(user, film)
    user.has("#at-backup .verdict.green")
    # The command goes on a little after its verdict, and a lock keeps a running backup in view.
    user.wait("world.runs.every((one) => one.ended)")
    leave_alone(user)
    assert "A001" not in user.text(), user.text()
    film.run("restore", "A001", "back")
    assert files_in(card / "DCIM") == files_in(film.top / "back/DCIM")


def another_key_reveals_no_name_of_a_locked_backup(user, film):
    """Anybody can bring a key."""
    card = film.put("CARD2/DCIM/100MEDIA/WITNESS1.MP4", os.urandom(2000)).parents[2]
    film.put("CARD2/.Trashes/501/WITNESS.MP4", b"a warning names this file")
    stranger = Production(film.folder("stranger"))
    user.again()
    user.open_film(film.stick, film.disks, film.passphrase)
    user.place("backup")
    user.list_folder(card)
    name_card(user, card, "A002", "not-both")
    user.at("step-source")
    assert "WITNESS" in user.run("part('screen').textContent")
    user.click("lock")
    user.at("locked")
    user.click("switch-key")
    user.click("other-key")
    user.choose_folders(stranger.stick)
    user.answer("passphrase", passphrase=stranger.passphrase)
    if user.screen() == "choose-keepers":
        user.choose_folders(*stranger.disks)
        user.click("continue")
    user.place("backup")
    user.has("#at-backup #at-step-source")
    assert "WITNESS" not in user.run("part('screen').textContent")


def a_save_keeps_its_key_until_it_ends(user, film):
    """The lock screen says so."""
    begin_a_held_save(user, film, film.long_shards, out := film.folder("running"))
    leave_alone(user)
    user.has("#key-in-use")
    user.look("locked-save")
    user.run("release()")
    user.gone("#key-in-use")
    until(lambda: not workers(user))
    assert files_in(out / "B002") == files_in(film.top / "two")
    assert not refers_to(user, film.passphrase)


def a_save_that_waits_loses_its_key_and_continues_later(user, film):
    """It waits for the network to be turned off, or for a disk. Or the user stops it."""
    for why in ("online", "disk", "click"):
        begin_a_held_save(user, film, film.long_shards, out := film.folder(why))
        leave_alone(user)
        user.set_online(why == "online")
        if why == "disk":
            until(lambda: let_five_minutes_pass(user) or not workers(user))
        if why == "click":
            user.click("stop-work")
        user.run("release()")
        user.has("#work-stopped")
        until(lambda: not workers(user))
        user.set_online(False)
        user.look("locked-stopped")
        unlock(user, film)
        show_footage(user)
        user.reads("It was stopped while Safelight was locked")
        user.click("resume")
        user.has("[data-save=saved]")
        assert files_in(out / "B002") == files_in(film.top / "two")


def a_download_is_finished_behind_the_lock(user, film):
    """In a browser that cannot write into a folder."""
    user.again("delete window.showDirectoryPicker; delete Window.prototype.showDirectoryPicker")
    for folder in (film.stick, *film.disks):
        user.run(f"addFolder({{files: {user.listing_of(folder)}}}).then(() => true)")
    user.click("open-film")
    user.answer("passphrase", passphrase=film.passphrase)
    show_footage(user)
    user.call("Browser.setDownloadBehavior", behavior="allow",
              downloadPath=str(out := film.folder("downloads")))
    user.click(tile("B4.MXF"))
    user.click("save-clip")
    user.run(f"{HOLD}({json.dumps([shard.name for shard in film.long_shards])})")
    user.click("continue")
    user.at("downloading")
    leave_alone(user)
    user.has("#key-in-use")
    user.run("release()")
    until((out / "B4.MXF").exists, user.text)
    assert (out / "B4.MXF").read_bytes() == (film.top / "two/CLIP/B4.MXF").read_bytes()
    until(lambda: not workers(user))


def a_folder_is_written_only_with_permission(user, film):
    """Tests the imitation in app_permissions.py, on which all journeys rely."""
    def write(folder):
        user.command("--version")  # This loads the engine.
        return user.run(f"{WRITE_TWICE}({user.handle_of(folder)})")

    inner = film.folder("permitted/inner")
    user.again()
    user.click("open-film")
    user.drag_folder(inner.parent)
    assert write(inner) == [False, False] and not list(inner.iterdir())
    user.answer_picker(inner.parent)
    user.click("choose-folder")  # The stick's dialog asks for the permission to write.
    until(lambda: user.asked() == (1, 1))
    assert write(inner) == [True, True] and write(film.folder("beside")) == [False, False]
    user.again()
    assert write(inner) == [False, False]


def the_camera_assistants_sheet_prints_on_one_page(user, film):
    user.again()
    user.open_film(film.stick, film.disks, film.passphrase)
    user.place("backup")
    user.click("sheet")
    user.at("sheet")
    user.reads("Never have all three disks in one place.", "#sheet")
    user.run("window.print = () => { window.testPrinted = true; }")
    user.click("print")
    user.wait("window.testPrinted")
    user.look("sheet")
    user.click("theme")  # The paper stays white.
    user.speak("fa")
    user.reads("هرگز هر سه دیسک را در یک جا نگذارید.", "#sheet")
    for language in "fa", "ar", "fr", "en":
        printed_sheet.check(user, language)
    user.click("back")
    user.at("backup")


def main():
    """All cases share one film."""
    if why := app.missing():
        print(f"1..0 # SKIP {why}")
        return 0
    with tempfile.TemporaryDirectory() as top, AppUser() as user:
        return run_cases("app_lock", [
            a_backup_reaches_its_verdict_without_reading_keys, a_save_keeps_its_key_until_it_ends,
            a_save_that_waits_loses_its_key_and_continues_later,
            another_key_reveals_no_name_of_a_locked_backup,
            a_folder_is_written_only_with_permission, a_download_is_finished_behind_the_lock,
            the_camera_assistants_sheet_prints_on_one_page,
            every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen
        ], user, Film(pathlib.Path(top)), short=[a_backup_reaches_its_verdict_without_reading_keys,
                                                 a_folder_is_written_only_with_permission,
                                                 the_camera_assistants_sheet_prints_on_one_page])


if __name__ == "__main__":
    sys.exit(main())
