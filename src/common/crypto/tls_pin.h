/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * TLS certificate pinning. net/ has libcurl create the TLS context, and this module configures it
 * to verify the server's certificate by its SHA-256. The context is passed as void *, so that only
 * the crypto module includes OpenSSL headers.
 */
#pragma once

#include "crypto/derive.h"

struct sl_tls_pin {
    bool is_set; /* false: verify against the context's certificate authorities */
    uint8_t expected[SL_SHA256_BYTES]; /* SHA-256 of the certificate, DER */
    bool mismatch;                     /* set when a server presented a different certificate */
    bool has_key;                      /* a server presented a certificate, so `key` is valid */
    uint8_t key[SL_SHA256_BYTES];      /* that server's public key (SHA-256 of its SPKI) */
    bool has_actual;                   /* `actual` is valid */
    uint8_t actual[SL_SHA256_BYTES];   /* SHA-256 of the certificate that was presented */
};

/* Stops OpenSSL from reading any configuration file. Call it before any library that would load
 * one. */
void sl_tls_init_without_config(void);

/* Configures an SSL_CTX to log no keys (libcurl honours SSLKEYLOGFILE) and to record the server's
 * public key. If the pin is set, only a server with exactly that certificate is accepted; names,
 * dates and certificate authorities are not checked. `pin` must outlive the context. */
void sl_tls_pin_install(void *ssl_ctx, struct sl_tls_pin *pin);
