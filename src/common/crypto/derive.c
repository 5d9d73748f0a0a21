/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * SHA-256 and HKDF using OpenSSL, and HMAC using libgcrypt. The algorithms are fetched once at
 * start-up, so the only possible failure is the allocation of a small context.
 */
#include "crypto/derive.h"

#include <assert.h>
#include <gcrypt.h>
#include <openssl/core_names.h>
#include <openssl/evp.h>
#include <openssl/kdf.h>
#include <openssl/params.h>
#include <stdlib.h>
#include <string.h>

#include "base/message.h"
#include "crypto/internal.h"

#define HKDF_BYTES_MAX 8160u /* HKDF can produce at most 255 digests. */

struct sl_sha256 {
    EVP_MD_CTX *running;
    EVP_MD_CTX *copy; /* is finalised instead of `running`, so that hashing can continue */
};

sl_rc sl_sha256_new(struct sl_sha256 **ret, struct sl_err *err)
{
    SL_AUTO_FREE(sha256) *h = calloc(1, sizeof *h);

    if (h != NULL) {
        h->running = EVP_MD_CTX_new();
        h->copy = EVP_MD_CTX_new();
    }
    if (h == NULL || h->running == NULL || h->copy == NULL ||
        EVP_DigestInit_ex2(h->running, sl_crypto_get_algorithms()->sha256, NULL) != 1)
        return sl_fail_as(err, SL_E_SYSTEM, SL_TAG("out-of-memory"),
                          _("out of memory: cannot start a hash"));
    *ret = SL_TAKE(h);
    return SL_OK;
}

void sl_sha256_restart(struct sl_sha256 *h)
{
    sl_crypto_abort_unless(
        EVP_DigestInit_ex2(h->running, sl_crypto_get_algorithms()->sha256, NULL) == 1);
}

#ifdef __x86_64__
/* The SHA instructions use only the low part of each vector register. On Intel processors they take
 * a seventh longer if a library has left data in the upper parts. A thread that only hashes would
 * stay that slow for ever. */
__attribute__((target("avx"))) static void clear_upper_vector_registers(void)
{
    __builtin_ia32_vzeroupper();
}
#endif

void sl_sha256_update(struct sl_sha256 *h, struct sl_view in)
{
#ifdef __x86_64__
    if (__builtin_cpu_supports("avx"))
        clear_upper_vector_registers();
#endif
    if (in.len > 0)
        sl_crypto_abort_unless(EVP_DigestUpdate(h->running, in.at, in.len) == 1);
}

void sl_sha256_get_digest(const struct sl_sha256 *h, uint8_t ret[SL_SHA256_BYTES])
{
    sl_crypto_abort_unless(EVP_MD_CTX_copy_ex(h->copy, h->running) == 1 &&
                           EVP_DigestFinal_ex(h->copy, ret, NULL) == 1);
}

void sl_sha256_free(struct sl_sha256 *h)
{
    if (h == NULL)
        return;
    EVP_MD_CTX_free(h->running);
    EVP_MD_CTX_free(h->copy);
    free(h);
}

void sl_sha256_of(struct sl_view in, uint8_t ret[SL_SHA256_BYTES])
{
    sl_sha256_of_pieces(&in, 1, ret);
}

void sl_sha256_of_pieces(const struct sl_view *in, size_t count, uint8_t ret[SL_SHA256_BYTES])
{
    EVP_MD_CTX *ctx = EVP_MD_CTX_new();

    sl_crypto_abort_unless(ctx != NULL &&
                           EVP_DigestInit_ex2(ctx, sl_crypto_get_algorithms()->sha256, NULL) == 1);
    for (size_t i = 0; i < count; i++) {
        if (in[i].len > 0)
            sl_crypto_abort_unless(EVP_DigestUpdate(ctx, in[i].at, in[i].len) == 1);
    }
    sl_crypto_abort_unless(EVP_DigestFinal_ex(ctx, ret, NULL) == 1);
    EVP_MD_CTX_free(ctx);
}

/* OpenSSL treats NULL as "not given", which differs from an empty key or salt. */
static struct sl_view non_null_view(struct sl_view v)
{
    return v.len > 0 ? v : (struct sl_view){ .at = (const uint8_t *)"" };
}

void sl_hmac_sha256(struct sl_view key, struct sl_view in, uint8_t ret[SL_SHA256_BYTES])
{
    sl_hmac_sha256_of_pieces(key, in, NULL, 0, ret);
}

/* HMAC uses libgcrypt. OpenSSL allocates and wipes many blocks of locked memory for each message,
 * which costs more than the hashing and makes all threads wait for each other. libsodium does not
 * use the processor's SHA instructions. */
void sl_hmac_sha256_of_pieces(struct sl_view key, struct sl_view prefix,
                              const struct sl_view *pieces, size_t count,
                              uint8_t ret[SL_SHA256_BYTES])
{
    SL_LOCKED_ALLOC_SCOPE;
    gcry_md_hd_t hmac = NULL;

    sl_crypto_abort_unless(gcry_md_open(&hmac, GCRY_MD_SHA256, GCRY_MD_FLAG_HMAC) == 0 &&
                           gcry_md_setkey(hmac, non_null_view(key).at, key.len) == 0);
    gcry_md_write(hmac, non_null_view(prefix).at, prefix.len);
    for (size_t i = 0; i < count; i++)
        gcry_md_write(hmac, non_null_view(pieces[i]).at, pieces[i].len);
    memcpy(ret, gcry_md_read(hmac, GCRY_MD_SHA256), SL_SHA256_BYTES);
    gcry_md_close(hmac); /* Closing the handle also wipes the key. */
}

struct sl_mac {
    gcry_md_hd_t hmac;
};

sl_rc sl_mac_new(struct sl_mac **ret, struct sl_err *err)
{
    SL_AUTO_FREE(mac) *m = calloc(1, sizeof *m);
    SL_LOCKED_ALLOC_SCOPE;

    if (m == NULL || gcry_md_open(&m->hmac, GCRY_MD_SHA256, GCRY_MD_FLAG_HMAC) != 0)
        return sl_fail_memory(err);
    *ret = SL_TAKE(m);
    return SL_OK;
}

void sl_mac_set_key(struct sl_mac *m, struct sl_view key)
{
    SL_LOCKED_ALLOC_SCOPE;
    sl_crypto_abort_unless(gcry_md_setkey(m->hmac, non_null_view(key).at, key.len) == 0);
}

void sl_mac_compute(struct sl_mac *m, struct sl_view in, uint8_t ret[SL_SHA256_BYTES])
{
    gcry_md_write(m->hmac, non_null_view(in).at, in.len);
    memcpy(ret, gcry_md_read(m->hmac, GCRY_MD_SHA256), SL_SHA256_BYTES);
    gcry_md_reset(m->hmac);
}

void sl_mac_free(struct sl_mac *m)
{
    if (m == NULL)
        return;
    gcry_md_close(m->hmac); /* Closing the handle also wipes the key. */
    free(m);
}

/* OSSL_PARAM requires a non-const pointer, although OpenSSL does not write through it here. */
static OSSL_PARAM make_octet_string_param(const char *name, struct sl_view v)
{
    struct sl_view bytes = non_null_view(v);
    union {
        const uint8_t *read_only;
        void *writable;
    } at = { .read_only = bytes.at };

    return OSSL_PARAM_construct_octet_string(name, at.writable, bytes.len);
}

void sl_hkdf_sha256(struct sl_view key, struct sl_view salt, struct sl_view info, uint8_t *ret,
                    size_t count)
{
    assert(count >= 1 && count <= HKDF_BYTES_MAX);
    char digest[] = "SHA2-256";
    OSSL_PARAM params[] = {
        OSSL_PARAM_construct_utf8_string(OSSL_KDF_PARAM_DIGEST, digest, 0),
        make_octet_string_param(OSSL_KDF_PARAM_KEY, key),
        make_octet_string_param(OSSL_KDF_PARAM_SALT, salt),
        make_octet_string_param(OSSL_KDF_PARAM_INFO, info),
        OSSL_PARAM_construct_end(),
    };
    SL_LOCKED_ALLOC_SCOPE;
    EVP_KDF_CTX *ctx = EVP_KDF_CTX_new(sl_crypto_get_algorithms()->hkdf);

    sl_crypto_abort_unless(ctx != NULL && EVP_KDF_derive(ctx, ret, count, params) == 1);
    EVP_KDF_CTX_free(ctx);
}
