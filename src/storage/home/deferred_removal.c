/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps files open that are about to be removed, so that removing them does not wait for the disk.
 */
#include "home/deferred_removal.h"

#include <fcntl.h>

#include "durable/store.h"
#include "home/home.h"

struct folder_scan {
    struct sl_deferred_removal *deferred;
    const struct sl_os *os;
    int folder;
};

static sl_rc open_file_to_defer_removal(void *ctx, const struct sl_os_entry *entry, struct sl_err *)
{
    const struct folder_scan *scan = ctx;

    if (scan->deferred->count == SL_DEFERRED_REMOVAL_MAX)
        return SL_OK;
    int fd = scan->os->open(scan->os->self, scan->folder, entry->name, O_PATH | O_NOFOLLOW, 0, 0);
    if (fd >= 0)
        scan->deferred->fds[scan->deferred->count++] = (struct sl_fd){ scan->os, fd };
    return SL_OK;
}

void sl_deferred_removal_hold_files_open(struct sl_deferred_removal *deferred, struct sl_home *h,
                                         const struct sl_vault *v, const char *folder)
{
    SL_AUTO_FD dir = { sl_home_os(h), -1 };
    SL_AUTO_FREE(filestore) *store = NULL;

    if (sl_home_open_subfolder(h, v, folder, &dir.fd, NULL) != SL_OK ||
        sl_filestore_new(dir.os, dir.fd, &store, NULL) != SL_OK)
        return;
    struct folder_scan scan = { deferred, dir.os, dir.fd };
    dir.fd = -1; /* The filestore now owns the descriptor. */
    (void)sl_filestore_list(store, "", open_file_to_defer_removal, &scan, NULL);
}

void sl_deferred_removal_clear(struct sl_deferred_removal *deferred)
{
    while (deferred->count > 0)
        sl_fd_clear(&deferred->fds[--deferred->count]);
}
