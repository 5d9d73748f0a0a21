# SPDX-License-Identifier: GPL-3.0-or-later
"""Answers the steps of `receive --report --unplug`, and moves the disks as a user would.

usage: unplug_disks.py GROUPS COMMAND...
GROUPS is such as "a,b": the disks that disappear together, in order. The others are skipped.
"""
import json
import os
import subprocess
import sys

groups, pulled = sys.argv[1].split(","), ""
with subprocess.Popen(sys.argv[2:], stdin=subprocess.PIPE, stderr=subprocess.PIPE,
                      text=True) as command:
    for line in command.stderr:
        step = json.loads(line).get("step") if line.startswith("{") else None
        reply = "yes"
        if step == "pull-disk":
            pulled = groups.pop(0) if groups else ""
            reply = "gone" if pulled else "no"
            for disk in pulled:
                os.rename(f"keepers/{disk}", f"{disk}.away")
        elif step == "return-disk":
            for disk in pulled:
                os.rename(f"{disk}.away", f"keepers/{disk}")
        elif step is None:
            sys.stderr.write(line)
            continue
        print(reply, file=command.stdin, flush=True)
sys.exit(command.returncode)
