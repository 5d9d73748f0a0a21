/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tries each file operation that an offload relies on, including those that must be refused.
 */
#include <errno.h>
#include <fcntl.h>

#include "disktest/internal.h"

static bool create_empty_file(const struct sl_disktest_work *work, const char *name)
{
    const int fd = sl_disktest_create_file(work, name);

    return fd >= 0 && work->os->close(work->os->self, fd) == 0;
}

/* If the file system cannot rename without replacing, this uses a hard link instead, as a folder
 * keeper does. */
static bool rename_no_replace(const struct sl_disktest_work *work, const char *from, const char *to)
{
    const struct sl_os *os = work->os;
    const int dir = work->dir.fd;

    if (os->renameat(os->self, dir, from, dir, to, false) == 0)
        return true;
    return (errno == EINVAL || errno == ENOSYS || errno == EOPNOTSUPP) &&
           os->linkat(os->self, dir, from, dir, to) == 0 &&
           os->unlinkat(os->self, dir, from, 0) == 0;
}

static bool test_renaming(const struct sl_disktest_work *work)
{
    const struct sl_os *os = work->os;

    if (!create_empty_file(work, "old") || !create_empty_file(work, "taken") ||
        !rename_no_replace(work, "old", "new"))
        return false;
    if (rename_no_replace(work, "new", "taken") || errno != EEXIST)
        return false;
    return os->renameat(os->self, work->dir.fd, "new", work->dir.fd, "taken", true) == 0;
}

static bool test_file_locking(const struct sl_disktest_work *work)
{
    const struct sl_os *os = work->os;
    SL_AUTO_FD first = { os, sl_disktest_create_file(work, "lock") };
    SL_AUTO_FD second = { os, os->open(os->self, work->dir.fd, "lock", O_RDWR, 0, 0) };

    if (first.fd < 0 || second.fd < 0 || os->lock(os->self, first.fd) != 0)
        return false;
    if (os->lock(os->self, second.fd) == 0 || errno != EWOULDBLOCK)
        return false;
    sl_fd_clear(&first);
    return os->lock(os->self, second.fd) == 0;
}

static sl_rc write_durable_test_file(struct sl_disktest_work *work, uint64_t bytes,
                                     struct sl_err *err)
{
    const struct sl_os *os = work->os;
    SL_AUTO_FD file = { os, sl_disktest_create_file(work, SL_DISK_TEST_FILE) };
    bool written = file.fd >= 0;

    /* Flush each chunk, so that on a slow USB stick the progress is accurate and Ctrl-C acts
     * quickly. */
    for (uint64_t offset = 0; written && offset < bytes; offset += SL_DISK_CHUNK) {
        SL_TRY(sl_disktest_report_progress(work, "write", offset + SL_DISK_CHUNK, bytes, err));
        written = sl_os_pwrite_all(os, file.fd, sl_disktest_make_pattern(work, offset),
                                   SL_DISK_CHUNK, (off_t)offset) == 0 &&
                  os->fsync(os->self, file.fd) == 0;
    }
    (void)sl_disktest_record_result(work, SL_DISK_FLUSH,
                                    written && os->fsync(os->self, work->dir.fd) == 0 &&
                                        os->fsync(os->self, work->parent.fd) == 0);
    return SL_OK;
}

static sl_rc read_back_test_file(struct sl_disktest_work *work, uint64_t bytes, struct sl_err *err)
{
    const struct sl_os *os = work->os;
    SL_AUTO_FD file = { os, os->open(os->self, work->dir.fd, SL_DISK_TEST_FILE, O_RDONLY, 0, 0) };
    bool same = file.fd >= 0;

    for (uint64_t offset = 0; same && offset < bytes; offset += SL_DISK_CHUNK) {
        SL_TRY(sl_disktest_report_progress(work, "read-back", offset + SL_DISK_CHUNK, bytes, err));
        same = sl_disktest_chunk_matches(work, file.fd, offset, offset);
    }
    (void)sl_disktest_record_result(work, SL_DISK_READ_BACK, same);
    return SL_OK;
}

sl_rc sl_disktest_test_file_operations(struct sl_disktest_work *work, uint64_t bytes,
                                       struct sl_err *err)
{
    errno = 0;
    (void)sl_disktest_record_result(work, SL_DISK_CREATE,
                                    create_empty_file(work, "once") &&
                                        !create_empty_file(work, "once") && errno == EEXIST);
    (void)sl_disktest_record_result(work, SL_DISK_RENAME, test_renaming(work));
    (void)sl_disktest_record_result(work, SL_DISK_LOCK, test_file_locking(work));
    SL_TRY(write_durable_test_file(work, bytes, err));
    return work->facts->results[SL_DISK_FLUSH] == SL_DISK_PASSED
               ? read_back_test_file(work, bytes, err)
               : SL_OK;
}
