/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * An RFC 3161 reply in two halves: what it claims, and the root certificate that vouches for it.
 * Neither half alone makes a date valid; sl_stamp_check() does.
 */
#pragma once

#include "crypto/stamp.h"

#define SL_STAMP_ROOT_MAX 16384u /* one certificate as PEM */

/* The time and signer of a reply that is for `hash` and is signed with the certificate it carries.
 * Anybody can make such a reply. SL_E_BROKEN otherwise. */
sl_rc sl_stamp_claim(struct sl_view reply, const uint8_t hash[SL_SHA256_BYTES],
                     struct sl_stamp *ret, struct sl_err *err);

/* Append, as PEM, the root in which the signer's chain ended when it signed: one of `roots` (PEM),
 * or with `system` one of the system's store. SL_E_REFUSED: it ends in none of them. */
sl_rc sl_stamp_root(struct sl_view reply, struct sl_view roots, bool system, struct sl_buf *out,
                    struct sl_err *err);

/* Append the certificates in `pem`, and nothing else of it. SL_E_USAGE: it has none. */
sl_rc sl_stamp_roots_copy(struct sl_view pem, struct sl_buf *out, struct sl_err *err);
