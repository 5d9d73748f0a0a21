/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Saves and loads which sets of disks are full or spare.
 */
#include "production/set_state.h"

#include "journal/disk_sets.h"
#include "production/keeper_notes.h"

static uint32_t load_sets(const struct sl_production *prod, const char *name)
{
    uint32_t sets = 0;

    for (uint32_t disks = sl_keeper_notes_load(prod, name); disks != 0; disks &= disks - 1)
        sets |= 1u << sl_sets_number_of(&prod->vault->keepers[__builtin_ctz(disks)]);
    return sets;
}

/* A key folder that cannot save this learns it from the journal again in each command. */
static void save_sets_if_changed(const struct sl_production *prod, const char *name, uint32_t sets)
{
    const uint32_t disks = sl_sets_disks(prod->vault->keepers, prod->vault->keeper_count, sets);

    if (sl_keeper_notes_load(prod, name) != disks)
        (void)sl_keeper_notes_save(prod, name, disks, NULL);
}

static bool keeps_notes_on_sets(const struct sl_vault *v)
{
    return v->person != NULL && sl_sets_newest(v->keepers, v->keeper_count) > 1;
}

void sl_set_state_load(struct sl_production *prod)
{
    if (!keeps_notes_on_sets(prod->vault))
        return;
    prod->vault->full_sets = load_sets(prod, "full");
    prod->vault->spare_sets = load_sets(prod, "spare");
}

void sl_set_state_update(struct sl_production *prod, const struct sl_journal *j)
{
    const struct sl_disk_sets sets = sl_disk_sets_read(j);

    prod->vault->full_sets = sets.full;
    prod->vault->spare_sets = sets.spare;
    if (!keeps_notes_on_sets(prod->vault))
        return;
    save_sets_if_changed(prod, "full", sets.full);
    save_sets_if_changed(prod, "spare", sets.spare);
}

uint32_t sl_set_state_resting_disks(const struct sl_vault *v)
{
    return sl_sets_disks(v->keepers, v->keeper_count, v->full_sets | v->spare_sets);
}
