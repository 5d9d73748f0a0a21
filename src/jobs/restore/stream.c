/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Streams the files of one part to a callback, in order and pack by pack. Nothing is written here,
 * so no plaintext need reach a disk. stream_one.c streams one file, and stream_several.c streams
 * many. The stages are:
 *
 *   want -> fetch -> hand
 */
#include <string.h>

#include "base/message.h"
#include "restore/internal.h"

sl_rc sl_hand_lacks(const struct restore *r, const char *why, struct sl_err *err)
{
    bool away = false;

    for (unsigned i = 0; i < r->ret->keeper_count; i++)
        away |= r->ret->keepers[i].away;
    return away ? sl_fail(err, SL_E_RETRY,
                          _("%s\n"
                            "  an unreachable keeper may have the missing data: try again later"),
                          why)
                : sl_fail(err, SL_E_BROKEN, "%s", why);
}

/* at->offset: of a file that a part's end cut, what was handed over of it. */
static sl_rc begin_line(struct restore *r, const struct plan_line *l, struct sl_err *err)
{
    struct place_in_plan *at = &r->writing;

    if (l->from != at->offset)
        return sl_hand_lacks(r,
                             at->offset > 0 ? _("the end of a file is missing")
                                            : _("the beginning of this file could not be restored"),
                             err);
    if (l->from > 0)
        return SL_OK;
    sl_sha256_restart(r->hash);
    if (r->taker->file == NULL)
        return SL_OK;
    const struct sl_restore_file file = { .path = sl_plan_path(r->plan, l),
                                          .bytes = l->size,
                                          .mode = l->mode,
                                          .mtime_s = l->mtime_s,
                                          .mtime_ns = l->mtime_ns };
    return r->taker->file(r->taker->who, &file, err);
}

static sl_rc end_line(struct restore *r, const struct plan_line *l, struct sl_err *err)
{
    SL_TRY(sl_line_hash_agrees(r, l, err));
    if (l->until < l->size)
        return SL_OK;
    r->writing.offset = 0;
    r->ret->files++;
    r->ret->bytes += l->size;
    return SL_OK;
}

/* All that lies in packs up to this one; NULL: the rest, which lies in none. */
static sl_rc hand_pack(struct restore *r, const struct cargo *c, struct sl_err *err)
{
    struct place_in_plan *at = &r->writing;
    const struct plan *p = r->plan;

    for (; at->line < p->count; at->line++, at->extent = 0) {
        const struct plan_line *l = &p->lines[at->line];
        if (!l->wanted)
            continue;
        if (at->extent == 0 && l->extent_count > 0 &&
            (c == NULL || p->extents[l->first_extent].stop > c->stop))
            return SL_OK;
        if (at->extent == 0)
            SL_TRY(begin_line(r, l, err));
        for (; at->extent < l->extent_count; at->extent++) {
            const struct plan_extent *e = &p->extents[l->first_extent + at->extent];
            if (c == NULL || e->stop > c->stop)
                return SL_OK;
            if (c->failed)
                return sl_hand_lacks(r, c->why, err);
            struct sl_view bytes = { c->content + e->offset, e->bytes };
            sl_sha256_put(r->hash, bytes);
            SL_TRY(r->taker->put(r->taker->who, bytes, err));
            at->offset += e->bytes;
        }
        SL_TRY(end_line(r, l, err));
    }
    return SL_OK;
}

static sl_rc hand(void *job, void *item, struct sl_line *line, struct sl_err *err)
{
    struct restore *r = job;
    struct cargo *c = item;

    (void)line;
    r->early_write[c->stop % CARGOES_MAX] = c;
    while ((c = r->early_write[r->next_write % CARGOES_MAX]) != NULL) {
        r->early_write[r->next_write++ % CARGOES_MAX] = NULL;
        sl_fetch_tell(r, c);
        SL_TRY(hand_pack(r, c, err));
        sl_restore_land(r);
    }
    return SL_OK;
}

static const struct sl_stage STAGES[] = {
    /* work              workers        waiting */
    { sl_restore_want, 1, 0 },
    { sl_restore_fetch, FETCH_WORKERS, CARGOES_MAX },
    { hand, 1, CARGOES_MAX },
};

static size_t count_wanted(const struct plan *p)
{
    size_t wanted = 0;

    for (size_t i = 0; i < p->count; i++)
        wanted += p->lines[i].wanted ? 1 : 0;
    return wanted;
}

sl_rc sl_hand_part(struct restore *r, struct sl_err *err)
{
    size_t wanted = count_wanted(r->plan);

    SL_TRY(sl_plan_route(r, err));
    if (count_wanted(r->plan) < wanted) /* it was said why */
        return sl_hand_lacks(r, _("this file cannot be rebuilt from the data at the keepers"), err);
    r->writing.line = r->writing.extent = 0; /* lines may have changed places */
    SL_TRY(sl_restore_go(r, STAGES, sizeof STAGES / sizeof *STAGES, err));
    return hand_pack(r, NULL, err);
}
