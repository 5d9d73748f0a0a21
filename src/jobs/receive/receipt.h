/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The receipt: the part of the catalogue that the destination keeps for the next run. With it,
 * received parcels may be deleted, and unchanged files are not read again. It never shows that a
 * file exists, and a restore does not need it.
 *
 *   bytes    field
 *   8 + 4    magic, "SLRECPT" and a newline; version, 1
 *   4        number of objects
 *   42 each  keeper (16), kind (1), name (16), stamp (8), unusable (1)
 *   ...      parcels: series (4); number, first, count, since and twin (4 each); label damaged (1);
 *            was complete (1); number of objects (4), and the index of each (4)
 *   32       HMAC-SHA-256 of all that, under the production id
 */
#pragma once

#include "format/entry.h"
#include "receive/catalogue.h"

#define SL_RECEIPT_BYTES_MAX (1u << 30)
#define SL_RECEIPT_PATH_TEXT 32u

/* Each production has its own receipt, under a name that does not reveal the production id. */
void sl_receipt_path(const uint8_t production[SL_PRODUCTION_BYTES], char ret[SL_RECEIPT_PATH_TEXT]);
/* Fills the empty buffer `out`. The parcels must be sorted. */
sl_rc sl_receipt_encode(const struct sl_catalogue *c, const uint8_t production[SL_PRODUCTION_BYTES],
                        struct sl_buf *out, struct sl_err *err);
/* Fills an empty catalogue, in which every object is absent. Clear it after a failure. */
sl_rc sl_receipt_decode(struct sl_view in, const uint8_t production[SL_PRODUCTION_BYTES],
                        struct sl_catalogue *ret, struct sl_err *err);
