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

static void wait_for_removal(const struct sl_os *os, const char *device)
{
    for (unsigned ms = 0; ms < REMOVAL_MS && !is_missing(os, device); ms += POLL_MS)
        os->sleep_ms(os->self, POLL_MS);
}

static sl_rc fail_unplugged(struct sl_err *err)
{
    return sl_fail_as(
        err, SL_E_RETRY, SL_TAG("disk-gone"),
        _("the disk was unplugged while it was in use: check its cable, and plug it in again"));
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
    return fail_unplugged(err);
}

sl_rc sl_keeper_dir_explain_write_error(const struct dir_keeper *k, sl_rc rc, struct sl_err *err)
{
    if (rc == SL_E_SYSTEM && err != NULL && k->device[0] != '\0' &&
        sl_file_system_is_disk_error(err))
        wait_for_removal(k->os, k->device);
    return sl_file_system_explain_write_error(k->os, sl_filestore_dir_fd(k->store),
                                              sl_keeper_dir_explain_if_unplugged(k, rc, err), err);
}

/* A pulled disk stays mounted for a while, but has neither a node nor a name in /sys. */
sl_rc sl_keeper_dir_explain_open_error(const struct sl_os *os, const char *path, int root, sl_rc rc,
                                       struct sl_err *err)
{
    struct sl_os_space space = { 0 };
    char disk[SL_OS_DISK_TEXT] = "";

    if (rc != SL_E_SYSTEM || err == NULL || os->cannot_bypass_cache ||
        !sl_file_system_is_disk_error(err) || os->space(os->self, root, &space) != 0 ||
        space.in_browser)
        return rc;
    if (space.removable)
        wait_for_removal(os, space.device);
    (void)os->disk_names(os->self, root, disk);
    if (is_missing(os, path) ||
        (is_missing(os, space.device) && (space.removable || disk[0] == '\0')))
        return fail_unplugged(err);
    return sl_file_system_explain_write_error(os, root, rc, err);
}
