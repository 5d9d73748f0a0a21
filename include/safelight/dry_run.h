/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Public API: a dry run of several calls. Include this file in addition to safelight.h.
 */
#ifndef SAFELIGHT_DRY_RUN_H
#define SAFELIGHT_DRY_RUN_H

#include <safelight.h>

/* While this is set, reading the journal sends nothing to a keeper, and erases no share. A job's
 * own `dry_run` implies it. This does not stop the work that a job without `dry_run` asks for. */
void sl_set_dry_run(struct sl *sl, bool dry_run);

#endif
