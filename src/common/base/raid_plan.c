/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Proposes k, and computes what would let a film survive a raid.
 */
#include "base/raid_plan.h"

static unsigned minimum(unsigned a, unsigned b)
{
    return a < b ? a : b;
}

static unsigned shortfall(unsigned wanted, unsigned present)
{
    return wanted - minimum(wanted, present);
}

unsigned sl_proposed_need(unsigned disks)
{
    return disks < 3 ? 1 : (disks - 1) / 2;
}

struct sl_raid_advice sl_raid_advise(const struct sl_raid_facts *f)
{
    const unsigned missing = shortfall(f->need, f->left);
    struct sl_raid_advice a = { .move = minimum(missing, f->movable) };

    a.update = minimum(missing - a.move, shortfall(f->keepers, f->taken + f->left));
    a.add = missing - a.move - a.update;
    if (a.move > 0)
        a.add_on_set = shortfall(f->need + 1, f->keepers - a.move);
    return a;
}
