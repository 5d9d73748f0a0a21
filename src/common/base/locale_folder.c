/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Loads a locale through /proc/self/fd, so that the locale's name is its folder's descriptor
 * number.
 */
#include "base/locale_folder.h"

#include <fcntl.h>
#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* LOCPATH is restored afterwards, because child processes would inherit it. */
static void load_locale(int category, const char *folder, const char *name)
{
    const char *old_path = getenv("LOCPATH");
    char *saved = old_path != NULL ? strdup(old_path) : NULL;

    if (old_path != NULL && saved == NULL)
        return;
    (void)setenv("LOCPATH", folder, 1);
    (void)setlocale(category, name);
    if (saved != NULL)
        (void)setenv("LOCPATH", saved, 1);
    else
        (void)unsetenv("LOCPATH");
    free(saved);
}

bool sl_locale_folder_load(const struct sl_os *os, int category, const char *path)
{
    SL_AUTO_FD folder = { os, os->open(os->self, SL_OS_CWD, path, O_PATH | O_DIRECTORY, 0, 0) };
    char name[16];

    if (folder.fd < 0)
        return false;
    (void)snprintf(name, sizeof name, "%d", folder.fd);
    load_locale(category, "/proc/self/fd", name);
    return true;
}
