/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Distinguishes a failure to read something from a result about it, such as "absent" or "damaged".
 */
#pragma once

#include <safelight/err.h>
#include <stdbool.h>

/* Lack of memory and cancellation count too: they also say nothing about the data. */
static inline bool sl_is_io_error(sl_rc rc)
{
    return rc == SL_E_SYSTEM || rc == SL_E_RETRY || rc == SL_E_CANCELLED;
}

/* For a caller that may skip absent or invalid data, but not unreadable data. */
static inline sl_rc sl_only_io_error(sl_rc rc)
{
    return sl_is_io_error(rc) ? rc : SL_OK;
}
