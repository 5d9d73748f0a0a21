/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides which files of a plan must be fetched: those that were requested and are not at the
 * destination yet. Also creates the requested folders.
 */
#include <string.h>

#include "base/message.h"
#include "restore/internal.h"

/* The same file may have begun before the gap. It is then reported only once. */
static sl_rc fail_without_start(struct restore *r, const char *path, struct sl_err *err)
{
    if (r->continued_file != NULL && strcmp(r->continued_file->path, path) == 0)
        sl_restore_discard_open_file(r, SL_TAKE(r->continued_file));
    return sl_fail(err, SL_E_BROKEN, _("a part of this file is missing"));
}

static void mark_wanted_unless_at_dest(struct restore *r, struct plan_line *l)
{
    char path[SL_PATH_MAX + SL_ALIAS_MAX + 32];
    struct sl_err cause = { 0 };
    bool exists = false;

    sl_rc rc = sl_restore_dest_path(r, sl_restore_line_path(r->plan, l), path, sizeof path, &cause);
    if (rc == SL_OK)
        rc = sl_restore_check_fat_size_limit(r, l, &cause);
    if (rc == SL_OK && !r->args->dry_run)
        rc = sl_restore_existing_file_matches(r, l, path, &exists, &cause);
    if (rc == SL_OK && !exists && l->lacks_start)
        rc = fail_without_start(r, path, &cause);
    if (rc == SL_OK && r->args->dry_run && r->args->is_awaited)
        rc = sl_restore_require_packs_of_line(r, l, &cause);
    if (rc != SL_OK) {
        sl_restore_report_failed_file(r, l, &cause);
        return;
    }
    sl_restore_warn_if_renamed(r, l, path);
    l->already_exists = exists;
    l->wanted = !exists;
    if (exists || r->args->dry_run)
        sl_restore_count_done_file(r, l, exists);
}

static void create_restored_folder(struct restore *r, struct plan_line *l)
{
    char path[SL_PATH_MAX + SL_ALIAS_MAX + 32];
    struct sl_err cause = { 0 };

    sl_rc rc = sl_restore_dest_path(r, sl_restore_line_path(r->plan, l), path, sizeof path, &cause);
    if (rc == SL_OK && !r->args->dry_run)
        rc = sl_restore_create_folder(r, l, path, &cause);
    if (rc != SL_OK) {
        sl_restore_report_failed_file(r, l, &cause);
        return;
    }
    sl_restore_warn_if_renamed(r, l, path);
    r->result->folders +=
        sl_restore_get_generated_file_info(r->plan, l)->generated_kind[0] == '\0' ? 1 : 0;
}

/* Returns true if the file was requested by its own path, and not only through a folder above
 * it. */
static bool is_explicitly_requested(const struct restore *r, const struct plan_line *l)
{
    const struct sl_restore_args *args = r->args;
    struct sl_view path = sl_restore_line_path(r->plan, l);

    if (l->type != SL_MANIFEST_FILE)
        return false;
    return args->paths == NULL ? path.len == args->path.len
                               : sl_name_index_has(args->paths, args->path_group, path);
}

sl_rc sl_restore_prepare_wanted(struct restore *r, struct sl_err *err)
{
    struct plan *p = r->plan;

    for (size_t i = 0; i < p->count; i++) {
        struct plan_line *l = &p->lines[i];
        SL_TRY(sl_reporter_check_cancelled(r->args->reporter, err));
        if (!sl_restore_wants_path(r, sl_restore_line_path(p, l)) ||
            sl_restore_skips_generated(r, l))
            continue;
        r->found = true;
        r->found_files += l->until == l->size && is_explicitly_requested(r, l) ? 1 : 0;
        if (l->type == SL_MANIFEST_FOLDER)
            create_restored_folder(r, l);
        else if (sl_restore_is_replaced_by_generated(r, l))
            r->result->bytes += l->until == l->size ? l->size : 0;
        else
            mark_wanted_unless_at_dest(r, l);
    }
    r->new_folder[0] = '\0'; /* This part's files come next. */
    return sl_restore_path_index_io_status(r, err);
}
