#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plays a bad day twice, once with every message reworded (reword.c). All that a screen acts on
must be the same: exit codes, reason codes, and each message's kind, values and causes. Prints TAP.

usage: reworded_messages.py SAFELIGHT
"""
import json
import os
import pathlib
import shlex
import shutil
import subprocess
import sys
import tempfile

SAFELIGHT = os.path.abspath(sys.argv[1])
KEEPERS = " ".join(f'--keeper "{name}=TOP/{disk},device={disk}"'
                   for name, disk in (("a", "a"), ("b", "b"), ("l'ami", "c")))
OFFLOAD = "offload card --to camera --roll"
# What happens first (in sh), the command, and a kind or value that its result must have.
STEPS = [
    ("mkdir a b c card other; seq 9999 >card/A.mov; seq 9 >other/B.mov", "status", "no-home"),
    ("", f"init film --no-passphrase {KEEPERS} --need 2 --locker camera", "exit"),
    ("", "kit camera --out cam.kit --new-no-passphrase", "key-not-copied"),
    ("", "home abroad --out spare-key --new-no-passphrase", "exit"),
    ("", f"{OFFLOAD} \"l'aube\" other --roll \"l'aube\"", "l'aube"),
    ("ln -s A.mov card/link", f"{OFFLOAD} A", "links-skipped"),
    ("", "encrypt -p --passphrase-file missing -o new card/A.mov", "not-found"),
    ("mv c away", "keeper list", "trouble_message"),
    ("", "check", "l'ami"),
    ("", "repair", "keeper-unreachable"),
    ("", "restore camera/A out", "first_trouble_message"),
    ("", "offload other --to camera --roll B", "l'ami"),
    ("mv a gone", "restore camera/A/A.mov again", "error_message"),
]


def find_messages(value, key=""):
    """Each message object in a result, with its key."""
    if isinstance(value, list):
        for item in value:
            yield from find_messages(item, key)
    elif key.endswith(("_message", "_messages")):
        yield key, value
    elif isinstance(value, dict):
        for name, item in value.items():
            yield from find_messages(item, name)


def meaning(message):
    return message and [message.get("kind"), message.get("values"), meaning(message.get("cause"))]


def play(top, preload):
    """For each step: what a screen acts on, and the texts."""
    top.mkdir()
    env = {**os.environ, "HOME": str(top), "SAFELIGHT_HOME": f"{top}/home", "LD_PRELOAD": preload}
    for before, command, _ in STEPS:
        subprocess.run(["sh", "-ec", before], cwd=top, check=True)
        args = [arg.replace("TOP", str(top)) for arg in shlex.split(command)]
        result = json.loads(subprocess.run(
            [SAFELIGHT, *args, "--json", "--progress=json"], cwd=top, env=env, capture_output=True,
            stdin=subprocess.DEVNULL, check=False).stdout)
        messages = list(find_messages(result))
        facts = [(key, result.get(key)) for key in ("exit", "error_kind", "reason_kinds")]
        facts += [(key, meaning(message)) for key, message in messages]
        yield sorted(set(map(json.dumps, facts))), {message["text"] for _, message in messages}
    shutil.rmtree(top)


with tempfile.TemporaryDirectory() as work:
    library = f"{work}/reword.so"
    subprocess.run(["cc", "-D_GNU_SOURCE", "-shared", "-fPIC", "-o", library,
                    pathlib.Path(__file__).with_name("reword.c")], check=True)
    days = [list(play(pathlib.Path(work, "day"), preload)) for preload in ("", library)]
print(f"1..{len(STEPS)}")
for number, (step, (facts, texts), (new_facts, new_texts)) in enumerate(zip(STEPS, *days), 1):
    passed = facts == new_facts and f'"{step[2]}"' in "".join(facts) and not texts & new_texts
    if not passed:
        print(f"# before: {facts}\n# after: {new_facts}\n# not reworded: {texts & new_texts}")
    print(f"{'ok' if passed else 'not ok'} {number} - {step[1].split()[0]} gives {step[2]}")
