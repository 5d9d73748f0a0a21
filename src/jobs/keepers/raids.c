/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Groups the keepers by machine, device, operator and country, and counts those that remain after
 * the loss of each group.
 */
#include "keepers/raids.h"

#include <stdio.h>
#include <string.h>

#include "keeper/failure_domains.h"

struct raids {
    struct sl_status_raid *at;
    unsigned *count;
};

/* `with`: who is lost together with this keeper, whatever the name; 0: nobody is known to be. */
static void add_raid(struct raids *r, const char *what, const char *name, unsigned place,
                     uint32_t with)
{
    if (name[0] == '\0')
        return;
    for (unsigned i = 0; i < *r->count; i++) {
        unsigned first = (unsigned)__builtin_ctz(r->at[i].keepers);
        if (strcmp(r->at[i].what, what) == 0 &&
            (strcmp(r->at[i].name, name) == 0 || (with >> first & 1) != 0)) {
            r->at[i].keepers |= 1u << place;
            return;
        }
    }
    if (*r->count == SL_RAIDS_MAX)
        return;
    struct sl_status_raid *new = &r->at[(*r->count)++];
    *new = (struct sl_status_raid){ .keepers = 1u << place };
    (void)snprintf(new->what, sizeof new->what, "%s", what);
    (void)snprintf(new->name, sizeof new->name, "%s", name);
}

/* What this machine could empty, whoever holds it: what lies here, and accounts that it can log in
 * to with more than adding. */
static bool machine_empties(const struct sl_vault *v, size_t place, const struct sl_keeper_line *l)
{
    return (!l->far && !l->away) || strcmp(l->kind, "folder") == 0 ||
           (l->account_empties && v->access[place] != NULL);
}

/* By the rule of the verdict (keeper/failure_domains.h). */
static void find_losses(const struct sl_vault *v, const struct sl_keeper_place *where,
                        uint32_t ret[SL_KEEPERS_MAX])
{
    struct sl_disk_seat seats[SL_KEEPERS_MAX] = { 0 };

    for (size_t i = 0; i < v->keeper_count; i++)
        seats[i] = (struct sl_disk_seat){ &v->keepers[i], &where[i] };
    sl_disk_losses(seats, v->keeper_count, ret);
}

void sl_keepers_raids(const struct sl_vault *v, const struct sl_keeper_line *lines,
                      const struct sl_keeper_place *where, struct sl_status_raid ret[SL_RAIDS_MAX],
                      unsigned *count)
{
    struct raids r = { ret, count };
    unsigned n = (unsigned)v->keeper_count;
    uint32_t with[SL_KEEPERS_MAX];

    *count = 0;
    find_losses(v, where, with);
    for (unsigned i = 0; i < n; i++)
        if (!lines[i].lost && machine_empties(v, i, &lines[i]))
            add_raid(&r, "machine", "-", i, 0);
    for (unsigned i = 0; i < n; i++) {
        bool word = lines[i].device[0] != '\0';
        if (lines[i].lost)
            continue;
        add_raid(&r, "device", word ? lines[i].device : lines[i].disk, i, with[i]);
        add_raid(&r, "operator", lines[i].operator_, i, 0);
        add_raid(&r, "country", lines[i].country, i, 0);
    }
    for (unsigned i = 0; i < *count; i++)
        ret[i].taken = (unsigned)__builtin_popcount(ret[i].keepers);
}

/* Of the roll that has the fewest. One that has too few already would hide what a raid means for
 * the others: it counts only where all are like that. */
static unsigned left_without(const struct sl_status *s, const struct sl_table *sets, uint32_t gone)
{
    unsigned least = SL_KEEPERS_MAX, least_of_all = SL_KEEPERS_MAX;

    if (sets->count == 0)
        return (unsigned)__builtin_popcount(s->here & ~gone);
    for (size_t i = 0; i < sets->count; i++) {
        uint32_t full = sl_table_number(sets, i) & s->here;
        unsigned left = (unsigned)__builtin_popcount(full & ~gone);
        if (left < least_of_all)
            least_of_all = left;
        if ((unsigned)__builtin_popcount(full) >= s->need && left < least)
            least = left;
    }
    return least < SL_KEEPERS_MAX ? least : least_of_all;
}

void sl_keepers_left(struct sl_status *s, const struct sl_table *sets)
{
    s->here = 0;
    for (unsigned i = 0; i < s->keeper_count; i++)
        if (!s->keepers[i].away && !s->lines[i].lost &&
            s->keepers[i].lied_shards + s->keepers[i].lied_slips == 0)
            s->here |= 1u << i;
    s->have_all = s->here;
    for (size_t i = 0; i < sets->count; i++)
        s->have_all &= sl_table_number(sets, i);
    s->left = left_without(s, sets, 0);
    for (unsigned i = 0; i < s->raid_count; i++) {
        s->raids[i].left = left_without(s, sets, s->raids[i].keepers);
        s->raids[i].suffice = s->raids[i].left >= s->need;
    }
}
