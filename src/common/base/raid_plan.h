/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The arithmetic behind all advice about raids: which k to propose, and how many keepers to move or
 * add. The terminal, the window and the app only put these numbers into sentences.
 */
#pragma once

/* Returns the k to propose for this many disks. A verdict needs k + 1 of them on set, and a restore
 * needs k that a raid on the set does not find. With fewer than three disks, no k allows both. */
unsigned sl_raid_propose_keepers_needed(unsigned disks);

struct sl_raid_facts {
    unsigned need;      /* k */
    unsigned keepers;   /* all that are not marked as lost */
    unsigned seized;    /* keepers that the raid reaches */
    unsigned movable;   /* those of them that can be carried out of its reach */
    unsigned surviving; /* keepers out of its reach that are known to hold everything */
};

/* After the first three steps together, k complete keepers survive the raid. */
struct sl_raid_advice {
    unsigned move;       /* complete disks to keep in another place */
    unsigned update;     /* keepers out of reach that must be connected and filled */
    unsigned add;        /* new keepers out of reach */
    unsigned add_on_set; /* keepers that a verdict lacks while the moved disks are away */
};
struct sl_raid_advice sl_raid_plan_keeper_changes(const struct sl_raid_facts *f);
