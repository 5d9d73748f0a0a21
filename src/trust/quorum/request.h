/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A request to unlock one epoch of one locker (docs/format/quorum.md). It states the requester, the
 * reason and the expiry, and is signed by the requester. It only names the locker: a trustee takes
 * C from the journal. The reason and expiry are enforced by programs and people, not by
 * cryptography.
 */
#pragma once

#include "base/bytes.h"
#include "crypto/derive.h"
#include "crypto/sign.h"
#include "format/object_name.h"
#include "quorum/locker_key.h"

#define SL_REQUEST_REASON_MAX   600u /* bytes of UTF-8 */
#define SL_REQUEST_HEADER_BYTES 132u /* bytes before recipient and reason */
#define SL_REQUEST_BYTES_MAX                                                                       \
    (SL_REQUEST_HEADER_BYTES + SL_RECIPIENT_MAX + SL_REQUEST_REASON_MAX + 64u)

struct sl_request { /* public; no pointers */
    uint8_t production[SL_PRODUCTION_BYTES];
    uint32_t quorum_epoch;
    struct sl_id id; /* random, so that a repeated request is distinct */
    struct sl_id locker;
    uint32_t locker_epoch;
    int64_t expires;                         /* seconds since 1970 UTC; 0: never */
    uint8_t requester[SL_SIGN_PUBLIC_BYTES]; /* the signer; filled in on writing */
    /* age recipient, as text, to which answers are encrypted */
    char recipient[SL_RECIPIENT_MAX + 1];
    /* untrusted: pass through sl_message_escape() before printing */
    char reason[SL_REQUEST_REASON_MAX + 1];
    uint8_t hash[SL_SHA256_BYTES]; /* of the signed bytes; filled in on writing and on reading */
};

/* Initialises a request for this locker, with the epochs and a random id. The caller adds the
 * expiry, recipient and reason. */
void sl_request_init(const struct sl_quorum *q, const struct sl_locker_key *locker_key,
                     struct sl_request *ret);
/* Signs the request with the requester's key and appends it, filling in `requester` and `hash`.
 * Returns SL_E_USAGE if the recipient or reason is empty, too long or not UTF-8. */
sl_rc sl_request_write_signed(struct sl_request *r, const struct sl_sign_key *key,
                              struct sl_buf *out, struct sl_err *err);
/* Parses a request that fills `in` exactly. Returns SL_E_BROKEN if it is malformed, and
 * SL_E_REFUSED if it is not signed by the key that it names. The journal decides whether that key
 * may make requests. */
sl_rc sl_request_read_and_verify(struct sl_view in, struct sl_request *ret, struct sl_err *err);

/* Checks that the request is for this quorum, locker and locker epoch. Returns SL_E_REFUSED with
 * the mismatch otherwise. */
sl_rc sl_request_check_matches_locker(const struct sl_quorum *q,
                                      const struct sl_locker_key *locker_key,
                                      const struct sl_request *r, struct sl_err *err);
/* Returns SL_E_REFUSED if the request has expired at `now` (seconds since 1970 UTC). Expiry is
 * advisory: it does not invalidate any answer. */
sl_rc sl_request_check_not_expired(const struct sl_request *r, int64_t now, struct sl_err *err);
