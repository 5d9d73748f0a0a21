/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The cut whose originals the editor is waiting for (docs/format/cut-request.md). A restore notes
 * its packs in the key folder, and each `receive` asks for those that have not come.
 */
#pragma once

#include <safelight.h>

#include "production/production.h"
#include "select/selection.h"

/* Replaces the awaited cut with the selected clips. It sets report->is_awaited, or warns. */
void sl_awaited_cut_set(struct sl *sl, const struct sl_production *prod,
                        const struct sl_selection *selection, struct sl_cut_report *report);
/* For a cut that needs nothing more. */
void sl_awaited_cut_forget(struct sl *sl, const struct sl_production *prod);

/* Returns whether the destination of `receive` can rebuild this pack. */
typedef bool sl_pack_is_here_fn(const void *ctx, size_t session, uint64_t pack);

/* Fills in the result's `cut`. If the key folder fails, it only warns: the codes must still go. */
struct sl_receive_run;
void sl_awaited_cut_report(struct sl_receive_run *run, sl_pack_is_here_fn *is_here,
                           const void *ctx);
