/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Names the cause of a folder keeper's error. The kernel gives the same error for a disk that was
 * pulled out and for one that is damaged, but the user must do different things.
 */
#include <errno.h>
#include <stdio.h>

#include "base/file_system.h"
#include "base/message.h"
#include "keeper/internal.h"

#define POLL_MS    50u
#define REMOVAL_MS 1000u /* A write fails shortly before the kernel removes the device. */

static bool is_missing(const struct sl_os *os, const char *device)
{
    struct stat st;

    return device[0] != '\0' && os->fstatat(os->self, SL_OS_CWD, device, &st) != 0 &&
           errno == ENOENT;
}

/* A container may have no node even for a connected disk. */
void sl_keeper_dir_note_device(struct dir_keeper *k, const struct sl_os_space *space)
{
    if (space->removable && !space->windows && !is_missing(k->os, space->device))
        (void)snprintf(k->device, sizeof k->device, "%s", space->device);
}

sl_rc sl_keeper_dir_explain_if_unplugged(const struct dir_keeper *k, sl_rc rc, struct sl_err *err)
{
    if ((rc != SL_E_SYSTEM && rc != SL_E_RETRY) || !is_missing(k->os, k->device))
        return rc;
    return sl_fail(
        err, SL_E_RETRY,
        _("the disk was unplugged while it was in use: check its cable, and plug it in again"));
}

sl_rc sl_keeper_dir_explain_write_error(const struct dir_keeper *k, sl_rc rc, struct sl_err *err)
{
    if (rc == SL_E_SYSTEM && err != NULL && k->device[0] != '\0' &&
        sl_file_system_is_disk_error(err))
        for (unsigned ms = 0; ms < REMOVAL_MS && !is_missing(k->os, k->device); ms += POLL_MS)
            k->os->sleep_ms(k->os->self, POLL_MS);
    return sl_file_system_explain_write_error(k->os, sl_filestore_dir_fd(k->store),
                                              sl_keeper_dir_explain_if_unplugged(k, rc, err), err);
}
