/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A member's source of parcels (source.h). The journal key reveals every roll's packs and verifies
 * their shards, whoever offloaded them and whenever. No locker needs to be unlocked.
 */
#pragma once

#include "packing/source.h"

/* Opens the source. It borrows `journal`, or loads its own if that is NULL. The caller owns
 * *ret. */
sl_rc sl_source_open_journal(struct sl *sl, struct sl_production *prod, struct sl_journal *journal,
                             struct sl_source **ret, struct sl_err *err);
/* Returns the source's journal, or NULL if it uses packing lists. */
struct sl_journal *sl_source_get_journal(const struct sl_source *s);
/* Returns the journal's index of one of the source's rolls. The source must have a journal. */
size_t sl_source_get_journal_index(const struct sl_source *s, size_t roll);
