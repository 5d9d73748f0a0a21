/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Statements that the trustees can open, each alone (TELL-3): its key lies beside it, sealed to the
 * quorum. While a production is open such a text stands among its lockers, so that it is asked for,
 * answered and kept as these are. No home writes it down as one.
 */
#pragma once

#include "desk/vault.h"
#include "quorum/locker.h"

#define SL_TEXT_NAME 38u /* "text-", the 32 digits of an id and NUL */

struct sl_text_ids { /* of all trusted statements; sorted, each once */
    struct sl_id *at;
    size_t count, room;
};
/* The caller clears *ret, after a failure too. */
sl_rc sl_text_ids_read(struct sl_journal *j, struct sl_text_ids *ret, struct sl_err *err);
void sl_text_ids_clear(struct sl_text_ids *ids);

/* By which people ask for it: eight digits, or all where another statement has the same eight. */
void sl_texts_name(const struct sl_text_ids *all, const struct sl_id *id, char ret[SL_TEXT_NAME]);
void sl_texts_whole_name(const struct sl_id *id, char ret[SL_TEXT_NAME]);
/* Whether entry `index` is a trusted statement; *key is its sealed key then. */
bool sl_texts_is_statement(struct sl_journal *j, size_t index, struct sl_sealed_locker *key);
/* The sealed key of a text in the journal. SL_E_MISSING: it has none. */
sl_rc sl_texts_key(struct sl_journal *j, const struct sl_journal_entry *e,
                   struct sl_sealed_locker *ret, struct sl_err *err);
/* The same by its id; false: no text has that. */
bool sl_texts_find(struct sl_journal *j, const struct sl_id *id, struct sl_sealed_locker *ret);

/* Take up the text of that name; NULL: all that were opened in this home. SL_E_MISSING: there is
 * none of that name. SL_E_USAGE: it fits several (TELL-12). */
sl_rc sl_texts_take(struct sl_vault_open *o, struct sl_journal *j, const char *name,
                    struct sl_err *err);
