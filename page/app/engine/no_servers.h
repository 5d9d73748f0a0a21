/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Declares the function that a build must define if it links no_servers.c.
 */
#pragma once

#include "base/err.h"

/* Fails with `rc`, and says that this build cannot reach servers. */
sl_rc sl_no_servers_fail(sl_rc rc, struct sl_err *err);
