/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Warns about names that are used for more than one key, before the user makes a decision based on
 * a name.
 */
#pragma once

#include "context/library_state.h"
#include "journal/duplicate_names.h"

/* Prints the warning in capitals, with the date on which each key was added. */
void sl_duplicate_names_warn(struct sl *sl, const struct sl_journal *j);
/* Finds the one key that matches `name`, as in sl_journal_find_authors_by_name(). Returns
 * SL_E_MISSING if there is none. Returns SL_E_USAGE if there are several, and lists each with its
 * date. */
sl_rc sl_duplicate_names_find_unique_key(const struct sl_journal *j, const char *name,
                                         enum sl_role role, uint8_t key[SL_SIGN_PUBLIC_BYTES],
                                         struct sl_err *err);
/* Returns SL_E_USAGE with a message that lists these keys, which all have the same name. */
sl_rc sl_duplicate_names_fail(const char *name, const struct sl_journal_author *all, size_t count,
                              struct sl_err *err);
/* Counts the keys that share a name with another key. */
sl_rc sl_duplicate_names_count(const struct sl_journal *j, unsigned *ret, struct sl_err *err);
/* For a name that no trusted entry gives: returns SL_E_MISSING, with advice, if `confirm` asks
 * about it. */
sl_rc sl_duplicate_names_fail_if_unconfirmed(const struct sl_journal *j, const char *name,
                                             struct sl_err *err);
