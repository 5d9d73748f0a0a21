/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Statements that the trustees can open, each alone (TELL-3): its key lies beside it, sealed to the
 * quorum. While a production is open such a text stands among its lockers, so that it is asked for,
 * answered and kept as these are. No home writes it down as one.
 */
#pragma once

#include "desk/vault.h"
#include "quorum/locker.h"

#define SL_TEXT_NAME 14u /* "text-1a2b3c4d" and NUL */

/* By which people ask for it. */
void sl_texts_name(const struct sl_id *id, char ret[SL_TEXT_NAME]);
/* The sealed key of a text in the journal. SL_E_MISSING: it has none. */
sl_rc sl_texts_key(struct sl_journal *j, const struct sl_journal_entry *e,
                   struct sl_sealed_locker *ret, struct sl_err *err);
/* The same by its id; false: no text has that. */
bool sl_texts_find(struct sl_journal *j, const struct sl_id *id, struct sl_sealed_locker *ret);

/* Take up the text of that name; NULL: all that were opened in this home. SL_E_MISSING: there is
 * none of that name. */
sl_rc sl_texts_take(struct sl_vault_open *o, struct sl_journal *j, const char *name,
                    struct sl_err *err);
