/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Collects answers until a locker can be unlocked, which is the last step of a request. Answers for
 * one epoch of one locker add up, regardless of who asked and when. Each is checked against its own
 * request, and an invalid one identifies its author. Any t valid approvals unlock this one locker.
 */
#pragma once

#include "base/bytes.h"
#include "crypto/age.h"
#include "quorum/answer.h"

/* Borrows `quorum` and `locker`. In the sets, bit i is trustee i. */
struct sl_combiner {
    const struct sl_quorum *quorum;
    const struct sl_locker_key *locker;
    uint32_t approved; /* valid approvals, one per trustee */
    uint32_t refused;  /* trustees who signed a refusal and have not approved since */
    uint32_t cheaters; /* trustees who signed a false answer; a valid one from them still counts */
    struct sl_point partials[SL_TRUSTEES_MAX + 1];
};

/* Starts collecting, and checks the locker's proof. Returns SL_E_REFUSED if its key is not
 * encrypted to this quorum. */
sl_rc sl_combiner_init(const struct sl_quorum *q, const struct sl_locker_key *locker_key,
                       struct sl_combiner *ret, struct sl_err *err);
/* Counts an answer to `request`. Returns SL_E_REFUSED if the answer is false (its author is added
 * to `cheaters`), is for something else, is not signed, or was already counted. Collecting can
 * continue after that. */
sl_rc sl_combiner_add_answer(struct sl_combiner *combiner, const struct sl_request *request,
                             const struct sl_answer *a, struct sl_err *err);
/* Returns how many more trustees must approve. */
unsigned sl_combiner_count_missing_approvals(const struct sl_combiner *combiner);
/* Decrypts the locker's key with the collected approvals. Returns SL_E_REFUSED if there are too
 * few, and SL_E_BROKEN if the locker's creator encrypted something other than the identity for its
 * recipient. The caller frees *ret. */
sl_rc sl_combiner_decrypt_locker_key(const struct sl_combiner *combiner,
                                     struct sl_age_identity **ret, struct sl_err *err);
