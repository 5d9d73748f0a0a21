/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Gives restored files their final names. Complete files keep their temporary names until one sync
 * has made a batch of them durable, so a power cut never leaves a truncated file under its real
 * name. Syncing each file separately would take most of a restore's time.
 */
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "restore/internal.h"

#define QUEUED_FILES_MAX  4096u
/* If the process is killed, the files completed during about this time must be fetched again. */
#define FLUSH_INTERVAL_NS UINT64_C(5000000000)

/* A complete temporary file whose mode and time are set. */
struct queued_file {
    struct plan_line *line;
    char temp[TEMP_NAME_TEXT];
};

struct rename_queue {
    struct queued_file files[QUEUED_FILES_MAX];
    size_t count;
    uint64_t bytes, since_ns;
    bool fsync_each_file; /* the destination may be a FUSE or network file system */
};

/* syncfs() may have no effect on FUSE and network file systems, so each file there needs its own
 * fsync(). */
static bool dest_may_ignore_syncfs(const struct restore *r)
{
    struct sl_os_space space = { 0 };
    char disk[SL_OS_DISK_TEXT] = "";

    return r->os->space(r->os->self, r->dest.fd, &space) != 0 ||
           r->os->disk_names(r->os->self, r->dest.fd, disk) != 0 ||
           (disk[0] == '\0' && !space.in_memory) || strncmp(disk, "net:", 4) == 0;
}

sl_rc sl_restore_init_rename_queue(struct restore *r, struct sl_err *err)
{
    r->rename_queue = calloc(1, sizeof *r->rename_queue);
    SL_TRY(sl_check_alloc(r->rename_queue, err));
    r->rename_queue->fsync_each_file = dest_may_ignore_syncfs(r);
    return SL_OK;
}

/* EINVAL is ignored: it means that this file system cannot sync folders, and there is no
 * alternative. */
sl_rc sl_restore_dest_sync(struct restore *r, struct sl_err *err)
{
    const struct sl_os *os = r->os;

    if (os->syncfs(os->self, r->dest.fd) != 0 ||
        (os->fsync(os->self, r->dest.fd) != 0 && errno != EINVAL))
        return sl_fail_errno(err, _("cannot flush the restored data to the destination disk"));
    return SL_OK;
}

void sl_restore_commit_queued(struct restore *r)
{
    struct rename_queue *queue = r->rename_queue;
    struct sl_err sync_error = { 0 };

    if (queue->count == 0)
        return;
    /* A browser's rename waits for its file's close, so one failure spoils no other file. */
    const sl_rc sync_rc = r->in_browser ? SL_OK : sl_restore_dest_sync(r, &sync_error);
    for (size_t i = 0; i < queue->count; i++) {
        const struct queued_file *file = &queue->files[i];
        struct sl_err cause = sync_error;
        if (sync_rc == SL_OK &&
            sl_restore_rename_temp_file(r, file->line, file->temp, &cause) == SL_OK) {
            sl_restore_count_done_file(r, file->line, false);
            continue;
        }
        sl_restore_remove_temp_file(r, file->temp);
        sl_restore_report_failed_file(r, file->line, &cause);
    }
    queue->count = 0;
    queue->bytes = 0;
}

void sl_restore_flush_renames_if_due(struct restore *r)
{
    const struct rename_queue *queue = r->rename_queue;

    if (queue->count == QUEUED_FILES_MAX ||
        (queue->count > 0 &&
         r->os->monotonic_ns(r->os->self) - queue->since_ns > FLUSH_INTERVAL_NS))
        sl_restore_commit_queued(r);
}

sl_rc sl_restore_set_attrs_queue_rename(struct restore *r, struct plan_line *l, int fd,
                                        const char *temp, struct sl_err *err)
{
    const struct timespec times[2] = { { l->mtime_s, l->mtime_ns }, { l->mtime_s, l->mtime_ns } };
    const struct sl_os *os = r->os;
    struct rename_queue *queue = r->rename_queue;

    if (os->fchmod(os->self, fd, l->mode & SL_RESTORE_MODE_MASK) != 0 ||
        os->futimens(os->self, fd, times) != 0 ||
        (queue->fsync_each_file && !r->in_browser && os->fsync(os->self, fd) != 0))
        return sl_fail_errno(err, _("cannot write to the destination"));
    if (r->in_browser)
        os->write_back(os->self, fd, 0, 0);
    if (queue->count == 0)
        queue->since_ns = os->monotonic_ns(os->self);
    queue->files[queue->count].line = l;
    (void)snprintf(queue->files[queue->count++].temp, sizeof queue->files->temp, "%s", temp);
    queue->bytes += l->size;
    sl_restore_flush_renames_if_due(r);
    return SL_OK;
}

void sl_restore_add_rename_queue_totals(const struct restore *r, uint64_t *files, uint64_t *bytes)
{
    *files += r->rename_queue->count;
    *bytes += r->rename_queue->bytes;
}
