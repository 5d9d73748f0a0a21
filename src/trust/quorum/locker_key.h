/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A locker's key, encrypted to the quorum as in TDH2 (Shoup and Gennaro, "Securing threshold
 * cryptosystems against chosen ciphertext attack"): C = r G, C' = r G', and a symmetric key derived
 * from r Y. A proof, bound to the production, locker and epoch, shows that the creator knows r.
 * Without it, an attacker could publish a locker with another locker's C + x G, and trustees would
 * unlock that other locker.
 */
#pragma once

#include "base/bytes.h"
#include "crypto/age.h"
#include "crypto/group.h"
#include "format/object_name.h"
#include "quorum/quorum.h"

/* maximum length of a recipient as text; hybrid recipients are long */
#define SL_RECIPIENT_MAX             2048u
#define SL_LOCKER_KEY_PLAINTEXT_MAX  512u /* maximum length of an identity as text */
#define SL_LOCKER_KEY_CIPHERTEXT_MAX (SL_LOCKER_KEY_PLAINTEXT_MAX + 16u)
/* bytes before the recipient and the encrypted identity */
#define SL_LOCKER_KEY_HEADER_BYTES   200u
#define SL_LOCKER_KEY_BYTES_MAX                                                                    \
    (SL_LOCKER_KEY_HEADER_BYTES + SL_RECIPIENT_MAX + SL_LOCKER_KEY_CIPHERTEXT_MAX)

struct sl_dleq_proof { /* public proof of discrete logarithm equality (RFC 9497) */
    struct sl_scalar challenge, response;
};

/* encrypted, and so public; no pointers */
struct sl_locker_key {
    uint8_t production[SL_PRODUCTION_BYTES];
    struct sl_id locker;
    uint32_t epoch;                       /* of the locker's key */
    char recipient[SL_RECIPIENT_MAX + 1]; /* in age's text form */
    struct sl_point c, c2;                /* C and C' */
    struct sl_dleq_proof proof;
    size_t ciphertext_bytes;
    uint8_t ciphertext[SL_LOCKER_KEY_CIPHERTEXT_MAX]; /* the encrypted identity text and its tag */
};

/* Encrypts `identity` to the quorum. r is wiped, and *ret is public. Returns SL_E_SYSTEM when
 * memory runs out. */
sl_rc sl_locker_key_encrypt(const struct sl_quorum *q, const struct sl_id *locker, uint32_t epoch,
                            const struct sl_age_identity *identity, struct sl_locker_key *ret,
                            struct sl_err *err);

/* Checks that the locker belongs to this production, and was encrypted to this quorum by someone
 * who knows r. Returns SL_E_REFUSED otherwise. It must be called before any use of C. The quorum's
 * epoch does not matter, because resharing preserves Y. */
sl_rc sl_locker_key_verify(const struct sl_quorum *q, const struct sl_locker_key *locker_key,
                           struct sl_err *err);

/* Append the encoding, and parse one that fills `in` exactly. Only the layout is checked;
 * sl_locker_key_verify() verifies the proof. */
sl_rc sl_locker_key_write(const struct sl_locker_key *locker_key, struct sl_buf *out,
                          struct sl_err *err);
sl_rc sl_locker_key_read(struct sl_view in, struct sl_locker_key *ret, struct sl_err *err);
