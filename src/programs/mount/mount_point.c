/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks the mount point for a production's footage. A killed mount leaves its folder reporting
 * "Transport endpoint is not connected", and is unmounted here.
 */
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>

#include "base/message.h"
#include "mount/internal.h"

static int open_folder(const struct sl_os *os, const char *dir)
{
    return os->open(os->self, SL_OS_CWD, dir, O_RDONLY | O_DIRECTORY, 0, 0);
}

/* Falls back to umount, because fusermount3 may not be installed, and root does not need it. */
static void unmount_stale_mount(const struct sl_os *os, const char *dir)
{
    const char *const as_user[] = { "fusermount3", "-u", "-q", "-z", "--", dir, NULL };
    const char *const as_root[] = { "umount", "-l", "--", dir, NULL };

    if (os->run(os->self, as_user, NULL) != 0)
        (void)os->run(os->self, as_root, NULL);
}

static sl_rc check_folder_is_empty(const struct sl_os *os, int fd, const char *dir,
                                   struct sl_err *err)
{
    struct sl_os_entry *entry = calloc(1, sizeof *entry);

    SL_TRY(sl_check_alloc(entry, err));
    ssize_t got = os->list(os->self, fd, entry, 1);
    free(entry);
    if (got < 0)
        return sl_fail_errno(err, _("cannot read folder %s"), sl_shell_quoted(dir).text);
    return got == 0 ? SL_OK
                    : sl_fail(err, SL_E_USAGE, _("folder %s is not empty: choose an empty folder"),
                              sl_shell_quoted(dir).text);
}

sl_rc sl_mount_prepare_dir(const struct sl_os *os, const char *dir, struct sl_err *err)
{
    SL_AUTO_FD f = { os, open_folder(os, dir) };
    struct stat dir_stat, parent_stat;

    if (f.fd < 0 && errno == ENOTCONN) {
        unmount_stale_mount(os, dir);
        f.fd = open_folder(os, dir);
    }
    if (f.fd < 0 && errno == ENOTCONN)
        return sl_fail(err, SL_E_REFUSED,
                       _("an interrupted mount is still at %s; unmount it with\n"
                         "  fusermount3 -u %s"),
                       sl_shell_quoted(dir).text, sl_shell_quoted(dir).text);
    if (f.fd < 0 && errno == ENOENT)
        return sl_fail(err, SL_E_USAGE,
                       _("folder %s does not exist; create it with\n"
                         "  mkdir %s"),
                       sl_shell_quoted(dir).text, sl_shell_quoted(dir).text);
    if (f.fd < 0 && errno == ENOTDIR)
        return sl_fail(err, SL_E_USAGE, _("%s is not a folder"), sl_shell_quoted(dir).text);
    if (f.fd < 0)
        return sl_fail_errno(err, _("cannot open folder %s"), sl_shell_quoted(dir).text);
    SL_AUTO_FD parent = { os, os->open(os->self, f.fd, "..", O_PATH | O_DIRECTORY, 0, 0) };
    if (parent.fd >= 0 && os->fstat(os->self, f.fd, &dir_stat) == 0 &&
        os->fstat(os->self, parent.fd, &parent_stat) == 0 && dir_stat.st_dev != parent_stat.st_dev)
        return sl_fail(err, SL_E_REFUSED,
                       _("something is already mounted at %s; unmount it with\n"
                         "  fusermount3 -u %s"),
                       sl_shell_quoted(dir).text, sl_shell_quoted(dir).text);
    return check_folder_is_empty(os, f.fd, dir, err);
}
