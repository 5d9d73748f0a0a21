/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lists the files and folders of a roll from its manifests, without restoring them.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "restore/internal.h"

struct file_walk {
    sl_restore_line_fn *callback;
    void *ctx;
    bool with_extents;
    uint8_t part_hash[SL_SHA256_BYTES]; /* hash of the current part's journal entry */
    struct sl_manifest_line *line;
};

/* A file in a long part may have more pieces than a line holds. It then takes several lines. */
static sl_rc report_line_with_extents(const struct file_walk *walk, const struct plan *p,
                                      const struct plan_line *l, struct sl_err *err)
{
    struct sl_manifest_line *line = walk->line;

    line->from = line->until = l->from;
    line->extent_count = 0;
    for (size_t i = 0; i < l->extent_count; i++) {
        const struct plan_extent *x = &p->extents[l->first_extent + i];
        if (line->extent_count == SL_MANIFEST_EXTENTS_MAX) {
            SL_TRY(walk->callback(walk->ctx, line, err));
            line->from = line->until;
            line->extent_count = 0;
        }
        struct sl_extent *to = &line->extents[line->extent_count++];
        *to = (struct sl_extent){ .pack = x->pack, .offset = x->offset, .bytes = x->bytes };
        memcpy(to->entry,
               x->other_part > 0 ? p->other_parts[x->other_part - 1].entry : walk->part_hash,
               sizeof to->entry);
        line->until += x->bytes;
    }
    return walk->callback(walk->ctx, line, err);
}

static sl_rc walk_part_manifest_lines(struct restore *r, const struct file_walk *walk,
                                      struct sl_err *err)
{
    const struct plan *p = r->plan;
    struct sl_manifest_line *line = walk->line;

    for (size_t i = 0; i < p->count; i++) {
        const struct plan_line *l = &p->lines[i];
        struct sl_view path = sl_restore_line_path(p, l);
        if (!sl_restore_wants_path(r, path) ||
            (!walk->with_extents &&
             (l->until < l->size || sl_restore_is_replaced_by_generated(r, l))))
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
        memcpy(line->generated_kind, sl_restore_get_generated_file_info(p, l)->generated_kind,
               sizeof line->generated_kind);
        line->chain = sl_restore_get_generated_file_info(p, l)->chain_head;
        line->replaced = sl_restore_get_generated_file_info(p, l)->replaced;
        SL_TRY(walk->with_extents ? report_line_with_extents(walk, p, l, err)
                                  : walk->callback(walk->ctx, line, err));
    }
    return sl_restore_path_index_io_status(r, err);
}

static sl_rc walk_roll_manifest_lines(const struct sl_restore_args *args, struct file_walk *walk,
                                      struct sl_err *err)
{
    struct sl_restored ret = { 0 };
    AUTO_RESTORE *r = NULL;
    sl_rc rc = sl_restore_new_state(args, false, &ret, &r, err);

    if (rc == SL_OK)
        r->manifests_only = true;
    walk->line = calloc(1, sizeof *walk->line);
    if (rc == SL_OK && walk->line == NULL)
        rc = sl_fail_memory(err);
    for (size_t i = 0; rc == SL_OK && i < args->roll->part_count; i++) {
        const struct sl_journal_entry part = sl_journal_roll_part(args->journal, args->roll, i);
        rc = sl_reporter_check_cancelled(args->reporter, err);
        if (rc == SL_OK)
            rc = sl_journal_entry_hash(args->journal, &part, walk->part_hash, err);
        if (rc == SL_OK)
            rc = sl_restore_plan_load_part(r, i, err);
        if (rc == SL_OK)
            rc = walk_part_manifest_lines(r, walk, err);
    }
    free(walk->line);
    if (rc == SL_OK && !r->found)
        rc = sl_fail_as(err, SL_E_MISSING, SL_TAG("footage-not-found"),
                        _("roll '%s' has no such file or folder"), args->roll->name);
    return rc;
}

sl_rc sl_restore_list_files(const struct sl_restore_args *args, sl_restore_line_fn *callback,
                            void *ctx, struct sl_err *err)
{
    return walk_roll_manifest_lines(args, &(struct file_walk){ .callback = callback, .ctx = ctx },
                                    err);
}

sl_rc sl_restore_list_lines_with_extents(const struct sl_restore_args *args,
                                         sl_restore_line_fn *callback, void *ctx,
                                         struct sl_err *err)
{
    return walk_roll_manifest_lines(
        args, &(struct file_walk){ .callback = callback, .ctx = ctx, .with_extents = true }, err);
}
