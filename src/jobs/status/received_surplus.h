/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds out whether the copy from parcels has anything that the keepers need. If not, the advice to
 * fill them from it would lead nowhere.
 */
#pragma once

#include "production/production.h"

/* Returns whether the connected received copies have an entry that no answering keeper has, or
 * complete a pack that those keepers cannot rebuild. In doubt, it returns true. */
bool sl_received_has_surplus(struct sl *sl, const struct sl_production *prod,
                             const struct sl_journal *j);

/* For a command that calls data lost: warns if the keepers should be filled first. */
void sl_received_warn_of_surplus(struct sl *sl, const struct sl_production *prod,
                                 const struct sl_journal *j);

/* For a film that is whole at the keepers: warns if the received copies have more entries. It looks
 * at no shard (AWAY-7). */
void sl_received_advise_fill(struct sl *sl, const struct sl_production *prod,
                             const struct sl_journal *j);
