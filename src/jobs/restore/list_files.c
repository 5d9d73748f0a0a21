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
    bool with_extents, with_fragments;
    uint8_t part_hash[SL_SHA256_BYTES]; /* hash of the current part's journal entry */
    struct sl_manifest_line *line;
    /* Only in a roll that lacks parts: the path of the previous line, and the split file that no
     * part has ended yet, if its `size` is not 0. */
    struct sl_manifest_line *previous, *split;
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

static void copy_line(const struct plan *p, const struct plan_line *l, struct sl_manifest_line *to)
{
    const struct plan_extra *extra = sl_restore_get_generated_file_info(p, l);

    to->type = l->type;
    to->path_bytes = l->path_bytes;
    memcpy(to->path, sl_restore_line_path(p, l).at, l->path_bytes);
    to->mode = l->mode;
    to->mtime_s = l->mtime_s;
    to->mtime_ns = l->mtime_ns;
    to->size = l->size;
    to->until = l->until;
    memcpy(to->sha256, l->sha256, sizeof to->sha256);
    memcpy(to->generated_kind, extra->generated_kind, sizeof to->generated_kind);
    to->chain = extra->chain_head;
    to->replaced = extra->replaced;
}

static sl_rc pass_if_wanted(struct restore *r, const struct file_walk *walk,
                            const struct sl_manifest_line *line, struct sl_err *err)
{
    if (!sl_restore_wants_path(r, (struct sl_view){ line->path, line->path_bytes }))
        return SL_OK;
    r->found = true;
    return walk->callback(walk->ctx, line, err);
}

/* ---- rolls that lack parts ---- */

static sl_rc pass_split_file_as_fragment(struct restore *r, const struct file_walk *walk,
                                         struct sl_err *err)
{
    if (walk->split->size == 0)
        return SL_OK;
    walk->split->until = 0;
    memset(walk->split->sha256, 0, sizeof walk->split->sha256);
    SL_TRY(pass_if_wanted(r, walk, walk->split, err));
    walk->split->size = 0;
    return SL_OK;
}

static bool is_at_or_below(const struct sl_manifest_line *line, struct sl_view folder)
{
    return line->path_bytes >= folder.len && memcmp(line->path, folder.at, folder.len) == 0 &&
           (line->path_bytes == folder.len || line->path[folder.len] == '/');
}

/* A card is listed depth first, so each folder above a line is also at or above the previous line,
 * unless a missing part lists it. */
static sl_rc pass_unlisted_folders(struct restore *r, const struct file_walk *walk,
                                   struct sl_view path, struct sl_err *err)
{
    struct sl_manifest_line *folder = walk->previous;

    for (size_t len = 1; len < path.len; len++) {
        if (path.at[len] != '/' || is_at_or_below(folder, (struct sl_view){ path.at, len }))
            continue;
        folder->type = SL_MANIFEST_FOLDER;
        folder->mode = 0700;
        folder->mtime_s = r->args->roll->claimed_time;
        folder->path_bytes = len;
        memcpy(folder->path, path.at, len);
        SL_TRY(pass_if_wanted(r, walk, folder, err));
    }
    folder->path_bytes = path.len;
    memcpy(folder->path, path.at, path.len);
    return SL_OK;
}

/* Passes what a gap before this line has left: the file that it cut off, and the folders. */
static sl_rc pass_remains_of_gap(struct restore *r, const struct file_walk *walk,
                                 const struct plan_line *l, struct sl_err *err)
{
    const struct sl_view path = sl_restore_line_path(r->plan, l);

    if (l->type == SL_MANIFEST_FILE) {
        if (walk->split->path_bytes != path.len || !is_at_or_below(walk->split, path))
            SL_TRY(pass_split_file_as_fragment(r, walk, err));
        walk->split->size = 0;
    }
    if (sl_restore_get_generated_file_info(r->plan, l)->generated_kind[0] == '\0')
        SL_TRY(pass_unlisted_folders(r, walk, path, err));
    if (l->until < l->size || l->lacks_start)
        copy_line(r->plan, l, walk->split);
    return SL_OK;
}

/* ---- all rolls ---- */

static sl_rc walk_part_manifest_lines(struct restore *r, const struct file_walk *walk,
                                      struct sl_err *err)
{
    const struct plan *p = r->plan;
    const bool lacks_parts = r->args->roll->lacks_parts;

    for (size_t i = 0; i < p->count; i++) {
        const struct plan_line *l = &p->lines[i];
        if (!walk->with_extents && sl_restore_is_replaced_by_generated(r, l))
            continue;
        if (walk->with_fragments && lacks_parts)
            SL_TRY(pass_remains_of_gap(r, walk, l, err));
        if (!walk->with_extents && (l->until < l->size || (lacks_parts && l->lacks_start)))
            continue;
        if (!sl_restore_wants_path(r, sl_restore_line_path(p, l)))
            continue;
        r->found = true;
        copy_line(p, l, walk->line);
        SL_TRY(walk->with_extents ? report_line_with_extents(walk, p, l, err)
                                  : walk->callback(walk->ctx, walk->line, err));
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
    walk->line = calloc(3, sizeof *walk->line);
    SL_TRY(sl_check_alloc(walk->line, err));
    walk->previous = walk->line + 1;
    walk->split = walk->line + 2;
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
    if (rc == SL_OK)
        rc = pass_split_file_as_fragment(r, walk, err);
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

sl_rc sl_restore_list_files_and_fragments(const struct sl_restore_args *args,
                                          sl_restore_line_fn *callback, void *ctx,
                                          struct sl_err *err)
{
    return walk_roll_manifest_lines(
        args, &(struct file_walk){ .callback = callback, .ctx = ctx, .with_fragments = true }, err);
}

sl_rc sl_restore_list_lines_with_extents(const struct sl_restore_args *args,
                                         sl_restore_line_fn *callback, void *ctx,
                                         struct sl_err *err)
{
    return walk_roll_manifest_lines(
        args, &(struct file_walk){ .callback = callback, .ctx = ctx, .with_extents = true }, err);
}
