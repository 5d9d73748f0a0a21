/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Presents each member of an archive to the destination's code (dest*.c) as a line of a plan. The
 * plan holds only the lines of one batch of renames.
 */
#include "restore/unpack.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "base/path_probe.h"
#include "restore/internal.h"

#define BATCH_LINES   1024u
#define COMPARE_BYTES (4u << 20)

struct sl_unpacker {
    struct sl_restore_args args;
    struct sl_restored result;
    struct restore r;
    /* the current file; `line` is NULL while one is skipped */
    struct plan_line *line;
    char path[SL_PATH_MAX + SL_ALIAS_MAX + 32], temp[TEMP_NAME_TEXT];
    struct sl_fd file; /* the temporary file, or the one that exists already */
    uint64_t written, existing_bytes;
    uint8_t *existing_block;
};

sl_rc sl_unpacker_new(const struct sl_os *os, const struct sl_reporter *reporter, const char *dest,
                      struct sl_unpacker **ret, struct sl_err *err)
{
    SL_AUTO_FREE(unpacker) *u = calloc(1, sizeof *u);

    SL_TRY(sl_check_alloc(u, err));
    struct restore *r = &u->r;
    u->args = (struct sl_restore_args){ .os = os, .reporter = reporter, .dest = dest };
    r->args = &u->args;
    r->os = os;
    r->result = &u->result;
    r->dest = r->temp_dir = r->parent = r->existing_fd = u->file = (struct sl_fd){ os, -1 };
    SL_TRY(sl_check_alloc(u->existing_block = malloc(COMPARE_BYTES), err));
    SL_TRY(sl_check_alloc(r->plan = calloc(1, sizeof *r->plan), err));
    /* The queue of renames points into the lines, so they must never move. */
    SL_TRY(sl_check_alloc(r->plan->lines = calloc(BATCH_LINES, sizeof *r->plan->lines), err));
    r->plan->capacity = BATCH_LINES;
    r->plan->paths = sl_buf_upto((size_t)BATCH_LINES * (SL_PATH_MAX + 1));
    SL_TRY(sl_restore_prepare_dest(r, err));
    *ret = SL_TAKE(u);
    return SL_OK;
}

static void discard_current_file(struct sl_unpacker *u)
{
    /* A browser would first finish a file that is closed while it has a name. */
    if (u->line != NULL && !u->line->already_exists)
        sl_restore_remove_temp_file(&u->r, u->temp);
    sl_fd_clear(&u->file);
    u->line = NULL;
}

static void commit_batch(struct sl_unpacker *u)
{
    discard_current_file(u);
    sl_restore_commit_queued(&u->r);
    u->r.plan->count = u->r.plan->paths.len = 0;
}

void sl_unpacker_commit(struct sl_unpacker *u)
{
    u->r.new_folder[0] = '\0'; /* The next archive may have the same files. */
    commit_batch(u);
}

void sl_unpacker_free(struct sl_unpacker *u)
{
    if (u == NULL)
        return;
    if (u->r.rename_queue != NULL)
        sl_unpacker_commit(u);
    sl_restore_dest_close(&u->r);
    sl_restore_plan_free(u->r.plan);
    sl_external_sort_clear(&u->r.folders);
    free(u->existing_block);
    free(u);
}

/* ---- one member ---- */

static sl_rc open_existing_file(struct sl_unpacker *u, struct plan_line *l, struct sl_err *err)
{
    const char *name = NULL;
    char text[DISPLAY_PATH_TEXT];
    struct stat st = { 0 };
    const int parent_fd = sl_restore_open_parent(&u->r, u->path, true, &name);

    if (parent_fd < 0)
        return sl_restore_fail_create_folder(u->path, err);
    SL_TRY(sl_path_stat(u->r.os, parent_fd, name, &st, err));
    if (st.st_mode == 0)
        return SL_OK;
    if (!S_ISREG(st.st_mode) || sl_restore_exists_in_other_case(&u->r, parent_fd, name))
        return sl_restore_fail_path_occupied(u->path, err);
    u->file.fd = sl_restore_open_beneath(&u->r, parent_fd, name, O_RDONLY);
    if (u->file.fd < 0)
        return sl_fail_errno(err, _("cannot read '%s'"), sl_restore_display_path(u->path, text));
    u->existing_bytes = (uint64_t)st.st_size;
    l->already_exists = true;
    return SL_OK;
}

static sl_rc prepare_member(struct sl_unpacker *u, const struct sl_tar_member *member,
                            struct plan_line *l, struct sl_err *err)
{
    const struct sl_view path = sl_view_of(member->path);

    if (member->type == SL_TAR_OTHER || !sl_manifest_path_is_safe(path))
        return sl_fail_as(err, SL_E_REFUSED, SL_TAG("archive-unsafe"),
                          _("it is not an ordinary file, or its name leads out of the folder"));
    SL_TRY(sl_restore_dest_path(&u->r, path, u->path, sizeof u->path, err));
    if (member->type == SL_TAR_FOLDER)
        return sl_restore_create_folder(&u->r, l, u->path, err);
    SL_TRY(sl_restore_check_fat_size_limit(&u->r, l, err));
    return sl_restore_is_in_new_folder(&u->r, u->path) ? SL_OK : open_existing_file(u, l, err);
}

sl_rc sl_unpacker_begin(struct sl_unpacker *u, const struct sl_tar_member *member,
                        struct sl_err *err)
{
    struct plan *p = u->r.plan;
    const bool is_folder = member->type == SL_TAR_FOLDER;
    /* The sender decides neither that others may write, nor that the owner may not. */
    const struct plan_line line = { .type = is_folder ? SL_MANIFEST_FOLDER : SL_MANIFEST_FILE,
                                    .mode = (member->mode & 0755u) | (is_folder ? 0700u : 0600u),
                                    .mtime_s = member->mtime_s,
                                    .size = member->bytes,
                                    .until = member->bytes };
    struct sl_err cause = { 0 };

    discard_current_file(u);
    if (is_folder && strcmp(member->path, ".") == 0)
        return SL_OK;
    if (p->count == BATCH_LINES)
        commit_batch(u);
    SL_TRY(sl_restore_plan_add_line(p, &line, sl_view_of(member->path), err));
    struct plan_line *l = &p->lines[p->count - 1];
    if (prepare_member(u, member, l, &cause) != SL_OK) {
        if (cause.rc == SL_E_RETRY) /* The disk is gone. */
            return sl_fail_from(err, cause.rc, &cause);
        sl_restore_report_failed_file(&u->r, l, &cause);
        return SL_OK;
    }
    sl_restore_warn_if_renamed(&u->r, l, u->path);
    if (is_folder)
        return SL_OK;
    if (!l->already_exists)
        SL_TRY(sl_restore_create_temp_file(&u->r, l, u->temp, &u->file.fd, err));
    u->line = l;
    u->written = 0;
    return SL_OK;
}

static void report_different_file(struct sl_unpacker *u)
{
    struct sl_err cause = { 0 };

    (void)sl_restore_fail_path_occupied(u->path, &cause);
    sl_restore_report_failed_file(&u->r, u->line, &cause);
    discard_current_file(u);
}

static sl_rc compare_with_existing_file(struct sl_unpacker *u, struct sl_view bytes,
                                        struct sl_err *err)
{
    char text[DISPLAY_PATH_TEXT];

    for (size_t at = 0; at < bytes.len && u->line != NULL; at += COMPARE_BYTES) {
        const size_t left = bytes.len - at;
        const struct sl_view part = { bytes.at + at, left < COMPARE_BYTES ? left : COMPARE_BYTES };
        const ssize_t got =
            sl_os_pread_all(u->r.os, u->file.fd, u->existing_block, part.len, (off_t)u->written);
        if (got < 0)
            return sl_fail_errno(err, _("cannot read '%s'"),
                                 sl_restore_display_path(u->path, text));
        u->written += part.len;
        if ((size_t)got != part.len || memcmp(u->existing_block, part.at, part.len) != 0)
            report_different_file(u);
    }
    return SL_OK;
}

sl_rc sl_unpacker_put(struct sl_unpacker *u, struct sl_view bytes, struct sl_err *err)
{
    const struct sl_os *os = u->r.os;
    char text[DISPLAY_PATH_TEXT];

    if (u->line == NULL || bytes.len == 0)
        return SL_OK;
    if (u->line->already_exists)
        return compare_with_existing_file(u, bytes, err);
    if (sl_os_pwrite_all(os, u->file.fd, bytes.at, bytes.len, (off_t)u->written) != 0)
        return sl_fail_errno(err, _("cannot write '%s'"), sl_restore_display_path(u->path, text));
    if (u->written > 0) /* Otherwise the disk would be idle until the next sync. */
        os->write_back(os->self, u->file.fd, (off_t)u->written, bytes.len);
    u->written += bytes.len;
    return SL_OK;
}

sl_rc sl_unpacker_end(struct sl_unpacker *u, struct sl_err *err)
{
    if (u->line == NULL)
        return SL_OK;
    if (!u->line->already_exists)
        SL_TRY(sl_restore_set_attrs_queue_rename(&u->r, u->line, u->file.fd, u->temp, err));
    else if (u->written != u->existing_bytes)
        report_different_file(u);
    u->line = NULL;
    sl_fd_clear(&u->file);
    return SL_OK;
}

sl_rc sl_unpacker_finish(struct sl_unpacker *u, struct sl_err *err)
{
    sl_unpacker_commit(u);
    sl_restore_remove_temp_dir(&u->r);
    SL_TRY(sl_restore_apply_folder_metadata(&u->r, err));
    sl_restore_report_rename_total(&u->r);
    SL_TRY(sl_restore_dest_sync(&u->r, err));
    if (u->result.failed_files == 0)
        return SL_OK;
    return sl_fail_as(
        err, u->r.rebuild_failed ? SL_E_BROKEN : SL_E_SYSTEM,
        SL_TAG("files-failed", .count = SL_NUMBER(u->result.failed_files)),
        _("requested files that were not restored: %" PRIu64 "; all others were restored"),
        u->result.failed_files);
}
