/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Finds out which rolls each keeper holds, for `status`, `keeper list` and the health.
 */
#pragma once

#include <safelight.h>

#include "audit/health_survey.h"
#include "production/production.h"
#include "restore/holders.h"
#include "rotation/copy_table.h"

struct sl_held_roll {
    struct sl_holders at;
    uint32_t owed,
        updatable; /* keepers that never got this key's own roll; those that `send` can update */
    char card[SL_ROLL_NUMBER_TEXT]; /* of this key's own proxy clips: their card's number, or "" */
};

struct sl_holdings {
    struct sl_table rolls;      /* struct sl_held_roll, for each trusted roll */
    struct sl_copy_table table; /* status/copies.h adds the rows */
    struct sl_status_disks disks;
};
void sl_holdings_clear(struct sl_holdings *h);
struct sl_held_roll sl_holdings_roll_at(const struct sl_holdings *h, size_t roll_index);

/* Spot-checks each roll at each reachable keeper, or with `list_all` lists all their shards, and
 * records the result in the ledger. Fills the keepers' reports and lines in *status, and the
 * caller's part of *survey. The caller clears *survey and *ret, even after a failure. */
sl_rc sl_holdings_query_keepers(const struct sl_production *prod, struct sl_journal *j,
                                bool list_all, struct sl_status *status, struct sl_survey *survey,
                                struct sl_holdings *ret, struct sl_err *err);

/* holdings_recall.c: fills h->rolls and the dates of verification, from this key folder's records
 * and the journal. */
sl_rc sl_holdings_recall(const struct sl_production *prod, const struct sl_journal *j,
                         struct sl_holdings *h, struct sl_err *err);
/* holdings_recall.c: records which keepers are here now, and decides which of the others are stored
 * away. */
void sl_holdings_locate_disks(const struct sl_status *status, struct sl_survey *survey,
                              struct sl_holdings *h);
