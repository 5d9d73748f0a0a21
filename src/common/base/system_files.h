/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Recognises the housekeeping files that macOS, Windows and Linux leave on any disk: folder view
 * settings, search indexes, an empty trash. Merely viewing a folder creates them, and they say
 * nothing about the user's files. Used by card/ and signing/.
 */
#pragma once

#include <stdbool.h>

/* Returns whether operating systems create a file of this name in any folder: .DS_Store, Thumbs.db,
 * ._clip.mov. */
bool sl_system_files_match_name(const char *name);

/* A system folder, which occurs only at the root of a disk. */
struct sl_system_folder {
    const char *name;
    /* can also hold user files: deleted ones, or those recovered after a fault */
    bool may_hold_user_files;
};
/* Returns the system folder with this name, or NULL if there is none. */
const struct sl_system_folder *sl_system_files_find_folder(const char *name);

/* Returns whether `path` is a system file or is inside a system folder. The path is relative to a
 * folder that may be the root of a disk. */
bool sl_system_files_match_path(const char *path);
