/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The rows of one book of the ledger, found by their tags. There are some for each object that
 * went through the spool, so they are tables (base/table.h, whose rule holds here too).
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
    struct sl_table slots; /* by tag: which row + 1; a power of two, at most half full */
};

struct rows sl_ledger_rows_new(struct sl_pager *pager);
void sl_ledger_rows_clear(struct rows *r); /* there are none then */
struct row sl_ledger_row_at(const struct rows *r, size_t index);
/* Unless it is there: a merging that was killed leaves rows twice. */
sl_rc sl_ledger_rows_add(struct rows *r, const struct row *row, struct sl_err *err);
/* That of the highest number; number 0: there is none. */
struct row sl_ledger_newest(const struct rows *r, const uint8_t tag[TAG_BYTES]);
