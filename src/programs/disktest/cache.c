/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Probes whether an unbuffered read really reaches the disk. A system may accept the request and
 * still answer from memory, as Wine does, so the evidence is the disk's count of bytes read.
 */
#include <errno.h>

#include "disktest/internal.h"

enum pass { FILL_CACHE, BUFFERED, UNBUFFERED, UNBUFFERED_AGAIN, PASSES };

struct measurement {
    uint64_t rise[PASSES]; /* of the disk's count */
    bool uncounted;
    int error; /* errno of the read that failed, or 0 */
};

/* A disk delivers only whole sectors, so a system that delivers less has used a buffer. */
static enum sl_disk_result try_unaligned(const struct sl_disk_work *w, int fd)
{
    const struct sl_disk_probes *probes = w->test->probes;

    if (probes->read_unbuffered(w->os, fd, w->buffer, SL_DISK_PIECE, 0) != SL_DISK_PIECE)
        return SL_DISK_UNKNOWN;
    if (probes->read_unbuffered(w->os, fd, w->buffer + 1, 99, 1) >= 0)
        return SL_DISK_FAILED;
    return errno == EINVAL ? SL_DISK_PASSED : SL_DISK_UNKNOWN;
}

static sl_rc measure(const struct sl_disk_work *w, int fd, enum pass pass, struct measurement *m,
                     struct sl_err *err)
{
    const struct sl_disk_probes *probes = w->test->probes;
    const uint64_t bytes = w->facts->probe_bytes;
    uint64_t before = 0, after = 0;

    m->uncounted |= !probes->bytes_read(w->os, fd, &before);
    for (uint64_t at = 0; at < bytes && m->error == 0; at += SL_DISK_PIECE) {
        const ssize_t got =
            pass >= UNBUFFERED
                ? probes->read_unbuffered(w->os, fd, w->buffer, SL_DISK_PIECE, (off_t)at)
                : sl_os_pread_all(w->os, fd, w->buffer, SL_DISK_PIECE, (off_t)at);
        if (got != SL_DISK_PIECE)
            m->error = got < 0 ? errno : EIO;
        SL_TRY(
            sl_disk_progress(w, "cache", pass * bytes + at + SL_DISK_PIECE, PASSES * bytes, err));
    }
    m->uncounted |= !probes->bytes_read(w->os, fd, &after) || after < before;
    m->rise[pass] = m->uncounted ? 0 : after - before;
    return SL_OK;
}

/* The count includes other programs' reads. It is evidence only if it stays still during the
 * buffered read, and rises by about the size of each unbuffered one. */
static void judge_counts(struct sl_disk_facts *f)
{
    const uint64_t bytes = f->probe_bytes, noise = bytes / 4;
    const uint64_t first = f->unbuffered_bytes[0], second = f->unbuffered_bytes[1];

    if (first < bytes || second < bytes) {
        f->results[SL_DISK_UNBUFFERED] = SL_DISK_FAILED;
    } else if (f->buffered_bytes > noise) {
        f->results[SL_DISK_BUFFERED] = SL_DISK_FAILED;
    } else {
        f->results[SL_DISK_BUFFERED] = SL_DISK_PASSED;
        if (first <= bytes + noise && second <= bytes + noise && !f->lower_cache)
            f->results[SL_DISK_UNBUFFERED] = SL_DISK_PASSED;
    }
}

sl_rc sl_disk_try_cache(struct sl_disk_work *w, int fd, uint64_t bytes, struct sl_err *err)
{
    struct sl_disk_facts *f = w->facts;
    struct measurement m = { 0 };

    f->results[SL_DISK_UNALIGNED] = SL_DISK_UNKNOWN;
    f->results[SL_DISK_UNBUFFERED] = SL_DISK_UNKNOWN;
    f->results[SL_DISK_BUFFERED] = SL_DISK_UNKNOWN;
    if (fd < 0 || bytes < SL_DISK_PIECE)
        return SL_OK;
    f->probe_bytes = bytes - bytes % SL_DISK_PIECE;
    f->results[SL_DISK_UNALIGNED] = try_unaligned(w, fd);
    for (enum pass pass = FILL_CACHE; pass < PASSES; pass++)
        SL_TRY(measure(w, fd, pass, &m, err));
    f->buffered_bytes = m.rise[BUFFERED];
    f->unbuffered_bytes[0] = m.rise[UNBUFFERED];
    f->unbuffered_bytes[1] = m.rise[UNBUFFERED_AGAIN];
    f->errors[SL_DISK_UNBUFFERED] = m.error;
    if (m.error != 0)
        f->results[SL_DISK_UNBUFFERED] = SL_DISK_FAILED;
    else if (!m.uncounted)
        judge_counts(f);
    return SL_OK;
}
