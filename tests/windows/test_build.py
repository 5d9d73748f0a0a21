#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""What windows/build puts into safelight.exe: its protections, translations, pages and libraries,
and the errors for what it lacks. The Linux program gives the expected output."""
import os
import re
import shutil
import socket
import subprocess
import sys
import time

from wine import EXE, LINUX, TOP, Wine, check, finish

HOME = ["--home", "H:\\home"]
CLIPS = {"Été.MOV": 1, "فیلم.mov": 2, "a🎬.mov": 3, "C0001.MP4": 11, "C0002.MP4": 100}


def linux(w, *arguments, **options):
    done = w.linux("--home", w.folder / "H/home", *arguments, **options)
    assert done.code in (0, 7), done
    return done


def same(w, *arguments, **env):
    ours, theirs = w.run(*HOME, *arguments, env=env), linux(w, *arguments, env=env)
    check(ours.code == theirs.code and ours.out and ours.out == theirs.out,
          f"as on Linux: {' '.join([*arguments, *env.values()])}", f"{ours}\n{theirs}")
    return ours.out


def lines(done):
    return sorted(done.out.splitlines())


def libraries(w):
    shutil.copy(EXE.parent / "work/library_cases.exe", w.stick)
    done = w.run(program="S:\\library_cases.exe")
    check(done.code == 0, "passes library_cases.c", done)


def protections(w):
    header = subprocess.check_output(["x86_64-w64-mingw32-objdump", "-p", EXE], text=True)
    check(all(flag in header for flag in ("HIGH_ENTROPY_VA", "DYNAMIC_BASE", "NX_COMPAT", "DIR64")),
          "has DEP, and ASLR with its relocations")
    content = EXE.read_bytes()
    check(content[content.index(b"PE\0\0") + 8:][:4] == bytes(4) and bytes(TOP) not in content,
          "contains neither the time nor the folder of its build")
    check(b'level="asInvoker"' in content, "asks for no administrator")
    done = w.run("--version")
    check("tested under Wine only" in done.out, "--version calls it a preview", done)


def production(w):
    card = w.drive("K")
    w.drive("H")
    for name, size in CLIPS.items():
        (card / name).write_bytes(os.urandom(size))
    os.utime(card / "C0001.MP4", (-10**8, -10**8))
    keepers = [f"--keeper={d}={w.drive(d)},device={d}" for d in "ef"]
    linux(w, "init", "film", "--no-passphrase", "--need=1", "--locker=camera", *keepers)
    linux(w, "home", "abroad", "--out", w.drive("H") / "spare-key", "--new-no-passphrase")
    linux(w, "offload", card, "--to=camera", "--roll", "A001")


def text_and_dates(w):
    errors = set()
    for language, extra in ("en", 1), ("en", 2), ("fa_IR", 2), ("de:fr", 1), ("fr", 2), ("ar", 11):
        command = ["init", "x" * (64 + extra), "--no-passphrase", "--need=1", "--locker=camera",
                   "--keeper=a=a", "--keeper=b=b", "--home=unused"]
        ours, theirs = (run(*command, env={"LANGUAGE": language}) for run in (w.run, w.linux))
        check(ours.err == theirs.err, f"plural of {extra} in {language}", f"{ours}\n{theirs}")
        errors.add(re.sub(r"\d|xx+", "", ours.err))
    check(len(errors) == 6, "  and all these forms differ", errors)
    for zone in "AFT-4:30", "COT5":
        same(w, "ls", TZ=zone)
    same(w, "ls", "camera/A001", TZ="UTC0")  # one clip is dated before 1970
    for pattern in "éT?.*", "a?.mov", "c000[!1].*", "*یل*":
        same(w, "ls", pattern)
    (w.folder / "fr_FR.UTF-8").symlink_to("/usr/lib/locale/C.utf8")  # Wine needs only the name
    done = w.run("mount", env={"LANG": "fr_FR.UTF-8", "LOCPATH": str(w.folder)})
    check("ne fonctionne pas" in done.err, "follows the display language of Windows", done)


def unavailable(w):
    before = set(w.folder.glob("[EFHK]/**/*"))
    offload = ["offload", "K:\\", "--to=camera", "--roll", "A002"]
    for command in (["keep", "serve"], ["mount", "K:\\"], ["testimony", "date"],
                    [*offload, "--clear"], [*offload, "--proxies"],
                    ["keeper", "add", "far=davs://127.0.0.1:1/film"]):
        done = w.run(*HOME, "--json", *command, env={"LANGUAGE": "fr"})
        check(done.code != 0 and done.json.get("error_kind") == "not-on-windows" and
              "on Windows: " in done.json["error"], f"refuses {' '.join(command)}", done)
    done = w.run("scrub", "K:\\C0001.MP4", "--out", "H:\\clean")
    check(done.code != 0 and "Safelight on Linux" in done.err, "refuses scrub", done)
    check(before == set(w.folder.glob("[EFHK]/**/*")), "  and has written nothing")


def timestamps(w):
    folder = w.drive("T")
    (folder / "text").write_text("A summons came.\n")
    added = re.search(r'"id":"(\w+)"',
                      linux(w, "--json", "testimony", "add", folder / "text", "--to=camera").out)[1]
    linux(w, "testimony", "sort", added, "--summary", folder / "text", "--heard=self",
          "--may=court")
    server = w.spawn([sys.executable, TOP / "tests/servers/timestamp_authority.py", folder,
                      "berg", "tal"], stdin=subprocess.PIPE)
    while not (folder / "authorities").exists() and server.poll() is None:
        time.sleep(0.05)
    shutil.copy(folder / "authorities", w.folder / "H/home")
    linux(w, "testimony", "date")
    linux(w, "testimony", "export", "--for=court", "--out", folder / "court")
    ours = w.run("testimony", "verify", "T:\\court", env={"ROOTS": "T:\\root.pem"})
    theirs = linux(w, "testimony", "verify", folder / "court", env={"ROOTS": f"{folder}/root.pem"})
    check(ours.code == 0 and lines(ours) == lines(theirs), "verifies timestamps",
          f"{ours}\n{theirs}")
    (w.stick / "usr/local/ssl").mkdir(parents=True)
    shutil.copy(folder / "root.pem", w.stick / "usr/local/ssl/cert.pem")
    ours = w.run("testimony", "verify", "T:\\court")
    theirs = w.linux("testimony", "verify", folder / "court")
    check(ours.code == 4 and lines(ours) == lines(theirs), "  and trusts no root on the stick",
          f"{ours}\n{theirs}")


def remote_keeper(w):
    with socket.create_server(("127.0.0.1", 0)) as free:
        address = free.getsockname()
    root, place = w.folder / "server", f"127.0.0.1:{address[1]}"
    invitation = w.folder / "invitation"
    invitation.write_text(linux(w, "keep", "invite", "--root", root, "--address", place).out)
    server = w.spawn([LINUX, "keep", "--root", root, "--listen", place])
    while server.poll() is None:
        with socket.socket() as probe:
            if probe.connect_ex(address) == 0:
                break
        time.sleep(0.05)
    linux(w, "keeper", "add", f"far=@{invitation}")
    (w.drive("L") / "clip.mov").write_bytes(clip := os.urandom(5000))
    done = w.run(*HOME, "offload", "L:\\", "--to=camera", "--roll", "B001", timeout=60)
    check(done.code == 7 and "cannot reach servers" in done.err,
          "offloads to the folders of a production that also has a server", done)
    done = w.run(*HOME, "restore", "camera/B001", "H:\\out", timeout=60)
    check(done.code == 0 and (w.folder / "H/out/clip.mov").read_bytes() == clip,
          "  and restores from them", done)


def app_page(w):
    done = w.run("app", "--out", "K:\\windows.html")
    linux(w, "app", "--out", w.folder / "K/linux.html")
    pages = [page.read_bytes() for page in w.folder.glob("K/*.html")]
    check(len(pages) == 2 and pages[0] == pages[1], "writes the same app page", done)


with Wine() as wine:
    for part in (protections, libraries, production, text_and_dates, unavailable, app_page,
                 timestamps, remote_keeper):
        part(wine)
finish()
