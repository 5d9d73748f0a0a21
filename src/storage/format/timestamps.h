/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A timestamp page: 256 blinded hashes ("lines") and the proofs of when the page existed
 * (docs/format/timestamps.md). Each line represents an entry or a testimony, or is random padding.
 * The page reveals neither which lines are real nor how many.
 */
#pragma once

#include "base/bytes.h"
#include "crypto/derive.h"

#define SL_TIMESTAMP_LINES        256u
#define SL_TIMESTAMP_PROOFS_MAX   16u
#define SL_TIMESTAMP_PROOFS_BYTES 40960u /* total size of all proofs */
#define SL_TIMESTAMP_PAGE_BYTES                                                                    \
    ((size_t)SL_TIMESTAMP_LINES * (2 * SL_SHA256_BYTES + 1)) /* size of the page as signed */

enum sl_timestamp_proof_kind {
    SL_TIMESTAMP_RFC3161 = 1,
    SL_TIMESTAMP_ROOT = 2
}; /* proofs of other kinds are kept but ignored */

struct sl_timestamp_page {
    uint8_t lines[SL_TIMESTAMP_LINES][SL_SHA256_BYTES]; /* ascending, without duplicates */
    size_t proof_count;
    struct sl_timestamp_proof {
        uint16_t kind;
        struct sl_view bytes;
    } proofs[SL_TIMESTAMP_PROOFS_MAX];
};

/* Appends the journal body of a TIMESTAMP entry. Returns SL_E_USAGE if the lines or proofs do not
 * fit. */
sl_rc sl_timestamp_page_write(const struct sl_timestamp_page *page, struct sl_buf *out,
                              struct sl_err *err);
/* Parses such a body. The views in *ret point into `in`. */
sl_rc sl_timestamp_page_read(struct sl_view in, struct sl_timestamp_page *ret, struct sl_err *err);

/* Fills a page with `count` lines plus random ones, and sorts it (DATED-4). Returns SL_E_USAGE if
 * there are too many lines. */
sl_rc sl_timestamp_page_fill(const uint8_t (*lines)[SL_SHA256_BYTES], size_t count,
                             struct sl_timestamp_page *ret, struct sl_err *err);
bool sl_timestamp_page_has_line(const struct sl_timestamp_page *page,
                                const uint8_t line[SL_SHA256_BYTES]);
/* Writes the page as text. Timestamp authorities sign the SHA-256 of this text (DATED-1). */
void sl_timestamp_page_text(const struct sl_timestamp_page *page,
                            uint8_t ret[SL_TIMESTAMP_PAGE_BYTES]);

/* sl_timestamp_derive_salt() derives the salt of a line from the 32 bytes of an identity: the
 * journal key for an entry (DATED-2), or a locker's or person's key for the testimony in it
 * (DATED-3). sl_timestamp_hash_line() computes the line, over the entry's hash or over the body. */
void sl_timestamp_derive_salt(struct sl_view identity, const uint8_t entry[SL_SHA256_BYTES],
                              uint8_t ret[SL_SHA256_BYTES]);
void sl_timestamp_hash_line(const uint8_t salt[SL_SHA256_BYTES], struct sl_view data,
                            uint8_t ret[SL_SHA256_BYTES]);
