/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The two halves of an RFC 3161 reply: what it claims, and the root certificate that vouches for
 * it. Neither alone validates a timestamp; sl_timestamp_verify_reply() does.
 */
#pragma once

#include "crypto/timestamp.h"

#define SL_TIMESTAMP_ROOT_MAX 16384u /* one certificate as PEM */

/* Returns the time and signer of a reply that is for `hash` and is signed with the certificate that
 * it contains, otherwise SL_E_BROKEN. Anybody can create such a reply. */
sl_rc sl_timestamp_read_claimed_time(struct sl_view reply, const uint8_t hash[SL_SHA256_BYTES],
                                     struct sl_timestamp *ret, struct sl_err *err);

/* Appends, as PEM, the root of the signer's chain at the time of signing. The root must be in
 * `roots` (PEM) or, with `use_system_roots`, in the system's store; otherwise returns
 * SL_E_REFUSED. */
sl_rc sl_timestamp_export_root_certificate(struct sl_view reply, struct sl_view roots,
                                           bool use_system_roots, struct sl_buf *out,
                                           struct sl_err *err);

/* Appends only the certificates in `pem`. Returns SL_E_USAGE if it has none. */
sl_rc sl_timestamp_copy_pem_certificates(struct sl_view pem, struct sl_buf *out,
                                         struct sl_err *err);
