/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Helpers on top of the OS abstraction that every module needs: complete reads and writes, cache
 * eviction with retries, and descriptors and child processes that clean themselves up.
 */
#include "base/os.h"

#include <errno.h>

bool sl_os_forget_whole(const struct sl_os *os, int fd, size_t bytes)
{
    for (unsigned i = 0; i < SL_OS_FORGET_TRIES; i++) {
        if (i > 0)
            os->sleep_ms(os->self, 1u << (i - 1));
        int still = os->forget(os->self, fd, 0, bytes);
        if (still <= 0)
            return still == 0;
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
        __builtin_memcpy(&piece.iov_base, &next, sizeof next); /* iovec has no const */
        ssize_t put = os->pwritev(os->self, fd, &piece, 1, at + (off_t)done);
        if (put < 0)
            return -1;
        if (put == 0) {
            errno = EIO;
            return -1;
        }
        done += (size_t)put;
    }
    return 0;
}

int sl_os_write_all(const struct sl_os *os, int fd, const void *from, size_t count)
{
    size_t done = 0;

    while (done < count) {
        ssize_t put = os->write(os->self, fd, (const uint8_t *)from + done, count - done);
        if (put < 0)
            return -1;
        if (put == 0) {
            errno = EIO;
            return -1;
        }
        done += (size_t)put;
    }
    return 0;
}

void sl_fd_clear(struct sl_fd *f)
{
    int kept = errno; /* cleaning up must not change what failed */

    if (f->fd >= 0 && f->os != NULL)
        (void)f->os->close(f->os->self, f->fd);
    f->fd = -1;
    errno = kept;
}

/* ---- programs beside us ---- */

int sl_child_start(const struct sl_os *os, const struct sl_os_start *how, struct sl_child *ret)
{
    struct sl_os_child is = { 0 };

    if (os->start(os->self, how, &is) != 0)
        return -1;
    *ret = (struct sl_child){ os, is };
    return 0;
}

int sl_child_wait(struct sl_child *c, unsigned ms)
{
    int status = c->os->wait(c->os->self, c->is.id, ms);

    if (status >= 0)
        c->is.id = 0;
    return status;
}

static void close_end(const struct sl_os *os, int *fd)
{
    if (*fd > 0)
        (void)os->close(os->self, *fd);
    *fd = -1;
}

void sl_child_close_in(struct sl_child *c)
{
    close_end(c->os, &c->is.in);
}

void sl_child_clear(struct sl_child *c)
{
    if (c->os == NULL)
        return;
    if (c->is.id > 0) {
        (void)c->os->kill(c->os->self, c->is.id);
        (void)c->os->wait(c->os->self, c->is.id, SL_OS_FOR_EVER);
    }
    close_end(c->os, &c->is.in);
    close_end(c->os, &c->is.out);
    close_end(c->os, &c->is.said);
    *c = (struct sl_child){ 0 };
}
