/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Converts between the paths that users type and see, and the POSIX paths inside the program. On
 * Linux they are the same. On Windows, "E:\x" is "/media/E/x" inside (windows/user_paths.c).
 */
#pragma once

/* Returns the internal form of a typed path, of NAME=PATH or of NAME=PATH,LABELS. The result is
 * `typed` itself, or remains valid until the process ends. */
const char *sl_path_from_user(const char *typed);

/* These rewrite in place: the user's form is never longer. */
void sl_path_for_user(char *path);
void sl_path_for_json(char *path);     /* the window's own commands keep the internal form */
void sl_paths_for_user(char *message); /* every absolute path in a message */
