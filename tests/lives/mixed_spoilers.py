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


def answer(word, **fields):
    """The message is recorded, and gets this answer."""
    return amend(lambda report: report["abroad"].update(answer=word, **fields))


def excuse_missing_rolls(report):
    report["abroad"].update(answer="all-abroad", given_up=report["abroad"]["missing"])


def forget_arrivals(report):
    for row in report["rolls"]:
        row["state"] = "packed"


YES = answer("all-abroad")
DISKS = "setup:1,abc only:ab offload:admin,R1 "
SERVER = "setup:1,ab,v,trustees invite:admin,reza accept:reza signers:admin release:reza only:v "
WRAP = "setup:1,abc copy:admin,abroad kit:admin,cam only:ab offload:cam,R1 gather:admin "
REPORTED = "only:ab report:abroad,m1 only:c "
STARTS = (DISKS, SERVER, WRAP)
ARRIVED = "send --arrived"
SPOILERS = {
    "connected-disk-unread": (DISKS + "restore_all:admin", "restore", pretend(6)),
    "roll-left-out": (DISKS + "only:c restore_all:admin", "restore", pretend()),
    "safe-on-full-set": (DISKS + "kit:admin,cam new_set:admin,def,k1 only:ab offload:cam,R2",
                         "offload", amend(lambda report: report.update(safe=True))),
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
    "yes-loses-card": (WRAP + f"scratch:a,R1 {REPORTED} enter:admin,m1", ARRIVED, YES),
    "yes-hides-roll": (WRAP + f"pull:cam,L1 {REPORTED} enter:admin,m1", ARRIVED, YES),
    "given-up-untrue": (WRAP + f"pull:cam,L1 {REPORTED} enter:admin,m1", ARRIVED,
                        amend(excuse_missing_rolls)),
    "compared-untrue": (WRAP + REPORTED + "enter:admin,m1", ARRIVED,
                        answer("all-abroad", compared=["b", "c"])),
    "kit-says-yes": (WRAP + REPORTED + "enter:cam,m1", ARRIVED, YES),
    "bad-message-yes": (WRAP + REPORTED + "enter:admin,m1,no_end", ARRIVED,
                        answer("all-abroad", compared=["c"], given_up=[])),
    "yes-withheld": (WRAP + REPORTED + "enter:admin,m1", ARRIVED, answer("one-copy")),
    "wrap-warns": (WRAP + REPORTED + "enter:admin,m1", ARRIVED,
                   amend(lambda report: report.update(warning_messages=[{"kind": "other"}]))),
    "yes-without-report": (WRAP + REPORTED + "wait enter:admin,m1", ARRIVED, YES),
    "yes-without-key": (WRAP + "invite:admin,mina,bare accept:mina only:ab report:mina,m1 only:c "
                        "enter:admin,m1", ARRIVED, YES),
    "yes-loses-phrase": (WRAP + REPORTED + "phrase:admin enter:admin,m1", ARRIVED, YES),
    "other-film-untrue": (WRAP + REPORTED + "second_film:admin,c enter:admin,m1", ARRIVED,
                          answer("all-abroad", other_films=[])),
    "wrap-endless": (WRAP + "carry:admin,c wrap:admin,abroad", ARRIVED, answer("stale")),
    "abroad-packed-again": (WRAP + REPORTED + "enter:admin,m1 plan_courier:admin", "send --parcels",
                            amend(forget_arrivals)),
    "message-refused": (WRAP + "pack:cam receive:abroad telephone:cam", ARRIVED, pretend(3)),
    "yes-from-parcels": (WRAP + "pack:admin receive:abroad telephone:admin", ARRIVED, YES),
}
