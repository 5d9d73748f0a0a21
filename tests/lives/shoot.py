#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""An obedient user shoots for 30 days, swaps disks each evening, and fills two sets. Prints TAP.

On a copy of each day, a raid takes everything on set. Every card of the earlier days must come
back, and each statement about copies, raids and room must be true (SHOOT-1 to SHOOT-10).
If the user sends parcels each night, every day must also play abroad without any disk.
Without a choice, this plays every variant and the spoilers; with --short, a sample of them.

The user does only what verdicts and `status` say. In the nightly variants, the cards have real
clips and sound, the parcels' budget fits no original, and an ordinary night must bring no warning.
Run the long form after you change advice about disks. It needs no root.
"""
import argparse
import collections
import dataclasses
import os
import sys

import parts
import shoot_spoilers
from shoot_machine import new_machine
from shoot_user import Plan, User

VARIANTS = {
    "three_disks": Plan(),
    "any_2_of_5": Plan(need=2, disks=5),
    "two_kits": Plan(crews=2),
    "two_kits_at_2_of_5": Plan(crews=2, need=2, disks=5),
    "member": Plan(has_kits=False),
    "trustees": Plan(trustees=("ana", "bo", "cy")),
    "server": Plan(has_server=True, need=2, disks=3),
    "guided": Plan(options=("--unplug",)),
    "without": Plan(options=("--without",)),
    "set_in_advance": Plan(new_set="in advance"),
    "set_when_warned": Plan(new_set="when warned"),
    "set_when_refused": Plan(new_set="when refused"),
    "forgotten_swap": Plan(mishap="the swap is forgotten", mishap_days=(3, 7, 8, 12)),
    "dead_returning_disk": Plan(mishap="the returning disk dies"),
    "dead_staying_disk": Plan(mishap="the disk that stayed dies"),
    "revoked_kit": Plan(mishap="the kit is seized"),
    "nightly": Plan(sends=True),
    "nightly_two_kits": Plan(sends=True, crews=2),
    "nightly_at_2_of_5": Plan(sends=True, need=2, disks=5),
    "nightly_member": Plan(sends=True, has_kits=False),
    "nightly_trustees": Plan(sends=True, trustees=("ana", "bo", "cy")),
    "nightly_guided": Plan(sends=True, options=("--unplug",)),
    "nightly_revoked_kit": Plan(sends=True, mishap="the kit is seized"),
}
ALL_SPOILERS = [shoot_spoilers.ALL, shoot_spoilers.NIGHTLY]
SHORT_VARIANTS, SHORT_DAYS = ["three_disks", "nightly"], 5


def read_options():
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    add = parser.add_argument
    add("program", type=os.path.abspath)
    add("--variants", nargs="+", choices=VARIANTS, default=[], metavar="NAME",
        help="play these: " + ", ".join(VARIANTS))
    add("--short", action="store_true", help="play the sample that CI plays")
    add("--part", type=parts.parse, default=parts.WHOLE, metavar="N/M", help="play one of M parts")
    add("--days", type=int, help="the length of the shoot; a shorter one has smaller disks")
    add("--spoilers", action="store_const", const=ALL_SPOILERS, default=[],
        help="show that each check can fail")
    add("-v", "--verbose", action="store_true", help="print each command, its advice and each trip")
    options = parser.parse_args()
    if not (options.variants or options.spoilers):
        options.variants, options.spoilers = (
            (SHORT_VARIANTS, [shoot_spoilers.QUICK]) if options.short else (VARIANTS, ALL_SPOILERS))
    options.days = options.days or (SHORT_DAYS if options.short else Plan.days)
    options.variants = options.part.of(options.variants)
    options.spoilers = options.part.of(options.spoilers)
    return options


def main():
    options = read_options()
    sys.stdout.reconfigure(line_buffering=True)
    results, counts = [], collections.Counter()

    def report(passed, name):
        results.append(passed)
        print("ok" if passed else "not ok", len(results), "-", name)

    for name in options.variants:
        plan = dataclasses.replace(VARIANTS[name], days=options.days,
                                   days_per_set=max(3, options.days * 2 // 5))
        with new_machine(options.program, options.verbose) as machine:
            user = User(machine, plan)
            faults, sets = user.shoot(), len(user.world.first_days)
        disks_filled_up = sets * plan.days_per_set >= plan.days
        report(disks_filled_up and not faults, f"{name}__loses_nothing")
        print(f"# days {user.world.day}, rolls {len(user.world.rolls)}, sets {sets}")
        for kind, details in faults.items():
            print(f"# {kind} on {details}")
        counts += user.world.counts
    for spoilers in options.spoilers:
        with new_machine(options.program, options.verbose) as machine:
            for kind, noticed in shoot_spoilers.play(machine, spoilers):
                report(noticed, f"checks__notice_{kind}")
    print("# checked:", ", ".join(f"{kind} {count}" for kind, count in sorted(counts.items())))
    print(f"1..{len(results)}")
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
