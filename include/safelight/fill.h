/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Public API: the daily update of a disk that was away. Include this file in addition to
 * safelight.h.
 */
#ifndef SAFELIGHT_FILL_H
#define SAFELIGHT_FILL_H

#include <safelight.h>

/* Works like sl_keeper_fill_one(), but does not read shards that were verified before. */
sl_rc sl_keeper_fill_quick(struct sl *sl, const struct sl_home_at *at, const char *alias,
                           bool dry_run, struct sl_filled *ret, struct sl_err *err);

#endif
