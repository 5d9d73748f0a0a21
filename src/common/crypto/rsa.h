/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A compact form of RSA private keys. It holds only the two primes and the public exponent, from
 * which OpenSSL computes the rest. A 4096-bit key takes 500 bytes instead of the 3,300 of its file.
 */
#pragma once

#include "crypto/secret.h"

/* the public exponent and the primes, most significant byte first */
#define SL_RSA_COMPACT_NUMBERS 3
sl_rc sl_rsa_compact_from_numbers(const struct sl_view numbers[SL_RSA_COMPACT_NUMBERS],
                                  struct sl_secret **ret, struct sl_err *err);
/* Converts a PEM private key to the compact form. `passphrase` may be "". Returns SL_E_USAGE unless
 * it is a two-prime RSA key. The caller owns *ret. */
sl_rc sl_rsa_compact_from_pem(struct sl_view pem, const char *passphrase, struct sl_secret **ret,
                              struct sl_err *err);
bool sl_rsa_is_compact(struct sl_view key);
/* Converts the compact form back to NUL-terminated PEM. Returns SL_E_BROKEN if the numbers do not
 * form a key. The caller owns *pem. */
sl_rc sl_rsa_compact_to_pem(struct sl_view compact, struct sl_secret **pem, struct sl_err *err);
