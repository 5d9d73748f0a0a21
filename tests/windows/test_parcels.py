#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""A kit packs parcels with the exe, every disk is destroyed, and the film comes back abroad."""
import os
import shutil

from production import (KEEPERS, PERSIAN, copy_key, do_step, exits, guide, init_arguments, must,
                        same, wait_for_drives)
from wine import Wine, check, finish

ROLL = "Harbour01"
KIT = ("--home", "S:\\set", "--kit", "S:\\set.kit")
EDITOR = ("--home", "S:\\editor")
UPLOADS, RECEIVED = f"U:\\OneDrive\\{PERSIAN}", "R:\\received"
SEND = ("send", *KIT, "--parcels", UPLOADS)


def prepare(w, card):
    """The editor is invited before the kit is made. Returns the administrator's recovery phrase."""
    def linux(home, *arguments):
        return must(w.linux("--home", home, *arguments))

    for name, size in ("CLIP/C0001.MP4", 9_000_000), ("SUB/C0001S03.MP4", 50_000):
        clip = card / "PRIVATE/M4ROOT" / name
        clip.parent.mkdir(parents=True)
        clip.write_bytes(os.urandom(size))
    linux("main", *init_arguments(w, linux=True), "--no-passphrase")
    copy_key(w, linux, "main")
    linux("editor", "person", "new", "--name", "Shirin", "--out", "ed.card", "--no-passphrase")
    linux("main", "invite", "ed.card", "--grant", "camera")
    linux("editor", "person", "accept", next(w.stick.glob("*.invite")), "--yes")
    linux("main", "kit", "camera", "--out", "set.kit", "--new-no-passphrase")
    linux("main", "person", "words", "--way-back")
    return " ".join(row["word"] for row in linux("main", "person", "words", "--json").json["words"])


def pack(w, uploads):
    (w.stick / "answers").write_text("yes\n" * 4)  # enough to copy; nothing is unplugged
    with (w.stick / "answers").open() as answers:
        done = w.run("offload", *KIT, "K:", "--to", "camera", "--roll", ROLL, "--unplug", "--json",
                     stdin=answers)
    check(done.json.get("number"), "a kit makes a guided offload", done)
    w.unplug("E")
    w.unplug("F")
    w.drive("H", w.folder / "F")
    done = exits(0, "a kit packs while one disk is away, and another has a new letter",
                 w.run(*SEND, "--json"))
    rolls = sorted(done.json["rolls"], key=lambda roll: roll["first_parcel"])
    check([roll["proxy"] for roll in rolls] == [True, False], "  the proxy clips first", done)
    stored = b"".join(path.name.encode() + path.read_bytes()
                      for path in (*uploads.iterdir(), *w.stick.glob("set/**/*")) if path.is_file())
    check(not any(name.encode(encoding) in stored for encoding in ("utf-8", "utf-16-le")
                  for name in (ROLL, "camera", "Shirin", "C0001.MP4")), "  and names nothing")
    done = exits(2, "it refuses the stick that holds the keys",
                 w.run("send", *KIT, "--parcels", "S:\\out", "--json"))
    check(done.json["error_message"]["kind"] == "parcels-beside-key", "  for that reason", done)
    exits(0, "it packs onto the top of a courier's disk",
          w.run("send", *KIT, "--parcels", "T:", "--courier"))


def send_again(w, uploads):
    parcels = sorted(uploads.iterdir())
    os.truncate(parcels[-1], 100_000)
    done = exits(6, "a parcel was cut short", w.run("receive", *EDITOR, UPLOADS, RECEIVED))
    check(f"send again: {len(parcels)} " in done.out, "  so its number is asked for", done)
    exits(0, "  and packed again", w.run(*SEND, "--again", len(parcels)))
    exits(2, "a destination inside the shared folder is refused, in any spelling",
          w.run("receive", *EDITOR, "U:\\OneDrive", "u:\\ONEDRIVE\\inside"))


def report_on_disks(w):
    """WRAP-4"""
    w.unplug("H")
    for letter in KEEPERS.values():
        w.drive(letter)
    wait_for_drives()
    report = ("receive", *EDITOR, "--report", "--json")
    done = exits(0, "disks are reported on without unplugging", guide(w, lambda _: "no", *report))
    check(done.json["keepers"]["spare"] == 0, "  but are no spare copy", done)
    done = exits(0, "each is unplugged once", guide(w, lambda step: do_step(w, step), *report))
    check(done.json["keepers"]["spare"] == 1 and done.json["keepers"]["unplugged"],
          "  and the spare copy rests on that claim", done)
    (w.stick / "message.txt").write_text(done.json["message_all"])
    exits(5, "  but not while they are here", w.run("send", *KIT, "--arrived", "S:\\message.txt"))


def restore_abroad(w, card, phrase):
    out = w.drive("O")
    done = exits(0, "the editor receives the rest", w.run("receive", *EDITOR, UPLOADS, RECEIVED))
    check(done.out.count("arrived: ") == 2, "  and both rolls have arrived", done)
    exits(0, "  and restores", w.run("restore", *EDITOR, f"camera/{ROLL}", "O:\\editor"))
    same(card, out / "editor", "  byte for byte")

    must(w.linux("--home", "main", "receive", w.folder / "T", out / "received"))
    must(w.linux("--home", "main", "restore", f"camera/{ROLL}", out / "linux"))
    same(card, out / "linux", "Linux restores from the courier's disk")

    (w.stick / "phrase").write_text(phrase + "\n")
    with (w.stick / "phrase").open() as typed:
        exits(0, "the recovery phrase and that disk give a key folder",
              w.run("person", "restore", "--no-passphrase", "--words-fd=0", "--keeper", "T:\\",
                    stdin=typed))
    exits(0, "  which receives onto the top of a disk", w.run("receive", "T:", "V:"))
    w.unplug("V")
    w.drive("W", w.folder / "V")
    exits(0, "  and restores under another letter", w.run("restore", f"camera/{ROLL}", "O:\\new"))
    same(card, out / "new", "  byte for byte")


def journey(w):
    card, uploads = w.drive("K"), w.drive("U") / "OneDrive" / PERSIAN
    uploads.parent.mkdir()
    for letter in "RTV":
        w.drive(letter)
    phrase = prepare(w, card)
    pack(w, uploads)
    send_again(w, uploads)
    report_on_disks(w)
    for letter in KEEPERS.values():
        shutil.rmtree(w.folder / letter)
    restore_abroad(w, card, phrase)


with Wine() as wine:
    journey(wine)
finish()
