/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The rows of one section of the ledger, indexed by tag. Every object that passes through the spool
 * adds some, so they are stored in paged tables (base/table.h). Call sl_pager_status() before
 * acting on a row.
 */
#pragma once

#include "crypto/hash_index.h"

#define TAG_BYTES 16u

struct ledger_row {
    uint8_t tag[TAG_BYTES];
    uint32_t number, time;
};

struct ledger_rows {
    struct sl_table all;
    struct sl_hash_index by_tag;
};

struct ledger_rows sl_ledger_rows_new(struct sl_pager *pager);
void sl_ledger_rows_clear(struct ledger_rows *r); /* removes all rows */
struct ledger_row sl_ledger_rows_get(const struct ledger_rows *r, size_t index);
/* Adds a row unless it already exists. An interrupted merge leaves duplicates. */
sl_rc sl_ledger_rows_add_if_new(struct ledger_rows *r, const struct ledger_row *row,
                                struct sl_err *err);
/* Returns the row with this tag and the highest number. Number 0 means that there is none. */
struct ledger_row sl_ledger_rows_find_newest(const struct ledger_rows *r,
                                             const uint8_t tag[TAG_BYTES]);
