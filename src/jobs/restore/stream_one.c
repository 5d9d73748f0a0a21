/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Streams one file of a roll to a callback (sl_restore_stream_file()).
 */
#include "base/message.h"
#include "restore/internal.h"

/* Sets *ret to the file's line in the current part, or to NULL if the part has none. */
static sl_rc find_requested_file(const struct restore *r, struct plan_line **ret,
                                 struct sl_err *err)
{
    struct plan *p = r->plan;

    *ret = NULL;
    for (size_t i = 0; i < p->count && *ret == NULL; i++) {
        struct plan_line *l = &p->lines[i];
        bool starts_in_next_part = l->until == 0 && l->size > 0;
        if (l->path_bytes != r->args->path.len ||
            !sl_restore_wants_path(r, sl_restore_line_path(p, l)))
            continue;
        if (l->type != SL_MANIFEST_FILE)
            return sl_fail(err, SL_E_USAGE, _("this is a folder, not a file"));
        if (!starts_in_next_part && !sl_restore_is_replaced_by_generated(r, l))
            *ret = l;
    }
    return SL_OK;
}

/* Sets *finished if no later part needs to be read for this file. */
static sl_rc stream_file_from_part(struct restore *r, bool *finished, struct sl_err *err)
{
    struct plan_line *l = NULL;

    SL_TRY(find_requested_file(r, &l, err));
    if (l == NULL)
        return SL_OK;
    if (l->from != r->write_cursor.offset)
        return sl_restore_explain_missing_data(
            r, sl_fail(err, SL_E_BROKEN, _("the beginning of this file could not be restored")),
            err);
    *finished = r->args->dry_run || l->until == l->size;
    if (l->from == 0)
        SL_TRY(r->sink->begin(r->sink->ctx, l->size, err));
    l->wanted = true;
    if (!r->args->dry_run)
        return sl_restore_stream_part(r, err);
    r->result->files++;
    r->result->bytes += l->size;
    return SL_OK;
}

static sl_rc stream_one_file_from_all_parts(struct restore *r, struct sl_err *err)
{
    const struct sl_roll *roll = r->args->roll;
    /* This keeps the error of an unreadable part, which may have held the file. */
    struct sl_err part_error = { 0 };
    bool finished = false;

    for (size_t i = 0; i < roll->part_count && !finished; i++) {
        struct sl_err cause = { 0 };
        SL_TRY(sl_reporter_check_cancelled(r->args->reporter, err));
        sl_rc rc = sl_restore_plan_load_part(r, i, &cause);
        if (rc == SL_OK)
            SL_TRY(stream_file_from_part(r, &finished, err));
        else if (rc == SL_E_BROKEN || rc == SL_E_REFUSED)
            part_error = cause;
        else
            return sl_fail_from(err, rc, &cause);
    }
    if (finished)
        return SL_OK;
    if (part_error.rc != SL_OK)
        return sl_restore_explain_missing_data(r, sl_fail_from(err, SL_E_BROKEN, &part_error), err);
    if (r->write_cursor.offset > 0)
        return sl_restore_explain_missing_data(
            r, sl_fail(err, SL_E_BROKEN, _("the end of this file is missing")), err);
    if (!roll->complete)
        return sl_restore_explain_missing_data(
            r,
            sl_fail(err, SL_E_BROKEN,
                    _("this file is not in the roll: the roll is incomplete, and the file "
                      "may be in the part that is missing")),
            err);
    return sl_fail_as(err, SL_E_MISSING, SL_TAG("footage-not-found"),
                      _("roll '%s' has no such file or folder"), roll->name);
}

sl_rc sl_restore_stream_file(const struct sl_restore_args *args, const struct sl_restore_sink *sink,
                             struct sl_restored *ret, struct sl_err *err)
{
    AUTO_RESTORE *r = NULL;

    SL_TRY(sl_restore_new_state(args, !args->dry_run, ret, &r, err));
    r->sink = sink;
    sl_rc rc = stream_one_file_from_all_parts(r, err);
    for (unsigned i = 0; i < ret->keeper_count; i++)
        ret->keepers[i].missing_shards += r->missing[i];
    return rc;
}
