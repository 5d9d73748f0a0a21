/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Continues a roll of proxy clips over several runs: first the proxies that the camera wrote, then
 * generated ones, a few minutes' work at a time. Each run reads its own virtual card, and its parts
 * follow those of the previous run.
 */
#include <string.h>

#include "offload/internal.h"

/* In the spool they have waited since 1980, and so they go first; among themselves in their order,
 * for every minute since 2024 is a second there. */
#define YEAR_1980_S INT64_C(315532800)
#define YEAR_2024_S INT64_C(1704067200)

void sl_copies_begin(struct offload *o)
{
    const struct sl_roll_chain *c = o->in->copies != NULL ? o->in->copies->chain : NULL;
    struct sl_roll_state *s = &o->state;

    if (c == NULL || c->next_part == 0)
        return;
    s->roll = c->roll;
    s->next_part = c->next_part;
    memcpy(s->last_part, c->last_part, sizeof s->last_part);
    s->all_packs = c->packs;
    s->all_parts = c->parts;
    s->kept = c->kept;
    s->weak = c->weak;
    s->unproved = c->unproved;
    s->took = c->took;
    s->begun_s = c->begun_s;
    sl_copies_count_earlier(o);
}

void sl_copies_count_earlier(struct offload *o)
{
    if (o->in->copies == NULL)
        return;
    o->reader.files = o->in->copies->chain->files;
    o->reader.bytes = o->in->copies->chain->bytes;
}

bool sl_copies_grow(const struct offload *o)
{
    return o->in->copies != NULL && o->in->copies->grows;
}

bool sl_copies_know_folder(const struct offload *o)
{
    const struct sl_offload_copies *c = o->in->copies;
    const struct sl_card_item *item = o->reader.item;
    bool known = false;

    for (size_t i = 0; c != NULL && i < c->before_count && !known; i++)
        known = strcmp(item->path, ".") == 0 ||
                (strncmp(c->before[i], item->path, item->path_bytes) == 0 &&
                 c->before[i][item->path_bytes] == '/');
    return known;
}

static void note_chain(const struct offload *o, struct sl_roll_chain *ret)
{
    const struct sl_roll_state *s = &o->state;

    *ret = (struct sl_roll_chain){ .roll = s->roll,
                                   .next_part = s->next_part,
                                   .packs = s->all_packs,
                                   .parts = s->all_parts,
                                   .files = o->reader.files,
                                   .bytes = o->reader.bytes,
                                   .kept = s->kept,
                                   .weak = s->weak,
                                   .unproved = s->unproved,
                                   .took = s->took,
                                   .begun_s = s->begun_s };
    memcpy(ret->last_part, s->last_part, sizeof ret->last_part);
}

void sl_copies_end(struct offload *o)
{
    const struct owed *owed = (const struct owed *)o->owed.at;
    struct timespec now = { 0 };

    (void)o->os->clock(o->os->self, &now);
    int64_t since = now.tv_sec > YEAR_2024_S ? (now.tv_sec - YEAR_2024_S) / 60 : 0;
    for (size_t i = 0; i < o->owed.len / sizeof *owed; i++) {
        struct sl_object name = { .kind = (enum sl_object_kind)owed[i].kind };
        memcpy(name.name, owed[i].name, sizeof name.name);
        /* Without its date it comes later, and that is all. */
        (void)sl_spool_date(o->spool, &owed[i].keeper, &name, YEAR_1980_S + since, NULL);
    }
    note_chain(o, o->in->copies->chain);
    *o->in->copies->state = SL_TAKE(o->place);
}
