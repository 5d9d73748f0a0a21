/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The capacity test: fills an empty disk with numbered files, and reads all of them back. A
 * counterfeit disk has less memory than it claims, so it drops writes or overwrites earlier ones.
 */
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>

#include "disktest/internal.h"

/* Without a flush now and then, a slow stick would need minutes to react to Ctrl-C. */
#define FLUSH_BYTES (32u << 20)

/* The test data is one long run of chunks, divided into files of `file_bytes`. */
struct fill {
    struct sl_disktest_work *work;
    uint64_t bytes, file_bytes;
    bool intact;
};

static struct sl_fd open_file_at(const struct fill *fill, uint64_t position, int flags)
{
    const struct sl_os *os = fill->work->os;
    char name[24];

    (void)snprintf(name, sizeof name, "%06" PRIu64, position / fill->file_bytes);
    return (struct sl_fd){ os, os->open(os->self, fill->work->dir.fd, name, flags,
                                        (flags & O_CREAT) != 0 ? 0600 : 0, 0) };
}

static void require(struct fill *fill, bool condition)
{
    if (fill->intact)
        fill->intact = sl_disktest_record_result(fill->work, SL_DISK_CAPACITY, condition);
}

static void compare_chunk(struct fill *fill, uint64_t position)
{
    SL_AUTO_FD file = open_file_at(fill, position, O_RDONLY);

    require(fill, file.fd >= 0 && sl_disktest_chunk_matches(fill->work, file.fd,
                                                            position % fill->file_bytes, position));
}

static sl_rc write_file(struct fill *fill, uint64_t start, struct sl_err *err)
{
    const struct sl_os *os = fill->work->os;
    const uint64_t left = fill->bytes - start;
    const uint64_t size = left < fill->file_bytes ? left : fill->file_bytes;
    SL_AUTO_FD file = open_file_at(fill, start, O_RDWR | O_CREAT | O_EXCL);

    require(fill, file.fd >= 0);
    for (uint64_t done = 0; fill->intact && done < size;) {
        const uint8_t *chunk = sl_disktest_make_pattern(fill->work, start + done);
        require(fill, sl_os_pwrite_all(os, file.fd, chunk, SL_DISK_CHUNK, (off_t)done) == 0);
        done += SL_DISK_CHUNK;
        if (done == size || done % FLUSH_BYTES == 0)
            require(fill, os->fsync(os->self, file.fd) == 0);
        SL_TRY(sl_disktest_report_progress(fill->work, "write", start + done, fill->bytes, err));
    }
    /* If this fails, the disk's count of bytes read shows whether it mattered. */
    if (fill->intact)
        (void)os->drop_cache(os->self, file.fd, 0, (size_t)size);
    return SL_OK;
}

sl_rc sl_disktest_test_capacity(struct sl_disktest_work *work, uint64_t file_bytes,
                                struct sl_err *err)
{
    const struct sl_disktest_probes *probes = work->test->probes;
    struct sl_disktest_facts *facts = work->facts;
    struct fill fill = { work, work->disk->capacity_bytes, file_bytes, true };
    uint64_t before = 0, after = 0;

    for (uint64_t start = 0; fill.intact && start < fill.bytes; start += file_bytes) {
        SL_TRY(write_file(&fill, start, err));
        /* A counterfeit may claim days of writing. These samples usually end the test early. */
        compare_chunk(&fill, 0);
        compare_chunk(&fill, start / file_bytes / 2 * file_bytes);
        compare_chunk(&fill, start);
    }
    const bool counted = probes->bytes_read(work->os, work->dir.fd, &before);
    for (uint64_t done = 0; fill.intact && done < fill.bytes; done += SL_DISK_CHUNK) {
        compare_chunk(&fill, done);
        SL_TRY(
            sl_disktest_report_progress(work, "read-back", done + SL_DISK_CHUNK, fill.bytes, err));
    }
    /* Matching data proves nothing if it came from the computer's memory. A full disk proves
     * nothing either: another program may have used the space. */
    const bool from_disk = counted && probes->bytes_read(work->os, work->dir.fd, &after) &&
                           after >= before + fill.bytes - fill.bytes / 100;
    if (fill.intact ? !from_disk : facts->errors[SL_DISK_CAPACITY] == ENOSPC)
        facts->results[SL_DISK_CAPACITY] = SL_DISK_UNKNOWN;
    return SL_OK;
}
