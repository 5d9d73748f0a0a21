/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Streaming encryption and decryption of age files of any length, with or without armor. The caller
 * pushes input as it arrives, and empties the buffer that output is appended to. This module does
 * no I/O. It serves the commands `encrypt` and `decrypt`; packs, whose header and payload are
 * stored separately, use crypto/age.h.
 *
 * A call appends at most its input plus SL_AGE_STREAM_SLACK bytes (50% more for a writer with
 * armor), so the buffer's limit follows from the size of the input pieces.
 */
#pragma once

#include "base/bytes.h"
#include "base/own.h"
#include "crypto/age.h"

#define SL_AGE_STREAM_SLACK (SL_AGE_HEADER_MAX + 2u * SL_AGE_ENCRYPTED_CHUNK_BYTES)

/* Callback that gives a reader its file key. `unwrap_key` is called once with the complete header,
 * and returns the same results as sl_age_header_unwrap_key() and sl_age_header_unwrap_scrypt(). It
 * may prompt the user. */
struct sl_age_key_provider {
    void *self;
    sl_rc (*unwrap_key)(void *self, struct sl_view header, struct sl_age_key *key,
                        struct sl_err *err);
};

/* A streaming decryptor. The caller owns *ret. */
struct sl_age_reader;
sl_rc sl_age_reader_new(const struct sl_age_key_provider *key_provider, struct sl_age_reader **ret,
                        struct sl_err *err);
/* Pushes the next bytes of the file. Authenticated plaintext is appended to *out even if the call
 * fails: all output up to the last valid chunk is authentic, and nothing after it is ever released.
 * A failure is permanent. Returns SL_E_BROKEN for damaged input, or the error that `unwrap_key`
 * returned. */
sl_rc sl_age_reader_push(struct sl_age_reader *r, struct sl_view in, struct sl_buf *out,
                         struct sl_err *err);
/* Signals the end of the file. Only SL_OK from this call shows that the file was complete. */
sl_rc sl_age_reader_finish(struct sl_age_reader *r, struct sl_buf *out, struct sl_err *err);
void sl_age_reader_free(struct sl_age_reader *r);
SL_OWNED(age_reader)

/* A streaming encryptor. It starts from an existing header and its file key `key`, which it does
 * not retain. */
struct sl_age_writer;
sl_rc sl_age_writer_new(struct sl_view header, const struct sl_age_key *key, bool armored,
                        struct sl_age_writer **ret, struct sl_err *err);
/* Pushes plaintext. Ciphertext is appended to *out as chunks fill. */
sl_rc sl_age_writer_push(struct sl_age_writer *w, struct sl_view in, struct sl_buf *out,
                         struct sl_err *err);
/* Encrypts the last chunk. Without this call, every reader rejects the file. */
sl_rc sl_age_writer_finish(struct sl_age_writer *w, struct sl_buf *out, struct sl_err *err);
void sl_age_writer_free(struct sl_age_writer *w);
SL_OWNED(age_writer)
