/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Distinguishes a path that is absent from one that cannot be examined.
 */
#include "base/path_probe.h"

#include <errno.h>

#include "base/message.h"

bool sl_errno_means_absent(int errnum)
{
    return errnum == ENOENT || errnum == ENOTDIR || errnum == ENAMETOOLONG || errnum == EINVAL;
}

sl_rc sl_path_stat(const struct sl_os *os, int dir, const char *path, struct stat *ret,
                   struct sl_err *err)
{
    char shown[sizeof err->text];

    if (os->fstatat(os->self, dir, path, ret) == 0)
        return SL_OK;
    if (!sl_errno_means_absent(errno))
        return sl_fail_errno(err, _("cannot read '%s'"),
                             sl_message_escape(sl_view_of(path), shown, sizeof shown));
    *ret = (struct stat){ 0 };
    return SL_OK;
}

sl_rc sl_path_exists(const struct sl_os *os, int dir, const char *path, bool *ret,
                     struct sl_err *err)
{
    struct stat st;

    SL_TRY(sl_path_stat(os, dir, path, &st, err));
    *ret = st.st_mode != 0;
    return SL_OK;
}

bool sl_path_is_absent(const struct sl_os *os, int dir, const char *path)
{
    struct stat st;

    return os->fstatat(os->self, dir, path, &st) != 0 && sl_errno_means_absent(errno);
}
