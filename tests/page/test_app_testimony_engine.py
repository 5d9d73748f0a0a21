#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The testimony commands in the app's engine, without screens, and what Linux makes of their work.
The cases follow one another, in one production.

usage: test_app_testimony_engine.py     SAFELIGHT is the program, SL_SOURCE the repository
"""
import io
import os
import pathlib
import re
import subprocess
import sys
import tarfile
import tempfile

sys.dont_write_bytecode = True
import app  # noqa: E402
from app_production import KEEPERS, Tap, World, files_in  # noqa: E402
from testimony_production import authorities  # noqa: E402

TEXT = "دیروز مادرم را خواستند."
SUMMARY = "A relative was summoned."
VOICE = b"OggS" + os.urandom(300_000)


def run(page, *args, code=0, **more):
    """The result in the app, with the kinds of its warnings."""
    done = page.command("--json", "--progress=json", "--home", "/media/home", "testimony", *args,
                        **more)
    assert done.exit == code, (args, done.stdout, done.stderr)
    assert not any(path.startswith("/dev/") for path in done.kept), done.kept.keys()
    return {**done.json, "kinds": re.findall(r'"kind":"([\w-]+)"', done.stderr)}


def find(listing, text=TEXT):
    return next(one for one in listing["told"] if one["text"] == text)


def from_the_page(world, files, *options):
    """As tell.html makes it, for the key in the page that the app saved."""
    recipient = re.search(r"age1\w{58}", (world.top / "out/notes.html").read_text("utf-8"))[0]
    archive = io.BytesIO()
    with tarfile.open(fileobj=archive, mode="w", format=tarfile.USTAR_FORMAT) as tar:
        for name, content in files.items():
            member = tarfile.TarInfo(name)
            member.size = len(content)
            tar.addfile(member, io.BytesIO(content))
    return subprocess.check_output(["age", "-r", recipient, *options], input=archive.getvalue())


def saves_the_same_page_as_linux(page, world):
    made = run(page, "page", "--out=/media/out/notes.html")
    assert made["sha256"] == world.native("testimony", "page", "--out=native.html")["sha256"]


def adds_a_file_from_the_page_a_chat_and_a_voice_message(page, world):
    chat = b"".join(b"[14.05.26, 10:02] A:\n" + from_the_page(world, {"text.txt": text}, "--armor")
                    for text in (b"First.", b"Second."))
    inputs = {"came.age": from_the_page(world, {"text.txt": TEXT.encode(), "1.ogg": VOICE}),
              "chat.txt": chat, "voice.ogg": VOICE}
    for name, content in inputs.items():
        (world.top / "out" / name).write_bytes(content)
        run(page, "add", f"/media/out/{name}")
    told = run(page, "list")["told"]
    assert told == world.native("testimony", "list")["told"]
    assert sorted((one["text"], len(one["files"])) for one in told) == [
        ("", 1), ("First.", 0), ("Second.", 0), (TEXT, 1)]
    run(page, "show", find({"told": told})["full_id"], "--out=/media/out/shown")
    assert files_in(world.top / "out/shown") == {b"1.ogg": VOICE}


def reviews_without_a_question(page, world):
    name = find(run(page, "list"))["full_id"]
    empty = ["--date=", "--until=", "--act=", "--who=", "--summary=-"]
    run(page, "sort", *empty, "--", name, input="")
    for option, kind in ("--date=۲۴/۲/۱۴۰۵", "date-ambiguous"), ("--until=1405", "date-order"):
        assert run(page, "sort", option, name, code=2)["error_message"]["kind"] == kind
    run(page, "sort", "--date=\u200f۱۴۰۵/۲/۲۴", "--act=summons", "--summary=-", "--heard=self",
        "--may=court,fund", name, input=SUMMARY)
    one = find(world.native("testimony", "list"))
    assert (one["date"], one["summary"], one["may"]) == ("2026-05-14", SUMMARY, "court,fund")


def refuses_what_needs_linux(page, _world):
    for args in (["date"], ["verify", "/media/out"],
                 ["export", "--for=fund", "--files", "--out=/media/out/copies"]):
        refusal = run(page, *args, code=5)
        assert refusal["error_kind"] == "not-in-browser" and "Linux" in refusal["error"]


def shows_a_timestamp_as_unchecked_although_linux_has_verified_it(page, world):
    with authorities(world.top / "tsa", world.top / "home"):
        world.native("testimony", "date")
    dated = find(world.native("testimony", "list"))["dated"]
    world.give(page, *KEEPERS)  # with the roots that Linux saved
    one = find(run(page, "list"))
    assert dated > 0 and one["dated"] == 0 and abs(one["dated_unchecked"] - dated) < 600


def linux_verifies_the_exports(page, world):
    world.native("--home=lawyer", "person", "new", "--name=lawyer", "--out=out/lawyer.card",
                 "--no-passphrase")
    for reader, unaltered in ("court", 2), ("fund", 1):
        folder, opened = world.top / "out" / reader, world.top / f"opened-{reader}"
        made = run(page, "export", f"--for={reader}", f"--out=/media/out/{reader}")
        assert (made["texts"], made["left_out"], made["undated"]) == (1, 3, 0)
        assert made["kinds"] == ["timestamps-unchecked"], made
        found = world.native("testimony", "verify", folder, "--roots=tsa/root.pem")
        assert (found["unaltered"], found["wrong"]) == (unaltered, 0), found
        html = (folder / "index.html").read_text("utf-8")
        assert "checks no timestamps" in html and "certify" not in html
        assert (TEXT in html) == (reader == "court")
        assert ",(not checked: " in (folder / "table.csv").read_text("utf-8")

        run(page, "export", f"--for={reader}", "--to=/media/out/lawyer.card",
            f"--out=/media/out/{reader}.age")
        world.native("decrypt", "-i", "lawyer/identity.txt", f"out/{reader}.age", "-o", "case.tar",
                     "--force")
        with tarfile.open(world.top / "case.tar") as tar:
            tar.extractall(opened)
        assert files_in(opened) == files_in(folder)


def says_why_an_export_holds_a_testimony_back(page, _world):
    name = find(run(page, "list"))["full_id"]
    addition = run(page, "add", f"--about={name}", "-", input="One more thing.")["told"][0]["id"]
    assert find(run(page, "list"))["held"] == "addition-unreviewed"
    held = run(page, "export", "--for=court", "--out=/media/out/held", code=5)["ask_again"]
    assert [(one["id"], one["reason"]) for one in held] == [(name, "addition-unreviewed")]
    run(page, "sort", "--heard=self", addition)
    assert find(run(page, "list"))["held"] == ""


def a_withdrawal_needs_most_disks_and_binds_linux(page, world):
    name = find(run(page, "list"))["full_id"]
    world.give(page, "a")
    for args in (["export", "--for=court", "--out=/media/out/early"],
                 ["sort", "--may=nobody", name]):
        refusal = run(page, *args, code=6)
        assert refusal["error_message"]["kind"] == "connect-keepers", refusal
    world.give(page, "a", "b")  # and another copy of the key folder, with an empty spool
    run(page, "sort", "--may=nobody", name)
    away = (world.top / "a").rename(world.top / "away")
    assert find(world.native("testimony", "list"))["may"] == ""
    away.rename(world.top / "a")
    refusal = world.native("testimony", "export", "--for=court", "--out=late", codes=(5,))
    assert refusal["error_message"]["kind"] == "no-consent"
    assert not (world.top / "late").exists() and not (world.top / "out/early").exists()


def main():
    if why := app.missing():
        print(f"1..0 # SKIP {why}")
        return 0
    tap = Tap("testimony")
    with tempfile.TemporaryDirectory() as name, app.App() as page:
        world = World(pathlib.Path(name), locker="notes")
        world.give(page, *KEEPERS)
        tap.run([saves_the_same_page_as_linux, adds_a_file_from_the_page_a_chat_and_a_voice_message,
                 reviews_without_a_question, refuses_what_needs_linux,
                 shows_a_timestamp_as_unchecked_although_linux_has_verified_it,
                 linux_verifies_the_exports, says_why_an_export_holds_a_testimony_back,
                 a_withdrawal_needs_most_disks_and_binds_linux], page, world)
    return tap.end()


if __name__ == "__main__":
    sys.exit(main())
