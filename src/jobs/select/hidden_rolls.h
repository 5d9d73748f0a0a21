/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides whether keepers that do not answer may hold rolls that the journal does not list. Every
 * command that promises "all" rolls asks here (AWAY-6).
 */
#pragma once

#include "production/production.h"

enum sl_hiding_sets {
    SL_HIDING_SETS_IN_USE,
    SL_HIDING_SETS_OPEN, /* also the prepared sets, which a kit begins without asking anybody */
};

struct sl_hidden_rolls {
    uint32_t keepers; /* bit i: keeper i should be read */
    bool whole_set;   /* no keeper of one of their sets answers */
    bool unconfirmed; /* keepers that wait for `confirm`, and were not read, may hide rolls */
};
bool sl_hidden_rolls_are_possible(struct sl_hidden_rolls hidden);
struct sl_hidden_rolls sl_hidden_rolls_find(const struct sl_production *prod,
                                            const struct sl_journal *j, enum sl_hiding_sets which);
/* Does the same, but finds nothing in a journal from parcels alone: `receive` knows what is
 * missing there. */
struct sl_hidden_rolls sl_hidden_rolls_find_at_keepers(const struct sl_production *prod,
                                                       const struct sl_journal *j,
                                                       enum sl_hiding_sets which);

/* Both name the keepers, and do nothing if there are none. The failure is SL_E_RETRY. */
sl_rc sl_hidden_rolls_fail(const struct sl_vault *v, struct sl_hidden_rolls hidden,
                           struct sl_err *err);
void sl_hidden_rolls_warn(struct sl *sl, const struct sl_vault *v, struct sl_hidden_rolls hidden);
/* For a roll's bare name, which must still succeed with one stored disk. */
void sl_hidden_rolls_warn_of_newer_version(struct sl *sl, const struct sl_production *prod,
                                           const struct sl_journal *j);
