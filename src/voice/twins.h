/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Two names under a joint letter that may be one person: spelt otherwise, turned round, in another
 * script with the same telephone. It is a reason to ask, and decides nothing. No I/O.
 */
#pragma once

#include "voice/joint.h"

#define SL_CONTACTS_MAX 8u /* compared of one signer */

/* Every member is a short hash; 0: there is none. */
struct sl_contact {
    uint64_t whole;
    uint64_t shortened; /* how else it is written: @sara for t.me/sara */
};
struct sl_traits {
    uint64_t letters, words; /* of the name */
    struct sl_contact contacts[SL_CONTACTS_MAX];
    size_t contact_count;
};
/* Of a name without a fault. */
void sl_traits_of(const struct sl_joint_name *n, struct sl_traits *ret);

bool sl_are_twins(const struct sl_traits *a, const struct sl_traits *b);
