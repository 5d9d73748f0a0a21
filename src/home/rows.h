/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Rows of one length that grow with a production, and never change once they are added. The first
 * stay in memory (sl_home_rows_held()); the others lie sealed in a file of the home that has no
 * name (scratch.h). Without a home, or from where it has no room, they stay in memory.
 *
 * Added by one thread; once the last is there, read by any number.
 */
#pragma once

#include "home/home.h"

struct sl_rows;

/* `home` may be NULL. It and `v` are needed while rows are added. The caller owns *ret. */
sl_rc sl_rows_new(struct sl_home *home, const struct sl_vault *v, size_t row_bytes,
                  struct sl_rows **ret, struct sl_err *err);
void sl_rows_free(struct sl_rows *r);
SL_OWNED(rows)

/* *number counts from 0. SL_E_SYSTEM: no memory. */
sl_rc sl_rows_add(struct sl_rows *r, const void *row, uint32_t *number, struct sl_err *err);
/* SL_E_SYSTEM: it cannot be read back, or is not what was written. */
sl_rc sl_rows_get(const struct sl_rows *r, uint32_t number, void *ret, struct sl_err *err);
size_t sl_rows_memory(const struct sl_rows *r); /* bytes that they take there */
