/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Converts RSA private keys between PEM and a compact form that holds only the public exponent and
 * the primes. OpenSSL does all the arithmetic.
 */
#include "crypto/rsa.h"

#include <openssl/bio.h>
#include <openssl/bn.h>
#include <openssl/core_names.h>
#include <openssl/evp.h>
#include <openssl/param_build.h>
#include <openssl/pem.h>
#include <string.h>

#include "base/message.h"
#include "crypto/internal.h"

#define MAGIC_BYTES      (sizeof MAGIC - 1)
#define NUMBER_BYTES_MAX 1024u /* the size of one prime of a 16384-bit key */

static const char MAGIC[] = "SLRSAKEY";

/* The compact form stores the first three parameters, in this order. */
enum rsa_param {
    EXPONENT,
    P,
    Q,
    MODULUS,
    PRIVATE_EXPONENT,
    EXPONENT_P,
    EXPONENT_Q,
    Q_INVERSE,
    PARAM_COUNT
};
static const char *const PARAM_NAMES[PARAM_COUNT] = {
    OSSL_PKEY_PARAM_RSA_E,         OSSL_PKEY_PARAM_RSA_FACTOR1,     OSSL_PKEY_PARAM_RSA_FACTOR2,
    OSSL_PKEY_PARAM_RSA_N,         OSSL_PKEY_PARAM_RSA_D,           OSSL_PKEY_PARAM_RSA_EXPONENT1,
    OSSL_PKEY_PARAM_RSA_EXPONENT2, OSSL_PKEY_PARAM_RSA_COEFFICIENT1
};

struct numbers {
    BIGNUM *values[PARAM_COUNT];
};

static void free_numbers(struct numbers *n)
{
    for (int i = 0; i < PARAM_COUNT; i++)
        BN_clear_free(n->values[i]);
}

static void free_bio(BIO **b)
{
    BIO_free(*b);
}

static void free_key(EVP_PKEY **k)
{
    EVP_PKEY_free(*k);
}

#define AUTO(kind) __attribute__((cleanup(free_##kind)))

/* ---- converting an RSA private key from PEM to the compact form ---- */

sl_rc sl_rsa_compact_from_numbers(const struct sl_view numbers[SL_RSA_COMPACT_NUMBERS],
                                  struct sl_secret **ret, struct sl_err *err)
{
    size_t len = MAGIC_BYTES;

    for (int i = 0; i < SL_RSA_COMPACT_NUMBERS; i++) {
        if (numbers[i].len == 0 || numbers[i].len > NUMBER_BYTES_MAX)
            return sl_fail(err, SL_E_USAGE,
                           _("this SSH key cannot be used: it is not an RSA key with two primes, "
                             "the usual kind of RSA key"));
        len += 2 + numbers[i].len;
    }
    SL_TRY(sl_secret_new_zeroed(len, ret, err));
    uint8_t *to = sl_secret_fill(*ret);
    memcpy(to, MAGIC, MAGIC_BYTES);
    to += MAGIC_BYTES;
    for (int i = 0; i < SL_RSA_COMPACT_NUMBERS; i++) {
        *to++ = (uint8_t)(numbers[i].len & 0xff);
        *to++ = (uint8_t)(numbers[i].len >> 8);
        memcpy(to, numbers[i].at, numbers[i].len);
        to += numbers[i].len;
    }
    return SL_OK;
}

sl_rc sl_rsa_compact_from_pem(struct sl_view pem, const char *passphrase, struct sl_secret **ret,
                              struct sl_err *err)
{
    AUTO(numbers) struct numbers n = { 0 };
    AUTO(bio) BIO *in = BIO_new_mem_buf(pem.at, (int)pem.len);
    /* OpenSSL requires a non-const pointer to the passphrase, but does not write through it. */
    char *pass = NULL;
    SL_AUTO_FREE(secret) *buffer = NULL;
    struct sl_view stored[SL_RSA_COMPACT_NUMBERS] = { 0 };

    SL_TRY(sl_secret_new_zeroed((size_t)SL_RSA_COMPACT_NUMBERS * NUMBER_BYTES_MAX, &buffer, err));
    memcpy(&pass, &passphrase, sizeof pass);
    AUTO(key) EVP_PKEY *key = in != NULL ? PEM_read_bio_PrivateKey(in, NULL, NULL, pass) : NULL;
    bool ok = key != NULL && EVP_PKEY_is_a(key, "RSA") == 1;
    for (size_t i = 0; ok && i < SL_RSA_COMPACT_NUMBERS; i++) {
        uint8_t *at = sl_secret_fill(buffer) + i * NUMBER_BYTES_MAX;
        ok = EVP_PKEY_get_bn_param(key, PARAM_NAMES[i], &n.values[i]) == 1 &&
             BN_num_bytes(n.values[i]) <= (int)NUMBER_BYTES_MAX;
        if (ok)
            stored[i] = (struct sl_view){ at, (size_t)BN_bn2bin(n.values[i], at) };
    }
    sl_wipe_stack();
    return ok ? sl_rsa_compact_from_numbers(stored, ret, err)
              : sl_fail(err, SL_E_USAGE,
                        _("this SSH key cannot be used: it is not an RSA key with two primes, "
                          "the usual kind of RSA key"));
}

/* ---- converting an RSA private key from the compact form to PEM ---- */

bool sl_rsa_is_compact(struct sl_view key)
{
    return key.len > MAGIC_BYTES && memcmp(key.at, MAGIC, MAGIC_BYTES) == 0;
}

static bool parse_compact_rsa_key(struct sl_view in, struct numbers *n)
{
    struct sl_cur c = sl_cur_over(in);
    struct sl_view stored[SL_RSA_COMPACT_NUMBERS];

    (void)sl_cur_take(&c, MAGIC_BYTES);
    for (int i = 0; i < SL_RSA_COMPACT_NUMBERS; i++) {
        stored[i] = sl_cur_take(&c, sl_cur_u16(&c));
        if (stored[i].len == 0 || stored[i].len > NUMBER_BYTES_MAX)
            return false;
    }
    if (!sl_cur_done(&c))
        return false;
    for (int i = 0; i < PARAM_COUNT; i++) {
        n->values[i] = BN_secure_new();
        if (n->values[i] == NULL ||
            (i < SL_RSA_COMPACT_NUMBERS &&
             BN_bin2bn(stored[i].at, (int)stored[i].len, n->values[i]) == NULL))
            return false;
        BN_set_flags(n->values[i], BN_FLG_CONSTTIME);
    }
    return true;
}

/* The private exponent is the inverse of the public one modulo (p - 1)(q - 1); see RFC 8017,
 * 3.2. */
static bool derive_rsa_params_from_primes(const struct numbers *n, BN_CTX *bn_ctx)
{
    BIGNUM *const *values = n->values;

    BN_CTX_start(bn_ctx);
    BIGNUM *p1 = BN_CTX_get(bn_ctx), *q1 = BN_CTX_get(bn_ctx), *totient = BN_CTX_get(bn_ctx);
    bool ok = totient != NULL && BN_sub(p1, values[P], BN_value_one()) == 1 &&
              BN_sub(q1, values[Q], BN_value_one()) == 1 && BN_mul(totient, p1, q1, bn_ctx) == 1 &&
              !BN_is_zero(totient) && BN_mul(values[MODULUS], values[P], values[Q], bn_ctx) == 1;

    if (ok) {
        BN_set_flags(p1, BN_FLG_CONSTTIME);
        BN_set_flags(q1, BN_FLG_CONSTTIME);
        BN_set_flags(totient, BN_FLG_CONSTTIME);
        ok = BN_mod_inverse(values[PRIVATE_EXPONENT], values[EXPONENT], totient, bn_ctx) != NULL &&
             BN_mod(values[EXPONENT_P], values[PRIVATE_EXPONENT], p1, bn_ctx) == 1 &&
             BN_mod(values[EXPONENT_Q], values[PRIVATE_EXPONENT], q1, bn_ctx) == 1 &&
             BN_mod_inverse(values[Q_INVERSE], values[Q], values[P], bn_ctx) != NULL;
    }
    BN_CTX_end(bn_ctx);
    return ok;
}

static EVP_PKEY *build_openssl_rsa_key(const struct numbers *n)
{
    OSSL_PARAM_BLD *builder = OSSL_PARAM_BLD_new();
    EVP_PKEY_CTX *key_ctx = EVP_PKEY_CTX_new_from_name(NULL, "RSA", NULL);
    OSSL_PARAM *params = NULL;
    EVP_PKEY *key = NULL;
    bool ok = builder != NULL && key_ctx != NULL;

    for (int i = 0; ok && i < PARAM_COUNT; i++)
        ok = OSSL_PARAM_BLD_push_BN(builder, PARAM_NAMES[i], n->values[i]) == 1;
    if (ok && (params = OSSL_PARAM_BLD_to_param(builder)) != NULL &&
        EVP_PKEY_fromdata_init(key_ctx) == 1)
        (void)EVP_PKEY_fromdata(key_ctx, &key, EVP_PKEY_KEYPAIR, params);
    /* OpenSSL wipes the parameters, because their numbers are marked as secure. */
    OSSL_PARAM_free(params);
    EVP_PKEY_CTX_free(key_ctx);
    OSSL_PARAM_BLD_free(builder);
    return key;
}

static sl_rc export_private_key_as_pem(const EVP_PKEY *key, struct sl_secret **ret,
                                       struct sl_err *err)
{
    AUTO(bio) BIO *out = BIO_new(BIO_s_secmem());
    char *at = NULL;

    if (out == NULL || PEM_write_bio_PKCS8PrivateKey(out, key, NULL, NULL, 0, NULL, NULL) != 1 ||
        BIO_write(out, "", 1) != 1)
        return sl_fail(err, SL_E_SYSTEM, _("cannot export an RSA key: OpenSSL failed"));
    long len = BIO_get_mem_data(out, &at);
    sl_rc rc = sl_secret_copy((struct sl_view){ (const uint8_t *)at, (size_t)len }, ret, err);
    sl_wipe(at, (size_t)len);
    return rc;
}

sl_rc sl_rsa_compact_to_pem(struct sl_view compact, struct sl_secret **pem, struct sl_err *err)
{
    AUTO(numbers) struct numbers n = { 0 };
    AUTO(key) EVP_PKEY *key = NULL;
    BN_CTX *bn_ctx = BN_CTX_secure_new();

    /* This asserts that OpenSSL was already initialised, without its configuration file. */
    (void)sl_crypto_get_algorithms();
    if (sl_rsa_is_compact(compact) && bn_ctx != NULL && parse_compact_rsa_key(compact, &n) &&
        derive_rsa_params_from_primes(&n, bn_ctx))
        key = build_openssl_rsa_key(&n);
    BN_CTX_free(bn_ctx);
    sl_wipe_stack();
    return key != NULL ? export_private_key_as_pem(key, pem, err)
                       : sl_fail(err, SL_E_BROKEN, _("a stored RSA key is damaged"));
}
