#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
""""Test this computer" in Chromium, with good and bad disks and cards. Prints TAP.

usage: test_app_computer.py [CASE...]     SAFELIGHT is the program, SL_SOURCE the repository
"""
import contextlib
import os
import pathlib
import re
import subprocess
import sys
import tempfile

if "SL_OWN_MOUNTS" not in os.environ and subprocess.run(["unshare", "-m", "true"]).returncode == 0:
    os.execvpe("unshare", ["unshare", "-m", sys.executable, "-B", *sys.argv],
               {**os.environ, "SL_OWN_MOUNTS": "1"})

import app
from app_screens import AppUser, run_cases
from backup_screens import unplugged
from computer_screens import advice, begin_test, finish_test, report
from laptop import SAFELIGHT, Skip, until
from window import axe_finds_nothing_on_any_screen, every_screen_fits_and_speaks_every_language

# Stands in for Windows, where a browser starts a process for each file that it closes.
SLOW_CLOSES = """Blob = new Proxy(Blob, {construct: (Real, [parts, how]) => new Real(
    /javascript/.test(how?.type) ? [`{ const {close} = WritableStream.prototype;
        WritableStream.prototype.close = async function () {
            await new Promise((done) => setTimeout(done, 1100)); return close.call(this); }; }`,
        ...parts] : parts, how)});"""
# On a fast computer, a screen of progress would end before the test has seen it.
HOLD_PROGRESS = """{ const start = startCommand;
    window.heldScreens = new Set(["test-proxy", "test-store", "test-restore"]);
    startCommand = (...given) => {
        const command = start(...given);
        return { ...command, done: command.done.then(async (end) => {
            while (heldScreens.has(part("screen").dataset.name))
                await pause(50);
            return end;
        }) };
    }; }"""


def pass_progress(user, screen, heading):
    user.reads(heading, f"#at-{screen} h1")
    user.run(f"heldScreens.delete('{screen}')")


def everything_in(folder):
    return {path.relative_to(folder):
            path.is_file() and (path.read_bytes(), path.stat().st_mtime_ns)
            for path in folder.rglob("*")}


def spare_disk(top, name):
    (top / name / "Mina").mkdir(parents=True)
    (top / name / "Mina/notes.txt").write_text("her own")
    return top / name


def card_with_clip(top, name, *encoder):
    clip = top / name / "DCIM/100MEDIA/SECRET01.MOV"
    clip.parent.mkdir(parents=True)
    subprocess.run(["ffmpeg", "-v", "error", "-f", "lavfi", "-i", "testsrc2=320x180:r=25:d=1",
                    *encoder, clip], check=True)
    return top / name


@contextlib.contextmanager
def mounted(folder, options):
    if "SL_OWN_MOUNTS" not in os.environ:
        raise Skip("this machine lets nobody mount a folder for a test")
    folder.mkdir()
    subprocess.run(["mount", "-t", "tmpfs", "-o", options, "none", folder], check=True)
    try:
        yield folder
    finally:
        subprocess.run(["umount", "-l", folder], check=True)


def a_good_disk_needs_no_change_and_keeps_only_its_own_files(user, top):
    disk = spare_disk(top, "Spare")
    card = card_with_clip(top, "Rushes", "-c:v", "libx264", "-pix_fmt", "yuv420p")
    before = everything_in(disk), everything_in(card)
    user.again()
    user.set_online(True)
    user.click("test-computer")
    user.at("offline")
    user.set_online(False)
    user.at("test-disk")
    user.look("test-disk")
    user.drop([disk])
    user.at("test-card")
    user.look("test-card")
    user.run(HOLD_PROGRESS)
    user.list_folder(card)
    pass_progress(user, "test-proxy", "Trying the card")
    pass_progress(user, "test-store", "Storing made-up data")
    user.at("test-pull")
    stored = sum(path.stat().st_size for path in disk.rglob("*") if path.is_file())
    assert 400e6 < stored < 500e6, stored
    (next(disk.glob("safelight-test-*")) / "._.data").touch()  # as a Mac does
    renamed = disk.rename(top / "Spare 1")
    user.at("test-return")
    user.choose_folders(card)
    user.reads("That is not the disk of this test")
    user.look("test-return")
    user.drop([renamed])
    pass_progress(user, "test-restore", "Restoring the same data")
    # A busy machine may well be called slow.
    assert advice(user) in ([], ["computer"]), report(user)
    user.look("test-result")
    for figure in ("store", "restore", "proxy", "backup", "proxies"):
        value = user.run(f"document.querySelector('[data-figure={figure}] b').innerText")
        assert any(sign.isdigit() for sign in value), (figure, value)
    assert "format" not in user.text() and not user.count(".verdict, .banner.green")
    user.reads("Your card was not backed up")
    said = report(user)
    assert "each closed file" in said and "._ files: 0" in said and "avc 320x180" in said, said
    assert "errors: none" in said, said
    assert not any(word in said for word in ("Spare", "Rushes", "SECRET", "Mina", top.name)), said
    assert (everything_in(renamed), everything_in(card)) == before
    user.click("done")
    user.at("start")
    assert user.run("engine.folders.size + world.disks.length") == 0


def slow_closes_blame_the_browser_and_an_unknown_codec_the_camera(user, top):
    user.again(SLOW_CLOSES)
    disk = spare_disk(top, "Scanned")
    begin_test(user, disk, card_with_clip(top, "Other", "-c:v", "mpeg2video"))
    assert finish_test(user, lambda: unplugged(disk)) == ["browser", "camera"], report(user)
    user.reads("Switch on proxy recording in the camera")
    user.complaints[:] = [one for one in user.complaints if "Unsupported video codec" not in one]
    user.look("test-advice")


def a_pause_is_not_counted_and_an_idle_user_keeps_the_test(user, top):
    user.again()
    disk = spare_disk(top, "Paused")
    begin_test(user, disk)
    until(lambda: list(disk.glob("*/.data/*/*/f/*/*")), user.text)
    user.set_online(True)
    user.has("#online")
    user.run("""{ const now = performance.now.bind(performance);
        performance.now = () => now() + 3600e3; guard.touched -= 590e3; }""")
    until(lambda: user.run("Date.now() - guard.touched < 60e3"))
    user.set_online(False)
    finish_test(user, lambda: unplugged(disk))
    assert float(re.search(r"store: ([\d.]+)", report(user))[1]) > 0.1, report(user)


def a_disk_that_alters_one_byte_is_not_to_be_used(user, top):
    user.again()
    disk = spare_disk(top, "Liar")
    begin_test(user, disk)
    user.at("test-pull")
    with next(disk.glob("*/.data/test-2/*/f/*/*")).open("r+b") as shard:
        first = shard.read(9000)
        shard.seek(8999)
        shard.write(bytes([first[-1] ^ 1]))
    assert finish_test(user, lambda: unplugged(disk)) == ["disk"]
    user.reads("Do not use this disk")


def a_read_only_or_full_disk_gets_one_sentence(user, top):
    user.again()
    with mounted(top / "NTFS", "ro") as disk:
        user.click("test-computer")
        user.at("test-disk")
        user.drop([disk])
        user.reads("exFAT")
        user.look("test-read-only")
    user.again()
    with mounted(top / "Small", "size=20m") as disk:
        begin_test(user, disk)
        assert advice(user) == ["disk"]
        user.reads("This disk is full")
        assert "QuotaExceededError" in report(user) and not list(disk.iterdir())


def a_keeper_or_card_is_refused_and_a_closed_tab_is_tidied_up(user, top):
    keeper, other, disk = (spare_disk(top, name) for name in ("Red", "Blue", "Left"))
    subprocess.run([SAFELIGHT, "--home", top / "key", "init", "film", "--need=1", "--no-passphrase",
                    "--locker=camera", f"--keeper=red={keeper},device=1",
                    f"--keeper=blue={other},device=2"], check=True, capture_output=True)
    (top / "Blank/DCIM/100CANON").mkdir(parents=True)
    (disk / "safelight-test-12345678/.data").mkdir(parents=True)  # hers, because it has no mark
    before = everything_in(top)
    user.again()
    user.click("new-film")
    user.at("situation")
    user.click("test-computer")
    for folder, sentence in ((keeper, "holds a film or a key"), (top / "Blank", "is a card"),
                             (top / "key", "key holds a film or a key")):
        user.at("test-disk")
        user.drop([folder])
        user.reads(sentence)
    user.drop([disk])
    user.click("no-card")
    until(lambda: list(disk.glob("*/.data/*/*/f/*/*")), user.text)
    user.again()
    [left] = (mark.parent for mark in disk.glob("*/YOU-MAY-DELETE-THIS.txt"))
    (left / "hers.txt").write_text("put here later")
    begin_test(user, disk)
    until(lambda: list(disk.glob("*/.data/*/*/f/*/*")), user.text)
    user.click("stop")
    until(lambda: len(list(disk.glob("safelight-test-*"))) == 2, lambda: everything_in(disk).keys())
    (left / "hers.txt").unlink()
    left.rmdir()
    assert everything_in(top) == before


def main():
    if why := app.missing():
        print(f"1..0 # SKIP {why}")
        return 0
    short = [a_good_disk_needs_no_change_and_keeps_only_its_own_files]
    with tempfile.TemporaryDirectory(dir="/var/tmp") as top, AppUser() as user:
        return run_cases("app_computer", [
            a_keeper_or_card_is_refused_and_a_closed_tab_is_tidied_up,
            a_read_only_or_full_disk_gets_one_sentence, *short,
            slow_closes_blame_the_browser_and_an_unknown_codec_the_camera,
            a_pause_is_not_counted_and_an_idle_user_keeps_the_test,
            a_disk_that_alters_one_byte_is_not_to_be_used,
            every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen,
        ], user, pathlib.Path(top), short=short)


sys.exit(main())
