/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The pull test: writes numbered files while the user pulls a spare stick out, and then checks that
 * every file that the system had called flushed is whole.
 */
#include <safelight/plugged.h>

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>

#include "disktest/internal.h"

#define FILE_BYTES     (64u << 10)
#define FILES_AT_FIRST 8u     /* flushed before the user is asked to pull */
#define FILES_MAX      12000u /* fit into one folder of FAT */
#define PULL_MS        60000u
#define RETURN_MS      180000u
#define POLL_MS        200u

struct file_name {
    char text[16];
};

static struct file_name name_of(unsigned number)
{
    struct file_name name;

    (void)snprintf(name.text, sizeof name.text, "%06u", number);
    return name;
}

static uint64_t now_ms(const struct sl_os *os)
{
    return os->monotonic_ns(os->self) / 1000000u;
}

/* The order in which a keeper stores a shard: write, flush, rename, flush the folder. */
static bool store_file(struct sl_disk_work *w, unsigned number)
{
    const struct sl_os *os = w->os;
    SL_AUTO_FD file = { os, sl_disk_work_file(w, "next") };

    if (file.fd < 0 ||
        sl_os_pwrite_all(os, file.fd, sl_disk_pattern(w, number), FILE_BYTES, 0) != 0 ||
        os->fsync(os->self, file.fd) != 0)
        return false;
    sl_fd_clear(&file);
    return os->renameat(os->self, w->dir.fd, "next", w->dir.fd, name_of(number).text, true) == 0 &&
           os->fsync(os->self, w->dir.fd) == 0;
}

static bool is_whole(struct sl_disk_work *w, unsigned number)
{
    const struct sl_os *os = w->os;
    SL_AUTO_FD file = { os, os->open(os->self, w->dir.fd, name_of(number).text, O_RDONLY, 0, 0) };

    return file.fd >= 0 &&
           sl_os_pread_all(os, file.fd, w->buffer, FILE_BYTES + 1, 0) == FILE_BYTES &&
           memcmp(w->buffer, sl_disk_pattern(w, number), FILE_BYTES) == 0;
}

/* Sets *interrupted if a write failed after the user was asked to pull. */
static sl_rc write_files(struct sl_disk_work *w, bool *interrupted, struct sl_err *err)
{
    const struct sl_os *os = w->os;
    const uint64_t start = now_ms(os);
    struct sl_os_space space = { 0 };

    (void)os->space(os->self, w->dir.fd, &space);
    const uint64_t fit = space.free_bytes / 2 / (FILE_BYTES + space.cluster_bytes);
    const uint64_t files = fit < FILES_MAX ? fit : FILES_MAX;
    for (unsigned number = 1; number <= files && now_ms(os) - start < PULL_MS; number++) {
        SL_TRY(sl_go_on(w->sl, err));
        if (!store_file(w, number)) {
            *interrupted = number > FILES_AT_FIRST && errno != ENOSPC;
            break;
        }
        w->facts->flushed_files = number;
        if (number == FILES_AT_FIRST)
            w->test->instruct(w->test->who, SL_DISK_PULL_NOW);
        /* A fast stick must not fill up before the user's hand reaches it. */
        const uint64_t due = start + (uint64_t)number * PULL_MS / files, now = now_ms(os);
        if (number >= FILES_AT_FIRST && now < due)
            os->sleep_ms(os->self, (unsigned)(due - now));
    }
    return SL_OK;
}

static sl_rc look_for_folder(void *who, const char *root, struct sl_err *err)
{
    struct sl_disk_work *w = who;

    (void)err;
    if (w->dir.fd < 0)
        (void)sl_disk_work_open(w, root);
    return SL_OK;
}

/* Waits until some disk has the work folder, or until none has. Afterwards the folder is open if it
 * is there. It is closed meanwhile, so that the system can unmount the stick. */
static sl_rc wait_for_stick(struct sl_disk_work *w, bool present, unsigned ms, struct sl_err *err)
{
    const uint64_t start = now_ms(w->os);

    do {
        sl_disk_work_clear(w);
        w->os->sleep_ms(w->os->self, POLL_MS);
        SL_TRY(sl_plugged_folders(w->sl, look_for_folder, w, err));
        SL_TRY(sl_go_on(w->sl, err));
    } while ((w->dir.fd >= 0) != present && now_ms(w->os) - start < ms);
    return SL_OK;
}

sl_rc sl_disk_try_pull(struct sl_disk_work *w, struct sl_err *err)
{
    struct sl_disk_facts *f = w->facts;
    bool interrupted = false;

    f->results[SL_DISK_PULL] = SL_DISK_UNKNOWN;
    SL_TRY(write_files(w, &interrupted, err));
    if (interrupted) /* until the stick is gone, its files could be read from memory */
        SL_TRY(wait_for_stick(w, false, PULL_MS, err));
    if (w->dir.fd >= 0) {
        sl_tell(w->sl, SL_SAY_WARNING,
                _("the USB stick was not seen to be pulled out: leave it plugged in now"));
        return SL_OK;
    }
    w->test->instruct(w->test->who, SL_DISK_PLUG_IN);
    SL_TRY(wait_for_stick(w, true, RETURN_MS, err));
    if (w->dir.fd < 0) {
        sl_tell(w->sl, SL_SAY_WARNING,
                _("the USB stick was not found again: if it is plugged in and open, it has lost "
                  "the test files"));
        return SL_OK;
    }
    for (unsigned number = 1; number <= f->flushed_files; number++) {
        f->lost_files += is_whole(w, number) ? 0 : 1;
        SL_TRY(sl_disk_progress(w, "verify", (uint64_t)number * FILE_BYTES,
                                (uint64_t)f->flushed_files * FILE_BYTES, err));
    }
    f->results[SL_DISK_PULL] = f->lost_files == 0 ? SL_DISK_PASSED : SL_DISK_FAILED;
    return SL_OK;
}
