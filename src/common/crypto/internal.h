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
struct sl_crypto_algorithms {
    EVP_MD *sha256;
    EVP_CIPHER *chacha20_poly1305;
    EVP_MAC *hmac;
    EVP_KDF *hkdf;
};
/* Requires an earlier call of sl_crypto_init(). */
const struct sl_crypto_algorithms *sl_crypto_get_algorithms(void);

/* Aborts the process unless `ok`. Use it for library calls that fail only if a few hundred bytes
 * cannot be allocated or the library is broken, where the caller could not recover. A killed run
 * can be resumed; a run with a wrong digest cannot. */
void sl_crypto_abort_unless(bool ok);

/* Until the end of the block, the libraries allocate from locked memory, because they store a key
 * there (locked_allocator.c). */
#define SL_LOCKED_ALLOC_SCOPE                                                                      \
    __attribute__((cleanup(sl_crypto_locked_alloc_end), unused)) const bool keying_ =              \
        sl_crypto_locked_alloc_guard()
void sl_crypto_locked_alloc_begin(void);
void sl_crypto_locked_alloc_end(const bool *guard);
static inline bool sl_crypto_locked_alloc_guard(void)
{
    sl_crypto_locked_alloc_begin();
    return true;
}
void sl_crypto_install_allocators(void); /* call once, before libgcrypt is first used */
/* Makes sl_secret_memory_is_locked() return false, so that the user is warned once. */
void sl_secret_record_mlock_failure(void);

/* ---- raw signatures and X25519, without our framing (for test vectors) ---- */

void sl_sign_raw(const struct sl_sign_key *key, struct sl_view message,
                 uint8_t ret[SL_SIGNATURE_BYTES]);
bool sl_sign_verify_raw(const uint8_t key[SL_SIGN_PUBLIC_BYTES], struct sl_view message,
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

struct sl_age_header {
    struct sl_view stanzas; /* the text between version line and MAC line */
    size_t stanza_count;
    struct sl_view mac_input; /* what the MAC covers: up to and including "---" */
    uint8_t mac[SL_AGE_MAC_BYTES];
    size_t bytes;
    bool has_scrypt; /* has a scrypt stanza, and therefore no other */
};

/* Parses the header at the start of `in` and ignores what follows. Returns SL_E_BROKEN for anything
 * that the specification forbids, and SL_E_RETRY if `in` is an incomplete header that is valid so
 * far. */
sl_rc sl_age_header_parse(struct sl_view in, struct sl_age_header *ret, struct sl_err *err);
/* Parses the next stanza from `c`. */
sl_rc sl_age_stanza_parse(struct sl_cur *c, struct sl_age_stanza *ret, struct sl_err *err);
/* Decodes exactly `count` bytes, at most SL_AGE_LINE_BYTES, from Base64. Returns false and leaves
 * *ret unchanged for any other input. */
bool sl_age_decode_base64(struct sl_view text, uint8_t *ret, size_t count);

/* ---- the two kinds of recipient ---- */

/* Check that a stanza of the given type is well formed. SL_E_BROKEN describes the defect. */
sl_rc sl_age_x25519_check_stanza(const struct sl_age_stanza *stanza, struct sl_err *err);
sl_rc sl_age_scrypt_check_stanza(const struct sl_age_stanza *stanza, struct sl_err *err);

/* Appends a stanza: its `type`, `arg` in Base64, `extra_args` (or ""), and `file_key` encrypted
 * with `aead`. The key of `aead` must not encrypt anything else. */
sl_rc sl_age_stanza_write_wrapped_key(struct sl_aead *aead, const char *type, struct sl_view arg,
                                      const char *extra_args, struct sl_view file_key,
                                      struct sl_buf *out, struct sl_err *err);
/* Decrypts the stanza's file key. Returns false unless it was encrypted with the key of `aead`. */
bool sl_age_stanza_unwrap_key(struct sl_aead *aead, const struct sl_age_stanza *stanza,
                              uint8_t file_key[SL_AGE_FILE_KEY_BYTES]);

/* Append a stanza that wraps `file_key`. The caller provides `aead`, and its key is replaced. */
sl_rc sl_age_x25519_wrap(struct sl_aead *aead, const struct sl_age_recipient *recipient,
                         struct sl_view file_key, struct sl_buf *out, struct sl_err *err);
sl_rc sl_age_scrypt_wrap(struct sl_aead *aead, struct sl_view passphrase, unsigned work_factor,
                         struct sl_view file_key, struct sl_buf *out, struct sl_err *err);

/* Look up and remember a derived key (scrypt_cache.h). A failure only costs time. */
bool sl_scrypt_cache_find(struct sl_view passphrase, const uint8_t salt[SL_AGE_SALT_BYTES],
                          unsigned work_factor, uint8_t ret[SL_AEAD_KEY_BYTES]);
void sl_scrypt_cache_add(struct sl_view passphrase, const uint8_t salt[SL_AGE_SALT_BYTES],
                         unsigned work_factor, const uint8_t key[SL_AEAD_KEY_BYTES]);
/* Offers a key to other processes. Call it only once the passphrase is known to be right. */
void sl_scrypt_cache_export(struct sl_view passphrase, const uint8_t salt[SL_AGE_SALT_BYTES],
                            unsigned work_factor, const uint8_t key[SL_AEAD_KEY_BYTES]);

/* Try to unwrap a stanza that passed its check. On SL_OK, *matched reports whether the identity or
 * passphrase fits, and if so `file_key` is filled. A low-order share gives SL_E_BROKEN. */
sl_rc sl_age_x25519_unwrap(struct sl_aead *aead, const struct sl_age_identity *identity,
                           const struct sl_age_stanza *stanza,
                           uint8_t file_key[SL_AGE_FILE_KEY_BYTES], bool *matched,
                           struct sl_err *err);
sl_rc sl_age_scrypt_unwrap(struct sl_aead *aead, struct sl_view passphrase,
                           unsigned max_work_factor, const struct sl_age_stanza *stanza,
                           uint8_t file_key[SL_AGE_FILE_KEY_BYTES], bool *matched,
                           struct sl_err *err);

/* The 32 secret bytes of an identity, and its recipient. */
struct sl_age_identity {
    struct sl_secret *scalar;
    struct sl_age_recipient recipient;
};

/* ---- the BIP-39 word list (word_list.c, generated by tools/make_words.py) ---- */

#define SL_WORD_LETTERS 8u /* length of the longest word */
extern const char sl_word_list[SL_WORD_COUNT][SL_WORD_LETTERS + 1];
