#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A first evening with only build-page/app.html: "Test this computer", setup, two backups with a
proxy clip, and a restore from one disk. It needs only Python 3.9 and Google Chrome on Windows or a
Mac, or Chromium on Linux. Its disks are folders in SL_DISK, or else in the temporary folder.
Prints TAP. A missing page or browser is a failure, because a workflow would show a skip as green.
"""
import os
import pathlib
import platform
import shutil
import sys
import tempfile

# The shared modules read these when they are imported. A Mac has no native program.
os.environ.update(SAFELIGHT="/nonexistent",
                  SL_SOURCE=str(pathlib.Path(__file__).resolve().parents[2]))
import app  # noqa: E402
from app_film import dismiss, files_in, result, save_to, show_footage  # noqa: E402
from app_screens import AppUser, run_cases  # noqa: E402
from backup_screens import back_up, unplugged  # noqa: E402
from computer_screens import begin_test, finish_test, report  # noqa: E402
from setup_screens import choose_passphrases, name_disks, write_phrase  # noqa: E402

CARD = {"DCIM/100CANON/MVI_0001.MP4": 9_000_000, "SOUND/مصاحبه 1.wav": 70_000, "MISC/empty": 0}
CLIP = pathlib.Path(os.environ["SL_SOURCE"], "page/app/practice/clips/dawn.mp4")


def new_folders(top, *names):
    for name in names:
        (top / name).mkdir()
    return [top / name for name in names]


def fill_card(card):
    for name, size in CARD.items():
        (card / name).parent.mkdir(parents=True)
        (card / name).write_bytes(os.urandom(size))


def set_up(user, *folders):
    """Returns the film's and the kit's passphrase."""
    user.click("new-film")
    user.click("alone")
    user.choose_folders(*folders)
    name_disks(user, {})
    passphrases = choose_passphrases(user)
    user.answer("last-yes")
    user.click("paper")
    write_phrase(user)
    user.at("founded")
    return passphrases


def this_computer_is_tested(user, top):
    """The report is printed, because it has this system's time for closing a file."""
    spare, card = new_folders(top, "Spare", "Card")
    shutil.copyfile(CLIP, card / "C0001.MP4")
    begin_test(user, spare, card)
    advice = finish_test(user, lambda: unplugged(spare))
    said = report(user)
    print("# change:", advice, "\n#", said.replace("\n", "\n# "))
    assert "failure: none" in said and "frames in" in said and not list(spare.iterdir())


def two_cards_are_backed_up_and_restored_from_one_disk(user, top):
    key, kit, out, *disks = new_folders(top, "KEY", "KIT", "EDIT", "Black", "Silver")
    cards = new_folders(top, "A001", "A002")
    for card in cards:
        fill_card(card)
    shutil.copyfile(CLIP, cards[0] / "DCIM/100CANON/MVI_0002.MP4")
    user.again()
    film_passphrase, kit_passphrase = set_up(user, key, kit, *disks)
    with unplugged(key):
        user.click("on")
        back_up(user, cards[0], "A001", disks, chooses_proxies=True)
        user.again()
        user.open_film(kit, disks, kit_passphrase)
        back_up(user, cards[1], "A002", disks)
    user.again()
    user.open_film(key, disks[1:], film_passphrase)
    show_footage(user)
    for card in cards:
        user.click(f"save-roll-{card.name}")
        save_to(user, out)
        assert result(user) == "saved", user.text()
        restored = files_in(out / card.name)
        assert files_in(card).items() <= restored.items(), sorted(restored)
        dismiss(user)
    page_folders = [user.give(folder) for folder in (key, disks[1], out)]
    home = next(key.rglob("productions")).parent.relative_to(key).as_posix()
    done = user.command("restore", f"--home={page_folders[0]}/{home}", "--passphrase-fd=0",
                        "camera/A001-proxies", f"{page_folders[2]}/proxies",
                        input=film_passphrase + "\n")
    assert done.exit == 0 and list(out.glob("proxies/**/Proxy/MVI_0002.*")), done


def main():
    if why := app.missing():
        sys.exit(f"Bail out! {why}")
    sys.stdout.reconfigure(encoding="utf-8")  # Windows' default for a pipe has no Persian
    with tempfile.TemporaryDirectory(dir=os.environ.get("SL_DISK")) as top, AppUser() as user:
        print("#", platform.platform(), user.call("Browser.getVersion")["product"], flush=True)
        return run_cases("laptop", [this_computer_is_tested,
                                    two_cards_are_backed_up_and_restored_from_one_disk],
                         user, pathlib.Path(top))


sys.exit(main())
