/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks a pinned certificate during the TLS handshake, before any application data is sent.
 */
#include "crypto/tls_pin.h"

#include <openssl/ssl.h>
#include <openssl/x509.h>

#include "crypto/internal.h"

void sl_tls_start(void)
{
    (void)OPENSSL_init_crypto(OPENSSL_INIT_NO_LOAD_CONFIG, NULL);
}

/* Not asked where a session is resumed: then the key is the one that was noted before. */
static void note_key(struct sl_tls_pin *pin, const X509 *leaf)
{
    unsigned char *der = NULL;
    int len = leaf != NULL ? i2d_X509_PUBKEY(X509_get_X509_PUBKEY(leaf), &der) : -1;

    pin->shown = len > 0;
    if (len > 0)
        sl_sha256_of((struct sl_view){ der, (size_t)len }, pin->key);
    OPENSSL_free(der);
}

static int judge(X509_STORE_CTX *shown, void *who)
{
    struct sl_tls_pin *pin = who;
    X509 *leaf = X509_STORE_CTX_get0_cert(shown);

    note_key(pin, leaf);
    pin->hashed =
        leaf != NULL && X509_digest(leaf, sl_crypto_parts()->sha256, pin->have, NULL) == 1;
    if (!pin->is_set)
        return X509_verify_cert(shown) > 0; /* what OpenSSL does where nobody judges */
    pin->differs = !pin->hashed || !sl_same(pin->have, pin->want, sizeof pin->have);
    X509_STORE_CTX_set_error(shown, pin->differs ? X509_V_ERR_CERT_REJECTED : X509_V_OK);
    return pin->differs ? 0 : 1;
}

void sl_tls_prepare(void *ssl_ctx, struct sl_tls_pin *pin)
{
    SSL_CTX_set_keylog_callback(ssl_ctx, NULL);
    if (pin->is_set)
        SSL_CTX_set_verify(ssl_ctx, SSL_VERIFY_PEER, NULL);
    SSL_CTX_set_cert_verify_callback(ssl_ctx, judge, pin);
}
