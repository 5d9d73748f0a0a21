/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Times that an authority signs (RFC 3161): a request for the SHA-256 of something, and the reply
 * to it, judged. OpenSSL does the work. No I/O but for this machine's own roots.
 */
#pragma once

#include "base/bytes.h"
#include "crypto/derive.h"

#define SL_STAMP_NONCE_BYTES 8u
#define SL_STAMP_REPLY_MAX   20480u /* with all certificates of the chain */
#define SL_STAMP_NAME_TEXT   128u

/* Append a request for this hash; the authority is to send its certificates along. */
sl_rc sl_stamp_ask(const uint8_t hash[SL_SHA256_BYTES], const uint8_t nonce[SL_STAMP_NONCE_BYTES],
                   struct sl_buf *out, struct sl_err *err);

struct sl_stamp {
    int64_t time;                    /* seconds since 1970, as the authority signed */
    char signer[SL_STAMP_NAME_TEXT]; /* the organization in its certificate: who it is */
};
/* SL_OK: an authority that this machine knows, or one whose root is among `roots` (PEM, may be
 * empty), has signed that hash at ret->time, when its certificate held. `nonce` NULL: the reply is
 * an old one. SL_E_REFUSED: nobody who is known signed that; SL_E_BROKEN: it is no reply. */
sl_rc sl_stamp_check(struct sl_view reply, const uint8_t hash[SL_SHA256_BYTES],
                     const uint8_t *nonce, struct sl_view roots, struct sl_stamp *ret,
                     struct sl_err *err);

/* ---- replies that a stranger hands over ---- */

#define SL_STAMP_SUBJECT_TEXT 512u

struct sl_stamp_signer {
    char subject[SL_STAMP_SUBJECT_TEXT]; /* RFC 2253, printable ASCII */
    uint8_t organization[SL_SHA256_BYTES], issuer[SL_SHA256_BYTES],
        key[SL_SHA256_BYTES]; /* hashes */
};
/* Describe the certificate that the reply's signature names. It is the real signer only if
 * sl_stamp_check() accepts the reply. False: the reply is malformed. */
bool sl_stamp_signer_of(struct sl_view reply, struct sl_stamp_signer *ret);
/* Two certificates belong to one authority if they share the organization, issuer or key. */
bool sl_stamp_same_authority(const struct sl_stamp_signer *a, const struct sl_stamp_signer *b);
