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

#define SERIAL_BYTES     16u
#define NAME_BYTES       32u
#define SECONDS_PER_DAY  86400
/* A certificate becomes valid within sixteen years after this time, 2010-01-01. */
#define EARLIEST_START   1262304000
#define START_RANGE_DAYS 5844u
#define VALID_DAYS_MIN   7305u /* A certificate stays valid for twenty to sixty years. */
#define VALID_RANGE_DAYS 14610u

static void free_bio(BIO **b)
{
    BIO_free(*b);
}

static void free_key(EVP_PKEY **k)
{
    EVP_PKEY_free(*k);
}

static void free_x509(X509 **cert)
{
    X509_free(*cert);
}

#define AUTO(kind) __attribute__((cleanup(free_##kind)))

static sl_rc fail_openssl(struct sl_err *err)
{
    return sl_fail(err, SL_E_SYSTEM, _("cannot create a certificate: OpenSSL failed"));
}

static bool set_random_serial(X509 *cert)
{
    uint8_t serial[SERIAL_BYTES];

    sl_random_bytes(serial, sizeof serial);
    /* This makes the serial number positive, and gives it a fixed length. */
    serial[0] = (uint8_t)((serial[0] & 0x3f) | 0x40);
    BIGNUM *n = BN_bin2bn(serial, sizeof serial, NULL);
    bool ok = n != NULL && BN_to_ASN1_INTEGER(n, X509_get_serialNumber(cert)) != NULL;
    BN_free(n);
    return ok;
}

static uint32_t random_below(uint32_t limit)
{
    uint32_t number = 0;

    sl_random_bytes(&number, sizeof number);
    return number % limit; /* The slight modulo bias does not matter for names and dates. */
}

/* The name is random and resembles an ordinary host name, so that a network scan for one name finds
 * only one server. */
static void generate_random_host_name(char ret[NAME_BYTES])
{
    static const char *const separators[] = { "", "-", "." }, *const suffixes[] = { "", ".local",
                                                                                    ".lan" };
    const char *a = sl_bip39_get_word(random_below(SL_WORD_COUNT)),
               *b = sl_bip39_get_word(random_below(SL_WORD_COUNT));

    (void)snprintf(ret, NAME_BYTES, "%s%s%s%s", a, separators[random_below(3)], b,
                   suffixes[random_below(3)]);
}

/* The dates do not depend on the current time, so they do not reveal when the server was set up.
 * The expiry date is far in the future. */
static bool set_random_validity(X509 *cert)
{
    time_t from = (time_t)EARLIEST_START + (time_t)random_below(START_RANGE_DAYS * SECONDS_PER_DAY);
    int days = (int)(VALID_DAYS_MIN + random_below(VALID_RANGE_DAYS));

    return ASN1_TIME_adj(X509_getm_notBefore(cert), from, 0, 0) != NULL &&
           ASN1_TIME_adj(X509_getm_notAfter(cert), from, days, 0) != NULL;
}

static bool build_certificate(X509 *cert, EVP_PKEY *key)
{
    X509_NAME *name = X509_get_subject_name(cert);
    char text[NAME_BYTES];

    generate_random_host_name(text);
    return X509_set_version(cert, X509_VERSION_3) == 1 && set_random_serial(cert) &&
           set_random_validity(cert) &&
           X509_NAME_add_entry_by_txt(name, "CN", MBSTRING_ASC, (const unsigned char *)text, -1, -1,
                                      0) == 1 &&
           X509_set_issuer_name(cert, name) == 1 && X509_set_pubkey(cert, key) == 1 &&
           X509_sign(cert, key, EVP_sha256()) > 0;
}

sl_rc sl_certificate_generate_with_key(struct sl_secret **ret, struct sl_err *err)
{
    AUTO(key) EVP_PKEY *key = EVP_EC_gen("P-256");
    AUTO(x509) X509 *cert = X509_new();
    AUTO(bio) BIO *out = BIO_new(BIO_s_secmem());
    char *at = NULL;

    /* This asserts that OpenSSL was already initialised, without its configuration file. */
    (void)sl_crypto_get_algorithms();
    if (key == NULL || cert == NULL || out == NULL || !build_certificate(cert, key) ||
        PEM_write_bio_PKCS8PrivateKey(out, key, NULL, NULL, 0, NULL, NULL) != 1 ||
        PEM_write_bio_X509(out, cert) != 1)
        return fail_openssl(err);
    long len = BIO_get_mem_data(out, &at);
    if (len <= 0 || len > (long)SL_CERTIFICATE_PEM_MAX)
        return fail_openssl(err);
    sl_rc rc = sl_secret_copy((struct sl_view){ (const uint8_t *)at, (size_t)len }, ret, err);
    sl_wipe(at, (size_t)len);
    return rc;
}

sl_rc sl_certificate_fingerprint(struct sl_view pem, uint8_t ret[SL_SHA256_BYTES],
                                 struct sl_err *err)
{
    AUTO(bio) BIO *key_in = NULL;
    AUTO(bio) BIO *cert_in = NULL;
    AUTO(key) EVP_PKEY *key = NULL;
    AUTO(x509) X509 *cert = NULL;
    unsigned count = 0;

    if (pem.len == 0 || pem.len > SL_CERTIFICATE_PEM_MAX)
        return sl_fail(err, SL_E_BROKEN,
                       _("the keeper server's identity file does not contain a private key with "
                         "its matching certificate"));
    key_in = BIO_new_mem_buf(pem.at, (int)pem.len);
    cert_in = BIO_new_mem_buf(pem.at, (int)pem.len);
    if (key_in == NULL || cert_in == NULL)
        return sl_fail_memory(err);
    /* Our keys are not encrypted. An empty passphrase stops OpenSSL from prompting at the
     * terminal. */
    char empty_passphrase[] = "";
    key = PEM_read_bio_PrivateKey(key_in, NULL, NULL, empty_passphrase);
    cert = PEM_read_bio_X509(cert_in, NULL, NULL, empty_passphrase);
    if (key == NULL || cert == NULL || X509_check_private_key(cert, key) != 1 ||
        X509_digest(cert, sl_crypto_get_algorithms()->sha256, ret, &count) != 1 ||
        count != SL_SHA256_BYTES)
        return sl_fail(err, SL_E_BROKEN,
                       _("the keeper server's identity file does not contain a private key with "
                         "its matching certificate"));
    return SL_OK;
}
