/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * age v1 files (C2SP age.md, https://c2sp.org/age): the header, X25519 and scrypt recipients, and
 * the payload in 64 KiB chunks (STREAM). Everything that Safelight encrypts is an age file. A pack
 * is an age file split in two (header and nonce in the part's entry, payload in the shards), so
 * header and payload have separate APIs. This module does no I/O. Streaming is in
 * crypto/age_stream.h, armor in crypto/armor.h, and Bech32 in crypto/bech32.h.
 *
 * Stanzas of unknown type are ignored. A malformed stanza of any type gives SL_E_BROKEN. A file for
 * another recipient gives SL_E_REFUSED. An unknown version gives SL_E_BROKEN, and the message names
 * it.
 */
#pragma once

#include "base/bytes.h"
#include "base/own.h"
#include "crypto/secret.h"

#define SL_AGE_FILE_KEY_BYTES        16u
#define SL_AGE_NONCE_BYTES           16u
#define SL_AGE_CHUNK_BYTES           65536u /* plaintext of every chunk but the last */
#define SL_AGE_TAG_BYTES             16u
#define SL_AGE_ENCRYPTED_CHUNK_BYTES (SL_AGE_CHUNK_BYTES + SL_AGE_TAG_BYTES)
#define SL_AGE_HEADER_MAX            (1u << 20) /* largest header that is parsed, in bytes */
#define SL_AGE_STANZAS_MAX           4096u      /* recipients of one file */
#define SL_AGE_X25519_BYTES          32u
#define SL_AGE_RECIPIENT_TEXT        63u /* "age1..." with NUL */
#define SL_AGE_IDENTITY_TEXT         75u /* "AGE-SECRET-KEY-1..." with NUL */
#define SL_AGE_WORK_DEFAULT          18u /* scrypt log2(N) of a new file, as in age */
#define SL_AGE_WORK_MAX              22u /* decryption rejects more, as age does (4 GiB) */
#define SL_AGE_PASSPHRASE_MAX        4096u
#define SL_AGE_PLAIN_MAX             (UINT64_C(1) << 62) /* bytes in one file; prevents overflow */

struct sl_age_key { /* the 16-byte file key of one age file */
    struct sl_secret *bytes;
};

/* ---- recipients and identities ---- */

/* An X25519 recipient: a public key to encrypt to. Passed by value. */
struct sl_age_recipient {
    uint8_t point[SL_AGE_X25519_BYTES];
};

/* An X25519 identity. The caller frees it. */
struct sl_age_identity;
sl_rc sl_age_identity_new(struct sl_age_identity **ret, struct sl_err *err);
/* Parses exactly "AGE-SECRET-KEY-1..." in upper case; no NUL is needed. Returns SL_E_USAGE for
 * anything else. */
sl_rc sl_age_identity_parse(struct sl_view text, struct sl_age_identity **ret, struct sl_err *err);
/* Creates an identity from its 32 secret bytes. */
sl_rc sl_age_identity_from_bytes(struct sl_view scalar, struct sl_age_identity **ret,
                                 struct sl_err *err);
void sl_age_identity_free(struct sl_age_identity *identity);
SL_OWNED(age_identity)
void sl_age_identity_to_recipient(const struct sl_age_identity *identity,
                                  struct sl_age_recipient *ret);
/* Writes the identity's text, including the NUL, into a secret of SL_AGE_IDENTITY_TEXT bytes. */
sl_rc sl_age_identity_to_text(const struct sl_age_identity *identity, struct sl_secret **ret,
                              struct sl_err *err);
/* Copies the 32 secret bytes, from which the same person's other keys are derived. The caller frees
 * *ret. */
sl_rc sl_age_identity_copy_secret(const struct sl_age_identity *identity, struct sl_secret **ret,
                                  struct sl_err *err);

/* Convert between a recipient and its "age1..." text. SL_E_USAGE explains what is wrong with the
 * text. A secret key given by mistake is reported as such and is not echoed. */
sl_rc sl_age_recipient_parse(struct sl_view text, struct sl_age_recipient *ret, struct sl_err *err);
void sl_age_recipient_to_text(const struct sl_age_recipient *r, char ret[SL_AGE_RECIPIENT_TEXT]);

/* ---- headers ---- */

/* Generates a file key and appends to *header a header that wraps it for `count`
 * (1..SL_AGE_STANZAS_MAX) recipients, from "age-encryption.org/v1" to the newline after the MAC.
 * The caller frees key->bytes. On failure, *header may hold partial output and *key is
 * unchanged. */
sl_rc sl_age_header_create_with_new_key(const struct sl_age_recipient *recipients, size_t count,
                                        struct sl_buf *header, struct sl_age_key *key,
                                        struct sl_err *err);

/* Like sl_age_header_create_with_new_key(), with an existing file key. The new file's payload must
 * have its own nonce. */
sl_rc sl_age_header_create_with_key(const struct sl_age_recipient *recipients, size_t count,
                                    const struct sl_age_key *key, struct sl_buf *header,
                                    struct sl_err *err);

/* Like sl_age_header_create_with_new_key(), with a passphrase as the only recipient (scrypt,
 * log2(N) = `work_factor`, 1..SL_AGE_WORK_MAX). */
sl_rc sl_age_header_create_scrypt(struct sl_view passphrase, unsigned work_factor,
                                  struct sl_buf *header, struct sl_age_key *key,
                                  struct sl_err *err);

/* Sets *ret to the length of the header at the start of `in`. Returns SL_E_RETRY if `in` is a valid
 * prefix and more bytes are needed; at the end of a file this means truncation, and it never
 * happens once `in` holds SL_AGE_HEADER_MAX bytes. Returns SL_E_BROKEN if `in` cannot be the start
 * of a header. Validates the full grammar, including known stanzas, but not the keys or the MAC. */
sl_rc sl_age_header_length(struct sl_view in, size_t *ret, struct sl_err *err);

/* Reports whether a well-formed header needs a passphrase (it has a scrypt stanza). */
sl_rc sl_age_header_needs_passphrase(struct sl_view header, bool *ret, struct sl_err *err);

/* Returns the scrypt work factor of the file that starts with `in`, or 0 if no passphrase can
 * decrypt that file. */
unsigned sl_age_read_work_factor(struct sl_view in);

/* Counts the stanzas of a complete header, including those of unknown type. */
sl_rc sl_age_header_count_recipients(struct sl_view header, size_t *ret, struct sl_err *err);

/* Unwraps the file key of a complete header with any of `count` identities. Returns SL_E_REFUSED if
 * none matches, and SL_E_BROKEN if the header is malformed or its MAC is wrong. The caller frees
 * key->bytes. */
sl_rc sl_age_header_unwrap_key(struct sl_view header, struct sl_age_identity *const *identities,
                               size_t count, struct sl_age_key *key, struct sl_err *err);
/* Checks that a complete header belongs to this file key, regardless of its recipients. Returns
 * SL_E_REFUSED if it does not. */
sl_rc sl_age_header_check_key(struct sl_view header, const struct sl_age_key *key,
                              struct sl_err *err);
/* Unwraps the file key with a passphrase. Returns SL_E_REFUSED if the passphrase is wrong or the
 * file is encrypted to keys. A work factor above `max_work_factor` (at most SL_AGE_WORK_MAX) gives
 * SL_E_BROKEN before any memory is allocated; age's test kit treats it as a malformed header. A
 * work factor of w needs 2^w KiB of memory; if that is unavailable, returns SL_E_SYSTEM. */
sl_rc sl_age_header_unwrap_scrypt(struct sl_view header, struct sl_view passphrase,
                                  unsigned max_work_factor, struct sl_age_key *key,
                                  struct sl_err *err);

/* ---- payload ---- */

/* The payload key of a file, derived by HKDF from the file key and nonce. Each worker needs its
 * own, and can process chunks in any order. The caller frees it. */
struct sl_age_payload;
sl_rc sl_age_payload_new(const struct sl_age_key *key, const uint8_t nonce[SL_AGE_NONCE_BYTES],
                         struct sl_age_payload **ret, struct sl_err *err);
/* The same in two steps, so that the file key can be wiped early. `ret` must be guarded memory. */
#define SL_AGE_PAYLOAD_KEY_BYTES 32u
void sl_age_derive_payload_key(const struct sl_age_key *key,
                               const uint8_t nonce[SL_AGE_NONCE_BYTES],
                               uint8_t ret[SL_AGE_PAYLOAD_KEY_BYTES]);
sl_rc sl_age_payload_from_key(const uint8_t payload_key[SL_AGE_PAYLOAD_KEY_BYTES],
                              struct sl_age_payload **ret, struct sl_err *err);
void sl_age_payload_free(struct sl_age_payload *p);
SL_OWNED(age_payload)

/* Encrypts chunk `index` from `in` to `out`. `len` is SL_AGE_CHUNK_BYTES, or anything from 0 up to
 * that for the last chunk. `out` receives len + SL_AGE_TAG_BYTES bytes and may equal `in`. */
void sl_age_chunk_encrypt(struct sl_age_payload *p, uint64_t index, bool last, const uint8_t *in,
                          size_t len, uint8_t *out);
/* Decrypts one chunk; `in.len` includes the tag. Returns SL_E_BROKEN if the chunk was altered or
 * `last` does not match it. `out` receives in.len - SL_AGE_TAG_BYTES bytes, which are zeros on
 * failure. `out` may equal in.at, in which case a failure destroys the input. */
sl_rc sl_age_chunk_decrypt(struct sl_age_payload *p, uint64_t index, bool last, struct sl_view in,
                           uint8_t *out, struct sl_err *err);

/* Convert between the size of a plaintext (at most SL_AGE_PLAIN_MAX) and the size of its payload
 * without the nonce. sl_age_plaintext_size() returns false if no plaintext has a payload of that
 * length. */
uint64_t sl_age_payload_size(uint64_t plain);
bool sl_age_plaintext_size(uint64_t payload, uint64_t *ret);

/* ---- small files in memory ---- */

/* Encrypts `plain` to these recipients and appends the age file to *out. */
sl_rc sl_age_encrypt(const struct sl_age_recipient *recipients, size_t count, struct sl_view plain,
                     struct sl_buf *out, struct sl_err *err);
/* Decrypts a complete file in memory with any of `count` identities, and appends the plaintext to
 * *out (nothing on failure). The plaintext passes through guarded memory and is limited to
 * SL_SECRET_BYTES_MAX. For armored files, use crypto/age_stream.h. */
sl_rc sl_age_decrypt(struct sl_view file, struct sl_age_identity *const *identities, size_t count,
                     struct sl_buf *out, struct sl_err *err);
sl_rc sl_age_encrypt_with_passphrase(struct sl_view passphrase, unsigned work_factor,
                                     struct sl_view plain, struct sl_buf *out, struct sl_err *err);
/* Decrypts into guarded memory, because data under a passphrase is secret. Returns SL_E_BROKEN
 * unless the plaintext is 1..SL_SECRET_BYTES_MAX bytes. The caller owns *ret. */
sl_rc sl_age_decrypt_with_passphrase(struct sl_view file, struct sl_view passphrase,
                                     unsigned max_work_factor, struct sl_secret **ret,
                                     struct sl_err *err);
/* Like sl_age_decrypt_with_passphrase(), for a secret that is encrypted to keys. */
sl_rc sl_age_decrypt_to_secret(struct sl_view file, struct sl_age_identity *const *identities,
                               size_t count, struct sl_secret **ret, struct sl_err *err);
