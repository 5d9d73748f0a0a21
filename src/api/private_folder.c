/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Applies the rule of user_files/private_path.h to a folder that exists.
 */
#include "api/private_folder.h"

#include <fcntl.h>

#include "base/message.h"
#include "context/context.h"
#include "user_files/private_path.h"

sl_rc sl_private_folder_check(const struct sl *sl, const char *folder, struct sl_err *err)
{
    const struct sl_os *os = sl_context_os(sl);
    SL_AUTO_FD dir = { os, os->open(os->self, SL_OS_CWD, folder, O_PATH | O_DIRECTORY, 0, 0) };

    if (dir.fd < 0)
        return sl_fail_errno(err, _("cannot open folder '%s'"), sl_printable(folder).text);
    return sl_private_path_check(sl, folder, err);
}
