/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Detects two names under a joint letter that may be the same person: spelt differently, with the
 * words in another order, or in another script with the same telephone number. A match is only a
 * reason to ask, and decides nothing. No I/O.
 */
#pragma once

#include "signing/joint_letter.h"

#define SL_CONTACT_HASHES_MAX 8u /* contacts compared for each signer */

/* Every member is a short hash, or 0 if the value is absent. */
struct sl_contact_hash {
    uint64_t full;
    uint64_t shortened; /* short form: @sara for t.me/sara */
};
struct sl_duplicate_traits {
    /* of the name: its letters in sequence, and its words in any order */
    uint64_t letters_hash, tokens_hash;
    struct sl_contact_hash contacts[SL_CONTACT_HASHES_MAX];
    size_t contact_count;
};
/* Computes the traits of a name, which must be valid. */
void sl_duplicate_traits_from_signer(const struct sl_joint_name *n,
                                     struct sl_duplicate_traits *ret);

bool sl_duplicate_traits_match(const struct sl_duplicate_traits *a,
                               const struct sl_duplicate_traits *b);
