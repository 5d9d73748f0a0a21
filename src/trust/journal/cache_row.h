/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Rows of the journal cache (cache.h). They are little-endian and consecutive, and a zero byte
 * follows the last row of a chunk. Sizes are in bytes.
 *
 *   session   1, public key (32), length (2), session block (docs/format/session.md)
 *   heads     2, hash (32), length (2), list of heads (docs/format/stored-entry.md)
 *   entry     3, number of its session's row in this file (4), number of its heads row + 1,
 *             or 0 (4), entry number (8), hash of the previous entry (32), claimed time (8),
 *             kind (4), hash (32), hash of the body (32), location of the encrypted body:
 *             chunk (4), offset (4), length (4; 0: not cached); length of the journal
 *             body (4), the journal body with its salt
 */
#pragma once

#include "base/bytes.h"
#include "format/entry.h"
#include "journal/entry.h"

enum sl_cache_row_kind {
    SL_CACHE_ROW_END,
    SL_CACHE_ROW_SESSION,
    SL_CACHE_ROW_HEADS,
    SL_CACHE_ROW_ENTRY,
};

struct sl_cache_row {
    enum sl_cache_row_kind kind;
    /* the session key, the hash of the heads, or the hash of the entry */
    uint8_t key[SL_SHA256_BYTES];
    struct sl_view bytes; /* the session block, the list, or the journal body; borrowed */
    /* Entries only: */
    uint32_t session, heads;
    /* without production, session, and the hashes of heads and journal body */
    struct sl_entry_record record;
    struct sl_cache_range body;
};

sl_rc sl_cache_row_encode(const struct sl_cache_row *r, struct sl_buf *out, struct sl_err *err);
/* Reads the next row, or SL_CACHE_ROW_END. Returns SL_E_BROKEN if the row is malformed. */
sl_rc sl_cache_row_decode(struct sl_cur *c, struct sl_cache_row *ret, struct sl_err *err);
