#!/usr/bin/python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""`rehearse --disks` under Wine, which ignores FILE_FLAG_NO_BUFFERING: no cache probe may pass."""
import os
import re

from wine import Wine, check, finish

with Wine() as w:
    disk, card = w.drive("E") / "CANARY", w.drive("K")
    disk.mkdir()
    (card / "DCIM/100CANON").mkdir(parents=True)
    (card / "DCIM/100CANON/MVI_0001.MP4").write_bytes(os.urandom(3 << 20))
    before = card.stat().st_mtime_ns
    done = w.run("rehearse", "--disks", "E:\\CANARY", "K:\\", "--clip-mb", "4", "--json",
                 env={"USERNAME": "canary-user", "COMPUTERNAME": "canary-host"})
    check(done.code == 1 and "disks" in done.json, "the test does not pass under Wine", done)
    written, read = done.json["disks"]
    check(written["folder"] == "E:\\CANARY", "the folder is shown as it was typed", done)
    check(all(written["checks"][name] == "passed"
              for name in "create flush rename lock read-back remove".split()),
          "the file operations work", done)
    for one in written, read:
        check(one["checks"]["unaligned"] == "failed", "the ignored flag is noticed", done)
        check({one["checks"]["unbuffered"], one["checks"]["buffered"]} <= {"failed", "unknown"},
              "the disk's count proves nothing", done)
    check(read["only_read"] and card.stat().st_mtime_ns == before, "the card is only read", done)
    check(not os.listdir(disk), "the test folder is removed")
    report = (w.stick / "disk-test.txt").read_text()
    check("System: Wine" in report and not re.search(r"canary|canon|[\\/]", report, re.I),
          "the report says Wine, and names nothing", report)
finish()
