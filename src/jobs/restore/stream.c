/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Streams the files of one part to a callback, in order and pack by pack. Nothing is written here,
 * so no plaintext need reach a disk. stream_one.c streams one file, and stream_several.c streams
 * many. The stages are:
 *
 *   schedule -> fetch -> stream
 */
#include <string.h>

#include "base/message.h"
#include "restore/internal.h"

sl_rc sl_restore_explain_missing_data(const struct restore *r, sl_rc rc, struct sl_err *err)
{
    bool unreachable = false;

    for (unsigned i = 0; i < r->result->keeper_count; i++)
        unreachable |= r->result->keepers[i].unreachable;
    return unreachable
               ? sl_advise(err, SL_E_RETRY, SL_TAG("too-few-reachable"),
                           _("an unreachable keeper may have the missing data: try again later"))
               : rc;
}

/* For a file that is split between parts, cursor->offset is the number of bytes already streamed.
 * The line must continue exactly there. */
static sl_rc begin_streamed_file(struct restore *r, const struct plan_line *l, struct sl_err *err)
{
    struct plan_cursor *cursor = &r->write_cursor;

    if (l->from != cursor->offset)
        return sl_restore_explain_missing_data(
            r,
            sl_fail(err, SL_E_BROKEN,
                    cursor->offset > 0 ? _("the end of a file is missing")
                                       : _("the beginning of this file could not be restored")),
            err);
    if (l->from > 0)
        return SL_OK;
    sl_sha256_restart(r->hash);
    if (r->sink->file == NULL)
        return SL_OK;
    const struct sl_restore_file file = { .path = sl_restore_line_path(r->plan, l),
                                          .bytes = l->size,
                                          .mode = l->mode,
                                          .mtime_s = l->mtime_s,
                                          .mtime_ns = l->mtime_ns };
    return r->sink->file(r->sink->ctx, &file, err);
}

static sl_rc finish_streamed_file(struct restore *r, const struct plan_line *l, struct sl_err *err)
{
    SL_TRY(sl_restore_check_file_hash(r, l, err));
    if (l->until < l->size)
        return SL_OK;
    r->write_cursor.offset = 0;
    r->result->files++;
    r->result->bytes += l->size;
    return SL_OK;
}

/* Streams all wanted data up to the end of this pack. If `pack_job` is NULL, streams the remaining
 * empty files, which need no pack. */
static sl_rc stream_files_in_pack_to_sink(struct restore *r, const struct pack_job *pack_job,
                                          struct sl_err *err)
{
    struct plan_cursor *cursor = &r->write_cursor;
    const struct plan *p = r->plan;

    for (; cursor->line < p->count; cursor->line++, cursor->extent = 0) {
        const struct plan_line *l = &p->lines[cursor->line];
        if (!l->wanted)
            continue;
        if (cursor->extent == 0 && l->extent_count > 0 &&
            (pack_job == NULL || p->extents[l->first_extent].step > pack_job->step))
            return SL_OK;
        if (cursor->extent == 0)
            SL_TRY(begin_streamed_file(r, l, err));
        for (; cursor->extent < l->extent_count; cursor->extent++) {
            const struct plan_extent *e = &p->extents[l->first_extent + cursor->extent];
            if (pack_job == NULL || e->step > pack_job->step)
                return SL_OK;
            if (pack_job->failed)
                return sl_restore_explain_missing_data(
                    r, sl_fail_from(err, SL_E_BROKEN, &pack_job->failure), err);
            struct sl_view bytes = { pack_job->content + e->offset, e->bytes };
            sl_sha256_update(r->hash, bytes);
            SL_TRY(r->sink->put(r->sink->ctx, bytes, err));
            cursor->offset += e->bytes;
        }
        SL_TRY(finish_streamed_file(r, l, err));
    }
    return SL_OK;
}

static sl_rc stream_packs_in_order_stage(void *ctx, void *item, struct sl_pipeline *pipeline,
                                         struct sl_err *err)
{
    struct restore *r = ctx;
    struct pack_job *pack_job = item;

    (void)pipeline;
    r->reorder_slots[pack_job->step % PACK_JOBS_MAX] = pack_job;
    while ((pack_job = r->reorder_slots[r->next_write % PACK_JOBS_MAX]) != NULL) {
        r->reorder_slots[r->next_write++ % PACK_JOBS_MAX] = NULL;
        sl_restore_add_pack_to_keeper_reports(r, pack_job);
        SL_TRY(stream_files_in_pack_to_sink(r, pack_job, err));
        sl_restore_mark_pack_done(r);
    }
    return SL_OK;
}

static const struct sl_pipeline_stage STAGES[] = {
    /* Each row has the stage's function, its number of workers, and the length of its queue. */
    { sl_restore_queue_next_pack_stage, 1, 0 },
    { sl_restore_fetch_stage, FETCH_WORKERS, PACK_JOBS_MAX },
    { stream_packs_in_order_stage, 1, PACK_JOBS_MAX },
};

static size_t count_wanted_manifest_lines(const struct plan *p)
{
    size_t wanted = 0;

    for (size_t i = 0; i < p->count; i++)
        wanted += p->lines[i].wanted ? 1 : 0;
    return wanted;
}

sl_rc sl_restore_stream_part(struct restore *r, struct sl_err *err)
{
    size_t wanted = count_wanted_manifest_lines(r->plan);

    SL_TRY(sl_restore_plan_pack_order(r, err));
    /* sl_restore_plan_pack_order() could not locate a file's packs, and has already reported the
     * reason. */
    if (count_wanted_manifest_lines(r->plan) < wanted)
        return sl_restore_explain_missing_data(
            r,
            sl_fail_as(err, SL_E_BROKEN, SL_TAG("cannot-rebuild"),
                       _("this file cannot be rebuilt from the data at the keepers")),
            err);
    /* Start at the first line, because sl_restore_plan_pack_order() may have reordered the
     * lines. */
    r->write_cursor.line = r->write_cursor.extent = 0;
    SL_TRY(sl_restore_run_pipeline(r, STAGES, sizeof STAGES / sizeof *STAGES, err));
    return stream_files_in_pack_to_sink(r, NULL, err);
}
