/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The proposed k and the advice about raids, for every small production.
 */
#include "base/raid_plan.h"

#include "check.h"

static void proposed_need__is_the_largest_that_survives_a_raid_on_the_set(void)
{
    for (unsigned disks = 0; disks <= 32; disks++) {
        const unsigned k = sl_raid_propose_keepers_needed(disks);
        CHECK(disks < 3 ? k == 1 : 2 * k + 1 <= disks && 2 * (k + 1) + 1 > disks);
    }
}

static void check_advice(const struct sl_raid_facts *f)
{
    const struct sl_raid_advice a = sl_raid_plan_keeper_changes(f);

    CHECK_EQ(f->surviving + a.move + a.update + a.add,
             f->surviving > f->need ? f->surviving : f->need);
    CHECK(a.move <= f->movable && a.update <= f->keepers - f->seized - f->surviving);
    CHECK(a.move == 0 || f->keepers - a.move + a.add_on_set > f->need);
    CHECK(a.add == 0 || f->keepers - f->seized + f->movable < f->need);
}

static void advice__can_be_followed_and_leaves_enough_keepers(void)
{
    struct sl_raid_facts f;

    for (f.keepers = 1; f.keepers <= 7; f.keepers++)
        for (f.need = 1; f.need <= 7; f.need++)
            for (f.seized = 0; f.seized <= f.keepers; f.seized++)
                for (f.movable = 0; f.movable <= f.seized; f.movable++)
                    for (f.surviving = 0; f.surviving <= f.keepers - f.seized; f.surviving++)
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
