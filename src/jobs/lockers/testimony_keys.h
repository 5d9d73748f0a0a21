/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Statements: testimonies that the trustees can unlock one at a time (TELL-3). Each is stored with
 * its own key, encrypted to the quorum. While a production is open, such a testimony is added to
 * its list of lockers, so requests, answers and unlocked keys work the same way. It is never saved
 * as a locker in a home.
 */
#pragma once

#include "production/production.h"
#include "quorum/locker_key.h"

#define SL_TESTIMONY_KEY_NAME_SIZE 38u /* "text-", the 32 digits of an id and NUL */

struct sl_testimony_key_ids { /* ids of all statements; sorted, without duplicates */
    struct sl_id *at;
    size_t count, capacity;
};
/* Reads the ids from the journal. The caller clears *ret, even after a failure. */
sl_rc sl_testimony_key_ids_read(struct sl_journal *j, struct sl_testimony_key_ids *ret,
                                struct sl_err *err);
void sl_testimony_key_ids_clear(struct sl_testimony_key_ids *ids);

/* Writes the name by which users request a testimony. It has eight digits of the id, or all of them
 * if another testimony shares those eight. */
void sl_testimony_key_short_name(const struct sl_testimony_key_ids *ids, const struct sl_id *id,
                                 char ret[SL_TESTIMONY_KEY_NAME_SIZE]);
void sl_testimony_key_full_name(const struct sl_id *id, char ret[SL_TESTIMONY_KEY_NAME_SIZE]);
/* Returns whether the entry is a statement. If so, *key is its encrypted key. An undecided or
 * rejected statement counts too, because no single person may keep it from a quorum (ARREST-4). */
bool sl_testimony_key_read_if_statement(struct sl_journal *j, const struct sl_journal_entry *e,
                                        struct sl_locker_key *key);
/* Returns whether the entry is trusted, or the administrator has confirmed its author. */
bool sl_testimony_key_is_confirmed(const struct sl_journal_entry *e);
/* Reads the encrypted key of a testimony in the journal. Returns SL_E_MISSING if it has none. */
sl_rc sl_testimony_key_from_entry(struct sl_journal *j, const struct sl_journal_entry *e,
                                  struct sl_locker_key *ret, struct sl_err *err);
/* Does the same by id. Returns false if no testimony has that id. */
bool sl_testimony_key_find(struct sl_journal *j, const struct sl_id *id, struct sl_locker_key *ret);

/* Adds the named testimony to the vault's lockers or, if `name` is NULL, all testimonies unlocked
 * in this home. Returns SL_E_MISSING if none has that name, and SL_E_USAGE if several match
 * (TELL-12). */
sl_rc sl_testimony_keys_add_as_lockers(struct sl_production *prod, struct sl_journal *j,
                                       const char *name, struct sl_err *err);
