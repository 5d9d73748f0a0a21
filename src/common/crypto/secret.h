/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Secrets in guarded memory. They are surrounded by guard pages, locked against swapping where
 * possible, and wiped when freed. No function accepts both a secret and ordinary bytes in the same
 * place, and each key purpose has its own type, so passing an encryption key to the signer does not
 * compile. Call sl_crypto_init() once before any other function of the crypto module.
 */
#pragma once

#include "base/bytes.h"
#include "base/os.h"
#include "base/own.h"

struct sl_secret;

/* Initialises libsodium and OpenSSL, and routes libsodium's randomness through os->random. `os`
 * must outlive the last use of this module. It may be called again with another `os` (tests,
 * simulator), but not while another thread generates random bytes. Returns SL_E_SYSTEM if a library
 * fails to initialise. */
sl_rc sl_crypto_init(const struct sl_os *os, struct sl_err *err);

/* Fills `to` with random bytes from the kernel, through the OS abstraction. Aborts the process if
 * that fails, so that no predictable key is ever used. */
void sl_random_bytes(void *to, size_t count);

/* The functions below create a secret of 1..SL_SECRET_BYTES_MAX bytes: random, copied from bytes
 * that the caller then wipes (sl_wipe), or zeroed for filling through sl_secret_fill(). The caller
 * owns *ret. They return SL_E_SYSTEM if out of locked memory. */
#define SL_SECRET_BYTES_MAX (16u << 20)
sl_rc sl_secret_new_random(size_t len, struct sl_secret **ret, struct sl_err *err);
sl_rc sl_secret_copy(struct sl_view from, struct sl_secret **ret, struct sl_err *err);
sl_rc sl_secret_new_zeroed(size_t len, struct sl_secret **ret, struct sl_err *err);
void sl_secret_free(struct sl_secret *s);
/* Returns false once the system has refused to lock a secret's memory (`ulimit -l`), so that it may
 * be swapped out. */
bool sl_secret_memory_is_locked(void);
bool sl_secret_equal(const struct sl_secret *a, const struct sl_secret *b); /* constant time */
/* Returns the secret's bytes for reading. */
struct sl_view sl_secret_expose(const struct sl_secret *s);
/* Returns a writable pointer to the secret's bytes. Callers write and also read through it, so a
 * review of who reads secrets must search for both sl_secret_fill() and sl_secret_expose(). */
uint8_t *sl_secret_fill(struct sl_secret *s);
void sl_wipe(void *at, size_t len); /* not optimised away */
/* sl_wipe_stack() wipes the stack below the caller's frame. Compilers spill vector registers there,
 * which hold fragments of hashed data, and a thread's stack lasts for the entire run. */
#define SL_STACK_BYTES 4096u /* depth that is wiped */
void sl_wipe_stack(void);
/* sl_wipe_stack_deep() wipes as much stack as a directory walk uses. It is for a thread that is
 * about to wait, perhaps for hours, and would otherwise retain file names. */
#define SL_STACK_DEEP_BYTES (128u << 10)
void sl_wipe_stack_deep(void);
/* Encodes secret bytes as padded Base64 in constant time (base/base64.h is for public data). `to`
 * must hold SL_BASE64_PADDED_LEN(in.len) characters and a NUL. Returns the number of characters. */
size_t sl_secret_encode_base64(struct sl_view in, uint8_t *to, size_t capacity);
/* Decodes padded Base64 into a secret. Returns SL_E_USAGE unless `text` is valid and encodes at
 * least one byte. The caller owns *ret. */
sl_rc sl_secret_from_base64(struct sl_view text, struct sl_secret **ret, struct sl_err *err);
/* Compares in constant time. */
bool sl_constant_time_equal(const void *a, const void *b, size_t len);
SL_OWNED(secret)

struct sl_sign_key { /* Ed25519 seed, 32 bytes */
    struct sl_secret *bytes;
};
struct sl_name_key { /* a session's key for object names, 32 bytes */
    struct sl_secret *bytes;
};
struct sl_tag_key { /* a session's key for shard tags, 32 bytes */
    struct sl_secret *bytes;
};
/* a key folder's key for encrypting its resume state, 32 bytes */
struct sl_state_key {
    struct sl_secret *bytes;
};
