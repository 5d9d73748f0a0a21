/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * A trustee's yes to an order, or to the public block of the new trustees that it names
 * (docs/format/order.md, "Yes"). It is made with the share: who has none any more orders nothing.
 * Whoever gathers yeses can open nothing with them, and an answer to a request is none.
 */
#pragma once

#include "base/bytes.h"
#include "quorum/answer.h"
#include "quorum/quorum.h"

#define SL_YES_BYTES_MAX (16u + SL_ANSWER_BYTES + SL_SHA256_BYTES + SL_QUORUM_BYTES_MAX)

struct sl_yes {                     /* public; no pointers */
    struct sl_answer answer;        /* which trustee, of which epoch */
    uint8_t order[SL_SHA256_BYTES]; /* of the order's text */
    bool to_block;          /* it is to the block that came of that order, not to the order */
    struct sl_quorum block; /* that block */
};

/* Append the body for care of a yes to the order with this SHA-256, or to `block`, which came of it
 * (NULL: to the order). A trustee of `q` says it, with the share and signing key that `q` knows;
 * new trustees accept with q == block. SL_E_REFUSED where these do not fit. Whether the order
 * holds, and whether another block was handed over to before, is the caller's to ask. */
sl_rc sl_yes_write(const struct sl_quorum *q, const struct sl_share *share,
                   const struct sl_sign_key *key, const uint8_t order[SL_SHA256_BYTES],
                   const struct sl_quorum *block, struct sl_buf *out, struct sl_err *err);
/* The hash that a yes to that block of that order cites. */
sl_rc sl_yes_cited(const uint8_t order[SL_SHA256_BYTES], const struct sl_quorum *block,
                   uint8_t ret[SL_SHA256_BYTES], struct sl_err *err);
/* Read one that fills `in`. SL_E_BROKEN. Says nothing of whether it is true. */
sl_rc sl_yes_read(struct sl_view in, const uint8_t production[SL_PRODUCTION_BYTES],
                  struct sl_yes *ret, struct sl_err *err);
/* Whether it was said by that trustee of this quorum, with their share. SL_E_REFUSED says what is
 * otherwise. */
sl_rc sl_yes_check(const struct sl_quorum *q, const struct sl_yes *y, struct sl_err *err);
