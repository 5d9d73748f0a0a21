/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Formats text for people, with paths as their system writes them.
 */
#pragma once

#include <stdarg.h>

#include "base/err.h"

/* Like vasprintf(). The format "%s" alone passes its text unchanged: use it for whatever a user
 * wrote, such as a reason or a testimony. */
int sl_cli_vasprintf_converting_paths(char **ret, const char *fmt, va_list ap) SL_PRINTF(2, 0);
