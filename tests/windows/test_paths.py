#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Paths are taken as people type them on Windows, and shown in the same way."""
from production import PERSIAN, exits, make_card, must, same
from wine import Wine, check, finish


def in_cmd(w, line):
    """The line reaches the program as it is, without Wine's quoting of each argument."""
    (w.stick / "typed.bat").write_text(f"@{line}\r\n")
    return w.run("/c", "typed.bat", program="cmd")


with Wine() as w:
    card, out = make_card(w.drive("K")), w.drive("O")
    for letter in "EFG":
        (w.drive(letter) / "my film").mkdir()
    exits(0, "init takes three spellings of a place", w.run(
        "init", "film", "--need", "2", "--locker", "camera", "--no-passphrase", "--keeper", "a=E:",
        "--keeper", "b=f:/my film,device=red/2", "--keeper=c=G:\\my film\\,device=G:"))
    check((w.stick / "safelight-home/productions").is_dir(), "the key folder is beside the exe")
    keepers = w.run("keeper", "list", "--json").json["keepers"]
    check([k["place"] for k in keepers] == ["E:\\", "F:\\my film", "G:\\my film"],
          "JSON shows Windows paths", keepers)
    check([k["device"] for k in keepers[1:]] == ["red/2", "G:"], "labels are unchanged", keepers)
    done = w.run("keeper", "list", "--json", env={"SAFELIGHT_INTERNAL_PATHS": "1"})
    check(done.json["keepers"][1]["place"] == "/media/F/my film", "the window's does not", done)

    exits(7, "K: is the whole card, also from a folder on it",
          w.run("offload", "K:", "--to", "camera", "--roll", "A001", cwd=card / "CLIP"))
    (out / "in").mkdir()
    for typed, name in (("o:/1", "1"), ("O:\\2\\", "2"), ('"O:\\3 x"', "3 x"), ("..\\4", "4"),
                        (".\\5\\", "in/5"), ("\\6", "6"), ("O:7", "in/7"), ("\\\\?\\O:\\8", "8"),
                        ("O:\\a=b,c", "a=b,c"), ("O:\\" + PERSIAN, PERSIAN)):
        must(w.run("restore", "camera\\A001\\", typed, cwd=out / "in"))
        same(card, out / name, f"restores into {typed}")
    done = in_cmd(w, 'safelight restore camera\\A001 "O:\\my cut\\" --json --production "film"')
    check(done.json.get("dest") == "O:\\my cut", "a backslash may precede the closing quote", done)

    for command in (["status"], ["cards"], ["keeper", "list"], ["keeper", "test", "b"], ["check"],
                    ["mhl", "verify", "O:\\1"], ["report", "A001", "--out", "O:"], ["repair"],
                    ["restore", "camera/A001", "O:\\9"],
                    ["restore", "camera/A001", "Q:\\x"], ["mhl", "verify", "\\\\?\\Q:\\x"]):
        text = w.run(*command, "-v").text + w.run(*command, "--json", "--progress=json").text
        check("/media/" not in text and "--help" not in text,
              f"no internal path in: {' '.join(command)}", text)

    done = w.run("cards", "K:\\CLIP")
    check("'K:\\CLIP'" in done.err, "an unexpected path is shown as it was typed", done)

    (w.stick / "safelight-home").rename(w.stick / "keys & more")
    done = w.run("ls")
    check(done.last.strip() == 'safelight --home "S:\\keys & more" ls', "quotes a command", done)
    check("camera" in in_cmd(w, done.last.strip()).out, "  which cmd runs")
    done = w.run("ls", "$(x)&y'")
    check(done.last.endswith(" '$(x)?y'''"), "  and in which neither shell runs a name", done)
    (w.stick / "keys & more").rename(w.stick / PERSIAN)
    exits(0, "a variable names the key folder",
          w.run("ls", env={"SAFELIGHT_HOME": f'"s:\\{PERSIAN}\\"'}))
    left = [p for p in (w.prefix / "drive_c/users").rglob("*") if "safelight" in p.name.lower()]
    check(not left, "nothing is left in the profile", left)
finish()
