/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Self-signed server certificates: a P-256 key (browsers do not accept Ed25519 here) and an X.509
 * certificate with a random name and dates. Clients know the fingerprint in advance and check
 * nothing else, and a network scan finds nothing that two servers have in common. OpenSSL generates
 * the key with its own random source; the key is used only for TLS, whose nonces also come from the
 * library.
 */
#pragma once

#include "base/bytes.h"
#include "crypto/derive.h"
#include "crypto/secret.h"

#define SL_CERTIFICATE_PEM_MAX 8192u /* key and certificate together */

/* Generates a key and its certificate as one concatenated PEM text, without a NUL. The caller owns
 * *ret. Returns SL_E_SYSTEM if out of memory or if OpenSSL fails. */
sl_rc sl_certificate_generate_with_key(struct sl_secret **ret, struct sl_err *err);

/* Computes the SHA-256 of the certificate (DER) in such a text, and checks that the key matches it.
 * Returns SL_E_BROKEN if the key does not match or the text is malformed. */
sl_rc sl_certificate_fingerprint(struct sl_view pem, uint8_t ret[SL_SHA256_BYTES],
                                 struct sl_err *err);
