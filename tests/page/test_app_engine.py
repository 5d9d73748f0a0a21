#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The app's engine in Chromium, without its screens: the OS abstraction, and real commands in both
directions with the native program.

usage: test_app_engine.py [CASE...]     SAFELIGHT is the program, SL_SOURCE the repository
"""
import base64
import gzip
import hashlib
import json
import os
import pathlib
import shutil
import subprocess
import sys
import tarfile
import tempfile

sys.dont_write_bytecode = True
import app  # noqa: E402
from app_production import KEEPERS, Skip, Tap, World, files_in  # noqa: E402

SHARED = pathlib.Path(os.environ.get("SL_SHARED", app.PAGE.parents[2] / "shared"))
JOINED = "فیلم\u200cها"  # an ordinary Persian word, with a zero-width non-joiner
RESPELLED = "فیلم\u200aها"  # with a hair space
MODULE = "document.getElementById('engine-module').firstChild.data"
CLIPS = {b"CLIP/empty.MXF": b"", b"CLIP/one.MXF": b"1", b"CLIP/large.MXF": os.urandom(9_000_000)}
ODD_NAMES = [
    "plain.mov", "صحنه.mov", JOINED + ".mov", "می\u200cروم.MP4", "a\u200db.mov", "a\u200eb.mov",
    "a\u200fb.mov", "\u202eevil.mov", "\ufeffmark.mov", "soft\u00adhyphen.mov", "\u0600sign.mov",
    "\u06dd.mov", "a:b.mov", "a?b.mov", "a*b.mov", 'a"b.mov', "a<b>.mov", "a|b.mov", "a\\b.mov",
    "a_b.mov", " before.mov", "after.mov ", "dot.", "~tilde.mov", "tilde~", "a~1.mov", ".hidden",
    "...", "aux.wav", "CON", "nul.tar.gz", "lpt1.txt", "desktop.ini", "link.lnk", "site.url",
    "x.{20D04FE0-3AEA-1069-A2D8-08002B30309D}", "new\nline.mov", "tab\t.mov", "del\x7f.mov",
    "e\u0301.mov", "\u00e9.mov", "🎬.mov", "\u00a0space.mov", "100%25#&;.mov", "n" * 251 + ".mov",
    "ی" * 120 + "\u200c.mov", "clip.mov.crswap", os.fsdecode(b"latin\xe9.mov"),
    f"{JOINED}/inside.mov", "a:b/c?d/e.mov", "x\u200cy.mov", "x\u200ay.mov", "\u200e", "?..",
]


def warnings_of(result):
    said = [json.loads(line) for line in result.stderr.splitlines()]
    return [one["text"] for one in said if one.get("say") == "warning"]


# ---- the OS abstraction: engine_cases.c ----

def passes(running):
    result = running.finish()
    assert result.exit == 0, result
    return result


def files_behave_alike_on_a_disk_and_in_memory(page, _disk):
    for folder in "/media/disk", "/tmp":
        for case in "names", "contents":
            passes(page.start(case, folder))


def claims_nothing_that_a_browser_cannot_know(page, _disk):
    passes(page.start("claims", "/media/disk"))


def a_lock_holds_against_other_commands_until_its_holder_ends(page, _disk):
    holder = page.start("hold_lock", "/media/disk", interactive=True)
    holder.wait_line("locked")
    assert page.command("try_lock", "/media/disk").stdout == "held\n"
    holder.kill()
    assert holder.finish().stdout == "locked\n"
    assert page.command("try_lock", "/media/disk").stdout == "free\n"


def notices_a_disk_that_goes_and_comes_back(page, disk):
    running = page.start("pulled", "/media/disk", interactive=True)
    running.wait_line("pull")
    away = disk.rename(disk.with_name("away"))
    running.write("\n")
    running.wait_line("return")
    (away / "keeper/shard").write_text("changed")
    away.rename(disk)
    running.write("\n")
    passes(running)


def reads_beyond_4_gib_and_after_2038(page, disk):
    with open(disk / "sparse", "wb") as file:
        file.seek(5 << 30)
        file.write(b"end")
    os.utime(disk / "sparse", (2222222222, 2222222222))
    page.call("Emulation.setTimezoneOverride", timezoneId="Asia/Tehran")
    for folder in "/media/disk", page.give_listing(disk, "listed"):
        passes(page.start("large_offsets", folder))
        passes(page.start("dates", folder))


def threads_keep_their_own_state(page, _disk):
    assert passes(page.start("threads", "/tmp")).stdout == "thread\n" * 8


def notices_that_the_computer_has_slept(page, _disk):
    """The worker's wall clock jumps by a minute when the input arrives."""
    script = "document.getElementById('engine-worker').firstChild"
    jump = ("addEventListener('message', ({data}) => { const {now} = Date; "
            "if (data.text === 's') Date.now = () => now() + 60000; });")
    page.run(f"{script}.insertData(0, {json.dumps(jump)}); engine.loaded = null")
    running = page.start("sleeps", "/tmp", interactive=True)
    running.wait_line("sleep")
    running.write("s")
    passes(running)
    page.run(f"{script}.deleteData(0, {len(jump)}); engine.loaded = null")


def simd_loops_agree_with_libsodium_and_isal(page, _disk):
    passes(page.start("simd", "/tmp"))


# ---- the worker's scripts, with calls in an order that the C cannot force ----

def in_scripts(page, disk, code):
    """Runs `code` with `file`, a new DiskFile, and `large`, which is too much to be collected.
    The writer's jobs are done in place."""
    bundle = page.run("document.getElementById('engine-worker').textContent")
    scripts = bundle[bundle.index("{") + 1:bundle.rindex("}")]  # Its wrapper hides all names.
    return page.run(f"""(async () => {{
        let onmessage;
        const navigator = {{onLine: false}};
        const postMessage = async ({{type, question, job, buffer, count}}) => type === "helper" &&
            takeAnswer({{question, answer: {{
                result: await doWriterJob(job, new Uint8Array(buffer, 0, count))}}}});
        {scripts}
        const folder = {page.handle_of(disk)};
        const handle = await folder.getFileHandle('script', {{create: true}});
        const file = new DiskFile(handle, true, () => {{}}, folder);
        const large = () => new Uint8Array(LARGE_WRITE_BYTES);
        try {{ {code} }} finally {{ await file.dropStream(); }}
    }})()""")


def a_read_sees_what_another_thread_has_written(page, disk):
    assert in_scripts(page, disk, """
        await file.write(0, () => Uint8Array.of(1, 2, 3));
        const [, bytes] = await Promise.all([file.write(3, large), file.read(0, 3)]);
        return [...bytes];""") == [1, 2, 3]


def a_large_file_pauses_when_the_computer_goes_online(page, disk):
    assert in_scripts(page, disk, """
        await file.write(0, large);
        navigator.onLine = writeGate.stopped = true;
        return await file.write(1, large).catch((why) => why.errno) === ERRNO.ECANCELED;""")


def a_write_that_fails_at_4_gib_is_too_large(page, disk):
    assert in_scripts(page, disk, """
        await file.write(0, large);
        file.streamSize = 2 ** 32 - 2;
        file.stream.writeParts = () => Promise.reject(new DOMException('', 'InvalidStateError'));
        return await file.write(2 ** 32 - 2, large).catch((why) => why.errno) === ERRNO.EFBIG;""")


# ---- the command ----

def restores_with_a_keeper_missing(page, world):
    world.give(page, "b", "c")
    result = passes(world.restore(page, "A001", "/media/out/one"))
    assert files_in(world.top / "out/one") == CLIPS
    assert result.json["free_bytes"] == 0 and result.json["keepers"][0]["away"], result
    assert warnings_of(result) == [], "it is normal that a disk is elsewhere"
    assert not [name for name in os.listdir(world.top / "out/one") if name.startswith(".")]


def fails_with_too_few_keepers(page, world):
    world.give(page, "a")
    assert world.restore(page, "A001", "/media/out/few").finish().exit != 0
    assert files_in(world.top / "out/few").items() <= {b"CLIP/empty.MXF": b""}.items()


def restores_from_lists_into_memory(page, world):
    world.give(page)
    for name in "ac":
        page.give_listing(world.top / name)
    result = passes(world.restore(page, "A001/CLIP/one.MXF", "/tmp/out"))
    assert result.kept["/tmp/out/CLIP/one.MXF"] == b"1"


def restores_every_odd_name_and_says_which_it_changed(page, world):
    card = {os.fsencode(name): str(number).encode() for number, name in enumerate(ODD_NAMES)}
    world.offload(JOINED, card)
    world.give(page, *KEEPERS)
    result = passes(world.restore(page, JOINED, "/media/out/odd"))
    back = files_in(world.top / "out/odd")
    assert sorted(back.values()) == sorted(card.values())
    kept = {name for name in card if back.get(name) == card[name]}
    assert {os.fsencode(name) for name in ("plain.mov", "صحنه.mov", "🎬.mov")} <= kept
    for old, new in (("می\u200cروم.MP4", "می\u200aروم.MP4"),
                     ("soft\u00adhyphen.mov", "softhyphen.mov"),
                     (f"{JOINED}/inside.mov", f"{RESPELLED}/inside.mov"),
                     ("a:b/c?d/e.mov", "a b/c d/e.mov"), ("x\u200ay.mov", "x\u200ay.mov")):
        assert back.get(new.encode()) == card[old.encode()], (old, sorted(back))
    changed = len(card) - len(kept) + 2  # a third folder in the last paths, and the roll's MHL
    assert changed > 20 and warnings_of(result)[-1].endswith(f": {changed}"), warnings_of(result)
    # Earlier releases gave every changed name a hash. Their saves are continued.
    earlier = "فیلم_ها~" + hashlib.sha256(JOINED.encode()).hexdigest()[:16]
    (world.top / "out/odd" / RESPELLED).rename(world.top / "out/odd" / earlier)
    back = files_in(world.top / "out/odd")
    again = passes(world.restore(page, JOINED, "/media/out/odd"))
    assert again.json["kept_files"] == len(card) and files_in(world.top / "out/odd") == back


def renames_a_destination_that_has_the_rolls_name(page, world):
    roll = JOINED + "2"
    world.offload(roll, {b"a.MXF": b"1"})
    world.give(page, *KEEPERS)
    for kept in 0, 1:
        result = passes(world.restore(page, roll, f"/media/out/{roll}"))
        [folder] = (world.top / "out").glob(RESPELLED + "2")
        assert files_in(folder) == {b"a.MXF": b"1"} and result.json["kept_files"] == kept
        assert any(folder.name in warning for warning in warnings_of(result)), result
    assert world.restore(page, roll, f"/media/out/{JOINED}3").finish().exit != 0


def refuses_an_argument_that_would_become_two(page, _world):
    running = page.start("--version\0--json")
    assert page.run(f"{running.name}.command.done.then((end) => end.exit)") == -1


def offloads_a_card_with_md5_and_sha1_manifests(page, world):
    clips = {b"a.MXF": b"first", b"b.MXF": b"second"}
    rows = "".join(f"<hash><file>{name.decode()}</file><size>{len(content)}</size><{kind}>"
                   f"{hashlib.new(kind, content).hexdigest()}</{kind}></hash>"
                   for (name, content), kind in zip(clips.items(), ("md5", "sha1")))
    manifest = f'<?xml version="1.0" encoding="UTF-16"?><hashlist version="1.1">{rows}</hashlist>'
    files = {**clips, b"card.mhl": manifest.encode("utf-16")}
    card = world.card("with-mhl", files)
    (world.top / "stick").mkdir()
    world.native("kit", world.locker, "--out", f"stick/{JOINED}.kit", "--new-no-passphrase")
    world.give(page, *KEEPERS)
    page.give(world.top / "stick")
    page.give_listing(world.top / "stick", "kits")
    passes(page.start("mhl", "verify", page.give_listing(card)))
    result = page.command("--json", "--home", "/media/stick/state", "offload", "/media/with-mhl",
                          "--kit", f"/media/kits/{JOINED}.kit", "--to", world.locker, "--roll=B1")
    assert result.exit == 7, result  # nothing was unplugged and read back
    world.native("restore", f"{world.locker}/B1", "out/native")
    assert files_in(world.top / "out/native") == files
    for name in clips:
        world.card("with-mhl", {**files, name: clips[name].upper()})
        assert page.command("mhl", "verify", page.give_listing(card)).exit != 0


def a_folder_of_a_card_that_cannot_be_listed_is_not_passed_over(page, world):
    """PAGE-2. The browser's list of files omits it without an error."""
    if os.geteuid() == 0:
        raise Skip("root can list every folder")
    card = world.card("closed", {b"A/1.MP4": b"1", b"B/2.MP4": b"2", b".Trashes/501/x": b"3"})
    (world.top / "other/A").mkdir(parents=True)
    (world.top / "stick2").mkdir()
    world.native("kit", world.locker, "--out", "stick2/closed.kit", "--new-no-passphrase")
    world.give(page, *KEEPERS)
    stick = page.give(world.top / "stick2")

    def offload(roll):
        files, other = page.listing_of(card), page.handle_of(world.top / "other")
        assert page.run(f"findUnlisted({other}, [...{files}])") is None
        unlisted = json.dumps(page.run(f"findUnlisted({page.handle_of(card)}, [...{files}])"))
        path = page.mount("closed", f"{{files: {files}, ...{unlisted}}}")
        return page.command("--json", "--home", f"{stick}/state", "offload", path, "--kit",
                            f"{stick}/closed.kit", "--to", world.locker, "--roll", roll).json

    try:
        (card / ".Trashes").chmod(0)  # as macOS does; that is only a remark
        told = offload("C1")
        assert "left-out" not in told["reason_kinds"] and ".Trashes" in str(told["remarks"]), told
        (card / "B").chmod(0)
        told = offload("C2")
        assert "left-out" in told["reason_kinds"] and "B/" in str(told["reasons"]), told
    finally:
        for name in ".Trashes", "B":
            (card / name).chmod(0o755)


def a_keeper_on_a_server_is_away(page, world):
    home = shutil.copytree(world.top / "home", world.top / "home-with-server")
    [vault] = home.glob("productions/*/vault.txt")
    text = vault.read_text()
    assert f" {world.top}/a\n" in text
    vault.write_text(text.replace(f" {world.top}/a\n", " davs://127.0.0.1/a\n"))
    world.give(page, "b", "c")
    page.give_listing(home, "home", in_memory=True)
    result = passes(world.restore(page, "A001/CLIP/one.MXF", "/tmp/out"))
    assert [one["name"] for one in result.json["keepers"] if one["away"]] == ["a"], result
    assert result.kept["/tmp/out/CLIP/one.MXF"] == b"1"


def stop_ends_a_command_as_ctrl_c_does(page, world):
    world.give(page, *KEEPERS)
    args = ["--home", "/media/home", "restore", f"{world.locker}/A001", "/media/out/stopped"]
    assert page.run(f"""(() => {{ const command = startCommand({{args: {json.dumps(args)}}});
        command.stop();
        return command.done.then((end) => end.exit); }})()""") == 130


def says_what_a_browser_lacks(page, _world):
    result = page.command("--json", "mount", "/tmp")
    assert result.exit == 5 and "not-in-browser" in result.json.values(), result


def reads_the_productions_of_earlier_releases(page, world):
    stored = sorted(SHARED.glob("stored/*.tar"))
    if not stored:
        raise Skip("no ../shared beside the project")
    for name in KEEPERS:
        page.take(name)
    for archive in stored:
        with tarfile.open(archive) as tar:
            tar.extractall(world.top / archive.stem)
        top = world.top / archive.stem / "safelight-stored"
        if (top / "pads.py").exists():  # This archive is stored without the cipher's key stream.
            subprocess.run([sys.executable, "pads.py", "in"], cwd=top, check=True)
        keepers = [*top.glob("k/*"), *top.glob("bag/*")]
        for keeper in keepers:
            page.give(keeper, "stored-" + keeper.name)
        has_passphrase = (top / "pass").exists()
        home = page.give(top / ("home/ed" if has_passphrase else "home/late"), in_memory=True)
        passes(page.start("--home", home, "restore", "camera/A001",
                          page.give(world.top / "out") + "/" + archive.stem,
                          *(["--passphrase-fd=0"] if has_passphrase else []),
                          input=(top / "pass").read_text() + "\n" if has_passphrase else ""))
        wanted = ([line.lstrip(b"\\")[:64].decode()
                   for line in (top / "manifest.txt").read_bytes().splitlines()]
                  if (top / "manifest.txt").exists() else
                  [hashlib.sha256(one).hexdigest() for one in files_in(top / "card1").values()])
        back = files_in(world.top / "out" / archive.stem).values()
        assert wanted and {*wanted} <= {hashlib.sha256(one).hexdigest() for one in back}
        for keeper in keepers:
            page.take("stored-" + keeper.name)
        shutil.rmtree(top)


def creates_at_scrypt_16_and_keeps_18(page, world):
    top = world.top / "costs"
    top.mkdir()
    passphrase = "gravel onion pencil harbor violin tundra\n"
    (top / "passphrase").write_text(passphrase)
    world.native("kit", world.locker, "--out=costs/set.kit",
                 "--new-passphrase-file=costs/passphrase")
    before, there = (top / "set.kit").read_bytes(), page.give(top)
    common = ("--home", there + "/home", "--passphrase-fd=0")
    passes(page.start(*common, "person", "new", "--name=Ed", "--out=/tmp/card", input=passphrase))
    passes(page.start(*common, "passphrase", "change", f"--kit={there}/set.kit",
                      "--new-passphrase-fd=0", input=passphrase * 2))
    assert (top / "set.kit").read_bytes() != before
    assert [(top / name).read_bytes().split()[4]
            for name in ("home/identity.age", "set.kit")] == [b"16", b"18"]
    page.take("costs")


def uses_no_storage_of_the_browser(page, _world):
    text = app.PAGE.read_text("utf-8")
    for name in "indexedDB", "getDirectory(", "localStorage", "sessionStorage", "caches.":
        assert name not in text, name
    assert not list(pathlib.Path(page.profile).glob("Default/IndexedDB/*"))
    assert not list(pathlib.Path(page.profile).glob("Default/File System/*/*"))
    assert not page.complaints, page.complaints


def the_program_writes_the_page(_page, world):
    made = world.native("app", "--out", "copy.html")
    written = (world.top / "copy.html").read_bytes()
    assert b'id="engine-module"' in written
    assert made["sha256"] == hashlib.sha256(written).hexdigest()
    world.native("app", "--out", "copy.html", codes=(2,))  # it replaces no file


INSIDE = [files_behave_alike_on_a_disk_and_in_memory, claims_nothing_that_a_browser_cannot_know,
          a_lock_holds_against_other_commands_until_its_holder_ends,
          notices_a_disk_that_goes_and_comes_back, reads_beyond_4_gib_and_after_2038,
          threads_keep_their_own_state, simd_loops_agree_with_libsodium_and_isal,
          notices_that_the_computer_has_slept,
          a_read_sees_what_another_thread_has_written,
          a_large_file_pauses_when_the_computer_goes_online,
          a_write_that_fails_at_4_gib_is_too_large]
COMMANDS = [restores_with_a_keeper_missing, fails_with_too_few_keepers,
            restores_from_lists_into_memory, restores_every_odd_name_and_says_which_it_changed,
            renames_a_destination_that_has_the_rolls_name,
            refuses_an_argument_that_would_become_two,
            offloads_a_card_with_md5_and_sha1_manifests, stop_ends_a_command_as_ctrl_c_does,
            a_folder_of_a_card_that_cannot_be_listed_is_not_passed_over,
            a_keeper_on_a_server_is_away, says_what_a_browser_lacks,
            reads_the_productions_of_earlier_releases, creates_at_scrypt_16_and_keeps_18,
            uses_no_storage_of_the_browser, the_program_writes_the_page]


def main():
    if app.missing():
        print("1..0 # SKIP", app.missing())
        return 0
    tap = Tap("engine")
    with tempfile.TemporaryDirectory() as name, app.App() as page:
        top = pathlib.Path(name)
        module = gzip.compress(app.PAGE.with_name("engine_cases.wasm").read_bytes())
        page.run(f"window.commandModule = {MODULE}; engine.loaded = null; "
                 f"{MODULE} = '{base64.b64encode(module).decode()}'; true")
        (top / "disk").mkdir()
        page.give(top / "disk")
        tap.run(INSIDE, page, top / "disk")

        page.run(f"{MODULE} = window.commandModule; engine.loaded = null")
        world = World(top / "world", production=JOINED, locker=JOINED)
        world.offload("A001", CLIPS)
        tap.run(COMMANDS, page, world)
    return tap.end()


if __name__ == "__main__":
    sys.exit(main())
