/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Interns byte strings, so that repeated values are stored once. For example, thousands of sessions
 * have the same author and the same keeper slots.
 */
#pragma once

#include "base/bytes.h"
#include "crypto/digest.h"

struct sl_intern_table {               /* a zeroed struct is empty */
    struct sl_interned_string **slots; /* open addressing */
    size_t count, capacity;
    uint8_t key[SL_SIPHASH_KEY_BYTES]; /* hash key, because an attacker may choose the strings */
};

/* Interns `bytes`. *ret is NUL-terminated, unaligned, and valid until sl_intern_table_clear(). */
sl_rc sl_intern_string(struct sl_intern_table *table, struct sl_view bytes, const char **ret,
                       struct sl_err *err);
void sl_intern_table_clear(struct sl_intern_table *table);
