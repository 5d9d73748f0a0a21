/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Detects two names under a joint letter that may be the same person: spelt differently, with the
 * words in another order, or in another script with the same telephone number. A match is only a
 * reason to ask, and decides nothing. No I/O.
 */
#pragma once

#include "signing/joint_letter.h"

#define SL_CONTACTS_MAX 8u /* contacts compared for each signer */

/* Every member is a short hash, or 0 if the value is absent. */
struct sl_contact {
    uint64_t whole;
    uint64_t shortened; /* short form: @sara for t.me/sara */
};
struct sl_traits {
    uint64_t letters, words; /* of the name */
    struct sl_contact contacts[SL_CONTACTS_MAX];
    size_t contact_count;
};
/* Computes the traits of a name, which must be valid. */
void sl_traits_of(const struct sl_joint_name *n, struct sl_traits *ret);

bool sl_are_twins(const struct sl_traits *a, const struct sl_traits *b);
