/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The names of the housekeeping files and folders that operating systems leave on disks.
 */
#include "base/system_files.h"

#include <stddef.h>
#include <string.h>
#include <strings.h>

static const struct sl_system_folder FOLDERS[] = {
    { ".Spotlight-V100", false },
    { ".fseventsd", false },
    { "System Volume Information", false },
    { ".Trashes", true },
    { ".TemporaryItems", true },
    { ".DocumentRevisions-V100", true },
    { "$RECYCLE.BIN", true },
    { "lost+found", true },
};

static const char *const FILES[] = { ".DS_Store", ".apdisk", "Thumbs.db", "desktop.ini" };

bool sl_system_files_match_name(const char *name)
{
    bool matches = strncmp(name, "._", 2) == 0;

    for (size_t i = 0; i < sizeof FILES / sizeof *FILES && !matches; i++)
        matches = strcasecmp(name, FILES[i]) == 0;
    return matches;
}

const struct sl_system_folder *sl_system_files_find_folder(const char *name)
{
    for (size_t i = 0; i < sizeof FOLDERS / sizeof *FOLDERS; i++)
        if (strcasecmp(name, FOLDERS[i].name) == 0)
            return &FOLDERS[i];
    return NULL;
}

bool sl_system_files_match_path(const char *path)
{
    const char *last_slash = strrchr(path, '/');

    for (size_t i = 0; last_slash != NULL && i < sizeof FOLDERS / sizeof *FOLDERS; i++) {
        size_t len = strlen(FOLDERS[i].name);
        if (strncasecmp(path, FOLDERS[i].name, len) == 0 && path[len] == '/')
            return true;
    }
    return sl_system_files_match_name(last_slash != NULL ? last_slash + 1 : path);
}
