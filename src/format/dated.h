/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A page of 256 blinded lines, and who says when it was there (docs/format/dated.md). Each line
 * stands for an entry, for a text, or for nothing; who sees the page learns neither which nor how
 * many.
 */
#pragma once

#include "base/bytes.h"
#include "crypto/derive.h"

#define SL_DATED_LINES        256u
#define SL_DATED_PROOFS_MAX   16u
#define SL_DATED_PROOFS_BYTES 40960u /* of all of them */
#define SL_DATED_PAGE_BYTES                                                                        \
    ((size_t)SL_DATED_LINES * (2 * SL_SHA256_BYTES + 1)) /* as it is signed */

enum sl_dated_kind {
    SL_DATED_RFC3161 = 1,
    SL_DATED_ROOT = 2
}; /* others are kept and passed over */

struct sl_dated {
    uint8_t lines[SL_DATED_LINES][SL_SHA256_BYTES]; /* rising, none twice */
    size_t count;
    struct sl_dated_proof {
        uint16_t kind;
        struct sl_view bytes;
    } proofs[SL_DATED_PROOFS_MAX];
};

/* The care body of a DATED entry. SL_E_USAGE: lines or proofs do not fit. */
sl_rc sl_dated_write(const struct sl_dated *d, struct sl_buf *out, struct sl_err *err);
/* Views of *ret point into `in`. */
sl_rc sl_dated_read(struct sl_view in, struct sl_dated *ret, struct sl_err *err);

/* Sort `count` lines among others that are drawn (DATED-4). SL_E_USAGE: too many. */
sl_rc sl_dated_fill(const uint8_t (*lines)[SL_SHA256_BYTES], size_t count, struct sl_dated *ret,
                    struct sl_err *err);
bool sl_dated_has(const struct sl_dated *d, const uint8_t line[SL_SHA256_BYTES]);
/* What authorities sign the SHA-256 of (DATED-1). */
void sl_dated_page(const struct sl_dated *d, uint8_t ret[SL_DATED_PAGE_BYTES]);

/* The salt of an entry's line, made with an identity's 32 bytes: care's for the entry (DATED-2), a
 * locker's or a person's for the text in it (DATED-3). And a line: over the entry's hash, or over
 * the body. */
void sl_dated_salt(struct sl_view identity, const uint8_t entry[SL_SHA256_BYTES],
                   uint8_t ret[SL_SHA256_BYTES]);
void sl_dated_line(const uint8_t salt[SL_SHA256_BYTES], struct sl_view of,
                   uint8_t ret[SL_SHA256_BYTES]);
