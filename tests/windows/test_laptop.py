#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A first evening with only safelight.exe: setup, an offload with unplugging, a restore, a repair,
the disk test and the window's server. On Windows it needs an administrator, and makes the virtual
disks K: and O: to S:. Elsewhere it runs under Wine. Prints TAP.
"""
import argparse
import http.client
import re
import sys

from fixtures import wait_until
from production import ADDED_FOLDERS, copy_key, exits, guided, init_arguments, make_card, must, same
from real_windows import Windows
from wine import EXE, Wine, check, finish
from wine_exfat import WineOnExfat

ON_WINDOWS = sys.platform == "win32"
KEEPERS = {"a": "P", "b": "Q", "c": "R"}  # a real laptop uses the first letters itself


def back_up(w):
    must(w.run(*init_arguments(w, labels=False, keepers=KEEPERS), "--no-passphrase"))
    copy_key(w, w.run)
    done = w.run("offload", "K:", "--to", "camera", "--roll", "A001")
    check(done.code == 7 and "copied, not proved: do not format: A001" in done.text,
          "without unplugging, the card is copied but not safe", done)
    done = guided(w, "A001", pulls=True, keepers=KEEPERS)
    check(done.code == 0 and "safe to format: A001, if you pulled 3 disks" in done.text,
          "with unplugging, it is safe to format", done)


def restore_and_repair(w, card, out):
    w.unplug("P")
    exits(0, "two disks of three restore the roll", w.run("restore", "camera/A001", "O:\\back"))
    same(card, out / "back", "  byte for byte")
    exits(0, "  with a manifest that verifies", w.run("mhl", "verify", "O:\\back"))
    keeper = next(folder for folder in w.drive("P").iterdir() if folder.name not in ADDED_FOLDERS)
    shard = max(keeper.glob("f/*/*"), key=lambda file: file.stat().st_size)
    before = shard.read_bytes()
    shard.unlink()
    done = w.run("repair")
    check(shard.exists() and shard.read_bytes() == before, "repair replaces a lost shard", done)


def disk_test(w):
    """The probes of the cache cannot pass on a virtual disk, so they are only printed."""
    system_disk = w.folder if ON_WINDOWS else "C:\\users\\Public"
    done = w.run("rehearse", "--disks", "O:\\", system_disk, "--clip-mb", "4", "--json")
    if not check(done.out.startswith("{") and "report" in done.json, "the disk test runs", done):
        return
    for number, name in enumerate(("a virtual disk", "the system's disk")):
        check(all(done.json["disks"][number]["checks"][operation] == "passed"
                  for operation in "create flush rename lock read-back remove".split()),
              f"the file operations work on {name}", done)
    for line in (w.stick / "disk-test.txt").read_text("utf-8").splitlines():
        print("#", line)


def window_server(w):
    """Under Wine this script is not a Windows process, so its account is unknown."""
    def address():
        return re.search(rb"http://(127\.0\.0\.1:\d+)/", server.out.read_bytes())

    server = w.start("web", "--print")
    assert wait_until(address, server), str(server.done())
    connection = http.client.HTTPConnection(address()[1].decode(), timeout=600)
    connection.request("GET", "/")
    status = connection.getresponse().status
    check(status == (200 if ON_WINDOWS else 403),
          "the window's server starts, and checks the caller's account", status)


def new_laptop(exfat):
    if ON_WINDOWS:
        return Windows("exfat" if exfat else "ntfs")
    return WineOnExfat() if exfat else Wine()


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--exfat", action="store_true", help="format every drive as exFAT")
    exfat = parser.parse_args().exfat
    sys.stdout.reconfigure(encoding="utf-8")  # Windows' default for a pipe has no Persian
    if not EXE.is_file():
        sys.exit(f"Bail out! there is no '{EXE}'")
    with new_laptop(exfat) as w:
        card, out = make_card(w.drive("K"), 20_000_000), w.drive("O")
        disk_test(w)  # first, because its report helps to explain a later failure
        back_up(w)
        restore_and_repair(w, card, out)
        window_server(w)
    finish()


main()
