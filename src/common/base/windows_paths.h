/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What Windows adds to the rules for a path that Safelight creates: names that it cannot store, and
 * folders that a cloud service uploads. The functions that take `os` do nothing on other systems.
 */
#pragma once

#include "base/err.h"
#include "base/os.h"

/* Returns whether Windows can store a file of this name, and Explorer can open it. */
bool sl_windows_is_valid_name(struct sl_view name);

/* Returns SL_E_USAGE ("windows-name") if a typed name cannot be used for a file or folder. */
sl_rc sl_windows_check_name(const struct sl_os *os, struct sl_view name, struct sl_err *err);
/* Does the same for each name in a path. */
sl_rc sl_windows_check_path(const struct sl_os *os, const char *path, struct sl_err *err);
/* For keys and unencrypted output: also returns SL_E_REFUSED ("cloud-folder") if the path is, or
 * would be, in a folder that is uploaded. */
sl_rc sl_windows_check_not_cloud_synced(const struct sl_os *os, const char *path,
                                        struct sl_err *err);
/* Makes that refusal, on any system. */
sl_rc sl_windows_fail_cloud_synced(const char *path, struct sl_err *err);
/* Returns whether the path is, or would be, on a drive that has no physical disk. */
bool sl_windows_has_no_disk(const struct sl_os *os, const char *path);

/* Copies the name of a roll or person, for use as the start of a file name. Bytes that Windows
 * refuses become %XX. Returns true if the name was changed. */
bool sl_windows_escape_name(const struct sl_os *os, const char *alias, char ret[SL_NAME_MAX + 1]);
