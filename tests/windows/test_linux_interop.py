#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The exe and the Linux program each restore what the other offloaded, with a keeper missing."""
import shutil

from production import KEEPERS, copy_key, exits, init_arguments, make_card, must, same
from wine import Wine, check, finish


def made_on_linux(w):
    card, out = make_card(w.drive("K"), 20_000_000), w.drive("O")
    (w.stick / "pass").write_text("هفت چراغ زیر بستر رودخانه\n")
    (w.stick / "notepad.txt").write_text("\ufeffهفت چراغ زیر بستر رودخانه\r\n")

    def linux(*arguments):
        return w.linux("--home", "main", "--passphrase-file", "pass", *arguments)

    def exe(*arguments, home="S:\\main"):
        return w.run("--home", home, "--passphrase-file", "S:\\notepad.txt", *arguments)

    must(linux(*init_arguments(w, linux=True)))
    copy_key(w, linux)
    must(linux("kit", "camera", "--out", "set.kit", "--new-passphrase-file", "pass"))
    must(linux("offload", card, "--to", "camera", "--roll", "A001"))
    w.unplug("E")
    exits(0, "the exe restores a roll from Linux", exe("restore", "camera\\A001", "O:\\one"))
    same(card, out / "one", "  byte for byte")
    exits(0, "  and verifies its MHL history", w.run("mhl", "verify", "O:\\one"))

    w.drive("H", w.folder / "E")
    exits(7, "the exe offloads that folder with a kit, to a disk whose letter has changed",
          exe("offload", "O:\\one", "--kit", "set.kit", "--to", "camera", "--roll", "B001",
              home="set"))
    (w.folder / "F").rename(w.folder / "seized")
    exits(0, "Linux restores it", linux("restore", "camera/B001", out / "two"))
    same(card, out / "two", "  byte for byte")
    check(len(list(out.glob("two/ascmhl/*.mhl"))) > len(list(out.glob("one/ascmhl/*.mhl"))),
          "  with a longer MHL history")
    exits(0, "  which Linux verifies", w.linux("mhl", "verify", out / "two"))
    (out / "two/CLIP/0.XML").write_text("altered")
    exits(4, "the exe notices an altered clip", w.run("mhl", "verify", "O:\\two"))


def made_on_windows(w):
    card, out = make_card(w.drive("K")), w.drive("O")
    exits(0, "the exe creates a production", w.run(*init_arguments(w), "--no-passphrase"))
    copy_key(w, w.run)
    exits(7, "and offloads", w.run("offload", "K:", "--to", "camera", "--roll", "A001"))
    shard = max((p for p in (w.folder / "E").rglob("*") if p.is_file()),
                key=lambda p: p.stat().st_size)
    before = shard.read_bytes()
    shard.unlink()
    done = w.run("repair")
    check(shard.exists() and shard.read_bytes() == before, "repair replaces a lost shard", done)

    shutil.copytree(w.stick / "safelight-home", w.stick / "main")
    done = w.linux("--home", "main", "keeper", "list", "--json")
    check([k["place"] for k in done.json["keepers"]] == ["/media/E", "/media/F", "/media/G"],
          "the keepers' places are stored as POSIX paths", done)
    for name in "ab":  # Linux searches only mounted disks by itself
        must(w.linux("--home", "main", "keeper", "move", name, w.folder / KEEPERS[name]), 0, 7)
    must(w.linux("--home", "main", "restore", "camera/A001", out / "one"))
    same(card, out / "one", "Linux restores from two of its keepers")


def updated_by_a_member(w):
    card, out = make_card(w.drive("K")), w.drive("O")

    def linux(home, *arguments):
        return w.linux("--home", home, *arguments)

    must(linux("main", *init_arguments(w, linux=True), "--no-passphrase"))
    copy_key(w, linux, "main")
    must(linux("runner", "person", "new", "--name", "Runner", "--out", "runner.card",
               "--no-passphrase"))
    must(linux("main", "invite", "runner.card"))
    must(linux("runner", "person", "accept", "runner.invite", "--yes"))
    (w.folder / "G").rename(w.folder / "away")
    must(linux("main", "offload", card, "--to", "camera", "--roll", "A001"), 6, 7)
    (w.folder / "away").rename(w.folder / "G")
    exits(0, "a member without a locker updates a disk with the exe",
          w.run("--home", "S:\\runner", "keeper", "fill", "c", "--quick"))
    (w.folder / "E").rename(w.folder / "seized")
    for spool in w.stick.glob("main/productions/*/spool"):  # restore would use it
        shutil.rmtree(spool)
    must(linux("main", "restore", "camera/A001", out / "one"))
    same(card, out / "one", "  and Linux restores from that disk")


for journey in made_on_linux, made_on_windows, updated_by_a_member:
    with Wine() as wine:
        journey(wine)
finish()
