/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A roll that came in parcels may never reach the keepers. It is therefore neither recorded as seen
 * nor cited, or it would later be missed there (AWAY-7).
 */
#pragma once

#include "journal/load.h"

/* Returns whether the session has a roll, and an entry that only received copies may have. */
bool sl_journal_is_roll_from_parcels(const struct sl_journal *j, size_t session);
