/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * The table of copies: each card against each keeper and the copy abroad (AWAY-8). A kit fills it
 * from its own records (update/), and a member from the journal (status/). It does no I/O. In each
 * mask, bit i stands for keepers[i].
 */
#pragma once

#include <safelight.h>

#include "format/session.h"
#include "keeper/sets.h"

struct sl_copy_table {
    /* Owns the rows. Of each, fill in all but `unknown`, the outcomes and `next_proxy`. */
    struct sl_copies copies;
    const struct sl_keeper_info *keepers;
    size_t keeper_count;
    unsigned need;
    uint32_t remote; /* servers that a raid here would not take */
    uint32_t abroad; /* keepers that a standing report counts; no advice calls them back */
    uint32_t same_disk[SL_KEEPERS_MAX]; /* other keepers that would die with each */
    uint32_t closed_sets;               /* bit n: the administrator has closed set n */
    enum sl_kit_state kit_state;
    /* Space for footage at each connected disk, without the reserve. UINT64_MAX: unknown. */
    uint64_t free_bytes[SL_KEEPERS_MAX];
    int64_t seen_at[SL_KEEPERS_MAX], verified_at[SL_KEEPERS_MAX];
    bool own_rolls_only, incomplete;
};

void sl_copy_table_clear(struct sl_copy_table *table);

/* Completes the cells, joins the proxy clips to their cards, and decides where each card would
 * remain after a raid or a dead disk. */
sl_rc sl_copy_table_evaluate(struct sl_copy_table *table, struct sl_err *err);

/* Returns where a roll would remain after a raid here, if no copy abroad existed. The row need not
 * be in the table. */
enum sl_remains sl_copy_table_keepers_after_raid(const struct sl_copy_table *table,
                                                 const struct sl_copies_row *row);

/* Returns the keepers of a set that are not gone. */
uint32_t sl_copy_table_keepers_of_set(const struct sl_copy_table *table, unsigned set);
/* The same, without the servers. */
uint32_t sl_copy_table_disks_of_set(const struct sl_copy_table *table, unsigned set);
