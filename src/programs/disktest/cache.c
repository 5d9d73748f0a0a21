/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Probes whether an unbuffered read really reaches the disk. A system may accept the request and
 * still answer from memory, as Wine does, so the evidence is the disk's count of bytes read.
 */
#include <errno.h>

#include "disktest/internal.h"

enum pass { FILL_CACHE, BUFFERED, UNBUFFERED, UNBUFFERED_AGAIN, PASS_COUNT };

struct measurement {
    /* How far the device's counter of bytes read rose during each pass. */
    uint64_t device_bytes[PASS_COUNT];
    bool counter_failed;
    int error; /* The errno of the read that failed, or 0. */
};

/* A disk delivers only whole sectors. If an unaligned read succeeds, the system must have used a
 * buffer. */
static enum sl_disktest_result check_unaligned_read_fails(const struct sl_disktest_work *work,
                                                          int fd)
{
    const struct sl_disktest_probes *probes = work->test->probes;

    if (probes->read_unbuffered(work->os, fd, work->buffer, SL_DISK_CHUNK, 0) != SL_DISK_CHUNK)
        return SL_DISK_UNKNOWN;
    if (probes->read_unbuffered(work->os, fd, work->buffer + 1, 99, 1) >= 0)
        return SL_DISK_FAILED;
    return errno == EINVAL ? SL_DISK_PASSED : SL_DISK_UNKNOWN;
}

static sl_rc read_file_counting_device_bytes(const struct sl_disktest_work *work, int fd,
                                             enum pass pass, struct measurement *m,
                                             struct sl_err *err)
{
    const struct sl_disktest_probes *probes = work->test->probes;
    const uint64_t bytes = work->facts->probe_bytes;
    uint64_t before = 0, after = 0;

    m->counter_failed |= !probes->bytes_read(work->os, fd, &before);
    for (uint64_t offset = 0; offset < bytes && m->error == 0; offset += SL_DISK_CHUNK) {
        const ssize_t got =
            pass >= UNBUFFERED
                ? probes->read_unbuffered(work->os, fd, work->buffer, SL_DISK_CHUNK, (off_t)offset)
                : sl_os_pread_all(work->os, fd, work->buffer, SL_DISK_CHUNK, (off_t)offset);
        if (got != SL_DISK_CHUNK)
            m->error = got < 0 ? errno : EIO;
        SL_TRY(sl_disktest_report_progress(work, "cache", pass * bytes + offset + SL_DISK_CHUNK,
                                           PASS_COUNT * bytes, err));
    }
    m->counter_failed |= !probes->bytes_read(work->os, fd, &after) || after < before;
    m->device_bytes[pass] = m->counter_failed ? 0 : after - before;
    return SL_OK;
}

/* The device's counter of bytes read includes other programs' reads. It is evidence only if it
 * hardly changes during the buffered read, and rises by about the size of each unbuffered read. */
static void set_cache_results_from_counters(struct sl_disktest_facts *f)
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

sl_rc sl_disktest_check_cache_bypass(struct sl_disktest_work *work, int fd, uint64_t bytes,
                                     struct sl_err *err)
{
    struct sl_disktest_facts *f = work->facts;
    struct measurement m = { 0 };

    f->results[SL_DISK_UNALIGNED] = SL_DISK_UNKNOWN;
    f->results[SL_DISK_UNBUFFERED] = SL_DISK_UNKNOWN;
    f->results[SL_DISK_BUFFERED] = SL_DISK_UNKNOWN;
    if (fd < 0 || bytes < SL_DISK_CHUNK)
        return SL_OK;
    f->probe_bytes = bytes - bytes % SL_DISK_CHUNK;
    f->results[SL_DISK_UNALIGNED] = check_unaligned_read_fails(work, fd);
    for (enum pass pass = FILL_CACHE; pass < PASS_COUNT; pass++)
        SL_TRY(read_file_counting_device_bytes(work, fd, pass, &m, err));
    f->buffered_bytes = m.device_bytes[BUFFERED];
    f->unbuffered_bytes[0] = m.device_bytes[UNBUFFERED];
    f->unbuffered_bytes[1] = m.device_bytes[UNBUFFERED_AGAIN];
    f->errors[SL_DISK_UNBUFFERED] = m.error;
    if (m.error != 0)
        f->results[SL_DISK_UNBUFFERED] = SL_DISK_FAILED;
    else if (!m.counter_failed)
        set_cache_results_from_counters(f);
    return SL_OK;
}
