/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * An encrypted bundle (docs/format/bundle.md): a set of entries, cut into pieces that each become
 * the body of one entry. A kit holds and stores the pieces, but cannot read them.
 */
#pragma once

#include "format/stored_entry.h"

/* Bytes of content in one piece. A piece fits into an entry with any session block and heads. */
#define SL_BUNDLE_PIECE_BYTES (56u << 10)
#define SL_BUNDLE_CONTENT_MAX ((size_t)6 * SL_BUNDLE_PIECE_BYTES)
#define SL_BUNDLE_BYTES_MAX   (SL_BUNDLE_CONTENT_MAX + 4096u) /* size of all encrypted pieces */

struct sl_bundle_piece {
    uint8_t hash[SL_SHA256_BYTES]; /* for the entry's record; the first is the bundle's id */
    struct sl_view body;
};

/* Appends the encrypted pieces. Equal content gives equal hashes, so that a reader decrypts the
 * bundle of many rolls only once. */
sl_rc sl_bundle_encrypt(struct sl_view content, const struct sl_age_recipient *journal_key,
                        struct sl_buf *out, struct sl_err *err);
/* Takes the first piece from *rest. Returns false, and changes nothing, if there is no whole
 * piece. */
bool sl_bundle_next_piece(struct sl_view *rest, struct sl_bundle_piece *ret);

/* Decrypts an entry's body, and appends its piece to *content. Sets *complete if that was the last
 * piece. `salt` is set by the first piece, and compared for the others. */
sl_rc sl_bundle_decrypt_piece(struct sl_view body, const uint8_t hash[SL_SHA256_BYTES],
                              struct sl_age_identity *journal_key, uint8_t salt[SL_SALT_BYTES],
                              struct sl_buf *content, bool *complete, struct sl_err *err);
