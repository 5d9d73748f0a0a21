/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The second read of a card's files, which bypasses the page cache where possible and records when
 * it could not.
 */
#include "card/read_second.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "base/aligned_memory.h"
#include "base/message.h"
#include "card/internal.h"

/* the largest block of pages (folio) that the kernel caches as a unit */
#define FOLIO_BYTES          (2u << 20)
#define OTHER_READER_WAIT_MS 20u
/* This is long enough for another process to finish a read from the slowest card. */
#define OTHER_READER_TRIES   250u

struct sl_second_read {
    struct sl_card *card;
    struct sl_fd file;
    bool direct; /* the file is open with O_DIRECT */
    struct sl_card_stamp stamp;
    enum sl_cache_bypass weakest;
    uint8_t *buffer;        /* aligned buffer of card->request_bytes */
    uint64_t buffer_offset; /* where in the file the buffer starts */
    size_t filled;
    size_t dirty; /* bytes of the buffer that hold card content from any read, and must be wiped */
    size_t path_bytes;
    uint8_t path[SL_PATH_MAX];
};

sl_rc sl_second_read_new(struct sl_card *card, struct sl_second_read **ret, struct sl_err *err)
{
    SL_AUTO_FREE(second_read) *s = calloc(1, sizeof *s);

    if (s == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory for reading the card"));
    s->card = card;
    s->file = (struct sl_fd){ .os = card->os, .fd = -1 };
    s->buffer = sl_aligned_alloc(card->request_bytes);
    if (s->buffer == NULL)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory for reading the card"));
    *ret = SL_TAKE(s);
    return SL_OK;
}

void sl_second_read_free(struct sl_second_read *s)
{
    if (s == NULL)
        return;
    if (s->buffer != NULL)
        sl_second_read_wipe(s);
    free(s->buffer);
    free(s);
}

void sl_second_read_wipe(struct sl_second_read *s)
{
    sl_fd_clear(&s->file);
    sl_wipe(s->buffer, s->dirty);
    sl_wipe(s->path, s->path_bytes);
    s->filled = s->dirty = s->path_bytes = 0;
}

enum sl_cache_bypass sl_second_read_weakest_bypass(const struct sl_second_read *s)
{
    return s->weakest;
}

static struct sl_view file_path(const struct sl_second_read *s)
{
    return (struct sl_view){ s->path, s->path_bytes };
}

static bool is_direct_io_refused(int errnum)
{
    return errnum == EINVAL || errnum == EOPNOTSUPP;
}

static sl_rc open_without_direct_io(struct sl_second_read *s, struct sl_err *err)
{
    s->direct = false;
    sl_fd_clear(&s->file);
    return sl_card_open_file(s->card, file_path(s), &s->stamp, 0, &s->file.fd, err);
}

static sl_rc open_file_direct_if_possible(struct sl_second_read *s, struct sl_view path,
                                          const struct sl_card_stamp *stamp, struct sl_err *err)
{
    if (path.len > SL_PATH_MAX)
        return sl_fail_as(err, SL_E_USAGE, SL_TAG("card-too-large"),
                          _("a file's path on the card is too long: %zu bytes, more than %u"),
                          path.len, SL_PATH_MAX);
    sl_fd_clear(&s->file);
    s->filled = 0;
    s->stamp = *stamp;
    sl_wipe(s->path, s->path_bytes);
    s->path_bytes = path.len;
    memcpy(s->path, path.at, path.len);
    /* On a RAM disk, or a file system with another cache below it, O_DIRECT alone does not reach a
     * storage medium. */
    if (s->card->in_memory || s->card->has_lower_cache)
        return open_without_direct_io(s, err);
    s->direct = true;
    sl_rc rc = sl_card_open_file(s->card, path, stamp, O_DIRECT, &s->file.fd, err);
    return rc != SL_OK && is_direct_io_refused(errno) ? open_without_direct_io(s, err) : rc;
}

static bool is_same_file_open(const struct sl_second_read *s, struct sl_view path,
                              const struct sl_card_stamp *stamp)
{
    return s->file.fd >= 0 && s->path_bytes == path.len && s->stamp.size == stamp->size &&
           s->stamp.mtime_s == stamp->mtime_s && s->stamp.mtime_ns == stamp->mtime_ns &&
           memcmp(s->path, path.at, path.len) == 0;
}

/* Evicts a range from the page cache. Returns 0 if all of it was evicted, 1 if some remains, and -1
 * on error. The kernel evicts a folio only as a whole, so a second attempt widens the range to
 * folio boundaries. */
static int evict_from_cache(struct sl_second_read *s, uint64_t at, size_t count)
{
    const struct sl_os *os = s->card->os;
    uint64_t wide_start = at & ~(uint64_t)(FOLIO_BYTES - 1);
    uint64_t wide_end = (at + count + FOLIO_BYTES - 1) & ~(uint64_t)(FOLIO_BYTES - 1);

    int rc = os->drop_cache(os->self, s->file.fd, (off_t)at, count);
    if (rc != 1)
        return rc;
    (void)os->drop_cache(os->self, s->file.fd, (off_t)wide_start, (size_t)(wide_end - wide_start));
    return os->drop_cache(os->self, s->file.fd, (off_t)at, count);
}

/* Returns whether the range was evicted. Data that was just copied to the card stays cached until
 * it is written, and pages that another process uses stay briefly, so this syncs and waits. After
 * one failure it no longer waits, because some file systems never evict anything. */
static bool evict_with_retries(struct sl_second_read *s, uint64_t at, size_t count)
{
    const struct sl_os *os = s->card->os;

    int still_cached = evict_from_cache(s, at, count);
    if (still_cached != 1 || s->direct || s->weakest == SL_BYPASS_NONE)
        return still_cached == 0;
    for (unsigned i = 0; i < OTHER_READER_TRIES && still_cached == 1 && s->card->other_readers > 0;
         i++) {
        os->sleep_ms(os->self, OTHER_READER_WAIT_MS);
        still_cached = evict_from_cache(s, at, count);
    }
    (void)os->fsync(os->self, s->file.fd);
    for (unsigned i = 0; i < SL_OS_DROP_CACHE_TRIES && still_cached == 1; i++) {
        os->sleep_ms(os->self, 4u << i);
        still_cached = evict_from_cache(s, at, count);
    }
    return still_cached == 0;
}

/* Tries to make the next read come from the medium, and returns the method that applies. */
static enum sl_cache_bypass try_to_bypass_cache(struct sl_second_read *s, size_t count)
{
    if (s->card->in_memory)
        return SL_BYPASS_NONE;
    bool evicted = evict_with_retries(s, s->buffer_offset, count);
    return s->direct ? SL_BYPASS_DIRECT : evicted ? SL_BYPASS_EVICTED : SL_BYPASS_NONE;
}

/* Reads until the buffer holds `count` bytes or the file ends. Returns 0, or -1 with errno. */
static int read_buffer_bypassing_cache(struct sl_second_read *s, size_t count)
{
    const struct sl_os *os = s->card->os;

    enum sl_cache_bypass bypass = try_to_bypass_cache(s, count);
    s->filled = 0;
    while (s->filled < count && s->buffer_offset + s->filled < s->stamp.size) {
        struct iovec rest = { s->buffer + s->filled, count - s->filled };
        ssize_t got =
            os->preadv(os->self, s->file.fd, &rest, 1, (off_t)(s->buffer_offset + s->filled));
        if (got < 0)
            return -1;
        if (got == 0)
            break;
        s->filled += (size_t)got;
        s->dirty = s->filled > s->dirty ? s->filled : s->dirty;
    }
    if (bypass > s->weakest)
        s->weakest = bypass;
    return 0;
}

/* Fills the buffer with a page-aligned range that includes offset `at` and as many of the `len`
 * bytes as fit. */
static sl_rc read_aligned_range_with_retries(struct sl_second_read *s, uint64_t at, uint64_t len,
                                             struct sl_err *err)
{
    size_t before = (size_t)(at % SL_PAGE_BYTES);
    uint64_t wanted = (len + before + SL_PAGE_BYTES - 1) & ~(uint64_t)(SL_PAGE_BYTES - 1);
    size_t count = wanted < s->card->request_bytes ? (size_t)wanted : s->card->request_bytes;

    s->buffer_offset = at - before;
    struct sl_card_retry retry = sl_card_retry_start(s->card);
    do
        if (read_buffer_bypassing_cache(s, count) == 0)
            return SL_OK;
    while (sl_card_wait_to_retry(s->card, &retry));
    /* Some file systems accept O_DIRECT when opening, and refuse it when reading. */
    if (s->direct && is_direct_io_refused(errno)) {
        s->filled = 0;
        SL_TRY(open_without_direct_io(s, err));
        if (read_buffer_bypassing_cache(s, count) == 0)
            return SL_OK;
    }
    s->filled = 0;
    return sl_card_fail_read(file_path(s), err);
}

sl_rc sl_second_read_range(struct sl_second_read *s, struct sl_view path,
                           const struct sl_card_stamp *stamp, uint64_t at, uint64_t len,
                           const uint8_t **piece, size_t *got, struct sl_err *err)
{
    char shown[SL_CARD_SHOWN_BYTES];

    if (len == 0 || at > stamp->size || len > stamp->size - at)
        return sl_fail(err, SL_E_USAGE,
                       _("cannot read the file '%s': the requested part goes beyond its end"),
                       sl_card_display_path(path, shown));
    if (!is_same_file_open(s, path, stamp))
        SL_TRY(open_file_direct_if_possible(s, path, stamp, err));
    if (at < s->buffer_offset || at - s->buffer_offset >= s->filled)
        SL_TRY(read_aligned_range_with_retries(s, at, len, err));
    size_t before = (size_t)(at - s->buffer_offset);
    if (s->filled <= before)
        return sl_card_fail_changed(path, _("the file is shorter than expected"), err);
    size_t ready = s->filled - before < len ? s->filled - before : (size_t)len;
    if (at + ready == stamp->size)
        SL_TRY(sl_card_check_unchanged(s->card, s->file.fd, path, stamp, err));
    *piece = s->buffer + before;
    *got = ready;
    return SL_OK;
}
