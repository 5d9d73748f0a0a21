/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Creates and removes the only folder that the disk test writes to, generates the test data, and
 * records the results.
 */
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "disktest/internal.h"
#include "rehearse/folder_tree.h"

#define SECTOR_BYTES 512u

void sl_disktest_work_clear(struct sl_disktest_work *work)
{
    sl_fd_clear(&work->dir);
    sl_fd_clear(&work->parent);
}

bool sl_disktest_create_work_dir(struct sl_disktest_work *work)
{
    const struct sl_os *os = work->os;
    uint64_t id = 0;

    if (os->random(os->self, &id, sizeof id) != 0 ||
        os->random(os->self, work->pattern, SL_DISK_CHUNK) != 0)
        return false;
    (void)snprintf(work->name, sizeof work->name, "disk-test-%016" PRIx64, id);
    if (os->mkdirat(os->self, work->parent.fd, work->name, 0700) != 0)
        return false;
    if (sl_tree_open_folder(os, work->parent.fd, work->name, &work->dir.fd, NULL) == SL_OK)
        return true;
    sl_disktest_remove_work_dir(work);
    return false;
}

bool sl_disktest_open_work_dir(struct sl_disktest_work *work, const char *folder)
{
    if (sl_disktest_open_folder(work->os, folder, &work->parent, NULL) == SL_OK &&
        sl_tree_open_folder(work->os, work->parent.fd, work->name, &work->dir.fd, NULL) == SL_OK)
        return true;
    sl_disktest_work_clear(work);
    return false;
}

void sl_disktest_remove_work_dir(struct sl_disktest_work *work)
{
    sl_fd_clear(&work->dir);
    if (work->parent.fd < 0)
        work->facts->results[SL_DISK_REMOVE] = SL_DISK_UNKNOWN;
    else
        (void)sl_disktest_record_result(
            work, SL_DISK_REMOVE,
            sl_tree_remove(work->os, work->parent.fd, work->name, false, NULL) == SL_OK &&
                work->os->fsync(work->os->self, work->parent.fd) == 0);
    if (work->facts->results[SL_DISK_REMOVE] != SL_DISK_PASSED)
        sl_warn(work->sl, SL_TAG("test-folder-left", .file = work->name),
                _("the test folder '%s' may still be on '%s': you can delete it"), work->name,
                sl_printable(work->folder).text);
}

int sl_disktest_create_file(const struct sl_disktest_work *work, const char *name)
{
    return work->os->open(work->os->self, work->dir.fd, name, O_RDWR | O_CREAT | O_EXCL, 0600, 0);
}

const uint8_t *sl_disktest_make_pattern(struct sl_disktest_work *work, uint64_t number)
{
    for (size_t offset = 0; offset < SL_DISK_CHUNK; offset += SECTOR_BYTES)
        memcpy(work->pattern + offset, &number, sizeof number);
    return work->pattern;
}

bool sl_disktest_chunk_matches(struct sl_disktest_work *work, int fd, uint64_t offset,
                               uint64_t number)
{
    const struct sl_os *os = work->os;
    ssize_t got =
        work->test->probes->read_unbuffered(os, fd, work->buffer, SL_DISK_CHUNK, (off_t)offset);

    /* The test in cache.c reports that unbuffered reads are not supported. */
    if (got < 0 && errno == ENOTSUP)
        got = sl_os_pread_all(os, fd, work->buffer, SL_DISK_CHUNK, (off_t)offset);
    if (got >= 0)
        errno = 0;
    return got == SL_DISK_CHUNK &&
           memcmp(work->buffer, sl_disktest_make_pattern(work, number), SL_DISK_CHUNK) == 0;
}

bool sl_disktest_record_result(struct sl_disktest_work *work, enum sl_disktest_check check,
                               bool passed)
{
    work->facts->results[check] = passed ? SL_DISK_PASSED : SL_DISK_FAILED;
    work->facts->errors[check] = passed ? 0 : errno;
    /* The next check can fail without a failed system call, and must not record this errno. */
    errno = 0;
    return passed;
}

sl_rc sl_disktest_report_progress(const struct sl_disktest_work *work, const char *task,
                                  uint64_t done, uint64_t total, struct sl_err *err)
{
    const struct sl_progress progress = {
        .task = task, .done_bytes = done, .all_bytes = total, .name = work->folder
    };

    sl_log_progress(work->sl, &progress);
    return sl_check_cancelled(work->sl, err);
}
