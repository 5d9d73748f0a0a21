/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The first read of a file on a card: sequential, into the caller's buffers.
 *
 * Large files bypass the page cache in this read too. The second read must not find them there, and
 * copying a card into the cache costs a quarter of an offload's work. The second read runs
 * concurrently, so the card stays busy while we hash.
 */
#include "card/read_first.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "base/aligned_memory.h"
#include "base/message.h"
#include "card/internal.h"

#define IOVECS_MAX       64 /* maximum number of buffers in one preadv() call */
/* Smaller files are read faster with the kernel's read-ahead. */
#define DIRECT_BYTES_MIN (4u << 20)

struct sl_first_read {
    struct sl_card *card;
    struct sl_fd file;
    struct sl_card_stamp stamp;
    uint64_t offset;
    /* aligned buffer of card->request_bytes for O_DIRECT; NULL when reading through the cache */
    uint8_t *window;
    uint64_t window_offset; /* file offset of the window's first byte */
    size_t filled, dirty;   /* `dirty` bytes of the window hold card content, and must be wiped */
    size_t path_bytes;
    uint8_t path[SL_PATH_MAX];
};

static struct sl_view file_path(const struct sl_first_read *r)
{
    return (struct sl_view){ r->path, r->path_bytes };
}

static void free_read_buffer(struct sl_first_read *r)
{
    if (r->window != NULL)
        sl_wipe(r->window, r->dirty);
    free(r->window);
    r->window = NULL;
}

/* Bypasses the page cache if the file is large enough and the file system allows O_DIRECT. */
static sl_rc open_file_direct_if_large(struct sl_first_read *r, struct sl_view path,
                                       struct sl_err *err)
{
    if (r->stamp.size >= DIRECT_BYTES_MIN && !r->card->in_memory)
        r->window = sl_aligned_alloc(r->card->request_bytes);
    if (r->window != NULL &&
        sl_card_open_file(r->card, path, &r->stamp, O_DIRECT, &r->file.fd, NULL) == SL_OK)
        return SL_OK;
    free_read_buffer(r);
    struct sl_card_retry retry = sl_card_retry_start(r->card);
    sl_rc rc = SL_OK;
    do
        rc = sl_card_open_file(r->card, path, &r->stamp, 0, &r->file.fd, err);
    while (rc != SL_OK && sl_card_wait_to_retry(r->card, &retry));
    return rc;
}

sl_rc sl_first_read_open(struct sl_card *card, struct sl_view path,
                         const struct sl_card_stamp *stamp, struct sl_first_read **ret,
                         struct sl_err *err)
{
    SL_AUTO_FREE(first_read) *r = calloc(1, sizeof *r);

    if (r == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory for reading the card"));
    r->card = card;
    r->file = (struct sl_fd){ .os = card->os, .fd = -1 };
    r->stamp = *stamp;
    SL_TRY(open_file_direct_if_large(r, path, err));
    r->path_bytes = path.len; /* The path was opened, so it is not longer than SL_PATH_MAX. */
    memcpy(r->path, path.at, path.len);
    *ret = SL_TAKE(r);
    return SL_OK;
}

void sl_first_read_free(struct sl_first_read *r)
{
    if (r == NULL)
        return;
    sl_fd_clear(&r->file);
    free_read_buffer(r);
    sl_wipe(r->path, sizeof r->path);
    free(r);
}

/* Sets `out` to the part of the buffers `to` that starts after `skip` bytes and is at most
 * `max_bytes` long. Returns the number of buffers in `out`. */
static int slice_iovecs(const struct iovec *to, int count, size_t skip, uint64_t max_bytes,
                        struct iovec out[IOVECS_MAX])
{
    int used = 0;

    for (int i = 0; i < count && used < IOVECS_MAX && max_bytes > 0; i++) {
        if (skip >= to[i].iov_len) {
            skip -= to[i].iov_len;
            continue;
        }
        size_t capacity = to[i].iov_len - skip;
        out[used].iov_base = (uint8_t *)to[i].iov_base + skip;
        out[used].iov_len = capacity < max_bytes ? capacity : (size_t)max_bytes;
        max_bytes -= out[used++].iov_len;
        skip = 0;
    }
    return used;
}

/* Refills the window so that it contains the byte at the current offset. Returns the result of the
 * last preadv(). */
static ssize_t refill_read_buffer(struct sl_first_read *r)
{
    const struct sl_os *os = r->card->os;
    ssize_t n = 0;

    r->window_offset = r->offset & ~(uint64_t)(SL_PAGE_BYTES - 1);
    r->filled = 0;
    do {
        struct iovec rest = { r->window + r->filled, r->card->request_bytes - r->filled };
        n = os->preadv(os->self, r->file.fd, &rest, 1, (off_t)(r->window_offset + r->filled));
        if (n < 0)
            return n;
        r->filled += (size_t)n;
        r->dirty = r->filled > r->dirty ? r->filled : r->dirty;
    } while (n > 0 && r->window_offset + r->filled <= r->offset);
    return n;
}

/* Works like preadv() at the current offset, but copies the data from the window. */
static ssize_t read_from_window(struct sl_first_read *r, const struct iovec *to, int count)
{
    size_t done = 0;

    if (r->offset < r->window_offset || r->offset - r->window_offset >= r->filled) {
        ssize_t n = refill_read_buffer(r);
        if (n < 0)
            return n;
    }
    size_t start = (size_t)(r->offset - r->window_offset);
    for (int i = 0; i < count && start + done < r->filled; i++) {
        size_t left = r->filled - start - done;
        size_t len = to[i].iov_len < left ? to[i].iov_len : left;
        memcpy(to[i].iov_base, r->window + start + done, len);
        done += len;
    }
    return (ssize_t)done;
}

static ssize_t read_at_offset(struct sl_first_read *r, const struct iovec *to, int count)
{
    const struct sl_os *os = r->card->os;

    if (r->window != NULL) {
        ssize_t n = read_from_window(r, to, count);
        if (n >= 0 || errno != EINVAL)
            return n;
        /* Some file systems accept O_DIRECT when opening, and refuse it when reading. */
        free_read_buffer(r);
        sl_fd_clear(&r->file);
        if (sl_card_open_file(r->card, file_path(r), &r->stamp, 0, &r->file.fd, NULL) != SL_OK)
            return -1;
    }
    return os->preadv(os->self, r->file.fd, to, count, (off_t)r->offset);
}

sl_rc sl_first_read_next(struct sl_first_read *r, const struct iovec *to, int count, size_t *got,
                         struct sl_err *err)
{
    struct iovec iovecs[IOVECS_MAX];
    size_t done = 0;
    int used = 0;

    while ((used = slice_iovecs(to, count, done, r->stamp.size - r->offset, iovecs)) > 0) {
        struct sl_card_retry retry = sl_card_retry_start(r->card);
        ssize_t n = read_at_offset(r, iovecs, used);
        while (n < 0 && sl_card_wait_to_retry(r->card, &retry))
            n = read_at_offset(r, iovecs, used);
        if (n < 0)
            return sl_card_fail_read(file_path(r), err);
        if (n == 0)
            return sl_card_fail_changed(file_path(r), _("the file is shorter than expected"), err);
        r->offset += (uint64_t)n;
        done += (size_t)n;
    }
    if (r->offset == r->stamp.size)
        SL_TRY(sl_card_check_unchanged(r->card, r->file.fd, file_path(r), &r->stamp, err));
    *got = done;
    return SL_OK;
}

sl_rc sl_first_read_seek(struct sl_first_read *r, uint64_t to, struct sl_err *err)
{
    if (to > r->stamp.size)
        return sl_fail_as(
            err, SL_E_USAGE, SL_TAG("card-changed"),
            _("cannot continue the offload: a file on the card is shorter than the data "
              "already sent from it"));
    r->offset = to;
    return SL_OK;
}
