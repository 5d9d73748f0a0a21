/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Lets the screens ask whether keys and unencrypted files may go into a folder.
 */
#pragma once

#include <safelight.h>

/* Fails as a restore into `folder` would. It writes nothing. */
sl_rc sl_private_folder_check(const struct sl *sl, const char *folder, struct sl_err *err);
