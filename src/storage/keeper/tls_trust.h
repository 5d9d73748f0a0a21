/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * TLS settings for the keepers that use HTTP. Converts the labels `pin`, `key-pin` and `tls`, and
 * the credential `ca`, to the form that the HTTP client needs. All kinds share this parser, so that
 * a pin means the same everywhere.
 */
#pragma once

#include "keeper/credentials.h"
#include "net/net.h"

struct sl_tls_trust {
    struct sl_net_trust net; /* for sl_net_new(); its `ca` points into `ca` below */
    uint8_t *ca;             /* owned; NULL if no certificate authority was given */
};

/* Parses the settings into *ret, which the caller clears after freeing the sl_net that uses it. If
 * none are given, *ret is all zero and the system's certificate authorities apply. A fingerprint is
 * a SHA-256 in 64 hex digits, optionally in pairs separated by colons; `ca` is base64-encoded PEM.
 * SL_E_USAGE names the wrong setting without showing any value, and leaves *ret unchanged. */
sl_rc sl_tls_trust_parse(const char *labels, const struct sl_secret *credentials,
                         struct sl_tls_trust *ret, struct sl_err *err);
/* Frees what *t holds, and zeroes it. */
void sl_tls_trust_clear(struct sl_tls_trust *t);

/* Sets *ret for `tls=no`, which requests plain HTTP even to another machine. *ret is false for
 * `tls=yes` or no label. Any other value is SL_E_USAGE. */
sl_rc sl_tls_is_disabled(const char *labels, bool *ret, struct sl_err *err);
