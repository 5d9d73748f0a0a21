/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The proposed k and the advice about raids, for every small production.
 */
#include "base/raid_plan.h"

#include "check.h"

static void proposed_need__is_the_largest_that_survives_a_raid_on_the_set(void)
{
    for (unsigned disks = 0; disks <= 32; disks++) {
        const unsigned k = sl_proposed_need(disks);
        CHECK(disks < 3 ? k == 1 : 2 * k + 1 <= disks && 2 * (k + 1) + 1 > disks);
    }
}

static void check_advice(const struct sl_raid_facts *f)
{
    const struct sl_raid_advice a = sl_raid_advise(f);

    CHECK_EQ(f->left + a.move + a.update + a.add, f->left > f->need ? f->left : f->need);
    CHECK(a.move <= f->movable && a.update <= f->keepers - f->taken - f->left);
    CHECK(a.move == 0 || f->keepers - a.move + a.add_on_set > f->need);
    CHECK(a.add == 0 || f->keepers - f->taken + f->movable < f->need);
}

static void advice__can_be_followed_and_leaves_enough_keepers(void)
{
    struct sl_raid_facts f;

    for (f.keepers = 1; f.keepers <= 7; f.keepers++)
        for (f.need = 1; f.need <= 7; f.need++)
            for (f.taken = 0; f.taken <= f.keepers; f.taken++)
                for (f.movable = 0; f.movable <= f.taken; f.movable++)
                    for (f.left = 0; f.left <= f.keepers - f.taken; f.left++)
                        check_advice(&f);
}

int main(void)
{
    static const struct check_case cases[] = {
        CASE(proposed_need__is_the_largest_that_survives_a_raid_on_the_set),
        CASE(advice__can_be_followed_and_leaves_enough_keepers),
    };

    return check_run(cases, sizeof cases / sizeof *cases);
}
