/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tries each file operation that an offload relies on, including those that must be refused.
 */
#include <errno.h>
#include <fcntl.h>
#include <string.h>

#include "disktest/internal.h"

static bool create_empty(const struct sl_disk_work *w, const char *name)
{
    const int fd = sl_disk_work_file(w, name);

    return fd >= 0 && w->os->close(w->os->self, fd) == 0;
}

/* Like a keeper, this uses a hard link where the file system has no such rename. */
static bool rename_to_new(const struct sl_disk_work *w, const char *from, const char *to)
{
    const struct sl_os *os = w->os;
    const int dir = w->dir.fd;

    if (os->renameat(os->self, dir, from, dir, to, false) == 0)
        return true;
    return (errno == EINVAL || errno == ENOSYS || errno == EOPNOTSUPP) &&
           os->linkat(os->self, dir, from, dir, to) == 0 &&
           os->unlinkat(os->self, dir, from, 0) == 0;
}

static bool renames(const struct sl_disk_work *w)
{
    const struct sl_os *os = w->os;

    if (!create_empty(w, "old") || !create_empty(w, "taken") || !rename_to_new(w, "old", "new"))
        return false;
    if (rename_to_new(w, "new", "taken") || errno != EEXIST)
        return false;
    return os->renameat(os->self, w->dir.fd, "new", w->dir.fd, "taken", true) == 0;
}

static bool locks(const struct sl_disk_work *w)
{
    const struct sl_os *os = w->os;
    SL_AUTO_FD first = { os, sl_disk_work_file(w, "lock") };
    SL_AUTO_FD second = { os, os->open(os->self, w->dir.fd, "lock", O_RDWR, 0, 0) };

    if (first.fd < 0 || second.fd < 0 || os->lock(os->self, first.fd) != 0)
        return false;
    if (os->lock(os->self, second.fd) == 0 || errno != EWOULDBLOCK)
        return false;
    sl_fd_clear(&first);
    return os->lock(os->self, second.fd) == 0;
}

static sl_rc write_and_flush(struct sl_disk_work *w, uint64_t bytes, struct sl_err *err)
{
    const struct sl_os *os = w->os;
    SL_AUTO_FD file = { os, sl_disk_work_file(w, SL_DISK_TEST_FILE) };
    bool written = file.fd >= 0;

    /* Flushing each piece keeps the progress true, and Ctrl-C prompt, on a slow stick. */
    for (uint64_t at = 0; written && at < bytes; at += SL_DISK_PIECE) {
        SL_TRY(sl_disk_progress(w, "write", at + SL_DISK_PIECE, bytes, err));
        written =
            sl_os_pwrite_all(os, file.fd, sl_disk_pattern(w, at), SL_DISK_PIECE, (off_t)at) == 0 &&
            os->fsync(os->self, file.fd) == 0;
    }
    (void)sl_disk_record(w, SL_DISK_FLUSH,
                         written && os->fsync(os->self, w->dir.fd) == 0 &&
                             os->fsync(os->self, w->parent.fd) == 0);
    return SL_OK;
}

static sl_rc read_back(struct sl_disk_work *w, uint64_t bytes, struct sl_err *err)
{
    const struct sl_os *os = w->os;
    SL_AUTO_FD file = { os, os->open(os->self, w->dir.fd, SL_DISK_TEST_FILE, O_RDONLY, 0, 0) };
    bool same = file.fd >= 0;

    for (uint64_t at = 0; same && at < bytes; at += SL_DISK_PIECE) {
        SL_TRY(sl_disk_progress(w, "read-back", at + SL_DISK_PIECE, bytes, err));
        ssize_t got =
            w->test->probes->read_unbuffered(os, file.fd, w->buffer, SL_DISK_PIECE, (off_t)at);
        if (got < 0 && errno == ENOTSUP) /* the cache probe reports this */
            got = sl_os_pread_all(os, file.fd, w->buffer, SL_DISK_PIECE, (off_t)at);
        if (got >= 0)
            errno = 0;
        same =
            got == SL_DISK_PIECE && memcmp(w->buffer, sl_disk_pattern(w, at), SL_DISK_PIECE) == 0;
    }
    (void)sl_disk_record(w, SL_DISK_READ_BACK, same);
    return SL_OK;
}

sl_rc sl_disk_try_calls(struct sl_disk_work *w, uint64_t bytes, struct sl_err *err)
{
    errno = 0;
    (void)sl_disk_record(w, SL_DISK_CREATE,
                         create_empty(w, "once") && !create_empty(w, "once") && errno == EEXIST);
    (void)sl_disk_record(w, SL_DISK_RENAME, renames(w));
    (void)sl_disk_record(w, SL_DISK_LOCK, locks(w));
    SL_TRY(write_and_flush(w, bytes, err));
    return w->facts->results[SL_DISK_FLUSH] == SL_DISK_PASSED ? read_back(w, bytes, err) : SL_OK;
}
