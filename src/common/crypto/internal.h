/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Internals of the crypto module: the algorithms that are fetched once from OpenSSL, the parsed
 * form of an age header, and entry points that let tests run external vectors through the
 * production code.
 */
#pragma once

#include <openssl/types.h>

#include "base/bytes.h"
#include "base/own.h"
#include "crypto/aead.h"
#include "crypto/age.h"
#include "crypto/secret.h"
#include "crypto/sign.h"
#include "crypto/verification_code.h"

struct sl_secret { /* `at` is guarded memory */
    size_t len;
    uint8_t *at;
};

/* Cached algorithms. Fetching by name takes microseconds and locks; creating a context from these
 * does not. */
struct sl_crypto_parts {
    EVP_MD *sha256;
    EVP_CIPHER *chacha20_poly1305;
    EVP_MAC *hmac;
    EVP_KDF *hkdf;
};
/* Requires an earlier call of sl_crypto_start(). */
const struct sl_crypto_parts *sl_crypto_parts(void);

/* Aborts the process unless `done`. Use it for library calls that fail only if a few hundred bytes
 * cannot be allocated or the library is broken, where the caller could not recover. A killed run
 * can be resumed; a run with a wrong digest cannot. */
void sl_crypto_must(bool done);

/* Until the end of the block, the libraries allocate from locked memory, because they store a key
 * there (locked_allocator.c). */
#define SL_KEYING                                                                                  \
    __attribute__((cleanup(sl_keying_ends), unused)) const bool keying_ = sl_keying_began()
void sl_keying_begins(void);
void sl_keying_ends(const bool *began);
static inline bool sl_keying_began(void)
{
    sl_keying_begins();
    return true;
}
void sl_keying_for_gcrypt(void); /* call once, before libgcrypt is first used */
/* makes sl_secret_is_locked() false, so that the user is warned once */
void sl_secret_not_locked(void);

/* ---- raw signatures and X25519, without our framing (for test vectors) ---- */

void sl_sign_bytes(const struct sl_sign_key *key, struct sl_view message,
                   uint8_t ret[SL_SIGNATURE_BYTES]);
bool sl_sign_check_bytes(const uint8_t key[SL_SIGN_PUBLIC_BYTES], struct sl_view message,
                         const uint8_t signature[SL_SIGNATURE_BYTES]);
/* X25519 (RFC 7748). Returns false and zeroes `ret` if the shared secret is all zeros, which means
 * that the point has low order and the result is not secret. */
bool sl_x25519(uint8_t ret[SL_AGE_X25519_BYTES], const uint8_t scalar[SL_AGE_X25519_BYTES],
               const uint8_t point[SL_AGE_X25519_BYTES]);
/* Parameters of scrypt (RFC 7914). age uses r = 8, p = 1; test vectors use other values.
 * sl_scrypt() needs 128 * N * r bytes of memory, and returns SL_E_SYSTEM if they are
 * unavailable. */
struct sl_scrypt_cost {
    uint64_t n;
    uint32_t r, p;
};
sl_rc sl_scrypt(struct sl_view passphrase, struct sl_view salt, struct sl_scrypt_cost cost,
                uint8_t *ret, size_t count, struct sl_err *err);

/* ---- a parsed age header (age_parse.c) ---- */

#define SL_AGE_VERSION_LINE  "age-encryption.org/v1"
#define SL_AGE_LINE_COLUMNS  64u
#define SL_AGE_LINE_BYTES    48u
#define SL_AGE_MAC_BYTES     32u
#define SL_AGE_WRAPPED_BYTES (SL_AGE_FILE_KEY_BYTES + SL_AGE_TAG_BYTES)
#define SL_AGE_SALT_BYTES    16u
#define SL_AGE_STANZA_ARGS   3u /* arguments that are stored; further ones are only counted */

/* One recipient stanza; views point into the header. */
struct sl_age_stanza {
    struct sl_view args[SL_AGE_STANZA_ARGS];
    size_t arg_count;
    uint8_t body[SL_AGE_LINE_BYTES]; /* its first line, decoded; known stanza types have no more */
    size_t body_bytes;               /* length of the entire body */
};

struct sl_age_head {
    struct sl_view stanzas; /* the text between version line and MAC line */
    size_t stanza_count;
    struct sl_view covered; /* what the MAC covers: up to and including "---" */
    uint8_t mac[SL_AGE_MAC_BYTES];
    size_t bytes;
    bool scrypt; /* has a scrypt stanza, and therefore no other */
};

/* Parses the header at the start of `in` and ignores what follows. Returns SL_E_BROKEN for anything
 * that the specification forbids, and SL_E_RETRY if `in` is an incomplete header that is valid so
 * far. */
sl_rc sl_age_head_read(struct sl_view in, struct sl_age_head *ret, struct sl_err *err);
/* Parses the next stanza from `c`. */
sl_rc sl_age_stanza_read(struct sl_cur *c, struct sl_age_stanza *ret, struct sl_err *err);
/* Decodes exactly `count` bytes, at most SL_AGE_LINE_BYTES, from Base64. Returns false and leaves
 * *ret unchanged for any other input. */
bool sl_age_bytes_read(struct sl_view text, uint8_t *ret, size_t count);

/* ---- the two kinds of recipient ---- */

/* Check that a stanza of the given type is well formed. SL_E_BROKEN describes the defect. */
sl_rc sl_age_x25519_check(const struct sl_age_stanza *s, struct sl_err *err);
sl_rc sl_age_scrypt_check(const struct sl_age_stanza *s, struct sl_err *err);

/* Appends a stanza: its type `kind`, `given` in Base64, `more` (or ""), and `file_key` encrypted
 * with `a`. The key of `a` must not encrypt anything else. */
sl_rc sl_age_stanza_seal(struct sl_aead *a, const char *kind, struct sl_view given,
                         const char *more, struct sl_view file_key, struct sl_buf *out,
                         struct sl_err *err);
/* Decrypts the stanza's file key. Returns false unless it was encrypted with the key of `a`. */
bool sl_age_stanza_open(struct sl_aead *a, const struct sl_age_stanza *s,
                        uint8_t file_key[SL_AGE_FILE_KEY_BYTES]);

/* Append a stanza that wraps `file_key`. The caller provides `a`, and its key is replaced. */
sl_rc sl_age_x25519_wrap(struct sl_aead *a, const struct sl_age_recipient *to,
                         struct sl_view file_key, struct sl_buf *out, struct sl_err *err);
sl_rc sl_age_scrypt_wrap(struct sl_aead *a, struct sl_view passphrase, unsigned work,
                         struct sl_view file_key, struct sl_buf *out, struct sl_err *err);

/* Look up and remember a derived key (scrypt_cache.h). A failure only costs time. */
bool sl_scrypt_cache_find(struct sl_view passphrase, const uint8_t salt[SL_AGE_SALT_BYTES],
                          unsigned work, uint8_t ret[SL_AEAD_KEY_BYTES]);
void sl_scrypt_cache_add(struct sl_view passphrase, const uint8_t salt[SL_AGE_SALT_BYTES],
                         unsigned work, const uint8_t key[SL_AEAD_KEY_BYTES]);

/* Try to unwrap a stanza that passed its check. On SL_OK, *fits reports whether it matched, and if
 * so `file_key` is filled. A low-order share gives SL_E_BROKEN. */
sl_rc sl_age_x25519_unwrap(struct sl_aead *a, const struct sl_age_identity *with,
                           const struct sl_age_stanza *s, uint8_t file_key[SL_AGE_FILE_KEY_BYTES],
                           bool *fits, struct sl_err *err);
sl_rc sl_age_scrypt_unwrap(struct sl_aead *a, struct sl_view passphrase, unsigned work_max,
                           const struct sl_age_stanza *s, uint8_t file_key[SL_AGE_FILE_KEY_BYTES],
                           bool *fits, struct sl_err *err);

/* The 32 secret bytes of an identity, and its recipient. */
struct sl_age_identity {
    struct sl_secret *scalar;
    struct sl_age_recipient recipient;
};

/* ---- the BIP-39 word list (word_list.c, generated by tools/make_words.py) ---- */

#define SL_WORD_LETTERS 8u /* length of the longest word */
extern const char sl_word_list[SL_WORD_COUNT][SL_WORD_LETTERS + 1];
