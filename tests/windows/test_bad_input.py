#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Busy files, full disks, changed letters and kills: the exe says what is wrong, and the same
command then finishes the work."""
import os

from fixtures import held_open, remount, small_disk, wait_until
from production import copy_key, exits, init_arguments, make_card, must, same
from wine import Wine, check, finish

NOT_PROVED = 7


def offload(roll, card="K:\\"):
    return "offload", card, "--to", "camera", "--roll", roll


def restore(roll, to=None):
    return "restore", f"camera/{roll}", to or f"O:\\{roll}"


def new_card(w, roll, size=300_000, letter="K"):
    return make_card(w.drive(letter, w.folder / f"card-{roll}"), size)


def restores(w, roll, name):
    must(w.run(*restore(roll)))
    same(w.folder / f"card-{roll}", w.folder / "O" / roll, name)


def fails(name, done, *words):
    check(done.code != 0 and all(word in done.text.lower() for word in words), name, done)


def names(folder):
    return {f"{top}/{name}" for top, folders, files in os.walk(folder) for name in folders + files}


def kill_after(w, arguments, folder, count):
    """Kills the command once `count` new names have appeared. Returns whether it still ran."""
    before, process = names(folder), w.start(*arguments)
    wait_until(lambda: len(names(folder) - before) >= count, process)
    process.kill()
    return process.wait() == -9


def kills(w):
    init = [*init_arguments(w), "--no-passphrase"]
    killed = [kill_after(w, init, w.folder / drive, count)
              for drive, count in (("S", 1), ("S", 2), ("E", 1), ("F", 2))]
    check(any(killed), "init is killed")
    if all(killed):
        exits(0, "  and then finishes", w.run(*init))
    copy_key(w, w.run)
    new_card(w, "A", 40_000_000)
    check(any([kill_after(w, offload("A"), w.folder / drive, count)
               for drive, count in (("S", 1), ("S", 3), ("E", 1), ("G", 3))]), "offload is killed")
    exits(NOT_PROVED, "  and then finishes", w.run(*offload("A")))
    check(any([kill_after(w, restore("A"), w.folder / "O", count) for count in (1, 2, 8, 3)]),
          "restore is killed")
    restores(w, "A", "  and then finishes, with nothing left over")


def busy_files(w):
    new_card(w, "B")
    with held_open(w, "K:\\CLIP\\1.MXF"):
        fails("a busy file on the card is named", w.run(*offload("B")),
              "1.mxf", "another program", "close", "do not format")
        done = w.run(*offload("B"), "--json")
        check(done.json["reason_kinds"] == ["file-in-use"], "  with a reason code", done)
    exits(NOT_PROVED, "  and copied once it is free", w.run(*offload("B")))
    restores(w, "B", "  byte for byte")
    with held_open(w, "O:\\B\\CLIP\\1.MXF"):
        fails("a busy file at the destination is named", w.run(*restore("B")),
              "1.mxf", "another program")
    restores(w, "B", "  and the restore finishes once it is free")


def two_at_once(w):
    new_card(w, "C", 9_000_000)
    new_card(w, "D", 9_000_000, "L")
    for run in [w.start(*offload("C")), w.start(*offload("D", "L:\\"))]:
        exits(NOT_PROVED, "one of two offloads at once finishes", run.done())
    for run in [w.start(*restore("C")), w.start(*restore("C"))]:
        done = run.done()
        check(done.code == 0 or (done.code == 1 and "run the same command again" in done.err),
              "one of two restores into one folder finishes, or yields to the other", done)
    restores(w, "C", "  and neither damages a file")


def changed_letters(w):
    w.drive("E", w.folder / "card-C")
    w.drive("F", w.folder / "E")
    w.unplug("G")
    fails("one keeper of three is too few", w.run(*restore("D")), "keeper")
    w.drive("X", w.folder / "G")
    restores(w, "D", "two are found under other letters, while a card has the old one")
    same(w.folder / "card-C", w.folder / "O/C", "  and the card is unchanged")


def full_disks(w):
    disk, home = w.drive("T"), ("--home", "S:\\second")
    with small_disk(disk, "4m") as mounted:
        if not mounted:
            check(True, "full disks # SKIP mounting needs root")
            return
        fails("a destination is too small", w.run(*restore("C", "T:\\C")), "space")
        w.drive("U")
        (w.stick / "pass word").write_text("seven lamps under the river bed\r\n")
        must(w.run(*home, "init", "other", "--locker", "camera", "--keeper", "t=T:\\",
                   "--keeper", "u=U:\\", "--need", "1", "--passphrase-file", "pass word"))
        home += "--passphrase-command", 'type "S:\\pass word"'
        fails("a keeper is full", w.run(*home, *offload("C")), "disks are full", "do not format")
        remount(disk, "size=64m")
        exits(NOT_PROVED, "  and takes the roll once it has space", w.run(*home, *offload("C")))
        w.unplug("U")
        exits(0, "  which a passphrase command unlocks", w.run(*home, *restore("C", "O:\\other")))
        same(w.folder / "card-C", w.folder / "O/other", "  byte for byte")


with Wine() as wine:
    wine.drive("O")
    for story in kills, busy_files, two_at_once, changed_letters, full_disks:
        story(wine)
finish()
