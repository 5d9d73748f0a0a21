/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Converts between the paths that users type and see, and the POSIX paths inside the program. On
 * Linux they are the same. On Windows, "E:\x" is "/media/E/x" inside (windows/user_paths.c).
 */
#pragma once

#include <stdbool.h>

#include "base/os.h"

/* True in safelight.exe. It selects advice and examples that fit the user's system. */
extern const bool sl_on_windows;

/* Resolves a relative path, which need not exist. Returns false if that fails or does not fit. */
bool sl_user_path_resolve(const struct sl_os *os, const char *path, char *ret, size_t capacity);
/* Returns the folder for the temporary files of a command that has no key folder. */
const char *sl_user_path_temp_folder(void);

/* Returns the internal form of a typed path, of NAME=PATH or of NAME=PATH,LABELS. The result is
 * `typed` itself, or remains valid until the process ends. */
const char *sl_user_path_to_internal(const char *typed);

/* These rewrite in place: the user's form is never longer. */
void sl_user_path_for_display(char *path);
void sl_user_path_for_json(char *path); /* the window's own commands keep the internal form */
void sl_user_paths_convert_message(char *message); /* every absolute path in a message */
