# SPDX-License-Identifier: GPL-3.0-or-later
"""Each night's upload, and what can be watched and heard abroad after a raid takes every disk."""
import shutil
import subprocess

from shoot_checks import unlock
from shoot_machine import ENTRY_BYTES, SHARD_BYTES
from shoot_world import Key

EDITOR = Key("editor")  # has never seen a disk
FRAME_RATE, SAMPLE_RATE = 25, 48000
ENTRY_BUDGET = SHARD_BYTES - ENTRY_BYTES  # too little for a pack of originals
WITH_WARNINGS = ("--progress", "json")
RAW_PICTURE = ("-map", "0:v", "-s", "1x1", "-pix_fmt", "gray", "-f", "rawvideo", "-")
RAW_SOUND = ("-map", "0:a", "-ac", "1", "-ar", SAMPLE_RATE, "-f", "u8", "-")


def ffmpeg(*arguments, check=True):
    return subprocess.run(["ffmpeg", "-nostdin", "-v", "quiet", *map(str, arguments)],
                          stdout=subprocess.PIPE, check=check).stdout


def frames_of(card):
    """Each day's takes have their own length, so that no day passes for another."""
    return 5 + 3 * int(card[1:])


def takes_of(card):
    """The first crew records picture and sound, and the second only sound."""
    return [f"{card}T1.WAV", *([f"{card}C1.MOV"] if card.startswith("A") else [])]


def record(folder):
    seconds = frames_of(folder.name) / FRAME_RATE
    ffmpeg("-f", "lavfi", "-i", f"testsrc=s=64x36:r={FRAME_RATE}:d={seconds}",
           "-f", "lavfi", "-i", f"sine=r={SAMPLE_RATE}:d={seconds}",
           *(folder / take for take in takes_of(folder.name)))


def plays(path, card, has_picture):
    sound = ffmpeg("-i", path, *RAW_SOUND, check=False)
    return (abs(len(sound) * FRAME_RATE / SAMPLE_RATE - frames_of(card)) < 1.5
            and max(sound) - min(sound) > 16
            and (not has_picture
                 or len(ffmpeg("-i", path, *RAW_PICTURE, check=False)) == frames_of(card)))


def send_tonight(world, key, is_ordinary):
    """The budget fits the day's proxy clips and entries. The crew types in the editor's answer."""
    uploads, budget = world.machine.files / "uploads", world.need * SHARD_BYTES + ENTRY_BUDGET
    sent = world.must(key, "send", "--parcels", uploads, "--budget", f"{budget >> 10}KiB",
                      *WITH_WARNINGS)
    size = sum(parcel.stat().st_size for parcel in uploads.glob("*"))
    world.expect(size <= budget, "budget-exceeded", f"{key} packed {size} bytes")
    received = world.run(EDITOR, "receive", uploads, "received", *WITH_WARNINGS, disks=())
    shutil.rmtree(uploads, ignore_errors=True)
    warnings = [row for one in (sent, received) for row in one.json.get("warning_messages", ())]
    world.expect(not is_ordinary or not warnings, "needless-warning", f"{key}: {warnings}")
    again = [row["again"] for row in received.json.get("series", ()) if row["again"]]
    world.expect(not again, "needless-request", f"nothing was lost, but {again} must go again")
    world.run(key, "send", "--arrived", received.json.get("message_all", ""))
    confirmed = {row["number"] for row in world.run(key, "status").json["parcel_rolls"]
                 if row.get("confirmed")}
    proxies = {roll.number for roll in world.rolls if roll.writer == key and roll.is_proxy}
    world.expect(proxies <= confirmed <= set(received.json.get("arrived", ())), "arrival-untrue",
                 f"{key} has sent {sorted(proxies)}, and confirms {sorted(confirmed)}")


def raid_everything(world):
    """Both the set and the safe place are raided, so only the parcels remain."""
    with world.trial():
        if world.trustees:
            unlock(world, (), EDITOR)
        result = world.run(EDITOR, "restore", "camera", "--proxies", world.machine.out, disks=())
        world.expect(result.ok, "day-not-abroad", f"the proxy clips are incomplete: {result}")
        files = {path.stem: path for path in world.machine.out.rglob("*") if path.is_file()}
        for card in sorted(roll.name for roll in world.rolls if not roll.is_proxy):
            for take in takes_of(card):
                path = files.get(take[:-4])
                # Decoding every earlier day again would take most of the test's time.
                if path and take not in world.played and plays(path, card, take.endswith("MOV")):
                    world.played[take] = path.read_bytes()
                world.expect(path and path.read_bytes() == world.played.get(take),
                             "day-not-abroad", f"{take} cannot be played: {result}")
