/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A cloud drive such as Google Drive's G: has no physical disk. Nor has an encrypted container,
 * which is a good place for keys and footage, so such a drive gets only a warning.
 */
#include "context/private_path.h"

#include "base/disk_kind.h"
#include "base/windows_paths.h"
#include "context/context.h"

sl_rc sl_private_path_check(const struct sl *sl, const char *path, struct sl_err *err)
{
    SL_TRY(sl_windows_check_not_cloud_synced(sl_context_os(sl), path, err));
    if (sl_windows_has_no_disk(sl_context_os(sl), path)) {
        const struct sl_disk_warning why = sl_disk_kind_no_disk_warning();
        sl_warn(sl, SL_CAUSE(SL_MESSAGE_AS_ERROR(why.text)), "'%s': %s", sl_printable(path).text,
                why.text);
    }
    return SL_OK;
}
