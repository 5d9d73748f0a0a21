/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A compact form of RSA private keys. It holds only the two primes and the public exponent, from
 * which OpenSSL computes the rest. A 4096-bit key takes 500 bytes instead of the 3,300 of its file.
 */
#pragma once

#include "crypto/secret.h"

#define SL_RSA_KEPT 3 /* the public exponent and the primes, most significant byte first */
sl_rc sl_rsa_keep(const struct sl_view numbers[SL_RSA_KEPT], struct sl_secret **ret,
                  struct sl_err *err);
/* Converts a PEM private key to the compact form. `words` is its passphrase, or "". Returns
 * SL_E_USAGE unless it is a two-prime RSA key. The caller owns *ret. */
sl_rc sl_rsa_shorten(struct sl_view pem, const char *words, struct sl_secret **ret,
                     struct sl_err *err);
bool sl_rsa_is_short(struct sl_view key);
/* Converts the compact form back to NUL-terminated PEM. Returns SL_E_BROKEN if the numbers do not
 * form a key. The caller owns *pem. */
sl_rc sl_rsa_restore(struct sl_view shortened, struct sl_secret **pem, struct sl_err *err);
