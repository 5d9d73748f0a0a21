/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Continues a roll of proxy clips over several runs: first the proxies that the camera wrote, then
 * generated ones, a few minutes' work at a time. Each run reads its own virtual card, and its parts
 * follow those of the previous run.
 */
#include <string.h>

#include "base/message.h"
#include "offload/internal.h"
#include "offload/proxies.h"

/* The spool sends its oldest objects first, so proxies are backdated to 1980. Each minute since
 * 2024 adds one second to that date, which keeps the proxies in order among themselves. */
#define YEAR_1980_S INT64_C(315532800)
#define YEAR_2024_S INT64_C(1704067200)

void sl_offload_load_proxy_roll_state(struct offload *o)
{
    const struct sl_offload_roll_chain *c =
        o->args->proxy_run != NULL ? o->args->proxy_run->chain : NULL;
    struct sl_roll_state *s = &o->state;

    if (c == NULL || c->next_part == 0)
        return;
    s->roll = c->roll;
    s->next_part = c->next_part;
    memcpy(s->last_part, c->last_part, sizeof s->last_part);
    s->total_packs = c->packs;
    s->total_parts = c->parts;
    s->held_or_spooled = c->held_or_spooled;
    s->read_from_cache = c->read_from_cache;
    s->reused_unverified = c->reused_unverified;
    s->accepted_unverified = c->accepted_unverified;
    s->started_s = c->started_s;
    sl_offload_load_proxy_roll_totals(o);
}

void sl_offload_load_proxy_roll_totals(struct offload *o)
{
    if (o->args->proxy_run == NULL)
        return;
    o->reader.files = o->args->proxy_run->chain->files;
    o->reader.bytes = o->args->proxy_run->chain->bytes;
}

bool sl_offload_more_proxies_follow(const struct offload *o)
{
    return o->args->proxy_run != NULL && o->args->proxy_run->more_follow;
}

bool sl_offload_folder_already_in_roll(const struct offload *o)
{
    const struct sl_offload_proxy_run *run = o->args->proxy_run;
    const struct sl_card_item *item = o->reader.item;
    bool known = false;

    for (size_t i = 0; run != NULL && i < run->stored_count && !known; i++)
        known = strcmp(item->path, ".") == 0 ||
                (strncmp(run->stored_paths[i], item->path, item->path_bytes) == 0 &&
                 run->stored_paths[i][item->path_bytes] == '/');
    return known;
}

static void save_roll_state_for_next_run(const struct offload *o, struct sl_offload_roll_chain *ret)
{
    const struct sl_roll_state *s = &o->state;

    *ret = (struct sl_offload_roll_chain){ .roll = s->roll,
                                           .next_part = s->next_part,
                                           .packs = s->total_packs,
                                           .parts = s->total_parts,
                                           .files = o->reader.files,
                                           .bytes = o->reader.bytes,
                                           .held_or_spooled = s->held_or_spooled,
                                           .read_from_cache = s->read_from_cache,
                                           .reused_unverified = s->reused_unverified,
                                           .accepted_unverified = s->accepted_unverified,
                                           .started_s = s->started_s };
    memcpy(ret->last_part, s->last_part, sizeof ret->last_part);
}

void sl_offload_end_proxy_run(struct offload *o)
{
    const struct spooled_object *spooled = (const struct spooled_object *)o->spooled.at;
    struct timespec now = { 0 };

    (void)o->os->clock(o->os->self, &now);
    int64_t minutes = now.tv_sec > YEAR_2024_S ? (now.tv_sec - YEAR_2024_S) / 60 : 0;
    for (size_t i = 0; i < o->spooled.len / sizeof *spooled; i++) {
        struct sl_object name = { .kind = (enum sl_object_kind)spooled[i].kind };
        memcpy(name.name, spooled[i].name, sizeof name.name);
        /* If backdating fails, the object is merely sent later. */
        (void)sl_spool_set_queue_time(o->spool, &spooled[i].keeper, &name, YEAR_1980_S + minutes,
                                      NULL);
    }
    save_roll_state_for_next_run(o, o->args->proxy_run->chain);
    *o->args->proxy_run->state = SL_TAKE(o->state_file);
}

void sl_offload_store_proxies_first(struct offload *o)
{
    struct sl_proxy_roll *proxies = o->args->proxies;

    if (proxies == NULL)
        return;
    sl_proxy_roll_set_keepers(proxies, o->choice.set, ~(o->choice.used | o->choice.entries_only));
    const uint64_t bytes = sl_proxy_roll_unsent_bytes(proxies);
    if (bytes == 0 || sl_proxy_roll_will_shrink(proxies))
        return;
    /* The second copy of the proxy clips must not take the space that the card needs. */
    if (sl_offload_has_space_for_extra_roll(o, bytes))
        sl_proxy_roll_send_camera_proxies(proxies);
    else
        sl_reporter_warn(
            o->args->reporter, SL_TAG("proxies-incomplete"),
            _("the proxy clips get no separate roll, because a disk is nearly full: they are "
              "copied only with the rest of the card"));
}
