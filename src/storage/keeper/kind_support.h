/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks a keeper's address against the kinds of keeper that this system supports. kind_support.c
 * implements this for Linux and the app, and windows/unavailable.c for Windows.
 */
#pragma once

#include "base/err.h"

/* Fails with SL_E_REFUSED if this system cannot set up, add or move a keeper at `url`. */
sl_rc sl_keeper_check_kind_supported(const char *url, struct sl_err *err);
