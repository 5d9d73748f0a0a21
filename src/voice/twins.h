/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Two names under a joint letter that may be one person: spelt otherwise, turned round, in another
 * script with the same telephone. It is a reason to ask, and decides nothing. No I/O.
 */
#pragma once

#include "voice/joint.h"

enum { SL_TRAIT_LETTERS, SL_TRAIT_WORDS, SL_TRAIT_NUMBER, SL_TRAIT_ADDRESS, SL_TRAITS };
struct sl_traits { /* each as a short hash; 0: this name has none */
    uint64_t of[SL_TRAITS];
};
/* Of a name without a fault. */
void sl_traits_of(const struct sl_joint_name *n, struct sl_traits *ret);

static inline bool sl_are_twins(const struct sl_traits *a, const struct sl_traits *b)
{
    for (size_t i = 0; i < SL_TRAITS; i++)
        if (a->of[i] != 0 && a->of[i] == b->of[i])
            return true;
    return false;
}
