#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The exe alone: the checklist, trustees, the record, languages and the rehearsal."""
import re
import shutil
import subprocess
import sys
import time

from production import KEEPERS, exits, init_arguments, make_card, must, same
from wine import TOP, Wine, check, finish


def checklist(w):
    exits(0, "setup starts", w.run("setup", "start", "film", "--situation", "alone",
                                   "--no-passphrase"))
    for name, letter in KEEPERS.items():
        w.drive(letter)
        must(w.run("setup", "keeper", f"{name}={letter}:\\", "--labels", f"device={name}"))
    exits(0, "setup creates the production", w.run("setup", "create"))
    done = w.run("keeper", "list", "--json")
    check([k["place"] for k in done.json["keepers"]] == ["E:\\", "F:\\", "G:\\"],
          "  on the disks that were named", done)


def trustees(w):
    def run(who, *arguments):
        return w.run("--home", f"S:\\{who}", *arguments)

    card, names = make_card(w.drive("K")), ("ana", "bo", "cy")
    for who in *names, "ed":
        must(run(who, "person" if who == "ed" else "trustee", "new", "--name", who,
                 "--out", f".\\{who}.card", "--no-passphrase"))
    exits(0, "init takes trustees",
          run("admin", *init_arguments(w), "--no-passphrase", "--quorum", "2",
              *(f"--trustee={who}=S:\\{who}.card" for who in names)))
    for who in names:
        exits(0, f"{who} accepts", run(who, "trustee", "accept", f"s:/{who}.invite", "--yes"))
    must(run("admin", "invite", "ed=S:\\ed.card"))
    must(run("ed", "person", "accept", "ed.invite", "--yes"))
    must(run("admin", "offload", "K:\\", "--to", "camera", "--roll", "A001"), 7)
    exits(5, "the editor cannot restore yet", run("ed", "restore", "camera/A001", "back"))

    reason = 'E:\\cut "two" از /media/E/x\\'
    must(run("ed", "unlock", "camera", "--reason", reason), 0, 6)
    request = run("ana", "requests", "--json").json["requests"][0]
    check(request["reason"] == reason, "a reason arrives as it was typed", request)
    check("از /media/E/x" in run("ana", "requests").out, "  and is not shown as a path")
    for who in names[:2]:
        must(run(who, "approve", request["request"], "--yes"))
    exits(0, "two trustees unlock the locker", run("ed", "unlock", "camera"))
    must(run("ed", "restore", "camera/A001", "back"))
    same(card, w.stick / "back", "the editor restores the card")


def record(w):
    def linux(*arguments):
        return must(w.linux("--home", "safelight-home", *arguments))

    tsa = w.drive("T")
    server = w.spawn([sys.executable, TOP / "tests/servers/timestamp_authority.py", tsa,
                      "berg", "tal"], stdin=subprocess.PIPE)
    linux(*init_arguments(w, linux=True), "--no-passphrase")
    (w.stick / "text.txt").write_text("They took the disks.\n")
    added = must(w.run("testimony", "add", "S:\\text.txt", "--to=camera", "--json"),
                 0, 7).json["told"][0]["id"]
    exits(0, "the exe sorts a testimony",
          w.run("testimony", "sort", added, "--summary", ".\\text.txt",
                "--heard", "self", "--may", "court"))
    while not (tsa / "authorities").exists() and server.poll() is None:
        time.sleep(0.1)
    shutil.copy(tsa / "authorities", w.stick / "safelight-home")
    linux("testimony", "date")
    linux("testimony", "export", "--for", "court", "--out", "court")
    verify = "testimony", "verify", "S:\\court\\", "--roots", "T:\\root.pem"
    exits(0, "the exe verifies an export and its timestamps", w.run(*verify))
    for file in (w.stick / "court").rglob("*.txt"):
        file.write_bytes(file.read_bytes().replace(b"took", b"left"))
    exits(4, "  and notices an altered testimony", w.run(*verify))


def languages(w):
    seen = set()
    for language in "en", "fa", "ar", "fr":
        env = {"LANGUAGE": language}
        done = w.run("keeper", "lisst", env=env)
        check(done.err == w.linux("keeper", "lisst", env=env).err and done.err not in seen,
              f"{language}: a message is the same as on Linux", done)
        seen.add(done.err)
        done = w.run("identify", "S:\\no such\\file", env=env)
        check("S:\\no such\\file" in done.err, f"{language}: a message shows a Windows path", done)


def rehearsal(w):
    done = exits(0, "the rehearsal passes", w.run("rehearse", "--clip-mb", "2"))
    check("do not format" in done.text and not re.search("safe to format:|ffmpeg", done.text),
          "  and claims neither a proof nor real clips", done)
    check("S:\\safelight-rehearsal-" in done.err and len(list(w.stick.iterdir())) == 1,
          "  in a folder beside the program, which it removes", done)


for journey in checklist, trustees, record, languages, rehearsal:
    if journey.__name__ in sys.argv or len(sys.argv) == 1:
        with Wine() as wine:
            journey(wine)
finish()
