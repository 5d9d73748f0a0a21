/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Streams a roll's generated files, such as its report, pack by pack and without a destination
 * (sl_restore_read()). They are the last few files of the roll.
 */
#include <string.h>

#include "base/message.h"
#include "restore/internal.h"

struct reading {
    struct restore *r;
    const char *word;
    const struct sl_restore_reader *to;
    struct plan_stop at; /* the pack that is opened in the cargo */
    bool opened, found;
};

/* Lines of the card stand before those of what was made: the first part that has to be read. */
static sl_rc find_first(struct restore *r, size_t *ret, struct sl_err *err)
{
    const struct sl_roll *roll = r->in->roll;
    bool card = false;
    size_t i = roll->part_count;

    while (i > 0 && !card) {
        SL_TRY(sl_plan_part(r, --i, err));
        for (size_t n = 0; n < r->plan->count && !card; n++)
            card = sl_plan_mark(r->plan, &r->plan->lines[n])->made[0] == '\0';
    }
    *ret = i;
    return SL_OK;
}

static sl_rc open_pack(struct reading *t, const struct plan_extent *x, struct sl_err *err)
{
    struct restore *r = t->r;
    struct plan_stop s;

    SL_TRY(sl_plan_find(r, x, &s, err));
    if (t->opened && t->at.from == s.from && t->at.in_part == s.in_part)
        return SL_OK;
    t->opened = false;
    s.wanted = (struct span){ 0, sl_pack_content_bytes(s.from->need) }; /* more of it comes next */
    sl_rc rc = sl_fetch_pack(r, &s, &r->cargoes[0], NULL, err);
    sl_fetch_tell(r, &r->cargoes[0]);
    t->opened = rc == SL_OK;
    t->at = s;
    return rc;
}

static sl_rc read_line(struct reading *t, const struct plan_line *l, struct sl_err *err)
{
    struct restore *r = t->r;
    struct sl_view path = sl_plan_path(r->plan, l);

    if (l->from == 0)
        sl_sha256_restart(r->hash);
    for (size_t i = 0; i < l->extent_count; i++) {
        const struct plan_extent *e = &r->plan->extents[l->first_extent + i];
        SL_TRY(sl_reporter_go_on(r->in->voice, err));
        SL_TRY(open_pack(t, e, err));
        struct sl_view bytes = { r->cargoes[0].content + e->offset, e->bytes };
        sl_sha256_put(r->hash, bytes);
        SL_TRY(t->to->put(t->to->who, path, bytes, err));
    }
    SL_TRY(sl_line_hash_agrees(r, l, err));
    return l->until == l->size ? t->to->end(t->to->who, path, err) : SL_OK;
}

static bool is_asked_for(const struct reading *t, const struct plan_line *l)
{
    return l->type == SL_MANIFEST_FILE && strcmp(sl_plan_mark(t->r->plan, l)->made, t->word) == 0;
}

/* Other parts in which they lie are opened while the journal can be asked. */
static sl_rc find_packs(struct reading *t, struct sl_err *err)
{
    const struct plan *p = t->r->plan;
    struct plan_stop s;

    for (size_t i = 0; i < p->count; i++)
        for (size_t n = 0; is_asked_for(t, &p->lines[i]) && n < p->lines[i].extent_count; n++)
            SL_TRY(sl_plan_find(t->r, &p->extents[p->lines[i].first_extent + n], &s, err));
    return SL_OK;
}

static sl_rc read_lines(struct reading *t, struct sl_err *err)
{
    t->opened = false;
    for (size_t i = 0; i < t->r->plan->count; i++) {
        const struct plan_line *l = &t->r->plan->lines[i];
        if (!is_asked_for(t, l))
            continue;
        t->found = true;
        SL_TRY(read_line(t, l, err));
    }
    return SL_OK;
}

static sl_rc read_part(struct reading *t, size_t part, struct sl_err *err)
{
    SL_TRY(sl_plan_part(t->r, part, err));
    SL_TRY(find_packs(t, err));
    return read_lines(t, err);
}

sl_rc sl_restore_read(const struct sl_restore_in *in, const char *word,
                      const struct sl_restore_reader *to, struct sl_err *err)
{
    struct sl_restored ret = { 0 };
    AUTO_RESTORE *r = NULL;
    size_t i = 0;

    SL_TRY(sl_restore_prepare(in, true, &ret, &r, err));
    struct reading t = { .r = r, .word = word, .to = to };
    SL_TRY(find_first(r, &i, err));
    for (; i < in->roll->part_count; i++)
        SL_TRY(read_part(&t, i, err));
    if (t.found)
        return SL_OK;
    return sl_fail(err, SL_E_MISSING,
                   _("roll '%s' has no report: the roll is incomplete, or was offloaded by an "
                     "earlier version"),
                   in->roll->name);
}
