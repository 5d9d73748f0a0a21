/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The Linux implementation of system.h.
 */
#include "web/system.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>

#include "base/message.h"
#include "context/context.h"

struct web_features web_system_features(void)
{
    return (struct web_features){ .mount = true, .remote_keepers = true };
}

static bool lies_in_memory(const struct sl_os *os, const char *folder)
{
    SL_AUTO_FD f = { os, os->open(os->self, SL_OS_CWD, folder, O_RDONLY | O_DIRECTORY, 0, 0) };
    struct sl_os_space space = { 0 };

    return f.fd >= 0 && os->space(os->self, f.fd, &space) == 0 && space.in_memory;
}

sl_rc web_place_open(const struct sl_os *os, const char *runtime, struct web_place *ret,
                     struct sl_err *err)
{
    const char *above = runtime != NULL ? runtime : "/dev/shm";
    struct web_place p = { .dir = { os, -1 } };
    struct stat st;

    int len = snprintf(p.path, sizeof p.path, "%s/safelight-%u", above, geteuid());
    if (len < 0 || (size_t)len >= sizeof p.path || !lies_in_memory(os, above))
        return sl_fail(err, SL_E_REFUSED,
                       _("'%s' is not an in-memory folder, so the browser could leave decrypted "
                         "footage on a disk\n"
                         "  log in at the desktop, or set XDG_RUNTIME_DIR to an in-memory folder"),
                       sl_show(above).text);
    if (os->mkdirat(os->self, SL_OS_CWD, p.path, 0700) != 0 && errno != EEXIST)
        return sl_fail_errno(err, _("cannot write to the folder '%s'"), sl_show(above).text);
    p.dir.fd = os->open(os->self, SL_OS_CWD, p.path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW, 0, 0);
    if (p.dir.fd < 0 || os->fstat(os->self, p.dir.fd, &st) != 0 || st.st_uid != geteuid() ||
        (st.st_mode & 077) != 0) {
        sl_web_place_clear(&p);
        return sl_fail(err, SL_E_REFUSED,
                       _("the folder '%s' is not private to your account\n"
                         "  remove it, or restart this machine"),
                       sl_show(p.path).text);
    }
    *ret = p;
    return SL_OK;
}

sl_rc web_system_prepare(const struct sl_os *, struct sl_err *)
{
    return SL_OK;
}

void web_system_drive(const char *, char ret[WEB_DRIVE_TEXT])
{
    ret[0] = '\0';
}
