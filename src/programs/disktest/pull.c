/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The pull test: writes numbered files while the user pulls out a spare USB stick. It then checks
 * that every file that the system reported as flushed is intact.
 */
#include <safelight.h>

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "disktest/internal.h"

#define FILE_BYTES          (64u << 10)
/* This many files are flushed before the user is asked to pull out the stick. */
#define FILES_BEFORE_PROMPT 8u
#define FILES_MAX           12000u /* This many files fit into one folder on a FAT file system. */
#define UNPLUG_TIMEOUT_MS   60000u
#define REPLUG_TIMEOUT_MS   180000u
#define POLL_MS             200u

struct file_name {
    char text[16];
};

static struct file_name numbered_file_name(unsigned number)
{
    struct file_name name;

    (void)snprintf(name.text, sizeof name.text, "%06u", number);
    return name;
}

static uint64_t now_ms(const struct sl_os *os)
{
    return os->monotonic_ns(os->self) / 1000000u;
}

/* Uses the same steps as a keeper that stores a shard: write, flush, rename, and flush the
 * folder. */
static bool write_numbered_file_durably(struct sl_disktest_work *work, unsigned number)
{
    const struct sl_os *os = work->os;
    SL_AUTO_FD file = { os, sl_disktest_create_file(work, "next") };

    if (file.fd < 0 ||
        sl_os_pwrite_all(os, file.fd, sl_disktest_make_pattern(work, number), FILE_BYTES, 0) != 0 ||
        os->fsync(os->self, file.fd) != 0)
        return false;
    sl_fd_clear(&file);
    return os->renameat(os->self, work->dir.fd, "next", work->dir.fd,
                        numbered_file_name(number).text, true) == 0 &&
           os->fsync(os->self, work->dir.fd) == 0;
}

static bool numbered_file_matches_pattern(struct sl_disktest_work *work, unsigned number)
{
    const struct sl_os *os = work->os;
    SL_AUTO_FD file = { os, os->open(os->self, work->dir.fd, numbered_file_name(number).text,
                                     O_RDONLY, 0, 0) };

    return file.fd >= 0 &&
           sl_os_pread_all(os, file.fd, work->buffer, FILE_BYTES + 1, 0) == FILE_BYTES &&
           memcmp(work->buffer, sl_disktest_make_pattern(work, number), FILE_BYTES) == 0;
}

/* Sets *interrupted if a write failed after the user was asked to pull out the stick. */
static sl_rc write_files_until_unplugged(struct sl_disktest_work *work, bool *interrupted,
                                         struct sl_err *err)
{
    const struct sl_os *os = work->os;
    const uint64_t start = now_ms(os);
    struct sl_os_space space = { 0 };

    (void)os->space(os->self, work->dir.fd, &space);
    const uint64_t files_that_fit = space.free_bytes / 2 / (FILE_BYTES + space.cluster_bytes);
    const uint64_t files = files_that_fit < FILES_MAX ? files_that_fit : FILES_MAX;
    for (unsigned number = 1; number <= files && now_ms(os) - start < UNPLUG_TIMEOUT_MS; number++) {
        SL_TRY(sl_check_cancelled(work->sl, err));
        if (!write_numbered_file_durably(work, number)) {
            *interrupted = number > FILES_BEFORE_PROMPT && errno != ENOSPC;
            break;
        }
        work->facts->flushed_files = number;
        if (number == FILES_BEFORE_PROMPT)
            work->test->instruct(work->test->ctx, SL_DISK_PULL_NOW);
        /* Spread the writes over time, so that a fast stick does not fill up before the user pulls
         * it out. */
        const uint64_t due = start + (uint64_t)number * UNPLUG_TIMEOUT_MS / files, now = now_ms(os);
        if (number >= FILES_BEFORE_PROMPT && now < due)
            os->sleep_ms(os->self, (unsigned)(due - now));
    }
    return SL_OK;
}

static sl_rc try_open_work_dir(void *ctx, const char *root, struct sl_err *err)
{
    struct sl_disktest_work *work = ctx;

    (void)err;
    if (work->dir.fd < 0)
        (void)sl_disktest_open_work_dir(work, root);
    return SL_OK;
}

/* Waits until some disk has the work folder or, if `present` is false, until no disk has it. On
 * return the folder is open if it exists. It is closed during the wait, so that the system can
 * unmount the stick. */
static sl_rc wait_for_stick_state(struct sl_disktest_work *work, bool present, unsigned timeout_ms,
                                  struct sl_err *err)
{
    const uint64_t start = now_ms(work->os);

    do {
        sl_disktest_work_clear(work);
        work->os->sleep_ms(work->os->self, POLL_MS);
        SL_TRY(sl_plugged_folders(work->sl, try_open_work_dir, work, err));
        SL_TRY(sl_check_cancelled(work->sl, err));
    } while ((work->dir.fd >= 0) != present && now_ms(work->os) - start < timeout_ms);
    return SL_OK;
}

sl_rc sl_disktest_test_unplug_during_write(struct sl_disktest_work *work, struct sl_err *err)
{
    struct sl_disktest_facts *f = work->facts;
    bool interrupted = false;

    f->results[SL_DISK_PULL] = SL_DISK_UNKNOWN;
    SL_TRY(write_files_until_unplugged(work, &interrupted, err));
    /* Wait until the stick is unmounted. Before that, its files could be read from the cache. */
    if (interrupted)
        SL_TRY(wait_for_stick_state(work, false, UNPLUG_TIMEOUT_MS, err));
    if (work->dir.fd >= 0) {
        sl_warn(work->sl, SL_TAG("disk-test-unknown"),
                _("the USB stick was not seen to be pulled out: leave it plugged in now"));
        return SL_OK;
    }
    work->test->instruct(work->test->ctx, SL_DISK_PLUG_IN);
    SL_TRY(wait_for_stick_state(work, true, REPLUG_TIMEOUT_MS, err));
    if (work->dir.fd < 0) {
        sl_warn(work->sl, SL_TAG("disk-test-unknown"),
                _("the USB stick was not found again: if it is plugged in and open, it has lost "
                  "the test files"));
        return SL_OK;
    }
    for (unsigned number = 1; number <= f->flushed_files; number++) {
        f->lost_files += numbered_file_matches_pattern(work, number) ? 0 : 1;
        SL_TRY(sl_disktest_report_progress(work, "verify", (uint64_t)number * FILE_BYTES,
                                           (uint64_t)f->flushed_files * FILE_BYTES, err));
    }
    f->results[SL_DISK_PULL] = f->lost_files == 0 ? SL_DISK_PASSED : SL_DISK_FAILED;
    return SL_OK;
}
