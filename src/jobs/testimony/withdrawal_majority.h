/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Ensures that an export sees every withdrawal of consent (TELL-13, TELL-14). A withdrawal succeeds
 * once more than half of the keepers hold it, and an export reads at least half of them, so one
 * keeper is in both sets. journal/news_count.h says which keepers count; see also
 * production/lost_news.h.
 */
#pragma once

#include "testimony/internal.h"

struct sl_majority_coverage { /* how much of the journal an export has read */
    unsigned silent;          /* keepers of the set in use that was read least */
    bool complete;
};

/* Warn about the keepers that did not answer. Returns SL_E_RETRY if a withdrawal may have been
 * missed; with `allow_incomplete`, that is only a warning. */
sl_rc sl_majority_require_keepers_read(struct sl *sl, struct sl_testimony_record *record,
                                       bool allow_incomplete, struct sl_majority_coverage *ret,
                                       struct sl_err *err);

/* the ids of a withdrawal's entries: one for each locker, and the person's own */
struct sl_majority_withdrawal {
    char ids[SL_LOCKERS_MAX + 1][SL_TESTIMONY_HEX_TEXT];
    size_t count;
};

/* Read the journal again, so that this home also remembers the entries. SL_E_RETRY unless more than
 * half of the keepers list each of them. */
sl_rc sl_majority_check_consent_withdrawal_stored(struct sl *sl, struct sl_production *prod,
                                                  const struct sl_majority_withdrawal *withdrawal,
                                                  struct sl_err *err);
/* For a withdrawal that is written: SL_E_RETRY while a keeper is unconfirmed (ASK-4). */
sl_rc sl_majority_require_confirmed_keepers(struct sl_journal *j, struct sl_err *err);
