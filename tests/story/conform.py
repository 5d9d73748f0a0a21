#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The film is finished abroad: the editor asks for the originals of her cut, and the set, which has
no key that reads, sends them (CUTREQ-1, CUTREQ-2, CUTREQ-3, CUTREQ-4, PSEND-5). Prints TAP.

usage: conform.py SAFELIGHT [CASE...]
"""
import base64
import json
import os
import shutil
import subprocess
import sys
import tempfile
import traceback
from pathlib import Path

sys.dont_write_bytecode = True
import cut_files  # noqa: E402
import sound_takes  # noqa: E402

SAFELIGHT = os.path.abspath(sys.argv[1])
PACK = 4 << 20
KIT = "--kit=cam.kit"


class Skip(Exception):
    pass


def run(who, *args, codes=(0,)):
    """Abroad, the keepers' disks are out of reach."""
    is_abroad = who.startswith("editor") and Path("disks").exists()
    if is_abroad:
        Path("disks").rename("far/away/disks")
    try:
        done = subprocess.run([SAFELIGHT, "--home", who, "--json", *args], capture_output=True,
                              stdin=subprocess.DEVNULL, text=True, check=False)
    finally:
        if is_abroad:
            Path("far/away/disks").rename("disks")
    assert done.returncode in codes, done
    return json.loads(done.stdout) | {"stderr": done.stderr}


def found_film(need=1):
    disks = [Path("disks", name).resolve() for name in "abc"[:need + 1]]
    for folder in *disks, Path("far/away"), Path("out"):
        folder.mkdir(parents=True)
    run("director", "init", "film", "--no-passphrase", f"--need={need}", "--locker=camera",
        *(f"--keeper={disk.name}={disk},device={disk.name}" for disk in disks))
    run("director", "home", "abroad", "--out=spare-key", "--new-no-passphrase")
    run("director", "kit", "camera", "--out=cam.kit", "--new-no-passphrase")
    shutil.copytree("director", "editor")


def write_card(roll, *sizes):
    """Sizes are in packs."""
    Path(roll, "CLIP").mkdir(parents=True, exist_ok=True)
    for number, size in enumerate(sizes, 1):
        if not (clip := Path(roll, f"CLIP/{roll}C{number:03}.mov")).exists():
            clip.write_bytes(os.urandom(int(size * PACK)))


def offload(roll, *options, who=("crew", KIT)):
    return run(who[0], "offload", roll, "--to=camera", f"--roll={roll}", *who[1:], *options,
               codes=(0, 7))["number"]


def write_cut(*clips):
    Path("cut.edl").write_text("TITLE: cut\n" + "".join(
        f"{i:03}  AX V C 00:00:00:00 00:00:01:00 01:00:0{i}:00 01:00:0{i + 1}:00\n"
        f"* FROM CLIP NAME: {clip}.mov\n" for i, clip in enumerate(clips, 1)))


def send(folder, *options, who=("crew", KIT), codes=(0,)):
    return run(who[0], "send", f"--parcels=out/{folder}", *who[1:], *options, codes=codes)


def receive(folder):
    return run("editor", "receive", f"out/{folder}", "received", codes=(0, 6))


def conform(codes=(0,), cut="cut.edl"):
    return run("editor", "restore", "--used-in", cut, "conform", codes=codes)


def ask(cut="cut.edl"):
    assert conform((3, 4), cut)["awaited"]
    return run("editor", "receive", "--report", "received", codes=(0, 6))


def tell(message, who=("crew", KIT), codes=(0,)):
    return run(who[0], "send", "--arrived", *who[1:], "--", message, codes=codes)


def is_identical(*clips):
    return all(Path("conform", clip[:4], f"CLIP/{clip}.mov").read_bytes() ==
               Path(clip[:4], f"CLIP/{clip}.mov").read_bytes() for clip in clips)


def budget(request):
    """The requested packs, and the entries that go with them."""
    return f"--budget={request['left_bytes'] + 3_500_000}"


def start_with_one_card(*sizes):
    found_film()
    write_card("A001", *sizes)
    number = offload("A001")
    send("night", "--budget=7M")
    receive("night")
    return number


def film_clips(roll):
    """Noise, so that a second of picture fills a pack."""
    Path(roll, "CLIP").mkdir(parents=True)
    for number in 1, 2, 3:
        sound_takes.ffmpeg(*"-f rawvideo -pix_fmt rgb24 -s 320x180 -r 25 -i - -c:v rawvideo "
                           "-timecode 10:00:00:00".split(), f"{roll}/CLIP/{roll}C00{number}.mov",
                           given=os.urandom(320 * 180 * 3 * 30))


def three_days_a_cut_and_two_couriers():
    """The director's key has left the country before the first day."""
    if not all(map(shutil.which, ("ffmpeg", "bwrap"))) or subprocess.run(
            "bwrap --unshare-all --ro-bind / / true".split(), check=False).returncode:
        raise Skip("FFmpeg cannot run in a sandbox here")
    found_film()
    shutil.rmtree("director")
    take = sound_takes.TAKES[2]
    sound_takes.record(take, Path("S001"))
    offload("S001", "--shrink")
    for roll in "A001", "A002", "A003":
        film_clips(roll)
        offload(roll, "--shrink")
        early = send(roll, "--dry-run")["early_bytes"]
        send(roll, f"--budget={early + 3_500_000}")
        tell(receive(roll)["message"])
        run("editor", "restore", "--all", "--new", "conform")
    assert sound_takes.check(take, Path("S001"), Path("conform/S001")) < 1
    clips = "A001C002", "A003C001", "A003C003"
    proxies = [next(Path("conform").rglob(f"Proxy/{clip}.*")) for clip in clips]
    Path("cut.mlt").write_text("<mlt>" + "".join(
        f'<producer id="{file.stem}"><property name="resource">{file.resolve()}</property>'
        "</producer>" for file in [*proxies, Path("conform/S001/Proxy/rf64.WAV")]) + "</mlt>")

    asked = ask("cut.mlt")
    assert not any(name in asked["message"] for name in ("A00", "rf64", "camera", "film"))
    request = tell(asked["message"])["request"]
    first = send("first", "--courier", "--budget=16M")
    assert 0 < first["request"]["left_bytes"] < request["bytes"]
    halfway = receive("first")
    assert 0 < halfway["cut"]["missing_bytes"] < asked["cut"]["missing_bytes"]
    rest = tell(halfway["message"])["request"]
    assert send("second", "--courier", budget(rest))["request"]["left_bytes"] == 0
    done = receive("second")
    assert done["cut"]["missing_bytes"] == 0 and "[CQ" not in done["message"]
    assert not conform(cut="cut.mlt")["awaited"] and is_identical(*clips)
    assert Path("conform/S001/rf64.wav").read_bytes() == Path("S001/rf64.wav").read_bytes()
    assert not all(roll["state"] == "arrived" for roll in done["rolls"])
    assert receive("second")["cut"]["bytes"] == 0


def a_request_goes_after_the_proxies_and_before_older_originals():
    start_with_one_card(3, 2)
    write_card("A002", 2, 2, 1)
    offload("A002")
    send("entries", "--budget=5M")
    receive("entries")
    write_cut("A002C003")
    told = tell(ask()["message"])
    assert told["rolls"] == [] and told["request"]["other_rolls"] == []
    Path("A003/Proxy").mkdir(parents=True)
    Path("A003/Proxy/A003C001.mp4").write_bytes(os.urandom(1000))
    offload("A003")
    first = send("proxies", "--budget=7M")
    assert first["early_rolls_left"] == 0, first
    assert first["request"]["left_bytes"] == told["request"]["bytes"]
    assert send("cut", budget(told["request"]))["request"]["left_bytes"] == 0
    receive("proxies")
    receive("cut")
    conform()
    assert is_identical("A002C003")


def the_proxies_timecode_chooses_the_card_to_ask_for():
    found_film()
    for hour, roll in enumerate(("A001", "A002", "A003"), 9):
        Path(roll, "CLIP/Proxy").mkdir(parents=True)
        for file, size in ("C0001.MP4", 2 * PACK), ("Proxy/C0001.MP4", 100):
            Path(roll, "CLIP", file).write_bytes(
                cut_files.movie(hour * 3600 * 25, picture=os.urandom(size)))
        offload(roll, "--proxies")
    send("night", f"--budget={send('night', '--dry-run')['early_bytes'] + 3_500_000}")
    receive("night")
    Path("cut.edl").write_text(cut_files.event(1, "AX", "C0001.MP4", "10:00:05:00"))
    request = tell(ask()["message"])["request"]
    assert request["bytes"] < 4 * PACK, request
    send("cut", budget(request))
    receive("cut")
    conform()
    assert [file.read_bytes() for file in Path("conform").rglob("*.MP4")] == [
        Path("A002/CLIP/C0001.MP4").read_bytes()]


def no_route_repeats_a_courier_and_a_lost_one_is_named():
    start_with_one_card(1, 3, 1, 2)
    write_cut("A001C002")
    lost = send("lost", "--courier", "--used-in=cut.edl", who=("director",))
    assert send("same", "--courier", "--used-in=cut.edl", who=("director",))["bytes"] < PACK
    write_cut("A001C002", "A001C004")
    request = tell(ask()["message"], ("director",))["request"]
    assert request["earlier_parcels"].endswith(f"-{lost['numbers'][-1]}"), request
    upload = send("upload", "--dry-run", who=("director",))
    assert "--again 500001-" in upload["stderr"], upload
    second = send("second", "--courier", who=("director",))
    assert f"--again {lost['numbers'][0]}-{lost['numbers'][-1]}" in second["stderr"], second
    packs = second["rolls"][0]["packs"] - lost["rolls"][0]["packed"]
    assert upload["bytes"] // PACK == second["bytes"] // PACK == packs, (upload, second)
    assert receive("second")["cut"]["missing_bytes"] > 0
    send("again", "--again=" + request["earlier_parcels"], who=("director",))
    receive("again")
    conform()
    assert is_identical("A001C002", "A001C004")


def a_cut_leaves_out_a_roll_that_has_a_code():
    found_film()
    write_card("A001", 1)
    offload("A001")
    send("night", who=("director",))
    tell(receive("night")["message"], ("director",))
    write_cut("A001C001")
    sent = send("courier", "--courier", "--used-in=cut.edl", who=("director",))
    assert sent["bytes"] < PACK and sent["rolls"][0]["state"] == "arrived", sent


def reused_packs_are_asked_for_under_their_first_roll():
    """A member offloads a card twice, with two of three keepers needed."""
    found_film(need=2)
    write_card("A001", 4, 4)
    first = offload("A001", who=("director",))
    write_card("A001", 4, 4, 2)
    offload("A001", who=("director",))
    send("night", "--budget=10M", who=("director",))
    receive("night")
    write_cut("A001C002")
    message = ask()["message"]
    assert tell(message)["request"]["other_rolls"] == [first]
    request = tell(message, ("director",))["request"]
    assert request["other_rolls"] == [] and request["bytes"] < 7 * PACK, request
    send("cut", budget(request), who=("director",))
    receive("cut")
    conform()
    assert next(Path("conform").rglob("A001C002.mov")).read_bytes() == \
        Path("A001/CLIP/A001C002.mov").read_bytes()


def missing_manifests_come_before_the_clips():
    """So many files need several parts, whose manifests are in packs."""
    start_with_one_card(2, 2)
    write_card("A002", 1, 1)
    for i in range(1500):
        Path(f"A002/{os.urandom(40).hex()}.{i}.txt").write_bytes(os.urandom(9000))
    offload("A002")
    send("entries", "--budget=5M")
    receive("entries")
    write_cut("A001C002", "A002C002")
    asked = ask()
    assert asked["cut"]["unknown_clips"]
    tell(asked["message"])
    assert send("manifests", "--budget=15M")["rolls"][0]["packed"] == 1
    assert not receive("manifests")["cut"]["unknown_clips"]
    send("cut", budget(tell(ask()["message"])["request"]))
    receive("cut")
    conform()
    assert is_identical("A001C002", "A002C002")


def a_part_is_found_by_kit_and_member_alike():
    """A stopped offload has ended its part, and the next run begins another."""
    found_film()
    write_card("A001", 6, 6, 6, 2)
    offload_argv = [SAFELIGHT, "--home=crew", "offload", "A001", "--to=camera", "--roll=A001", KIT]
    with subprocess.Popen(offload_argv, stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
                          stderr=subprocess.DEVNULL) as stopped:
        while stopped.poll() is None and len(list(Path("disks/a").glob("*/f/*/*"))) < 2:
            continue
        stopped.terminate()
    offload("A001")
    send("night", "--budget=7M")
    receive("night")
    write_cut("A001C004")
    message = ask()["message"]
    shutil.copytree("received", "received-before")
    for who in ("crew", KIT), ("director",):
        send(who[0], budget(tell(message, who)["request"]), who=who)
        assert receive(who[0])["cut"]["missing_bytes"] == 0
        shutil.rmtree("received")
        shutil.copytree("received-before", "received")


def waiting_is_not_called_damage():
    start_with_one_card(0.1, 3, 2, 2)
    write_cut("A001C001", "A001C002", "A001C003", "A001C004")
    run("friend", "person", "new", "--name=Friend", "--out=friend.card", "--no-passphrase")
    for command, code in ((("restore", "conform", "--dry-run"), 4),
                          (("restore", "conform", "--ask"), 0), (("restore", "conform"), 4),
                          (("hand-over", "--to=friend.card", "--out=cut.age"), 4)):
        result = run("editor", *command, "--used-in=cut.edl", codes=(code,))
        assert [one["reason_kind"] for one in result["media"]] == ["", *["not-uploaded"] * 3]
        assert code == 0 or result["error_kind"] == "not-uploaded", result
        assert "A001C003" not in result["stderr"] and "repair" not in result["stderr"], result
    assert is_identical("A001C001") and not Path("cut.age").exists()
    run("editor", "restore", "camera/A001", "whole", "--dry-run", codes=(4,))
    send("rest")
    receive("rest")
    max(Path("received").glob("**/f/*/*"), key=lambda shard: shard.stat().st_mtime_ns).unlink()
    assert "failed" in [one["reason_kind"] for one in conform((4,))["media"]]


def a_message_survives_messengers_and_files():
    start_with_one_card(*[0.1, 1] * 8)
    write_cut(*(f"A001C{number:03}" for number in range(3, 16, 4)))
    assert run("editor", "restore", "--ask", "--used-in=cut.edl", "conform")["awaited"]
    assert not Path("conform").exists()
    run("editor", "receive", "--report", "received", "--out=message.txt", codes=(6,))
    message = Path("message.txt").read_text()
    assert "[CQ+" in message
    expected = tell("message.txt")["request"]
    Path("notepad.txt").write_bytes(message.replace("\n", "\r\n").encode("utf-16"))
    Path("mail.eml").write_bytes(b"MIME-Version: 1.0\nContent-Type: text/plain\n"
                                 b"Content-Transfer-Encoding: base64\n\n" +
                                 base64.encodebytes(message.encode()))
    chat = "".join(f"[3/1/27, 10:01] \u200fMina: {line}\n" for line in message.splitlines())
    quoted = "".join(f"> {line[:40]}\n> {line[40:]}\n" for line in message.splitlines())
    for form in "notepad.txt", "mail.eml", chat, quoted, message.replace("\n", " "):
        assert tell(form)["request"] == expected, form
    run("editor", "receive", "--report", "received", "--out=message.txt", codes=(2,))


def a_bad_request_gets_one_sentence_and_loses_nothing():
    found_film()
    write_card("A001", 0.5)
    arrived = offload("A001")
    write_card("A002", *[0.1, 1] * 8)
    offload("A002")
    send("night", "--budget=8M")
    receive("night")
    write_cut("A002C002")
    old = ask()["message"]
    write_cut(*(f"A002C{number:03}" for number in range(3, 16, 4)))
    new = ask()
    lines = new["cut"]["request"].splitlines()[1:]
    current = tell(new["cut"]["request"])["request"]
    Path("other").mkdir()
    os.chdir("other")
    start_with_one_card(3)
    write_cut("A001C001")
    other = ask()["cut"]["request"]
    os.chdir("..")
    swapped = lines[0][:30] + ("B" if lines[0][30] == "A" else "A") + lines[0][31:]
    for text, words in ((lines[0], "cut off"), (lines[1], "cut off"),
                        (old[:old.index("[CQ:")], "cut off"),
                        ("\n".join(lines)[:-5], "cut off"), (other, "another film"),
                        ("\n".join([swapped, *lines[1:]]), "mistake"), (old, "is old")):
        error = tell(text, codes=(3,))["error"]
        assert words in error and "\n" not in error, error
        assert send("dry", "--dry-run", "--budget=5M")["request"]["bytes"] == current["bytes"]
    states = {roll["number"]: roll["state"] for roll in send("dry", "--dry-run")["rolls"]}
    assert [number for number in states if states[number] == "arrived"] == [arrived]
    assert tell(new["message"] + old)["request"] == current
    assert "mesage.txt" in tell("mesage.txt", codes=(3,))["error"]
    Path("disks").rename("stored")
    assert "plug in 1 of these disks" in send("none", codes=(6,))["error"]


CASES = [three_days_a_cut_and_two_couriers,
         a_request_goes_after_the_proxies_and_before_older_originals,
         the_proxies_timecode_chooses_the_card_to_ask_for,
         no_route_repeats_a_courier_and_a_lost_one_is_named,
         a_cut_leaves_out_a_roll_that_has_a_code,
         reused_packs_are_asked_for_under_their_first_roll,
         missing_manifests_come_before_the_clips, a_part_is_found_by_kit_and_member_alike,
         waiting_is_not_called_damage, a_message_survives_messengers_and_files,
         a_bad_request_gets_one_sentence_and_loses_nothing]


def main():
    cases = [case for case in CASES if case.__name__ in sys.argv[2:] or len(sys.argv) == 2]
    failed = 0
    for number, case in enumerate(cases, 1):
        with tempfile.TemporaryDirectory() as top:
            os.chdir(top)
            try:
                case()
                print(f"ok {number} - conform__{case.__name__}")
            except Skip as reason:
                print(f"ok {number} - conform__{case.__name__} # SKIP {reason}")
            except Exception:
                failed += 1
                print("# " + traceback.format_exc().replace("\n", "\n# "))
                print(f"not ok {number} - conform__{case.__name__}")
    print(f"1..{len(cases)}")
    return int(failed > 0)


if __name__ == "__main__":
    sys.exit(main())
