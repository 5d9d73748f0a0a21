/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Plans the sequence of packs for a part's files: its own packs, and those of the earlier parts,
 * from any session, that it refers to (MANIFEST-21). A pack's nonce and header are in the part that
 * names it, and its name key, tag key and k are in that part's session, so an earlier part is
 * loaded as a plan without lines. Lines are sorted by pack, so that each pack is fetched only once.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "restore/internal.h"

/* ---- earlier parts ---- */

/* Its entry is fetched when something of it is wanted first, and judged once. */
static void open_earlier(struct restore *r, struct plan_earlier *e)
{
    struct sl_journal_entry entry;
    bool found = false;

    if (e->opened)
        return;
    e->opened = true;
    if (sl_journal_part_of(r->in->journal, e->entry, &entry, &found, &e->why) != SL_OK)
        return;
    if (!found) {
        (void)sl_fail(&e->why, SL_E_BROKEN,
                      _("this footage was stored with an earlier roll, but no keeper returns that "
                        "roll's journal entry, so the footage cannot be located"));
        return;
    }
    if (sl_plan_open(r, &entry, &e->plan, &e->why) != SL_OK)
        return;
    if (!sl_id_same(&e->plan->part.locker, &r->plan->part.locker)) /* MANIFEST-21 */
        (void)sl_fail(&e->why, SL_E_BROKEN,
                      _("the roll's file list is invalid: it refers to data in another locker"));
    else if (e->plan->need > r->need_max) /* PART-15: care knows of all that there are */
        (void)sl_fail(&e->why, SL_E_BROKEN,
                      _("the roll's file list is invalid: it refers to earlier data that its "
                        "journal entry does not list"));
}

/* Where the manifest of that part lies in the same pack, it is no file's. */
static uint64_t room_of(const struct plan *p, size_t in_part)
{
    bool holds_manifest = p->part.inline_manifest.len == 0 && in_part + 1 == p->part.pack_count;

    return holds_manifest ? p->part.manifest_offset : sl_pack_content_bytes(p->need);
}

sl_rc sl_plan_find(struct restore *r, const struct plan_extent *x, struct plan_stop *ret,
                   struct sl_err *err)
{
    struct plan_earlier *e = x->earlier > 0 ? &r->plan->earlier[x->earlier - 1] : NULL;
    struct plan_stop s = { .from = r->plan };

    if (e != NULL) {
        open_earlier(r, e);
        if (e->why.rc != SL_OK)
            return sl_fail(err, e->why.rc, "%s", e->why.text);
        s.from = e->plan;
    }
    const struct sl_part *part = &s.from->part;
    while (s.in_part < part->pack_count && part->packs[s.in_part].number != x->pack)
        s.in_part++;
    uint64_t room = s.in_part < part->pack_count ? room_of(s.from, s.in_part) : 0;
    if (x->offset > room || x->bytes > room - x->offset) /* MANIFEST-15, MANIFEST-21 */
        return sl_fail(err, SL_E_BROKEN,
                       _("the roll's file list is invalid: it refers to a pack that does not match "
                         "its description"));
    s.wanted = (struct span){ x->offset, x->offset + x->bytes };
    *ret = s;
    return SL_OK;
}

/* ---- the order of lines ---- */

/* The hash of a cut file runs on over parts: what comes from the part before stands first, what
 * goes on in the next one last. Between them what lies in the part's own packs comes first, as it
 * stands; then the others by their packs. */
static unsigned group_of(const struct plan *p, const struct plan_line *l)
{
    if (l->from > 0)
        return 0;
    if (l->until < l->size)
        return 3;
    return l->extent_count > 0 && p->extents[l->first_extent].earlier > 0 ? 2 : 1;
}

static int compare(uint64_t a, uint64_t b)
{
    return a < b ? -1 : a > b ? 1 : 0;
}

static int by_place(const void *a, const void *b, void *who)
{
    const struct plan *p = who;
    const struct plan_line *x = a, *y = b;
    unsigned group = group_of(p, x);
    int order = compare(group, group_of(p, y));

    if (order == 0 && group == 2) {
        const struct plan_extent *at = &p->extents[x->first_extent];
        const struct plan_extent *other = &p->extents[y->first_extent];
        order = compare(at->earlier, other->earlier);
        order = order != 0 ? order : compare(at->pack, other->pack);
        order = order != 0 ? order : compare(at->offset, other->offset);
    }
    return order != 0 ? order : compare(x->path_at, y->path_at);
}

/* ---- stops ---- */

static sl_rc add_stop(struct plan *p, const struct plan_stop *s, struct sl_err *err)
{
    struct plan_stop *last = p->stop_count > 0 ? &p->stops[p->stop_count - 1] : NULL;
    void *at = p->stops;

    if (last != NULL && last->from == s->from && last->in_part == s->in_part) {
        struct span *w = &last->wanted;
        w->from = s->wanted.from < w->from ? s->wanted.from : w->from;
        w->until = s->wanted.until > w->until ? s->wanted.until : w->until;
        return SL_OK;
    }
    SL_TRY(sl_grow(&at, p->stop_count, &p->stop_room, sizeof *s, err));
    p->stops = at;
    p->stops[p->stop_count++] = *s;
    return SL_OK;
}

/* What cannot be found costs this file, not the others. */
static sl_rc stop_for(struct restore *r, struct plan_line *l, struct sl_err *err)
{
    struct plan *p = r->plan;
    size_t stops = p->stop_count;

    for (size_t i = 0; i < l->extent_count; i++) {
        struct plan_extent *x = &p->extents[l->first_extent + i];
        struct plan_stop s = { 0 };
        struct sl_err why = { 0 };
        sl_rc rc = sl_plan_find(r, x, &s, &why);
        if (rc == SL_E_SYSTEM || rc == SL_E_CANCELLED)
            return sl_fail(err, rc, "%s", why.text);
        if (rc != SL_OK) {
            sl_restore_failed(r, l, &why);
            l->wanted = false;
            p->stop_count = stops;
            return SL_OK;
        }
        SL_TRY(add_stop(p, &s, err));
        x->stop = (uint32_t)(p->stop_count - 1); /* no more than a manifest has bytes */
    }
    return SL_OK;
}

sl_rc sl_plan_route(struct restore *r, struct sl_err *err)
{
    struct plan *p = r->plan;

    if (p->earlier_count > 0)
        qsort_r(p->lines, p->count, sizeof *p->lines, by_place, p);
    for (size_t i = 0; i < p->count; i++)
        if (p->lines[i].wanted)
            SL_TRY(stop_for(r, &p->lines[i], err));
    return SL_OK;
}
