/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Helpers on top of the OS abstraction that every module needs: complete reads and writes, cache
 * eviction with retries, and descriptors and child processes that clean themselves up.
 */
#include "base/os.h"

#include <errno.h>

bool sl_os_drop_file_cache(const struct sl_os *os, int fd, size_t bytes)
{
    for (unsigned i = 0; i < SL_OS_DROP_CACHE_TRIES; i++) {
        if (i > 0)
            os->sleep_ms(os->self, 1u << (i - 1));
        int still_cached = os->drop_cache(os->self, fd, 0, bytes);
        if (still_cached <= 0)
            return still_cached == 0;
    }
    return false;
}

ssize_t sl_os_pread_all(const struct sl_os *os, int fd, void *to, size_t count, off_t at)
{
    size_t done = 0;

    while (done < count) {
        struct iovec piece = { .iov_base = (uint8_t *)to + done, .iov_len = count - done };
        ssize_t got = os->preadv(os->self, fd, &piece, 1, at + (off_t)done);
        if (got < 0)
            return -1;
        if (got == 0)
            break;
        done += (size_t)got;
    }
    return (ssize_t)done;
}

int sl_os_pwrite_all(const struct sl_os *os, int fd, const void *from, size_t count, off_t at)
{
    size_t done = 0;

    while (done < count) {
        struct iovec piece = { .iov_len = count - done };
        const uint8_t *next = (const uint8_t *)from + done;
        /* iov_base is not const, so the pointer is copied to avoid a cast. */
        __builtin_memcpy(&piece.iov_base, &next, sizeof next);
        ssize_t written = os->pwritev(os->self, fd, &piece, 1, at + (off_t)done);
        if (written < 0)
            return -1;
        if (written == 0) {
            errno = EIO;
            return -1;
        }
        done += (size_t)written;
    }
    return 0;
}

int sl_os_write_all(const struct sl_os *os, int fd, const void *from, size_t count)
{
    size_t done = 0;

    while (done < count) {
        ssize_t written = os->write(os->self, fd, (const uint8_t *)from + done, count - done);
        if (written < 0)
            return -1;
        if (written == 0) {
            errno = EIO;
            return -1;
        }
        done += (size_t)written;
    }
    return 0;
}

void sl_fd_clear(struct sl_fd *f)
{
    int saved_errno = errno; /* Cleanup must preserve the errno of an earlier failure. */

    if (f->fd >= 0 && f->os != NULL)
        (void)f->os->close(f->os->self, f->fd);
    f->fd = -1;
    errno = saved_errno;
}

/* ---- starting, waiting for and killing child processes ---- */

int sl_child_start(const struct sl_os *os, const struct sl_os_start_args *start_args,
                   struct sl_child *ret)
{
    struct sl_os_child process = { 0 };

    if (os->start(os->self, start_args, &process) != 0)
        return -1;
    *ret = (struct sl_child){ os, process };
    return 0;
}

int sl_child_wait(struct sl_child *c, unsigned ms)
{
    int status = c->os->wait(c->os->self, c->process.id, ms);

    if (status >= 0)
        c->process.id = 0;
    return status;
}

static void close_pipe_end(const struct sl_os *os, int *fd)
{
    if (*fd > 0)
        (void)os->close(os->self, *fd);
    *fd = -1;
}

void sl_child_close_stdin(struct sl_child *c)
{
    close_pipe_end(c->os, &c->process.stdin_fd);
}

void sl_child_clear(struct sl_child *c)
{
    if (c->os == NULL)
        return;
    if (c->process.id > 0) {
        (void)c->os->kill(c->os->self, c->process.id);
        (void)c->os->wait(c->os->self, c->process.id, SL_OS_NO_TIMEOUT);
    }
    close_pipe_end(c->os, &c->process.stdin_fd);
    close_pipe_end(c->os, &c->process.stdout_fd);
    close_pipe_end(c->os, &c->process.stderr_fd);
    *c = (struct sl_child){ 0 };
}
