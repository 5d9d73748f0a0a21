/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Generates self-signed P-256 certificates with random names and dates, and computes their
 * fingerprints.
 */
#include "crypto/certificate.h"

#include <openssl/bio.h>
#include <openssl/ec.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/x509.h>
#include <openssl/x509v3.h>
#include <stdio.h>

#include "base/message.h"
#include "crypto/internal.h"
#include "crypto/verification_code.h"

#define SERIAL_BYTES 16u
#define NAME_BYTES   32u
#define SECONDS      86400
#define FIRST        1262304000 /* 2010-01-01: it begins within sixteen years from here, ... */
#define FIRST_DAYS   5844u
#define LASTS_DAYS   7305u /* ... and lasts for twenty to sixty */
#define LASTS_MORE   14610u

static void free_bio(BIO **b)
{
    BIO_free(*b);
}

static void free_key(EVP_PKEY **k)
{
    EVP_PKEY_free(*k);
}

static void free_x509(X509 **c)
{
    X509_free(*c);
}

#define AUTO(kind) __attribute__((cleanup(free_##kind)))

static sl_rc refused(struct sl_err *err)
{
    return sl_fail(err, SL_E_SYSTEM, _("cannot create a certificate: OpenSSL failed"));
}

static bool set_serial(X509 *c)
{
    uint8_t serial[SERIAL_BYTES];

    sl_random(serial, sizeof serial);
    serial[0] = (uint8_t)((serial[0] & 0x3f) | 0x40); /* positive, and always as long */
    BIGNUM *n = BN_bin2bn(serial, sizeof serial, NULL);
    bool done = n != NULL && BN_to_ASN1_INTEGER(n, X509_get_serialNumber(c)) != NULL;
    BN_free(n);
    return done;
}

static uint32_t draw(uint32_t below)
{
    uint32_t number = 0;

    sl_random(&number, sizeof number);
    return number % below; /* a little uneven, and nothing hangs on it */
}

/* What somebody might call a machine: whoever scans a network for one name finds one server. */
static void draw_name(char ret[NAME_BYTES])
{
    static const char *const between[] = { "", "-", "." }, *const behind[] = { "", ".local",
                                                                               ".lan" };
    const char *a = sl_word(draw(SL_WORD_COUNT)), *b = sl_word(draw(SL_WORD_COUNT));

    (void)snprintf(ret, NAME_BYTES, "%s%s%s%s", a, between[draw(3)], b, behind[draw(3)]);
}

/* Dates that say nothing: they are drawn, whatever day it is, and far from running out. */
static bool set_dates(X509 *c)
{
    time_t from = (time_t)FIRST + (time_t)draw(FIRST_DAYS * SECONDS);
    int days = (int)(LASTS_DAYS + draw(LASTS_MORE));

    return ASN1_TIME_adj(X509_getm_notBefore(c), from, 0, 0) != NULL &&
           ASN1_TIME_adj(X509_getm_notAfter(c), from, days, 0) != NULL;
}

static bool fill(X509 *c, EVP_PKEY *key)
{
    X509_NAME *name = X509_get_subject_name(c);
    char text[NAME_BYTES];

    draw_name(text);
    return X509_set_version(c, X509_VERSION_3) == 1 && set_serial(c) && set_dates(c) &&
           X509_NAME_add_entry_by_txt(name, "CN", MBSTRING_ASC, (const unsigned char *)text, -1, -1,
                                      0) == 1 &&
           X509_set_issuer_name(c, name) == 1 && X509_set_pubkey(c, key) == 1 &&
           X509_sign(c, key, EVP_sha256()) > 0;
}

sl_rc sl_certificate_new(struct sl_secret **ret, struct sl_err *err)
{
    AUTO(key) EVP_PKEY *key = EVP_EC_gen("P-256");
    AUTO(x509) X509 *c = X509_new();
    AUTO(bio) BIO *out = BIO_new(BIO_s_secmem());
    char *at = NULL;

    (void)sl_crypto_parts(); /* OpenSSL was started without its configuration file */
    if (key == NULL || c == NULL || out == NULL || !fill(c, key) ||
        PEM_write_bio_PKCS8PrivateKey(out, key, NULL, NULL, 0, NULL, NULL) != 1 ||
        PEM_write_bio_X509(out, c) != 1)
        return refused(err);
    long len = BIO_get_mem_data(out, &at);
    if (len <= 0 || len > (long)SL_CERTIFICATE_PEM_MAX)
        return refused(err);
    sl_rc rc = sl_secret_copy((struct sl_view){ (const uint8_t *)at, (size_t)len }, ret, err);
    sl_wipe(at, (size_t)len);
    return rc;
}

sl_rc sl_certificate_fingerprint(struct sl_view pem, uint8_t ret[SL_SHA256_BYTES],
                                 struct sl_err *err)
{
    AUTO(bio) BIO *in = NULL;
    AUTO(bio) BIO *again = NULL;
    AUTO(key) EVP_PKEY *key = NULL;
    AUTO(x509) X509 *c = NULL;
    unsigned count = 0;

    if (pem.len == 0 || pem.len > SL_CERTIFICATE_PEM_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("the keeper server's identity file does not contain a private key with "
                         "its matching certificate"));
    in = BIO_new_mem_buf(pem.at, (int)pem.len);
    again = BIO_new_mem_buf(pem.at, (int)pem.len);
    if (in == NULL || again == NULL)
        return sl_fail_memory(err);
    char none[] = ""; /* a sealed key is no key of ours: no terminal is asked for it */
    key = PEM_read_bio_PrivateKey(in, NULL, NULL, none);
    c = PEM_read_bio_X509(again, NULL, NULL, none);
    if (key == NULL || c == NULL || X509_check_private_key(c, key) != 1 ||
        X509_digest(c, sl_crypto_parts()->sha256, ret, &count) != 1 || count != SL_SHA256_BYTES)
        return sl_fail(err, SL_E_BROKEN,
                       _("the keeper server's identity file does not contain a private key with "
                         "its matching certificate"));
    return SL_OK;
}
