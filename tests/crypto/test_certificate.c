/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Certificates of our own making: what a stranger who scans a network sees of them. OpenSSL reads
 * what we wrote.
 */
#include "crypto/certificate.h"

#include <openssl/bio.h>
#include <openssl/pem.h>
#include <openssl/x509.h>

#include "fixture.h"

#define MANY 8u

static X509 *read_one(const struct sl_secret *pem)
{
    struct sl_view text = sl_secret_expose(pem);
    BIO *in = BIO_new_mem_buf(text.at, (int)text.len);
    X509 *c = PEM_read_bio_X509(in, NULL, NULL, NULL);

    BIO_free(in);
    return c;
}

static void certificates__share_neither_name_nor_dates(void)
{
    X509 *made[MANY] = { 0 };

    for (size_t i = 0; i < MANY; i++) {
        SL_AUTO_FREE(secret) *pem = NULL;
        uint8_t fingerprint[SL_SHA256_BYTES];
        CHECK_EQ(sl_certificate_generate_with_key(&pem, NULL), SL_OK);
        CHECK_EQ(sl_certificate_fingerprint(sl_secret_expose(pem), fingerprint, NULL), SL_OK);
        made[i] = read_one(pem);
        CHECK(made[i] != NULL);
    }
    for (size_t i = 0; i < MANY; i++) {
        for (size_t j = 0; j < i; j++) {
            CHECK(X509_NAME_cmp(X509_get_subject_name(made[i]), X509_get_subject_name(made[j])) !=
                  0);
            CHECK(ASN1_TIME_compare(X509_get0_notBefore(made[i]), X509_get0_notBefore(made[j])) !=
                  0);
            CHECK(ASN1_TIME_compare(X509_get0_notAfter(made[i]), X509_get0_notAfter(made[j])) != 0);
        }
    }
    for (size_t i = 0; i < MANY; i++)
        X509_free(made[i]);
}

static void certificate__is_valid_for_many_years(void)
{
    SL_AUTO_FREE(secret) *pem = NULL;
    time_t earliest = 1767225600, latest = 1893456000; /* 2026 and 2030 */

    CHECK_EQ(sl_certificate_generate_with_key(&pem, NULL), SL_OK);
    X509 *c = read_one(pem);
    CHECK_EQ(X509_cmp_time(X509_get0_notBefore(c), &earliest), -1);
    CHECK_EQ(X509_cmp_time(X509_get0_notAfter(c), &latest), 1);
    X509_free(c);
}

static const struct check_case cases[] = {
    CASE(certificates__share_neither_name_nor_dates),
    CASE(certificate__is_valid_for_many_years),
};

READY_MAIN(cases)
