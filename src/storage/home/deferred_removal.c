/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Keeps files open that are about to be removed, so that removing them does not wait for the disk.
 */
#include "home/deferred_removal.h"

#include <fcntl.h>

#include "durable/store.h"
#include "home/home.h"

struct holding {
    struct sl_held_files *held;
    const struct sl_os *os;
    int folder;
};

static sl_rc hold(void *who, const struct sl_os_entry *entry, struct sl_err *err)
{
    const struct holding *h = who;

    (void)err;
    if (h->held->count == SL_HELD_FILES_MAX)
        return SL_OK;
    int fd = h->os->open(h->os->self, h->folder, entry->name, O_PATH | O_NOFOLLOW, 0, 0);
    if (fd >= 0)
        h->held->at[h->held->count++] = (struct sl_fd){ h->os, fd };
    return SL_OK;
}

void sl_held_files_add(struct sl_held_files *held, struct sl_home *h, const struct sl_vault *v,
                       const char *folder)
{
    SL_AUTO_FD dir = { sl_home_os(h), -1 };
    SL_AUTO_FREE(shelf) *shelf = NULL;

    if (sl_home_find(h, v, folder, &dir.fd, NULL) != SL_OK ||
        sl_shelf_new(dir.os, dir.fd, &shelf, NULL) != SL_OK)
        return;
    struct holding holding = { held, dir.os, dir.fd };
    dir.fd = -1; /* the shelf's now */
    (void)sl_shelf_list(shelf, "", hold, &holding, NULL);
}

void sl_held_files_clear(struct sl_held_files *held)
{
    while (held->count > 0)
        sl_fd_clear(&held->at[--held->count]);
}
