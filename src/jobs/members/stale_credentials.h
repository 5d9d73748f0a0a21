/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tracks who still has a keeper's old credentials. A changed password, key or token is not
 * distributed automatically, because neither the journal nor a kit may deliver it (DEED-15). The
 * administrator's home notes when it changed, and for whom.
 */
#pragma once

#include "production/production.h"

enum { SL_STALE_FOR_WRITERS = 1u, SL_STALE_FOR_READERS = 2u };

/* Sets *ret to those affected (writers, readers) when a keeper's credentials change from `before`
 * to `after`. Either may be NULL. */
sl_rc sl_stale_credentials_find_roles(const struct sl_secret *before, const struct sl_secret *after,
                                      unsigned *ret, struct sl_err *err);

/* Notes that a keeper's credentials have just changed for the groups in `affected_roles`. */
sl_rc sl_stale_credentials_note_change(struct sl *sl, const struct sl_production *prod,
                                       size_t keeper_index, unsigned affected_roles,
                                       struct sl_err *err);

/* Calls `each` for every home and kit that is not revoked and was added before this keeper's
 * credentials last changed for its role. Copies of this home are reported as one line, with the
 * administrator's role. The alias, key, role and date added are filled in. `each` may be NULL. */
sl_rc sl_stale_credentials_list_users(const struct sl_production *prod, const struct sl_journal *j,
                                      size_t keeper_index, sl_person_each *each, void *ctx,
                                      struct sl_err *err);
