#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reading the journal of a long shoot: in the terminal, the app and the window. Prints TAP.

usage: test_long_journal.py [CASE...]     as root, with SAFELIGHT, SL_SOURCE and SL_ROLLS
"""
import os
import subprocess
import sys

from app_screens import AppUser
from laptop import run_cases
from raid_screens import at_step, fates, report_taken
from window import Window

BANNER = "#journal-progress"
# The size of the files that the latest command got as copies.
NOTE_COPIED_BYTES = """{ const post = Worker.prototype.postMessage;
    Worker.prototype.postMessage = function (message, moved) {
        if (message.type === "start")
            window.copiedBytes = Object.values(message.files)
                .reduce((sum, file) => sum + (file.length ?? 0), 0);
        return post.call(this, message, moved);
    }; }"""


def shoot(laptop, cards, packs=1):
    """Each card has the entries that earlier releases wrote for 64 GB, and the key has read none.
    Returns its phrase."""
    laptop.say("", "init", "film", "--need=1", "--locker=camera", "--no-passphrase",
               *(f"--keeper={name}={laptop.plug(name)},device={name}" for name in "abc"))
    laptop.copy_key("")
    laptop.say("", "kit", "camera", "--out=set.kit", "--new-no-passphrase")
    laptop.say("", "person", "words", "--way-back")
    words = laptop.say("", "person", "words")["words"]
    subprocess.run([os.environ["SL_ROLLS"], "set.kit", "0", str(cards), "240", str(packs), "old"],
                   cwd=laptop.top, check=True)
    laptop.pull("a")
    return " ".join(one["word"] for one in words)


def with_progress_bar(laptop, *arguments):
    return subprocess.run([*laptop.command, "--home", laptop.home, "--progress=bar", *arguments],
                          env=laptop.env, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, check=True).stdout.decode()


def the_bar_is_erased_before_the_output(laptop):
    shoot(laptop, 2)
    laptop.plug("a")
    *_, bar, erasure, listing = with_progress_bar(laptop, "ls", "camera").split("\r")
    assert bar.startswith("journal") and "100%" in bar and erasure.isspace() and "R" in listing
    assert "\rjournal" not in with_progress_bar(laptop, "ls", "camera")


def a_dry_run_finds_the_damage_that_the_revocation_would_find(laptop):
    """The cache would hide it until the key is revoked, too late to connect another disk."""
    shoot(laptop, 1)
    laptop.pull("b")
    damage = "no reachable keeper returns it"
    assert damage not in with_progress_bar(laptop, "seized", "--dry-run", "set")
    entries = sorted((laptop.top / "c").glob("*/s/*/*"), key=os.path.getmtime)
    entries[-100].write_bytes(bytes(65536))
    assert damage not in with_progress_bar(laptop, "ls", "camera")  # It reads the cache.
    assert damage in with_progress_bar(laptop, "seized", "--dry-run", "set")


def the_app_shows_the_reading_after_a_raid(laptop):
    """The first attempt ends at the lock."""
    phrase = shoot(laptop, 9, packs=16)
    with AppUser() as page:
        for language in "en", "fa":
            page.again()
            page.speak(language)
            page.click("raided")
            page.click("phrase")
            page.choose_folders(laptop.top / "c")
            page.click("continue")
            page.answer("phrase", phrase=phrase)
            page.has(BANNER)
            if language == "en":
                page.run("guard.touched -= 601000")
                page.at("locked")
                page.gone(BANNER)
                assert page.count("#work-stopped") == 0  # Nothing was being changed.
        at_step(page, "taken")
        page.gone(BANNER)
        assert fates(page)["here"]
        page.run(NOTE_COPIED_BYTES)
        page.click("save-film")
        page.at("save")
        assert 0 < page.run("copiedBytes") < 4_000_000  # The cached entries take about 9 MB.


def the_next_screen_continues_the_reading(laptop):
    shoot(laptop, 9)
    with AppUser() as page:
        page.open_film(laptop.home, [laptop.top / "c"])
        page.wait("world.journalProgress?.done_bytes > 1e7")
        before = page.run("world.journalProgress")
        page.place("keepers")
        page.wait(f"world.journalProgress?.all_bytes <= {before['all_bytes']} - 1e7")


def the_lock_says_that_it_stopped_a_revocation(laptop):
    shoot(laptop, 3)
    with AppUser() as page:
        page.open_film(laptop.home, [laptop.top / "c"])
        page.click("lost-or-taken")
        page.click("seized")
        page.click("holder-" + laptop.say("", "kit", "list")["kits"][0]["key"])
        page.click("yes")
        page.wait("!!world.journalProgress")
        page.click("lock")
        page.has("#at-locked #work-stopped")
        assert not laptop.say("", "kit", "list")["kits"][0]["revoked"]


def the_window_shows_the_reading_for_a_revocation(laptop):
    shoot(laptop, 20)
    window = Window(laptop)
    window.click("raided")
    window.click("what-was-taken")
    report_taken(window, "a", "set")
    window.click("yes")
    window.has(BANNER)
    at_step(window, "disks")
    window.gone(BANNER)
    assert laptop.say("", "kit", "list")["kits"][0]["revoked"]


if __name__ == "__main__":
    short = [the_bar_is_erased_before_the_output,
             a_dry_run_finds_the_damage_that_the_revocation_would_find]
    sys.exit(run_cases("long_journal", [
        *short, the_app_shows_the_reading_after_a_raid, the_next_screen_continues_the_reading,
        the_lock_says_that_it_stopped_a_revocation, the_window_shows_the_reading_for_a_revocation,
    ], short))
