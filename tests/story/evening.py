# SPDX-License-Identifier: GPL-3.0-or-later
"""Plays a script against `offload --more-cards`, with the folder `reader` as the one card reader.

usage: evening.py SAFELIGHT CARD ROLL [OPTION]... <SCRIPT

Each line of the script is "EXPECTED | CARD | ANSWER". EXPECTED is the step, followed by the kind of
its problem or by "again". CARD is the folder to put into the reader first, or "-" to empty it.
A line without "|" expects a verdict: "ROLL EXIT", followed by "in-use" while proxies are made.
The questions before each copy, and the steps of the disks, need no line.
"""
import json
import os
import subprocess
import sys

program, inserted, roll, *options = sys.argv[1:]
script = [[field.strip() for field in line.split("|")] for line in sys.stdin]


def insert(card):
    global inserted
    if inserted != "-":
        os.rename("reader", inserted)
    if card != "-":
        os.rename(card, "reader")
    inserted = card


def expect(seen):
    expected, *rest = script.pop(0)
    assert seen == expected, f"expected {expected}, but got {seen}"
    return rest


def answer(step):
    name = step["step"]
    if name.endswith("-disk"):
        disk = "keepers/" + step["keepers"][0][1:]
        os.rename(*((disk, disk + "-away") if name == "pull-disk" else (disk + "-away", disk)))
    if name not in (script[0][0], "pull-card", "next-card", "return-card", "eject"):
        return "yes"
    if step["again"]:
        name += " " + step.get("problem_message", {}).get("kind", "again")
    card, reply = expect(name)
    insert(card)
    return reply


os.rename(inserted, "reader")
with subprocess.Popen([program, "--home", "on-set", "offload", "reader", "--to", "camera", "--roll",
                       roll, "--unplug", "--more-cards", "--progress=json", *options],
                      stdin=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as run:
    for line in run.stderr:
        print(line, end="", file=sys.stderr)
        if line.startswith('{"verdict"'):
            event = json.loads(line)
            expect("{roll} {exit}".format(**event["verdict"]) + " in-use" * event["card_in_use"])
        elif line.startswith('{"step"'):
            print(answer(json.loads(line)), file=run.stdin, flush=True)
insert("-")
assert not script, script
sys.exit(run.returncode)
