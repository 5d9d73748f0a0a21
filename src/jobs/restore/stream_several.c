/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Streams several files of a roll to a callback, one after another (sl_restore_stream_files()).
 */
#include "base/message.h"
#include "restore/internal.h"

static sl_rc stream_files_from_part(struct restore *r, struct sl_err *err)
{
    struct plan *p = r->plan;
    bool any = false;

    for (size_t i = 0; i < p->count; i++) {
        struct plan_line *l = &p->lines[i];
        bool starts_in_next_part = l->until == 0 && l->size > 0;
        l->wanted = l->type == SL_MANIFEST_FILE && !starts_in_next_part &&
                    sl_restore_wants_path(r, sl_restore_line_path(p, l)) &&
                    !sl_restore_is_replaced_by_generated(r, l) && !sl_restore_skips_generated(r, l);
        any |= l->wanted;
    }
    SL_TRY(sl_restore_path_index_io_status(r, err));
    return any ? sl_restore_stream_part(r, err) : SL_OK;
}

static sl_rc stream_wanted_files_of_roll(struct restore *r, struct sl_err *err)
{
    const struct sl_roll *roll = r->args->roll;
    uint64_t files_before = r->result->files;

    for (size_t i = 0; i < roll->part_count; i++) {
        struct sl_err cause = { 0 };
        SL_TRY(sl_reporter_check_cancelled(r->args->reporter, err));
        sl_rc rc = sl_restore_plan_load_part(r, i, &cause);
        if (rc == SL_E_BROKEN || rc == SL_E_REFUSED)
            return sl_restore_explain_missing_data(r, sl_fail_from(err, SL_E_BROKEN, &cause), err);
        if (rc != SL_OK)
            return sl_fail_from(err, rc, &cause);
        SL_TRY(stream_files_from_part(r, err));
    }
    if (r->write_cursor.offset > 0 || r->result->files - files_before < r->args->path_count)
        return sl_restore_explain_missing_data(
            r, sl_fail(err, SL_E_BROKEN, _("the end of a file is missing")), err);
    return SL_OK;
}

sl_rc sl_restore_stream_files(const struct sl_restore_args *args,
                              const struct sl_restore_sink *sink, struct sl_restored *ret,
                              struct sl_err *err)
{
    AUTO_RESTORE *r = NULL;

    SL_TRY(sl_restore_new_state(args, true, ret, &r, err));
    r->sink = sink;
    sl_rc rc = stream_wanted_files_of_roll(r, err);
    for (unsigned i = 0; i < ret->keeper_count; i++)
        ret->keepers[i].missing_shards += r->missing[i];
    return rc;
}
