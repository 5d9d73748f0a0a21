/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * What a build that links no_servers.c must define.
 */
#pragma once

#include "base/err.h"

/* Fails with `rc`, and says that this build cannot reach servers. */
sl_rc sl_no_servers_fail(sl_rc rc, struct sl_err *err);
