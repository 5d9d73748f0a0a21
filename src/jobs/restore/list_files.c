/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists the files and folders of a roll from its manifests, without restoring them.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "restore/internal.h"

struct showing {
    sl_restore_each *each;
    void *who;
    bool pieces;
    uint8_t part[SL_SHA256_BYTES]; /* hash of the entry at hand */
    struct sl_manifest_line *line;
};

static void show_extents(const struct showing *s, const struct plan *p, const struct plan_line *l)
{
    for (size_t i = 0; i < l->extent_count; i++) {
        const struct plan_extent *x = &p->extents[l->first_extent + i];
        struct sl_extent *to = &s->line->extents[i];
        *to = (struct sl_extent){ .pack = x->pack, .offset = x->offset, .bytes = x->bytes };
        memcpy(to->entry, x->earlier > 0 ? p->earlier[x->earlier - 1].entry : s->part,
               sizeof to->entry);
    }
    s->line->extent_count = l->extent_count;
    s->line->from = l->from;
}

static sl_rc show_part(struct restore *r, const struct showing *s, struct sl_err *err)
{
    const struct plan *p = r->plan;
    struct sl_manifest_line *line = s->line;

    for (size_t i = 0; i < p->count; i++) {
        const struct plan_line *l = &p->lines[i];
        struct sl_view path = sl_plan_path(p, l);
        if (!s->pieces &&
            (l->until < l->size || !sl_plan_matches(r, path) || sl_plan_leaves_out(r, l)))
            continue;
        r->found = true;
        line->type = l->type;
        line->path_bytes = path.len;
        memcpy(line->path, path.at, path.len);
        line->mode = l->mode;
        line->mtime_s = l->mtime_s;
        line->mtime_ns = l->mtime_ns;
        line->size = l->size;
        line->until = l->until;
        memcpy(line->sha256, l->sha256, sizeof line->sha256);
        memcpy(line->made, sl_plan_mark(p, l)->made, sizeof line->made);
        line->head = sl_plan_mark(p, l)->head;
        line->replaced = sl_plan_mark(p, l)->replaced;
        if (s->pieces)
            show_extents(s, p, l);
        SL_TRY(s->each(s->who, line, err));
    }
    return sl_plan_matched_soundly(r, err);
}

static sl_rc show_all(const struct sl_restore_in *in, struct showing *s, struct sl_err *err)
{
    struct sl_restored ret = { 0 };
    AUTO_RESTORE *r = NULL;
    sl_rc rc = sl_restore_prepare(in, false, &ret, &r, err);

    if (rc == SL_OK)
        r->looks = true;
    s->line = calloc(1, sizeof *s->line);
    if (rc == SL_OK && s->line == NULL)
        rc = sl_fail_memory(err);
    for (size_t i = 0; rc == SL_OK && i < in->roll->part_count; i++) {
        const struct sl_journal_entry part = sl_roll_part(in->journal, in->roll, i);
        rc = sl_reporter_go_on(in->voice, err);
        if (rc == SL_OK)
            rc = sl_journal_hash(in->journal, &part, s->part, err);
        if (rc == SL_OK)
            rc = sl_plan_part(r, i, err);
        if (rc == SL_OK)
            rc = show_part(r, s, err);
    }
    free(s->line);
    if (rc == SL_OK && !r->found)
        rc = sl_fail(err, SL_E_MISSING, _("roll '%s' has no such file or folder"), in->roll->name);
    return rc;
}

sl_rc sl_restore_walk(const struct sl_restore_in *in, sl_restore_each *each, void *who,
                      struct sl_err *err)
{
    return show_all(in, &(struct showing){ .each = each, .who = who }, err);
}

sl_rc sl_restore_pieces(const struct sl_restore_in *in, sl_restore_each *each, void *who,
                        struct sl_err *err)
{
    return show_all(in, &(struct showing){ .each = each, .who = who, .pieces = true }, err);
}
