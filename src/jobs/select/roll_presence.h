/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Compares how much of two rolls is here. A later roll's entries may come before its data, and it
 * must not then take the place of an earlier roll (PART-30).
 */
#pragma once

#include "journal/load.h"

/* Ranks each roll as absent, partly here or all here, and returns whether `earlier` ranks higher.
 * It reads no shard, and a keeper that fails counts as empty. */
bool sl_roll_presence_exceeds(const struct sl_journal *j, const struct sl_roll *earlier,
                              const struct sl_roll *later);
