/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Groups the keepers by machine, device, operator and country, and counts those that remain after
 * the loss of each group.
 */
#include "keepers/raids.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "keeper/failure_domains.h"

struct raid_list {
    struct sl_status_raid *items;
    unsigned *count;
};

/* `lost_together` is a mask of the keepers that would be lost with this one even if their labels
 * differ, or 0 if none are known. */
static void add_keeper_to_loss_group(struct raid_list *r, const char *category, const char *name,
                                     unsigned keeper_index, uint32_t lost_together)
{
    if (name[0] == '\0')
        return;
    for (unsigned i = 0; i < *r->count; i++) {
        unsigned first = (unsigned)__builtin_ctz(r->items[i].keepers);
        if (strcmp(r->items[i].what, category) == 0 &&
            (strcmp(r->items[i].name, name) == 0 || (lost_together >> first & 1) != 0)) {
            r->items[i].keepers |= 1u << keeper_index;
            return;
        }
    }
    if (*r->count == SL_RAIDS_MAX)
        return;
    struct sl_status_raid *raid = &r->items[(*r->count)++];
    *raid = (struct sl_status_raid){ .keepers = 1u << keeper_index };
    (void)snprintf(raid->what, sizeof raid->what, "%s", category);
    (void)snprintf(raid->name, sizeof raid->name, "%s", name);
}

bool sl_keepers_can_machine_erase(const struct sl_vault *v, size_t keeper_index,
                                  const struct sl_keeper_line *line)
{
    return (!line->remote && !line->unreachable) || strcmp(line->kind, "folder") == 0 ||
           (line->account_empties && v->credentials[keeper_index] != NULL);
}

/* Groups the keepers by the same rule as the verdict of an offload (keeper/failure_domains.h). */
static void find_failure_domains(const struct sl_vault *v,
                                 const struct sl_keeper_location *locations,
                                 uint32_t ret[SL_KEEPERS_MAX])
{
    struct sl_domain_keeper keepers[SL_KEEPERS_MAX] = { 0 };

    for (size_t i = 0; i < v->keeper_count; i++)
        keepers[i] = (struct sl_domain_keeper){ &v->keepers[i], &locations[i] };
    sl_domain_find_keepers_lost_together(keepers, v->keeper_count, ret);
}

void sl_keepers_group_by_shared_risk(const struct sl_vault *v, const struct sl_keeper_line *lines,
                                     const struct sl_keeper_location *locations,
                                     struct sl_status_raid ret[SL_RAIDS_MAX], unsigned *count)
{
    struct raid_list r = { ret, count };
    unsigned n = (unsigned)v->keeper_count;
    uint32_t lost_together[SL_KEEPERS_MAX];

    *count = 0;
    find_failure_domains(v, locations, lost_together);
    for (unsigned i = 0; i < n; i++)
        if (!lines[i].lost && sl_keepers_can_machine_erase(v, i, &lines[i]))
            add_keeper_to_loss_group(&r, "machine", "-", i, 0);
    for (unsigned i = 0; i < n; i++) {
        bool has_device_label = lines[i].device[0] != '\0';
        if (lines[i].lost)
            continue;
        add_keeper_to_loss_group(&r, "device", has_device_label ? lines[i].device : lines[i].disk,
                                 i, lost_together[i]);
        add_keeper_to_loss_group(&r, "operator", lines[i].operator_, i, 0);
        add_keeper_to_loss_group(&r, "country", lines[i].country, i, 0);
    }
    for (unsigned i = 0; i < *count; i++)
        ret[i].taken = (unsigned)__builtin_popcount(ret[i].keepers);
}

struct loss {
    uint32_t counted, taken;
    /* A roll with fewer holders would hide the raid's effect on the others, so it counts only if
     * all rolls have fewer. */
    unsigned least_holders;
    bool with_proxies, only_verified;
};

/* Returns how many keepers would still hold the least protected roll, or else the next card. */
static unsigned count_worst_roll_survivors(const struct sl_status *status,
                                           const struct sl_copies *copies, struct loss loss)
{
    unsigned min_restorable = UINT_MAX, min_of_all = UINT_MAX;

    for (size_t i = 0; i < copies->row_count; i++) {
        const struct sl_copies_row *row = &copies->rows[i];
        const uint32_t holders = (row->verified | row->copied) & loss.counted;
        const uint32_t proved = loss.only_verified ? row->verified : UINT32_MAX;
        const unsigned left = (unsigned)__builtin_popcount(holders & proved & ~loss.taken);
        if (row->is_proxy && !loss.with_proxies)
            continue;
        if (left < min_of_all)
            min_of_all = left;
        if ((unsigned)__builtin_popcount(holders) >= loss.least_holders && left < min_restorable)
            min_restorable = left;
    }
    if (min_of_all == UINT_MAX)
        return (unsigned)__builtin_popcount(status->here & ~loss.taken);
    return min_restorable != UINT_MAX ? min_restorable : min_of_all;
}

uint32_t sl_keepers_find_usable(const struct sl_status *status)
{
    uint32_t usable = 0;

    for (unsigned i = 0; i < status->keeper_count; i++)
        if (!status->keepers[i].unreachable && !status->lines[i].lost &&
            status->keepers[i].lied_shards + status->keepers[i].lied_entries == 0)
            usable |= 1u << i;
    return usable;
}

void sl_keepers_count_raid_survivors(struct sl_status *status, struct sl_status_disks *disks)
{
    const struct sl_copies *copies = &disks->copies;
    const uint32_t known = status->here | disks->unplugged;
    const unsigned need = status->need;
    const struct loss none = { .counted = known, .least_holders = need };

    status->left = count_worst_roll_survivors(
        status, copies,
        (struct loss){
            .counted = status->here | disks->stored, .least_holders = need, .with_proxies = true });
    disks->known_left = count_worst_roll_survivors(status, copies, none);
    for (unsigned i = 0; i < status->raid_count; i++) {
        struct sl_status_raid *raid = &status->raids[i];
        const bool is_here = strcmp(raid->what, "machine") == 0;
        raid->keepers &= is_here ? ~disks->unplugged : UINT32_MAX;
        raid->taken = (unsigned)__builtin_popcount(raid->keepers);
        /* The rotation names every card that a raid here would destroy, so none is left out. */
        const struct loss loss = { .counted = known,
                                   .taken = raid->keepers,
                                   .least_holders = is_here ? 0 : need };
        struct loss verified = loss, answering = loss;
        verified.only_verified = answering.with_proxies = true;
        answering.counted = status->here;
        raid->left = count_worst_roll_survivors(status, copies, loss);
        raid->suffice = raid->left >= need;
        disks->is_uncertain[i] =
            raid->suffice && count_worst_roll_survivors(status, copies, verified) < need;
        disks->left_answering[i] = count_worst_roll_survivors(status, copies, answering);
    }
}
