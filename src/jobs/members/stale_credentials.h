/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Tracks who still has a keeper's old credentials. A changed password, key or token is not
 * distributed automatically, because neither the journal nor a kit may deliver it (DEED-15). The
 * administrator's home notes when it changed, and for whom.
 */
#pragma once

#include "context/production.h"

enum { SL_WORDS_OF_WRITERS = 1u, SL_WORDS_OF_READERS = 2u };

/* Sets *ret to those affected (writers, readers) when a keeper's credentials change from `was` to
 * `is`. Either may be NULL. */
sl_rc sl_words_concern(const struct sl_secret *was, const struct sl_secret *is, unsigned *ret,
                       struct sl_err *err);

/* Notes that the credentials of keeper `place` have just changed for the groups in `whose`. */
sl_rc sl_words_changed(struct sl *sl, const struct sl_vault_open *o, size_t place, unsigned whose,
                       struct sl_err *err);

/* Calls `each` for every home and kit that is not revoked and was added before the credentials of
 * keeper `place` last changed for its role. Copies of this home are reported as one line, with the
 * administrator's role. The alias, key, role and date added are filled in. `each` may be NULL. */
sl_rc sl_words_due(const struct sl_vault_open *o, const struct sl_journal *j, size_t place,
                   sl_person_each *each, void *who, struct sl_err *err);
