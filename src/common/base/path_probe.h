/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Asks whether a path exists, without taking an error for "no". A symlink is not followed.
 */
#pragma once

#include "base/err.h"
#include "base/os.h"

/* Returns true if `errnum`, from opening or examining a path, proves that nothing is there. That
 * includes a name that the file system cannot store (EINVAL on Windows and in a browser). */
bool sl_errno_means_absent(int errnum);

/* Sets *ret to all zeros if nothing is at `path`, so that S_ISREG() and S_ISDIR() are false. */
sl_rc sl_path_stat(const struct sl_os *os, int dir, const char *path, struct stat *ret,
                   struct sl_err *err);
sl_rc sl_path_exists(const struct sl_os *os, int dir, const char *path, bool *ret,
                     struct sl_err *err);
/* Returns false also if it cannot tell. Use it where the next step would report the error. */
bool sl_path_is_absent(const struct sl_os *os, int dir, const char *path);
