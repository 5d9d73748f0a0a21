/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides whether the author of one entry knew of another. Claimed times have whole seconds, come
 * from different clocks, and do not show which keepers were connected. So the heads of an entry
 * count first: they list the latest sessions that its author had seen.
 */
#pragma once

#include "journal/load.h"

/* The evidence for when an entry was written. */
struct sl_entry_order {
    int64_t claimed_time;
    struct sl_session_head heads[SL_HEADS_MAX];
    size_t head_count; /* 0: it has none, or cannot be fetched; only the time is known */
};

/* Fetches the entry's heads. It fails only for a local error or a cancellation. */
sl_rc sl_entry_order_read(struct sl_journal *j, const struct sl_journal_entry *e,
                          struct sl_entry_order *ret, struct sl_err *err);
/* Returns whether the heads include entry `number` of that session. */
bool sl_entry_order_has_seen(const struct sl_journal *j, const struct sl_entry_order *order,
                             size_t session, uint64_t number);
/* Does the same for an entry, but compares the times if the heads are missing or cut off. */
bool sl_entry_order_was_written_after(const struct sl_journal *j,
                                      const struct sl_entry_order *order,
                                      const struct sl_journal_entry *earlier);
