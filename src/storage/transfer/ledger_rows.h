/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The rows of one book of the ledger, indexed by tag. Every object that passes through the spool
 * adds some, so they are stored in tables (base/table.h, whose rule also applies here).
 */
#pragma once

#include "base/table.h"

#define TAG_BYTES 16u

struct row {
    uint8_t tag[TAG_BYTES];
    uint32_t number, time;
};

struct rows {
    struct sl_table all;
    struct sl_table slots; /* hash index by tag: row + 1; a power of two, at most half full */
};

struct rows sl_ledger_rows_new(struct sl_pager *pager);
void sl_ledger_rows_clear(struct rows *r); /* removes all rows */
struct row sl_ledger_row_at(const struct rows *r, size_t index);
/* Adds a row unless it already exists. An interrupted merge leaves duplicates. */
sl_rc sl_ledger_rows_add(struct rows *r, const struct row *row, struct sl_err *err);
/* Returns the row with this tag and the highest number. Number 0 means that there is none. */
struct row sl_ledger_newest(const struct rows *r, const uint8_t tag[TAG_BYTES]);
