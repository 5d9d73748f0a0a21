/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The one folder that the disk test writes to, its test data, and the recording of results.
 */
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "disktest/internal.h"
#include "rehearse/folder_tree.h"

#define SECTOR_BYTES 512u

void sl_disk_work_clear(struct sl_disk_work *w)
{
    sl_fd_clear(&w->dir);
    sl_fd_clear(&w->parent);
}

bool sl_disk_work_create(struct sl_disk_work *w)
{
    const struct sl_os *os = w->os;
    uint64_t id = 0;

    if (os->random(os->self, &id, sizeof id) != 0 ||
        os->random(os->self, w->pattern, SL_DISK_PIECE) != 0)
        return false;
    (void)snprintf(w->name, sizeof w->name, "disk-test-%016" PRIx64, id);
    if (os->mkdirat(os->self, w->parent.fd, w->name, 0700) != 0)
        return false;
    if (sl_tree_folder(os, w->parent.fd, w->name, &w->dir.fd, NULL) == SL_OK)
        return true;
    sl_disk_work_remove(w);
    return false;
}

bool sl_disk_work_open(struct sl_disk_work *w, const char *folder)
{
    if (sl_disk_open(w->os, folder, &w->parent, NULL) == SL_OK &&
        sl_tree_folder(w->os, w->parent.fd, w->name, &w->dir.fd, NULL) == SL_OK)
        return true;
    sl_disk_work_clear(w);
    return false;
}

void sl_disk_work_remove(struct sl_disk_work *w)
{
    sl_fd_clear(&w->dir);
    if (w->parent.fd < 0)
        w->facts->results[SL_DISK_REMOVE] = SL_DISK_UNKNOWN;
    else
        (void)sl_disk_record(w, SL_DISK_REMOVE,
                             sl_tree_wipe(w->os, w->parent.fd, w->name, false, NULL) == SL_OK &&
                                 w->os->fsync(w->os->self, w->parent.fd) == 0);
    if (w->facts->results[SL_DISK_REMOVE] != SL_DISK_PASSED)
        sl_tell(w->sl, SL_SAY_WARNING,
                _("the test folder '%s' may still be on '%s': you can delete it"), w->name,
                sl_show(w->folder).text);
}

int sl_disk_work_file(const struct sl_disk_work *w, const char *name)
{
    return w->os->open(w->os->self, w->dir.fd, name, O_RDWR | O_CREAT | O_EXCL, 0600, 0);
}

const uint8_t *sl_disk_pattern(struct sl_disk_work *w, uint64_t number)
{
    for (size_t at = 0; at < SL_DISK_PIECE; at += SECTOR_BYTES)
        memcpy(w->pattern + at, &number, sizeof number);
    return w->pattern;
}

bool sl_disk_record(struct sl_disk_work *w, enum sl_disk_check check, bool passed)
{
    w->facts->results[check] = passed ? SL_DISK_PASSED : SL_DISK_FAILED;
    w->facts->errors[check] = passed ? 0 : errno;
    errno = 0; /* the next check may fail although each of its calls succeeds */
    return passed;
}

sl_rc sl_disk_progress(const struct sl_disk_work *w, const char *task, uint64_t done, uint64_t all,
                       struct sl_err *err)
{
    const struct sl_progress now = {
        .task = task, .done_bytes = done, .all_bytes = all, .name = w->folder
    };

    sl_tell_progress(w->sl, &now);
    return sl_go_on(w->sl, err);
}
