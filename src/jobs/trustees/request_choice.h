/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Chooses one unlock request in a file that may contain several.
 */
#pragma once

#include "user_files/files.h"

#define SL_REQUEST_ID_MIN 6u

/* Sets *ret to the index of the request whose id begins with `prefix`. If `prefix` is NULL, it is
 * the first request, and the others are reported: each approval is a decision of its own. */
sl_rc sl_request_choose_in_file(struct sl *sl, const char *prefix, struct sl_view file, size_t *ret,
                                struct sl_err *err);
