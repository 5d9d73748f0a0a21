/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * `safelight init --prepare-disk`: creates a keeper's folder before its production exists. The disk
 * can then be away while the key is made, which a laptop with few USB sockets needs.
 */
#pragma once

#include <safelight.h>

#define SL_PREPARE_DISK_NAME_TEXT 33u

/* Creates and tests a new, empty keeper's folder in `path`. `ret` gets the folder's name. */
sl_rc sl_prepare_disk(struct sl *sl, const char *path, char ret[SL_PREPARE_DISK_NAME_TEXT],
                      struct sl_err *err);
