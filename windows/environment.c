/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads and sets the environment variables of the Windows process, which its children inherit.
 */
#include "environment.h"

#include <stdlib.h>
#include <string.h>
#include <windows.h>

#include "base/user_paths.h"
#include "text.h"

#define VALUE_UNITS 32768 /* the longest value that Windows allows, in UTF-16 units */

static const char *const PATH_VARIABLES[] = {
    "HOME",   "ROOTS",         "SAFELIGHT_HOME",  "SAFELIGHT_PASSPHRASE_FILE",
    "TMPDIR", "XDG_DATA_HOME", "XDG_RUNTIME_DIR",
};

char *sl_windows_getenv(const char *name)
{
    wchar_t *wide_name = sl_windows_text_to_wide(name), wide[VALUE_UNITS];
    const DWORD units = GetEnvironmentVariableW(wide_name, wide, VALUE_UNITS);

    free(wide_name);
    if (units == 0 || units >= VALUE_UNITS)
        return NULL;
    char *value = sl_windows_text_intern(sl_windows_text_to_utf8(wide));
    for (size_t i = 0; i < sizeof PATH_VARIABLES / sizeof *PATH_VARIABLES; i++)
        if (strcmp(name, PATH_VARIABLES[i]) == 0)
            return (char *)sl_user_path_to_internal(value);
    return value;
}

int sl_windows_setenv(const char *name, const char *value, int replace)
{
    if (!replace && sl_windows_getenv(name) != NULL)
        return 0;
    wchar_t *wide_name = sl_windows_text_to_wide(name);
    wchar_t *wide = value != NULL ? sl_windows_text_to_wide(value) : NULL;
    const BOOL succeeded = SetEnvironmentVariableW(wide_name, wide);
    free(wide_name);
    free(wide);
    return succeeded ? 0 : -1;
}

int sl_windows_unsetenv(const char *name)
{
    return sl_windows_setenv(name, NULL, 1);
}
