#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The window makes proxy clips after a card's verdict, which they never change. Prints TAP.

usage: test_web_proxies.py [CASE...]     as root, with SAFELIGHT and SL_SOURCE
"""
from __future__ import annotations

import json
import pathlib
import shutil
import subprocess
import sys

from laptop import Laptop, Skip, run_cases, until
from window import Window, axe_finds_nothing_on_any_screen
from window import every_screen_fits_and_speaks_every_language

GO = ".waiting [type=submit]"
FORMAT = "Format A001 in the camera"
IN_SANDBOX = "/usr/src"  # FFmpeg's sandbox sees all of /usr
WAITING_FFMPEG = f"""#!/bin/sh
case "$*" in *libx264*) while [ -e {IN_SANDBOX}/wait ]; do sleep 0.2; done ;; esac
exec {IN_SANDBOX}/ffmpeg "$@"
"""


def prepare(laptop: Laptop, passphrase: str = "") -> pathlib.Path:
    """A kit, and a card with a real clip and a broken one. Encoding waits for as long as the
    returned file exists."""
    if not shutil.which("ffmpeg") or not shutil.which("bwrap") or subprocess.call(
            ["bwrap", "--unshare-all", "--ro-bind", "/", "/", "true"], stderr=subprocess.DEVNULL):
        raise Skip("no ffmpeg, or no sandbox for it")
    laptop.found()
    laptop.kit(passphrase)
    subprocess.run(["ffmpeg", "-v", "error", "-f", "lavfi", "-i", "testsrc=s=320x180:r=25:d=1",
                    "-f", "lavfi", "-i", "sine=d=1", "-timecode", "10:00:00:00", "-c:v", "mpeg4",
                    laptop.card("CARD", "A001").with_name("A001C002_260120DB.MP4")], check=True)
    laptop.mount("-t", "tmpfs", "none", IN_SANDBOX)
    shutil.copy("/usr/bin/ffmpeg", IN_SANDBOX)
    script, wait = pathlib.Path(IN_SANDBOX, "script"), pathlib.Path(IN_SANDBOX, "wait")
    script.write_text(WAITING_FFMPEG, "ascii")
    script.chmod(0o755)
    wait.touch()
    laptop.mount("--bind", str(script), "/usr/bin/ffmpeg")
    laptop.plug("CARD")
    return wait


def back_up_with_proxies(window: Window) -> None:
    """They are off at first, because this film has sent nothing abroad."""
    window.click(".proxy-choice input:not(:checked)")
    window.click(GO)


def verdict(window: Window) -> tuple[object, ...]:
    window.reads("A001", ".verdict.safe h2")
    window.details()
    return window.filled(), *map(window.text, (".verdict", ".report-line", "#keeper-results"))


def verdict_while_in_use(window: Window) -> tuple[object, ...]:
    window.at("making-proxies")
    window.shows("A001. Leave the card and the disks plugged in", "#cards-in-use")
    assert FORMAT not in window.text() and window.count("[data-does^=send-]") == 0
    return verdict(window)


def check_stored_proxy(laptop: Laptop) -> None:
    rolls = sorted(one["path"] for one in laptop.say("maker", "ls")["entries"][1:])
    assert rolls == ["camera/A001", "camera/A001-proxies"], rolls
    laptop.say("maker", "restore", "A001-proxies", "back")
    [proxy] = laptop.top.glob("back/**/A001C002_260120DB.*")
    video, sound, *_ = json.loads(subprocess.check_output(
        ["ffprobe", "-v", "error", "-count_frames", "-show_streams", "-of", "json",
         proxy]))["streams"]
    assert (video["nb_read_frames"], video["tags"]["timecode"], sound["codec_type"]) == \
        ("25", "10:00:00:00", "audio")


def proxies_are_stopped_and_continued(laptop: Laptop) -> None:
    """The card is stored once, and the broken clip is named."""
    wait = prepare(laptop)
    window = Window(laptop)
    window.reads("for about 1 minute", ".proxy-choice")
    window.look("proxy-choice")
    back_up_with_proxies(window)
    window.click("confirm")
    first = verdict_while_in_use(window)
    window.look("making-proxies")
    window.click("stop")
    window.reads("A001C002", ".proxy-results")
    assert verdict(window) == first and FORMAT in window.text()
    window.look("proxies-stopped")
    wait.unlink()
    window.click("resume-proxies")
    until(lambda: "Proxy clips made: 1" in window.details(), window.text)
    named = window.text(".proxy-results")
    assert "A001C001" in named and "A001C002" not in named, named
    window.look("proxies-made")
    check_stored_proxy(laptop)
    number = window.text(".proxy-results small bdi")
    window.click("send-abroad")
    window.has(f"#roll-{number} input")


def the_verdict_survives_a_lock_a_new_window_and_a_pulled_card(laptop: Laptop) -> None:
    """The window locks by itself, because proxy clips can take all night."""
    wait = prepare(laptop, "lantern oboe quiver")
    window = Window(laptop, "--alone", "10")
    window.run("window.present = true; setInterval(() => world.touched = present, 100)")
    window.open_film("lantern oboe quiver")
    back_up_with_proxies(window)
    first = verdict_while_in_use(window)
    window.run("present = false")
    window.has("#at-locked #at-making-proxies")
    window.run("present = true")
    window = Window(laptop)
    window.open_film("lantern oboe quiver")
    assert verdict_while_in_use(window) == first
    laptop.pull("CARD")
    window.click("stop")
    window.reads("Put the card in again", "#tasks")
    assert verdict(window) == first
    wait.unlink()
    laptop.plug("CARD")
    window.click(GO)
    until(lambda: "Proxy clips made: 1" in window.details(), window.text)
    check_stored_proxy(laptop)


def the_verdict_survives_a_lost_result(laptop: Laptop) -> None:
    """A command that crashes leaves an empty result."""
    prepare(laptop)
    window = Window(laptop)
    back_up_with_proxies(window)
    first = verdict_while_in_use(window)
    window.run("""{ const { post } = host; host.post = async (route, ...rest) =>
        route === "/answer" && rest[0].run === world.runs[0].run
            ? { status: 200, text: "" } : post(route, ...rest); } 0""")
    window.click("stop")
    window.has("[data-does=resume-proxies]")
    assert verdict(window) == first


def other_cards_go_on_and_a_no_is_remembered(laptop: Laptop) -> None:
    """No disk is sent away while any card is in use."""
    wait = prepare(laptop)
    window = Window(laptop)
    back_up_with_proxies(window)
    verdict_while_in_use(window)
    window.click("next-card")
    for name in ("B001", "C001"):
        laptop.card(name, name)
        laptop.plug(name)
    until(lambda: window.text().count("for about") == 2, window.text)
    window.click(".proxy-choice input")
    window.gone(".proxy-choice :checked")
    window.click(GO)
    window.reads("B001", ".verdict.safe h2")
    window.reads("A001", "#cards-in-use")
    window.reads("Wait for the proxy clips", "#tasks")
    assert window.count(".proxy-results, .proxy-choice :checked") == 0
    window.look("proxies-of-another-card")
    wait.unlink()
    window.gone("#cards-in-use")
    assert "Without a proxy clip: 1" in window.details()


def without_ffmpeg_the_card_is_backed_up(laptop: Laptop) -> None:
    """The screen says what to install. A stick without footage gets no offer."""
    prepare(laptop)
    laptop.mount("--bind", "/dev/null", "/usr/bin/ffmpeg")
    laptop.mount("--bind", "/dev/null", "/usr/bin/ffprobe")
    window = Window(laptop)
    window.reads("Install FFmpeg", ".proxy-choice")
    window.look("no-ffmpeg")
    window.click(GO)
    verdict(window)
    window.click("next-card")
    pathlib.Path(laptop.plug("NOTES"), "notes.txt").write_text("day 1", "ascii")
    window.has("[data-does=card-NOTES]")
    window.click("#at-card summary")
    window.click("card-NOTES")
    window.has(GO)
    assert window.count(".proxy-choice") == 0
    (videos := laptop.top / "MIXED/Videos").mkdir(parents=True)
    (videos / "holiday.mp4").write_text("a clip", "ascii")
    laptop.plug("MIXED")
    window.reads("Is this a card?")
    assert window.count(".proxy-choice") == 0
    window.click("card-MIXED")
    window.has(".proxy-choice")


if __name__ == "__main__":
    RULES = [every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen]
    sys.exit(run_cases("window", [
        proxies_are_stopped_and_continued,
        the_verdict_survives_a_lock_a_new_window_and_a_pulled_card,
        the_verdict_survives_a_lost_result, other_cards_go_on_and_a_no_is_remembered,
        without_ffmpeg_the_card_is_backed_up, *RULES
    ], short=[proxies_are_stopped_and_continued, *RULES]))
