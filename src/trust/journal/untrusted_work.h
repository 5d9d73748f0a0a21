/* SPDX-License-Identifier: GPL-3.0-or-later
 *
 * Decides in which order untrusted work is copied when space is limited (ARREST-1). It may be the
 * last work of somebody who was arrested, or a thief's flood.
 */
#pragma once

#include "journal/load.h"

/* Returns whether the entry is copied without a limit: it is trusted, or has a Yes. */
static inline bool sl_untrusted_work_excludes(const struct sl_journal_entry *e)
{
    return e->trust == SL_TRUST_YES || e->trust == SL_TRUST_UNKNOWN_KIND ||
           e->decision == SL_ACCEPTED;
}

/* List the indexes of the sessions that have other entries, or of those entries themselves, with
 * the most valuable first. An unknown key's session is listed only if it has an undecided or
 * accepted act, or somebody has cited it. The caller clears *ret, even after a failure. */
sl_rc sl_untrusted_work_list_sessions(const struct sl_journal *j, struct sl_table *ret,
                                      struct sl_err *err);
sl_rc sl_untrusted_work_list_entries(const struct sl_journal *j, struct sl_table *ret,
                                     struct sl_err *err);

/* Returns whether the session has a rejected act or a closed key, and nothing that can still
 * matter. Nobody misses the untrusted entries of such a session. */
bool sl_untrusted_work_is_rejected(const struct sl_journal *j, size_t session);

/* Lists the names (SL_NAME_BYTES each) of the stored entries that are not worth sending abroad, in
 * no order. Sets *omits_undecided if some are undecided. The caller clears *ret, even after a
 * failure. */
sl_rc sl_untrusted_work_list_excess_names(const struct sl_journal *j, struct sl_buf *ret,
                                          bool *omits_undecided, struct sl_err *err);

void sl_untrusted_work_warn_not_copied(const struct sl_reporter *reporter);
