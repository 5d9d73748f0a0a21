/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Last stage of a restore, in pack order: hashes each file and compares the result with the
 * manifest. Only then does the file get its mode and time, and wait for its final name.
 */
#include <string.h>

#include "base/message.h"
#include "restore/internal.h"

#define PROGRESS_LINES 64u

void sl_restore_report_failure(struct restore *r, const struct sl_err *cause)
{
    r->write_failed |= cause->rc == SL_E_SYSTEM;
    r->rebuild_failed |= cause->rc != SL_E_SYSTEM;
    struct sl_restore_totals *totals = r->args->totals;
    if (totals != NULL) {
        totals->is_disk_full |= sl_meaning_has_kind(&cause->meaning, "disk-full");
        totals->unwritten += cause->rc == SL_E_SYSTEM;
        totals->damaged += sl_meaning_has_kind(&cause->meaning, "cannot-rebuild");
        if (totals->sums_up_awaited && sl_restore_is_awaited_failure(cause))
            return;
    }
    if (r->reported_failures++ < REPORTED_FAILURES_MAX)
        sl_reporter_warn(r->args->reporter, SL_CAUSE(cause), "%s", cause->text);
}

bool sl_restore_continues_failed_file(const struct restore *r, const struct plan_line *l)
{
    const struct sl_view path = sl_restore_line_path(r->plan, l);

    return l->from > 0 && path.len == r->failed_split_path.len &&
           memcmp(path.at, r->failed_split_path.at, path.len) == 0;
}

static void count_failed_file(struct restore *r, struct sl_view path, bool is_awaited)
{
    r->result->failed_files++;
    if (!is_awaited || !r->args->is_awaited)
        return;
    r->result->awaited_files++;
    if (r->args->file_awaited != NULL)
        r->args->file_awaited(r->args->ctx, r->args->path_group, path);
}

/* Returns true if this file already failed in the previous part, and remembers its path for the
 * next. A split file has a line in each part, but counts as one failure. */
static bool track_repeated_failure(struct restore *r, const struct plan_line *l,
                                   struct sl_view path)
{
    const bool is_repeat = sl_restore_continues_failed_file(r, l);

    r->failed_split_path.len = 0;
    /* If memory runs out here, the only harm is that the failure is counted twice. */
    if (l->until < l->size)
        (void)sl_buf_put(&r->failed_split_path, path, NULL);
    return is_repeat;
}

void sl_restore_report_failed_file(struct restore *r, struct plan_line *l,
                                   const struct sl_err *cause)
{
    struct sl_err message;
    char name[150];

    if (!l->failed && track_repeated_failure(r, l, sl_restore_line_path(r->plan, l))) {
        l->failed = true;
        return;
    }
    if (!l->failed)
        count_failed_file(r, sl_restore_line_path(r->plan, l),
                          sl_restore_is_awaited_failure(cause));
    l->failed = true;
    (void)sl_fail_as(
        &message, cause->rc,
        SL_TAG("file-failed",
               .file = sl_message_escape(sl_restore_line_path(r->plan, l), name, sizeof name),
               .cause = cause),
        _("'%s' was not restored: %s"),
        sl_message_escape(sl_restore_line_path(r->plan, l), name, sizeof name), cause->text);
    sl_restore_report_failure(r, &message);
}

void sl_restore_discard_unfinished_file(struct restore *r)
{
    struct sl_err cause = { 0 };
    char name[DISPLAY_PATH_TEXT];

    r->has_cut_off_file = r->continued_file != NULL || r->failed_split_path.len > 0;
    if (r->continued_file == NULL)
        return;
    r->result->failed_files++;
    const char *file = sl_restore_display_path(r->continued_file->path, name);
    (void)sl_fail(&cause, SL_E_BROKEN, _("its end is missing"));
    (void)sl_fail_as(&cause, SL_E_BROKEN, SL_TAG("file-failed", .file = file, .cause = &cause),
                     _("'%s' was not restored: %s"), file, cause.text);
    sl_restore_report_failure(r, &cause);
    sl_restore_discard_open_file(r, SL_TAKE(r->continued_file));
}

void sl_restore_count_done_file(struct restore *r, const struct plan_line *l, bool already_existed)
{
    if (l->until < l->size)
        return; /* A split file is counted with its last part. */
    const struct plan_extra *extra = sl_restore_get_generated_file_info(r->plan, l);
    if (extra->generated_kind[0] != '\0' && !extra->replaces) {
        r->result->made_files++;
        return;
    }
    if (r->args->file_done != NULL)
        r->args->file_done(r->args->ctx, r->args->path_group, sl_restore_line_path(r->plan, l));
    sl_restore_note_sound_proxy(r, l);
    r->result->files++;
    /* A generated file that replaces one of the card adds no bytes: the original's size was counted
     * when it was skipped. */
    r->result->bytes += extra->replaces ? 0 : l->size;
    r->result->kept_files += already_existed ? 1 : 0;
    if (already_existed && !extra->replaces && r->args->totals != NULL)
        r->args->totals->skipped_bytes += l->size;
}

static bool current_hash_equals(const struct restore *r, const uint8_t expected[SL_SHA256_BYTES])
{
    uint8_t actual[SL_SHA256_BYTES];

    sl_sha256_get_digest(r->hash, actual);
    return memcmp(actual, expected, sizeof actual) == 0;
}

sl_rc sl_restore_check_file_hash(const struct restore *r, const struct plan_line *l,
                                 struct sl_err *err)
{
    if (l->hash_mismatch || !current_hash_equals(r, l->sha256))
        return sl_fail(err, SL_E_BROKEN,
                       _("the restored file does not match the checksum that was recorded when its "
                         "card was offloaded"));
    return SL_OK;
}

static sl_rc write_single_pack_file(struct restore *r, const struct plan_line *l,
                                    const struct pack_job *pack_job, int fd, struct sl_err *err)
{
    uint64_t offset = 0;

    for (size_t i = 0; i < l->extent_count; i++) {
        const struct plan_extent *e = &r->plan->extents[l->first_extent + i];
        if (sl_os_pwrite_all(r->os, fd, pack_job->content + e->offset, e->bytes, (off_t)offset) !=
            0)
            return sl_fail_errno(err, _("cannot write to the destination"));
        offset += e->bytes;
    }
    return SL_OK;
}

/* Handles a file that is empty or entirely in one pack: checks its hash, then writes it and queues
 * it for renaming. */
static sl_rc finish_one_pack_file(struct restore *r, struct plan_line *l,
                                  const struct pack_job *pack_job, struct sl_err *err)
{
    SL_AUTO_FD fd = { r->os, -1 };
    char temp[TEMP_NAME_TEXT];

    SL_TRY(sl_restore_check_file_hash(r, l, err));
    SL_TRY(sl_restore_create_temp_file(r, l, temp, &fd.fd, err));
    sl_rc rc = write_single_pack_file(r, l, pack_job, fd.fd, err);
    if (rc == SL_OK)
        rc = sl_restore_set_attrs_queue_rename(r, l, fd.fd, temp, err);
    if (rc != SL_OK)
        sl_restore_remove_temp_file(r, temp);
    return rc;
}

static sl_rc finish_large_file(struct restore *r, struct plan_line *l, struct sl_err *err)
{
    /* The write stage does not open a split file that has no bytes in this part. */
    if (l->file == NULL)
        l->file = sl_restore_open_output_file(r, l);
    struct open_file *f = l->file;
    SL_TRY(sl_check_alloc(f, err));
    sl_rc rc = f->cause.rc;
    if (rc != SL_OK && err != NULL)
        *err = f->cause;
    if (rc == SL_OK)
        rc = sl_restore_check_file_hash(r, l, err);
    /* The file continues in the next part, so keep it open. */
    if (rc == SL_OK && l->until < l->size) {
        f->until = l->until;
        sl_restore_discard_unfinished_file(r);
        r->continued_file = SL_TAKE(l->file);
        return SL_OK;
    }
    if (rc == SL_OK)
        rc = sl_restore_set_attrs_queue_rename(r, l, f->fd.fd, f->temp, err);
    if (rc == SL_OK)
        f->temp[0] = '\0';
    sl_restore_discard_open_file(r, f);
    l->file = NULL;
    return rc;
}

static void finish_file(struct restore *r, struct plan_line *l, const struct pack_job *pack_job)
{
    struct sl_err cause = { 0 };

    /* The part ended just before the file's first byte. */
    bool starts_in_next_part = l->until == 0 && l->size > 0;
    if (!l->wanted || l->type != SL_MANIFEST_FILE || starts_in_next_part)
        return;
    sl_rc rc = sl_restore_is_in_one_pack(r->plan, l) ? finish_one_pack_file(r, l, pack_job, &cause)
                                                     : finish_large_file(r, l, &cause);
    if (rc != SL_OK)
        sl_restore_report_failed_file(r, l, &cause);
}

static void reset_hash_at_file_start(struct restore *r, const struct plan_line *l)
{
    if (l->from == 0)
        sl_sha256_restart(r->hash);
}

/* If the pack could not be fetched, a file within that one pack fails here. For a larger file, the
 * write stage has already recorded the error. */
static void consume_extent(struct restore *r, struct plan_line *l, const struct pack_job *pack_job,
                           const struct plan_extent *e)
{
    struct sl_err cause = { 0 };

    if (!pack_job->failed) {
        sl_sha256_update(r->hash, (struct sl_view){ pack_job->content + e->offset, e->bytes });
        if (e->continues_in > 0 &&
            !current_hash_equals(r, r->plan->other_parts[e->continues_in - 1].boundary_hash))
            l->hash_mismatch = true;
        return;
    }
    if (!sl_restore_is_in_one_pack(r->plan, l))
        return;
    (void)sl_fail_from(&cause, SL_E_BROKEN, &pack_job->failure);
    sl_restore_report_failed_file(r, l, &cause);
    l->wanted = false;
}

/* Returns how much of the unfinished file is hashed. One clip may take many minutes. */
static uint64_t bytes_of_current_file(const struct restore *r)
{
    const struct plan *p = r->plan;
    const struct plan_cursor *cursor = &r->finish_cursor;
    const bool at_end = cursor->line == p->count;
    const struct plan_line *l = &p->lines[at_end ? cursor->line - 1 : cursor->line];
    uint64_t bytes = l->from;

    if (!l->wanted || l->failed)
        return 0;
    if (at_end)
        return l->until < l->size ? l->until : 0;
    for (size_t i = 0; i < cursor->extent; i++)
        bytes += p->extents[l->first_extent + i].bytes;
    return bytes;
}

static void report_progress(struct restore *r)
{
    const struct sl_restore_totals *totals = r->args->totals;
    struct sl_progress p = { .task = "restore",
                             .done_bytes = r->result->bytes + bytes_of_current_file(r),
                             .all_bytes = totals != NULL ? totals->all_bytes : 0,
                             .done_files = r->result->files,
                             .skipped_bytes = totals != NULL ? totals->skipped_bytes : 0 };

    sl_restore_add_rename_queue_totals(r, &p.done_files, &p.done_bytes);
    /* The total leaves out generated files, such as the report. */
    if (p.all_bytes > 0 && p.done_bytes > p.all_bytes)
        p.done_bytes = p.all_bytes;
    if (r->args->reporter->progress != NULL)
        r->args->reporter->progress(r->args->reporter->ctx, &p);
}

static void finish_files_in_pack(struct restore *r, const struct pack_job *pack_job)
{
    struct plan *p = r->plan;
    struct plan_cursor *cursor = &r->finish_cursor;

    for (; cursor->line < p->count; cursor->line++, cursor->extent = 0) {
        struct plan_line *l = &p->lines[cursor->line];
        if (l->wanted && cursor->extent == 0 && l->extent_count > 0 &&
            p->extents[l->first_extent].step > pack_job->step)
            return;
        /* A browser takes many seconds for a pack of small files. */
        if (r->in_browser && l->wanted && cursor->line % PROGRESS_LINES == PROGRESS_LINES - 1)
            report_progress(r);
        if (cursor->extent == 0 && l->wanted)
            reset_hash_at_file_start(r, l);
        for (; l->wanted && cursor->extent < l->extent_count; cursor->extent++) {
            const struct plan_extent *e = &p->extents[l->first_extent + cursor->extent];
            if (e->step > pack_job->step)
                return;
            consume_extent(r, l, pack_job, e);
        }
        finish_file(r, l, pack_job);
    }
}

void sl_restore_commit_last_empty_files(struct restore *r)
{
    struct plan *p = r->plan;
    struct plan_cursor *cursor = &r->finish_cursor;

    for (; cursor->line < p->count; cursor->line++) {
        struct plan_line *l = &p->lines[cursor->line];
        /* This cannot happen, because every pack with wanted data has been processed. */
        if (l->extent_count > 0 && l->wanted)
            continue;
        if (l->wanted)
            reset_hash_at_file_start(r, l);
        finish_file(r, l, NULL);
    }
}

sl_rc sl_restore_commit_stage(void *ctx, void *item, struct sl_pipeline *pipeline,
                              struct sl_err *err)
{
    struct restore *r = ctx;
    struct pack_job *pack_job = item;

    (void)pipeline;
    (void)err;
    finish_files_in_pack(r, pack_job);
    /* Rename at once after the last pack, because a keeper that hangs may delay the end of the
     * pipeline. */
    if (pack_job->step + 1 == r->plan->step_count)
        sl_restore_commit_queued(r);
    else
        sl_restore_flush_renames_if_due(r);
    sl_restore_add_pack_to_keeper_reports(r, pack_job);
    sl_restore_mark_pack_done(r);
    report_progress(r);
    return SL_OK;
}
