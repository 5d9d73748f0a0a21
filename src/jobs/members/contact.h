/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Reads a contact file for a command that both shows it and encrypts to it.
 */
#pragma once

#include <safelight.h>

#include "user_files/files.h"

/* Works like sl_contact_read_file(), and also stores the keys in *contact. See identity.c. */
sl_rc sl_contact_read(struct sl *sl, const char *path, struct sl_contact_info *contact,
                      struct sl_contact_shown *ret, struct sl_err *err);
