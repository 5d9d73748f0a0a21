#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Backs up cards with app.html, through its screens, to disks that really go and come: file system
images that are mounted and unmounted. tests/api/test_offload_guided.c has the rules of the verdict.
"""
from __future__ import annotations

import hashlib
import json
import os
import pathlib
import random
import shutil
import subprocess
import sys

import app
import window
from app_counts import start_counting, take_counts
from app_screens import AppUser
from backup_screens import LAST_BACKUP, answer_step, back_up, name_card
from laptop import SAFELIGHT, Laptop, Skip, run_cases

KEEPERS = ("red", "green", "blue")
CLIP = "PRIVATE/M4ROOT/CLIP/"
# A folder's handle hides most of these. The first two are ordinary Persian, with U+200C.
ODD_NAMES = ("مصاحبه\u200cها/نمی\u200cدانم.mp4", "فیلم\u200cبرداری.wav", "\u200fright to left.txt",
             'a:b?c*d".txt', "ends with a space ", "ends~", "aux.wav", "\U0001f3ac.txt",
             "CON/x.lnk")
SYSTEM_FILES = (".DS_Store", ".fseventsd/log", f"{CLIP}._A001C001.MP4", ".Trashes/._deleted.txt",
                "PRIVATE/desktop.ini")
# The card's manifest lists the last one.
NOT_LEFT_OUT = (".Trashes/deleted.txt", ".fseventsd/hidden.mp4", ".fseventsd/notes.pdf",
                "Thumbs.db")
CONDITION = "if you pulled 3 disks and the card, and the card is one drive"
CONFIRMED = "You confirmed the unplugging, and one drive per card."


class Desk:
    """Three keepers on their own disks, a stick with a kit, and cards."""

    def __init__(self, laptop: Laptop, passphrase: str = "", kit_on: str = "",
                 need: int = 2) -> None:
        """`kit_on`: the kit is moved to this keeper's disk, where `kit` would not write it."""
        if not os.path.exists("/dev/loop-control") or shutil.which("mkfs.ext4") is None:
            raise Skip("no loop devices, or no mkfs.ext4")
        laptop.use_real_scrypt()
        self.laptop, self.passphrase = laptop, passphrase
        self.places: dict[str, pathlib.Path] = {}
        for name in KEEPERS:
            (self.new_disk(name) / "film").mkdir()
        self.stick = laptop.top / "STICK"
        self.stick.mkdir(exist_ok=True)
        keepers = [f"--keeper={name}={self.places[name]}/film,device={name}" for name in KEEPERS]
        laptop.say("maker", "init", "film", *keepers, f"--need={need}", "--locker=camera",
                   "--no-passphrase")
        laptop.copy_key()
        (laptop.top / "words").write_text(passphrase, "utf-8")
        laptop.say("maker", "kit", "camera", "--out", self.stick / "set.kit", "--low-memory",
                   "--new-passphrase-file=words" if passphrase else "--new-no-passphrase")
        if kit_on:
            shutil.move(self.stick / "set.kit", self.places[kit_on])
            self.stick = self.places[kit_on]

    def new_disk(self, name: str) -> pathlib.Path:
        """Formats one, and plugs it in."""
        image = self.laptop.top / f"{name}.img"
        image.touch()
        os.truncate(image, 80 << 20)
        subprocess.run(["mkfs.ext4", "-q", image], check=True)
        (self.plug(name) / "lost+found").rmdir()
        return self.places[name]

    def plug(self, name: str, place: str = "") -> pathlib.Path:
        """As a desktop does it."""
        self.places[name] = pathlib.Path("/media/mina", place or name)
        self.places[name].mkdir(parents=True, exist_ok=True)
        self.laptop.mount("-o", "loop", f"{self.laptop.top}/{name}.img", str(self.places[name]))
        return self.places[name]

    def eject(self, name: str) -> None:
        """It fails while anything on the disk is open."""
        place = self.places.pop(name)
        subprocess.run(["umount", place], check=True)
        self.laptop.mounted.remove(str(place))
        place.rmdir()

    def card(self, name: str, size: int, *more: str) -> pathlib.Path:
        """With one clip of this size, and small files of these names."""
        card = self.new_disk(name)
        for path in (f"{CLIP}{name}C001.MP4", *more):
            (card / path).parent.mkdir(parents=True, exist_ok=True)
            count = 900 if path in more else size
            (card / path).write_bytes(random.Random(os.fsencode(path)).randbytes(count))
        return card

    def restored(self, roll: str) -> dict[str, bytes | None]:
        """By the native program, without what Safelight has added to the roll."""
        back = self.laptop.top / f"back-{roll}"
        self.laptop.say("maker", "restore", roll, back)
        assert list((back / "ascmhl").glob("0001_*.mhl"))
        self.laptop.say("maker", "mhl", "verify", back)
        return {path: data for path, data in content(back).items()
                if not path.startswith(("ascmhl", "safelight-report"))}

    def last_line(self, *words: str) -> str:
        """Of the native program, in the administrator's key folder."""
        return subprocess.run([SAFELIGHT, "--home", self.laptop.top / "maker", *words], text=True,
                              capture_output=True, env=self.laptop.env,
                              check=False).stdout.splitlines()[-1]


def content(top: pathlib.Path) -> dict[str, bytes | None]:
    """None stands for a folder."""
    return {str(path.relative_to(top)): path.read_bytes() if path.is_file() else None
            for path in top.rglob("*")}


def touch_system_files(card: pathlib.Path, *present: str) -> None:
    """As a Mac does at any time: these get new content, and the others vanish."""
    for path in SYSTEM_FILES:
        (card / path).unlink(missing_ok=True)
        if path in present:
            (card / path).write_bytes(os.urandom(100 * len(present)))


def write_mhl(card: pathlib.Path, *paths: str) -> None:
    """A classic list, as another tool leaves it on a card."""
    rows = "".join(f"<hash><file>{path}</file><size>{len(data)}</size>"
                   f"<md5>{hashlib.md5(data).hexdigest()}</md5></hash>"
                   for path in paths for data in [(card / path).read_bytes()])
    (card / "list.mhl").write_text('<?xml version="1.0" encoding="UTF-8"?>'
                                   f'<hashlist version="1.1">{rows}</hashlist>', "utf-8")


class Assistant(AppUser):
    """Follows the screens. Each screen is examined when it is first seen."""

    def __init__(self, desk: Desk, *keepers: str, counting: bool = False) -> None:
        if app.missing():
            raise Skip(app.missing())
        super().__init__()
        self.desk = desk
        if counting:
            start_counting(self)
        used = (desk.stick / "safelight-state").exists()
        self.open_film(desk.stick, [desk.places[name] for name in keepers], desk.passphrase)
        if desk.stick in desk.places.values():  # The page has one keeper, and names the others.
            self.click("more-disks")
            self.at("choose-keepers")
            self.choose_folders(*(desk.places[name] for name in keepers))
            self.click("continue")
        self.has("#backup-keepers")
        assert (desk.stick / "safelight-state").exists() == used  # opening needs no permission

    def __enter__(self) -> Assistant:
        return self

    def see(self, screen: str, name: str = "") -> None:
        """Waits for it."""
        self.at(screen)
        if f"offload-{name or screen}" not in window.LOOKED:
            self.look(f"offload-{name or screen}")

    def hold(self, screen: str) -> None:
        """Makes the page stay on a screen that would pass quickly, until see_held()."""
        self.run(f"""window.realPost ??= host.post; host.post = (route, ...more) =>
            route === "/state" && document.getElementById("at-{screen}")
                ? new Promise(() => {{}}) : realPost(route, ...more); true""")

    def see_held(self, screen: str, following: str) -> None:
        """On a busy machine the page may hear of the following screen first."""
        self.has(f"#at-{screen}, #at-{following}")
        if self.count(f"#at-{screen}"):
            self.see(screen)
        self.run("host.post = realPost; poll()")

    def step(self, name: str, does: str = "yes") -> None:
        """Answers the command's question."""
        self.see(f"step-{name}")
        answer_step(self, name, does)

    def show_card(self, name: str) -> None:
        """Up to the one screen before its copy."""
        self.see("card")
        self.list_folder(self.desk.places[name])
        self.has("#roll")
        self.see("roll")

    def choose_card(self, name: str, roll: str, does: str = "yes") -> None:
        """And answers the question about it."""
        self.show_card(name)
        name_card(self, self.desk.places[name], roll, does)

    def pull(self, step: str, name: str) -> None:
        """Once the page asks for it."""
        self.see(f"step-{step}")
        self.desk.eject(name)
        self.step(step)

    def cycle_disk(self, name: str) -> None:
        """Out, and in at the same place."""
        self.pull("pull-disk", name)
        self.see("step-return-disk")
        self.desk.plug(name)

    def return_card(self, name: str, place: str = "") -> None:
        """And lists it anew."""
        self.see("step-return-card")
        self.list_folder(self.desk.plug(name, place))

    def result(self, screen: str, name: str = "") -> dict:
        """The command's answer, once the page shows it."""
        self.at(screen)
        self.gone("#at-making-proxies")
        self.see(screen, name)
        return dict(json.loads(self.run(f"host.post('/answer', {LAST_BACKUP})")["text"]))


def a_card_with_odd_names_is_safe_with_its_if_and_two_bad_cards_are_not(laptop: Laptop) -> None:
    """PAGE-2, PAGE-4, PAGE-6, PAGE-7, PAGE-9, PAGE-10"""
    desk = Desk(laptop, passphrase="a long passphrase for the kit")
    card = desk.card("A001", 9_000_000, *ODD_NAMES, *NOT_LEFT_OUT)
    (card / "PRIVATE/M4ROOT/SUB").mkdir()
    (card / "empty").touch()
    (card / "._interview.mp4").write_bytes(os.urandom(100_000))
    write_mhl(card, f"{CLIP}A001C001.MP4", ODD_NAMES[0], "Thumbs.db")
    wanted = content(card)
    touch_system_files(card, *SYSTEM_FILES[:4])
    with Assistant(desk, "red", "green") as page:
        assert "blue\nElsewhere" in page.text("#backup-keepers") and page.count("#too-few") == 1
        page.show_card("A001")
        # It has a person's own folders, so its form shows them.
        page.run("document.querySelectorAll('.subfolder > button').forEach((one) => one.click())")
        assert all(name in page.text("#card-names") for name in ODD_NAMES[0].split("/"))
        assert page.count(".wrong") == 0
        page.reads("not copied: 4", "#system-files")
        touch_system_files(card, *SYSTEM_FILES[1:])
        name_card(page, card, "A001")
        page.see("step-connect")
        touch_system_files(card, *SYSTEM_FILES[2:])
        assert "blue" in page.text() and "green" not in page.text()
        assert "must stay plugged in" in page.text()
        page.hold("copying")
        page.choose_folders(desk.places["blue"])
        page.see_held("copying", "step-pull-card")
        page.step("pull-card")  # without pulling it
        touch_system_files(card, *SYSTEM_FILES)
        page.has("#at-step-pull-card .wrong")
        page.look("offload-pull-card-again")
        desk.eject("A001")
        page.hold("looking")
        page.step("pull-card")
        page.see_held("looking", "step-pull-disk")
        page.cycle_disk("blue")
        page.cycle_disk("red")
        page.pull("pull-disk", "green")
        page.at("step-return-disk")
        desk.plug("green", "green 1")
        page.has("#at-step-return-disk .drop")
        page.look("offload-return-disk-again")
        page.choose_folders(desk.places["green"])
        page.hold("reading-back")
        page.return_card("A001", "A001 1")
        page.see_held("reading-back", "safe")
        told = page.result("safe")
        page.reads("Eject each disk", "#tasks")
        for name in KEEPERS:
            desk.eject(name)
        assert told["safe"] and told["pulled_disks"] == 3 and told["mhl"]["agreed"] == 3, told
        assert page.filled() == {"green"} and page.text().count(CONFIRMED) == 1
        page.reads("Take green, blue away", "[data-task=trip]")

        for name in KEEPERS:
            desk.plug(name, "green 1" if name == "green" else "")
        assert desk.restored("A001") == wanted
        assert desk.last_line("check", "A001").startswith(
            f"safe to format: camera/A001, {CONDITION}")
        refuse_two_bad_cards(page, desk, told["number"])


def refuse_two_bad_cards(page: Assistant, desk: Desk, earlier_number: str) -> None:
    """One differs from its checksum manifest, and one has a name that the browser cannot read."""
    card = desk.card("A002", 5000, "altered.txt")
    write_mhl(card, "altered.txt")
    (card / "altered.txt").write_bytes(bytes(900))
    page.click("next-card")
    page.reads(earlier_number, "#other-cards")
    assert "A001" not in page.text()  # P1
    page.choose_card("A002", "A002")
    told = page.result("not-safe", "refused")
    assert told["exit"] == 7 and "lists" in told["reason_kinds"] and not page.filled(), told
    assert desk.last_line("check", "A002").startswith("do not format")

    desk.card("A003", 5000, os.fsdecode(b"DCIM/not UTF-8 \xe9.mp4"))
    page.click("next-card")
    page.show_card("A003")
    (desk.places["A003"] / "._large").write_bytes(bytes(16 << 20))
    name_card(page, desk.places["A003"], "A003")
    page.see("step-source", "missing-names")
    assert "DCIM/\ufffd" in page.text("#card-names") and page.count("#card-names .bad") == 2
    page.step("source")
    told = page.result("not-safe", "left-out")
    assert "left-out" in told["reason_kinds"] and "DCIM/" in page.text(), told


def a_killed_tab_proves_nothing_and_the_offload_resumes(laptop: Laptop) -> None:
    """PAGE-11. The offload's saved state goes and returns with one of the disks."""
    desk = Desk(laptop, kit_on="red")
    wanted = content(desk.card("B001", 3_000_000))
    with Assistant(desk, "green", "blue") as page:
        page.choose_card("B001", "B001")
        page.pull("pull-card", "B001")
        page.cycle_disk("red")
        page.at("step-pull-disk")
        page.place("keepers")
        page.click("open-card")
        page.at("step-pull-disk")
        page.click("lock")
        page.at("locked")
        page.at("step-pull-disk")
        page.click("on")
        page.has("#at-backup #at-step-pull-disk")
        page.process.kill()
    assert desk.last_line("check", "B001").startswith("do not format")
    desk.plug("B001")
    with Assistant(desk, "green", "blue") as page:
        page.has("#banner.red")
        page.choose_card("B001", "B001")
        page.step("pull-card", "give-up")
        told = page.result("not-safe", "given-up")
        assert told["copied"] and "card-not-pulled" in told["reason_kinds"] and not page.filled()
        page.click("again")
        page.choose_card("B001", "B001")
        page.pull("pull-card", "B001")
        for name in KEEPERS:
            page.cycle_disk(name)
        page.return_card("B001")
        told = page.result("safe")
        assert told["pulled_disks"] == 3 and told["resumed_bytes"] == 3_000_000, told
    assert desk.restored("B001") == wanted


def two_of_three_disks_are_enough_on_set(laptop: Laptop) -> None:
    """The first step of docs/guide/04-each-day.md; test_app_shoot.py has the update."""
    desk = Desk(laptop, need=1)
    desk.card("C001", 5000)
    desk.eject("green")
    with Assistant(desk, "red", "blue") as page:
        page.choose_card("C001", "C001")
        page.pull("pull-card", "C001")
        page.cycle_disk("red")
        page.cycle_disk("blue")
        page.return_card("C001")
        assert page.result("safe")["move_disks"] == 1
        page.reads("Take red away. Bring green back.")
        page.details()
        assert page.text("#keeper-results").split("\n")[1:] == [
            "red", "Verified", "blue", "Verified"]
        page.place("keepers")
        page.reads("Cards missing: 1", "[data-keeper=green]")
        for step in "keeper-green", "lose", "yes":  # AWAY-2
            page.click(step)
        page.reads("No longer counted", "[data-keeper=green]")
        page.look("kit-disk-gone")


def disks_that_are_pulled_together_count_as_one(laptop: Laptop) -> None:
    """The page says so at once, and shows no count of keepers that looks sufficient."""
    desk = Desk(laptop, need=1)
    card = desk.card("G001", 5000)
    with Assistant(desk, *KEEPERS) as page:
        page.reads("A kit cannot show footage")
        page.drag_folder(card)
        page.reads("Click the button below", ".wrong")
        page.choose_card("G001", "G001")
        page.pull("pull-card", "G001")
        page.at("step-pull-disk")
        for name in KEEPERS:
            desk.eject(name)
        page.step("pull-disk")
        page.reads("they count as one")
        for name in KEEPERS:
            desk.plug(name)
        page.return_card("G001")
        assert page.result("not-safe")["proved"] == 3
        assert "A safe card needs" not in page.details()


def proxies_follow_the_verdict_and_continue_after_a_stop(laptop: Laptop) -> None:
    """The page locks meanwhile. The disks are ejected only at the end."""
    desk = Desk(laptop)
    if not shutil.which("ffmpeg") or not (app.PAGE.parent / "sources/mediabunny").exists():
        raise Skip("no ffmpeg, or the app was built without mediabunny")
    subprocess.run(["ffmpeg", "-v", "error", "-f", "lavfi", "-i", "testsrc=s=320x180:r=25:d=1",
                    "-pix_fmt", "yuv420p", desk.card("G001", 5000) / CLIP / "G001C002.MP4"],
                   check=True)
    (desk.places["G001"] / CLIP / "G001C003.MXF").write_text("no browser reads this", "ascii")

    def back_up_card(is_first: bool) -> None:
        page.list_folder(desk.places["G001"])
        page.reads("for about 1 minute", ".proxy-choice")
        if is_first:  # This kit has packed no parcels, so proxies are off until they are chosen.
            page.click(".proxy-choice input:not(:checked)")
        assert page.text("#unsupported-clips ul") == "G001C003.MXF"
        page.see("roll", "roll-proxies")
        name_card(page, desk.places["G001"], "G001")
        page.pull("pull-card", "G001")
        for name in KEEPERS:
            page.cycle_disk(name)
        page.return_card("G001")

    with Assistant(desk, *KEEPERS) as page:
        page.run("""window.hang = "VideoDecoder.prototype.flush = () => new Promise(() => {});";
            const address = URL.createObjectURL, scripts = new Map();
            URL.createObjectURL = (blob) => {
                const url = address(blob); scripts.set(url, blob); return url; };
            const policy = trustedTypes.createPolicy("test", { createScriptURL: (url) => url });
            window.Worker = class extends Worker { constructor(url, options) {
                const script = hang && scripts.get(String(url));
                const hanging = script && address(new Blob([hang, script], { type: script.type }));
                super(hanging ? policy.createScriptURL(hanging) : url, options); } }; true""")
        back_up_card(is_first=True)
        page.see("making-proxies")
        line = page.text(".verdict")
        assert page.filled() == {"green"} and page.count("[data-does=next-card]") == 0
        assert "Eject" not in page.text() and page.count("[data-task=format]") == 0
        page.run("guard.touched -= 601000; guardWork(false)")
        page.at("locked")
        page.click("on")
        page.has("#at-backup #at-making-proxies")
        page.click("stop")
        page.has("[data-does=resume-proxies]")
        assert "G001C002" in page.details()
        assert page.filled() == {"green"} and page.text(".verdict") == line
        page.run("hang = ''")
        page.click("resume-proxies")
        back_up_card(is_first=False)
        page.result("safe", "proxies-made")
        assert "Proxy clips made: 1" in page.details()
        page.click("send-abroad")
        page.has("[data-parcels]", 2)
    assert len(laptop.say("maker", "ls")["entries"][1:]) == 2
    laptop.say("maker", "restore", "G001-proxies", "back")
    assert subprocess.check_output(
        ["ffprobe", "-v", "error", "-count_frames", "-show_entries", "stream=nb_read_frames",
         "-of", "csv=p=0", *laptop.top.glob("back/**/G001C002.*")]).split() == [b"25"]


def an_assistant_with_a_kit_needs_14_clicks(laptop: Laptop) -> None:
    """The first card of a day. No shard is renamed, or read before the unplugging. Then a disk is
    full, which is said before any unplugging."""
    desk = Desk(laptop, passphrase="a long passphrase for the kit")
    desk.card("E001", 5000)
    with Assistant(desk, *KEEPERS, counting=True) as page:
        page.choose_card("E001", "E001")
        page.pull("pull-card", "E001")
        copying = take_counts(page)
        assert (copying.shard_moves, copying.shard_reads) == (0, 0), copying
        for name in KEEPERS:
            page.cycle_disk(name)
        page.return_card("E001")
        assert page.result("safe")["safe"] and page.filled() == {"green"}
        reading = take_counts(page)
        assert reading.shard_moves == 0 and reading.shard_reads >= len(KEEPERS), reading
        print("# clicks:", page.clicks)
        assert page.clicks <= 14

        filler = desk.places["blue"] / "other work"
        space = os.statvfs(filler.parent)
        subprocess.run(["fallocate", "-l", str(space.f_bfree * space.f_frsize), filler],
                       capture_output=True, check=False)
        os.truncate(filler, filler.stat().st_size - (1 << 20))
        desk.card("E002", 3_000_000)
        page.click("next-card")
        page.choose_card("E002", "E002")
        assert page.result("not-safe", "full")["reason_kinds"] == ["keepers-away"]
        assert "The disk is full: blue." in page.text(".verdict") and not page.filled()
        assert page.text().count("is full") == 1 and "blue\nFull" in page.details()
        space = os.statvfs(filler.parent)
        assert space.f_bfree * space.f_frsize > 8 << 20  # SHOOT-10: a revocation still fits.
        filler.unlink()
        page.click("again")
        page.choose_card("E002", "E002")
        page.pull("pull-card", "E002")
        page.at("step-pull-disk")
        assert page.run(f"{LAST_BACKUP}.steps[0].keepers") == list(KEEPERS)


def trash_and_placeholders_are_named_before_the_copy(laptop: Laptop) -> None:
    """SAFE-33"""
    desk = Desk(laptop)
    card = desk.card("P001", 5000, "DCIM/Camera/.trashed-1767225600-VID_7.mp4", ".dropbox",
                     "DCIM/.IMG_2.MOV.icloud", "DCIM/.IMG_3.MOV.icloud", "DCIM/IMG_3.MOV")
    (card / "DCIM/IMG_4.MOV").touch()
    before = content(desk.places["red"])
    with Assistant(desk, *KEEPERS) as page:
        page.show_card("P001")
        page.look("offload-card-notices")
        shown = page.text(".card-notices")
        assert all(name in shown for name in ("VID_7", "IMG_2", "IMG_4")), shown
        assert "IMG_3" not in shown and content(desk.places["red"]) == before
        name_card(page, card, "P001")
        assert "placeholder" in page.result("not-safe", "placeholders")["reason_kinds"]


def each_question_takes_a_no(laptop: Laptop) -> None:
    """PAGE-8. Also a wrong folder, a wrong name, and a disk that never returns."""
    desk = Desk(laptop, need=1)
    card = desk.card("F001", 5000)
    with Assistant(desk, *KEEPERS) as page:
        page.list_folder(card / "PRIVATE")
        name_card(page, card / "PRIVATE", "F/1")
        page.reads("Type a short name", ".wrong")
        name_card(page, desk.stick, "F001")
        page.reads("That is another folder", ".wrong")
        name_card(page, card / "PRIVATE", "F001")
        page.reads("Choose the card itself", ".wrong")
        page.look("offload-part-of-a-card")
        assert page.count("[data-does=yes]") == 0
        page.click("choose-again")
        page.show_card("F001")
        page.run("part('roll').focus()")
        page.call("Input.dispatchKeyEvent", type="keyDown", key="Enter", text="\r")
        assert page.run("document.activeElement.closest('.card-question h2') !== null")
        name_card(page, card, "F001", "not-both")
        page.step("source")
        page.step("one-drive", "no")
        assert "partition" in page.result("not-safe", "two-drives")["reason_kinds"]
        page.click("again")
        page.choose_card("F001", "F001", "folder")
        page.pull("pull-card", "F001")
        page.pull("pull-disk", "red")
        page.step("return-disk", "no")
        page.cycle_disk("green")
        page.cycle_disk("blue")
        page.return_card("F001")
        assert page.result("safe", "kept")["pulled_disks"] == 2
        assert "Kept: F001" in page.text(".verdict") and "format" not in page.text().lower()
        assert page.details().count("Verified") == 2


def a_member_backs_up_without_a_kit(laptop: Laptop) -> None:
    """The screen offers a kit, because this key can read the film."""
    if app.missing():
        raise Skip(app.missing())
    *disks, card = (laptop.top / name for name in ("red", "blue", "CARD"))
    for disk in disks:
        disk.mkdir()
    laptop.say("maker", "init", "film", *(f"--keeper={disk.name}={disk}" for disk in disks),
               "--need=1", "--locker=camera", "--no-passphrase")
    laptop.copy_key()
    laptop.card("CARD", "G001")
    with AppUser() as page:
        page.open_film(laptop.top / "maker", disks)
        page.place("backup")
        page.has("[data-does=make-kit]")
        page.look("offload-member")
        back_up(page, card, "G001", disks)


def the_native_command_asks_the_same_steps(laptop: Laptop) -> None:
    """PAGE-4, PAGE-9, PAGE-10. Linux lets nobody eject a disk on which a file is open."""
    desk = Desk(laptop)
    command = [SAFELIGHT, "--home", laptop.top / "set", "offload", desk.card("D001", 5000),
               "--kit", desk.stick / "set.kit", "--to=camera", "--roll=D001", "--unplug"]
    asked = subprocess.run(command, input="\nyes\nmaybe\ny\nyes\nstop\n", capture_output=True,
                           text=True, env=laptop.env, check=False)
    assert asked.returncode == 7, asked
    assert asked.stdout.splitlines()[-1] == "copied, not proved: do not format: D001"
    with subprocess.Popen([*command, "--progress=json"], text=True, bufsize=1, env=laptop.env,
                          stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                          stderr=subprocess.PIPE) as run:
        assert run.stdin and run.stdout and run.stderr
        for step in (told for told in map(json.loads, run.stderr) if "step" in told):
            assert not step["again"], step
            names = ["D001"] if step["step"].endswith("card") else step["keepers"]
            if step["step"].startswith(("pull", "eject")):
                for name in names if step["step"] == "eject" else names[:1]:
                    desk.eject(name)
            elif step["step"].startswith("return"):
                desk.plug(names[0], names[0] + "1")
            moved = step["step"] == "return-card"
            run.stdin.write(f"at {desk.places['D001']}\n" if moved else "yes\n")
        assert run.stdout.read().splitlines()[-1] == f"safe to format: D001, {CONDITION}"
    assert run.returncode == 0


sys.exit(run_cases("app_offload", [
    the_native_command_asks_the_same_steps, an_assistant_with_a_kit_needs_14_clicks,
    a_card_with_odd_names_is_safe_with_its_if_and_two_bad_cards_are_not,
    a_killed_tab_proves_nothing_and_the_offload_resumes, two_of_three_disks_are_enough_on_set,
    disks_that_are_pulled_together_count_as_one,
    proxies_follow_the_verdict_and_continue_after_a_stop,
    each_question_takes_a_no, a_member_backs_up_without_a_kit,
    trash_and_placeholders_are_named_before_the_copy,
    window.every_screen_fits_and_speaks_every_language, window.axe_finds_nothing_on_any_screen
], short=[
    the_native_command_asks_the_same_steps, an_assistant_with_a_kit_needs_14_clicks,
    a_card_with_odd_names_is_safe_with_its_if_and_two_bad_cards_are_not,
    window.every_screen_fits_and_speaks_every_language, window.axe_finds_nothing_on_any_screen]))
