# SPDX-License-Identifier: GPL-3.0-or-later
"""The spoilers of the invariants that only mixed lives have. See spoilers.py."""
from enumeration import HANDOVER, NEW_TRUSTEES
from spoilers import amend, exit_with, health, pretend


def every(rows, **fields):
    """Changes each row of the table of copies."""
    def change(report):
        for row in report["copies"][rows]:
            row.update(fields)
    return amend(change)


DISKS = "setup:1,abc only:ab offload:admin,R1 "
SERVER = "setup:1,ab,v,trustees invite:admin,reza accept:reza signers:admin release:reza only:v "
STARTS = (DISKS, SERVER)
SPOILERS = {
    "connected-disk-unread": (DISKS + "restore_all:admin", "restore", pretend(6)),
    "roll-left-out": (DISKS + "only:c restore_all:admin", "restore", pretend()),
    "needless-alarm": (DISKS + "restore_all:admin", "restore", exit_with(6)),
    "no-table": (DISKS + "table:admin", "status", amend(lambda report: report.pop("copies"))),
    "place-untrue": (DISKS + "table:admin", "status", every("keepers", place="here")),
    "gone-disk-counts": (DISKS + "wipe:a table:admin", "status",
                         every("cards", after_raid="away")),
    "copy-untrue": (DISKS + "table:admin", "status", every("cards", copies=["verified"] * 3)),
    "copy-denied": (DISKS + "table:admin", "status", every("cards", copies=["missing"] * 3)),
    "false-damage": (DISKS + "status:admin", "status", health(level="damaged")),
    "check-in-missed": (SERVER + "too_early:cy", "approve", pretend()),
    "silence-uncounted": (SERVER + "silence:cy", "requests", pretend()),
    "share-kept": (SERVER + f"{NEW_TRUSTEES} {HANDOVER} old_share:cy", "requests", pretend()),
}
