/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Fills in a restore's report on each keeper: whether it was unreachable, which entries and shards
 * it lacks, and whether it lied.
 */
#include <stdio.h>

#include "home/lost_keepers.h"
#include "restore/internal.h"

/* Through the journal's own handles, which nobody else uses meanwhile. */
static void look_at(void *job, size_t place)
{
    struct restore *r = job;
    const struct sl_journal_keeper *k = &r->in->journal->keepers[place];
    const struct sl_inventory_room room = { .home = r->in->home, .vault = r->in->vault };
    struct lacking *l = &r->lacking[place];
    struct sl_err why = { 0 };
    struct sl_gap gap = { 0 };

    l->away = k->away;
    if (k->away)
        return;
    if (sl_restore_gap(r->in->journal, place, &room, r->in->roll, &gap, &why) == SL_OK) {
        l->shards = gap.lacks;
        return;
    }
    l->away = true;
    sl_first_line(l->trouble, sizeof l->trouble, why.text);
}

/* While packs come: their lists are long, and no pack needs to know. */
sl_rc sl_restore_start_shard_count(struct restore *r, struct sl_err *err)
{
    size_t count = r->in->vault->keeper_count, most = r->in->vault->net.connections;

    if (r->looked)
        return SL_OK;
    r->looked = true;
    if (!r->in->one_thread && most == 0)
        return sl_crew_start(count, look_at, NULL, r, &r->lookers, err);
    sl_crew_each(count, r->in->one_thread ? 1 : most, look_at, r);
    return sl_reporter_go_on(r->in->voice, err);
}

void sl_restore_await_shard_count(struct restore *r)
{
    sl_crew_join(SL_TAKE(r->lookers));
}

void sl_restore_report_entries(struct restore *r)
{
    const struct sl_journal *j = r->in->journal;

    r->ret->keeper_count = (unsigned)j->keeper_count;
    for (size_t i = 0; i < j->keeper_count; i++) {
        struct sl_keeper_report *k = &r->ret->keepers[i];
        (void)snprintf(k->alias, sizeof k->alias, "%s", j->keepers[i].info->alias);
        k->away |= j->keepers[i].away;
        k->lost = sl_vault_lost(r->in->vault, i);
        k->lied_slips = j->keepers[i].lied;
        k->lacks_slips = j->keepers[i].lacks;
        sl_first_line(k->first_trouble, sizeof k->first_trouble, j->keepers[i].trouble);
    }
}

/* A shard that was listed and then not given is a lie as well. */
static void settle_missing(struct restore *r)
{
    for (size_t i = 0; i < r->in->vault->keeper_count; i++) {
        struct sl_keeper_report *k = &r->ret->keepers[i];
        if (r->missing[i] > r->lacking[i].shards)
            k->lied_shards += r->missing[i] - r->lacking[i].shards;
    }
}

void sl_restore_report_shards(struct restore *r)
{
    for (size_t i = 0; i < r->in->vault->keeper_count; i++) {
        struct sl_keeper_report *report = &r->ret->keepers[i];
        const struct lacking *l = &r->lacking[i];
        report->lacks_shards += l->shards;
        report->away |= l->away;
        sl_first_line(report->first_trouble, sizeof report->first_trouble, l->trouble);
    }
    settle_missing(r);
}
