/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Copies the user's own card for the rehearsal. The card itself is opened read-only, its access
 * times do not change, and the simulated raids never touch it.
 */
#pragma once

#include "rehearse/snapshot.h"

struct sl_card;

/* Copy everything that an offload would take from `card` into the empty folder `dir`: files,
 * folders, modes and times. Links and special files are only counted, in ret->left_out.
 * `on_progress` may be NULL. */
sl_rc sl_card_copy(const struct sl_os *os, struct sl_card *card, int dir,
                   sl_snapshot_progress_fn *on_progress, void *ctx, struct sl_snapshot_totals *ret,
                   struct sl_err *err);
