/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Third stage of a restore, in pack order: writes files that do not fit in one pack to their
 * temporary files. Small files are left to the next stage, which writes them only after verifying
 * their hash. Write-back starts immediately for each piece; otherwise the disk would stay idle
 * until the sync, and everything would then wait for it.
 */
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "restore/internal.h"

/* The number of extents does not matter. Only one file can cross the end of each pack, so even a
 * hostile manifest cannot keep many files open. */
bool sl_restore_is_in_one_pack(const struct plan *p, const struct plan_line *l)
{
    const struct plan_extent *first = &p->extents[l->first_extent];

    return l->from == 0 && l->until == l->size &&
           (l->extent_count == 0 || first[l->extent_count - 1].step == first->step);
}

void sl_restore_discard_open_file(struct restore *r, struct open_file *f)
{
    if (f == NULL)
        return;
    /* A file that was queued for renaming has an empty `temp`, so it is not removed here. */
    if (f->temp[0] != '\0')
        sl_restore_remove_temp_file(r, f->temp);
    sl_fd_clear(&f->fd);
    free(f);
}

struct open_file *sl_restore_open_output_file(struct restore *r, struct plan_line *l)
{
    struct open_file *f = calloc(1, sizeof *f);

    if (f == NULL)
        return NULL;
    f->fd = (struct sl_fd){ r->os, -1 };
    sl_rc rc = sl_restore_dest_path(r, sl_restore_line_path(r->plan, l), f->path, sizeof f->path,
                                    &f->cause);
    if (rc == SL_OK && l->from > 0 && r->continued_file != NULL &&
        r->continued_file->until == l->from && strcmp(r->continued_file->path, f->path) == 0) {
        free(f);
        return SL_TAKE(r->continued_file);
    }
    if (rc == SL_OK && l->from > 0)
        rc = sl_fail(&f->cause, SL_E_BROKEN, _("the beginning of this file could not be restored"));
    /* A failure is kept in f->cause, which the finish stage checks. */
    if (rc == SL_OK)
        (void)sl_restore_create_temp_file(r, l, f->temp, &f->fd.fd, &f->cause);
    return f;
}

static void write_extent(struct restore *r, struct plan_line *l, const struct pack_job *pack_job,
                         const struct plan_extent *e, uint64_t file_offset)
{
    struct open_file *f = l->file;

    if (f->cause.rc != SL_OK)
        return;
    if (pack_job->failed)
        (void)sl_fail_from(&f->cause, SL_E_BROKEN, &pack_job->failure);
    else if (sl_os_pwrite_all(r->os, f->fd.fd, pack_job->content + e->offset, e->bytes,
                              (off_t)file_offset) != 0)
        (void)sl_fail_errno(&f->cause, _("cannot write to the destination"));
    else
        r->os->write_back(r->os->self, f->fd.fd, (off_t)file_offset, e->bytes);
}

/* Writes this pack's share of the files that span several packs. */
static sl_rc write_multi_pack_file_extents(struct restore *r, const struct pack_job *pack_job,
                                           struct sl_err *err)
{
    struct plan *p = r->plan;
    struct plan_cursor *cursor = &r->write_cursor;

    for (; cursor->line < p->count; cursor->line++, cursor->extent = 0, cursor->offset = 0) {
        struct plan_line *l = &p->lines[cursor->line];
        bool spans_packs = !sl_restore_is_in_one_pack(p, l);
        for (; l->wanted && cursor->extent < l->extent_count; cursor->extent++) {
            const struct plan_extent *e = &p->extents[l->first_extent + cursor->extent];
            if (e->step > pack_job->step)
                return SL_OK;
            if (spans_packs && l->file == NULL)
                l->file = sl_restore_open_output_file(r, l);
            if (spans_packs && l->file == NULL)
                return sl_fail_memory(err);
            if (spans_packs)
                write_extent(r, l, pack_job, e, l->from + cursor->offset);
            cursor->offset += e->bytes;
        }
    }
    return SL_OK;
}

sl_rc sl_restore_write_large_files_stage(void *ctx, void *item, struct sl_pipeline *pipeline,
                                         struct sl_err *err)
{
    struct restore *r = ctx;
    struct pack_job *pack_job = item;

    r->reorder_slots[pack_job->step % PACK_JOBS_MAX] = pack_job;
    while ((pack_job = r->reorder_slots[r->next_write % PACK_JOBS_MAX]) != NULL) {
        r->reorder_slots[r->next_write++ % PACK_JOBS_MAX] = NULL;
        SL_TRY(write_multi_pack_file_extents(r, pack_job, err));
        SL_TRY(sl_pipeline_push(pipeline, pack_job, err));
    }
    return SL_OK;
}
