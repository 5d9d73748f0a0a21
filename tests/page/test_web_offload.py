#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The window of `safelight web` on set, in a real Chromium. Prints TAP.

usage: test_web_offload.py [CASE...]     as root, with SAFELIGHT and SL_SOURCE
"""
from __future__ import annotations

import os
import re
import signal
import socket
import subprocess
import sys

from backup_screens import answer_step
from laptop import NTFS, PATIENCE, Laptop, run_cases, until
from window import Window, axe_finds_nothing_on_any_screen
from window_evening import an_evening_survives_a_closed_window
from window import every_screen_fits_and_speaks_every_language

GO = ".waiting [type=submit]"


def two_cards_with_one_click_each(laptop: Laptop) -> None:
    """The passphrase once. A verdict is not about the card that is put in next."""
    laptop.found()
    laptop.kit("lantern oboe quiver")
    clips = [laptop.card("CARD", "A001"), laptop.card("CARD1", "B001")]
    window = Window(laptop)
    window.click("open-film")
    window.answer("passphrase", passphrase="lantern oboe")
    window.reads("That passphrase is wrong.")
    window.look("passphrase")
    window.answer("passphrase", passphrase="lantern oboe quiver")
    window.reads("Put a card into the reader", ".order")
    window.look("no-card")
    laptop.plug("CARD")
    laptop.plug("CARD1")
    window.has(GO, 2)
    window.look("two-cards")
    window.watch()
    window.click(GO)
    window.reads("A001", ".verdict.safe h2")
    assert not any("B001" in heading for heading in window.seen())
    window.shows("Other cards waiting: 1", ".page-head")
    window.look("safe")
    window.click(GO)
    window.reads("A001, B001", ".verdict.safe h2")
    for clip, roll in zip(clips, laptop.say("maker", "ls")["entries"][1:]):
        assert re.search(f"{roll['path'][-4:]}: safe to format.*\\s{roll['number']}",
                         window.details())
        laptop.say("maker", "restore", roll["path"], roll["number"])
        back = next(laptop.top.glob(f"{roll['number']}/**/{clip.name}"))
        assert back.read_bytes() == clip.read_bytes()
    laptop.pull("CARD")
    laptop.pull("CARD1")
    until(lambda: window.run("world.runs.every((one) => one.pulled)"))
    assert window.details().count(": safe to format, if 5 disks") == 2
    window.click("next-card")
    window.reads("Put a card into the reader")
    laptop.card("CARD", "A002")
    laptop.plug("CARD")
    window.reads("Clips: 2")
    window.reads("Anything shot since then is not")  # the list of cards may come a moment before
    assert window.count(".safe") == 0 and "safe to format" not in window.text()
    assert "A001" not in window.text()  # P1
    assert window.text().count("Only if it is confirmed") == 2
    window.look("next-card")
    assert all(one.startswith(("http://127.0.0.1:", "data:")) for one in window.requests)
    window.close()
    assert window.verb.wait(PATIENCE) == 0
    assert sorted(os.listdir(laptop.place)) == ["serves", "turn"]


def trash_and_placeholders_are_named_before_the_click(laptop: Laptop) -> None:
    """SAFE-33"""
    laptop.found()
    laptop.kit()
    clip = laptop.card("CARD", "A001")
    for name in (".trashed-1767225600-VID_7.mp4", ".Mina's.MOV.icloud"):
        clip.with_name(name).write_bytes(b"some bytes")
    laptop.plug("CARD")
    window = Window(laptop)
    window.reads("VID_7.mp4", ".card-notices")
    assert "Mina's.MOV" in window.text(".card-notices") and window.run("world.runs.length") == 0
    window.look("card-notices")
    window.click(GO)
    window.reads("Some files are only placeholders", ".verdict")
    assert "Mina's.MOV" in window.text("#reasons")
    assert "VID_7" not in window.run("document.querySelector('main').textContent")  # P1
    window.look("placeholders")


def an_empty_clip_is_red_until_it_is_not_needed(laptop: Laptop) -> None:
    """SAFE-36"""
    laptop.found()
    laptop.kit()
    laptop.card("CARD", "A001").with_name("A001C002_260120DB.MP4").touch()
    laptop.plug("CARD")
    window = Window(laptop)
    window.reads("A001C002", ".card-notices")
    window.look("card-lost-clip")
    window.click(GO)
    window.reads("A take may be lost", ".verdict.red")
    window.look("lost-clip")
    window.click("again")
    window.click("not-needed")
    window.click(GO)
    window.reads("clips are not needed", ".verdict.safe")


def an_old_kit_stops_until_the_crew_insists(laptop: Laptop) -> None:
    """NOTICE-4"""
    laptop.found()
    laptop.kit()
    laptop.say("maker", "locker", "new", "--instead-of", "camera")
    laptop.card("CARD", "A001")
    laptop.plug("CARD")
    window = Window(laptop)
    window.has("#banner[data-notice=stolen]")
    window.click(GO)
    window.reads("Nothing was copied", ".verdict.red")
    window.look("old-kit-stopped")
    window.click("anyway")
    window.reads("A001", ".verdict.safe h2")
    window.reads("may be stolen", "#remarks")


def a_counterfeit_disk_is_named(laptop: Laptop) -> None:
    """SAFE-34. The earlier card is no longer safe."""
    laptop.found(need=4)
    laptop.kit()
    laptop.card("CARD", "A001")
    laptop.card("CARD1", "B001", 17_000_000)
    laptop.plug("CARD")
    library = str(laptop.top / "bin/counterfeit.so")
    subprocess.run(["cc", "-D_GNU_SOURCE", "-shared", "-fPIC", "-o", library,
                    os.environ["SL_SOURCE"] + "/tests/story/counterfeit_disk.c"], check=True)
    laptop.env.update(LD_PRELOAD=library, COUNTERFEIT="/Oslo/")
    window = Window(laptop)
    window.click(GO)
    window.reads("A001", ".verdict.safe h2")
    laptop.plug("CARD1")
    window.click(GO)
    window.reads("A disk is counterfeit", ".verdict")
    assert "safe to format" not in window.text().lower(), window.text()
    assert "Oslo" in window.text("#reasons")
    window.look("counterfeit")


def red_with_two_keepers_away(laptop: Laptop) -> None:
    """Never green, until they are back."""
    laptop.found()
    laptop.kit()
    laptop.card("CARD", "A001")
    laptop.plug("CARD")
    for city in ("Berlin", "Lisbon"):
        (laptop.top / city).rename(laptop.top / f"{city}-away")
    window = Window(laptop)
    window.watch()
    window.click(GO)
    window.reads("Not connected or unreachable: Berlin, Lisbon.")
    assert "Verified keepers: 3. A safe card needs 4." in window.details()
    seen = window.seen()
    assert "Do not format A001" in seen
    assert "green" not in seen and not any("afe to format" in one for one in seen), seen
    window.look("not-yet")
    for city in ("Berlin", "Lisbon"):
        (laptop.top / f"{city}-away").rename(laptop.top / city)
    window.click("send")
    until(lambda: window.run("world.runs.length === 2 && currentSession().answers.size === 2"))
    until(lambda: window.count("[data-does=send]") == 0)
    assert "green" not in window.seen()
    window.click("again")
    window.reads("A001", ".verdict.safe h2")


def a_disk_that_was_elsewhere_is_updated(laptop: Laptop) -> None:
    """SHOOT-2, SHOOT-4, SHOOT-6. Swapping takes 2k + 1 disks."""
    laptop.found(need=2)
    laptop.kit()
    laptop.card("CARD", "A001")
    laptop.plug("CARD")
    away = (laptop.top / "Oslo").rename(laptop.top / "away")
    window = Window(laptop)
    window.reads("Oslo\nElsewhere", "#backup-keepers")
    window.click(GO)
    window.reads("A001", ".verdict.safe h2")
    window.reads("Bring Oslo back", "[data-task=trip]")
    assert window.count(".pill.warn, [data-does=send]") == 0, window.text()
    away.rename(laptop.top / "Oslo")
    window.place("backup")
    window.reads("Up to date: Oslo", "[data-task=updated]")
    window.gone("[data-task=behind]")
    window.look("disk-updated")


def green_only_where_this_run_said_safe(laptop: Laptop) -> None:
    """Answers that no test can have a machine give: each has its own sentence."""
    laptop.found()
    laptop.kit()
    laptop.card("CARD", "A001")
    laptop.plug("CARD")
    window = Window(laptop)
    window.click(GO)
    assert "A001: safe to format, if 5 disks are what you said" in window.details()
    assert window.filled() == {"amber"} and window.count("[data-task=format]") == 0
    assert "Some keepers seem to be on one disk" in window.text("#remarks")
    assert "production team" not in window.text()
    window.click("confirm")
    window.shows("Format A001 in the camera", "#tasks b")
    assert window.filled() == {"amber"} and "on 5 different disks" in window.text(".verdict")
    assert re.search("what you said.*disks confirmed", window.details())
    window.click("unconfirm")
    window.shows("Leave the tape on", ".verdict")
    window.run("window.real = [...currentSession().answers][0]")

    def answered(fields: str) -> str:
        window.run(f"currentSession().answers.set(real[0], {{ ...real[1], {fields} }}); poll()")
        window.run("document.querySelector('#reasons details')?.setAttribute('open', '')")
        return window.text()
    assert "Safe to format: A001\n" in answered("said_disks: 0")
    assert window.filled() == {"green"}
    window.look("safe-alone")
    for fields in ("safe: false", "safe: 'true'", "exit: 7", "dry_run: true", "verb: 'check'",
                   "reason_kinds: ['new']"):
        assert "afe to format" not in answered(fields) and window.count(".safe") == 0, fields
    for kind, words in {"card-read": "Do not let the camera repair the card",
                        "disk-full": "is full",
                        "card-changed": "The card was changed or removed",
                        "memory": "from the laptop's memory",
                        "cannot-prove": "verified on another computer",
                        "revoked": "You need a new kit", "new": "as it was said"}.items():
        assert words in answered(f"safe: false, exit: 7, reason_kinds: ['{kind}'], "
                                 "reason_messages: [{ text: 'as it was said' }]"), kind
    assert "a new one" in answered("safe: false, exit: 7, reason_kinds: ['waits', 'new'], "
                                   "reason_messages: [{ text: 'waits' }, { text: 'a new one' }]")
    window.look("other-reason")
    window.run("""const [ended] = world.runs, at = JSON.parse(ended.progress), all_bytes = 64e9;
        const keepers = at.keepers.map((to, i) => ({ ...to, all_bytes, done_bytes: i * 7e9 }));
        const warnings = [{ kind: "card-slow", values: { speed: 35 }, text: "slow" },
            { kind: "keeper-disk-slow", values: { keeper: "Berlin", speed: 28 }, text: "slow" }];
        const asLine = (message) => JSON.stringify(message);
        const runs = [{ ...ended, run: 99, ended: false, warnings: warnings.map(asLine),
            verdict: undefined,
            progress: JSON.stringify({ ...at, task: "offload", all_bytes, done_bytes: 32e9,
                read_bytes: 32e9, left_s: 540, keepers }) }];
        Object.defineProperty(world, "runs", { get: () => runs, set() {} }); poll()""")
    window.reads("9 minutes", ".copy-flow")
    assert "50%" in window.text(".copy-flow") and not window.filled()
    window.shows("The card or its reader is slow", "[data-kind=card-slow]")
    window.look("half-copied")
    window.run("""world.runs[0].progress = JSON.stringify({ task: "offload", done_bytes: 5,
        all_bytes: 6, roll: world.runs[0].name + "-proxies" }); poll()""")
    window.reads("proxy clips are copied first", "#at-copying")
    assert "%" not in window.text("#at-copying")
    check_estimate_follows_the_last_card(window)


def check_estimate_follows_the_last_card(window: Window) -> None:
    """No read-back was measured yet."""
    def show(step: str, progress: str = "{}") -> None:
        window.run(f"""Object.assign(world.runs[0], {{ errand: "guided-offload", warnings: [],
            step_answered: true, progress: JSON.stringify({progress}),
            steps: [{{ step: "{step}", card: true, keepers: ["a", "b", "c"], need: 2, files: 9,
                clips: 9, bytes: 64e9, bytes_each: 32e9 }}] }}); poll()""")
    show("begin")
    window.reads("From 14 minutes to 45 minutes.", "#estimate")
    assert window.count(".red") == 0
    window.look("time-guessed")
    show("eject", "{ task: 'read-back', done_bytes: 0, all_bytes: 80e9, left_s: 870 }")
    window.reads("15 minutes", "#at-reading-back")
    show("begin")
    window.reads("About 29 minutes.", "#estimate")


def the_last_click_is_in_view(laptop: Laptop) -> None:
    """Three cards on small screens: green, red, a retry, and a swap on one mount point."""
    laptop.found()
    laptop.kit()
    for name, reel in (("ONE", "A001"), ("TWO", "A002"), ("THREE", "A003"), ("FOUR", "A004")):
        laptop.card(name, reel)
    for name in ("ONE", "TWO", "THREE"):
        laptop.plug(name)
    window = Window(laptop)
    window.size(1366, 768)
    # All keepers here are on one disk, so no real verdict is unconditional.
    window.run("currentSession().answers.set = (run, answer) => "
               "Map.prototype.set.call(currentSession().answers, run, {...answer, said_disks: 0})")

    def bring(roll: str) -> None:
        window.click(f"#cards form:has([value={roll}]) [type=submit]")

    def move_keepers(old: str, new: str) -> None:
        for city in ("Berlin", "Lisbon"):
            (laptop.top / (city + old)).rename(laptop.top / (city + new))
    bring("A001")
    window.shows("A001", ".verdict.safe h2")
    assert window.filled() == {"green"}
    move_keepers("", "-away")
    bring("A002")
    window.shows("Do not format A002", ".verdict")
    window.shows("Not connected or unreachable: Berlin, Lisbon.", ".verdict")
    assert not window.filled()
    window.size(800, 480)
    window.speak("fa")
    bring("A003")
    window.shows("A003", ".verdict.red h2")
    move_keepers("-away", "")
    window.size(390, 600)
    window.click("show-A002")
    window.click("again")
    window.shows("A002", ".verdict .group")
    window.shows("A003", ".verdict.red h2")
    assert not window.filled()
    window.speak("en")
    laptop.plug("THREE", "FOUR")  # the server never sees this folder without a card
    bring("A004")
    window.shows("A004", ".verdict .group")
    window.shows("Do not format A003", ".verdict.red h2")
    assert not window.filled()
    window.look("several-cards")
    second = Window(laptop)
    second.size(1366, 768)
    second.shows("A004", ".verdict .group")
    second.shows("Do not format A003", ".verdict.red h2")


def a_disk_that_stores_nothing_is_not_out_of_reach(laptop: Laptop) -> None:
    """It is read-only; and then another one is plugged in but not mounted."""
    disks = [laptop.plug(name) for name in ("RED", "BLUE")]
    laptop.found("maker", "--keeper", f"red={disks[0]},device=1",
                 "--keeper", f"blue={disks[1]},device=2")
    laptop.kit()
    laptop.card("CARD", "A001")
    laptop.plug("CARD")
    for disk in disks:
        subprocess.run(["mount", "-o", "remount,bind,ro", disk], check=True)
    window = Window(laptop)
    window.click(GO)
    window.reads("Cannot store footage: red, blue.", ".verdict")
    assert "repair" in window.text("#tasks").lower() and "reach" not in window.text("#top")
    assert "Read-only file system" in window.run("part('top').textContent")
    window.look("read-only")
    for name in ("RED", "BLUE"):
        laptop.pull(name)
    laptop.attach("RED", *NTFS)
    window.reads("is plugged in, but not mounted. It is NTFS")
    window.click("again")
    window.reads("Cannot be opened: red, blue.", ".verdict")
    assert "chkdsk" in window.text("#top") and "reach" not in window.text(".verdict")


def a_key_in_memory_is_copied_first(laptop: Laptop) -> None:
    """As on a live system, whose spool is in memory too."""
    laptop.mount("-t", "tmpfs", "none", str(laptop.person))
    laptop.found("", only_key=True)
    (laptop.top / "Oslo").rename(laptop.top / "away")
    (laptop.top / "Lyon").rename(laptop.top / "late")  # With four disks, nothing would wait.
    laptop.card("EARLIER", "A000")
    laptop.start("offload", "EARLIER", "--to=camera", "--roll=A000").communicate()
    (laptop.top / "late").rename(laptop.top / "Lyon")
    laptop.card("CARD", "A001")
    laptop.plug("CARD")
    laptop.plug("STICK")
    window = Window(laptop)
    window.reads("Send the waiting data first", ".warning-notes")
    window.click(GO)
    window.reads("The only key is in memory", ".verdict")
    assert window.text(".verdict h2") == "Do not format A001"
    window.click("copy-key")
    window.click("disk-STICK")
    choose_passphrase(window, "film-passphrase")
    window.reads("A001", ".verdict.safe h2")
    assert (laptop.top / "STICK/safelight").is_dir()


def a_keeper_sleeps(laptop: Laptop) -> None:
    """Red, until it wakes."""
    with socket.create_server(("127.0.0.1", 0)) as free:
        address = f"127.0.0.1:{free.getsockname()[1]}"
    keeper = laptop.start("keep", "--root", "far", "--listen", address)
    assert keeper.stderr is not None and "keeper server running" in keeper.stderr.readline()
    invite = laptop.start("--quiet", "keep", "invite", "--root", "far", "--address", address)
    (laptop.top / "far.access").write_text(invite.communicate()[0])
    laptop.found("maker", "--keeper", "Tromso=@far.access,device=far")
    laptop.kit()
    laptop.card("CARD", "A001", 3_000_000)
    laptop.plug("CARD")
    (laptop.top / "Oslo").rename(laptop.top / "away")  # so that the one who sleeps is needed
    window = Window(laptop)
    window.has(GO)
    keeper.send_signal(signal.SIGSTOP)
    window.watch()
    window.click(GO)
    until(lambda: "may be in sleep mode" in window.text() or window.count("[data-does=again]"))
    window.look("asleep")
    assert "green" not in window.seen()
    keeper.send_signal(signal.SIGCONT)
    window.has(".safe, [data-does=again]")
    if window.count(".safe") == 0:  # it was given up meanwhile
        window.click("again")
    window.reads("A001", ".verdict.safe h2")


def the_window_is_closed_in_the_middle_of_a_card(laptop: Laptop) -> None:
    """The offload goes on, and two new windows find it."""
    laptop.found()
    laptop.kit("x")
    laptop.card("CARD", "A001")
    laptop.plug("CARD")
    first = Window(laptop, *laptop.gate())
    first.has(GO)
    (laptop.top / "shut").touch()
    first.click(GO)
    first.reads("Do not format this card yet.")
    first.reads("It may be in sleep mode.")
    first.close()
    until(lambda: not list(laptop.place.glob("window-*")))
    windows = [Window(laptop), Window(laptop, *laptop.gate())]
    for window in windows:
        until(lambda: re.search("Do not format A001|Backing up A001", window.text()), window.text)
    (laptop.top / "shut").unlink()
    windows[1].reads("Another window is open.")
    assert windows[1].count(GO) == 0
    for window in windows:
        until(lambda: re.search("A001: safe to format, if|if confirmed: A001", window.text()))
        window.close()
    assert first.verb.wait(PATIENCE) == 0


def the_screen_stays_on_during_a_backup(laptop: Laptop) -> None:
    """Also after the browser has dropped the wake lock, but not after the verdict."""
    laptop.found()
    laptop.kit("x")
    laptop.card("CARD", "A001")
    laptop.plug("CARD")
    window = Window(laptop, *laptop.gate())
    window.has(GO)
    window.run("""{ window.locks = [];
        const request = navigator.wakeLock.request.bind(navigator.wakeLock);
        navigator.wakeLock.request = (kind) =>
            request(kind).then((lock) => (locks.push(lock), lock)); }""")
    (laptop.top / "shut").touch()
    window.click(GO)
    until(lambda: window.run("locks.length === 1 && !locks[0].released"))
    window.run("locks[0].release()")
    until(lambda: window.run("locks.length === 2 && !locks[1].released"))
    (laptop.top / "shut").unlink()
    window.reads("A001", ".verdict.safe h2")
    until(lambda: window.run("locks.every((lock) => lock.released)"))


def a_card_is_stopped_and_pulled(laptop: Laptop) -> None:
    """And the laptop is left alone, and the program ends beneath its window."""
    laptop.found()
    laptop.kit("x")
    laptop.card("CARD", "A001")
    laptop.plug("CARD")
    window = Window(laptop, *laptop.gate())
    window.has(GO)
    window.run("document.querySelector('.roll-name input').value = 'A/1'")
    window.click(GO)
    window.reads("Type a short name")
    window.run("document.querySelector('.roll-name input').value = 'A 1'")
    (laptop.top / "shut").touch()
    window.watch()
    window.click(GO)
    window.click("stop")
    until(lambda: window.run("world.runs[0].stopped"))
    (laptop.top / "shut").unlink()
    window.reads("You have stopped it.")
    (laptop.top / "shut").touch()
    window.click("again")
    window.has("[data-does=stop]")
    laptop.pull("CARD")
    (laptop.top / "shut").unlink()
    window.reads("The card was pulled out too early.")
    assert "green" not in window.seen() and window.text(".verdict h2") == "Do not format A-1"
    window.look("pulled")
    laptop.plug("CARD")
    window.click(GO)
    window.reads("A-1", ".verdict.safe h2")
    second = Window(laptop, *laptop.gate())
    window.run("setTimeout(() => location.reload())")
    until(lambda: "only once" in window.text() if settled(window) else False)
    window.at("used")
    window.verb.terminate()
    second.reads("Safelight has stopped running.")
    second.look("ended")


def settled(window: Window) -> bool:
    """Whether a page that was loaded anew is there."""
    try:
        return bool(window.run("typeof world === 'object' && world.ended"))
    except RuntimeError:
        return False


def a_laptop_that_is_left_alone_is_locked(laptop: Laptop) -> None:
    """Nothing of the card stays on the screen, and the passphrase is asked for again."""
    laptop.found()
    laptop.kit("lantern oboe quiver")
    laptop.card("CARD", "A001")
    laptop.plug("CARD")
    window = Window(laptop, "--alone", "10")
    window.run("window.hand = setInterval(() => world.touched = true, 100)")
    if until(lambda: window.count("#at-passphrase") + 2 * window.count("#at-locked")) == 2:
        window.click("on")
    window.answer("passphrase", passphrase="lantern oboe quiver")
    window.click(GO)
    window.reads("A001", ".verdict.safe h2")
    window.run("clearInterval(hand)")
    window.reads("Safelight is locked")
    assert "A001" not in window.run("document.title + part('screen').textContent")
    assert window.run("(({ key, unlocked, answers }) => !key && unlocked.size + answers.size === 0)"
                      "(currentSession())")
    window.look("alone")
    window.run("window.hand = setInterval(() => world.touched = true, 100)")
    window.click("on")
    window.has("#at-passphrase")
    assert "A001" not in window.text()
    window.answer("passphrase", passphrase="lantern oboe quiver")
    window.reads("A001", ".verdict.safe h2")


def a_guided_offload_survives_the_lock(laptop: Laptop) -> None:
    """The server on Windows always asks for one; tests/windows/test_window.py has every step."""
    laptop.found()
    laptop.kit("lantern oboe quiver")
    laptop.card("CARD", "A001")
    laptop.plug("CARD")
    window = Window(laptop, "--alone", "10")
    window.run("""Object.defineProperty(world, "guided", { get: () => true, set() {} });
        window.present = true; setInterval(() => world.touched = present, 100)""")
    if until(lambda: window.count("#at-passphrase") + 2 * window.count("#at-locked")) == 2:
        window.click("on")
    window.answer("passphrase", passphrase="lantern oboe quiver")
    window.click(GO)
    window.has("#at-step-pull-card")
    window.run("present = false")
    window.reads("Safelight is locked")
    window.has("#at-locked #at-step-pull-card")
    window.run("present = true")
    window.click("on")
    window.answer("passphrase", passphrase="lantern oboe quiver")
    window.at("step-pull-card")
    window.click("give-up")
    window.reads("The card was copied, but the copy is not proved.")
    assert not window.filled()


def a_window_that_is_opened_again_asks_what_is_on_the_next_card(laptop: Laptop) -> None:
    """Otherwise the card would silently go into the previous card's locker."""
    laptop.found("", "--locker", "sound")
    for roll in "A001", "A002":
        laptop.card(roll, roll)
    laptop.plug("READER", "A001")
    window = Window(laptop)
    window.run("""Object.defineProperty(world, "guided", { get: () => true, set() {} }); 0""")
    window.open_film("")
    window.click(GO)
    window.at("step-pull-card")
    laptop.pull("READER")
    answer_step(window, "pull-card", "another-card")
    window.at("step-next-card")
    window.close()
    laptop.plug("READER", "A002")
    window = Window(laptop)
    window.open_film("")
    window.place("backup")
    window.has("#at-step-next-card option[value=sound]")


def news_from_a_backup_waits_for_the_passphrase(laptop: Laptop) -> None:
    """It has the address of a keeper."""
    (laptop.top / "words").write_text(passphrase := "lantern oboe quiver")
    laptop.found("maker")
    laptop.home.parent.mkdir(parents=True, exist_ok=True)
    laptop.say("maker", "home", "abroad", "--out", laptop.home, "--new-passphrase-file=words")
    laptop.card("CARD", "A001")
    laptop.plug("CARD")
    window = Window(laptop)
    window.run("""Object.defineProperty(world, "guided", { get: () => true, set() {} }); 0""")
    window.open_film(passphrase)
    window.place("backup")
    window.reads("Paris", "#rest")
    (attic := laptop.top / "attic").mkdir()
    laptop.say("maker", "keeper", "add", f"attic={attic},device=attic")
    window.click(GO)
    window.reads(str(attic), "#news")
    window.click("lock")
    window.click("#at-locked [data-does=on]")
    window.at("passphrase")
    window.run("poll()")
    assert window.count("#news") == 0, window.text("#news")
    window.answer("passphrase", passphrase=passphrase)
    window.reads(str(attic), "#news")


def ntfs_disks_get_a_guided_offload(laptop: Laptop) -> None:
    """Also after an ordinary one, which began before they were plugged in."""
    laptop.say("maker", "init", "film", "--need=1", "--locker=camera", "--no-passphrase",
               *[f"--keeper={name}={laptop.plug_ntfs(name)},device={name}" for name in "ab"])
    laptop.copy_key()
    laptop.kit()
    laptop.card("CARD", "A001")
    laptop.plug("CARD")
    laptop.pull("a")
    laptop.pull("b")
    window = Window(laptop)
    window.click(GO)
    window.reads("Do not format A001", ".verdict")
    laptop.plug_ntfs("a")
    laptop.plug_ntfs("b")
    until(lambda: window.run("world.disks.length === 3"))
    window.click("again")
    window.click("#at-step-source [data-does=yes]")
    window.has("#at-step-pull-card")
    assert window.run("world.runs.filter((one) => one.name === 'A001').length") == 1


def names_from_a_card_are_text(laptop: Laptop) -> None:
    """Also where they are no UTF-8. A kit on a card is not taken; one that was clicked on is."""
    laptop.found()
    kit = laptop.kit().rename(laptop.top / "<b>.kit")
    laptop.card("CARD", "A001")
    (laptop.top / "CARD/stranger.kit").write_bytes(kit.read_bytes())
    laptop.plug("<img src=x onerror=alert(1)>\u202e" + os.fsdecode(b"\xff"), "CARD")
    window = Window(laptop)
    window.click("open-film")
    window.at("key")
    window.look("no-kit")
    window = Window(laptop, kit.name)
    window.click(GO)
    window.reads("A001", ".verdict.safe h2")
    assert "<img src=x onerror=alert(1)>\\u{202e}\ufffd" in window.text()
    assert ".kit" not in window.text() and window.count("main img") == 0  # P1
    assert "TrustedHTML" in window.run(
        "try { document.body.innerHTML = '<i>'; } catch (refused) { String(refused); }")


def of_two_kits_and_two_lockers_one_is_chosen(laptop: Laptop) -> None:
    """The other kit is none; and the card is one that no known camera wrote."""
    laptop.found("maker", "--locker", "sound")
    laptop.plug("STICK")
    laptop.say("maker", "kit", "camera", "sound", "--out", "STICK/b.kit", "--new-no-passphrase")
    laptop.home.mkdir(parents=True, mode=0o700)
    (laptop.home / "a.kit").write_text("Dear Mina")
    laptop.plug("ODD")
    (laptop.top / "ODD/take.raw").write_text("a take")
    window = Window(laptop)
    window.click("open-film")
    window.has("#at-which-key")
    window.look("which-key")
    window.click("key-0")
    window.reads("a.kit cannot be unlocked", "h1")
    window.look("trouble")
    for does in ("again", "key-1", "#cards summary", "card-ODD"):
        window.click(does)
    window.has("#cards select")
    window.look("lockers")
    window.run("document.querySelector('#cards select').value = 'sound'")
    window.write(".roll-name input", "S001")
    window.click(GO)
    window.reads("S001", ".verdict.safe h2")
    assert laptop.say("maker", "ls", "sound/S001")["entries"]


def a_revoked_key_is_told(laptop: Laptop) -> None:
    """To a laptop that can read so. A kit cannot: its roll is marked where the film is seen."""
    laptop.found()
    laptop.say("", "person", "new", "--name", "Mina", "--out", "mina.card", "--no-passphrase")
    laptop.say("maker", "invite", "mina.card")
    laptop.say("", "person", "accept", "mina.invite")
    laptop.say("maker", "person", "revoke", "mina")
    laptop.card("CARD", "A001")
    laptop.plug("CARD")
    window = Window(laptop)
    window.watch()
    window.click(GO)
    window.reads("This laptop's key was revoked.")
    assert "green" not in window.seen()


def choose_passphrase(window: Window, screen: str) -> str:
    """The one that was drawn."""
    window.has(f"#at-{screen}")
    drawn = window.text(".paper")
    window.answer(screen, first=drawn, twice=drawn)
    return drawn


if __name__ == "__main__":
    sys.exit(run_cases("window", [
        two_cards_with_one_click_each, red_with_two_keepers_away,
        a_disk_that_was_elsewhere_is_updated,
        trash_and_placeholders_are_named_before_the_click,
        green_only_where_this_run_said_safe, the_last_click_is_in_view,
        a_disk_that_stores_nothing_is_not_out_of_reach, a_key_in_memory_is_copied_first,
        a_keeper_sleeps, the_screen_stays_on_during_a_backup,
        the_window_is_closed_in_the_middle_of_a_card,
        a_card_is_stopped_and_pulled, a_laptop_that_is_left_alone_is_locked,
        a_guided_offload_survives_the_lock, ntfs_disks_get_a_guided_offload,
        an_evening_survives_a_closed_window, news_from_a_backup_waits_for_the_passphrase,
        a_window_that_is_opened_again_asks_what_is_on_the_next_card,
        names_from_a_card_are_text, of_two_kits_and_two_lockers_one_is_chosen,
        a_counterfeit_disk_is_named, an_empty_clip_is_red_until_it_is_not_needed,
        an_old_kit_stops_until_the_crew_insists,
        a_revoked_key_is_told, every_screen_fits_and_speaks_every_language,
        axe_finds_nothing_on_any_screen
    ], short=[
        two_cards_with_one_click_each, red_with_two_keepers_away,
        a_disk_that_was_elsewhere_is_updated,
        trash_and_placeholders_are_named_before_the_click,
        an_empty_clip_is_red_until_it_is_not_needed,
        green_only_where_this_run_said_safe, the_screen_stays_on_during_a_backup,
        every_screen_fits_and_speaks_every_language, axe_finds_nothing_on_any_screen]))
