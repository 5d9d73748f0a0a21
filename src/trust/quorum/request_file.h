/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A request to unlock, as it travels in a file or a message: encrypted to the journal key, together
 * with its LOCKER text (docs/format/quorum.md). `payload` is what sl_armor_text_extract() finds in
 * a REQUEST text. Earlier versions put the unencrypted request there, which is still read.
 */
#pragma once

#include "crypto/age.h"
#include "quorum/locker_text.h"

/* Appends the armoured text for the bytes of a signed request. `locker` may be NULL. */
sl_rc sl_request_file_write(const struct sl_age_recipient *journal_key, struct sl_view request,
                            const struct sl_locker_text *locker, struct sl_buf *out,
                            struct sl_err *err);

/* Gives the SHA-256 of the request, without a key. It is only a claim until the text is opened. */
sl_rc sl_request_file_read_hash(struct sl_view payload, uint8_t ret[SL_SHA256_BYTES],
                                struct sl_err *err);

/* Appends the request's bytes, which the caller must verify, to *request. If a LOCKER text was
 * encrypted with them, it is appended to *locker_text, armoured; `locker_text` may be NULL. Returns
 * SL_E_REFUSED for a request of another production, and SL_E_BROKEN for a damaged one. */
sl_rc sl_request_file_open(struct sl_age_identity *journal_key, struct sl_view payload,
                           struct sl_buf *request, struct sl_buf *locker_text, struct sl_err *err);
