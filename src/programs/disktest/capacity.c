/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The capacity test: fills an empty disk, and reads everything back past the cache.
 */
#include <errno.h>

#include "disktest/internal.h"
#include "erase/fill.h"

sl_rc sl_disktest_test_capacity(struct sl_disktest_work *work, uint64_t file_bytes,
                                struct sl_err *err)
{
    const struct sl_disktest_probes *probes = work->test->probes;
    SL_AUTO_CLEAR(fill) fill = { .sl = work->sl,
                                 .dir = work->dir.fd,
                                 .name = work->folder,
                                 .file_bytes = file_bytes,
                                 .read = probes->read_unbuffered,
                                 .all_bytes = work->disk->capacity_bytes };
    uint64_t before = 0, after = 0;

    sl_rc rc = sl_fill_write_all(&fill, err);
    const bool counted = probes->bytes_read(work->os, work->dir.fd, &before);
    if (rc == SL_OK)
        rc = sl_fill_verify(&fill, err);
    if (rc != SL_OK && !fill.has_lost && fill.errnum == 0)
        return rc;
    errno = fill.errnum;
    (void)sl_disktest_record_result(work, SL_DISK_CAPACITY, rc == SL_OK);
    /* Matching data proves nothing if it came from the computer's memory. A full disk proves
     * nothing either: another program may have used the space. */
    const bool from_disk = counted && probes->bytes_read(work->os, work->dir.fd, &after) &&
                           after >= before + fill.bytes - fill.bytes / 100;
    if (rc == SL_OK ? !from_disk : fill.errnum == ENOSPC)
        work->facts->results[SL_DISK_CAPACITY] = SL_DISK_UNKNOWN;
    return SL_OK;
}
