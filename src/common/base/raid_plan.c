/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Proposes k, the number of keepers needed to restore, and computes how many keepers to move,
 * update or add so that a film survives a raid.
 */
#include "base/raid_plan.h"

static unsigned min_unsigned(unsigned a, unsigned b)
{
    return a < b ? a : b;
}

static unsigned saturating_subtract(unsigned wanted, unsigned present)
{
    return wanted - min_unsigned(wanted, present);
}

unsigned sl_raid_propose_keepers_needed(unsigned disks)
{
    return disks < 3 ? 1 : (disks - 1) / 2;
}

struct sl_raid_advice sl_raid_plan_keeper_changes(const struct sl_raid_facts *f)
{
    const unsigned missing = saturating_subtract(f->need, f->surviving);
    struct sl_raid_advice a = { .move = min_unsigned(missing, f->movable) };

    a.update =
        min_unsigned(missing - a.move, saturating_subtract(f->keepers, f->seized + f->surviving));
    a.add = missing - a.move - a.update;
    if (a.move > 0)
        a.add_on_set = saturating_subtract(f->need + 1, f->keepers - a.move);
    return a;
}
