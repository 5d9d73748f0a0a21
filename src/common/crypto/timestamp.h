/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * RFC 3161 timestamps, using OpenSSL: builds a request for a SHA-256 hash and verifies the
 * timestamp authority's reply. The only I/O is reading the system's root certificates.
 */
#pragma once

#include "base/bytes.h"
#include "crypto/derive.h"

#define SL_TIMESTAMP_NONCE_BYTES 8u
#define SL_TIMESTAMP_REPLY_MAX   20480u /* including the full certificate chain */
#define SL_TIMESTAMP_NAME_TEXT   128u

/* False in the app, which has no OpenSSL and reads no reply. */
extern const bool sl_timestamp_can_verify;

/* Appends a timestamp request for this hash, which asks the authority to include its
 * certificates. */
sl_rc sl_timestamp_build_request(const uint8_t hash[SL_SHA256_BYTES],
                                 const uint8_t nonce[SL_TIMESTAMP_NONCE_BYTES], struct sl_buf *out,
                                 struct sl_err *err);

struct sl_timestamp {
    int64_t time;                        /* seconds since 1970, as signed by the authority */
    char signer[SL_TIMESTAMP_NAME_TEXT]; /* the organisation in the authority's certificate */
};
/* Verifies a reply. SL_OK means that a trusted authority signed `hash` at ret->time, while its
 * certificate was valid. An authority is trusted if its root is in the system's store or in `roots`
 * (PEM, may be empty). `nonce` is NULL for a stored reply. Returns SL_E_REFUSED if no trusted
 * authority signed the hash, and SL_E_BROKEN if the reply is malformed. */
sl_rc sl_timestamp_verify_reply(struct sl_view reply, const uint8_t hash[SL_SHA256_BYTES],
                                const uint8_t *nonce, struct sl_view roots,
                                struct sl_timestamp *ret, struct sl_err *err);

/* ---- replies from an untrusted source ---- */

#define SL_TIMESTAMP_SUBJECT_TEXT 512u

struct sl_timestamp_signer {
    char subject[SL_TIMESTAMP_SUBJECT_TEXT]; /* RFC 2253, printable ASCII */
    uint8_t organization[SL_SHA256_BYTES], issuer[SL_SHA256_BYTES],
        key[SL_SHA256_BYTES]; /* hashes */
};
/* Describes the certificate that the reply's signature names. It is the real signer only if
 * sl_timestamp_verify_reply() accepts the reply. Returns false if the reply is malformed. */
bool sl_timestamp_get_signer(struct sl_view reply, struct sl_timestamp_signer *ret);
/* Two certificates belong to one authority if they share the organization, issuer or key. */
bool sl_timestamp_is_same_authority(const struct sl_timestamp_signer *a,
                                    const struct sl_timestamp_signer *b);
