/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Computes every statement about copies, raids and disks to carry, from what is known about each
 * roll (SHOOT-5, SHOOT-6). It does no I/O. In each mask, bit i stands for keepers[i].
 */
#pragma once

#include <safelight/rotation.h>

#include "format/session.h"
#include "keeper/sets.h"

/* A keeper of the roll's set that is in none of the first three masks is unknown. */
struct sl_rotation_roll {
    uint32_t verified, copied, lacking;
    uint32_t updatable; /* those of `lacking` for which this key has what `send` needs */
    unsigned set;
    char number[SL_ROLL_NUMBER_TEXT];
    uint64_t bytes_each; /* its size at one keeper */
    bool is_proxy;
};

struct sl_rotation_facts {
    const struct sl_keeper_info *keepers;
    size_t keeper_count;
    unsigned need;
    uint32_t connected, lost;
    uint32_t remote;      /* servers that a raid here would not take */
    uint32_t closed_sets; /* bit n: the administrator has closed set n */
    /* Space for footage at each connected disk, without the reserve. UINT64_MAX: unknown. */
    uint64_t free_bytes[SL_KEEPERS_MAX];
    int64_t seen_at[SL_KEEPERS_MAX], verified_at[SL_KEEPERS_MAX];
    const struct sl_rotation_roll *rolls; /* the finished rolls, oldest first */
    size_t roll_count;
    bool own_rolls_only, incomplete;
};

void sl_rotation_evaluate(const struct sl_rotation_facts *facts, struct sl_rotation *ret);

enum sl_survival { SL_SURVIVES_NO, SL_SURVIVES_UNKNOWN, SL_SURVIVES_YES };
/* Returns whether a roll survives a raid that takes the connected disks. Only verified copies give
 * a yes. facts->rolls is not used. */
enum sl_survival sl_rotation_roll_survives(const struct sl_rotation_facts *facts,
                                           const struct sl_rotation_roll *roll);
