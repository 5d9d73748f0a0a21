/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Checks a pinned certificate during the TLS handshake, before any application data is sent.
 */
#include "crypto/tls_pin.h"

#include <openssl/ssl.h>
#include <openssl/x509.h>

#include "crypto/internal.h"

void sl_tls_init_without_config(void)
{
    (void)OPENSSL_init_crypto(OPENSSL_INIT_NO_LOAD_CONFIG, NULL);
}

/* This function is not called for a resumed TLS session, so the key that was recorded earlier
 * remains. */
static void record_server_key_hash(struct sl_tls_pin *pin, const X509 *leaf)
{
    unsigned char *der = NULL;
    int len = leaf != NULL ? i2d_X509_PUBKEY(X509_get_X509_PUBKEY(leaf), &der) : -1;

    pin->has_key = len > 0;
    if (len > 0)
        sl_sha256_of((struct sl_view){ der, (size_t)len }, pin->key);
    OPENSSL_free(der);
}

static int verify_server(X509_STORE_CTX *chain, void *ctx)
{
    struct sl_tls_pin *pin = ctx;
    X509 *leaf = X509_STORE_CTX_get0_cert(chain);

    record_server_key_hash(pin, leaf);
    pin->has_actual = leaf != NULL &&
                      X509_digest(leaf, sl_crypto_get_algorithms()->sha256, pin->actual, NULL) == 1;
    /* Without a pin, OpenSSL's default verification applies. */
    if (!pin->is_set)
        return X509_verify_cert(chain) > 0;
    pin->mismatch =
        !pin->has_actual || !sl_constant_time_equal(pin->actual, pin->expected, sizeof pin->actual);
    X509_STORE_CTX_set_error(chain, pin->mismatch ? X509_V_ERR_CERT_REJECTED : X509_V_OK);
    return pin->mismatch ? 0 : 1;
}

void sl_tls_pin_install(void *ssl_ctx, struct sl_tls_pin *pin)
{
    SSL_CTX_set_keylog_callback(ssl_ctx, NULL);
    if (pin->is_set)
        SSL_CTX_set_verify(ssl_ctx, SSL_VERIFY_PEER, NULL);
    SSL_CTX_set_cert_verify_callback(ssl_ctx, verify_server, pin);
}
