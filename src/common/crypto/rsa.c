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

#define MAGIC_BYTES (sizeof MAGIC - 1)
#define NUMBER_MAX  1024u /* bytes: a prime of a key of 16384 bits */

static const char MAGIC[] = "SLRSAKEY";

/* The short form has the first three, in this order. */
enum part { EXPONENT, P, Q, MODULUS, PRIVATE, BY_P, BY_Q, INVERSE, PARTS };
static const char *const NAMES[PARTS] = {
    OSSL_PKEY_PARAM_RSA_E,         OSSL_PKEY_PARAM_RSA_FACTOR1,     OSSL_PKEY_PARAM_RSA_FACTOR2,
    OSSL_PKEY_PARAM_RSA_N,         OSSL_PKEY_PARAM_RSA_D,           OSSL_PKEY_PARAM_RSA_EXPONENT1,
    OSSL_PKEY_PARAM_RSA_EXPONENT2, OSSL_PKEY_PARAM_RSA_COEFFICIENT1
};

struct numbers {
    BIGNUM *of[PARTS];
};

static void free_numbers(struct numbers *n)
{
    for (int i = 0; i < PARTS; i++)
        BN_clear_free(n->of[i]);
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

/* ---- to the short form ---- */

sl_rc sl_rsa_keep(const struct sl_view numbers[SL_RSA_KEPT], struct sl_secret **ret,
                  struct sl_err *err)
{
    size_t len = MAGIC_BYTES;

    for (int i = 0; i < SL_RSA_KEPT; i++) {
        if (numbers[i].len == 0 || numbers[i].len > NUMBER_MAX)
            return sl_fail(err, SL_E_USAGE,
                           _("this SSH key cannot be used: it is not an RSA key with two primes, "
                             "the usual kind of RSA key"));
        len += 2 + numbers[i].len;
    }
    SL_TRY(sl_secret_blank(len, ret, err));
    uint8_t *to = sl_secret_fill(*ret);
    memcpy(to, MAGIC, MAGIC_BYTES);
    to += MAGIC_BYTES;
    for (int i = 0; i < SL_RSA_KEPT; i++) {
        *to++ = (uint8_t)(numbers[i].len & 0xff);
        *to++ = (uint8_t)(numbers[i].len >> 8);
        memcpy(to, numbers[i].at, numbers[i].len);
        to += numbers[i].len;
    }
    return SL_OK;
}

sl_rc sl_rsa_shorten(struct sl_view pem, const char *words, struct sl_secret **ret,
                     struct sl_err *err)
{
    AUTO(numbers) struct numbers n = { 0 };
    AUTO(bio) BIO *in = BIO_new_mem_buf(pem.at, (int)pem.len);
    char *pass = NULL; /* OpenSSL takes it as something that it may write to, and does not */
    SL_AUTO_FREE(secret) *room = NULL;
    struct sl_view kept[SL_RSA_KEPT] = { 0 };

    SL_TRY(sl_secret_blank((size_t)SL_RSA_KEPT * NUMBER_MAX, &room, err));
    memcpy(&pass, &words, sizeof pass);
    AUTO(key) EVP_PKEY *key = in != NULL ? PEM_read_bio_PrivateKey(in, NULL, NULL, pass) : NULL;
    bool good = key != NULL && EVP_PKEY_is_a(key, "RSA") == 1;
    for (size_t i = 0; good && i < SL_RSA_KEPT; i++) {
        uint8_t *at = sl_secret_fill(room) + i * NUMBER_MAX;
        good = EVP_PKEY_get_bn_param(key, NAMES[i], &n.of[i]) == 1 &&
               BN_num_bytes(n.of[i]) <= (int)NUMBER_MAX;
        if (good)
            kept[i] = (struct sl_view){ at, (size_t)BN_bn2bin(n.of[i], at) };
    }
    sl_wipe_stack();
    return good ? sl_rsa_keep(kept, ret, err)
                : sl_fail(err, SL_E_USAGE,
                          _("this SSH key cannot be used: it is not an RSA key with two primes, "
                            "the usual kind of RSA key"));
}

/* ---- and back ---- */

bool sl_rsa_is_short(struct sl_view key)
{
    return key.len > MAGIC_BYTES && memcmp(key.at, MAGIC, MAGIC_BYTES) == 0;
}

static bool read_numbers(struct sl_view in, struct numbers *n)
{
    struct sl_cur c = sl_cur_over(in);
    struct sl_view kept[SL_RSA_KEPT];

    (void)sl_cur_take(&c, MAGIC_BYTES);
    for (int i = 0; i < SL_RSA_KEPT; i++) {
        kept[i] = sl_cur_take(&c, sl_cur_u16(&c));
        if (kept[i].len == 0 || kept[i].len > NUMBER_MAX)
            return false;
    }
    if (!sl_cur_done(&c))
        return false;
    for (int i = 0; i < PARTS; i++) {
        n->of[i] = BN_secure_new();
        if (n->of[i] == NULL ||
            (i < SL_RSA_KEPT && BN_bin2bn(kept[i].at, (int)kept[i].len, n->of[i]) == NULL))
            return false;
        BN_set_flags(n->of[i], BN_FLG_CONSTTIME);
    }
    return true;
}

/* RFC 8017, 3.2: the private exponent undoes the public one, by (p - 1)(q - 1). */
static bool compute(const struct numbers *n, BN_CTX *room)
{
    BIGNUM *const *of = n->of;

    BN_CTX_start(room);
    BIGNUM *p1 = BN_CTX_get(room), *q1 = BN_CTX_get(room), *both = BN_CTX_get(room);
    bool done = both != NULL && BN_sub(p1, of[P], BN_value_one()) == 1 &&
                BN_sub(q1, of[Q], BN_value_one()) == 1 && BN_mul(both, p1, q1, room) == 1 &&
                !BN_is_zero(both) && BN_mul(of[MODULUS], of[P], of[Q], room) == 1;

    if (done) {
        BN_set_flags(p1, BN_FLG_CONSTTIME);
        BN_set_flags(q1, BN_FLG_CONSTTIME);
        BN_set_flags(both, BN_FLG_CONSTTIME);
        done = BN_mod_inverse(of[PRIVATE], of[EXPONENT], both, room) != NULL &&
               BN_mod(of[BY_P], of[PRIVATE], p1, room) == 1 &&
               BN_mod(of[BY_Q], of[PRIVATE], q1, room) == 1 &&
               BN_mod_inverse(of[INVERSE], of[Q], of[P], room) != NULL;
    }
    BN_CTX_end(room);
    return done;
}

static EVP_PKEY *key_of(const struct numbers *n)
{
    OSSL_PARAM_BLD *list = OSSL_PARAM_BLD_new();
    EVP_PKEY_CTX *maker = EVP_PKEY_CTX_new_from_name(NULL, "RSA", NULL);
    OSSL_PARAM *all = NULL;
    EVP_PKEY *key = NULL;
    bool good = list != NULL && maker != NULL;

    for (int i = 0; good && i < PARTS; i++)
        good = OSSL_PARAM_BLD_push_BN(list, NAMES[i], n->of[i]) == 1;
    if (good && (all = OSSL_PARAM_BLD_to_param(list)) != NULL && EVP_PKEY_fromdata_init(maker) == 1)
        (void)EVP_PKEY_fromdata(maker, &key, EVP_PKEY_KEYPAIR, all);
    OSSL_PARAM_free(all); /* wiped: its numbers are marked as secure */
    EVP_PKEY_CTX_free(maker);
    OSSL_PARAM_BLD_free(list);
    return key;
}

static sl_rc write_pem(const EVP_PKEY *key, struct sl_secret **ret, struct sl_err *err)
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

sl_rc sl_rsa_restore(struct sl_view shortened, struct sl_secret **pem, struct sl_err *err)
{
    AUTO(numbers) struct numbers n = { 0 };
    AUTO(key) EVP_PKEY *key = NULL;
    BN_CTX *room = BN_CTX_secure_new();

    (void)sl_crypto_parts(); /* OpenSSL was started without its configuration file */
    if (sl_rsa_is_short(shortened) && room != NULL && read_numbers(shortened, &n) &&
        compute(&n, room))
        key = key_of(&n);
    BN_CTX_free(room);
    sl_wipe_stack();
    return key != NULL ? write_pem(key, pem, err)
                       : sl_fail(err, SL_E_BROKEN, _("a stored RSA key is damaged"));
}
